//! Performs `? CLAIM`, whose answer and reason come from the cluster.
//!
//! The claim `A leads` stops the story if it is false. The question `? A leads` is checked in the same way, but its
//! result is stored with the step, for the reader to guess. The lines before a question are also *retold*: put into
//! sentences that say what the author wrote, without the results.

use std::mem::take;

use raftarium_sentence::{Join, Text, sentence};

use super::finding::Finding;
use super::state::Cluster;
use super::{Director, Named, Outcome, claims, doubts, premises};
use crate::story::grammar::{Claim, Statement};
use crate::story::question::Question;
use crate::story::script::Line;
use crate::story::{QuestionSubject, RetoldLine, StoryQuestion, retelling};

/// The limit on questions. It bounds the work of the painter, which copies the story for each step that has some.
const QUESTIONS_MAX: usize = 100;

/// Ends the step, and gives it the question. If nothing has happened since the last step, that one gets it, because
/// its picture would show the answer.
pub(super) fn ask_reader(director: &mut Director, question: &Question) -> Outcome {
    let steps = &director.transcript.performance.steps;
    if steps.iter().map(|step| step.questions.len()).sum::<usize>() >= QUESTIONS_MAX {
        return Err(sentence!(too_many_questions, count = QUESTIONS_MAX));
    }
    if director.transcript.has_unfinished_step() {
        director.end_step();
    }
    let answered = answer(director, question);
    // Lines without any event have not begun a new step, so they belong to this one.
    let idle_lines = take(&mut director.transcript.step.lines);
    let step = director.transcript.extend_last_step();
    step.lines.extend(idle_lines);
    step.questions.push(answered);
    director.transcript.extend_last_step().premises = premises::of_last_step(director);
    Ok(())
}

/// Checks a question's claim, and returns the question with its answer.
fn answer(director: &mut Director, question: &Question) -> StoryQuestion {
    doubts::doubt_claim(director, &question.claim);
    doubts::doubt_inherited_commit(director, &question.claim);
    let findings = claims::check(director, &question.claim);
    // A claim must hold for each named replica. So if only B leads, `B C lead` and `B C do not lead` are both false,
    // which would confuse the reader. The second is therefore asked about at least one of them, unless the author has
    // worded the question.
    let denies_several = claims::has_not(&question.claim) && findings.len() > 1;
    let asks_for_any = denies_several && question.wording.is_none();
    let is_mixed = findings.iter().any(|it| it.holds) && findings.iter().any(|it| !it.holds);
    if denies_several && is_mixed {
        director
            .transcript
            .warn_author(&sentence!(doubt_mixed_denial));
    }
    let finding = if asks_for_any {
        Finding::of_any(findings)
    } else {
        Finding::of_all(findings)
    };
    StoryQuestion {
        claim: question.text.clone(),
        retold_claim: retelling::claim(director.script, &question.claim),
        wording: question.wording.clone(),
        asks_for_any,
        answer: finding.holds,
        reason: finding.reason,
        subject: subject_of(&director.cluster, &question.claim),
    }
}

/// Puts the present line into words, for the questions that follow it.
pub(super) fn retell(director: &mut Director, line: &Line) {
    let transcript = &mut director.transcript;
    let names_messages = matches!(line.statement, Statement::Ask(_) | Statement::Send(_));
    // If `A sends to all` has reached no replica, “A sends” would be false. The narration says what happened instead.
    let sentence = if names_messages && !transcript.line_has_sent() {
        Text::list(
            Join::Sentences,
            transcript
                .events_of_line()
                .flat_map(|event| &event.sentences),
        )
    } else {
        retelling::line(director.script, line)
    };
    let cluster = &director.cluster;
    transcript.step.lines.push(RetoldLine {
        number: line.number,
        sentence,
        is_evident: premises::is_evident(director.script, line),
        shows_in_state: premises::shows_in_state(&line.statement),
        last_index: director.shown.longest as u64,
        highest_term: cluster.all().map(|id| cluster.term(id)).max().unwrap_or(0),
    });
}

/// Ends the step with a caption. Directly after a question, the caption is that of the question's step.
pub(super) fn caption(director: &mut Director, text: &str) {
    if !director.transcript.directly_follows_question() {
        director.end_step();
    }
    let step = director.transcript.extend_last_step();
    step.caption = (!text.is_empty()).then(|| text.to_owned());
}

/// Classifies a claim, which decides how much the picture hides until the reader answers (see `posing`).
///
/// `Commit` asks whether a leader has committed an entry. `Knowledge` asks about the consequences: a follower's commit
/// index or store, or a read. `State` is a role, a term, a vote, a log or a configuration.
fn subject_of(cluster: &Cluster, claim: &Claim) -> QuestionSubject {
    match claim {
        // To judge who can win, the reader needs the same picture as for a commit: the roles and the logs.
        Claim::EntryCommitted { at: None, .. }
        | Claim::PutCommitted { .. }
        | Claim::CanWin { .. } => QuestionSubject::Commit,
        // A leader needs no announcement to know of its own commit.
        Claim::EntryCommitted {
            at: Some(named), ..
        }
        | Claim::Stores(named, ..)
            if lists_only_leaders(cluster, Named::of(named)) =>
        {
            QuestionSubject::Commit
        }
        Claim::EntryCommitted { .. }
        | Claim::Stores(..)
        | Claim::ReadReturns(_)
        | Claim::ReadWaits
        | Claim::ReadRefused => QuestionSubject::Knowledge,
        _ => QuestionSubject::State,
    }
}

fn lists_only_leaders(cluster: &Cluster, named: Named) -> bool {
    match named {
        Named::All => false,
        Named::These(ids) => ids.iter().all(|&id| cluster.leads(id)),
    }
}
