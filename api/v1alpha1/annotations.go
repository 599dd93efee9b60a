package v1alpha1

// AcceptAnnotationPrefix and the name of a check form the annotation that accepts its finding. The value is the reason.
const AcceptAnnotationPrefix = "accept.autoscale.example.com/"
