//! Performs `mark …`, with which the author rings replicas or entries in the picture of one step.
//!
//! A caption ends a step. A mark directly before or after a caption belongs to that caption's step:
//!
//! ```text
//! A sends to B
//! mark entry 1 at A B       step 1
//! > Two have the entry.
//! mark C                    step 1, since nothing has happened after the caption
//! A crashes
//! > A is gone.
//! mark B                    step 3, since the next caption makes a step without events
//! > Only B can win.
//! ```
//!
//! A picture shows the logs at the end of its step. So a marked entry must exist from the mark's line until then.

use raftarium_raft::ReplicaId;
use raftarium_sentence::sentence;

use super::subjects::without_outsiders;
use super::{Director, Named, Outcome};
use crate::story::grammar::{Group, MarkTarget, Statement, WrittenMark};
use crate::story::{Mark, ReplicaChange};

/// A picture has no room for more marks.
const MARKS_PER_STEP_MAX: usize = 8;

/// Gives a mark to its step. Fails if its target does not exist.
pub(super) fn add(director: &mut Director, written: &WrittenMark) -> Outcome {
    let mark = match locate(director, written) {
        Ok(mark) => mark,
        Err(_) if is_bug_switched_off(director) => return Ok(()),
        Err(fact) => return Err(sentence!(nothing_to_mark, fact)),
    };
    let step = if belongs_to_last_step(director) {
        director.transcript.extend_last_step()
    } else {
        &mut director.transcript.step
    };
    if step.marks.len() == MARKS_PER_STEP_MAX {
        return Err(sentence!(too_many_marks, count = MARKS_PER_STEP_MAX));
    }
    step.marks.push(mark);
    Ok(())
}

/// Fails if the line that has just been performed has removed an entry that its step marks.
pub(super) fn check_still_there(director: &mut Director) -> Outcome {
    let outcome = check_no_marked_entry_removed(director);
    if outcome.is_err() && is_bug_switched_off(director) {
        director.transcript.step.marks.clear();
        return Ok(());
    }
    outcome
}

/// True if the reader has switched the story's bug off. The logs may then differ from those that the author has
/// marked, which is no reason to stop the story.
fn is_bug_switched_off(director: &Director) -> bool {
    let rules = &director.transcript.performance.rules;
    rules.iter().any(|rule| !rule.applies)
}

/// Finds a mark's target in the cluster, or says what is missing.
fn locate(director: &Director, written: &WrittenMark) -> Outcome<Mark> {
    let mut entries = None;
    let replicas = match &written.target {
        MarkTarget::Replicas(named) => in_order(director, Named::of(named)),
        MarkTarget::Entries { first, last, at } => {
            let holders = match at {
                Some(named) => in_order(director, Named::of(named)),
                None => holders_of(director, *first, *last)?,
            };
            for &id in &holders {
                check_entry(director, id, *first)?;
                check_entry(director, id, *last)?;
            }
            entries = Some((*first, *last));
            holders
        }
    };
    Ok(Mark {
        replicas: replicas.iter().map(|id| id.0).collect(),
        entries,
        words: written.words.clone(),
    })
}

/// Returns the named replicas from the top row down. `all` means the members, including crashed ones.
fn in_order(director: &Director, named: Named) -> Group {
    match named {
        Named::All => without_outsiders(director, director.cluster.all().collect()),
        Named::These(ids) => director.cluster.replicas_where(&|id| ids.contains(&id)),
    }
}

/// Returns the replicas whose logs have both of these indexes. Fails if there are none.
fn holders_of(director: &Director, first: usize, last: usize) -> Outcome<Group> {
    let mut holders: Group = director.cluster.all().collect();
    for index in [last, first] {
        holders.retain(|&id| director.cluster.entry(id, index as u64).is_some());
        if holders.is_empty() {
            return Err(sentence!(in_no_log, index));
        }
    }
    Ok(holders)
}

/// Fails unless a replica's log has this entry, and the picture shows it.
fn check_entry(director: &Director, id: ReplicaId, index: usize) -> Outcome {
    let name = director.cluster.name(id);
    if index < director.script.first_index {
        Err(sentence!(
            given_first_index,
            index = director.script.first_index
        ))
    } else if index as u64 <= director.cluster.snapshot_index(id) {
        Err(sentence!(entry_in_snapshot, name, index))
    } else if index > director.shown.log(id).len() {
        Err(sentence!(lacks_entry, name, index))
    } else {
        Ok(())
    }
}

/// True if the present line's mark belongs to a step that has already ended.
fn belongs_to_last_step(director: &Director) -> bool {
    let transcript = &director.transcript;
    if transcript.has_unfinished_step() {
        return false;
    }
    // A caption directly after a question makes no new step.
    transcript.directly_follows_question() || !is_caption_next(director)
}

/// True if only marks and claims lie between the present line and a caption.
fn is_caption_next(director: &Director) -> bool {
    let lines = &director.script.lines;
    let next = lines.partition_point(|line| line.number <= director.transcript.event.line);
    for line in &lines[next..] {
        match line.statement {
            Statement::Mark(_) | Statement::Claim(_) => {}
            Statement::Caption(_) => return true,
            _ => return false,
        }
    }
    false
}

/// Fails if an event of the present line has removed a marked entry.
fn check_no_marked_entry_removed(director: &Director) -> Outcome {
    let transcript = &director.transcript;
    for mark in &transcript.step.marks {
        for change in transcript.events_of_line().flat_map(|event| &event.changes) {
            if removes_marked_entry(change, mark) {
                let name = director.cluster.name(ReplicaId(change.id));
                return Err(sentence!(marked_entry_removed, name));
            }
        }
    }
    Ok(())
}

fn removes_marked_entry(change: &ReplicaChange, mark: &Mark) -> bool {
    let Some((first, last)) = mark.entries else {
        return false;
    };
    // `kept` counts the old entries that remain, and `snapshot` is the last index that the snapshot covers.
    let is_deleted = change.kept < last;
    let is_in_snapshot = change.snapshot >= first as u64;
    mark.replicas.contains(&change.id) && (is_deleted || is_in_snapshot)
}
