//! Actions as commands in words, such as "crash R2".

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::ClientId;
use raftarium_sentence::{Join, Text, ToText, sentence};
use raftarium_sim::action::{Action, MessageId, Target, UnfinishedWrite};
use raftarium_sim::causality::MessageSummary;
use raftarium_sim::scenario::{Latency, LinkQuality, Protocol, ReadMode, ReplicationMode};
use raftarium_sim::view::Endpoint;

use super::notices::{name as client_name, seconds};
use super::requests::request;

include!(concat!(env!("OUT_DIR"), "/interventions.rs"));

/// Returns an action as a command in words, such as "crash R2" or "heal all links".
pub fn action(action: &Action) -> String {
    action_on(action, None)
}

/// Like [`action`], but describes the message that the action names, if its `summary` is known.
#[expect(clippy::too_many_lines, reason = "it has one arm for each action")]
pub fn action_on(action: &Action, summary: Option<&MessageSummary>) -> String {
    let message_name =
        |MessageId(id)| summary.map_or_else(|| sentence!(numbered_message, id), message);
    let text = match *action {
        Action::Tick { replica } => sentence!(tick, replica),
        Action::Deliver { message } => sentence!(deliver, message = message_name(message)),
        Action::Drop { message } => sentence!(drop, message = message_name(message)),
        Action::Persist { replica } => sentence!(persist, replica),
        Action::Wake { client } => sentence!(wake, client = client_name(client)),
        Action::Offer {} => sentence!(offer),

        Action::Crash { replica, write } => match write {
            UnfinishedWrite::Lost => sentence!(crash, replica = name(replica)),
            UnfinishedWrite::Torn => sentence!(crash_torn, replica = name(replica)),
            UnfinishedWrite::Kept => sentence!(crash_kept, replica = name(replica)),
        },
        Action::Restart { replica } => sentence!(restart, replica = name(replica)),
        Action::Pause { replica } => sentence!(pause, replica = name(replica)),
        Action::Resume { replica } => sentence!(resume, replica = name(replica)),

        Action::Corrupt { replica } => sentence!(corrupt, replica = name(replica)),
        Action::Format { replica } => sentence!(format, replica = name(replica)),
        Action::ForgetVote { replica } => sentence!(forget_vote, replica = name(replica)),
        Action::LoseEntries { replica, count: 1 } => sentence!(lose_entry, replica = name(replica)),
        Action::LoseEntries { replica, count } => {
            sentence!(lose_entries, replica = name(replica), count)
        }

        Action::TimeOut { replica } => sentence!(time_out, replica = name(replica)),
        Action::Heartbeat { replica } => sentence!(heartbeat, replica = name(replica)),
        Action::JumpClock { replica, ticks: 1 } => {
            sentence!(jump_clock_once, replica = name(replica))
        }
        Action::JumpClock { replica, ticks } => {
            sentence!(jump_clock, replica = name(replica), ticks)
        }
        Action::StallClock { replica, for_us } => {
            sentence!(stall_clock, replica = name(replica), time = seconds(for_us))
        }
        Action::SetClock { replica, rate_ppm } => {
            sentence!(set_clock, replica, percent = f64::from(rate_ppm) / 10_000.0)
        }

        Action::ChangeMembership {
            ref voters,
            ref learners,
        } => {
            let learners = match learners[..] {
                [] => Text::default(),
                _ => sentence!(with_learners, replicas = names(learners)),
            };
            sentence!(change_membership, voters = names(voters), learners)
        }
        Action::TransferLeadership { to: None } => sentence!(hand_over),
        Action::TransferLeadership { to: Some(to) } => sentence!(hand_over_to, to = name(to)),
        Action::TakeSnapshot { replica } => sentence!(take_snapshot, replica = name(replica)),

        Action::Duplicate { message } => sentence!(duplicate, message = message_name(message)),
        Action::DeliverAll {} => sentence!(deliver_all),
        Action::DropAll {} => sentence!(drop_all),
        Action::Hold { message } => sentence!(hold, message = message_name(message)),
        Action::Release { message } => sentence!(release, message = message_name(message)),
        Action::HoldNext { from, to, for_us } => {
            let (from, to) = (name(from), name(to));
            sentence!(hold_next, from, to, time = seconds(for_us))
        }

        Action::Cut { from, to, both } => sentence!(cut, link = link(from, to, both)),
        Action::Heal { from, to, both } => sentence!(heal, link = link(from, to, both)),
        Action::Clog { from, to, both } => sentence!(clog, link = link(from, to, both)),
        Action::Unclog { from, to, both } => sentence!(unclog, link = link(from, to, both)),
        Action::Isolate { replica } => sentence!(isolate, replica = name(replica)),
        Action::Rejoin { replica } => sentence!(rejoin, replica = name(replica)),
        Action::Partition { ref groups } => {
            let groups: Vec<String> = groups.iter().map(|group| names(group).english()).collect();
            match &groups[..] {
                [] => sentence!(partition, groups = text!(every_replica)),
                [group] => sentence!(partition_one, group),
                _ => sentence!(partition, groups = groups.join(" | ")),
            }
        }
        Action::HealAll {} => sentence!(heal_all),

        Action::Request {
            client,
            ref operation,
            reads,
            to,
            new_client,
        } => {
            let client = match client {
                None if new_client => text!(further_client).into(),
                _ => client_name(client.unwrap_or(ClientId(1))),
            };
            let operation = request(operation);
            let request = match reads.map(read_mode) {
                None => sentence!(request, client, operation),
                Some(reads) => sentence!(request_with_reads, client, operation, reads),
            };
            match to {
                None => request,
                Some(to) => sentence!(request_at, request, replica = name(to)),
            }
        }
        Action::Leave { client } => sentence!(leave, client = client_name(client)),
        Action::Return { client } => sentence!(reconnect, client = client_name(client)),
        Action::Mislead { client, replica } => {
            let (client, replica) = (client_name(client), name(replica));
            sentence!(mislead, client, replica)
        }

        Action::SetNetwork { quality } => sentence!(set_network, quality = link_quality(quality)),
        Action::SetLink { from, to, quality } => {
            let link = link(from.into(), to.into(), false);
            match quality.map(link_quality) {
                None => sentence!(reset_link, link),
                Some(quality) => sentence!(set_link, link, quality),
            }
        }
        Action::SetClientNetwork { quality } => {
            sentence!(set_client_network, quality = link_quality(quality))
        }
        Action::SetDisk { replica, disk } => {
            let latency = latency(disk.write_latency);
            sentence!(set_disk, replica = one_or_all(replica), latency)
        }
        Action::SetProtocol { replica, protocol } => set_protocol(replica, protocol),
        Action::SetTiming { replica, timing } => sentence!(
            set_timing,
            replica = one_or_all(replica),
            min = timing.election_timeout_ticks_min,
            max = timing.election_timeout_ticks_max,
            heartbeat = timing.heartbeat_ticks,
            retry = match timing.retry_ticks {
                0 => timing.heartbeat_ticks,
                ticks => ticks,
            }
        ),
        Action::SetSnapshots { snapshots } => sentence!(
            set_snapshots,
            every_entries = match snapshots.every_entries {
                0 => sentence!(unlimited),
                entries => entries.to_text(),
            },
            every_bytes = snapshots.every_bytes,
            retain_entries = snapshots.retain_entries
        ),
        Action::SetWorkload { workload } => sentence!(
            set_workload,
            clients = workload.clients,
            rate = workload.operations_per_second,
            reads = workload.reads,
            keys = workload.keys
        ),
        Action::Reseed { seed } => sentence!(reseed, seed),
        Action::BreakRule { flaw } => sentence!(break_rule, flaw = flaw.name()),
        Action::MendRule { flaw } => sentence!(mend_rule, flaw = flaw.name()),
        Action::SetStoppedBy { ref stopped_by } => match stopped_by.as_deref() {
            None => sentence!(stop_at_any),
            Some([]) => sentence!(stop_at_none),
            Some(names) => sentence!(stop_at, names = names.join(", ")),
        },
    };
    text.english()
}

/// Describes a message by its ends, and by its kind as files spell it.
fn message(summary: &MessageSummary) -> Text {
    let end = |endpoint| match endpoint {
        Endpoint::Replica(id) => id.to_string(),
        Endpoint::Client(id) => client_name(id),
    };
    let kind = summary.kind.name();
    sentence!(
        message,
        kind,
        from = end(summary.from),
        to = end(summary.to)
    )
}

fn set_protocol(replica: Option<ReplicaId>, protocol: Protocol) -> Text {
    let switch = |is_on| if is_on { text!(on) } else { text!(off) };
    sentence!(
        set_protocol,
        replica = one_or_all(replica),
        pre_vote = switch(protocol.pre_vote),
        check_quorum = switch(protocol.check_quorum),
        replication = match protocol.replication {
            ReplicationMode::Eager => text!(eager),
            ReplicationMode::QuorumFirst => text!(quorum_first),
        },
        reads = read_mode(protocol.reads)
    )
}

fn name(target: Target) -> Text {
    match target {
        Target::Replica(id) => id.to_text(),
        Target::Leader => sentence!(some_leader),
        Target::Follower => sentence!(some_follower),
        Target::Candidate => sentence!(some_candidate),
        Target::Crashed => sentence!(some_crashed),
        Target::Paused => sentence!(some_paused),
        Target::Any => sentence!(some_running),
    }
}

fn names(replicas: &[impl Into<Target> + Copy]) -> Text {
    if replicas.is_empty() {
        return sentence!(no_replica);
    }
    let names = replicas.iter().map(|&replica| name(replica.into()));
    Text::list(Join::Items, names)
}

fn one_or_all(replica: Option<ReplicaId>) -> Text {
    replica.map_or_else(|| sentence!(every_replica), |id| id.to_text())
}

fn link(from: Target, to: Target, both: bool) -> Text {
    let (from, to) = (name(from), name(to));
    if both {
        sentence!(both_ways, from, to)
    } else {
        sentence!(one_way, from, to)
    }
}

fn link_quality(quality: LinkQuality) -> Text {
    sentence!(
        quality,
        latency = latency(quality.latency),
        loss = quality.loss,
        duplication = quality.duplication,
        reordering = quality.reordering
    )
}

fn latency(latency: Latency) -> Text {
    match latency {
        Latency::Fixed { us } => seconds(us).to_text(),
        Latency::Uniform { min_us, max_us } => {
            sentence!(latency_range, min = seconds(min_us), max = seconds(max_us))
        }
        Latency::LongTail {
            min_us,
            typical_us,
            max_us,
        } => sentence!(
            latency_long_tail,
            min = seconds(min_us),
            typical = seconds(typical_us),
            max = seconds(max_us)
        ),
    }
}

fn read_mode(mode: ReadMode) -> &'static str {
    match mode {
        ReadMode::Log {} => text!(reads_log),
        ReadMode::ReadIndex { followers: false } => text!(reads_index),
        ReadMode::ReadIndex { followers: true } => text!(reads_index_followers),
        ReadMode::Lease { .. } => text!(reads_lease),
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::scenario::from_json;

    use super::*;

    #[test]
    fn an_action_is_printed_with_its_values() {
        for (json, words) in [
            (
                r#"{"cut": {"from": "leader", "to": 2, "both": true}}"#,
                "cut both links between the leader and R2",
            ),
            (
                r#"{"partition": {"groups": [[1, 2], [3]]}}"#,
                "partition the network: R1, R2 | R3",
            ),
            (
                r#"{"change_membership": {"voters": [1], "learners": [4, 5]}}"#,
                "change the voters to R1 and the learners to R4, R5",
            ),
            (
                r#"{"jump_clock": {"replica": 3, "ticks": 1}}"#,
                "advance the clock of R3 by 1 tick",
            ),
            (
                r#"{"set_clock": {"replica": 3, "rate_ppm": 1015000}}"#,
                "run the clock of R3 at 101.5 % of the correct rate",
            ),
            (
                r#"{"set_disk": {"disk": {"write_latency": {"fixed": {"us": 2000}}}}}"#,
                "set the write latency of every replica to 0.002000 s",
            ),
        ] {
            assert_eq!(action(&from_json(json).expect("it is an action")), words);
        }
    }
}
