//! The painter's first step decides what is shown. Its results are plain data in the reader's language, without pixels
//! or colours.
//!
//! The input is a *performance*: the events that the *director* has recorded while it ran an author's story. The story has
//! *steps* of its own, each with one picture. In the code, `step` always means one of those.
//!
//! Suppose that the leader A has one new entry, and the story goes on with `A sends to B, once`. The director reports
//! two events: the request arrives, and the reply arrives. A reader sees them as one exchange, so they become one
//! [`Column`]:
//!
//! ```text
//! title:        "AppendEntries"
//! label:        "entry 1"
//! arrows:       one from row 0 to row 1, which arrives and is accepted
//! annotations:  the note "commit 1" in row 0, and nothing in row 1
//! ```
//!
//! The step's picture ends with a [`StateBlock`]. Only A knows of the commit yet, so the two cells differ:
//!
//! ```text
//! row 0:  "leader",   "term 1", a solid cell
//! row 1:  "follower", "term 1", a dashed cell, which is new
//! ```
//!
//! A *row* is a replica's position in the picture, from 0. Steps and columns count from 0 too.
//!
//! | module | result |
//! |---|---|
//! | `timeline`, with `exchange` | the events in exchanges, and the cluster between them. The other modules read this |
//! | `outline` | the texts of all steps, for which the layout reserves room |
//! | `column`, with `heading`, `arrows`, `notes`, `signs` and `network` | the contents of one column |
//! | `state`, with `row`, `logs`, `indexes`, `replica` and `voters` | the roles, logs and stores |
//! | `marks` | the author's rings and their words |
//! | `prose`, with `recital`, `styled`, `markdown` and `subscripts` | captions, warnings and questions |
//! | `descriptions` | the texts for tooltips and screen readers |
//! | `brief`, `abridged` and `sentences` | the fewer details and sentences of a slide |
//! | `legend`, with `lifeline_keys` and `log_keys` | the keys to the signs that occur |
//!
//! [`Column`]: column::Column
//! [`StateBlock`]: state::StateBlock

pub(super) mod abridged;
pub(super) mod arrows;
pub(super) mod brief;
pub(super) mod column;
pub(super) mod descriptions;
mod exchange;
mod heading;
pub(super) mod indexes;
pub(super) mod legend;
mod lifeline_keys;
mod log_keys;
pub(super) mod logs;
mod markdown;
pub(super) mod marks;
pub(super) mod network;
pub(super) mod notes;
pub(super) mod outline;
pub(super) mod prose;
mod recital;
pub(super) mod replica;
pub(super) mod row;
pub(super) mod sentences;
pub(super) mod signs;
pub(super) mod state;
pub(super) mod styled;
mod subscripts;
mod timeline;
pub(super) mod voters;

use raftarium_runs::svg::Translate;
use raftarium_sentence::Text;
use timeline::StoryTimeline;

use crate::story::{Hidden, PictureOptions, StoryPerformance, StoryView, posing};

/// The input of the first step: a performance, and the reader's language.
pub(crate) struct PictureSource<'a> {
    pub story: &'a StoryPerformance,
    pub timeline: StoryTimeline<'a>,
    pub translate: Translate<'a>,
    /// The parts that the author leaves out.
    pub hidden: Hidden,
    /// False if the author's view has only the logs.
    pub has_lifelines: bool,
    /// The step at which the author's `range` begins.
    pub first_step: usize,
    /// The step whose questions the reader has not answered yet. If there is one, `story` comes from
    /// `posing::until_question`, which has already removed the events and fields that give the answers away.
    pub open_step: Option<usize>,
    /// True if a picture for paper leaves out the steps after `open_step`.
    pub is_cut_short: bool,
}

impl<'a> PictureSource<'a> {
    /// Returns a source that keeps nothing secret.
    pub(crate) fn new(
        story: &'a StoryPerformance,
        translate: Translate<'a>,
        options: &PictureOptions,
    ) -> Self {
        Self {
            story,
            timeline: StoryTimeline::of(story),
            translate,
            hidden: options.hide,
            has_lifelines: options.view == StoryView::Lifelines,
            first_step: options
                .range
                .map_or(0, |(first, _)| first.saturating_sub(1)),
            open_step: None,
            is_cut_short: false,
        }
    }

    /// Returns a text in the reader's language. The author's own words stay unchanged.
    pub(crate) fn words(&self, text: &Text) -> String {
        match text {
            Text::Plain(words) => words.clone(),
            _ => (self.translate)(text),
        }
    }

    /// True if the author or an open question makes committed and uncommitted entries look alike in this step.
    fn hides_commits(&self, step: usize) -> bool {
        self.hidden.commits || self.keeps_commits_secret(step)
    }

    /// True if an open question keeps the commits and stores of this step secret.
    fn keeps_commits_secret(&self, step: usize) -> bool {
        self.open_step == Some(step) && posing::hides_commits(&self.story.steps[step])
    }

    /// Returns the number of entries before the first index that the author shows.
    pub(super) fn hidden_entries(&self) -> usize {
        self.story.first_index.saturating_sub(1)
    }

    /// Returns the author's name for a replica.
    fn name(&self, id: u16) -> &'a str {
        &self.story.names[row_of(id)]
    }
}

/// Returns the row of the replica with this ID. IDs count from 1. The client has the ID 0, and must not be passed.
fn row_of(id: u16) -> usize {
    usize::from(id) - 1
}
