// The scheduler of the program's goroutines, which owns the clock.
//
// One goroutine at a time has the turn, and keeps it until it blocks or ends. Go's own scheduler runs only within a
// turn, for the garbage collector. The clock and the timers stand still meanwhile, so a collection changes nothing.

package runtime

const (
	vtMicrosecond = 1000
	vtMillisecond = 1000 * vtMicrosecond
	vtSecond      = 1000 * vtMillisecond
)

// vtGoroutine is a field of every goroutine.
type vtGoroutine struct {
	isProgram  bool   // false for the runtime's own goroutines
	needsTurn  bool   // true from the end of a turn to the start of the next
	isSpinning bool   // true if a loop was slowed down since the last progress
	inRuntime  int32  // the depth of calls during which blocking does not end the turn
	locks      int32  // the number of the program's mutexes that are held
	steps      uint64 // the number of operations on mutexes and channels
	progress   uint64 // the number of events that a loop which only polls does not cause
	work       int64  // nanoseconds of work that the clock does not show yet
	since      int64  // the end of the last turn

	group *VirtualTimeGroup

	due         int64    // the start of the next turn
	left, right guintptr // the children in vt.queue
}

var vt struct {
	isOn        bool
	isTurnTaken bool
	queue       guintptr // a skew heap of the goroutines that can run, which needs no allocation
	start       int64
	deadline    int64
	pauseOdds   int64 // one step in this many lets other goroutines run
	slowdown    int64 // the factor by which work takes longer
	work        int64 // the nanoseconds that all work has taken

	longDelays   int64 // the number of long delays in 4096
	spinDelayMax int64 // the longest pause after a round of a loop that spins

	schedule vtStream // for delays and select
	program  vtStream // for math/rand and crypto/rand
	names    vtStream // for temporary files, so that opening one for a log does not change the run
}

// vtStart runs on the main goroutine, before the program's packages are initialised.
func vtStart() {
	seed := vtStream(vtSetting("RAFTARIUM_SEED"))
	vt.schedule, vt.program, vt.names = vtStream(seed.next()), vtStream(seed.next()), vtStream(seed.next())
	vt.pauseOdds = 8 << (2 * seed.below(3))
	vt.slowdown = vtSetting("RAFTARIUM_SLOWDOWN")
	vt.longDelays, vt.spinDelayMax = 1, vtMillisecond
	// Programs seed their own generators from the clock.
	faketime += seed.below(3600 * vtSecond)
	vt.start = faketime
	vt.deadline = faketime + vtSetting("RAFTARIUM_TIMEOUT_SECONDS")*vtSecond
	vtJoin(&seed, vtSetting("RAFTARIUM_PROCESS"))
	vtFindLibrary()

	// The first collection starts a goroutine, which would otherwise shift the numbers of later ones.
	debug.gcstoptheworld = 2
	GC()
	getg().vt.isProgram = true
	vt.isOn, vt.isTurnTaken = true, true
	vtWatchProcessor()
}

func vtSetting(name string) (number int64) {
	for _, digit := range gogetenv(name) {
		number = number*10 + int64(digit-'0')
	}
	return number
}

// vtNext returns the goroutine that gets the turn. It returns nil if it has moved the clock to nextTimer instead.
func vtNext(nextTimer int64) *g {
	if vtIsIdle(nextTimer) {
		return vtLockStep.driver.ptr()
	}
	vtDropKilled()
	gp := vt.queue.ptr()
	if gp == nil && nextTimer == 0 {
		vtStopAll("deadlock")
	}
	if gp == nil || nextTimer != 0 && nextTimer < gp.vt.due {
		gp, faketime = nil, max(faketime, nextTimer)
	} else {
		vt.queue, faketime = vtMerge(gp.vt.left, gp.vt.right), max(faketime, gp.vt.due)
	}
	if faketime > vt.deadline {
		faketime = vt.deadline
		vtStopAll("timeout")
	}
	return gp
}

func vtCreated(gp, parent *g) {
	isProgram := vt.isOn && !isSystemGoroutine(gp, false)
	gp.vt = vtGoroutine{isProgram: isProgram, needsTurn: isProgram, since: faketime, group: parent.vt.group}
}

func vtBeginTurn(gp *g) {
	if gp.vt.isProgram {
		vt.isTurnTaken, gp.vt.needsTurn = true, false
		gp.vt.group.showTimes()
	}
}

func vtEndTurn(gp *g) {
	if gp.vt.isProgram && gp.vt.inRuntime == 0 {
		vt.isTurnTaken, gp.vt.needsTurn, gp.vt.since = false, true, faketime
		gp.vt.group.hideTimes()
		vtCompareVariables()
	}
}

func vtBlocked(gp *g) {
	if gp.vt.inRuntime == 0 && !gp.waitreason.isMutexWait() {
		gp.vt.madeProgress()
		// Some goroutines hold a mutex of their own for life. It must not switch off the steps of all other mutexes.
		if gp.waitreason != waitReasonSyncCondWait {
			gp.vt.locks = 0
		}
	}
	vtEndTurn(gp)
}

// vtReady queues a goroutine that is new or was woken. It returns false if Go's own scheduler must do that.
func vtReady(gp *g) bool {
	if !gp.vt.needsTurn {
		return false
	}
	delay := vtDelay()
	// A timer has fired. In lock-step, vtIsIdle has made it late already.
	if !vt.isTurnTaken && vtLockStep.driver == 0 {
		delay += vt.schedule.below(vtTimerLatenessMax)
	}
	if vt.isTurnTaken {
		delay += vtLockStep.wakeDelay
	}
	vtEnqueue(gp, faketime+delay)
	return true
}

// vtPause ends the caller's turn for some nanoseconds.
func vtPause(duration int64) {
	getg().vt.due = faketime + duration
	mcall(vtPaused)
}

func vtPaused(gp *g) {
	vtSuspend(gp)
	vtEnqueue(gp, gp.vt.due)
	schedule()
}

func vtSuspend(gp *g) {
	casgstatus(gp, _Grunning, _Grunnable)
	dropg()
	vtEndTurn(gp)
}

// vtCanPause is true if the caller runs on behalf of the program.
func vtCanPause() bool {
	gp := getg()
	return gp.vt.isProgram && gp.vt.inRuntime == 0 && gp.m.locks == 0 && gp.m.preemptoff == "" && gp != vtLockStep.driver.ptr()
}

func vtEnterRuntime() {
	state := &getg().vt
	state.inRuntime++
	// A coroutine of iter.Pull runs in its caller's turn, without vtBeginTurn.
	state.needsTurn = false
}

func vtLeaveRuntime() {
	getg().vt.inRuntime--
	vtCheckMemory()
}

func vtEnqueue(gp *g, due int64) {
	gp.vt.due, gp.vt.left, gp.vt.right = due, 0, 0
	var single guintptr
	single.set(gp)
	vt.queue = vtMerge(vt.queue, single)
}

func vtMerge(one, other guintptr) (root guintptr) {
	link := &root
	for one != 0 && other != 0 {
		if other.ptr().vt.due < one.ptr().vt.due {
			one, other = other, one
		}
		top := &one.ptr().vt
		*link = one
		one, top.right = top.right, top.left
		link = &top.left
	}
	if one == 0 {
		one = other
	}
	*link = one
	return root
}
