package binding

// FieldManager is the operator's name in managedFields. It tells our changes of a replica count from those of others.
const FieldManager = "autoscale-operator"
