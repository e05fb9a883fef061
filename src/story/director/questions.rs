//! Performs `? CLAIM`, whose answer and reason come from the cluster.

use raftarium_sentence::sentence;

use super::{Director, Outcome, claims, doubts};
use crate::story::grammar::Claim;
use crate::story::question::Question;
use crate::story::{QuestionSubject, StoryQuestion};

/// The painter copies the story for each step with questions.
const QUESTIONS_MAX: usize = 100;

/// Ends the step, and gives it the question. If nothing has happened since the last step, that one gets it, because
/// its picture would show the answer.
pub(super) fn ask_reader(director: &mut Director, question: &Question) -> Outcome {
    let steps = &director.transcript.performance.steps;
    if steps.iter().map(|step| step.questions.len()).sum::<usize>() >= QUESTIONS_MAX {
        return Err(sentence!(too_many_questions, count = QUESTIONS_MAX));
    }
    if !director.transcript.step.events.is_empty() || steps.is_empty() {
        director.end_step(None);
    }
    doubts::doubt_claim(director, &question.claim);
    let (answer, reason) = claims::check(director, &question.claim);
    let step = director
        .transcript
        .performance
        .steps
        .last_mut()
        .expect("a step has ended");
    step.last_line = director.transcript.step.last_line;
    step.questions.push(StoryQuestion {
        claim: question.text.clone(),
        wording: question.wording.clone(),
        answer,
        reason,
        subject: subject_of(&question.claim),
    });
    Ok(())
}

/// Ends the step with a caption. Directly after a question, the caption is that of the question's step.
pub(super) fn caption(director: &mut Director, text: &str) {
    match director.transcript.performance.steps.last_mut() {
        Some(step)
            if director.transcript.step.events.is_empty()
                && step.caption.is_none()
                && !step.questions.is_empty() =>
        {
            step.caption = Some(text.to_owned()).filter(|text| !text.is_empty());
            step.last_line = director.transcript.step.last_line;
        }
        _ => director.end_step(Some(text.into())),
    }
}

fn subject_of(claim: &Claim) -> QuestionSubject {
    match claim {
        Claim::EntryCommitted { at: None, .. } | Claim::PutCommitted { .. } => {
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
