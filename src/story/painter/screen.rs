//! Arranges a story for a page, where the stepper plays it.
//!
//! A step's picture is HTML: `div.picture` holds `svg.names`, `div.lifelines` with an `svg` that may scroll, and
//! `svg.state`. The picture's second class is `beside`, `below` or `alone`, for the place of the state. Sizes are in
//! `em`, of 16 pixels, and all steps have the same height.
//!
//! The markup shows the end of the step. After `n` of its columns, a group is visible if
//! `data-from <= n < data-until`, where a missing bound is open. Hidden groups have `display="none"`. Each column is a
//! `g.exchange`. It begins with a `desc.sentence`, a `desc.fields` for each different message, and a `rect.area`.

use raftarium_sentence::{Join, Text, sentence};
use serde::Serialize;

use super::lifelines::Lettering;
use super::rows::{self, Row};
use super::state::{role_label, store_lines};
use super::{Arrangement, Painter};
use crate::story::{StoryEntry, StoryMessage};
use crate::svg::Svg;
use crate::svg::typeset::Font;

/// The number of a log's last entries that a screen reader hears.
const SPOKEN_MAX: usize = 20;

/// A story as markup for a page. The author's texts are escaped in all HTML.
#[derive(Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ScreenPictures {
    /// All steps of the story.
    pub steps: Vec<ScreenStep>,
    /// The legend for all steps, as HTML.
    pub legend: String,
}

/// A step as markup for a page.
#[derive(Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ScreenStep {
    /// The caption, as HTML.
    pub caption: String,
    /// The harm and any other warning below the caption, as plain text.
    pub warning: String,
    /// The picture, as HTML. It is empty outside the chosen range.
    pub picture: String,
    /// The number of columns that play.
    pub columns: usize,
    /// The roles, logs and stores at the end, as plain text for screen readers. It is empty outside the chosen range.
    pub description: String,
    /// The questions about the end of the step.
    pub questions: Vec<ScreenQuestion>,
    /// The parts to show instead, until all those questions are answered. It is absent outside the chosen range.
    pub unanswered: Option<UnansweredStep>,
}

/// A question as markup for a page.
#[derive(Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ScreenQuestion {
    /// The question, as HTML.
    pub prompt: String,
    /// True for “yes”.
    pub answer: bool,
    /// The answer with its reason, as plain text.
    pub explanation: String,
}

/// The parts of a [`ScreenStep`], without anything that gives away an answer.
#[derive(Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct UnansweredStep {
    /// The step. Its picture has the same size as the complete one.
    pub step: Box<ScreenStep>,
    /// The legend, as HTML.
    pub legend: String,
    /// The sentences of each event that has some.
    pub narration: Vec<String>,
}

impl Painter<'_> {
    /// Returns the markup for a page.
    pub fn screen(&self) -> ScreenPictures {
        let mut steps: Vec<_> = (0..self.story.steps.len())
            .map(|position| self.undrawn(position))
            .collect();
        self.each_step(&mut |position, rows| {
            let step = &mut steps[position];
            self.draw_step(step, position, rows);
            if !step.questions.is_empty() {
                step.unanswered = Some(self.unanswered(position..position + 1, |painter| {
                    painter.unanswered_step(position)
                }));
            }
        });
        ScreenPictures {
            steps,
            legend: self.inline_legend(self.story.steps.len()),
        }
    }

    fn undrawn(&self, position: usize) -> ScreenStep {
        let step = &self.story.steps[position];
        let warnings = step
            .harm()
            .map(|harm| harm.text.clone())
            .into_iter()
            .chain(self.scattered_sides(position))
            .chain(self.pending.cloned());
        let questions = step.questions.iter().map(|question| ScreenQuestion {
            prompt: self.prompt(question).html(),
            answer: question.answer,
            explanation: self.words(&question.explanation()),
        });
        ScreenStep {
            caption: self.caption(position, "").html(),
            warning: self.words(&Text::list(Join::Sentences, warnings)),
            picture: String::new(),
            columns: self.playing_columns(position),
            description: String::new(),
            questions: questions.collect(),
            unanswered: None,
        }
    }

    fn draw_step(&self, step: &mut ScreenStep, position: usize, rows: &mut [Row]) {
        step.picture = self.picture(position, rows).into_markup();
        let described = rows.iter().map(|row| self.described(row));
        step.description = self.words(&Text::list(Join::Sentences, described));
    }

    fn unanswered_step(&self, position: usize) -> UnansweredStep {
        let mut step = ScreenStep {
            questions: Vec::new(),
            ..self.undrawn(position)
        };
        self.each_step(&mut |position, rows| self.draw_step(&mut step, position, rows));
        let events = self.story.steps[position]
            .events
            .iter()
            .filter(|event| !event.sentences.is_empty());
        UnansweredStep {
            step: Box::new(step),
            legend: self.inline_legend(self.story.steps.len()),
            narration: events
                .map(|event| self.words(&Text::list(Join::Sentences, &event.sentences)))
                .collect(),
        }
    }

    /// Returns the legend of this many steps from the first.
    pub(crate) fn inline_legend(&self, steps: usize) -> String {
        let (legend, height) = self.legend(0..steps, false);
        inline("legend", (self.width, height), legend).into_markup()
    }

    fn playing_columns(&self, position: usize) -> usize {
        if self.arrangement == Arrangement::Alone {
            0
        } else {
            self.timeline.steps[position].len()
        }
    }

    fn picture(&self, position: usize, rows: &mut [Row]) -> Svg {
        let (mut parts, height) = (Svg::default(), self.lifelines_height());
        if self.arrangement != Arrangement::Alone {
            let columns = self.measured(position);
            let range = &self.timeline.steps[position];
            let (mut svg, mut x) = self.history(range.start, &self.earlier(position, &columns));
            for (played, column) in (1..).zip(&columns) {
                let exchange = svg
                    .group(self.details(column))
                    .containing(self.column(column));
                exchange
                    .set("class", "exchange")
                    .set("data-from", played)
                    .at(x, 0);
                x += column.width;
            }
            let width = x.max(self.last_room());
            svg.group(self.stretch(range.end, [x, width]))
                .set("data-from", columns.len());
            parts.append(inline("names", (self.names_width, height), self.names()));
            parts
                .element("div")
                .set("class", "lifelines")
                .containing(inline("columns", (width, height), svg));
        }
        parts.append(inline(
            "state",
            self.state_size(),
            self.changing_state(position, rows),
        ));
        let class = match self.arrangement {
            Arrangement::Beside => "picture beside",
            Arrangement::Below => "picture below",
            Arrangement::Alone => "picture alone",
        };
        let mut picture = Svg::default();
        picture.element("div").set("class", class).containing(parts);
        picture
    }

    /// Draws each version that a row has during the step, and applies the step.
    fn changing_state(&self, position: usize, rows: &mut [Row]) -> Svg {
        let (step, range) = (&self.story.steps[position], &self.timeline.steps[position]);
        let places = self.shown_places(step, rows);
        let (mut svg, count) = (self.state_headings(&places), self.playing_columns(position));
        let mut passing = |content, from: usize, until: usize| {
            svg.group(content)
                .set("data-from", from)
                .set("data-until", until)
                .set("display", "none");
        };
        let (mut since, mut harmed) = (vec![0; rows.len()], 0);
        for (played, at) in (1..).zip(range.clone()) {
            let events = self.timeline.columns[at].events;
            if played <= count {
                passing(
                    self.state_surroundings(&self.timeline.moments[at]),
                    played - 1,
                    played,
                );
                for (row, since) in rows.iter().zip(&mut since) {
                    if events
                        .iter()
                        .flat_map(|event| &event.changes)
                        .any(|change| change.id == row.state.id)
                    {
                        passing(self.state_row(row, &places), *since, played);
                        *since = played;
                    }
                }
                if events.iter().any(|event| event.harm.is_some()) {
                    harmed = played;
                }
            }
            rows::apply(rows, events);
        }
        svg.group(self.state_surroundings(&self.timeline.moments[range.end]))
            .set("data-from", count);
        for (row, since) in rows.iter().zip(since) {
            svg.group(self.state_row(row, &places))
                .set("class", "replica")
                .set("data-from", since);
        }
        if let Some(harm) = step.harm() {
            svg.group(self.state_harm(harm, &places))
                .set("data-from", harmed);
        }
        svg
    }

    /// Writes a column's sentences and the fields of its messages, and the area that shows them.
    fn details(&self, lettering: &Lettering) -> Svg {
        let (mut svg, column) = (Svg::default(), &self.timeline.columns[lettering.position]);
        let mut describe = |class, words: &str| {
            let mut content = Svg::default();
            content.characters(words);
            svg.element("desc").set("class", class).containing(content);
        };
        let sentences = column.events.iter().flat_map(|event| &event.sentences);
        describe(
            "sentence",
            &self.words(&Text::list(Join::Sentences, sentences)),
        );
        for messages in [column.messages, column.replies] {
            let alike = messages.chunk_by(|one, next| one.fields == next.fields);
            for messages in alike.filter(|messages| !messages[0].fields.is_empty()) {
                describe("fields", &self.fields(messages));
            }
        }
        svg.rect(0, 1, lettering.width, self.lifelines_height() - 2)
            .set("class", "area")
            .set("rx", 6)
            .set("pointer-events", "all")
            .fill("none");
        svg
    }

    /// Writes messages with equal fields as one line, such as `B, C → A: reply(term=1, success=true)`.
    fn fields(&self, messages: &[StoryMessage]) -> String {
        let names = |end: fn(&StoryMessage) -> u16| {
            let mut names: Vec<&str> = messages
                .iter()
                .map(|it| &*self.story.names[usize::from(end(it)) - 1])
                .collect();
            names.dedup();
            names.join(", ")
        };
        let fields: Vec<_> = messages[0]
            .fields
            .iter()
            .map(|(name, value)| format!("{name}={value}"))
            .collect();
        let (from, to, title) = (
            names(|it| it.from),
            names(|it| it.to),
            self.words(&messages[0].title),
        );
        format!("{from} → {to}: {title}({})", fields.join(", "))
    }

    fn described(&self, Row { state, .. }: &Row) -> Text {
        let (name, (role, _)) = (
            &self.story.names[usize::from(state.id) - 1],
            role_label(state),
        );
        let mut facts = vec![role, sentence!(label_term, term = state.term)];
        facts.extend(self.voters(state));
        facts.extend(state.votes.map(|count| sentence!(label_votes, count)));
        facts.extend(
            (state.snapshot > 0).then(|| sentence!(label_snapshot_through, index = state.snapshot)),
        );
        let skipped = (self.story.first_index - 1).max(state.length().saturating_sub(SPOKEN_MAX));
        if state.length() > skipped {
            let entry = |StoryEntry { term, command }: &StoryEntry| {
                if command.is_empty() {
                    sentence!(label_term, term)
                } else {
                    sentence!(spoken_entry, term, command)
                }
            };
            let entries = Text::list(Join::Items, state.appended[skipped..].iter().map(entry));
            facts.push(sentence!(spoken_log, first = skipped + 1, entries));
            facts.extend(
                (!self.hides_commits).then(|| sentence!(spoken_commit, index = state.commit)),
            );
        }
        if state.keys > 0 {
            facts.push(sentence!(
                spoken_store,
                values = store_lines(state, state.store.len()).join(", ")
            ));
        }
        sentence!(
            spoken_replica,
            name,
            facts = Text::list(Join::Clauses, facts)
        )
    }
}

/// Wraps a drawing in an `svg` element whose size follows the page's font.
fn inline(class: &str, (width, height): (i32, i32), drawing: Svg) -> Svg {
    let em = |pixels: i32| format!("{}.{:04}em", pixels / 16, pixels % 16 * 625);
    let (mut svg, mut content) = (Svg::default(), Svg::default());
    content.group(drawing).set("font-size", Font::SMALL.size);
    svg.element("svg")
        .set("class", class)
        .set("viewBox", format_args!("0 0 {width} {height}"))
        .set("width", em(width))
        .set("height", em(height))
        .containing(content);
    svg
}
