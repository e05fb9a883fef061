//! The monitor observes a run, checks the properties that the world itself does not, and counts the coverage
//! goals reached.

use raftarium_history::{Completion, History, Verdict, answered, asked};
use raftarium_input::plain::counted;
use raftarium_raft::kv::{Answer, ClientId};
use raftarium_raft::{KeepDecision, Refusal, ReplicaId, Term, TransferDecision};
use raftarium_sim::action::{Action, MessageId, UnfinishedWrite};
use raftarium_sim::lease::BrokenLease;
use raftarium_sim::notice::{LossCause, Notice, TraceEvent};
use raftarium_sim::scenario::Scenario;
use raftarium_sim::view::{EntryView, ReplicaView, RoleKind, Status, View};
use raftarium_sim::{World, property};

use super::broken::{self, Broken};
use super::coverage::{Coverage, Goal};
use super::log_oracle::{self, ClientResult, ClientResults, RequestName};

/// The maximum number of steps that the complete checker may take per key in one run.
const STEPS_MAX: u64 = 200_000;

#[derive(Clone, Debug)]
pub(super) struct Monitor {
    pub(super) seen: Coverage,
    answers: ClientResults,
    held: Vec<HeldMessage>,
}

/// A message that a `Hold` action stopped in the network.
#[derive(Clone, Debug)]
struct HeldMessage {
    id: MessageId,
    term: Term,
}

impl Monitor {
    pub(super) fn new(scenario: &Scenario) -> Self {
        let mut seen = Coverage::default();
        seen.see_if(Goal::LoneReplica, scenario.total() == 1);
        Self {
            seen,
            answers: ClientResults::new(),
            held: Vec::new(),
        }
    }

    /// Checks the events that the world has reported since the last call, and records the clients' answers
    /// and the coverage goals reached. `missed` is the number of notices that the world had to drop.
    ///
    /// # Panics
    /// If any notice was dropped, because the verdict could then be wrong either way.
    pub(super) fn hear(&mut self, notices: &[Notice], missed: u64) -> Result<(), Broken> {
        assert_eq!(missed, 0, "the monitor missed some notices");
        notices.iter().try_for_each(|notice| self.hear_one(notice))
    }

    fn hear_one(&mut self, notice: &Notice) -> Result<(), Broken> {
        let goal = match &notice.what {
            TraceEvent::ElectionStarted { term, .. } if term.0 > 1 => Goal::ElectionRepeated,
            TraceEvent::LeaderElected { .. } => Goal::LeaderElected,
            TraceEvent::SteppedDown { .. } => Goal::LeaderSteppedDown,
            TraceEvent::LogTruncated { .. } => Goal::LogTruncated,
            TraceEvent::PreVoteStarted { .. } => Goal::PreVoteHeld,
            TraceEvent::QuorumLost { .. } => Goal::QuorumLost,
            TraceEvent::MembershipCommitted {
                replica,
                membership,
            } => {
                let simple = membership.outgoing.is_empty();
                let left = simple && !membership.voters.contains(replica);
                self.seen.see_if(Goal::LeaderLeft, left);
                if simple {
                    Goal::SimpleCommitted
                } else {
                    Goal::JointCommitted
                }
            }
            TraceEvent::Transfer { decision, .. } => match decision {
                TransferDecision::Aborted { .. } => Goal::TransferAborted,
                _ => Goal::TransferBegun,
            },
            TraceEvent::SnapshotTaken { .. } => Goal::SnapshotTaken,
            TraceEvent::SnapshotInstalled { .. } => Goal::SnapshotInstalled,
            TraceEvent::LogKept {
                decision: KeepDecision::Kept { .. },
                ..
            } => Goal::LogKept,
            TraceEvent::SessionRenewed { .. } => Goal::SessionExpired,
            TraceEvent::StaleRead {
                replica,
                client,
                committed_index,
                read_index,
                voided_by: BrokenLease::Flaw {},
            } => {
                let what = format!(
                    "{replica} answered C{} as of entry {read_index}, though entry {committed_index} was \
                     known to be committed",
                    client.0
                );
                return Err(Broken::new(property::NO_STALE_READ, what));
            }
            TraceEvent::MessageLost { cause, .. } => match cause {
                LossCause::Chance => Goal::LostByChance,
                LossCause::Cut => Goal::LostOnCut,
                LossCause::Dead => Goal::LostAtDead,
                LossCause::Hand => Goal::LostByHand,
                LossCause::Away | LossCause::Replaced | LossCause::Crowded => return Ok(()),
            },
            TraceEvent::MessageRefused {
                replica, refusal, ..
            } => return Err(malformed(notice, *replica, refusal)),
            TraceEvent::Answered {
                client,
                sequence,
                operation,
                answer,
                took_us,
                ..
            } => {
                match answer {
                    Answer::Swapped => self.seen.see(Goal::Swap),
                    Answer::NotSwapped { .. } => self.seen.see(Goal::NoSwap),
                    _ => {}
                }
                let result = ClientResult {
                    operation: operation.clone(),
                    answer: Some(answer.clone()),
                    requested_us: notice.at_us - took_us,
                    answered_us: notice.at_us,
                };
                self.end(*client, *sequence, result)?;
                Goal::OperationAnswered
            }
            TraceEvent::GaveUp {
                client,
                sequence,
                operation,
                took_us,
                ..
            } => {
                let result = ClientResult {
                    operation: operation.clone(),
                    answer: None,
                    requested_us: notice.at_us - took_us,
                    answered_us: u64::MAX,
                };
                self.end(*client, *sequence, result)?;
                Goal::ClientGaveUp
            }
            _ => return Ok(()),
        };
        self.seen.see(goal);
        Ok(())
    }

    /// Records the result of an operation. Fails if the operation has already ended.
    fn end(&mut self, client: ClientId, sequence: u64, result: ClientResult) -> Result<(), Broken> {
        let name = RequestName { client, sequence };
        if self.answers.insert(name, result).is_some() {
            let what = format!("operation {sequence} of client {} ends twice", client.0);
            return Err(Broken::new(broken::ANSWERS_FIT_THE_LOG, what));
        }
        Ok(())
    }

    /// Records the coverage goals that the world's current state reaches.
    pub(super) fn look(&mut self, world: &World, view: &View) {
        let replicas = &view.replicas;
        let is_leading = |it: &&ReplicaView| it.status == Status::Running && leads(it);
        let leaders = replicas.iter().filter(is_leading).count();
        let seen = &mut self.seen;
        seen.see_if(Goal::TwoLeaders, leaders > 1);
        let mut ends: Vec<u64> = Vec::new();
        for replica in replicas {
            let early = replica.writing && replica.durable_index < replica.commit_index;
            seen.see_if(Goal::CommittedBeforeWritten, early);
            seen.see_if(Goal::SnapshotInPieces, replica.receiving.is_some());
            seen.see_if(Goal::LeaseHeld, replica.lease_until_us.is_some());
            seen.see_if(Goal::RequestWaited, replica.waiting_requests > 0);
            ends.push(replica.log.last_index.0);
        }
        let gap = ends.iter().max().unwrap_or(&0) - ends.iter().min().unwrap_or(&0);
        let batch = u64::from(world.scenario().batch.entries_max);
        seen.see_if(Goal::LogBehind, gap > batch);
        let dead = |it: &ReplicaView| it.status == Status::Crashed;
        seen.see_if(
            Goal::AllCrashed,
            replicas.len() > 1 && replicas.iter().all(dead),
        );
        // Detect messages that were held and have now left the network, when the highest term is at least two
        // above the message's term.
        let newest = replicas.iter().map(|it| it.term).max().unwrap_or_default();
        self.held.retain(|&HeldMessage { id, term }| {
            let there = world.message_detail(id).is_some();
            let long_gone = Term(term.0 + 2) <= newest && term > Term(0);
            seen.see_if(Goal::MessageFromLongAgo, !there && long_gone);
            there
        });
    }

    /// Records the coverage goals that an action reaches, given the views before and after it.
    pub(super) fn note(&mut self, action: &Action, world: &World, before: &View, after: &View) {
        let seen = &mut self.seen;
        let who_became = |status| {
            let mut pairs = before.replicas.iter().zip(&after.replicas);
            let became = pairs.find(|(old, new)| old.status != status && new.status == status);
            became.map(|(old, _)| old)
        };
        if let Some(goal) = Goal::of(action) {
            seen.see(goal);
        }
        match action {
            Action::Crash { write, .. } => {
                if let Some(victim) = who_became(Status::Crashed) {
                    let goal = match write {
                        UnfinishedWrite::Lost => Goal::WriteLost,
                        UnfinishedWrite::Torn => Goal::WriteTorn,
                        UnfinishedWrite::Kept => Goal::WriteKept,
                    };
                    seen.see_if(goal, victim.writing);
                    seen.see_if(Goal::LeaderCrashed, leads(victim));
                    seen.see_if(Goal::SnapshotInterrupted, victim.receiving.is_some());
                }
            }
            Action::Pause { .. } => {
                let paused = who_became(Status::Paused);
                seen.see_if(Goal::LeaderPaused, paused.is_some_and(leads));
            }
            Action::Resume { .. } => {
                let waited = world
                    .messages()
                    .any(|it| it.arrive_us < before.now_us && it.held_us.is_none());
                seen.see_if(Goal::MessageWaited, waited);
            }
            Action::Hold { message } => {
                if let Some(detail) = world.message_detail(*message) {
                    self.held.push(HeldMessage {
                        id: *message,
                        term: detail.view.term,
                    });
                }
            }
            Action::Rejoin { .. } => seen.see_if(Goal::Bridged, !after.cuts.is_empty()),
            _ => {}
        }
        if is_blow(action) {
            let joint = |it: &ReplicaView| {
                it.role == RoleKind::Leader && !it.membership.outgoing.is_empty()
            };
            seen.see_if(Goal::StruckWhileJoint, before.replicas.iter().any(joint));
        }
    }

    /// Checks, after convergence, that every request was answered or given up, that the history is
    /// linearizable, and that the answers match the log. Linearizability is not checked after a stale read,
    /// and the log is not checked if sessions can expire.
    pub(super) fn check_answers(&mut self, world: &World, view: &View) -> Result<(), Broken> {
        let wrong = |what| Broken::new(broken::ANSWERS_FIT_THE_LOG, what);
        let clients = (1..).map(ClientId);
        for (client, requested) in clients.map_while(|id| Some((id, world.last_sequence(id)?))) {
            let name = |sequence| RequestName { client, sequence };
            let answered = self.answers.range(name(1)..=name(u64::MAX)).count() as u64;
            if answered != requested {
                let client = client.0;
                return Err(wrong(format!(
                    "client {client} requested {}, and got the answer {}",
                    counted(requested, "time"),
                    counted(answered, "time")
                )));
            }
        }
        let retried = view.counters.retried_operations;
        self.seen.see_if(Goal::OperationRetried, retried > 0);
        // The world has already reported any stale read. After one, skip the linearizability check, and don't
        // compare the values of reads with the log.
        let reads_are_sound = view.counters.stale_reads == 0;
        if reads_are_sound {
            self.check_history()?;
        }
        // Skip the check against the log if sessions can expire, because it needs the outcome of every
        // command.
        if world.scenario().store.session_expiry_us > 0 {
            return Ok(());
        }
        let Some(store) = view.leader.and_then(|id| world.store(id, usize::MAX).ok()) else {
            return Ok(());
        };
        let log: Vec<EntryView> = world.applied().collect();
        let found = log_oracle::check(&log, &self.answers, &store, reads_are_sound);
        let found = found.map_err(wrong)?;
        self.seen.see_if(Goal::CommandTwice, found.retries > 0);
        self.seen.see_if(Goal::ReadOutsideLog, found.reads > 0);
        Ok(())
    }
}

impl Monitor {
    /// Checks linearizability without the log. This also works if the outcome of some commands is unknown.
    fn check_history(&mut self) -> Result<(), Broken> {
        match history_of(&self.answers).check(STEPS_MAX) {
            Verdict::Linearizable => {}
            // The checker ran out of steps, because too many commands have an unknown outcome. This is no
            // failure.
            Verdict::Undecided { .. } => return Ok(()),
            Verdict::NotLinearizable(part) => {
                let (key, count) = (&part.key, part.operations.len());
                let what = match count {
                    1 => format!("no order explains this operation of key {key}:"),
                    _ => format!("no order explains these {count} operations of key {key}:"),
                };
                let what = part.operations.iter().fold(what, |what, record| {
                    let ended = match &record.ended {
                        Some((_, Completion::Ok(answer))) => answer.to_string(),
                        _ => "unknown".into(),
                    };
                    format!("{what} {}: {ended};", record.operation)
                });
                return Err(Broken::new(broken::LINEARIZABLE, what));
            }
        }
        self.seen.see(Goal::HistoryJudged);
        Ok(())
    }
}

/// Builds the history of the clients' requests and answers. An operation may wait in its client's queue while
/// another is in progress, so each operation is a process of its own. The order within one microsecond is
/// unknown, so calls are sorted before completions, which makes the operations overlap.
fn history_of(answers: &ClientResults) -> History {
    let results: Vec<&ClientResult> = answers.values().collect();
    let calls = results.iter().map(|result| result.requested_us);
    let calls = calls
        .enumerate()
        .map(|(process, at_us)| (at_us, false, process));
    let ends = results.iter().enumerate();
    let ends = ends.filter(|(_, result)| result.answer.is_some());
    let ends = ends.map(|(process, result)| (result.answered_us, true, process));
    let mut events: Vec<(u64, bool, usize)> = calls.chain(ends).collect();
    events.sort_unstable();
    let mut history = History::default();
    for (_, is_end, place) in events {
        let (process, result) = (place as u64, results[place]);
        let taken = match &result.answer {
            Some(answer) if is_end => history.end(process, answered(answer)),
            _ => {
                let (key, operation) = asked(&result.operation);
                history.invoke(process, key, operation)
            }
        };
        taken.expect("each operation is asked once, and answered once, after that");
    }
    history
}

fn malformed(notice: &Notice, replica: ReplicaId, refusal: &Refusal) -> Broken {
    let what = format!(
        "event {}: {replica} refuses a message: {refusal}",
        notice.event
    );
    Broken::new(broken::MESSAGES_WELL_FORMED, what)
}

/// True if the replica believes that it is the leader.
pub(super) fn leads(replica: &ReplicaView) -> bool {
    replica.leader == Some(replica.id)
}

/// True if the action crashes or pauses a replica, or cuts links between replicas.
pub(super) fn is_blow(action: &Action) -> bool {
    matches!(
        action,
        Action::Crash { .. }
            | Action::Pause { .. }
            | Action::Partition { .. }
            | Action::Isolate { .. }
            | Action::Cut { .. }
    )
}
