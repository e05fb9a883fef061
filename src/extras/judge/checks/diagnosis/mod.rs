//! Narrows the causes of a failure down, by the states that the replicas reported.
//!
//! A checker names the broken rule, and its usual cause. The step in which the rule broke often shows more: which
//! message the replica was handling, and in which term that was sent. Nothing here changes a verdict.
//!
//! Advice that points at correct code is worse than none. So a diagnosis keeps every cause that the evidence leaves
//! possible, drops those that it rules out, and gives the observation as a clue. It goes by states and by the times of
//! messages, since each program has its own fields. In real time a step's input is uncertain, and less is concluded.
//!
//! | module | question |
//! |---|---|
//! | `timeline` | Which state had a replica at this time, and which message led to it? |
//! | `elections` | Which vote made a false leader, or why was none elected? |
//! | `entries`, `logs` | Which step first damaged a log, or committed too much? |
//! | `stalls` | How far did an unanswered request get? |
//! | `origins` | At which step did progress stop? |
//! | `floods`, `timers` | Which step multiplies the messages, or was the first needless timeout? |
//! | `answers` | Which causes of a wrong answer remain, given that the logs were correct? |
//! | `rules` | Did a named test fail on its own rule? |
//! | `premises` | Does the run show the facts on which each remaining cause rests? |

mod answers;
mod elections;
mod entries;
mod floods;
mod logs;
mod origins;
mod premises;
pub(crate) mod rules;
mod stalls;
#[cfg(test)]
mod tests;
mod timeline;
mod timers;

pub(crate) use premises::{admit_unknown_cause, drop_unsupported, keep_supported};
use raftarium_sentence::sentence;
use timeline::{Moment, Timeline};

use crate::data::failure::{
    CAUSES_MAX, Cause, Clue, ClueStep, Defect, Failure, Kind, Problem, Symptom,
};
use crate::data::run::{Clock, FaultKind, Run};
use crate::data::stage::Stage;
use crate::short;

/// Causes and clues that replace those of a failure.
struct Diagnosis {
    causes: Vec<Cause>,
    clues: Vec<Clue>,
    step: Option<ClueStep>,
}

impl Diagnosis {
    fn certain(cause: Cause, clue: Clue) -> Self {
        Self {
            causes: vec![cause],
            clues: vec![clue],
            step: None,
        }
    }

    /// Names the step that the clue describes.
    fn at(self, step: ClueStep) -> Self {
        let step = Some(step);
        Self { step, ..self }
    }

    fn rests_on_last_message(&self) -> bool {
        matches!(self.clues[..], [Clue::LastMessage(_)])
    }

    /// Returns the causes that are marked as possible, or `None` if none is.
    fn among<const N: usize>(causes: [(Cause, bool); N], clue: Option<Clue>) -> Option<Self> {
        let possible = causes
            .into_iter()
            .filter_map(|(cause, is_possible)| is_possible.then_some(cause));
        Some(Self {
            causes: possible.collect(),
            clues: clue.into_iter().collect(),
            step: None,
        })
        .filter(|it| !it.causes.is_empty())
    }
}

/// Replaces the causes and clues of a run's failure, if the reported states show more.
pub(crate) fn narrow(run: &mut Run) {
    let diagnosis = run
        .failure
        .as_ref()
        .and_then(|failure| diagnose(run, failure));
    if let Some((failure, diagnosis)) = run.failure.as_mut().zip(diagnosis) {
        // In real time, a slow replica may have been handling an earlier message than the last to arrive.
        let is_guess = run.clock == Clock::Real && diagnosis.rests_on_last_message();
        failure
            .causes
            .retain(|cause| is_guess && !diagnosis.causes.contains(cause));
        failure.causes.splice(..0, diagnosis.causes);
        (failure.clues, failure.clue_step) = (diagnosis.clues, diagnosis.step);
    }
}

/// Adds the step that led to a stall, a flood or a crash in a stage, unless the clues describe one already.
pub(crate) fn locate(run: &mut Run) {
    let Some(failure) = &run.failure else {
        return;
    };
    let is_stuck =
        failure.is_outage() && !failure.may_be(Cause::NeverDone) || failure.may_be(Cause::Flood);
    let is_open = failure.clue_step.is_none() && (is_stuck || failure.kind == Kind::Ended);
    let is_exact = run.stage.is_some() && run.clock == Clock::Virtual;
    let timeline = (is_open && is_exact).then(|| Timeline::until(run, failure.at_us));
    let Some(timeline) = timeline.flatten() else {
        return;
    };
    if let Some(diagnosis) = with_origin(&timeline, failure, is_stuck)
        && let Some(failure) = &mut run.failure
    {
        failure.causes = diagnosis.causes;
        failure.clues = diagnosis.clues;
        failure.clue_step = diagnosis.step;
    }
}

/// Returns the failure's causes and clues together with the step that led to it. The first clue describes that step.
fn with_origin(timeline: &Timeline, failure: &Failure, is_stuck: bool) -> Option<Diagnosis> {
    let mut causes = failure.causes.clone();
    let mut clues = failure.clues.clone();
    // If refusals or a damaged log have led to a flood, retrying at once is no mistake.
    let rejection = (failure.causes == [Cause::Flood]).then_some(Cause::AppendRejected);
    let step = if let Some(change) = entries::first_wrong_change(timeline) {
        if change.causes == [Cause::SentEntryNotKept] {
            causes.splice(..0, change.causes);
            causes.truncate(CAUSES_MAX);
        } else {
            causes.splice(..0, rejection);
        }
        clues.splice(..0, change.clues);
        change.step
    } else if !is_stuck {
        return None;
    } else if let Some(origin) = origins::find(timeline, failure) {
        causes.splice(..0, rejection);
        clues.insert(0, Clue::Fact(origin.text));
        Some(origin.step)
    } else if failure.may_be(Cause::Flood) {
        let origin = floods::multiplier(timeline)?;
        clues.insert(0, Clue::Fact(origin.text));
        Some(origin.step)
    } else {
        // The clue about a failed election follows one that only says that no replica led.
        if clues.len() > 1 {
            clues.swap(0, 1);
        }
        Some(origins::of_election(timeline, failure)?)
    };
    Some(Diagnosis {
        causes,
        clues,
        step,
    })
}

fn diagnose(run: &Run, failure: &Failure) -> Option<Diagnosis> {
    let node = run
        .nodes
        .iter()
        .position(|name| Some(name) == failure.node.as_ref());
    let symptom = failure.symptom.as_deref();
    // A named test knows why its own expectation matters, but not where a request got stuck.
    let is_unmet = matches!(symptom, Some(Symptom::Unmet { .. }));
    let is_wrong_type = matches!(
        symptom,
        Some(Symptom::Replica {
            problem: Problem::MalformedAnswer {
                defect: Defect::WrongType { .. } | Defect::MisnamedValue { .. },
                ..
            },
            ..
        })
    );
    if run.stage == Some(Stage::Store) && !is_wrong_type && !is_unmet {
        // A solution of a later stage may be stuck before it reaches its store.
        let in_raft = Timeline::until(run, failure.at_us)
            .and_then(|timeline| stalls::of_single_replica(&timeline, failure));
        let may_be_store = failure.kind == Kind::Linearizability || node.is_none();
        return in_raft.or_else(|| Diagnosis::among([(Cause::Store, may_be_store)], None));
    }
    let timeline = Timeline::until(run, failure.at_us)?;
    match (failure.kind, node) {
        (Kind::Silent, _) if is_unmet => stalls::stalled(&timeline, failure),
        _ if is_unmet => None,
        // Two answers that differ have one certain cause.
        (Kind::Linearizability, _) if matches!(symptom, Some(Symptom::Replica { .. })) => None,
        (Kind::Ended, Some(node)) if run.stage.is_some() => ended(&timeline, node),
        (Kind::Linearizability, _) => answers::wrong_answer(&timeline, failure),
        (Kind::Form, Some(node)) if is_wrong_type => answers::malformed(&timeline, node),
        (Kind::Raft, Some(node)) if failure.may_be(Cause::VotesMiscounted) => {
            elections::false_leader(&timeline, node)
        }
        (Kind::Raft | Kind::Silent, Some(node)) => {
            logs::broken_rule(&timeline, node, *failure.causes.first()?)
        }
        (Kind::Silent | Kind::Failover, None) => timers::uncancelled(&timeline)
            .or_else(|| elections::false_heartbeats(&timeline))
            .or_else(|| elections::leaderless(&timeline))
            .or_else(|| entries::first_wrong_change(&timeline))
            .or_else(|| stalls::stalled(&timeline, failure)),
        _ => None,
    }
}

/// Quotes the message on which a replica crashed. The line that fails may be correct, and the message wrong.
fn ended(timeline: &Timeline, node: usize) -> Option<Diagnosis> {
    let message = timeline.trigger(Moment {
        node,
        at_us: timeline.end_us,
        ..Moment::default()
    })?;
    let clue = Clue::Fact(sentence!(
        ended_on,
        from = timeline.name(message.from),
        text = short(&message.text)
    ));
    Some(Diagnosis::certain(Cause::Ended, clue))
}

/// Adds the disk to the causes of a broken rule or a wrong answer, if a loss was excused before it. In real time the
/// judge can't always see whether a message followed the lost change.
pub(crate) fn mention_excused(run: &mut Run, excused: Option<Clue>) {
    if let Some((failure, clue)) = run.failure.as_mut().zip(excused)
        && run.clock == Clock::Real
        && matches!(failure.kind, Kind::Raft | Kind::Linearizability)
        && !failure.may_be(Cause::Unsaved)
    {
        failure.clues.insert(0, clue);
        failure.causes.insert(0, Cause::Unsaved);
    }
}

/// Names the disk first if a replica that never saved anything was restarted before the failure. Such a replica forgets its
/// votes and its log, after which any rule may break. An outage often has another cause, which therefore remains.
pub(crate) fn mention_unsaved(run: &mut Run, has_saved: impl Fn(usize) -> bool) {
    let Some(failure) = run
        .failure
        .as_mut()
        .filter(|failure| !matches!(failure.kind, Kind::Form | Kind::Ended))
    else {
        return;
    };
    let mut kills = run
        .faults
        .iter()
        .filter(|fault| fault.kind == FaultKind::Kill && fault.until_us < failure.at_us);
    let clue = kills.find_map(|kill| {
        let &node = kill.nodes.iter().find(|&&node| !has_saved(node))?;
        Some(Clue::SavedNothing {
            node: run.nodes[node].clone(),
            at_us: kill.from_us,
        })
    });
    if let Some(clue) = clue {
        if !failure.is_outage() {
            failure.clues.clear();
            failure.causes.clear();
        }
        failure.clue_step = None;
        failure.clues.insert(0, clue);
        failure.causes.insert(0, Cause::NothingSaved);
    }
}
