//! Chooses the sentences of a step's slide, which has room for fewer than a page.
//!
//! A page repeats the story's changed rules in each step. Slides give them once, and afterwards only a short reminder
//! beside the step's number. The *premises*, from which the audience can answer a question, go once it is answered.

use raftarium_sentence::sentence;

use super::styled::{StyledText, TextStyle};
use super::{PictureSource, prose};
use crate::story::painter::drawing::Ink;

/// A caption, a warning or a similar text.
pub(crate) struct SlideParagraph {
    pub text: StyledText,
    pub ink: Ink,
    pub prominence: Prominence,
}

#[derive(Clone, Copy)]
pub(crate) enum Prominence {
    /// The text has the size of a caption.
    Main,
    /// The text has the size of a label.
    Aside,
}

impl SlideParagraph {
    pub(crate) fn main(text: StyledText, ink: Ink) -> Self {
        Self {
            text,
            ink,
            prominence: Prominence::Main,
        }
    }

    pub(crate) fn aside(words: &str, ink: Ink) -> Self {
        let mut text = StyledText::default();
        text.push_literal(words, TextStyle::default());
        Self {
            text,
            ink,
            prominence: Prominence::Aside,
        }
    }
}

/// Returns the paragraphs of a step, from top to bottom. The first is the caption, which may be empty.
pub(crate) fn of_step(
    source: &PictureSource,
    step: usize,
    first_shown_step: usize,
) -> Vec<SlideParagraph> {
    let is_answered = source.open_step != Some(step);
    let prose = prose::of_panel(source, step, "", is_answered);
    let mut paragraphs = vec![SlideParagraph::main(prose.caption, Ink::Normal)];
    if step == first_shown_step {
        for rule in &prose.rules {
            let ink = if rule.is_active_bug {
                Ink::Danger
            } else {
                Ink::Muted
            };
            paragraphs.push(SlideParagraph::aside(&rule.words, ink));
        }
    }
    for warning in &prose.warnings {
        paragraphs.push(SlideParagraph::aside(warning, Ink::Danger));
    }
    if !is_answered && let Some(premises) = &prose.premises {
        paragraphs.push(SlideParagraph::aside(premises, Ink::Muted));
    }
    for question in prose.questions {
        paragraphs.push(SlideParagraph::main(question.prompt, Ink::Accent));
        if let Some(answer) = &question.answer {
            paragraphs.push(SlideParagraph::aside(answer, Ink::Normal));
        }
    }
    paragraphs
}

/// Returns the words that keep a single slide from being taken for correct Raft. They are empty if it is.
pub(crate) fn reminder(source: &PictureSource) -> String {
    let rules = &source.story.rules;
    if rules.iter().any(|rule| rule.is_bug && rule.applies) {
        source.words(&sentence!(label_with_bug))
    } else {
        String::new()
    }
}
