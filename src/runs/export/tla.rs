//! Exports a TLA+ module with the sequence of the replicas' steps, for trace validation. The steps are named
//! after the actions of the Raft specification (`raft.tla` of Ongaro's thesis).
//!
//! The steps are in the order in which they happened: a replica's reaction to a message follows its
//! `Receive`. Each step names the `server` that takes it, if there is one. Messages that `raft.tla` does not
//! model (pre-vote, snapshot, read index) can be recognized by their `kind` and filtered out. A crash is not
//! a step. `Restart` is, at the point where the replica runs again.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use raftarium_sim::causality::{Happening, MessageSummary, Place, What};
use raftarium_sim::view::{Endpoint, MessageKind, RoleKind};
use raftarium_text::printable::one_line;

use super::words::name;
use super::{Stretch, words};

/// Exports a part of a run as a TLA+ module that lists the replicas' steps.
pub fn tla(stretch: &Stretch<'_>) -> String {
    let servers = &stretch.graph.beginning().replicas;
    let names: Vec<String> = servers.iter().map(|it| format!("\"{}\"", it.id)).collect();
    let mut module = format!(
        "---- MODULE RaftariumTrace ----\n\\* {}, seed {}, from {} to {} us{}\nEXTENDS Integers, Sequences\n\nServer == {{{}}}\n\nTrace == <<\n",
        one_line(stretch.title),
        stretch.seed,
        stretch.from_us,
        stretch.end_us(),
        stretch.left_out_clause(),
        names.join(", ")
    );
    let leaders = servers.iter().filter(|it| it.role == RoleKind::Leader);
    let mut leaders: BTreeSet<Place> = leaders.map(|it| Place::Replica(it.id)).collect();
    let mut steps = Vec::new();
    for (_, happening) in stretch.graph.iter() {
        match happening.what {
            What::Became {
                role: RoleKind::Leader,
                ..
            } => leaders.insert(happening.place),
            What::Became { .. } | What::Crashed {} => leaders.remove(&happening.place),
            _ => false,
        };
        step(happening, leaders.contains(&happening.place), &mut steps);
    }
    let steps: Vec<String> = steps.iter().map(|it| format!("    {it}")).collect();
    module += &steps.join(",\n");
    module += "\n>>\n\n====\n";
    module
}

/// Appends the specification's steps that correspond to this happening, if any.
fn step(happening: &Happening, leads: bool, steps: &mut Vec<String>) {
    let mut take = |action, fields: &str| steps.push(record(happening.place, action, fields));
    match &happening.what {
        What::Sent(message) => match message.kind {
            MessageKind::RequestVote => take("RequestVote", &message_fields(message)),
            MessageKind::AppendEntries | MessageKind::Heartbeat => {
                take("AppendEntries", &message_fields(message));
            }
            // Sending any other message is no step of its own. In the specification, a reply is sent by the
            // step that receives the request.
            _ => {}
        },
        What::Received {
            letter: message, ..
        }
        | What::Lost {
            letter: message, ..
        } if between_replicas(message) => {
            let fields = message_fields(message);
            // The graph has no happening for the duplication of a message, so add the step here.
            if message.duplicate {
                steps.push(record(Place::Network, "DuplicateMessage", &fields));
            }
            let lost = matches!(happening.what, What::Lost { .. });
            let action = if lost { "DropMessage" } else { "Receive" };
            steps.push(record(happening.place, action, &fields));
        }
        What::Became { role, term, before } => match role {
            RoleKind::Leader => take("BecomeLeader", &format!(", term |-> {term}")),
            RoleKind::Candidate => take("Timeout", &format!(", term |-> {term}")),
            _ if term > before => take("UpdateTerm", &format!(", term |-> {term}")),
            _ => {}
        },
        // Only a leader's appends and commits are steps. A follower's are part of its `Receive` step.
        What::Appended { first, last, term } if leads => {
            for index in first.0..=last.0 {
                take(
                    "ClientRequest",
                    &format!(", term |-> {term}, index |-> {index}"),
                );
            }
        }
        What::Committed { last, .. } if leads => {
            take("AdvanceCommitIndex", &format!(", commitIndex |-> {last}"));
        }
        What::Started {} => take("Restart", ""),
        _ => {}
    }
}

fn between_replicas(message: &MessageSummary) -> bool {
    let ends = [message.from, message.to];
    ends.iter().all(|it| matches!(it, Endpoint::Replica(_)))
}

fn record(at: Place, action: &str, fields: &str) -> String {
    let mut record = format!("[action |-> \"{action}\"");
    if let Place::Replica(id) = at {
        write!(record, ", server |-> \"{id}\"").expect("it is a string");
    }
    record + fields + "]"
}

/// Formats a message's sender, receiver, kind, term, number and entry count as fields of a TLA+ record.
fn message_fields(message: &MessageSummary) -> String {
    format!(
        ", source |-> \"{}\", dest |-> \"{}\", kind |-> \"{}\", term |-> {}, number |-> {}, entries |-> {}",
        words::place(message.from.into()),
        words::place(message.to.into()),
        name(&message.kind),
        message.term,
        message.number,
        message.entries
    )
}
