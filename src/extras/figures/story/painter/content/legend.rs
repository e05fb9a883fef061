//! Chooses the keys of the legend. It explains only what the pictures show, so an election has no key for entries.
//! It also omits what the pictures say in words, such as the thick line that ends in “leader”.
//!
//! A *key* is a small sample with its meaning, such as a tick for an accepted request. `lifeline_keys.rs` and
//! `log_keys.rs` choose most keys. A *column* shows one exchange of messages. Column `n` lies between the
//! states `n` and `n + 1` of the timeline, so the columns `a..b` show the states `a..=b`.
//!
//! A *lifeline* is a replica's line through time, and a *wall* separates the sides of a split network. A `ReplicaChange`
//! holds a replica's state at one moment.

use std::ops::Range;

use raftarium_runs::svg::log::CellStyle;
use raftarium_sentence::{Text, sentence};
use raftarium_sim::view::RoleKind::{self, Candidate, Leader};

use super::column::Lifeline;
use super::signs::Sign;
use super::timeline::{ClusterState, StoryTimeline};
use super::{PictureSource, lifeline_keys, log_keys, network, replica};
use crate::story::{ReplicaChange, Seat};

/// The pictures that a legend explains.
pub(crate) struct LegendScope {
    /// The steps. There is at least one.
    pub steps: Range<usize>,
    pub has_lifelines: bool,
    /// The number of columns from earlier steps that fill the first picture's spare room. They are faded.
    pub earlier_columns: usize,
    pub motion: Motion,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Motion {
    /// The reader sees the logs only at the end of each step, as on paper.
    Still,
    /// The reader sees the logs after each column, as on a screen.
    Playing,
}

/// A sample with its meaning.
pub(crate) struct LegendKey {
    pub sample: KeySample,
    pub words: String,
}

/// A piece of a picture that the legend explains.
#[derive(Clone, Copy)]
pub(crate) enum KeySample {
    Sign(Sign),
    Lifeline(Lifeline),
    Term,
    Delay,
    Wall,
    Cell(CellStyle),
    NewEntry,
    /// Characters in the text of a configuration.
    Notation(&'static str),
}

/// Collects the keys, and translates them.
pub(super) struct KeyList<'a> {
    pub source: &'a PictureSource<'a>,
    keys: Vec<LegendKey>,
}

impl KeyList<'_> {
    pub(super) fn add(&mut self, sample: KeySample, meaning: &Text) {
        let words = self.source.words(meaning);
        self.keys.push(LegendKey { sample, words });
    }

    pub(super) fn add_cell(&mut self, style: CellStyle, meaning: &Text) {
        self.add(KeySample::Cell(style), meaning);
    }

    /// Adds a lifeline in the colour of term 1. A crashed replica has no role.
    pub(super) fn add_lifeline(&mut self, role: Option<RoleKind>, seat: Seat) {
        let lifeline = Lifeline {
            role,
            seat,
            term: 1,
        };
        self.add(
            KeySample::Lifeline(lifeline),
            &replica::role_name(role, seat),
        );
    }
}

/// Returns the keys in the order in which they are shown.
pub(crate) fn keys(source: &PictureSource, scope: &LegendScope) -> Vec<LegendKey> {
    let timeline = &source.timeline;
    let start = timeline.steps[scope.steps.start].start;
    let end = timeline.steps[scope.steps.end - 1].end;
    let mut list = KeyList {
        source,
        keys: Vec::new(),
    };

    if scope.has_lifelines {
        lifeline_keys::explain(&mut list, scope, start - scope.earlier_columns..end);
    }

    if shows_wall(timeline, scope, start..end) {
        list.add(KeySample::Wall, &sentence!(label_split));
    }
    log_keys::explain_cells(&mut list, scope);
    // The configurations of earlier steps are still in the logs.
    log_keys::explain_configurations(&mut list, &replicas_in(&timeline.states[..=end]));
    log_keys::explain_log_changes(&mut list, scope, start..end);
    list.keys
}

/// Returns the keys for a figure that shows the roles at the ends of these steps as signs.
pub(crate) fn role_signs(source: &PictureSource, steps: Range<usize>) -> Vec<LegendKey> {
    let replicas = replicas_in(steps.map(|step| source.timeline.after_step(step)));
    let mut list = KeyList {
        source,
        keys: Vec::new(),
    };
    for role in [Some(Leader), Some(Candidate), None] {
        if let Some(sign) = Sign::of_role(role)
            && replicas.iter().any(|replica| replica.role == role)
        {
            list.add(
                KeySample::Sign(sign),
                &replica::role_name(role, Seat::Voter),
            );
        }
    }
    list.keys
}

/// True if the network is split at a moment that the reader sees.
fn shows_wall(timeline: &StoryTimeline, scope: &LegendScope, columns: Range<usize>) -> bool {
    if scope.motion == Motion::Playing || scope.has_lifelines {
        return timeline.states[columns.start..=columns.end]
            .iter()
            .any(network::is_split);
    }
    // A still picture without lifelines shows only the end of each step.
    scope
        .steps
        .clone()
        .any(|step| network::is_split(timeline.after_step(step)))
}

/// Returns every version of every replica in these states.
pub(super) fn replicas_in<'a>(
    states: impl IntoIterator<Item = &'a ClusterState<'a>>,
) -> Vec<&'a ReplicaChange> {
    let mut replicas = Vec::new();
    for state in states {
        replicas.extend_from_slice(&state.replicas);
    }
    replicas
}
