use super::RpcKind::{Append, AppendReply, Other, VoteReply, VoteRequest};
use super::*;
use crate::data::run::{FaultKind, Reign};

/// Returns a run of three replicas and a client. Each line is a message: `milliseconds from to type fields`.
pub(super) fn run(lines: &str) -> Run {
    let mut run = Run {
        nodes: ["n1", "n2", "n3"].map(String::from).into(),
        clients: vec!["c1".into()],
        ..Run::default()
    };
    for line in lines.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let words: Vec<&str> = line.splitn(5, ' ').collect();
        let lane = |name| (0..4).find(|&lane| run.name(lane) == name).unwrap();
        let sent_us = words[0].parse::<u64>().unwrap() * 1_000;
        let (from, to, fields) = (words[1], words[2], words.get(4).unwrap_or(&""));
        let text = if fields.contains("leader:") {
            format!("{{src: {from}, dst: {to}, {fields}}}")
        } else {
            format!("{{src: {from}, dest: {to}, body: {{{fields}}}}}")
        };
        let message = Message::new(lane(from), lane(to), sent_us, words[3], &text);
        run.messages.push(message.arriving(Some(sent_us + 1_000)));
    }
    run.messages.sort_by_key(|message| message.sent_us);
    run
}

/// Infers the states of a run, and returns each reign's replica (1 for n1), term, and beginning and end in
/// milliseconds.
fn reigns(mut run: Run) -> Vec<(usize, u64, u64, Option<u64>)> {
    read(&mut run);
    assert!(run.states.iter().all(|state| state.guessed));
    let reign = |Reign { state, until_us }| {
        let end_ms = until_us.map(|us| us / 1_000);
        (state.node + 1, state.term, state.at_us / 1_000, end_ms)
    };
    run.reigns().into_iter().map(reign).collect()
}

#[test]
fn messages_are_recognised_in_the_usual_spellings() {
    for (kind, fields, expected, accepted) in [
        ("request_vote", "", VoteRequest, None),
        ("RequestVoteRPC", "", VoteRequest, None),
        ("requestvotes", "", VoteRequest, None),
        ("rvrpc", "", VoteRequest, None),
        ("vote", r#","last":[1,2]"#, VoteRequest, None),
        ("vote", r#","candidate":"n1""#, VoteRequest, None),
        (
            "x",
            r#","candidateId":1,"lastLogIndex":0"#,
            VoteRequest,
            None,
        ),
        ("vote", "", VoteReply, None),
        ("vote_ok", "", VoteReply, Some(true)),
        ("vote_ok", r#","v":0"#, VoteReply, None),
        ("noVote", "", VoteReply, Some(false)),
        ("rvrpcR", r#","r":true"#, VoteReply, Some(true)),
        ("voted", r#","voted_for":"n3""#, VoteReply, Some(false)),
        (
            "request_vote",
            r#","VoteGranted":false"#,
            VoteReply,
            Some(false),
        ),
        ("request_vote_ok", r#","granted":0"#, VoteReply, Some(false)),
        ("append", r#","in_reply_to":0"#, Append, None),
        ("HEARTBEAT", "", Append, None),
        ("install-snapshot", "", Append, None),
        ("raft", r#","rpc":{"AppendEntries":{}}"#, Append, None),
        ("x", r#","entries":[],"leaderCommit":0"#, Append, None),
        ("append", r#","entries":null,"success":false"#, Append, None),
        (
            "append",
            r#","entries":null,"success":true"#,
            AppendReply,
            Some(true),
        ),
        ("append", r#","in_reply_to":7"#, AppendReply, None),
        ("append_no", "", AppendReply, Some(false)),
        ("appended", r#","ok":true"#, AppendReply, Some(true)),
        ("append_mismatch", "", Other, None),
        ("request_snapshot", "", Other, None),
        ("forward", r#","op":{"type":"append"}"#, Other, None),
    ] {
        let text = format!(r#"{{"src":"n1","dest":"n2","body":{{"term":4{fields}}}}}"#);
        let rpc = classify(kind, &text);
        let found = (rpc.kind, rpc.accepted, rpc.term);
        assert_eq!(found, (expected, accepted, Some(4)), "{kind} {fields}");
    }
}

#[test]
fn the_term_of_an_entry_or_a_pre_vote_is_not_the_senders() {
    for (kind, text, term) in [
        (
            "append",
            r#"{"entries":[{"term":1}],"rpc":{"term":3.0}}"#,
            Some(3),
        ),
        (
            "append",
            r#"{"prev":{"term":1},"entries":[{"term":2},…"#,
            None,
        ),
        ("pre_vote_request", r#"{"term":3}"#, None),
        ("request_vote", r#"{"term":3,"preVote":true}"#, None),
        ("request_vote", r#"{"term":3,"preVote":false}"#, Some(3)),
    ] {
        assert_eq!(classify(kind, text).term, term, "{text}");
    }
}

#[test]
fn a_reign_ends_with_a_higher_term_or_a_kill() {
    let mut run = run("10 n1 n2 request_vote term: 1
        20 n1 n2 append term: 1
        30 n2 n3 request_vote term: 2
        40 n2 n1 append term: 2
        50 n2 n1 append term: 2");
    run.fault(FaultKind::Kill, vec![1], 50_000..90_000, None);
    assert_eq!(reigns(run), [(1, 1, 20, Some(41)), (2, 2, 40, Some(50))]);
}

#[test]
fn messages_that_followers_send_too_make_no_leader() {
    let election = "10 n1 n2 request_vote term: 1\n";
    let gossip = "20 n1 n2 heartbeat term: 1\n21 n2 n1 heartbeat term: 1";
    assert_eq!(reigns(run(&format!("{election}{gossip}"))), []);
    assert_eq!(
        reigns(run(&format!("{election}20 n2 n1 append term: 1"))),
        []
    );
    let alone = "30 n3 n1 heartbeat term: 2\n40 n3 n1 heartbeat term: 3";
    assert_eq!(reigns(run(&format!("{gossip}\n{alone}"))), []);
    assert_eq!(reigns(run("20 n2 n1 append key: 1")), []);
}

#[test]
fn the_courses_leader_field_shows_leaders_without_terms_or_known_types() {
    let run = run("10 n1 n2 x leader: n1
        11 n2 n1 x leader: n1
        12 n2 n1 get leader: n2
        900 n2 n3 x leader: n2
        901 n3 n2 x leader: n2
        950 n1 c1 redirect leader: n2");
    assert_eq!(reigns(run), [(1, 0, 10, Some(950)), (2, 0, 900, None)]);
}

#[test]
fn a_candidate_that_names_itself_does_not_lead() {
    let run = run("10 n1 n2 request_vote leader: n1, term: 1
        11 n2 n1 vote leader: n1, term: 1
        12 n1 c1 redirect leader: n1
        13 n2 c1 redirect leader: n1");
    assert_eq!(reigns(run), []);
}

#[test]
fn a_reign_follows_the_leader_field_around_its_entries() {
    let run = run("10 n1 n2 request_vote leader: FFFF, term: 1
        20 n1 n2 update leader: n1, term: 1
        30 n1 n3 vote leader: FFFF
        40 n1 n2 append leader: n1, term: 1
        50 n1 n3 vote leader: FFFF");
    assert_eq!(reigns(run), [(1, 1, 20, Some(50))]);
}

#[test]
fn a_leader_that_names_itself_in_a_higher_term_still_leads() {
    let reply = "10 n1 n2 request_vote term: 1
        11 n2 n1 vote term: 1
        20 n1 n2 append term: 1, leader: n1
        30 n2 n1 request_vote term: 2
        40 n2 n1 append term: 2, leader: n2
        50 n1 n2 append term: 2, leader: n1";
    assert_eq!(reigns(run(reply))[1..], [(2, 2, 40, None)]);
    let broadcast = format!("{reply}\n50 n1 n3 append term: 2, leader: n1");
    assert_eq!(
        reigns(run(&broadcast))[1..],
        [(2, 2, 40, None), (1, 2, 50, None)]
    );
}
