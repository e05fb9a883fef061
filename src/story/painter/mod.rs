//! Draws a performance as SVG. Each replica is a lifeline that ends in its role, its log and its store.
//!
//! | module | job |
//! |---|---|
//! | `options` | the author's choices |
//! | `columns` | groups the events into columns, and finds their labels |
//! | `lifelines`, `links`, `marks` | measure and draw columns |
//! | `rows` | follows the replicas through the steps, and chooses the indexes that a long log shows |
//! | `state` | measures and draws roles, logs and stores |
//! | `caption`, `legend` | the texts around a picture |
//! | `unanswered` | hides the answers to a step's questions |
//! | `paper` | arranges these parts for files and print, where a long step wraps |
//! | `screen` | arranges them for the page, where a long step scrolls and plays |
//!
//! Each text has a place of its own, and a column is as wide as its texts need. So no texts overlap, and none shrinks.

mod caption;
mod columns;
mod legend;
mod lifelines;
mod links;
mod marks;
mod options;
mod paper;
mod rows;
mod screen;
mod state;
mod unanswered;

use std::ops::Range;

use raftarium_sentence::{Text, sentence};

pub use options::{PictureOptions, StoryView};
pub use screen::{ScreenPictures, ScreenQuestion, ScreenStep, UnansweredStep};

use super::StoryPerformance;
use crate::svg::typeset::Font;
use crate::svg::{Colours, Svg, Translate, times};
use columns::Timeline;
use lifelines::{LEAD, Lettering};
use state::StateLayout;

const MARGIN: i32 = 10;
/// The distance between lifelines.
const ROW: i32 = 44;
/// The room for the two lines above a column.
const HEADING: i32 = 32;
const CLIENT_ROW: i32 = 28;
/// The distance between lines of small text.
const LINE: i32 = 14;
const NAME: Font = Font::of(13).bold();
/// If the logs leave the lifelines less room than this, they go below them.
const LIFELINES_WIDTH_MIN: i32 = 280;
const ELECTIONS_WIDTH_MIN: i32 = 200;
/// The greatest product of columns and replicas in one picture. A larger picture shows only the logs.
const CROSSINGS_MAX: usize = 10_000;

/// The place of the roles, logs and stores.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Arrangement {
    Beside,
    Below,
    /// There are no lifelines.
    Alone,
}

/// A story with the measures that all its steps share, so that nothing moves from step to step.
pub struct Painter<'a> {
    story: &'a StoryPerformance,
    options: &'a PictureOptions,
    colours: &'a Colours,
    translate: Translate<'a>,
    width: i32,
    timeline: Timeline<'a>,
    has_client: bool,
    /// The width of the names, with the margin before them.
    names_width: i32,
    arrangement: Arrangement,
    state: StateLayout,
    /// True while a question keeps the commits secret.
    hides_commits: bool,
    /// The sentence about the lines of the last step whose results a question keeps secret.
    pending: Option<&'a Text>,
}

impl<'a> Painter<'a> {
    /// Measures a story.
    pub fn new(
        story: &'a StoryPerformance,
        options: &'a PictureOptions,
        translate: Translate<'a>,
    ) -> Self {
        let width = options
            .width
            .clamp(PictureOptions::WIDTH_MIN, PictureOptions::WIDTH_MAX);
        let timeline = Timeline::of(story);
        let has_client = timeline
            .columns
            .iter()
            .any(|column| column.client_message().is_some());
        let client_width = if has_client {
            Font::SMALL.width(&translate(&sentence!(label_client)))
        } else {
            0
        };
        let name_width = story
            .names
            .iter()
            .map(|name| NAME.width(name))
            .fold(client_width, i32::max);
        let mut painter = Self {
            story,
            options,
            colours: &options.colours,
            translate,
            width,
            timeline,
            has_client,
            names_width: MARGIN + name_width.min(width / 5).min(130) + 6,
            arrangement: Arrangement::Alone,
            state: StateLayout::default(),
            hides_commits: false,
            pending: None,
        };
        let longest = painter
            .timeline
            .steps
            .iter()
            .map(ExactSizeIterator::len)
            .max();
        painter.arrange(longest.unwrap_or(0));
        painter
    }

    /// Chooses the arrangement for pictures that have up to this many columns.
    fn arrange(&mut self, columns: usize) {
        let needed = StateLayout::needed(self);
        let room = self.width - self.names_width;
        // Roles alone are not worth a block of their own.
        let least = if needed.cells == 0 {
            ELECTIONS_WIDTH_MIN
        } else {
            LIFELINES_WIDTH_MIN
        };
        let beside = needed.within(room - least);
        let is_too_large = columns * self.story.names.len() > CROSSINGS_MAX;
        (self.arrangement, self.state) = if is_too_large || self.options.view == StoryView::Logs {
            (Arrangement::Alone, needed.stacked().within(room))
        } else if beside.shows_enough_of(&needed) && beside.width() <= room - least {
            (Arrangement::Beside, beside)
        } else {
            (Arrangement::Below, needed.stacked().within(room))
        };
    }

    fn has_questions(&self) -> bool {
        self.story
            .steps
            .iter()
            .any(|step| !step.questions.is_empty())
    }

    fn words(&self, text: &Text) -> String {
        match text {
            Text::Plain(text) => text.clone(),
            _ => (self.translate)(text),
        }
    }

    /// Returns the positions of the steps that the author has chosen.
    fn chosen_steps(&self) -> Range<usize> {
        let count = self.story.steps.len();
        let (first, last) = self.options.range.unwrap_or((1, count));
        let chosen = first.saturating_sub(1).min(last).min(count)..last.min(count);
        // A later step would give the answer away.
        let stops =
            |&step: &usize| !self.options.answers && !self.story.steps[step].questions.is_empty();
        chosen.start
            ..chosen
                .clone()
                .find(stops)
                .map_or(chosen.end, |step| step + 1)
    }

    /// Returns the room for lifelines that end at the margin.
    fn full_room(&self) -> i32 {
        self.width - self.names_width - MARGIN
    }

    /// Returns the room for the lifelines at the end of a step.
    fn last_room(&self) -> i32 {
        match self.arrangement {
            Arrangement::Beside => self.width - self.names_width - self.state.width(),
            Arrangement::Below | Arrangement::Alone => self.full_room(),
        }
    }

    /// Returns the height of a lifeline. The client is 0.
    fn y_of(&self, id: u16) -> i32 {
        match id {
            0 => HEADING + CLIENT_ROW / 2,
            _ => self.rows_top() + i32::from(id) * ROW - ROW / 2,
        }
    }

    fn rows_top(&self) -> i32 {
        HEADING + if self.has_client { CLIENT_ROW } else { 0 }
    }

    fn lifelines_height(&self) -> i32 {
        self.rows_top() + times(self.story.names.len(), ROW) + 8
    }

    /// Measures the columns of a step.
    fn measured(&self, step: usize) -> Vec<Lettering> {
        self.timeline.steps[step]
            .clone()
            .map(|column| self.lettering(column))
            .collect()
    }

    /// Measures as many columns before a step as fit into the room beside its own.
    fn earlier(&self, step: usize, own: &[Lettering]) -> Vec<Lettering> {
        let mut room = self.last_room() - width_of(own);
        let backwards = (0..self.timeline.steps[step].start)
            .rev()
            .map(|column| self.lettering(column));
        let fits = |column: &Lettering| {
            room -= column.width;
            room >= 0
        };
        let mut earlier: Vec<_> = backwards.take_while(fits).collect();
        earlier.reverse();
        earlier
    }

    /// Draws the names at the start of the lifelines.
    fn names(&self) -> Svg {
        let mut svg = Svg::default();
        if self.has_client {
            let client = Font::SMALL.fit(
                &self.words(&sentence!(label_client)),
                self.names_width - MARGIN,
            );
            svg.text(MARGIN, self.y_of(0) + 4, Font::SMALL, &client)
                .fill(&self.colours.muted);
        }
        for (id, name) in (1..).zip(&self.story.names) {
            self.name(&mut svg, name, self.y_of(id));
        }
        svg
    }

    fn name(&self, svg: &mut Svg, name: &str, middle: i32) {
        let lines = NAME.two_lines(name, self.names_width - MARGIN - 6);
        let first = middle + 13 - times(lines.len(), 8);
        for (line, y) in lines.iter().zip([first, first + 16]) {
            svg.text(MARGIN, y, NAME, line).fill(&self.colours.ink);
        }
    }
}

/// Returns the width of lifelines with these columns.
fn width_of(columns: &[Lettering]) -> i32 {
    LEAD + columns.iter().map(|column| column.width).sum::<i32>()
}
