//! Tests of reused numbers, and of the answers that sessions keep.

use raftarium_raft::kv::node::{NodeError, Outcome};
use raftarium_raft::kv::{Answer, ClientId, Command, Node, Operation, Store, StoreBounds};
use raftarium_raft::rng::Pcg32;

use crate::cluster::{Cluster, command, config, put};

const WRITTEN: Outcome = Outcome::Answered(Answer::Written);

fn cas(client: u16, sequence: u64, expected: Option<&str>, value: &str) -> Command {
    let operation = Operation::CompareAndSet {
        key: "x".into(),
        expected: expected.map(Into::into),
        value: value.into(),
    };
    Command {
        client: ClientId(client),
        ..command(sequence, operation)
    }
}

#[test]
fn another_operation_with_used_numbers_is_refused_also_after_a_restart() {
    for snapshot_entries in [None, Some(1)] {
        let (mut cluster, leader) = Cluster::start(|it| it.snapshot_entries = snapshot_entries);
        assert_eq!(cluster.request(leader, &put(1, "x", "1")), WRITTEN);
        for _ in 0..2 {
            let leader = cluster.leader();
            for other in [
                put(1, "y", "1"),
                put(1, "x", "2"),
                cas(1, 1, Some("1"), "2"),
            ] {
                assert_eq!(cluster.request(leader, &other), Outcome::NumbersReused);
            }
            assert_eq!(cluster.request(leader, &put(1, "x", "1")), WRITTEN);
            assert!(cluster.nodes[leader].store().pairs().eq([("x", "1")]));
            cluster.run(10);
            for (id, disk) in (0..).zip(&cluster.disks) {
                cluster.nodes[usize::from(id)] =
                    Node::start(&config(id), 2, &disk.concat()).unwrap();
            }
            cluster.run(100);
        }
    }
}

#[test]
fn a_refusal_names_a_session_in_which_the_request_succeeds() {
    let (mut cluster, leader) = Cluster::start(|_| {});
    // All requests enter the log together, so the leader's store knows none of them when it takes the next.
    for (session, sequence, key) in [
        (7, 2, "a"),
        (7, 2, "b"),
        (7, 1, "b"),
        (2, 9, "b"),
        (8, 1, "b"),
    ] {
        let command = Command {
            session,
            ..put(sequence, key, "1")
        };
        cluster.nodes[leader].request(&command).unwrap();
    }
    cluster.settle();
    let replies = cluster.replies.drain(..);
    let replies: Vec<_> = replies
        .map(|reply| (reply.outcome, reply.next_session))
        .collect();
    let expected = [
        (WRITTEN, None),
        (Outcome::NumbersReused, Some(8)),
        (Outcome::Answered(Answer::Forgotten), Some(8)),
        (Outcome::Answered(Answer::Expired), Some(8)),
        (WRITTEN, None),
    ];
    assert_eq!(replies, expected);
}

#[test]
fn a_store_can_be_restored_from_the_snapshot_of_a_node() {
    let (mut cluster, leader) = Cluster::start(|config| config.snapshot_entries = Some(1));
    cluster.request(leader, &put(1, "x", "1"));
    let snapshot = cluster.nodes[leader].replica().durable().snapshot.as_ref();
    let store = Store::restore(&snapshot.unwrap().data, StoreBounds::default());
    assert_eq!(store.unwrap().get("x"), Some("1"));
}

#[test]
fn at_the_limit_only_a_cas_that_would_keep_more_is_refused() {
    let (mut cluster, leader) = Cluster::start(|config| config.answer_bytes_max = 8);
    let found = Some("held".into());
    let failed = Outcome::Answered(Answer::NotSwapped { found });
    cluster.request(leader, &put(1, "x", "held"));
    for client in [2, 3] {
        assert_eq!(
            cluster.request(leader, &cas(client, 1, None, "mine")),
            failed
        );
    }
    let node = &mut cluster.nodes[leader];
    let refusal = node.request(&cas(4, 1, None, "mine"));
    assert!(matches!(
        refusal,
        Err(NodeError::AnswersFull { bytes_max: 8, .. })
    ));
    assert_eq!((node.take_write(), node.status().answer_bytes), (None, 8));

    // A retry keeps nothing new, and a client's next answer replaces its last.
    for sequence in [1, 2] {
        assert_eq!(
            cluster.request(leader, &cas(2, sequence, None, "mine")),
            failed
        );
    }
    let swap = cas(3, 2, Some("held"), "held");
    assert_eq!(
        cluster.request(leader, &swap),
        Outcome::Answered(Answer::Swapped)
    );
    assert_eq!(cluster.request(leader, &cas(4, 1, None, "mine")), failed);
}

#[test]
fn kept_answers_stay_within_the_limit_under_bursts_and_changing_leaders() {
    let (mut cluster, _) = Cluster::start(|config| {
        (config.value_bytes_max, config.answer_bytes_max) = (20, 100);
        config.snapshot_entries = Some(50);
    });
    let mut rng = Pcg32::new(1, 1);
    let mut below = |end: u16| u16::try_from(rng.next_u32() % u32::from(end)).unwrap();
    let (mut refusals, mut peak) = (0, 0);
    for sequence in 1..=5_000 {
        let (client, value) = (below(20), "v".repeat(below(21).into()));
        let mut command = cas(client, sequence, None, &value);
        if below(3) == 0 {
            command.operation = put(0, "x", &value).operation;
        }
        for node in &mut cluster.nodes {
            let result = node.request(&command);
            refusals += u32::from(matches!(result, Err(NodeError::AnswersFull { .. })));
            let sessions = node.store().open_sessions();
            let kept: usize = sessions.map(|session| session.answer.weight()).sum();
            assert_eq!(node.status().answer_bytes, kept as u64);
            peak = peak.max(kept);
        }
        match below(100) {
            0 => cluster.isolated = Some(below(3).into()),
            1..20 => cluster.run(5),
            _ => {}
        }
    }
    assert_eq!(peak, 100);
    assert!(refusals > 100 && cluster.nodes[0].status().term.0 > 3);
}
