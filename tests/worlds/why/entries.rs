//! Checks the answers about entries against the commit rule, and against what happens next.

use raftarium_raft::{CommitDecision, Decision, LogIndex, ReplicaId};
use raftarium_sim::scenario::Shipped;
use raftarium_sim::view::{RoleKind, Status};
use raftarium_sim::why::Question;
use raftarium_sim::{Timeline, World};

use super::english::{AskWorld, Why};
use crate::life;
use crate::seeds::{has_few_seeds, seeds};

/// At a leader the answer is that of the commit rule, with what the leader knows.
#[test]
fn an_entry_waits_for_what_the_commit_rule_waits_for() {
    let mut seen = [0; 3];
    for seed in seeds(1..61) {
        let mut given_up = Vec::new();
        let recording = life(seed).case.recording;
        let mut timeline = Timeline::follow(recording).expect("it is one");
        while timeline.world().events() < 20_000 && timeline.step().is_ok_and(|it| it.is_some()) {
            if !timeline.world().events().is_multiple_of(13) {
                continue;
            }
            let world = timeline.world();
            for view in world.view().replicas {
                let index = view.commit_index.next();
                let leads = view.role == RoleKind::Leader && view.status == Status::Running;
                // A leader that is said to have no chance never commits that entry.
                for &(id, term, lost) in &given_up {
                    assert!(
                        !leads || (id, term) != (view.id, view.term) || index <= lost,
                        "seed {seed}"
                    );
                }
                if !leads || index > view.log.last_index {
                    continue;
                }
                let why = world.why(Question::Entry {
                    replica: view.id,
                    index,
                });
                let why = why.expect("it is there");
                let detail = world.replica_detail(view.id, 0).expect("known");
                let holds = |id| {
                    id == view.id
                        || detail
                            .followers
                            .iter()
                            .any(|it| it.id == id && it.match_index >= index)
                };
                let halves = [&view.membership.voters, &view.membership.outgoing];
                let quorum = halves
                    .iter()
                    .filter(|half| !half.is_empty())
                    .all(|half| half.iter().filter(|&&id| holds(id)).count() > half.len() / 2);
                match why.decision {
                    Some(Decision::Commit {
                        decision: CommitDecision::OlderTerm { current, .. },
                    }) => {
                        assert!(quorum, "seed {seed}: {why:?}");
                        assert_eq!(current, view.term);
                        assert_eq!(why.rule, "§5.4.2, Figure 8");
                        seen[0] += 1;
                    }
                    Some(Decision::Commit {
                        decision: CommitDecision::NoQuorum { index: first },
                    }) => {
                        assert!(!quorum, "seed {seed}: {why:?}");
                        assert_eq!(first, index);
                        let hopeless = why.needs.iter().find_map(|need| {
                            let (_, rest) = need.split_once(" can no longer commit entry ")?;
                            rest.split_once(':')?.0.parse().ok()
                        });
                        given_up.extend(hopeless.map(|lost| (view.id, view.term, LogIndex(lost))));
                        let lost = hopeless.is_some();
                        seen[1 + usize::from(lost)] += 1;
                    }
                    other => panic!("seed {seed}: {other:?}"),
                }
            }
        }
    }
    assert!(
        has_few_seeds() || seen.iter().all(|&times| times > 0),
        "{seen:?}"
    );
}

#[test]
fn a_deposed_leader_is_offered_no_confirmation_from_those_who_committed_another_entry() {
    let scenario = Shipped::by_name("minority-partition")
        .expect("it ships")
        .scenario();
    let seed = scenario.seed.unwrap_or(1);
    let mut world = World::new(scenario, seed);
    world.run_until(2_000_000);
    let (replica, index) = (ReplicaId(5), LogIndex(21));
    let why = world.why(Question::Entry { replica, index });
    let why = why.expect("it is there");
    let needs = &why.needs;
    assert!(
        needs[0].starts_with("R5 can no longer commit entry 21: R2, R3 and R4 are in a later term"),
        "{needs:?}"
    );
    assert!(
        why.answer.contains("has committed a different entry 21"),
        "{why:?}"
    );
    assert!(!needs.concat().contains("confirm"), "{needs:?}");
}

/// Returns a shipped scenario at the first moment at which a condition holds.
fn shipped_when(name: &str, holds: impl Fn(&World) -> bool) -> World {
    let scenario = Shipped::by_name(name).expect("it ships").scenario();
    let seed = scenario.seed.unwrap_or(1);
    let mut world = World::new(scenario, seed);
    while !holds(&world) {
        assert!(world.step_until(10_000_000), "{name} never gets there");
    }
    world
}

fn about_entry(world: &World, replica: u16, index: u64) -> Why {
    let (replica, index) = (ReplicaId(replica), LogIndex(index));
    world
        .why(Question::Entry { replica, index })
        .expect("it is there")
}

#[test]
fn an_entry_stays_committed_when_a_restarted_leader_has_forgotten_it() {
    for (name, at_us, leader) in [("figure-8", 840_000, 1), ("power-cut", 1_705_000, 4)] {
        let mut world = shipped_when(name, |_| true);
        world.run_until(at_us);
        let answer = about_entry(&world, leader, 1).answer;
        let expected = format!(
            "Entry 1 from term 1 is committed, but R{leader} does not know that. R{leader} has been restarted"
        );
        assert!(answer.starts_with(&expected), "{name}: {answer}");
        assert!(world.is_committed(ReplicaId(leader), LogIndex(1)));
        let last = world.view().replicas[usize::from(leader) - 1]
            .log
            .last_index;
        assert!(!world.is_committed(ReplicaId(leader), last));
    }
}

#[test]
fn a_joint_configuration_of_three_and_five_needs_two_and_three() {
    let is_joint = |world: &World| !world.view().replicas[0].membership.outgoing.is_empty();
    let world = shipped_when("membership-change", is_joint);
    let index = world.view().replicas[0].membership.index.0;
    let why = about_entry(&world, 1, index);
    assert!(
        why.answer
            .ends_with("both majorities: 2 of the old voters and 3 of the new voters."),
        "{why:?}"
    );
    assert_eq!(
        why.needs[0],
        format!(
            "For entry {index}, R1 needs a confirmation from 1 more old voter (R2 or R3) and 2 more new voters (R2, R3, R4 or R5)."
        )
    );
}

#[test]
fn a_candidate_explains_its_vote_of_the_current_term() {
    let is_candidate = |world: &World| {
        let view = &world.view().replicas[1];
        view.role == RoleKind::Candidate && view.term.0 == 2
    };
    let world = shipped_when("one-way-cut", is_candidate);
    let replica = ReplicaId(2);
    let why = world.why(Question::Vote { replica }).expect("it is there");
    assert_eq!(
        why.answer,
        "In term 2, R2 voted for itself, as every candidate does when it starts an election."
    );
}
