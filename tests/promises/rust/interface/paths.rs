//! Every public path, including re-exports and deprecated names.

use raftarium::adversary::calm::{LEADER_TIMEOUTS_MAX as _, Rest as _};
use raftarium::adversary::liveness::{LEADER_TIMEOUTS_MAX as _, LivenessCore as _};
use raftarium::adversary::{
    CHECKED as _, Campaign as _, Case as _, CaseError as _, Coverage as _, Effort as _, End as _,
    Failure as _, GOALS as _, Goal as _, JUDGED as _, Lived as _, MergeError as _, Moment as _,
    ReplayedEvent as _, RunResult as _, SOMETIMES as _, ShrinkError as _, Shrunk as _,
    Sometimes as _, calm as _, live as _, live_with as _, liveness as _, shrink as _,
    simulate as _, simulate_with as _,
};
use raftarium::course::formats::{csv as _, markdown as _, text as _};
use raftarium::course::{
    Benchmarks as _, CLIENTS as _, Cell as _, Choice as _, Decimal as _, Event as _,
    EventKind as _, FILES_MAX as _, Fault as _, Figure as _, FileRuns as _, Grade as _, Line as _,
    Next as _, Outcome as _, Progress as _, Reads as _, Row as _, Run as _, SEEDS_MAX as _,
    Settings as _, Standing as _, Table as _, Tally as _, TestFile as _, Tests as _, Tier as _,
    formats as _, median_of as _, read_recording as _, read_scenario as _, shipped as _,
};
use raftarium::document::{Document as _, Kind as _, utf_8 as _};
use raftarium::export::{
    ExportFormat as _, NotFromTheStart as _, SHIVIZ_PARSER as _, Stretch as _, chrome as _,
    history as _, history_part as _, json as _, lines as _, mermaid as _, shiviz as _, svg as _,
    tla as _,
};
use raftarium::flaw::{Flaw as _, Flaws as _};
use raftarium::history::{
    Answer as _, Completion as _, EventError as _, FailingPart as _, History as _,
    HistoryError as _, Number as _, Operation as _, Outcome as _, Progress as _, Record as _,
    Value as _, Verdict as _, answered as _, asked as _,
};
use raftarium::kv::{
    Answer as _, ClientId as _, Command as _, Logged as _, NotACommand as _, NotASnapshot as _,
    OpenSession as _, Operation as _, Store as _, StoreBounds as _,
};
use raftarium::lesson::{
    CODES_BYTES_MAX as _, Graded as _, Lesson as _, NotYet as _, Offer as _, Pane as _, Quiz as _,
    QuizAnswer as _, Sheet as _, Solved as _, Step as _, Task as _, grade as _, hand_in as _,
    is_exercise as _,
};
use raftarium::link::{
    Address as _, LeftOut as _, LinkError as _, Shared as _, SharedHappened as _, SharedLogs as _,
    SharedSubject as _, SharedView as _, Span as _, is_link as _, open as _, pack as _,
    unpack as _,
};
use raftarium::raft::flaw::{Flaw as _, Flaws as _};
use raftarium::raft::kv::{
    Answer as _, ClientId as _, Command as _, Logged as _, NotACommand as _, NotASnapshot as _,
    OpenSession as _, Operation as _, Store as _, StoreBounds as _,
};
use raftarium::raft::rng::Pcg32 as _;
use raftarium::raft::rules::{
    Candidacy as _, Merge as _, Voter as _, decide_commit as _, decide_election as _,
    decide_match as _, decide_vote as _, merge as _, next_after_rejection as _,
};
use raftarium::raft::{
    Body as _, Candidate as _, CatchUp as _, ChangeDecision as _, ChangeEnd as _, ChangeStage as _,
    CommitDecision as _, Compact as _, CompactDecision as _, Config as _, ConfigError as _,
    CorrectDecision as _, Decision as _, Durable as _, DurableError as _, ENTRY_BYTES as _,
    Effects as _, ElectionDecision as _, Entries as _, EntriesIter as _, Entry as _, Follower as _,
    Followers as _, InFlight as _, Input as _, KeepDecision as _, Leader as _, Lease as _,
    Log as _, LogIndex as _, MatchDecision as _, Membership as _, Message as _, NUMBER_MAX as _,
    NoLease as _, Payload as _, Position as _, Progress as _, ProgressState as _,
    ProposalDecision as _, ProposalNews as _, QuorumDecision as _, ReadDecision as _,
    ReadReady as _, Refusal as _, Replica as _, ReplicaId as _, Replication as _, Rightly as _,
    Role as _, SILENCE_TIMEOUTS_MAX as _, SNAPSHOT_BYTES_MAX as _, Settings as _, Snapshot as _,
    StartError as _, Term as _, Transfer as _, TransferDecision as _, VoteDecision as _,
    VotePurpose as _, VoteWrite as _, WaitingRead as _, Write as _, flaw as _, kv as _, rng as _,
    rules as _,
};
use raftarium::rng::Pcg32 as _;
use raftarium::sim::action::{Action as _, MessageId as _, Target as _, UnfinishedWrite as _};
use raftarium::sim::causality::{
    Beginning as _, BeginningReplica as _, CausalGraph as _, Causes as _, HAPPENINGS_MAX as _,
    Happening as _, HappeningId as _, Letter as _, MessageSummary as _, Outcome as _, Place as _,
    Relation as _, Trail as _, VectorClocks as _, What as _,
};
use raftarium::sim::goal::{Goal as _, GoalView as _, InSync as _, ReplicaIs as _};
use raftarium::sim::lease::{BrokenLease as _, Voided as _};
use raftarium::sim::notice::{
    Happening as _, LossCause as _, Notice as _, Stuck as _, TraceEvent as _,
};
use raftarium::sim::property::violation::{
    Lacking as _, Ratchet as _, Violation as _, disks_fault as _,
};
use raftarium::sim::property::{
    ACKNOWLEDGED_STAYS as _, COMMITTED_ON_QUORUM as _, COMMITTED_STAYS as _, ELECTION_SAFETY as _,
    EQUAL_STATE as _, EXACTLY_ONCE as _, INDEX_ORDER as _, JUDGED as _, Kind as _,
    LEADER_APPEND_ONLY as _, LEADER_COMPLETENESS as _, LOG_MATCHING as _, MATCH_INDEX as _,
    MEMBERSHIP_OF_LOG as _, NEVER_BACK as _, NO_PHANTOM_WRITES as _, NO_STALE_READ as _,
    ONE_UNCOMMITTED_MEMBERSHIP as _, ONE_VOTE_A_TERM as _, PREPARED_SUCCESSOR as _, Property as _,
    STATE_MACHINE_SAFETY as _, WATCHED as _, WRITE_BEFORE_SEND as _, violation as _,
};
use raftarium::sim::ratio::{NotARatio as _, Ratio as _};
use raftarium::sim::scenario::action::{
    Action as _, MessageId as _, Target as _, UnfinishedWrite as _,
};
use raftarium::sim::scenario::ratio::{NotARatio as _, Ratio as _};
use raftarium::sim::scenario::{
    Batch as _, ClientLink as _, ClientSettings as _, Clock as _, DiskSettings as _, Latency as _,
    Link as _, LinkQuality as _, Place as _, Protocol as _, ReadMode as _, ReplicationMode as _,
    Scenario as _, ScenarioError as _, Shipped as _, SnapshotSettings as _, StoreSettings as _,
    Story as _, StoryEvent as _, StoryStep as _, TimedAction as _, Timers as _, Timing as _,
    Workload as _, action as _, demonstrations as _, from_json as _, from_json_of_size as _,
    ratio as _, shipped as _, validate_action as _, validate_operation as _,
};
use raftarium::sim::view::lease::{BrokenLease as _, Voided as _};
use raftarium::sim::view::trace::{
    Happening as _, LossCause as _, Notice as _, Stuck as _, TraceEvent as _,
};
use raftarium::sim::view::{
    BodyView as _, ClientBodyView as _, ClientView as _, CommandView as _, Counters as _,
    DecisionView as _, DiskView as _, Endpoint as _, EntryView as _, FollowerState as _,
    FollowerView as _, LinkView as _, LogRange as _, LogView as _, LogsView as _, MemberKind as _,
    MembershipView as _, MessageDetail as _, MessageKind as _, MessageView as _, PairView as _,
    ReceivingView as _, ReplicaDetail as _, ReplicaView as _, RequestView as _, RoleKind as _,
    SessionView as _, Status as _, StoryMoment as _, TermRun as _, TimerTicks as _, TimerView as _,
    View as _, lease as _, trace as _,
};
use raftarium::sim::violation::{Lacking as _, Ratchet as _, Violation as _, disks_fault as _};
use raftarium::sim::why::{Question as _, Why as _};
use raftarium::sim::{
    BEHAVIOUR as _, BRANCHES_MAX as _, BranchFault as _, BranchId as _, BranchView as _,
    Branches as _, Bucket as _, CarriedOver as _, Compare as _, CompareProgress as _,
    ComparedAnswer as _, ComparedPair as _, ComparedReplica as _, ComparedRequest as _,
    Comparison as _, DeletedBranch as _, Due as _, FORMAT as _, Goal as _, GoalView as _,
    Intervention as _, MarkKind as _, Moment as _, NAME_CHARS_MAX as _, Overview as _,
    RecordedBranch as _, Recorder as _, Recording as _, Refused as _, ReplayError as _,
    ReplayFault as _, Seek as _, SeekProgress as _, SeekRequest as _, SeekTo as _, Shown as _,
    ShownMoment as _, Side as _, Timeline as _, TimelineError as _, Told as _, ToldApart as _,
    TraceProgress as _, Tracing as _, Weight as _, World as _, action as _, causality as _,
    goal as _, lease as _, notice as _, property as _, ratio as _, scenario as _, view as _,
    violation as _, why as _,
};
use raftarium::text::{decision as _, event as _, seconds as _};
use raftarium::{
    adversary as _, course as _, document as _, export as _, flaw as _, history as _, kv as _,
    lesson as _, link as _, raft as _, rng as _, sim as _, text as _,
};
