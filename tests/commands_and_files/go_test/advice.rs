//! The explanations of recordings, which are written here as data.

mod silences;
mod vote_fields;

use raftarium_judge::failure::{Cause, Failure};
use raftarium_judge::mit::Lab;
use raftarium_judge::mit::recorded::{Ending, Recording};
use serde_json::{Value, json};

#[derive(Default)]
struct Scene {
    recording: Recording,
    now_us: u64,
}

impl Scene {
    fn unconnected() -> Self {
        let mut scene = Self::default();
        for node in 0..3 {
            scene.add(
                node,
                "boot",
                &json!({ "peers": 3, "state_bytes": 0, "snapshot": 0 }),
            );
        }
        scene
    }

    fn connected() -> Self {
        let mut scene = Self::unconnected();
        scene.add(0, "network", &json!({}));
        for node in 0..3 {
            scene.add(node, "connected", &json!({ "is_on": true }));
        }
        scene
    }

    /// Returns a cluster in which n0 leads term 1.
    fn led() -> Self {
        let mut scene = Self::connected();
        scene.append(0, &[], 0, true);
        scene
    }

    /// Returns a cluster in which all peers have the command 100 at index 1.
    fn replicated() -> Self {
        let mut scene = Self::led();
        scene.start(100, 1);
        scene.append(0, &[100], 0, true);
        scene
    }

    fn add(&mut self, node: usize, fact: &str, fields: &Value) {
        self.now_us += 10;
        let line = json!({ "at_us": self.now_us, "node": node, "fact": { fact: fields } });
        self.recording.add(&line.to_string(), false).unwrap();
    }

    fn request(&mut self, to: usize, method: &str, args: &Value) -> u64 {
        let id = self.now_us;
        self.add(
            0,
            "request",
            &json!({ "id": id, "to": to, "method": method, "args": args }),
        );
        self.add(to, "arrived", &json!({ "id": id }));
        id
    }

    fn broadcast(&mut self, method: &str, args: &Value, reply: &Value) {
        for to in 1..3 {
            let id = self.request(to, method, args);
            self.add(to, "reply", &json!({ "id": id, "reply": reply }));
            self.add(0, "returned", &json!({ "id": id, "is_answered": true }));
        }
        self.now_us += 100_000;
    }

    fn append(&mut self, previous: i64, commands: &[i64], commit: i64, success: bool) {
        let entries: Vec<_> = commands
            .iter()
            .map(|command| json!({ "Term": 1, "Command": command }))
            .collect();
        let args = json!({ "Term": 1, "PrevLogIndex": previous, "PrevLogTerm": previous.min(1), "Entries": entries, "LeaderCommit": commit });
        self.broadcast(
            "AppendEntries",
            &args,
            &json!({ "Term": 1, "Success": success }),
        );
    }

    /// Sends heartbeats for 2 s.
    fn idle(mut self, previous: i64, commit: i64) -> Self {
        (0..20).for_each(|_| self.append(previous, &[], commit, true));
        self
    }

    fn start(&mut self, command: i64, index: i64) {
        self.add(0, "offered", &json!({ "command": command }));
        self.add(
            0,
            "start",
            &json!({ "command": command, "index": index, "term": 1 }),
        );
    }

    fn apply(&mut self, node: usize, command: i64, index: i64) {
        self.add(
            node,
            "apply",
            &json!({ "command": command, "index": index }),
        );
    }

    /// Sends a `RequestVote` to n0, which does not arrive.
    fn campaign(&mut self, node: usize, term: i64, last_index: i64, last_term: i64) {
        let args = json!({ "Term": term, "LastLogIndex": last_index, "LastLogTerm": last_term });
        let fields = json!({ "id": self.now_us, "to": 0, "method": "RequestVote", "args": args });
        self.add(node, "request", &fields);
    }

    fn end(self, ending: &Ending) -> Failure {
        let run = self.recording.check(Lab::default(), ending, self.now_us);
        run.expect("it has a cluster")
            .failure
            .expect("it has failed")
    }

    #[track_caller]
    fn fails(self, words: &str, causes: &[Cause]) {
        let failure = self.end(&Ending::Failed("no agreement".into()));
        let text = format!("{} {:?}", failure.what, failure.hints());
        assert!(text.contains(words), "{text}");
        assert_eq!(failure.causes, causes, "{text}");
    }
}

fn heartbeat(term: i64) -> Value {
    json!({ "Term": term, "PrevLogIndex": 0, "PrevLogTerm": 0, "Entries": [], "LeaderCommit": 0 })
}

#[test]
fn a_retry_after_a_wrong_index_is_not_an_entry_that_has_moved() {
    let mut scene = Scene::led();
    for (command, returned, index) in [(100, 1, 1), (101, 2, 2), (102, 1, 3), (102, 2, 4)] {
        scene.start(command, returned);
        scene.append(index - 1, &[command], 0, true);
        scene.apply(0, command, index);
    }
    scene.fails(
        "index 1 from Start for 102, but n0 applied that command at index 3",
        &[Cause::StartIndex],
    );
}

#[test]
fn an_index_may_be_returned_twice_only_for_one_command() {
    for (command, words, causes) in [
        (101, "from Start for 101, though", &[Cause::IndexReused][..]),
        (100, "no agreement []", &[]),
    ] {
        let mut scene = Scene::replicated();
        scene.start(command, 1);
        scene.fails(words, causes);
    }
}

#[test]
fn an_applied_command_is_called_refused_only_if_every_start_has_returned() {
    for (calls, words, causes) in [
        (1, "returned false", &[Cause::StartRefuses][..]),
        (2, "no agreement []", &[]),
    ] {
        let (mut scene, fields) = (Scene::led(), json!({ "command": 100 }));
        (0..calls).for_each(|node| scene.add(node, "offered", &fields));
        scene.add(0, "refused", &fields);
        scene.apply(0, 100, 1);
        scene.fails(words, causes);
    }
}

#[test]
fn a_no_op_is_not_a_refused_command() {
    // The refusal comes from a follower, before the election, after the entry, or is of a 0.
    for (node, moment, command) in [(1, 1, 7), (0, 0, 7), (0, 2, 7), (0, 1, 0)] {
        let (mut scene, fields) = (Scene::connected(), json!({ "command": command }));
        for step in 0..3 {
            match step {
                1 => scene.append(0, &[command], 0, true),
                2 => scene.apply(0, command, 1),
                _ => {}
            }
            if step == moment {
                scene.add(node, "offered", &fields);
                scene.add(node, "refused", &fields);
            }
        }
        scene.fails("no-op", &[]);
    }
}

#[test]
fn only_a_leader_with_a_majority_must_apply() {
    for (cut, causes) in [(2..3, &[Cause::NeverApplies][..]), (1..3, &[]), (0..1, &[])] {
        let mut scene = Scene::led();
        cut.for_each(|node| scene.add(node, "connected", &json!({ "is_on": false })));
        scene.start(100, 1);
        scene.now_us += 2_000_000;
        scene.fails("no agreement", causes);
    }
}

#[test]
fn another_value_in_the_place_of_a_command_is_not_a_no_op() {
    let mut scene = Scene::replicated();
    scene.apply(0, 0, 1);
    scene.fails("applied 0 at index 1", &[Cause::CommandChanged]);
}

#[test]
fn a_stuck_command_is_followed_to_the_step_that_is_missing() {
    let mut scene = Scene::led();
    scene.start(100, 1);
    scene
        .idle(0, 0)
        .fails("only heartbeats", &[Cause::EntriesNotSent]);
    Scene::replicated()
        .idle(1, 0)
        .fails("lower LeaderCommit", &[Cause::CommitStands]);
    for (appliers, words, causes) in [
        (
            1..3,
            "n0 has not applied index 1",
            &[Cause::CommitNotApplied][..],
        ),
        (
            0..2,
            "n2 has not applied index 1",
            &[Cause::CommitNotLearned],
        ),
        (0..3, "no agreement []", &[]),
    ] {
        let mut scene = Scene::replicated();
        appliers.for_each(|node| scene.apply(node, 100, 1));
        scene.idle(1, 1).fails(words, causes);
    }
}

#[test]
fn advice_about_rejections_needs_a_rejection() {
    let mut scene = Scene::replicated();
    (1..3).for_each(|node| scene.apply(node, 100, 1));
    scene.now_us += 9_000_000;
    scene.start(101, 2);
    scene.fails("n0 has applied nothing", &[]);
}

#[test]
fn a_leader_is_not_told_to_back_up_from_the_start_of_the_log() {
    for (commands, causes) in [(&[100][..], &[Cause::AppendRejected][..]), (&[], &[])] {
        let mut scene = Scene::led();
        (0..20).for_each(|_| scene.append(0, commands, 0, false));
        scene.fails("no agreement", causes);
    }
}

#[test]
fn advice_about_timers_needs_peers_that_are_not_blocked() {
    for (is_released, words, cause) in [
        (false, "took in Start", Cause::LockHeld),
        (true, "No election", Cause::NoElection),
    ] {
        let mut scene = Scene::connected();
        scene.add(
            1,
            "contended",
            &json!({ "taken": ["Start"], "wanted": ["ticker"] }),
        );
        if is_released {
            scene.add(1, "released", &json!({}));
        }
        scene.now_us += 5_000_000;
        scene.fails(words, &[cause]);
    }
}

#[test]
fn a_deadlock_names_its_lock_however_early_it_comes() {
    for (ending, causes) in [
        (Ending::Deadlocked(String::new()), &[Cause::LockHeld][..]),
        (Ending::Stopped(String::new()), &[]),
    ] {
        let mut scene = Scene::connected();
        scene.add(
            1,
            "contended",
            &json!({ "taken": ["Start"], "wanted": ["ticker"] }),
        );
        assert_eq!(scene.end(&ending).causes, causes);
    }
}

#[test]
fn refusals_are_counted_among_the_replies_that_came_in_time() {
    let mut scene = Scene::connected();
    let args = json!({ "Term": 1, "LastLogIndex": 0, "LastLogTerm": 0 });
    scene.broadcast(
        "RequestVote",
        &args,
        &json!({ "Term": 2, "VoteGranted": false }),
    );
    scene.now_us += 5_000_000;
    scene.fails("of which 1 refused", &[Cause::IdleVoter]);
}

#[test]
fn a_panic_names_its_rpc_and_may_precede_the_network() {
    let ending = Ending::Panicked("panic".into());
    assert_eq!(Scene::unconnected().end(&ending).causes, [Cause::Panic]);
    let (mut scene, args) = (Scene::led(), json!({ "Term": 1 }));
    let id = scene.request(2, "InstallSnapshot", &args);
    scene.add(2, "panicked", &json!({ "id": id, "args": args }));
    let step = &scene.end(&ending).steps[0];
    assert!(
        step.is_culprit && step.text.contains("n0's InstallSnapshot"),
        "{step:?}"
    );
}

#[test]
fn a_large_state_is_blamed_on_snapshot_only_if_that_never_shrinks_it() {
    for has_shrunk in [false, true] {
        let mut scene = Scene::led();
        scene.add(0, "trimmed", &json!({ "has_shrunk": has_shrunk }));
        let failure = scene.end(&Ending::Failed("Raft size too large".into()));
        assert_eq!(failure.may_be(Cause::LogNotCompacted), !has_shrunk);
    }
}

#[test]
fn votes_for_a_later_term_do_not_explain_a_leader_of_an_earlier_one() {
    for (asked, led, causes) in [
        (1, 0, &[][..]),
        (2, 1, &[]),
        (1, 2, &[Cause::VotesMiscounted]),
    ] {
        let mut scene = Scene::connected();
        let args = json!({ "Term": asked, "LastLogIndex": 0, "LastLogTerm": 0 });
        let reply = json!({ "Term": asked - 1, "VoteGranted": true });
        scene.broadcast("RequestVote", &args, &reply);
        scene.request(1, "AppendEntries", &heartbeat(led));
        let failure = scene.end(&Ending::Failed("no agreement".into()));
        let has_culprit = failure.steps.iter().any(|step| step.is_culprit);
        assert!(failure.what.contains("acted as the leader"), "{failure:?}");
        assert_eq!((&failure.causes[..], has_culprit), (causes, false));
    }
}

#[test]
fn an_index_that_a_former_leader_reused_is_a_cause_only_if_it_was_copied() {
    for (is_copied, causes) in [(true, [Cause::IndexReused]), (false, [Cause::Panic])] {
        let mut scene = Scene::led();
        scene.start(100, 1);
        scene.start(101, 1);
        if is_copied {
            scene.append(0, &[100], 0, true);
        }
        scene.request(1, "AppendEntries", &heartbeat(2));
        let ending = Ending::Panicked("panic".into());
        let run = scene
            .recording
            .check(Lab::default(), &ending, scene.now_us)
            .unwrap();
        let is_noted = run
            .notes
            .iter()
            .any(|note| note.contains("from Start for 101"));
        assert_eq!(run.failure.unwrap().causes, causes);
        assert_eq!(is_noted, !is_copied);
    }
}

#[test]
fn a_wrong_last_term_does_not_prove_that_an_entry_is_lost() {
    let mut scene = Scene::replicated();
    scene.apply(0, 100, 1);
    let args = json!({ "Term": 2, "LastLogIndex": 1, "LastLogTerm": -1 });
    scene.add(
        1,
        "request",
        &json!({ "id": 1, "to": 2, "method": "RequestVote", "args": args }),
    );
    let failure = scene.end(&Ending::Failed("no agreement".into()));
    assert_eq!(failure.title, "n1 lost or misreported a committed entry");
}

#[test]
fn an_index_out_of_range_may_lack_an_offset_only_after_a_snapshot() {
    for (has_snapshot, causes) in [
        (false, &[Cause::IndexOutOfRange][..]),
        (true, &[Cause::IndexOutOfRange, Cause::SnapshotOffset]),
    ] {
        let mut scene = Scene::replicated();
        scene.apply(0, 100, 1);
        if has_snapshot {
            let event = json!({ "snapshot": { "index": 1, "state_bytes": 0 } });
            scene.add(0, "event", &event);
        }
        let message = "panic: runtime error: index out of range [1] with length 1";
        assert_eq!(scene.end(&Ending::Panicked(message.into())).causes, causes);
    }
}

#[test]
fn a_command_is_a_no_op_unless_the_tester_gave_it_to_start() {
    for (command, is_own, words) in [
        (json!(7), Some(false), "no agreement []"),
        (json!(7), Some(true), "no-op"),
        (Value::Null, None, "no-op"),
    ] {
        let mut scene = Scene::led();
        if let Some(is_own) = is_own {
            scene.add(0, "offered", &json!({ "command": command }));
            let fields = json!({ "command": command, "index": 1, "term": 1, "is_own": is_own });
            scene.add(0, "start", &fields);
        }
        scene.add(0, "apply", &json!({ "command": command, "index": 1 }));
        scene.fails(words, &[]);
    }
}

#[test]
fn a_panic_right_after_a_late_call_of_snapshot_points_to_that_call() {
    for (delay_us, cause) in [
        (0, Cause::LateSnapshotCall),
        (50_000, Cause::IndexOutOfRange),
    ] {
        let mut scene = Scene::replicated();
        scene.apply(1, 100, 1);
        let args = json!({ "Term": 1, "LastIncludedIndex": 9, "LastIncludedTerm": 1 });
        scene.broadcast("InstallSnapshot", &args, &json!({ "Term": 1 }));
        let event = json!({ "snapshot": { "index": 1, "state_bytes": 0 } });
        scene.add(1, "event", &event);
        scene.now_us += delay_us;
        let failure = scene.end(&Ending::Panicked("slice bounds out of range".into()));
        assert_eq!(failure.causes[0], cause);
    }
}
