package main

import (
	"sync"
	"syscall"
	"time"
)

// burning lets one order at a time use the CPU, because cpuTime is that of the whole process.
var burning sync.Mutex

// burn uses this much CPU time, however long that takes on a busy machine.
func burn(amount time.Duration) error {
	burning.Lock()
	defer burning.Unlock()
	start, err := cpuTime()
	if err != nil {
		return err
	}
	return burnUntil(start + amount)
}

// charged is the CPU time that the process is to have used by now. The lock burning guards it.
var charged time.Duration

// charge is like burn, but what the process has lately used for other things counts toward the amount. Its usage then
// follows the requests that it serves, whatever probes and rejected requests cost.
func charge(amount time.Duration) error {
	const credit = 50 * time.Millisecond
	burning.Lock()
	defer burning.Unlock()
	now, err := cpuTime()
	if err != nil {
		return err
	}
	charged = max(charged, now-credit) + amount
	return burnUntil(charged)
}

func burnUntil(total time.Duration) error {
	for {
		if now, err := cpuTime(); err != nil || now >= total {
			return err
		}
	}
}

func cpuTime() (time.Duration, error) {
	var usage syscall.Rusage
	err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano()), err
}
