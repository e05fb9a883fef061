//! Bugs in applying entries and answering clients.

use super::{Bug, Cause, Stage, Switch};

pub(super) const BUGS: &[Bug] = &[
    // The source gives the symptom, a definite error for a write that was committed, and not the line that caused it.
    Bug {
        switch: Switch::RefusesPendingWrites,
        name: "refuses-pending-writes",
        stage: Stage::Repair,
        mistake: "A leader that steps down answers its pending writes with a definite error.",
        harm: "The next leader commits a write that was refused.",
        project: "RedisRaft",
        source: "https://github.com/RedisLabs/redisraft/issues/23",
        right: &[Cause::RefusesLoggedWrite],
        seed: Some(5),
        stage_seed: Some(4),
    },
    Bug {
        switch: Switch::AnswersByIndex,
        name: "answers-by-index",
        stage: Stage::Repair,
        mistake: "A replica acknowledges a request when any entry is applied at the request's index.",
        harm: "A deposed leader acknowledges a write that its successor has replaced.",
        project: "MIT 6.824 students",
        source: "https://thesquareplanet.com/blog/students-guide-to-raft/",
        right: &[Cause::AnswersByIndex],
        seed: Some(2),
        stage_seed: Some(5),
    },
    // The source gives the symptom, and names this cause as one of several that it suspects.
    Bug {
        switch: Switch::FollowersDoNotApply,
        name: "followers-do-not-apply",
        stage: Stage::Repair,
        mistake: "Committed entries change the store only on the leader.",
        harm: "After a change of leader, all earlier writes are gone.",
        project: "RedisRaft",
        source: "https://github.com/RedisLabs/redisraft/issues/14",
        right: &[Cause::Apply, Cause::WriteUndone],
        seed: Some(1),
        stage_seed: Some(1),
    },
    Bug {
        switch: Switch::CasIgnoresBatch,
        name: "cas-ignores-batch",
        stage: Stage::Repair,
        mistake: "A `cas` compares with the store as it was before the batch of entries that is being applied.",
        harm: "Two `cas` requests from the same value are committed together, and both succeed.",
        project: "d-engine",
        source: "https://github.com/deventlab/d-engine/issues/371",
        right: &[Cause::Apply],
        seed: Some(1),
        stage_seed: Some(4),
    },
];
