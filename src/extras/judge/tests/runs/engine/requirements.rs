//! A pass must not claim more than the run has shown, and a requirement must fail a store that does not meet it.

use raftarium_judge::evidence::{Absences, Status, Topic};
use raftarium_judge::failure::Kind;
use raftarium_judge::run::FaultKind;
use raftarium_judge::{Allowed, Required, Run, Settings};
use serde_json::{Value as Json, json};

use super::{Services, assert_fails_with, reply, run, store};

fn requiring(failover: bool, durability: bool) -> Settings {
    Settings {
        required: Required {
            failover,
            durability,
        },
        time_us: 2_000_000,
        ..Settings::new(1)
    }
}

/// One replica keeps the store in its memory, and the others refuse every request.
fn one_server(server: usize) -> impl FnMut(usize, &Json) -> Vec<Json> {
    let mut store = Services::default();
    move |node, message| match message["body"]["type"].as_str() {
        Some("init") if node == server => {
            store = Services::default();
            Vec::new()
        }
        _ if message["body"]["key"].is_null() => Vec::new(),
        _ if node == server => vec![reply(message, store.serve("", &message["body"]))],
        _ => vec![reply(message, json!({ "type": "error", "code": 11 }))],
    }
}

fn statuses(run: &Run) -> Vec<(Topic, Status)> {
    let judged = run
        .findings
        .iter()
        .filter(|finding| finding.status != Status::Measured);
    judged
        .map(|finding| (finding.topic, finding.status))
        .collect()
}

#[test]
fn a_server_without_replication_passes_with_nothing_shown_but_its_answers() {
    let run = run(&Settings::new(1), one_server(0));
    assert_eq!(run.failure, None);
    let expected = [
        (Topic::Answers, Status::Shown),
        (Topic::Failover, Status::NotShown),
        (Topic::Restarts, Status::NotTested),
        (Topic::Rules, Status::NotTested),
    ];
    assert_eq!(statuses(&run), expected);
}

#[test]
fn a_replica_that_is_always_needed_is_in_doubt_until_any_run_serves_without_it() {
    let mut sum = Absences::default();
    for seed in 1..=4 {
        sum.add(&run(&Settings::new(seed), one_server(0)).absences);
    }
    assert!(sum.doubt().is_some_and(|why| why.contains("while n1 was")));
    sum.add(&run(&requiring(true, false), store()).absences);
    assert_eq!(sum.doubt(), None);

    let brief = Settings {
        interval_us: Some(200_000),
        allowed: Allowed::by_name(|name| name == "pause"),
        ..Settings::new(1)
    };
    assert_eq!(run(&brief, one_server(0)).absences.doubt(), None);
}

#[test]
fn failover_is_required_of_whichever_replica_serves() {
    for server in 0..3 {
        let run = run(&requiring(true, false), one_server(server));
        let failure = run.failure.expect("the others never serve");
        assert_fails_with(
            &failure,
            Kind::Failover,
            &format!("while n{} was", server + 1),
        );
        assert_eq!(run.findings, []);
    }
}

#[test]
fn durability_kills_replicas_that_save_nothing() {
    let failure = run(&requiring(false, true), one_server(0))
        .failure
        .expect("the data is lost");
    assert_fails_with(&failure, Kind::Linearizability, "had gone down at");
    assert!(
        failure.hints()[0].contains("has saved nothing in RAFTARIUM_FOLDER"),
        "{failure:?}"
    );
}

#[test]
fn a_leader_that_steps_back_through_a_log_gets_more_time() {
    let verdict = |step: u64| {
        let (mut server, mut previous) = (one_server(0), 1_000_000);
        let run = run(&requiring(true, false), |node, message| {
            let mut lines = server(node, message);
            if node == 1 && !message["body"]["key"].is_null() {
                previous -= step;
                let body =
                    json!({ "type": "append_entries", "term": 2, "prev_log_index": previous });
                lines.push(json!({ "dest": "n3", "body": body }));
            }
            lines
        });
        (run.failure.map(|failure| failure.kind), run.undecided)
    };
    assert_eq!(verdict(0), (Some(Kind::Failover), false));
    assert_eq!(verdict(1), (None, true));
}

#[test]
fn a_store_that_meets_all_requirements_has_them_shown() {
    let run = run(&requiring(true, true), store());
    assert_eq!(run.failure, None);
    assert_eq!(
        statuses(&run)[1..3],
        [
            (Topic::Failover, Status::Shown),
            (Topic::Restarts, Status::Shown)
        ]
    );
    let last = run.faults.last().expect("there are tests");
    assert_eq!((last.kind, last.nodes.len()), (FaultKind::Kill, 3));
}

#[test]
fn each_requirement_switches_the_services_off() {
    for settings in [requiring(true, false), requiring(false, true)] {
        let run = run(&settings, |_, _| {
            vec![json!({ "dest": "lin-kv", "body": {} })]
        });
        assert_fails_with(
            &run.failure.expect("it has no service"),
            Kind::Form,
            "lin-kv, which --require",
        );
    }
}

#[test]
fn a_strict_run_duplicates_messages_of_raft_but_no_forwarded_request() {
    let mut store = store();
    let mut serial = 0;
    let settings = Settings {
        time_us: 2_000_000,
        ..Settings::strict(1)
    };
    let run = run(&settings, |node, message| {
        let request = &message["body"];
        if request["key"].is_null()
            || !message["src"]
                .as_str()
                .is_some_and(|src| src.starts_with('c'))
        {
            return Vec::new();
        }
        serial += 1;
        let bodies = [
            json!({ "type": "append_entries", "term": 1, "serial": serial }),
            json!({ "type": "write", "key": 0, "value": serial }),
            json!({ "type": "forward", "term": 1, "request": request, "serial": serial }),
            json!({ "type": "msg", "bytes": serial }),
        ];
        let peer = format!("n{}", (node + 1) % 3 + 1);
        let to_peer = bodies.map(|body| json!({ "dest": peer, "body": body }));
        [store(node, message), to_peer.into()].concat()
    });
    let twice = run
        .messages
        .windows(2)
        .filter(|pair| pair[0].text == pair[1].text);
    let mut kinds: Vec<&str> = twice.map(|pair| &*pair[0].kind).collect();
    kinds.dedup();
    assert_eq!(kinds, ["append_entries"]);
}
