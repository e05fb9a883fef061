//! Chooses the sentences around a picture: the changed rules, the caption, the warnings and the questions.
//!
//! The *premises* of a question are the facts from which the reader can answer it, which `recital` words. A step is
//! *open* while its questions are unanswered.

use raftarium_sentence::{Join, Text, sentence};

use super::styled::{StyledText, TextStyle};
use super::{PictureSource, markdown, network, recital};
use crate::story::{PerformedStep, StoryQuestion};

/// The number of sentences that stand in for a missing caption. The picture shows the rest.
const CAPTION_SENTENCES_MAX: usize = 3;

/// The sentences of a step's panel, from top to bottom. The picture goes between the rules and the caption.
pub(crate) struct PanelProse {
    pub rules: Vec<RuleNote>,
    pub caption: StyledText,
    pub warnings: Vec<String>,
    /// The facts that a question depends on, and that the picture does not show.
    pub premises: Option<String>,
    pub questions: Vec<PrintedQuestion>,
    /// The remark that the steps after these questions are left out.
    pub omission: Option<String>,
}

impl PanelProse {
    /// True if any sentence follows the caption.
    pub(crate) fn has_more_than_caption(&self) -> bool {
        !self.warnings.is_empty() || self.premises.is_some() || !self.questions.is_empty()
    }
}

/// The sentence about a story's `bug:` line, which breaks Raft, or its `rule:` line, which selects a correct variant.
pub(crate) struct RuleNote {
    pub words: String,
    pub is_active_bug: bool,
}

pub(crate) struct PrintedQuestion {
    pub prompt: StyledText,
    /// The answer with its reason, if answers are shown.
    pub answer: Option<String>,
}

/// Returns the sentences of a step's panel. `prefix` begins the caption, and is a number such as `2. `, or empty.
pub(crate) fn of_panel(
    source: &PictureSource,
    step: usize,
    prefix: &str,
    shows_answers: bool,
) -> PanelProse {
    let questions = &source.story.steps[step].questions;
    let rules = source.story.rules.iter().map(|rule| RuleNote {
        words: source.words(&rule.note()),
        is_active_bug: rule.is_bug && rule.applies,
    });
    let printed = questions.iter().map(|question| PrintedQuestion {
        prompt: prompt(source, question),
        answer: shows_answers.then(|| source.words(&question.explanation())),
    });
    let premises = recital::beside_picture(source, step);
    let omits_steps = source.is_cut_short && source.open_step == Some(step);
    PanelProse {
        rules: rules.collect(),
        caption: caption(source, step).with_prefix(prefix),
        warnings: warnings(source, step)
            .iter()
            .map(|text| source.words(text))
            .collect(),
        premises: (!premises.is_empty()).then(|| source.words(&premises)),
        questions: printed.collect(),
        omission: omits_steps.then(|| source.words(&sentence!(steps_omitted))),
    }
}

/// Returns the author's caption, or else a generated one.
pub(crate) fn caption(source: &PictureSource, step: usize) -> StyledText {
    let step = &source.story.steps[step];
    match &step.caption {
        Some(written) => markdown::read(written),
        None => StyledText::literal(&generated_caption(source, step)),
    }
}

/// Describes the last line of a step that has no caption. The first case that applies decides:
///
/// 1. This step asks a question. The caption is empty, because the question takes its place.
/// 2. A later step asks one, so `step.lines` is filled. The last line is retold without its results, which might give
///    the answer away.
/// 3. Otherwise the caption has the first sentences about the last line's events, including their results.
fn generated_caption(source: &PictureSource, step: &PerformedStep) -> String {
    if !step.questions.is_empty() {
        return String::new();
    }
    if let Some(line) = step.lines.last() {
        return source.words(&line.sentence);
    }
    let last_line = step.events.last().map(|event| event.line);
    let events = step
        .events
        .iter()
        .filter(|event| Some(event.line) == last_line);
    let sentences = events.flat_map(|event| &event.sentences);
    source.words(&Text::list(
        Join::Sentences,
        sentences.take(CAPTION_SENTENCES_MAX),
    ))
}

/// Returns the author's wording of a question, or else its claim, as in “Is this true? **x=1 is committed**”.
pub(crate) fn prompt(source: &PictureSource, question: &StoryQuestion) -> StyledText {
    if let Some(wording) = &question.wording {
        return markdown::read(wording);
    }
    let opening = if question.asks_for_any {
        sentence!(question_any)
    } else {
        sentence!(question)
    };
    let mut prompt = StyledText::literal(&(source.words(&opening) + " "));
    prompt.push_literal(
        &question.translated_claim(source.translate),
        TextStyle::strong(),
    );
    prompt
}

/// Returns a step's warnings as one paragraph, for a screen. An open step has its premises there too.
pub(crate) fn warning_paragraph(source: &PictureSource, step: usize) -> String {
    let mut sentences = warnings(source, step);
    if source.open_step == Some(step) {
        sentences.push(recital::beside_picture(source, step));
    }
    source.words(&Text::list(Join::Sentences, sentences))
}

/// Returns the reason why the story stops early, if it does.
pub(crate) fn error(source: &PictureSource) -> Option<String> {
    let error = source.story.error.as_ref()?;
    Some(source.words(&sentence!(error, line = error.line, message = error.text)))
}

fn warnings(source: &PictureSource, step: usize) -> Vec<Text> {
    let mut warnings = source.story.steps[step].harm_sentences();
    warnings.extend(network_warning(source, step));
    warnings
}

/// Names the faults of the network at the end of a step that a line between two rows cannot show: a split such as
/// `A, C | B`, and cut links.
fn network_warning(source: &PictureSource, step: usize) -> Option<Text> {
    let state = source.timeline.after_step(step);
    let names = &source.story.names;
    let mut sentences = Vec::new();
    if network::has_scattered_sides(state)
        && let Some(sides) = network::list_sides(state, names)
    {
        sentences.push(sentence!(sides_now, sides));
    }
    if let Some(links) = network::list_links(&network::cut_links(state), names) {
        sentences.push(sentence!(cuts_now, links));
    }
    sentences.into_iter().reduce(Text::then)
}
