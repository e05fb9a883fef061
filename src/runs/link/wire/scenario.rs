//! The wire numbers of a scenario's fields. A number is never reused.

use raftarium_raft::ReplicaId;
use raftarium_raft::flaw::Flaw;
use raftarium_sim::scenario::{
    Batch, ClientLink, ClientSettings, Clock, DiskSettings, Latency, Link, LinkQuality, Party,
    Protocol, ReadMode, ReplicationMode, Scenario, SnapshotSettings, StoreSettings, Story,
    StoryEvent, StoryStep, TimedAction, Timers, Timing, Workload,
};
use raftarium_sim::view::MessageKind;

use super::bytes::{Form, Reader, Stopped, Wire, Writer, choice, names, record};

// The rules have no number here, because `Said` holds them.
record!(Scenario, "a field of the scenario" {
    1: title,
    2: story,
    3: seed,
    4: flaw,
    5: replicas,
    6: spares,
    7: timing,
    8: clocks,
    9: network,
    10: links,
    11: client_network,
    12: disk,
    13: batch,
    14: protocol,
    15: snapshots,
    16: store,
    17: clients,
    18: workload,
    19: actions,
    20: stopped_by,
    21: candidates_catch_up,
    22: client_links,
    23: by_hand,
    24: test;
    rules
});

/// The marker for a narration of steps. No UTF-8 text begins with this byte.
const STEPS: u8 = 0xff;

/// A narration is encoded either as plain text, which is the original format, or as a marker and a list of steps.
impl Wire for Story {
    const FORM: Form = Form::Bytes;

    fn write(&self, _: &Self, out: &mut Writer) {
        match self {
            Self::Text(text) => text.write(&String::new(), out),
            Self::Steps(steps) => {
                out.byte(STEPS);
                steps.write(&Vec::new(), out);
            }
        }
    }

    fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
        *self = if from.takes(STEPS) {
            let mut steps = Vec::new();
            steps.read(from)?;
            Self::Steps(steps)
        } else {
            let mut text = String::new();
            text.read(from)?;
            Self::Text(text)
        };
        Ok(())
    }
}

record!(StoryStep, "a part of a step of the story" { 1: say, 2: at_us, 3: on, 4: replica, 5: client });

choice!(StoryEvent as Number, "an event of the story" {
    0: ElectionStarted {},
    1: LeaderElected {},
    2: SteppedDown {},
    3: Committed {},
    4: LogTruncated {},
    5: PreVoteStarted {},
    6: QuorumLost {},
    7: MembershipAppended {},
    8: MembershipCommitted {},
    9: Transfer {},
    10: SnapshotTaken {},
    11: SnapshotInstalled {},
    12: WriteInterrupted {},
    13: StaleRead {},
    14: SessionRenewed {},
    15: MessageLost {},
    16: Answered {},
    17: GaveUp {},
    18: Done {},
    19: Stuck {},
    20: Violated {},
    21: Arrived { 1: kind, 2: from, 3: to },
});

names!(MessageKind, "a kind of message" {
    0: RequestVote,
    1: VoteGranted,
    2: VoteDenied,
    3: Heartbeat,
    4: AppendEntries,
    5: AppendAccepted,
    6: AppendRejected,
    7: ClientRequest,
    8: ClientAnswer,
    9: ClientRedirect,
    10: RequestPreVote,
    11: PreVoteGranted,
    12: PreVoteDenied,
    13: InstallSnapshot,
    14: SnapshotReceived,
    15: ReadIndex,
    16: ReadIndexAnswer,
    17: TimeoutNow,
    18: FetchLog,
    19: FetchedEntries,
    20: FetchedSnapshot,
});

/// A replica is encoded as its number, and the client as 0, which no replica has.
impl Wire for Party {
    const FORM: Form = Form::Number;

    fn write(&self, _: &Self, out: &mut Writer) {
        out.number(match self {
            Self::Client => 0,
            Self::Replica(ReplicaId(id)) => u64::from(*id),
        });
    }

    fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
        *self = match from.number_of()? {
            0 => Self::Client,
            id => Self::Replica(ReplicaId(id)),
        };
        Ok(())
    }
}

record!(Timing, "a timing" {
    1: tick_us,
    2: heartbeat_ticks,
    3: retry_ticks,
    4: election_timeout_ticks_min,
    5: election_timeout_ticks_max,
});

record!(Timers, "a timing" {
    1: heartbeat_ticks,
    2: retry_ticks,
    3: election_timeout_ticks_min,
    4: election_timeout_ticks_max,
});

record!(Clock, "a setting of a clock" { 1: replica, 2: rate_ppm, 3: phase_us });

record!(LinkQuality, "a setting of the network" {
    1: latency,
    2: loss,
    3: duplication,
    4: reordering,
});

choice!(Latency, "a kind of latency" {
    0: Fixed { 1: us },
    1: Uniform { 1: min_us, 2: max_us },
    2: LongTail { 1: min_us, 2: typical_us, 3: max_us },
});

record!(Link, "a setting of a link" { 1: from, 2: to, 3: cut, 4: quality });

record!(ClientLink, "a setting of a client's link" { 1: client, 2: replica, 3: quality });

record!(DiskSettings, "a setting of the disks" { 1: write_latency });

record!(Batch, "a setting of the batches" { 1: entries_max, 2: bytes_max });

record!(Protocol, "a setting of the protocol" {
    1: pre_vote,
    2: check_quorum,
    3: replication,
    4: window_messages,
    5: window_bytes,
    6: reads,
    7: uncommitted_bytes_max,
    8: request_wait_us,
    9: leader_silence_ticks_max,
});

names!(ReplicationMode, "a mode of replication" { 0: Eager, 1: QuorumFirst });

choice!(ReadMode, "a way to serve reads" {
    0: Log {},
    1: ReadIndex { 1: followers },
    2: Lease { 1: drift_ppm },
});

record!(SnapshotSettings, "a setting of the snapshots" {
    1: every_entries,
    2: every_bytes,
    3: retain_entries,
    4: catch_up_bytes,
    5: chunk_bytes,
});

record!(StoreSettings, "a setting of the store" {
    1: session_expiry_us,
    2: sessions_max,
    3: key_bytes_max,
    4: value_bytes_max,
    5: bytes_max,
});

record!(ClientSettings, "a setting of the clients" {
    1: request_timeout_us,
    2: retry_delay_us,
    3: attempts_max,
});

record!(Workload, "a setting of the workload" {
    1: clients,
    2: operations_per_second,
    3: reads,
    4: keys,
});

record!(TimedAction, "a field of a timed action" { 1: at_us, 2: action });

names!(Flaw, "a flaw" {
    0: CommitsOlderTerm,
    1: VoteNotPersisted,
    2: VoteForgotten,
    3: VotesTwice,
    4: IgnoresOlderLog,
    5: StaleAppendTruncates,
    6: NoMatchCheck,
    7: KeepsConflicts,
    8: MatchFromHint,
    9: MatchGoesBack,
    10: CommitGoesBack,
    11: UnionQuorum,
    12: HalfIsMajority,
    13: CountsLearners,
    14: ChangesTooEarly,
    15: ChangeNotRolledBack,
    16: ReadsTooEarly,
    17: ReadsWithoutRound,
    18: LeaseIgnoresDrift,
    19: LeaseAfterTransfer,
    20: SnapshotWithoutSessions,
    21: AppliesRetries,
    22: SendsBeforeWrite,
    23: SnapshotDropsTail,
    24: PreVoteResetsTimer,
    25: TransfersTooEarly,
    26: NoEntryAtStart,
    27: HeedsRemoved,
    28: LeavesTooEarly,
    29: NewcomersVote,
    30: RefusalResetsTimer,
    31: CountsOldAnswers,
    32: AppliesUnmatched,
    33: OlderSnapshot,
});
