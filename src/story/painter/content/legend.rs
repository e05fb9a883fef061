//! Chooses the keys of the legend. It explains only what the pictures show, so an election has no key for entries.
//! It also omits what the pictures say in words, such as the thick line that ends in “leader”.
//!
//! A *key* is a small sample with its meaning, such as a tick for an accepted request. Each `explain_` function looks
//! for one family of signs in the chosen steps, and adds a key for each that it finds. Column `n` lies between the
//! states `n` and `n + 1` of the timeline, so the columns `a..b` show the states `a..=b`.
//!
//! A *lifeline* is a replica's line through time, and a *wall* separates the sides of a split network. A `ReplicaChange`
//! holds a replica's whole state, except that its log is a difference: the first `kept` entries stay, and `appended` follow.

use std::ops::Range;

use raftarium_sentence::{Text, sentence};

use super::column::Lifeline;
use super::signs::{self, Sign};
use super::timeline::{ClusterState, StoryTimeline};
use super::{PictureSource, network, replica};
use crate::raft::Membership;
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
struct KeyList<'a> {
    source: &'a PictureSource<'a>,
    keys: Vec<LegendKey>,
}

impl KeyList<'_> {
    fn add(&mut self, sample: KeySample, meaning: &Text) {
        let words = self.source.words(meaning);
        self.keys.push(LegendKey { sample, words });
    }

    fn add_cell(&mut self, style: CellStyle, meaning: &Text) {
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
    explain_cells(&mut list, scope);
    // The configurations of earlier steps are still in the logs.
    explain_configurations(&mut list, &replicas_in(&timeline.states[..=end]));
    explain_log_changes(&mut list, scope, start..end);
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
fn replicas_in<'a>(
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

/// Explains the styles of the logs' cells.
fn explain_cells(list: &mut KeyList, scope: &LegendScope) {
    let shown = entries_in(list.source, scope);
    if shown.has_committed {
        list.add_cell(CellStyle::Solid, &sentence!(legend_committed));
    }
    if shown.has_uncommitted {
        list.add_cell(CellStyle::Dashed, &sentence!(legend_uncommitted));
    }
    if shown.has_snapshot {
        list.add_cell(CellStyle::Snapshot, &sentence!(legend_snapshot));
    }
    let last_step = scope.steps.end - 1;
    if list.source.hides_commits(last_step) {
        list.add_cell(CellStyle::Pale, &sentence!(legend_hidden));
    }
}

/// The kinds of entry that the reader sees.
#[derive(Default)]
struct EntryKinds {
    has_committed: bool,
    has_uncommitted: bool,
    has_snapshot: bool,
}

fn entries_in(source: &PictureSource, scope: &LegendScope) -> EntryKinds {
    // Entries before the author's `first index:` are hidden, and need no key.
    let last_hidden = source.hidden_entries() as u64;
    let mut kinds = EntryKinds::default();
    for step in scope.steps.clone() {
        let columns = &source.timeline.steps[step];
        let seen_states = match scope.motion {
            Motion::Playing => columns.start..=columns.end,
            Motion::Still => columns.end..=columns.end,
        };
        for replica in replicas_in(&source.timeline.states[seen_states]) {
            // A log has the snapshot's entries, then the other committed ones, and then the uncommitted ones.
            kinds.has_snapshot |= replica.snapshot > last_hidden;
            if !source.hides_commits(step) {
                kinds.has_committed |= replica.commit > replica.snapshot.max(last_hidden);
                kinds.has_uncommitted |= replica.length() as u64 > replica.commit.max(last_hidden);
            }
        }
    }
    kinds
}

/// Explains the notation for added and removed members (`+−`), for learners (`( )`) and for joint consensus (`&`).
fn explain_configurations(list: &mut KeyList, replicas: &[&ReplicaChange]) {
    let configurations: Vec<&Membership> = replicas
        .iter()
        .filter_map(|replica| replica.configuration.as_deref())
        .collect();
    // The list mixes replicas and moments. Comparing neighbours only finds out whether all configurations are equal.
    let has_changes = configurations.windows(2).any(|pair| pair[0] != pair[1]);
    if has_changes {
        list.add(KeySample::Notation("+−"), &sentence!(legend_change));
    }
    if configurations
        .iter()
        .any(|configuration| !configuration.learners.is_empty())
    {
        list.add(KeySample::Notation("( )"), &sentence!(label_learner));
    }
    if !list.source.hidden.voters && configurations.into_iter().any(Membership::is_joint) {
        list.add(KeySample::Notation("&"), &sentence!(legend_joint));
    }
}

fn explain_log_changes(list: &mut KeyList, scope: &LegendScope, columns: Range<usize>) {
    let timeline = &list.source.timeline;
    let mut adds = false;
    let mut deletes = false;
    for column in columns {
        for change in timeline.exchanges[column].changes() {
            adds |= !change.appended.is_empty();
            deletes |= change.kept < timeline.before(column).replica(change.id).length();
        }
    }
    if adds {
        list.add(KeySample::NewEntry, &sentence!(legend_new));
    }
    // A lifeline has a note such as “deletes 2”.
    if deletes && !scope.has_lifelines {
        list.add_cell(CellStyle::StruckOut, &sentence!(legend_deleted));
    }
}
