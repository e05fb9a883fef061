//! Checks the answers to “why?” against what the rules then do, in random worlds and in each flaw's
//! demonstration with the flaw on and off. To try more worlds:
//!
//! ```text
//! cargo xtask test wide-worlds
//! ```

mod claims;
mod english;
mod entries;
mod flaws;
mod reports;
mod shipped;
mod translation;
mod truth;

use raftarium_raft::kv::ClientId;
use raftarium_raft::{Decision, ElectionDecision, LogIndex, OlderTermDecision, ReplicaId};
use raftarium_sim::action::{Action, MessageId};
use raftarium_sim::causality::{HappeningId, MessageSummary, Outcome, What};
use raftarium_sim::view::{Endpoint, MessageKind, Status};
use raftarium_sim::why::Question;
use raftarium_sim::{Timeline, Tracing, World};

use self::english::{AskTimeline, AskWorld};
use crate::life;
use crate::seeds::{has_few_seeds, seeds};

/// These words introduce the watchdog's report about an earlier moment.
const OLD_REPORT: &str = "the cluster was stuck. The report from that time says";

/// Returns the decisions that the event graph records for an event.
fn decided_in(timeline: &Timeline, event: u64, at_us: u64) -> Vec<Decision> {
    let tracing = traced(timeline, at_us, at_us);
    let all = tracing.graph().iter().filter(|(_, it)| it.event == event);
    let decided = all.filter_map(|(_, it)| match it.what {
        What::Decided(decision) => Some(decision),
        _ => None,
    });
    decided.collect()
}

pub(crate) fn traced(timeline: &Timeline, from_us: u64, to_us: u64) -> Tracing {
    let tracing = timeline.trace(timeline.shown(), from_us, to_us);
    let mut tracing = tracing.expect("it is shown");
    while !tracing.advance(timeline, 10_000).done {}
    tracing
}

/// Returns every question that can be asked about a world.
pub(crate) fn questions(world: &World) -> Vec<Question> {
    let mut all = vec![Question::Change {}, Question::Cluster {}];
    let view = world.view();
    for replica in &view.replicas {
        let id = replica.id;
        all.extend([
            Question::Replica { replica: id },
            Question::Vote { replica: id },
            Question::Read { replica: id },
        ]);
        let last = replica.log.last_index.0;
        for index in [
            0,
            1,
            replica.commit_index.0,
            replica.commit_index.0 + 1,
            last,
            last + 1,
        ] {
            all.push(Question::Entry {
                replica: id,
                index: LogIndex(index),
            });
        }
    }
    let clients = view.clients.iter();
    all.extend(clients.map(|it| Question::Client { client: it.id }));
    let messages = world.messages().take(40);
    all.extend(messages.map(|it| Question::Message { message: it.id }));
    all
}

#[test]
fn every_question_has_an_answer_at_any_moment_of_random_worlds() {
    let mut asked = 0;
    for seed in seeds(1..13) {
        let recording = life(seed).case.recording;
        let mut timeline = Timeline::follow(recording).expect("it is one");
        while timeline.world().events() < 30_000 && timeline.step().is_ok_and(|it| it.is_some()) {
            if timeline.world().events() % 97 != seed % 97 {
                continue;
            }
            let world = timeline.world();
            for question in questions(world) {
                let why = world.why(question).expect("it is there");
                assert!(
                    why.answer.trim_end_matches('”').ends_with('.'),
                    "{question:?}: {why:?}"
                );
                assert!(
                    why.needs.iter().all(|it| it.ends_with('.')),
                    "{question:?}: {why:?}"
                );
                assert_eq!(why.broken, None, "no rule is broken: {why:?}");
                asked += 1;
            }
        }
    }
    assert!(has_few_seeds() || asked > 10_000, "{asked}");
    let world = World::new(raftarium_sim::scenario::Scenario::default(), 1);
    let nobody = Question::Replica {
        replica: ReplicaId(99),
    };
    assert_eq!(world.why(nobody), None);
    let nobody = Question::Client {
        client: ClientId(99),
    };
    assert_eq!(world.why(nobody), None);
}

/// The predicted effect of the next message equals its receiver's actual decision.
#[test]
fn what_is_foretold_of_a_message_is_what_its_receiver_decides() {
    let (mut foretold, mut silent) = (0, 0);
    // In the last run, the adversary delivers a message that the network was going to lose.
    for seed in seeds(1..17).chain([536_793_883]) {
        let recording = life(seed).case.recording;
        let mut timeline = Timeline::follow(recording).expect("it is one");
        let mut told: Vec<(u64, u64, MessageId, Option<Decision>)> = Vec::new();
        while timeline.world().events() < 6_000 {
            let due = timeline.next_due();
            let message = due.as_ref().and_then(|due| match due.action {
                Action::Deliver { message } => Some((due.at_us, message)),
                _ => None,
            });
            // The answer about a doomed message predicts its loss, and no decision.
            let message = message.filter(|&(_, message)| {
                let detail = timeline.world().message_detail(message);
                detail.is_none_or(|detail| detail.view.lost_us.is_none())
            });
            let why = message
                .and_then(|(_, message)| timeline.world().why(Question::Message { message }));
            let events = timeline.world().events();
            if !timeline.step().is_ok_and(|it| it.is_some()) {
                break;
            }
            if let (Some((at_us, message)), Some(why)) = (message, why) {
                told.push((events + 1, at_us, message, why.decision));
            }
        }
        let end_us = timeline.world().now_us();
        let tracing = traced(&timeline, 0, end_us);
        let graph = tracing.graph();
        let mut by_event = std::collections::BTreeMap::<u64, Vec<HappeningId>>::new();
        for (id, it) in graph.iter() {
            by_event.entry(it.event).or_default().push(id);
        }
        for (event, _, message, decision) in told {
            let happened = by_event.get(&event).map_or(&[][..], Vec::as_slice);
            let all = happened.iter().filter_map(|&id| graph.get(id));
            let received = all.clone().any(|it| {
                matches!(&it.what, What::Received { letter, .. }
                    if letter.message == message && matches!(letter.from, Endpoint::Replica(_)))
            });
            if !received {
                continue;
            }
            // A message that reveals a leader also resumes the clients' waiting reads, which get decisions of their own.
            let asks_to_read = all.clone().any(|it| {
                matches!(&it.what, What::Received { letter, .. } if letter.kind == MessageKind::ReadIndex)
            });
            let decided: Vec<Decision> = all
                .filter_map(|it| match it.what {
                    What::Decided(
                        decision @ (Decision::Vote { .. }
                        | Decision::OlderTerm { .. }
                        | Decision::Match { .. }
                        | Decision::Commit { .. }),
                    ) => Some(decision),
                    What::Decided(decision @ Decision::Read { .. }) if asks_to_read => {
                        Some(decision)
                    }
                    What::Received { letter, outcome } if letter.message == message => {
                        older_term(&letter, outcome)
                    }
                    _ => None,
                })
                .collect();
            assert_eq!(
                decision,
                decided.first().copied(),
                "seed {seed}, event {event}, {message:?}"
            );
            foretold += usize::from(decision.is_some());
            silent += usize::from(decision.is_none());
        }
    }
    assert!(
        has_few_seeds() || (foretold > 500 && silent > 500),
        "{foretold} {silent}"
    );
}

/// Returns the decision on an older term that the graph records only as the outcome of a message.
fn older_term(message: &MessageSummary, outcome: Outcome) -> Option<Decision> {
    let (Endpoint::Replica(from), Outcome::OlderTerm { current, .. }) = (message.from, outcome)
    else {
        return None;
    };
    let decision = match message.kind {
        MessageKind::RequestVote | MessageKind::RequestPreVote => return None,
        kind if is_request(kind) => OlderTermDecision::Rejected,
        _ => OlderTermDecision::Ignored,
    };
    Some(Decision::OlderTerm {
        from,
        term: message.term,
        current,
        decision,
    })
}

/// True for the requests of a leader or a candidate, which get a reply whatever their term.
fn is_request(kind: MessageKind) -> bool {
    use MessageKind::{
        AppendEntries, Heartbeat, InstallSnapshot, RequestPreVote, RequestVote, TimeoutNow,
    };
    matches!(
        kind,
        RequestVote | RequestPreVote | Heartbeat | AppendEntries | InstallSnapshot | TimeoutNow
    )
}

/// The reported fate of a past message equals what its receiver did with it.
#[test]
fn what_is_said_to_have_become_of_a_message_has() {
    let mut seen = [0; 6];
    for seed in seeds(1..13) {
        let recording = life(seed).case.recording;
        let mut timeline = Timeline::follow(recording).expect("it is one");
        while timeline.world().events() < 3_000 && timeline.step().is_ok_and(|it| it.is_some()) {}
        let tracing = traced(&timeline, 0, timeline.world().now_us());
        let graph = tracing.graph();
        let mut ended = std::collections::BTreeMap::new();
        // More may happen in this very microsecond than the world has seen.
        let events = timeline.world().events();
        for (id, it) in graph.iter().filter(|(_, it)| it.event <= events) {
            if let What::Received { letter, .. } | What::Lost { letter, .. } = &it.what {
                ended.insert(letter.message, id);
            }
        }
        for (message, id) in ended {
            let why = timeline.why(Question::Message { message }, Some(graph));
            let why = why.expect("it is answered");
            let (says, kind) = match &graph.get(id).expect("it is there").what {
                What::Lost { .. } => ("It was lost at ", 0),
                What::Received { outcome, letter } => match outcome {
                    Outcome::OlderTerm { .. } if is_request(letter.kind) => (" rejected it at ", 5),
                    Outcome::Taken => (" received it at ", 1),
                    Outcome::Refused(_) => (" refused it at ", 2),
                    Outcome::OlderTerm { .. } | Outcome::NotAsked { .. } => (" ignored it at ", 3),
                    Outcome::NothingNew => ("it contained nothing new", 4),
                },
                _ => unreachable!("only these were kept"),
            };
            assert!(why.answer.contains(says), "seed {seed}: {why:?}");
            let decided = |decision| {
                let mut came = graph.came_of(id, usize::MAX).into_iter();
                came.any(|it| {
                    graph
                        .get(it)
                        .is_some_and(|it| it.what == What::Decided(decision))
                })
            };
            assert!(why.decision.is_none_or(decided), "seed {seed}: {why:?}");
            seen[kind] += 1;
        }
    }
    // Refused messages are rare: no correct replica sends them.
    assert!(
        has_few_seeds() || [0, 1, 3, 4, 5].iter().all(|&kind| seen[kind] > 0),
        "{seen:?}"
    );
}

/// A waiting follower starts an election exactly when the answer says that its timer expires.
#[test]
fn a_timer_runs_out_when_it_is_said_to() {
    let mut seen = 0;
    for seed in seeds(1..31) {
        let recording = life(seed).case.recording;
        let mut timeline = Timeline::follow(recording).expect("it is one");
        while timeline.world().events() < 8_000 {
            let due = timeline.next_due();
            let (Some(due), events) = (due, timeline.world().events()) else {
                break;
            };
            let mut last = None;
            if let Action::Tick { replica } = due.action {
                let why = timeline.world().why(Question::Replica { replica });
                last = why.and_then(|it| match it.decision {
                    Some(Decision::Election { decision }) => Some((replica, decision)),
                    _ => None,
                });
            }
            if !timeline.step().is_ok_and(|it| it.is_some()) {
                break;
            }
            let Some((replica, ElectionDecision::Waiting { elapsed, timeout })) = last else {
                continue;
            };
            let detail = timeline.world().replica_detail(replica, 0).expect("known");
            if detail.view.status != Status::Running || elapsed + 1 < timeout {
                continue;
            }
            let decided = decided_in(&timeline, events + 1, due.at_us);
            let stood = decided.iter().any(|it| {
                matches!(it, Decision::Election { decision } if !matches!(decision, ElectionDecision::Waiting { .. }))
            });
            assert!(stood, "seed {seed}: {replica} at {} us", due.at_us);
            seen += 1;
            if seen > 300 {
                return;
            }
        }
    }
    assert!(has_few_seeds() || seen > 20, "{seen}");
}
