//! The items of `raftarium::raft`.

use std::collections::{BTreeSet, VecDeque};
use std::error::Error;
use std::fmt::{Debug, Display};
use std::hash::Hash;
use std::ops::{Index, Range};
use std::sync::Arc;

use raftarium::flaw::{Flaw, Flaws};
use raftarium::raft;
use raftarium::raft::rules::{Candidacy, Merge, Voter};
use raftarium::raft::{
    Body, Candidate, CatchUp, ChangeDecision, ChangeEnd, ChangeStage, CommitDecision, Compact,
    CompactDecision, Config, ConfigError, CorrectDecision, Decision, Durable, DurableError,
    Effects, ElectionDecision, Entries, EntriesIter, Entry, Follower, Followers, InFlight, Input,
    KeepDecision, Leader, Lease, Log, LogIndex, MatchDecision, Membership, Message, NoLease,
    Payload, Position, Progress, ProgressState, ProposalDecision, ProposalNews, QuorumDecision,
    ReadDecision, ReadReady, Refusal, Replica, ReplicaId, Replication, Role, Settings, Snapshot,
    StartError, Term, Transfer, TransferDecision, VoteDecision, VotePurpose, VoteWrite,
    WaitingRead, Write, rules,
};
use raftarium::rng::Pcg32;
use serde::Serialize;
use serde::de::DeserializeOwned;

fn candidacy(_: Candidacy)
where
    Candidacy: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    let _ = |leading: bool,
             votes: bool,
             pre_vote: bool,
             log_full: bool,
             elapsed: u32,
             timeout: u32,
             promised: u32,
             term: Term| Candidacy {
        leading,
        votes,
        pre_vote,
        log_full,
        elapsed,
        timeout,
        promised,
        term,
    };
}

fn merge(_: Merge)
where
    Merge: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    let _ = |truncate_after: Option<LogIndex>, known: usize| Merge {
        truncate_after,
        known,
    };
}

fn voter(_: Voter)
where
    Voter: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    let _ =
        |term: Term, voted_for: Option<ReplicaId>, last_log: Position, flaw: Option<Flaw>| Voter {
            term,
            voted_for,
            last_log,
            flaw,
        };
    let _: fn(Voter, Flaws) -> Voter = Voter::breaking;
}

fn call_decide_commit(
    to: LogIndex,
    log: &Log,
    current: Term,
    commit_index: LogIndex,
    flaws: impl Into<Flaws>,
) -> CommitDecision {
    rules::decide_commit(to, log, current, commit_index, flaws)
}

fn call_decide_match(log: &Log, prev_log: Position, flaws: impl Into<Flaws>) -> MatchDecision {
    rules::decide_match(log, prev_log, flaws)
}

fn call_merge(log: &Log, entries: &Entries, flaws: impl Into<Flaws>) -> Merge {
    rules::merge(log, entries, flaws)
}

fn candidate(_: Candidate)
where
    Candidate: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    let _ = |votes: BTreeSet<ReplicaId>, denials: BTreeSet<ReplicaId>, transfer: bool| Candidate {
        votes,
        denials,
        transfer,
    };
}

fn catch_up(value: CatchUp)
where
    CatchUp: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    let _: &LogIndex = &value.goal;
    let _: &u32 = &value.ticks;
    let _: &Option<(u32, u64)> = &value.before;
    let _: &bool = &value.kept;
}

fn compact(_: Compact)
where
    Compact: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    let _ = |through: LogIndex, data: Arc<[u8]>, retain: u64| Compact {
        through,
        data,
        retain,
    };
}

fn config(_: Config)
where
    Config: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    fn call_new(id: ReplicaId, members: impl IntoIterator<Item = ReplicaId>) -> Config {
        Config::new(id, members)
    }
    let _ =
        |id: ReplicaId, peers: Vec<ReplicaId>, membership: Membership, settings: Settings| Config {
            id,
            peers,
            membership,
            settings,
        };
    let _: fn(&Config) -> Result<(), ConfigError> = Config::validate;
    let _: fn(&Config, ReplicaId) -> bool = Config::knows;
}

fn durable(_: Durable)
where
    Durable: Clone + Debug + Default + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |term: Term,
             voted_for: Option<ReplicaId>,
             promised_ticks: u32,
             snapshot: Option<Snapshot>,
             log: Log| Durable {
        term,
        voted_for,
        promised_ticks,
        snapshot,
        log,
    };
    let _: fn(&mut Durable, &Write, &Entries) = Durable::apply;
    let _: fn(&Durable) -> Result<(), DurableError> = Durable::validate;
}

fn effects(_: Effects)
where
    Effects: Clone + Debug + Default + PartialEq + Eq + Send + Sync,
{
    let _ = |write: Write,
             messages: Vec<Message>,
             restore: Option<Snapshot>,
             committed: Range<LogIndex>,
             reads: Vec<ReadReady>,
             reads_lost: Vec<u64>,
             proposal: Option<ProposalDecision>,
             proposal_news: Vec<ProposalNews>,
             read: Option<ReadDecision>,
             change: Option<ChangeDecision>,
             changes_ended: Vec<ChangeEnd>,
             transfer: Option<TransferDecision>,
             compact: Option<CompactDecision>,
             refused: Option<Refusal>,
             settings_refused: Option<ConfigError>,
             decisions: Vec<Decision>| Effects {
        write,
        messages,
        restore,
        committed,
        reads,
        reads_lost,
        proposal,
        proposal_news,
        read,
        change,
        changes_ended,
        transfer,
        compact,
        refused,
        settings_refused,
        decisions,
    };
    let _: fn(&mut Effects) = Effects::clear;
}

fn entries(_: Entries)
where
    Entries: Clone
        + Debug
        + Default
        + DeserializeOwned
        + From<Vec<Entry>>
        + FromIterator<Entry>
        + Index<usize>
        + PartialEq
        + Serialize
        + Eq
        + Send
        + Sync,
    &'static Entries: IntoIterator,
{
    let _: fn(&Entries) -> usize = Entries::len;
    let _: fn(&Entries) -> bool = Entries::is_empty;
    let _: fn(&Entries, usize) -> Option<&Entry> = Entries::get;
    let _: fn(&Entries) -> Option<&Entry> = Entries::first;
    let _: fn(&Entries) -> Option<&Entry> = Entries::last;
    let _: fn(&Entries) -> EntriesIter<'_> = Entries::iter;
    let _: fn(&Entries) -> Vec<Entry> = Entries::to_vec;
    let _: fn(&Entries, &Range<LogIndex>) -> Entries = Entries::within;
    let _: fn(&Entries) -> u64 = Entries::weight;
    let _: fn(&Entries) -> usize = Entries::size;
}

fn entries_iter<'a>(_: EntriesIter<'a>)
where
    EntriesIter<'static>:
        Clone + Debug + DoubleEndedIterator + ExactSizeIterator + Iterator + Send + Sync,
{
}

fn entry(_: Entry)
where
    Entry: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
    Entries: FromIterator<Entry>,
{
    let _ = |index: LogIndex, term: Term, payload: Payload| Entry {
        index,
        term,
        payload,
    };
    let _: fn(Position, Payload) -> Entry = Entry::new;
    let _: fn(&Entry) -> Position = Entry::position;
    let _: fn(&Entry) -> Option<&Arc<Membership>> = Entry::membership;
    let _: fn(&Entry) -> u64 = Entry::weight;
    let _: fn(&Entry) -> usize = Entry::size;
}

fn follower(_: Follower)
where
    Follower: Clone + Debug + Default + PartialEq + Eq + Send + Sync,
{
    let _ = |leader: Option<ReplicaId>| Follower { leader };
}

fn followers(_: Followers)
where
    Followers: Clone + Debug + Default + Index<ReplicaId> + PartialEq + Eq + Send + Sync,
{
    fn call_iter(this: &Followers) -> impl ExactSizeIterator<Item = (ReplicaId, &Progress)> {
        Followers::iter(this)
    }
    let _: fn(&Followers) -> usize = Followers::len;
    let _: fn(&Followers) -> bool = Followers::is_empty;
    let _: fn(&Followers, ReplicaId) -> Option<&Progress> = Followers::get;
}

fn in_flight(_: InFlight)
where
    InFlight: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    let _ = |last: LogIndex, bytes: usize| InFlight { last, bytes };
}

fn leader(value: Leader)
where
    Leader: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    let _: &Followers = &value.followers;
    let _: &Option<Membership> = &value.change;
    let _: &Option<Transfer> = &value.transfer;
    let _: &bool = &value.handed_over;
    let _: &VecDeque<WaitingRead> = &value.reads;
    let _: &u64 = &value.round;
    let _: &usize = &value.uncommitted_bytes;
}

fn lease(_: Lease)
where
    Lease: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    let _ = |drift_ppm: u32| Lease { drift_ppm };
}

fn log(_: Log)
where
    Log: Clone + Debug + Default + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    fn call_range<'s>(
        this: &'s Log,
        indices: &Range<LogIndex>,
    ) -> impl ExactSizeIterator<Item = &'s Entry> {
        Log::range(this, indices)
    }
    fn call_entries_from(this: &Log, index: LogIndex) -> impl ExactSizeIterator<Item = &Entry> {
        Log::entries_from(this, index)
    }
    let _: fn(Position) -> Log = Log::starting_after;
    let _: fn(&Log) -> Position = Log::base;
    let _: fn(&Log) -> Position = Log::last;
    let _: fn(&Log) -> LogIndex = Log::last_index;
    let _: fn(&Log) -> LogIndex = Log::first_index;
    let _: fn(&Log, LogIndex) -> Option<Term> = Log::term_at;
    let _: fn(&Log, LogIndex) -> Option<&Entry> = Log::get;
    let _: fn(&Log, &Range<LogIndex>) -> Entries = Log::entries;
    let _: fn(&Log, LogIndex, usize, usize) -> Entries = Log::batch_from;
    let _: fn(&Log, LogIndex) -> Option<LogIndex> = Log::first_index_of_term_at;
    let _: fn(&Log, Term) -> Option<LogIndex> = Log::last_index_of_term;
    let _: fn(&Log, Position) -> Option<Position> = Log::last_at_most;
    let _: fn(&Log, LogIndex) -> u64 = Log::bytes_after;
    let _: fn(&Log) -> u64 = Log::bytes;
    let _: fn(&Log) -> usize = Log::len;
    let _: fn(&Log) -> bool = Log::is_empty;
    let _: fn(&Log) -> bool = Log::is_full;
    let _: fn(&mut Log, Entry) = Log::push;
    let _: fn(&mut Log, &Entries) = Log::extend;
    let _: fn(&mut Log, LogIndex) = Log::truncate_after;
    let _: fn(&mut Log, LogIndex) = Log::compact_through;
}

fn log_index(_: LogIndex)
where
    LogIndex: Clone
        + Debug
        + Default
        + DeserializeOwned
        + Display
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
    let _ = |field_0: u64| LogIndex(field_0);
    let _: fn(LogIndex) -> LogIndex = LogIndex::next;
    let _: fn(LogIndex) -> LogIndex = LogIndex::previous;
}

fn membership(_: Membership)
where
    Membership: Clone
        + Debug
        + Default
        + DeserializeOwned
        + Ord
        + PartialEq
        + PartialOrd
        + Serialize
        + Eq
        + Send
        + Sync,
{
    fn call_of_voters(voters: impl IntoIterator<Item = ReplicaId>) -> Membership {
        Membership::of_voters(voters)
    }
    fn call_all_voters(this: &Membership) -> impl Iterator<Item = ReplicaId> {
        Membership::all_voters(this)
    }
    fn call_is_quorum(this: &Membership, agrees: impl FnMut(ReplicaId) -> bool) -> bool {
        Membership::is_quorum(this, agrees)
    }
    fn call_agreed<T: Copy + Ord + Default>(
        this: &Membership,
        reached: impl FnMut(ReplicaId) -> T,
    ) -> T {
        Membership::agreed(this, reached)
    }
    fn call_halves(this: &Membership) -> impl Iterator<Item = &BTreeSet<ReplicaId>> {
        Membership::halves(this)
    }
    let _ = |voters: BTreeSet<ReplicaId>,
             outgoing: BTreeSet<ReplicaId>,
             learners: BTreeSet<ReplicaId>| Membership {
        voters,
        outgoing,
        learners,
    };
    let _: fn(&Membership) -> bool = Membership::is_joint;
    let _: fn(&Membership, ReplicaId) -> bool = Membership::votes;
    let _: fn(&Membership, ReplicaId) -> bool = Membership::contains;
    let _: fn(&Membership) -> BTreeSet<ReplicaId> = Membership::members;
    let _: fn(&Membership) -> Membership = Membership::left;
    let _: fn(&Membership, &Membership) -> Membership = Membership::towards;
}

fn message(_: Message)
where
    Message: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |from: ReplicaId, to: ReplicaId, term: Term, body: Body| Message {
        from,
        to,
        term,
        body,
    };
    let _: fn(ReplicaId, ReplicaId, Term, Body) -> Message = Message::new;
}

fn position(_: Position)
where
    Position: Clone
        + Debug
        + Default
        + DeserializeOwned
        + Display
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
    let _ = |term: Term, index: LogIndex| Position { term, index };
}

fn progress(value: Progress)
where
    Progress: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    let _: &LogIndex = &value.match_index;
    let _: &LogIndex = &value.next_index;
    let _: &ProgressState = &value.state;
    let _: &u64 = &value.round;
    let _: &bool = &value.active;
    let _: &bool = &value.silent;
    let _: &u32 = &value.unheard_ticks;
    let _: &Option<CatchUp> = &value.catch_up;
    let _: fn(&Progress) -> usize = Progress::bytes_in_flight;
    let _: fn(&Progress) -> LogIndex = Progress::needs_after;
}

fn read_ready(_: ReadReady)
where
    ReadReady: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    let _ = |read: u64, index: LogIndex| ReadReady { read, index };
}

fn replica(_: Replica)
where
    Replica: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    fn call_memberships(
        this: &Replica,
    ) -> impl DoubleEndedIterator<Item = (LogIndex, &Arc<Membership>)> {
        Replica::memberships(this)
    }
    fn call_promises(this: &Replica) -> impl Iterator<Item = (ReplicaId, u64)> {
        Replica::promises(this)
    }
    let _: fn(Config, Durable, Pcg32) -> Result<Replica, StartError> = Replica::new;
    let _: fn(&mut Replica, Input) -> Effects = Replica::step;
    let _: fn(&mut Replica, Input, &mut Effects) = Replica::step_into;
    let _: fn(&mut Replica, Pcg32) = Replica::reseed;
    let _: fn(&mut Replica, Flaws) = Replica::set_flaws;
    let _: fn(&Replica) -> Flaws = Replica::flaws;
    let _: fn(&Replica) -> ReplicaId = Replica::id;
    let _: fn(&Replica) -> &Config = Replica::config;
    let _: fn(&Replica) -> Term = Replica::term;
    let _: fn(&Replica) -> Option<ReplicaId> = Replica::voted_for;
    let _: fn(&Replica) -> &Role = Replica::role;
    let _: fn(&Replica) -> Option<ReplicaId> = Replica::leader;
    let _: fn(&Replica) -> &Log = Replica::log;
    let _: fn(&Replica) -> &Durable = Replica::durable;
    let _: fn(&Replica) -> LogIndex = Replica::commit_index;
    let _: fn(&Replica) -> &Arc<Membership> = Replica::membership;
    let _: fn(&Replica) -> LogIndex = Replica::membership_index;
    let _: fn(&Replica) -> (LogIndex, &Arc<Membership>) = Replica::committed_membership;
    let _: fn(&Replica) -> Option<(u64, u64)> = Replica::snapshot_received;
    let _: fn(&Replica) -> (u32, u32) = Replica::timer;
    let _: fn(&Replica) -> ElectionDecision = Replica::election_decision;
    let _: fn(&Replica) -> Option<CommitDecision> = Replica::commit_decision;
    let _: fn(&Replica, usize) -> ProposalDecision = Replica::proposal_decision;
    let _: fn(&Replica, &Membership) -> ChangeDecision = Replica::change_decision;
    let _: fn(&Replica) -> ChangeDecision = Replica::take_back_decision;
    let _: fn(&Replica) -> Option<ChangeStage> = Replica::change_stage;
    let _: fn(&Replica, Option<ReplicaId>) -> TransferDecision = Replica::transfer_decision;
    let _: fn(&Replica, LogIndex, u64) -> CompactDecision = Replica::compact_decision;
    let _: fn(&Replica) -> Option<u32> = Replica::lease_ticks_left;
    let _: fn(&Replica) -> Option<&Leader> = Replica::leadership;
}

fn replica_id(_: ReplicaId)
where
    ReplicaId: Clone
        + Debug
        + DeserializeOwned
        + Display
        + Hash
        + Ord
        + PartialEq
        + PartialOrd
        + Serialize
        + Copy
        + Eq
        + Send
        + Sync,
    Followers: Index<ReplicaId>,
{
    let _ = |field_0: u16| ReplicaId(field_0);
}

fn settings(_: Settings)
where
    Settings: Clone + Debug + Default + PartialEq + Eq + Send + Sync,
{
    let _ = |heartbeat_ticks: u32,
             retry_ticks: u32,
             election_timeout_ticks_min: u32,
             election_timeout_ticks_max: u32,
             entries_max: usize,
             bytes_max: usize,
             window_messages: usize,
             window_bytes: usize,
             replication: Replication,
             pre_vote: bool,
             check_quorum: bool,
             lease: Option<Lease>,
             chunk_bytes: usize,
             catch_up_bytes: u64,
             uncommitted_bytes_max: usize,
             flaw: Option<Flaw>| Settings {
        heartbeat_ticks,
        retry_ticks,
        election_timeout_ticks_min,
        election_timeout_ticks_max,
        entries_max,
        bytes_max,
        window_messages,
        window_bytes,
        replication,
        pre_vote,
        check_quorum,
        lease,
        chunk_bytes,
        catch_up_bytes,
        uncommitted_bytes_max,
        flaw,
    };
    let _: fn(&Settings) -> Result<(), ConfigError> = Settings::validate;
}

fn snapshot(_: Snapshot)
where
    Snapshot: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    fn call_new(last: Position, membership: Membership, data: impl Into<Arc<[u8]>>) -> Snapshot {
        Snapshot::new(last, membership, data)
    }
    let _ = |last: Position, membership: Arc<Membership>, data: Arc<[u8]>| Snapshot {
        last,
        membership,
        data,
    };
}

fn term(_: Term)
where
    Term: Clone
        + Debug
        + Default
        + DeserializeOwned
        + Display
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
    let _ = |field_0: u64| Term(field_0);
    let _: fn(Term) -> Option<Term> = Term::next;
}

fn transfer(_: Transfer)
where
    Transfer: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    let _ = |to: ReplicaId, elapsed: u32, told: bool| Transfer { to, elapsed, told };
}

fn vote_write(_: VoteWrite)
where
    VoteWrite: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    let _ = |term: Term, voted_for: Option<ReplicaId>| VoteWrite { term, voted_for };
}

fn waiting_read(_: WaitingRead)
where
    WaitingRead: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    let _ = |read: u64, from: Option<ReplicaId>, index: Option<LogIndex>, round: u64| WaitingRead {
        read,
        from,
        index,
        round,
    };
}

fn write(_: Write)
where
    Write: Clone + Debug + Default + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    fn call_records(this: &Write) -> impl Iterator<Item = Write> {
        Write::records(this)
    }
    let _ = |vote: Option<VoteWrite>,
             promised_ticks: Option<u32>,
             snapshot: Option<Snapshot>,
             compact_through: Option<LogIndex>,
             truncate_after: Option<LogIndex>,
             append: Range<LogIndex>| Write {
        vote,
        promised_ticks,
        snapshot,
        compact_through,
        truncate_after,
        append,
    };
    let _: fn(&mut Write) = Write::clear;
    let _: fn(&Write) -> bool = Write::is_empty;
}

fn body(value: Body)
where
    Body: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    match value {
        Body::RequestVote { last_log, purpose } => {
            drop::<(Position, VotePurpose)>((last_log, purpose))
        }
        Body::Vote {
            granted,
            pre_vote,
            behind,
        } => drop::<(bool, bool, bool)>((granted, pre_vote, behind)),
        Body::AppendEntries {
            prev_log,
            entries,
            leader_commit,
            round,
        } => drop::<(Position, Entries, LogIndex, u64)>((prev_log, entries, leader_commit, round)),
        Body::AppendAccepted {
            match_index,
            round,
            promised_ticks,
        } => drop::<(LogIndex, u64, u32)>((match_index, round, promised_ticks)),
        Body::AppendRejected {
            prev_log_index,
            conflict_term,
            conflict_index,
            round,
            promised_ticks,
        } => drop::<(LogIndex, Option<Term>, LogIndex, u64, u32)>((
            prev_log_index,
            conflict_term,
            conflict_index,
            round,
            promised_ticks,
        )),
        Body::AppendStale => {}
        Body::InstallSnapshot {
            last,
            membership,
            offset,
            chunk,
            total,
            round,
        } => drop::<(Position, Arc<Membership>, u64, Arc<[u8]>, u64, u64)>((
            last, membership, offset, chunk, total, round,
        )),
        Body::SnapshotReceived {
            last,
            received,
            round,
            promised_ticks,
        } => drop::<(Position, u64, u64, u32)>((last, received, round, promised_ticks)),
        Body::ReadIndex { read } => drop::<u64>(read),
        Body::ReadIndexAnswer { read, index } => drop::<(u64, LogIndex)>((read, index)),
        Body::FetchLog {
            after,
            last_log,
            received,
        } => drop::<(Position, Position, u64)>((after, last_log, received)),
        Body::FetchedEntries {
            prev_log,
            entries,
            last_log,
        } => drop::<(Position, Entries, Position)>((prev_log, entries, last_log)),
        Body::FetchedSnapshot {
            last,
            membership,
            offset,
            chunk,
            total,
        } => drop::<(Position, Arc<Membership>, u64, Arc<[u8]>, u64)>((
            last, membership, offset, chunk, total,
        )),
        Body::TimeoutNow => {}
    }
    let _: fn(&Body) -> &Entries = Body::entries;
    let _: fn(&Body) -> &[u8] = Body::chunk;
    let _: fn(&Body) -> Body = Body::without_load;
}

fn change_decision(value: ChangeDecision)
where
    ChangeDecision: Clone + Debug + Display + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        ChangeDecision::Started => {}
        ChangeDecision::NotLeader { leader } => drop::<Option<ReplicaId>>(leader),
        ChangeDecision::UnderWay { index } => drop::<LogIndex>(index),
        ChangeDecision::NoOwnCommit { term } => drop::<Term>(term),
        ChangeDecision::HandingOver { to } => drop::<ReplicaId>(to),
        ChangeDecision::NoVoter => {}
        ChangeDecision::Ambiguous => {}
        ChangeDecision::UnknownReplica { replica } => drop::<ReplicaId>(replica),
        ChangeDecision::Unchanged => {}
        ChangeDecision::TakenBack => {}
        ChangeDecision::NothingToTakeBack => {}
        ChangeDecision::LogFull => {}
    }
}

fn change_end(value: ChangeEnd)
where
    ChangeEnd: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    match value {
        ChangeEnd::Done { index } => drop::<LogIndex>(index),
        ChangeEnd::TakenBack { index } => drop::<LogIndex>(index),
        ChangeEnd::Replaced => {}
        ChangeEnd::LeadershipLost => {}
    }
}

fn change_stage(value: ChangeStage)
where
    ChangeStage: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    match value {
        ChangeStage::Committing { index } => drop::<LogIndex>(index),
        ChangeStage::Leaving { index } => drop::<LogIndex>(index),
        ChangeStage::CatchingUp { newcomers } => drop::<BTreeSet<ReplicaId>>(newcomers),
    }
}

fn commit_decision(value: CommitDecision)
where
    CommitDecision: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        CommitDecision::Advanced { to } => drop::<LogIndex>(to),
        CommitDecision::NoQuorum { index } => drop::<LogIndex>(index),
        CommitDecision::OlderTerm {
            index,
            term,
            current,
        } => drop::<(LogIndex, Term, Term)>((index, term, current)),
    }
}

fn compact_decision(value: CompactDecision)
where
    CompactDecision: Clone + Debug + Display + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        CompactDecision::Compacted { last } => drop::<Position>(last),
        CompactDecision::NotCommitted { commit_index } => drop::<LogIndex>(commit_index),
        CompactDecision::Older { last } => drop::<Position>(last),
        CompactDecision::TooLarge { bytes, bytes_max } => drop::<(u64, u64)>((bytes, bytes_max)),
    }
}

fn config_error(value: ConfigError)
where
    ConfigError: Clone + Debug + Display + Error + PartialEq + Copy + Eq + Send + Sync,
    StartError: From<ConfigError>,
{
    match value {
        ConfigError::NotAPeer(field) => drop::<ReplicaId>(field),
        ConfigError::Unordered(field) => drop::<ReplicaId>(field),
        ConfigError::UnknownMember(field) => drop::<ReplicaId>(field),
        ConfigError::NoVoter => {}
        ConfigError::NoHeartbeat => {}
        ConfigError::ElectionBeforeHeartbeat => {}
        ConfigError::EmptyTimeoutRange => {}
        ConfigError::EmptyBatch => {}
        ConfigError::EmptyWindow => {}
        ConfigError::EmptyChunk => {}
        ConfigError::LeaseWithoutCheckQuorum => {}
        ConfigError::TimeoutOutOfRange { ticks, min, max } => {
            drop::<(u32, u32, u32)>((ticks, min, max))
        }
        ConfigError::NoElectionTimer => {}
    }
}

fn correct_decision(value: CorrectDecision)
where
    CorrectDecision: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        CorrectDecision::Vote(field) => drop::<VoteDecision>(field),
        CorrectDecision::Match(field) => drop::<MatchDecision>(field),
        CorrectDecision::Commit(field) => drop::<CommitDecision>(field),
        CorrectDecision::Read(field) => drop::<ReadDecision>(field),
        CorrectDecision::Change(field) => drop::<ChangeDecision>(field),
        CorrectDecision::Otherwise {} => {}
    }
}

fn decision(value: Decision)
where
    Decision: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        Decision::Vote {
            candidate,
            term,
            purpose,
            decision,
        } => drop::<(ReplicaId, Term, VotePurpose, VoteDecision)>((
            candidate, term, purpose, decision,
        )),
        Decision::Match { leader, decision } => {
            drop::<(ReplicaId, MatchDecision)>((leader, decision))
        }
        Decision::Commit { decision } => drop::<CommitDecision>(decision),
        Decision::Election { decision } => drop::<ElectionDecision>(decision),
        Decision::Quorum { decision } => drop::<QuorumDecision>(decision),
        Decision::Read { decision } => drop::<ReadDecision>(decision),
        Decision::Change { decision } => drop::<ChangeDecision>(decision),
        Decision::Transfer { decision } => drop::<TransferDecision>(decision),
        Decision::Keep { follower, decision } => {
            drop::<(ReplicaId, KeepDecision)>((follower, decision))
        }
        Decision::Broken { flaw, rightly } => drop::<(Flaw, CorrectDecision)>((flaw, rightly)),
    }
}

fn durable_error(value: DurableError)
where
    DurableError: Clone + Debug + Display + Error + PartialEq + Copy + Eq + Send + Sync,
    StartError: From<DurableError>,
{
    match value {
        DurableError::TermOutOfRange(field) => drop::<Term>(field),
        DurableError::VoteInTermZero(field) => drop::<ReplicaId>(field),
        DurableError::VoteForStranger(field) => drop::<ReplicaId>(field),
        DurableError::SnapshotOfNothing(field) => drop::<Position>(field),
        DurableError::SnapshotAhead { last, term } => drop::<(Position, Term)>((last, term)),
        DurableError::SnapshotTooLarge(field) => drop::<u64>(field),
        DurableError::SnapshotWithoutVoter => {}
        DurableError::ImpossibleBase(field) => drop::<Position>(field),
        DurableError::NoSnapshot { base } => drop::<Position>(base),
        DurableError::GapAfterSnapshot { last, base } => drop::<(Position, Position)>((last, base)),
        DurableError::LogWithoutSnapshot { last } => drop::<Position>(last),
        DurableError::EntryOfTermZero(field) => drop::<LogIndex>(field),
        DurableError::LogAhead { last, term } => drop::<(Position, Term)>((last, term)),
        DurableError::LogTooLong(field) => drop::<LogIndex>(field),
        DurableError::EntryWithoutVoter(field) => drop::<LogIndex>(field),
    }
}

fn election_decision(value: ElectionDecision)
where
    ElectionDecision: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        ElectionDecision::Start { term } => drop::<Term>(term),
        ElectionDecision::Waiting { elapsed, timeout } => drop::<(u32, u32)>((elapsed, timeout)),
        ElectionDecision::Promised { ticks_left } => drop::<u32>(ticks_left),
        ElectionDecision::StartPreVote { term } => drop::<Term>(term),
        ElectionDecision::Leading => {}
        ElectionDecision::NotAVoter => {}
        ElectionDecision::TermExhausted => {}
        ElectionDecision::LogFull => {}
    }
}

fn input(value: Input)
where
    Input: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    match value {
        Input::Tick => {}
        Input::Missed(field) => drop::<u32>(field),
        Input::Receive(field) => drop::<Message>(field),
        Input::Propose(field) => drop::<Arc<[u8]>>(field),
        Input::ProposeAll(field) => drop::<Vec<Arc<[u8]>>>(field),
        Input::Read(field) => drop::<u64>(field),
        Input::Campaign => {}
        Input::SetElectionTimeout(field) => drop::<u32>(field),
        Input::ChangeMembership(field) => drop::<Membership>(field),
        Input::TakeBackChange => {}
        Input::TransferLeadership(field) => drop::<Option<ReplicaId>>(field),
        Input::Compact(field) => drop::<Compact>(field),
        Input::Configure(field) => drop::<Settings>(field),
    }
}

fn keep_decision(value: KeepDecision)
where
    KeepDecision: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        KeepDecision::Kept { after } => drop::<LogIndex>(after),
        KeepDecision::CaughtUp { to } => drop::<LogIndex>(to),
        KeepDecision::Silent { ticks } => drop::<u32>(ticks),
        KeepDecision::TooLarge { bytes, bytes_max } => drop::<(u64, u64)>((bytes, bytes_max)),
    }
}

fn match_decision(value: MatchDecision)
where
    MatchDecision: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        MatchDecision::Matched => {}
        MatchDecision::Missing {
            prev_log,
            last_index,
        } => drop::<(Position, LogIndex)>((prev_log, last_index)),
        MatchDecision::Conflict {
            prev_log,
            term,
            first_index,
        } => drop::<(Position, Term, LogIndex)>((prev_log, term, first_index)),
    }
}

fn no_lease(value: NoLease)
where
    NoLease: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        NoLease::HandedOver => {}
        NoLease::NotPromised => {}
        NoLease::RanOut => {}
    }
}

fn payload(value: Payload)
where
    Payload: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    match value {
        Payload::Noop => {}
        Payload::Command(field) => drop::<Arc<[u8]>>(field),
        Payload::Membership(field) => drop::<Arc<Membership>>(field),
    }
}

fn progress_state(value: ProgressState)
where
    ProgressState: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    match value {
        ProgressState::Probe { awaiting } => drop::<bool>(awaiting),
        ProgressState::Replicate { window } => drop::<VecDeque<InFlight>>(window),
        ProgressState::Snapshot {
            snapshot,
            offset,
            awaiting,
        } => drop::<(Snapshot, u64, bool)>((snapshot, offset, awaiting)),
    }
}

fn proposal_decision(value: ProposalDecision)
where
    ProposalDecision: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        ProposalDecision::Appended(field) => drop::<Position>(field),
        ProposalDecision::NotLeader { leader } => drop::<Option<ReplicaId>>(leader),
        ProposalDecision::HandingOver { to } => drop::<ReplicaId>(to),
        ProposalDecision::TooMuchUncommitted { bytes, bytes_max } => {
            drop::<(u64, u64)>((bytes, bytes_max))
        }
        ProposalDecision::LogFull => {}
    }
    let _: fn(ProposalDecision) -> bool = ProposalDecision::is_appended;
}

fn proposal_news(value: ProposalNews)
where
    ProposalNews: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    match value {
        ProposalNews::Undecided(field) => drop::<Position>(field),
        ProposalNews::Lost { position, by } => drop::<(Position, Position)>((position, by)),
        ProposalNews::Unknown(field) => drop::<Position>(field),
    }
}

fn quorum_decision(value: QuorumDecision)
where
    QuorumDecision: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        QuorumDecision::Kept => {}
        QuorumDecision::Lost => {}
    }
}

fn read_decision(value: ReadDecision)
where
    ReadDecision: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        ReadDecision::Lease { index, ticks_left } => drop::<(LogIndex, u32)>((index, ticks_left)),
        ReadDecision::Round {
            round,
            index,
            no_lease,
        } => drop::<(u64, LogIndex, Option<NoLease>)>((round, index, no_lease)),
        ReadDecision::NoOwnCommit { term } => drop::<Term>(term),
        ReadDecision::Forwarded { leader } => drop::<ReplicaId>(leader),
        ReadDecision::NoLeader => {}
    }
}

fn refusal(value: Refusal)
where
    Refusal: Clone + Debug + Display + Error + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        Refusal::WrongAddressee { to } => drop::<ReplicaId>(to),
        Refusal::UnknownSender { from } => drop::<ReplicaId>(from),
        Refusal::TermOutOfRange { term } => drop::<Term>(term),
        Refusal::IndexOutOfRange { index } => drop::<LogIndex>(index),
        Refusal::ImpossiblePosition { position } => drop::<Position>(position),
        Refusal::TermAhead { term, sender } => drop::<(Term, Term)>((term, sender)),
        Refusal::Gap { expected, found } => drop::<(LogIndex, LogIndex)>((expected, found)),
        Refusal::FallingTerm {
            index,
            term,
            before,
        } => drop::<(LogIndex, Term, Term)>((index, term, before)),
        Refusal::CommitBeyondPrefix { commit, last_index } => {
            drop::<(LogIndex, LogIndex)>((commit, last_index))
        }
        Refusal::MatchBeyondLog {
            match_index,
            last_index,
        } => drop::<(LogIndex, LogIndex)>((match_index, last_index)),
        Refusal::HintBeyondProbe {
            conflict_index,
            prev_log_index,
        } => drop::<(LogIndex, LogIndex)>((conflict_index, prev_log_index)),
        Refusal::SecondLeader { known } => drop::<ReplicaId>(known),
        Refusal::SnapshotTooLarge { total } => drop::<u64>(total),
        Refusal::ChunkBeyondSnapshot { end, total } => drop::<(u64, u64)>((end, total)),
        Refusal::NoVoter => {}
        Refusal::OtherContent { position } => drop::<Position>(position),
        Refusal::ConflictsWithCommitted { index } => drop::<LogIndex>(index),
    }
}

fn replication(value: Replication)
where
    Replication: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    match value {
        Replication::Eager => {}
        Replication::QuorumFirst => {}
    }
}

fn role(value: Role)
where
    Role: Clone + Debug + PartialEq + Eq + Send + Sync,
{
    match value {
        Role::Follower(field) => drop::<Follower>(field),
        Role::PreCandidate(field) => drop::<Candidate>(field),
        Role::Candidate(field) => drop::<Candidate>(field),
        Role::Leader(field) => drop::<Leader>(field),
    }
}

fn start_error(value: StartError)
where
    StartError: Clone
        + Debug
        + Display
        + Error
        + From<ConfigError>
        + From<DurableError>
        + PartialEq
        + Copy
        + Eq
        + Send
        + Sync,
{
    match value {
        StartError::Config(field) => drop::<ConfigError>(field),
        StartError::Durable(field) => drop::<DurableError>(field),
    }
}

fn transfer_decision(value: TransferDecision)
where
    TransferDecision: Clone + Debug + Display + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        TransferDecision::Started { to } => drop::<ReplicaId>(to),
        TransferDecision::Aborted { to } => drop::<ReplicaId>(to),
        TransferDecision::NotLeader { leader } => drop::<Option<ReplicaId>>(leader),
        TransferDecision::AlreadyLeading => {}
        TransferDecision::UnderWay { to } => drop::<ReplicaId>(to),
        TransferDecision::NotAVoter { replica } => drop::<ReplicaId>(replica),
        TransferDecision::Nobody => {}
    }
}

fn vote_decision(value: VoteDecision)
where
    VoteDecision: Clone + Debug + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        VoteDecision::Granted => {}
        VoteDecision::OlderTerm { current } => drop::<Term>(current),
        VoteDecision::AlreadyVoted { candidate } => drop::<ReplicaId>(candidate),
        VoteDecision::LogOutOfDate { ours, theirs } => drop::<(Position, Position)>((ours, theirs)),
        VoteDecision::LeaderAlive {
            leader,
            elapsed,
            keeps_for,
            unchecked,
        } => drop::<(Option<ReplicaId>, u32, u32, bool)>((leader, elapsed, keeps_for, unchecked)),
        VoteDecision::Promised { ticks_left } => drop::<u32>(ticks_left),
    }
}

fn vote_purpose(value: VotePurpose)
where
    VotePurpose: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        VotePurpose::Election => {}
        VotePurpose::PreVote => {}
        VotePurpose::Transfer => {}
    }
}

fn functions_and_constants_of_rules() {
    let _: fn(&Candidacy) -> ElectionDecision = rules::decide_election;
    let _: fn(&Voter, ReplicaId, Term, Position, VotePurpose) -> VoteDecision = rules::decide_vote;
    let _: fn(&Log, Option<Term>, LogIndex, LogIndex) -> LogIndex = rules::next_after_rejection;
}

fn functions_and_constants_of_raft() {
    let _: u64 = raft::ENTRY_BYTES;
    let _: u64 = raft::NUMBER_MAX;
    let _: u32 = raft::SILENCE_TIMEOUTS_MAX;
    let _: u64 = raft::SNAPSHOT_BYTES_MAX;
}
