//! Infers Raft's state from the messages of programs that report no state.
//!
//! [`classify`] recognises one message, and [`Evidence`] derives terms and roles from all of them. The judges
//! and the importer of Maelstrom's logs share both. [`diagnose`] explains why a cluster served nothing.
//! Everything here is a guess: it gives advice, and never fails a run.

mod elections;
mod leaders;
mod names;
mod outage;
#[cfg(test)]
mod outage_tests;
mod rejections;
mod rivals;
mod roles;
mod rpc;
#[cfg(test)]
mod tests;

pub use outage::{Diagnosis, Unrest, diagnose, explain, unrest, with_majority_us};
pub use rejections::is_rejected;
pub use rivals::{Rival, rivals};
pub use roles::Evidence;
use roles::Named;
use rpc::Body;
pub(crate) use rpc::numbers;
pub use rpc::{Rpc, RpcKind, classify};

use crate::checks::recorder::MESSAGES_MAX;
use crate::data::failure::Kind;
use crate::data::run::{Message, Role, Run, State};

/// Infers the replicas' states from their messages if they reported none. If the run failed because the
/// cluster stopped serving, also adds a diagnosis to the failure.
pub fn read(run: &mut Run) {
    read_since(run, None);
}

/// Does the same as [`read`]. `since_us` is the time at which the cluster stopped serving, if the judge knows
/// it. By default it is the time of the last acknowledged write.
pub(crate) fn read_since(run: &mut Run, since_us: Option<u64>) {
    if run.states.is_empty() {
        run.states = states(run);
    }
    let Some(failure) = run
        .failure
        .as_ref()
        .filter(|failure| failure.node.is_none())
    else {
        return;
    };
    let until_us = failure.at_us;
    match failure.kind {
        Kind::Silent => {
            let is_acknowledgement = |message: &&Message| {
                matches!(&*message.kind, "write_ok" | "cas_ok") && message.to >= run.nodes.len()
            };
            let last = run.messages.iter().rfind(is_acknowledgement);
            let last_us = last.map_or(0, |message| message.sent_us);
            diagnose(run, since_us.unwrap_or(last_us), until_us);
        }
        Kind::Failover => diagnose(
            run,
            failure.steps.first().map_or(0, |fault| fault.at_us),
            until_us,
        ),
        _ => {}
    }
}

/// Returns the states that the messages of a run show, whether or not its replicas reported any.
pub fn states(run: &Run) -> Vec<State> {
    let mut evidence = Evidence::default();
    run.faults.iter().for_each(|fault| evidence.fault(fault));
    let replicas = run.nodes.len();
    for message in &run.messages {
        if message.from >= replicas || is_client_request(message) {
            continue;
        }
        let is_to_client = message.to >= replicas;
        // A message to a client names a leader only in the networks course's protocol.
        if is_to_client && !matches!(&*message.kind, "ok" | "redirect" | "fail") {
            continue;
        }
        let body = Body::of(&message.text);
        let named = body.leader().map_or(Named::Unknown, |leader| {
            let node = run.nodes.iter().position(|name| name == leader);
            node.map_or(Named::NoReplica, Named::Replica)
        });
        let rpc = if is_to_client {
            Rpc::default()
        } else {
            body.classify(&message.kind)
        };
        evidence.sent(message, rpc, named, is_to_client);
    }
    let mut states = evidence.states();
    if let Some(last) = run.messages.get(MESSAGES_MAX - 1) {
        // The limit on recorded messages was reached, so end all reigns at the last recorded message.
        states.retain(|state| state.at_us <= last.sent_us);
        let ends = (0..replicas).filter_map(|node| states.iter().rfind(|state| state.node == node));
        let ends = ends.map(|state| State {
            at_us: last.sent_us,
            role: Role::Follower,
            ..state.clone()
        });
        states.extend(ends.collect::<Vec<_>>());
    }
    states
}

/// True for a client's request, also when a replica passes it on.
pub(crate) fn is_client_request(message: &Message) -> bool {
    matches!(&*message.kind, "read" | "write" | "cas" | "get" | "put")
}
