//! The public Rust interface. `cargo xtask promises` adds the missing lines to this file, and never changes a line.
//!
//! This module only has to compile. If it does not, a change has broken programs that worked: undo the change,
//! and add a new method or a new `#[non_exhaustive]` type instead.
//!
//! Each module and each type has a function here. Each line is a pin, and its comment says what it pins. The pins
//!
//! - name every public path;
//! - return a type as an `impl` of its traits;
//! - match an exhaustive enum without `_`, so the enum cannot gain a variant;
//! - construct each struct and variant that users can construct, so it cannot gain a field;
//! - state the type of every field, function and constant.
//!
//! Items that are `#[doc(hidden)]` are not promised.

#![allow(
    dead_code,
    deprecated,
    irrefutable_let_patterns,
    non_snake_case,
    unused_imports,
    clippy::all,
    clippy::pedantic,
    reason = "this code is generated and never run"
)]

use std::fmt::{Debug, Display};
use std::hash::Hash;

use raftarium::*;

fn raftarium() {
    use raftarium::adversary as _; // mod adversary
    use raftarium::course as _; // mod course
    use raftarium::document as _; // mod document
    use raftarium::export as _; // mod export
    use raftarium::flaw as _; // mod flaw
    use raftarium::history as _; // mod history
    use raftarium::kv as _; // mod kv
    use raftarium::lesson as _; // mod lesson
    use raftarium::link as _; // mod link
    use raftarium::raft as _; // mod raft
    use raftarium::rng as _; // mod rng
    use raftarium::sim as _; // mod sim
    use raftarium::text as _; // mod text
}

fn adversary() {
    use raftarium::adversary::calm as _; // mod calm
    let _: [&'static sim::property::Property; 9] = adversary::CHECKED; // constant CHECKED
    let _: &'static [sim::property::Property] = adversary::GOALS; // constant GOALS
    let _: [&'static sim::property::Property; 9] = adversary::JUDGED; // constant JUDGED
    let _: &'static [sim::property::Property] = adversary::SOMETIMES; // constant SOMETIMES
    let _: fn(u64) -> adversary::RunResult = adversary::live; // fn live
    let _: fn(u64, Option<flaw::Flaw>) -> adversary::RunResult = adversary::live_with; // fn live_with
    { fn pin(_0: &adversary::Case, _1: adversary::Effort, _2: impl std::ops::FnMut(&sim::scenario::Scenario, usize)) -> Result<adversary::Shrunk, adversary::ShrinkError> { adversary::shrink(_0, _1, _2) } } // fn shrink
    let _: fn(u64) -> adversary::RunResult = adversary::simulate; // fn simulate
    let _: fn(u64, Option<flaw::Flaw>) -> adversary::RunResult = adversary::simulate_with; // fn simulate_with
    use raftarium::adversary::liveness as _; // mod liveness
    { fn pin(it: adversary::CaseError) -> sim::scenario::ScenarioError { it } } // type CaseError
    { fn pin(it: adversary::Lived) -> adversary::RunResult { it } } // type Lived
    { fn pin<'a>(it: adversary::Moment<'a>) -> adversary::ReplayedEvent<'a> { it } } // type Moment
    { fn pin(it: adversary::Sometimes) -> adversary::Coverage { it } } // type Sometimes
    { fn pin(_0: &adversary::Case, _1: &sim::scenario::Rules, _2: adversary::Effort, _3: impl std::ops::FnMut(&sim::scenario::Scenario, usize)) -> Result<sim::scenario::Ruled<adversary::Shrunk>, adversary::ShrinkError> { adversary::shrink_with_rules(_0, _1, _2, _3) } } // fn shrink_with_rules
    let _: fn(u64, Option<flaw::Flaw>, &sim::scenario::Rules) -> adversary::RunResult = adversary::simulate_with_rules; // fn simulate_with_rules
}

fn adversary__calm() {
    let _: u64 = adversary::calm::LEADER_TIMEOUTS_MAX; // constant LEADER_TIMEOUTS_MAX
    { fn pin(it: adversary::calm::Rest) -> adversary::liveness::LivenessCore { it } } // type Rest
}

fn adversary__Goal() {
    use raftarium::adversary::Goal; // path
    { fn pin(it: Goal) -> impl Clone + Debug + Ord + PartialEq + PartialOrd + Copy + Eq + Send + Sync { it } } // Clone + Debug + Ord + PartialEq + PartialOrd + Copy + Eq + Send + Sync
    let _ = Goal::LeaderElected; // LeaderElected
    let _ = Goal::LeaderSteppedDown; // LeaderSteppedDown
    let _ = Goal::ElectionRepeated; // ElectionRepeated
    let _ = Goal::PreVoteHeld; // PreVoteHeld
    let _ = Goal::QuorumLost; // QuorumLost
    let _ = Goal::TwoLeaders; // TwoLeaders
    let _ = Goal::LogTruncated; // LogTruncated
    let _ = Goal::LogBehind; // LogBehind
    let _ = Goal::CommittedBeforeWritten; // CommittedBeforeWritten
    let _ = Goal::JointCommitted; // JointCommitted
    let _ = Goal::SimpleCommitted; // SimpleCommitted
    let _ = Goal::LeaderLeft; // LeaderLeft
    let _ = Goal::TransferBegun; // TransferBegun
    let _ = Goal::TransferAborted; // TransferAborted
    let _ = Goal::SnapshotTaken; // SnapshotTaken
    let _ = Goal::SnapshotInstalled; // SnapshotInstalled
    let _ = Goal::SnapshotInPieces; // SnapshotInPieces
    let _ = Goal::SnapshotInterrupted; // SnapshotInterrupted
    let _ = Goal::LogKept; // LogKept
    let _ = Goal::OperationAnswered; // OperationAnswered
    let _ = Goal::OperationRetried; // OperationRetried
    let _ = Goal::CommandTwice; // CommandTwice
    let _ = Goal::ReadOutsideLog; // ReadOutsideLog
    let _ = Goal::LeaseHeld; // LeaseHeld
    let _ = Goal::HistoryJudged; // HistoryJudged
    let _ = Goal::RequestWaited; // RequestWaited
    let _ = Goal::SessionExpired; // SessionExpired
    let _ = Goal::ClientGaveUp; // ClientGaveUp
    let _ = Goal::ClientLeft; // ClientLeft
    let _ = Goal::ClientMisled; // ClientMisled
    let _ = Goal::Swap; // Swap
    let _ = Goal::NoSwap; // NoSwap
    let _ = Goal::LostByChance; // LostByChance
    let _ = Goal::LostOnCut; // LostOnCut
    let _ = Goal::LostAtDead; // LostAtDead
    let _ = Goal::LostByHand; // LostByHand
    let _ = Goal::MessageDoubled; // MessageDoubled
    let _ = Goal::MessageHeld; // MessageHeld
    let _ = Goal::MessageFromLongAgo; // MessageFromLongAgo
    let _ = Goal::MessageWaited; // MessageWaited
    let _ = Goal::LeaderCrashed; // LeaderCrashed
    let _ = Goal::LeaderPaused; // LeaderPaused
    let _ = Goal::WriteLost; // WriteLost
    let _ = Goal::WriteTorn; // WriteTorn
    let _ = Goal::WriteKept; // WriteKept
    let _ = Goal::ClockJumped; // ClockJumped
    let _ = Goal::ClockStalled; // ClockStalled
    let _ = Goal::DiskRotted; // DiskRotted
    let _ = Goal::IdUsedAgain; // IdUsedAgain
    let _ = Goal::LinkClogged; // LinkClogged
    let _ = Goal::CrashedBeforeWriteDone; // CrashedBeforeWriteDone
    let _ = Goal::CrashedAfterWriteDone; // CrashedAfterWriteDone
    let _ = Goal::AllCrashed; // AllCrashed
    let _ = Goal::Partitioned; // Partitioned
    let _ = Goal::Bridged; // Bridged
    let _ = Goal::CutOneWay; // CutOneWay
    let _ = Goal::StruckAfterElection; // StruckAfterElection
    let _ = Goal::StruckWhileJoint; // StruckWhileJoint
    let _ = Goal::ActionRefused; // ActionRefused
    let _ = Goal::LoneReplica; // LoneReplica
    let _ = Goal::RestOfAll; // RestOfAll
    let _ = Goal::RestOfAQuorum; // RestOfAQuorum
    let _ = Goal::RestWithIsolated; // RestWithIsolated
    let _ = Goal::RestOfAStar; // RestOfAStar
    let _ = Goal::FaultsOfManyKinds; // FaultsOfManyKinds
    let _ = |it: Goal| match it { Goal::LeaderElected { .. } | Goal::LeaderSteppedDown { .. } | Goal::ElectionRepeated { .. } | Goal::PreVoteHeld { .. } | Goal::QuorumLost { .. } | Goal::TwoLeaders { .. } | Goal::LogTruncated { .. } | Goal::LogBehind { .. } | Goal::CommittedBeforeWritten { .. } | Goal::JointCommitted { .. } | Goal::SimpleCommitted { .. } | Goal::LeaderLeft { .. } | Goal::TransferBegun { .. } | Goal::TransferAborted { .. } | Goal::SnapshotTaken { .. } | Goal::SnapshotInstalled { .. } | Goal::SnapshotInPieces { .. } | Goal::SnapshotInterrupted { .. } | Goal::LogKept { .. } | Goal::OperationAnswered { .. } | Goal::OperationRetried { .. } | Goal::CommandTwice { .. } | Goal::ReadOutsideLog { .. } | Goal::LeaseHeld { .. } | Goal::HistoryJudged { .. } | Goal::RequestWaited { .. } | Goal::SessionExpired { .. } | Goal::ClientGaveUp { .. } | Goal::ClientLeft { .. } | Goal::ClientMisled { .. } | Goal::Swap { .. } | Goal::NoSwap { .. } | Goal::LostByChance { .. } | Goal::LostOnCut { .. } | Goal::LostAtDead { .. } | Goal::LostByHand { .. } | Goal::MessageDoubled { .. } | Goal::MessageHeld { .. } | Goal::MessageFromLongAgo { .. } | Goal::MessageWaited { .. } | Goal::LeaderCrashed { .. } | Goal::LeaderPaused { .. } | Goal::WriteLost { .. } | Goal::WriteTorn { .. } | Goal::WriteKept { .. } | Goal::ClockJumped { .. } | Goal::ClockStalled { .. } | Goal::DiskRotted { .. } | Goal::IdUsedAgain { .. } | Goal::LinkClogged { .. } | Goal::CrashedBeforeWriteDone { .. } | Goal::CrashedAfterWriteDone { .. } | Goal::AllCrashed { .. } | Goal::Partitioned { .. } | Goal::Bridged { .. } | Goal::CutOneWay { .. } | Goal::StruckAfterElection { .. } | Goal::StruckWhileJoint { .. } | Goal::ActionRefused { .. } | Goal::LoneReplica { .. } | Goal::RestOfAll { .. } | Goal::RestOfAQuorum { .. } | Goal::RestWithIsolated { .. } | Goal::RestOfAStar { .. } | Goal::FaultsOfManyKinds { .. } => {} }; // all variants
    let _: &'static [Goal] = Goal::ALL; // constant ALL
    let _: fn(Goal) -> &'static sim::property::Property = Goal::property; // fn property
}

fn adversary__MergeError() {
    use raftarium::adversary::MergeError; // path
    { fn pin(it: MergeError) -> impl Clone + Debug + Display + std::error::Error + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + PartialEq + Eq + Send + Sync
    let _ = |_0: u64| MergeError::Overlap(_0); // Overlap
    let _ = MergeError::OtherFlaw; // OtherFlaw
    let _ = |_0: std::ops::Range<u64>| MergeError::NoRange(_0); // NoRange
    let _ = |_0: String| MergeError::Unknown(_0); // Unknown
    let _ = |it: MergeError| match it { MergeError::Overlap { .. } | MergeError::OtherFlaw { .. } | MergeError::NoRange { .. } | MergeError::Unknown { .. } => {} }; // all variants
}

fn adversary__ShrinkError() {
    use raftarium::adversary::ShrinkError; // path
    { fn pin(it: ShrinkError) -> impl Clone + Debug + Display + std::error::Error + From<sim::ReplayError> + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + From<sim::ReplayError> + PartialEq + Eq + Send + Sync
    let _ = |_0: sim::ReplayError| ShrinkError::Replay(_0); // Replay
    let _ = ShrinkError::Clean; // Clean
    let _ = |_0: u64, _1: String| ShrinkError::Lost(_0, _1); // Lost
    let _ = |it: ShrinkError| match it { ShrinkError::Replay { .. } | ShrinkError::Clean { .. } | ShrinkError::Lost { .. } => {} }; // all variants
}

fn adversary__liveness() {
    let _: u64 = adversary::liveness::LEADER_TIMEOUTS_MAX; // constant LEADER_TIMEOUTS_MAX
}

fn adversary__liveness__LivenessCore() {
    use raftarium::adversary::liveness::LivenessCore; // path
    { fn pin(it: LivenessCore) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |living: std::collections::BTreeSet<raft::ReplicaId>, center: Option<raft::ReplicaId>, faults: Option<usize>| LivenessCore { living, center, faults }; // fields
}

fn adversary__Campaign() {
    use raftarium::adversary::Campaign; // path
    { fn pin(it: Campaign) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |flaw: Option<flaw::Flaw>, seeds: Vec<std::ops::Range<u64>>, events: u64, virtual_us: u64, sometimes: std::collections::BTreeMap<String, u64>, failures: Vec<adversary::Failure>| Campaign { flaw, seeds, events, virtual_us, sometimes, failures }; // fields
    let _: fn() -> Campaign = Campaign::new; // fn new
    let _: fn(&mut Campaign, u64, &adversary::RunResult) = Campaign::add; // fn add
    let _: fn(&mut Campaign, &Campaign) -> Result<(), adversary::MergeError> = Campaign::merge; // fn merge
    let _: fn(&Campaign) -> u64 = Campaign::worlds; // fn worlds
    { fn pin(_0: &Campaign) -> impl Iterator<Item = &'static sim::property::Property> { Campaign::never(_0) } } // fn never
    let _: fn(&Campaign) -> bool = Campaign::is_clean; // fn is_clean
}

fn adversary__Case() {
    use raftarium::adversary::Case; // path
    { fn pin(it: Case) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |failure: Option<adversary::Failure>, end: adversary::End, recording: sim::Recording| Case { failure, end, recording }; // fields
    let _: usize = Case::JSON_BYTES_MAX; // constant JSON_BYTES_MAX
    let _: fn(&str) -> Result<Case, sim::scenario::ScenarioError> = Case::from_json; // fn from_json
    let _: fn(sim::Recording, u64) -> Case = Case::of_recording; // fn of_recording
    let _: fn(&Case) -> Result<Option<(Case, sim::CarriedOver)>, sim::ReplayError> = Case::in_this_version; // fn in_this_version
    { fn pin(_0: &Case, _1: impl std::ops::FnMut(&adversary::ReplayedEvent<'_>)) -> Result<(Option<adversary::Failure>, sim::World), sim::ReplayError> { Case::replay(_0, _1) } } // fn replay
    let _: fn(&str) -> Result<sim::scenario::Ruled<Case>, sim::scenario::ScenarioError> = Case::from_json_with_rules; // fn from_json_with_rules
    { fn pin(_0: &Case, _1: &sim::scenario::Rules, _2: impl std::ops::FnMut(&adversary::ReplayedEvent<'_>)) -> Result<(Option<adversary::Failure>, sim::World), sim::ReplayError> { Case::replay_with_rules(_0, _1, _2) } } // fn replay_with_rules
}

fn adversary__Coverage() {
    use raftarium::adversary::Coverage; // path
    { fn pin(it: Coverage) -> impl Clone + Debug + Default + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + Eq + Send + Sync
    let _: fn(&Coverage, adversary::Goal) -> u64 = Coverage::count; // fn count
}

fn adversary__Effort() {
    use raftarium::adversary::Effort; // path
    { fn pin(it: Effort) -> impl Clone + Debug + Default + Copy + Send + Sync { it } } // Clone + Debug + Default + Copy + Send + Sync
    let _ = |worlds_max: u64, seeds: u64| Effort { worlds_max, seeds }; // fields
}

fn adversary__End() {
    use raftarium::adversary::End; // path
    { fn pin(it: End) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |events: u64, at_us: u64, rest: Option<adversary::liveness::LivenessCore>| End { events, at_us, rest }; // fields
}

fn adversary__Failure() {
    use raftarium::adversary::Failure; // path
    { fn pin(it: Failure) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |seed: u64, property: String, what: String, event: u64| Failure { seed, property, what, event }; // fields
}

fn adversary__ReplayedEvent() {
    use raftarium::adversary::ReplayedEvent; // path
    { fn pin<'a>(it: ReplayedEvent<'a>) -> impl Debug + Send + Sync { it } } // Debug + Send + Sync
    let _ = |world: &'static sim::World, action: &'static sim::action::Action, by_hand: bool, notices: &'static [sim::notice::Notice]| ReplayedEvent { world, action, by_hand, notices }; // fields
}

fn adversary__RunResult() {
    use raftarium::adversary::RunResult; // path
    { fn pin(it: RunResult) -> impl Clone + Debug + Send + Sync { it } } // Clone + Debug + Send + Sync
    let _ = |coverage: adversary::Coverage, digest: u64, failure: Option<adversary::Failure>, case: adversary::Case| RunResult { coverage, digest, failure, case }; // fields
}

fn adversary__Shrunk() {
    use raftarium::adversary::Shrunk; // path
    { fn pin(it: Shrunk) -> impl Clone + Debug + Send + Sync { it } } // Clone + Debug + Send + Sync
    let _ = |case: adversary::Case, is_scenario: bool, worlds: u64, minimal: bool| Shrunk { case, is_scenario, worlds, minimal }; // fields
}

fn course() {
    let _: u16 = course::CLIENTS; // constant CLIENTS
    let _: usize = course::FILES_MAX; // constant FILES_MAX
    let _: u64 = course::SEEDS_MAX; // constant SEEDS_MAX
    { fn pin<'a>(_0: &course::TestFile, _1: impl Iterator<Item = &'a course::Tally>) -> Vec<course::Grade> { course::median_of(_0, _1) } } // fn median_of
    let _: fn(&str) -> Result<sim::Recording, sim::scenario::ScenarioError> = course::read_recording; // fn read_recording
    let _: fn(&str) -> Result<sim::scenario::Scenario, sim::scenario::ScenarioError> = course::read_scenario; // fn read_scenario
    let _: fn() -> &'static [(&'static str, &'static str)] = course::shipped; // fn shipped
    use raftarium::course::formats as _; // mod formats
    { fn pin(it: course::Line) -> course::FileRuns { it } } // type Line
}

fn course__EventKind() {
    use raftarium::course::EventKind; // path
    { fn pin(it: EventKind) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = EventKind::KillLeader; // KillLeader
    let _ = EventKind::KillNonLeader; // KillNonLeader
    let _ = EventKind::PartEasy; // PartEasy
    let _ = EventKind::PartHard; // PartHard
    let _ = EventKind::PartEnd; // PartEnd
    let _ = |it: EventKind| match it { EventKind::KillLeader { .. } | EventKind::KillNonLeader { .. } | EventKind::PartEasy { .. } | EventKind::PartHard { .. } | EventKind::PartEnd { .. } => {} }; // all variants
}

fn course__Fault() {
    use raftarium::course::Fault; // path
    { fn pin(it: Fault) -> impl Clone + Debug + Display + std::error::Error + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |gets: u32| Fault::WrongValues { gets }; // WrongValues
    let _ = |key: String| Fault::NotLinearizable { key }; // NotLinearizable
    let _ = |_0: sim::violation::Violation| Fault::Broken(_0); // Broken
    let _ = Fault::NothingStored; // NothingStored
    let _ = |kind: &'static str, unanswered: u32, asked: u32, share_max: course::Decimal| Fault::Unanswered { kind, unanswered, asked, share_max }; // Unanswered
    let _ = |not_made: u32, gets: u32, share_max: course::Decimal| Fault::GetsNotMade { not_made, gets, share_max }; // GetsNotMade
    let _ = |messages: u64, messages_min: course::Decimal| Fault::TooFewMessages { messages, messages_min }; // TooFewMessages
    let _ = |messages_max: u64| Fault::PacketStorm { messages_max }; // PacketStorm
    let _ = |it: Fault| match it { Fault::WrongValues { .. } | Fault::NotLinearizable { .. } | Fault::Broken { .. } | Fault::NothingStored { .. } | Fault::Unanswered { .. } | Fault::GetsNotMade { .. } | Fault::TooFewMessages { .. } | Fault::PacketStorm { .. } => {} }; // all variants
}

fn course__Figure() {
    use raftarium::course::Figure; // path
    { fn pin(it: Figure) -> impl Clone + Debug + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = Figure::TotalMsgs; // TotalMsgs
    let _ = Figure::Failures; // Failures
    let _ = Figure::Duplicates; // Duplicates
    let _ = Figure::MedianLatency; // MedianLatency
    let _ = |it: Figure| match it { Figure::TotalMsgs { .. } | Figure::Failures { .. } | Figure::Duplicates { .. } | Figure::MedianLatency { .. } => {} }; // all variants
}

fn course__Reads() {
    use raftarium::course::Reads; // path
    { fn pin(it: Reads) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = Reads::Log; // Log
    let _ = Reads::ReadIndex; // ReadIndex
    let _ = Reads::Lease; // Lease
    let _ = |it: Reads| match it { Reads::Log { .. } | Reads::ReadIndex { .. } | Reads::Lease { .. } => {} }; // all variants
}

fn course__Standing() {
    use raftarium::course::Standing; // path
    { fn pin(it: Standing) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = Standing::Passed; // Passed
    let _ = Standing::Failed; // Failed
    let _ = Standing::NotRun; // NotRun
    let _ = Standing::Malformed; // Malformed
    let _ = |it: Standing| match it { Standing::Passed { .. } | Standing::Failed { .. } | Standing::NotRun { .. } | Standing::Malformed { .. } => {} }; // all variants
}

fn course__Tier() {
    use raftarium::course::Tier; // path
    { fn pin(it: Tier) -> impl Clone + Debug + Display + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = Tier::Bonus; // Bonus
    let _ = Tier::Full; // Full
    let _ = Tier::Partial; // Partial
    let _ = Tier::None; // None
    let _ = |it: Tier| match it { Tier::Bonus { .. } | Tier::Full { .. } | Tier::Partial { .. } | Tier::None { .. } => {} }; // all variants
}

fn course__formats() {
    let _: fn(&[course::Row]) -> String = course::formats::csv; // fn csv
    let _: fn(&[course::Row]) -> String = course::formats::markdown; // fn markdown
    let _: fn(&[course::Row]) -> String = course::formats::text; // fn text
}

fn course__Benchmarks() {
    use raftarium::course::Benchmarks; // path
    { fn pin(it: Benchmarks) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |total_msgs: Option<[course::Decimal; 3]>, failures: Option<[course::Decimal; 3]>, duplicates: Option<[course::Decimal; 3]>, median_latency: Option<[course::Decimal; 3]>| Benchmarks { total_msgs, failures, duplicates, median_latency }; // fields
}

fn course__Cell() {
    use raftarium::course::Cell; // path
    { fn pin(it: Cell) -> impl Clone + Debug + Display + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Display + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |figure: course::Figure, value: String, unit: &'static str, tier: Option<course::Tier>, next: Option<course::Next>| Cell { figure, value, unit, tier, next }; // fields
}

fn course__Choice() {
    use raftarium::course::Choice; // path
    { fn pin(it: Choice) -> impl Clone + Debug + Default + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    { fn pin(it: Choice) -> impl serde::de::DeserializeOwned where course::Choice: Default { it } } // serde::de::DeserializeOwned
    let _ = |replication: sim::scenario::ReplicationMode, reads: course::Reads, heartbeat_ms: u32, retry_ms: u32, election_ms: u32, batch: u32, window: u32, hop_us: u64| Choice { replication, reads, heartbeat_ms, retry_ms, election_ms, batch, window, hop_us }; // fields
    let _: std::ops::RangeInclusive<u32> = Choice::HEARTBEAT_MS; // constant HEARTBEAT_MS
    let _: std::ops::RangeInclusive<u32> = Choice::RETRY_MS; // constant RETRY_MS
    let _: std::ops::RangeInclusive<u32> = Choice::ELECTION_MS; // constant ELECTION_MS
    let _: std::ops::RangeInclusive<u32> = Choice::BATCH; // constant BATCH
    let _: std::ops::RangeInclusive<u32> = Choice::WINDOW; // constant WINDOW
    let _: std::ops::RangeInclusive<u64> = Choice::HOP_US; // constant HOP_US
    let _: fn(&Choice) -> Result<course::Settings, sim::scenario::ScenarioError> = Choice::settings; // fn settings
}

fn course__Decimal() {
    use raftarium::course::Decimal; // path
    { fn pin(it: Decimal) -> impl Clone + Debug + Default + Display + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + Display + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |millionths: u64| Decimal { millionths }; // fields
    let _: fn(u32) -> Decimal = Decimal::whole; // fn whole
    let _: fn(u64) -> Decimal = Decimal::of_millionths; // fn of_millionths
    let _: fn(Decimal) -> sim::ratio::Ratio = Decimal::ratio; // fn ratio
}

fn course__Event() {
    use raftarium::course::Event; // path
    { fn pin(it: Event) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |kind: course::EventKind, time: course::Decimal| Event { kind, time }; // fields
}

fn course__FileRuns() {
    use raftarium::course::FileRuns; // path
    { fn pin(it: FileRuns) -> impl Clone + Debug + Send + Sync { it } } // Clone + Debug + Send + Sync
    let _ = |it: FileRuns| { let _: &String = &it.name; }; // .name
    let _ = |it: FileRuns| { let _: &course::Choice = &it.choice; }; // .choice
    let _ = |it: FileRuns| { let _: &Result<course::TestFile, String> = &it.file; }; // .file
    let _ = |it: FileRuns| { let _: &Vec<course::Outcome> = &it.outcomes; }; // .outcomes
    let _ = |it: FileRuns| { let _: &u64 = &it.runs; }; // .runs
    let _: fn(&FileRuns) -> bool = FileRuns::passed; // fn passed
    let _: fn(&FileRuns) -> Vec<course::Grade> = FileRuns::medians; // fn medians
    let _: fn(&FileRuns) -> Option<&sim::Recording> = FileRuns::recording; // fn recording
    let _: fn(&FileRuns) -> course::Row = FileRuns::row; // fn row
}

fn course__Grade() {
    use raftarium::course::Grade; // path
    { fn pin(it: Grade) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |figure: course::Figure, value: Option<course::Decimal>, tier: Option<course::Tier>, next_below: Option<course::Decimal>| Grade { figure, value, tier, next_below }; // fields
    let _: fn(course::Figure, Option<course::Decimal>, Option<[course::Decimal; 3]>) -> Grade = Grade::new; // fn new
}

fn course__Next() {
    use raftarium::course::Next; // path
    { fn pin(it: Next) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |tier: course::Tier, below: String, above: Option<String>| Next { tier, below, above }; // fields
}

fn course__Outcome() {
    use raftarium::course::Outcome; // path
    { fn pin(it: Outcome) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |seed: u64, faults: Vec<course::Fault>, unlucky: Option<u32>, grades: Vec<course::Grade>, tally: course::Tally| Outcome { seed, faults, unlucky, grades, tally }; // fields
    let _: fn(&Outcome) -> bool = Outcome::passed; // fn passed
}

fn course__Progress() {
    use raftarium::course::Progress; // path
    { fn pin(it: Progress) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |runs_done: u64, runs: u64, file: Option<String>, now_us: u64, length_us: u64| Progress { runs_done, runs, file, now_us, length_us }; // fields
}

fn course__Row() {
    use raftarium::course::Row; // path
    { fn pin(it: Row) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |file: String, settings: String, standing: course::Standing, passed: String, cells: Vec<course::Cell>, remarks: Vec<String>, unlucky: u64, watch_seed: Option<u64>| Row { file, settings, standing, passed, cells, remarks, unlucky, watch_seed }; // fields
}

fn course__Run() {
    use raftarium::course::Run; // path
    { fn pin(it: Run) -> impl Clone + Debug + Send + Sync { it } } // Clone + Debug + Send + Sync
    let _: fn(course::TestFile, &course::Settings, u64, &str) -> Result<Run, sim::scenario::ScenarioError> = Run::new; // fn new
    let _: fn(&mut Run, u32) -> bool = Run::advance; // fn advance
    let _: fn(Run) -> course::Outcome = Run::finish; // fn finish
    let _: fn(&Run) -> (u64, u64) = Run::progress_us; // fn progress_us
    let _: fn(&Run) -> sim::Recording = Run::recording; // fn recording
    let _: fn(&Run) -> course::Outcome = Run::outcome; // fn outcome
}

fn course__Settings() {
    use raftarium::course::Settings; // path
    { fn pin(it: Settings) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    { fn pin(it: Settings) -> impl serde::de::DeserializeOwned where course::Settings: Default { it } } // serde::de::DeserializeOwned
    let _ = |hop_us: u64, timing: sim::scenario::Timing, protocol: sim::scenario::Protocol, batch: sim::scenario::Batch| Settings { hop_us, timing, protocol, batch }; // fields
    let _: fn(&Settings, &course::TestFile, &str) -> Result<sim::scenario::Scenario, sim::scenario::ScenarioError> = Settings::scenario; // fn scenario
}

fn course__Table() {
    use raftarium::course::Table; // path
    { fn pin(it: Table) -> impl Clone + Debug + Send + Sync { it } } // Clone + Debug + Send + Sync
    let _: fn(&[course::Choice], Option<u64>) -> Result<Table, sim::scenario::ScenarioError> = Table::new; // fn new
    let _: fn(&[course::Choice], std::ops::Range<u64>) -> Result<Table, sim::scenario::ScenarioError> = Table::with_seeds; // fn with_seeds
    let _: fn(&mut Table, &str, &str) -> Result<(), sim::scenario::ScenarioError> = Table::add; // fn add
    let _: fn(&mut Table, &str, &str) -> Result<(), sim::scenario::ScenarioError> = Table::refuse; // fn refuse
    let _: fn(&mut Table, u32) -> Result<bool, sim::scenario::ScenarioError> = Table::advance; // fn advance
    let _: fn(&Table) -> course::Progress = Table::progress; // fn progress
    let _: fn(&Table) -> &[course::FileRuns] = Table::lines; // fn lines
    let _: fn(&Table) -> Vec<course::Row> = Table::rows; // fn rows
}

fn course__Tally() {
    use raftarium::course::Tally; // path
    { fn pin(it: Tally) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |gets: u32, gets_answered: u32, gets_not_made: u32, gets_before_any_put: u32, gets_while_puts_waited: u32, puts: u32, puts_answered: u32, failed: u32, redirects: u32, wrong: u32, stored: u32, total_msgs: u64, duplicates: u64, median_latency_us: Option<u64>, latency_us_max: u64, elections: u64, events_skipped: u32| Tally { gets, gets_answered, gets_not_made, gets_before_any_put, gets_while_puts_waited, puts, puts_answered, failed, redirects, wrong, stored, total_msgs, duplicates, median_latency_us, latency_us_max, elections, events_skipped }; // fields
    let _: fn(&Tally) -> u32 = Tally::failures; // fn failures
    let _: fn(&Tally, &course::TestFile) -> Vec<course::Grade> = Tally::grades; // fn grades
}

fn course__TestFile() {
    use raftarium::course::TestFile; // path
    { fn pin(it: TestFile) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |lifetime: course::Decimal, replicas: u16, requests: u32, mix: course::Decimal, start_wait: course::Decimal, end_wait: course::Decimal, drops: course::Decimal, max_packets: u64, seed: Option<u64>, events: Vec<course::Event>, tests: course::Tests, maximum_get_generation_fail_fraction: Option<course::Decimal>, remarks: Vec<String>| TestFile { lifetime, replicas, requests, mix, start_wait, end_wait, drops, max_packets, seed, events, tests, maximum_get_generation_fail_fraction, remarks }; // fields
    let _: usize = TestFile::JSON_BYTES_MAX; // constant JSON_BYTES_MAX
    let _: fn(&str) -> Result<TestFile, sim::scenario::ScenarioError> = TestFile::from_json; // fn from_json
    let _: fn(&TestFile) -> course::Decimal = TestFile::get_generation_fail_max; // fn get_generation_fail_max
    let _: fn(&TestFile, u32) -> u64 = TestFile::request_us; // fn request_us
    let _: fn(&TestFile) -> u64 = TestFile::length_us; // fn length_us
    let _: fn(&TestFile) -> course::Decimal = TestFile::messages_min; // fn messages_min
    let _: fn(&TestFile, &course::Settings) -> Result<sim::scenario::Scenario, sim::scenario::ScenarioError> = TestFile::scenario; // fn scenario
}

fn course__Tests() {
    use raftarium::course::Tests; // path
    { fn pin(it: Tests) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |benchmarks: course::Benchmarks, maximum_get_fail_fraction: course::Decimal, maximum_put_fail_fraction: course::Decimal, maximum_get_generation_fail_fraction: Option<course::Decimal>, maximum_appends_batched_fraction: course::Decimal| Tests { benchmarks, maximum_get_fail_fraction, maximum_put_fail_fraction, maximum_get_generation_fail_fraction, maximum_appends_batched_fraction }; // fields
}

fn document__Document() {
    use raftarium::document::Document; // path
    { fn pin(it: Document) -> impl Clone + Debug + Send + Sync { it } } // Clone + Debug + Send + Sync
    let _ = |_0: Box<sim::scenario::Scenario>| Document::Scenario(_0); // Scenario
    let _ = |_0: Box<sim::Recording>| Document::Recording(_0); // Recording
    let _ = |_0: Box<adversary::Case>| Document::Case(_0); // Case
    let _ = |_0: Box<course::TestFile>| Document::TestFile(_0); // TestFile
    let _ = |_0: Box<link::Shared>| Document::Link(_0); // Link
    let _ = |it: Document| match it { Document::Scenario { .. } | Document::Recording { .. } | Document::Case { .. } | Document::TestFile { .. } | Document::Link { .. } => {} }; // all variants
    let _: usize = Document::JSON_BYTES_MAX; // constant JSON_BYTES_MAX
    let _: fn(&str) -> Result<Document, sim::scenario::ScenarioError> = Document::read; // fn read
    let _: fn(Document) -> Result<sim::scenario::Scenario, sim::scenario::ScenarioError> = Document::into_scenario; // fn into_scenario
    let _: fn(Document) -> Result<sim::Recording, sim::scenario::ScenarioError> = Document::into_recording; // fn into_recording
    let _: fn(Document, u64) -> Result<adversary::Case, sim::scenario::ScenarioError> = Document::into_case; // fn into_case
    let _: fn(&str) -> Result<sim::scenario::Ruled<Document>, sim::scenario::ScenarioError> = Document::read_with_rules; // fn read_with_rules
}

fn document__Kind() {
    use raftarium::document::Kind; // path
    { fn pin(it: Kind) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = Kind::Scenario; // Scenario
    let _ = Kind::Recording; // Recording
    let _ = Kind::Holder; // Holder
    let _ = Kind::Case; // Case
    let _ = Kind::TestFile; // TestFile
    let _ = Kind::Link; // Link
    let _ = |it: Kind| match it { Kind::Scenario { .. } | Kind::Recording { .. } | Kind::Holder { .. } | Kind::Case { .. } | Kind::TestFile { .. } | Kind::Link { .. } => {} }; // all variants
    let _: fn(&str) -> Result<Kind, sim::scenario::ScenarioError> = Kind::of; // fn of
}

fn document() {
    { fn pin<'a>(_0: impl std::io::Read + 'a) -> Result<Box<dyn std::io::Read + 'a>, std::io::Error> { document::utf_8(_0) } } // fn utf_8
}

fn export() {
    let _: &'static str = export::SHIVIZ_PARSER; // constant SHIVIZ_PARSER
    let _: fn(&export::Stretch<'_>) -> String = export::chrome; // fn chrome
    let _: fn(&export::Stretch<'_>) -> Result<String, export::NotFromTheStart> = export::history; // fn history
    let _: fn(&export::Stretch<'_>) -> String = export::history_part; // fn history_part
    let _: fn(&sim::causality::Happening) -> String = export::json; // fn json
    let _: fn(&export::Stretch<'_>) -> String = export::lines; // fn lines
    let _: fn(&export::Stretch<'_>) -> String = export::mermaid; // fn mermaid
    let _: fn(&export::Stretch<'_>) -> String = export::shiviz; // fn shiviz
    let _: fn(&export::Stretch<'_>, bool) -> String = export::svg; // fn svg
    let _: fn(&export::Stretch<'_>) -> String = export::tla; // fn tla
}

fn export__ExportFormat() {
    use raftarium::export::ExportFormat; // path
    { fn pin(it: ExportFormat) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = ExportFormat::Jsonl; // Jsonl
    let _ = ExportFormat::Chrome; // Chrome
    let _ = ExportFormat::Shiviz; // Shiviz
    let _ = ExportFormat::Mermaid; // Mermaid
    let _ = ExportFormat::Svg; // Svg
    let _ = ExportFormat::SvgDark; // SvgDark
    let _ = ExportFormat::Tla; // Tla
    let _ = ExportFormat::History; // History
    let _ = |it: ExportFormat| match it { ExportFormat::Jsonl { .. } | ExportFormat::Chrome { .. } | ExportFormat::Shiviz { .. } | ExportFormat::Mermaid { .. } | ExportFormat::Svg { .. } | ExportFormat::SvgDark { .. } | ExportFormat::Tla { .. } | ExportFormat::History { .. } => {} }; // all variants
    let _: [ExportFormat; 8] = ExportFormat::ALL; // constant ALL
    let _: fn(ExportFormat) -> &'static str = ExportFormat::name; // fn name
    let _: fn(ExportFormat, &export::Stretch<'_>) -> Option<u64> = ExportFormat::left_out_from; // fn left_out_from
    let _: fn(ExportFormat, &export::Stretch<'_>) -> Result<String, export::NotFromTheStart> = ExportFormat::write; // fn write
}

fn export__NotFromTheStart() {
    use raftarium::export::NotFromTheStart; // path
    { fn pin(it: NotFromTheStart) -> impl Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync
    let _ = |from_us: u64| NotFromTheStart { from_us }; // fields
}

fn export__Stretch() {
    use raftarium::export::Stretch; // path
    { fn pin<'a>(it: Stretch<'a>) -> impl Clone + Debug + Copy + Send + Sync { it } } // Clone + Debug + Copy + Send + Sync
    let _ = |graph: &'static sim::causality::CausalGraph, title: &'static str, seed: u64, from_us: u64, to_us: u64, json: fn(&sim::causality::Happening) -> String| Stretch { graph, title, seed, from_us, to_us, json }; // fields
}

fn flaw__Flaw() {
    use raftarium::flaw::Flaw; // path
    { fn pin(it: Flaw) -> impl Clone + Debug + serde::de::DeserializeOwned + Hash + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + Hash + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = Flaw::CommitsOlderTerm; // CommitsOlderTerm
    let _ = Flaw::VoteNotPersisted; // VoteNotPersisted
    let _ = Flaw::VoteForgotten; // VoteForgotten
    let _ = Flaw::VotesTwice; // VotesTwice
    let _ = Flaw::IgnoresOlderLog; // IgnoresOlderLog
    let _ = Flaw::StaleAppendTruncates; // StaleAppendTruncates
    let _ = Flaw::NoMatchCheck; // NoMatchCheck
    let _ = Flaw::KeepsConflicts; // KeepsConflicts
    let _ = Flaw::MatchFromHint; // MatchFromHint
    let _ = Flaw::MatchGoesBack; // MatchGoesBack
    let _ = Flaw::CommitGoesBack; // CommitGoesBack
    let _ = Flaw::UnionQuorum; // UnionQuorum
    let _ = Flaw::HalfIsMajority; // HalfIsMajority
    let _ = Flaw::CountsLearners; // CountsLearners
    let _ = Flaw::ChangesTooEarly; // ChangesTooEarly
    let _ = Flaw::ChangeNotRolledBack; // ChangeNotRolledBack
    let _ = Flaw::ReadsTooEarly; // ReadsTooEarly
    let _ = Flaw::ReadsWithoutRound; // ReadsWithoutRound
    let _ = Flaw::LeaseIgnoresDrift; // LeaseIgnoresDrift
    let _ = Flaw::LeaseAfterTransfer; // LeaseAfterTransfer
    let _ = Flaw::SnapshotWithoutSessions; // SnapshotWithoutSessions
    let _ = Flaw::AppliesRetries; // AppliesRetries
    let _ = Flaw::SendsBeforeWrite; // SendsBeforeWrite
    let _ = Flaw::SnapshotDropsTail; // SnapshotDropsTail
    let _ = Flaw::PreVoteResetsTimer; // PreVoteResetsTimer
    let _ = Flaw::TransfersTooEarly; // TransfersTooEarly
    let _ = Flaw::NoEntryAtStart; // NoEntryAtStart
    let _ = Flaw::HeedsRemoved; // HeedsRemoved
    let _ = Flaw::LeavesTooEarly; // LeavesTooEarly
    let _ = Flaw::NewcomersVote; // NewcomersVote
    let _ = Flaw::RefusalResetsTimer; // RefusalResetsTimer
    let _ = Flaw::CountsOldAnswers; // CountsOldAnswers
    let _ = Flaw::AppliesUnmatched; // AppliesUnmatched
    let _ = Flaw::OlderSnapshot; // OlderSnapshot
    let _ = |it: Flaw| match it { Flaw::CommitsOlderTerm { .. } | Flaw::VoteNotPersisted { .. } | Flaw::VoteForgotten { .. } | Flaw::VotesTwice { .. } | Flaw::IgnoresOlderLog { .. } | Flaw::StaleAppendTruncates { .. } | Flaw::NoMatchCheck { .. } | Flaw::KeepsConflicts { .. } | Flaw::MatchFromHint { .. } | Flaw::MatchGoesBack { .. } | Flaw::CommitGoesBack { .. } | Flaw::UnionQuorum { .. } | Flaw::HalfIsMajority { .. } | Flaw::CountsLearners { .. } | Flaw::ChangesTooEarly { .. } | Flaw::ChangeNotRolledBack { .. } | Flaw::ReadsTooEarly { .. } | Flaw::ReadsWithoutRound { .. } | Flaw::LeaseIgnoresDrift { .. } | Flaw::LeaseAfterTransfer { .. } | Flaw::SnapshotWithoutSessions { .. } | Flaw::AppliesRetries { .. } | Flaw::SendsBeforeWrite { .. } | Flaw::SnapshotDropsTail { .. } | Flaw::PreVoteResetsTimer { .. } | Flaw::TransfersTooEarly { .. } | Flaw::NoEntryAtStart { .. } | Flaw::HeedsRemoved { .. } | Flaw::LeavesTooEarly { .. } | Flaw::NewcomersVote { .. } | Flaw::RefusalResetsTimer { .. } | Flaw::CountsOldAnswers { .. } | Flaw::AppliesUnmatched { .. } | Flaw::OlderSnapshot { .. } => {} }; // all variants
    { fn pin() -> impl std::iter::ExactSizeIterator { Flaw::all() } } // fn all
    let _: fn(&str) -> Option<Flaw> = Flaw::by_name; // fn by_name
    let _: fn(Flaw) -> &'static str = Flaw::name; // fn name
    let _: fn(Flaw) -> &'static str = Flaw::title; // fn title
    let _: fn(Flaw) -> &'static str = Flaw::story; // fn story
    let _: fn(Flaw) -> &'static str = Flaw::source; // fn source
    let _: fn(Flaw) -> &'static [&'static str] = Flaw::caught_by; // fn caught_by
}

fn flaw__Flaws() {
    use raftarium::flaw::Flaws; // path
    { fn pin(it: Flaws) -> impl Clone + Debug + Default + From<Option<flaw::Flaw>> + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + From<Option<flaw::Flaw>> + PartialEq + Copy + Eq + Send + Sync
    let _: Flaws = Flaws::NONE; // constant NONE
    let _: fn(Flaws, flaw::Flaw) -> Flaws = Flaws::with; // fn with
    let _: fn(Flaws, flaw::Flaw) -> Flaws = Flaws::without; // fn without
    let _: fn(Flaws, flaw::Flaw) -> bool = Flaws::has; // fn has
    let _: fn(Flaws) -> bool = Flaws::any_ever; // fn any_ever
    { fn pin(_0: Flaws) -> impl Iterator<Item = flaw::Flaw> { Flaws::broken(_0) } } // fn broken
    { fn pin(_0: Flaws) -> impl Iterator<Item = flaw::Flaw> { Flaws::mended(_0) } } // fn mended
    let _: fn(Flaws, raft::variant::Variant) -> Flaws = Flaws::with_variant; // fn with_variant
    let _: fn(Flaws, raft::variant::Variant) -> bool = Flaws::has_variant; // fn has_variant
}

fn history__Answer() {
    use raftarium::history::Answer; // path
    { fn pin(it: Answer) -> impl Clone + Debug + Display + Ord + PartialEq + PartialOrd + Eq + Send + Sync { it } } // Clone + Debug + Display + Ord + PartialEq + PartialOrd + Eq + Send + Sync
    let _ = Answer::Done; // Done
    let _ = |_0: history::Value| Answer::Value(_0); // Value
    let _ = Answer::Swapped; // Swapped
    let _ = |found: Option<history::Value>| Answer::NotSwapped { found }; // NotSwapped
    let _ = |existed: bool| Answer::Deleted { existed }; // Deleted
    let _ = |it: Answer| match it { Answer::Done { .. } | Answer::Value { .. } | Answer::Swapped { .. } | Answer::NotSwapped { .. } | Answer::Deleted { .. } => {} }; // all variants
}

fn history__Completion() {
    use raftarium::history::Completion; // path
    { fn pin(it: Completion) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |_0: history::Answer| Completion::Ok(_0); // Ok
    let _ = Completion::Fail; // Fail
    let _ = Completion::Info; // Info
    let _ = |it: Completion| match it { Completion::Ok { .. } | Completion::Fail { .. } | Completion::Info { .. } => {} }; // all variants
    let _: fn(&Completion) -> &'static str = Completion::name; // fn name
}

fn history__EventError() {
    use raftarium::history::EventError; // path
    { fn pin(it: EventError) -> impl Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync
    let _ = |process: u64, called_at: usize| EventError::StillOpen { process, called_at }; // StillOpen
    let _ = |process: u64| EventError::NothingOpen { process }; // NothingOpen
    let _ = EventError::WrongAnswer; // WrongAnswer
    let _ = |it: EventError| match it { EventError::StillOpen { .. } | EventError::NothingOpen { .. } | EventError::WrongAnswer { .. } => {} }; // all variants
}

fn history__HistoryError() {
    use raftarium::history::HistoryError; // path
    { fn pin(it: HistoryError) -> impl Debug + Display + std::error::Error + From<std::io::Error> + Send + Sync { it } } // Debug + Display + std::error::Error + From<std::io::Error> + Send + Sync
    let _ = |line: usize, column: Option<usize>, field: &'static str, fault: String| HistoryError::Malformed { line, column, field, fault }; // Malformed
    let _ = |_0: std::io::Error| HistoryError::Unreadable(_0); // Unreadable
    let _ = |it: HistoryError| match it { HistoryError::Malformed { .. } | HistoryError::Unreadable { .. } => {} }; // all variants
}

fn history__Operation() {
    use raftarium::history::Operation; // path
    { fn pin(it: Operation) -> impl Clone + Debug + Display + Ord + PartialEq + PartialOrd + Eq + Send + Sync { it } } // Clone + Debug + Display + Ord + PartialEq + PartialOrd + Eq + Send + Sync
    let _ = Operation::Read; // Read
    let _ = |_0: history::Value| Operation::Write(_0); // Write
    let _ = |expected: history::Value, new: history::Value| Operation::Cas { expected, new }; // Cas
    let _ = |_0: std::sync::Arc<str>| Operation::Append(_0); // Append
    let _ = Operation::Delete; // Delete
    let _ = |it: Operation| match it { Operation::Read { .. } | Operation::Write { .. } | Operation::Cas { .. } | Operation::Append { .. } | Operation::Delete { .. } => {} }; // all variants
    let _: fn(&Operation) -> &'static str = Operation::name; // fn name
}

fn history__Value() {
    use raftarium::history::Value; // path
    { fn pin(it: Value) -> impl Clone + Debug + Default + Display + From<bool> + From<i64> + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + Display + From<bool> + From<i64> + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Eq + Send + Sync
    { fn pin<'this>(it: Value) -> impl From<&'this str> { it } } // From<&str>
    { fn pin<T>(it: Value) -> impl From<Option<T>> where T: std::convert::Into<Value> { it } } // From<Option<T>>
    let _ = Value::Null; // Null
    let _ = |_0: bool| Value::Boolean(_0); // Boolean
    let _ = |_0: history::Number| Value::Number(_0); // Number
    let _ = |_0: std::sync::Arc<str>| Value::Text(_0); // Text
    let _ = |_0: std::sync::Arc<str>| Value::Word(_0); // Word
    let _ = |it: Value| match it { Value::Null { .. } | Value::Boolean { .. } | Value::Number { .. } | Value::Text { .. } | Value::Word { .. } => {} }; // all variants
}

fn history__Verdict() {
    use raftarium::history::Verdict; // path
    { fn pin(it: Verdict) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = Verdict::Linearizable; // Linearizable
    let _ = |_0: history::FailingPart| Verdict::NotLinearizable(_0); // NotLinearizable
    let _ = |key: history::Value| Verdict::Undecided { key }; // Undecided
    let _ = |it: Verdict| match it { Verdict::Linearizable { .. } | Verdict::NotLinearizable { .. } | Verdict::Undecided { .. } => {} }; // all variants
}

fn history() {
    let _: fn(&kv::Answer) -> history::Completion = history::answered; // fn answered
    let _: fn(&kv::Operation) -> (history::Value, history::Operation) = history::asked; // fn asked
    { fn pin(it: history::Outcome) -> history::Completion { it } } // type Outcome
}

fn history__FailingPart() {
    use raftarium::history::FailingPart; // path
    { fn pin(it: FailingPart) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |key: history::Value, operations: Vec<history::Record>, breaks_at: usize, minimal: bool| FailingPart { key, operations, breaks_at, minimal }; // fields
    { fn pin<'h>(_0: &FailingPart, _1: &'h history::History) -> Option<&'h history::Record> { FailingPart::source(_0, _1) } } // fn source
}

fn history__History() {
    use raftarium::history::History; // path
    { fn pin(it: History) -> impl Clone + Debug + Default + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + Eq + Send + Sync
    let _: u64 = History::STEPS_MAX; // constant STEPS_MAX
    let _: fn(&History) -> std::collections::BTreeSet<&history::Value> = History::keys; // fn keys
    let _: fn(&History, u64) -> history::Verdict = History::check; // fn check
    { fn pin(_0: &History, _1: u64, _2: impl std::ops::FnMut()) -> history::Verdict { History::check_telling(_0, _1, _2) } } // fn check_telling
    { fn pin(_0: &History, _1: u64, _2: impl std::ops::FnMut(history::Progress) -> bool) -> history::Verdict { History::check_watched(_0, _1, _2) } } // fn check_watched
    let _: fn(history::Value) -> History = History::new; // fn new
    let _: fn(&mut History, u64, history::Value, history::Operation) -> Result<(), history::EventError> = History::invoke; // fn invoke
    let _: fn(&mut History, u64, history::Completion) -> Result<(), history::EventError> = History::end; // fn end
    let _: fn(&mut History, u64, history::Answer) -> Result<(), history::EventError> = History::ok; // fn ok
    let _: fn(&History) -> &history::Value = History::initial; // fn initial
    let _: for<'this> fn(&'this History, &history::Value) -> &'this history::Value = History::initial_of; // fn initial_of
    let _: fn(&History) -> &[history::Record] = History::records; // fn records
    let _: fn(&History, u64) -> Option<&history::Record> = History::open; // fn open
    let _: fn(&History, usize) -> (usize, Option<usize>) = History::line; // fn line
    let _: fn(&History, u64) -> history::Value = History::process; // fn process
    let _: usize = History::LINE_BYTES_MAX; // constant LINE_BYTES_MAX
    let _: usize = History::LINES_MAX; // constant LINES_MAX
    { fn pin(_0: impl std::io::BufRead) -> Result<History, history::HistoryError> { History::from_json_lines(_0) } } // fn from_json_lines
    let _: fn(&History, u64) -> history::Verdict = History::judge; // fn judge
    let _: usize = History::EVENT_BYTES_MAX; // constant EVENT_BYTES_MAX
    let _: usize = History::EVENTS_MAX; // constant EVENTS_MAX
    let _: usize = History::HELD_BYTES_MAX; // constant HELD_BYTES_MAX
    { fn pin(_0: impl std::io::Read) -> Result<History, history::HistoryError> { History::from_text(_0) } } // fn from_text
}

fn history__Number() {
    use raftarium::history::Number; // path
    { fn pin(it: Number) -> impl Clone + Debug + Display + From<i64> + Ord + PartialEq + PartialOrd + Eq + Send + Sync { it } } // Clone + Debug + Display + From<i64> + Ord + PartialEq + PartialOrd + Eq + Send + Sync
}

fn history__Progress() {
    use raftarium::history::Progress; // path
    { fn pin(it: Progress) -> impl Clone + Debug + Default + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + Copy + Eq + Send + Sync
    let _ = |it: Progress| { let _: &usize = &it.keys; }; // .keys
    let _ = |it: Progress| { let _: &usize = &it.ordered; }; // .ordered
    let _ = |it: Progress| { let _: &usize = &it.operations; }; // .operations
}

fn history__Record() {
    use raftarium::history::Record; // path
    { fn pin(it: Record) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |process: u64, key: history::Value, operation: history::Operation, called_at: usize, ended: Option<(usize, history::Completion)>| Record { process, key, operation, called_at, ended }; // fields
}

fn kv__Answer() {
    use raftarium::kv::Answer; // path
    { fn pin(it: Answer) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = Answer::Written; // Written
    let _ = |value: Option<String>| Answer::Value { value }; // Value
    let _ = |existed: bool| Answer::Deleted { existed }; // Deleted
    let _ = Answer::Swapped; // Swapped
    let _ = |found: Option<String>| Answer::NotSwapped { found }; // NotSwapped
    let _ = Answer::Forgotten; // Forgotten
    let _ = Answer::Expired; // Expired
    let _ = Answer::TooManySessions; // TooManySessions
    let _ = Answer::StoreFull; // StoreFull
    let _ = |bytes: u32, bytes_max: u32| Answer::TooLarge { bytes, bytes_max }; // TooLarge
    let _ = |it: Answer| match it { Answer::Written { .. } | Answer::Value { .. } | Answer::Deleted { .. } | Answer::Swapped { .. } | Answer::NotSwapped { .. } | Answer::Forgotten { .. } | Answer::Expired { .. } | Answer::TooManySessions { .. } | Answer::StoreFull { .. } | Answer::TooLarge { .. } => {} }; // all variants
    let _: fn(&Answer) -> usize = Answer::weight; // fn weight
}

fn kv__NotASnapshot() {
    use raftarium::kv::NotASnapshot; // path
    { fn pin(it: NotASnapshot) -> impl Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync
    let _ = |_0: u8| NotASnapshot::Version(_0); // Version
    let _ = NotASnapshot::Malformed; // Malformed
    let _ = NotASnapshot::OutOfBounds; // OutOfBounds
    let _ = |it: NotASnapshot| match it { NotASnapshot::Version { .. } | NotASnapshot::Malformed { .. } | NotASnapshot::OutOfBounds { .. } => {} }; // all variants
}

fn kv__Operation() {
    use raftarium::kv::Operation; // path
    { fn pin(it: Operation) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |key: String, value: String| Operation::Put { key, value }; // Put
    let _ = |key: String| Operation::Get { key }; // Get
    let _ = |key: String| Operation::Delete { key }; // Delete
    let _ = |key: String, expected: Option<String>, value: String| Operation::CompareAndSet { key, expected, value }; // CompareAndSet
    let _ = |it: Operation| match it { Operation::Put { .. } | Operation::Get { .. } | Operation::Delete { .. } | Operation::CompareAndSet { .. } => {} }; // all variants
    let _: fn(&Operation) -> usize = Operation::weight; // fn weight
    let _: fn(&Operation) -> &str = Operation::key; // fn key
}

fn kv() {
    use raftarium::kv::node as _; // mod node
}

fn kv__node__BytesError() {
    use raftarium::kv::node::BytesError; // path
    { fn pin(it: BytesError) -> impl Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync
    let _ = BytesError::Foreign; // Foreign
    let _ = |_0: u8| BytesError::Version(_0); // Version
    let _ = BytesError::Truncated; // Truncated
    let _ = BytesError::Checksum; // Checksum
    let _ = BytesError::Malformed; // Malformed
    let _ = BytesError::OtherCluster; // OtherCluster
    let _ = |_0: raft::ReplicaId| BytesError::OtherNode(_0); // OtherNode
    let _ = BytesError::OutOfOrder; // OutOfOrder
}

fn kv__node__NodeError() {
    use raftarium::kv::node::NodeError; // path
    { fn pin(it: NodeError) -> impl Clone + Debug + Display + std::error::Error + From<kv::NotASnapshot> + From<raft::StartError> + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + From<kv::NotASnapshot> + From<raft::StartError> + PartialEq + Eq + Send + Sync
    let _ = |it: NodeError| matches!(it, NodeError::Invalid { .. }); // Invalid { .. }
    let _ = |it: NodeError| if let NodeError::Invalid { field: it, .. } = &it { let _: &&'static str = it; }; // Invalid.field
    let _ = |it: NodeError| if let NodeError::Invalid { problem: it, .. } = &it { let _: &String = it; }; // Invalid.problem
    let _ = |_0: raft::StartError| NodeError::Start(_0); // Start
    let _ = |it: NodeError| matches!(it, NodeError::Record { .. }); // Record { .. }
    let _ = |it: NodeError| if let NodeError::Record { offset: it, .. } = &it { let _: &usize = it; }; // Record.offset
    let _ = |it: NodeError| if let NodeError::Record { cause: it, .. } = &it { let _: &kv::node::BytesError = it; }; // Record.cause
    let _ = |_0: kv::node::BytesError| NodeError::Message(_0); // Message
    let _ = |_0: raft::Refusal| NodeError::Refused(_0); // Refused
    let _ = |_0: kv::NotASnapshot| NodeError::Snapshot(_0); // Snapshot
    let _ = NodeError::Busy; // Busy
    let _ = NodeError::ChangeTooEarly; // ChangeTooEarly
    let _ = NodeError::NoWrite; // NoWrite
    let _ = |it: NodeError| if let NodeError::Record { detail: it, .. } = &it { let _: &Option<String> = it; }; // Record.detail
    let _ = |it: NodeError| matches!(it, NodeError::AnswersFull { .. }); // AnswersFull { .. }
    let _ = |it: NodeError| if let NodeError::AnswersFull { bytes_max: it, .. } = &it { let _: &u32 = it; }; // AnswersFull.bytes_max
}

fn kv__node__Outcome() {
    use raftarium::kv::node::Outcome; // path
    { fn pin(it: Outcome) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |_0: kv::Answer| Outcome::Answered(_0); // Answered
    let _ = Outcome::MembersChanged; // MembersChanged
    let _ = |it: Outcome| matches!(it, Outcome::Redirect { .. }); // Redirect { .. }
    let _ = |it: Outcome| if let Outcome::Redirect { leader: it, .. } = &it { let _: &Option<raft::ReplicaId> = it; }; // Redirect.leader
    let _ = Outcome::Unknown; // Unknown
    let _ = Outcome::NumbersReused; // NumbersReused
}

fn kv__node() {
    let _: fn(&[u8]) -> Result<raft::Message, kv::node::NodeError> = kv::node::describe; // fn describe
    use raftarium::kv::node::Node as _; // struct Node
    let _: u16 = kv::node::ID_MAX; // constant ID_MAX
}

fn kv__node__DiskWrite() {
    use raftarium::kv::node::DiskWrite; // path
    { fn pin(it: DiskWrite) -> impl Clone + Debug + Default + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + Eq + Send + Sync
    let _ = |it: DiskWrite| { let _: &Vec<u8> = &it.bytes; }; // .bytes
    let _ = |it: DiskWrite| { let _: &bool = &it.replaces; }; // .replaces
}

fn kv__node__NodeConfig() {
    use raftarium::kv::node::NodeConfig; // path
    { fn pin(it: NodeConfig) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |it: NodeConfig| { let _: &String = &it.cluster; }; // .cluster
    let _ = |it: NodeConfig| { let _: &raft::ReplicaId = &it.id; }; // .id
    let _ = |it: NodeConfig| { let _: &std::collections::BTreeSet<raft::ReplicaId> = &it.voters; }; // .voters
    let _ = |it: NodeConfig| { let _: &raft::Settings = &it.settings; }; // .settings
    let _ = |it: NodeConfig| { let _: &Option<u32> = &it.snapshot_entries; }; // .snapshot_entries
    let _ = |it: NodeConfig| { let _: &u32 = &it.requests_max; }; // .requests_max
    let _ = |it: NodeConfig| { let _: &u32 = &it.key_bytes_max; }; // .key_bytes_max
    let _ = |it: NodeConfig| { let _: &u32 = &it.value_bytes_max; }; // .value_bytes_max
    let _ = |it: NodeConfig| { let _: &u32 = &it.store_bytes_max; }; // .store_bytes_max
    { fn pin(_0: &str, _1: raft::ReplicaId, _2: impl std::iter::IntoIterator<Item = raft::ReplicaId>) -> NodeConfig { NodeConfig::new(_0, _1, _2) } } // fn new
    let _ = |it: NodeConfig| { let _: &u32 = &it.answer_bytes_max; }; // .answer_bytes_max
}

fn kv__node__Outgoing() {
    use raftarium::kv::node::Outgoing; // path
    { fn pin(it: Outgoing) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |it: Outgoing| { let _: &raft::ReplicaId = &it.to; }; // .to
    let _ = |it: Outgoing| { let _: &Vec<u8> = &it.bytes; }; // .bytes
}

fn kv__node__Output() {
    use raftarium::kv::node::Output; // path
    { fn pin(it: Output) -> impl Clone + Debug + Default + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + Eq + Send + Sync
    let _ = |it: Output| { let _: &Vec<kv::node::Outgoing> = &it.messages; }; // .messages
    let _ = |it: Output| { let _: &Vec<kv::node::Reply> = &it.replies; }; // .replies
}

fn kv__node__Reply() {
    use raftarium::kv::node::Reply; // path
    { fn pin(it: Reply) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |it: Reply| { let _: &kv::node::RequestId = &it.request; }; // .request
    let _ = |it: Reply| { let _: &kv::node::Outcome = &it.outcome; }; // .outcome
    let _ = |it: Reply| { let _: &Option<u32> = &it.next_session; }; // .next_session
}

fn kv__node__RequestId() {
    use raftarium::kv::node::RequestId; // path
    { fn pin(it: RequestId) -> impl Clone + Debug + Hash + Ord + PartialEq + PartialOrd + Copy + Eq + Send + Sync { it } } // Clone + Debug + Hash + Ord + PartialEq + PartialOrd + Copy + Eq + Send + Sync
    let _ = |_0: u64| RequestId(_0); // fields
}

fn kv__ClientId() {
    use raftarium::kv::ClientId; // path
    { fn pin(it: ClientId) -> impl Clone + Debug + serde::de::DeserializeOwned + Hash + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + Hash + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |_0: u16| ClientId(_0); // fields
}

fn kv__Command() {
    use raftarium::kv::Command; // path
    { fn pin(it: Command) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |client: kv::ClientId, session: u32, sequence: u64, operation: kv::Operation| Command { client, session, sequence, operation }; // fields
}

fn kv__Logged() {
    use raftarium::kv::Logged; // path
    { fn pin(it: Logged) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |at_us: u64, command: kv::Command| Logged { at_us, command }; // fields
    let _: fn(&Logged) -> std::sync::Arc<[u8]> = Logged::encode; // fn encode
    let _: fn(u64, &kv::Command) -> std::sync::Arc<[u8]> = Logged::encode_parts; // fn encode_parts
    let _: fn(&[u8]) -> Result<Logged, kv::NotACommand> = Logged::decode; // fn decode
}

fn kv__Node() {
    use raftarium::kv::Node; // path
    { fn pin(it: Node) -> impl Debug + Send + Sync { it } } // Debug + Send + Sync
    let _: fn(&mut Node, &kv::Command) -> Result<kv::node::RequestId, kv::node::NodeError> = Node::request; // fn request
    { fn pin(_0: &mut Node, _1: impl std::iter::IntoIterator<Item = raft::ReplicaId>) -> Result<kv::node::RequestId, kv::node::NodeError> { Node::change_members(_0, _1) } } // fn change_members
    let _: fn(&kv::node::NodeConfig, u64, &[u8]) -> Result<Node, kv::node::NodeError> = Node::start; // fn start
    let _: fn(&mut Node) = Node::tick; // fn tick
    let _: fn(&mut Node, u32) = Node::skip_ticks; // fn skip_ticks
    let _: fn(&mut Node, &[u8]) -> Result<(), kv::node::NodeError> = Node::receive; // fn receive
    let _: fn(&mut Node) -> Option<kv::node::DiskWrite> = Node::take_write; // fn take_write
    let _: fn(&mut Node) -> Result<kv::node::Output, kv::node::NodeError> = Node::confirm_write; // fn confirm_write
    let _: fn(&Node) -> Option<raft::ReplicaId> = Node::leader; // fn leader
    let _: fn(&Node) -> &raft::Replica = Node::replica; // fn replica
    let _: fn(&Node) -> &kv::Store = Node::store; // fn store
    let _: fn(&Node) -> kv::node::Status = Node::status; // fn status
}

fn kv__NotACommand() {
    use raftarium::kv::NotACommand; // path
    { fn pin(it: NotACommand) -> impl Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync
    let _ = NotACommand; // fields
}

fn kv__OpenSession() {
    use raftarium::kv::OpenSession; // path
    { fn pin<'s>(it: OpenSession<'s>) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = |client: kv::ClientId, number: u32, sequence: u64, answer: &'static kv::Answer, used_us: u64| OpenSession { client, number, sequence, answer, used_us }; // fields
}

fn kv__Store() {
    use raftarium::kv::Store; // path
    { fn pin(it: Store) -> impl Clone + Debug + Default + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + Eq + Send + Sync
    let _: fn(&Store) -> std::sync::Arc<[u8]> = Store::snapshot; // fn snapshot
    let _: fn(&[u8], kv::StoreBounds) -> Result<Store, kv::NotASnapshot> = Store::restore; // fn restore
    let _: fn(kv::StoreBounds) -> Store = Store::new; // fn new
    let _: fn(&mut Store, flaw::Flaws) = Store::set_flaws; // fn set_flaws
    let _: fn(&Store) -> u64 = Store::weight; // fn weight
    let _: fn(&mut Store, &kv::Logged) -> kv::Answer = Store::apply; // fn apply
    let _: fn(&Store, &str) -> kv::Answer = Store::read; // fn read
    let _: fn(&Store, &kv::Operation) -> Option<kv::Answer> = Store::too_large; // fn too_large
    let _: for<'this> fn(&'this Store, &str) -> Option<&'this str> = Store::get; // fn get
    let _: fn(&Store) -> usize = Store::len; // fn len
    let _: fn(&Store) -> bool = Store::is_empty; // fn is_empty
    { fn pin(_0: &Store) -> impl std::iter::ExactSizeIterator { Store::pairs(_0) } } // fn pairs
    let _: fn(&Store) -> u32 = Store::sessions; // fn sessions
    { fn pin(_0: &Store) -> impl Iterator<Item = kv::OpenSession<'_>> { Store::open_sessions(_0) } } // fn open_sessions
    let _: fn(&Store) -> u64 = Store::log_time_us; // fn log_time_us
    let _: fn(&Store) -> u64 = Store::fingerprint; // fn fingerprint
    let _: fn(&Store) -> u64 = Store::pairs_fingerprint; // fn pairs_fingerprint
}

fn kv__StoreBounds() {
    use raftarium::kv::StoreBounds; // path
    { fn pin(it: StoreBounds) -> impl Clone + Debug + Default + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + Copy + Eq + Send + Sync
    let _ = |session_expiry_us: u64, sessions_max: u32, key_bytes_max: u32, value_bytes_max: u32, bytes_max: u32, flaw: Option<flaw::Flaw>| StoreBounds { session_expiry_us, sessions_max, key_bytes_max, value_bytes_max, bytes_max, flaw }; // fields
}

fn lesson() {
    let _: usize = lesson::CODES_BYTES_MAX; // constant CODES_BYTES_MAX
    let _: fn(&lesson::Lesson, &str) -> Result<lesson::Graded, sim::scenario::ScenarioError> = lesson::grade; // fn grade
    let _: fn(&lesson::Lesson, &sim::Recording) -> Result<String, sim::scenario::ScenarioError> = lesson::hand_in; // fn hand_in
    let _: fn(&str) -> bool = lesson::is_exercise; // fn is_exercise
    let _: fn(&[Option<&str>]) -> Result<String, sim::scenario::ScenarioError> = lesson::join_codes; // fn join_codes
    let _: fn(&str) -> Option<u64> = lesson::seed_of_number; // fn seed_of_number
}

fn lesson__Pane() {
    use raftarium::lesson::Pane; // path
    { fn pin(it: Pane) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = Pane::Ring; // Ring
    let _ = Pane::Logs; // Logs
    let _ = Pane::Terms; // Terms
    let _ = Pane::Timers; // Timers
    let _ = Pane::Leases; // Leases
    let _ = Pane::ReadIndex; // ReadIndex
    let _ = Pane::ReadTimes; // ReadTimes
}

fn lesson__Party() {
    use raftarium::lesson::Party; // path
    { fn pin(it: Party) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = Party::Client; // Client
    let _ = |_0: raft::ReplicaId| Party::Replica(_0); // Replica
}

fn lesson__Subject() {
    use raftarium::lesson::Subject; // path
    { fn pin(it: Subject) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = Subject::Client; // Client
    let _ = |_0: raft::ReplicaId| Subject::Replica(_0); // Replica
    let _ = |replica: raft::ReplicaId, index: raft::LogIndex| Subject::Cell { replica, index }; // Cell
    let _ = |from: Option<lesson::Party>, to: Option<lesson::Party>| Subject::Message { from, to }; // Message
}

fn lesson__Graded() {
    use raftarium::lesson::Graded; // path
    { fn pin(it: Graded) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |it: Graded| { let _: &Option<u64> = &it.seed; }; // .seed
    let _ = |it: Graded| { let _: &Result<lesson::Solved, String> = &it.solved; }; // .solved
    let _ = |it: Graded| { let _: &Vec<sim::Intervention> = &it.done; }; // .done
}

fn lesson__Incoming() {
    use raftarium::lesson::Incoming; // path
    { fn pin(it: Incoming) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |it: Incoming| { let _: &raft::ReplicaId = &it.from; }; // .from
    let _ = |it: Incoming| { let _: &raft::ReplicaId = &it.to; }; // .to
}

fn lesson__Lesson() {
    use raftarium::lesson::Lesson; // path
    { fn pin(it: Lesson) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |it: Lesson| { let _: &String = &it.title; }; // .title
    let _ = |it: Lesson| { let _: &sim::Recording = &it.recording; }; // .recording
    let _ = |it: Lesson| { let _: &Vec<lesson::Step> = &it.steps; }; // .steps
    let _ = |it: Lesson| { let _: &Option<String> = &it.learned; }; // .learned
    let _ = |it: Lesson| { let _: &bool = &it.own_seed; }; // .own_seed
    let _: fn(&Lesson) -> Result<(), sim::scenario::ScenarioError> = Lesson::validate; // fn validate
    let _: fn(&Lesson, u64) -> Lesson = Lesson::with_seed; // fn with_seed
    let _: fn(&Lesson) -> Lesson = Lesson::without_solutions; // fn without_solutions
    let _: fn(&Lesson) -> Result<String, sim::scenario::ScenarioError> = Lesson::link; // fn link
    { fn pin(_0: &Lesson) -> impl Iterator<Item = (usize, &lesson::Task)> { Lesson::graded_tasks(_0) } } // fn graded_tasks
    let _: fn(&str) -> Result<Lesson, sim::scenario::ScenarioError> = Lesson::read; // fn read
    let _: fn(&sim::scenario::Shipped) -> Lesson = Lesson::of_story; // fn of_story
    let _: fn(&sim::scenario::Shipped, &str) -> Result<Lesson, sim::scenario::ScenarioError> = Lesson::of_story_with; // fn of_story_with
    let _: usize = Lesson::JSON_BYTES_MAX; // constant JSON_BYTES_MAX
    let _: fn(&str) -> Result<Lesson, sim::scenario::ScenarioError> = Lesson::from_json; // fn from_json
    let _: fn(&Lesson) -> sim::Recording = Lesson::recording; // fn recording
    let _ = |it: Lesson| { let _: &sim::scenario::Rules = &it.rules; }; // .rules
    let _: fn(&Lesson) -> sim::scenario::Ruled<sim::Recording> = Lesson::recording_with_rules; // fn recording_with_rules
}

fn lesson__NotYet() {
    use raftarium::lesson::NotYet; // path
    { fn pin(it: NotYet) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |it: NotYet| { let _: &sim::Goal = &it.when; }; // .when
    let _ = |it: NotYet| { let _: &String = &it.say; }; // .say
    let _ = |it: NotYet| { let _: &Vec<sim::scenario::TimedAction> = &it.example; }; // .example
}

fn lesson__Offer() {
    use raftarium::lesson::Offer; // path
    { fn pin(it: Offer) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |it: Offer| { let _: &String = &it.say; }; // .say
    let _ = |it: Offer| { let _: &sim::action::Action = &it.action; }; // .action
}

fn lesson__Quiz() {
    use raftarium::lesson::Quiz; // path
    { fn pin(it: Quiz) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |it: Quiz| { let _: &bool = &it.several; }; // .several
    let _ = |it: Quiz| { let _: &Vec<lesson::QuizAnswer> = &it.answers; }; // .answers
}

fn lesson__QuizAnswer() {
    use raftarium::lesson::QuizAnswer; // path
    { fn pin(it: QuizAnswer) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |it: QuizAnswer| { let _: &String = &it.say; }; // .say
    let _ = |it: QuizAnswer| { let _: &bool = &it.right; }; // .right
    let _ = |it: QuizAnswer| { let _: &Option<String> = &it.why; }; // .why
}

fn lesson__Replayed() {
    use raftarium::lesson::Replayed; // path
    { fn pin(it: Replayed) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |it: Replayed| { let _: &Option<u64> = &it.seed; }; // .seed
    let _ = |it: Replayed| { let _: &Option<String> = &it.refused; }; // .refused
    let _ = |it: Replayed| { let _: &Vec<lesson::TaskResult> = &it.tasks; }; // .tasks
    let _: fn(&Replayed) -> u32 = Replayed::points; // fn points
    let _: fn(&Replayed) -> u32 = Replayed::points_max; // fn points_max
}

fn lesson__Replayer() {
    use raftarium::lesson::Replayer; // path
    { fn pin(it: Replayer) -> impl Clone + Debug + Send + Sync { it } } // Clone + Debug + Send + Sync
    let _: fn(&lesson::Lesson) -> Result<Replayer, sim::scenario::ScenarioError> = Replayer::new; // fn new
    let _: fn(&Replayer) -> &lesson::Lesson = Replayer::exercise; // fn exercise
    let _: fn(&mut Replayer, &str) -> lesson::Replayed = Replayer::replay; // fn replay
}

fn lesson__Sheet() {
    use raftarium::lesson::Sheet; // path
    { fn pin(it: Sheet) -> impl Clone + Debug + Send + Sync { it } } // Clone + Debug + Send + Sync
    let _: fn(&lesson::Lesson, &str) -> Result<Sheet, sim::scenario::ScenarioError> = Sheet::new; // fn new
    let _: fn(&Sheet) -> (usize, usize) = Sheet::solved; // fn solved
    let _: fn(&Sheet) -> String = Sheet::text; // fn text
    let _: fn(&Sheet) -> String = Sheet::csv; // fn csv
}

fn lesson__Solved() {
    use raftarium::lesson::Solved; // path
    { fn pin(it: Solved) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = |it: Solved| { let _: &u64 = &it.at_us; }; // .at_us
    let _ = |it: Solved| { let _: &u64 = &it.actions; }; // .actions
}

fn lesson__Step() {
    use raftarium::lesson::Step; // path
    { fn pin(it: Step) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |it: Step| { let _: &Option<String> = &it.title; }; // .title
    let _ = |it: Step| { let _: &String = &it.say; }; // .say
    let _ = |it: Step| { let _: &Option<u64> = &it.at_us; }; // .at_us
    let _ = |it: Step| { let _: &Option<sim::scenario::StoryEvent> = &it.on; }; // .on
    let _ = |it: Step| { let _: &Option<raft::ReplicaId> = &it.replica; }; // .replica
    let _ = |it: Step| { let _: &Option<u64> = &it.from_us; }; // .from_us
    let _ = |it: Step| { let _: &Option<sim::Goal> = &it.so; }; // .so
    let _ = |it: Step| { let _: &Vec<lesson::Subject> = &it.about; }; // .about
    let _ = |it: Step| { let _: &Vec<lesson::Pane> = &it.show; }; // .show
    let _ = |it: Step| { let _: &Vec<String> = &it.may; }; // .may
    let _ = |it: Step| { let _: &Option<lesson::Task> = &it.task; }; // .task
    let _: fn(&Step, &sim::action::Action) -> bool = Step::allows; // fn allows
    let _ = |it: Step| { let _: &Option<lesson::StepLayout> = &it.layout; }; // .layout
    let _ = |it: Step| { let _: &Vec<String> = &it.regions; }; // .regions
}

fn lesson__Task() {
    use raftarium::lesson::Task; // path
    { fn pin(it: Task) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |it: Task| { let _: &sim::Goal = &it.goal; }; // .goal
    let _ = |it: Task| { let _: &u64 = &it.until_us; }; // .until_us
    let _ = |it: Task| { let _: &Option<u64> = &it.actions; }; // .actions
    let _ = |it: Task| { let _: &Option<u32> = &it.points; }; // .points
    let _ = |it: Task| { let _: &Option<lesson::Quiz> = &it.guess; }; // .guess
    let _ = |it: Task| { let _: &Option<lesson::Incoming> = &it.decide; }; // .decide
    let _ = |it: Task| { let _: &Option<String> = &it.happened; }; // .happened
    let _ = |it: Task| { let _: &Option<lesson::Quiz> = &it.rule; }; // .rule
    let _ = |it: Task| { let _: &Vec<lesson::Offer> = &it.offers; }; // .offers
    let _ = |it: Task| { let _: &Vec<String> = &it.hints; }; // .hints
    let _ = |it: Task| { let _: &Vec<lesson::NotYet> = &it.not_yet; }; // .not_yet
    let _ = |it: Task| { let _: &Vec<sim::scenario::TimedAction> = &it.solution; }; // .solution
    let _ = |it: Task| { let _: &Option<String> = &it.learned; }; // .learned
    let _: fn(&Task) -> bool = Task::is_question; // fn is_question
    let _ = |it: Task| { let _: &Option<String> = &it.reads; }; // .reads
}

fn lesson__TaskResult() {
    use raftarium::lesson::TaskResult; // path
    { fn pin(it: TaskResult) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |it: TaskResult| { let _: &usize = &it.step; }; // .step
    let _ = |it: TaskResult| { let _: &u32 = &it.points_max; }; // .points_max
    let _ = |it: TaskResult| { let _: &Result<lesson::Solved, String> = &it.solved; }; // .solved
    let _ = |it: TaskResult| { let _: &Option<u64> = &it.begins_us; }; // .begins_us
    let _ = |it: TaskResult| { let _: &Vec<sim::Intervention> = &it.done; }; // .done
    let _ = |it: TaskResult| { let _: &bool = &it.by_itself; }; // .by_itself
    let _ = |it: TaskResult| { let _: &bool = &it.undecided; }; // .undecided
}

fn link__LeftOut() {
    use raftarium::link::LeftOut; // path
    { fn pin(it: LeftOut) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = LeftOut::Nothing; // Nothing
    let _ = LeftOut::OtherBranches; // OtherBranches
    let _ = LeftOut::Interventions; // Interventions
    let _ = LeftOut::Everything; // Everything
    let _ = |it: LeftOut| match it { LeftOut::Nothing { .. } | LeftOut::OtherBranches { .. } | LeftOut::Interventions { .. } | LeftOut::Everything { .. } => {} }; // all variants
}

fn link__LinkError() {
    use raftarium::link::LinkError; // path
    { fn pin(it: LinkError) -> impl Clone + Debug + Display + std::error::Error + From<sim::ReplayError> + From<sim::scenario::ScenarioError> + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + From<sim::ReplayError> + From<sim::scenario::ScenarioError> + PartialEq + Eq + Send + Sync
    let _ = LinkError::NotALink; // NotALink
    let _ = |characters: usize| LinkError::TooLong { characters }; // TooLong
    let _ = LinkError::Cut; // Cut
    let _ = LinkError::Damaged; // Damaged
    let _ = |version: u64| LinkError::Newer { version }; // Newer
    let _ = |what: &'static str, number: u64| LinkError::Unknown { what, number }; // Unknown
    let _ = |_0: String| LinkError::NoSuchScenario(_0); // NoSuchScenario
    let _ = LinkError::TooMuch; // TooMuch
    let _ = LinkError::Nonsense; // Nonsense
    let _ = |_0: sim::ReplayError| LinkError::Recording(_0); // Recording
    let _ = |_0: sim::scenario::ScenarioError| LinkError::Contents(_0); // Contents
    let _ = |it: LinkError| match it { LinkError::NotALink { .. } | LinkError::TooLong { .. } | LinkError::Cut { .. } | LinkError::Damaged { .. } | LinkError::Newer { .. } | LinkError::Unknown { .. } | LinkError::NoSuchScenario { .. } | LinkError::TooMuch { .. } | LinkError::Nonsense { .. } | LinkError::Recording { .. } | LinkError::Contents { .. } => {} }; // all variants
}

fn link__SharedSubject() {
    use raftarium::link::SharedSubject; // path
    { fn pin(it: SharedSubject) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |id: raft::ReplicaId| SharedSubject::Replica { id }; // Replica
    let _ = |id: sim::action::MessageId| SharedSubject::Message { id }; // Message
    let _ = |id: kv::ClientId| SharedSubject::Client { id }; // Client
    let _ = |from: raft::ReplicaId, to: raft::ReplicaId| SharedSubject::Link { from, to }; // Link
    let _ = |replica: raft::ReplicaId, index: raft::LogIndex| SharedSubject::Entry { replica, index }; // Entry
    let _ = |it: SharedSubject| match it { SharedSubject::Replica { .. } | SharedSubject::Message { .. } | SharedSubject::Client { .. } | SharedSubject::Link { .. } | SharedSubject::Entry { .. } => {} }; // all variants
}

fn link() {
    let _: fn(&str) -> bool = link::is_link; // fn is_link
    let _: fn(&str) -> Result<link::Shared, link::LinkError> = link::open; // fn open
    let _: fn(&[u8]) -> String = link::pack; // fn pack
    let _: fn(&str) -> Result<Vec<u8>, link::LinkError> = link::unpack; // fn unpack
    let _: fn(&str) -> Result<sim::scenario::Ruled<link::Shared>, link::LinkError> = link::open_with_rules; // fn open_with_rules
}

fn link__Address() {
    use raftarium::link::Address; // path
    { fn pin(it: Address) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |fragment: Option<String>, whole: bool, left_out: link::LeftOut| Address { fragment, whole, left_out }; // fields
}

fn link__Shared() {
    use raftarium::link::Shared; // path
    { fn pin(it: Shared) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |recording: sim::Recording, view: link::SharedView, shipped: Option<String>| Shared { recording, view, shipped }; // fields
    let _: usize = Shared::JSON_BYTES_MAX; // constant JSON_BYTES_MAX
    let _: fn(&str) -> Result<Shared, sim::scenario::ScenarioError> = Shared::from_json; // fn from_json
    let _: fn(&str) -> Result<Shared, sim::scenario::ScenarioError> = Shared::open; // fn open
    let _: fn(&Shared) -> Result<link::Address, link::LinkError> = Shared::link; // fn link
    let _: fn(&Shared, &sim::scenario::Rules) -> Result<link::Address, link::LinkError> = Shared::link_with_rules; // fn link_with_rules
}

fn link__SharedHappened() {
    use raftarium::link::SharedHappened; // path
    { fn pin(it: SharedHappened) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    { fn pin(it: SharedHappened) -> impl serde::de::DeserializeOwned where link::SharedHappened: Default { it } } // serde::de::DeserializeOwned
    let _ = |at: Option<link::SharedSubject>, with: String, sort: Option<String>| SharedHappened { at, with, sort }; // fields
}

fn link__SharedLogs() {
    use raftarium::link::SharedLogs; // path
    { fn pin(it: SharedLogs) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |first: Option<u64>, zoom_percent: u32, row: Option<u32>| SharedLogs { first, zoom_percent, row }; // fields
}

fn link__SharedView() {
    use raftarium::link::SharedView; // path
    { fn pin(it: SharedView) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    { fn pin(it: SharedView) -> impl serde::de::DeserializeOwned where link::SharedView: Default { it } } // serde::de::DeserializeOwned
    let _ = |paused: bool, speed_ppm: Option<u32>, tab: Option<String>, selection: Option<link::SharedSubject>, span: Option<link::Span>, compared: Option<u32>, logs: Option<link::SharedLogs>, sight: Option<String>, happened: Option<link::SharedHappened>| SharedView { paused, speed_ppm, tab, selection, span, compared, logs, sight, happened }; // fields
}

fn link__Span() {
    use raftarium::link::Span; // path
    { fn pin(it: Span) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |from_us: u64, to_us: u64| Span { from_us, to_us }; // fields
}

fn raft() {
    let _: u64 = raft::ENTRY_BYTES; // constant ENTRY_BYTES
    let _: u64 = raft::NUMBER_MAX; // constant NUMBER_MAX
    let _: u32 = raft::SILENCE_TIMEOUTS_MAX; // constant SILENCE_TIMEOUTS_MAX
    let _: u64 = raft::SNAPSHOT_BYTES_MAX; // constant SNAPSHOT_BYTES_MAX
    use raftarium::raft::Rightly as _; // enum Rightly
    use raftarium::raft::flaw as _; // mod flaw
    use raftarium::raft::kv as _; // mod kv
    use raftarium::raft::rng as _; // mod rng
    use raftarium::raft::rules as _; // mod rules
    use raftarium::raft::variant as _; // mod variant
}

fn raft__Body() {
    use raftarium::raft::Body; // path
    { fn pin(it: Body) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |last_log: raft::Position, purpose: raft::VotePurpose| Body::RequestVote { last_log, purpose }; // RequestVote
    let _ = |granted: bool, pre_vote: bool, behind: bool| Body::Vote { granted, pre_vote, behind }; // Vote
    let _ = |prev_log: raft::Position, entries: raft::Entries, leader_commit: raft::LogIndex, round: u64| Body::AppendEntries { prev_log, entries, leader_commit, round }; // AppendEntries
    let _ = |match_index: raft::LogIndex, round: u64, promised_ticks: u32| Body::AppendAccepted { match_index, round, promised_ticks }; // AppendAccepted
    let _ = |prev_log_index: raft::LogIndex, conflict_term: Option<raft::Term>, conflict_index: raft::LogIndex, round: u64, promised_ticks: u32| Body::AppendRejected { prev_log_index, conflict_term, conflict_index, round, promised_ticks }; // AppendRejected
    let _ = Body::AppendStale; // AppendStale
    let _ = |last: raft::Position, membership: std::sync::Arc<raft::Membership>, offset: u64, chunk: std::sync::Arc<[u8]>, total: u64, round: u64| Body::InstallSnapshot { last, membership, offset, chunk, total, round }; // InstallSnapshot
    let _ = |last: raft::Position, received: u64, round: u64, promised_ticks: u32| Body::SnapshotReceived { last, received, round, promised_ticks }; // SnapshotReceived
    let _ = |read: u64| Body::ReadIndex { read }; // ReadIndex
    let _ = |read: u64, index: raft::LogIndex| Body::ReadIndexAnswer { read, index }; // ReadIndexAnswer
    let _ = |after: raft::Position, last_log: raft::Position, received: u64| Body::FetchLog { after, last_log, received }; // FetchLog
    let _ = |prev_log: raft::Position, entries: raft::Entries, last_log: raft::Position| Body::FetchedEntries { prev_log, entries, last_log }; // FetchedEntries
    let _ = |last: raft::Position, membership: std::sync::Arc<raft::Membership>, offset: u64, chunk: std::sync::Arc<[u8]>, total: u64| Body::FetchedSnapshot { last, membership, offset, chunk, total }; // FetchedSnapshot
    let _ = Body::TimeoutNow; // TimeoutNow
    let _ = |it: Body| match it { Body::RequestVote { .. } | Body::Vote { .. } | Body::AppendEntries { .. } | Body::AppendAccepted { .. } | Body::AppendRejected { .. } | Body::AppendStale { .. } | Body::InstallSnapshot { .. } | Body::SnapshotReceived { .. } | Body::ReadIndex { .. } | Body::ReadIndexAnswer { .. } | Body::FetchLog { .. } | Body::FetchedEntries { .. } | Body::FetchedSnapshot { .. } | Body::TimeoutNow { .. } => {} }; // all variants
    let _: fn(&Body) -> &raft::Entries = Body::entries; // fn entries
    let _: fn(&Body) -> &[u8] = Body::chunk; // fn chunk
    let _: fn(&Body) -> Body = Body::without_load; // fn without_load
}

fn raft__ChangeDecision() {
    use raftarium::raft::ChangeDecision; // path
    { fn pin(it: ChangeDecision) -> impl Clone + Debug + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = ChangeDecision::Started; // Started
    let _ = |leader: Option<raft::ReplicaId>| ChangeDecision::NotLeader { leader }; // NotLeader
    let _ = |index: raft::LogIndex| ChangeDecision::UnderWay { index }; // UnderWay
    let _ = |term: raft::Term| ChangeDecision::NoOwnCommit { term }; // NoOwnCommit
    let _ = |to: raft::ReplicaId| ChangeDecision::HandingOver { to }; // HandingOver
    let _ = ChangeDecision::NoVoter; // NoVoter
    let _ = ChangeDecision::Ambiguous; // Ambiguous
    let _ = |replica: raft::ReplicaId| ChangeDecision::UnknownReplica { replica }; // UnknownReplica
    let _ = ChangeDecision::Unchanged; // Unchanged
    let _ = ChangeDecision::TakenBack; // TakenBack
    let _ = ChangeDecision::NothingToTakeBack; // NothingToTakeBack
    let _ = ChangeDecision::LogFull; // LogFull
    let _ = |it: ChangeDecision| match it { ChangeDecision::Started { .. } | ChangeDecision::NotLeader { .. } | ChangeDecision::UnderWay { .. } | ChangeDecision::NoOwnCommit { .. } | ChangeDecision::HandingOver { .. } | ChangeDecision::NoVoter { .. } | ChangeDecision::Ambiguous { .. } | ChangeDecision::UnknownReplica { .. } | ChangeDecision::Unchanged { .. } | ChangeDecision::TakenBack { .. } | ChangeDecision::NothingToTakeBack { .. } | ChangeDecision::LogFull { .. } => {} }; // all variants
}

fn raft__ChangeEnd() {
    use raftarium::raft::ChangeEnd; // path
    { fn pin(it: ChangeEnd) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = |index: raft::LogIndex| ChangeEnd::Done { index }; // Done
    let _ = |index: raft::LogIndex| ChangeEnd::TakenBack { index }; // TakenBack
    let _ = ChangeEnd::Replaced; // Replaced
    let _ = ChangeEnd::LeadershipLost; // LeadershipLost
    let _ = |it: ChangeEnd| match it { ChangeEnd::Done { .. } | ChangeEnd::TakenBack { .. } | ChangeEnd::Replaced { .. } | ChangeEnd::LeadershipLost { .. } => {} }; // all variants
}

fn raft__ChangeStage() {
    use raftarium::raft::ChangeStage; // path
    { fn pin(it: ChangeStage) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |index: raft::LogIndex| ChangeStage::Committing { index }; // Committing
    let _ = |index: raft::LogIndex| ChangeStage::Leaving { index }; // Leaving
    let _ = |newcomers: std::collections::BTreeSet<raft::ReplicaId>| ChangeStage::CatchingUp { newcomers }; // CatchingUp
    let _ = |it: ChangeStage| match it { ChangeStage::Committing { .. } | ChangeStage::Leaving { .. } | ChangeStage::CatchingUp { .. } => {} }; // all variants
}

fn raft__CommitDecision() {
    use raftarium::raft::CommitDecision; // path
    { fn pin(it: CommitDecision) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |to: raft::LogIndex| CommitDecision::Advanced { to }; // Advanced
    let _ = |index: raft::LogIndex| CommitDecision::NoQuorum { index }; // NoQuorum
    let _ = |index: raft::LogIndex, term: raft::Term, current: raft::Term| CommitDecision::OlderTerm { index, term, current }; // OlderTerm
    let _ = |it: CommitDecision| match it { CommitDecision::Advanced { .. } | CommitDecision::NoQuorum { .. } | CommitDecision::OlderTerm { .. } => {} }; // all variants
}

fn raft__CompactDecision() {
    use raftarium::raft::CompactDecision; // path
    { fn pin(it: CompactDecision) -> impl Clone + Debug + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |last: raft::Position| CompactDecision::Compacted { last }; // Compacted
    let _ = |commit_index: raft::LogIndex| CompactDecision::NotCommitted { commit_index }; // NotCommitted
    let _ = |last: raft::Position| CompactDecision::Older { last }; // Older
    let _ = |bytes: u64, bytes_max: u64| CompactDecision::TooLarge { bytes, bytes_max }; // TooLarge
    let _ = |it: CompactDecision| match it { CompactDecision::Compacted { .. } | CompactDecision::NotCommitted { .. } | CompactDecision::Older { .. } | CompactDecision::TooLarge { .. } => {} }; // all variants
}

fn raft__ConfigError() {
    use raftarium::raft::ConfigError; // path
    { fn pin(it: ConfigError) -> impl Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync
    let _ = |_0: raft::ReplicaId| ConfigError::NotAPeer(_0); // NotAPeer
    let _ = |_0: raft::ReplicaId| ConfigError::Unordered(_0); // Unordered
    let _ = |_0: raft::ReplicaId| ConfigError::UnknownMember(_0); // UnknownMember
    let _ = ConfigError::NoVoter; // NoVoter
    let _ = ConfigError::NoHeartbeat; // NoHeartbeat
    let _ = ConfigError::ElectionBeforeHeartbeat; // ElectionBeforeHeartbeat
    let _ = ConfigError::EmptyTimeoutRange; // EmptyTimeoutRange
    let _ = ConfigError::EmptyBatch; // EmptyBatch
    let _ = ConfigError::EmptyWindow; // EmptyWindow
    let _ = ConfigError::EmptyChunk; // EmptyChunk
    let _ = ConfigError::LeaseWithoutCheckQuorum; // LeaseWithoutCheckQuorum
    let _ = |ticks: u32, min: u32, max: u32| ConfigError::TimeoutOutOfRange { ticks, min, max }; // TimeoutOutOfRange
    let _ = ConfigError::NoElectionTimer; // NoElectionTimer
    let _ = |it: ConfigError| match it { ConfigError::NotAPeer { .. } | ConfigError::Unordered { .. } | ConfigError::UnknownMember { .. } | ConfigError::NoVoter { .. } | ConfigError::NoHeartbeat { .. } | ConfigError::ElectionBeforeHeartbeat { .. } | ConfigError::EmptyTimeoutRange { .. } | ConfigError::EmptyBatch { .. } | ConfigError::EmptyWindow { .. } | ConfigError::EmptyChunk { .. } | ConfigError::LeaseWithoutCheckQuorum { .. } | ConfigError::TimeoutOutOfRange { .. } | ConfigError::NoElectionTimer { .. } => {} }; // all variants
}

fn raft__CorrectDecision() {
    use raftarium::raft::CorrectDecision; // path
    { fn pin(it: CorrectDecision) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |_0: raft::VoteDecision| CorrectDecision::Vote(_0); // Vote
    let _ = |_0: raft::MatchDecision| CorrectDecision::Match(_0); // Match
    let _ = |_0: raft::CommitDecision| CorrectDecision::Commit(_0); // Commit
    let _ = |_0: raft::ReadDecision| CorrectDecision::Read(_0); // Read
    let _ = |_0: raft::ChangeDecision| CorrectDecision::Change(_0); // Change
    let _ = || CorrectDecision::Otherwise {  }; // Otherwise
    let _ = |it: CorrectDecision| match it { CorrectDecision::Vote { .. } | CorrectDecision::Match { .. } | CorrectDecision::Commit { .. } | CorrectDecision::Read { .. } | CorrectDecision::Change { .. } | CorrectDecision::Otherwise { .. } => {} }; // all variants
}

fn raft__Decision() {
    use raftarium::raft::Decision; // path
    { fn pin(it: Decision) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |candidate: raft::ReplicaId, term: raft::Term, purpose: raft::VotePurpose, decision: raft::VoteDecision| Decision::Vote { candidate, term, purpose, decision }; // Vote
    let _ = |leader: raft::ReplicaId, decision: raft::MatchDecision| Decision::Match { leader, decision }; // Match
    let _ = |decision: raft::CommitDecision| Decision::Commit { decision }; // Commit
    let _ = |decision: raft::ElectionDecision| Decision::Election { decision }; // Election
    let _ = |decision: raft::QuorumDecision| Decision::Quorum { decision }; // Quorum
    let _ = |decision: raft::ReadDecision| Decision::Read { decision }; // Read
    let _ = |decision: raft::ChangeDecision| Decision::Change { decision }; // Change
    let _ = |decision: raft::TransferDecision| Decision::Transfer { decision }; // Transfer
    let _ = |follower: raft::ReplicaId, decision: raft::KeepDecision| Decision::Keep { follower, decision }; // Keep
    let _ = |flaw: flaw::Flaw, rightly: raft::CorrectDecision| Decision::Broken { flaw, rightly }; // Broken
    let _ = |it: Decision| match it { Decision::Vote { .. } | Decision::Match { .. } | Decision::Commit { .. } | Decision::Election { .. } | Decision::Quorum { .. } | Decision::Read { .. } | Decision::Change { .. } | Decision::Transfer { .. } | Decision::Keep { .. } | Decision::Broken { .. } => {} }; // all variants
}

fn raft__DurableError() {
    use raftarium::raft::DurableError; // path
    { fn pin(it: DurableError) -> impl Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync
    let _ = |_0: raft::Term| DurableError::TermOutOfRange(_0); // TermOutOfRange
    let _ = |_0: raft::ReplicaId| DurableError::VoteInTermZero(_0); // VoteInTermZero
    let _ = |_0: raft::ReplicaId| DurableError::VoteForStranger(_0); // VoteForStranger
    let _ = |_0: raft::Position| DurableError::SnapshotOfNothing(_0); // SnapshotOfNothing
    let _ = |last: raft::Position, term: raft::Term| DurableError::SnapshotAhead { last, term }; // SnapshotAhead
    let _ = |_0: u64| DurableError::SnapshotTooLarge(_0); // SnapshotTooLarge
    let _ = DurableError::SnapshotWithoutVoter; // SnapshotWithoutVoter
    let _ = |_0: raft::Position| DurableError::ImpossibleBase(_0); // ImpossibleBase
    let _ = |base: raft::Position| DurableError::NoSnapshot { base }; // NoSnapshot
    let _ = |last: raft::Position, base: raft::Position| DurableError::GapAfterSnapshot { last, base }; // GapAfterSnapshot
    let _ = |last: raft::Position| DurableError::LogWithoutSnapshot { last }; // LogWithoutSnapshot
    let _ = |_0: raft::LogIndex| DurableError::EntryOfTermZero(_0); // EntryOfTermZero
    let _ = |last: raft::Position, term: raft::Term| DurableError::LogAhead { last, term }; // LogAhead
    let _ = |_0: raft::LogIndex| DurableError::LogTooLong(_0); // LogTooLong
    let _ = |_0: raft::LogIndex| DurableError::EntryWithoutVoter(_0); // EntryWithoutVoter
    let _ = |it: DurableError| match it { DurableError::TermOutOfRange { .. } | DurableError::VoteInTermZero { .. } | DurableError::VoteForStranger { .. } | DurableError::SnapshotOfNothing { .. } | DurableError::SnapshotAhead { .. } | DurableError::SnapshotTooLarge { .. } | DurableError::SnapshotWithoutVoter { .. } | DurableError::ImpossibleBase { .. } | DurableError::NoSnapshot { .. } | DurableError::GapAfterSnapshot { .. } | DurableError::LogWithoutSnapshot { .. } | DurableError::EntryOfTermZero { .. } | DurableError::LogAhead { .. } | DurableError::LogTooLong { .. } | DurableError::EntryWithoutVoter { .. } => {} }; // all variants
}

fn raft__ElectionDecision() {
    use raftarium::raft::ElectionDecision; // path
    { fn pin(it: ElectionDecision) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |term: raft::Term| ElectionDecision::Start { term }; // Start
    let _ = |elapsed: u32, timeout: u32| ElectionDecision::Waiting { elapsed, timeout }; // Waiting
    let _ = |ticks_left: u32| ElectionDecision::Promised { ticks_left }; // Promised
    let _ = |term: raft::Term| ElectionDecision::StartPreVote { term }; // StartPreVote
    let _ = ElectionDecision::Leading; // Leading
    let _ = ElectionDecision::NotAVoter; // NotAVoter
    let _ = ElectionDecision::TermExhausted; // TermExhausted
    let _ = ElectionDecision::LogFull; // LogFull
    let _ = |it: ElectionDecision| match it { ElectionDecision::Start { .. } | ElectionDecision::Waiting { .. } | ElectionDecision::Promised { .. } | ElectionDecision::StartPreVote { .. } | ElectionDecision::Leading { .. } | ElectionDecision::NotAVoter { .. } | ElectionDecision::TermExhausted { .. } | ElectionDecision::LogFull { .. } => {} }; // all variants
}

fn raft__Input() {
    use raftarium::raft::Input; // path
    { fn pin(it: Input) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = Input::Tick; // Tick
    let _ = |_0: u32| Input::Missed(_0); // Missed
    let _ = |_0: raft::Message| Input::Receive(_0); // Receive
    let _ = |_0: std::sync::Arc<[u8]>| Input::Propose(_0); // Propose
    let _ = |_0: Vec<std::sync::Arc<[u8]>>| Input::ProposeAll(_0); // ProposeAll
    let _ = |_0: u64| Input::Read(_0); // Read
    let _ = Input::Campaign; // Campaign
    let _ = |_0: u32| Input::SetElectionTimeout(_0); // SetElectionTimeout
    let _ = |_0: raft::Membership| Input::ChangeMembership(_0); // ChangeMembership
    let _ = Input::TakeBackChange; // TakeBackChange
    let _ = |_0: Option<raft::ReplicaId>| Input::TransferLeadership(_0); // TransferLeadership
    let _ = |_0: raft::Compact| Input::Compact(_0); // Compact
    let _ = |_0: raft::Settings| Input::Configure(_0); // Configure
    let _ = |it: Input| match it { Input::Tick { .. } | Input::Missed { .. } | Input::Receive { .. } | Input::Propose { .. } | Input::ProposeAll { .. } | Input::Read { .. } | Input::Campaign { .. } | Input::SetElectionTimeout { .. } | Input::ChangeMembership { .. } | Input::TakeBackChange { .. } | Input::TransferLeadership { .. } | Input::Compact { .. } | Input::Configure { .. } => {} }; // all variants
}

fn raft__KeepDecision() {
    use raftarium::raft::KeepDecision; // path
    { fn pin(it: KeepDecision) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |after: raft::LogIndex| KeepDecision::Kept { after }; // Kept
    let _ = |to: raft::LogIndex| KeepDecision::CaughtUp { to }; // CaughtUp
    let _ = |ticks: u32| KeepDecision::Silent { ticks }; // Silent
    let _ = |bytes: u64, bytes_max: u64| KeepDecision::TooLarge { bytes, bytes_max }; // TooLarge
    let _ = |it: KeepDecision| match it { KeepDecision::Kept { .. } | KeepDecision::CaughtUp { .. } | KeepDecision::Silent { .. } | KeepDecision::TooLarge { .. } => {} }; // all variants
}

fn raft__MatchDecision() {
    use raftarium::raft::MatchDecision; // path
    { fn pin(it: MatchDecision) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = MatchDecision::Matched; // Matched
    let _ = |prev_log: raft::Position, last_index: raft::LogIndex| MatchDecision::Missing { prev_log, last_index }; // Missing
    let _ = |prev_log: raft::Position, term: raft::Term, first_index: raft::LogIndex| MatchDecision::Conflict { prev_log, term, first_index }; // Conflict
    let _ = |it: MatchDecision| match it { MatchDecision::Matched { .. } | MatchDecision::Missing { .. } | MatchDecision::Conflict { .. } => {} }; // all variants
}

fn raft__NoLease() {
    use raftarium::raft::NoLease; // path
    { fn pin(it: NoLease) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = NoLease::HandedOver; // HandedOver
    let _ = NoLease::NotPromised; // NotPromised
    let _ = NoLease::RanOut; // RanOut
    let _ = |it: NoLease| match it { NoLease::HandedOver { .. } | NoLease::NotPromised { .. } | NoLease::RanOut { .. } => {} }; // all variants
}

fn raft__Payload() {
    use raftarium::raft::Payload; // path
    { fn pin(it: Payload) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = Payload::Noop; // Noop
    let _ = |_0: std::sync::Arc<[u8]>| Payload::Command(_0); // Command
    let _ = |_0: std::sync::Arc<raft::Membership>| Payload::Membership(_0); // Membership
    let _ = |it: Payload| match it { Payload::Noop { .. } | Payload::Command { .. } | Payload::Membership { .. } => {} }; // all variants
}

fn raft__ProgressState() {
    use raftarium::raft::ProgressState; // path
    { fn pin(it: ProgressState) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |awaiting: bool| ProgressState::Probe { awaiting }; // Probe
    let _ = |window: std::collections::VecDeque<raft::InFlight>| ProgressState::Replicate { window }; // Replicate
    let _ = |snapshot: raft::Snapshot, offset: u64, awaiting: bool| ProgressState::Snapshot { snapshot, offset, awaiting }; // Snapshot
    let _ = |it: ProgressState| match it { ProgressState::Probe { .. } | ProgressState::Replicate { .. } | ProgressState::Snapshot { .. } => {} }; // all variants
}

fn raft__ProposalDecision() {
    use raftarium::raft::ProposalDecision; // path
    { fn pin(it: ProposalDecision) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |_0: raft::Position| ProposalDecision::Appended(_0); // Appended
    let _ = |leader: Option<raft::ReplicaId>| ProposalDecision::NotLeader { leader }; // NotLeader
    let _ = |to: raft::ReplicaId| ProposalDecision::HandingOver { to }; // HandingOver
    let _ = |bytes: u64, bytes_max: u64| ProposalDecision::TooMuchUncommitted { bytes, bytes_max }; // TooMuchUncommitted
    let _ = ProposalDecision::LogFull; // LogFull
    let _ = |it: ProposalDecision| match it { ProposalDecision::Appended { .. } | ProposalDecision::NotLeader { .. } | ProposalDecision::HandingOver { .. } | ProposalDecision::TooMuchUncommitted { .. } | ProposalDecision::LogFull { .. } => {} }; // all variants
    let _: fn(ProposalDecision) -> bool = ProposalDecision::is_appended; // fn is_appended
}

fn raft__ProposalNews() {
    use raftarium::raft::ProposalNews; // path
    { fn pin(it: ProposalNews) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = |_0: raft::Position| ProposalNews::Undecided(_0); // Undecided
    let _ = |position: raft::Position, by: raft::Position| ProposalNews::Lost { position, by }; // Lost
    let _ = |_0: raft::Position| ProposalNews::Unknown(_0); // Unknown
    let _ = |it: ProposalNews| match it { ProposalNews::Undecided { .. } | ProposalNews::Lost { .. } | ProposalNews::Unknown { .. } => {} }; // all variants
}

fn raft__QuorumDecision() {
    use raftarium::raft::QuorumDecision; // path
    { fn pin(it: QuorumDecision) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = QuorumDecision::Kept; // Kept
    let _ = QuorumDecision::Lost; // Lost
    let _ = |it: QuorumDecision| match it { QuorumDecision::Kept { .. } | QuorumDecision::Lost { .. } => {} }; // all variants
}

fn raft__ReadDecision() {
    use raftarium::raft::ReadDecision; // path
    { fn pin(it: ReadDecision) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |index: raft::LogIndex, ticks_left: u32| ReadDecision::Lease { index, ticks_left }; // Lease
    let _ = |round: u64, index: raft::LogIndex, no_lease: Option<raft::NoLease>| ReadDecision::Round { round, index, no_lease }; // Round
    let _ = |term: raft::Term| ReadDecision::NoOwnCommit { term }; // NoOwnCommit
    let _ = |leader: raft::ReplicaId| ReadDecision::Forwarded { leader }; // Forwarded
    let _ = ReadDecision::NoLeader; // NoLeader
    let _ = |it: ReadDecision| match it { ReadDecision::Lease { .. } | ReadDecision::Round { .. } | ReadDecision::NoOwnCommit { .. } | ReadDecision::Forwarded { .. } | ReadDecision::NoLeader { .. } => {} }; // all variants
}

fn raft__Refusal() {
    use raftarium::raft::Refusal; // path
    { fn pin(it: Refusal) -> impl Clone + Debug + Display + std::error::Error + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |to: raft::ReplicaId| Refusal::WrongAddressee { to }; // WrongAddressee
    let _ = |from: raft::ReplicaId| Refusal::UnknownSender { from }; // UnknownSender
    let _ = |term: raft::Term| Refusal::TermOutOfRange { term }; // TermOutOfRange
    let _ = |index: raft::LogIndex| Refusal::IndexOutOfRange { index }; // IndexOutOfRange
    let _ = |position: raft::Position| Refusal::ImpossiblePosition { position }; // ImpossiblePosition
    let _ = |term: raft::Term, sender: raft::Term| Refusal::TermAhead { term, sender }; // TermAhead
    let _ = |expected: raft::LogIndex, found: raft::LogIndex| Refusal::Gap { expected, found }; // Gap
    let _ = |index: raft::LogIndex, term: raft::Term, before: raft::Term| Refusal::FallingTerm { index, term, before }; // FallingTerm
    let _ = |commit: raft::LogIndex, last_index: raft::LogIndex| Refusal::CommitBeyondPrefix { commit, last_index }; // CommitBeyondPrefix
    let _ = |match_index: raft::LogIndex, last_index: raft::LogIndex| Refusal::MatchBeyondLog { match_index, last_index }; // MatchBeyondLog
    let _ = |conflict_index: raft::LogIndex, prev_log_index: raft::LogIndex| Refusal::HintBeyondProbe { conflict_index, prev_log_index }; // HintBeyondProbe
    let _ = |known: raft::ReplicaId| Refusal::SecondLeader { known }; // SecondLeader
    let _ = |total: u64| Refusal::SnapshotTooLarge { total }; // SnapshotTooLarge
    let _ = |end: u64, total: u64| Refusal::ChunkBeyondSnapshot { end, total }; // ChunkBeyondSnapshot
    let _ = Refusal::NoVoter; // NoVoter
    let _ = |position: raft::Position| Refusal::OtherContent { position }; // OtherContent
    let _ = |index: raft::LogIndex| Refusal::ConflictsWithCommitted { index }; // ConflictsWithCommitted
    let _ = |it: Refusal| match it { Refusal::WrongAddressee { .. } | Refusal::UnknownSender { .. } | Refusal::TermOutOfRange { .. } | Refusal::IndexOutOfRange { .. } | Refusal::ImpossiblePosition { .. } | Refusal::TermAhead { .. } | Refusal::Gap { .. } | Refusal::FallingTerm { .. } | Refusal::CommitBeyondPrefix { .. } | Refusal::MatchBeyondLog { .. } | Refusal::HintBeyondProbe { .. } | Refusal::SecondLeader { .. } | Refusal::SnapshotTooLarge { .. } | Refusal::ChunkBeyondSnapshot { .. } | Refusal::NoVoter { .. } | Refusal::OtherContent { .. } | Refusal::ConflictsWithCommitted { .. } => {} }; // all variants
}

fn raft__Replication() {
    use raftarium::raft::Replication; // path
    { fn pin(it: Replication) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = Replication::Eager; // Eager
    let _ = Replication::QuorumFirst; // QuorumFirst
    let _ = |it: Replication| match it { Replication::Eager { .. } | Replication::QuorumFirst { .. } => {} }; // all variants
}

fn raft__Role() {
    use raftarium::raft::Role; // path
    { fn pin(it: Role) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |_0: raft::Follower| Role::Follower(_0); // Follower
    let _ = |_0: raft::Candidate| Role::PreCandidate(_0); // PreCandidate
    let _ = |_0: raft::Candidate| Role::Candidate(_0); // Candidate
    let _ = |_0: raft::Leader| Role::Leader(_0); // Leader
    let _ = |it: Role| match it { Role::Follower { .. } | Role::PreCandidate { .. } | Role::Candidate { .. } | Role::Leader { .. } => {} }; // all variants
}

fn raft__StartError() {
    use raftarium::raft::StartError; // path
    { fn pin(it: StartError) -> impl Clone + Debug + Display + std::error::Error + From<raft::ConfigError> + From<raft::DurableError> + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + From<raft::ConfigError> + From<raft::DurableError> + PartialEq + Copy + Eq + Send + Sync
    let _ = |_0: raft::ConfigError| StartError::Config(_0); // Config
    let _ = |_0: raft::DurableError| StartError::Durable(_0); // Durable
    let _ = |it: StartError| match it { StartError::Config { .. } | StartError::Durable { .. } => {} }; // all variants
}

fn raft__TransferDecision() {
    use raftarium::raft::TransferDecision; // path
    { fn pin(it: TransferDecision) -> impl Clone + Debug + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |to: raft::ReplicaId| TransferDecision::Started { to }; // Started
    let _ = |to: raft::ReplicaId| TransferDecision::Aborted { to }; // Aborted
    let _ = |leader: Option<raft::ReplicaId>| TransferDecision::NotLeader { leader }; // NotLeader
    let _ = TransferDecision::AlreadyLeading; // AlreadyLeading
    let _ = |to: raft::ReplicaId| TransferDecision::UnderWay { to }; // UnderWay
    let _ = |replica: raft::ReplicaId| TransferDecision::NotAVoter { replica }; // NotAVoter
    let _ = TransferDecision::Nobody; // Nobody
    let _ = |it: TransferDecision| match it { TransferDecision::Started { .. } | TransferDecision::Aborted { .. } | TransferDecision::NotLeader { .. } | TransferDecision::AlreadyLeading { .. } | TransferDecision::UnderWay { .. } | TransferDecision::NotAVoter { .. } | TransferDecision::Nobody { .. } => {} }; // all variants
}

fn raft__VoteDecision() {
    use raftarium::raft::VoteDecision; // path
    { fn pin(it: VoteDecision) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = VoteDecision::Granted; // Granted
    let _ = |current: raft::Term| VoteDecision::OlderTerm { current }; // OlderTerm
    let _ = |candidate: raft::ReplicaId| VoteDecision::AlreadyVoted { candidate }; // AlreadyVoted
    let _ = |ours: raft::Position, theirs: raft::Position| VoteDecision::LogOutOfDate { ours, theirs }; // LogOutOfDate
    let _ = |leader: Option<raft::ReplicaId>, elapsed: u32, keeps_for: u32, unchecked: bool| VoteDecision::LeaderAlive { leader, elapsed, keeps_for, unchecked }; // LeaderAlive
    let _ = |ticks_left: u32| VoteDecision::Promised { ticks_left }; // Promised
    let _ = |it: VoteDecision| match it { VoteDecision::Granted { .. } | VoteDecision::OlderTerm { .. } | VoteDecision::AlreadyVoted { .. } | VoteDecision::LogOutOfDate { .. } | VoteDecision::LeaderAlive { .. } | VoteDecision::Promised { .. } => {} }; // all variants
}

fn raft__VotePurpose() {
    use raftarium::raft::VotePurpose; // path
    { fn pin(it: VotePurpose) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = VotePurpose::Election; // Election
    let _ = VotePurpose::PreVote; // PreVote
    let _ = VotePurpose::Transfer; // Transfer
    let _ = |it: VotePurpose| match it { VotePurpose::Election { .. } | VotePurpose::PreVote { .. } | VotePurpose::Transfer { .. } => {} }; // all variants
}

fn raft__flaw() {
    use raftarium::raft::flaw::Flaw as _; // enum Flaw
    use raftarium::raft::flaw::Flaws as _; // struct Flaws
}

fn raft__kv() {
    use raftarium::raft::kv::Answer as _; // enum Answer
    use raftarium::raft::kv::NotASnapshot as _; // enum NotASnapshot
    use raftarium::raft::kv::Operation as _; // enum Operation
    use raftarium::raft::kv::node as _; // mod node
    use raftarium::raft::kv::ClientId as _; // struct ClientId
    use raftarium::raft::kv::Command as _; // struct Command
    use raftarium::raft::kv::Logged as _; // struct Logged
    use raftarium::raft::kv::Node as _; // struct Node
    use raftarium::raft::kv::NotACommand as _; // struct NotACommand
    use raftarium::raft::kv::OpenSession as _; // struct OpenSession
    use raftarium::raft::kv::Store as _; // struct Store
    use raftarium::raft::kv::StoreBounds as _; // struct StoreBounds
}

fn raft__kv__node() {
    use raftarium::raft::kv::node::BytesError as _; // enum BytesError
    use raftarium::raft::kv::node::NodeError as _; // enum NodeError
    use raftarium::raft::kv::node::Outcome as _; // enum Outcome
    let _: fn(&[u8]) -> Result<raft::Message, kv::node::NodeError> = raft::kv::node::describe; // fn describe
    use raftarium::raft::kv::node::DiskWrite as _; // struct DiskWrite
    use raftarium::raft::kv::node::Node as _; // struct Node
    use raftarium::raft::kv::node::NodeConfig as _; // struct NodeConfig
    use raftarium::raft::kv::node::Outgoing as _; // struct Outgoing
    use raftarium::raft::kv::node::Output as _; // struct Output
    use raftarium::raft::kv::node::Reply as _; // struct Reply
    use raftarium::raft::kv::node::RequestId as _; // struct RequestId
    let _: u16 = raft::kv::node::ID_MAX; // constant ID_MAX
    use raftarium::raft::kv::node::NodeRole as _; // enum NodeRole
    use raftarium::raft::kv::node::FollowerStatus as _; // struct FollowerStatus
    use raftarium::raft::kv::node::SnapshotError as _; // struct SnapshotError
    use raftarium::raft::kv::node::Status as _; // struct Status
}

fn raft__rng() {
    use raftarium::raft::rng::Pcg32 as _; // struct Pcg32
}

fn raft__rules() {
    { fn pin(_0: raft::LogIndex, _1: &raft::Log, _2: raft::Term, _3: raft::LogIndex, _4: impl std::convert::Into<flaw::Flaws>) -> raft::CommitDecision { raft::rules::decide_commit(_0, _1, _2, _3, _4) } } // fn decide_commit
    let _: fn(&raft::rules::Candidacy) -> raft::ElectionDecision = raft::rules::decide_election; // fn decide_election
    { fn pin(_0: &raft::Log, _1: raft::Position, _2: impl std::convert::Into<flaw::Flaws>) -> raft::MatchDecision { raft::rules::decide_match(_0, _1, _2) } } // fn decide_match
    let _: fn(&raft::rules::Voter, raft::ReplicaId, raft::Term, raft::Position, raft::VotePurpose) -> raft::VoteDecision = raft::rules::decide_vote; // fn decide_vote
    { fn pin(_0: &raft::Log, _1: &raft::Entries, _2: impl std::convert::Into<flaw::Flaws>) -> raft::rules::Merge { raft::rules::merge(_0, _1, _2) } } // fn merge
    let _: fn(&raft::Log, Option<raft::Term>, raft::LogIndex, raft::LogIndex) -> raft::LogIndex = raft::rules::next_after_rejection; // fn next_after_rejection
}

fn raft__rules__Candidacy() {
    use raftarium::raft::rules::Candidacy; // path
    { fn pin(it: Candidacy) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = |leading: bool, votes: bool, pre_vote: bool, log_full: bool, elapsed: u32, timeout: u32, promised: u32, term: raft::Term| Candidacy { leading, votes, pre_vote, log_full, elapsed, timeout, promised, term }; // fields
}

fn raft__rules__Merge() {
    use raftarium::raft::rules::Merge; // path
    { fn pin(it: Merge) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = |truncate_after: Option<raft::LogIndex>, known: usize| Merge { truncate_after, known }; // fields
}

fn raft__rules__Voter() {
    use raftarium::raft::rules::Voter; // path
    { fn pin(it: Voter) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = |term: raft::Term, voted_for: Option<raft::ReplicaId>, last_log: raft::Position, flaw: Option<flaw::Flaw>| Voter { term, voted_for, last_log, flaw }; // fields
    let _: fn(Voter, flaw::Flaws) -> Voter = Voter::breaking; // fn breaking
}

fn raft__Candidate() {
    use raftarium::raft::Candidate; // path
    { fn pin(it: Candidate) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |votes: std::collections::BTreeSet<raft::ReplicaId>, denials: std::collections::BTreeSet<raft::ReplicaId>, transfer: bool| Candidate { votes, denials, transfer }; // fields
}

fn raft__CatchUp() {
    use raftarium::raft::CatchUp; // path
    { fn pin(it: CatchUp) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = |it: CatchUp| { let _: &raft::LogIndex = &it.goal; }; // .goal
    let _ = |it: CatchUp| { let _: &u32 = &it.ticks; }; // .ticks
    let _ = |it: CatchUp| { let _: &Option<(u32, u64)> = &it.before; }; // .before
    let _ = |it: CatchUp| { let _: &bool = &it.kept; }; // .kept
}

fn raft__Compact() {
    use raftarium::raft::Compact; // path
    { fn pin(it: Compact) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |through: raft::LogIndex, data: std::sync::Arc<[u8]>, retain: u64| Compact { through, data, retain }; // fields
}

fn raft__Config() {
    use raftarium::raft::Config; // path
    { fn pin(it: Config) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |id: raft::ReplicaId, peers: Vec<raft::ReplicaId>, membership: raft::Membership, settings: raft::Settings| Config { id, peers, membership, settings }; // fields
    { fn pin(_0: raft::ReplicaId, _1: impl std::iter::IntoIterator<Item = raft::ReplicaId>) -> Config { Config::new(_0, _1) } } // fn new
    let _: fn(&Config) -> Result<(), raft::ConfigError> = Config::validate; // fn validate
    let _: fn(&Config, raft::ReplicaId) -> bool = Config::knows; // fn knows
}

fn raft__Durable() {
    use raftarium::raft::Durable; // path
    { fn pin(it: Durable) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |term: raft::Term, voted_for: Option<raft::ReplicaId>, promised_ticks: u32, snapshot: Option<raft::Snapshot>, log: raft::Log| Durable { term, voted_for, promised_ticks, snapshot, log }; // fields
    let _: fn(&mut Durable, &raft::Write, &raft::Entries) = Durable::apply; // fn apply
    let _: fn(&Durable) -> Result<(), raft::DurableError> = Durable::validate; // fn validate
}

fn raft__Effects() {
    use raftarium::raft::Effects; // path
    { fn pin(it: Effects) -> impl Clone + Debug + Default + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + Eq + Send + Sync
    let _ = |write: raft::Write, messages: Vec<raft::Message>, restore: Option<raft::Snapshot>, committed: std::ops::Range<raft::LogIndex>, reads: Vec<raft::ReadReady>, reads_lost: Vec<u64>, proposal: Option<raft::ProposalDecision>, proposal_news: Vec<raft::ProposalNews>, read: Option<raft::ReadDecision>, change: Option<raft::ChangeDecision>, changes_ended: Vec<raft::ChangeEnd>, transfer: Option<raft::TransferDecision>, compact: Option<raft::CompactDecision>, refused: Option<raft::Refusal>, settings_refused: Option<raft::ConfigError>, decisions: Vec<raft::Decision>| Effects { write, messages, restore, committed, reads, reads_lost, proposal, proposal_news, read, change, changes_ended, transfer, compact, refused, settings_refused, decisions }; // fields
    let _: fn(&mut Effects) = Effects::clear; // fn clear
}

fn raft__Entries() {
    use raftarium::raft::Entries; // path
    { fn pin(it: Entries) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + From<Vec<raft::Entry>> + std::iter::FromIterator<raft::Entry> + std::ops::Index<usize, Output = raft::Entry> + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + From<Vec<raft::Entry>> + std::iter::FromIterator<raft::Entry> + std::ops::Index<usize> + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    { fn pin<'a>(it: &'a Entries) -> impl std::iter::IntoIterator<Item = &'a raft::Entry, IntoIter = raft::EntriesIter<'a>> { it } } // std::iter::IntoIterator for &'a Entries
    { fn pin<const N: usize>(it: Entries) -> impl From<[raft::Entry; N]> { it } } // From<[raft::Entry; N]>
    let _: fn(&Entries) -> usize = Entries::len; // fn len
    let _: fn(&Entries) -> bool = Entries::is_empty; // fn is_empty
    let _: fn(&Entries, usize) -> Option<&raft::Entry> = Entries::get; // fn get
    let _: fn(&Entries) -> Option<&raft::Entry> = Entries::first; // fn first
    let _: fn(&Entries) -> Option<&raft::Entry> = Entries::last; // fn last
    let _: fn(&Entries) -> raft::EntriesIter<'_> = Entries::iter; // fn iter
    let _: fn(&Entries) -> Vec<raft::Entry> = Entries::to_vec; // fn to_vec
    let _: fn(&Entries, &std::ops::Range<raft::LogIndex>) -> Entries = Entries::within; // fn within
    let _: fn(&Entries) -> u64 = Entries::weight; // fn weight
    let _: fn(&Entries) -> usize = Entries::size; // fn size
}

fn raft__EntriesIter() {
    use raftarium::raft::EntriesIter; // path
    { fn pin(it: EntriesIter<'_>) -> impl std::iter::DoubleEndedIterator + std::iter::ExactSizeIterator { it } } // std::iter::DoubleEndedIterator + std::iter::ExactSizeIterator
    { fn pin<'a>(it: EntriesIter<'a>) -> impl Clone + Debug + Iterator<Item = &'a raft::Entry> + Send + Sync { it } } // Clone + Debug + Iterator + Send + Sync
}

fn raft__Entry() {
    use raftarium::raft::Entry; // path
    { fn pin(it: Entry) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |index: raft::LogIndex, term: raft::Term, payload: raft::Payload| Entry { index, term, payload }; // fields
    let _: fn(raft::Position, raft::Payload) -> Entry = Entry::new; // fn new
    let _: fn(&Entry) -> raft::Position = Entry::position; // fn position
    let _: fn(&Entry) -> Option<&std::sync::Arc<raft::Membership>> = Entry::membership; // fn membership
    let _: fn(&Entry) -> u64 = Entry::weight; // fn weight
    let _: fn(&Entry) -> usize = Entry::size; // fn size
}

fn raft__Follower() {
    use raftarium::raft::Follower; // path
    { fn pin(it: Follower) -> impl Clone + Debug + Default + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + Eq + Send + Sync
    let _ = |leader: Option<raft::ReplicaId>| Follower { leader }; // fields
}

fn raft__Followers() {
    use raftarium::raft::Followers; // path
    { fn pin(it: Followers) -> impl Clone + Debug + Default + std::ops::Index<raft::ReplicaId, Output = raft::Progress> + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Default + std::ops::Index<raft::ReplicaId> + PartialEq + Eq + Send + Sync
    let _: fn(&Followers) -> usize = Followers::len; // fn len
    let _: fn(&Followers) -> bool = Followers::is_empty; // fn is_empty
    let _: fn(&Followers, raft::ReplicaId) -> Option<&raft::Progress> = Followers::get; // fn get
    { fn pin(_0: &Followers) -> impl std::iter::ExactSizeIterator { Followers::iter(_0) } } // fn iter
}

fn raft__InFlight() {
    use raftarium::raft::InFlight; // path
    { fn pin(it: InFlight) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = |last: raft::LogIndex, bytes: usize| InFlight { last, bytes }; // fields
}

fn raft__Leader() {
    use raftarium::raft::Leader; // path
    { fn pin(it: Leader) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |it: Leader| { let _: &raft::Followers = &it.followers; }; // .followers
    let _ = |it: Leader| { let _: &Option<raft::Membership> = &it.change; }; // .change
    let _ = |it: Leader| { let _: &Option<raft::Transfer> = &it.transfer; }; // .transfer
    let _ = |it: Leader| { let _: &bool = &it.handed_over; }; // .handed_over
    let _ = |it: Leader| { let _: &std::collections::VecDeque<raft::WaitingRead> = &it.reads; }; // .reads
    let _ = |it: Leader| { let _: &u64 = &it.round; }; // .round
    let _ = |it: Leader| { let _: &usize = &it.uncommitted_bytes; }; // .uncommitted_bytes
}

fn raft__Lease() {
    use raftarium::raft::Lease; // path
    { fn pin(it: Lease) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = |drift_ppm: u32| Lease { drift_ppm }; // fields
}

fn raft__Log() {
    use raftarium::raft::Log; // path
    { fn pin(it: Log) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _: fn(raft::Position) -> Log = Log::starting_after; // fn starting_after
    let _: fn(&Log) -> raft::Position = Log::base; // fn base
    let _: fn(&Log) -> raft::Position = Log::last; // fn last
    let _: fn(&Log) -> raft::LogIndex = Log::last_index; // fn last_index
    let _: fn(&Log) -> raft::LogIndex = Log::first_index; // fn first_index
    let _: fn(&Log, raft::LogIndex) -> Option<raft::Term> = Log::term_at; // fn term_at
    let _: fn(&Log, raft::LogIndex) -> Option<&raft::Entry> = Log::get; // fn get
    let _: fn(&Log, &std::ops::Range<raft::LogIndex>) -> raft::Entries = Log::entries; // fn entries
    { fn pin(_0: &Log, _1: &std::ops::Range<raft::LogIndex>) -> impl std::iter::ExactSizeIterator { Log::range(_0, _1) } } // fn range
    { fn pin(_0: &Log, _1: raft::LogIndex) -> impl std::iter::ExactSizeIterator { Log::entries_from(_0, _1) } } // fn entries_from
    let _: fn(&Log, raft::LogIndex, usize, usize) -> raft::Entries = Log::batch_from; // fn batch_from
    let _: fn(&Log, raft::LogIndex) -> Option<raft::LogIndex> = Log::first_index_of_term_at; // fn first_index_of_term_at
    let _: fn(&Log, raft::Term) -> Option<raft::LogIndex> = Log::last_index_of_term; // fn last_index_of_term
    let _: fn(&Log, raft::Position) -> Option<raft::Position> = Log::last_at_most; // fn last_at_most
    let _: fn(&Log, raft::LogIndex) -> u64 = Log::bytes_after; // fn bytes_after
    let _: fn(&Log) -> u64 = Log::bytes; // fn bytes
    let _: fn(&Log) -> usize = Log::len; // fn len
    let _: fn(&Log) -> bool = Log::is_empty; // fn is_empty
    let _: fn(&Log) -> bool = Log::is_full; // fn is_full
    let _: fn(&mut Log, raft::Entry) = Log::push; // fn push
    let _: fn(&mut Log, &raft::Entries) = Log::extend; // fn extend
    let _: fn(&mut Log, raft::LogIndex) = Log::truncate_after; // fn truncate_after
    let _: fn(&mut Log, raft::LogIndex) = Log::compact_through; // fn compact_through
}

fn raft__LogIndex() {
    use raftarium::raft::LogIndex; // path
    { fn pin(it: LogIndex) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + Display + Hash + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + Display + Hash + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |_0: u64| LogIndex(_0); // fields
    let _: fn(LogIndex) -> LogIndex = LogIndex::next; // fn next
    let _: fn(LogIndex) -> LogIndex = LogIndex::previous; // fn previous
}

fn raft__Membership() {
    use raftarium::raft::Membership; // path
    { fn pin(it: Membership) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Eq + Send + Sync
    let _ = |voters: std::collections::BTreeSet<raft::ReplicaId>, outgoing: std::collections::BTreeSet<raft::ReplicaId>, learners: std::collections::BTreeSet<raft::ReplicaId>| Membership { voters, outgoing, learners }; // fields
    { fn pin(_0: impl std::iter::IntoIterator<Item = raft::ReplicaId>) -> Membership { Membership::of_voters(_0) } } // fn of_voters
    let _: fn(&Membership) -> bool = Membership::is_joint; // fn is_joint
    let _: fn(&Membership, raft::ReplicaId) -> bool = Membership::votes; // fn votes
    let _: fn(&Membership, raft::ReplicaId) -> bool = Membership::contains; // fn contains
    { fn pin(_0: &Membership) -> impl Iterator<Item = raft::ReplicaId> { Membership::all_voters(_0) } } // fn all_voters
    let _: fn(&Membership) -> std::collections::BTreeSet<raft::ReplicaId> = Membership::members; // fn members
    { fn pin(_0: &Membership, _1: impl std::ops::FnMut(raft::ReplicaId) -> bool) -> bool { Membership::is_quorum(_0, _1) } } // fn is_quorum
    { fn pin<T>(_0: &Membership, _1: impl std::ops::FnMut(raft::ReplicaId) -> T) -> T where T: Copy + Ord + Default { Membership::agreed(_0, _1) } } // fn agreed
    let _: fn(&Membership) -> Membership = Membership::left; // fn left
    let _: fn(&Membership, &Membership) -> Membership = Membership::towards; // fn towards
    { fn pin(_0: &Membership) -> impl Iterator<Item = &std::collections::BTreeSet<raft::ReplicaId>> { Membership::halves(_0) } } // fn halves
}

fn raft__Message() {
    use raftarium::raft::Message; // path
    { fn pin(it: Message) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |from: raft::ReplicaId, to: raft::ReplicaId, term: raft::Term, body: raft::Body| Message { from, to, term, body }; // fields
    let _: fn(raft::ReplicaId, raft::ReplicaId, raft::Term, raft::Body) -> Message = Message::new; // fn new
}

fn raft__Position() {
    use raftarium::raft::Position; // path
    { fn pin(it: Position) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + Display + Hash + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + Display + Hash + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |term: raft::Term, index: raft::LogIndex| Position { term, index }; // fields
}

fn raft__Progress() {
    use raftarium::raft::Progress; // path
    { fn pin(it: Progress) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |it: Progress| { let _: &raft::LogIndex = &it.match_index; }; // .match_index
    let _ = |it: Progress| { let _: &raft::LogIndex = &it.next_index; }; // .next_index
    let _ = |it: Progress| { let _: &raft::ProgressState = &it.state; }; // .state
    let _ = |it: Progress| { let _: &u64 = &it.round; }; // .round
    let _ = |it: Progress| { let _: &bool = &it.active; }; // .active
    let _ = |it: Progress| { let _: &bool = &it.silent; }; // .silent
    let _ = |it: Progress| { let _: &u32 = &it.unheard_ticks; }; // .unheard_ticks
    let _ = |it: Progress| { let _: &Option<raft::CatchUp> = &it.catch_up; }; // .catch_up
    let _: fn(&Progress) -> usize = Progress::bytes_in_flight; // fn bytes_in_flight
    let _: fn(&Progress) -> raft::LogIndex = Progress::needs_after; // fn needs_after
}

fn raft__ReadReady() {
    use raftarium::raft::ReadReady; // path
    { fn pin(it: ReadReady) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = |read: u64, index: raft::LogIndex| ReadReady { read, index }; // fields
}

fn raft__Replica() {
    use raftarium::raft::Replica; // path
    { fn pin(it: Replica) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _: fn(raft::Config, raft::Durable, rng::Pcg32) -> Result<Replica, raft::StartError> = Replica::new; // fn new
    let _: fn(&mut Replica, raft::Input) -> raft::Effects = Replica::step; // fn step
    let _: fn(&mut Replica, raft::Input, &mut raft::Effects) = Replica::step_into; // fn step_into
    let _: fn(&mut Replica, rng::Pcg32) = Replica::reseed; // fn reseed
    let _: fn(&mut Replica, flaw::Flaws) = Replica::set_flaws; // fn set_flaws
    let _: fn(&Replica) -> flaw::Flaws = Replica::flaws; // fn flaws
    let _: fn(&Replica) -> raft::ReplicaId = Replica::id; // fn id
    let _: fn(&Replica) -> &raft::Config = Replica::config; // fn config
    let _: fn(&Replica) -> raft::Term = Replica::term; // fn term
    let _: fn(&Replica) -> Option<raft::ReplicaId> = Replica::voted_for; // fn voted_for
    let _: fn(&Replica) -> &raft::Role = Replica::role; // fn role
    let _: fn(&Replica) -> Option<raft::ReplicaId> = Replica::leader; // fn leader
    let _: fn(&Replica) -> &raft::Log = Replica::log; // fn log
    let _: fn(&Replica) -> &raft::Durable = Replica::durable; // fn durable
    let _: fn(&Replica) -> raft::LogIndex = Replica::commit_index; // fn commit_index
    let _: fn(&Replica) -> &std::sync::Arc<raft::Membership> = Replica::membership; // fn membership
    let _: fn(&Replica) -> raft::LogIndex = Replica::membership_index; // fn membership_index
    { fn pin(_0: &Replica) -> impl std::iter::DoubleEndedIterator { Replica::memberships(_0) } } // fn memberships
    let _: fn(&Replica) -> (raft::LogIndex, &std::sync::Arc<raft::Membership>) = Replica::committed_membership; // fn committed_membership
    let _: fn(&Replica) -> Option<(u64, u64)> = Replica::snapshot_received; // fn snapshot_received
    let _: fn(&Replica) -> (u32, u32) = Replica::timer; // fn timer
    let _: fn(&Replica) -> raft::ElectionDecision = Replica::election_decision; // fn election_decision
    let _: fn(&Replica) -> Option<raft::CommitDecision> = Replica::commit_decision; // fn commit_decision
    let _: fn(&Replica, usize) -> raft::ProposalDecision = Replica::proposal_decision; // fn proposal_decision
    let _: fn(&Replica, &raft::Membership) -> raft::ChangeDecision = Replica::change_decision; // fn change_decision
    let _: fn(&Replica) -> raft::ChangeDecision = Replica::take_back_decision; // fn take_back_decision
    let _: fn(&Replica) -> Option<raft::ChangeStage> = Replica::change_stage; // fn change_stage
    let _: fn(&Replica, Option<raft::ReplicaId>) -> raft::TransferDecision = Replica::transfer_decision; // fn transfer_decision
    let _: fn(&Replica, raft::LogIndex, u64) -> raft::CompactDecision = Replica::compact_decision; // fn compact_decision
    let _: fn(&Replica) -> Option<u32> = Replica::lease_ticks_left; // fn lease_ticks_left
    { fn pin(_0: &Replica) -> impl Iterator<Item = (raft::ReplicaId, u64)> { Replica::promises(_0) } } // fn promises
    let _: fn(&Replica) -> Option<&raft::Leader> = Replica::leadership; // fn leadership
}

fn raft__ReplicaId() {
    use raftarium::raft::ReplicaId; // path
    { fn pin(it: ReplicaId) -> impl Clone + Debug + serde::de::DeserializeOwned + Display + Hash + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + Display + Hash + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |_0: u16| ReplicaId(_0); // fields
}

fn raft__Settings() {
    use raftarium::raft::Settings; // path
    { fn pin(it: Settings) -> impl Clone + Debug + Default + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + Eq + Send + Sync
    let _ = |heartbeat_ticks: u32, retry_ticks: u32, election_timeout_ticks_min: u32, election_timeout_ticks_max: u32, entries_max: usize, bytes_max: usize, window_messages: usize, window_bytes: usize, replication: raft::Replication, pre_vote: bool, check_quorum: bool, lease: Option<raft::Lease>, chunk_bytes: usize, catch_up_bytes: u64, uncommitted_bytes_max: usize, flaw: Option<flaw::Flaw>| Settings { heartbeat_ticks, retry_ticks, election_timeout_ticks_min, election_timeout_ticks_max, entries_max, bytes_max, window_messages, window_bytes, replication, pre_vote, check_quorum, lease, chunk_bytes, catch_up_bytes, uncommitted_bytes_max, flaw }; // fields
    let _: fn(&Settings) -> Result<(), raft::ConfigError> = Settings::validate; // fn validate
}

fn raft__Snapshot() {
    use raftarium::raft::Snapshot; // path
    { fn pin(it: Snapshot) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |last: raft::Position, membership: std::sync::Arc<raft::Membership>, data: std::sync::Arc<[u8]>| Snapshot { last, membership, data }; // fields
    { fn pin(_0: raft::Position, _1: raft::Membership, _2: impl std::convert::Into<std::sync::Arc<[u8]>>) -> Snapshot { Snapshot::new(_0, _1, _2) } } // fn new
}

fn raft__Term() {
    use raftarium::raft::Term; // path
    { fn pin(it: Term) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + Display + Hash + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + Display + Hash + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |_0: u64| Term(_0); // fields
    let _: fn(Term) -> Option<Term> = Term::next; // fn next
}

fn raft__Transfer() {
    use raftarium::raft::Transfer; // path
    { fn pin(it: Transfer) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = |to: raft::ReplicaId, elapsed: u32, told: bool| Transfer { to, elapsed, told }; // fields
}

fn raft__VoteWrite() {
    use raftarium::raft::VoteWrite; // path
    { fn pin(it: VoteWrite) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |term: raft::Term, voted_for: Option<raft::ReplicaId>| VoteWrite { term, voted_for }; // fields
}

fn raft__WaitingRead() {
    use raftarium::raft::WaitingRead; // path
    { fn pin(it: WaitingRead) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = |read: u64, from: Option<raft::ReplicaId>, index: Option<raft::LogIndex>, round: u64| WaitingRead { read, from, index, round }; // fields
}

fn raft__Write() {
    use raftarium::raft::Write; // path
    { fn pin(it: Write) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |vote: Option<raft::VoteWrite>, promised_ticks: Option<u32>, snapshot: Option<raft::Snapshot>, compact_through: Option<raft::LogIndex>, truncate_after: Option<raft::LogIndex>, append: std::ops::Range<raft::LogIndex>| Write { vote, promised_ticks, snapshot, compact_through, truncate_after, append }; // fields
    { fn pin(_0: &Write) -> impl Iterator<Item = Write> { Write::records(_0) } } // fn records
    let _: fn(&mut Write) = Write::clear; // fn clear
    let _: fn(&Write) -> bool = Write::is_empty; // fn is_empty
}

fn rng__Pcg32() {
    use raftarium::rng::Pcg32; // path
    { fn pin(it: Pcg32) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _: fn(u64, u64) -> Pcg32 = Pcg32::new; // fn new
    let _: fn(u64, &str, u64) -> Pcg32 = Pcg32::fork; // fn fork
    let _: fn(&mut Pcg32) -> u32 = Pcg32::next_u32; // fn next_u32
    let _: fn(&mut Pcg32, u32) -> u32 = Pcg32::below; // fn below
    let _: fn(&mut Pcg32, u64, u64) -> u64 = Pcg32::between; // fn between
}

fn sim() {
    use raftarium::sim::action as _; // mod action
    use raftarium::sim::causality as _; // mod causality
    let _: u32 = sim::BEHAVIOUR; // constant BEHAVIOUR
    let _: usize = sim::BRANCHES_MAX; // constant BRANCHES_MAX
    let _: u32 = sim::FORMAT; // constant FORMAT
    let _: usize = sim::NAME_CHARS_MAX; // constant NAME_CHARS_MAX
    use raftarium::sim::goal as _; // mod goal
    use raftarium::sim::lease as _; // mod lease
    use raftarium::sim::notice as _; // mod notice
    use raftarium::sim::property as _; // mod property
    use raftarium::sim::ratio as _; // mod ratio
    use raftarium::sim::scenario as _; // mod scenario
    { fn pin(it: sim::Shown) -> sim::ShownMoment { it } } // type Shown
    { fn pin(it: sim::Told) -> sim::ComparedAnswer { it } } // type Told
    { fn pin(it: sim::ToldApart) -> sim::ComparedRequest { it } } // type ToldApart
    use raftarium::sim::view as _; // mod view
    use raftarium::sim::violation as _; // mod violation
    use raftarium::sim::why as _; // mod why
}

fn sim__action__Action() {
    use raftarium::sim::action::Action; // path
    { fn pin(it: Action) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |replica: raft::ReplicaId| Action::Tick { replica }; // Tick
    let _ = |message: sim::action::MessageId| Action::Deliver { message }; // Deliver
    let _ = |message: sim::action::MessageId| Action::Drop { message }; // Drop
    let _ = |replica: raft::ReplicaId| Action::Persist { replica }; // Persist
    let _ = |client: kv::ClientId| Action::Wake { client }; // Wake
    let _ = || Action::Offer {  }; // Offer
    let _ = |replica: sim::action::Target, write: sim::action::UnfinishedWrite| Action::Crash { replica, write }; // Crash
    let _ = |replica: sim::action::Target| Action::Restart { replica }; // Restart
    let _ = |replica: sim::action::Target| Action::Pause { replica }; // Pause
    let _ = |replica: sim::action::Target| Action::Resume { replica }; // Resume
    let _ = |replica: sim::action::Target| Action::Corrupt { replica }; // Corrupt
    let _ = |replica: sim::action::Target| Action::Format { replica }; // Format
    let _ = |replica: sim::action::Target| Action::ForgetVote { replica }; // ForgetVote
    let _ = |replica: sim::action::Target, count: u32| Action::LoseEntries { replica, count }; // LoseEntries
    let _ = |replica: sim::action::Target| Action::TimeOut { replica }; // TimeOut
    let _ = |replica: sim::action::Target, ticks: u32| Action::JumpClock { replica, ticks }; // JumpClock
    let _ = |replica: sim::action::Target, for_us: u64| Action::StallClock { replica, for_us }; // StallClock
    let _ = |replica: raft::ReplicaId, rate_ppm: u32| Action::SetClock { replica, rate_ppm }; // SetClock
    let _ = |voters: Vec<raft::ReplicaId>, learners: Vec<raft::ReplicaId>| Action::ChangeMembership { voters, learners }; // ChangeMembership
    let _ = |to: Option<sim::action::Target>| Action::TransferLeadership { to }; // TransferLeadership
    let _ = |replica: sim::action::Target| Action::TakeSnapshot { replica }; // TakeSnapshot
    let _ = |message: sim::action::MessageId| Action::Duplicate { message }; // Duplicate
    let _ = |message: sim::action::MessageId| Action::Hold { message }; // Hold
    let _ = |message: sim::action::MessageId| Action::Release { message }; // Release
    let _ = |from: sim::action::Target, to: sim::action::Target, for_us: u64| Action::HoldNext { from, to, for_us }; // HoldNext
    let _ = |from: sim::action::Target, to: sim::action::Target, both: bool| Action::Cut { from, to, both }; // Cut
    let _ = |from: sim::action::Target, to: sim::action::Target, both: bool| Action::Heal { from, to, both }; // Heal
    let _ = |from: sim::action::Target, to: sim::action::Target, both: bool| Action::Clog { from, to, both }; // Clog
    let _ = |from: sim::action::Target, to: sim::action::Target, both: bool| Action::Unclog { from, to, both }; // Unclog
    let _ = |replica: sim::action::Target| Action::Isolate { replica }; // Isolate
    let _ = |replica: sim::action::Target| Action::Rejoin { replica }; // Rejoin
    let _ = |groups: Vec<Vec<sim::action::Target>>| Action::Partition { groups }; // Partition
    let _ = || Action::HealAll {  }; // HealAll
    let _ = |client: Option<kv::ClientId>, operation: kv::Operation, reads: Option<sim::scenario::ReadMode>| Action::Request { client, operation, reads }; // Request
    let _ = |client: kv::ClientId| Action::Leave { client }; // Leave
    let _ = |client: kv::ClientId| Action::Return { client }; // Return
    let _ = |client: kv::ClientId, replica: sim::action::Target| Action::Mislead { client, replica }; // Mislead
    let _ = |quality: sim::scenario::LinkQuality| Action::SetNetwork { quality }; // SetNetwork
    let _ = |from: raft::ReplicaId, to: raft::ReplicaId, quality: Option<sim::scenario::LinkQuality>| Action::SetLink { from, to, quality }; // SetLink
    let _ = |quality: sim::scenario::LinkQuality| Action::SetClientNetwork { quality }; // SetClientNetwork
    let _ = |replica: Option<raft::ReplicaId>, disk: sim::scenario::DiskSettings| Action::SetDisk { replica, disk }; // SetDisk
    let _ = |replica: Option<raft::ReplicaId>, protocol: sim::scenario::Protocol| Action::SetProtocol { replica, protocol }; // SetProtocol
    let _ = |replica: Option<raft::ReplicaId>, timing: sim::scenario::Timers| Action::SetTiming { replica, timing }; // SetTiming
    let _ = |snapshots: sim::scenario::SnapshotSettings| Action::SetSnapshots { snapshots }; // SetSnapshots
    let _ = |workload: sim::scenario::Workload| Action::SetWorkload { workload }; // SetWorkload
    let _ = |seed: u64| Action::Reseed { seed }; // Reseed
    let _ = |flaw: flaw::Flaw| Action::BreakRule { flaw }; // BreakRule
    let _ = |flaw: flaw::Flaw| Action::MendRule { flaw }; // MendRule
    let _ = |it: Action| match it { Action::Tick { .. } | Action::Deliver { .. } | Action::Drop { .. } | Action::Persist { .. } | Action::Wake { .. } | Action::Offer { .. } | Action::Crash { .. } | Action::Restart { .. } | Action::Pause { .. } | Action::Resume { .. } | Action::Corrupt { .. } | Action::Format { .. } | Action::ForgetVote { .. } | Action::LoseEntries { .. } | Action::TimeOut { .. } | Action::JumpClock { .. } | Action::StallClock { .. } | Action::SetClock { .. } | Action::ChangeMembership { .. } | Action::TransferLeadership { .. } | Action::TakeSnapshot { .. } | Action::Duplicate { .. } | Action::Hold { .. } | Action::Release { .. } | Action::HoldNext { .. } | Action::Cut { .. } | Action::Heal { .. } | Action::Clog { .. } | Action::Unclog { .. } | Action::Isolate { .. } | Action::Rejoin { .. } | Action::Partition { .. } | Action::HealAll { .. } | Action::Request { .. } | Action::Leave { .. } | Action::Return { .. } | Action::Mislead { .. } | Action::SetNetwork { .. } | Action::SetLink { .. } | Action::SetClientNetwork { .. } | Action::SetDisk { .. } | Action::SetProtocol { .. } | Action::SetTiming { .. } | Action::SetSnapshots { .. } | Action::SetWorkload { .. } | Action::Reseed { .. } | Action::BreakRule { .. } | Action::MendRule { .. } => {} }; // all variants
    { fn pin(_0: impl std::convert::Into<sim::action::Target>) -> Action { Action::crash(_0) } } // fn crash
    let _: usize = Action::JSON_BYTES_MAX; // constant JSON_BYTES_MAX
    let _: fn(&str) -> Result<Action, sim::scenario::ScenarioError> = Action::from_json; // fn from_json
}

fn sim__action__Target() {
    use raftarium::sim::action::Target; // path
    { fn pin(it: Target) -> impl Clone + Debug + serde::de::DeserializeOwned + Display + From<raft::ReplicaId> + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + Display + From<raft::ReplicaId> + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |_0: raft::ReplicaId| Target::Replica(_0); // Replica
    let _ = Target::Leader; // Leader
    let _ = Target::Follower; // Follower
    let _ = Target::Candidate; // Candidate
    let _ = Target::Crashed; // Crashed
    let _ = Target::Paused; // Paused
    let _ = Target::Any; // Any
    let _ = |it: Target| match it { Target::Replica { .. } | Target::Leader { .. } | Target::Follower { .. } | Target::Candidate { .. } | Target::Crashed { .. } | Target::Paused { .. } | Target::Any { .. } => {} }; // all variants
}

fn sim__action__UnfinishedWrite() {
    use raftarium::sim::action::UnfinishedWrite; // path
    { fn pin(it: UnfinishedWrite) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = UnfinishedWrite::Lost; // Lost
    let _ = UnfinishedWrite::Torn; // Torn
    let _ = UnfinishedWrite::Kept; // Kept
    let _ = |it: UnfinishedWrite| match it { UnfinishedWrite::Lost { .. } | UnfinishedWrite::Torn { .. } | UnfinishedWrite::Kept { .. } => {} }; // all variants
}

fn sim__action__MessageId() {
    use raftarium::sim::action::MessageId; // path
    { fn pin(it: MessageId) -> impl Clone + Debug + serde::de::DeserializeOwned + Hash + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + Hash + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |_0: u64| MessageId(_0); // fields
}

fn sim__causality() {
    let _: usize = sim::causality::HAPPENINGS_MAX; // constant HAPPENINGS_MAX
    { fn pin<'a>(it: sim::causality::Causes<'a>) -> std::iter::Map<std::slice::Iter<'a, u32>, fn(&u32) -> sim::causality::HappeningId> { it } } // type Causes
    { fn pin(it: sim::causality::Letter) -> sim::causality::MessageSummary { it } } // type Letter
}

fn sim__causality__Outcome() {
    use raftarium::sim::causality::Outcome; // path
    { fn pin(it: Outcome) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = Outcome::Taken; // Taken
    let _ = |_0: raft::Refusal| Outcome::Refused(_0); // Refused
    let _ = |current: raft::Term| Outcome::OlderTerm { current }; // OlderTerm
    let _ = |role: sim::view::RoleKind| Outcome::NotAsked { role }; // NotAsked
    let _ = Outcome::NothingNew; // NothingNew
    let _ = |it: Outcome| match it { Outcome::Taken { .. } | Outcome::Refused { .. } | Outcome::OlderTerm { .. } | Outcome::NotAsked { .. } | Outcome::NothingNew { .. } => {} }; // all variants
}

fn sim__causality__Place() {
    use raftarium::sim::causality::Place; // path
    { fn pin(it: Place) -> impl Clone + Debug + From<sim::view::Endpoint> + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + From<sim::view::Endpoint> + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |_0: raft::ReplicaId| Place::Replica(_0); // Replica
    let _ = |_0: kv::ClientId| Place::Client(_0); // Client
    let _ = Place::Network; // Network
    let _ = Place::Outside; // Outside
    let _ = |it: Place| match it { Place::Replica { .. } | Place::Client { .. } | Place::Network { .. } | Place::Outside { .. } => {} }; // all variants
}

fn sim__causality__Relation() {
    use raftarium::sim::causality::Relation; // path
    { fn pin(it: Relation) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = Relation::Concurrent; // Concurrent
    let _ = Relation::Past; // Past
    let _ = Relation::Future; // Future
    let _ = Relation::Same; // Same
    let _ = |it: Relation| match it { Relation::Concurrent { .. } | Relation::Past { .. } | Relation::Future { .. } | Relation::Same { .. } => {} }; // all variants
}

fn sim__causality__Trail() {
    use raftarium::sim::causality::Trail; // path
    { fn pin(it: Trail) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |_0: sim::action::MessageId| Trail::Message(_0); // Message
    let _ = |_0: raft::ReplicaId| Trail::Role(_0); // Role
    let _ = |_0: raft::ReplicaId| Trail::Timer(_0); // Timer
    let _ = |replica: raft::ReplicaId, index: raft::LogIndex| Trail::Committed { replica, index }; // Committed
    let _ = |replica: raft::ReplicaId, index: raft::LogIndex| Trail::Appended { replica, index }; // Appended
    let _ = |_0: raft::ReplicaId| Trail::Vote(_0); // Vote
    let _ = |_0: raft::ReplicaId| Trail::Read(_0); // Read
    let _ = |_0: kv::ClientId| Trail::Request(_0); // Request
    let _ = |_0: u64| Trail::Event(_0); // Event
    let _ = |it: Trail| match it { Trail::Message { .. } | Trail::Role { .. } | Trail::Timer { .. } | Trail::Committed { .. } | Trail::Appended { .. } | Trail::Vote { .. } | Trail::Read { .. } | Trail::Request { .. } | Trail::Event { .. } => {} }; // all variants
}

fn sim__causality__What() {
    use raftarium::sim::causality::What; // path
    { fn pin(it: What) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |_0: sim::causality::MessageSummary| What::Sent(_0); // Sent
    let _ = |letter: sim::causality::MessageSummary, outcome: sim::causality::Outcome| What::Received { letter, outcome }; // Received
    let _ = |letter: sim::causality::MessageSummary, cause: sim::notice::LossCause, way_ppm: u32| What::Lost { letter, cause, way_ppm }; // Lost
    let _ = || What::Started {  }; // Started
    let _ = || What::Crashed {  }; // Crashed
    let _ = || What::Paused {  }; // Paused
    let _ = || What::Resumed {  }; // Resumed
    let _ = |role: sim::view::RoleKind| What::TimedOut { role }; // TimedOut
    let _ = |_0: raft::Decision| What::Decided(_0); // Decided
    let _ = |role: sim::view::RoleKind, term: raft::Term, before: raft::Term| What::Became { role, term, before }; // Became
    let _ = |first: raft::LogIndex, last: raft::LogIndex, term: raft::Term| What::Appended { first, last, term }; // Appended
    let _ = |last_index: raft::LogIndex| What::Truncated { last_index }; // Truncated
    let _ = |first: raft::LogIndex, last: raft::LogIndex| What::Committed { first, last }; // Committed
    let _ = |last_index: raft::LogIndex, term: raft::Term, vote: bool| What::Wrote { last_index, term, vote }; // Wrote
    let _ = |index: raft::LogIndex| What::Applied { index }; // Applied
    let _ = |index: raft::LogIndex| What::Restored { index }; // Restored
    let _ = |index: raft::LogIndex| What::SnapshotTaken { index }; // SnapshotTaken
    let _ = |client: kv::ClientId, sequence: u64, index: raft::LogIndex| What::ReadServed { client, sequence, index }; // ReadServed
    let _ = |sequence: u64, operation: Box<kv::Operation>| What::Asked { sequence, operation }; // Asked
    let _ = |sequence: u64, operation: Box<kv::Operation>, answer: Box<kv::Answer>| What::Told { sequence, operation, answer }; // Told
    let _ = |sequence: u64, operation: Box<kv::Operation>| What::GaveUp { sequence, operation }; // GaveUp
    let _ = |session: u32| What::SessionRenewed { session }; // SessionRenewed
    let _ = |_0: Box<sim::action::Action>| What::Done(_0); // Done
    let _ = |_0: Box<sim::notice::TraceEvent>| What::Noted(_0); // Noted
    let _ = |it: What| match it { What::Sent { .. } | What::Received { .. } | What::Lost { .. } | What::Started { .. } | What::Crashed { .. } | What::Paused { .. } | What::Resumed { .. } | What::TimedOut { .. } | What::Decided { .. } | What::Became { .. } | What::Appended { .. } | What::Truncated { .. } | What::Committed { .. } | What::Wrote { .. } | What::Applied { .. } | What::Restored { .. } | What::SnapshotTaken { .. } | What::ReadServed { .. } | What::Asked { .. } | What::Told { .. } | What::GaveUp { .. } | What::SessionRenewed { .. } | What::Done { .. } | What::Noted { .. } => {} }; // all variants
}

fn sim__causality__Beginning() {
    use raftarium::sim::causality::Beginning; // path
    { fn pin(it: Beginning) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |at_us: u64, replicas: Vec<sim::causality::BeginningReplica>| Beginning { at_us, replicas }; // fields
}

fn sim__causality__BeginningReplica() {
    use raftarium::sim::causality::BeginningReplica; // path
    { fn pin(it: BeginningReplica) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |id: raft::ReplicaId, status: sim::view::Status, role: sim::view::RoleKind, term: raft::Term| BeginningReplica { id, status, role, term }; // fields
}

fn sim__causality__CausalGraph() {
    use raftarium::sim::causality::CausalGraph; // path
    { fn pin(it: CausalGraph) -> impl Clone + Debug + Default + Send + Sync { it } } // Clone + Debug + Default + Send + Sync
    let _: fn(&CausalGraph) -> &sim::causality::Beginning = CausalGraph::beginning; // fn beginning
    let _: fn(&CausalGraph) -> &[(u64, Vec<sim::view::LinkView>)] = CausalGraph::cuts; // fn cuts
    let _: fn(&CausalGraph) -> bool = CausalGraph::is_full; // fn is_full
    let _: fn(&CausalGraph) -> Option<u64> = CausalGraph::full_at_us; // fn full_at_us
    let _: fn(&CausalGraph) -> usize = CausalGraph::len; // fn len
    let _: fn(&CausalGraph) -> bool = CausalGraph::is_empty; // fn is_empty
    let _: fn(&CausalGraph, sim::causality::HappeningId) -> Option<&sim::causality::Happening> = CausalGraph::get; // fn get
    { fn pin(_0: &CausalGraph) -> impl std::iter::DoubleEndedIterator { CausalGraph::iter(_0) } } // fn iter
    let _: fn(&CausalGraph, sim::causality::HappeningId) -> std::iter::Map<std::slice::Iter<'_, u32>, fn(&u32) -> sim::causality::HappeningId> = CausalGraph::causes; // fn causes
    { fn pin(_0: &CausalGraph, _1: sim::causality::HappeningId) -> impl Iterator<Item = sim::causality::HappeningId> { CausalGraph::direct_causes(_0, _1) } } // fn direct_causes
    let _: fn(&CausalGraph, sim::causality::HappeningId) -> Vec<sim::causality::Relation> = CausalGraph::relations; // fn relations
    let _: fn(&CausalGraph, sim::causality::HappeningId, usize) -> Vec<sim::causality::HappeningId> = CausalGraph::led_here; // fn led_here
    let _: fn(&CausalGraph, sim::causality::HappeningId, usize) -> Vec<sim::causality::HappeningId> = CausalGraph::came_of; // fn came_of
    { fn pin(_0: &CausalGraph, _1: u64, _2: impl std::ops::Fn(&sim::causality::Happening) -> bool) -> Option<sim::causality::HappeningId> { CausalGraph::last(_0, _1, _2) } } // fn last
    let _: fn(&CausalGraph, sim::causality::Trail, u64) -> Option<sim::causality::HappeningId> = CausalGraph::find; // fn find
}

fn sim__causality__Happening() {
    use raftarium::sim::causality::Happening; // path
    { fn pin(it: Happening) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |it: Happening| { let _: &u64 = &it.at_us; }; // .at_us
    let _ = |it: Happening| { let _: &u64 = &it.event; }; // .event
    let _ = |it: Happening| { let _: &sim::causality::Place = &it.place; }; // .place
    let _ = |it: Happening| { let _: &Option<sim::causality::HappeningId> = &it.previous; }; // .previous
    let _ = |it: Happening| { let _: &sim::causality::What = &it.what; }; // .what
    let _: fn(&Happening) -> Option<&sim::causality::MessageSummary> = Happening::letter; // fn letter
    let _: fn(&Happening) -> Option<raft::ReplicaId> = Happening::replica; // fn replica
}

fn sim__causality__HappeningId() {
    use raftarium::sim::causality::HappeningId; // path
    { fn pin(it: HappeningId) -> impl Clone + Debug + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |_0: u32| HappeningId(_0); // fields
}

fn sim__causality__MessageSummary() {
    use raftarium::sim::causality::MessageSummary; // path
    { fn pin(it: MessageSummary) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |message: sim::action::MessageId, from: sim::view::Endpoint, to: sim::view::Endpoint, kind: sim::view::MessageKind, term: raft::Term, number: u64, entries: u32, duplicate: bool| MessageSummary { message, from, to, kind, term, number, entries, duplicate }; // fields
}

fn sim__causality__VectorClocks() {
    use raftarium::sim::causality::VectorClocks; // path
    { fn pin(it: VectorClocks) -> impl Clone + Debug + Send + Sync { it } } // Clone + Debug + Send + Sync
    let _: fn(&sim::causality::CausalGraph) -> VectorClocks = VectorClocks::of; // fn of
    { fn pin(_0: &sim::causality::CausalGraph, _1: impl std::ops::FnMut(sim::causality::HappeningId, &[sim::causality::Place], &[u32])) -> Vec<sim::causality::Place> { VectorClocks::each(_0, _1) } } // fn each
    let _: fn(&VectorClocks) -> &[sim::causality::Place] = VectorClocks::places; // fn places
    let _: fn(&VectorClocks, sim::causality::HappeningId) -> Option<&[u32]> = VectorClocks::get; // fn get
}

fn sim__BranchFault() {
    use raftarium::sim::BranchFault; // path
    { fn pin(it: BranchFault) -> impl Clone + Debug + Display + std::error::Error + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + PartialEq + Eq + Send + Sync
    let _ = BranchFault::NoSuchBranch; // NoSuchBranch
    let _ = BranchFault::BeforeItsParent; // BeforeItsParent
    let _ = BranchFault::OutOfOrder; // OutOfOrder
    let _ = BranchFault::TooManyDigests; // TooManyDigests
    let _ = BranchFault::Name; // Name
    let _ = BranchFault::Beyond; // Beyond
    let _ = |it: BranchFault| match it { BranchFault::NoSuchBranch { .. } | BranchFault::BeforeItsParent { .. } | BranchFault::OutOfOrder { .. } | BranchFault::TooManyDigests { .. } | BranchFault::Name { .. } | BranchFault::Beyond { .. } => {} }; // all variants
}

fn sim__MarkKind() {
    use raftarium::sim::MarkKind; // path
    { fn pin(it: MarkKind) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = MarkKind::Election; // Election
    let _ = MarkKind::Commit; // Commit
    let _ = MarkKind::Fault; // Fault
    let _ = MarkKind::Violation; // Violation
    let _ = MarkKind::Message; // Message
    let _ = |it: MarkKind| match it { MarkKind::Election { .. } | MarkKind::Commit { .. } | MarkKind::Fault { .. } | MarkKind::Violation { .. } | MarkKind::Message { .. } => {} }; // all variants
}

fn sim__Refused() {
    use raftarium::sim::Refused; // path
    { fn pin(it: Refused) -> impl Clone + Debug + Display + std::error::Error + From<sim::scenario::ScenarioError> + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + From<sim::scenario::ScenarioError> + PartialEq + Eq + Send + Sync
    let _ = |_0: sim::violation::Violation| Refused::Stopped(_0); // Stopped
    let _ = |_0: sim::scenario::ScenarioError| Refused::Invalid(_0); // Invalid
    let _ = |replica: raft::ReplicaId, status: sim::view::Status| Refused::Unsuitable { replica, status }; // Unsuitable
    let _ = |replica: raft::ReplicaId| Refused::Corrupt { replica }; // Corrupt
    let _ = |replica: raft::ReplicaId| Refused::StillMember { replica }; // StillMember
    let _ = |replica: raft::ReplicaId, to: raft::ReplicaId| Refused::RemovalUnknown { replica, to }; // RemovalUnknown
    let _ = |replica: raft::ReplicaId| Refused::OnceAlone { replica }; // OnceAlone
    let _ = |_0: raft::ReplicaId| Refused::NoSuchReplica(_0); // NoSuchReplica
    let _ = |_0: sim::action::Target| Refused::NobodyFits(_0); // NobodyFits
    let _ = |_0: sim::action::MessageId| Refused::NoSuchMessage(_0); // NoSuchMessage
    let _ = |_0: sim::action::MessageId| Refused::AlreadyHeld(_0); // AlreadyHeld
    let _ = |_0: sim::action::MessageId| Refused::NotHeld(_0); // NotHeld
    let _ = |_0: kv::ClientId| Refused::NoSuchClient(_0); // NoSuchClient
    let _ = |_0: kv::ClientId| Refused::QueueFull(_0); // QueueFull
    let _ = |_0: kv::ClientId| Refused::Away(_0); // Away
    let _ = |_0: kv::ClientId| Refused::NotAway(_0); // NotAway
    let _ = |_0: raft::ChangeDecision| Refused::NoChange(_0); // NoChange
    let _ = |_0: raft::TransferDecision| Refused::NoTransfer(_0); // NoTransfer
    let _ = |_0: raft::CompactDecision| Refused::NoSnapshot(_0); // NoSnapshot
    let _ = Refused::NotDue; // NotDue
    let _ = |it: Refused| match it { Refused::Stopped { .. } | Refused::Invalid { .. } | Refused::Unsuitable { .. } | Refused::Corrupt { .. } | Refused::StillMember { .. } | Refused::RemovalUnknown { .. } | Refused::OnceAlone { .. } | Refused::NoSuchReplica { .. } | Refused::NobodyFits { .. } | Refused::NoSuchMessage { .. } | Refused::AlreadyHeld { .. } | Refused::NotHeld { .. } | Refused::NoSuchClient { .. } | Refused::QueueFull { .. } | Refused::Away { .. } | Refused::NotAway { .. } | Refused::NoChange { .. } | Refused::NoTransfer { .. } | Refused::NoSnapshot { .. } | Refused::NotDue { .. } => {} }; // all variants
}

fn sim__ReplayError() {
    use raftarium::sim::ReplayError; // path
    { fn pin(it: ReplayError) -> impl Clone + Debug + Display + std::error::Error + From<sim::scenario::ScenarioError> + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + From<sim::scenario::ScenarioError> + PartialEq + Eq + Send + Sync
    let _ = |_0: sim::scenario::ScenarioError| ReplayError::Scenario(_0); // Scenario
    let _ = |_0: u64| ReplayError::Seed(_0); // Seed
    let _ = |_0: u32| ReplayError::Format(_0); // Format
    let _ = |_0: u32| ReplayError::DigestBits(_0); // DigestBits
    let _ = |_0: usize| ReplayError::Branches(_0); // Branches
    let _ = |path: String, fault: sim::BranchFault| ReplayError::Branch { path, fault }; // Branch
    let _ = |number: usize, fault: sim::ReplayFault| ReplayError::Intervention { number, fault }; // Intervention
    let _ = |it: ReplayError| match it { ReplayError::Scenario { .. } | ReplayError::Seed { .. } | ReplayError::Format { .. } | ReplayError::DigestBits { .. } | ReplayError::Branches { .. } | ReplayError::Branch { .. } | ReplayError::Intervention { .. } => {} }; // all variants
}

fn sim__ReplayFault() {
    use raftarium::sim::ReplayFault; // path
    { fn pin(it: ReplayFault) -> impl Clone + Debug + Display + std::error::Error + From<sim::Refused> + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + From<sim::Refused> + PartialEq + Eq + Send + Sync
    let _ = |_0: sim::Refused| ReplayFault::Refused(_0); // Refused
    let _ = |after_events: u64, now_us: u64, at_us: u64| ReplayFault::OutOfTime { after_events, now_us, at_us }; // OutOfTime
    let _ = ReplayFault::OutOfOrder; // OutOfOrder
    let _ = |at_us: u64, fault: Box<ReplayFault>| ReplayFault::OtherVersion { at_us, fault }; // OtherVersion
    let _ = |it: ReplayFault| match it { ReplayFault::Refused { .. } | ReplayFault::OutOfTime { .. } | ReplayFault::OutOfOrder { .. } | ReplayFault::OtherVersion { .. } => {} }; // all variants
}

fn sim__SeekTo() {
    use raftarium::sim::SeekTo; // path
    { fn pin(it: SeekTo) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |_0: u64| SeekTo::TimeUs(_0); // TimeUs
    let _ = |_0: u64| SeekTo::Events(_0); // Events
    let _ = |_0: sim::Moment| SeekTo::Moment(_0); // Moment
    let _ = |_0: sim::MarkKind| SeekTo::Next(_0); // Next
    let _ = |_0: sim::MarkKind| SeekTo::Previous(_0); // Previous
    let _ = |_0: u32| SeekTo::StoryStep(_0); // StoryStep
    let _ = || SeekTo::End {  }; // End
    let _ = |it: SeekTo| match it { SeekTo::TimeUs { .. } | SeekTo::Events { .. } | SeekTo::Moment { .. } | SeekTo::Next { .. } | SeekTo::Previous { .. } | SeekTo::StoryStep { .. } | SeekTo::End { .. } => {} }; // all variants
}

fn sim__TimelineError() {
    use raftarium::sim::TimelineError; // path
    { fn pin(it: TimelineError) -> impl Clone + Debug + Display + std::error::Error + From<sim::Refused> + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + From<sim::Refused> + PartialEq + Eq + Send + Sync
    let _ = |_0: sim::Refused| TimelineError::Refused(_0); // Refused
    let _ = |actions: u64| TimelineError::RecordingFull { actions }; // RecordingFull
    let _ = |_0: sim::ReplayFault| TimelineError::OtherThanRecorded(_0); // OtherThanRecorded
    let _ = |_0: u64| TimelineError::NotYet(_0); // NotYet
    let _ = |_0: u64| TimelineError::Beyond(_0); // Beyond
    let _ = |_0: raft::ReplicaId| TimelineError::NoSuchReplica(_0); // NoSuchReplica
    let _ = |_0: u32| TimelineError::NoSuchBranch(_0); // NoSuchBranch
    let _ = TimelineError::FirstBranch; // FirstBranch
    let _ = TimelineError::TooManyBranches; // TooManyBranches
    let _ = |_0: u32| TimelineError::NotDeleted(_0); // NotDeleted
    let _ = |_0: u32| TimelineError::ParentDeleted(_0); // ParentDeleted
    let _ = TimelineError::Buckets; // Buckets
    let _ = TimelineError::Name; // Name
    let _ = |it: TimelineError| match it { TimelineError::Refused { .. } | TimelineError::RecordingFull { .. } | TimelineError::OtherThanRecorded { .. } | TimelineError::NotYet { .. } | TimelineError::Beyond { .. } | TimelineError::NoSuchReplica { .. } | TimelineError::NoSuchBranch { .. } | TimelineError::FirstBranch { .. } | TimelineError::TooManyBranches { .. } | TimelineError::NotDeleted { .. } | TimelineError::ParentDeleted { .. } | TimelineError::Buckets { .. } | TimelineError::Name { .. } => {} }; // all variants
}

fn sim__goal__InSync() {
    use raftarium::sim::goal::InSync; // path
    { fn pin(it: InSync) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |_0: Vec<raft::ReplicaId>| InSync::These(_0); // These
    let _ = |_0: &'static str| InSync::All(_0); // All
}

fn sim__goal__ReplicaIs() {
    use raftarium::sim::goal::ReplicaIs; // path
    { fn pin(it: ReplicaIs) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = ReplicaIs::Running; // Running
    let _ = ReplicaIs::Paused; // Paused
    let _ = ReplicaIs::Crashed; // Crashed
    let _ = ReplicaIs::Follower; // Follower
    let _ = ReplicaIs::PreCandidate; // PreCandidate
    let _ = ReplicaIs::Candidate; // Candidate
    let _ = ReplicaIs::Leader; // Leader
}

fn sim__goal() {
    use raftarium::sim::goal::Goal as _; // struct Goal
    use raftarium::sim::goal::GoalView as _; // struct GoalView
}

fn sim__lease__BrokenLease() {
    use raftarium::sim::lease::BrokenLease; // path
    { fn pin(it: BrokenLease) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = || BrokenLease::Flaw {  }; // Flaw
    let _ = |leader: raft::ReplicaId, follower: raft::ReplicaId| BrokenLease::RatesApart { leader, follower }; // RatesApart
    let _ = |replica: raft::ReplicaId| BrokenLease::ClockJumped { replica }; // ClockJumped
    let _ = |replica: raft::ReplicaId| BrokenLease::ClockStalled { replica }; // ClockStalled
    let _ = |replica: raft::ReplicaId| BrokenLease::TimedOutByHand { replica }; // TimedOutByHand
    let _ = |it: BrokenLease| match it { BrokenLease::Flaw { .. } | BrokenLease::RatesApart { .. } | BrokenLease::ClockJumped { .. } | BrokenLease::ClockStalled { .. } | BrokenLease::TimedOutByHand { .. } => {} }; // all variants
}

fn sim__lease() {
    use raftarium::sim::lease::Voided as _; // enum Voided
}

fn sim__notice__LossCause() {
    use raftarium::sim::notice::LossCause; // path
    { fn pin(it: LossCause) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = LossCause::Chance; // Chance
    let _ = LossCause::Hand; // Hand
    let _ = LossCause::Cut; // Cut
    let _ = LossCause::Dead; // Dead
    let _ = LossCause::Away; // Away
    let _ = LossCause::Replaced; // Replaced
    let _ = LossCause::Crowded; // Crowded
    let _ = |it: LossCause| match it { LossCause::Chance { .. } | LossCause::Hand { .. } | LossCause::Cut { .. } | LossCause::Dead { .. } | LossCause::Away { .. } | LossCause::Replaced { .. } | LossCause::Crowded { .. } => {} }; // all variants
}

fn sim__notice__Stuck() {
    use raftarium::sim::notice::Stuck; // path
    { fn pin(it: Stuck) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |quorum: Vec<raft::ReplicaId>| Stuck::Election { quorum }; // Election
    let _ = |leader: raft::ReplicaId, term: raft::Term, index: raft::LogIndex| Stuck::Commit { leader, term, index }; // Commit
    let _ = |leader: raft::ReplicaId, newcomers: Vec<raft::ReplicaId>| Stuck::Change { leader, newcomers }; // Change
    let _ = |client: kv::ClientId, sequence: u64, leader: raft::ReplicaId| Stuck::Request { client, sequence, leader }; // Request
    let _ = |it: Stuck| match it { Stuck::Election { .. } | Stuck::Commit { .. } | Stuck::Change { .. } | Stuck::Request { .. } => {} }; // all variants
}

fn sim__notice__TraceEvent() {
    use raftarium::sim::notice::TraceEvent; // path
    { fn pin(it: TraceEvent) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |replica: raft::ReplicaId, term: raft::Term| TraceEvent::ElectionStarted { replica, term }; // ElectionStarted
    let _ = |replica: raft::ReplicaId, term: raft::Term| TraceEvent::LeaderElected { replica, term }; // LeaderElected
    let _ = |replica: raft::ReplicaId, term: raft::Term| TraceEvent::SteppedDown { replica, term }; // SteppedDown
    let _ = |replica: raft::ReplicaId, commit_index: raft::LogIndex| TraceEvent::Committed { replica, commit_index }; // Committed
    let _ = |replica: raft::ReplicaId, last_index: raft::LogIndex| TraceEvent::LogTruncated { replica, last_index }; // LogTruncated
    let _ = |replica: raft::ReplicaId, term: raft::Term| TraceEvent::PreVoteStarted { replica, term }; // PreVoteStarted
    let _ = |replica: raft::ReplicaId, term: raft::Term| TraceEvent::QuorumLost { replica, term }; // QuorumLost
    let _ = |replica: raft::ReplicaId, decision: raft::ChangeDecision| TraceEvent::MembershipAsked { replica, decision }; // MembershipAsked
    let _ = |replica: raft::ReplicaId, membership: sim::view::MembershipView| TraceEvent::MembershipAppended { replica, membership }; // MembershipAppended
    let _ = |replica: raft::ReplicaId, membership: sim::view::MembershipView| TraceEvent::MembershipCommitted { replica, membership }; // MembershipCommitted
    let _ = |replica: raft::ReplicaId, decision: raft::TransferDecision| TraceEvent::Transfer { replica, decision }; // Transfer
    let _ = |replica: raft::ReplicaId, index: raft::LogIndex, bytes: u64| TraceEvent::SnapshotTaken { replica, index, bytes }; // SnapshotTaken
    let _ = |replica: raft::ReplicaId, index: raft::LogIndex| TraceEvent::SnapshotInstalled { replica, index }; // SnapshotInstalled
    let _ = |replica: raft::ReplicaId, follower: raft::ReplicaId, decision: raft::KeepDecision| TraceEvent::LogKept { replica, follower, decision }; // LogKept
    let _ = |replica: raft::ReplicaId, whole: u32, records: u32| TraceEvent::WriteInterrupted { replica, whole, records }; // WriteInterrupted
    let _ = |replica: raft::ReplicaId, client: kv::ClientId, committed_index: raft::LogIndex, read_index: raft::LogIndex, voided_by: sim::lease::BrokenLease| TraceEvent::StaleRead { replica, client, committed_index, read_index, voided_by }; // StaleRead
    let _ = |client: kv::ClientId, session: u32| TraceEvent::SessionRenewed { client, session }; // SessionRenewed
    let _ = |replica: raft::ReplicaId, message: sim::action::MessageId, refusal: raft::Refusal| TraceEvent::MessageRefused { replica, message, refusal }; // MessageRefused
    let _ = |message: sim::action::MessageId, from: sim::view::Endpoint, to: sim::view::Endpoint, kind: sim::view::MessageKind, way_ppm: u32, cause: sim::notice::LossCause| TraceEvent::MessageLost { message, from, to, kind, way_ppm, cause }; // MessageLost
    let _ = |client: kv::ClientId, replica: raft::ReplicaId, sequence: u64, operation: kv::Operation, answer: kv::Answer, took_us: u64| TraceEvent::Answered { client, replica, sequence, operation, answer, took_us }; // Answered
    let _ = |client: kv::ClientId, sequence: u64, operation: kv::Operation, attempts: u32, took_us: u64| TraceEvent::GaveUp { client, sequence, operation, attempts, took_us }; // GaveUp
    let _ = |action: sim::action::Action| TraceEvent::Done { action }; // Done
    let _ = |action: sim::action::Action| TraceEvent::Skipped { action }; // Skipped
    let _ = |what: sim::notice::Stuck, since_us: u64, why: String| TraceEvent::Stuck { what, since_us, why }; // Stuck
    let _ = |violation: sim::violation::Violation| TraceEvent::Violated { violation }; // Violated
    let _ = |it: TraceEvent| match it { TraceEvent::ElectionStarted { .. } | TraceEvent::LeaderElected { .. } | TraceEvent::SteppedDown { .. } | TraceEvent::Committed { .. } | TraceEvent::LogTruncated { .. } | TraceEvent::PreVoteStarted { .. } | TraceEvent::QuorumLost { .. } | TraceEvent::MembershipAsked { .. } | TraceEvent::MembershipAppended { .. } | TraceEvent::MembershipCommitted { .. } | TraceEvent::Transfer { .. } | TraceEvent::SnapshotTaken { .. } | TraceEvent::SnapshotInstalled { .. } | TraceEvent::LogKept { .. } | TraceEvent::WriteInterrupted { .. } | TraceEvent::StaleRead { .. } | TraceEvent::SessionRenewed { .. } | TraceEvent::MessageRefused { .. } | TraceEvent::MessageLost { .. } | TraceEvent::Answered { .. } | TraceEvent::GaveUp { .. } | TraceEvent::Done { .. } | TraceEvent::Skipped { .. } | TraceEvent::Stuck { .. } | TraceEvent::Violated { .. } => {} }; // all variants
}

fn sim__notice__Notice() {
    use raftarium::sim::notice::Notice; // path
    { fn pin(it: Notice) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |at_us: u64, event: u64, what: sim::notice::TraceEvent| Notice { at_us, event, what }; // fields
}

fn sim__notice() {
    { fn pin(it: sim::notice::Happening) -> sim::notice::TraceEvent { it } } // type Happening
}

fn sim__property() {
    let _: &'static sim::property::Property = sim::property::ACKNOWLEDGED_STAYS; // constant ACKNOWLEDGED_STAYS
    let _: &'static sim::property::Property = sim::property::COMMITTED_ON_QUORUM; // constant COMMITTED_ON_QUORUM
    let _: &'static sim::property::Property = sim::property::COMMITTED_STAYS; // constant COMMITTED_STAYS
    let _: &'static sim::property::Property = sim::property::ELECTION_SAFETY; // constant ELECTION_SAFETY
    let _: &'static sim::property::Property = sim::property::EQUAL_STATE; // constant EQUAL_STATE
    let _: &'static sim::property::Property = sim::property::EXACTLY_ONCE; // constant EXACTLY_ONCE
    let _: &'static sim::property::Property = sim::property::INDEX_ORDER; // constant INDEX_ORDER
    let _: &'static [&'static sim::property::Property] = sim::property::JUDGED; // constant JUDGED
    let _: &'static sim::property::Property = sim::property::LEADER_APPEND_ONLY; // constant LEADER_APPEND_ONLY
    let _: &'static sim::property::Property = sim::property::LEADER_COMPLETENESS; // constant LEADER_COMPLETENESS
    let _: &'static sim::property::Property = sim::property::LOG_MATCHING; // constant LOG_MATCHING
    let _: &'static sim::property::Property = sim::property::MATCH_INDEX; // constant MATCH_INDEX
    let _: &'static sim::property::Property = sim::property::MEMBERSHIP_OF_LOG; // constant MEMBERSHIP_OF_LOG
    let _: &'static sim::property::Property = sim::property::NEVER_BACK; // constant NEVER_BACK
    let _: &'static sim::property::Property = sim::property::NO_PHANTOM_WRITES; // constant NO_PHANTOM_WRITES
    let _: &'static sim::property::Property = sim::property::NO_STALE_READ; // constant NO_STALE_READ
    let _: &'static sim::property::Property = sim::property::ONE_UNCOMMITTED_MEMBERSHIP; // constant ONE_UNCOMMITTED_MEMBERSHIP
    let _: &'static sim::property::Property = sim::property::ONE_VOTE_A_TERM; // constant ONE_VOTE_A_TERM
    let _: &'static sim::property::Property = sim::property::PREPARED_SUCCESSOR; // constant PREPARED_SUCCESSOR
    let _: &'static sim::property::Property = sim::property::STATE_MACHINE_SAFETY; // constant STATE_MACHINE_SAFETY
    let _: &'static [&'static sim::property::Property] = sim::property::WATCHED; // constant WATCHED
    let _: &'static sim::property::Property = sim::property::WRITE_BEFORE_SEND; // constant WRITE_BEFORE_SEND
    use raftarium::sim::property::violation as _; // mod violation
}

fn sim__property__Kind() {
    use raftarium::sim::property::Kind; // path
    { fn pin(it: Kind) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = Kind::Always; // Always
    let _ = Kind::Sometimes; // Sometimes
    let _ = |it: Kind| match it { Kind::Always { .. } | Kind::Sometimes { .. } => {} }; // all variants
}

fn sim__property__Property() {
    use raftarium::sim::property::Property; // path
    { fn pin(it: Property) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |name: &'static str, statement: &'static str, source: &'static str, kind: sim::property::Kind| Property { name, statement, source, kind }; // fields
    let _: fn(&'static str, &'static str, &'static str) -> Property = Property::always; // fn always
    let _: fn(&'static str, &'static str, &'static str) -> Property = Property::sometimes; // fn sometimes
}

fn sim__property__violation() {
    use raftarium::sim::property::violation::Lacking as _; // enum Lacking
    use raftarium::sim::property::violation::Ratchet as _; // enum Ratchet
    use raftarium::sim::property::violation::Violation as _; // enum Violation
    let _: fn(&[raft::ReplicaId]) -> String = sim::property::violation::disks_fault; // fn disks_fault
}

fn sim__ratio__NotARatio() {
    use raftarium::sim::ratio::NotARatio; // path
    { fn pin(it: NotARatio) -> impl Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + PartialEq + Copy + Eq + Send + Sync
    let _ = NotARatio; // fields
}

fn sim__ratio__Ratio() {
    use raftarium::sim::ratio::Ratio; // path
    { fn pin(it: Ratio) -> impl Clone + Debug + serde::de::DeserializeOwned + Display + std::str::FromStr<Err = sim::ratio::NotARatio> + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + Display + std::str::FromStr + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _: Ratio = Ratio::ZERO; // constant ZERO
    let _: Ratio = Ratio::ONE; // constant ONE
    let _: fn(u32, u32) -> Ratio = Ratio::new; // fn new
    let _: fn(Ratio, &mut rng::Pcg32) -> bool = Ratio::draw; // fn draw
}

fn sim__scenario() {
    use raftarium::sim::scenario::action as _; // mod action
    let _: fn() -> &'static [sim::scenario::Shipped] = sim::scenario::demonstrations; // fn demonstrations
    { fn pin<T>(_0: &str) -> Result<T, sim::scenario::ScenarioError> where T: serde::de::DeserializeOwned { sim::scenario::from_json(_0) } } // fn from_json
    { fn pin<T>(_0: &str, _1: usize) -> Result<T, sim::scenario::ScenarioError> where T: serde::de::DeserializeOwned { sim::scenario::from_json_of_size(_0, _1) } } // fn from_json_of_size
    let _: fn() -> &'static [sim::scenario::Shipped] = sim::scenario::shipped; // fn shipped
    let _: fn(&sim::action::Action, u16) -> Result<(), sim::scenario::ScenarioError> = sim::scenario::validate_action; // fn validate_action
    let _: fn(&kv::Operation) -> Result<(), sim::scenario::ScenarioError> = sim::scenario::validate_operation; // fn validate_operation
    use raftarium::sim::scenario::ratio as _; // mod ratio
}

fn sim__scenario__action() {
    use raftarium::sim::scenario::action::Action as _; // enum Action
    use raftarium::sim::scenario::action::Target as _; // enum Target
    use raftarium::sim::scenario::action::UnfinishedWrite as _; // enum UnfinishedWrite
    use raftarium::sim::scenario::action::MessageId as _; // struct MessageId
}

fn sim__scenario__Latency() {
    use raftarium::sim::scenario::Latency; // path
    { fn pin(it: Latency) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |us: u64| Latency::Fixed { us }; // Fixed
    let _ = |min_us: u64, max_us: u64| Latency::Uniform { min_us, max_us }; // Uniform
    let _ = |min_us: u64, typical_us: u64, max_us: u64| Latency::LongTail { min_us, typical_us, max_us }; // LongTail
    let _ = |it: Latency| match it { Latency::Fixed { .. } | Latency::Uniform { .. } | Latency::LongTail { .. } => {} }; // all variants
}

fn sim__scenario__ReadMode() {
    use raftarium::sim::scenario::ReadMode; // path
    { fn pin(it: ReadMode) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = || ReadMode::Log {  }; // Log
    let _ = |followers: bool| ReadMode::ReadIndex { followers }; // ReadIndex
    let _ = |drift_ppm: u32| ReadMode::Lease { drift_ppm }; // Lease
    let _ = |it: ReadMode| match it { ReadMode::Log { .. } | ReadMode::ReadIndex { .. } | ReadMode::Lease { .. } => {} }; // all variants
}

fn sim__scenario__ReplicationMode() {
    use raftarium::sim::scenario::ReplicationMode; // path
    { fn pin(it: ReplicationMode) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = ReplicationMode::Eager; // Eager
    let _ = ReplicationMode::QuorumFirst; // QuorumFirst
    let _ = |it: ReplicationMode| match it { ReplicationMode::Eager { .. } | ReplicationMode::QuorumFirst { .. } => {} }; // all variants
}

fn sim__scenario__Story() {
    use raftarium::sim::scenario::Story; // path
    { fn pin(it: Story) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + Display + From<String> + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + Display + From<String> + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |_0: String| Story::Text(_0); // Text
    let _ = |_0: Vec<sim::scenario::StoryStep>| Story::Steps(_0); // Steps
    let _ = |it: Story| match it { Story::Text { .. } | Story::Steps { .. } => {} }; // all variants
    let _: fn(&Story) -> bool = Story::is_empty; // fn is_empty
    let _: fn(&Story) -> &[sim::scenario::StoryStep] = Story::steps; // fn steps
}

fn sim__scenario__StoryEvent() {
    use raftarium::sim::scenario::StoryEvent; // path
    { fn pin(it: StoryEvent) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = StoryEvent::ElectionStarted; // ElectionStarted
    let _ = StoryEvent::LeaderElected; // LeaderElected
    let _ = StoryEvent::SteppedDown; // SteppedDown
    let _ = StoryEvent::Committed; // Committed
    let _ = StoryEvent::LogTruncated; // LogTruncated
    let _ = StoryEvent::PreVoteStarted; // PreVoteStarted
    let _ = StoryEvent::QuorumLost; // QuorumLost
    let _ = StoryEvent::MembershipAppended; // MembershipAppended
    let _ = StoryEvent::MembershipCommitted; // MembershipCommitted
    let _ = StoryEvent::Transfer; // Transfer
    let _ = StoryEvent::SnapshotTaken; // SnapshotTaken
    let _ = StoryEvent::SnapshotInstalled; // SnapshotInstalled
    let _ = StoryEvent::WriteInterrupted; // WriteInterrupted
    let _ = StoryEvent::StaleRead; // StaleRead
    let _ = StoryEvent::SessionRenewed; // SessionRenewed
    let _ = StoryEvent::MessageLost; // MessageLost
    let _ = StoryEvent::Answered; // Answered
    let _ = StoryEvent::GaveUp; // GaveUp
    let _ = StoryEvent::Done; // Done
    let _ = StoryEvent::Stuck; // Stuck
    let _ = StoryEvent::Violated; // Violated
    let _ = |it: StoryEvent| match it { StoryEvent::ElectionStarted { .. } | StoryEvent::LeaderElected { .. } | StoryEvent::SteppedDown { .. } | StoryEvent::Committed { .. } | StoryEvent::LogTruncated { .. } | StoryEvent::PreVoteStarted { .. } | StoryEvent::QuorumLost { .. } | StoryEvent::MembershipAppended { .. } | StoryEvent::MembershipCommitted { .. } | StoryEvent::Transfer { .. } | StoryEvent::SnapshotTaken { .. } | StoryEvent::SnapshotInstalled { .. } | StoryEvent::WriteInterrupted { .. } | StoryEvent::StaleRead { .. } | StoryEvent::SessionRenewed { .. } | StoryEvent::MessageLost { .. } | StoryEvent::Answered { .. } | StoryEvent::GaveUp { .. } | StoryEvent::Done { .. } | StoryEvent::Stuck { .. } | StoryEvent::Violated { .. } => {} }; // all variants
}

fn sim__scenario__ratio() {
    use raftarium::sim::scenario::ratio::NotARatio as _; // struct NotARatio
    use raftarium::sim::scenario::ratio::Ratio as _; // struct Ratio
}

fn sim__scenario__Batch() {
    use raftarium::sim::scenario::Batch; // path
    { fn pin(it: Batch) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    { fn pin(it: Batch) -> impl serde::de::DeserializeOwned where sim::scenario::Batch: Default { it } } // serde::de::DeserializeOwned
    let _ = |entries_max: u32, bytes_max: u32| Batch { entries_max, bytes_max }; // fields
}

fn sim__scenario__ClientLink() {
    use raftarium::sim::scenario::ClientLink; // path
    { fn pin(it: ClientLink) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |it: ClientLink| { let _: &kv::ClientId = &it.client; }; // .client
    let _ = |it: ClientLink| { let _: &raft::ReplicaId = &it.replica; }; // .replica
    let _ = |it: ClientLink| { let _: &sim::scenario::LinkQuality = &it.quality; }; // .quality
    let _: fn(kv::ClientId, raft::ReplicaId, sim::scenario::LinkQuality) -> ClientLink = ClientLink::new; // fn new
}

fn sim__scenario__ClientSettings() {
    use raftarium::sim::scenario::ClientSettings; // path
    { fn pin(it: ClientSettings) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    { fn pin(it: ClientSettings) -> impl serde::de::DeserializeOwned where sim::scenario::ClientSettings: Default { it } } // serde::de::DeserializeOwned
    let _ = |request_timeout_us: u64, retry_delay_us: u64, attempts_max: u32| ClientSettings { request_timeout_us, retry_delay_us, attempts_max }; // fields
}

fn sim__scenario__Clock() {
    use raftarium::sim::scenario::Clock; // path
    { fn pin(it: Clock) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |replica: raft::ReplicaId, rate_ppm: u32, phase_us: Option<u64>| Clock { replica, rate_ppm, phase_us }; // fields
}

fn sim__scenario__DiskSettings() {
    use raftarium::sim::scenario::DiskSettings; // path
    { fn pin(it: DiskSettings) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    { fn pin(it: DiskSettings) -> impl serde::de::DeserializeOwned where sim::scenario::DiskSettings: Default { it } } // serde::de::DeserializeOwned
    let _ = |write_latency: sim::scenario::Latency| DiskSettings { write_latency }; // fields
}

fn sim__scenario__Link() {
    use raftarium::sim::scenario::Link; // path
    { fn pin(it: Link) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |from: raft::ReplicaId, to: raft::ReplicaId, cut: bool, quality: Option<sim::scenario::LinkQuality>| Link { from, to, cut, quality }; // fields
}

fn sim__scenario__LinkQuality() {
    use raftarium::sim::scenario::LinkQuality; // path
    { fn pin(it: LinkQuality) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    { fn pin(it: LinkQuality) -> impl serde::de::DeserializeOwned where sim::scenario::LinkQuality: Default { it } } // serde::de::DeserializeOwned
    let _ = |latency: sim::scenario::Latency, loss: sim::ratio::Ratio, duplication: sim::ratio::Ratio, reordering: sim::ratio::Ratio| LinkQuality { latency, loss, duplication, reordering }; // fields
}

fn sim__scenario__Place() {
    use raftarium::sim::scenario::Place; // path
    { fn pin(it: Place) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = |line: usize, column: usize| Place { line, column }; // fields
}

fn sim__scenario__Protocol() {
    use raftarium::sim::scenario::Protocol; // path
    { fn pin(it: Protocol) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    { fn pin(it: Protocol) -> impl serde::de::DeserializeOwned where sim::scenario::Protocol: Default { it } } // serde::de::DeserializeOwned
    let _ = |pre_vote: bool, check_quorum: bool, replication: sim::scenario::ReplicationMode, window_messages: u32, window_bytes: u32, reads: sim::scenario::ReadMode, uncommitted_bytes_max: u32, request_wait_us: u64, leader_silence_ticks_max: u32| Protocol { pre_vote, check_quorum, replication, window_messages, window_bytes, reads, uncommitted_bytes_max, request_wait_us, leader_silence_ticks_max }; // fields
}

fn sim__scenario__Scenario() {
    use raftarium::sim::scenario::Scenario; // path
    { fn pin(it: Scenario) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    { fn pin(it: Scenario) -> impl serde::de::DeserializeOwned where sim::scenario::Scenario: Default { it } } // serde::de::DeserializeOwned
    let _ = |title: String, story: sim::scenario::Story, seed: Option<u64>, flaw: Option<flaw::Flaw>, stopped_by: Option<Vec<String>>, replicas: u16, spares: u16, timing: sim::scenario::Timing, clocks: Vec<sim::scenario::Clock>, network: sim::scenario::LinkQuality, links: Vec<sim::scenario::Link>, client_network: sim::scenario::LinkQuality, client_links: Vec<sim::scenario::ClientLink>, disk: sim::scenario::DiskSettings, batch: sim::scenario::Batch, protocol: sim::scenario::Protocol, candidates_catch_up: bool, snapshots: sim::scenario::SnapshotSettings, store: sim::scenario::StoreSettings, clients: sim::scenario::ClientSettings, workload: sim::scenario::Workload, actions: Vec<sim::scenario::TimedAction>| Scenario { title, story, seed, flaw, stopped_by, replicas, spares, timing, clocks, network, links, client_network, client_links, disk, batch, protocol, candidates_catch_up, snapshots, store, clients, workload, actions }; // fields
    let _: fn(&Scenario) -> Result<(), sim::scenario::ScenarioError> = Scenario::validate; // fn validate
    let _: usize = Scenario::JSON_BYTES_MAX; // constant JSON_BYTES_MAX
    let _: fn(&str) -> Result<Scenario, sim::scenario::ScenarioError> = Scenario::from_json; // fn from_json
    let _: fn(&Scenario) -> u16 = Scenario::total; // fn total
    { fn pin(_0: &Scenario) -> impl Iterator<Item = raft::ReplicaId> + use<> { Scenario::all_replicas(_0) } } // fn all_replicas
    let _: fn(&Scenario) -> kv::StoreBounds = Scenario::store_bounds; // fn store_bounds
    let _: fn(&str) -> Result<sim::scenario::Ruled<Scenario>, sim::scenario::ScenarioError> = Scenario::from_json_with_rules; // fn from_json_with_rules
}

fn sim__scenario__ScenarioError() {
    use raftarium::sim::scenario::ScenarioError; // path
    { fn pin(it: ScenarioError) -> impl Clone + Debug + Display + std::error::Error + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + PartialEq + Eq + Send + Sync
    let _ = |path: String, fault: String, place: Option<sim::scenario::Place>| ScenarioError { path, fault, place }; // fields
}

fn sim__scenario__Shipped() {
    use raftarium::sim::scenario::Shipped; // path
    { fn pin(it: Shipped) -> impl Clone + Debug + Copy + Send + Sync { it } } // Clone + Debug + Copy + Send + Sync
    let _ = |it: Shipped| { let _: &&'static str = &it.name; }; // .name
    let _ = |it: Shipped| { let _: &&'static str = &it.title; }; // .title
    let _: fn(&str) -> Option<Shipped> = Shipped::by_name; // fn by_name
    let _: fn(&Shipped) -> &'static str = Shipped::json; // fn json
    let _: fn(&Shipped) -> sim::scenario::Scenario = Shipped::scenario; // fn scenario
}

fn sim__scenario__SnapshotSettings() {
    use raftarium::sim::scenario::SnapshotSettings; // path
    { fn pin(it: SnapshotSettings) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    { fn pin(it: SnapshotSettings) -> impl serde::de::DeserializeOwned where sim::scenario::SnapshotSettings: Default { it } } // serde::de::DeserializeOwned
    let _ = |every_entries: u32, every_bytes: u32, retain_entries: u32, catch_up_bytes: u32, chunk_bytes: u32| SnapshotSettings { every_entries, every_bytes, retain_entries, catch_up_bytes, chunk_bytes }; // fields
}

fn sim__scenario__StoreSettings() {
    use raftarium::sim::scenario::StoreSettings; // path
    { fn pin(it: StoreSettings) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    { fn pin(it: StoreSettings) -> impl serde::de::DeserializeOwned where sim::scenario::StoreSettings: Default { it } } // serde::de::DeserializeOwned
    let _ = |session_expiry_us: u64, sessions_max: u32, key_bytes_max: u32, value_bytes_max: u32, bytes_max: u32| StoreSettings { session_expiry_us, sessions_max, key_bytes_max, value_bytes_max, bytes_max }; // fields
}

fn sim__scenario__StoryStep() {
    use raftarium::sim::scenario::StoryStep; // path
    { fn pin(it: StoryStep) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |say: String, at_us: Option<u64>, on: Option<sim::scenario::StoryEvent>, replica: Option<raft::ReplicaId>| StoryStep { say, at_us, on, replica }; // fields
}

fn sim__scenario__TimedAction() {
    use raftarium::sim::scenario::TimedAction; // path
    { fn pin(it: TimedAction) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |at_us: u64, action: sim::action::Action| TimedAction { at_us, action }; // fields
}

fn sim__scenario__Timers() {
    use raftarium::sim::scenario::Timers; // path
    { fn pin(it: Timers) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    { fn pin(it: Timers) -> impl serde::de::DeserializeOwned where sim::scenario::Timers: Default { it } } // serde::de::DeserializeOwned
    let _ = |heartbeat_ticks: u32, retry_ticks: u32, election_timeout_ticks_min: u32, election_timeout_ticks_max: u32| Timers { heartbeat_ticks, retry_ticks, election_timeout_ticks_min, election_timeout_ticks_max }; // fields
}

fn sim__scenario__Timing() {
    use raftarium::sim::scenario::Timing; // path
    { fn pin(it: Timing) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    { fn pin(it: Timing) -> impl serde::de::DeserializeOwned where sim::scenario::Timing: Default { it } } // serde::de::DeserializeOwned
    let _ = |tick_us: u64, heartbeat_ticks: u32, retry_ticks: u32, election_timeout_ticks_min: u32, election_timeout_ticks_max: u32| Timing { tick_us, heartbeat_ticks, retry_ticks, election_timeout_ticks_min, election_timeout_ticks_max }; // fields
    let _: fn(Timing) -> sim::scenario::Timers = Timing::timers; // fn timers
}

fn sim__scenario__Workload() {
    use raftarium::sim::scenario::Workload; // path
    { fn pin(it: Workload) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    { fn pin(it: Workload) -> impl serde::de::DeserializeOwned where sim::scenario::Workload: Default { it } } // serde::de::DeserializeOwned
    let _ = |clients: u16, operations_per_second: u32, reads: sim::ratio::Ratio, keys: u32| Workload { clients, operations_per_second, reads, keys }; // fields
}

fn sim__BranchId() {
    use raftarium::sim::BranchId; // path
    { fn pin(it: BranchId) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |_0: u32| BranchId(_0); // fields
}

fn sim__BranchView() {
    use raftarium::sim::BranchView; // path
    { fn pin(it: BranchView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |id: sim::BranchId, parent: Option<sim::BranchId>, left_at: sim::Moment, name: String, end: sim::Moment, interventions: u32, first_action: Option<sim::action::Action>, violation: Option<sim::violation::Violation>, differs_from_us: Option<u64>| BranchView { id, parent, left_at, name, end, interventions, first_action, violation, differs_from_us }; // fields
}

fn sim__Branches() {
    use raftarium::sim::Branches; // path
    { fn pin(it: Branches) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |shown: sim::BranchId, now: sim::Moment, branches: Vec<sim::BranchView>, deleted: Vec<sim::DeletedBranch>, room: u32| Branches { shown, now, branches, deleted, room }; // fields
}

fn sim__Bucket() {
    use raftarium::sim::Bucket; // path
    { fn pin(it: Bucket) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |at_us: u64, events: u64, term: u64, leader: u16, leader_term: u64, rival: u16, rival_term: u64, dead: u16, cut: bool, elections: u32, elected: u32, commits: u32, crashes: u32, restarts: u32, partitions: u32, faults: u32, requests: u32, violations: u32, stuck: u32, stale_reads: u32, snapshots: u32| Bucket { at_us, events, term, leader, leader_term, rival, rival_term, dead, cut, elections, elected, commits, crashes, restarts, partitions, faults, requests, violations, stuck, stale_reads, snapshots }; // fields
}

fn sim__CarriedOver() {
    use raftarium::sim::CarriedOver; // path
    { fn pin(it: CarriedOver) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |it: CarriedOver| { let _: &sim::Recording = &it.recording; }; // .recording
    let _ = |it: CarriedOver| { let _: &Vec<Option<u64>> = &it.differs_from_us; }; // .differs_from_us
    let _ = |it: CarriedOver| { let _: &usize = &it.left_out; }; // .left_out
}

fn sim__Compare() {
    use raftarium::sim::Compare; // path
    { fn pin(it: Compare) -> impl Clone + Debug + Send + Sync { it } } // Clone + Debug + Send + Sync
    let _: fn(&mut Compare, &sim::Timeline, u64) -> sim::CompareProgress = Compare::advance; // fn advance
    let _: fn(&Compare) -> sim::CompareProgress = Compare::progress; // fn progress
    let _: fn(&Compare) -> Option<sim::Comparison> = Compare::comparison; // fn comparison
}

fn sim__CompareProgress() {
    use raftarium::sim::CompareProgress; // path
    { fn pin(it: CompareProgress) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |done: bool, replayed: u64, left: u64| CompareProgress { done, replayed, left }; // fields
}

fn sim__ComparedAnswer() {
    use raftarium::sim::ComparedAnswer; // path
    { fn pin(it: ComparedAnswer) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |answer: Option<kv::Answer>, at_us: u64| ComparedAnswer { answer, at_us }; // fields
}

fn sim__ComparedPair() {
    use raftarium::sim::ComparedPair; // path
    { fn pin(it: ComparedPair) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |key: String, a: Option<String>, b: Option<String>| ComparedPair { key, a, b }; // fields
}

fn sim__ComparedReplica() {
    use raftarium::sim::ComparedReplica; // path
    { fn pin(it: ComparedReplica) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Send + Sync
    let _ = |id: raft::ReplicaId, a: sim::view::ReplicaView, b: sim::view::ReplicaView, log_differs_at: Option<raft::LogIndex>, log_a: Vec<sim::view::EntryView>, log_b: Vec<sim::view::EntryView>, store: Vec<sim::ComparedPair>, store_more: u64| ComparedReplica { id, a, b, log_differs_at, log_a, log_b, store, store_more }; // fields
}

fn sim__ComparedRequest() {
    use raftarium::sim::ComparedRequest; // path
    { fn pin(it: ComparedRequest) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |client: kv::ClientId, sequence: u64, operation: kv::Operation, a: Option<sim::ComparedAnswer>, b: Option<sim::ComparedAnswer>| ComparedRequest { client, sequence, operation, a, b }; // fields
}

fn sim__Comparison() {
    use raftarium::sim::Comparison; // path
    { fn pin(it: Comparison) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Send + Sync
    let _ = |differ_after: Option<sim::Moment>, first: [Option<sim::action::Action>; 2], sides: [sim::Side; 2], replicas: Vec<sim::ComparedReplica>, told: Vec<sim::ComparedRequest>, more_told: u64, same: u64| Comparison { differ_after, first, sides, replicas, told, more_told, same }; // fields
}

fn sim__DeletedBranch() {
    use raftarium::sim::DeletedBranch; // path
    { fn pin(it: DeletedBranch) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |id: sim::BranchId, name: String, branches: u32| DeletedBranch { id, name, branches }; // fields
}

fn sim__Due() {
    use raftarium::sim::Due; // path
    { fn pin(it: Due) -> impl Clone + Debug + PartialEq + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Eq + Send + Sync
    let _ = |at_us: u64, action: sim::action::Action| Due { at_us, action }; // fields
}

fn sim__Goal() {
    use raftarium::sim::Goal; // path
    { fn pin(it: Goal) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |it: Goal| { let _: &Option<u64> = &it.leaders; }; // .leaders
    let _ = |it: Goal| { let _: &Option<sim::action::Target> = &it.leader; }; // .leader
    let _ = |it: Goal| { let _: &Option<u64> = &it.running; }; // .running
    let _ = |it: Goal| { let _: &Option<sim::action::Target> = &it.replica; }; // .replica
    let _ = |it: Goal| { let _: &Option<sim::goal::ReplicaIs> = &it.is; }; // .is
    let _ = |it: Goal| { let _: &Option<Vec<u64>> = &it.log; }; // .log
    let _ = |it: Goal| { let _: &Option<u64> = &it.commit; }; // .commit
    let _ = |it: Goal| { let _: &Option<bool> = &it.skips_term; }; // .skips_term
    let _ = |it: Goal| { let _: &Option<String> = &it.has; }; // .has
    let _ = |it: Goal| { let _: &Option<String> = &it.lacks; }; // .lacks
    let _ = |it: Goal| { let _: &Option<Vec<raft::ReplicaId>> = &it.members; }; // .members
    let _ = |it: Goal| { let _: &Option<sim::action::Target> = &it.longer_than; }; // .longer_than
    let _ = |it: Goal| { let _: &Option<sim::goal::InSync> = &it.in_sync; }; // .in_sync
    let _ = |it: Goal| { let _: &Option<String> = &it.write; }; // .write
    let _ = |it: Goal| { let _: &Option<bool> = &it.taken; }; // .taken
    let _ = |it: Goal| { let _: &Option<u64> = &it.on; }; // .on
    let _ = |it: Goal| { let _: &Option<u64> = &it.copies; }; // .copies
    let _ = |it: Goal| { let _: &Option<bool> = &it.committed; }; // .committed
    let _ = |it: Goal| { let _: &Option<bool> = &it.acknowledged; }; // .acknowledged
    let _ = |it: Goal| { let _: &Option<sim::scenario::StoryEvent> = &it.event; }; // .event
    let _ = |it: Goal| { let _: &Option<kv::ClientId> = &it.client; }; // .client
    let _ = |it: Goal| { let _: &Option<u64> = &it.times; }; // .times
    let _ = |it: Goal| { let _: &Option<u64> = &it.within_us; }; // .within_us
    let _ = |it: Goal| { let _: &Option<String> = &it.did; }; // .did
    let _ = |it: Goal| { let _: &Option<String> = &it.broken; }; // .broken
    let _ = |it: Goal| { let _: &Option<Vec<Goal>> = &it.all; }; // .all
    let _ = |it: Goal| { let _: &Option<Vec<Goal>> = &it.any; }; // .any
    let _ = |it: Goal| { let _: &Option<Box<Goal>> = &it.not; }; // .not
    let _ = |it: Goal| { let _: &Option<Vec<Goal>> = &it.then; }; // .then
    let _ = |it: Goal| { let _: &Option<Box<Goal>> = &it.hold; }; // .hold
    let _ = |it: Goal| { let _: &Option<u64> = &it.for_us; }; // .for_us
    let _: fn(&Goal) -> Vec<String> = Goal::writes; // fn writes
    let _: fn(&str) -> Result<Goal, sim::scenario::ScenarioError> = Goal::from_json; // fn from_json
}

fn sim__GoalView() {
    use raftarium::sim::GoalView; // path
    { fn pin(it: GoalView) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |it: GoalView| { let _: &bool = &it.holds; }; // .holds
    let _ = |it: GoalView| { let _: &Option<sim::Moment> = &it.since; }; // .since
}

fn sim__Intervention() {
    use raftarium::sim::Intervention; // path
    { fn pin(it: Intervention) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |after_events: u64, at_us: u64, action: sim::action::Action| Intervention { after_events, at_us, action }; // fields
}

fn sim__Moment() {
    use raftarium::sim::Moment; // path
    { fn pin(it: Moment) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |events: u64, at_us: u64| Moment { events, at_us }; // fields
    let _: fn(&sim::World) -> Moment = Moment::of; // fn of
}

fn sim__Overview() {
    use raftarium::sim::Overview; // path
    { fn pin(it: Overview) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |from_us: u64, to_us: u64, resolution_us: u64, buckets: Vec<sim::Bucket>| Overview { from_us, to_us, resolution_us, buckets }; // fields
}

fn sim__RecordedBranch() {
    use raftarium::sim::RecordedBranch; // path
    { fn pin(it: RecordedBranch) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |parent: u32, left_at: sim::Moment, name: String, interventions: Vec<sim::Intervention>, digests: Vec<u32>, end: Option<sim::Moment>| RecordedBranch { parent, left_at, name, interventions, digests, end }; // fields
}

fn sim__Recorder() {
    use raftarium::sim::Recorder; // path
    { fn pin(it: Recorder) -> impl Clone + Debug + std::ops::Deref<Target = sim::World> + Send + Sync { it } } // Clone + Debug + std::ops::Deref + Send + Sync
    let _: fn(sim::World) -> Recorder = Recorder::new; // fn new
    let _: fn(&Recorder) -> &[sim::Intervention] = Recorder::interventions; // fn interventions
    let _: fn(&Recorder) -> sim::Recording = Recorder::recording; // fn recording
    let _: fn(&mut Recorder, sim::action::Action) -> Result<(), sim::Refused> = Recorder::apply; // fn apply
    let _: fn(&mut Recorder) -> Result<Option<sim::Due>, sim::Refused> = Recorder::step; // fn step
    let _: fn(&mut Recorder, u64) -> bool = Recorder::step_until; // fn step_until
    let _: fn(&mut Recorder, u64) = Recorder::advance; // fn advance
    let _: fn(&mut Recorder) -> Vec<sim::notice::Notice> = Recorder::take_notices; // fn take_notices
    let _: fn(&Recorder) -> sim::scenario::Ruled<sim::Recording> = Recorder::recording_with_rules; // fn recording_with_rules
}

fn sim__Recording() {
    use raftarium::sim::Recording; // path
    { fn pin(it: Recording) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |format: u32, behaviour: u32, scenario: sim::scenario::Scenario, seed: u64, interventions: Vec<sim::Intervention>, digests: Vec<u32>, digest_bits: u32, name: String, end: Option<sim::Moment>, branches: Vec<sim::RecordedBranch>, shown: Option<sim::ShownMoment>| Recording { format, behaviour, scenario, seed, interventions, digests, digest_bits, name, end, branches, shown }; // fields
    let _: fn(&Recording) -> Result<(), sim::ReplayError> = Recording::check; // fn check
    let _: fn(&Recording) -> Result<Option<sim::CarriedOver>, sim::ReplayError> = Recording::in_this_version; // fn in_this_version
    let _: usize = Recording::JSON_BYTES_MAX; // constant JSON_BYTES_MAX
    let _: fn(sim::scenario::Scenario, u64, Vec<sim::Intervention>) -> Recording = Recording::new; // fn new
    { fn pin(_0: &Recording) -> impl Iterator<Item = flaw::Flaw> { Recording::flaws(_0) } } // fn flaws
    let _: fn(&Recording) -> bool = Recording::is_untouched; // fn is_untouched
    let _: fn(&Recording, usize, u64) -> bool = Recording::is_as_recorded; // fn is_as_recorded
    let _: fn(&Recording, usize) -> Option<Recording> = Recording::line; // fn line
    let _: fn(Recording) -> Recording = Recording::shown_line; // fn shown_line
    let _: fn(&Recording, u64) -> Result<sim::World, sim::ReplayError> = Recording::replay; // fn replay
    let _: fn(&Recording) -> bool = Recording::is_of_another_version; // fn is_of_another_version
    let _: fn(&str) -> Result<Recording, sim::scenario::ScenarioError> = Recording::from_json; // fn from_json
    let _: fn(&str) -> Result<Recording, sim::scenario::ScenarioError> = Recording::held_in_json; // fn held_in_json
    let _: fn(sim::scenario::Scenario) -> Recording = Recording::untouched; // fn untouched
    let _: fn(&Recording) -> Result<sim::World, sim::ReplayError> = Recording::beginning; // fn beginning
    let _: fn(&Recording, &sim::scenario::Rules, u64) -> Result<sim::World, sim::ReplayError> = Recording::replay_with_rules; // fn replay_with_rules
    let _: fn(&str) -> Result<sim::scenario::Ruled<Recording>, sim::scenario::ScenarioError> = Recording::from_json_with_rules; // fn from_json_with_rules
    let _: fn(&Recording, &sim::scenario::Rules) -> Result<sim::World, sim::ReplayError> = Recording::beginning_with_rules; // fn beginning_with_rules
}

fn sim__Seek() {
    use raftarium::sim::Seek; // path
    { fn pin<'a>(it: Seek<'a>) -> impl Debug + Send + Sync { it } } // Debug + Send + Sync
    { fn pin(_0: &mut Seek<'_>, _1: u64) -> sim::SeekProgress { Seek::advance(_0, _1) } } // fn advance
    { fn pin(_0: Seek<'_>) -> sim::SeekProgress { Seek::finish(_0) } } // fn finish
    { fn pin(_0: &Seek<'_>) -> sim::SeekProgress { Seek::progress(_0) } } // fn progress
    { fn pin(_0: Seek<'_>) { Seek::cancel(_0) } } // fn cancel
}

fn sim__SeekProgress() {
    use raftarium::sim::SeekProgress; // path
    { fn pin(it: SeekProgress) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |done: bool, found: bool, now: sim::Moment, replayed: u64, left: u64| SeekProgress { done, found, now, replayed, left }; // fields
}

fn sim__SeekRequest() {
    use raftarium::sim::SeekRequest; // path
    { fn pin(it: SeekRequest) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |branch: Option<sim::BranchId>, to: sim::SeekTo, replica: Option<raft::ReplicaId>| SeekRequest { branch, to, replica }; // fields
    let _: fn(sim::SeekTo) -> SeekRequest = SeekRequest::to; // fn to
    let _: fn(sim::BranchId, sim::SeekTo) -> SeekRequest = SeekRequest::on; // fn on
    let _: fn(SeekRequest, raft::ReplicaId) -> SeekRequest = SeekRequest::about; // fn about
}

fn sim__ShownMoment() {
    use raftarium::sim::ShownMoment; // path
    { fn pin(it: ShownMoment) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |branch: u32, events: u64, at_us: u64, digest: Option<u32>| ShownMoment { branch, events, at_us, digest }; // fields
    let _: fn(&ShownMoment) -> sim::Moment = ShownMoment::moment; // fn moment
    let _: fn(&ShownMoment, &sim::World) -> bool = ShownMoment::is_as_shown; // fn is_as_shown
}

fn sim__Side() {
    use raftarium::sim::Side; // path
    { fn pin(it: Side) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |branch: sim::BranchId, now: sim::Moment, digest: String, leader: Option<raft::ReplicaId>, violation: Option<sim::violation::Violation>, counters: sim::view::Counters| Side { branch, now, digest, leader, violation, counters }; // fields
}

fn sim__StrandedFollower() {
    use raftarium::sim::StrandedFollower; // path
    { fn pin(it: StrandedFollower) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |it: StrandedFollower| { let _: &raft::ReplicaId = &it.replica; }; // .replica
    let _ = |it: StrandedFollower| { let _: &raft::ReplicaId = &it.leader; }; // .leader
    let _ = |it: StrandedFollower| { let _: &raft::Term = &it.term; }; // .term
    let _ = |it: StrandedFollower| { let _: &raft::LogIndex = &it.last_index; }; // .last_index
    let _ = |it: StrandedFollower| { let _: &raft::LogIndex = &it.match_index; }; // .match_index
    let _ = |it: StrandedFollower| { let _: &String = &it.why; }; // .why
    let _ = |it: StrandedFollower| { let _: &String = &it.remedy; }; // .remedy
}

fn sim__Timeline() {
    use raftarium::sim::Timeline; // path
    { fn pin(it: Timeline) -> impl Clone + Debug + Send + Sync { it } } // Clone + Debug + Send + Sync
    let _: fn(&Timeline) -> sim::Branches = Timeline::branches; // fn branches
    let _: fn(&mut Timeline, sim::BranchId, &str) -> Result<(), sim::TimelineError> = Timeline::rename; // fn rename
    let _: fn(&mut Timeline, sim::BranchId) -> Result<(), sim::TimelineError> = Timeline::delete; // fn delete
    let _: fn(&mut Timeline, sim::BranchId, u64) -> Result<(), sim::TimelineError> = Timeline::note_difference; // fn note_difference
    let _: fn(&mut Timeline, sim::BranchId) -> Result<(), sim::TimelineError> = Timeline::restore; // fn restore
    let _: fn(&Timeline, sim::BranchId, sim::BranchId, Option<u64>) -> Result<sim::Compare, sim::TimelineError> = Timeline::compare; // fn compare
    let _: fn(sim::Recording) -> Result<Timeline, sim::ReplayError> = Timeline::follow; // fn follow
    let _: fn(&Timeline) -> sim::Recording = Timeline::recording; // fn recording
    let _: fn(&Timeline) -> sim::Recording = Timeline::tree; // fn tree
    let _: fn(&Timeline, sim::BranchId, u64, u64, usize) -> Result<sim::Overview, sim::TimelineError> = Timeline::overview; // fn overview
    let _: fn(&Timeline, sim::BranchId, u64, u64, usize) -> Result<Vec<sim::notice::Notice>, sim::TimelineError> = Timeline::marks; // fn marks
    let _: fn(&Timeline, usize) -> Vec<sim::notice::Notice> = Timeline::journal; // fn journal
    let _: fn(sim::scenario::Scenario, u64) -> Timeline = Timeline::new; // fn new
    let _: fn(&Timeline) -> &sim::World = Timeline::world; // fn world
    let _: fn(&Timeline) -> sim::BranchId = Timeline::shown; // fn shown
    let _: fn(&Timeline) -> Option<sim::Due> = Timeline::next_due; // fn next_due
    let _: fn(&Timeline) -> Option<u64> = Timeline::due_at; // fn due_at
    let _: fn(&mut Timeline) -> Vec<sim::notice::Notice> = Timeline::take_notices; // fn take_notices
    { fn pin(_0: &Timeline, _1: u64) -> impl std::iter::DoubleEndedIterator { Timeline::recent(_0, _1) } } // fn recent
    let _: fn(&mut Timeline, sim::action::Action) -> Result<(), sim::TimelineError> = Timeline::apply; // fn apply
    let _: fn(&mut Timeline) -> Result<Option<sim::Due>, sim::TimelineError> = Timeline::step; // fn step
    let _: fn(&mut Timeline) -> bool = Timeline::tidy; // fn tidy
    let _: fn(&mut Timeline, u64) = Timeline::advance; // fn advance
    let _: fn(&mut Timeline, Vec<sim::Goal>, u64) -> Result<(), sim::scenario::ScenarioError> = Timeline::pursue; // fn pursue
    let _: fn(&mut Timeline, u64) -> Result<(), sim::TimelineError> = Timeline::rewind; // fn rewind
    let _: fn(&Timeline) -> u64 = Timeline::replayed; // fn replayed
    let _: fn(&Timeline) -> sim::Weight = Timeline::weight; // fn weight
    let _: fn(&Timeline) -> usize = Timeline::copies; // fn copies
    let _: fn(&mut Timeline, sim::SeekRequest) -> Result<sim::Seek<'_>, sim::TimelineError> = Timeline::seek; // fn seek
    let _: fn(&mut Timeline) -> Option<sim::Seek<'_>> = Timeline::seeking; // fn seeking
    let _: fn(&Timeline, sim::BranchId, u64, u64) -> Result<sim::Tracing, sim::TimelineError> = Timeline::trace; // fn trace
    let _: fn(&Timeline, sim::why::Question, Option<&sim::causality::CausalGraph>) -> Option<sim::why::Why> = Timeline::why; // fn why
    let _: fn(sim::Recording, &sim::scenario::Rules) -> Result<Timeline, sim::ReplayError> = Timeline::follow_with_rules; // fn follow_with_rules
    let _: fn(&Timeline) -> sim::scenario::Ruled<sim::Recording> = Timeline::recording_with_rules; // fn recording_with_rules
    let _: fn(&Timeline) -> sim::scenario::Ruled<sim::Recording> = Timeline::tree_with_rules; // fn tree_with_rules
    let _: fn(sim::scenario::Scenario, u64, sim::scenario::Rules) -> Timeline = Timeline::with_rules; // fn with_rules
}

fn sim__TraceProgress() {
    use raftarium::sim::TraceProgress; // path
    { fn pin(it: TraceProgress) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |done: bool, replayed: u64, upto_us: u64, happenings: u32, full: bool| TraceProgress { done, replayed, upto_us, happenings, full }; // fields
}

fn sim__Tracing() {
    use raftarium::sim::Tracing; // path
    { fn pin(it: Tracing) -> impl Clone + Debug + Send + Sync { it } } // Clone + Debug + Send + Sync
    let _: fn(&mut Tracing, &sim::Timeline, u64) -> sim::TraceProgress = Tracing::advance; // fn advance
    let _: fn(Tracing, u32) -> Tracing = Tracing::with_room; // fn with_room
    let _: fn(&mut Tracing, u64) = Tracing::extend; // fn extend
    let _: fn(&Tracing) -> sim::BranchId = Tracing::branch; // fn branch
    let _: fn(&Tracing) -> u64 = Tracing::from_us; // fn from_us
    let _: fn(&Tracing) -> u64 = Tracing::to_us; // fn to_us
    let _: fn(&Tracing) -> &sim::causality::CausalGraph = Tracing::graph; // fn graph
    let _: fn(&Tracing, &sim::Timeline) -> sim::TraceProgress = Tracing::progress; // fn progress
}

fn sim__Weight() {
    use raftarium::sim::Weight; // path
    { fn pin(it: Weight) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |world: u64, checkpoints: u64, interventions: u64, chronicles: u64| Weight { world, checkpoints, interventions, chronicles }; // fields
}

fn sim__World() {
    use raftarium::sim::World; // path
    { fn pin(it: World) -> impl Clone + Debug + Send + Sync { it } } // Clone + Debug + Send + Sync
    let _: fn(&mut World, Vec<sim::Goal>, u64) -> Result<(), sim::scenario::ScenarioError> = World::pursue; // fn pursue
    let _: fn(&World) -> Vec<sim::GoalView> = World::goals; // fn goals
    let _: fn(&World) -> Vec<sim::StrandedFollower> = World::stranded_followers; // fn stranded_followers
    let _: fn(&World, sim::why::Question) -> Option<sim::why::Why> = World::why; // fn why
    let _: fn(&World, raft::ReplicaId, raft::LogIndex) -> bool = World::is_committed; // fn is_committed
    let _: fn(&World) -> sim::view::View = World::view; // fn view
    { fn pin(_0: &World) -> impl Iterator<Item = sim::view::MessageView> { World::messages(_0) } } // fn messages
    let _: fn(&World, sim::action::MessageId) -> Option<sim::view::MessageDetail> = World::message_detail; // fn message_detail
    let _: fn(&World, raft::ReplicaId, usize) -> Result<sim::view::ReplicaDetail, sim::Refused> = World::replica_detail; // fn replica_detail
    let _: fn(&World, raft::ReplicaId, usize) -> Result<Vec<sim::view::PairView>, sim::Refused> = World::store; // fn store
    let _: fn(&World) -> sim::view::Counters = World::counters; // fn counters
    let _: fn(&World) -> Vec<sim::view::StoryMoment> = World::story; // fn story
    { fn pin(_0: &World) -> impl Iterator<Item = sim::view::EntryView> { World::applied(_0) } } // fn applied
    let _: fn(&World) -> flaw::Flaws = World::flaws; // fn flaws
    let _: fn(&World) -> Option<&'static str> = World::idle_flaw; // fn idle_flaw
    let _: fn(&World, flaw::Flaw) -> Option<&'static str> = World::why_idle; // fn why_idle
    let _: fn(&World) -> sim::view::LogsView = World::logs; // fn logs
    let _: fn(&World) -> sim::view::View = World::view_with_commands; // fn view_with_commands
    let _: fn(&World, raft::LogIndex, usize) -> Vec<i64> = World::log_window; // fn log_window
    let _: fn(&World, raft::ReplicaId, raft::LogIndex, usize) -> Result<Vec<String>, sim::Refused> = World::log_commands; // fn log_commands
    let _: fn(&World, raft::ReplicaId, raft::LogIndex) -> Result<Option<sim::view::EntryView>, sim::Refused> = World::entry; // fn entry
    let _: fn(sim::scenario::Scenario, u64) -> World = World::new; // fn new
    let _: fn(&World) -> Option<sim::Due> = World::next_due; // fn next_due
    let _: fn(&World) -> Option<u64> = World::due_at; // fn due_at
    let _: fn(&World, &sim::action::Action) -> bool = World::is_due; // fn is_due
    let _: fn(&mut World, sim::action::Action) -> Result<(), sim::Refused> = World::apply; // fn apply
    let _: fn(&World, &sim::action::Action) -> Option<sim::Refused> = World::refusal; // fn refusal
    let _: fn(&mut World) -> Result<Option<sim::Due>, sim::Refused> = World::step; // fn step
    let _: fn(&mut World, u64) = World::advance; // fn advance
    let _: fn(&mut World, u64) -> bool = World::step_until; // fn step_until
    let _: fn(&mut World, u64) = World::run_until; // fn run_until
    let _: fn(&World) -> u64 = World::now_us; // fn now_us
    let _: fn(&World) -> u64 = World::events; // fn events
    let _: fn(&World) -> u64 = World::digest; // fn digest
    let _: fn(&World) -> u64 = World::seed; // fn seed
    let _: fn(&World) -> &sim::scenario::Scenario = World::scenario; // fn scenario
    let _: fn(&World) -> Option<&sim::violation::Violation> = World::violation; // fn violation
    let _: fn(&World) -> &[sim::violation::Violation] = World::broken; // fn broken
    let _: fn(&World) -> &[raft::ReplicaId] = World::forgetful; // fn forgetful
    let _: fn(&World, kv::ClientId) -> Option<u64> = World::last_sequence; // fn last_sequence
    let _: fn(&mut World) -> Vec<sim::notice::Notice> = World::take_notices; // fn take_notices
    let _: fn(&World) -> u64 = World::notices_missed; // fn notices_missed
    let _: fn(&World) -> &sim::scenario::Rules = World::rules; // fn rules
    let _: fn(sim::scenario::Scenario, u64, sim::scenario::Rules) -> World = World::with_rules; // fn with_rules
}

fn sim__view__BodyView() {
    use raftarium::sim::view::BodyView; // path
    { fn pin(it: BodyView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |_0: raft::Body| BodyView::Raft(_0); // Raft
    let _ = |_0: sim::view::ClientBodyView| BodyView::Client(_0); // Client
    let _ = |it: BodyView| match it { BodyView::Raft { .. } | BodyView::Client { .. } => {} }; // all variants
}

fn sim__view__ClientBodyView() {
    use raftarium::sim::view::ClientBodyView; // path
    { fn pin(it: ClientBodyView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |command: sim::view::CommandView| ClientBodyView::Request { command }; // Request
    let _ = |sequence: u64, answer: kv::Answer| ClientBodyView::Answer { sequence, answer }; // Answer
    let _ = |sequence: u64| ClientBodyView::Busy { sequence }; // Busy
    let _ = |sequence: u64, leader: Option<raft::ReplicaId>| ClientBodyView::Redirect { sequence, leader }; // Redirect
    let _ = |it: ClientBodyView| match it { ClientBodyView::Request { .. } | ClientBodyView::Answer { .. } | ClientBodyView::Busy { .. } | ClientBodyView::Redirect { .. } => {} }; // all variants
}

fn sim__view__Endpoint() {
    use raftarium::sim::view::Endpoint; // path
    { fn pin(it: Endpoint) -> impl Clone + Debug + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Ord + PartialEq + PartialOrd + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |_0: raft::ReplicaId| Endpoint::Replica(_0); // Replica
    let _ = |_0: kv::ClientId| Endpoint::Client(_0); // Client
    let _ = |it: Endpoint| match it { Endpoint::Replica { .. } | Endpoint::Client { .. } => {} }; // all variants
}

fn sim__view__FollowerState() {
    use raftarium::sim::view::FollowerState; // path
    { fn pin(it: FollowerState) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |awaiting: bool| FollowerState::Probe { awaiting }; // Probe
    let _ = |messages: u32, bytes: u64| FollowerState::Replicate { messages, bytes }; // Replicate
    let _ = |sent: u64, total: u64| FollowerState::Snapshot { sent, total }; // Snapshot
    let _ = |it: FollowerState| match it { FollowerState::Probe { .. } | FollowerState::Replicate { .. } | FollowerState::Snapshot { .. } => {} }; // all variants
}

fn sim__view__MemberKind() {
    use raftarium::sim::view::MemberKind; // path
    { fn pin(it: MemberKind) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = MemberKind::Voter; // Voter
    let _ = MemberKind::Outgoing; // Outgoing
    let _ = MemberKind::Learner; // Learner
    let _ = MemberKind::Outsider; // Outsider
    let _ = |it: MemberKind| match it { MemberKind::Voter { .. } | MemberKind::Outgoing { .. } | MemberKind::Learner { .. } | MemberKind::Outsider { .. } => {} }; // all variants
}

fn sim__view__MessageKind() {
    use raftarium::sim::view::MessageKind; // path
    { fn pin(it: MessageKind) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = MessageKind::RequestVote; // RequestVote
    let _ = MessageKind::VoteGranted; // VoteGranted
    let _ = MessageKind::VoteDenied; // VoteDenied
    let _ = MessageKind::Heartbeat; // Heartbeat
    let _ = MessageKind::AppendEntries; // AppendEntries
    let _ = MessageKind::AppendAccepted; // AppendAccepted
    let _ = MessageKind::AppendRejected; // AppendRejected
    let _ = MessageKind::ClientRequest; // ClientRequest
    let _ = MessageKind::ClientAnswer; // ClientAnswer
    let _ = MessageKind::ClientRedirect; // ClientRedirect
    let _ = MessageKind::RequestPreVote; // RequestPreVote
    let _ = MessageKind::PreVoteGranted; // PreVoteGranted
    let _ = MessageKind::PreVoteDenied; // PreVoteDenied
    let _ = MessageKind::InstallSnapshot; // InstallSnapshot
    let _ = MessageKind::SnapshotReceived; // SnapshotReceived
    let _ = MessageKind::ReadIndex; // ReadIndex
    let _ = MessageKind::ReadIndexAnswer; // ReadIndexAnswer
    let _ = MessageKind::TimeoutNow; // TimeoutNow
    let _ = MessageKind::FetchLog; // FetchLog
    let _ = MessageKind::FetchedEntries; // FetchedEntries
    let _ = MessageKind::FetchedSnapshot; // FetchedSnapshot
    let _ = |it: MessageKind| match it { MessageKind::RequestVote { .. } | MessageKind::VoteGranted { .. } | MessageKind::VoteDenied { .. } | MessageKind::Heartbeat { .. } | MessageKind::AppendEntries { .. } | MessageKind::AppendAccepted { .. } | MessageKind::AppendRejected { .. } | MessageKind::ClientRequest { .. } | MessageKind::ClientAnswer { .. } | MessageKind::ClientRedirect { .. } | MessageKind::RequestPreVote { .. } | MessageKind::PreVoteGranted { .. } | MessageKind::PreVoteDenied { .. } | MessageKind::InstallSnapshot { .. } | MessageKind::SnapshotReceived { .. } | MessageKind::ReadIndex { .. } | MessageKind::ReadIndexAnswer { .. } | MessageKind::TimeoutNow { .. } | MessageKind::FetchLog { .. } | MessageKind::FetchedEntries { .. } | MessageKind::FetchedSnapshot { .. } => {} }; // all variants
    let _: [MessageKind; 21] = MessageKind::ALL; // constant ALL
}

fn sim__view__RoleKind() {
    use raftarium::sim::view::RoleKind; // path
    { fn pin(it: RoleKind) -> impl Clone + Debug + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = RoleKind::Follower; // Follower
    let _ = RoleKind::PreCandidate; // PreCandidate
    let _ = RoleKind::Candidate; // Candidate
    let _ = RoleKind::Leader; // Leader
    let _ = |it: RoleKind| match it { RoleKind::Follower { .. } | RoleKind::PreCandidate { .. } | RoleKind::Candidate { .. } | RoleKind::Leader { .. } => {} }; // all variants
}

fn sim__view__Status() {
    use raftarium::sim::view::Status; // path
    { fn pin(it: Status) -> impl Clone + Debug + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = Status::Running; // Running
    let _ = Status::Paused; // Paused
    let _ = Status::Crashed; // Crashed
    let _ = |it: Status| match it { Status::Running { .. } | Status::Paused { .. } | Status::Crashed { .. } => {} }; // all variants
}

fn sim__view() {
    use raftarium::sim::view::lease as _; // mod lease
    use raftarium::sim::view::trace as _; // mod trace
}

fn sim__view__lease() {
    use raftarium::sim::view::lease::BrokenLease as _; // enum BrokenLease
}

fn sim__view__ClientView() {
    use raftarium::sim::view::ClientView; // path
    { fn pin(it: ClientView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |id: kv::ClientId, believed_leader: Option<raft::ReplicaId>, current: Option<sim::view::RequestView>, queued: u32, away: bool| ClientView { id, believed_leader, current, queued, away }; // fields
}

fn sim__view__CommandView() {
    use raftarium::sim::view::CommandView; // path
    { fn pin(it: CommandView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |client: kv::ClientId, sequence: u64, operation: kv::Operation| CommandView { client, sequence, operation }; // fields
}

fn sim__view__Counters() {
    use raftarium::sim::view::Counters; // path
    { fn pin(it: Counters) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |replica_messages: u64, client_messages: u64, lost_messages: u64, committed_entries: u64, answered_operations: u64, abandoned_operations: u64, retried_operations: u64, elections_won: u64, truncations: u64, snapshots_taken: u64, snapshots_installed: u64, transfers: u64, sessions_renewed: u64, stale_reads: u64| Counters { replica_messages, client_messages, lost_messages, committed_entries, answered_operations, abandoned_operations, retried_operations, elections_won, truncations, snapshots_taken, snapshots_installed, transfers, sessions_renewed, stale_reads }; // fields
}

fn sim__view__DecisionView() {
    use raftarium::sim::view::DecisionView; // path
    { fn pin(it: DecisionView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |at_us: u64, decision: raft::Decision| DecisionView { at_us, decision }; // fields
}

fn sim__view__DiskView() {
    use raftarium::sim::view::DiskView; // path
    { fn pin(it: DiskView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |term: raft::Term, voted_for: Option<raft::ReplicaId>, last_index: raft::LogIndex, waiting: u32, write_us_max: u64| DiskView { term, voted_for, last_index, waiting, write_us_max }; // fields
}

fn sim__view__EntryView() {
    use raftarium::sim::view::EntryView; // path
    { fn pin(it: EntryView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |index: raft::LogIndex, term: raft::Term, command: Option<sim::view::CommandView>, membership: Option<sim::view::MembershipView>| EntryView { index, term, command, membership }; // fields
}

fn sim__view__FollowerView() {
    use raftarium::sim::view::FollowerView; // path
    { fn pin(it: FollowerView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |id: raft::ReplicaId, next_index: raft::LogIndex, match_index: raft::LogIndex, state: sim::view::FollowerState, silent: bool, log_kept_after: Option<raft::LogIndex>| FollowerView { id, next_index, match_index, state, silent, log_kept_after }; // fields
}

fn sim__view__LinkView() {
    use raftarium::sim::view::LinkView; // path
    { fn pin(it: LinkView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |from: raft::ReplicaId, to: raft::ReplicaId| LinkView { from, to }; // fields
}

fn sim__view__LogRange() {
    use raftarium::sim::view::LogRange; // path
    { fn pin(it: LogRange) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |first_index: raft::LogIndex, last_index: raft::LogIndex| LogRange { first_index, last_index }; // fields
}

fn sim__view__LogView() {
    use raftarium::sim::view::LogView; // path
    { fn pin(it: LogView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |first_index: raft::LogIndex, terms: Vec<raft::Term>, commands: Option<Vec<String>>, last_index: raft::LogIndex| LogView { first_index, terms, commands, last_index }; // fields
}

fn sim__view__LogsView() {
    use raftarium::sim::view::LogsView; // path
    { fn pin(it: LogsView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |newest: raft::ReplicaId, first_index: raft::LogIndex, last_index: raft::LogIndex, differ: Option<sim::view::LogRange>, runs: Vec<sim::view::TermRun>| LogsView { newest, first_index, last_index, differ, runs }; // fields
}

fn sim__view__MembershipView() {
    use raftarium::sim::view::MembershipView; // path
    { fn pin(it: MembershipView) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |index: raft::LogIndex, voters: Vec<raft::ReplicaId>, outgoing: Vec<raft::ReplicaId>, learners: Vec<raft::ReplicaId>, wish: Option<Vec<raft::ReplicaId>>| MembershipView { index, voters, outgoing, learners, wish }; // fields
}

fn sim__view__MessageDetail() {
    use raftarium::sim::view::MessageDetail; // path
    { fn pin(it: MessageDetail) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |view: sim::view::MessageView, body: sim::view::BodyView, entries: Vec<sim::view::EntryView>, chunk_bytes: u64, short: String| MessageDetail { view, body, entries, chunk_bytes, short }; // fields
}

fn sim__view__MessageView() {
    use raftarium::sim::view::MessageView; // path
    { fn pin(it: MessageView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |id: sim::action::MessageId, from: sim::view::Endpoint, to: sim::view::Endpoint, kind: sim::view::MessageKind, term: raft::Term, entries: u32, sent_us: u64, arrive_us: u64, lost_us: Option<u64>, held_us: Option<u64>, duplicate: bool| MessageView { id, from, to, kind, term, entries, sent_us, arrive_us, lost_us, held_us, duplicate }; // fields
}

fn sim__view__PairView() {
    use raftarium::sim::view::PairView; // path
    { fn pin(it: PairView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |key: String, value: String| PairView { key, value }; // fields
}

fn sim__view__ReceivingView() {
    use raftarium::sim::view::ReceivingView; // path
    { fn pin(it: ReceivingView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |received: u64, total: u64| ReceivingView { received, total }; // fields
}

fn sim__view__ReplicaDetail() {
    use raftarium::sim::view::ReplicaDetail; // path
    { fn pin(it: ReplicaDetail) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |view: sim::view::ReplicaView, entries: Vec<sim::view::EntryView>, followers: Vec<sim::view::FollowerView>, timer_ticks: Option<sim::view::TimerTicks>, decisions: Vec<sim::view::DecisionView>, pending_requests: u32, disk: sim::view::DiskView, sessions: Vec<sim::view::SessionView>, sessions_open: u32| ReplicaDetail { view, entries, followers, timer_ticks, decisions, pending_requests, disk, sessions, sessions_open }; // fields
}

fn sim__view__ReplicaView() {
    use raftarium::sim::view::ReplicaView; // path
    { fn pin(it: ReplicaView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |id: raft::ReplicaId, status: sim::view::Status, role: sim::view::RoleKind, term: raft::Term, voted_for: Option<raft::ReplicaId>, leader: Option<raft::ReplicaId>, votes: Vec<raft::ReplicaId>, membership: sim::view::MembershipView, standing: sim::view::MemberKind, snapshot_index: raft::LogIndex, receiving: Option<sim::view::ReceivingView>, lease_until_us: Option<u64>, handing_over_to: Option<raft::ReplicaId>, waiting_reads: u32, waiting_requests: u32, timer: Option<sim::view::TimerView>, clock_rate_ppm: u32, next_tick_us: Option<u64>, stalled_until_us: Option<u64>, log: sim::view::LogView, durable_index: raft::LogIndex, commit_index: raft::LogIndex, last_applied: raft::LogIndex, writing: bool, corrupt: bool, forgetful: bool, keys: u32| ReplicaView { id, status, role, term, voted_for, leader, votes, membership, standing, snapshot_index, receiving, lease_until_us, handing_over_to, waiting_reads, waiting_requests, timer, clock_rate_ppm, next_tick_us, stalled_until_us, log, durable_index, commit_index, last_applied, writing, corrupt, forgetful, keys }; // fields
}

fn sim__view__RequestView() {
    use raftarium::sim::view::RequestView; // path
    { fn pin(it: RequestView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |sequence: u64, operation: kv::Operation, since_us: u64, attempts: u32, asked: Option<raft::ReplicaId>| RequestView { sequence, operation, since_us, attempts, asked }; // fields
}

fn sim__view__SessionView() {
    use raftarium::sim::view::SessionView; // path
    { fn pin(it: SessionView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |client: kv::ClientId, number: u32, sequence: u64, answer: kv::Answer, used_us: u64| SessionView { client, number, sequence, answer, used_us }; // fields
}

fn sim__view__StoryMoment() {
    use raftarium::sim::view::StoryMoment; // path
    { fn pin(it: StoryMoment) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |events: u64, at_us: u64| StoryMoment { events, at_us }; // fields
}

fn sim__view__TermRun() {
    use raftarium::sim::view::TermRun; // path
    { fn pin(it: TermRun) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |first_index: raft::LogIndex, term: raft::Term| TermRun { first_index, term }; // fields
}

fn sim__view__TimerTicks() {
    use raftarium::sim::view::TimerTicks; // path
    { fn pin(it: TimerTicks) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |elapsed: u32, timeout: u32| TimerTicks { elapsed, timeout }; // fields
}

fn sim__view__TimerView() {
    use raftarium::sim::view::TimerView; // path
    { fn pin(it: TimerView) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |set_us: u64, due_us: u64| TimerView { set_us, due_us }; // fields
}

fn sim__view__View() {
    use raftarium::sim::view::View; // path
    { fn pin(it: View) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |now_us: u64, events: u64, leader: Option<raft::ReplicaId>, replicas: Vec<sim::view::ReplicaView>, clients: Vec<sim::view::ClientView>, cuts: Vec<sim::view::LinkView>, clogs: Vec<sim::view::LinkView>, workload: sim::scenario::Workload, protocol: sim::scenario::Protocol, timing: sim::scenario::Timers, snapshots: sim::scenario::SnapshotSettings, counters: sim::view::Counters, violation: Option<sim::violation::Violation>, broken: Vec<sim::violation::Violation>, flaws: Vec<flaw::Flaw>, mended_flaws: Vec<flaw::Flaw>| View { now_us, events, leader, replicas, clients, cuts, clogs, workload, protocol, timing, snapshots, counters, violation, broken, flaws, mended_flaws }; // fields
}

fn sim__view__trace() {
    use raftarium::sim::view::trace::LossCause as _; // enum LossCause
    use raftarium::sim::view::trace::Stuck as _; // enum Stuck
    use raftarium::sim::view::trace::TraceEvent as _; // enum TraceEvent
    use raftarium::sim::view::trace::Notice as _; // struct Notice
    { fn pin(it: sim::view::trace::Happening) -> sim::notice::TraceEvent { it } } // type Happening
}

fn sim__violation__Lacking() {
    use raftarium::sim::violation::Lacking; // path
    { fn pin(it: Lacking) -> impl Clone + Debug + serde::de::DeserializeOwned + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = Lacking::Term; // Term
    let _ = Lacking::Vote; // Vote
    let _ = Lacking::Entries; // Entries
    let _ = Lacking::Snapshot; // Snapshot
    let _ = |it: Lacking| match it { Lacking::Term { .. } | Lacking::Vote { .. } | Lacking::Entries { .. } | Lacking::Snapshot { .. } => {} }; // all variants
}

fn sim__violation__Ratchet() {
    use raftarium::sim::violation::Ratchet; // path
    { fn pin(it: Ratchet) -> impl Clone + Debug + serde::de::DeserializeOwned + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = Ratchet::Term; // Term
    let _ = Ratchet::DurableTerm; // DurableTerm
    let _ = Ratchet::Commit; // Commit
    let _ = Ratchet::Applied; // Applied
    let _ = Ratchet::Match; // Match
    let _ = |it: Ratchet| match it { Ratchet::Term { .. } | Ratchet::DurableTerm { .. } | Ratchet::Commit { .. } | Ratchet::Applied { .. } | Ratchet::Match { .. } => {} }; // all variants
}

fn sim__violation__Violation() {
    use raftarium::sim::violation::Violation; // path
    { fn pin(it: Violation) -> impl Clone + Debug + serde::de::DeserializeOwned + Display + std::error::Error + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + Display + std::error::Error + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |term: raft::Term, first: raft::ReplicaId, second: raft::ReplicaId| Violation::ElectionSafety { term, first, second }; // ElectionSafety
    let _ = |leader: raft::ReplicaId, term: raft::Term, index: raft::LogIndex| Violation::LeaderAppendOnly { leader, term, index }; // LeaderAppendOnly
    let _ = |replica: raft::ReplicaId, index: raft::LogIndex, term: raft::Term| Violation::LogMatching { replica, index, term }; // LogMatching
    let _ = |leader: raft::ReplicaId, term: raft::Term, index: raft::LogIndex, committed_in: raft::Term| Violation::LeaderCompleteness { leader, term, index, committed_in }; // LeaderCompleteness
    let _ = |replica: raft::ReplicaId, index: raft::LogIndex| Violation::StateMachineSafety { replica, index }; // StateMachineSafety
    let _ = |replica: raft::ReplicaId, index: raft::LogIndex| Violation::CommittedStays { replica, index }; // CommittedStays
    let _ = |replica: raft::ReplicaId, index: raft::LogIndex| Violation::CommittedOnQuorum { replica, index }; // CommittedOnQuorum
    let _ = |replica: raft::ReplicaId, what: sim::violation::Ratchet, from: u64, to: u64| Violation::NeverBack { replica, what, from, to }; // NeverBack
    let _ = |leader: raft::ReplicaId, successor: raft::ReplicaId, last: raft::LogIndex, durable_index: raft::LogIndex| Violation::PreparedSuccessor { leader, successor, last, durable_index }; // PreparedSuccessor
    let _ = |replica: raft::ReplicaId, term: raft::Term, first: raft::ReplicaId, second: Option<raft::ReplicaId>| Violation::OneVoteATerm { replica, term, first, second }; // OneVoteATerm
    let _ = |replica: raft::ReplicaId, snapshot: raft::LogIndex, applied: raft::LogIndex, commit: raft::LogIndex, last: raft::LogIndex| Violation::IndexOrder { replica, snapshot, applied, commit, last }; // IndexOrder
    let _ = |leader: raft::ReplicaId, follower: raft::ReplicaId, match_index: raft::LogIndex, next_index: raft::LogIndex, durable_index: raft::LogIndex| Violation::MatchIndex { leader, follower, match_index, next_index, durable_index }; // MatchIndex
    let _ = |replica: raft::ReplicaId, index: raft::LogIndex| Violation::EqualState { replica, index }; // EqualState
    let _ = |replica: raft::ReplicaId, first: raft::LogIndex, second: raft::LogIndex| Violation::OneUncommittedMembership { replica, first, second }; // OneUncommittedMembership
    let _ = |replica: raft::ReplicaId, index: raft::LogIndex, latest: raft::LogIndex| Violation::MembershipOfLog { replica, index, latest }; // MembershipOfLog
    let _ = |replica: raft::ReplicaId, to: raft::ReplicaId, term: raft::Term, lacks: sim::violation::Lacking| Violation::WriteBeforeSend { replica, to, term, lacks }; // WriteBeforeSend
    let _ = |index: raft::LogIndex, client: kv::ClientId, sequence: u64| Violation::NoPhantomWrites { index, client, sequence }; // NoPhantomWrites
    let _ = |index: raft::LogIndex, client: kv::ClientId, sequence: u64| Violation::ExactlyOnce { index, client, sequence }; // ExactlyOnce
    let _ = |index: raft::LogIndex, client: kv::ClientId, sequence: u64| Violation::AcknowledgedStays { index, client, sequence }; // AcknowledgedStays
    let _ = |replica: raft::ReplicaId, client: kv::ClientId, committed_index: raft::LogIndex, read_index: raft::LogIndex| Violation::NoStaleRead { replica, client, committed_index, read_index }; // NoStaleRead
    let _ = |it: Violation| match it { Violation::ElectionSafety { .. } | Violation::LeaderAppendOnly { .. } | Violation::LogMatching { .. } | Violation::LeaderCompleteness { .. } | Violation::StateMachineSafety { .. } | Violation::CommittedStays { .. } | Violation::CommittedOnQuorum { .. } | Violation::NeverBack { .. } | Violation::PreparedSuccessor { .. } | Violation::OneVoteATerm { .. } | Violation::IndexOrder { .. } | Violation::MatchIndex { .. } | Violation::EqualState { .. } | Violation::OneUncommittedMembership { .. } | Violation::MembershipOfLog { .. } | Violation::WriteBeforeSend { .. } | Violation::NoPhantomWrites { .. } | Violation::ExactlyOnce { .. } | Violation::AcknowledgedStays { .. } | Violation::NoStaleRead { .. } => {} }; // all variants
    let _: fn(&Violation) -> &'static sim::property::Property = Violation::property; // fn property
}

fn sim__violation() {
    let _: fn(&[raft::ReplicaId]) -> String = sim::violation::disks_fault; // fn disks_fault
}

fn sim__why__Question() {
    use raftarium::sim::why::Question; // path
    { fn pin(it: Question) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |replica: raft::ReplicaId, index: raft::LogIndex| Question::Entry { replica, index }; // Entry
    let _ = |message: sim::action::MessageId| Question::Message { message }; // Message
    let _ = |replica: raft::ReplicaId| Question::Replica { replica }; // Replica
    let _ = |replica: raft::ReplicaId| Question::Vote { replica }; // Vote
    let _ = |replica: raft::ReplicaId| Question::Read { replica }; // Read
    let _ = |client: kv::ClientId| Question::Client { client }; // Client
    let _ = || Question::Change {  }; // Change
    let _ = || Question::Cluster {  }; // Cluster
    let _ = || Question::Moment {  }; // Moment
    let _ = |it: Question| match it { Question::Entry { .. } | Question::Message { .. } | Question::Replica { .. } | Question::Vote { .. } | Question::Read { .. } | Question::Client { .. } | Question::Change { .. } | Question::Cluster { .. } | Question::Moment { .. } => {} }; // all variants
}

fn sim__why__Why() {
    use raftarium::sim::why::Why; // path
    { fn pin(it: Why) -> impl Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |answer: String, rule: &'static str, decision: Option<raft::Decision>, needs: Vec<String>, broken: Option<String>, trail: Option<sim::causality::Trail>| Why { answer, rule, decision, needs, broken, trail }; // fields
}

fn text() {
    let _: fn(&sim::action::Action) -> String = text::action; // fn action
    let _: fn(raft::ReplicaId, &raft::Decision) -> String = text::decision; // fn decision
    let _: fn(&sim::notice::TraceEvent) -> Option<String> = text::event; // fn event
    let _: fn(u64) -> String = text::seconds; // fn seconds
}

fn kv__node__NodeRole() {
    use raftarium::kv::node::NodeRole; // path
    { fn pin(it: NodeRole) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = NodeRole::Follower; // Follower
    let _ = NodeRole::PreCandidate; // PreCandidate
    let _ = NodeRole::Candidate; // Candidate
    let _ = NodeRole::Leader; // Leader
}

fn kv__node__FollowerStatus() {
    use raftarium::kv::node::FollowerStatus; // path
    { fn pin(it: FollowerStatus) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |it: FollowerStatus| { let _: &raft::ReplicaId = &it.id; }; // .id
    let _ = |it: FollowerStatus| { let _: &u64 = &it.lag; }; // .lag
    let _ = |it: FollowerStatus| { let _: &u32 = &it.silent_ticks; }; // .silent_ticks
    let _ = |it: FollowerStatus| { let _: &bool = &it.needs_snapshot; }; // .needs_snapshot
    let _ = |it: FollowerStatus| { let _: &bool = &it.stranded; }; // .stranded
}

fn kv__node__SnapshotError() {
    use raftarium::kv::node::SnapshotError; // path
    { fn pin(it: SnapshotError) -> impl Clone + Debug + Display + std::error::Error + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + Display + std::error::Error + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |it: SnapshotError| { let _: &u64 = &it.bytes; }; // .bytes
}

fn kv__node__Status() {
    use raftarium::kv::node::Status; // path
    { fn pin(it: Status) -> impl Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _ = |it: Status| { let _: &raft::ReplicaId = &it.id; }; // .id
    let _ = |it: Status| { let _: &kv::node::NodeRole = &it.role; }; // .role
    let _ = |it: Status| { let _: &raft::Term = &it.term; }; // .term
    let _ = |it: Status| { let _: &Option<raft::ReplicaId> = &it.leader; }; // .leader
    let _ = |it: Status| { let _: &raft::LogIndex = &it.commit; }; // .commit
    let _ = |it: Status| { let _: &raft::Membership = &it.members; }; // .members
    let _ = |it: Status| { let _: &Vec<kv::node::FollowerStatus> = &it.followers; }; // .followers
    let _ = |it: Status| { let _: &u64 = &it.store_bytes; }; // .store_bytes
    let _ = |it: Status| { let _: &u64 = &it.answer_bytes; }; // .answer_bytes
    let _ = |it: Status| { let _: &Option<kv::node::SnapshotError> = &it.snapshot_error; }; // .snapshot_error
    let _ = |it: Status| { let _: &bool = &it.must_repeat_change; }; // .must_repeat_change
}

fn lesson__StepLayout() {
    use raftarium::lesson::StepLayout; // path
    { fn pin(it: StepLayout) -> impl Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = StepLayout::Ring; // Ring
    let _ = StepLayout::Rows; // Rows
    let _ = StepLayout::Disk; // Disk
    let _ = StepLayout::Regions; // Regions
}

fn raft__variant__Variant() {
    use raftarium::raft::variant::Variant; // path
    { fn pin(it: Variant) -> impl Clone + Debug + Hash + Ord + PartialEq + PartialOrd + Copy + Eq + Send + Sync { it } } // Clone + Debug + Hash + Ord + PartialEq + PartialOrd + Copy + Eq + Send + Sync
    let _ = Variant::CarefulCatchUp; // CarefulCatchUp
    let _ = Variant::BacksUpByOne; // BacksUpByOne
    let _ = Variant::LongestLogWins; // LongestLogWins
    let _ = Variant::KeepsMatchIndex; // KeepsMatchIndex
    let _ = Variant::AcceptsOlderTerm; // AcceptsOlderTerm
    let _ = Variant::IgnoresHigherTerm; // IgnoresHigherTerm
    let _ = Variant::CommitStopsAtOlderTerm; // CommitStopsAtOlderTerm
    let _ = Variant::SkipsJointConsensus; // SkipsJointConsensus
    { fn pin() -> impl Iterator<Item = Variant> { Variant::all() } } // fn all
    { fn pin() -> impl Iterator<Item = Variant> { Variant::fixes() } } // fn fixes
    let _: fn(&str) -> Option<Variant> = Variant::by_name; // fn by_name
    let _: fn(Variant) -> &'static str = Variant::name; // fn name
    let _: fn(Variant) -> raft::variant::VariantKind = Variant::kind; // fn kind
    let _: fn(Variant) -> bool = Variant::is_offered; // fn is_offered
    let _: fn(Variant) -> &'static str = Variant::title; // fn title
    let _: fn(Variant) -> &'static str = Variant::effect; // fn effect
    let _: fn(Variant) -> &'static str = Variant::source; // fn source
}

fn raft__variant__VariantKind() {
    use raftarium::raft::variant::VariantKind; // path
    { fn pin(it: VariantKind) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = VariantKind::Correct; // Correct
    let _ = VariantKind::Bug; // Bug
    let _ = VariantKind::Fix; // Fix
}

fn sim__scenario__RuleName() {
    use raftarium::sim::scenario::RuleName; // path
    { fn pin(it: RuleName) -> impl Clone + Debug + PartialEq + Copy + Eq + Send + Sync { it } } // Clone + Debug + PartialEq + Copy + Eq + Send + Sync
    let _ = |_0: flaw::Flaw| RuleName::Flaw(_0); // Flaw
    let _ = |_0: raft::variant::Variant| RuleName::Variant(_0); // Variant
    let _: fn(&str) -> Option<RuleName> = RuleName::by_name; // fn by_name
    let _: fn(RuleName) -> &'static str = RuleName::name; // fn name
    let _: fn(RuleName) -> &'static str = RuleName::title; // fn title
    let _: fn(RuleName) -> String = RuleName::story; // fn story
    let _: fn(RuleName) -> &'static str = RuleName::source; // fn source
    let _: fn(RuleName) -> bool = RuleName::is_bug; // fn is_bug
}

fn sim__scenario__Rule() {
    use raftarium::sim::scenario::Rule; // path
    { fn pin(it: Rule) -> impl Clone + Debug + serde::de::DeserializeOwned + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync { it } } // Clone + Debug + serde::de::DeserializeOwned + Display + PartialEq + serde::ser::Serialize + Copy + Eq + Send + Sync
    let _ = |it: Rule| { let _: &sim::scenario::RuleName = &it.name; }; // .name
    let _ = |it: Rule| { let _: &Option<raft::ReplicaId> = &it.replica; }; // .replica
    let _: fn(sim::scenario::RuleName, Option<raft::ReplicaId>) -> Rule = Rule::new; // fn new
}

fn sim__scenario__Ruled() {
    use raftarium::sim::scenario::Ruled; // path
    { fn pin<T>(it: Ruled<T>) -> impl Clone where T: Clone { it } } // Clone
    { fn pin<T>(it: Ruled<T>) -> impl Eq where T: Eq { it } } // Eq
    { fn pin<T>(it: Ruled<T>) -> impl PartialEq where T: PartialEq { it } } // PartialEq
    { fn pin<T>(it: Ruled<T>) -> impl Debug where T: Debug { it } } // Debug
    { fn pin<T>(it: Ruled<T>) -> impl Send where T: Send { it } } // Send
    { fn pin<T>(it: Ruled<T>) -> impl Sync where T: Sync { it } } // Sync
    { fn pin<T>(value: T, rules: sim::scenario::Rules) -> Ruled<T> { Ruled { value, rules } } } // fields
    { fn pin(_0: &Ruled<sim::Recording>) -> String { Ruled::to_json(_0) } } // fn to_json
    { fn pin<T>(_0: T) -> Ruled<T> { Ruled::plain(_0) } } // fn plain
    { fn pin<T, U>(_0: Ruled<T>, _1: impl std::ops::FnOnce(T) -> U) -> Ruled<U> { Ruled::map(_0, _1) } } // fn map
    { fn pin<T>(_0: Ruled<T>) -> Result<T, sim::scenario::ScenarioError> { Ruled::into_plain(_0) } } // fn into_plain
}

fn sim__scenario__Rules() {
    use raftarium::sim::scenario::Rules; // path
    { fn pin(it: Rules) -> impl Clone + Debug + Default + serde::de::DeserializeOwned + std::iter::FromIterator<sim::scenario::Rule> + PartialEq + serde::ser::Serialize + Eq + Send + Sync { it } } // Clone + Debug + Default + serde::de::DeserializeOwned + std::iter::FromIterator<sim::scenario::Rule> + PartialEq + serde::ser::Serialize + Eq + Send + Sync
    let _: fn() -> Rules = Rules::fixes; // fn fixes
    let _: fn(Rules, sim::scenario::RuleName, Option<raft::ReplicaId>) -> Rules = Rules::with; // fn with
    let _: fn(&Rules) -> bool = Rules::is_empty; // fn is_empty
    { fn pin(_0: &Rules) -> impl Iterator<Item = sim::scenario::Rule> { Rules::iter(_0) } } // fn iter
    { fn pin(_0: &Rules) -> impl Iterator<Item = sim::scenario::Rule> { Rules::shown(_0) } } // fn shown
    let _: fn(&Rules, &sim::scenario::Scenario) -> Result<(), sim::scenario::ScenarioError> = Rules::validate; // fn validate
}
