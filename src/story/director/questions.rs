//! Performs `? CLAIM`, whose answer and reason come from the cluster.

use raftarium_sentence::sentence;

use super::{Director, Outcome};
use crate::story::grammar::Claim;
use crate::story::question::Question;
use crate::story::{QuestionSubject, StoryQuestion};

/// The painter copies the story for each step with questions.
const QUESTIONS_MAX: usize = 100;

impl Director<'_> {
    /// Ends the step, and gives it the question. If nothing has happened since the last step, that one gets it, because
    /// its picture would show the answer.
    pub(super) fn ask_reader(&mut self, question: &Question) -> Outcome {
        let steps = &self.performance.steps;
        if steps.iter().map(|step| step.questions.len()).sum::<usize>() >= QUESTIONS_MAX {
            return Err(sentence!(too_many_questions, count = QUESTIONS_MAX));
        }
        if !self.step.events.is_empty() || steps.is_empty() {
            self.end_step(None);
        }
        self.doubt_claim(&question.claim);
        let (answer, reason) = self.check(&question.claim);
        let step = self.performance.steps.last_mut().expect("a step has ended");
        step.last_line = self.step.last_line;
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
    pub(super) fn caption(&mut self, text: &str) {
        match self.performance.steps.last_mut() {
            Some(step)
                if self.step.events.is_empty()
                    && step.caption.is_none()
                    && !step.questions.is_empty() =>
            {
                step.caption = Some(text.to_owned()).filter(|text| !text.is_empty());
                step.last_line = self.step.last_line;
            }
            _ => self.end_step(Some(text.into())),
        }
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
