//! The verdict on a run: its figures, and a sentence that describes any failure.

use std::mem;

use raftarium_judge::failure::{Absent, Cause, Doubt, Kind, Mismatch, Names, Seconds, Symptom};
use raftarium_judge::run::{Clock, Failure, FaultKind, Role, Run, State, Step};
use raftarium_judge::wording::Setup;
use raftarium_judge::{Recorder, inferred, seconds, short, traceback};

use super::clients::{SENDINGS_SHOWN, brief};
use super::lock_step::HELLO_US_MAX;
use super::values::{DIGITS, Explanation};
use super::{Simulator, notes};
use crate::outcome::{Fault, Outcome, exceeds};

const NOTE_BEFORE_HELLO: &str = "A message was sent to a replica that had not said `hello` yet. If that happens \
    in the course's simulator, the run fails. Send `hello` first, and wait before the first election.";
const NOTE_SLOWED: &str = "Requests were answered with `fail` again and again. The judge slowed this loop down, so \
    the course would count more failures.";
const NOTE_MISPLACED_LIMIT: &str =
    "The file has another limit outside `tests`, where the course's simulator ignores it.";

/// The result of running a test file against real processes.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Verdict {
    /// The record of the run. The run has passed unless it has a failure or is undecided.
    pub run: Run,
    /// The run's figures and grades, or `None` if a failure cut it short. Elections are not counted.
    pub outcome: Option<Outcome>,
    /// A note on the messages that the record omits, which only the reader of a report needs.
    pub omission: Option<String>,
    /// True if the run ended early, at the file's limit on messages.
    pub is_storm: bool,
}

impl Simulator {
    /// The verdict on a run that [is over](Self::is_over).
    pub fn verdict(mut self) -> Verdict {
        let outcome = self.recorder.run.failure.is_none().then(|| self.outcome());
        let mut run = self.finish();
        let fault = outcome.as_ref().and_then(|outcome| outcome.faults.first());
        if let Some(fault) = fault {
            run.failure = Some(self.shortfall(&run, fault));
        }
        if matches!(fault, Some(Fault::GetsNotMade { .. }))
            && self.file.maximum_get_generation_fail_fraction.is_some()
        {
            run.note(NOTE_MISPLACED_LIMIT);
        }
        if run.failure.is_none()
            && let Some(message) = self.too_early_for_the_course(&run)
        {
            if run.clock == Clock::Virtual {
                run.failure = Some(self.early_message(&run, message));
            } else {
                let message = &run.messages[message];
                let [from, to] = [message.from, message.to].map(|node| self.ids[node].clone());
                run.leave_undecided(Doubt::BeforeHello { from, to });
            }
        } else if !self.before_hello.is_empty() {
            run.note(NOTE_BEFORE_HELLO);
        }
        if run.failure.is_none() {
            run.warning = self.warning(&run);
        } else if let Some(problem) = self.background(&run, fault) {
            let mut sentences = problem.hints();
            sentences.insert(0, format!("{}.", problem.what));
            run.notes.insert(0, sentences.join(" "));
        }
        traceback::mention(&mut run);
        notes::explain_crash(&mut run, self.unread_after.as_deref());
        self.warn_of_pairs(&mut run);
        if let Some(problem) = run.failure.as_mut().or(run.warning.as_mut()) {
            problem.audience.setup = Setup::NetworksCourse;
            notes::add_cited_steps(problem, &run.messages, &self.ids);
        }
        Verdict {
            run,
            outcome,
            omission: self.omission(),
            is_storm: self.file.is_storm(self.tally.total_msgs),
        }
    }

    /// Returns the first message that would precede its receiver's `hello` in the course too.
    fn too_early_for_the_course(&self, run: &Run) -> Option<usize> {
        // The course starts the replicas in the order of their ids, and virtual time in a random order.
        self.before_hello.iter().copied().find(|&index| {
            let message = &run.messages[index];
            message.to >= message.from || message.sent_us > HELLO_US_MAX
        })
    }

    /// Ends a run that can't go on, and leaves it undecided.
    pub(super) fn abandon(mut self, now_us: u64, doubt: Doubt) -> Verdict {
        self.now_us = now_us;
        let mut run = self.finish();
        run.leave_undecided(doubt);
        Verdict {
            run,
            outcome: None,
            omission: self.omission(),
            is_storm: self.file.is_storm(self.tally.total_msgs),
        }
    }

    /// Takes the record of the run, and adds the replicas' roles.
    fn finish(&mut self) -> Run {
        let recorder = mem::replace(&mut self.recorder, Recorder::new(Vec::new(), Vec::new()));
        let mut run = recorder.finish(self.now_us);
        run.seed = Some(self.seed);
        if self.file.is_storm(self.tally.total_msgs) {
            notes::describe_storm(&mut run);
        }
        if self.retries.were_delayed && self.tally.failed > 0 {
            run.note(NOTE_SLOWED);
        }
        depose_killed(&mut run);
        inferred::read(&mut run);
        run
    }

    fn omission(&self) -> Option<String> {
        let has_loop = self
            .requests
            .all
            .iter()
            .any(|request| request.sendings > SENDINGS_SHOWN);
        has_loop.then(|| {
            format!(
                "Requests were redirected or failed again and again. This report shows the first \
                 {SENDINGS_SHOWN} attempts of each, and each new kind of answer."
            )
        })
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

    /// Builds the failure for a get that was answered with a value other than that of the last acknowledged
    /// put.
    pub(super) fn wrong_value(&self, put: usize, get: usize, by: usize, value: &str) -> Failure {
        let (run, requests, id) = (&self.recorder.run, &self.requests.all, &self.ids[by]);
        let is_source = |&it: &usize| {
            requests[it].key == requests[get].key && requests[it].value.as_deref() == Some(value)
        };
        // Concurrent puts have the same value, and one `ok` is enough for it.
        let sources = (0..requests.len()).filter(is_source);
        let source = sources.max_by_key(|&place| run.operations[place].ended_us);
        let acknowledged_us = run.operations[put].ended_us.unwrap_or_default();
        let (mismatch, cause) = match source {
            Some(it) if run.operations[it].ended_us.is_none() => {
                (Mismatch::Unanswered, Some(Cause::GetBeforePutAnswered))
            }
            Some(_) if acknowledged_us > requests[get].sent_us => {
                let is_own = run.operations[put].answered_by == Some(by);
                (
                    Mismatch::Overwritten,
                    is_own.then_some(Cause::GetAnsweredLate),
                )
            }
            // A short text, such as `null`, is the replica's word for a missing key.
            None if value.len() >= DIGITS => (Mismatch::NeverPut, Some(Cause::ValueChanged)),
            _ => (Mismatch::Old, None),
        };
        let Explanation { clues, causes } = match cause {
            Some(cause) => {
                let explanation = Explanation {
                    clues: Vec::new(),
                    causes: vec![cause],
                };
                match mismatch {
                    Mismatch::Overwritten => explanation.after(self.early_ok(put)),
                    _ => explanation,
                }
            }
            None => self.follow_value(put, by).unwrap_or_default(),
        };
        let mut contradicting: Vec<usize> = source.into_iter().chain([put, get]).collect();
        contradicting.sort_by_key(|&it| self.step_of(run, it).at_us);
        let mut steps: Vec<Step> = contradicting
            .iter()
            .map(|&it| self.step_of(run, it))
            .collect();
        let operations = steps.iter().map(line).collect();
        // Find a fault that may explain the old value: the replica that answered the get was cut off from the
        // majority, or the replica that acknowledged the put was killed.
        let fault = run.faults.iter().rev().find_map(|fault| {
            let (node, kind) = match fault.kind {
                FaultKind::Cut => (by, FaultKind::Cut),
                _ => (run.operations[put].answered_by?, FaultKind::Kill),
            };
            (fault.nodes.contains(&node) && fault.until_us >= acknowledged_us).then(|| {
                let names = Names(vec![self.ids[node].clone()]);
                (node, Absent(vec![(kind, names)]), fault.from_us)
            })
        });
        let fault = fault.filter(|_| cause.is_none());
        if let Some((node, absent, at_us)) = &fault {
            let place = steps.partition_point(|it| it.at_us < *at_us);
            steps.insert(place, Step::of(*at_us, Some(*node), absent));
        }
        let symptom = Symptom::WrongGet {
            node: id.clone(),
            client: self.ids[run.operations[get].client].clone(),
            key: run.operations[get].key.clone(),
            // A value that was never put may differ from the correct one at any position, so show more of it.
            value: if mismatch == Mismatch::NeverPut {
                short(value)
            } else {
                brief(value)
            },
            mismatch,
            at: Seconds(self.now_us),
            last: brief(requests[put].value.as_deref().unwrap_or_default()),
            acknowledged: Seconds(acknowledged_us),
            fault: fault.map(|(_, absent, at_us)| (absent, Seconds(at_us))),
        };
        Failure {
            at_us: self.now_us,
            node: Some(id.clone()),
            operations,
            contradicting,
            steps,
            clues,
            causes,
            ..Failure::of(Kind::Test, symptom)
        }
    }

    /// Describes an operation as a step at the time of its answer, or of its call if it has no answer.
    pub(super) fn step_of(&self, run: &Run, place: usize) -> Step {
        let it = &run.operations[place];
        let receiver = it.node.map_or("nobody", |node| &self.ids[node]);
        let outcome = match (it.answered_by, self.requests.all[place].sendings) {
            (Some(node), _) => format!("{} answered {}", self.ids[node], it.answer),
            (None, 0..=1) => format!("{receiver} did not answer"),
            (None, sendings) => {
                format!("sent {sendings} times without an `ok`, last to {receiver}")
            }
        };
        let (client, key, asked) = (&self.ids[it.client], &it.key, &it.asked);
        let text = format!("Client {client}, key {key}, {asked}: {outcome}");
        Step::new(it.ended_us.unwrap_or(it.called_us), Some(it.client), text)
            .citing(self.requests.all[place].journey.answer)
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

/// Returns a step as a line of a failure's `operations`.
pub(super) fn line(step: &Step) -> String {
    format!("{}  {}", seconds(step.at_us), step.text)
}
