//! Tests store folders as users have them: crashed, interrupted, copied, or from another workload.

use raftarium_import::{self as import, File, Form};
use raftarium_judge::Run;
use raftarium_judge::run::{FaultKind, Lost};

use super::maelstrom::store;
use super::{failure, file, leaders, lost, read_all};

/// Returns the log of n0, given the sender, the receiver and the fields of each message.
fn log(messages: &[(&str, &str, &str)]) -> File {
    let lines = messages
        .iter()
        .map(|(from, to, body)| format!(r#"{{"src":"{from}","dest":"{to}","body":{{{body}}}}}"#));
    file("n0.log", lines.collect::<Vec<_>>().join("\n"))
}

fn run(files: &[File]) -> Run {
    read_all(Form::Maelstrom, files)
}

#[test]
fn a_worker_has_one_lane_and_all_lanes_are_named_one_way() {
    let echo = r#""type":"echo","msg_id":1"#;
    let first = "0 :invoke :echo 1\n0 :info :echo 1\n";
    // After an unknown outcome, the one worker opens a new client.
    let fresh = run(&[
        file("history.txt", format!("{first}1 :invoke :echo 2")),
        log(&[("c2", "n0", echo), ("c3", "n0", echo)]),
    ]);
    assert_eq!(
        (fresh.clients.join(" "), fresh.messages.len()),
        ("p0".into(), 2)
    );
    // The log of the second worker's node is missing.
    let half = run(&[
        file("history.txt", format!("1 :invoke :add 2\n{first}")),
        log(&[("c2", "n0", echo)]),
    ]);
    assert_eq!(half.clients, ["p0", "p1"]);
    assert_eq!(half.name(half.messages[0].from), "p0");
}

#[test]
fn a_service_is_no_replica() {
    assert_eq!(
        run(&[log(&[("n0", "seq-kv", r#""type":"read""#)])]).nodes,
        ["n0"]
    );
}

#[test]
fn neither_an_answer_nor_a_pre_vote_changes_who_leads() {
    let run = run(&[log(&[
        ("n0", "n1", r#""type":"append_entries","term":1"#),
        (
            "n1",
            "n0",
            r#""type":"append_entries","term":1,"success":true"#,
        ),
        ("n0", "n2", r#""type":"pre_vote_res","term":2"#),
    ])]);
    assert_eq!((leaders(&run).len(), run.reigns()[0].until_us), (1, None));
}

#[test]
fn a_node_that_crashed_is_down_and_its_error_is_the_reason() {
    let chatter = "a line of no interest\n".repeat(30);
    let log = format!(
        "jepsen.core: Test crashed!\nNode n2 crashed with exit status 2. Before crashing, it wrote to STDOUT:\n\
         {chatter}And to STDERR:\n{chatter}panic: no entry 7\n\terrors.go:4\nFull STDERR logs are"
    );
    let mut files = store(&["history"]);
    files.push(file("lin-kv/2026/jepsen.log", log));
    let run = run(&files);
    assert!(failure(&run).ends_with("status 2. It wrote: panic: no entry 7 errors.go:4"));
    assert_eq!(
        (run.faults[0].kind, run.name(run.faults[0].nodes[0])),
        (FaultKind::Kill, "n2")
    );
}

#[test]
fn a_torn_journal_shows_the_losses_before_the_tear() {
    let stripe = |kind: &[u8], serials: &[u8]| -> Vec<u8> {
        let events = serials.iter().flat_map(|&it| {
            [
                &b"\xef\xdcev\x04"[..],
                &[it, 0x68 + it, 0, 0, 0xde],
                kind,
                b"\xef\xddmsg\x04",
                &[it],
                b"\xdcn0\xdcn1\xc0\xe4",
            ]
            .concat()
        });
        events.collect()
    };
    let mut arrivals = stripe(b"recv", &[0, 2, 3]);
    arrivals.pop();
    let run = run(&[
        file("0.fressian", stripe(b"send", &[0, 1, 2, 3, 4])),
        file("1.fressian", arrivals),
    ]);
    assert_eq!(lost(&run), [("n0", "n1", Lost::Unknown)]);
}

#[test]
fn a_cut_explains_a_loss_just_before_it() {
    let mut lines: Vec<&str> = include_str!("files/store/history.edn").lines().collect();
    // The nemesis reports the cut only after the last loss.
    let cut = lines.remove(3).replace("301000000", "800000000");
    lines.insert(7, &cut);
    let mut files = store(&["history"]);
    files.push(file("lin-kv/2026/history.edn", lines.join("\n")));
    let run = run(&files);
    assert_eq!(run.faults[0].from_us, 800_000);
    assert_eq!(
        lost(&run),
        [("n0", "n1", Lost::Cut), ("n1", "n0", Lost::Cut)]
    );
}

#[test]
fn a_number_that_go_left_at_zero_is_no_number() {
    let beat = (
        "n0",
        "n1",
        r#""type":"append_entries","term":1,"msg_id":0,"in_reply_to":0"#,
    );
    let run = run(&[log(&[beat, beat])]);
    assert_eq!((leaders(&run).len(), run.messages.len()), (1, 2));
}

#[test]
fn the_journals_of_two_runs_are_not_mixed() {
    let names = [
        "txn/2025/net-journal/0.fressian",
        "echo/2026/net-journal/0.fressian",
    ];
    assert_eq!(import::wanted(&names), [false, true]);
}

#[test]
fn a_link_that_became_a_file_says_what_to_give() {
    let error = import::read(&[file("store/latest", "lin-kv/2026")]).expect_err("it is no run");
    assert!(error.to_string().ends_with("give the folder that holds it"));
}

#[test]
fn a_leader_that_says_it_steps_down_leads_no_longer_unless_it_keeps_sending() {
    let sent = |body: &str| format!(r#"{{"src":"n0","dest":"n1","body":{{{body}}}}}"#);
    let beat = sent(r#""type":"append_entries","term":1"#);
    let vote = sent(r#""type":"request_vote","term":2"#);
    let lines = [&beat, "stepping down", &beat, "stepping down", &vote];
    let lines: String = (0..)
        .zip(lines)
        .flat_map(|(at, it)| [format!("10:00:00.{at}01 {it}"), "\n".into()])
        .collect();
    let run = run(&[file("n0.log", lines)]);
    let ends: Vec<_> = run.reigns().iter().map(|reign| reign.until_us).collect();
    assert_eq!(ends, [Some(320_000)]);
}

#[test]
fn a_leader_that_hears_of_a_higher_term_leads_no_longer_unless_it_keeps_sending() {
    let beat = ("n0", "n1", r#""type":"append_entries","term":1"#);
    let refusal = ("n1", "n0", r#""type":"append_entries_res","term":2"#);
    let run = run(&[log(&[beat, refusal, beat, refusal])]);
    let ends: Vec<_> = run.reigns().iter().map(|reign| reign.until_us).collect();
    assert_eq!(ends, [run.messages[3].arrived_us]);
}

/// Imports the history with a `messages.svg` that ends before the arrow with these words.
fn with_picture_up_to(words: &str) -> Run {
    let picture = include_str!("files/store/messages.svg");
    let kept: Vec<&str> = picture
        .lines()
        .take_while(|it| !it.contains(words))
        .collect();
    run(&[
        file("history.edn", include_str!("files/store/history.edn")),
        file(
            "messages.svg",
            kept.join("\n") + "<text>9 events not shown</text>",
        ),
    ])
}

#[test]
fn no_leader_is_shown_after_the_picture_ends() {
    let run = with_picture_up_to(":term 2");
    let ends: Vec<_> = run.reigns().iter().map(|reign| reign.until_us).collect();
    assert_eq!(ends, [run.messages.last().map(|it| it.sent_us)]);
}

#[test]
fn a_client_asks_the_same_node_after_the_picture_ends() {
    let run = with_picture_up_to(":term 2");
    let last = run.operations.last().and_then(|it| it.node);
    assert_eq!(last.map(|it| run.name(it)), Some("n0"));
}

#[test]
fn the_picture_shows_the_leader_from_fields_inside_a_payload() {
    let picture = include_str!("files/store/messages.svg").replace(
        r#"{:type "append_entries", :term 2,"#,
        r#"{:type "raft", :rpc {"note" "a, \"term\" 5", "leaderCommit" 0, "term" 2},"#,
    );
    let run = run(&[file("messages.svg", picture)]);
    assert_eq!(
        leaders(&run).last().map(|&(name, term, _)| (name, term)),
        Some(("n1", 2))
    );
}

#[test]
fn what_is_sent_into_a_cut_at_the_very_end_is_lost() {
    let lines = include_str!("files/store/history.edn").lines().take(4);
    let mut files = store(&["history"]);
    files.push(file(
        "lin-kv/2026/history.edn",
        lines.collect::<Vec<_>>().join("\n"),
    ));
    assert_eq!(
        lost(&run(&files)),
        [("n0", "n1", Lost::Cut), ("n1", "n0", Lost::Cut)]
    );
}

#[test]
fn a_pause_explains_a_loss_and_a_node_that_does_not_run_has_none() {
    let history = include_str!("files/store/history.edn").replace(
        ":start-partition, :value [:isolated",
        r#":pause, :value {"n1" :paused, "n2" :not-running}, :other [:isolated"#,
    );
    let mut files = store(&["history"]);
    files.push(file("lin-kv/2026/history.edn", history));
    let run = run(&files);
    assert_eq!(run.faults.len(), 1);
    assert_eq!(
        lost(&run),
        [("n0", "n1", Lost::Down), ("n1", "n0", Lost::Unknown)]
    );
}

#[test]
fn a_term_has_several_names() {
    for name in ["term", "currentTerm", "curr_term", "CurTerm"] {
        let body = format!(r#""type":"append_entries","{name}":4"#);
        let run = run(&[log(&[("n0", "n1", &body)])]);
        assert_eq!(run.reigns()[0].state.term, 4);
    }
}

#[test]
fn only_a_key_value_store_is_asked_for_its_leaders() {
    let asks = |operation: &str| {
        let history = file("history.txt", format!("0 :invoke {operation}\n"));
        let run = run(&[history, log(&[("n0", "n1", r#""type":"gossip""#)])]);
        run.notes
            .iter()
            .any(|it| it.contains("No leader was recognised"))
    };
    assert_eq!((asks(":write [0 1]"), asks(":broadcast 1")), (true, false));
}

#[test]
fn the_options_of_a_nemesis_are_no_replicas() {
    let history = |start: &str| {
        let lines = [
            "{:process 0, :type :invoke, :f :write, :value 1, :time 1000000}".to_owned(),
            format!("{{:process :nemesis, :type :info, :f :start, :value {start}, :time 2000000}}"),
            "{:process 0, :type :ok, :f :write, :value 1, :time 9000000}".to_owned(),
        ];
        raftarium_import::read(&[file("history.edn", lines.join("\n"))]).expect("it is a history")
    };
    for options in [
        "{:delay 500, :spread 50}",
        r#"{"latency" 5, "affected" ["n1"]}"#,
    ] {
        assert_eq!(history(options).nodes, [""; 0]);
    }
    let paused = history(r#"{"n2" [:paused "etcd"]}"#);
    assert_eq!(super::porcupine::faults(&paused), ["Pause n2 2-9"]);
}
