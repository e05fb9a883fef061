// The virtual time that work takes, and the places where one goroutine can overtake another.
//
// Nothing that a print statement does may cost time or draw a random number. So allocations, system calls, reading
// the clock and the mutexes of libraries are free.

package runtime

import (
	"internal/goarch"
	"unsafe"
)

const (
	// The lab's tester asks for this many cores.
	vtCores            = 4
	vtTimerLatenessMax = 500 * vtMicrosecond

	// A loop spins after this many rounds without progress.
	vtRoundsMax = 1000000
	// A round with a step counts as this many, because it probably polls.
	vtPollingWeight = 200
)

// vtDelay returns the time until a goroutine gets a core. It is rarely as long as a time slice of another process.
func vtDelay() int64 {
	switch odds := vt.schedule.below(4096); {
	case odds < vt.longDelays:
		return vt.schedule.below(2 * vtMillisecond)
	case odds < 128:
		return vt.schedule.below(100 * vtMicrosecond)
	default:
		return vt.schedule.below(2 * vtMicrosecond)
	}
}

// VirtualTimeStep accompanies an operation on a mutex or a channel, and may let other goroutines run.
func VirtualTimeStep() {
	if !vtCanPause() {
		return
	}
	state := &getg().vt
	work := state.work * vt.slowdown
	vt.work += work
	state.work = 0
	state.steps++
	// Work delays every goroutine by its share of the machine, which limits the work in a virtual second.
	faketime += 1 + vt.schedule.below(16) + work/vtCores
	if work > 0 || vt.schedule.below(vt.pauseOdds) == 0 {
		vtPause(work - work/vtCores + vtDelay())
	}
}

// VirtualTimeWork adds nanoseconds to the caller's next step.
func VirtualTimeWork(duration int) {
	getg().vt.work += int64(duration)
}

// VirtualTimePendingWork returns the nanoseconds that were added since the caller's last step.
func VirtualTimePendingWork() int {
	return int(getg().vt.work)
}

// VirtualTimeMutex is called by Lock with 1 and by Unlock with -1. If it returns true, they end with another step.
//
// Only a goroutine's outermost mutex has steps, so a print statement under a lock may call a getter that takes
// another lock.
//
//go:noinline
func VirtualTimeMutex(change int32) bool {
	methodFrame := *(*uintptr)(unsafe.Pointer(getfp()))
	caller := *(*uintptr)(unsafe.Pointer(methodFrame + goarch.PtrSize))
	if !vtCanPause() || !vtIsProgramCode(caller-1) {
		return false
	}
	state := &getg().vt
	before := state.locks
	state.locks = max(before+change, 0)
	if before > 0 && state.locks > 0 {
		return false
	}
	VirtualTimeStep()
	return true
}

// vtGo precedes a go statement.
func vtGo(function *funcval) {
	if function != nil && vtCanPause() && vtIsProgramCode(function.fn) {
		vtProgress()
		VirtualTimeStep()
	}
}

// vtYield replaces Gosched, unless it returns false.
func vtYield() bool {
	if !vtCanPause() {
		return false
	}
	VirtualTimeStep()
	vtPause(vtDelay())
	return true
}

// vtProgress records that the caller has passed a value through a channel or started a goroutine.
func vtProgress() {
	if state := &getg().vt; state.inRuntime == 0 {
		state.madeProgress()
	}
}

func (state *vtGoroutine) madeProgress() {
	state.progress++
	state.isSpinning = false
}

// VirtualTimeLoop is the state of one execution of a loop that has at most a condition.
type VirtualTimeLoop struct {
	rounds, steps, progress uint64
	hasSpun                 bool
}

// Next follows each round. A loop that spins would stop the clock, so it pauses after each further round.
//
//go:noinline
func (loop VirtualTimeLoop) Next() VirtualTimeLoop {
	state := &getg().vt
	switch {
	case loop.progress != state.progress && loop.hasSpun:
		loop.rounds = vtRoundsMax - vtRoundsMax/50
	case loop.progress != state.progress:
		loop.rounds = 0
	case loop.steps != state.steps:
		loop.rounds += vtPollingWeight
	default:
		loop.rounds++
	}
	loop.steps, loop.progress = state.steps, state.progress
	if loop.rounds > vtRoundsMax && vtCanPause() {
		if !loop.hasSpun {
			vtReportCaller("busy")
		}
		loop.hasSpun, state.isSpinning = true, true
		vtPause(vt.schedule.below(vt.spinDelayMax))
	}
	return loop
}
