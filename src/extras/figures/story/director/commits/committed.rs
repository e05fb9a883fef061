//! Explains to the reader how an entry came to be committed.
//!
//! A leader counts the copies of one entry, and so commits all earlier ones too. If its commit index jumps from 0 to
//! 3, entry 3 is the `counted` entry of all three commits. The explanation for entry 1 may then be:
//!
//! > A committed entry 1 as the leader of term 2. A knew that a majority had stored both it and entry 3, which is from
//! > that term.

use raftarium_sentence::{Text, sentence};

use crate::story::director::Director;
use crate::story::director::state::Commit;

/// Says who has committed an entry, and by which rule.
pub(super) fn how_committed(director: &Director, commit: &Commit) -> Text {
    let index = commit.entry.index;
    if commit.is_from_history {
        // The commit occurred before the story begins, so the reader does not know its leader.
        return sentence!(commit_is_set_up, index);
    }
    let name = director.cluster.name(commit.leader);
    let fact = sentence!(committed_by, name, index, term = commit.leader_term);
    fact.then(how_counted(director, commit))
}

fn how_counted(director: &Director, commit: &Commit) -> Text {
    let name = director.cluster.name(commit.leader);
    let index = commit.counted.index;
    let term = commit.counted.term;
    if term.0 < commit.leader_term {
        // Only a leader with a bug counts an entry of an older term (paper §5.4.2).
        sentence!(counted_older_term, name, index, term)
    } else if story_has_bug(director) {
        // A bug may have falsified the count, so the sentence claims no majority.
        sentence!(counted_enough, name, index)
    } else if commit.entry.term == term {
        sentence!(counted_majority, name)
    } else {
        sentence!(counted_later_entry, name, index)
    }
}

/// True if the story has a line such as `bug: votes-twice`, and that bug is switched on.
pub(super) fn story_has_bug(director: &Director) -> bool {
    let rules = &director.transcript.performance.rules;
    rules.iter().any(|rule| rule.is_bug && rule.applies)
}
