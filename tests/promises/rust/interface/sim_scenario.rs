//! The items of `raftarium::sim::scenario`.

use std::error::Error;
use std::fmt::{Debug, Display};
use std::hash::Hash;
use std::str::FromStr;

use raftarium::flaw::Flaw;
use raftarium::kv::{ClientId, Operation, StoreBounds};
use raftarium::link::LinkError;
use raftarium::raft::ReplicaId;
use raftarium::rng::Pcg32;
use raftarium::sim::scenario::action::{Action, MessageId, Target, UnfinishedWrite};
use raftarium::sim::scenario::ratio::{NotARatio, Ratio};
use raftarium::sim::scenario::{
    Batch, ClientLink, ClientSettings, Clock, DiskSettings, Latency, Link, LinkQuality, Place,
    Protocol, ReadMode, ReplicationMode, Scenario, ScenarioError, Shipped, SnapshotSettings,
    StoreSettings, Story, StoryEvent, StoryStep, TimedAction, Timers, Timing, Workload,
};
use raftarium::sim::{Refused, ReplayError, scenario};
use serde::Serialize;
use serde::de::DeserializeOwned;

fn message_id(_: MessageId)
where
    MessageId: Clone
        + Debug
        + DeserializeOwned
        + Hash
        + Ord
        + PartialEq
        + PartialOrd
        + Serialize
        + Copy
        + Eq
        + Send
        + Sync,
{
    let _ = |field_0: u64| MessageId(field_0);
}

fn action(value: Action)
where
    Action: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    fn call_crash(replica: impl Into<Target>) -> Action {
        Action::crash(replica)
    }
    match value {
        Action::Tick { replica } => drop::<ReplicaId>(replica),
        Action::Deliver { message } => drop::<MessageId>(message),
        Action::Drop { message } => drop::<MessageId>(message),
        Action::Persist { replica } => drop::<ReplicaId>(replica),
        Action::Wake { client } => drop::<ClientId>(client),
        Action::Offer {} => {}
        Action::Crash { replica, write } => drop::<(Target, UnfinishedWrite)>((replica, write)),
        Action::Restart { replica } => drop::<Target>(replica),
        Action::Pause { replica } => drop::<Target>(replica),
        Action::Resume { replica } => drop::<Target>(replica),
        Action::Corrupt { replica } => drop::<Target>(replica),
        Action::Format { replica } => drop::<Target>(replica),
        Action::ForgetVote { replica } => drop::<Target>(replica),
        Action::LoseEntries { replica, count } => drop::<(Target, u32)>((replica, count)),
        Action::TimeOut { replica } => drop::<Target>(replica),
        Action::JumpClock { replica, ticks } => drop::<(Target, u32)>((replica, ticks)),
        Action::StallClock { replica, for_us } => drop::<(Target, u64)>((replica, for_us)),
        Action::SetClock { replica, rate_ppm } => drop::<(ReplicaId, u32)>((replica, rate_ppm)),
        Action::ChangeMembership { voters, learners } => {
            drop::<(Vec<ReplicaId>, Vec<ReplicaId>)>((voters, learners))
        }
        Action::TransferLeadership { to } => drop::<Option<Target>>(to),
        Action::TakeSnapshot { replica } => drop::<Target>(replica),
        Action::Duplicate { message } => drop::<MessageId>(message),
        Action::Hold { message } => drop::<MessageId>(message),
        Action::Release { message } => drop::<MessageId>(message),
        Action::HoldNext { from, to, for_us } => drop::<(Target, Target, u64)>((from, to, for_us)),
        Action::Cut { from, to, both } => drop::<(Target, Target, bool)>((from, to, both)),
        Action::Heal { from, to, both } => drop::<(Target, Target, bool)>((from, to, both)),
        Action::Clog { from, to, both } => drop::<(Target, Target, bool)>((from, to, both)),
        Action::Unclog { from, to, both } => drop::<(Target, Target, bool)>((from, to, both)),
        Action::Isolate { replica } => drop::<Target>(replica),
        Action::Rejoin { replica } => drop::<Target>(replica),
        Action::Partition { groups } => drop::<Vec<Vec<Target>>>(groups),
        Action::HealAll {} => {}
        Action::Request {
            client,
            operation,
            reads,
        } => drop::<(Option<ClientId>, Operation, Option<ReadMode>)>((client, operation, reads)),
        Action::Leave { client } => drop::<ClientId>(client),
        Action::Return { client } => drop::<ClientId>(client),
        Action::Mislead { client, replica } => drop::<(ClientId, Target)>((client, replica)),
        Action::SetNetwork { quality } => drop::<LinkQuality>(quality),
        Action::SetLink { from, to, quality } => {
            drop::<(ReplicaId, ReplicaId, Option<LinkQuality>)>((from, to, quality))
        }
        Action::SetClientNetwork { quality } => drop::<LinkQuality>(quality),
        Action::SetDisk { replica, disk } => {
            drop::<(Option<ReplicaId>, DiskSettings)>((replica, disk))
        }
        Action::SetProtocol { replica, protocol } => {
            drop::<(Option<ReplicaId>, Protocol)>((replica, protocol))
        }
        Action::SetTiming { replica, timing } => {
            drop::<(Option<ReplicaId>, Timers)>((replica, timing))
        }
        Action::SetSnapshots { snapshots } => drop::<SnapshotSettings>(snapshots),
        Action::SetWorkload { workload } => drop::<Workload>(workload),
        Action::Reseed { seed } => drop::<u64>(seed),
        Action::BreakRule { flaw } => drop::<Flaw>(flaw),
        Action::MendRule { flaw } => drop::<Flaw>(flaw),
    }
    let _: usize = Action::JSON_BYTES_MAX;
    let _: fn(&str) -> Result<Action, ScenarioError> = Action::from_json;
}

fn target(value: Target)
where
    Target: Clone
        + Debug
        + DeserializeOwned
        + Display
        + From<ReplicaId>
        + Ord
        + PartialEq
        + PartialOrd
        + Serialize
        + Copy
        + Eq
        + Send
        + Sync,
{
    match value {
        Target::Replica(field) => drop::<ReplicaId>(field),
        Target::Leader => {}
        Target::Follower => {}
        Target::Candidate => {}
        Target::Crashed => {}
        Target::Paused => {}
        Target::Any => {}
    }
}

fn unfinished_write(value: UnfinishedWrite)
where
    UnfinishedWrite: Clone
        + Debug
        + Default
        + DeserializeOwned
        + Ord
        + PartialEq
        + PartialOrd
        + Serialize
        + Copy
        + Eq
        + Send
        + Sync,
{
    match value {
        UnfinishedWrite::Lost => {}
        UnfinishedWrite::Torn => {}
        UnfinishedWrite::Kept => {}
    }
}

fn not_a_ratio(_: NotARatio)
where
    NotARatio: Clone + Debug + Display + Error + PartialEq + Copy + Eq + Send + Sync,
{
    let _ = || NotARatio;
}

fn ratio(_: Ratio)
where
    Ratio: Clone
        + Debug
        + DeserializeOwned
        + Display
        + FromStr
        + PartialEq
        + Serialize
        + Copy
        + Eq
        + Send
        + Sync,
{
    const fn call_new(numerator: u32, denominator: u32) -> Ratio {
        Ratio::new(numerator, denominator)
    }
    let _: Ratio = Ratio::ZERO;
    let _: Ratio = Ratio::ONE;
    let _: fn(Ratio, &mut Pcg32) -> bool = Ratio::draw;
}

fn batch(_: Batch)
where
    Batch: Clone + Debug + Default + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |entries_max: u32, bytes_max: u32| Batch {
        entries_max,
        bytes_max,
    };
}

fn client_link(value: ClientLink)
where
    ClientLink: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _: &ClientId = &value.client;
    let _: &ReplicaId = &value.replica;
    let _: &LinkQuality = &value.quality;
    let _: fn(ClientId, ReplicaId, LinkQuality) -> ClientLink = ClientLink::new;
}

fn client_settings(_: ClientSettings)
where
    ClientSettings: Clone + Debug + Default + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |request_timeout_us: u64, retry_delay_us: u64, attempts_max: u32| ClientSettings {
        request_timeout_us,
        retry_delay_us,
        attempts_max,
    };
}

fn clock(_: Clock)
where
    Clock: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |replica: ReplicaId, rate_ppm: u32, phase_us: Option<u64>| Clock {
        replica,
        rate_ppm,
        phase_us,
    };
}

fn disk_settings(_: DiskSettings)
where
    DiskSettings: Clone + Debug + Default + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |write_latency: Latency| DiskSettings { write_latency };
}

fn link(_: Link)
where
    Link: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |from: ReplicaId, to: ReplicaId, cut: bool, quality: Option<LinkQuality>| Link {
        from,
        to,
        cut,
        quality,
    };
}

fn link_quality(_: LinkQuality)
where
    LinkQuality: Clone + Debug + Default + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |latency: Latency, loss: Ratio, duplication: Ratio, reordering: Ratio| LinkQuality {
        latency,
        loss,
        duplication,
        reordering,
    };
}

fn place(_: Place)
where
    Place: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    let _ = |line: usize, column: usize| Place { line, column };
}

fn protocol(_: Protocol)
where
    Protocol: Clone + Debug + Default + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |pre_vote: bool,
             check_quorum: bool,
             replication: ReplicationMode,
             window_messages: u32,
             window_bytes: u32,
             reads: ReadMode,
             uncommitted_bytes_max: u32,
             request_wait_us: u64,
             leader_silence_ticks_max: u32| Protocol {
        pre_vote,
        check_quorum,
        replication,
        window_messages,
        window_bytes,
        reads,
        uncommitted_bytes_max,
        request_wait_us,
        leader_silence_ticks_max,
    };
}

fn scenario(_: Scenario)
where
    Scenario: Clone + Debug + Default + PartialEq + Serialize + Eq + Send + Sync,
{
    fn call_all_replicas(this: &Scenario) -> impl Iterator<Item = ReplicaId> + use<> {
        Scenario::all_replicas(this)
    }
    let _ = |title: String,
             story: Story,
             seed: Option<u64>,
             flaw: Option<Flaw>,
             stopped_by: Option<Vec<String>>,
             replicas: u16,
             spares: u16,
             timing: Timing,
             clocks: Vec<Clock>,
             network: LinkQuality,
             links: Vec<Link>,
             client_network: LinkQuality,
             client_links: Vec<ClientLink>,
             disk: DiskSettings,
             batch: Batch,
             protocol: Protocol,
             candidates_catch_up: bool,
             snapshots: SnapshotSettings,
             store: StoreSettings,
             clients: ClientSettings,
             workload: Workload,
             actions: Vec<TimedAction>| Scenario {
        title,
        story,
        seed,
        flaw,
        stopped_by,
        replicas,
        spares,
        timing,
        clocks,
        network,
        links,
        client_network,
        client_links,
        disk,
        batch,
        protocol,
        candidates_catch_up,
        snapshots,
        store,
        clients,
        workload,
        actions,
    };
    let _: fn(&Scenario) -> Result<(), ScenarioError> = Scenario::validate;
    let _: usize = Scenario::JSON_BYTES_MAX;
    let _: fn(&str) -> Result<Scenario, ScenarioError> = Scenario::from_json;
    let _: fn(&Scenario) -> u16 = Scenario::total;
    let _: fn(&Scenario) -> StoreBounds = Scenario::store_bounds;
}

fn scenario_error(_: ScenarioError)
where
    ScenarioError: Clone + Debug + Display + Error + PartialEq + Eq + Send + Sync,
    LinkError: From<ScenarioError>,
    Refused: From<ScenarioError>,
    ReplayError: From<ScenarioError>,
{
    let _ =
        |path: String, fault: String, place: Option<Place>| ScenarioError { path, fault, place };
}

fn shipped(value: Shipped)
where
    Shipped: Clone + Debug + Copy + Send + Sync,
{
    let _: &&'static str = &value.name;
    let _: &&'static str = &value.title;
    let _: fn(&str) -> Option<Shipped> = Shipped::by_name;
    let _: fn(&Shipped) -> &'static str = Shipped::json;
    let _: fn(&Shipped) -> Scenario = Shipped::scenario;
}

fn snapshot_settings(_: SnapshotSettings)
where
    SnapshotSettings: Clone + Debug + Default + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |every_entries: u32,
             every_bytes: u32,
             retain_entries: u32,
             catch_up_bytes: u32,
             chunk_bytes: u32| SnapshotSettings {
        every_entries,
        every_bytes,
        retain_entries,
        catch_up_bytes,
        chunk_bytes,
    };
}

fn store_settings(_: StoreSettings)
where
    StoreSettings: Clone + Debug + Default + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |session_expiry_us: u64,
             sessions_max: u32,
             key_bytes_max: u32,
             value_bytes_max: u32,
             bytes_max: u32| StoreSettings {
        session_expiry_us,
        sessions_max,
        key_bytes_max,
        value_bytes_max,
        bytes_max,
    };
}

fn story_step(_: StoryStep)
where
    StoryStep: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |say: String,
             at_us: Option<u64>,
             on: Option<StoryEvent>,
             replica: Option<ReplicaId>| StoryStep {
        say,
        at_us,
        on,
        replica,
    };
}

fn timed_action(_: TimedAction)
where
    TimedAction: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |at_us: u64, action: Action| TimedAction { at_us, action };
}

fn timers(_: Timers)
where
    Timers: Clone + Debug + Default + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |heartbeat_ticks: u32,
             retry_ticks: u32,
             election_timeout_ticks_min: u32,
             election_timeout_ticks_max: u32| Timers {
        heartbeat_ticks,
        retry_ticks,
        election_timeout_ticks_min,
        election_timeout_ticks_max,
    };
}

fn timing(_: Timing)
where
    Timing: Clone + Debug + Default + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |tick_us: u64,
             heartbeat_ticks: u32,
             retry_ticks: u32,
             election_timeout_ticks_min: u32,
             election_timeout_ticks_max: u32| Timing {
        tick_us,
        heartbeat_ticks,
        retry_ticks,
        election_timeout_ticks_min,
        election_timeout_ticks_max,
    };
    let _: fn(Timing) -> Timers = Timing::timers;
}

fn workload(_: Workload)
where
    Workload: Clone + Debug + Default + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |clients: u16, operations_per_second: u32, reads: Ratio, keys: u32| Workload {
        clients,
        operations_per_second,
        reads,
        keys,
    };
}

fn latency(value: Latency)
where
    Latency: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        Latency::Fixed { us } => drop::<u64>(us),
        Latency::Uniform { min_us, max_us } => drop::<(u64, u64)>((min_us, max_us)),
        Latency::LongTail {
            min_us,
            typical_us,
            max_us,
        } => drop::<(u64, u64, u64)>((min_us, typical_us, max_us)),
    }
}

fn read_mode(value: ReadMode)
where
    ReadMode: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        ReadMode::Log {} => {}
        ReadMode::ReadIndex { followers } => drop::<bool>(followers),
        ReadMode::Lease { drift_ppm } => drop::<u32>(drift_ppm),
    }
}

fn replication_mode(value: ReplicationMode)
where
    ReplicationMode:
        Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        ReplicationMode::Eager => {}
        ReplicationMode::QuorumFirst => {}
    }
}

fn story(value: Story)
where
    Story: Clone
        + Debug
        + Default
        + DeserializeOwned
        + Display
        + From<String>
        + PartialEq
        + Serialize
        + Eq
        + Send
        + Sync,
{
    match value {
        Story::Text(field) => drop::<String>(field),
        Story::Steps(field) => drop::<Vec<StoryStep>>(field),
    }
    let _: fn(&Story) -> bool = Story::is_empty;
    let _: fn(&Story) -> &[StoryStep] = Story::steps;
}

fn story_event(value: StoryEvent)
where
    StoryEvent: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        StoryEvent::ElectionStarted => {}
        StoryEvent::LeaderElected => {}
        StoryEvent::SteppedDown => {}
        StoryEvent::Committed => {}
        StoryEvent::LogTruncated => {}
        StoryEvent::PreVoteStarted => {}
        StoryEvent::QuorumLost => {}
        StoryEvent::MembershipAppended => {}
        StoryEvent::MembershipCommitted => {}
        StoryEvent::Transfer => {}
        StoryEvent::SnapshotTaken => {}
        StoryEvent::SnapshotInstalled => {}
        StoryEvent::WriteInterrupted => {}
        StoryEvent::StaleRead => {}
        StoryEvent::SessionRenewed => {}
        StoryEvent::MessageLost => {}
        StoryEvent::Answered => {}
        StoryEvent::GaveUp => {}
        StoryEvent::Done => {}
        StoryEvent::Stuck => {}
        StoryEvent::Violated => {}
    }
}

fn call_from_json<T: DeserializeOwned>(text: &str) -> Result<T, ScenarioError> {
    scenario::from_json::<T>(text)
}

fn call_from_json_of_size<T: DeserializeOwned>(
    text: &str,
    bytes_max: usize,
) -> Result<T, ScenarioError> {
    scenario::from_json_of_size::<T>(text, bytes_max)
}

fn functions_and_constants_of_scenario() {
    let _: fn() -> &'static [Shipped] = scenario::demonstrations;
    let _: fn() -> &'static [Shipped] = scenario::shipped;
    let _: fn(&Action, u16) -> Result<(), ScenarioError> = scenario::validate_action;
    let _: fn(&Operation) -> Result<(), ScenarioError> = scenario::validate_operation;
}
