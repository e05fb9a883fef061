//! Tests of the scenarios that show the paper's basic protocol.

use raftarium_raft::kv::Answer;
use raftarium_raft::{LogIndex, ReplicaId, Term};
use raftarium_sim::notice::TraceEvent;
use raftarium_sim::view::{Endpoint, MessageKind, PairView, ReplicaView, RoleKind, Status, View};

use super::show::{SECOND, Show, crashed, leaders, median, replica};

#[test]
fn agreement() {
    let mut show = Show::of("agreement");
    // Returns which replicas hold the entry that sets x to 7, and which know that it is committed.
    let mut at = |us: u64| {
        let view = show.at(us);
        assert_eq!(view.leader, Some(ReplicaId(3)));
        let stored = view.replicas.iter().map(|it| it.log.last_index.0 == 3);
        let known = view.replicas.iter().map(|it| it.commit_index.0 == 3);
        (stored.collect::<Vec<_>>(), known.collect::<Vec<_>>())
    };
    let nobody = vec![false; 5];
    let leader = vec![false, false, true, false, false];
    let majority = vec![false, true, true, true, false];
    assert_eq!(at(1_000_000), (nobody.clone(), nobody.clone()));
    assert_eq!(at(1_013_500), (leader.clone(), nobody.clone()));
    assert_eq!(at(1_021_500), (majority.clone(), nobody));
    assert_eq!(at(1_031_500), (majority, leader));
    assert_eq!(at(1_137_000), (vec![true; 5], vec![true; 5]));
}

#[test]
fn raftscope() {
    let mut show = Show::of("raftscope");
    let view = show.at(SECOND);
    assert!(view.replicas.iter().all(|it| it.log.last_index.0 == 1));
    assert_eq!(show.leaders(0, SECOND), [(ReplicaId(5), Term(2))]);
}

#[test]
fn first_election() {
    let mut show = Show::of("first-election");
    let view = show.at(SECOND);
    let [(leader, term)] = show.leaders(0, SECOND)[..] else {
        panic!("not one leader: {:?}", show.leaders(0, SECOND));
    };
    assert_eq!(term, Term(1));
    assert_eq!(
        show.elections(0, SECOND),
        [(leader, term)],
        "nobody else stood"
    );
    for replica in &view.replicas {
        assert_eq!(replica.leader, Some(leader));
        assert_eq!(replica.commit_index, LogIndex(1), "the empty entry");
    }
    show.at(20 * SECOND);
    assert_eq!(
        show.elections(SECOND, 20 * SECOND),
        [],
        "heartbeats keep it so"
    );
}

#[test]
fn replicated_put() {
    let mut show = Show::of("replicated-put");
    let view = show.at(2 * SECOND);
    let answers: Vec<Answer> = show
        .answers(0, 2 * SECOND)
        .into_iter()
        .map(|(answer, _)| answer)
        .collect();
    let read = Answer::Value {
        value: Some("1".into()),
    };
    assert_eq!(answers, [Answer::Written, Answer::Written, read]);
    let pair = |key: &str, value: &str| PairView {
        key: key.into(),
        value: value.into(),
    };
    for replica in &view.replicas {
        assert_eq!(show.store(replica.id), [pair("x", "1"), pair("y", "2")]);
    }
}

#[test]
fn leader_crash() {
    let mut show = Show::of("leader-crash");
    let before = show.at(SECOND - 1);
    let old = before.leader.expect("there is a leader to crash");
    let view = show.at(2 * SECOND);
    assert_eq!(replica(&view, old).status, Status::Crashed);
    let [(new, term)] = show.leaders(SECOND, 2 * SECOND)[..] else {
        panic!("not one new leader: {:?}", show.leaders(SECOND, 2 * SECOND));
    };
    assert_ne!(new, old);
    assert!(term > replica(&before, old).term);
    // All committed entries are in the new leader's log.
    let committed = replica(&before, old).commit_index;
    assert!(committed > LogIndex(5), "there was something to lose");
    let upto = usize::try_from(committed.0).expect("a short log");
    assert_eq!(show.log(new)[..upto], show.log(old)[..upto]);

    show.rest(4 * SECOND);
    let view = show.at(5 * SECOND);
    assert_eq!(replica(&view, old).role, RoleKind::Follower);
    show.assert_agreement(&view);
}

#[test]
fn split_vote() {
    let mut show = Show::of("split-vote");
    let view = show.at(10 * SECOND);
    let elected = show.leaders(0, 10 * SECOND);
    let first = elected.first().expect("one leader at last").1;
    assert!(first >= Term(3), "not before the third attempt");
    for term in (1..first.0).map(Term) {
        let started = show.elections(0, 10 * SECOND);
        let candidates = started.iter().filter(|&&(_, of)| of == term).count();
        assert!(candidates >= 2, "{candidates} candidates in term {term}");
        assert!(elected.iter().all(|&(_, of)| of != term));
    }
    assert_eq!(leaders(&view).len(), 1);
}

#[test]
fn minority_partition() {
    let mut show = Show::of("minority-partition");
    let old = show.at(SECOND - 1).leader.expect("there is a leader");
    let cut_off = show.at(SECOND + 100_000);
    let healing = show.at(3 * SECOND - 1);

    let [(new, term)] = show.leaders(SECOND, 3 * SECOND)[..] else {
        panic!("not one new leader: {:?}", show.leaders(SECOND, 3 * SECOND));
    };
    assert_ne!(new, old);
    // There are two leaders at once, in different terms, and only one of them commits entries.
    assert_eq!(leaders(&healing).len(), 2);
    assert!(term > replica(&healing, old).term);
    let committed = |view: &View, id| replica(view, id).commit_index;
    assert_eq!(committed(&healing, old), committed(&cut_off, old));
    assert!(committed(&healing, new) > committed(&cut_off, new));
    assert!(
        replica(&healing, old).log.last_index > committed(&healing, old),
        "it went on taking commands"
    );

    show.rest(4 * SECOND);
    let view = show.at(6 * SECOND);
    assert!(
        show.said(3 * SECOND, 6 * SECOND)
            .any(|what| matches!(what, TraceEvent::SteppedDown { replica, .. } if *replica == old))
    );
    assert!(show.said_truncated(old));
    show.assert_agreement(&view);
}

#[test]
fn majority_partition() {
    let mut show = Show::of("majority-partition");
    let before = show.at(SECOND - 1);
    let leader = before.leader.expect("there is a leader");
    let term = replica(&before, leader).term;
    let healing = show.at(3 * SECOND - 1);
    assert_eq!(leaders(&healing), [leader], "it leads on");
    assert_eq!(replica(&healing, leader).term, term);
    assert!(
        show.answers(2 * SECOND, 3 * SECOND).len() >= 15,
        "clients hardly notice"
    );

    let alone: Vec<&ReplicaView> = healing
        .replicas
        .iter()
        .filter(|replica| replica.term > term)
        .collect();
    assert_eq!(alone.len(), 2, "two are on their own");
    let highest = alone.iter().map(|replica| replica.term).max();
    assert!(
        highest >= Some(Term(term.0 + 3)),
        "again and again: {highest:?}"
    );

    show.rest(5 * SECOND);
    let view = show.at(6 * SECOND);
    assert!(
        show.said(3 * SECOND, 4 * SECOND).any(
            |what| matches!(what, TraceEvent::SteppedDown { replica, .. } if *replica == leader)
        )
    );
    let next = show.leaders(3 * SECOND, 6 * SECOND);
    assert!(next.iter().all(|&(_, term)| Some(term) > highest));
    // The two replicas of the minority lack entries, so the first leader after the partition heals is one of
    // the other three.
    assert!(alone.iter().all(|alone| alone.id != next[0].0));
    show.assert_agreement(&view);
}

#[test]
fn diverging_log() {
    let cut_off = ReplicaId(1);
    let mut show = Show::of("diverging-log");
    let view = show.at(SECOND - 1);
    assert_eq!(view.leader, Some(cut_off));
    let common = replica(&view, cut_off).log.last_index;
    let apart = show.at(2_500_000 - 1);
    assert_eq!(apart.leader, Some(ReplicaId(3)), "it took over by hand");
    // The logs have different entries at the same indexes.
    let (old, new) = (show.log(cut_off), show.log(ReplicaId(3)));
    let differing = old.iter().zip(&new).filter(|(old, new)| old != new).count();
    assert!(differing >= 3, "{differing} entries differ");
    assert!(new.len() > old.len() + 3, "the leader has to go back");

    // Expect two rejections: first the log is too short, then its last entry has a different term.
    let mut rejections = Vec::new();
    while !show.said_truncated(cut_off) {
        assert!(show.world.now_us() < 4 * SECOND, "it is never repaired");
        show.at(show.world.next_due().expect("the world goes on").at_us);
        for message in show.world.messages() {
            let mine = message.from == Endpoint::Replica(cut_off);
            if mine && message.kind == MessageKind::AppendRejected {
                rejections.push(message.id);
            }
        }
    }
    rejections.dedup();
    assert_eq!(rejections.len(), 2);
    let kept = show.said(0, 4 * SECOND).find_map(|what| match *what {
        TraceEvent::LogTruncated {
            replica,
            last_index,
            ..
        } if replica == cut_off => Some(last_index),
        _ => None,
    });
    assert!(kept >= Some(common));

    let view = show.at(5 * SECOND);
    show.assert_agreement(&view);
}

#[test]
fn figure_8() {
    let mut show = Show::of("figure-8");
    let terms = |show: &Show| -> Vec<Vec<u64>> {
        let log = |id| {
            show.log(ReplicaId(id))
                .iter()
                .map(|entry| entry.term.0)
                .collect()
        };
        (1..=5).map(log).collect()
    };
    // Check stages (a) to (d) of the paper's Figure 8. All terms here are one lower than in the figure. In
    // the figure, R2 has x from the start. Here it gets x only in stage (c), because R1 could not learn of an
    // earlier copy without also sending the next entry.
    show.at(450_000);
    assert_eq!(
        terms(&show),
        [vec![1, 1], vec![1], vec![1], vec![1], vec![1]]
    );
    show.at(590_000);
    assert_eq!(
        terms(&show),
        [vec![1, 1], vec![1], vec![1], vec![1], vec![1, 2]]
    );
    let majority = show.at(830_000);
    assert_eq!(majority.leader, Some(ReplicaId(1)));
    assert_eq!(
        terms(&show),
        [vec![1, 1, 3], vec![1, 1], vec![1, 1], vec![1], vec![1, 2]]
    );
    let committed = majority.replicas.iter().map(|replica| replica.commit_index);
    assert!(committed.max() <= Some(LogIndex(1)), "x counts for nothing");
    // R1 knows that a majority holds the entry, so only the commit rule prevents the commit.
    let leader = show.world.replica_detail(ReplicaId(1), 0).expect("it runs");
    let known = leader
        .followers
        .iter()
        .filter(|it| it.match_index == LogIndex(2));
    assert_eq!(known.count(), 2);
    show.at(SECOND + 100_000);
    assert_eq!(show.leaders(850_000, SECOND), [(ReplicaId(5), Term(4))]);
    assert_eq!(terms(&show)[1..3], [vec![1, 2, 4], vec![1, 2, 4]]);
    assert_eq!(
        show.answers(0, SECOND),
        [],
        "nobody was told that x is written"
    );

    show.at(3 * SECOND);
    assert_eq!(show.answers(0, 3 * SECOND).len(), 1);
    let view = show.at(4 * SECOND);
    show.assert_agreement(&view);
}

#[test]
fn one_way_cut() {
    let (leader, deaf) = (ReplicaId(1), ReplicaId(2));
    let mut show = Show::of("one-way-cut");
    assert_eq!(show.at(SECOND - 1).leader, Some(leader));
    let view = show.at(4 * SECOND - 1);
    let started = show.elections(SECOND, 4 * SECOND);
    assert_eq!(started.first().map(|&(id, _)| id), Some(deaf));
    let elected = show.leaders(SECOND, 4 * SECOND);
    // R2 cannot hear R1, so its log is outdated and it is not the next leader.
    assert_ne!(
        elected.first().map(|&(id, _)| id),
        Some(deaf),
        "{elected:?}"
    );
    let stepped_down = show
        .said(SECOND, 4 * SECOND)
        .filter(
            |what| matches!(what, TraceEvent::SteppedDown { replica, .. } if *replica == leader),
        )
        .count();
    assert!(stepped_down >= 1);
    // In the end, R1 is no longer the leader, and the elections have stopped.
    assert_ne!(view.leader, Some(leader));
    assert_eq!(show.elections(3 * SECOND, 4 * SECOND), []);
    show.rest(5 * SECOND);
    let view = show.at(6 * SECOND);
    show.assert_agreement(&view);
}

#[test]
fn deaf_leader() {
    let leader = ReplicaId(1);
    let mut show = Show::of("deaf-leader");
    let deaf = show.at(SECOND + 50_000);
    assert_eq!(deaf.leader, Some(leader));
    let healing = show.at(3 * SECOND - 1);
    assert_eq!(healing.leader, Some(leader), "nobody else stood");
    assert_eq!(show.elections(SECOND, 3 * SECOND), []);
    assert_eq!(
        replica(&healing, leader).commit_index,
        replica(&deaf, leader).commit_index
    );
    assert_eq!(show.answers(SECOND + 100_000, 3 * SECOND), []);

    show.at(4 * SECOND);
    assert!(show.answers(3 * SECOND, 3 * SECOND + 500_000).len() >= 2);
    assert_eq!(
        show.elections(3 * SECOND, 4 * SECOND),
        [],
        "and still nobody"
    );
}

#[test]
fn lossy_network() {
    let mut show = Show::of("lossy-network");
    show.rest(10 * SECOND);
    let view = show.at(13 * SECOND);
    let counters = view.counters;
    assert!(
        counters.lost_messages * 6 > counters.replica_messages,
        "{counters:?}"
    );
    assert!(
        counters.lost_messages * 4 < counters.replica_messages,
        "{counters:?}"
    );
    assert!(
        counters.elections_won >= 2,
        "an election for no better reason"
    );
    assert!(counters.answered_operations >= 190, "{counters:?}");
    let mut view = view;
    for second in 14..20 {
        if view
            .replicas
            .iter()
            .all(|replica| replica.last_applied == view.replicas[0].last_applied)
        {
            break;
        }
        view = show.at(second * SECOND);
    }
    show.assert_agreement(&view);
}

#[test]
fn lost_answer() {
    let mut show = Show::of("lost-answer");
    show.rest(10 * SECOND);
    show.at(13 * SECOND);
    // Retries have put more than five duplicate commands into the log.
    let mut commands: Vec<(u16, u64)> = show
        .log(ReplicaId(1))
        .into_iter()
        .filter_map(|entry| entry.command)
        .map(|command| (command.client.0, command.sequence))
        .collect();
    let all = commands.len();
    commands.sort_unstable();
    commands.dedup();
    assert!(
        commands.len() + 5 < all,
        "{all} entries, {} commands",
        commands.len()
    );
    // Every command was answered exactly once, with its first result.
    let answers = show.answers(0, 13 * SECOND);
    assert_eq!(answers.len(), commands.len());
    assert!(answers.iter().all(|(answer, _)| *answer == Answer::Written));
    assert_eq!(
        show.world.view().counters.answered_operations,
        commands.len() as u64
    );
}

#[test]
fn slow_disk() {
    let mut show = Show::of("slow-disk");
    show.at(6 * SECOND);
    let before = show.answers(SECOND, 2 * SECOND);
    let after = show.answers(3 * SECOND, 6 * SECOND);
    assert!(median(&before) < 100_000, "{}", median(&before));
    assert!(median(&after) > 150_000, "{}", median(&after));
    assert_eq!(show.elections(SECOND, 6 * SECOND), []);
}

#[test]
fn fast_clock() {
    let hasty = ReplicaId(5);
    let mut show = Show::of("fast-clock");
    assert_eq!(show.at(SECOND - 1).leader, Some(ReplicaId(1)));
    let view = show.at(3 * SECOND - 1);
    let started = show.elections(SECOND, 3 * SECOND);
    assert!(
        started.iter().filter(|&&(id, _)| id == hasty).count() >= 3,
        "{started:?}"
    );
    assert_eq!(view.leader, Some(hasty));
    show.at(6 * SECOND);
    let (_, last) = *show.leaders(0, 6 * SECOND).last().expect("one leads");
    assert_eq!(last, replica(&view, hasty).term, "it stays calm");
    assert!(show.answers(4 * SECOND, 6 * SECOND).len() >= 35);
}

#[test]
fn disruptive_clock() {
    let hasty = ReplicaId(5);
    let mut show = Show::of("disruptive-clock");
    let view = show.at(SECOND + 200_000);
    let last_index = |id| replica(&view, id).log.last_index;
    assert_eq!(last_index(hasty).next(), last_index(ReplicaId(4)));
    show.at(6 * SECOND);
    let leaders = show.leaders(SECOND, 6 * SECOND);
    let leaders: Vec<_> = leaders.iter().map(|(id, term)| (id.0, term.0)).collect();
    assert!(leaders.iter().all(|&(id, _)| id != hasty.0), "{leaders:?}");
    assert_eq!((leaders[0], leaders.last()), ((4, 8), Some(&(3, 41))));
    assert_eq!(show.elections(3 * SECOND + 200_000, 6 * SECOND), []);
}

#[test]
fn lost_majority() {
    let mut show = Show::of("lost-majority");
    let four = show.at(2 * SECOND - 1);
    assert_eq!(crashed(&four), 2);
    assert!(
        !show.answers(SECOND + 700_000, 2 * SECOND).is_empty(),
        "three are enough"
    );
    let stuck = show.at(2 * SECOND + 200_000);
    assert_eq!(crashed(&stuck), 3);
    let still = show.at(3 * SECOND - 1);
    assert_eq!(
        still.counters.committed_entries,
        stuck.counters.committed_entries
    );
    assert_eq!(show.leaders(2 * SECOND, 3 * SECOND), [], "two elect nobody");
    let again = show.at(5 * SECOND);
    assert!(again.counters.committed_entries > still.counters.committed_entries);
    assert!(show.answers(3 * SECOND, 5 * SECOND).len() >= 10);
}

#[test]
fn power_cut() {
    let mut show = Show::of("power-cut");
    let before = show.at(SECOND - 1);
    let committed = replica(&before, before.leader.expect("it leads")).commit_index;
    assert!(committed > LogIndex(10));
    let dark = show.at(SECOND + 400_000);
    assert_eq!(crashed(&dark), 5);
    assert!(
        dark.replicas.iter().all(|replica| replica.keys == 0),
        "memory is gone"
    );

    show.rest(3 * SECOND);
    let view = show.at(4 * SECOND);
    for replica in &view.replicas {
        assert!(replica.last_applied > committed, "{}", replica.id);
        assert!(replica.keys > 0);
    }
    show.assert_agreement(&view);
}

#[test]
fn big_cluster() {
    let mut show = Show::of("big-cluster");
    assert!(show.at(SECOND - 1).leader.is_some());
    let view = show.at(5 * SECOND);
    assert_eq!(crashed(&view), 25);
    assert!(view.leader.is_some());
    assert!(
        show.answers(4 * SECOND, 5 * SECOND).len() >= 5,
        "26 still answer"
    );
}
