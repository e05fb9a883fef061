//! The example's commands, its errors, and its answers while nodes are killed.

use std::env::consts::EXE_SUFFIX;
use std::io::{ErrorKind, Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::process::Command;
use std::sync::{Arc, Mutex, Weak};
use std::time::Duration;
use std::{fs, thread};

use raftarium_raft::rng::Pcg32;
use serde_json::{Value, json};

use super::cluster::{Cluster, exchange, wait_for};
use crate::program::raftarium_in;

const KEYS: u64 = 8;

#[track_caller]
fn expect(cluster: &Cluster, place: usize, request: &str, body: &[u8], status: u16) -> String {
    let response = cluster.send(place, request, body).expect("it answers");
    assert_eq!(response.status, status, "{request}: {}", response.body);
    response.body
}

/// Opens a connection to the first node, and sends exactly this text.
fn begin(cluster: &Cluster, text: &str) -> TcpStream {
    let mut stream = TcpStream::connect(cluster.addresses[0]).unwrap();
    let timeout = Some(Duration::from_mins(1));
    stream.set_read_timeout(timeout).unwrap();
    stream.set_write_timeout(timeout).unwrap();
    stream.write_all(text.as_bytes()).unwrap();
    stream
}

/// Waits until the node closes the connection, and checks the response, if one is expected.
#[track_caller]
fn expect_end(mut stream: TcpStream, status: Option<&str>) {
    let mut response = String::new();
    stream
        .read_to_string(&mut response)
        .expect("the node closes it");
    assert_eq!(response.split(' ').nth(1), status, "{response}");
    assert_eq!(
        response.contains("\r\ncache-control: no-store\r\n"),
        status.is_some(),
        "{response}"
    );
}

/// Sends a signal that ends a process. Windows has no signals, and kills the process.
fn signal(name: &str, process: &str) {
    let status = if cfg!(windows) {
        Command::new("taskkill")
            .args(["/F", "/PID", process])
            .status()
    } else {
        Command::new("sh")
            .args(["-c", &format!("kill -{name} {process}")])
            .status()
    };
    assert!(status.expect("the command starts").success());
}

#[test]
#[ignore = "depends on real time"]
fn one_command_starts_a_store_that_survives_its_leader_and_a_restart() {
    let cluster = Cluster::new(18_400);
    let all = cluster.start_all();
    let curl = format!(
        "curl{EXE_SUFFIX} -X PUT -d hello http://{}/kv/greeting",
        cluster.addresses[0]
    );
    assert!(all.printed.contains(&curl), "{}", all.printed);
    let leader = cluster.leader();
    for place in 0..3 {
        let value = format!("grüße\n{place}");
        expect(&cluster, place, "PUT /kv/a/%C3%A9", value.as_bytes(), 200);
        assert_eq!(
            expect(&cluster, (place + 1) % 3, "GET /kv/a%2F%c3%a9", b"", 200),
            value
        );
        expect(&cluster, (place + 2) % 3, "DELETE /kv/a/%C3%A9", b"", 200);
        expect(&cluster, place, "GET /kv/a/%C3%A9", b"", 404);
    }

    let line = all.printed.lines().nth(leader).expect("each node has one");
    signal(
        "KILL",
        line.split([' ', ',']).nth(3).expect("it has the process"),
    );
    wait_for("the kill", || {
        cluster.status(leader).is_null().then_some(())
    });
    let successor = cluster.leader();
    // These values fill several snapshots, so the old leader later needs one in several datagrams.
    let value = "v".repeat(4_096);
    for key in 0..300 {
        expect(
            &cluster,
            successor,
            &format!("PUT /kv/{key}"),
            value.as_bytes(),
            200,
        );
    }

    // Only the parent gets this signal, whereas Ctrl-C also reaches the nodes.
    signal("TERM", &all.child.id().to_string());
    for address in &cluster.addresses[..3] {
        wait_for("the end", || TcpStream::connect(address).err());
    }
    let _all = cluster.start_all();
    let is_complete = || cluster.status(leader)["store_bytes"] == 300 * 4_096 + 790;
    wait_for("the old leader to catch up", || is_complete().then_some(()));
    assert_eq!(expect(&cluster, leader, "GET /kv/299", b"", 200), value);
}

#[test]
#[ignore = "depends on real time"]
fn bad_requests_and_bad_options_get_their_cause() {
    let cluster = Cluster::new(18_500);
    let node = cluster.start(0, &["--new"]);
    let long_key = format!("GET /kv/{}", "k".repeat(257));
    for (request, body, status, cause) in [
        ("GET /kv/", &b""[..], 404, "no such path"),
        ("POST /kv/x", b"1", 405, "use PUT, GET or DELETE"),
        ("PUT /kv/x?value=1", b"", 400, "no parameters"),
        ("PUT /kv/%FF", b"1", 400, "UTF-8"),
        ("PUT /kv/x", b"\xFF", 400, "UTF-8"),
        ("PUT /kv/x", &[b'v'; 4_097], 413, "at most 4096 bytes"),
        (&long_key, b"", 414, "at most 256 bytes"),
        ("PUT /kv/x", b"1", 503, "majority"),
    ] {
        let body = expect(&cluster, 0, request, body, status);
        assert!(body.contains(cause), "{request}: {body}");
    }
    cluster.refuses(&["--new"], "cannot listen on");
    cluster.refuses(&["--id", "4"], "--id must be from 1 to 3");
    drop(node);
    cluster.refuses(
        &["--cluster", "new"],
        r#"cluster: "http_store" in the record, but "new" now"#,
    );
}

#[test]
#[ignore = "depends on real time"]
fn a_node_without_its_data_starts_only_with_a_new_cluster_or_on_request() {
    let cluster = Cluster::new(18_900);
    // A first start that fails halfway can be repeated.
    let taken = TcpListener::bind(cluster.addresses[1]).unwrap();
    cluster.refuses(&[], "cannot listen on");
    drop(taken);
    let wait_for_the_end = || {
        for address in &cluster.addresses {
            wait_for("the end", || TcpStream::connect(address).err());
        }
    };
    wait_for_the_end();
    let all = cluster.start_all();
    expect(&cluster, cluster.leader(), "PUT /kv/x", b"kept", 200);
    drop(all);
    wait_for_the_end();

    let lost = cluster.folder.join("node-2");
    fs::rename(&lost, cluster.folder.join("elsewhere")).unwrap();
    for options in [&["--id", "2"][..], &[]] {
        cluster.refuses(options, "node 2 has no data");
        assert!(!lost.exists());
    }
    drop(cluster.start(1, &["--new"]));
    cluster.refuses(&["--id", "2", "--new"], "leave out --new");
}

#[test]
#[ignore = "depends on real time"]
fn a_precondition_or_a_broken_body_changes_nothing_and_no_response_is_cached() {
    let cluster = Cluster::new(18_700);
    let _all = cluster.start_all();
    expect(&cluster, cluster.leader(), "PUT /kv/x", b"kept", 200);
    let send = |request: &str, rest: &str| {
        begin(
            &cluster,
            &format!("{request} HTTP/1.1\r\nConnection: close\r\n{rest}"),
        )
    };
    for request in ["PUT /kv/x", "DELETE /kv/x", "GET /kv/x"] {
        for rest in [
            "If-None-Match: *\r\n\r\n",
            "if-match: \"1\"\r\n\r\n",
            "If-Unmodified-Since: Sat, 29 Oct 1994 19:43:31 GMT\r\n\r\n",
            "Content-Range: bytes 0-0/4\r\nContent-Length: 1\r\n\r\nw",
            "Transfer-Encoding: chunked\r\n\r\n1\r\na\r\nzz\r\n",
        ] {
            expect_end(send(request, rest), Some("400"));
        }
        let cut_short = send(request, "Content-Length: 9\r\n\r\nabc");
        cut_short.shutdown(Shutdown::Write).unwrap();
        expect_end(cut_short, Some("400"));
    }
    let cached = "If-None-Match: \"1\"\r\nConnection: close\r\n\r\n";
    expect_end(send("GET /kv/x", cached), Some("200"));
    for (request, status) in [
        ("GET /kv/x", "200"),
        ("GET /status", "200"),
        ("GET /kv/y", "404"),
        ("GET /", "404"),
        ("POST /kv/x", "405"),
    ] {
        expect_end(send(request, "\r\n"), Some(status));
    }
    assert_eq!(expect(&cluster, 0, "GET /kv/x", b"", 200), "kept");
}

#[test]
#[ignore = "depends on real time"]
fn a_connection_is_closed_wherever_it_stalls() {
    let cluster = Cluster::new(18_800);
    let _node = cluster.start(0, &["--new"]);
    let stalled = [
        ("", None),
        ("PUT /kv/x HTTP/1.1\r\nContent-", None),
        (
            "PUT /kv/x HTTP/1.1\r\nContent-Length: 9\r\n\r\nabc",
            Some("408"),
        ),
        (
            "GET /status HTTP/1.1\r\nContent-Length: 9\r\n\r\nabc",
            Some("200"),
        ),
        ("GET /status HTTP/1.1\r\n\r\n", Some("200")),
    ]
    .map(|(text, status)| (begin(&cluster, text), status));

    // This client never reads. Each response quotes the long header, so the buffers are soon full.
    let request = format!(
        "GET /status HTTP/1.1\r\nIf-{}: 1\r\n\r\n",
        "x".repeat(8_000)
    );
    let mut deaf = begin(&cluster, "");
    let error = (0..20_000).find_map(|_| deaf.write_all(request.as_bytes()).err());
    let kind = error.expect("the buffers are limited").kind();
    assert!(
        matches!(kind, ErrorKind::ConnectionReset | ErrorKind::BrokenPipe),
        "{kind}"
    );

    for (stream, status) in stalled {
        expect_end(stream, status);
    }
}

#[test]
#[ignore = "depends on real time"]
fn concurrent_clients_see_a_linearizable_store_while_nodes_are_killed() {
    let cluster = &Cluster::new(18_600);
    let history = &Mutex::new(Vec::new());
    let answers = || {
        let history = history.lock().unwrap();
        history
            .iter()
            .filter(|event: &&Value| event["type"] == "ok")
            .count()
    };
    let serve = || {
        let goal = answers() + 200;
        wait_for("200 answers", || (answers() >= goal).then_some(()));
    };
    let mut nodes = [0, 1, 2].map(|place| Some(cluster.start(place, &["--new"])));
    thread::scope(|scope| {
        // The clients stop when this is dropped, also by a failed assertion.
        let running = Arc::new(());
        for client in 0..6 {
            let running = Arc::downgrade(&running);
            scope.spawn(move || run_client(cluster, client, history, &running));
        }
        // The victims are counted from the leader: the leader, a follower, a majority, and all nodes.
        for victims in [&[0][..], &[1], &[0, 2], &[0], &[0, 1, 2]] {
            serve();
            let leader = cluster.leader();
            let victims = victims.iter().map(|victim| (leader + victim) % 3);
            victims.clone().for_each(|place| nodes[place] = None);
            if victims.len() == 1 {
                serve();
            }
            victims.for_each(|place| nodes[place] = Some(cluster.start(place, &[])));
        }
        serve();
    });

    let check = |history: &[Value]| {
        fs::write(
            cluster.folder.join("history.json"),
            json!(history).to_string(),
        )
        .unwrap();
        raftarium_in(&cluster.folder, &["linearizable", "history.json"])
    };
    let mut history = history.lock().unwrap();
    let output = check(&history);
    assert_eq!(output.status.code(), Some(0), "{output:?}");
    // The history has enough evidence to expose a stale read.
    let is_read = |it: &&mut Value| it["f"] == "read" && it["key"] == 0 && it["value"].is_string();
    let mut reads = history.iter_mut().filter(is_read);
    let first = reads.next().expect("a read found a value")["value"].clone();
    reads.next_back().expect("another did too")["value"] = first;
    assert_eq!(check(&history).status.code(), Some(1));
}

/// Sends random requests to random nodes, and records them.
fn run_client(cluster: &Cluster, client: u64, history: &Mutex<Vec<Value>>, running: &Weak<()>) {
    let mut rng = Pcg32::new(62, client);
    let mut process = client;
    for number in (0..20_000).take_while(|_| running.strong_count() > 0) {
        thread::sleep(Duration::from_millis(3));
        let Ok(stream) = TcpStream::connect(cluster.addresses[rng.next_u32() as usize % 3]) else {
            continue;
        };
        let key = u64::from(rng.next_u32()) % KEYS;
        let (method, f, mut value) = match rng.next_u32() % 10 {
            0 => ("DELETE", "delete", None),
            1..5 => ("PUT", "write", Some(format!("{client}-{number}"))),
            _ => ("GET", "read", None),
        };
        let record = |kind: &str, value: Option<&str>| {
            let event =
                json!({ "process": process, "type": kind, "f": f, "key": key, "value": value });
            history.lock().unwrap().push(event);
        };
        record("invoke", value.as_deref());
        let body = value.as_deref().unwrap_or_default().as_bytes();
        let response = exchange(stream, &format!("{method} /kv/{key}"), body);
        if let Some(response) = response.filter(|response| response.status != 503) {
            match (method, response.status) {
                ("GET", 200) => value = Some(response.body),
                (_, 200) | ("GET" | "DELETE", 404) => {}
                _ => panic!("{method}: {response:?}"),
            }
            record("ok", value.as_deref());
        } else {
            // The request stays open for ever, so the client goes on as another process.
            record("info", value.as_deref());
            process += 100;
        }
    }
}
