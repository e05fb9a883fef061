//! Checks that with each flaw, the answers report the broken rule where it makes a difference, and that
//! without the flaw they never do.

use raftarium_raft::flaw::Flaw;
use raftarium_raft::{CommitDecision, CorrectDecision, Decision, LogIndex, ReplicaId, Term};
use raftarium_sim::action::Action;
use raftarium_sim::causality::What;
use raftarium_sim::scenario::{Scenario, demonstrations};
use raftarium_sim::view::{Endpoint, MessageKind, RoleKind};
use raftarium_sim::why::Question;
use raftarium_sim::{Timeline, World};

use super::english::{AskTimeline, AskWorld, Why};
use super::traced;

/// The flaws in the store, where no rule of Raft applies. Only the broken property reveals them.
const OF_THE_STORE: [Flaw; 2] = [Flaw::AppliesRetries, Flaw::SnapshotWithoutSessions];

const UNTIL_US: u64 = 8_000_000;

fn played(scenario: Scenario) -> Timeline {
    let seed = scenario.seed.unwrap_or(1);
    let mut timeline = Timeline::new(scenario, seed);
    while timeline.due_at().is_some_and(|at_us| at_us <= UNTIL_US)
        && timeline.step().is_ok_and(|it| it.is_some())
    {}
    timeline
}

fn broken_in(scenario: Scenario) -> Vec<(Flaw, CorrectDecision)> {
    let tracing = traced(&played(scenario), 0, UNTIL_US);
    let all = tracing.graph().iter();
    let broken = all.filter_map(|(_, it)| match it.what {
        What::Decided(Decision::Broken { flaw, rightly }) => Some((flaw, rightly)),
        _ => None,
    });
    broken.collect()
}

#[test]
fn each_flaw_is_told_of_where_it_makes_a_difference_and_never_without_it() {
    for shipped in demonstrations() {
        let scenario = shipped.scenario();
        let flaw = scenario.flaw.expect("it is a demonstration");
        let on = broken_in(scenario.clone());
        if OF_THE_STORE.contains(&flaw) {
            assert_eq!(on, [], "{}", shipped.name);
        } else {
            assert!(!on.is_empty(), "{} tells of nothing", shipped.name);
            assert!(
                on.iter().all(|(it, _)| *it == flaw),
                "{}: {on:?}",
                shipped.name
            );
        }
        let off = broken_in(Scenario {
            flaw: None,
            ..scenario
        });
        assert_eq!(off, [], "{} without its flaw", shipped.name);
    }
}

/// Runs until an entry is committed at a replica.
fn until_committed(world: &mut World, replica: ReplicaId, index: LogIndex) {
    let committed = |world: &World| {
        let view = &world.view().replicas[usize::from(replica.0) - 1];
        view.commit_index >= index
    };
    while !committed(world) {
        world.step().expect("nothing broke before").expect("due");
    }
}

/// Figure 8 with the rule broken: the answer must not call the commit correct (§5.4.2).
#[test]
fn an_entry_of_an_older_term_that_is_committed_by_a_broken_rule_is_told_so() {
    let shipped = demonstrations().iter();
    let shipped = shipped.clone().find(|it| it.name == "commits-older-term");
    let scenario = shipped.expect("it ships").scenario();
    let seed = scenario.seed.unwrap_or(1);
    let mut world = World::new(scenario, seed);
    let (replica, index) = (ReplicaId(1), LogIndex(2));
    until_committed(&mut world, replica, index);
    let why = world.why(Question::Entry { replica, index });
    let why = why.expect("it is there");
    let broken = why.broken.expect("the rule is broken");
    assert!(broken.contains("§5.4.2"), "{broken}");
    assert!(
        broken.contains(
            "from term 1, and a leader of term 3 may only count copies of entries from its own term"
        ),
        "{broken}"
    );
    let detail = world.replica_detail(replica, 0).expect("known");
    let told = detail.decisions.iter().any(|it| {
        it.decision
            == Decision::Broken {
                flaw: Flaw::CommitsOlderTerm,
                rightly: CorrectDecision::Commit(CommitDecision::OlderTerm {
                    index,
                    term: Term(1),
                    current: Term(3),
                }),
            }
    });
    assert!(told, "{:?}", detail.decisions);
}

/// The vote that elects a leader is not called ignored, before or after it arrives.
#[test]
fn an_old_vote_that_a_flaw_counts_is_said_to_be_taken() {
    let shipped = demonstrations().iter();
    let shipped = shipped.clone().find(|it| it.name == "counts-old-answers");
    let scenario = shipped.expect("it ships").scenario();
    let seed = scenario.seed.unwrap_or(1);
    let mut timeline = Timeline::new(scenario, seed);
    let question = loop {
        let due = timeline.next_due().expect("an old vote arrives");
        if let Action::Deliver { message } = due.action
            && let vote = timeline.world().message_detail(message).unwrap().view
            && let (MessageKind::VoteGranted, Endpoint::Replica(to)) = (vote.kind, vote.to)
            && let receiver = timeline.world().replica_detail(to, 0).unwrap().view
            && receiver.role == RoleKind::Candidate
            && vote.term < receiver.term
        {
            break Question::Message { message };
        }
        timeline.step().unwrap();
    };
    let foretold = timeline.why(question, None).unwrap();
    timeline.step().unwrap();
    let tracing = traced(&timeline, 0, timeline.world().now_us());
    let reported = timeline.why(question, Some(tracing.graph())).unwrap();
    for why in [foretold, reported] {
        assert!(why.answer.contains("a changed rule let"), "{why:?}");
    }
}

/// Returns the answers about the messages that let a leader commit, in the first seconds of a scenario.
fn answers_about_commits(scenario: Scenario) -> Vec<Why> {
    let timeline = played(scenario);
    let tracing = traced(&timeline, 0, UNTIL_US);
    let graph = tracing.graph();
    let answers = graph.iter().filter_map(|(_, it)| match &it.what {
        What::Received { letter, .. } => {
            let message = letter.message;
            timeline.why(Question::Message { message }, Some(graph))
        }
        _ => None,
    });
    let commits = answers.filter(|why| {
        matches!(
            why.decision,
            Some(Decision::Commit {
                decision: CommitDecision::Advanced { .. }
            })
        )
    });
    commits.collect()
}

#[test]
fn a_received_message_gives_the_rules_reasons_only_for_a_commit_that_kept_the_rule() {
    let mut kept = 0;
    for name in ["commits-older-term", "counts-learners"] {
        let shipped = demonstrations().iter().find(|it| it.name == name);
        let answers = answers_about_commits(shipped.expect("it ships").scenario());
        assert!(answers.iter().any(|why| why.broken.is_some()), "{name}");
        for why in answers {
            let is_kept = why.broken.is_none();
            assert_eq!(why.answer.contains("a majority"), is_kept, "{why:?}");
            assert_eq!(why.answer.contains("'s term"), is_kept, "{why:?}");
            kept += usize::from(is_kept);
        }
    }
    assert!(kept > 0);
}
