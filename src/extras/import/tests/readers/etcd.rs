//! Tests what is inferred from etcd's state trace: which members stopped, which of several equal messages
//! arrived, and whether a member broke a rule of Raft.

use raftarium_import::Form;
use raftarium_judge::Run;
use raftarium_judge::run::{FaultKind, Lost};
use serde_json::{Value, json};

use super::guesses::doubt;
use super::{failure, file, lost, read_all};

/// Returns a trace event of a cluster in which member 1 leads term 2.
fn event(ms: u64, name: &str, id: u8) -> Value {
    json!({
        "ts": 1_740_000_000_000 + ms, "name": name, "nid": id.to_string(), "log": 3,
        "role": if id == 1 { "StateLeader" } else { "StateFollower" }, "state": {"term": 2, "commit": 3},
    })
}

fn with(mut event: Value, field: &str, value: Value) -> Value {
    event[field] = value;
    event
}

/// Returns the events of a message between members 1 and 2. Without a `delay`, the message does not arrive.
fn message(kind: &str, from: u8, ms: u64, delay: Option<u64>) -> Vec<Value> {
    let message = json!({"type": kind, "from": from, "to": 3 - from, "index": 3});
    let arrival = delay.map(|it| event(ms + it, "Receive", 3 - from));
    let ends = arrival.into_iter().chain([event(ms, "Send", from)]);
    ends.map(|it| with(it, "msg", message.clone())).collect()
}

/// Returns the events of an append, followed by a heartbeat every 10 ms.
fn beats(count: u64, delay: impl Fn(u64) -> Option<u64>) -> Vec<Value> {
    let kind = |beat| if beat == 0 { "MsgApp" } else { "MsgHeartbeat" };
    (0..=count)
        .flat_map(|it| message(kind(it), 1, it * 10, delay(it)))
        .collect()
}

/// Imports the events as one file for each member.
fn run(mut events: Vec<Value>) -> Run {
    events.extend([event(0, "Ready", 1), event(0, "Ready", 2)]);
    events.sort_by_key(|it| it["ts"].as_u64());
    let files = ["1", "2"].map(|id| {
        let lines: Vec<_> = events
            .iter()
            .filter(|it| it["nid"] == id)
            .map(Value::to_string)
            .collect();
        file(id, lines.join("\n"))
    });
    read_all(Form::EtcdTrace, &files)
}

fn faults(run: &Run) -> Vec<(FaultKind, &str, u64, u64)> {
    run.faults
        .iter()
        .map(|it| {
            (
                it.kind,
                run.name(it.nodes[0]),
                it.from_us / 1000,
                it.until_us / 1000,
            )
        })
        .collect()
}

#[test]
fn a_member_that_is_silent_for_good_is_down() {
    let silent = |count| beats(count, |it| (it < 3).then_some(1));
    let stopped = run(silent(30));
    assert_eq!(faults(&stopped), [(FaultKind::Kill, "2", 21, 300)]);
    assert_eq!(lost(&stopped), [("1", "2", Lost::Down); 28]);
    assert_eq!(faults(&run(silent(15))), []);

    // Only the member's file ends: the leader still receives its messages.
    let mut events = silent(30);
    events.push(message("MsgHeartbeatResp", 2, 291, Some(1)).remove(0));
    let alive = run(events);
    assert_eq!((faults(&alive), lost(&alive)), (vec![], vec![]));
}

#[test]
fn a_member_is_not_down_for_a_burst_of_heartbeats_in_flight() {
    let mut events = beats(5, |_| Some(4));
    events.extend((0..30).flat_map(|_| message("MsgHeartbeat", 1, 60, None)));
    let run = run(events);
    assert_eq!((faults(&run), lost(&run)), (vec![], vec![]));
}

#[test]
fn a_long_run_keeps_its_early_losses() {
    let beat = |ms: u64| {
        let end = |name, id, ms| {
            format!(
                r#"{{"ts":{ms},"name":"{name}","nid":{id},"role":"follower","state":{{"term":1}},"msg":{{"type":"M","from":1,"to":2}}}}"#
            )
        };
        let at = 1_740_000_000_000 + ms * 10;
        let arrival = (ms != 3).then(|| end("Receive", 2, at + 1));
        [end("Send", 1, at), arrival.unwrap_or_default()].join("\n")
    };
    let lines: Vec<_> = (0..50_100).map(beat).collect();
    let run = read_all(Form::EtcdTrace, &[file("all", lines.join("\n"))]);
    let first: Vec<_> = run.messages[..2]
        .iter()
        .map(|it| (it.sent_us, it.lost))
        .collect();
    assert_eq!(first, [(30_000, Some(Lost::Unknown)), (1_000_000, None)]);
    assert_eq!(run.messages.len(), 50_001);
}

#[test]
fn on_a_slow_link_the_correct_heartbeat_is_marked_lost_and_none_in_flight() {
    let slow = run(beats(20, |it| (it != 7 && it < 18).then_some(25)));
    let missing = slow.messages.iter().filter(|it| it.lost.is_some());
    assert_eq!(missing.map(|it| it.sent_us).collect::<Vec<_>>(), [70_000]);
    let slowing = beats(20, |it| (it < 18).then_some(25.min(14 + it)));
    assert_eq!(lost(&run(slowing)), []);
}

#[test]
fn where_messages_overtake_each_other_one_that_is_overtaken_may_still_arrive() {
    let ends = [(0, Some(9)), (1, Some(1)), (7, None), (8, Some(2))];
    let events = ends.map(|(ms, delay)| {
        let mut ends = message("MsgApp", 1, ms, delay);
        for it in &mut ends {
            it["msg"]["index"] = ms.into();
        }
        ends
    });
    assert_eq!(lost(&run(events.concat())), []);
}

#[test]
fn a_restart_is_no_lost_disk_and_hides_no_second_leader() {
    let early = |name| with(event(5, name, 2), "state", json!({"term": 0}));
    let leads = with(event(9, "BecomeLeader", 2), "role", json!("StateLeader"));
    let run = run(vec![early("InitState"), early("ApplyConfChange"), leads]);
    assert_eq!(failure(&run), "1 and 2 both led in term 2");
    assert!(run.states.iter().all(|it| it.term == 2));
}

#[test]
fn a_second_leader_is_in_doubt_only_after_a_member_has_begun_again() {
    let begins = |ms| with(event(ms, "Ready", 2), "state", json!({"term": 1}));
    let leads = with(event(9, "BecomeLeader", 2), "role", json!("StateLeader"));
    assert!(doubt(&run(vec![begins(5), leads.clone()])).contains("one file for each run"));
    assert_eq!(
        failure(&run(vec![leads, begins(20)])),
        "1 and 2 both led in term 2"
    );
}

#[test]
fn of_a_folder_of_traces_the_one_that_fails_is_shown() {
    let trace = |name, second_role| {
        let starts = |id| {
            let follows = with(event(0, "Ready", id), "role", json!("StateFollower"));
            with(follows, "state", json!({"term": 1}))
        };
        let second = with(event(9, "Ready", 2), "role", json!(second_role));
        let events = [starts(1), starts(2), event(5, "BecomeLeader", 1), second];
        file(name, events.map(|event| event.to_string()).join("\n"))
    };
    let files = [trace("a", "StateFollower"), trace("b", "StateLeader")];
    let run = read_all(Form::EtcdTrace, &files);
    assert_eq!(
        (&*run.source, failure(&run)),
        ("b", "1 and 2 both led in term 2")
    );
}

#[test]
fn a_member_is_removed_when_neither_half_of_the_leaders_configuration_has_it() {
    let configurations = [
        (1, json!([["1", "2"], []])),
        (2, json!([["1"], []])),
        (1, json!([["1"], ["1", "2"]])),
        (1, json!([["1"], []])),
        (1, json!([["1", "2"], []])),
        (1, json!([[], []])),
    ];
    let events = (1..)
        .zip(configurations)
        .map(|(ms, (id, it))| with(event(ms, "Ready", id), "conf", it));
    assert_eq!(
        faults(&run(events.collect())),
        [(FaultKind::Other, "2", 4, 5)]
    );
}

#[test]
fn a_snapshot_takes_the_place_of_the_log() {
    let mut events = message("MsgSnap", 1, 1, Some(1));
    let restored = with(event(3, "ApplyConfChange", 2), "log", json!(9));
    events.push(with(restored, "state", json!({"term": 2, "commit": 9})));
    let log = run(events).states.pop().and_then(|it| it.log);
    assert_eq!(
        log.map(|it| (it.from, it.entries.len(), it.snapshot)),
        Some((10, 0, true))
    );
}

#[test]
fn in_a_trace_of_elections_alone_a_leader_leads_until_the_next() {
    let next = with(event(9, "BecomeLeader", 2), "role", json!("StateLeader"));
    let run = run(vec![with(next, "state", json!({"term": 3}))]);
    assert_eq!(run.reigns()[0].until_us, Some(9000));
}

#[test]
fn files_without_times_show_a_loss_by_a_later_arrival() {
    let mut later = message("MsgHeartbeat", 1, 0, Some(0));
    for it in &mut later {
        it["msg"]["commit"] = 4.into();
    }
    let events = beats(2, |it| (it == 0).then_some(0))
        .into_iter()
        .chain(later);
    let files = ["1", "2"].map(|id| {
        let own = events.clone().filter(|it| it["nid"] == id);
        let lines: Vec<_> = own
            .map(|it| with(it, "ts", Value::Null).to_string())
            .collect();
        file(id, lines.join("\n"))
    });
    assert_eq!(
        lost(&read_all(Form::EtcdTrace, &files)),
        [("1", "2", Lost::Unknown); 2]
    );
}

/// Returns the events of a positive answer from member 2 in term 2.
fn yes(kind: &str, to: u8, ms: u64, arrives: bool) -> Vec<Value> {
    let answer = json!({"type": kind, "from": 2, "to": to, "term": 2, "index": 3, "reject": false});
    let arrival = arrives.then(|| event(ms + 1, "Receive", to));
    let ends = arrival.into_iter().chain([event(ms, "Send", 2)]);
    ends.map(|it| with(it, "msg", answer.clone())).collect()
}

/// Imports the events as one file, which may have a third member. Returns the title and the description of
/// the failure, or two empty strings if there is none.
fn verdict(mut events: Vec<Value>) -> (String, String) {
    events.insert(0, event(0, "Ready", 2));
    events.sort_by_key(|it| it["ts"].as_u64());
    let lines: Vec<_> = events.iter().map(Value::to_string).collect();
    let run = read_all(Form::EtcdTrace, &[file("all", lines.join("\n"))]);
    run.failure.map_or_default(|it| (it.title, it.what))
}

fn shortened(event: Value, term: u64) -> Value {
    let state = json!({"term": term, "commit": 1});
    with(with(event, "log", json!(2)), "state", state)
}

#[test]
fn a_second_vote_is_wrong_once_the_first_has_arrived() {
    let votes = |arrives, between| {
        let [one, other] = [(1, 1, arrives), (3, 9, true)];
        let both = [one, other].map(|(to, ms, arrives)| yes("MsgVoteResp", to, ms, arrives));
        verdict([both.concat(), vec![event(5, between, 2)]].concat())
    };
    let (title, what) = votes(true, "Ready");
    assert_eq!(title, "2 voted twice in one term");
    assert_eq!(
        what,
        "2 voted for 3 in term 2 at 0.009 s, though it had voted for 1 in term 2 at 0.001 s"
    );
    assert_eq!(votes(true, "InitState").0, "2 forgot its vote");
    // The first vote never arrived, so the crash may have occurred before it was persisted. A second vote is
    // then allowed.
    assert_eq!(votes(false, "InitState").0, "");
}

#[test]
fn an_acknowledged_entry_may_be_removed_only_in_a_later_term() {
    let then = |arrives, name, term| {
        let shorter = vec![shortened(event(5, name, 2), term)];
        verdict([yes("MsgAppResp", 1, 1, arrives), shorter].concat())
    };
    let (title, what) = then(true, "InitState", 2);
    assert_eq!(title, "2 forgot a part of its log");
    assert_eq!(
        what,
        "2 had entries only up to index 2 at 0.005 s, though it had acknowledged entry 3 in term 2 at 0.001 s"
    );
    assert_eq!(
        then(true, "Ready", 2).0,
        "2 dropped an entry that it must keep"
    );
    assert_eq!(then(true, "Ready", 3).0, "");
    // A restart with a lower term may be the start of the next test in the same file, so it is no failure.
    assert_eq!(then(true, "InitState", 1).0, "");
    assert_eq!(then(false, "InitState", 2).0, "");
}

#[test]
fn a_leader_has_what_earlier_terms_committed() {
    let after = |role: &str, term| {
        let commits = with(event(1, "Commit", 3), "role", json!(role));
        verdict(vec![commits, shortened(event(5, "BecomeLeader", 1), term)])
    };
    let leads = |term| after("StateLeader", term);
    assert_eq!(after("StateFollower", 3).1, "");
    assert_eq!(
        leads(3).1,
        "1 led term 3 with entries only up to index 2 at 0.005 s, though 3 had committed entry 3 in term 2 at 0.001 s"
    );
    // A deposed leader may lag.
    assert_eq!(leads(1).1, "");

    // The length of this log counts only the entries after a snapshot.
    let compacted = with(event(5, "BecomeLeader", 1), "log", json!(0));
    let state = json!({"term": 3, "commit": 3});
    let commits = with(event(1, "Commit", 3), "role", json!("StateLeader"));
    assert_eq!(
        verdict(vec![commits, with(compacted, "state", state)]).1,
        ""
    );
}

#[test]
fn an_acknowledgement_that_is_repeated_after_a_crash_may_be_the_one_that_arrived() {
    let mut events = yes("MsgAppResp", 1, 1, false);
    events.push(shortened(event(5, "InitState", 2), 2));
    // The network duplicates the answer.
    events.extend(yes("MsgAppResp", 1, 9, true));
    events.push(yes("MsgAppResp", 1, 11, true).remove(0));
    assert_eq!(verdict(events).0, "");
}

#[test]
fn a_clock_that_steps_back_leaves_a_members_events_in_their_order() {
    let mut events = vec![event(0, "Ready", 1), shortened(event(9, "Ready", 2), 2)];
    events.extend(yes("MsgAppResp", 1, 3, true).into_iter().rev());
    let lines: Vec<_> = events.iter().map(Value::to_string).collect();
    let run = read_all(Form::EtcdTrace, &[file("all", lines.join("\n"))]);
    assert_eq!(failure(&run), "");
}

#[test]
fn a_term_that_a_crash_took_hides_no_second_leader() {
    let in_term = |event, term| with(event, "state", json!({"term": term, "commit": 3}));
    let leads = with(event(9, "BecomeLeader", 2), "role", json!("StateLeader"));
    let events = vec![
        in_term(event(1, "Ready", 2), 3),
        event(5, "InitState", 2),
        event(6, "Ready", 1),
        leads,
    ];
    assert_eq!(verdict(events).0, "Two leaders in term 2");
}
