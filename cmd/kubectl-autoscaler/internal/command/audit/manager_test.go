package audit

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestRestoredHPA(t *testing.T) {
	const (
		defaultName = "scaleTargetRef: {name: web}"
		ownName     = defaultName + ", advanced: {horizontalPodAutoscalerConfig: {name: chosen}}"
	)
	for name, tc := range map[string]struct {
		spec, status, hpa string
		want              State
	}{
		"belongs to its ScaledObject by the default name": {spec: defaultName, hpa: "keda-hpa-web", want: Managed},
		"belongs to it by the name in the spec":           {spec: ownName, hpa: "chosen", want: Managed},
		"belongs to it by the name in the status":         {spec: ownName, status: "hpaName: former", hpa: "former", want: Managed},
		"is a second owner under another name":            {spec: defaultName, hpa: "copy", want: Contested},
	} {
		t.Run(name, func(t *testing.T) {
			hpa := liveObject("autoscaling/v2", "HorizontalPodAutoscaler", "scaleTargetRef: "+webRef)

			r := audited(t, "",
				liveObject("apps/v1", "Deployment", "replicas: 2"),
				liveObject("keda.sh/v1alpha1", "ScaledObject", tc.spec)+"status: {"+tc.status+"}\n",
				withMetadata(hpa, "name: "+tc.hpa+", labels: {scaledobject.keda.sh/name: web}"),
			)

			require.Len(t, r.entries, 1)
			assert.Equal(t, tc.want, r.entries[0].State)
			assert.Equal(t, tc.want == Managed, r.entries[0].Owner() == "ScaledObject/web", r.entries[0].Owner())
		})
	}
}
