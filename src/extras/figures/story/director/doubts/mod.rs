//! Warns the author of lines that play, but are probably mistakes. Such a warning is called a doubt.
//!
//! For example, `x=2 is not committed` is true if no client has ever sent x=2, but the author has probably mistyped the
//! put. These lines are not errors, because stories that were saved or shared as links must keep playing.
//!
//! This file checks claims and settings. `effects` checks the lines that make something happen.

mod effects;
mod wrong_messages;

use raftarium_sentence::{Text, sentence};

use super::state::command_label;
use super::{Director, Named};
use crate::story::grammar::{Claim, Selection};

pub(super) use effects::doubt_effect;

/// Warns of a claim about something that has never existed, or that no line has decided.
pub(super) fn doubt_claim(director: &mut Director, claim: &Claim) {
    if let Some(warning) = warning_about(director, claim) {
        director.transcript.warn_author(&warning);
    }
}

/// Warns of a question about a commit that no line has decided. A reader could only guess the answer.
pub(super) fn doubt_inherited_commit(director: &mut Director, claim: &Claim) {
    let Claim::EntryCommitted { index, at, .. } = claim else {
        return;
    };
    let Director {
        cluster, ledger, ..
    } = &*director;
    let is_inherited = match at {
        Some(named) => cluster
            .named_or_running(Named::of(named))
            .into_iter()
            .any(|id| ledger.history_decides(cluster, id, *index)),
        None => ledger
            .at(*index)
            .iter()
            .any(|commit| commit.is_from_history),
    };
    if is_inherited {
        director
            .transcript
            .warn_author(&sentence!(doubt_inherited_commit));
    }
}

fn warning_about(director: &Director, claim: &Claim) -> Option<Text> {
    match claim {
        Claim::PutCommitted { operation, .. } if !director.requests.was_requested(operation) => {
            Some(sentence!(doubt_no_put, command = command_label(operation)))
        }
        Claim::EntryCommitted { index, .. } if !has_any_log_had(director, *index) => {
            Some(sentence!(doubt_no_entry, index))
        }
        Claim::Voted { voters, term, .. } if has_vote_from_history(director, voters, *term) => {
            Some(sentence!(vote_is_set_up))
        }
        // After `put X=1`, a read of `x` returns nothing, because letter case counts.
        Claim::ReadReturns(None) => {
            let key = director.requests.misspelt_key()?;
            Some(sentence!(doubt_other_key, key))
        }
        _ => None,
    }
}

fn has_any_log_had(director: &Director, index: u64) -> bool {
    let longest_log = director.shown.longest as u64;
    (1..=longest_log).contains(&index)
}

/// True if one of these replicas cast its vote in the hidden run that produced the story's first logs. The author has
/// not chosen that vote. The default term is each voter's own.
fn has_vote_from_history(director: &Director, voters: &Selection, term: Option<u64>) -> bool {
    let cluster = &director.cluster;
    cluster
        .named_or_running(Named::of(voters))
        .into_iter()
        .any(|id| {
            let term = term.unwrap_or(cluster.term(id));
            director.ballots.is_from_history(id, term)
        })
}

/// Warns of a setting such as `first index: 10` that hides too much.
///
/// The author may expect the first put to become entry 10. But unless the story begins with a table of logs, that put
/// becomes entry 1, and the setting only crops it out of the picture.
pub(super) fn doubt_hidden_entries(director: &mut Director) {
    let index = director.script.first_index;
    let first_free_index = director.shown.longest + 1;
    let is_beyond_all_logs = index > first_free_index;
    let hides_put = director.requests.has_put_before(index as u64);
    if director.script.table.is_none() && (is_beyond_all_logs || hides_put) {
        director.transcript.event.line = director.script.table_line;
        director
            .transcript
            .warn_author(&sentence!(doubt_hidden, index));
    }
}
