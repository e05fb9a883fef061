//! Words the facts from which a reader can answer a question: the settings, and the lines without their results.
//!
//! Beside a picture, the reader gets only the question's *premises* that the picture does not show. The narration and
//! the alternative text must do without the picture, and so have everything.

use raftarium_sentence::{Join, Text, sentence};

use super::PictureSource;
use crate::story::{PerformedStep, RetoldLine, posing};

/// Returns the premises that a step's picture does not show. Most pictures need none.
pub(super) fn beside_picture(source: &PictureSource, position: usize) -> Text {
    let steps = &source.story.steps;
    let step = &steps[position];
    let hides_results = source.open_step == Some(position) && posing::shows_only_causes(step);
    let mut sentences = vec![step.premises.settings.clone()];

    let is_needed = |line: &RetoldLine| is_premise(line, &steps[position..=position]);
    let is_new =
        |line: &RetoldLine| is_needed(line) && !is_premise(line, shown_before(source, position));
    // The opening picture shows the effects of the set-up's last entries and faults.
    let set_up = &source.story.set_up;
    let last = set_up
        .iter()
        .rposition(|line| is_needed(line) && !line.shows_in_state);
    let set_up = &set_up[..last.map_or(0, |last| last + 1)];
    if set_up.iter().any(is_new) {
        sentences.push(sentence!(given_set_up, lines = listed(set_up, &is_needed)));
    }
    let lines = listed(&step.lines, &|line| {
        let is_drawn = source.has_lifelines && (line.is_evident || !hides_results);
        !is_drawn && is_premise(line, &steps[position..])
    });
    if !lines.is_empty() {
        sentences.push(sentence!(given_lines, lines));
    }
    // A question about roles, terms or logs leaves them drawn as they were before the step. The reader must be told.
    if hides_results && !step.lines.is_empty() {
        sentences.push(sentence!(shown_before));
    }
    Text::list(Join::Sentences, sentences)
}

/// Returns all settings if a step has questions, and also the whole set-up if they are the first that the reader sees.
pub(super) fn background(source: &PictureSource, position: usize) -> Text {
    let story = source.story;
    if story.steps[position].questions.is_empty() {
        return Text::default();
    }
    let is_first = shown_before(source, position)
        .iter()
        .all(|step| step.questions.is_empty());
    if !is_first || story.set_up.is_empty() {
        return story.settings.clone();
    }
    let lines = listed(&story.set_up, &|_| true);
    story.settings.clone().then(sentence!(given_set_up, lines))
}

/// Returns the background and all lines of a step, for a reader who does not see the picture.
pub(super) fn complete(source: &PictureSource, position: usize) -> Text {
    let background = background(source, position);
    let lines = listed(&source.story.steps[position].lines, &|_| true);
    if lines.is_empty() {
        return background;
    }
    background.then(sentence!(given_lines, lines))
}

fn shown_before<'a>(source: &PictureSource<'a>, position: usize) -> &'a [PerformedStep] {
    &source.story.steps[source.first_step.min(position)..position]
}

/// True if a question in one of these steps can depend on the line.
fn is_premise(line: &RetoldLine, steps: &[PerformedStep]) -> bool {
    steps
        .iter()
        .any(|step| step.premises.lines.binary_search(&line.number).is_ok())
}

fn listed(lines: &[RetoldLine], is_wanted: &dyn Fn(&RetoldLine) -> bool) -> Text {
    let wanted = lines.iter().filter(|line| is_wanted(line));
    Text::list(Join::Sentences, wanted.map(|line| &line.sentence))
}
