package cluster

import (
	"context"
	"errors"

	"example.com/platform/autoscale-operator/test/env/process"
)

const apiServerName = "kube-apiserver"

var errNotStarted = errors.New("the cluster is stopped")

// StopAPIServer ends the API server and leaves everything else running, for a test
// of an outage; see StartAPIServer. It may be called again.
func (c *Cluster) StopAPIServer() error {
	i, err := c.apiServer()
	if err != nil {
		return err
	}
	c.expectedExit.Store(c.processes[i])
	return c.processes[i].Stop()
}

// StartAPIServer starts the API server that StopAPIServer has ended, as it was, and
// returns when it is ready.
func (c *Cluster) StartAPIServer(ctx context.Context) error {
	i, err := c.apiServer()
	if err != nil {
		return err
	}
	if c.processes[i] != c.expectedExit.Load() {
		return errors.New("the API server was not stopped")
	}
	p, err := process.Start(ctx, c.processes[i].Spec())
	if err != nil {
		return err
	}
	c.processes[i] = p
	c.watch(p)
	return nil
}

// APIServerPID lets a test slow the API server down with signals.
func (c *Cluster) APIServerPID() (int, error) {
	i, err := c.apiServer()
	if err != nil {
		return 0, err
	}
	return c.processes[i].PID(), nil
}

// apiServer is the index of the API server among the processes.
func (c *Cluster) apiServer() (int, error) {
	for i, p := range c.processes {
		if p.Spec().Name == apiServerName {
			return i, nil
		}
	}
	return 0, errNotStarted
}

// watch closes ended when a component exits unexpectedly.
func (c *Cluster) watch(processes ...*process.Process) {
	for _, p := range processes {
		go func() {
			<-p.Done()
			if p != c.expectedExit.Load() {
				c.once.Do(func() {
					c.cause = p
					close(c.ended)
				})
			}
		}()
	}
}
