package helm

import (
	"syscall"
	"time"
)

// cpuTime returns the CPU time that this process has used.
func cpuTime() time.Duration {
	var creation, exit, kernel, user syscall.Filetime
	process, _ := syscall.GetCurrentProcess()                              // it returns a constant
	_ = syscall.GetProcessTimes(process, &creation, &exit, &kernel, &user) // a process may always query itself
	return durationOf(kernel) + durationOf(user)
}

// durationOf does not use Filetime.Nanoseconds, which treats the value as a date.
func durationOf(t syscall.Filetime) time.Duration {
	ticks := int64(t.HighDateTime)<<32 | int64(t.LowDateTime)
	return time.Duration(ticks) * 100 * time.Nanosecond
}
