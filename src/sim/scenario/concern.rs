//! The name and the tag of each action, the part of the world that executes it, and the replicas that it
//! names.
//!
//! Validation, the resolution of targets such as “the leader”, and the dispatch of actions all use this
//! module, so that none of them has to list every action again.

use raftarium_raft::ReplicaId;

use super::action::{Action, Target};

/// The part of a world that executes an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Concern {
    /// The schedule: the action becomes due as time passes.
    Time,
    /// Messages in flight.
    Message,
    /// The server that is named, or else all servers.
    Servers,
    /// The leader's server.
    Leader,
    Links,
    Clients,
    /// The world itself, which stores a setting and passes it on to servers and clients.
    Everyone,
    Checkers,
}

macro_rules! kinds {
    ($($tag:literal: $variant:ident, $name:literal, $concern:ident;)*) => {
        impl Action {
            /// The names of all actions as written in files, indexed by tag.
            pub(crate) const NAMES: &[&str] = &[$($name),*];

            /// Returns the number that identifies this kind of action in digests and links.
            #[doc(hidden)]
            pub fn tag(&self) -> u8 {
                match self { $(Self::$variant { .. } => $tag,)* }
            }

            pub(crate) fn concern(&self) -> Concern {
                match self { $(Self::$variant { .. } => Concern::$concern,)* }
            }
        }
    };
}

// A tag never changes. A new action takes the next unused tag.
kinds! {
    0: Tick, "tick", Time;
    1: Deliver, "deliver", Message;
    2: Drop, "drop", Message;
    3: Persist, "persist", Time;
    4: Wake, "wake", Time;
    5: Offer, "offer", Time;
    6: Crash, "crash", Servers;
    7: Restart, "restart", Servers;
    8: Pause, "pause", Servers;
    9: Resume, "resume", Servers;
    10: TimeOut, "time_out", Servers;
    11: ChangeMembership, "change_membership", Leader;
    12: TransferLeadership, "transfer_leadership", Leader;
    13: TakeSnapshot, "take_snapshot", Servers;
    14: Duplicate, "duplicate", Message;
    15: Hold, "hold", Message;
    16: Release, "release", Message;
    17: Cut, "cut", Links;
    18: Heal, "heal", Links;
    19: Isolate, "isolate", Links;
    20: Rejoin, "rejoin", Links;
    21: Partition, "partition", Links;
    22: HealAll, "heal_all", Links;
    23: SetNetwork, "set_network", Links;
    24: SetLink, "set_link", Links;
    25: SetClientNetwork, "set_client_network", Links;
    26: SetDisk, "set_disk", Servers;
    27: SetClock, "set_clock", Servers;
    28: SetProtocol, "set_protocol", Everyone;
    29: SetSnapshots, "set_snapshots", Everyone;
    30: SetWorkload, "set_workload", Clients;
    31: Request, "request", Clients;
    32: Clog, "clog", Links;
    33: Unclog, "unclog", Links;
    34: Corrupt, "corrupt", Servers;
    35: Format, "format", Servers;
    36: JumpClock, "jump_clock", Servers;
    37: StallClock, "stall_clock", Servers;
    38: Leave, "leave", Clients;
    39: Return, "return", Clients;
    40: Mislead, "mislead", Clients;
    41: SetTiming, "set_timing", Everyone;
    42: ForgetVote, "forget_vote", Servers;
    43: LoseEntries, "lose_entries", Servers;
    44: HoldNext, "hold_next", Links;
    45: Reseed, "reseed", Everyone;
    46: BreakRule, "break_rule", Everyone;
    47: MendRule, "mend_rule", Everyone;
    48: SetStoppedBy, "set_stopped_by", Checkers;
    49: Heartbeat, "heartbeat", Servers;
    50: DropAll, "drop_all", Message;
    51: DeliverAll, "deliver_all", Message;
}

/// A field of an action that names a replica.
pub enum Named<'a> {
    /// A field that names a replica by its number, or by its state when the action is performed.
    Target(&'a mut Target),
    /// A field that names a replica by its number.
    Replica(&'a mut ReplicaId),
}

impl Action {
    /// Returns the name that the action has in a file.
    pub fn name(&self) -> &'static str {
        Self::NAMES[usize::from(self.tag())]
    }

    /// True if the action names this replica.
    pub(crate) fn names(&self, id: ReplicaId) -> bool {
        self.targets().contains(&id.into())
    }

    /// Returns copies of the [named replicas](Self::named_replicas), as targets.
    pub(crate) fn targets(&self) -> Vec<Target> {
        let mut action = self.clone();
        let targets = action
            .named_replicas()
            .into_iter()
            .map(|named| match named {
                Named::Target(target) => *target,
                Named::Replica(id) => Target::Replica(*id),
            });
        targets.collect()
    }

    /// Returns the action's fields that each name a single replica: one field, or the two ends of a link.
    /// Lists of replicas are not included.
    #[doc(hidden)]
    pub fn named_replicas(&mut self) -> Vec<Named<'_>> {
        match self {
            Self::Crash { replica, .. }
            | Self::Restart { replica }
            | Self::Pause { replica }
            | Self::Resume { replica }
            | Self::TimeOut { replica }
            | Self::Heartbeat { replica }
            | Self::TakeSnapshot { replica }
            | Self::Isolate { replica }
            | Self::Rejoin { replica }
            | Self::Corrupt { replica }
            | Self::Format { replica }
            | Self::ForgetVote { replica }
            | Self::LoseEntries { replica, .. }
            | Self::JumpClock { replica, .. }
            | Self::StallClock { replica, .. }
            | Self::Mislead { replica, .. }
            | Self::Request {
                to: Some(replica), ..
            }
            | Self::TransferLeadership { to: Some(replica) } => vec![Named::Target(replica)],
            Self::Cut { from, to, .. }
            | Self::Heal { from, to, .. }
            | Self::Clog { from, to, .. }
            | Self::Unclog { from, to, .. }
            | Self::HoldNext { from, to, .. } => vec![Named::Target(from), Named::Target(to)],
            Self::SetLink { from, to, .. } => vec![Named::Replica(from), Named::Replica(to)],
            Self::Tick { replica }
            | Self::Persist { replica }
            | Self::SetClock { replica, .. }
            | Self::SetDisk {
                replica: Some(replica),
                ..
            }
            | Self::SetProtocol {
                replica: Some(replica),
                ..
            }
            | Self::SetTiming {
                replica: Some(replica),
                ..
            } => vec![Named::Replica(replica)],
            _ => Vec::new(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_action_has_the_name_that_files_use() {
        let pinned = include_str!("../../../tests/commands_and_files/links/v1/bytes.txt").lines();
        for line in pinned.filter(|line| line.starts_with("action")) {
            let json = &line[line.find('{').unwrap()..];
            assert_eq!(
                json.split('"').nth(1),
                Some(Action::from_json(json).unwrap().name())
            );
        }
    }
}
