//! Tests of the abbreviated commands that views show for log entries.

use raftarium_raft::kv::Operation;
use raftarium_raft::{LogIndex, ReplicaId};
use raftarium_sim::action::Action;

use super::{R1, R3, led_by_r1, put};

fn ask(operation: Operation) -> Action {
    Action::request(None, operation, None)
}

#[test]
fn each_entry_of_a_log_has_a_short_description() {
    let mut world = led_by_r1();
    let key = || "x".to_owned();
    let asked = [
        put("x", "1"),
        put("x", ""),
        ask(Operation::Get { key: key() }),
        ask(Operation::Delete { key: key() }),
        ask(Operation::CompareAndSet {
            key: key(),
            expected: None,
            value: "2".to_owned(),
        }),
        ask(Operation::CompareAndSet {
            key: key(),
            expected: Some("2".to_owned()),
            value: "3".to_owned(),
        }),
        put("é".repeat(40).as_str(), "long"),
    ];
    for action in asked {
        world.apply(action).expect("client 1 may ask");
    }
    world.run_until(1_000_000);

    let commands = world.log_commands(R1, LogIndex(1), 9).expect("R1 is there");
    let cut = format!("{}…=long", "é".repeat(24));
    let wanted = [
        "no-op",
        "x=1",
        "x=“”",
        "x?",
        "x=–",
        "x=–→2",
        "x=2→3",
        &cut,
        "",
    ];
    assert_eq!(commands, wanted);
    assert!(world.log_commands(ReplicaId(4), LogIndex(1), 1).is_err());
}

#[test]
fn a_command_shows_the_spaces_of_its_key_and_values_and_keeps_their_order() {
    let mut world = led_by_r1();
    let swap = ask(Operation::CompareAndSet {
        key: "عمر".to_owned(),
        expected: Some("25".to_owned()),
        value: "26".to_owned(),
    });
    for action in [put("x ", "a → b"), put("a  b", "\u{202e}1"), swap] {
        world.apply(action).expect("client 1 may ask");
    }
    world.run_until(1_000_000);
    assert_eq!(
        world.log_commands(R1, LogIndex(2), 3).expect("R1 is there"),
        [
            "“x ”=a → b",
            "a\u{a0} b=⟨U+202E⟩1",
            "\u{2068}عمر\u{2069}=25→26"
        ]
    );
}

#[test]
fn a_configuration_is_shown_as_its_voters_and_a_joint_one_as_both_halves() {
    let commands_after = |voters| {
        let mut world = led_by_r1();
        let learners = Vec::new();
        let change = Action::ChangeMembership { voters, learners };
        world.apply(change).expect("R1 leads");
        world.run_until(1_000_000);
        world.log_commands(R1, LogIndex(1), 3).expect("R1 is there")
    };
    assert_eq!(commands_after(vec![R1, R3]), ["no-op", "R1,R3", ""]);
    assert_eq!(commands_after(vec![R1]), ["no-op", "R1–R3→R1", "R1"]);
}
