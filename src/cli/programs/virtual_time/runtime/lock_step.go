// Lock-step: several processes share one virtual clock, which another program owns.
//
// One goroutine of each process, the driver, talks to that program. It gets the turn whenever the process is idle.

package runtime

var vtLockStep struct {
	driver guintptr
	// The other goroutines run until this time.
	horizon int64
	// The time of the first event after the horizon.
	next int64
	// The further delay of a goroutine that another one starts or wakes.
	wakeDelay int64
}

// vtJoin gives a process its own random numbers, if it is one of several with the same seed.
func vtJoin(seed *vtStream, number int64) {
	if number == 0 {
		return
	}
	*seed = vtStream(seed.next() + uint64(number))
	vt.schedule, vt.program, vt.names = vtStream(seed.next()), vtStream(seed.next()), vtStream(seed.next())
	// Generators that are seeded from the clock must differ too.
	faketime += number * vtMicrosecond
}

// VirtualTimeDrive makes the caller the driver. From now on it must not block, except in a system call.
func VirtualTimeDrive() {
	vtLockStep.driver.set(getg())
	// Only a long delay lets the next input overtake a goroutine, so these are as frequent as on a busy machine.
	vt.longDelays = 32
	// Each round of a loop that spins costs an exchange with the other program. This is one of Go's time slices.
	vt.spinDelayMax = 10 * vtMillisecond
}

// VirtualTimeSet moves the clock forward, to this many nanoseconds after the start.
func VirtualTimeSet(now int64) {
	faketime = max(faketime, vt.start+now)
}

// VirtualTimeDelayWakes makes each goroutine that another one starts or wakes wait this many nanoseconds longer.
func VirtualTimeDelayWakes(delay int64) {
	vtLockStep.wakeDelay = delay
}

// VirtualTimeRun lets the other goroutines run until this time. It returns the time at which they next have work.
func VirtualTimeRun(horizon int64) int64 {
	vtLockStep.horizon = vt.start + horizon
	mcall(vtDriverPaused)
	return vtLockStep.next - vt.start
}

func vtDriverPaused(gp *g) {
	vtSuspend(gp)
	schedule()
}

// vtIsIdle is true if there is a driver, and nothing is left to do before the horizon.
func vtIsIdle(nextTimer int64) bool {
	if vtLockStep.driver == 0 {
		return false
	}
	due := vt.deadline
	if vt.queue != 0 {
		due = vt.queue.ptr().vt.due
	}
	if nextTimer == 0 {
		nextTimer = vt.deadline
	}
	if min(due, nextTimer) <= vtLockStep.horizon {
		return false
	}
	vtLockStep.next = min(due, min(nextTimer, vt.deadline)+vt.schedule.below(vtTimerLatenessMax))
	return true
}
