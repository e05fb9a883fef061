//! The items of `raftarium::sim::view`.

use std::fmt::{Debug, Display};

use raftarium::flaw::Flaw;
use raftarium::kv::{Answer, ClientId, Operation};
use raftarium::raft::{
    Body, ChangeDecision, Decision, KeepDecision, LogIndex, Refusal, ReplicaId, Term,
    TransferDecision,
};
use raftarium::sim::causality::Place;
use raftarium::sim::property::violation::Violation;
use raftarium::sim::scenario::action::{Action, MessageId};
use raftarium::sim::scenario::{Protocol, SnapshotSettings, Timers, Workload};
use raftarium::sim::view::lease::BrokenLease;
use raftarium::sim::view::trace::{Happening, LossCause, Notice, Stuck, TraceEvent};
use raftarium::sim::view::{
    BodyView, ClientBodyView, ClientView, CommandView, Counters, DecisionView, DiskView, Endpoint,
    EntryView, FollowerState, FollowerView, LinkView, LogRange, LogView, LogsView, MemberKind,
    MembershipView, MessageDetail, MessageKind, MessageView, PairView, ReceivingView,
    ReplicaDetail, ReplicaView, RequestView, RoleKind, SessionView, Status, StoryMoment, TermRun,
    TimerTicks, TimerView, View,
};
use serde::Serialize;

fn broken_lease(value: BrokenLease)
where
    BrokenLease: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        BrokenLease::Flaw {} => {}
        BrokenLease::RatesApart { leader, follower } => {
            drop::<(ReplicaId, ReplicaId)>((leader, follower))
        }
        BrokenLease::ClockJumped { replica } => drop::<ReplicaId>(replica),
        BrokenLease::ClockStalled { replica } => drop::<ReplicaId>(replica),
        BrokenLease::TimedOutByHand { replica } => drop::<ReplicaId>(replica),
    }
}

fn notice(_: Notice)
where
    Notice: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |at_us: u64, event: u64, what: TraceEvent| Notice { at_us, event, what };
}

fn loss_cause(value: LossCause)
where
    LossCause: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        LossCause::Chance => {}
        LossCause::Hand => {}
        LossCause::Cut => {}
        LossCause::Dead => {}
        LossCause::Away => {}
        LossCause::Replaced => {}
        LossCause::Crowded => {}
    }
}

fn stuck(value: Stuck)
where
    Stuck: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    match value {
        Stuck::Election { quorum } => drop::<Vec<ReplicaId>>(quorum),
        Stuck::Commit {
            leader,
            term,
            index,
        } => drop::<(ReplicaId, Term, LogIndex)>((leader, term, index)),
        Stuck::Change { leader, newcomers } => {
            drop::<(ReplicaId, Vec<ReplicaId>)>((leader, newcomers))
        }
        Stuck::Request {
            client,
            sequence,
            leader,
        } => drop::<(ClientId, u64, ReplicaId)>((client, sequence, leader)),
    }
}

fn trace_event(value: TraceEvent)
where
    TraceEvent: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    match value {
        TraceEvent::ElectionStarted { replica, term } => drop::<(ReplicaId, Term)>((replica, term)),
        TraceEvent::LeaderElected { replica, term } => drop::<(ReplicaId, Term)>((replica, term)),
        TraceEvent::SteppedDown { replica, term } => drop::<(ReplicaId, Term)>((replica, term)),
        TraceEvent::Committed {
            replica,
            commit_index,
        } => drop::<(ReplicaId, LogIndex)>((replica, commit_index)),
        TraceEvent::LogTruncated {
            replica,
            last_index,
        } => drop::<(ReplicaId, LogIndex)>((replica, last_index)),
        TraceEvent::PreVoteStarted { replica, term } => drop::<(ReplicaId, Term)>((replica, term)),
        TraceEvent::QuorumLost { replica, term } => drop::<(ReplicaId, Term)>((replica, term)),
        TraceEvent::MembershipAsked { replica, decision } => {
            drop::<(ReplicaId, ChangeDecision)>((replica, decision))
        }
        TraceEvent::MembershipAppended {
            replica,
            membership,
        } => drop::<(ReplicaId, MembershipView)>((replica, membership)),
        TraceEvent::MembershipCommitted {
            replica,
            membership,
        } => drop::<(ReplicaId, MembershipView)>((replica, membership)),
        TraceEvent::Transfer { replica, decision } => {
            drop::<(ReplicaId, TransferDecision)>((replica, decision))
        }
        TraceEvent::SnapshotTaken {
            replica,
            index,
            bytes,
        } => drop::<(ReplicaId, LogIndex, u64)>((replica, index, bytes)),
        TraceEvent::SnapshotInstalled { replica, index } => {
            drop::<(ReplicaId, LogIndex)>((replica, index))
        }
        TraceEvent::LogKept {
            replica,
            follower,
            decision,
        } => drop::<(ReplicaId, ReplicaId, KeepDecision)>((replica, follower, decision)),
        TraceEvent::WriteInterrupted {
            replica,
            whole,
            records,
        } => drop::<(ReplicaId, u32, u32)>((replica, whole, records)),
        TraceEvent::StaleRead {
            replica,
            client,
            committed_index,
            read_index,
            voided_by,
        } => drop::<(ReplicaId, ClientId, LogIndex, LogIndex, BrokenLease)>((
            replica,
            client,
            committed_index,
            read_index,
            voided_by,
        )),
        TraceEvent::SessionRenewed { client, session } => {
            drop::<(ClientId, u32)>((client, session))
        }
        TraceEvent::MessageRefused {
            replica,
            message,
            refusal,
        } => drop::<(ReplicaId, MessageId, Refusal)>((replica, message, refusal)),
        TraceEvent::MessageLost {
            message,
            from,
            to,
            kind,
            way_ppm,
            cause,
        } => drop::<(MessageId, Endpoint, Endpoint, MessageKind, u32, LossCause)>((
            message, from, to, kind, way_ppm, cause,
        )),
        TraceEvent::Answered {
            client,
            replica,
            sequence,
            operation,
            answer,
            took_us,
        } => drop::<(ClientId, ReplicaId, u64, Operation, Answer, u64)>((
            client, replica, sequence, operation, answer, took_us,
        )),
        TraceEvent::GaveUp {
            client,
            sequence,
            operation,
            attempts,
            took_us,
        } => drop::<(ClientId, u64, Operation, u32, u64)>((
            client, sequence, operation, attempts, took_us,
        )),
        TraceEvent::Done { action } => drop::<Action>(action),
        TraceEvent::Skipped { action } => drop::<Action>(action),
        TraceEvent::Stuck {
            what,
            since_us,
            why,
        } => drop::<(Stuck, u64, String)>((what, since_us, why)),
        TraceEvent::Violated { violation } => drop::<Violation>(violation),
    }
}

fn alias_happening(value: Happening) -> TraceEvent {
    value
}

fn client_view(_: ClientView)
where
    ClientView: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |id: ClientId,
             believed_leader: Option<ReplicaId>,
             current: Option<RequestView>,
             queued: u32,
             away: bool| ClientView {
        id,
        believed_leader,
        current,
        queued,
        away,
    };
}

fn command_view(_: CommandView)
where
    CommandView: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |client: ClientId, sequence: u64, operation: Operation| CommandView {
        client,
        sequence,
        operation,
    };
}

fn counters(_: Counters)
where
    Counters: Clone + Debug + Default + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |replica_messages: u64,
             client_messages: u64,
             lost_messages: u64,
             committed_entries: u64,
             answered_operations: u64,
             abandoned_operations: u64,
             retried_operations: u64,
             elections_won: u64,
             truncations: u64,
             snapshots_taken: u64,
             snapshots_installed: u64,
             transfers: u64,
             sessions_renewed: u64,
             stale_reads: u64| Counters {
        replica_messages,
        client_messages,
        lost_messages,
        committed_entries,
        answered_operations,
        abandoned_operations,
        retried_operations,
        elections_won,
        truncations,
        snapshots_taken,
        snapshots_installed,
        transfers,
        sessions_renewed,
        stale_reads,
    };
}

fn decision_view(_: DecisionView)
where
    DecisionView: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |at_us: u64, decision: Decision| DecisionView { at_us, decision };
}

fn disk_view(_: DiskView)
where
    DiskView: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |term: Term,
             voted_for: Option<ReplicaId>,
             last_index: LogIndex,
             waiting: u32,
             write_us_max: u64| DiskView {
        term,
        voted_for,
        last_index,
        waiting,
        write_us_max,
    };
}

fn entry_view(_: EntryView)
where
    EntryView: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |index: LogIndex,
             term: Term,
             command: Option<CommandView>,
             membership: Option<MembershipView>| EntryView {
        index,
        term,
        command,
        membership,
    };
}

fn follower_view(_: FollowerView)
where
    FollowerView: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |id: ReplicaId,
             next_index: LogIndex,
             match_index: LogIndex,
             state: FollowerState,
             silent: bool,
             log_kept_after: Option<LogIndex>| FollowerView {
        id,
        next_index,
        match_index,
        state,
        silent,
        log_kept_after,
    };
}

fn link_view(_: LinkView)
where
    LinkView: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |from: ReplicaId, to: ReplicaId| LinkView { from, to };
}

fn log_range(_: LogRange)
where
    LogRange: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |first_index: LogIndex, last_index: LogIndex| LogRange {
        first_index,
        last_index,
    };
}

fn log_view(_: LogView)
where
    LogView: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |first_index: LogIndex,
             terms: Vec<Term>,
             commands: Option<Vec<String>>,
             last_index: LogIndex| LogView {
        first_index,
        terms,
        commands,
        last_index,
    };
}

fn logs_view(_: LogsView)
where
    LogsView: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |newest: ReplicaId,
             first_index: LogIndex,
             last_index: LogIndex,
             differ: Option<LogRange>,
             runs: Vec<TermRun>| LogsView {
        newest,
        first_index,
        last_index,
        differ,
        runs,
    };
}

fn membership_view(_: MembershipView)
where
    MembershipView: Clone + Debug + Default + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |index: LogIndex,
             voters: Vec<ReplicaId>,
             outgoing: Vec<ReplicaId>,
             learners: Vec<ReplicaId>,
             wish: Option<Vec<ReplicaId>>| MembershipView {
        index,
        voters,
        outgoing,
        learners,
        wish,
    };
}

fn message_detail(_: MessageDetail)
where
    MessageDetail: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |view: MessageView,
             body: BodyView,
             entries: Vec<EntryView>,
             chunk_bytes: u64,
             short: String| MessageDetail {
        view,
        body,
        entries,
        chunk_bytes,
        short,
    };
}

fn message_view(_: MessageView)
where
    MessageView: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |id: MessageId,
             from: Endpoint,
             to: Endpoint,
             kind: MessageKind,
             term: Term,
             entries: u32,
             sent_us: u64,
             arrive_us: u64,
             lost_us: Option<u64>,
             held_us: Option<u64>,
             duplicate: bool| MessageView {
        id,
        from,
        to,
        kind,
        term,
        entries,
        sent_us,
        arrive_us,
        lost_us,
        held_us,
        duplicate,
    };
}

fn pair_view(_: PairView)
where
    PairView: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |key: String, value: String| PairView { key, value };
}

fn receiving_view(_: ReceivingView)
where
    ReceivingView: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |received: u64, total: u64| ReceivingView { received, total };
}

fn replica_detail(_: ReplicaDetail)
where
    ReplicaDetail: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |view: ReplicaView,
             entries: Vec<EntryView>,
             followers: Vec<FollowerView>,
             timer_ticks: Option<TimerTicks>,
             decisions: Vec<DecisionView>,
             pending_requests: u32,
             disk: DiskView,
             sessions: Vec<SessionView>,
             sessions_open: u32| ReplicaDetail {
        view,
        entries,
        followers,
        timer_ticks,
        decisions,
        pending_requests,
        disk,
        sessions,
        sessions_open,
    };
}

fn replica_view(_: ReplicaView)
where
    ReplicaView: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |id: ReplicaId,
             status: Status,
             role: RoleKind,
             term: Term,
             voted_for: Option<ReplicaId>,
             leader: Option<ReplicaId>,
             votes: Vec<ReplicaId>,
             membership: MembershipView,
             standing: MemberKind,
             snapshot_index: LogIndex,
             receiving: Option<ReceivingView>,
             lease_until_us: Option<u64>,
             handing_over_to: Option<ReplicaId>,
             waiting_reads: u32,
             waiting_requests: u32,
             timer: Option<TimerView>,
             clock_rate_ppm: u32,
             next_tick_us: Option<u64>,
             stalled_until_us: Option<u64>,
             log: LogView,
             durable_index: LogIndex,
             commit_index: LogIndex,
             last_applied: LogIndex,
             writing: bool,
             corrupt: bool,
             forgetful: bool,
             keys: u32| ReplicaView {
        id,
        status,
        role,
        term,
        voted_for,
        leader,
        votes,
        membership,
        standing,
        snapshot_index,
        receiving,
        lease_until_us,
        handing_over_to,
        waiting_reads,
        waiting_requests,
        timer,
        clock_rate_ppm,
        next_tick_us,
        stalled_until_us,
        log,
        durable_index,
        commit_index,
        last_applied,
        writing,
        corrupt,
        forgetful,
        keys,
    };
}

fn request_view(_: RequestView)
where
    RequestView: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |sequence: u64,
             operation: Operation,
             since_us: u64,
             attempts: u32,
             asked: Option<ReplicaId>| RequestView {
        sequence,
        operation,
        since_us,
        attempts,
        asked,
    };
}

fn session_view(_: SessionView)
where
    SessionView: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ =
        |client: ClientId, number: u32, sequence: u64, answer: Answer, used_us: u64| SessionView {
            client,
            number,
            sequence,
            answer,
            used_us,
        };
}

fn story_moment(_: StoryMoment)
where
    StoryMoment: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |events: u64, at_us: u64| StoryMoment { events, at_us };
}

fn term_run(_: TermRun)
where
    TermRun: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |first_index: LogIndex, term: Term| TermRun { first_index, term };
}

fn timer_ticks(_: TimerTicks)
where
    TimerTicks: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |elapsed: u32, timeout: u32| TimerTicks { elapsed, timeout };
}

fn timer_view(_: TimerView)
where
    TimerView: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |set_us: u64, due_us: u64| TimerView { set_us, due_us };
}

fn view(_: View)
where
    View: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |now_us: u64,
             events: u64,
             leader: Option<ReplicaId>,
             replicas: Vec<ReplicaView>,
             clients: Vec<ClientView>,
             cuts: Vec<LinkView>,
             clogs: Vec<LinkView>,
             workload: Workload,
             protocol: Protocol,
             timing: Timers,
             snapshots: SnapshotSettings,
             counters: Counters,
             violation: Option<Violation>,
             broken: Vec<Violation>,
             flaws: Vec<Flaw>,
             mended_flaws: Vec<Flaw>| View {
        now_us,
        events,
        leader,
        replicas,
        clients,
        cuts,
        clogs,
        workload,
        protocol,
        timing,
        snapshots,
        counters,
        violation,
        broken,
        flaws,
        mended_flaws,
    };
}

fn body_view(value: BodyView)
where
    BodyView: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    match value {
        BodyView::Raft(field) => drop::<Body>(field),
        BodyView::Client(field) => drop::<ClientBodyView>(field),
    }
}

fn client_body_view(value: ClientBodyView)
where
    ClientBodyView: Clone + Debug + PartialEq + Serialize + Eq + Send + Sync,
{
    match value {
        ClientBodyView::Request { command } => drop::<CommandView>(command),
        ClientBodyView::Answer { sequence, answer } => drop::<(u64, Answer)>((sequence, answer)),
        ClientBodyView::Busy { sequence } => drop::<u64>(sequence),
        ClientBodyView::Redirect { sequence, leader } => {
            drop::<(u64, Option<ReplicaId>)>((sequence, leader))
        }
    }
}

fn endpoint(value: Endpoint)
where
    Endpoint: Clone + Debug + Ord + PartialEq + PartialOrd + Serialize + Copy + Eq + Send + Sync,
    Place: From<Endpoint>,
{
    match value {
        Endpoint::Replica(field) => drop::<ReplicaId>(field),
        Endpoint::Client(field) => drop::<ClientId>(field),
    }
}

fn follower_state(value: FollowerState)
where
    FollowerState: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        FollowerState::Probe { awaiting } => drop::<bool>(awaiting),
        FollowerState::Replicate { messages, bytes } => drop::<(u32, u64)>((messages, bytes)),
        FollowerState::Snapshot { sent, total } => drop::<(u64, u64)>((sent, total)),
    }
}

fn member_kind(value: MemberKind)
where
    MemberKind: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        MemberKind::Voter => {}
        MemberKind::Outgoing => {}
        MemberKind::Learner => {}
        MemberKind::Outsider => {}
    }
}

fn message_kind(value: MessageKind)
where
    MessageKind: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        MessageKind::RequestVote => {}
        MessageKind::VoteGranted => {}
        MessageKind::VoteDenied => {}
        MessageKind::Heartbeat => {}
        MessageKind::AppendEntries => {}
        MessageKind::AppendAccepted => {}
        MessageKind::AppendRejected => {}
        MessageKind::ClientRequest => {}
        MessageKind::ClientAnswer => {}
        MessageKind::ClientRedirect => {}
        MessageKind::RequestPreVote => {}
        MessageKind::PreVoteGranted => {}
        MessageKind::PreVoteDenied => {}
        MessageKind::InstallSnapshot => {}
        MessageKind::SnapshotReceived => {}
        MessageKind::ReadIndex => {}
        MessageKind::ReadIndexAnswer => {}
        MessageKind::TimeoutNow => {}
        MessageKind::FetchLog => {}
        MessageKind::FetchedEntries => {}
        MessageKind::FetchedSnapshot => {}
    }
    let _: [MessageKind; 21] = MessageKind::ALL;
}

fn role_kind(value: RoleKind)
where
    RoleKind: Clone + Debug + Display + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        RoleKind::Follower => {}
        RoleKind::PreCandidate => {}
        RoleKind::Candidate => {}
        RoleKind::Leader => {}
    }
}

fn status(value: Status)
where
    Status: Clone + Debug + Display + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        Status::Running => {}
        Status::Paused => {}
        Status::Crashed => {}
    }
}
