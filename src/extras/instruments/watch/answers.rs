//! Collects the clients' requests and answers as a judged [`Run`], the same form that a history from a file
//! gets.
//!
//! For a long run, only a window of operations around the shown moment is kept. Earlier writes whose values
//! may still be read are kept too, so that the window is judged without false alarms.

use std::collections::BTreeMap;

use raftarium_history::{Answer, Completion, History, Operation, Value};
use raftarium_judge::Run;
use raftarium_raft::ReplicaId;
use raftarium_raft::kv::{self, ClientId};
use raftarium_sentence::Text;
use raftarium_sim::notice::{Notice, TraceEvent};
use raftarium_sim::{Moment, World};
use serde::Serialize;

use super::backdrop::{Backdrop, lane};
use super::labels::{Labels, labels};
use crate::follow::Observer;

/// The window size that the page uses, in operations.
pub(crate) const WINDOW: usize = 3_000;
/// The linearizability search is abandoned after it has asked this many times, plus once per key, whether it
/// may continue. That is about half a million steps.
const POLLS_MAX: usize = 500;

/// The clients' operations in the current window and the verdict on them, which the page draws with one lane
/// per client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Answers {
    /// The operations with their linearization or first contradiction, the faults and the leaders.
    pub run: Run,
    /// The text of each of the run's faults, for translation.
    pub fault_texts: Vec<Option<Text>>,
    /// The labels of each of the run's operations.
    pub labels: Vec<Labels>,
    /// The time from which all operations are included.
    pub from_us: u64,
    /// True if the window has no room for later operations.
    pub is_full: bool,
    /// The time of the first wrong answer in the whole run, even if that was before the window.
    pub first_wrong_us: Option<u64>,
}

/// Gathers [`Answers`]. It keeps up to twice `KEPT` recent operations, and drops the older half when it has
/// that many. It also keeps up to `KEPT` older writes.
#[derive(Clone, Default)]
pub struct Listener<const KEPT: usize = WINDOW> {
    /// The operations that have ended, in the order of their ends.
    window: Vec<Call>,
    /// The start of the window, in microseconds. Operations that were called earlier are dropped, except for
    /// the writes that `older` keeps.
    from_us: u64,
    older: Vec<Call>,
    /// True if there were too many older writes to keep, so that nothing can be judged any more.
    has_lost_track: bool,
    /// True if the linearizability search was abandoned in an earlier window.
    was_undecided: bool,
    first_wrong_us: Option<u64>,
    last_ended: BTreeMap<ClientId, Instant>,
    backdrop: Backdrop,
}

/// A point in virtual time.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Instant {
    us: u64,
    /// Orders the points within one microsecond. It is `2 * n` at event `n`, and `2 * n + 1` just after it.
    rank: u64,
}

/// The time and the outcome of an operation's end.
#[derive(Clone)]
struct End {
    at: Instant,
    completion: Completion,
}

#[derive(Clone)]
struct Call {
    client: ClientId,
    key: Value,
    operation: Operation,
    called: Instant,
    ended: Option<End>,
    answered_by: Option<ReplicaId>,
}

impl<const KEPT: usize> Observer for Listener<KEPT> {
    type Report = Answers;

    fn new(world: &World) -> Self {
        Self {
            backdrop: Backdrop::new(world),
            ..Self::default()
        }
    }

    fn after_event(&mut self, world: &World, notices: &[Notice]) {
        self.backdrop.after_event(world, notices);
        for Notice { at_us, event, what } in notices {
            let (TraceEvent::Answered {
                client,
                operation,
                took_us,
                ..
            }
            | TraceEvent::GaveUp {
                client,
                operation,
                took_us,
                ..
            }) = what
            else {
                continue;
            };
            let mut call = self.call(*client, operation, at_us - took_us);
            let now = call.called.max(Instant {
                us: *at_us,
                rank: 2 * event,
            });
            let mut completion = Completion::Info;
            if let TraceEvent::Answered {
                replica, answer, ..
            } = what
            {
                completion = raftarium_history::answered(answer);
                call.answered_by = Some(*replica);
            }
            call.ended = Some(End {
                at: now,
                completion,
            });
            self.last_ended.insert(*client, now);
            if call.called.us < self.from_us {
                self.older.extend(call.into_write());
            } else {
                self.window.push(call);
            }
        }
        if self.window.len() >= 2 * KEPT {
            self.move_window(world);
        }
    }

    /// True if the replay may continue past the shown moment: either the window has room, or the shown moment
    /// will still be well inside the window after its older half is dropped.
    fn looks_beyond(&self, shown: Moment) -> bool {
        !self.is_full() || self.window[KEPT + KEPT / 2].called.us < shown.at_us
    }

    fn remembers(&self, shown: Moment) -> bool {
        self.from_us <= shown.at_us
    }

    fn report(&self, world: &World) -> Answers {
        let (mut run, history) = self.judged(world);
        let first_wrong_us = self
            .first_wrong_us
            .or(run.failure.as_ref().map(|it| it.at_us));
        // Report only the run's first contradiction. A later one may involve operations that were dropped,
        // and would be explained wrongly.
        run.failure.take_if(|it| Some(it.at_us) != first_wrong_us);
        run.undecided = first_wrong_us.is_none() && (run.undecided || self.was_undecided);
        let operations = history.records().iter().zip(&run.operations);
        Answers {
            labels: operations
                .map(|(record, judged)| labels(record, judged))
                .collect(),
            run,
            fault_texts: self.backdrop.fault_texts(world),
            from_us: self.from_us,
            is_full: self.is_full(),
            first_wrong_us,
        }
    }
}

impl<const KEPT: usize> Listener<KEPT> {
    fn is_full(&self) -> bool {
        self.window.len() + 1 >= 2 * KEPT
    }

    /// Creates the call of an operation. It begins no earlier than the end of its client's previous
    /// operation, even if it was requested before that.
    fn call(&self, client: ClientId, operation: &kv::Operation, since_us: u64) -> Call {
        let (key, operation) = raftarium_history::asked(operation);
        let last_ended = self.last_ended.get(&client).copied().unwrap_or_default();
        let free = Instant {
            rank: last_ended.rank + 1,
            ..last_ended
        };
        let called = free.max(Instant {
            us: since_us,
            rank: 0,
        });
        Call {
            client,
            key,
            operation,
            called,
            ended: None,
            answered_by: None,
        }
    }

    /// Returns the operations in progress. Those that began before the window are included only if they may
    /// write, as plain writes.
    fn open(&self, world: &World) -> Vec<Call> {
        let open = world.view().clients.into_iter().filter_map(|client| {
            let request = client.current?;
            let call = self.call(client.id, &request.operation, request.since_us);
            if call.called.us < self.from_us {
                call.into_write()
            } else {
                Some(call)
            }
        });
        open.collect()
    }

    fn judged(&self, world: &World) -> (Run, History) {
        let open = self.open(world);
        let calls: Vec<&Call> = self.older.iter().chain(&self.window).chain(&open).collect();
        let TimedHistory { history, moments } = history_of(&calls);
        let mut run = self.backdrop.run(world);
        let clients = calls.iter().map(|it| it.client.0).max().unwrap_or(0);
        run.clients = (1..=clients).map(|id| format!("C{id}")).collect();
        let replicas = run.nodes.len();
        let lane = |client: u64| replicas + usize::try_from(client).unwrap_or(1) - 1;
        let mut polls = 0..POLLS_MAX + history.keys().len();
        let should_continue = || !self.has_lost_track && polls.next().is_some();
        raftarium_judge::answers::judge(
            &mut run,
            &history,
            |place| moments[place - 1],
            lane,
            should_continue,
        );
        if self.has_lost_track {
            (run.failure, run.order, run.undecided) = (None, Vec::new(), true);
        }
        // Soften the judge's claim that the value was never written, because older writes have been dropped.
        if let Some(failure) = &mut run.failure
            && self.from_us > 0
        {
            failure.limit_to_recent();
        }
        (run, history)
    }

    /// Judges the window for the last time, and forgets its older half.
    fn move_window(&mut self, world: &World) {
        if self.first_wrong_us.is_none() && !self.has_lost_track {
            let (run, _) = self.judged(world);
            self.first_wrong_us = run.failure.map(|it| it.at_us);
            self.was_undecided |= run.undecided;
        }
        let mut calls_us: Vec<u64> = self.window.iter().map(|it| it.called.us).collect();
        calls_us.sort_unstable();
        let from_us = calls_us[KEPT - 1] + 1;
        self.from_us = from_us;
        let old = self.window.extract_if(.., |it| it.called.us < from_us);
        self.older.extend(old.filter_map(Call::into_write));

        // Drop the old writes whose values can no longer be read. That is the case if a later write to the
        // key began after this one was acknowledged, and was itself acknowledged before the window starts.
        let mut overwritten: BTreeMap<Value, Instant> = BTreeMap::new();
        for write in &self.older {
            if write.acknowledged().is_some_and(|at| at.us < from_us) {
                let latest = overwritten.entry(write.key.clone()).or_default();
                *latest = write.called.max(*latest);
            }
        }
        self.older.retain(|it| {
            let ends = it.acknowledged().zip(overwritten.get(&it.key));
            ends.is_none_or(|(acknowledged, overwritten)| acknowledged >= *overwritten)
        });
        if self.older.len() > KEPT {
            self.has_lost_track = true;
            self.older.clear();
        }
    }
}

/// A history, with the moment of each of its events.
struct TimedHistory {
    history: History,
    moments: Vec<raftarium_judge::answers::Moment>,
}

/// Builds a history of the calls and completions in time order.
fn history_of(calls: &[&Call]) -> TimedHistory {
    let mut events = Vec::new();
    for &call in calls {
        events.push((call.called, call, None));
        if let Some(end) = &call.ended {
            events.push((end.at, call, Some(&end.completion)));
        }
    }
    events.sort_by_key(|(at, ..)| *at);
    let (mut history, mut moments) = (History::default(), Vec::new());
    for (at, call, completion) in events {
        let process = call.client.0.into();
        let added = match completion {
            None => history.invoke(process, call.key.clone(), call.operation.clone()),
            // A flawed cluster may answer a read as if it were a write. Treat that outcome as unknown.
            Some(how) => history
                .end(process, how.clone())
                .or_else(|_| history.end(process, Completion::Info)),
        };
        added.expect("a client has one operation under way at a time");
        let node = completion.and(call.answered_by).map(lane);
        moments.push(raftarium_judge::answers::Moment { at_us: at.us, node });
    }
    TimedHistory { history, moments }
}

impl Call {
    fn acknowledged(&self) -> Option<Instant> {
        let end = self.ended.as_ref()?;
        matches!(end.completion, Completion::Ok(_)).then_some(end.at)
    }

    /// Converts an old operation to a plain write without a result, or returns `None` if it certainly wrote
    /// nothing. Values that it read are dropped, because they can't be checked without the operations around
    /// it.
    fn into_write(mut self) -> Option<Self> {
        match self.ended.as_mut().map(|end| &mut end.completion) {
            Some(Completion::Fail | Completion::Ok(Answer::NotSwapped { .. })) => return None,
            Some(Completion::Ok(answer)) => *answer = Answer::Done,
            _ => {}
        }
        self.operation = match self.operation {
            Operation::Read => return None,
            Operation::Cas { new, .. } => Operation::Write(new),
            write => write,
        };
        Some(self)
    }
}
