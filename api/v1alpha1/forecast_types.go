package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ForecastMode determines whether a forecast is computed and whether it affects scaling.
//
// +kubebuilder:validation:Enum=Off;Observe;Scale
type ForecastMode string

// Forecast modes.
const (
	ForecastOff     ForecastMode = "Off"
	ForecastObserve ForecastMode = "Observe"
	ForecastScale   ForecastMode = "Scale"
)

// Forecast adds replicas ahead of a rise in load. It never removes replicas.
type Forecast struct {
	// mode is Observe, Scale or "Off", which must be quoted in YAML. Observe reports in status.forecast
	// how many replicas the forecast calls for. Scale also adds them, within maxReplicas and the step
	// limits.
	// +required
	Mode ForecastMode `json:"mode"`
	// timeZone is the IANA name of your users' time zone, for example "Europe/Berlin". It matters only
	// around daylight saving changes. Defaults to UTC.
	// +kubebuilder:validation:MaxLength=64
	// +optional
	TimeZone string `json:"timeZone,omitempty"`
}

// ForecastStatus describes the expected load.
type ForecastStatus struct {
	// replicas is the number of replicas expected to be needed by the time new pods are ready. It is 0
	// if the replicas for the current load are enough.
	Replicas int32 `json:"replicas"`
	// reason describes how the load grew at this time on previous days.
	// +optional
	Reason string `json:"reason,omitempty"`
	// lookaheadSeconds is how far the forecast looks ahead: the time that new pods took to become
	// ready, plus the delay of the metric.
	LookaheadSeconds int32 `json:"lookaheadSeconds"`
	// days is how many of the last 7 days the forecast is based on. It is 0 if the load has no daily
	// pattern or fewer than 3 days are known.
	Days int32 `json:"days"`
	// errorPercent is the percentage of the replicas added by the forecast that were not needed,
	// averaged over about a day.
	ErrorPercent int32 `json:"errorPercent"`
	// unneededSince is when errorPercent rose above 80.
	// +optional
	UnneededSince *metav1.Time `json:"unneededSince,omitempty"`
}

// ForecastMode is Off without a forecast.
func (a *AutoScaler) ForecastMode() ForecastMode {
	if a.Spec.Forecast == nil {
		return ForecastOff
	}
	return a.Spec.Forecast.Mode
}
