//! Logs of etcd's Raft, raft-rs and hashicorp/raft. The lines follow the format strings of those libraries.

use std::fmt::Write as _;

use raftarium_import::{self as import, File, Form};
use raftarium_judge::Run;
use raftarium_judge::run::Role;
use serde_json::json;

use super::guesses::doubt;
use super::{file, read, read_all};

/// A line: its millisecond, its member from 1 to 3, and its text.
type Event = (u64, u8, &'static str);

/// Member 1 wins term 2 and is killed. Member 2 wins term 3. Member 1 comes back.
const HASHICORP: [Event; 15] = [
    (0, 1, "initial configuration: index=0 servers=[]"),
    (
        0,
        1,
        "entering follower state: follower=\"Node at @ [Follower]\" leader=",
    ),
    (10, 2, "initial configuration: index=0 servers=[]"),
    (
        10,
        2,
        "entering follower state: follower=\"Node at @ [Follower]\" leader=",
    ),
    (20, 3, "initial configuration: index=0 servers=[]"),
    (
        20,
        3,
        "entering follower state: follower=\"Node at @ [Follower]\" leader=",
    ),
    (
        1000,
        1,
        "entering candidate state: node=\"Node at @ [Candidate]\" term=2",
    ),
    (1010, 1, "election won: tally=2"),
    (
        1010,
        1,
        "entering leader state: leader=\"Node at @ [Leader]\"",
    ),
    (
        5000,
        2,
        "entering candidate state: node=\"Node at @ [Candidate]\" term=3",
    ),
    (5010, 2, "election won: term=3 tally=2"),
    (
        5010,
        2,
        "entering leader state: leader=\"Node at @ [Leader]\"",
    ),
    (20_000, 1, "initial configuration: index=1 servers=[]"),
    (
        20_000,
        1,
        "entering follower state: follower=\"Node at @ [Follower]\" leader=",
    ),
    (30_000, 3, "snapshot complete up to: index=9"),
];

fn time(ms: u64) -> String {
    format!("2025-03-01T10:00:{:02}.{:03}Z", ms / 1000, ms % 1000)
}

fn hclog(&(ms, member, text): &Event) -> String {
    let text = text.replace('@', &format!("10.0.0.{member}:8300"));
    format!("{} [INFO]  agent.server.raft: {text}", time(ms))
}

fn joined<'a>(
    events: impl IntoIterator<Item = &'a Event>,
    line: impl Fn(&Event) -> String,
) -> String {
    events.into_iter().map(|event| line(event) + "\n").collect()
}

fn files_of_members(events: &[Event], line: impl Fn(&Event) -> String) -> [File; 3] {
    [1, 2, 3].map(|member| {
        let own = events.iter().filter(|event| event.1 == member);
        file(&format!("m{member}.log"), joined(own, &line))
    })
}

/// Returns a log of each library, for the test of damaged files.
pub(super) fn samples() -> [String; 2] {
    [
        joined(&HASHICORP, |event| {
            format!("m{} | {}", event.1, hclog(event))
        }),
        joined(&ETCD, zap),
    ]
}

/// Returns the reigns as `name term from..until`, in milliseconds.
pub(super) fn reigns(run: &Run) -> Vec<String> {
    let reigns = run.reigns().into_iter().map(|reign| {
        let state = reign.state;
        let until = reign
            .until_us
            .map_or(String::new(), |us| (us / 1000).to_string());
        format!(
            "{} {} {}..{until}",
            run.name(state.node),
            state.term,
            state.at_us / 1000
        )
    });
    reigns.collect()
}

pub(super) fn has_note(run: &Run, words: &str) -> bool {
    run.notes.iter().any(|note| note.contains(words))
}

pub(super) fn refusal(text: &str) -> String {
    import::read(&[file("some", text)])
        .expect_err("it is refused")
        .to_string()
}

#[test]
fn a_killed_leader_leads_until_the_next_election() {
    let run = read_all(Form::HashicorpLog, &files_of_members(&HASHICORP, hclog));
    assert_eq!(run.nodes, ["m1", "m2", "m3"]);
    assert_eq!(reigns(&run), ["m1 2 1010..5000", "m2 3 5010.."]);
    let fault = &run.faults[0];
    assert_eq!(fault.text.as_deref(), Some("silent until it starts anew"));
    assert_eq!((fault.from_us, fault.until_us), (5_000_000, 20_000_000));
    assert!(has_note(&run, "the end of its reign is an estimate"));
}

#[test]
fn the_prefixes_of_collectors_name_the_members() {
    let prefixes: [fn(&Event) -> String; 5] = [
        |event| format!("m{}  | {}", event.1, hclog(event)),
        |event| {
            format!(
                "m{} | 2025-03-01T11:11:11.123456789Z {}",
                event.1,
                hclog(event)
            )
        },
        |event| format!("[pod/m{}/consul] {}", event.1, hclog(event)),
        |&event @ (ms, member, _)| {
            let process = 700 + ms / 20_000;
            format!(
                "Mar 01 12:00:{:02} m{member} consul[{process}]: {}",
                ms / 1000,
                hclog(&event)
            )
        },
        |event| {
            let host = format!("m{}", event.1);
            json!({"__REALTIME_TIMESTAMP": "1740823200000000", "_HOSTNAME": host, "MESSAGE": hclog(event)}).to_string()
        },
    ];
    for prefix in prefixes {
        let log = joined(&HASHICORP, prefix);
        let run = read(Form::HashicorpLog, &log);
        assert_eq!(run.nodes, ["m1", "m2", "m3"], "{log}");
        assert_eq!(reigns(&run), ["m1 2 1010..5000", "m2 3 5010.."], "{log}");
    }
}

#[test]
fn members_in_one_file_are_known_by_their_addresses() {
    let mut by_member = HASHICORP;
    by_member.sort_by_key(|event| event.1);
    for events in [HASHICORP, by_member] {
        let run = read(Form::HashicorpLog, &joined(&events, hclog));
        assert_eq!(run.nodes.len(), 3);
        assert_eq!(
            reigns(&run),
            ["10.0.0.1:8300 2 1010..5000", "10.0.0.2:8300 3 5010.."]
        );
    }
}

#[test]
fn hashicorps_json_needs_a_file_for_each_member() {
    let line = |&(ms, _, text): &Event| {
        let (message, fields) = text.split_once(':').expect("it has fields");
        let mut line = json!({"@message": message, "@module": "storage.raft", "@timestamp": time(ms), "node": {}});
        if let Some((_, term)) = fields.split_once("term=") {
            line["term"] = term[..1].parse::<u8>().expect("it is a term").into();
        }
        line.to_string()
    };
    let run = read_all(Form::HashicorpLog, &files_of_members(&HASHICORP, line));
    assert_eq!(reigns(&run), ["m1 2 1010..5000", "m2 3 5010.."]);
    assert!(refusal(&joined(&HASHICORP, line)).contains("one file for each member"));
}

#[test]
fn a_pod_that_gets_a_new_address_stays_one_member() {
    let line = |event: &Event| match event.0 {
        20_000 => hclog(event).replace("10.0.0.1", "10.0.0.9"),
        _ => hclog(event),
    };
    let run = read_all(Form::HashicorpLog, &files_of_members(&HASHICORP, line));
    assert_eq!((run.nodes.len(), run.faults.len()), (3, 1));
}

#[test]
fn old_sentences_are_read_and_a_second_logger_joins_their_zone() {
    let log = "[store] 2019/03/01 18:00:00 opening store
2019-03-01T18:00:01.000+0800 [INFO]  raft: Node at :4002 [Candidate] entering Candidate state in term 7
2019-03-01T18:00:01.020+0800 [INFO]  raft: Election won. Tally: 2
2019-03-01T18:00:01.020+0800 [INFO]  raft: Node at :4002 [Leader] entering Leader state
Build time: 2018-01-01 03:07:31
2019-03-01T18:00:03.000+0800 [INFO]  raft: Node at :4002 [Follower] entering Follower state (Leader: \"\")";
    let run = read(Form::HashicorpLog, log);
    assert_eq!(
        (reigns(&run), run.end_us),
        (vec!["some 7 1020..3000".into()], 3_000_000)
    );
}

#[test]
fn a_banner_ends_a_reign_even_if_raft_writes_the_next_line() {
    let log = "2019/03/01 18:00:00 [INFO] raft: Node at :4002 [Leader] entering Leader state
2019/03/01 18:00:05 [INFO] agent: goodbye
==> Starting Nomad agent...
2019/03/01 18:10:00 [INFO] raft: Node at :4002 [Follower] entering Follower state";
    let run = read(Form::HashicorpLog, log);
    assert_eq!(run.reigns()[0].until_us, Some(5_000_000));
    assert_eq!(run.faults.len(), 1);
}

fn zap(&(ms, _, text): &Event) -> String {
    json!({"level": "info", "ts": time(ms), "logger": "raft", "msg": text}).to_string()
}

const ETCD: [Event; 6] = [
    (0, 1, "a1 became candidate at term 2"),
    (
        0,
        1,
        "a1 [logterm: 1, index: 3] sent MsgVote request to b2 at term 2",
    ),
    (
        5,
        2,
        "b2 [logterm: 1, index: 3, vote: 0] cast MsgVote for a1 [logterm: 1, index: 3] at term 2",
    ),
    (10, 1, "a1 became leader at term 2"),
    (4000, 2, "b2 became candidate at term 3"),
    (4010, 2, "b2 became leader at term 3"),
];

fn etcd_with(more: &[Event]) -> Run {
    let mut events = [&ETCD, more].concat();
    events.sort_by_key(|event| event.0);
    let mut files = files_of_members(&events, zap);
    // Logs with short member ids are recognised only if each file has a phrase typical of the library.
    for member in &mut files[..2] {
        member.bytes.extend(b"raft.node: started\n");
    }
    read_all(Form::EtcdLog, &files)
}

#[test]
fn only_a_silent_leader_loses_its_reign_to_the_next_election() {
    let steps_down = (9000, 1, "a1 became follower at term 3");
    let paused = etcd_with(&[steps_down]);
    assert_eq!(reigns(&paused), ["a1 2 10..4000", "b2 3 4010.."]);
    let cut_off = etcd_with(&[(6000, 1, "request timed out"), steps_down]);
    assert_eq!(reigns(&cut_off), ["a1 2 10..9000", "b2 3 4010.."]);
    assert!(cut_off.states.iter().all(|state| !state.guessed));
    let killed = etcd_with(&[(30_000, 2, "still serving")]);
    assert_eq!(reigns(&killed), ["a1 2 10..4000", "b2 3 4010.."]);
    assert_eq!(killed.faults[0].text.as_deref(), Some("silent"));
    assert_eq!(killed.faults[0].from_us, 4_000_000);
    let end = killed.states.iter().rfind(|state| state.guessed);
    assert_eq!(end.map(|state| state.role), Some(Role::Unknown));
}

#[test]
fn a_quiet_leader_that_restarts_quickly_keeps_its_reign() {
    let run = etcd_with(&[(4500, 1, "etcd Version: 3.5.0")]);
    assert_eq!(reigns(&run), ["a1 2 10..4000", "b2 3 4010.."]);
    let silence = &run.faults[0];
    assert_eq!((silence.from_us, silence.until_us), (4_000_000, 4_500_000));
}

#[test]
fn a_reign_does_not_last_through_an_outage_of_all_members() {
    let run = etcd_with(&[
        (6000, 2, "compacted"),
        (40_000, 2, "etcd Version: 3.5.0"),
        (45_000, 2, "b2 became follower at term 3"),
        (
            45_000,
            2,
            "newRaft b2 [peers: [], term: 3, commit: 9, applied: 0, lastindex: 9, lastterm: 3]",
        ),
    ]);
    assert_eq!(reigns(&run)[1], "b2 3 4010..6000");
    let silence = run.faults.last().expect("b2 starts anew");
    assert_eq!((silence.from_us, silence.until_us), (6_000_000, 40_000_000));
}

#[test]
fn a_start_ends_a_reign_even_if_it_never_gets_to_raft() {
    let run = etcd_with(&[
        (6000, 2, "compacted"),
        (40_000, 2, "etcd Version: 3.5.0"),
        (41_000, 2, "cannot listen"),
    ]);
    assert_eq!(reigns(&run)[1], "b2 3 4010..6000");
}

#[test]
fn a_higher_term_ends_a_silent_reign_though_the_next_leaders_log_is_missing() {
    let events = [&ETCD[..4], &[(7000, 2, "b2 became follower at term 3")]].concat();
    assert_eq!(
        reigns(&read(Form::EtcdLog, &joined(&events, zap))),
        ["a1 2 10..7000"]
    );
}

#[test]
fn a_reign_does_not_reach_into_a_later_run() {
    let later = [
        (
            50_000,
            2,
            "newRaft b2 [peers: [b2], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]",
        ),
        (55_000, 2, "b2 became leader at term 2"),
    ];
    let run = read(Form::EtcdLog, &joined(&[&ETCD[..4], &later].concat(), zap));
    assert_eq!(reigns(&run), ["a1 2 10..10", "b2 2 55000.."]);
    assert!(doubt(&run).contains("one file for each run"));
}

#[test]
fn raft_rs_is_read_in_the_forms_of_its_loggers() {
    let forms: [fn(u64, &str) -> String; 4] = [
        |ms, text| {
            format!(
                "[{} INFO  raft::raft] {text}, raft_id: 7, term: 6",
                time(ms)
            )
        },
        |ms, text| {
            format!(
                "[2025/03/01 18:00:00.{ms:03} +08:00] [INFO] [raft.rs:1] [\"{text}\"] [term=6] [raft_id=7] [region_id=2]"
            )
        },
        |ms, text| format!("2018/03/01 10:00:00.{ms:03} raft.rs:1: [INFO] [region 2] 7 {text}"),
        |ms, text| {
            json!({"time": time(ms), "message": text, "raft_id": 7, "region_id": 2}).to_string()
        },
    ];
    for form in forms {
        let log = format!(
            "{}\n{}",
            form(0, "became candidate at term 6"),
            form(30, "became leader at term 6")
        );
        assert_eq!(reigns(&read(Form::EtcdLog, &log)), ["7 6 30.."], "{log}");
    }
}

/// Returns the lines of an election, each followed by `tag`.
pub(super) fn election(second: u64, [winner, voter]: [&str; 2], term: u64, tag: &str) -> String {
    let mut log = String::new();
    for text in [
        format!("{winner} became candidate at term {term}"),
        format!("{winner} received MsgVoteResp from {voter} at term {term}"),
        format!("{winner} became leader at term {term}"),
    ] {
        writeln!(log, "{} INFO {text}{tag}", time(second * 1000)).expect("it is a string");
    }
    log
}

#[test]
fn groups_are_separated_by_their_tags_or_their_members() {
    let tagged = [
        election(0, ["1", "2"], 2, " channel=one"),
        election(1, ["2", "1"], 2, " channel=two"),
        election(2, ["1", "2"], 3, " channel=two"),
    ];
    let run = read(Form::EtcdLog, &tagged.concat());
    assert_eq!(reigns(&run), ["2 2 0..1000", "1 3 1000.."]);
    assert!(has_note(
        &run,
        "is shown: channel two. Left out: channel one."
    ));

    let disjoint = election(0, ["a1", "a2"], 2, "") + &election(1, ["b1", "b2"], 3, "");
    let run = read(Form::EtcdLog, &disjoint);
    assert_eq!(reigns(&run), ["a1 2 0.."]);
    assert!(has_note(&run, "Left out: the group of b1."));
}

#[test]
fn groups_that_share_their_ids_are_refused() {
    let first = election(0, ["1", "2"], 5, "");
    let twice = refusal(&(first.clone() + &election(1, ["2", "1"], 5, "")));
    assert!(
        twice.contains("line 6: term 5 is won twice, by 1 and then by 2"),
        "{twice}"
    );
    let fall = refusal(&(first + &election(1, ["1", "2"], 2, "")));
    assert!(
        fall.contains("from term 5 back to term 2, and no restart"),
        "{fall}"
    );
}
