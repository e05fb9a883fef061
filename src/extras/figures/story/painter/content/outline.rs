//! Surveys the whole story for the texts that need room. The layout measures them once, so that the logs stay in the
//! same place from step to step.
//!
//! If only the last step writes `colour=green`, the cells of the first step are already wide enough for it.
//!
//! A `ReplicaChange` is a replica at one moment, with the entries that it has just `appended`. A *mark* is the author's
//! ring around entries or replicas, with a few words. `source.words` translates a text.

use raftarium_sentence::sentence;
use raftarium_sim::view::RoleKind;

use super::exchange::Exchange;
use super::indexes::MarkedSlots;
use super::logs::TrackedLogs;
use super::marks::{self, ShownMark};
use super::replica::{self, RoleLabel, StoreLabel};
use super::{PictureSource, voters};
use crate::story::{ReplicaChange, Seat};

/// Everything that the roles, logs and stores show at any time of a story.
pub(crate) struct Outline {
    pub has_client: bool,
    /// True if the picture needs room for stores.
    pub has_stores: bool,
    /// The greatest number of indexes at which one step overwrites entries.
    pub overwritten_max: usize,
    /// The longest heading that overwritten entries can have, such as `old 12`.
    pub old_entry_label: String,
    pub highest_term: u64,
    /// The label of the highest term, such as `term 12`.
    pub highest_term_label: String,
    /// The greatest index that any log reaches.
    pub last_index: usize,
    /// The number of indexes from the first one that is shown to the last.
    pub index_count: usize,
    pub marked_slots: MarkedSlots,
    pub roles: Vec<RoleLabel>,
    /// The lines of all configurations, such as `A B C`.
    pub voter_lines: Vec<String>,
    /// The commands of all entries, such as `x=1`.
    pub commands: Vec<String>,
    /// The lines of all stores, such as `x=1, y=2`.
    pub store_lines: Vec<String>,
    pub footnotes: Footnotes,
}

/// The texts that may go below the logs. They wrap, so their height is known only once the logs have a width.
#[derive(Clone, Default)]
pub(crate) struct Footnotes {
    /// The sentences about the configurations, at each moment at which they change.
    pub voters: Vec<Vec<String>>,
    /// The marks of each step that has some.
    pub marks: Vec<Vec<ShownMark>>,
}

/// The words that are the same in every step.
#[derive(Clone)]
pub(crate) struct FixedLabels {
    /// The name of each row.
    pub names: Vec<String>,
    pub client: String,
    pub index: String,
    pub voters: String,
    pub store: String,
    /// The hint below lifelines that wrap.
    pub continues: String,
}

impl Outline {
    pub(crate) fn of(source: &PictureSource) -> Self {
        let story = source.story;
        let exchanges = &source.timeline.exchanges;
        let changes = exchanges.iter().flat_map(Exchange::changes);
        // Every state of every replica, in the order of time.
        let states: Vec<&ReplicaChange> = story.opening.iter().chain(changes).collect();

        let highest_term = states.iter().map(|state| state.term).max().unwrap_or(0);
        let last_index = states.iter().map(|state| state.length()).max().unwrap_or(0);
        let store_lines = store_lines(&states);
        // A client that waits from the start needs its row, whether or not it ever gets an answer.
        let has_client = !story.under_way.waiting.is_empty()
            || exchanges
                .iter()
                .any(|exchange| exchange.client_message().is_some());
        // If a story with a question had no room for stores, the reader would see that nothing is ever committed.
        let may_hide_stores =
            has_client && story.steps.iter().any(|step| !step.questions.is_empty());
        Self {
            has_client,
            has_stores: !source.hidden.store && (may_hide_stores || !store_lines.is_empty()),
            overwritten_max: overwritten_max(source),
            old_entry_label: source.words(&sentence!(label_old_entry, index = last_index)),
            highest_term,
            highest_term_label: source.words(&sentence!(label_term, term = highest_term)),
            last_index,
            index_count: last_index.saturating_sub(source.hidden_entries()),
            marked_slots: MarkedSlots::of(source, last_index),
            roles: roles(source, &states),
            voter_lines: states
                .iter()
                .flat_map(|state| voters::lines(source, state))
                .collect(),
            commands: commands(source, &states),
            store_lines,
            footnotes: footnotes(source),
        }
    }
}

impl FixedLabels {
    pub(crate) fn of(source: &PictureSource) -> Self {
        Self {
            names: source.story.names.clone(),
            client: source.words(&sentence!(label_client)),
            index: source.words(&sentence!(label_index)),
            voters: source.words(&sentence!(label_voters)),
            store: source.words(&sentence!(label_store)),
            continues: source.words(&sentence!(label_continues)),
        }
    }
}

fn overwritten_max(source: &PictureSource) -> usize {
    let mut logs = TrackedLogs::before(source.story, 0);
    let mut most = 0;
    for step in &source.story.steps {
        logs.begin_step();
        logs.apply(&step.events);
        most = most.max(logs.overwritten_indexes().len());
    }
    most
}

/// Returns each role only once, because in the page each translation is a call to JavaScript.
fn roles(source: &PictureSource, states: &[&ReplicaChange]) -> Vec<RoleLabel> {
    let mut seen = Vec::new();
    let mut labels = Vec::new();
    for state in states {
        let role = (state.role, state.seat());
        if !seen.contains(&role) {
            seen.push(role);
            labels.push(RoleLabel::of(source, state));
        }
    }
    // A replica that is not a member by its own log gets one of these labels once the cluster has added it.
    if states.iter().any(|state| state.seat() == Seat::Outside) {
        for name in [sentence!(label_new_voter), sentence!(label_new_learner)] {
            let kind = Some(RoleKind::Follower);
            let words = source.words(&name);
            labels.push(RoleLabel { kind, words });
        }
    }
    labels
}

fn footnotes(source: &PictureSource) -> Footnotes {
    let mut footnotes = Footnotes::default();
    for cluster in &source.timeline.states {
        let sentences = voters::of_cluster(source, cluster);
        if !sentences.is_empty() && footnotes.voters.last() != Some(&sentences) {
            footnotes.voters.push(sentences);
        }
    }
    for step in 0..source.story.steps.len() {
        // Only the words and the rows are measured, so the marks need no slots.
        let marks = marks::of_step(source, step, &[]);
        if !marks.is_empty() {
            footnotes.marks.push(marks);
        }
    }
    footnotes
}

fn commands(source: &PictureSource, states: &[&ReplicaChange]) -> Vec<String> {
    let entries = states.iter().flat_map(|state| &state.appended);
    entries
        .map(|entry| replica::command(source, entry))
        .collect()
}

fn store_lines(states: &[&ReplicaChange]) -> Vec<String> {
    let stores = states.iter().filter_map(|state| StoreLabel::of(state));
    stores.flat_map(|store| store.full_lines()).collect()
}
