// The limits of a run, and the reports that report.rs reads: lines on the standard error, with tabs between fields.

package runtime

import (
	"internal/abi"
	"internal/bytealg"
)

const (
	vtMarker = "\x1eraftarium\t"

	vtBytesMax = 1 << 30
	// Ticks measure the processor time of this process, so a busy machine does not bring these limits closer.
	vtTicksPerSecond = 10
	vtStuckTicksMax  = 3 * vtTicksPerSecond
)

type vtStack [48]uintptr

var (
	// The folder of the standard library's source.
	vtLibrary string
	// The folders of other people's modules, each followed by a line break.
	vtModules string
	// A cache for vtIsProgramCode.
	vtCode [4093]struct {
		pc        uintptr
		isProgram bool
	}
	vtProcessor struct{ ticks, ticksMax, stuckTicks, lastClock int64 }
)

func vtFindLibrary() {
	file, _ := vtLine(abi.FuncPCABIInternal(GC))
	vtLibrary = file[:len(file)-len("runtime/mgc.go")]
	vtModules = gogetenv("RAFTARIUM_MODULES")
}

func vtLine(pc uintptr) (string, int32) {
	function := findfunc(pc)
	file, line := funcline1(function, pc, false)
	if line == 0 && function.valid() {
		// The compiler gives no line to a loop that it has reduced to a jump.
		line = function.startLine
	}
	return file, line
}

// vtIsProgramCode is false for the standard library and for other people's modules, such as loggers.
func vtIsProgramCode(pc uintptr) bool {
	entry := &vtCode[pc%uintptr(len(vtCode))]
	if entry.pc != pc {
		file, _ := vtLine(pc)
		entry.pc, entry.isProgram = pc, vtIsProgramFile(file)
	}
	return entry.isProgram
}

func vtIsProgramFile(file string) bool {
	if vtHasPrefix(file, vtLibrary) || file == "_testmain.go" {
		return false
	}
	for folders := vtModules; folders != ""; {
		end := bytealg.IndexByteString(folders, '\n')
		if vtHasPrefix(file, folders[:end]) {
			return false
		}
		folders = folders[end+1:]
	}
	return true
}

func vtHasPrefix(text, prefix string) bool {
	return len(text) >= len(prefix) && text[:len(prefix)] == prefix
}

// VirtualTimeReport reports an event that does not end the run.
func VirtualTimeReport(event string) {
	print(vtMarker, event, "\n")
}

// VirtualTimeReportFile reports that the program looks for a file, if the path depends on the working folder.
func VirtualTimeReportFile(path string) {
	isPlain := bytealg.IndexByteString(path, '\n') < 0 && bytealg.IndexByteString(path, '\t') < 0
	if isPlain && path != "" && path[0] != '/' {
		print(vtMarker, "file\t", path, "\n")
	}
}

// VirtualTimeStop ends the run because of something that the caller does.
func VirtualTimeStop(cause string) {
	vtReportCaller("goroutine\trunning\t0")
	vtStop(cause)
}

// vtStopAll ends the run with a report of each goroutine.
func vtStopAll(cause string) {
	vtReportGoroutines(nil)
	vtStop(cause)
}

// vtReportGoroutines reports all of the program's goroutines except the running one, whose stack is not saved.
func vtReportGoroutines(running *g) {
	forEachGRace(func(gp *g) {
		status := readgstatus(gp)
		if !gp.vt.isProgram || status == _Gdead || gp == running || gp.vt.isKilled() {
			return
		}
		state := "runnable"
		if gp.vt.isSpinning && faketime-gp.vt.since < vtSecond {
			state = "spinning"
		} else if status == _Gwaiting {
			state = gp.waitreason.String()
		}
		var stack vtStack
		print(vtMarker, "goroutine\t", state, "\t", faketime-gp.vt.since)
		vtPrintLines(stack[:gcallers(gp, 0, stack[:])])
	})
}

func vtStop(cause string) {
	print(vtMarker, "stop\t", cause, "\n")
	vtReportEnd()
	exit(2)
}

// vtReportExit reports that the program exits or panics. As a process, a group would have ended only itself.
func vtReportExit() {
	if gp := getg().m.curg; gp != nil && gp.vt.group != nil {
		VirtualTimeReport("group exited")
	}
	vtReportEnd()
}

func vtReportEnd() {
	print(vtMarker, "used\t", vtProcessor.ticks*vtSecond/vtTicksPerSecond, "\t", vt.work, "\n")
	print(vtMarker, "end\t", faketime-vt.start, "\t", vtFingerprint(), "\n")
}

func vtReportCaller(event string) {
	var stack vtStack
	depth := callers(0, stack[:])
	print(vtMarker, event)
	vtPrintLines(stack[:depth])
}

// vtPrintLines ends a report with the program's own lines in a stack, the innermost first.
func vtPrintLines(stack []uintptr) {
	for _, pc := range stack {
		if file, line := vtLine(pc - 1); vtIsProgramFile(file) {
			print("\t", file, ":", line)
		}
	}
	print("\n")
}

// vtReportModule reports the innermost line outside the standard library, if it is in somebody else's module.
func vtReportModule(stack []uintptr) {
	for _, pc := range stack {
		if file, line := vtLine(pc - 1); !vtHasPrefix(file, vtLibrary) {
			if !vtIsProgramFile(file) {
				print(vtMarker, "library\t", file, ":", line, "\n")
			}
			return
		}
	}
}

func vtCheckMemory() {
	if vtCanPause() && gcController.heapMarked+gcController.maxStackScan.Load() > vtBytesMax {
		VirtualTimeStop("memory")
	}
}

func vtWatchProcessor() {
	vtProcessor.ticksMax = vtSetting("RAFTARIUM_PROCESSOR_SECONDS") * vtTicksPerSecond
	var timer itimerval
	timer.it_interval.set_usec(1000000 / vtTicksPerSecond)
	timer.it_value = timer.it_interval
	setitimer(_ITIMER_VIRTUAL, &timer, nil)
}

// vtTick runs in the signal handler, which has interrupted gp. It either ends the run or leaves it unchanged.
func vtTick(context *sigctxt, gp *g) {
	used := &vtProcessor
	used.ticks++
	used.stuckTicks++
	if used.lastClock != faketime {
		used.lastClock, used.stuckTicks = faketime, 0
	}
	cause, excess := "stuck", used.stuckTicks-vtStuckTicksMax
	if excess < 0 {
		cause, excess = "processor", used.ticks-used.ticksMax
	}
	if excess >= 0 && gp != nil && gp.vt.isProgram {
		var frames unwinder
		var stack vtStack
		frames.initAt(context.sigpc(), context.sigsp(), context.siglr(), gp, unwindSilentErrors|unwindTrap)
		print("\n", vtMarker, "goroutine\trunning\t0")
		depth := tracebackPCs(&frames, 0, stack[:])
		vtPrintLines(stack[:depth])
		vtReportModule(stack[:depth])
		// A test that hangs while its servers are busy reaches this limit before its timeout.
		vtReportGoroutines(gp)
		vtStop(cause)
	}
	// No tick has found the program's own code, so there is no line to report.
	if excess > vtStuckTicksMax {
		vtStop(cause)
	}
}
