//! Chooses the *premises* of a step's questions: the settings and lines on which the answers can depend.
//!
//! The roles, terms, logs and faults are always drawn. So a line is a premise only if it leaves something else behind:
//!
//! | not drawn | matters for | lines |
//! |---|---|---|
//! | acknowledgements and commits | a commit, a store or a read | those since the entry was written, or the read's leader elected |
//! | votes | a vote, or a hidden election | the elections since that term began |
//! | trust in a leader | an election with pre-vote or check quorum | the messages since the latest win |
//! | a delayed message, a missing reply, a handover | a step that hides its results | the lines that began them |
//!
//! The choice never looks at an answer, since that would be a hint. The painter leaves out the lines that it draws.

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::Operation;
use raftarium_sentence::{Join, Text, sentence};
use raftarium_sim::view::MessageKind;

use super::Director;
use super::subjects::subjects;
use crate::story::grammar::{Claim, Repeat, Selection, Statement};
use crate::story::script::{Line, Script};
use crate::story::{MessageFate, PerformedStep, Premises, RetoldLine, posing};

/// Returns the premises of the last step, whose questions end at the present line.
pub(super) fn of_last_step(director: &Director) -> Premises {
    let performance = &director.transcript.performance;
    let step = performance.steps.last().expect("a question has a step");
    let lines = &director.script.lines;
    let lines =
        &lines[..lines.partition_point(|line| line.number <= director.transcript.event.line)];
    let needs = Needs::of(director, step, lines);

    let mut numbers = Vec::new();
    let shown = performance.steps.iter().flat_map(|step| &step.lines);
    for retold in performance.set_up.iter().chain(shown) {
        let line = &lines[lines.partition_point(|line| line.number < retold.number)];
        let is_hidden = needs.hides_results && line.number >= step.first_line;
        // The logs show each entry, but not whether it was written before or after a message.
        let is_first_entry = numbers.is_empty() && writes_entry(&line.statement);
        if is_hidden || (needs.include(line, retold) && !is_first_entry) {
            numbers.push(line.number);
        }
    }
    Premises {
        settings: needs.settings(director.script),
        lines: numbers,
    }
}

/// True if a line says no more than its first arrows and its label, which is all that an open question may draw of it.
pub(super) fn is_evident(script: &Script, line: &Line) -> bool {
    if line.delivery.once || line.delivery.reply != MessageFate::Arrives {
        return false;
    }
    match &line.statement {
        Statement::Elect(_)
        | Statement::Lose(_)
        | Statement::HandOver { .. }
        | Statement::TimeOut(_, Repeat::UntilTerm(_)) => false,
        // During a change of members, `all` also gets the entries that the leader appends meanwhile.
        Statement::Send(sending) => {
            let goes_on = matches!(sending.followers, Selection::All)
                && script.has(|other| matches!(other, Statement::Change(_)));
            sending.through.is_none() && !goes_on
        }
        _ => true,
    }
}

/// True if the drawn state shows all that a line has done, so that only its order among other lines needs words.
pub(super) fn shows_in_state(statement: &Statement) -> bool {
    writes_entry(statement)
        || matches!(
            statement,
            Statement::Crash(_)
                | Statement::Split(_)
                | Statement::Heal
                | Statement::Links(_)
                | Statement::Snapshot(_)
        )
}

fn writes_entry(statement: &Statement) -> bool {
    match statement {
        Statement::Request { operation, .. } => matches!(operation, Operation::Put { .. }),
        _ => matches!(statement, Statement::Append(_) | Statement::Change(_)),
    }
}

/// The parts of the past that a step's questions need. A bound is the greatest number if nothing is needed.
struct Needs<'a> {
    claims: Vec<&'a Claim>,
    /// True if the step is drawn without its results.
    hides_results: bool,
    /// True if the reader must work out an election.
    has_election: bool,
    /// True if the voters in that election may still trust a leader.
    has_trust: bool,
    /// The lowest index whose commit is in question.
    first_index: u64,
    /// The line after which replication matters for a put or a read.
    replication_after: usize,
    /// The lowest term whose votes matter.
    first_term: u64,
    /// The number of the last `wins` before any hidden results, or 0.
    latest_win: usize,
}

impl<'a> Needs<'a> {
    /// `lines` are all lines up to the end of the step.
    fn of(director: &Director, step: &PerformedStep, lines: &'a [Line]) -> Self {
        let (earlier, own) =
            lines.split_at(lines.partition_point(|line| line.number < step.first_line));
        let hides_results = posing::shows_only_causes(step);
        let has_election = own.iter().any(|line| {
            line.statement.asks_who_can_win()
                || (hides_results && may_affect_votes(&line.statement))
        });
        let mut needs = Self {
            claims: Vec::new(),
            hides_results,
            has_election,
            has_trust: has_election
                && (director.script.has_pre_vote || director.script.checks_quorum),
            first_index: u64::MAX,
            replication_after: usize::MAX,
            first_term: u64::MAX,
            latest_win: latest_win(if hides_results { earlier } else { lines }, None),
        };
        for message in step.events.iter().flat_map(|event| &event.messages) {
            if hides_results && message.kind == MessageKind::RequestVote {
                needs.first_term = needs.first_term.min(message.term);
            }
        }
        for line in own {
            if let Statement::Question(question) = &line.statement {
                needs.add(director, &question.claim, lines);
            }
        }
        needs
    }

    fn add(&mut self, director: &Director, claim: &'a Claim, lines: &[Line]) {
        self.claims.push(claim);
        let mut need_after =
            |line: usize| self.replication_after = self.replication_after.min(line);
        match claim {
            Claim::EntryCommitted { index, .. } => self.first_index = self.first_index.min(*index),
            Claim::PutCommitted { operation, .. } => need_after(first_request(lines, operation)),
            Claim::Stores(_, key, value) => {
                let put = Operation::Put {
                    key: key.as_str().into(),
                    value: value.as_str().into(),
                };
                need_after(first_request(lines, &put));
            }
            // A read waits until its leader has committed an entry of its own term.
            Claim::ReadReturns(_) | Claim::ReadWaits | Claim::ReadRefused => {
                let asked = lines.iter().rev().find_map(|line| match line.statement {
                    Statement::Request {
                        at,
                        operation: Operation::Get { .. },
                    } => Some(at),
                    _ => None,
                });
                need_after(latest_win(lines, asked));
            }
            Claim::Voted { term, .. } => {
                for voter in subjects(director, claim) {
                    self.first_term = self
                        .first_term
                        .min(term.unwrap_or(director.cluster.term(voter)));
                }
            }
            _ => {}
        }
    }

    fn include(&self, line: &Line, retold: &RetoldLine) -> bool {
        let is_recent = line.number > self.latest_win;
        let for_commits =
            retold.last_index >= self.first_index || line.number > self.replication_after;
        let for_votes = retold.highest_term >= self.first_term && may_affect_votes(&line.statement);
        let is_unfinished = match line.statement {
            Statement::Send(_) | Statement::Restart(_) | Statement::Reboot(_)
                if self.has_trust && is_recent =>
            {
                return true;
            }
            Statement::HandOver { .. } | Statement::GiveUpHandover(_) => is_recent,
            Statement::DelayedArrives { .. } | Statement::ReplyArrives => true,
            _ => {
                line.delivery.request == MessageFate::Delayed
                    || line.delivery.reply != MessageFate::Arrives
            }
        };
        for_commits || for_votes || (self.hides_results && is_unfinished)
    }

    /// Describes the switches whose effects the reader must work out.
    fn settings(&self, script: &Script) -> Text {
        let mut sentences = Vec::new();
        if script.has_no_ops && self.hides_results && self.has_election {
            sentences.push(sentence!(given_no_op));
        }
        if script.has_pre_vote && self.has_election {
            sentences.push(sentence!(given_pre_vote));
        }
        if script.checks_quorum && self.has_election {
            sentences.push(sentence!(given_check_quorum));
        }
        if self
            .claims
            .iter()
            .any(|claim| matches!(claim, Claim::Configuration { at: None, .. }))
        {
            sentences.push(sentence!(given_whose_members));
        }
        Text::list(Join::Sentences, sentences)
    }
}

fn may_affect_votes(statement: &Statement) -> bool {
    matches!(
        statement,
        Statement::TimeOut(..)
            | Statement::Ask(_)
            | Statement::Elect(_)
            | Statement::HandOver { .. }
            | Statement::DelayedArrives { .. }
            | Statement::ReplyArrives
            | Statement::Lose(_)
    )
}

/// Returns the number of the last line in which this replica, or any, `wins`. Without one, returns 0.
fn latest_win(lines: &[Line], winner: Option<ReplicaId>) -> usize {
    let found = lines.iter().rfind(|line| match &line.statement {
        Statement::Elect(election) => {
            election.must_win && winner.is_none_or(|id| id == election.candidate)
        }
        _ => false,
    });
    found.map_or(0, |line| line.number)
}

/// Returns the number of the first line that requests a put. Without one, as for a put in a table, returns 0.
fn first_request(lines: &[Line], put: &Operation) -> usize {
    let found = lines.iter().find(|line| match &line.statement {
        Statement::Request { operation, .. } => operation == put,
        _ => false,
    });
    found.map_or(0, |line| line.number)
}
