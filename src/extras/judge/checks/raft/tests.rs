//! Tests the steps that Raft forbids, each with its message, and unusual steps that it allows.

use crate::{Recorder, Run, Settings};

/// Returns the run for these steps. Step k occurs at k seconds. It consists of the number of a replica, then
/// `!` for a restart or the fields that the replica reports, with `'` for quotes. Before the first step, all
/// three replicas report an empty state.
fn run_of(steps: &[&str]) -> Run {
    let mut recorder = Recorder::new(Settings::new(1).names(), Vec::new());
    // A step `>` sends a message. Without any, the checker does not know what was sent.
    recorder.checker.sees_messages = steps.iter().any(|step| step.ends_with('>'));
    for node in 0..3 {
        recorder.line(
            node,
            0,
            r#"{"raft":{"term":0,"vote":null,"commit":0,"log":[]}}"#,
        );
    }
    for (second, step) in (1..).zip(steps) {
        let (node, at_us) = (usize::from(step.as_bytes()[0] - b'1'), second * 1_000_000);
        match step[2..].replace('\'', "\"").as_str() {
            "!" => recorder.restarted(node, at_us),
            ">" => recorder.checker.note_sent(node, at_us),
            fields => recorder.line(node, at_us, &format!(r#"{{"raft":{{{fields}}}}}"#)),
        }
    }
    recorder.finish(60_000_000)
}

#[track_caller]
fn breaks(steps: &[&str], sentence: &str) {
    let what = run_of(steps)
        .failure
        .map(|it| it.what.replace(".000 s", ""));
    assert_eq!(what.as_deref(), Some(sentence));
}

#[track_caller]
fn allowed(steps: &[&str]) {
    assert_eq!(run_of(steps).failure, None);
}

#[test]
fn each_property_of_figure_3_is_judged() {
    breaks(
        &[
            "1 'term':1,'role':'leader'",
            "2 'term':1,'role':'StateLeader'",
        ],
        "n2 became the leader of term 1 at 2, though n1 had become the leader of term 1 at 1",
    );
    breaks(
        &["1 'term':2,'role':'leader','log':[1,1]", "1 'log':[1,2]"],
        "n1 dropped entry 2 from term 1 at 2, though it led term 2",
    );
    breaks(
        &["1 'term':3,'log':[1,3]", "2 'term':3,'log':[2,3]"],
        "n2 stored entry 2 from term 3 after an entry from term 2 at 2, though n1 had stored entry 2 from term 3 after an entry from term 1 at 1",
    );
    breaks(
        &[
            "1 'term':1,'log':[{'term':1,'command':'x=1'}]",
            "2 'Term':1,'Log':[{'Term':1,'Op':'x=2'}]",
        ],
        "n2 stored entry 1 from term 1 (x=2) at 2, though n1 had stored entry 1 from term 1 (x=1) at 1",
    );
    breaks(
        &[
            "1 'term':1,'log':[1],'commit':1",
            "3 'term':2,'role':'leader'",
        ],
        "n3 led term 2 without entry 1 from term 1 at 2, though n1 had committed entry 1 at 1",
    );
    breaks(
        &[
            "3 'term':2,'role':'leader'",
            "1 'term':1,'log':[1],'commit':1",
        ],
        "n3 led term 2 without entry 1 from term 1 at 2, though n1 had committed entry 1 at 2",
    );
    breaks(
        &[
            "1 'term':1,'log':[1],'commit':1",
            "3 'term':2,'log':[2],'commit':1",
        ],
        "n3 committed entry 1 from term 2 at 2, though n1 had committed entry 1 from term 1 at 1",
    );
}

#[test]
fn terms_and_votes_keep_to_the_rules() {
    breaks(
        &["1 'term':2", "1 'term':1"],
        "n1 went to term 1 at 2, though it had been in term 2 at 1",
    );
    breaks(
        &["1 'term':1,'vote':'n1'", "1 'vote':''", "1 'vote':'n2'"],
        "n1 voted for n2 in term 1 at 3, though it had voted for itself in term 1 at 1",
    );
    breaks(
        &[
            "1 'term':2,'log':[2]",
            "2 'term':3,'role':'candidate','log':[1,1]",
            "1 'term':3,'vote':'n2'",
        ],
        "n1 voted for n2 in term 3 at 3, though n2 had asked with an older log (its last entry is from term 1, the voter's from term 2) at 2",
    );
    breaks(
        &["2 'term':1,'vote':'n1'", "1 'term':2,'role':'leader'"],
        "n1 became the leader of term 2 at 2, though only 1 of 3 replicas (n1) had voted for it",
    );
}

#[test]
fn logs_and_commits_keep_to_the_rules() {
    breaks(
        &["1 'term':2,'log':[2,1]"],
        "n1 stored entry 2 from term 1 at 1, though the entry before it is from term 2",
    );
    breaks(
        &["1 'term':1,'log':[2]"],
        "n1 stored entry 1 from term 2 at 1, though it was only in term 1",
    );
    breaks(
        &["1 'term':1,'log':[1,1]", "1 'from':2,'log':[]"],
        "n1 dropped entry 2 from term 1 at 2, though it was still in term 1, whose leader counts on that copy",
    );
    breaks(
        &["1 'term':2,'log':[1],'commit':1", "1 'log':[2]"],
        "n1 dropped entry 1 from term 1 at 2, though it had committed that entry",
    );
    breaks(
        &["1 'commit':1"],
        "n1 committed up to entry 1 at 1, though its log ended at index 0",
    );
    breaks(
        &["1 'term':1,'log':[1],'commit':1", "1 'commit':0"],
        "n1 lowered its commit index to 0 at 2, though it had committed up to entry 1 at 1",
    );
    breaks(
        &["1 'term':1,'log':[1],'commit':1"],
        "n1 committed entry 1 from term 1 at 1, though only 1 of 3 replicas (n1) had stored it",
    );
    breaks(
        &[
            "1 'term':4,'role':'leader','log':[2]",
            "2 'term':4,'log':[2]",
            "1 'commit':1",
        ],
        "n1 committed entry 1 from term 2 at 3, though it led term 4 and had committed no entry from that term",
    );
}

#[test]
fn state_that_a_replica_forgets_in_a_kill_is_named() {
    for (back, sentence) in [
        ("1 'term':0", "in term 0 at 3, though it had been in term 1"),
        (
            "1 'vote':null",
            "without a vote at 3, though it had voted for n2 in term 1",
        ),
        (
            "1 'log':null",
            "without entry 1 from term 1 at 3, though it had held that entry",
        ),
    ] {
        breaks(
            &["1 'term':1,'vote':'n2','log':[1]", "1 !", back],
            &format!("n1 came back from a crash {sentence} at 1"),
        );
    }
}

#[test]
fn steps_that_only_look_wrong_are_allowed() {
    // A vote is reported late, and the loser records the winner as its vote.
    allowed(&[
        "3 'term':1,'vote':'n3'",
        "1 'term':1,'role':'leader'",
        "2 'term':1,'vote':'n1'",
        "3 'vote':'n1'",
    ]);
    // An entry on a majority is overwritten (Figure 8).
    allowed(&[
        "1 'term':4,'log':[2]",
        "2 'term':4,'log':[2]",
        "2 'term':5,'log':[3]",
    ]);
    let committed = [
        "2 'term':2,'log':[2,2]",
        "1 'term':2,'log':[2,2],'commit':2",
    ];
    for then in [
        &["1 !", "1 'commit':0,'from':0,'log':[0,2,2]"][..],
        &[
            "1 'snapshot':2,'log':[]",
            "3 'term':2,'snapshot':2,'log':[2],'commit':2",
        ],
        &["3 'term':2,'snapshot':9000000000000,'log':[],'commit':9000000000000"],
    ] {
        allowed(&[&committed, then].concat());
    }
    // A leader of an older term need not have what a later one has committed.
    allowed(
        &[
            &["2 'term':1,'vote':'n3'"][..],
            &committed,
            &["3 'term':1,'role':'leader'"],
        ]
        .concat(),
    );
}

#[test]
fn only_the_new_part_of_a_complete_log_is_kept() {
    let run = run_of(&["1 'term':2,'log':[1,1]", "1 'log':[1,1]", "1 'log':[1,2,2]"]);
    let logs = run.states[3..]
        .iter()
        .map(|it| it.log.as_ref().map(|it| (it.from, it.entries.len())));
    assert_eq!(logs.collect::<Vec<_>>(), [Some((1, 2)), Some((2, 2))]);
}

#[test]
fn a_bad_field_is_named_and_other_lines_stay_text() {
    for field in ["term", "role", "vote", "commit", "log"] {
        let failure = run_of(&[&format!("1 '{field}':-1")])
            .failure
            .expect("it is none");
        assert!(
            failure.what.contains(&format!("but \"{field}\" must be")),
            "{failure:?}"
        );
    }
    let mut recorder = Recorder::new(vec!["n1".into()], Vec::new());
    recorder.line(0, 1, r#"12:00:01 {"raft": {"term": 3}}"#);
    recorder.line(0, 2, r#"got {"body":{"raft":{"term":1}}}"#);
    let run = recorder.finish(3);
    assert_eq!(
        (run.states.len(), run.lines.len(), run.failure),
        (1, 1, None)
    );
}

#[test]
fn a_vote_stays_until_its_term_ends() {
    breaks(
        &["1 'term':7,'vote':'n3'", "1 'term':7,'vote':null"],
        "n1 cleared its vote in term 7 at 2, though it had voted for n3 in that term at 1",
    );
    allowed(&["1 'term':7,'vote':'n3'", "1 'vote':null", "1 'term':8"]);
    allowed(&["1 'term':7,'vote':'n3'", "1 'term':8,'vote':null"]);
}

#[test]
fn a_leaders_indices_are_checked_against_the_logs() {
    let elected = [
        "2 'term':2,'vote':'n1','log':[1]",
        "1 'term':2,'role':'leader','log':[1,2]",
    ];
    let then = |step| [elected[0], elected[1], step];
    breaks(
        &then("1 'match':{'n2':2,'n3':0}"),
        "n1 had matchIndex 2 for n2 at 3, though n2 had never stored entry 2 from term 2",
    );
    breaks(
        &then("1 'Match':[2,0,3]"),
        "n1 had matchIndex 3 for n3 at 3, though its own log ended at index 2",
    );
    breaks(
        &then("1 'next':{'n2':4}"),
        "n1 had nextIndex 4 for n2 at 3, though its own log ended at index 2",
    );
    allowed(&then(
        "1 'next':{'n2':3,'n3':3},'match':{'n1':2,'n2':1,'n3':0}",
    ));
    allowed(&then("1 'next':'soon','match':{'n9':5,'n2':-1}"));
    allowed(&then("2 'match':{'n3':9}"));
}

/// n1 leads term 1, and has committed two of the three entries that n2 has too.
const BEFORE_SNAPSHOT: [&str; 3] = [
    "2 'term':1,'vote':'n1','log':[1,1,1]",
    "1 'term':1,'vote':'n1','role':'leader','log':[1,1,1]",
    "1 'commit':2",
];

#[test]
fn each_rule_for_snapshots_is_judged() {
    let compacts = "1 'snapshot':2,'log':[1]";
    for (steps, title) in [
        (
            &["1 'snapshot':3,'log':[]"][..],
            "n1 put an uncommitted entry into a snapshot",
        ),
        (
            &["3 'term':1,'snapshot':2,'log':[]"],
            "n3 left its commit index behind its snapshot",
        ),
        (
            &[compacts, "1 'snapshot':1,'log':[1,1]"],
            "n1 went back to an older snapshot",
        ),
        (
            &["1 'snapshot':2,'snapshot_term':2,'log':[1]"],
            "n1 has a snapshot with the wrong term",
        ),
        (
            &["2 'snapshot':2,'commit':2,'log':[]"],
            "n2 dropped entries that follow its snapshot",
        ),
        (&[compacts, "1 !", "1 'log':[]"], "n1 forgot its snapshot"),
        (
            &[
                "1 'commit':3,'snapshot':3,'log':[]",
                "3 'term':2,'role':'candidate'",
                "1 'term':2,'role':'follower','vote':'n3'",
            ],
            "n1 voted for an older log",
        ),
        // The entry is committed and compacted in one step.
        (
            &["1 'log':[1,1,1,1]", "1 'commit':4,'snapshot':4,'log':[]"],
            "n1 committed too early",
        ),
    ] {
        let failure = run_of(&[&BEFORE_SNAPSHOT, steps].concat()).failure;
        assert_eq!(failure.map(|failure| failure.title).as_deref(), Some(title));
    }
}

#[test]
fn a_snapshot_may_be_reported_in_parts_and_need_not_be_saved_before_the_log_is_cut() {
    let compacts = "1 'snapshot':2,'snapshot_term':1,'log':[1]";
    for steps in [
        &["3 'term':1,'snapshot':2,'log':[]", "3 'commit':2"][..],
        &[compacts, "1 !", "1 'commit':0,'snapshot':2,'log':[1]"],
        &[compacts, "1 !", "1 'log':[1,1,1]"],
        &[
            "1 'snapshot':2,'from':2,'log':[1,1]",
            "1 'from':4,'log':[1]",
        ],
    ] {
        allowed(&[&BEFORE_SNAPSHOT, steps].concat());
    }
}

#[test]
fn in_a_stage_votes_and_leaders_need_messages() {
    let title = |report: &str, is_heard: bool| {
        let mut recorder = Recorder::new(Settings::new(1).names(), Vec::new());
        (recorder.checker.stage, recorder.checker.sees_messages) =
            (Some(crate::stages::Stage::Elections), true);
        if is_heard {
            recorder.checker.note_heard(0, 1, 5);
        }
        recorder.line(0, 9, &format!(r#"{{"raft":{{"term":1,{report}}}}}"#));
        recorder
            .finish(1_000_000)
            .failure
            .map(|failure| failure.title)
    };
    for (report, expected) in [
        (r#""vote":"n2""#, "n1 voted without being asked"),
        (r#""role":"leader""#, "n1 leads without a majority"),
    ] {
        assert_eq!(title(report, false).as_deref(), Some(expected));
        assert_eq!(title(report, true), None);
    }
}

#[test]
fn an_unsent_vote_may_be_replaced_in_the_first_report_after_a_kill() {
    let (first, second) = ("1 'term':1,'vote':'n2'", "1 'term':1,'vote':'n3'");
    allowed(&["1 >", first, "1 !", second]);
    breaks(
        &[first, "1 >", "1 !", second],
        "n1 voted for n3 in term 1 at 4, though it had voted for n2 in term 1 at 1",
    );
}

#[test]
fn an_unsent_commit_still_justifies_its_snapshot_after_a_kill() {
    for survivor in ["1 'commit':0,'log':[1]", "1 'term':2"] {
        allowed(&[
            "2 'term':1,'vote':'n1','log':[1]",
            "1 'term':1,'role':'leader','log':[1]",
            "1 >",
            "1 'commit':1,'snapshot':1,'log':[]",
            "1 !",
            survivor,
        ]);
    }
}
