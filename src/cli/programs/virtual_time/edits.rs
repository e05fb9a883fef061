//! The edits that connect Go's standard library to the files in `runtime` and `library`.
//!
//! Each edit must match exactly once. They were checked against the source of Go 1.22 to 1.27.

use std::collections::BTreeMap;
use std::fs;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};

use super::{Unavailable, source};
use Edit::{After, Before, Begin, Guard, Replace};

/// The minor version of the oldest Go that the edits fit.
pub(super) const OLDEST: u32 = 22;
const ALL: RangeInclusive<u32> = OLDEST..=u32::MAX;
/// The versions whose gob has passed its own tests with our caches. A later Go runs without them, only more slowly.
const CACHED: RangeInclusive<u32> = OLDEST..=27;

/// The files that are added, each with its package, its name and the minor versions of Go for which it is meant.
#[rustfmt::skip]
const ADDED: &[(&str, &str, RangeInclusive<u32>, &str)] = &[
    ("runtime", "costs", ALL, include_str!("runtime/costs.go")),
    ("runtime", "groups", ALL, include_str!("runtime/groups.go")),
    ("runtime", "lock_step", ALL, include_str!("runtime/lock_step.go")),
    ("runtime", "random", ALL, include_str!("runtime/random.go")),
    ("runtime", "reports", ALL, include_str!("runtime/reports.go")),
    ("runtime", "variables", ALL, include_str!("runtime/variables.go")),
    ("runtime", "scheduler", ALL, include_str!("runtime/scheduler.go")),
    ("encoding/gob", "decoders", CACHED, include_str!("library/gob_decoders.go")),
    ("encoding/gob", "interfaces", CACHED, include_str!("library/gob_interfaces.go")),
    ("testing", "examples", ALL, include_str!("library/examples.go")),
    ("math/rand", "groups", ALL, include_str!("library/rand_groups.go")),
];

/// A change to a file. Outside the runtime, its code calls the runtime `_vt`.
#[derive(Clone, Copy)]
enum Edit {
    /// Begins a function with a statement.
    Begin(&'static str, &'static str),
    /// Inserts a statement before a text.
    Before(&'static str, &'static str),
    /// Inserts a statement after a text.
    After(&'static str, &'static str),
    Replace(&'static str, &'static str),
    /// Surrounds a mutex's method with steps. The number is the change in the count of held locks.
    Guard(&'static str, i8),
}

const STEP: &str = "VirtualTimeStep()";
const PROGRESS: &str = "vtProgress()";
const IN_RUNTIME: &str = "vtEnterRuntime(); defer vtLeaveRuntime()";
const OUTSIDE: &str = r#"_vt.VirtualTimeStop("outside")"#;
const FILE: &str = "_vt.VirtualTimeReportFile(name)";
const LINKED_RANDOM: &str = "//go:linkname runtime_rand runtime.rand\nfunc runtime_rand() uint64";
const SEEDED_RANDOM: Edit = Replace(
    LINKED_RANDOM,
    "\nfunc runtime_rand() uint64 { return _vt.VirtualTimeRandom() }",
);

/// The files, each with the minor versions of Go for which its edits are meant.
#[rustfmt::skip]
const EDITS: &[(&str, RangeInclusive<u32>, &[Edit])] = &[
    // The scheduler.
    ("runtime/runtime2.go", ALL, &[Before("gcAssistBytes int64\n", "vt vtGoroutine")]),
    ("runtime/proc.go", ALL, &[
        Replace("\tgcenable()\n", "\tgcenable(); vtStart()\n"),
        // This thread would preempt goroutines by the real clock.
        Replace("newm(sysmon, nil, -1)", ""),
        Before("// Try to schedule the trace reader.",
            "if vt.isOn && !vt.isTurnTaken { if gp := vtNext(pollUntil); gp != nil { return gp, false, false }; goto top }"),
        Before("if isSystemGoroutine(newg, false) {", "vtCreated(newg, callergp)"),
        Begin("runqput", "if vtReady(gp) { return }"),
        Begin("execute", "vtBeginTurn(gp)"),
        Begin("park_m", "vtBlocked(gp)"),
        Begin("goexit0", "vtEndTurn(gp)"),
        Begin("Gosched", "if vtYield() { return }"),
        Begin("newproc", "vtGo(fn)"),
        Begin("dolockOSThread", "return"),
        Begin("stopTheWorld", IN_RUNTIME),
        Begin("os_beforeExit", "vtReportExit()"),
    ]),
    ("runtime/proc.go", 22..=22, &[Begin("checkTimers", "if vt.isTurnTaken { return now, 0, false }")]),
    // A bubble of `testing/synctest` has a clock and timers of its own, which it runs within a turn.
    ("runtime/time.go", 23..=u32::MAX, &[Begin("(ts *timers) check", "if vt.isTurnTaken && ts == &allp[0].timers { return now, 0, false }")]),
    ("runtime/debug.go", ALL, &[Begin("GOMAXPROCS", "n = 0"), Begin("NumCPU", "return vtCores")]),
    ("runtime/mgc.go", ALL, &[Begin("GC", IN_RUNTIME), Begin("gcStart", IN_RUNTIME)]),
    // Waiting for the collector's goroutine in this way would start a second thread.
    ("runtime/mgc.go", 22..=22, &[Replace("notetsleepg(&work.bgMarkReady, -1)", "for gcBgMarkWorkerPool.empty() { Gosched() }")]),
    // The scavenger would add timers, depending on how much was allocated.
    ("runtime/mgcscavenge.go", ALL, &[Begin("(s *scavengerState) wake", "return")]),
    // The goroutine that waits for signals would keep its turn forever.
    ("os/signal/signal.go", ALL, &[Begin("Notify", "return")]),
    // The tag `faketime` would put a binary header before each write.
    ("runtime/time_fake.go", ALL, &[Begin("write", "return write1(fd, p, n)")]),

    // Steps.
    ("runtime/time.go", ALL, &[Begin("timeSleep", STEP)]),
    ("runtime/chan.go", ALL, &[
        Begin("chansend", STEP), Begin("chanrecv", STEP), Begin("closechan", STEP),
        Begin("send", PROGRESS), Begin("recv", PROGRESS),
        Before("c.qcount++", PROGRESS), Before("c.qcount--\n\t\tunlock", PROGRESS),
    ]),
    ("runtime/select.go", ALL, &[
        Begin("selectgo", STEP), Before("c.qcount++", PROGRESS), Before("c.qcount--", PROGRESS),
        Replace("cheaprandn(uint32(norder + 1))", "vt.schedule.below(int64(norder + 1))"),
    ]),
    ("sync/mutex.go", ALL, &[Guard("(m *Mutex) Lock", 1), Guard("(m *Mutex) Unlock", -1)]),
    ("sync/rwmutex.go", ALL, &[
        Guard("(rw *RWMutex) Lock", 1), Guard("(rw *RWMutex) Unlock", -1),
        Guard("(rw *RWMutex) RLock", 1), Guard("(rw *RWMutex) RUnlock", -1),
    ]),

    // Work, in nanoseconds. RPCs and persisting spend most of their time in gob.
    ("encoding/gob/encode.go", ALL, &[Begin("(enc *Encoder) encode", "_vt.VirtualTimeWork(150)"),
        Begin("(enc *Encoder) encodeStruct", "_vt.VirtualTimeWork(50)")]),
    ("encoding/gob/encoder.go", ALL, &[
        Begin("(enc *Encoder) sendActualType", "_vt.VirtualTimeWork(500)"),
        Begin("(enc *Encoder) writeMessage", "_vt.VirtualTimeWork(b.Len() / 2)"),
    ]),
    ("encoding/gob/decode.go", ALL, &[
        Begin("(dec *Decoder) compileDec", "_vt.VirtualTimeWork(1000)"),
        Begin("(dec *Decoder) decodeValue", "_vt.VirtualTimeWork(150)"),
        Begin("(dec *Decoder) decodeStruct", "_vt.VirtualTimeWork(50)"),
    ]),

    // Caches, which save real time in gob.
    ("encoding/gob/decoder.go", CACHED, &[
        Replace("type Decoder struct {", "type Decoder struct { vtState *vtState"),
        Replace("dec := new(Decoder)", "dec := &Decoder{vtState: &vtRoot}"),
        Begin("(dec *Decoder) recvType", "if dec.vtState != nil { dec.vtReceive(id); return }"),
    ]),
    ("encoding/gob/decode.go", CACHED, &[
        // A shared engine must use the decoder that runs it, not the one that compiled it.
        Replace("\tdec.decodeStruct(*enginePtr, value)", "\tstate.dec.decodeStruct(*enginePtr, value)"),
        Begin("(dec *Decoder) getDecEnginePtr", "if dec.vtState != nil { return dec.vtEngine(remoteId, ut) }"),
        Begin("(dec *Decoder) getIgnoreEnginePtr", "dec.vtLeave()"),
    ]),
    ("encoding/gob/encoder.go", CACHED, &[Replace("type Encoder struct {", "type Encoder struct { vtKnown []*vtConcrete")]),
    ("encoding/gob/encode.go", CACHED, &[
        Begin("(enc *Encoder) encodeInterface", "if enc.vtEncodeKnown(b, iv.Elem()) { return }"),
        Before("encBufferPool.Put(data)", "enc.vtRemember(ut, name)"),
    ]),

    // Random numbers.
    ("runtime/rand.go", ALL, &[
        Before("globalRand.state.Init(*seed)", "clear(seed[:])"),
        Begin("rand", "return vtFingerprint()"),
    ]),
    ("math/rand/rand.go", ALL, &[SEEDED_RANDOM]),
    ("math/rand/v2/rand.go", ALL, &[SEEDED_RANDOM]),
    ("os/tempfile.go", ALL, &[Replace(LINKED_RANDOM, "\nfunc runtime_rand() uint64 { return _vt.VirtualTimeName() }")]),
    ("crypto/rand/rand_unix.go", 22..=23, &[Begin("(r *reader) Read", "_vt.VirtualTimeFill(b); return len(b), nil")]),
    ("crypto/internal/sysrand/rand.go", 24..=u32::MAX, &[Begin("Read", "_vt.VirtualTimeFill(b); return")]),

    // The state of the library that each group of goroutines has for itself, as a process would.
    ("runtime/proc.go", ALL, &[Before("fn := main_main", "vtGroups.hasMainBegun = true")]),
    ("time/sleep.go", ALL, &[Begin("AfterFunc",
        "if group, inner := _vt.VirtualTimeOwnGroup(), f; group != nil { f = func() { group.Join(); inner() } }")]),
    ("os/exec.go", ALL, &[Before("return syscall.Getpid()", "if group := _vt.VirtualTimeOwnGroup(); group != nil { return group.ID }")]),
    ("math/rand/rand.go", ALL, &[Replace("var globalRandGenerator ", "var globalRandGenerator vtGenerators; var _ ")]),
    ("encoding/gob/type.go", ALL, &[Begin("RegisterName", "_vt.VirtualTimeRegister(name)")]),
    ("encoding/gob/encode.go", ALL, &[After("concreteTypeToName.Load(ut.base)", "ok = ok && _vt.VirtualTimeIsRegistered(namei.(string))")]),
    ("encoding/gob/decode.go", ALL, &[After("nameToConcreteType.Load(string(name))", "ok = ok && _vt.VirtualTimeIsRegistered(string(name))")]),

    // Limits and reports.
    ("runtime/signal_unix.go", ALL, &[Begin("sighandler", "if sig == _SIGVTALRM { vtTick(&sigctxt{info, ctxt}, gp); return }")]),
    ("runtime/panic.go", ALL, &[Begin("startpanic_m", r#"VirtualTimeReport("panicked"); vtReportExit()"#)]),
    ("runtime/netpoll.go", ALL, &[Begin("poll_runtime_pollWait", r#"VirtualTimeStop("outside")"#)]),
    ("syscall/syscall_unix.go", ALL, &[Begin("Socket", OUTSIDE)]),
    ("syscall/exec_unix.go", ALL, &[Begin("forkExec", OUTSIDE)]),
    ("syscall/zsyscall_linux_amd64.go", ALL, &[Begin("Kill", OUTSIDE)]),
    ("syscall/zsyscall_linux_arm64.go", ALL, &[Begin("Kill", OUTSIDE)]),
    ("os/exec.go", ALL, &[Begin("StartProcess", OUTSIDE), Begin("(p *Process) Signal", OUTSIDE)]),
    ("syscall/zsyscall_PLATFORM.go", ALL, &[Begin("Getrusage", r#"_vt.VirtualTimeReport("measured")"#)]),
    ("internal/testlog/log.go", ALL, &[Begin("Open", FILE), Begin("Stat", FILE)]),

    // The race detector. With one processor, a pool or the timers would order goroutines that have nothing in common.
    ("sync/pool.go", ALL, &[Begin("(p *Pool) Put", "if race.Enabled { return }")]),
    ("runtime/time.go", 22..=22, &[Before("if ppcur.timerRaceCtx == 0 {",
        "if ppcur.timerRaceCtx != 0 { racectxend(ppcur.timerRaceCtx); ppcur.timerRaceCtx = 0 }")]),
    ("runtime/time.go", 23..=u32::MAX, &[Before("if tsLocal.raceCtx == 0 {",
        "if tsLocal.raceCtx != 0 { racectxend(tsLocal.raceCtx); tsLocal.raceCtx = 0 }")]),
    ("testing/testing.go", ALL, &[Before(r#"c.Errorf("race detected during"#, r#"_vt.VirtualTimeReport("raced")"#)]),
    // Only without the detector does the heap draw a random address, which shifts the keys that order maps.
    ("runtime/malloc.go", 26..=27, &[Begin("mallocinit", "if raceenabled && goexperiment.RandomizedHeapBase64 { bootstrapRand() }")]),
    // Untested: a later Go may drop the experiment's name and keep its behaviour.
    ("runtime/malloc.go", 28..=u32::MAX, &[Begin("mallocinit", "if raceenabled { bootstrapRand() }")]),

    // Tests.
    ("testing/benchmark.go", ALL, &[Begin("Benchmark", r#"_vt.VirtualTimeStop("benchmark")"#)]),
    ("testing/testing.go", ALL, &[
        // Level 1 is a whole test, which also fails with its subtests. A `new(testing.T)` has level 0.
        Begin("(c *common) Fail", r#"if c.level == 1 { _vt.VirtualTimeReport("failed") }"#),
        Begin("(c *common) SkipNow", r#"if c.level == 1 { _vt.VirtualTimeReport("skipped") }"#),
        Before("if testingTesting && *match", r#"_vt.VirtualTimeReport("unmatched")"#),
        // In the output, the list could not be distinguished from the package's own prints.
        Replace("fmt.Println(test.Name)", r#"_vt.VirtualTimeReport("test\t" + test.Name)"#),
        Replace("fmt.Println(fuzzTarget.Name)", r#"_vt.VirtualTimeReport("test\t" + fuzzTarget.Name)"#),
        Replace("fmt.Println(example.Name)", r#"_vt.VirtualTimeReport("test\t" + example.Name)"#),
    ]),
    ("testing/example.go", ALL, &[Before("passed = false", r#"_vt.VirtualTimeReport("failed")"#)]),
    ("testing/run_example.go", ALL, &[
        Replace(":= os.Pipe()", ":= vtOpenOutput()"),
        Before("var buf strings.Builder", "vtOutput.Lock(); vtOutput.Unlock()"),
        Before("os.Stdout = stdout", "vtOutput.Unlock()"),
    ]),
];

/// Returns the edited and the added files of the standard library in `library`, for a platform such as `linux_amd64`.
pub(super) fn apply(
    library: &Path,
    minor: u32,
    platform: &str,
) -> Result<BTreeMap<PathBuf, String>, Unavailable> {
    let mut files = BTreeMap::new();
    for (name, _, edits) in EDITS
        .iter()
        .filter(|(_, versions, _)| versions.contains(&minor))
    {
        let name = name.replace("PLATFORM", platform);
        let path = library.join(&name);
        let misfit = || Unavailable::Source {
            minor,
            file: name.clone(),
        };
        let text = files
            .remove(&path)
            .or_else(|| fs::read_to_string(&path).ok());
        let mut text = text.ok_or_else(misfit)?;
        for edit in *edits {
            text = edit.apply(&text).ok_or_else(misfit)?;
        }
        files.insert(path, text);
    }
    for text in files.values_mut().filter(|text| text.contains("_vt.")) {
        *text = source::importing_runtime(text);
    }
    for (package, name, versions, text) in ADDED {
        if versions.contains(&minor) {
            let path = library.join(format!("{package}/virtual_time_{name}.go"));
            files.insert(path, (*text).into());
        }
    }
    // Go's cache ignores where Go is installed, but keeps the paths of replaced files. The runtime recognises the
    // library by its path, so two installations must not share these files.
    for text in files.values_mut() {
        text.extend(["\n// ", &library.to_string_lossy(), "\n"]);
    }
    Ok(files)
}

impl Edit {
    /// Returns the edited text, or `None` unless the edit matches exactly once.
    fn apply(self, text: &str) -> Option<String> {
        let replace =
            |old: &str, new: &str| (text.matches(old).count() == 1).then(|| text.replace(old, new));
        let begin = |function: &str, directive: &str, statement: &str| {
            let rest = &text[text.find(&format!("\nfunc {function}("))?..];
            let header = &rest[..=rest.find("{\n")?];
            replace(header, &format!("{directive}{header} {statement};"))
        };
        match self {
            Begin(function, statement) => begin(function, "", statement),
            Before(old, statement) => replace(old, &format!("{statement}; {old}")),
            After(old, statement) => replace(old, &format!("{old}; {statement}")),
            Replace(old, new) => replace(old, new),
            // The runtime finds the method's caller through the method's frame.
            Guard(method, change) => begin(
                method,
                "\n//go:noinline",
                &format!("if _vt.VirtualTimeMutex({change}) {{ defer _vt.{STEP} }}"),
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_edit_applies_only_if_it_matches_exactly_once() {
        let text = "\nfunc run(a int) {\n\tstop()\n}\nfunc runAll() {\n\tstop()\n}\n";
        let edited = Begin("run", "hook()").apply(text);
        assert_eq!(edited, Some(text.replace("int) {", "int) { hook();")));
        assert_eq!(Begin("walk", "hook()").apply(text), None);
        assert_eq!(Before("stop()", "hook()").apply(text), None);
    }
}
