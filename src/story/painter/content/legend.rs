//! Chooses the keys of the legend. It explains only what the pictures show, so an election has no key for entries.
//! It also omits what the pictures say in words, such as the thick line that ends in “leader”.
//!
//! A *key* is a small sample with its meaning, such as a tick for an accepted request. Each `explain_` function looks
//! for one family of signs in the chosen steps, and adds a key for each that it finds. Column `n` lies between the
//! states `n` and `n + 1` of the timeline, so the columns `a..b` show the states `a..=b`.
//!
//! A *lifeline* is a replica's line through time, and a *wall* separates the sides of a split network. A `ReplicaChange`
//! holds a replica's state at one moment. `log_keys.rs` chooses the keys for the logs.

use std::ops::Range;

use raftarium_sentence::{Text, sentence};

use super::column::Lifeline;
use super::signs::{self, Sign};
use super::timeline::{ClusterState, StoryTimeline};
use super::{PictureSource, log_keys, network, replica};
use crate::sim::view::RoleKind::{self, Candidate, Follower, Leader, PreCandidate};
use crate::story::{MessageFate, ReplicaChange, Seat};
use crate::svg::log::CellStyle;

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
    fn add_lifeline(&mut self, role: Option<RoleKind>, seat: Seat) {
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
        let first = start - scope.earlier_columns;
        let replicas = replicas_in(&timeline.states[first..=end]);
        explain_roles(&mut list, &replicas, scope);
        explain_lifelines(&mut list, &replicas);
        explain_messages(&mut list, timeline, first..end);
        explain_signs(&mut list, timeline, first..end);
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

/// Explains the lines of roles. A line in which a step ends needs no key, because its role is written after it.
fn explain_roles(list: &mut KeyList, replicas: &[&ReplicaChange], scope: &LegendScope) {
    let timeline = &list.source.timeline;
    let named = replicas_in(scope.steps.clone().map(|step| timeline.after_step(step)));
    for role in [Some(Leader), Some(Candidate), Some(PreCandidate), None] {
        let has_role = |replica: &&ReplicaChange| replica.role == role;
        if replicas.iter().any(has_role) && !named.iter().any(has_role) {
            list.add_lifeline(role, Seat::Voter);
        }
    }
    for seat in [Seat::Learner, Seat::Outside] {
        let has_seat =
            |replica: &&ReplicaChange| replica.role == Some(Follower) && replica.seat() == seat;
        if replicas.iter().any(has_seat) && !named.iter().any(has_seat) {
            list.add_lifeline(Some(Follower), seat);
        }
    }
}

fn explain_lifelines(list: &mut KeyList, replicas: &[&ReplicaChange]) {
    if replicas.iter().any(|replica| !replica.cut_to.is_empty()) {
        list.add(KeySample::Sign(Sign::Cut), &sentence!(label_cut));
    }
    if replicas.iter().any(|replica| replica.term > 0) {
        list.add(KeySample::Term, &sentence!(legend_term));
    }
}

fn explain_messages(list: &mut KeyList, timeline: &StoryTimeline, columns: Range<usize>) {
    let exchanges = &timeline.exchanges[columns.clone()];
    let messages: Vec<_> = exchanges
        .iter()
        .flat_map(|exchange| exchange.messages)
        .collect();
    if messages
        .iter()
        .any(|message| message.reply.is_some() && message.refusal.is_none())
    {
        list.add(KeySample::Sign(Sign::Acceptance), &sentence!(legend_yes));
    }
    if messages.iter().any(|message| message.refusal.is_some()) {
        list.add(KeySample::Sign(Sign::Refusal), &sentence!(legend_no));
    }
    if messages
        .iter()
        .any(|message| message.fate == MessageFate::Lost)
    {
        list.add(KeySample::Sign(Sign::Loss), &sentence!(label_lost));
    }
    // A message that was delayed before these columns is still drawn in them, as a line between two rows.
    let states = &timeline.states[columns.start..=columns.end];
    if states
        .iter()
        .flat_map(|state| &state.delayed)
        .any(|&count| count > 0)
    {
        list.add(KeySample::Delay, &sentence!(legend_delayed));
    }
}

/// Explains the signs that [`signs::on_lifeline`] puts into these columns.
fn explain_signs(list: &mut KeyList, timeline: &StoryTimeline, columns: Range<usize>) {
    let mut shown = Vec::new();
    for column in columns {
        for replica in &timeline.after(column).replicas {
            shown.extend(signs::on_lifeline(timeline, column, replica.id));
        }
    }
    if shown.contains(&Sign::Harm) {
        list.add(KeySample::Sign(Sign::Harm), &sentence!(legend_harm));
    }
}
