//! Reads Go's tracebacks, to find the student's own lines in a panic or a hang.

use std::collections::BTreeMap;

use raftarium_sentence::{Text, sentence};

use super::event::Blocked;
use super::{STAND_INS, Verdict, Watch, When};
use crate::data::failure::{Breach, Cause, Clue, Frames, Kind, LabAct, Seconds};
use crate::data::run::Line;
use crate::short;

/// The maximum number of code locations that are listed for a hang.
const PLACES_MAX: usize = 8;
/// The maximum number of the student's frames that are shown for one goroutine.
const FRAMES_MAX: usize = 3;

/// The state of a goroutine in a traceback. The states in which it is most likely to hold the lock sort
/// first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Wait {
    /// It waits to send on a channel.
    Send,
    /// It runs, or could run.
    Running,
    /// It waits for a lock.
    Lock,
    /// It waits for an RPC.
    Call,
    /// It sleeps, or waits for something else.
    Other,
}

/// A call into a solution that had not returned for a long time, with the diagnosis from Go's dump of all
/// goroutines.
#[derive(Debug)]
pub(super) struct Stuck {
    pub(super) when: When,
    pub(super) call: String,
    /// A clue for each place in the student's code at which goroutines wait or run.
    pub(super) places: Vec<Text>,
    pub(super) causes: &'static [Cause],
}

/// A goroutine that is inside the student's code.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Goroutine {
    wait: Wait,
    /// The student's frames, innermost first, such as `ticker (/lab/raft/raft.go:12)`.
    pub(super) frames: Vec<String>,
}

/// Returns the goroutines of a traceback that have a frame in the student's code, whose files are in the
/// folder `root`.
pub(super) fn read<'a>(lines: impl Iterator<Item = &'a str>, root: &str) -> Vec<Goroutine> {
    let mut all: Vec<Goroutine> = Vec::new();
    let mut function = "";
    for line in lines {
        if let Some(header) = line.strip_prefix("goroutine ") {
            let wait = match header.split_once('[').map_or("", |(_, state)| state) {
                state if state.starts_with("chan send") => Wait::Send,
                state if state.starts_with("runn") => Wait::Running,
                _ => Wait::Other,
            };
            let frames = Vec::new();
            all.push(Goroutine { wait, frames });
            continue;
        }
        let (Some(file), Some(last)) = (line.strip_prefix('\t'), all.last_mut()) else {
            function = line.rsplit_once('(').map_or(line, |(name, _)| name);
            continue;
        };
        let file = file.rsplit_once(" +0x").map_or(file, |(file, _)| file);
        if function.starts_with("created by") {
            continue;
        }
        if is_students(file, root) {
            let name = function.rsplit('/').next().unwrap_or_default();
            let name = name.split_once(").").or(name.split_once('.'));
            let name = name.map_or(function, |(_, name)| name);
            last.frames.push(short(&format!("{name} ({file})")));
        } else if last.frames.is_empty() && function.contains("Mutex).") && function.contains("ock")
        {
            last.wait = Wait::Lock;
        } else if last.frames.is_empty() && function.ends_with("(*ClientEnd).Call") {
            last.wait = Wait::Call;
        }
    }
    all.retain(|goroutine| !goroutine.frames.is_empty());
    all
}

/// Removes the stack frames of Go's runtime and of the judge's replacement packages from a replica's log, so
/// that its last lines show the student's code.
pub(super) fn remove_foreign_frames(lines: &mut Vec<Line>, node: usize, root: &str) {
    // A frame is a line with the function, and then a line with the file.
    let mut is_in_foreign_frame = false;
    lines.reverse();
    lines.retain(|line| {
        if line.lane != Some(node) {
            return true;
        }
        let file = line
            .text
            .strip_prefix('\t')
            .filter(|file| file.contains(".go:"));
        let is_foreign = file.is_some_and(|file| !is_students(file, root));
        !(std::mem::replace(&mut is_in_foreign_frame, is_foreign) || is_foreign)
    });
    lines.reverse();
}

fn is_students(file: &str, root: &str) -> bool {
    file.starts_with(root) && !file.contains(STAND_INS)
}

impl Goroutine {
    /// Returns the innermost of the student's frames.
    pub(super) fn place(&self) -> Frames {
        Frames(self.frames.iter().take(FRAMES_MAX).cloned().collect())
    }
}

impl Watch {
    pub(super) fn check_stuck(&mut self, when: When, blocked: &Blocked) -> Verdict {
        let goroutines = read(blocked.goroutines.lines(), &self.lab.root);
        let is_any = |wait| goroutines.iter().any(|goroutine| goroutine.wait == wait);
        // All three causes are about a lock. Without one, the places have to speak for themselves.
        let causes: &[Cause] = if !is_any(Wait::Lock) {
            &[]
        } else if is_any(Wait::Send) {
            &[Cause::SendUnderLock]
        } else if is_any(Wait::Call) {
            // A peer has calls under way whether or not one of them holds the lock.
            &[Cause::CallUnderLock, Cause::Deadlock]
        } else {
            &[Cause::Deadlock]
        };
        let stuck = Stuck {
            when,
            call: short(&blocked.call),
            places: places(&goroutines),
            causes,
        };
        if !blocked.is_final {
            self.stuck = Some(stuck);
            return Ok(());
        }
        let did = LabAct::Blocked {
            call: stuck.call,
            wait: Seconds(blocked.waited_us),
        };
        let mut failure = self.blame(when, Breach::Hangs, did, causes);
        failure.kind = Kind::Hang;
        failure.clues = stuck.places.into_iter().map(Clue::Fact).collect();
        Err(failure)
    }
}

/// Returns a clue for each place in the student's code at which goroutines wait or run, up to
/// `PLACES_MAX`.
fn places(goroutines: &[Goroutine]) -> Vec<Text> {
    let mut counts = BTreeMap::<_, usize>::new();
    for goroutine in goroutines {
        // List deeper stacks first, because a goroutine that takes the lock twice has the deepest stack.
        let depth = std::cmp::Reverse(goroutine.frames.len());
        *counts
            .entry((goroutine.wait, depth, goroutine.place()))
            .or_default() += 1;
    }
    let clue = |((wait, _, place), count)| match wait {
        Wait::Send => sentence!(goroutines_send, count, place),
        Wait::Running => sentence!(goroutines_running, count, place),
        Wait::Lock => sentence!(goroutines_lock, count, place),
        Wait::Call => sentence!(goroutines_call, count, place),
        Wait::Other => sentence!(goroutines_other, count, place),
    };
    counts.into_iter().take(PLACES_MAX).map(clue).collect()
}
