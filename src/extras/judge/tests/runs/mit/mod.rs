//! Tests the `Watch` by feeding it scripted output of three replicas.

mod culprits;
mod interleavings;
mod renamed;
mod services;
mod warnings;

use raftarium_judge::failure::{Cause, Kind};
use raftarium_judge::mit::{Lab, Watch};
use raftarium_judge::run::{Failure, FaultKind, Line, Lost, Message};
use raftarium_judge::{Order, Run, Said, Settings};
use serde_json::{Value as Json, json};

/// Commands that write 1001 and 1002 to key 0.
const X: i64 = 10_010_000;
const Y: i64 = 10_020_000;

struct Scene {
    watch: Watch,
    run: Run,
    now_us: u64,
    /// The fields of a reply that says yes and of one that says no, unless they are those of Figure 2.
    form: Option<[Json; 2]>,
}

impl Scene {
    fn new() -> Self {
        Self::in_lab(Lab::default())
    }

    fn in_lab(mut lab: Lab) -> Self {
        let settings = Settings {
            first_node: 0,
            ..Settings::new(1)
        };
        lab.root = "/lab".into();
        let mut scene = Self {
            watch: Watch::new(&settings, lab),
            run: Run {
                nodes: settings.names(),
                ..Run::default()
            },
            now_us: 0,
            form: None,
        };
        (0..3).for_each(|node| scene.boot(node, 0));
        scene
    }

    /// Returns a scene in which n0 leads term 1, n1 has accepted `X` at index 1, and n0 has applied it.
    fn with_commit() -> Self {
        let mut scene = Self::new();
        scene.commit_first();
        scene
    }

    fn commit_first(&mut self) {
        self.vote(0, 1, 1, (0, 0));
        self.append(0, 1, 1, (0, 0), &[(1, X)], true);
        self.apply(0, 1, X);
    }

    fn reply(&self, term: i64, name: &str, is_yes: bool) -> Json {
        let mut reply = match &self.form {
            Some(form) => form[usize::from(!is_yes)].clone(),
            None => json!({ name: is_yes }),
        };
        reply["Term"] = term.into();
        reply
    }

    fn say(&mut self, node: usize, line: &Json) -> Option<Said> {
        self.now_us += 1_000;
        self.watch
            .hear(self.now_us, node, Said::Out(line.to_string()))
    }

    fn event(&mut self, node: usize, name: &str, fields: &Json) -> Option<Said> {
        self.say(node, &json!({ "lab": { name: fields } }))
    }

    fn boot(&mut self, node: usize, snapshot: i64) {
        self.event(
            node,
            "boot",
            &json!({ "me": node, "state_bytes": 50, "snapshot": snapshot }),
        );
    }

    fn apply(&mut self, node: usize, index: i64, command: i64) {
        self.event(
            node,
            "apply",
            &json!({ "index": index, "command": command }),
        );
    }

    fn start(&mut self, node: usize, command: i64, index: i64, term: i64) {
        self.event(
            node,
            "start",
            &json!({ "command": command, "index": index, "term": term }),
        );
    }

    fn state(&mut self, node: usize, term: i64, is_leader: bool) -> Option<Said> {
        self.event(
            node,
            "state",
            &json!({ "term": term, "is_leader": is_leader }),
        )
    }

    fn call(&mut self, (from, to): (usize, usize), method: &str, args: &Json, reply: &Json) {
        let request = self.send((from, to), method, args);
        let reply = self.answer(request, reply);
        self.deliver(reply);
    }

    /// Sends a message, and returns its index in the run.
    fn post(&mut self, from: usize, to: usize, body: &Json) -> usize {
        let line = json!({ "dest": format!("n{to}"), "body": body });
        self.say(from, &line);
        self.run
            .messages
            .push(Message::new(from, to, self.now_us, "", &line.to_string()));
        self.run.messages.len() - 1
    }

    fn send(&mut self, (from, to): (usize, usize), method: &str, args: &Json) -> usize {
        let id = self.run.messages.len();
        self.post(
            from,
            to,
            &json!({ "type": method, "msg_id": id, "args": args }),
        )
    }

    fn deliver(&mut self, message: usize) {
        self.now_us += 1_000;
        self.run.messages[message].arrived_us = Some(self.now_us);
    }

    /// Delivers a request, and sends its reply.
    fn answer(&mut self, request: usize, reply: &Json) -> usize {
        self.deliver(request);
        let Message { from, to, .. } = self.run.messages[request];
        self.post(
            to,
            from,
            &json!({ "type": "Reply", "in_reply_to": request, "reply": reply }),
        )
    }

    /// Plays a `RequestVote` and a reply that grants it. `last` is the term and index of the candidate's last
    /// entry.
    fn vote(&mut self, candidate: usize, voter: usize, term: i64, last: (i64, i64)) {
        self.ask(candidate, voter, term, last, true);
    }

    fn ask(
        &mut self,
        candidate: usize,
        voter: usize,
        term: i64,
        last: (i64, i64),
        is_granted: bool,
    ) {
        let args = json!({ "Term": term, "CandidateId": candidate, "LastLogTerm": last.0, "LastLogIndex": last.1 });
        let reply = self.reply(term, "VoteGranted", is_granted);
        self.call((candidate, voter), "RequestVote", &args, &reply);
    }

    fn append(
        &mut self,
        from: usize,
        to: usize,
        term: i64,
        previous: (i64, i64),
        entries: &[(i64, i64)],
        success: bool,
    ) {
        let entry = |&(term, command): &(i64, i64)| json!({ "Term": term, "Command": command });
        let entries: Vec<Json> = entries.iter().map(entry).collect();
        let args = json!({ "Term": term, "PrevLogTerm": previous.0, "PrevLogIndex": previous.1, "Entries": entries });
        self.call(
            (from, to),
            "AppendEntries",
            &args,
            &self.reply(term, "Success", success),
        );
    }

    fn finish(mut self) -> Option<Failure> {
        self.watch.finish(&mut self.run);
        self.run.failure
    }

    #[track_caller]
    fn fails(self, title: &str, causes: &[Cause]) -> Failure {
        let failure = self.finish().expect("the run fails");
        assert_eq!(
            (&*failure.title, &failure.causes[..]),
            (title, causes),
            "{failure:?}"
        );
        failure
    }
}

#[test]
fn a_correct_cluster_passes_through_a_restart_and_a_new_leader() {
    let mut scene = Scene::with_commit();
    scene.apply(1, 1, X);
    scene.boot(1, 0);
    scene.vote(1, 2, 2, (1, 1));
    scene.append(1, 2, 2, (1, 1), &[(2, Y)], false);
    scene.append(1, 2, 2, (0, 0), &[(1, X), (2, Y)], true);
    scene.apply(1, 1, X);
    scene.apply(1, 2, Y);
    assert!(scene.watch.understands_entries());
    assert_eq!(scene.finish(), None);
}

#[test]
fn a_gap_or_a_repeat_is_out_of_order_with_advice_for_its_circumstances() {
    for (snapshot, index, check) in [
        (None, 3, &[Cause::ApplyOrder]),
        (None, 1, &[Cause::ApplyOrder]),
        (Some(0), 2, &[Cause::NotAppliedAgain]),
        (Some(9), 1, &[Cause::CommitBehindSnapshot]),
    ] {
        let mut scene = Scene::with_commit();
        if let Some(snapshot) = snapshot {
            scene.boot(0, snapshot);
        }
        scene.apply(0, index, X);
        scene.fails("n0 applied out of order", check);
    }
}

#[test]
fn an_entry_of_a_deposed_leader_that_is_applied_shows_which_rule_is_missing() {
    for (previous, check) in [
        ((0, 0), &[Cause::FollowerCommit]),
        ((2, 1), &[Cause::LogUnchecked]),
    ] {
        let mut scene = Scene::new();
        scene.start(0, X, 1, 1);
        scene.start(1, Y, 1, 2);
        scene.append(1, 2, 2, (0, 0), &[(2, Y)], true);
        scene.apply(1, 1, Y);
        scene.append(1, 0, 2, previous, &[], true);
        scene.apply(0, 1, X);
        let failure = scene.fails("n0 applied a different command", check);
        assert!(
            failure
                .what
                .contains("10010000 (write 1001 to key 0) at index 1, though n1")
        );
    }
}

#[test]
fn two_leaders_in_a_term_fail_even_if_the_rpcs_are_not_understood() {
    let mut scene = Scene::new();
    scene.state(0, 4, true);
    scene.state(1, 4, true);
    scene.fails(
        "n1 is a second leader in one term",
        &[Cause::VotesTwice, Cause::GetStateUnlocked],
    );
}

#[test]
fn a_leader_without_votes_has_miscounted_or_not_stepped_down() {
    for (node, check) in [(2, &[Cause::VotesMiscounted]), (0, &[Cause::KeepsLeading])] {
        let mut scene = Scene::with_commit();
        scene.ask(2, 1, 2, (1, 1), false);
        scene.state(node, 2, true);
        scene.fails(&format!("n{node} leads without a majority"), check);
    }
}

#[test]
fn a_second_vote_is_blamed_on_the_persister_only_after_a_restart() {
    for (restarts, title, check) in [
        (false, "n2 voted twice in one term", &[Cause::VotesTwice]),
        (true, "n2 forgot its vote", &[Cause::VoteUnsaved]),
    ] {
        let mut scene = Scene::new();
        scene.vote(0, 2, 1, (0, 0));
        if restarts {
            scene.boot(2, 0);
        }
        scene.vote(1, 2, 1, (0, 0));
        scene.fails(title, check);
    }
}

#[test]
fn pre_votes_bind_no_voter() {
    for (method, flag) in [("RequestPreVote", Json::Null), ("RequestVote", json!(true))] {
        let mut scene = Scene::new();
        for candidate in [0, 1] {
            let args = json!({ "Term": 1, "Trial": flag });
            scene.call(
                (candidate, 2),
                method,
                &args,
                &json!({ "VoteGranted": true }),
            );
        }
        assert_eq!(scene.finish(), None);
    }
}

#[test]
fn a_term_must_survive_a_kill_only_once_a_vote_rests_on_it() {
    let mut scene = Scene::with_commit();
    scene.state(1, 2, false);
    scene.boot(1, 0);
    assert_eq!(scene.state(1, 1, false), None);
    assert!(!scene.watch.is_over());
    scene.state(1, 0, false);
    scene.fails("n1 forgot its term", &[Cause::Unsaved]);
}

#[test]
fn a_voter_with_a_committed_entry_must_refuse_a_log_without_it() {
    let mut scene = Scene::with_commit();
    scene.vote(2, 1, 2, (0, 5));
    scene.fails("n1 voted for an older log", &[Cause::VotesForOlderLog]);
}

#[test]
fn a_commit_needs_a_majority_in_the_leaders_own_term() {
    let mut scene = Scene::with_commit();
    scene.apply(0, 2, Y);
    scene.fails("n0 committed too early", &[Cause::TooFewCopies]);

    let figure_8 = |followers: &[usize]| {
        let mut scene = Scene::with_commit();
        scene.vote(0, 1, 3, (1, 2));
        for &follower in followers {
            scene.append(0, follower, 3, (1, 1), &[(1, Y)], true);
        }
        scene.apply(0, 2, Y);
        scene
    };
    figure_8(&[1]).fails(
        "n0 committed an entry from an earlier term",
        &[Cause::OlderTermCommitted],
    );
    assert_eq!(figure_8(&[1, 2]).finish(), None);
}

#[test]
fn commits_are_not_judged_if_the_rpcs_count_indices_differently() {
    let mut scene = Scene::new();
    scene.append(0, 1, 1, (0, 1), &[(1, X)], true);
    scene.apply(0, 1, X);
    scene.apply(0, 2, Y);
    assert_eq!(scene.finish(), None);
}

#[test]
fn a_reply_in_the_form_of_a_request_makes_no_leader() {
    let mut scene = Scene::with_commit();
    let args = json!({ "Term": 1, "PrevLogIndex": 1, "Entries": [], "Reject": false });
    scene.call((1, 0), "Step", &args, &json!({}));
    assert_eq!(scene.finish(), None);
}

#[test]
fn a_follower_must_keep_what_it_has_accepted() {
    let mut scene = Scene::with_commit();
    scene.append(0, 1, 1, (1, 1), &[(1, Y)], false);
    scene.fails("n1 lost an entry that it had accepted", &[Cause::LogCut]);
}

#[test]
fn a_large_state_fails_only_if_it_stays_without_a_backlog() {
    let grown = |started| {
        let mut scene = Scene::new();
        scene.start(0, X, started, 1);
        for index in [139, 149, 159] {
            scene.event(
                1,
                "snapshot",
                &json!({ "index": index, "state_bytes": 2_000 }),
            );
        }
        scene
    };
    grown(140).fails("n1 does not trim its log", &[Cause::LogNotCompacted]);
    assert_eq!(grown(160).finish(), None);
}

#[test]
fn a_follower_that_never_applies_prolongs_the_run_and_then_fails_it() {
    let mut scene = Scene::with_commit();
    scene.start(0, X, 1, 1);
    scene.watch.proceed(scene.now_us, &scene.run);
    scene.append(0, 1, 1, (1, 1), &[(1, Y)], true);
    scene.apply(0, 2, Y);
    scene.watch.proceed(9_000_000, &scene.run);
    assert!(scene.watch.is_waiting(9_000_000) && !scene.watch.is_over());
    scene.watch.proceed(11_000_000, &scene.run);
    let failure = scene.fails("n1 does not catch up", &[Cause::CommitNotLearned]);
    assert_eq!(failure.kind, Kind::Silent);
}

#[test]
fn the_caller_learns_of_a_lost_request_a_lost_reply_and_a_killed_handler() {
    let mut scene = Scene::new();
    scene.say(
        2,
        &json!({ "dest": "n1", "body": { "type": "Ping", "msg_id": 9 } }),
    );
    scene.run.fault(FaultKind::Kill, vec![1], 0..5, None);
    let lost = |text, lost| Message {
        lost: Some(lost),
        ..Message::new(0, 1, 0, "Ping", text)
    };
    scene.run.messages = vec![
        lost(r#"{"msg_id":7,"ar…"#, Lost::Dropped),
        lost(r#"{"in_reply_to":8}"#, Lost::Cut),
    ];
    let notice = |node, kind, id| {
        Order::Send(
            node,
            format!(r#"{{"body":{{"type":"{kind}","in_reply_to":{id}}}}}"#),
        )
    };
    let expected = [
        notice(0, "dropped", 7),
        notice(1, "unreachable", 8),
        notice(2, "unreachable", 9),
    ];
    assert_eq!(scene.watch.proceed(1, &scene.run), expected);
    assert_eq!(scene.watch.proceed(2, &scene.run), []);
}

const GOROUTINES: &str = "goroutine 7 [semacquire]:
sync.(*Mutex).Lock(...)
\t/go/src/sync/mutex.go:90
6.824/raft.(*Raft).Snapshot(0xc0, 0x9, {0x1, 0x2})
\t/lab/raft/raft.go:40 +0x5d
6.824/raftarium_stand_ins/replica.(*store).apply(0xc0)
\t/lab/raftarium_stand_ins/replica/store.go:9 +0x1

goroutine 8 [chan send]:
6.824/raft.(*Raft).applier(0xc0)
\t/lab/raft/raft.go:77 +0x1d
created by 6.824/raft.Make
\t/lab/raft/raft.go:99 +0x2a";

#[test]
fn a_hang_names_the_students_lines() {
    let mut scene = Scene::new();
    let stuck = json!({ "call": "Snapshot", "waited_us": 6_000_000, "is_final": true, "goroutines": GOROUTINES });
    scene.event(2, "stuck", &stuck);
    let expected = [
        "1 goroutine waits to send on a channel in applier (/lab/raft/raft.go:77).",
        "1 goroutine waits for a lock in Snapshot (/lab/raft/raft.go:40).",
    ];
    assert_eq!(
        scene.fails("n2 hangs", &[Cause::SendUnderLock]).hints(),
        expected
    );
}

#[test]
fn a_panic_names_the_students_line() {
    let mut scene = Scene::new();
    let line = |text: &str| Line {
        lane: Some(1),
        at_us: 9_000,
        text: text.into(),
        by_judge: false,
    };
    scene.run.lines = ["panic: no entry"]
        .into_iter()
        .chain(GOROUTINES.lines())
        .map(line)
        .collect();
    scene.run.failure = Some(Failure {
        node: Some("n1".into()),
        ..Failure::new(Kind::Ended, String::new(), String::new())
    });
    scene.watch.finish(&mut scene.run);
    assert!(
        scene
            .run
            .lines
            .iter()
            .all(|line| !line.text.contains("stand_ins"))
    );
    let what = scene.run.failure.expect("the failure stands").what;
    assert_eq!(
        what,
        "n1 panicked in Snapshot (/lab/raft/raft.go:40): no entry"
    );
}

#[test]
fn a_solution_of_2021_that_resumes_after_its_own_form_of_snapshot_is_undecided() {
    let mut scene = Scene::in_lab(Lab {
        ignores_saved_snapshot: true,
        ..Lab::default()
    });
    scene.commit_first();
    scene.append(0, 1, 1, (1, 1), &[(1, Y)], true);
    scene.boot(0, -1);
    scene.apply(0, 2, Y);
    scene.apply(0, 3, 0);
    scene.watch.finish(&mut scene.run);
    assert_eq!((scene.run.failure, scene.run.undecided), (None, true));
}
