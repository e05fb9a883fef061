//! Members that ask for votes and get no answer.

use raftarium_import::Form;
use raftarium_judge::run::Unanswered;

use super::read;

const PRE_VOTE: [&str; 3] = [
    "b2 became pre-candidate at term 1",
    "b2 received MsgPreVoteResp from b2 at term 1",
    "b2 [logterm: 1, index: 3] sent MsgPreVote request to a1 at term 1",
];

/// Imports these lines, a tenth of a second apart.
fn unanswered(form: Form, lines: &[&str]) -> Vec<Unanswered> {
    let timed = |(at, line)| format!("08:00:{:02}.{} {line}", at / 10, at % 10);
    let log: Vec<String> = lines.iter().enumerate().map(timed).collect();
    read(form, &log.join("\n")).unanswered
}

#[test]
fn a_members_own_vote_is_no_answer() {
    let expected = Unanswered {
        node: 1,
        elections: 9,
        from_us: 0,
        until_us: 2_400_000,
        unreachable: Vec::new(),
        is_ongoing: true,
    };
    assert_eq!(unanswered(Form::EtcdLog, &PRE_VOTE.repeat(9)), [expected]);
}

#[test]
fn an_answer_or_a_leader_ends_the_series() {
    for end in [
        "b2 received MsgPreVoteResp rejection from a1 at term 1",
        "b2 became follower at term 1",
        "b2 became candidate at term 1",
    ] {
        let found = unanswered(Form::EtcdLog, &[PRE_VOTE.repeat(4), vec![end]].concat());
        assert!(
            matches!(
                found[..],
                [Unanswered {
                    elections: 3,
                    is_ongoing: false,
                    ..
                }]
            ),
            "{end}: {found:?}"
        );
        let answered = [&PRE_VOTE[..], &[end]].concat().repeat(4);
        assert_eq!(unanswered(Form::EtcdLog, &answered), [], "{end}");
    }
}

#[test]
fn one_election_or_a_log_without_requests_shows_nothing() {
    assert_eq!(unanswered(Form::EtcdLog, &PRE_VOTE), []);
    assert_eq!(unanswered(Form::EtcdLog, &PRE_VOTE[..2].repeat(5)), []);
}

#[test]
fn hashicorp_names_only_the_requests_that_failed() {
    let election = [
        r#"[INFO] raft: entering candidate state: node="Node at one:8300 [Candidate]" term=2"#,
        r#"[ERROR] raft: failed to make requestVote RPC: target="{Voter b two:8300}" error="dial tcp 10.0.0.2:8300: refused""#,
    ];
    let found = unanswered(Form::HashicorpLog, &election.repeat(3));
    assert_eq!(found[0].elections, 3);
    assert_eq!(found[0].unreachable, ["two:8300"]);
    assert_eq!(unanswered(Form::HashicorpLog, &[election[0]; 3]), []);
}
