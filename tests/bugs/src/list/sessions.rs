//! Bugs in the handling of requests that are sent again.

use super::{Bug, Cause, Stage, Switch};

pub(super) const BUGS: &[Bug] = &[
    Bug {
        switch: Switch::NoSessions,
        name: "no-sessions",
        stage: Stage::Clients,
        mistake: "The state machine applies every entry, even if it repeats a request.",
        harm: "An answer is lost, and the repeated write undoes a later write of another client.",
        project: "akka-raft",
        source: "https://github.com/ktoso/akka-raft/issues/64",
        right: &[Cause::Sessions, Cause::AppliedTwice],
        seed: None,
        stage_seed: Some(1),
    },
    Bug {
        switch: Switch::SessionsOnlyOnLeader,
        name: "sessions-only-on-leader",
        stage: Stage::Clients,
        mistake: "Only the leader records which requests it has applied.",
        harm: "The leader fails before its answer arrives, and its successor applies the repeated request again.",
        project: "Curvine",
        source: "https://github.com/CurvineIO/curvine/issues/676",
        right: &[Cause::Sessions, Cause::AppliedTwice],
        seed: None,
        stage_seed: Some(1),
    },
    Bug {
        switch: Switch::SessionPerConnection,
        name: "session-per-connection",
        stage: Stage::Clients,
        mistake: "A client has another identity at each replica that it contacts.",
        harm: "The client repeats a request at another replica, and the request is applied again.",
        project: "Verdi Raft",
        source: "https://github.com/uwplse/verdi-raft/pull/67",
        right: &[Cause::Sessions, Cause::AppliedTwice],
        seed: None,
        stage_seed: Some(1),
    },
    // In Ratis, the expiry is a setting. Here it is 300 ms, by each replica's own clock.
    Bug {
        switch: Switch::SessionExpiresEarly,
        name: "session-expires-early",
        stage: Stage::Clients,
        mistake: "A session expires sooner than its client repeats a request.",
        harm: "An answer is lost, the session expires, and the repeated request is applied again.",
        project: "Apache Ratis",
        source: "https://github.com/apache/ratis/pull/915",
        right: &[Cause::Sessions, Cause::SessionLost],
        seed: None,
        stage_seed: Some(16),
    },
];
