//! Writes the sentences about a leader that sends its log:
//!
//! - before each round trip: “A sends entry 2 to B and C. A sends its snapshot to D.”
//! - after the last one, if it applies: “A does not commit entry 2 by counting its copies, because it is from the
//!   older term 2.”

use raftarium_raft::{Body, CommitDecision, ReplicaId};
use raftarium_sentence::{Text, sentence};
use raftarium_sim::view::MessageView;

use crate::story::director::messages::receiver;
use crate::story::director::{Director, Outcome};
use crate::story::grammar::Group;
use crate::tables::labels::entries;

/// Followers that get the same contents, and so share a sentence.
struct Batch {
    contents: Text,
    followers: Group,
}

/// Narrates a leader's messages.
pub(super) fn describe_sending(
    director: &mut Director,
    leader: ReplicaId,
    messages: &[MessageView],
) {
    let mut batches: Vec<Batch> = Vec::new();
    for message in messages {
        let contents = name_contents(director, message);
        let to = receiver(message);
        match batches.iter_mut().find(|batch| batch.contents == contents) {
            Some(batch) => batch.followers.push(to),
            None => batches.push(Batch {
                contents,
                followers: vec![to],
            }),
        }
    }

    let name = director.cluster.name(leader);
    for batch in batches {
        let names = director.cluster.names(&batch.followers);
        let sentence = sentence!(sends, name, contents = batch.contents, names);
        director.transcript.narrate(sentence);
    }
}

/// Returns words such as “entry 2” or “a heartbeat”.
fn name_contents(director: &Director, message: &MessageView) -> Text {
    let known_commit = director.cluster.commit_index(receiver(message));
    match director.cluster.body(message) {
        Some(Body::AppendEntries { prev_log, .. }) if message.entries > 0 => {
            let first = prev_log.index.0 + 1;
            let last = prev_log.index.0 + u64::from(message.entries);
            entries(first, last)
        }
        // A heartbeat's commit index is mentioned only if it is news to the follower.
        Some(Body::AppendEntries { leader_commit, .. }) if leader_commit.0 > known_commit => {
            let index = commit_index_when_sent(director, message);
            sentence!(heartbeat_with_commit, index)
        }
        Some(Body::InstallSnapshot { .. }) => sentence!(its_snapshot),
        _ => sentence!(heartbeat),
    }
}

/// Returns the sender's commit index when it sent this message, which is `leaderCommit` in the paper's Figure 2.
///
/// The message's own field may be lower, because our leaders limit it to the message's last entry.
pub(crate) fn commit_index_when_sent(director: &Director, message: &MessageView) -> u64 {
    let commits = &director.pending.leader_commits;
    commits
        .binary_search_by_key(&message.id, |&(id, _)| id)
        .map_or(0, |place| commits[place].1)
}

/// Explains why an entry that a majority has is not committed, if there is one: a leader counts copies only for entries
/// of its own term (paper §5.4.2).
pub(super) fn describe_older_term(director: &mut Director, id: ReplicaId) -> Outcome {
    let cluster = &director.cluster;
    let transcript = &mut director.transcript;
    let leader = cluster.running(id)?;
    let name = cluster.name(id);
    let Some(CommitDecision::OlderTerm {
        index,
        term,
        current,
    }) = leader.commit_decision()
    else {
        return Ok(());
    };

    let mut later_entries = leader.log().entries_from(index);
    if let Some(own) = later_entries.find(|entry| entry.term == current)
        && cluster.copies(id, own.index.0).is_enough()
    {
        // An entry of the leader's own term has enough copies too, so only a bug holds the commit back.
        let harm = sentence!(harm_not_committed, name, index = own.index.0);
        transcript.note_liveness_bug(harm, id, Some(own.index.0));
    } else {
        transcript.narrate(sentence!(older_term, name, index, term));
        transcript.write_beside(id, sentence!(label_older_term));
    }
    Ok(())
}
