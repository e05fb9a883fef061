//! Validates an action from a scenario file or from the page.
//!
//! Conditions that depend on the current state (is there a leader to crash?) are not checked here. The world
//! checks them when the action is applied.

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::{ClientId, Operation};
use raftarium_sentence::sentence;

use super::scenario::stopping_properties;
use super::{
    DELAY_US_MAX, KEY_BYTES_MAX, NUMBER_MAX, Seen, VALUE_BYTES_MAX, Valid, WORKING_CLIENTS_MAX,
    apart, inside, rate, replica, size, too_few_replicas, within,
};
use crate::scenario::action::{Action, Target};
use crate::scenario::{ReadMode, ScenarioError};

include!(concat!(env!("OUT_DIR"), "/refused.rs"));

/// Checks the limits of an action in a world of this many replicas, spares included.
///
/// # Errors
/// Returns the first error found, with the path of its field inside the action.
pub fn validate_action(action: &Action, replicas: u16) -> Valid {
    let named = match (action, &action.targets()[..]) {
        (Action::TransferLeadership { .. } | Action::Request { .. }, &[to]) => {
            targeted("to", to, replicas)
        }
        (_, &[one]) => targeted("replica", one, replicas),
        (_, &[from, to]) => link(from, to, replicas),
        _ => Ok(()),
    };
    inside(action.name(), named.and_then(|()| values(action, replicas)))
}

/// Checks the fields of an action other than the single replicas that it names.
fn values(action: &Action, replicas: u16) -> Valid {
    match action {
        Action::JumpClock { ticks, .. } => within("ticks", *ticks, 1..=1_000_000),
        Action::LoseEntries { count, .. } => within("count", *count, 1..=1_000_000),
        Action::StallClock { for_us, .. } | Action::HoldNext { for_us, .. } => {
            within("for_us", *for_us, 1..=DELAY_US_MAX)
        }
        Action::SetClock { rate_ppm, .. } => rate("rate_ppm", *rate_ppm),
        Action::Reseed { seed } => within("seed", *seed, 0..=NUMBER_MAX),
        Action::ChangeMembership { voters, learners } => membership(voters, learners, replicas),
        Action::Partition { groups } => partition(groups, replicas),
        Action::SetNetwork { quality }
        | Action::SetClientNetwork { quality }
        | Action::SetLink {
            quality: Some(quality),
            ..
        } => inside("quality", quality.validate()),
        Action::SetDisk { disk, .. } => inside("disk", disk.validate()),
        Action::SetProtocol { protocol, .. } => inside("protocol", protocol.validate()),
        Action::SetTiming { timing, .. } => inside("timing", timing.validate()),
        Action::SetSnapshots { snapshots } => inside("snapshots", snapshots.validate()),
        Action::SetWorkload { workload } => inside("workload", workload.validate()),
        Action::SetStoppedBy { stopped_by } => stopping_properties(stopped_by.as_deref()),
        Action::Request {
            client,
            operation,
            reads,
            to,
            new_client,
        } => {
            request(*client, operation, *reads)?;
            if *new_client {
                further_request(*client, operation, *to)?;
            }
            Ok(())
        }
        _ => Ok(()),
    }
}

/// Checks the sizes of an operation's key and values.
///
/// # Errors
/// Returns the first error found, with the path of its field inside the operation.
pub fn validate_operation(operation: &Operation) -> Valid {
    let (key_max, value_max) = (KEY_BYTES_MAX as usize, VALUE_BYTES_MAX as usize);
    let key = |path| {
        let bytes = operation.key().len();
        size(path, bytes, 1..=key_max, "bytes")
            .map_err(|error| error.in_form(sentence!(key_size, limit = key_max, bytes)))
    };
    let value = |path, value: &str| {
        let bytes = value.len();
        size(path, bytes, 0..=value_max, "bytes")
            .map_err(|error| error.in_form(sentence!(value_size, limit = value_max, bytes)))
    };
    match operation {
        Operation::Put { value: new, .. } => {
            key("put.key")?;
            value("put.value", new)
        }
        Operation::Get { .. } => key("get.key"),
        Operation::Delete { .. } => key("delete.key"),
        Operation::CompareAndSet {
            expected,
            value: new,
            ..
        } => {
            key("compare_and_set.key")?;
            if let Some(expected) = expected {
                value("compare_and_set.expected", expected)?;
            }
            value("compare_and_set.value", new)
        }
    }
}

/// Checks that a numbered target exists. A name such as "leader" is always valid, because it may match a
/// replica later.
fn targeted(path: &str, target: Target, replicas: u16) -> Valid {
    match target {
        Target::Replica(id) => replica(path, id, replicas),
        _ => Ok(()),
    }
}

/// Checks that the two ends of a link exist and differ.
fn link(from: Target, to: Target, replicas: u16) -> Valid {
    targeted("from", from, replicas)?;
    targeted("to", to, replicas)?;
    apart("to", from, to)
}

fn request(client: Option<ClientId>, operation: &Operation, reads: Option<ReadMode>) -> Valid {
    if let Some(ClientId(client)) = client {
        within("client", client, 1..=1 + WORKING_CLIENTS_MAX)?;
    }
    validate_operation(operation).map_err(|e| e.within("operation"))?;
    match (reads, operation) {
        (None, _) => Ok(()),
        (Some(reads), Operation::Get { .. }) => reads.validate().map_err(|e| e.within("reads")),
        (Some(_), _) => Err(ScenarioError::new(
            "reads",
            "only a get can be served without going through the log",
        )),
    }
}

/// Checks a request that has `new_client`.
fn further_request(client: Option<ClientId>, operation: &Operation, to: Option<Target>) -> Valid {
    let reason = match (client, operation, to) {
        (None, Operation::Put { .. }, Some(_)) => return Ok(()),
        (Some(_), ..) => "it chooses the client, so leave out `client`",
        (_, _, None) => "it needs `to`, the replica that gets the put",
        _ => "a further client can only send a put",
    };
    Err(ScenarioError::new("new_client", reason))
}

/// Checks that all voters and learners exist, and that none is listed twice.
fn membership(voters: &[ReplicaId], learners: &[ReplicaId], replicas: u16) -> Valid {
    let most = usize::from(replicas);
    let too_few = |error: ScenarioError| error.in_form(too_few_replicas(replicas));
    size("voters", voters.len(), 1..=most, "replicas").map_err(|error| match voters {
        [] => error.in_form(sentence!(no_voter)),
        _ => too_few(error),
    })?;
    size("learners", learners.len(), 0..=most, "replicas").map_err(too_few)?;
    let mut seen = Seen::new();
    for (role, ids) in [("voters", voters), ("learners", learners)] {
        for (place, &id) in ids.iter().enumerate() {
            let path = format!("{role}[{place}]");
            replica(&path, id, replicas)?;
            if seen.insert(id, ()).is_some() {
                return Err(ScenarioError::new(path, format!("{id} is named twice")));
            }
        }
    }
    Ok(())
}

fn partition(groups: &[Vec<Target>], replicas: u16) -> Valid {
    let count = |path: &str, number, things| {
        size(path, number, 1..=usize::from(replicas), things).map_err(|error| match number {
            0 => error,
            _ => error.in_form(too_few_replicas(replicas)),
        })
    };
    count("groups", groups.len(), "groups")?;
    let mut seen = Seen::new();
    for (group, targets) in groups.iter().enumerate() {
        count(&format!("groups[{group}]"), targets.len(), "replicas")?;
        for (place, target) in targets.iter().enumerate() {
            // A name such as "follower" may appear twice: it selects a different replica each time.
            let Target::Replica(id) = *target else {
                continue;
            };
            let path = format!("groups[{group}][{place}]");
            replica(&path, id, replicas)?;
            if seen.insert(id, ()).is_some() {
                return Err(ScenarioError::new(
                    path,
                    format!("{id} is already in a group"),
                ));
            }
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the validation error of an action in a world of three replicas.
    fn said(json: &str) -> String {
        let action = Action::from_json(json).expect("it can be read");
        validate_action(&action, 3)
            .expect_err(&format!("{json} breaks a limit"))
            .to_string()
    }

    #[test]
    fn a_further_client_sends_only_a_put_to_an_existing_replica() {
        let put = r#""operation": {"put": {"key": "x", "value": "1"}}"#;
        let get = r#""operation": {"get": {"key": "x"}}"#;
        for (operation, more, start) in [
            (put, r#""to": 4"#, "request.to: "),
            (put, r#""to": null"#, "request.new_client: it needs `to`"),
            (
                put,
                r#""to": 1, "client": 2"#,
                "request.new_client: it chooses",
            ),
            (get, r#""to": 1"#, "request.new_client: a further client"),
        ] {
            let json = format!(r#"{{"request": {{{operation}, {more}, "new_client": true}}}}"#);
            assert!(said(&json).starts_with(start), "{}", said(&json));
        }
    }

    #[test]
    fn what_is_within_the_limits_is_accepted() {
        for json in [
            r#"{"tick": {"replica": 3}}"#,
            r#"{"deliver": {"message": 7}}"#,
            r#"{"crash": {"replica": "leader"}}"#,
            r#"{"cut": {"from": 1, "to": "leader"}}"#,
            r#"{"cut": {"from": "follower", "to": "follower", "both": true}}"#,
            r#"{"partition": {"groups": [[1], ["follower", "follower"]]}}"#,
            r#"{"set_link": {"from": 1, "to": 2}}"#,
            r#"{"set_disk": {"disk": {}}}"#,
            r#"{"set_clock": {"replica": 3, "rate_ppm": 1010000}}"#,
            r#"{"request": {"operation": {"put": {"key": "x", "value": ""}}}}"#,
            r#"{"request": {"client": 1001, "operation": {"get": {"key": "x"}}}}"#,
            r#"{"request": {"operation": {"get": {"key": "x"}}, "reads": {"log": {}}}}"#,
            r#"{"change_membership": {"voters": [3, 1], "learners": [2]}}"#,
            r#"{"transfer_leadership": {}}"#,
            r#"{"transfer_leadership": {"to": "follower"}}"#,
            r#"{"take_snapshot": {"replica": "leader"}}"#,
            r#"{"set_protocol": {"protocol": {"pre_vote": true}}}"#,
            r#"{"set_snapshots": {"snapshots": {"every_entries": 0}}}"#,
            r#"{"set_timing": {"timing": {"election_timeout_ticks_max": 10000}}}"#,
            r#"{"set_timing": {"replica": 3, "timing": {"heartbeat_ticks": 14}}}"#,
        ] {
            let action = Action::from_json(json).expect("it can be read");
            assert_eq!(validate_action(&action, 3), Ok(()), "{json}");
        }
    }

    #[test]
    fn what_is_beyond_a_limit_is_reported_with_its_path() {
        for (json, expected) in [
            (
                r#"{"tick": {"replica": 4}}"#,
                "tick.replica: there is no replica 4, only 1 to 3",
            ),
            (
                r#"{"time_out": {"replica": 0}}"#,
                "time_out.replica: there is no replica 0, only 1 to 3",
            ),
            (
                r#"{"cut": {"from": 1, "to": 4}}"#,
                "cut.to: there is no replica 4, only 1 to 3",
            ),
            (
                r#"{"heal": {"from": 2, "to": 2}}"#,
                "heal.to: R2 has no link to itself",
            ),
            (
                r#"{"clog": {"from": 2, "to": 2}}"#,
                "clog.to: R2 has no link to itself",
            ),
            (
                r#"{"unclog": {"from": 4, "to": 2}}"#,
                "unclog.from: there is no replica 4, only 1 to 3",
            ),
            (
                r#"{"partition": {"groups": []}}"#,
                "partition.groups: must be 1 to 3 groups, not 0",
            ),
            (
                r#"{"partition": {"groups": [[1], []]}}"#,
                "partition.groups[1]: must be 1 to 3 replicas, not 0",
            ),
            (
                r#"{"partition": {"groups": [[1], [2, 1]]}}"#,
                "partition.groups[1][1]: R1 is already in a group",
            ),
            (
                r#"{"partition": {"groups": [["leader", 9]]}}"#,
                "partition.groups[0][1]: there is no replica 9, only 1 to 3",
            ),
            (
                r#"{"set_network": {"quality": {"latency": {"fixed": {"us": 60000001}}}}}"#,
                "set_network.quality.latency.fixed.us: must be 0 to 60000000, not 60000001",
            ),
            (
                r#"{"set_clock": {"replica": 1, "rate_ppm": 0}}"#,
                "set_clock.rate_ppm: must be 1000 to 1000000000, not 0",
            ),
            (
                r#"{"jump_clock": {"replica": 1, "ticks": 0}}"#,
                "jump_clock.ticks: must be 1 to 1000000, not 0",
            ),
            (
                r#"{"stall_clock": {"replica": "leader", "for_us": 60000001}}"#,
                "stall_clock.for_us: must be 1 to 60000000, not 60000001",
            ),
            (
                r#"{"set_workload": {"workload": {"keys": 0}}}"#,
                "set_workload.workload.keys: must be 1 to 1000000, not 0",
            ),
            (
                r#"{"request": {"client": 0, "operation": {"get": {"key": "x"}}}}"#,
                "request.client: must be 1 to 1001, not 0",
            ),
            (
                r#"{"request": {"operation": {"get": {"key": ""}}}}"#,
                "request.operation.get.key: must be 1 to 256 bytes, not 0",
            ),
        ] {
            assert_eq!(said(json), expected);
        }
    }

    #[test]
    fn so_is_what_is_beyond_a_limit_of_an_extension() {
        for (json, expected) in [
            (
                r#"{"change_membership": {"voters": []}}"#,
                "change_membership.voters: must be 1 to 3 replicas, not 0",
            ),
            (
                r#"{"change_membership": {"voters": [1, 2, 1]}}"#,
                "change_membership.voters[2]: R1 is named twice",
            ),
            (
                r#"{"change_membership": {"voters": [1, 2], "learners": [3, 2]}}"#,
                "change_membership.learners[1]: R2 is named twice",
            ),
            (
                r#"{"change_membership": {"voters": [1, 4]}}"#,
                "change_membership.voters[1]: there is no replica 4, only 1 to 3",
            ),
            (
                r#"{"transfer_leadership": {"to": 4}}"#,
                "transfer_leadership.to: there is no replica 4, only 1 to 3",
            ),
            (
                r#"{"take_snapshot": {"replica": 4}}"#,
                "take_snapshot.replica: there is no replica 4, only 1 to 3",
            ),
            (
                r#"{"set_protocol": {"replica": 4, "protocol": {}}}"#,
                "set_protocol.replica: there is no replica 4, only 1 to 3",
            ),
            (
                r#"{"set_protocol": {"protocol": {"window_messages": 0}}}"#,
                "set_protocol.protocol.window_messages: must be 1 to 1024, not 0",
            ),
            (
                r#"{"set_timing": {"replica": 4, "timing": {}}}"#,
                "set_timing.replica: there is no replica 4, only 1 to 3",
            ),
            (
                r#"{"set_timing": {"timing": {"heartbeat_ticks": 15}}}"#,
                "set_timing.timing.heartbeat_ticks: must be 1 to 14, not 15",
            ),
            (
                r#"{"set_timing": {"timing": {"election_timeout_ticks_min": 31}}}"#,
                "set_timing.timing.election_timeout_ticks_min: must be 2 to 30, not 31",
            ),
            (
                r#"{"set_timing": {"timing": {"election_timeout_ticks_max": 10001}}}"#,
                "set_timing.timing.election_timeout_ticks_max: must be 2 to 10000, not 10001",
            ),
            (
                r#"{"set_snapshots": {"snapshots": {"chunk_bytes": 0}}}"#,
                "set_snapshots.snapshots.chunk_bytes: must be 1 to 1048576, not 0",
            ),
            (
                r#"{"request": {"operation": {"delete": {"key": "x"}}, "reads": {"log": {}}}}"#,
                "request.reads: only a get can be served without going through the log",
            ),
            (
                r#"{"request": {"operation": {"get": {"key": "x"}},
                    "reads": {"lease": {"drift_ppm": 1000001}}}}"#,
                "request.reads.lease.drift_ppm: must be 0 to 1000000, not 1000001",
            ),
        ] {
            assert_eq!(said(json), expected);
        }
    }

    /// Lengths are measured in bytes, not in characters, because the limit is about memory.
    #[test]
    fn keys_and_values_have_a_longest_length() {
        let put = |key: &str, value: &str| {
            let put = Operation::Put {
                key: key.into(),
                value: value.into(),
            };
            validate_operation(&put).map_err(|e| e.to_string())
        };
        assert_eq!(put(&"k".repeat(256), &"v".repeat(4096)), Ok(()));
        assert_eq!(
            put(&"\u{e9}".repeat(129), ""),
            Err("put.key: must be 1 to 256 bytes, not 258".into())
        );
        assert_eq!(
            put("k", &"v".repeat(4097)),
            Err("put.value: must be 0 to 4096 bytes, not 4097".into())
        );
        let swap = Operation::CompareAndSet {
            key: "k".into(),
            expected: Some("v".repeat(4097)),
            value: String::new(),
        };
        let error = validate_operation(&swap).expect_err("it breaks a limit");
        assert_eq!(error.path, "compare_and_set.expected");
    }
}
