//! Performs crashes and restarts. The submodules perform the faults of disks and of the network.
//!
//! | line | effect | `all` in place of A means |
//! |---|---|---|
//! | `A crashes` | A stops, and keeps only its disk | the running replicas |
//! | `A restarts` | A starts from its disk, as a follower | the crashed replicas |
//! | `A reboots` | both, one after the other | the running replicas |

mod disks;
mod links;
mod splits;

pub(super) use disks::lose;
pub(super) use links::change_links;
use raftarium_sentence::sentence;
use raftarium_sim::action::Action;
pub(super) use splits::{heal, split};

use super::{Director, Named, Outcome, clients};

/// Crashes replicas, and abandons their vote requests and waiting clients. Fails if a named one has already crashed.
pub(super) fn crash(director: &mut Director, replicas: Named) -> Outcome {
    for id in director.cluster.named_or_running(replicas) {
        director.cluster.check_running(id)?;
        director
            .transcript
            .narrate(sentence!(crashes, name = director.cluster.name(id)));
        director.transcript.show_during_question();
        director.act(Action::crash(id))?;
        director.pending.vote_requests.forget(id);
        clients::abandon_requests(director, id);
    }
    Ok(())
}

/// Restarts replicas. Fails if a named one is running.
pub(super) fn restart(director: &mut Director, replicas: Named) -> Outcome {
    let has_crashed = |id| !director.cluster.is_running(id);
    for id in director.cluster.named_or(replicas, &has_crashed) {
        let name = director.cluster.name(id);
        if director.cluster.is_running(id) {
            return Err(sentence!(is_running, name));
        }
        director.transcript.narrate(sentence!(restarts, name));
        director.transcript.show_during_question();
        director.act(Action::Restart { replica: id.into() })?;
    }
    Ok(())
}

/// Crashes replicas, and restarts them in a second event. If `all` finds none running, it only restarts them.
pub(super) fn reboot(director: &mut Director, named: Named) -> Outcome {
    let replicas = director.cluster.named_or_running(named);
    if replicas.is_empty() {
        director
            .transcript
            .warn_author(&sentence!(doubt_only_restarts));
        return restart(director, Named::All);
    }
    crash(director, Named::These(&replicas))?;
    director.end_event();
    restart(director, Named::These(&replicas))
}
