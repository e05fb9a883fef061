//! Tests complete and partial store folders of Maelstrom, and histories alone.

use raftarium_import::{File, Form};
use raftarium_judge::run::{Clock, FaultKind, Lost};

use super::{failure, file, leaders, lost, path, read, read_all};

const HISTORY: &str = include_str!("files/store/history.edn");
/// A journal file of another run, with long and unusual values.
const ODD: &[u8] = include_bytes!("files/odd.fressian");

pub(super) fn store(without: &[&str]) -> Vec<File> {
    let names = [
        "history.edn",
        "messages.svg",
        "net-journal/0.fressian",
        "net-journal/1.fressian",
        "node-logs/n0.log",
        "node-logs/n1.log",
        "node-logs/n2.log",
    ];
    let names = names
        .iter()
        .filter(|name| !without.iter().any(|it| name.starts_with(it)));
    let read = |name: &&str| {
        file(
            &format!("lin-kv/2026/{name}"),
            std::fs::read(path("store").join(name)).expect("it is there"),
        )
    };
    names.map(read).collect()
}

#[test]
fn any_account_of_the_messages_shows_leaders_losses_and_who_answered() {
    for without in [
        &[][..],
        &["node-logs"],
        &["net-journal"],
        &["net-journal", "messages"],
    ] {
        let run = read_all(Form::Maelstrom, &store(without));
        let led: Vec<_> = leaders(&run)
            .iter()
            .map(|&(name, term, ms)| (name, term, ms / 10))
            .collect();
        assert_eq!(led, [("n0", 1, 20), ("n1", 2, 60)], "{without:?}");
        assert_eq!(
            lost(&run),
            [("n0", "n1", Lost::Cut), ("n1", "n0", Lost::Cut)],
            "{without:?}"
        );
        assert_eq!(
            (run.messages.len(), run.clients.join(" ")),
            (22, "c6 c7 c8".into()),
            "{without:?}"
        );
        assert!(
            failure(&run).starts_with("c6 read 1 for key 0 from n0 at 0.710 s"),
            "{}",
            failure(&run)
        );
    }
}

#[test]
fn a_missing_file_loses_no_message() {
    for without in [
        &["net-journal/1", "node-logs"][..],
        &["net-journal", "node-logs"],
        &["net-journal", "messages", "node-logs/n1"],
    ] {
        assert_eq!(
            lost(&read_all(Form::Maelstrom, &store(without))),
            [],
            "{without:?}"
        );
    }
}

#[test]
fn the_journal_keeps_what_a_message_held() {
    let run = read_all(Form::Maelstrom, &store(&["node-logs", "messages"]));
    let values = r#"[-1,-5000,70000,1099511627776,4611686018427387904,0.5,null,"é"]"#;
    assert!(run.messages.iter().any(|it| it.text.contains(values)));
}

#[test]
fn a_message_may_be_printed_over_several_lines() {
    let log = "Sent\n{u'body': {u'term': 4,\n  u'type': u'append_entries'},\n u'dest': u'n1',\n u'src': u'n0'}";
    let run = read_all(Form::Maelstrom, &[file("n0.log", log)]);
    assert_eq!((leaders(&run), run.lines.len()), (vec![("n0", 4, 0)], 0));
}

#[test]
fn the_correct_one_of_equal_heartbeats_is_marked_lost_though_times_are_a_little_off() {
    let log = |name: &str, times: &[u32]| {
        let beats = times.iter().map(|ms| {
            format!(r#"10:00:00.{ms} {{"src":"n0","dest":"n1","body":{{"type":"beat"}}}}"#)
        });
        file(
            name,
            format!("10:00:00.001 up\n{}", beats.collect::<Vec<_>>().join("\n")),
        )
    };
    let run = read_all(
        Form::Maelstrom,
        &[
            log("n0.log", &[100, 200, 300, 400]),
            log("n1.log", &[101, 298, 398]),
        ],
    );
    let fates: Vec<_> = run.messages.iter().map(|it| it.lost).collect();
    assert_eq!(fates, [None, Some(Lost::Unknown), None, None]);
}

#[test]
fn the_latest_run_of_a_store_is_read() {
    let mut files = store(&[]);
    files.extend(
        [
            "txn/2025/history.edn",
            "txn/latest/history.edn",
            "lin-kv/2026/independent/9/history.edn",
        ]
        .map(|it| file(it, "{:process 0 :type :invoke :f :read}")),
    );
    let mut run = read_all(Form::Maelstrom, &files);
    let note = run.notes.pop().expect("it names the run");
    assert!(
        note.contains("lin-kv/2026") && note.contains("2 other runs"),
        "{note}"
    );
    assert_eq!(run, read_all(Form::Maelstrom, &store(&[])));
}

#[test]
fn a_history_alone_has_its_times_and_faults_even_if_it_is_cut_off() {
    let run = read(Form::History, &HISTORY[..HISTORY.len() - 20]);
    assert!(
        failure(&run).starts_with("p0 read 1 for key 0 from the store at 0.710 s"),
        "{}",
        failure(&run)
    );
    let faults: Vec<_> = run
        .faults
        .iter()
        .map(|it| (it.kind, &it.nodes[..], it.from_us, it.until_us))
        .collect();
    assert_eq!(faults, [(FaultKind::Cut, &[0][..], 301_000, 901_000)]);
}

#[test]
fn a_key_that_has_vanished_is_a_wrong_answer() {
    let lines = "0\t:invoke\t:write\t[0 1]\n0\t:ok\t:write\t[0 1]\n1\t:invoke\t:read\t[0 nil]\n1\t:fail\t:read\t[0 nil]\t";
    let run = read(Form::History, &format!("{lines}[:key-does-not-exist nil]"));
    assert_eq!(run.clock, Clock::Order);
    assert!(failure(&run).contains("key 0 does not exist"));
    assert_eq!(
        read(
            Form::History,
            &format!("{lines}[:temporarily-unavailable nil]")
        )
        .failure,
        None
    );
}

#[test]
fn another_workload_has_maelstroms_verdict_or_none() {
    let history = file("history.edn", "{:process 0 :type :invoke :f :add :value 1}");
    let with = |results: &str| {
        read_all(
            Form::History,
            &[history.clone(), file("results.edn", results)],
        )
    };
    assert!(with("").undecided);
    assert!(!with("{:valid? true}").undecided);
    assert!(
        failure(&with(
            "{:net {:valid? true},\n :workload {:valid? false},\n :valid? false}"
        ))
        .ends_with("under :workload")
    );
}

#[test]
fn an_error_is_shown_on_its_clients_lane() {
    for history in [
        "0\t:invoke\t:read\t[0 nil]\n0\t:info\t:read\t[0 nil]\tindeterminate: the disk is full\n\n{:key 0}\n\nTry later.\n",
        "{:process 0 :type :invoke :f :read}\n{:process 0 :type :fail :f :read :error [:abort \"the disk is full\"]}",
    ] {
        let run = read(Form::History, history);
        assert_eq!(run.lines[0].lane, Some(0));
        assert!(run.lines[0].text.contains("the disk is full"));
    }
}

#[test]
fn a_verdict_alone_gives_its_reason() {
    let results =
        "{:stats {:valid? false :by-f {:cas {:ok-count 0} :read {:ok-count 2}}} :valid? false}";
    let log = "jepsen.core: Test crashed!\nNode n1 wrote:\n\nno such table\n\tat maelstrom.process";
    for (text, end) in [
        (results, "No cas ever succeeded"),
        (
            "{:workload {:valid? false :duplicated {} :lost (4\n 9)} :valid? false}",
            "It has :lost (4 9)",
        ),
        (
            "{:workload {:valid? false :errors ({:value 5}) :final-reads (5 7) :acceptable ([7 8])} :valid? false}",
            "saw (5 7), but the additions allow only the ranges ([7 8])",
        ),
        (log, "Node n1 wrote: no such table"),
    ] {
        let run = read(Form::Maelstrom, text);
        assert!(failure(&run).ends_with(end), "{}", failure(&run));
    }
}

#[test]
fn a_nodes_log_alone_keeps_its_seconds() {
    let log = file("node-logs/n0.log", "10:00:00.100 up\n10:00:00.350 down");
    let run = read_all(Form::Maelstrom, &[log]);
    assert_eq!((run.clock, run.end_us), (Clock::Real, 250_000));
}

#[test]
fn a_leader_is_known_by_the_fields_of_its_messages_too() {
    for (body, term) in [
        (
            r#""type":"X1","term":4,"entries":[],"leaderCommit":0"#,
            Some(4),
        ),
        (
            r#""type":"raft","rpc":{"entries":[{"term":1}],"leader_term":4,"prev_log_index":0}"#,
            Some(4),
        ),
        (
            r#""type":"X2","term":4,"entries":null,"leaderCommit":0,"success":true"#,
            None,
        ),
    ] {
        let log = format!(r#"{{"src":"n0","dest":"n1","body":{{{body}}}}}"#);
        let run = read_all(Form::Maelstrom, &[file("n0.log", log)]);
        assert_eq!(
            leaders(&run).first().map(|&(_, term, _)| term),
            term,
            "{body}"
        );
    }
}

#[test]
fn the_journal_shows_which_of_two_equal_messages_arrived() {
    let events = [(b"send", 0), (b"send", 1), (b"recv", 0)];
    // In Fressian: an event's number, its time in three bytes, its kind, and a message with an empty body.
    let journal = (0..).zip(events).flat_map(|(at, (kind, serial))| {
        [
            &b"\xef\xdcev\x04"[..],
            &[at, 0x68 + at, 0, 0, 0xde],
            kind,
            b"\xef\xddmsg\x04",
            &[serial],
            b"\xdcn0\xdcn1\xc0\xe4",
        ]
        .concat()
    });
    let run = read_all(
        Form::Maelstrom,
        &[file("0.fressian", journal.collect::<Vec<u8>>())],
    );
    let arrivals: Vec<_> = run
        .messages
        .iter()
        .map(|it| it.arrived_us.is_some())
        .collect();
    assert_eq!(arrivals, [true, false]);
}

#[test]
fn a_node_without_requests_has_its_lane() {
    let log = "jepsen.core: Running test of maelstrom:\n :nodes [\"n0\" \"n1\"]";
    let history = "{:process 0 :type :invoke :f :read :value [0 nil]}";
    let run = read_all(
        Form::Maelstrom,
        &[file("jepsen.log", log), file("history.edn", history)],
    );
    assert_eq!(run.nodes, ["n0", "n1"]);
}

#[test]
fn long_entries_hide_neither_the_term_nor_the_leader() {
    let run = read_all(Form::Maelstrom, &[file("0.fressian", ODD)]);
    let start = r#"{"leaderCommit":7,"term":3,"type":"X1","entries":[{"#;
    assert!(run.messages[0].text.starts_with(start));
    assert_eq!(leaders(&run), [("n0", 3, 0)]);
}

#[test]
fn the_journal_keeps_emojis_and_numbers_of_64_bits() {
    let run = read_all(Form::Maelstrom, &[file("0.fressian", ODD)]);
    assert_eq!(
        run.messages[1].text,
        r#"{"huge":"a big number","msg_id":18446744073709551615,"text":"é ✓ 🚣","type":"hello"}"#
    );
}
