package simulate

// OfCPU returns the capacity of a CPU metric. An autoscaler sees CPU one metrics interval late, and a pod neither
// shows nor handles more than its ceiling, which is 0 if there is none.
func (c Capacity) OfCPU(ceiling float64) Capacity {
	c.Ceiling, c.Delay = ceiling, MetricsInterval
	if ceiling > 0 {
		c.PerReplica = min(c.PerReplica, ceiling)
	}
	return c
}
