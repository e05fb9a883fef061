//! Our own traces, etcd's, and ShiViz logs.

use raftarium_import::Form;
use raftarium_judge::run::{Lost, Role};
use serde_json::json;

use super::{failure, file, leaders, lost, read, read_all};

pub(super) const ETCD_LOG: &str = r#"2025-03-01 10:00:00.000000 I | rafthttp: peer b2 became active
raft2025/03/01 10:00:01 INFO: raft.node: a1 elected leader b2 at term 2
{"ts":"2025-03-01T11:00:02.000+0100","msg":"a1 became candidate at term 3"}
{"ts":"2025-03-01T10:00:02.001Z","msg":"a1 [logterm: 2, index: 9] sent MsgVote request to b2 at term 3"}
{"ts":"2025-03-01T10:00:02.004Z","msg":"a1 received MsgVoteResp from c3 at term 3"}
{"ts":"2025-03-01T10:00:02.005Z","msg":"a1 became leader at term 3"}"#;

/// A ShiViz log with the hosts' logs one after the other. Host z learns about x only through y.
pub(super) const SHIVIZ: &str = r#"z {"x":1, "y":2, "z":1}
got it
y {"x":1, "y":1}
became leader
y {"x":1, "y":2}
sending a heartbeat
x {"x":1}
sends vote"#;

/// Returns a trace with three equal heartbeats, of which the second is lost. Then member 2 replaces an entry
/// of member 1, whose answer is still in flight at the end.
pub(super) fn etcd() -> String {
    let events = [
        (0, "BecomeLeader", 1, "Leader", 1, 0, ""),
        (
            10,
            "SendAppendEntriesRequest",
            1,
            "Leader",
            1,
            1,
            "MsgHeartbeat",
        ),
        (
            12,
            "ReceiveAppendEntriesRequest",
            2,
            "Follower",
            1,
            0,
            "MsgHeartbeat",
        ),
        (
            20,
            "SendAppendEntriesRequest",
            1,
            "Leader",
            1,
            1,
            "MsgHeartbeat",
        ),
        (
            30,
            "SendAppendEntriesRequest",
            1,
            "Leader",
            1,
            1,
            "MsgHeartbeat",
        ),
        (
            32,
            "ReceiveAppendEntriesRequest",
            2,
            "Follower",
            1,
            0,
            "MsgHeartbeat",
        ),
        (50, "SendAppendEntriesRequest", 2, "Leader", 2, 1, "MsgApp"),
        (
            52,
            "ReceiveAppendEntriesRequest",
            1,
            "Follower",
            2,
            1,
            "MsgApp",
        ),
        (
            53,
            "SendAppendEntriesResponse",
            1,
            "Follower",
            2,
            1,
            "MsgAppResp",
        ),
    ];
    let lines = events.map(|(ms, name, id, role, term, log, kind)| {
        let from = if name.starts_with("Send") { id } else { 3 - id };
        let message = json!({"type": kind, "term": term, "from": from.to_string(), "to": (3 - from).to_string(), "index": u8::from(kind == "MsgAppResp")});
        let event = json!({
            "name": name, "nid": id.to_string(), "role": format!("State{role}"), "log": log,
            "state": {"term": term, "vote": "0", "commit": 0}, "msg": (!kind.is_empty()).then_some(message),
        });
        format!(r#"{{"ts":1740000000.{ms:03},"msg":"trace","event":{event}}}"#)
    });
    lines.join("\n")
}

#[test]
fn etcds_trace_shows_leaders_losses_and_logs() {
    let run = read(Form::EtcdTrace, &etcd());
    assert_eq!(leaders(&run), [("1", 1, 0), ("2", 2, 50)]);
    let fates: Vec<_> = run.messages.iter().map(|it| it.lost).collect();
    assert_eq!(fates, [None, Some(Lost::Unknown), None, None, None]);
    let logs: Vec<_> = run
        .states
        .iter()
        .filter_map(|it| Some((it.node, it.log.as_ref()?.entries[0].term)))
        .collect();
    assert_eq!(logs, [(0, 1), (1, 2), (0, 2)]);
    assert_eq!(run.failure, None);
    assert_eq!(
        read(Form::EtcdTrace, &format!("[{}]", etcd().replace('\n', ","))),
        run
    );
    let split = read(
        Form::EtcdTrace,
        &etcd().replace(r#""term":2"#, r#""term":1"#),
    );
    assert_eq!(failure(&split), "1 and 2 both led in term 1");
}

#[test]
fn one_members_trace_loses_nothing() {
    let trace = etcd();
    let own: Vec<&str> = trace
        .lines()
        .filter(|it| it.contains(r#""nid":"1""#))
        .collect();
    assert_eq!(lost(&read(Form::EtcdTrace, &own.join("\n"))), []);
}

#[test]
fn one_members_log_shows_all_leaders() {
    let run = read(Form::EtcdLog, ETCD_LOG);
    assert_eq!(leaders(&run), [("b2", 2, 1000), ("a1", 3, 2005)]);
    assert_eq!((run.messages.len(), lost(&run)), (2, vec![]));
}

#[test]
fn vector_clocks_give_messages_in_any_layout() {
    let lines: Vec<&str> = SHIVIZ.lines().collect();
    let laid_out = |each: fn(&[&str]) -> String| lines.chunks(2).map(each).collect::<String>();
    for log in [
        SHIVIZ.into(),
        laid_out(|it| format!("{}\n{}\n", it[1], it[0])),
        laid_out(|it| format!("[INFO] {} {}\n", it[0], it[1])),
    ] {
        let run = read(Form::ShiViz, &log);
        let messages: Vec<_> = run
            .messages
            .iter()
            .map(|it| (it.from, it.to, &*it.kind))
            .collect();
        assert_eq!(messages, [(0, 1, "vote"), (1, 2, "heartbeat")], "{log}");
        assert_eq!((leaders(&run), run.lines.len()), (vec![("y", 0, 2)], 4));
    }
}

#[test]
fn a_message_that_was_overtaken_is_lost_even_in_a_short_trace() {
    let slow = etcd().replace(".032", ".049");
    assert_eq!(
        lost(&read(Form::EtcdTrace, &slow)),
        [("1", "2", Lost::Unknown)]
    );
}

#[test]
fn the_traces_of_two_tests_are_not_one_run() {
    let trace = |leader: u8| {
        let events = [
            ("InitState", 1, "Follower", 0),
            ("InitState", 2, "Follower", 0),
            ("BecomeLeader", leader, "Leader", 1),
        ];
        let lines = events.map(|(name, id, role, term)| {
            json!({"name": name, "nid": id, "role": format!("State{role}"), "state": {"term": term}}).to_string()
        });
        file(&format!("test{leader}"), lines.join("\n"))
    };
    let run = read_all(Form::EtcdTrace, &[trace(1), trace(2)]);
    assert_eq!((leaders(&run), failure(&run)), (vec![("1", 1, 3)], ""));
    assert!(run.notes.iter().any(|it| it.ends_with("test2.")));
}

#[test]
fn numbers_in_an_events_text_are_no_clock() {
    let log = r#"clientA {"clientA":1}
sending off a put
y {"clientA":1, "y":1}
BecameLeader {"Term":4}"#;
    let run = read(Form::ShiViz, log);
    assert_eq!(leaders(&run), [("y", 4, 2)]);
    assert_eq!(run.clients, ["clientA"]);
    assert_eq!(run.messages[0].kind, "put");
}

#[test]
fn a_leader_that_has_stopped_leads_no_longer() {
    let heartbeat = json!({"type": "MsgHeartbeat", "to": "1"});
    let events = [
        ("BecomeLeader", 1, "Leader", 1),
        ("Ready", 1, "Leader", 1),
        ("SendAppendEntriesRequest", 2, "Leader", 2),
        ("InitState", 1, "Follower", 0),
    ];
    let lines = events.map(|(name, id, role, term)| {
        json!({"name": name, "nid": id, "role": format!("State{role}"), "state": {"term": term}, "msg": heartbeat}).to_string()
    });
    for (count, losses) in [(3, vec![]), (4, vec![("2", "1", Lost::Down)])] {
        let run = read(Form::EtcdTrace, &lines[..count].join("\n"));
        let end = run.states.iter().find(|it| it.role == Role::Follower);
        assert_eq!((end.map(|it| it.at_us), lost(&run)), (Some(2000), losses));
    }
}

#[test]
fn a_trace_may_have_other_names_for_the_same() {
    let trace = etcd().replace(r#""vote":"0""#, r#""vote":"1""#);
    let renamed = trace
        .replace("Receive", "Handle")
        .replace("vote", "votedFor")
        .replace("MsgApp", "MsgAppend")
        .replace("AppendResp", "AppendResponse");
    let (run, renamed) = (
        read(Form::EtcdTrace, &trace),
        read(Form::EtcdTrace, &renamed),
    );
    assert_eq!(lost(&renamed), lost(&run));
    assert_eq!(renamed.states, run.states);
}

#[test]
fn a_request_of_a_members_own_program_adds_no_member() {
    let event = json!({
        "name": "ReceiveReadIndex", "nid": "7", "role": "StateLeader", "state": {"term": 3},
        "msg": {"type": "MsgReadIndex", "from": "0", "to": "0"},
    });
    let run = read(Form::EtcdTrace, &event.to_string());
    assert_eq!(
        (run.nodes.len(), run.messages.len(), run.lines.len()),
        (1, 0, 1)
    );
}
