//! The verdict on a run: its figures, and a sentence that describes any failure.

use std::fmt::Write as _;
use std::ops::Range;

use super::clients::{SENDINGS_SHOWN, brief};
use super::{Life, Simulator};
use crate::course::outcome::{Fault, Outcome, exceeds};
use crate::judge::failure::{Cause, Kind};
use crate::judge::run::{Failure, FaultKind, Role, Run, State, Step};
use crate::judge::wording::Setup;
use crate::judge::{inferred, seconds, short};

/// The result of running a test file against real processes.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Verdict {
    /// The record of the run. The run has passed unless this contains a failure.
    pub run: Run,
    /// The run's figures and grades, or `None` if a failure cut it short. Elections are not counted.
    pub outcome: Option<Outcome>,
}

impl Simulator {
    /// The verdict on a run that [is over](Self::is_over).
    pub fn verdict(mut self) -> Verdict {
        let outcome = self.recorder.run.failure.is_none().then(|| self.outcome());
        if let Some(outcome) = outcome.as_ref().filter(|it| !it.passed()) {
            self.recorder
                .fail(None, self.now_us, self.too_little(&outcome.faults));
        }
        let run = &mut self.recorder.run;
        run.seed = Some(self.seed);
        let sendings = self.requests.all.iter().map(|it| it.sendings).max();
        if let Some(most) = sendings.filter(|&it| it > SENDINGS_SHOWN) {
            run.notes.push(format!(
                "Requests were sent up to {most} times, after each redirect or fail; a report shows only \
                 the first {SENDINGS_SHOWN} attempts of each."
            ));
        }
        let mut run = self.recorder.finish(self.now_us);
        depose_killed(&mut run);
        inferred::read(&mut run);
        let lacks_answers =
            |outcome: &Outcome| !matches!(outcome.faults[..], [] | [Fault::TooFewMessages { .. }]);
        if let Some(outage_us) =
            outage(&run).filter(|_| outcome.as_ref().is_some_and(lacks_answers))
        {
            inferred::diagnose(&mut run, outage_us.start, outage_us.end);
        }
        crate::judge::traceback::mention(&mut run);
        if let Some(failure) = &mut run.failure {
            failure.audience.setup = Setup::NetworksCourse;
        }
        Verdict { run, outcome }
    }

    fn outcome(&self) -> Outcome {
        let mut tally = self.tally.clone();
        tally.stored = u32::try_from(self.clients.stored()).unwrap_or(u32::MAX);
        // The median is the upper of two middle values.
        let latencies_us = &self.requests.latencies_us;
        let (half, mut seen) = (latencies_us.values().sum::<u64>() / 2, 0);
        tally.median_latency_us = latencies_us.iter().find_map(|(&us, count)| {
            seen += count;
            (seen > half).then_some(us)
        });
        tally.latency_us_max = latencies_us.last_key_value().map_or(0, |(&us, _)| us);
        // Excuse the gets that had no key only if those drawn before any put already exceed the limit, so
        // that no implementation could have passed.
        let early = self.clients.early();
        if exceeds(
            early.before_any_put,
            self.gets_drawn,
            self.file.get_generation_fail_max(),
        ) {
            tally.gets_before_any_put = early.before_any_put;
            tally.gets_while_puts_waited = early.while_puts_waited;
        }
        Outcome {
            seed: self.seed,
            faults: tally.faults(&self.file, self.gets_drawn),
            // If no put succeeded, blame the replicas and do not report the run as unlucky.
            unlucky: tally
                .unlucky(&self.file, self.gets_drawn)
                .filter(|_| tally.stored > 0),
            grades: tally.grades(&self.file),
            tally,
        }
    }

    /// Builds the failure for counts that fall short of the file's criteria. If answers are missing, it
    /// points to the first unanswered request.
    fn too_little(&self, faults: &[Fault]) -> Failure {
        let (title, cause) = match faults[0] {
            Fault::NothingStored => ("Nothing was stored", Cause::RequestsUnanswered),
            Fault::TooFewMessages { .. } => (
                "Too few messages between the replicas",
                Cause::TooFewMessages,
            ),
            Fault::GetsNotMade { .. } => ("The first puts took too long", Cause::FirstPutsLate),
            _ => ("Too few requests were answered", Cause::RequestsUnanswered),
        };
        let lacks_answers = cause != Cause::TooFewMessages;
        let is_storm = self.file.is_storm(self.tally.total_msgs);
        let mut operations = self.recorder.run.operations.iter();
        // Skip requests to a replica that was later killed, because they explain little.
        let first = operations.position(|it| {
            it.ended_us.is_none()
                && it
                    .node
                    .is_some_and(|node| self.lives[node] == Life::Running)
        });
        let steps = Vec::from_iter(first.filter(|_| lacks_answers).map(|it| self.step_of(it)));
        Failure {
            kind: Kind::Test,
            title: title.into(),
            misses_deadline: !is_storm,
            what: faults[0].to_string(),
            operations: steps.iter().map(line).collect(),
            steps,
            causes: vec![if is_storm { Cause::Flood } else { cause }],
            ..Failure::default()
        }
    }

    /// Builds the failure for a get that was answered with a value other than that of the last acknowledged
    /// put.
    pub(super) fn wrong_value(&self, put: usize, get: usize, by: usize, value: &str) -> Failure {
        let (run, requests, id) = (&self.recorder.run, &self.requests.all, &self.ids[by]);
        let is_source = |&it: &usize| {
            requests[it].key == requests[get].key && requests[it].value.as_deref() == Some(value)
        };
        let source = (0..requests.len()).rfind(is_source);
        let acknowledged_us = run.operations[put].ended_us.unwrap_or_default();
        let (title, cause) = match source {
            Some(it) if run.operations[it].ended_us.is_none() => (
                "gave a value before its put was answered",
                Cause::GetBeforePutAnswered,
            ),
            Some(_) if acknowledged_us > requests[get].sent_us => (
                "gave a value that had been overwritten",
                Cause::GetAnsweredLate,
            ),
            None if !value.is_empty() => (
                "gave a value that was never put under that key",
                Cause::ValueChanged,
            ),
            _ => ("gave an old answer", Cause::OldValue),
        };
        let mut what = format!(
            "Client {} got {} for key {} from {id} at {}, though {} was the last value to be acknowledged, \
             at {}",
            self.ids[run.operations[get].client],
            // A value that was never put may differ from the correct one at any position, so show more of it.
            if source.is_none() && !value.is_empty() {
                short(value)
            } else {
                brief(value)
            },
            run.operations[get].key,
            seconds(self.now_us),
            brief(requests[put].value.as_deref().unwrap_or_default()),
            seconds(acknowledged_us),
        );
        let mut contradicting: Vec<usize> = source.into_iter().chain([put, get]).collect();
        contradicting.sort_by_key(|&it| self.step_of(it).at_us);
        let mut steps: Vec<Step> = contradicting.iter().map(|&it| self.step_of(it)).collect();
        let operations = steps.iter().map(line).collect();
        // Find a fault that may explain the old value: the replica that answered the get was cut off from the
        // majority, or the replica that acknowledged the put was killed.
        let fault = run.faults.iter().rev().find_map(|fault| {
            let (node, how) = match fault.kind {
                FaultKind::Cut => (by, "cut off"),
                _ => (run.operations[put].answered_by?, "killed"),
            };
            (fault.nodes.contains(&node) && fault.until_us >= acknowledged_us).then(|| {
                Step::new(
                    fault.from_us,
                    Some(node),
                    format!("{} was {how}", self.ids[node]),
                )
            })
        });
        if let Some(fault) = fault.filter(|_| cause == Cause::OldValue) {
            let _ = write!(what, "; {} at {}", fault.text, seconds(fault.at_us));
            steps.insert(steps.partition_point(|it| it.at_us < fault.at_us), fault);
        }
        Failure {
            kind: Kind::Test,
            title: format!("{id} {title}"),
            what,
            at_us: self.now_us,
            node: Some(id.clone()),
            operations,
            contradicting,
            steps,
            causes: vec![cause],
            ..Failure::default()
        }
    }

    /// Describes an operation as a step at the time of its answer, or of its call if it has no answer.
    fn step_of(&self, place: usize) -> Step {
        let it = &self.recorder.run.operations[place];
        let id = |node: Option<usize>| node.map_or("nobody", |node| &self.ids[node]);
        let end = match (it.answered_by, self.requests.all[place].sendings) {
            (Some(_), _) => format!("{} answered {}", id(it.answered_by), it.answer),
            (None, 0 | 1) => format!("{} did not answer", id(it.node)),
            (None, sendings) => format!(
                "sent {sendings} times without an `ok`, last to {}",
                id(it.node)
            ),
        };
        Step::new(
            it.ended_us.unwrap_or(it.called_us),
            Some(it.client),
            format!(
                "Client {}, key {}, {}: {end}",
                self.ids[it.client], it.key, it.asked
            ),
        )
    }
}

/// Records each killed leader or candidate as a follower from the time of the kill, because a dead replica
/// can't report that its role has ended.
fn depose_killed(run: &mut Run) {
    for kill in run
        .faults
        .iter()
        .filter(|fault| fault.kind == FaultKind::Kill)
    {
        let last = run
            .states
            .iter()
            .rfind(|state| kill.nodes.contains(&state.node));
        if let Some(last) = last.filter(|state| state.role != Role::Follower) {
            let state = State {
                at_us: last.at_us.max(kill.from_us),
                role: Role::Follower,
                log: None,
                ..last.clone()
            };
            let place = run
                .states
                .partition_point(|other| other.at_us <= state.at_us);
            run.states.insert(place, state);
        }
    }
}

/// Looks for an outage: an interval without any acknowledged put, in which more than half of all unanswered
/// requests were made. Returns it in microseconds, or `None` if the unanswered requests are spread over the
/// run.
fn outage(run: &Run) -> Option<Range<u64>> {
    let puts = run
        .operations
        .iter()
        .filter(|operation| operation.asked != "get");
    let acknowledged = puts.filter_map(|operation| operation.ended_us);
    let mut times: Vec<u64> = acknowledged.chain([0, run.end_us + 1]).collect();
    times.sort_unstable();
    let mut unanswered = vec![0; times.len()];
    for operation in run
        .operations
        .iter()
        .filter(|operation| operation.ended_us.is_none())
    {
        unanswered[times.partition_point(|&us| us <= operation.called_us)] += 1;
    }
    let (place, most) = unanswered
        .iter()
        .enumerate()
        .max_by_key(|&(_, count)| count)?;
    (most * 2 > unanswered.iter().sum()).then(|| times[place - 1]..times[place].min(run.end_us))
}

fn line(step: &Step) -> String {
    format!("{}  {}", seconds(step.at_us), step.text)
}
