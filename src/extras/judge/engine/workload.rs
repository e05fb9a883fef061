//! Recognises a node that was written for another of Maelstrom's workloads, such as `echo` or `broadcast`, or for
//! the networks course.

use raftarium_sentence::sentence;
use serde_json::Value as Json;

use super::{Judge, Phase};
use crate::data::failure::{Cause, Clue, Kind, Problem, Symptom};
use crate::data::run::Run;
use crate::{short, whole_number};

/// The time to wait before concluding that no node supports writes. A real Raft may refuse with the same
/// error until it has elected a leader.
const ELECTION_US: u64 = 1_000_000;
/// Words in an error's text that confirm that the request type is unsupported. Code 10 alone is not enough,
/// because some replicas use it for “I am not the leader”.
const UNKNOWN_WORDS: [&str; 6] = [
    "support",
    "unknown",
    "handle",
    "implement",
    "recogni",
    "type",
];
const RAFT_WORDS: [&str; 5] = ["lead", "follower", "candidate", "elect", "yet"];
/// Words with which a usage message or a traceback refers to the command line.
const ARGUMENT_WORDS: [&str; 6] = ["usage", "argument", "arguments", "args", "argv", "required"];

impl Judge {
    /// Examines the refusal of a write while the judge waits for the cluster to begin serving. Fails the run
    /// if every replica has answered "not supported", no write has been acknowledged, and `ELECTION_US` has
    /// passed. That suggests a node for another workload.
    pub(super) fn check_workload(&mut self, from: usize, refusal: &Json) {
        let text = refusal["text"].as_str().unwrap_or_default().to_lowercase();
        let has = |words: &[&str]| words.iter().any(|word| text.contains(word));
        if self.phases.current != Phase::Waking
            || whole_number(&refusal["code"]) != Some(10)
            || !has(&UNKNOWN_WORDS)
            || has(&RAFT_WORDS)
        {
            return;
        }
        self.phases.progress.unsupporting.insert(from);
        if self.phases.progress.unsupporting.len() == self.nodes.len()
            && self.phases.progress.written == 0
            && self.now_us >= self.phases.since_us + ELECTION_US
        {
            let problem = Problem::OtherWorkload {
                text: short(&refusal.to_string()),
            };
            self.blame(Kind::Form, from, problem, Cause::OtherWorkload);
        }
    }
}

/// Changes the advice for a cluster that never began to serve, if a replica said that it has no handler for
/// `read`, `write` or `cas`. Maelstrom's libraries for Go, Python and Ruby say that, and then exit or answer
/// with a code other than 10.
pub(super) fn mention(run: &mut Run) {
    let Some(failure) = run.failure.as_mut().filter(|failure| failure.is_at_start) else {
        return;
    };
    let lacks_handler = |text: &&String| {
        let text = text.to_lowercase();
        let (_, rest) = text.split_once("no handler for").unwrap_or_default();
        let mut words = rest.split(|letter: char| !letter.is_alphanumeric() && letter != '_');
        words.any(|word| matches!(word, "read" | "write" | "cas"))
    };
    let lines = run.lines.iter().map(|line| &line.text);
    let errors = run
        .messages
        .iter()
        .filter(|message| message.kind == "error");
    if let Some(text) = lines.chain(errors.map(|it| &it.text)).find(lacks_handler) {
        failure
            .clues
            .insert(0, Clue::Fact(sentence!(no_handler, text = short(text))));
        failure.causes = vec![Cause::OtherWorkload];
    }
}

/// Suggests the networks course's protocol if no replica has sent a message, and one has asked for a port as an argument.
pub(super) fn mention_course(run: &mut Run) {
    let Some(failure) = run.failure.as_mut().filter(|failure| failure.is_at_start) else {
        return;
    };
    let asks_for_port = |text: &String| {
        let text = text.to_lowercase();
        let words: Vec<&str> = text.split(|letter: char| !letter.is_alphabetic()).collect();
        words.contains(&"port") && ARGUMENT_WORDS.iter().any(|word| words.contains(word))
    };
    // A usage message on the standard output fails the run before the process ends.
    let output = match failure.symptom.as_deref() {
        Some(Symptom::Replica {
            problem: Problem::NotAMessage { error },
            ..
        }) => Some(error),
        _ => None,
    };
    let mut lines = run.lines.iter().map(|line| &line.text).chain(output);
    let has_spoken = run
        .messages
        .iter()
        .any(|message| message.from < run.nodes.len());
    if !has_spoken && lines.any(asks_for_port) {
        failure
            .clues
            .insert(0, Clue::Fact(sentence!(asks_for_port)));
    }
}
