//! Tests the advice for small scripted runs. Times are in milliseconds, and n1 has lane 0.

use raftarium_history::{Answer, Completion, History, Operation, Value};

use super::{Moment, judge};
use crate::data::failure::Cause;
use crate::data::run::{Failure, FaultKind, Message, Role, Run, State};

const CLIENT: usize = 3;

/// The way in which a replica handles a request.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Way {
    /// The replica answers at once.
    Alone,
    /// The replica first exchanges heartbeats with both other replicas.
    Heartbeats,
    /// The replica first sends the request to both other replicas.
    Log,
}

struct Script {
    run: Run,
    history: History,
    moments: Vec<Moment>,
}

impl Script {
    /// Begins a run in which n1 has acknowledged a write of 1001, and then a write of 1002 at 110 ms. `way`
    /// says how n1 handles the second write.
    fn new(way: Way) -> Self {
        let mut script = Self {
            run: Run {
                nodes: ["n1", "n2", "n3"].map(String::from).into(),
                clients: vec!["c1".into()],
                ..Run::default()
            },
            history: History::new(Value::Null),
            moments: Vec::new(),
        };
        script.write(10, 0, 1001, Way::Log).write(100, 0, 1002, way);
        script
    }

    fn send(
        &mut self,
        at_ms: u64,
        (from, to): (usize, usize),
        kind: &str,
        text: &str,
    ) -> &mut Message {
        let message = Message::new(from, to, at_ms * 1_000, kind, text);
        self.run
            .messages
            .push(message.arriving(Some(at_ms * 1_000 + 500)));
        self.run.messages.last_mut().expect("it was just added")
    }

    /// Adds a request that takes 10 ms. The client sends it to the replica `asked`. If `server` is another
    /// replica, `asked` forwards the request to `server`, and passes the answer on.
    fn request(
        &mut self,
        at_ms: u64,
        (asked, server): (usize, usize),
        (operation, completion): (Operation, Completion),
        way: Way,
    ) -> &mut Self {
        let (kind, text) = (
            operation.name(),
            format!("\"{}\" {operation:#}", operation.name()),
        );
        self.send(at_ms, (CLIENT, asked), kind, &text);
        if asked != server {
            self.send(at_ms + 1, (asked, server), kind, &text);
            self.send(at_ms + 8, (server, asked), "answer", "in_reply_to");
        }
        for other in (0..3).filter(|&other| other != server && way != Way::Alone) {
            let entries = if way == Way::Log { &text } else { "" };
            self.send(
                at_ms + 3,
                (server, other),
                "append",
                &format!("term {entries}"),
            );
            self.send(at_ms + 5, (other, server), "appended", "term");
        }
        self.send(at_ms + 10, (asked, CLIENT), "answer", "in_reply_to");
        self.history
            .invoke(1, 0.into(), operation)
            .expect("the client is free");
        self.history.end(1, completion).expect("the answer fits");
        self.moments.extend([at_ms, at_ms + 10].map(|at_ms| Moment {
            at_us: at_ms * 1_000,
            node: Some(asked),
        }));
        self
    }

    fn write(&mut self, at_ms: u64, node: usize, value: i64, way: Way) -> &mut Self {
        let write = (Operation::Write(value.into()), Completion::Ok(Answer::Done));
        self.request(at_ms, (node, node), write, way)
    }

    fn read(&mut self, at_ms: u64, nodes: (usize, usize), value: i64, way: Way) -> &mut Self {
        let read = (Operation::Read, Completion::Ok(Answer::Value(value.into())));
        self.request(at_ms, nodes, read, way)
    }

    fn fault(&mut self, kind: FaultKind, node: usize, from_ms: u64, until_ms: u64) -> &mut Self {
        self.run
            .fault(kind, vec![node], from_ms * 1_000..until_ms * 1_000, None);
        self
    }

    /// Adds the guess that a replica leads a term from this time on.
    fn elect(&mut self, at_ms: u64, node: usize, term: u64) -> &mut Self {
        self.run.states.push(State {
            node,
            at_us: at_ms * 1_000,
            term,
            role: Role::Leader,
            guessed: true,
            ..State::default()
        });
        self
    }

    /// Returns the failure, and all of its advice as one text.
    fn verdict(&mut self) -> (Failure, String) {
        self.run.messages.sort_by_key(|message| message.sent_us);
        let moment = |place: usize| self.moments[place - 1];
        judge(&mut self.run, &self.history, moment, |_| CLIENT, || true);
        let failure = self.run.failure.clone().expect("an answer is wrong");
        let advice = format!(
            "{} {}",
            failure.hints().join(" "),
            failure.check().unwrap_or_default()
        );
        (failure, advice)
    }
}

#[track_caller]
fn assert_says(text: &str, words: &str) {
    assert!(text.contains(words), "{text}");
}

#[test]
fn an_old_value_from_the_log_is_a_lost_write_and_names_the_fault_that_changed_the_leader() {
    let (failure, advice) = Script::new(Way::Log)
        .elect(0, 0, 1)
        .fault(FaultKind::Pause, 0, 150, 800)
        .elect(500, 1, 2)
        .fault(FaultKind::Deaf, 1, 990, 2_000)
        .read(1_000, (1, 1), 1001, Way::Log)
        .verdict();
    assert_eq!(failure.title, "An acknowledged write was lost");
    assert_says(
        &failure.what,
        "; n1 had been paused from 0.150 s to 0.800 s",
    );
    assert_says(
        &advice,
        "The messages suggest that n2 replaced n1 as the leader in term 2 at 0.500 s, after n1 had been paused",
    );
    assert_says(
        &advice,
        "A message with the value 1002 reached n2 at 0.103 s",
    );
    assert_says(&advice, "The log may have lost a committed entry");
}

#[test]
fn a_lost_write_after_a_restart_points_to_the_disk() {
    let (_, advice) = Script::new(Way::Log)
        .fault(FaultKind::Kill, 0, 200, 300)
        .read(1_000, (0, 0), 1001, Way::Log)
        .verdict();
    assert_says(&advice, "was lost across a restart");
    assert_says(&advice, "on the disk");
}

#[test]
fn a_restarted_leader_that_answers_alone_may_merely_not_have_applied_its_log() {
    let (failure, advice) = Script::new(Way::Log)
        .elect(0, 0, 1)
        .write(150, 0, 1003, Way::Log)
        .fault(FaultKind::Kill, 0, 200, 300)
        .elect(900, 0, 2)
        .read(1_000, (0, 0), 1001, Way::Alone)
        .verdict();
    assert_eq!(failure.title, "n1 gave an old answer");
    assert_says(
        &advice,
        "n1 was a new leader that had acknowledged no later write",
    );
    assert_says(
        &advice,
        "for term 2 at 0.900 s, after n1 had gone down at 0.200 s",
    );
}

#[test]
fn a_replaced_leader_that_answers_alone_gives_a_stale_read_also_through_a_proxy() {
    for asked in [1, 2] {
        let (failure, advice) = Script::new(Way::Log)
            .elect(0, 1, 1)
            .elect(5, 0, 2)
            .read(1_000, (asked, 1), 1001, Way::Alone)
            .verdict();
        assert_says(&failure.title, "gave an old answer");
        assert_says(
            &advice,
            "n2 gave the wrong answer without hearing from a majority",
        );
        assert_says(&advice, "or send the read through the log");
    }
}

#[test]
fn a_value_that_comes_back_was_not_lost() {
    let (_, advice) = Script::new(Way::Log)
        .read(1_000, (1, 1), 1001, Way::Heartbeats)
        .read(1_100, (1, 1), 1002, Way::Heartbeats)
        .verdict();
    assert_says(
        &advice,
        "The value 1002 came back: n2 showed it at 1.110 s.",
    );
    assert_says(&advice, "applied everything that is committed");
}

#[test]
fn a_leader_that_never_got_the_write_points_to_the_election() {
    let mut script = Script::new(Way::Log);
    script
        .run
        .messages
        .retain(|message| message.to != 1 || message.sent_us < 100_000);
    let (_, advice) = script
        .elect(0, 0, 1)
        .elect(500, 1, 2)
        .read(1_000, (1, 1), 1001, Way::Heartbeats)
        .elect(1_050, 0, 3)
        .read(1_100, (0, 0), 1002, Way::Heartbeats)
        .verdict();
    assert_says(&advice, "No message with the value 1002 had reached n2.");
    assert_says(&advice, "A voter refuses a candidate whose log is older");
}

#[test]
fn a_write_that_a_replaced_leader_acknowledged_may_have_been_overwritten() {
    let (_, advice) = Script::new(Way::Log)
        .elect(0, 0, 1)
        .elect(108, 1, 2)
        .read(1_000, (1, 1), 1001, Way::Log)
        .verdict();
    assert_says(
        &advice,
        "n1 had been replaced before it acknowledged the write",
    );
    assert_says(&advice, "is that client's own");
}

#[test]
fn without_enough_evidence_both_causes_are_named() {
    let (failure, advice) = Script::new(Way::Log)
        .read(1_000, (1, 1), 1001, Way::Heartbeats)
        .verdict();
    assert_eq!(failure.title, "n2 gave an old answer");
    assert_says(&advice, "Before a replica answers a read");
    assert_says(&advice, "The write may have been lost");
}

#[test]
fn a_write_that_was_acknowledged_alone_points_to_the_commit_rule() {
    let (_, advice) = Script::new(Way::Alone)
        .read(1_000, (1, 1), 1001, Way::Log)
        .verdict();
    assert_says(
        &advice,
        "n1 acknowledged the value 1002 without hearing from a majority",
    );
    assert_says(
        &advice,
        "Acknowledge a write only when its entry is committed",
    );
}

#[test]
fn a_write_that_the_majority_rejected_or_got_late_was_acknowledged_early() {
    let verdict = |change: fn(&mut Message)| {
        let mut script = Script::new(Way::Log);
        for message in &mut script.run.messages {
            if message.kind == "appended" {
                message.kind = "append_reply".into();
                message.text = r#"{"success": true}"#.into();
            }
            if message.sent_us > 100_000 && message.from.max(message.to) < CLIENT {
                change(message);
            }
        }
        // An exchange of heartbeats shows a majority, but makes no copy.
        script.send(101, (0, 1), "beat", "term");
        script.send(102, (1, 0), "beat_reply", "term");
        script.read(1_000, (1, 1), 1001, Way::Log).verdict()
    };
    let (accepted, _) = verdict(|_| {});
    assert_eq!(accepted.causes, [Cause::LogRules, Cause::Apply]);
    for (failure, advice) in [
        verdict(|message| message.text = message.text.replace("true", "false")),
        verdict(|message| message.arrived_us = Some(900_000)),
    ] {
        assert_says(&failure.hints()[0], "when only n1 had it");
        assert_eq!(failure.causes[0], Cause::AnswersWithoutMajority, "{advice}");
        assert_eq!(failure.causes[1..], accepted.causes);
    }
}

#[test]
fn a_forwarded_write_that_arrives_twice_is_blamed_on_the_judge_or_on_its_sender() {
    for (is_copy, title) in [
        (
            true,
            "n1 applied a forwarded request that the judge had doubled",
        ),
        (false, "n1 applied a request that was forwarded twice"),
    ] {
        let mut script = Script::new(Way::Log);
        let write = (Operation::Write(1003.into()), Completion::Ok(Answer::Done));
        script
            .request(200, (1, 0), write, Way::Log)
            .write(220, 0, 1004, Way::Log);
        let again = script.send(201, (1, 0), "write", "write 1003");
        (again.is_copy, again.arrived_us) = (is_copy, Some(250_000));
        let (failure, advice) = script.read(300, (0, 0), 1003, Way::Log).verdict();
        assert_eq!(failure.title, title);
        assert_says(
            &advice,
            "The second copy of c1's “write 1003” reached n1 at 0.250 s.",
        );
        assert_eq!(advice.contains("`duplicate`"), is_copy);
    }
}

#[test]
fn a_refused_write_is_found_behind_a_failed_compare_and_set() {
    for (next_value, effect) in [
        (1003, "the request took effect"),
        (1002, "its value was replicated"),
    ] {
        let write = (Operation::Write(1003.into()), Completion::Fail);
        let cas = Operation::Cas {
            expected: 1002.into(),
            new: 1004.into(),
        };
        let not_swapped = Completion::Ok(Answer::NotSwapped { found: None });
        let (_, advice) = Script::new(Way::Log)
            .request(200, (0, 0), write, Way::Log)
            .request(300, (0, 0), (cas, not_swapped), Way::Log)
            .read(400, (0, 0), next_value, Way::Log)
            .verdict();
        assert_says(
            &advice,
            &format!("n1 refused c1's “write 1003” at 0.210 s, but {effect}"),
        );
        assert_says(&advice, "Refuse a request only if it can never take effect");
    }
}

#[test]
fn after_overlapping_writes_either_read_may_be_the_wrong_one() {
    let mut script = Script::new(Way::Log);
    for (client, value) in [(1, 1403), (2, 1407)] {
        script
            .history
            .invoke(client, 0.into(), Operation::Write(value.into()))
            .unwrap();
    }
    for client in [1, 2] {
        script
            .history
            .end(client, Completion::Ok(Answer::Done))
            .unwrap();
    }
    script.moments.extend([200, 201, 210, 211].map(|ms| Moment {
        at_us: ms * 1_000,
        node: Some(0),
    }));
    script
        .read(300, (0, 0), 1403, Way::Alone)
        .read(400, (0, 0), 1407, Way::Log);
    let Script {
        run,
        history,
        moments,
    } = &mut script;
    judge(
        run,
        history,
        |place| moments[place - 1],
        |_| CLIENT,
        || true,
    );
    let failure = script.run.failure.unwrap();
    assert!(
        failure.may_be(Cause::ReadBeforeApply) && failure.may_be(Cause::LostWrite),
        "{failure:?}"
    );
    assert!(matches!(&failure.hints()[..], [hint] if hint.contains("overlapped")));
}
