//! Tests the claims of the gallery's captions that no goal can state: votes, next indices, messages, stores and answers.
//! The goals in `src/runs/lesson/scenarios` test the others.

use raftarium_raft::kv::Answer;
use raftarium_raft::{LogIndex, ReplicaId, Term};
use raftarium_sim::view::{Endpoint, MessageKind, ReplicaView};

use super::show::{SECOND, Show, replica};

const R1: ReplicaId = ReplicaId(1);
const R2: ReplicaId = ReplicaId(2);
const R3: ReplicaId = ReplicaId(3);
const R4: ReplicaId = ReplicaId(4);

/// Runs a scenario up to the moment of a caption. The first caption has the number 0.
fn at_caption(name: &str, caption: usize) -> Show {
    let mut ahead = Show::of(name);
    ahead.at(SECOND);
    let mut show = Show::of(name);
    show.at(ahead.world.story()[caption].at_us);
    show
}

fn view_of(show: &Show, id: ReplicaId) -> ReplicaView {
    replica(&show.world.view(), id).clone()
}

fn pairs(show: &Show, id: ReplicaId) -> Vec<String> {
    let store = show.store(id).into_iter();
    store
        .map(|pair| format!("{}={}", pair.key, pair.value))
        .collect()
}

fn answers(show: &Show) -> Vec<Answer> {
    let answers = show.answers(0, SECOND).into_iter();
    answers.map(|(answer, _)| answer).collect()
}

#[test]
fn two_candidates_get_each_vote_once() {
    for caption in [3, 4, 5] {
        let show = at_caption("two-candidates", caption);
        let votes = [R1, R2, R3].map(|id| view_of(&show, id).voted_for);
        assert_eq!(votes, [R2, R2, R3].map(Some));
        assert_eq!(show.elections(0, SECOND), [(R2, Term(1)), (R3, Term(1))]);
        assert_eq!(view_of(&show, R3).votes, [R3]);
    }
}

#[test]
fn a_tie_gives_each_candidate_two_votes() {
    let show = at_caption("tied-vote", 4);
    let votes = [R1, R2, R3, R4].map(|id| view_of(&show, id).voted_for);
    assert_eq!(votes, [R2, R2, R4, R4].map(Some));
}

#[test]
fn a_lost_entry_is_sent_until_every_follower_has_it() {
    use MessageKind::{AppendEntries, AppendRejected, Heartbeat};
    const LOST: bool = true;
    let in_flight = |show: Show| -> Vec<(MessageKind, Endpoint, bool)> {
        let messages = show.world.messages();
        messages
            .map(|message| (message.kind, message.to, message.lost_us.is_some()))
            .collect()
    };
    let at = |caption| at_caption("lost-append", caption);
    // A caption comes after its loss, when the lost message is no longer in flight.
    let at_time = |at_us| {
        let mut show = Show::of("lost-append");
        show.at(at_us);
        show
    };
    let [r1, r2, r3] = [R1, R2, R3].map(Endpoint::Replica);
    assert_eq!(
        in_flight(at_time(282_000)),
        [(AppendEntries, r2, LOST), (AppendEntries, r3, LOST)]
    );
    // The gallery says that this heartbeat is empty, unlike that of the paper's Figure 2.
    assert_eq!(
        in_flight(at_time(475_000)),
        [(Heartbeat, r2, !LOST), (Heartbeat, r3, !LOST)]
    );
    assert_eq!(in_flight(at(3)), [(AppendRejected, r1, !LOST); 2]);
    assert_eq!(
        in_flight(at_time(496_000)),
        [(AppendEntries, r2, !LOST), (AppendEntries, r3, LOST)]
    );
    assert_eq!(answers(&at(6)), [Answer::Written]);
    assert_eq!(
        in_flight(at(6)),
        [(Heartbeat, r2, !LOST), (AppendEntries, r3, !LOST)]
    );
    assert_eq!(pairs(&at(7), R3), ["x=1"]);
}

#[test]
fn a_refusal_makes_the_leader_back_up() {
    let next_index_at = |caption| {
        let show = at_caption("log-repair", caption);
        let leader = show.world.replica_detail(R1, 0).expect("it is there");
        let follower = leader.followers.iter().find(|follower| follower.id == R2);
        follower.expect("R2 follows").next_index
    };
    assert_eq!([5, 6].map(next_index_at), [LogIndex(4), LogIndex(2)]);
}

#[test]
fn an_outdated_log_is_refused_by_a_replica_that_has_not_voted() {
    for (name, caption, candidate, voter) in [
        ("shorter-log", 3, R3, R1),
        ("refused-vote", 5, R2, R1),
        ("protected-entry", 6, R3, R2),
    ] {
        let show = at_caption(name, caption);
        let voter = view_of(&show, voter);
        assert_eq!(voter.term, view_of(&show, candidate).term, "{name}");
        assert_eq!(voter.voted_for, None, "{name}");
    }
    let show = at_caption("refused-vote", 7);
    assert_eq!(view_of(&show, R2).voted_for, Some(R1));
}

#[test]
fn the_leader_knows_that_a_majority_has_the_entry_that_is_later_overwritten() {
    let show = at_caption("overwritten-entry", 4);
    let leader = show.world.replica_detail(R1, 0).expect("it is there");
    let follower = leader.followers.iter().find(|follower| follower.id == R2);
    assert_eq!(follower.expect("R2 follows").match_index, LogIndex(2));
    assert!(view_of(&show, R1).commit_index < LogIndex(2));
}

#[test]
fn an_unfinished_put_takes_effect_without_an_answer() {
    let show = at_caption("unfinished-put", 7);
    assert_eq!(pairs(&show, R3), ["x=1"]);
    assert_eq!(answers(&show), []);
}

#[test]
fn without_a_quorum_the_stores_keep_their_value() {
    let show = at_caption("quorum", 4);
    assert_eq!([R1, R2].map(|id| pairs(&show, id)), [["x=1"], ["x=1"]]);
}

#[test]
fn terms_and_votes_persist_and_stores_are_rebuilt() {
    let restarted = at_caption("persistence", 3);
    let end = at_caption("persistence", 6);
    for id in [R1, R2, R3] {
        let view = view_of(&restarted, id);
        assert_eq!((view.term, view.voted_for), (Term(1), Some(R2)));
        assert_eq!(view.keys, 0);
        assert_eq!(pairs(&end, id), ["x=1", "y=2"]);
    }
    assert_eq!(pairs(&at_caption("persistence", 5), R3), ["x=1", "y=2"]);
}

#[test]
fn a_retry_is_answered_but_not_applied() {
    assert_eq!(pairs(&at_caption("retry", 2), R2), ["x=1"]);
    let show = at_caption("retry", 7);
    assert_eq!(answers(&show), [Answer::Written, Answer::Written]);
    for id in [R1, R2, R3] {
        assert_eq!(pairs(&show, id), ["x=2"]);
    }
}

#[test]
fn a_safe_read_waits_instead_of_returning_the_old_value() {
    let show = at_caption("safe-read", 6);
    assert_eq!(pairs(&show, R2), ["x=1"]);
    assert_eq!(view_of(&show, R2).waiting_reads, 1);
    let value = |text: &str| Answer::Value {
        value: Some(text.to_owned()),
    };
    assert_eq!(
        answers(&at_caption("safe-read", 9)),
        [Answer::Written, value("1"), Answer::Written, value("2")]
    );
}

#[test]
fn a_snapshot_replaces_the_entries_on_both_replicas() {
    for (caption, id) in [(2, R2), (6, R3)] {
        let show = at_caption("snapshot", caption);
        assert_eq!(view_of(&show, id).log.first_index, LogIndex(5));
        assert_eq!(pairs(&show, id), ["x=3", "y=2"]);
    }
}
