//! Lets a replica's disk lose data: everything, only the vote, or the last few entries.
//!
//! Raft assumes that this never happens, so an author uses it to show why. After `B loses its vote` and a restart, B
//! can vote for a second candidate in the same term, which may then have two leaders.

use raftarium_raft::ReplicaId;
use raftarium_sentence::{Text, ToText, sentence};
use raftarium_sim::action::Action;
use raftarium_sim::directed::WHOLE_DISK;

use super::crash;
use crate::story::director::state::{Cluster, LostVote, Visible};
use crate::story::director::{Director, Named, Outcome};
use crate::story::grammar::Loss;
use crate::story::retelling;

/// A loss, as the simulator performs it and as the picture names it.
struct DiskFault {
    action: Action,
    label: Text,
}

/// Lets these replicas' disks lose data, one after the other. Each replica is left crashed.
pub(crate) fn lose(director: &mut Director, named: Named, loss: Loss) -> Outcome {
    for id in director.cluster.named_or_all(named) {
        lose_at(director, id, loss)?;
    }
    Ok(())
}

fn lose_at(director: &mut Director, id: ReplicaId, loss: Loss) -> Outcome {
    let name = director.cluster.name(id).to_text();
    let Some(fault) = disk_fault(&director.cluster, id, loss) else {
        return Err(sentence!(nothing_to_lose, name));
    };
    if matches!(loss, Loss::Vote) {
        remember_lost_vote(director, id);
    } else if director.cluster.term(id) == 0 {
        director
            .transcript
            .warn_author(&sentence!(doubt_empty_disk, name));
    }

    // Memory would still hold the data, so the loss needs a crash.
    if director.cluster.is_running(id) {
        crash(director, Named::These(&[id]))?;
        director.end_event();
    }
    let transcript = &mut director.transcript;
    transcript.narrate(retelling::loss(&name, loss));
    transcript.label_cause(id, fault.label, Visible::Always);
    director.act(fault.action)?;
    director.end_event();
    Ok(())
}

/// Returns the fault that causes a loss, or `None` if the disk does not hold that data.
fn disk_fault(cluster: &Cluster, id: ReplicaId, loss: Loss) -> Option<DiskFault> {
    let disk = cluster.world.disk_of(id);
    let entry_count = disk.log.len() as u64;
    let replica = id.into();
    let lose_entries = |count| Action::LoseEntries { replica, count };
    match loss {
        Loss::Everything => Some(DiskFault {
            action: lose_entries(WHOLE_DISK),
            label: sentence!(label_wiped),
        }),
        Loss::Vote if disk.voted_for.is_some() => Some(DiskFault {
            action: Action::ForgetVote { replica },
            label: sentence!(label_vote_lost),
        }),
        Loss::Entries(count) if (1..=entry_count).contains(&count) => Some(DiskFault {
            action: lose_entries(u32::try_from(count).expect("numbers are limited")),
            label: sentence!(label_entries_lost),
        }),
        Loss::Vote | Loss::Entries(_) => None,
    }
}

/// Remembers the loss, so that the author can be warned if the replica never votes again in this term.
fn remember_lost_vote(director: &mut Director, voter: ReplicaId) {
    let line = director.transcript.event.line;
    let term = director.cluster.term(voter);
    director
        .ballots
        .unused_losses
        .push(LostVote { line, voter, term });
}
