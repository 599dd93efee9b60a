package v1alpha1

import (
	"errors"
	"regexp"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/intstr"
)

// Numbers in strings are not Kubernetes quantities, because parsing "1e1000000000" as one takes
// forever. The CRD's schema has the same patterns and lengths.
var (
	decimal    = regexp.MustCompile(`^([1-9][0-9]{0,11}(\.[0-9]{1,6})?|0\.0{0,5}[1-9][0-9]{0,5})([mkMGT]|[KMGT]i)?$`)
	threshold  = regexp.MustCompile(`^(0|[1-9][0-9]{0,11})(\.[0-9]{1,6})?([mkMGT]|[KMGT]i)?$`)
	share      = regexp.MustCompile(`^(0(\.[0-9]{1,6})?|1(\.0{1,6})?|(0|[1-9][0-9]{0,2}|1000)m)$`)
	percentage = regexp.MustCompile(`^[1-9][0-9]{0,3}%$`)
)

var (
	errDecimal   = errors.New(`must be a number above 0 with at most 12 digits before and 6 after the point, such as "100" or "0.5", and optionally one of the suffixes m, k, M, G, T, Ki, Mi, Gi and Ti`)
	errThreshold = errors.New(`must be a number from 0 up with at most 12 digits before and 6 after the point, such as "0" or "0.5", and optionally one of the suffixes m, k, M, G, T, Ki, Mi, Gi and Ti`)
	errShare     = errors.New(`must be a share from 0 to 1 with at most 6 digits after the point, as "0.1"; a trailing m divides by 1000, so "100m" is 0.1`)
	errStep      = errors.New(`must be a number of replicas from 1 to 100000, or a percentage of them, as "100%"`)
)

// suffixes maps a suffix to a decimal exponent and a binary factor. Parsing with the exponent keeps
// "100m" exactly the number that "0.1" is.
var suffixes = map[string]struct {
	exponent string
	factor   float64
}{
	"": {"", 1}, "m": {"e-3", 1}, "k": {"e3", 1}, "M": {"e6", 1}, "G": {"e9", 1}, "T": {"e12", 1},
	"Ki": {"", 1 << 10}, "Mi": {"", 1 << 20}, "Gi": {"", 1 << 30}, "Ti": {"", 1 << 40},
}

// ParsePositiveDecimal returns the value of a targetPerReplica or a Quantity. It is finite and at least 1e-9.
func ParsePositiveDecimal(s string) (float64, error) {
	if len(s) > 21 || !decimal.MatchString(s) {
		return 0, errDecimal
	}
	return parseWithSuffix(s)
}

// ParseThreshold returns the value of an activationThreshold or a busyThreshold. It is finite and not negative.
func ParseThreshold(s string) (float64, error) {
	if !threshold.MatchString(s) {
		return 0, errThreshold
	}
	return parseWithSuffix(s)
}

// ParseShare returns the value of a tolerance or another share, from 0 to 1.
func ParseShare(s string) (float64, error) {
	if len(s) > 8 || !share.MatchString(s) {
		return 0, errShare
	}
	return parseWithSuffix(s)
}

func parseWithSuffix(s string) (float64, error) {
	digits := strings.TrimRight(s, "mkKMGTi")
	suffix := suffixes[s[len(digits):]]
	value, err := strconv.ParseFloat(digits+suffix.exponent, 64)
	return value * suffix.factor, err
}

// ParseStep returns the number of replicas of a step, or its percentage; the other is 0.
func ParseStep(step intstr.IntOrString) (replicas, percent int32, err error) {
	if step.Type == intstr.Int {
		if step.IntVal < 1 || step.IntVal > MaxReplicasCeiling {
			return 0, 0, errStep
		}
		return step.IntVal, 0, nil
	}
	if !percentage.MatchString(step.StrVal) {
		return 0, 0, errStep
	}
	n, err := strconv.ParseInt(strings.TrimSuffix(step.StrVal, "%"), 10, 32)
	return 0, int32(n), err
}
