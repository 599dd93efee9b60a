package spec

import (
	"fmt"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// ScaleNowCommand returns the command that sets a replica count at once, after which the AutoScaler carries on.
func ScaleNowCommand(a *v1alpha1.AutoScaler, replicas int32) string {
	return fmt.Sprintf("kubectl autoscaler pause %s --replicas %d --for 2m -n %s", a.Name, replicas, a.Namespace)
}
