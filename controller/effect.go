package controller

// effectState is what is known of the effect of the last scale-up.
type effectState struct{}
