//! Surveys the whole story for the texts that need room. The layout measures them once, so that the logs stay in the
//! same place from step to step.

use raftarium_sentence::sentence;

use super::replica::{self, RoleLabel, StoreLabel, VotersLabel};
use super::timeline::Exchange;
use super::{PictureSource, row_of};
use crate::story::ReplicaChange;

/// Everything that the roles, logs and stores show at any time of a story.
pub(crate) struct Outline {
    pub has_client: bool,
    /// True if the picture needs room for stores.
    pub has_stores: bool,
    /// True if a log loses entries.
    pub has_deletions: bool,
    pub highest_term: u64,
    /// The label of the highest term, such as `term 12`.
    pub highest_term_label: String,
    /// The greatest index that any log reaches.
    pub last_index: usize,
    /// The number of indexes from the first one that is shown to the last.
    pub index_count: usize,
    pub roles: Vec<RoleLabel>,
    pub configurations: Vec<VotersLabel>,
    pub commands: Vec<String>,
    pub store_lines: Vec<String>,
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
        let has_client = exchanges
            .iter()
            .any(|exchange| exchange.client_message().is_some());
        // If a story with a question had no room for stores, the reader would see that nothing is ever committed.
        let may_hide_stores =
            has_client && story.steps.iter().any(|step| !step.questions.is_empty());
        Self {
            has_client,
            has_stores: may_hide_stores || !store_lines.is_empty(),
            has_deletions: has_deletions(source, &states),
            highest_term,
            highest_term_label: source.words(&sentence!(label_term, term = highest_term)),
            last_index,
            index_count: last_index.saturating_sub(source.hidden_entries()),
            roles: roles(source, &states),
            configurations: configurations(source, &states),
            commands: commands(source, &states),
            store_lines,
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

/// True if a change keeps fewer entries than its log had. Taking a snapshot does not count, since the entries stay listed.
fn has_deletions(source: &PictureSource, states: &[&ReplicaChange]) -> bool {
    let mut log_lengths = vec![0; source.story.names.len()];
    for state in states {
        let row = row_of(state.id);
        if state.kept < log_lengths[row] {
            return true;
        }
        log_lengths[row] = state.length();
    }
    false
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
    labels
}

fn configurations(source: &PictureSource, states: &[&ReplicaChange]) -> Vec<VotersLabel> {
    states
        .iter()
        .filter_map(|state| VotersLabel::of(source, state))
        .collect()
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
