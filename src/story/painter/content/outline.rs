//! Surveys the whole story for the texts that need room. The layout measures them once, so that the logs stay in the
//! same place from step to step.

use raftarium_sentence::sentence;

use super::replica::{self, RoleLabel, StoreLabel, VotersLabel};
use super::timeline::Exchange;
use super::{PictureSource, row_of};

/// Everything that the roles, logs and stores show at any time of a story.
#[derive(Default)]
pub(crate) struct Outline {
    pub has_client: bool,
    /// True if the picture needs room for stores.
    pub has_stores: bool,
    /// True if a log loses entries.
    pub has_deletions: bool,
    pub highest_term: u64,
    /// The label of the highest term, such as `term 12`.
    pub highest_term_label: String,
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
        let mut outline = Self::default();
        let mut log_lengths = vec![0; story.names.len()];
        let mut seen_roles = Vec::new();
        let changes = exchanges.iter().flat_map(Exchange::changes);
        for change in story.opening.iter().chain(changes) {
            let row = row_of(change.id);
            outline.has_deletions |= change.kept < log_lengths[row];
            log_lengths[row] = change.length();
            outline.last_index = outline.last_index.max(change.length());
            outline.highest_term = outline.highest_term.max(change.term);
            // In the page, each translation is a call to JavaScript, so a role is translated only once.
            if !seen_roles.contains(&(change.role, change.seat())) {
                seen_roles.push((change.role, change.seat()));
                outline.roles.push(RoleLabel::of(source, change));
            }
            outline
                .configurations
                .extend(VotersLabel::of(source, change));
            for entry in &change.appended {
                outline.commands.push(replica::command(source, entry));
            }
            if let Some(store) = StoreLabel::of(change) {
                outline.store_lines.extend(store.full_lines());
            }
        }
        let term = outline.highest_term;
        outline.highest_term_label = source.words(&sentence!(label_term, term));
        outline.index_count = outline.last_index.saturating_sub(source.hidden_entries());
        outline.has_client = exchanges
            .iter()
            .any(|exchange| exchange.client_message().is_some());
        // If a story with a question had no room for stores, the reader would see that nothing is ever committed.
        let has_questions = story.steps.iter().any(|step| !step.questions.is_empty());
        outline.has_stores =
            !outline.store_lines.is_empty() || (outline.has_client && has_questions);
        outline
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
