//! Spells out explanations in English, so that the tests can read their claims.

use raftarium_raft::Decision;
use raftarium_sentence::Text;
use raftarium_sim::causality::{CausalGraph, Trail};
use raftarium_sim::why::{Explanation, Question};
use raftarium_sim::{Timeline, World};

/// An [`Explanation`] in English.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Why {
    pub(super) answer: String,
    pub(super) rule: String,
    pub(super) decision: Option<Decision>,
    pub(super) needs: Vec<String>,
    pub(super) broken: Option<String>,
    pub(super) trail: Option<Trail>,
}

pub(super) trait AskWorld {
    fn why(&self, question: Question) -> Option<Why>;
}

pub(super) trait AskTimeline {
    fn why(&self, question: Question, traced: Option<&CausalGraph>) -> Option<Why>;
}

impl AskWorld for World {
    fn why(&self, question: Question) -> Option<Why> {
        self.explain(question).as_ref().map(english)
    }
}

impl AskTimeline for Timeline {
    fn why(&self, question: Question, traced: Option<&CausalGraph>) -> Option<Why> {
        self.explain(question, traced).as_ref().map(english)
    }
}

fn english(explanation: &Explanation) -> Why {
    Why {
        answer: explanation.answer.english(),
        rule: explanation.rule.english(),
        decision: explanation.decision,
        needs: explanation.needs.iter().map(Text::english).collect(),
        broken: explanation.broken.as_ref().map(Text::english),
        trail: explanation.trail,
    }
}
