//! The items of `raftarium::sim`, with `causality` and `goal`.

use std::error::Error;
use std::fmt::{Debug, Display};
use std::iter::Map;
use std::ops::Deref;
use std::slice::Iter;

use raftarium::adversary::ShrinkError;
use raftarium::flaw::{Flaw, Flaws};
use raftarium::kv::{Answer, ClientId, Operation};
use raftarium::link::LinkError;
use raftarium::raft::{
    ChangeDecision, CompactDecision, Decision, LogIndex, Refusal, ReplicaId, Term, TransferDecision,
};
use raftarium::sim;
use raftarium::sim::causality::{
    Beginning, BeginningReplica, CausalGraph, Causes, Happening, HappeningId, Letter,
    MessageSummary, Outcome, Place, Relation, Trail, VectorClocks, What,
};
use raftarium::sim::goal::{Goal, GoalView, InSync, ReplicaIs};
use raftarium::sim::property::violation::Violation;
use raftarium::sim::scenario::action::{Action, MessageId, Target};
use raftarium::sim::scenario::{Scenario, ScenarioError, StoryEvent};
use raftarium::sim::view::trace::{LossCause, Notice, TraceEvent};
use raftarium::sim::view::{
    Counters, Endpoint, EntryView, LinkView, LogsView, MessageDetail, MessageKind, MessageView,
    PairView, ReplicaDetail, ReplicaView, RoleKind, Status, StoryMoment, View,
};
use raftarium::sim::why::{Question, Why};
use raftarium::sim::{
    BranchFault, BranchId, BranchView, Branches, Bucket, CarriedOver, Compare, CompareProgress,
    ComparedAnswer, ComparedPair, ComparedReplica, ComparedRequest, Comparison, DeletedBranch, Due,
    Intervention, MarkKind, Moment, Overview, RecordedBranch, Recorder, Recording, Refused,
    ReplayError, ReplayFault, Seek, SeekProgress, SeekRequest, SeekTo, Shown, ShownMoment, Side,
    Timeline, TimelineError, Told, ToldApart, TraceProgress, Tracing, Weight, World, causality,
};
use serde::Serialize;
use serde::de::DeserializeOwned;

fn beginning(_: Beginning)
where
    Beginning: Clone + Debug + Default + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |at_us: u64, replicas: Vec<BeginningReplica>| Beginning { at_us, replicas };
}

fn beginning_replica(_: BeginningReplica)
where
    BeginningReplica: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |id: ReplicaId, status: Status, role: RoleKind, term: Term| BeginningReplica {
        id,
        status,
        role,
        term,
    };
}

fn causal_graph(_: CausalGraph)
where
    CausalGraph: Clone + Debug + Default + Send + Sync,
{
    fn call_iter(this: &CausalGraph) -> impl DoubleEndedIterator<Item = (HappeningId, &Happening)> {
        CausalGraph::iter(this)
    }
    fn call_direct_causes(
        this: &CausalGraph,
        id: HappeningId,
    ) -> impl Iterator<Item = HappeningId> {
        CausalGraph::direct_causes(this, id)
    }
    fn call_last(
        this: &CausalGraph,
        upto_event: u64,
        is: impl Fn(&Happening) -> bool,
    ) -> Option<HappeningId> {
        CausalGraph::last(this, upto_event, is)
    }
    let _: fn(&CausalGraph) -> &Beginning = CausalGraph::beginning;
    let _: fn(&CausalGraph) -> &[(u64, Vec<LinkView>)] = CausalGraph::cuts;
    let _: fn(&CausalGraph) -> bool = CausalGraph::is_full;
    let _: fn(&CausalGraph) -> Option<u64> = CausalGraph::full_at_us;
    let _: fn(&CausalGraph) -> usize = CausalGraph::len;
    let _: fn(&CausalGraph) -> bool = CausalGraph::is_empty;
    let _: fn(&CausalGraph, HappeningId) -> Option<&Happening> = CausalGraph::get;
    let _: fn(&CausalGraph, HappeningId) -> Causes<'_> = CausalGraph::causes;
    let _: fn(&CausalGraph, HappeningId) -> Vec<Relation> = CausalGraph::relations;
    let _: fn(&CausalGraph, HappeningId, usize) -> Vec<HappeningId> = CausalGraph::led_here;
    let _: fn(&CausalGraph, HappeningId, usize) -> Vec<HappeningId> = CausalGraph::came_of;
    let _: fn(&CausalGraph, Trail, u64) -> Option<HappeningId> = CausalGraph::find;
}

fn happening(value: Happening)
where
    Happening: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _: &u64 = &value.at_us;
    let _: &u64 = &value.event;
    let _: &Place = &value.place;
    let _: &Option<HappeningId> = &value.previous;
    let _: &What = &value.what;
    let _: fn(&Happening) -> Option<&MessageSummary> = Happening::letter;
    let _: fn(&Happening) -> Option<ReplicaId> = Happening::replica;
}

fn happening_id(_: HappeningId)
where
    HappeningId: Clone + Debug + Ord + PartialEq + PartialOrd + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |field_0: u32| HappeningId(field_0);
}

fn message_summary(_: MessageSummary)
where
    MessageSummary: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |message: MessageId,
             from: Endpoint,
             to: Endpoint,
             kind: MessageKind,
             term: Term,
             number: u64,
             entries: u32,
             duplicate: bool| MessageSummary {
        message,
        from,
        to,
        kind,
        term,
        number,
        entries,
        duplicate,
    };
}

fn vector_clocks(_: VectorClocks)
where
    VectorClocks: Clone + Debug + Send + Sync,
{
    fn call_each(
        graph: &CausalGraph,
        tell: impl FnMut(HappeningId, &[Place], &[u32]),
    ) -> Vec<Place> {
        VectorClocks::each(graph, tell)
    }
    let _: fn(&CausalGraph) -> VectorClocks = VectorClocks::of;
    let _: fn(&VectorClocks) -> &[Place] = VectorClocks::places;
    let _: fn(&VectorClocks, HappeningId) -> Option<&[u32]> = VectorClocks::get;
}

fn outcome(value: Outcome)
where
    Outcome: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        Outcome::Taken => {}
        Outcome::Refused(field) => drop::<Refusal>(field),
        Outcome::OlderTerm { current } => drop::<Term>(current),
        Outcome::NotAsked { role } => drop::<RoleKind>(role),
        Outcome::NothingNew => {}
    }
}

fn place(value: Place)
where
    Place: Clone
        + Debug
        + From<Endpoint>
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
        Place::Replica(field) => drop::<ReplicaId>(field),
        Place::Client(field) => drop::<ClientId>(field),
        Place::Network => {}
        Place::Outside => {}
    }
}

fn relation(value: Relation)
where
    Relation: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    match value {
        Relation::Concurrent => {}
        Relation::Past => {}
        Relation::Future => {}
        Relation::Same => {}
    }
}

fn trail(value: Trail)
where
    Trail: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        Trail::Message(field) => drop::<MessageId>(field),
        Trail::Role(field) => drop::<ReplicaId>(field),
        Trail::Timer(field) => drop::<ReplicaId>(field),
        Trail::Committed { replica, index } => drop::<(ReplicaId, LogIndex)>((replica, index)),
        Trail::Appended { replica, index } => drop::<(ReplicaId, LogIndex)>((replica, index)),
        Trail::Vote(field) => drop::<ReplicaId>(field),
        Trail::Read(field) => drop::<ReplicaId>(field),
        Trail::Request(field) => drop::<ClientId>(field),
        Trail::Event(field) => drop::<u64>(field),
    }
}

fn what(value: What)
where
    What: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    match value {
        What::Sent(field) => drop::<MessageSummary>(field),
        What::Received { letter, outcome } => drop::<(MessageSummary, Outcome)>((letter, outcome)),
        What::Lost {
            letter,
            cause,
            way_ppm,
        } => drop::<(MessageSummary, LossCause, u32)>((letter, cause, way_ppm)),
        What::Started {} => {}
        What::Crashed {} => {}
        What::Paused {} => {}
        What::Resumed {} => {}
        What::TimedOut { role } => drop::<RoleKind>(role),
        What::Decided(field) => drop::<Decision>(field),
        What::Became { role, term, before } => drop::<(RoleKind, Term, Term)>((role, term, before)),
        What::Appended { first, last, term } => {
            drop::<(LogIndex, LogIndex, Term)>((first, last, term))
        }
        What::Truncated { last_index } => drop::<LogIndex>(last_index),
        What::Committed { first, last } => drop::<(LogIndex, LogIndex)>((first, last)),
        What::Wrote {
            last_index,
            term,
            vote,
        } => drop::<(LogIndex, Term, bool)>((last_index, term, vote)),
        What::Applied { index } => drop::<LogIndex>(index),
        What::Restored { index } => drop::<LogIndex>(index),
        What::SnapshotTaken { index } => drop::<LogIndex>(index),
        What::ReadServed {
            client,
            sequence,
            index,
        } => drop::<(ClientId, u64, LogIndex)>((client, sequence, index)),
        What::Asked {
            sequence,
            operation,
        } => drop::<(u64, Box<Operation>)>((sequence, operation)),
        What::Told {
            sequence,
            operation,
            answer,
        } => drop::<(u64, Box<Operation>, Box<Answer>)>((sequence, operation, answer)),
        What::GaveUp {
            sequence,
            operation,
        } => drop::<(u64, Box<Operation>)>((sequence, operation)),
        What::SessionRenewed { session } => drop::<u32>(session),
        What::Done(field) => drop::<Box<Action>>(field),
        What::Noted(field) => drop::<Box<TraceEvent>>(field),
    }
}

fn alias_causes<'a>(value: Causes<'a>) -> Map<Iter<'a, u32>, fn(&u32) -> HappeningId> {
    value
}

fn alias_letter(value: Letter) -> MessageSummary {
    value
}

fn goal(value: Goal)
where
    Goal: Clone + Debug + Default + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _: &Option<u64> = &value.leaders;
    let _: &Option<Target> = &value.leader;
    let _: &Option<u64> = &value.running;
    let _: &Option<Target> = &value.replica;
    let _: &Option<ReplicaIs> = &value.is;
    let _: &Option<Vec<u64>> = &value.log;
    let _: &Option<u64> = &value.commit;
    let _: &Option<bool> = &value.skips_term;
    let _: &Option<String> = &value.has;
    let _: &Option<String> = &value.lacks;
    let _: &Option<Vec<ReplicaId>> = &value.members;
    let _: &Option<Target> = &value.longer_than;
    let _: &Option<InSync> = &value.in_sync;
    let _: &Option<String> = &value.write;
    let _: &Option<bool> = &value.taken;
    let _: &Option<u64> = &value.on;
    let _: &Option<u64> = &value.copies;
    let _: &Option<bool> = &value.committed;
    let _: &Option<bool> = &value.acknowledged;
    let _: &Option<StoryEvent> = &value.event;
    let _: &Option<ClientId> = &value.client;
    let _: &Option<u64> = &value.times;
    let _: &Option<u64> = &value.within_us;
    let _: &Option<String> = &value.did;
    let _: &Option<String> = &value.broken;
    let _: &Option<Vec<Goal>> = &value.all;
    let _: &Option<Vec<Goal>> = &value.any;
    let _: &Option<Box<Goal>> = &value.not;
    let _: &Option<Vec<Goal>> = &value.then;
    let _: &Option<Box<Goal>> = &value.hold;
    let _: &Option<u64> = &value.for_us;
    let _: fn(&Goal) -> Vec<String> = Goal::writes;
    let _: fn(&str) -> Result<Goal, ScenarioError> = Goal::from_json;
}

fn goal_view(value: GoalView)
where
    GoalView: Clone + Debug + Default + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _: &bool = &value.holds;
    let _: &Option<Moment> = &value.since;
}

fn in_sync(value: InSync)
where
    InSync: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    match value {
        InSync::These(field) => drop::<Vec<ReplicaId>>(field),
        InSync::All(field) => drop::<&'static str>(field),
        _ => {}
    }
}

fn replica_is(value: ReplicaIs)
where
    ReplicaIs: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        ReplicaIs::Running => {}
        ReplicaIs::Paused => {}
        ReplicaIs::Crashed => {}
        ReplicaIs::Follower => {}
        ReplicaIs::PreCandidate => {}
        ReplicaIs::Candidate => {}
        ReplicaIs::Leader => {}
        _ => {}
    }
}

fn branch_id(_: BranchId)
where
    BranchId: Clone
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
    let _ = |field_0: u32| BranchId(field_0);
}

fn branch_view(_: BranchView)
where
    BranchView: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |id: BranchId,
             parent: Option<BranchId>,
             left_at: Moment,
             name: String,
             end: Moment,
             interventions: u32,
             first_action: Option<Action>,
             violation: Option<Violation>,
             differs_from_us: Option<u64>| BranchView {
        id,
        parent,
        left_at,
        name,
        end,
        interventions,
        first_action,
        violation,
        differs_from_us,
    };
}

fn branches(_: Branches)
where
    Branches: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |shown: BranchId,
             now: Moment,
             branches: Vec<BranchView>,
             deleted: Vec<DeletedBranch>,
             room: u32| Branches {
        shown,
        now,
        branches,
        deleted,
        room,
    };
}

fn bucket(_: Bucket)
where
    Bucket: Clone + Debug + Default + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |at_us: u64,
             events: u64,
             term: u64,
             leader: u16,
             leader_term: u64,
             rival: u16,
             rival_term: u64,
             dead: u16,
             cut: bool,
             elections: u32,
             elected: u32,
             commits: u32,
             crashes: u32,
             restarts: u32,
             partitions: u32,
             faults: u32,
             requests: u32,
             violations: u32,
             stuck: u32,
             stale_reads: u32,
             snapshots: u32| Bucket {
        at_us,
        events,
        term,
        leader,
        leader_term,
        rival,
        rival_term,
        dead,
        cut,
        elections,
        elected,
        commits,
        crashes,
        restarts,
        partitions,
        faults,
        requests,
        violations,
        stuck,
        stale_reads,
        snapshots,
    };
}

fn carried_over(value: CarriedOver)
where
    CarriedOver: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    let _: &Recording = &value.recording;
    let _: &Vec<Option<u64>> = &value.differs_from_us;
    let _: &usize = &value.left_out;
}

fn compare(_: Compare)
where
    Compare: Clone + Debug + Send + Sync,
{
    let _: fn(&mut Compare, &Timeline, u64) -> CompareProgress = Compare::advance;
    let _: fn(&Compare) -> CompareProgress = Compare::progress;
    let _: fn(&Compare) -> Option<Comparison> = Compare::comparison;
}

fn compare_progress(_: CompareProgress)
where
    CompareProgress: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |done: bool, replayed: u64, left: u64| CompareProgress {
        done,
        replayed,
        left,
    };
}

fn compared_answer(_: ComparedAnswer)
where
    ComparedAnswer: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |answer: Option<Answer>, at_us: u64| ComparedAnswer { answer, at_us };
}

fn compared_pair(_: ComparedPair)
where
    ComparedPair: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |key: String, a: Option<String>, b: Option<String>| ComparedPair { key, a, b };
}

fn compared_replica(_: ComparedReplica)
where
    ComparedReplica: Clone + Debug + PartialEq + Serialize + Send + Sync,
{
    let _ = |id: ReplicaId,
             a: ReplicaView,
             b: ReplicaView,
             log_differs_at: Option<LogIndex>,
             log_a: Vec<EntryView>,
             log_b: Vec<EntryView>,
             store: Vec<ComparedPair>,
             store_more: u64| ComparedReplica {
        id,
        a,
        b,
        log_differs_at,
        log_a,
        log_b,
        store,
        store_more,
    };
}

fn compared_request(_: ComparedRequest)
where
    ComparedRequest: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |client: ClientId,
             sequence: u64,
             operation: Operation,
             a: Option<ComparedAnswer>,
             b: Option<ComparedAnswer>| ComparedRequest {
        client,
        sequence,
        operation,
        a,
        b,
    };
}

fn comparison(_: Comparison)
where
    Comparison: Clone + Debug + PartialEq + Serialize + Send + Sync,
{
    let _ = |differ_after: Option<Moment>,
             first: [Option<Action>; 2],
             sides: [Side; 2],
             replicas: Vec<ComparedReplica>,
             told: Vec<ComparedRequest>,
             more_told: u64,
             same: u64| Comparison {
        differ_after,
        first,
        sides,
        replicas,
        told,
        more_told,
        same,
    };
}

fn deleted_branch(_: DeletedBranch)
where
    DeletedBranch: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |id: BranchId, name: String, branches: u32| DeletedBranch { id, name, branches };
}

fn due(_: Due)
where
    Due: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    let _ = |at_us: u64, action: Action| Due { at_us, action };
}

fn intervention(_: Intervention)
where
    Intervention: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |after_events: u64, at_us: u64, action: Action| Intervention {
        after_events,
        at_us,
        action,
    };
}

fn moment(_: Moment)
where
    Moment: Clone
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
    let _ = |events: u64, at_us: u64| Moment { events, at_us };
    let _: fn(&World) -> Moment = Moment::of;
}

fn overview(_: Overview)
where
    Overview: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |from_us: u64, to_us: u64, resolution_us: u64, buckets: Vec<Bucket>| Overview {
        from_us,
        to_us,
        resolution_us,
        buckets,
    };
}

fn recorded_branch(_: RecordedBranch)
where
    RecordedBranch: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |parent: u32,
             left_at: Moment,
             name: String,
             interventions: Vec<Intervention>,
             digests: Vec<u32>,
             end: Option<Moment>| RecordedBranch {
        parent,
        left_at,
        name,
        interventions,
        digests,
        end,
    };
}

fn recorder(_: Recorder)
where
    Recorder: Clone + Debug + Deref + Send + Sync,
{
    let _: fn(World) -> Recorder = Recorder::new;
    let _: fn(&Recorder) -> &[Intervention] = Recorder::interventions;
    let _: fn(&Recorder) -> Recording = Recorder::recording;
    let _: fn(&mut Recorder, Action) -> Result<(), Refused> = Recorder::apply;
    let _: fn(&mut Recorder) -> Result<Option<Due>, Refused> = Recorder::step;
    let _: fn(&mut Recorder, u64) -> bool = Recorder::step_until;
    let _: fn(&mut Recorder, u64) = Recorder::advance;
    let _: fn(&mut Recorder) -> Vec<Notice> = Recorder::take_notices;
}

fn recording(_: Recording)
where
    Recording: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    fn call_flaws(this: &Recording) -> impl Iterator<Item = Flaw> {
        Recording::flaws(this)
    }
    let _ = |format: u32,
             behaviour: u32,
             scenario: Scenario,
             seed: u64,
             interventions: Vec<Intervention>,
             digests: Vec<u32>,
             digest_bits: u32,
             name: String,
             end: Option<Moment>,
             branches: Vec<RecordedBranch>,
             shown: Option<ShownMoment>| Recording {
        format,
        behaviour,
        scenario,
        seed,
        interventions,
        digests,
        digest_bits,
        name,
        end,
        branches,
        shown,
    };
    let _: fn(&Recording) -> Result<(), ReplayError> = Recording::check;
    let _: fn(&Recording) -> Result<Option<CarriedOver>, ReplayError> = Recording::in_this_version;
    let _: usize = Recording::JSON_BYTES_MAX;
    let _: fn(Scenario, u64, Vec<Intervention>) -> Recording = Recording::new;
    let _: fn(&Recording) -> bool = Recording::is_untouched;
    let _: fn(&Recording, usize, u64) -> bool = Recording::is_as_recorded;
    let _: fn(&Recording, usize) -> Option<Recording> = Recording::line;
    let _: fn(Recording) -> Recording = Recording::shown_line;
    let _: fn(&Recording, u64) -> Result<World, ReplayError> = Recording::replay;
    let _: fn(&Recording) -> bool = Recording::is_of_another_version;
    let _: fn(&str) -> Result<Recording, ScenarioError> = Recording::from_json;
    let _: fn(&str) -> Result<Recording, ScenarioError> = Recording::held_in_json;
    let _: fn(Scenario) -> Recording = Recording::untouched;
    let _: fn(&Recording) -> Result<World, ReplayError> = Recording::beginning;
}

fn seek<'a>(_: Seek<'a>)
where
    Seek<'static>: Debug + Send + Sync,
{
    let _: fn(&mut Seek<'a>, u64) -> SeekProgress = Seek::advance;
    let _: fn(Seek<'a>) -> SeekProgress = Seek::finish;
    let _: fn(&Seek<'a>) -> SeekProgress = Seek::progress;
    let _: fn(Seek<'a>) = Seek::cancel;
}

fn seek_progress(_: SeekProgress)
where
    SeekProgress: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |done: bool, found: bool, now: Moment, replayed: u64, left: u64| SeekProgress {
        done,
        found,
        now,
        replayed,
        left,
    };
}

fn seek_request(_: SeekRequest)
where
    SeekRequest: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |branch: Option<BranchId>, to: SeekTo, replica: Option<ReplicaId>| SeekRequest {
        branch,
        to,
        replica,
    };
    let _: fn(SeekTo) -> SeekRequest = SeekRequest::to;
    let _: fn(BranchId, SeekTo) -> SeekRequest = SeekRequest::on;
    let _: fn(SeekRequest, ReplicaId) -> SeekRequest = SeekRequest::about;
}

fn shown_moment(_: ShownMoment)
where
    ShownMoment: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |branch: u32, events: u64, at_us: u64, digest: Option<u32>| ShownMoment {
        branch,
        events,
        at_us,
        digest,
    };
    let _: fn(&ShownMoment) -> Moment = ShownMoment::moment;
    let _: fn(&ShownMoment, &World) -> bool = ShownMoment::is_as_shown;
}

fn side(_: Side)
where
    Side: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |branch: BranchId,
             now: Moment,
             digest: String,
             leader: Option<ReplicaId>,
             violation: Option<Violation>,
             counters: Counters| Side {
        branch,
        now,
        digest,
        leader,
        violation,
        counters,
    };
}

fn timeline(_: Timeline)
where
    Timeline: Clone + Debug + Send + Sync,
{
    fn call_recent(this: &Timeline, from_us: u64) -> impl DoubleEndedIterator<Item = &Notice> {
        Timeline::recent(this, from_us)
    }
    let _: fn(&Timeline) -> Branches = Timeline::branches;
    let _: fn(&mut Timeline, BranchId, &str) -> Result<(), TimelineError> = Timeline::rename;
    let _: fn(&mut Timeline, BranchId) -> Result<(), TimelineError> = Timeline::delete;
    let _: fn(&mut Timeline, BranchId, u64) -> Result<(), TimelineError> =
        Timeline::note_difference;
    let _: fn(&mut Timeline, BranchId) -> Result<(), TimelineError> = Timeline::restore;
    let _: fn(&Timeline, BranchId, BranchId, Option<u64>) -> Result<Compare, TimelineError> =
        Timeline::compare;
    let _: fn(Recording) -> Result<Timeline, ReplayError> = Timeline::follow;
    let _: fn(&Timeline) -> Recording = Timeline::recording;
    let _: fn(&Timeline) -> Recording = Timeline::tree;
    let _: fn(&Timeline, BranchId, u64, u64, usize) -> Result<Overview, TimelineError> =
        Timeline::overview;
    let _: fn(&Timeline, BranchId, u64, u64, usize) -> Result<Vec<Notice>, TimelineError> =
        Timeline::marks;
    let _: fn(&Timeline, usize) -> Vec<Notice> = Timeline::journal;
    let _: fn(Scenario, u64) -> Timeline = Timeline::new;
    let _: fn(&Timeline) -> &World = Timeline::world;
    let _: fn(&Timeline) -> BranchId = Timeline::shown;
    let _: fn(&Timeline) -> Option<Due> = Timeline::next_due;
    let _: fn(&Timeline) -> Option<u64> = Timeline::due_at;
    let _: fn(&mut Timeline) -> Vec<Notice> = Timeline::take_notices;
    let _: fn(&mut Timeline, Action) -> Result<(), TimelineError> = Timeline::apply;
    let _: fn(&mut Timeline) -> Result<Option<Due>, TimelineError> = Timeline::step;
    let _: fn(&mut Timeline) -> bool = Timeline::tidy;
    let _: fn(&mut Timeline, u64) = Timeline::advance;
    let _: fn(&mut Timeline, Vec<Goal>, u64) -> Result<(), ScenarioError> = Timeline::pursue;
    let _: fn(&mut Timeline, u64) -> Result<(), TimelineError> = Timeline::rewind;
    let _: fn(&Timeline) -> u64 = Timeline::replayed;
    let _: fn(&Timeline) -> Weight = Timeline::weight;
    let _: fn(&Timeline) -> usize = Timeline::copies;
    let _: fn(&mut Timeline, SeekRequest) -> Result<Seek<'_>, TimelineError> = Timeline::seek;
    let _: fn(&mut Timeline) -> Option<Seek<'_>> = Timeline::seeking;
    let _: fn(&Timeline, BranchId, u64, u64) -> Result<Tracing, TimelineError> = Timeline::trace;
    let _: fn(&Timeline, Question, Option<&CausalGraph>) -> Option<Why> = Timeline::why;
}

fn trace_progress(_: TraceProgress)
where
    TraceProgress: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |done: bool, replayed: u64, upto_us: u64, happenings: u32, full: bool| TraceProgress {
        done,
        replayed,
        upto_us,
        happenings,
        full,
    };
}

fn tracing(_: Tracing)
where
    Tracing: Clone + Debug + Send + Sync,
{
    let _: fn(&mut Tracing, &Timeline, u64) -> TraceProgress = Tracing::advance;
    let _: fn(Tracing, u32) -> Tracing = Tracing::with_room;
    let _: fn(&mut Tracing, u64) = Tracing::extend;
    let _: fn(&Tracing) -> BranchId = Tracing::branch;
    let _: fn(&Tracing) -> u64 = Tracing::from_us;
    let _: fn(&Tracing) -> u64 = Tracing::to_us;
    let _: fn(&Tracing) -> &CausalGraph = Tracing::graph;
    let _: fn(&Tracing, &Timeline) -> TraceProgress = Tracing::progress;
}

fn weight(_: Weight)
where
    Weight: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |world: u64, checkpoints: u64, interventions: u64, chronicles: u64| Weight {
        world,
        checkpoints,
        interventions,
        chronicles,
    };
}

fn world(_: World)
where
    World: Clone + Debug + Send + Sync,
{
    fn call_messages(this: &World) -> impl Iterator<Item = MessageView> {
        World::messages(this)
    }
    fn call_applied(this: &World) -> impl Iterator<Item = EntryView> {
        World::applied(this)
    }
    let _: fn(&mut World, Vec<Goal>, u64) -> Result<(), ScenarioError> = World::pursue;
    let _: fn(&World) -> Vec<GoalView> = World::goals;
    let _: fn(&World, Question) -> Option<Why> = World::why;
    let _: fn(&World) -> View = World::view;
    let _: fn(&World, MessageId) -> Option<MessageDetail> = World::message_detail;
    let _: fn(&World, ReplicaId, usize) -> Result<ReplicaDetail, Refused> = World::replica_detail;
    let _: fn(&World, ReplicaId, usize) -> Result<Vec<PairView>, Refused> = World::store;
    let _: fn(&World) -> Counters = World::counters;
    let _: fn(&World) -> Vec<StoryMoment> = World::story;
    let _: fn(&World) -> Flaws = World::flaws;
    let _: fn(&World) -> Option<&'static str> = World::idle_flaw;
    let _: fn(&World, Flaw) -> Option<&'static str> = World::why_idle;
    let _: fn(&World) -> LogsView = World::logs;
    let _: fn(&World) -> View = World::view_with_commands;
    let _: fn(&World, LogIndex, usize) -> Vec<i64> = World::log_window;
    let _: fn(&World, ReplicaId, LogIndex, usize) -> Result<Vec<String>, Refused> =
        World::log_commands;
    let _: fn(&World, ReplicaId, LogIndex) -> Result<Option<EntryView>, Refused> = World::entry;
    let _: fn(Scenario, u64) -> World = World::new;
    let _: fn(&World) -> Option<Due> = World::next_due;
    let _: fn(&World) -> Option<u64> = World::due_at;
    let _: fn(&World, &Action) -> bool = World::is_due;
    let _: fn(&mut World, Action) -> Result<(), Refused> = World::apply;
    let _: fn(&World, &Action) -> Option<Refused> = World::refusal;
    let _: fn(&mut World) -> Result<Option<Due>, Refused> = World::step;
    let _: fn(&mut World, u64) = World::advance;
    let _: fn(&mut World, u64) -> bool = World::step_until;
    let _: fn(&mut World, u64) = World::run_until;
    let _: fn(&World) -> u64 = World::now_us;
    let _: fn(&World) -> u64 = World::events;
    let _: fn(&World) -> u64 = World::digest;
    let _: fn(&World) -> u64 = World::seed;
    let _: fn(&World) -> &Scenario = World::scenario;
    let _: fn(&World) -> Option<&Violation> = World::violation;
    let _: fn(&World) -> &[Violation] = World::broken;
    let _: fn(&World) -> &[ReplicaId] = World::forgetful;
    let _: fn(&World, ClientId) -> Option<u64> = World::last_sequence;
    let _: fn(&mut World) -> Vec<Notice> = World::take_notices;
    let _: fn(&World) -> u64 = World::notices_missed;
}

fn branch_fault(value: BranchFault)
where
    BranchFault: Clone + Debug + Display + Error + PartialEq + Eq + Send + Sync,
{
    match value {
        BranchFault::NoSuchBranch => {}
        BranchFault::BeforeItsParent => {}
        BranchFault::OutOfOrder => {}
        BranchFault::TooManyDigests => {}
        BranchFault::Name => {}
        BranchFault::Beyond => {}
    }
}

fn mark_kind(value: MarkKind)
where
    MarkKind: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        MarkKind::Election => {}
        MarkKind::Commit => {}
        MarkKind::Fault => {}
        MarkKind::Violation => {}
        MarkKind::Message => {}
    }
}

fn refused(value: Refused)
where
    Refused: Clone + Debug + Display + Error + From<ScenarioError> + PartialEq + Eq + Send + Sync,
    ReplayFault: From<Refused>,
    TimelineError: From<Refused>,
{
    match value {
        Refused::Stopped(field) => drop::<Violation>(field),
        Refused::Invalid(field) => drop::<ScenarioError>(field),
        Refused::Unsuitable { replica, status } => drop::<(ReplicaId, Status)>((replica, status)),
        Refused::Corrupt { replica } => drop::<ReplicaId>(replica),
        Refused::StillMember { replica } => drop::<ReplicaId>(replica),
        Refused::RemovalUnknown { replica, to } => drop::<(ReplicaId, ReplicaId)>((replica, to)),
        Refused::OnceAlone { replica } => drop::<ReplicaId>(replica),
        Refused::NoSuchReplica(field) => drop::<ReplicaId>(field),
        Refused::NobodyFits(field) => drop::<Target>(field),
        Refused::NoSuchMessage(field) => drop::<MessageId>(field),
        Refused::AlreadyHeld(field) => drop::<MessageId>(field),
        Refused::NotHeld(field) => drop::<MessageId>(field),
        Refused::NoSuchClient(field) => drop::<ClientId>(field),
        Refused::QueueFull(field) => drop::<ClientId>(field),
        Refused::Away(field) => drop::<ClientId>(field),
        Refused::NotAway(field) => drop::<ClientId>(field),
        Refused::NoChange(field) => drop::<ChangeDecision>(field),
        Refused::NoTransfer(field) => drop::<TransferDecision>(field),
        Refused::NoSnapshot(field) => drop::<CompactDecision>(field),
        Refused::NotDue => {}
    }
}

fn replay_error(value: ReplayError)
where
    ReplayError:
        Clone + Debug + Display + Error + From<ScenarioError> + PartialEq + Eq + Send + Sync,
    LinkError: From<ReplayError>,
    ShrinkError: From<ReplayError>,
{
    match value {
        ReplayError::Scenario(field) => drop::<ScenarioError>(field),
        ReplayError::Seed(field) => drop::<u64>(field),
        ReplayError::Format(field) => drop::<u32>(field),
        ReplayError::DigestBits(field) => drop::<u32>(field),
        ReplayError::Branches(field) => drop::<usize>(field),
        ReplayError::Branch { path, fault } => drop::<(String, BranchFault)>((path, fault)),
        ReplayError::Intervention { number, fault } => {
            drop::<(usize, ReplayFault)>((number, fault))
        }
    }
}

fn replay_fault(value: ReplayFault)
where
    ReplayFault: Clone + Debug + Display + Error + From<Refused> + PartialEq + Eq + Send + Sync,
{
    match value {
        ReplayFault::Refused(field) => drop::<Refused>(field),
        ReplayFault::OutOfTime {
            after_events,
            now_us,
            at_us,
        } => drop::<(u64, u64, u64)>((after_events, now_us, at_us)),
        ReplayFault::OutOfOrder => {}
        ReplayFault::OtherVersion { at_us, fault } => {
            drop::<(u64, Box<ReplayFault>)>((at_us, fault))
        }
    }
}

fn seek_to(value: SeekTo)
where
    SeekTo: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        SeekTo::TimeUs(field) => drop::<u64>(field),
        SeekTo::Events(field) => drop::<u64>(field),
        SeekTo::Moment(field) => drop::<Moment>(field),
        SeekTo::Next(field) => drop::<MarkKind>(field),
        SeekTo::Previous(field) => drop::<MarkKind>(field),
        SeekTo::StoryStep(field) => drop::<u32>(field),
        SeekTo::End {} => {}
    }
}

fn timeline_error(value: TimelineError)
where
    TimelineError: Clone + Debug + Display + Error + From<Refused> + PartialEq + Eq + Send + Sync,
{
    match value {
        TimelineError::Refused(field) => drop::<Refused>(field),
        TimelineError::RecordingFull { actions } => drop::<u64>(actions),
        TimelineError::OtherThanRecorded(field) => drop::<ReplayFault>(field),
        TimelineError::NotYet(field) => drop::<u64>(field),
        TimelineError::Beyond(field) => drop::<u64>(field),
        TimelineError::NoSuchReplica(field) => drop::<ReplicaId>(field),
        TimelineError::NoSuchBranch(field) => drop::<u32>(field),
        TimelineError::FirstBranch => {}
        TimelineError::TooManyBranches => {}
        TimelineError::NotDeleted(field) => drop::<u32>(field),
        TimelineError::ParentDeleted(field) => drop::<u32>(field),
        TimelineError::Buckets => {}
        TimelineError::Name => {}
    }
}

fn alias_shown(value: Shown) -> ShownMoment {
    value
}

fn alias_told(value: Told) -> ComparedAnswer {
    value
}

fn alias_told_apart(value: ToldApart) -> ComparedRequest {
    value
}

fn functions_and_constants_of_causality() {
    let _: usize = causality::HAPPENINGS_MAX;
}

fn functions_and_constants_of_sim() {
    let _: u32 = sim::BEHAVIOUR;
    let _: usize = sim::BRANCHES_MAX;
    let _: u32 = sim::FORMAT;
    let _: usize = sim::NAME_CHARS_MAX;
}
