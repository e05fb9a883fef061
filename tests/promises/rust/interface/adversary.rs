//! The items of `raftarium::adversary`.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::fmt::{Debug, Display};
use std::ops::Range;

use raftarium::adversary;
use raftarium::adversary::calm::Rest;
use raftarium::adversary::liveness::LivenessCore;
use raftarium::adversary::{
    Campaign, Case, CaseError, Coverage, Effort, End, Failure, Goal, Lived, MergeError, Moment,
    ReplayedEvent, RunResult, ShrinkError, Shrunk, Sometimes, calm, liveness,
};
use raftarium::flaw::Flaw;
use raftarium::raft::ReplicaId;
use raftarium::sim::property::Property;
use raftarium::sim::scenario::action::Action;
use raftarium::sim::scenario::{Scenario, ScenarioError};
use raftarium::sim::view::trace::Notice;
use raftarium::sim::{CarriedOver, Recording, ReplayError, World};
use serde::Serialize;
use serde::de::DeserializeOwned;

fn alias_rest(value: Rest) -> LivenessCore {
    value
}

fn liveness_core(_: LivenessCore)
where
    LivenessCore: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |living: BTreeSet<ReplicaId>, center: Option<ReplicaId>, faults: Option<usize>| {
        LivenessCore {
            living,
            center,
            faults,
        }
    };
}

fn campaign(_: Campaign)
where
    Campaign: Clone + Debug + Default + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    fn call_never(this: &Campaign) -> impl Iterator<Item = &'static Property> {
        Campaign::never(this)
    }
    let _ = |flaw: Option<Flaw>,
             seeds: Vec<Range<u64>>,
             events: u64,
             virtual_us: u64,
             sometimes: BTreeMap<String, u64>,
             failures: Vec<Failure>| Campaign {
        flaw,
        seeds,
        events,
        virtual_us,
        sometimes,
        failures,
    };
    let _: fn() -> Campaign = Campaign::new;
    let _: fn(&mut Campaign, u64, &RunResult) = Campaign::add;
    let _: fn(&mut Campaign, &Campaign) -> Result<(), MergeError> = Campaign::merge;
    let _: fn(&Campaign) -> u64 = Campaign::worlds;
    let _: fn(&Campaign) -> bool = Campaign::is_clean;
}

fn case(_: Case)
where
    Case: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    fn call_replay(
        this: &Case,
        watch: impl FnMut(&ReplayedEvent<'_>),
    ) -> Result<(Option<Failure>, World), ReplayError> {
        Case::replay(this, watch)
    }
    let _ = |failure: Option<Failure>, end: End, recording: Recording| Case {
        failure,
        end,
        recording,
    };
    let _: usize = Case::JSON_BYTES_MAX;
    let _: fn(&str) -> Result<Case, ScenarioError> = Case::from_json;
    let _: fn(Recording, u64) -> Case = Case::of_recording;
    let _: fn(&Case) -> Result<Option<(Case, CarriedOver)>, ReplayError> = Case::in_this_version;
}

fn coverage(_: Coverage)
where
    Coverage: Clone + Debug + Default + PartialEq + Eq + Send + Sync,
{
    let _: fn(&Coverage, Goal) -> u64 = Coverage::count;
}

fn effort(_: Effort)
where
    Effort: Clone + Debug + Default + Copy + Send + Sync,
{
    let _ = |worlds_max: u64, seeds: u64| Effort { worlds_max, seeds };
}

fn end(_: End)
where
    End: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |events: u64, at_us: u64, rest: Option<LivenessCore>| End {
        events,
        at_us,
        rest,
    };
}

fn failure(_: Failure)
where
    Failure: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |seed: u64, property: String, what: String, event: u64| Failure {
        seed,
        property,
        what,
        event,
    };
}

fn replayed_event<'a>(_: ReplayedEvent<'a>)
where
    ReplayedEvent<'static>: Debug + Send + Sync,
{
    let _ = |world: &'a World, action: &'a Action, by_hand: bool, notices: &'a [Notice]| {
        ReplayedEvent {
            world,
            action,
            by_hand,
            notices,
        }
    };
}

fn run_result(_: RunResult)
where
    RunResult: Clone + Debug + Send + Sync,
{
    let _ = |coverage: Coverage, digest: u64, failure: Option<Failure>, case: Case| RunResult {
        coverage,
        digest,
        failure,
        case,
    };
}

fn shrunk(_: Shrunk)
where
    Shrunk: Clone + Debug + Send + Sync,
{
    let _ = |case: Case, is_scenario: bool, worlds: u64, minimal: bool| Shrunk {
        case,
        is_scenario,
        worlds,
        minimal,
    };
}

fn goal(value: Goal)
where
    Goal: Clone + Debug + Ord + PartialEq + PartialOrd + Copy + Eq + Send + Sync,
{
    match value {
        Goal::LeaderElected => {}
        Goal::LeaderSteppedDown => {}
        Goal::ElectionRepeated => {}
        Goal::PreVoteHeld => {}
        Goal::QuorumLost => {}
        Goal::TwoLeaders => {}
        Goal::LogTruncated => {}
        Goal::LogBehind => {}
        Goal::CommittedBeforeWritten => {}
        Goal::JointCommitted => {}
        Goal::SimpleCommitted => {}
        Goal::LeaderLeft => {}
        Goal::TransferBegun => {}
        Goal::TransferAborted => {}
        Goal::SnapshotTaken => {}
        Goal::SnapshotInstalled => {}
        Goal::SnapshotInPieces => {}
        Goal::SnapshotInterrupted => {}
        Goal::LogKept => {}
        Goal::OperationAnswered => {}
        Goal::OperationRetried => {}
        Goal::CommandTwice => {}
        Goal::ReadOutsideLog => {}
        Goal::LeaseHeld => {}
        Goal::HistoryJudged => {}
        Goal::RequestWaited => {}
        Goal::SessionExpired => {}
        Goal::ClientGaveUp => {}
        Goal::ClientLeft => {}
        Goal::ClientMisled => {}
        Goal::Swap => {}
        Goal::NoSwap => {}
        Goal::LostByChance => {}
        Goal::LostOnCut => {}
        Goal::LostAtDead => {}
        Goal::LostByHand => {}
        Goal::MessageDoubled => {}
        Goal::MessageHeld => {}
        Goal::MessageFromLongAgo => {}
        Goal::MessageWaited => {}
        Goal::LeaderCrashed => {}
        Goal::LeaderPaused => {}
        Goal::WriteLost => {}
        Goal::WriteTorn => {}
        Goal::WriteKept => {}
        Goal::ClockJumped => {}
        Goal::ClockStalled => {}
        Goal::DiskRotted => {}
        Goal::IdUsedAgain => {}
        Goal::LinkClogged => {}
        Goal::CrashedBeforeWriteDone => {}
        Goal::CrashedAfterWriteDone => {}
        Goal::AllCrashed => {}
        Goal::Partitioned => {}
        Goal::Bridged => {}
        Goal::CutOneWay => {}
        Goal::StruckAfterElection => {}
        Goal::StruckWhileJoint => {}
        Goal::ActionRefused => {}
        Goal::LoneReplica => {}
        Goal::RestOfAll => {}
        Goal::RestOfAQuorum => {}
        Goal::RestWithIsolated => {}
        Goal::RestOfAStar => {}
        Goal::FaultsOfManyKinds => {}
    }
    let _: &[Goal] = Goal::ALL;
    let _: fn(Goal) -> &'static Property = Goal::property;
}

fn merge_error(value: MergeError)
where
    MergeError: Clone + Debug + Display + Error + PartialEq + Eq + Send + Sync,
{
    match value {
        MergeError::Overlap(field) => drop::<u64>(field),
        MergeError::OtherFlaw => {}
        MergeError::NoRange(field) => drop::<Range<u64>>(field),
        MergeError::Unknown(field) => drop::<String>(field),
    }
}

fn shrink_error(value: ShrinkError)
where
    ShrinkError: Clone + Debug + Display + Error + From<ReplayError> + PartialEq + Eq + Send + Sync,
{
    match value {
        ShrinkError::Replay(field) => drop::<ReplayError>(field),
        ShrinkError::Clean => {}
        ShrinkError::Lost(field_0, field_1) => drop::<(u64, String)>((field_0, field_1)),
    }
}

fn call_shrink(
    case: &Case,
    effort: Effort,
    tell: impl FnMut(&Scenario, usize),
) -> Result<Shrunk, ShrinkError> {
    adversary::shrink(case, effort, tell)
}

fn alias_case_error(value: CaseError) -> ScenarioError {
    value
}

fn alias_lived(value: Lived) -> RunResult {
    value
}

fn alias_moment<'a>(value: Moment<'a>) -> ReplayedEvent<'a> {
    value
}

fn alias_sometimes(value: Sometimes) -> Coverage {
    value
}

fn functions_and_constants_of_calm() {
    let _: u64 = calm::LEADER_TIMEOUTS_MAX;
}

fn functions_and_constants_of_liveness() {
    let _: u64 = liveness::LEADER_TIMEOUTS_MAX;
}

fn functions_and_constants_of_adversary() {
    let _: [&Property; 9] = adversary::CHECKED;
    let _: &[Property] = adversary::GOALS;
    let _: [&Property; 9] = adversary::JUDGED;
    let _: &[Property] = adversary::SOMETIMES;
    let _: fn(u64) -> RunResult = adversary::live;
    let _: fn(u64, Option<Flaw>) -> RunResult = adversary::live_with;
    let _: fn(u64) -> RunResult = adversary::simulate;
    let _: fn(u64, Option<Flaw>) -> RunResult = adversary::simulate_with;
}
