//! Finds followers that have less of the log than they once acknowledged.
//!
//! A leader's `matchIndex` for a follower never decreases within a term (Figure 2), because the leader cannot
//! distinguish a delayed rejection from a true one. If the follower loses entries up to there, the leader never sends
//! them again, and the follower rejects everything after them. It still answers heartbeats, so it looks healthy.

use raftarium_raft::flaw::Flaw;
use raftarium_raft::{Body as RaftBody, LogIndex, ProgressState, Replica, ReplicaId, Term};
use raftarium_sentence::{Text, sentence};
use serde::Serialize;

use crate::network::Network;
use crate::network::packet::{Body, Packet};
use crate::server::Server;
use crate::text::as_sentence;
use crate::world::World;

include!(concat!(env!("OUT_DIR"), "/stranded.rs"));

/// The flaws (deliberately broken rules) that turn off the detection of stranded followers. Under them,
/// `matchIndex` does not represent an acknowledgement, or a follower accepts entries after a gap.
const OTHER_RULES: [Flaw; 3] = [Flaw::MatchFromHint, Flaw::MatchGoesBack, Flaw::NoMatchCheck];

/// A follower whose log ends before the entry that it has acknowledged to its leader. The leader does not send the
/// missing entries again in this term.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
#[non_exhaustive]
pub struct StrandedFollower {
    /// The follower.
    pub replica: ReplicaId,
    /// The follower's leader.
    pub leader: ReplicaId,
    /// The leader's term.
    pub term: Term,
    /// The index of the last entry in the follower's log.
    pub last_index: LogIndex,
    /// The last index that the follower has acknowledged, which is the leader's `matchIndex`.
    pub match_index: LogIndex,
    /// A description of the situation and its cause, in English sentences.
    pub why: String,
    /// A description of the events that would repair the follower, in English sentences.
    pub remedy: String,
}

impl World {
    /// Returns the followers that the current leader cannot bring up to date, ordered by ID. Crashed replicas
    /// are left out.
    pub fn stranded_followers(&self) -> Vec<StrandedFollower> {
        let leader = self.leader().and_then(|id| self.server(id).volatile());
        leader.map_or_else(Vec::new, |leader| {
            StrandedFollower::all(&leader.replica, &self.servers, &self.network)
        })
    }

    /// Returns a description of the follower `id` if `leader` cannot bring it up to date.
    pub(crate) fn stranded(&self, leader: ReplicaId, id: ReplicaId) -> Option<StrandedFollower> {
        let leader = &self.server(leader).volatile()?.replica;
        StrandedFollower::of(leader, self.server(id), &self.network)
    }
}

impl StrandedFollower {
    pub(crate) fn all(leader: &Replica, servers: &[Server], network: &Network) -> Vec<Self> {
        let stranded = |server| Self::of(leader, server, network);
        servers.iter().filter_map(stranded).collect()
    }

    fn of(leader: &Replica, server: &Server, network: &Network) -> Option<Self> {
        let follower = &server.volatile()?.replica;
        let progress = leader.leadership()?.followers.get(follower.id())?;
        let (last_index, match_index) = (follower.log().last_index(), progress.match_index);
        if last_index >= match_index || follower.term() > leader.term() {
            return None;
        }
        // A snapshot replaces the follower's log, whatever the log holds.
        let gets_snapshot = match_index < leader.log().base().index
            || matches!(progress.state, ProgressState::Snapshot { .. });
        let flaws = [leader.flaws(), follower.flaws()].into_iter();
        let mut flaws = flaws.flat_map(|flaws| flaws.broken().chain(flaws.mended()));
        let may_fill_gap = |packet| carries_old_entries(packet, leader, follower.id(), match_index);
        if gets_snapshot
            || flaws.any(|flaw| OTHER_RULES.contains(&flaw))
            || network.packets().any(may_fill_gap)
        {
            return None;
        }
        let (replica, leader, term) = (follower.id(), leader.id(), leader.term());
        let mut stranded = Self {
            replica,
            leader,
            term,
            last_index,
            match_index,
            why: String::new(),
            remedy: String::new(),
        };
        [stranded.why, stranded.remedy] = stranded.texts().map(|text| text.english());
        Some(stranded)
    }

    /// Returns `why` and `remedy` for translation.
    pub(crate) fn texts(&self) -> [Text; 2] {
        [self.why_text(), as_sentence(self.remedy_clause())]
    }

    pub(crate) fn why_text(&self) -> Text {
        let Self {
            replica,
            leader,
            term,
            last_index,
            match_index,
            ..
        } = *self;
        let consequence = sentence!(never_sent, term, leader, replica);
        match last_index {
            LogIndex(0) => sentence!(log_empty, replica, match_index, leader)
                .then(consequence)
                .then(sentence!(new_number)),
            _ => sentence!(log_ends, replica, match_index, leader, last_index).then(consequence),
        }
    }

    /// Returns the remedy without its last full stop.
    pub(crate) fn remedy_clause(&self) -> Text {
        let (replica, leader, index) = (self.replica, self.leader, self.match_index.next());
        sentence!(remedy, replica, leader, index)
    }
}

/// True if `packet` is a delayed or duplicated message from the leader that could still restore entries that
/// the follower once acknowledged.
fn carries_old_entries(
    packet: &Packet,
    leader: &Replica,
    follower: ReplicaId,
    match_index: LogIndex,
) -> bool {
    let Body::Raft(message) = &packet.body else {
        return false;
    };
    let is_old = match &message.body {
        RaftBody::AppendEntries {
            prev_log, entries, ..
        } => prev_log.index < match_index && !entries.is_empty(),
        RaftBody::InstallSnapshot { .. } => true,
        _ => false,
    };
    is_old && (message.from, message.to, message.term) == (leader.id(), follower, leader.term())
}
