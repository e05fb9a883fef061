//! Lets a candidate whose log is behind catch up without a leader.
//!
//! Links may fail so that only one replica reaches a quorum, and all others reach only that replica. Then no
//! other replica can be elected. But if that replica's log is behind, it gets no votes (§5.4.1), and the
//! cluster has no leader until the links are repaired. The paper does not address this. Here a voter that
//! denies its vote says whether its own log is newer. If the candidate hears from no leader before its next
//! candidacy, it asks those voters for the entries it lacks.
//!
//! # Why this is safe
//!
//! Catching up makes the candidate's log more up to date in the sense of §5.4.1, and commits nothing: the
//! candidate must still win its election. The step that needs a proof is that the candidate may discard
//! entries of its own that conflict with the newer log. Let E be such an entry.
//!
//! 1. *The newer log ends in a later term T than ours.* If two logs end in the same term, one is
//!    a prefix of the other (Log Matching, §5.3), and nothing in them conflicts.
//! 2. *E was not committed before T.* The leader of T held all entries committed by then (§5.4). The newer
//!    log ends with an entry of that leader, so it equals that leader's log up to there; and it does not
//!    hold E.
//! 3. *If E is committed later, our copy is not counted.* A leader after T commits E only through
//!    an entry of its own term after E (§5.4.2), and counts the replicas that hold that entry.
//!    Our log ends in a term before T, so it does not hold that entry.
//! 4. *No leader remembers our copy.* A leader of the present term might: we may have told it that
//!    our log matches up to E, and its `matchIndex` would be wrong. We have not if we are a
//!    candidate, or have neither heard from that leader nor restarted in this term. Nor have we if T
//!    is the present term, whose leader then lacks E (step 2). Otherwise we enter the next term
//!    before we discard anything.
//!
//! # Pre-vote
//!
//! A new term deposes the leader, so under pre-vote it needs a quorum that has no leader (thesis §9.6). Step 4
//! therefore waits until a quorum has granted the pre-vote, or denied it only for our log. Until then we discard
//! nothing. Without pre-vote or the fix `minority-keeps-term`, all but a candidate enter the next term at once.
//!
//! # Finding where the logs diverge
//!
//! The candidate asks for the entries after the end of its own log, not after its commit index. The commit
//! index is zero after a restart, and walking through all the entries that both logs hold would take a round
//! trip for each batch. The other replica answers from the last position at which both logs may still be
//! equal. If they differ there, the candidate asks again from the last earlier position at which its own log
//! may match, and so on. That takes a round trip or two for each term in which the logs differ, as with a
//! leader's probes (§5.3, end).
//!
//! # Why it terminates
//!
//! Two newer logs may conflict with each other, and could overwrite each other's batches for ever. So among
//! the peers that still respond, only the one with the newest last entry may truncate our log.

use std::collections::BTreeSet;
use std::mem;
use std::sync::Arc;

use litemap::LiteMap;

use super::core::Core;
use super::decisions::MatchDecision;
use super::effects::Effects;
use super::follower;
use super::incoming::{Chunk, IncomingSnapshot};
use super::role::Role;
use super::rules;
use super::types::entries::Entries;
use super::types::entry::Entry;
use super::types::ids::{Position, ReplicaId, Term};
use super::types::message::Body;
use crate::variant::Variant;

/// The peers that have reported a newer log since this replica last heard from a leader.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct AheadPeers {
    peers: LiteMap<ReplicaId, AheadPeer>,
    /// The voters that have granted the latest pre-vote, or denied it only because their log is newer.
    leaderless: BTreeSet<ReplicaId>,
    /// The latest term to whose leader this replica may have confirmed entries.
    followed_in: Term,
}

/// The state of catching up from one peer whose log is newer than this replica's.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct AheadPeer {
    /// The last position at which the two logs were found to match, if any.
    matches: Option<Position>,
    /// The position to ask about next, while no match is known. `None` means the end of this replica's log.
    probe: Option<Position>,
    /// The end of the peer's log, as the peer last reported it.
    end: Position,
    /// True if the peer has responded since this replica's current candidacy began.
    heard: bool,
    /// True if the peer's entries were dropped in this candidacy, because they arrived before a quorum's pre-votes.
    postponed: bool,
}

/// A batch of entries fetched from a peer with a newer log.
pub(super) struct Fetched<'a> {
    pub(super) prev_log: Position,
    pub(super) entries: &'a Entries,
    /// The position of the last entry in the peer's log.
    pub(super) last_log: Position,
}

/// Handles a candidate's request for the entries it lacks. Sends entries or a snapshot chunk, if this
/// replica's log is newer.
pub(super) fn on_fetch_log(
    core: &Core,
    candidate: ReplicaId,
    after: Position,
    theirs: Position,
    received: u64,
    effects: &mut Effects,
) {
    let log = &core.durable.log;
    let last_log = log.last();
    if theirs >= last_log {
        return;
    }
    // Find the last position at which both logs may still be equal.
    let settings = core.settings();
    let prev_log = log.last_at_most(after);
    if let Some(snapshot) = &core.durable.snapshot
        && prev_log.is_none()
    {
        // The entries that the candidate needs have been compacted, so send the snapshot.
        let chunk = snapshot.chunk_at(received, settings.chunk_bytes);
        let body = Body::FetchedSnapshot {
            last: snapshot.last,
            membership: Arc::clone(&snapshot.membership),
            offset: chunk.offset,
            chunk: chunk.bytes,
            total: snapshot.data.len() as u64,
        };
        return core.send(candidate, body, effects);
    }
    let prev_log = prev_log.unwrap_or_default();
    let body = Body::FetchedEntries {
        prev_log,
        entries: log.batch_from(
            prev_log.index.next(),
            settings.entries_max,
            settings.bytes_max,
        ),
        last_log,
    };
    core.send(candidate, body, effects);
}

impl AheadPeers {
    /// Creates the state of a replica that starts in `term`, and may have followed its leader before a crash.
    pub(super) fn new(term: Term) -> Self {
        Self {
            followed_in: term,
            ..Self::default()
        }
    }

    /// Records that the voter `from` has reported a newer log than this replica's.
    pub(super) fn remember(&mut self, from: ReplicaId) {
        self.peers.entry(from).or_default().heard = true;
    }

    /// Records that the voter `from` would grant its pre-vote to a log that is new enough. With a quorum of such
    /// voters, requests the postponed entries again: a near peer might otherwise be too early in every candidacy.
    pub(super) fn note_leaderless(&mut self, from: ReplicaId, core: &Core, effects: &mut Effects) {
        self.leaderless.insert(from);
        if !self.has_leaderless_quorum(core) {
            return;
        }
        let mut postponed = Vec::new();
        for (&id, peer) in self.peers.iter_mut() {
            if mem::take(&mut peer.postponed) {
                postponed.push(id);
            }
        }
        for peer in postponed {
            self.fetch_from(peer, core, effects);
        }
    }

    fn has_leaderless_quorum(&self, core: &Core) -> bool {
        core.is_quorum(|id| id == core.id() || self.leaderless.contains(&id))
    }

    /// Forgets all peers with newer logs, because the leader of `term` will bring this replica up to date.
    pub(super) fn note_leader(&mut self, term: Term) {
        self.followed_in = term;
        // This runs for every message from a leader, and the map is then usually empty.
        if !self.peers.is_empty() {
            self.peers.clear();
        }
    }

    /// Requests the missing entries from every peer that has responded since the previous candidacy, and
    /// forgets the other peers.
    pub(super) fn fetch_from_all(&mut self, core: &mut Core, effects: &mut Effects) {
        self.leaderless.clear();
        self.peers.retain(|_, peer| peer.heard);
        for (_, peer) in self.peers.iter_mut() {
            peer.heard = false;
            peer.postponed = false;
        }
        if !self.peers.is_empty() {
            // The sender of a snapshot may be down. Drop a stalled transfer, so that another peer can begin
            // one.
            core.incoming.take_if(IncomingSnapshot::has_stalled);
        }
        for &peer in self.peers.keys() {
            self.fetch_from(peer, core, effects);
        }
    }

    fn fetch_from(&self, peer: ReplicaId, core: &Core, effects: &mut Effects) {
        let log = &core.durable.log;
        let committed = Position {
            term: log.term_at(core.commit_index).unwrap_or_default(),
            index: core.commit_index,
        };
        let incoming = core.incoming.as_ref().filter(|it| it.is_from(peer));
        let body = Body::FetchLog {
            after: self.fetch_position(peer, core).max(committed),
            last_log: log.last(),
            received: incoming.map_or(0, IncomingSnapshot::received),
        };
        core.send(peer, body, effects);
    }

    /// Handles entries that were fetched from a peer with a newer log.
    pub(super) fn on_fetched_entries(
        &mut self,
        core: &mut Core,
        role: &mut Role,
        from: ReplicaId,
        fetched: &Fetched,
        effects: &mut Effects,
    ) {
        let &Fetched {
            prev_log,
            entries,
            last_log: theirs,
        } = fetched;
        if role.leader(core.id()).is_some() {
            return;
        }
        let Some(peer) = self.peers.get_mut(&from) else {
            return;
        };
        peer.end = theirs;
        peer.heard = true;

        // Check that the peer's log still has something new.
        let log = &core.durable.log;
        let last = entries.last().map(Entry::position);
        let Some(last) = last.filter(|_| theirs > log.last()) else {
            // The peer has nothing newer, so this replica has caught up. (If the peer's log were newer, it
            // would have sent at least one entry.)
            self.peers.remove(&from);
            return;
        };
        if self.matches(from, core).is_some_and(|known| last <= known) {
            return;
        }
        if rules::decide_match(log, prev_log) != MatchDecision::Matched {
            return self.probe_before(from, prev_log, core, effects);
        }
        if has_been_led(role, core, last) {
            return;
        }

        // Check which of this replica's entries the merge would discard. The module's documentation explains
        // when that is safe, and why catching up terminates.
        let discards_after = rules::merge(log, entries).truncate_after;
        if discards_after.is_some_and(|after| after < core.commit_index) {
            // The peer's entries conflict with committed ones, which a leader of a later term must have
            // written. So stop fetching from this peer.
            self.peers.remove(&from);
            return;
        }
        if discards_after.is_some() {
            if self.peers.values().any(|other| other.end > theirs) {
                return;
            }
            let keeps_term = core.settings().pre_vote && core.uses(Variant::MinorityKeepsTerm); // variant
            let term = core.durable.term;
            let is_unconfirmed = matches!(role, Role::Candidate(_))
                || (keeps_term && (self.followed_in < term || theirs.term == term));
            if !is_unconfirmed {
                let has_quorum =
                    matches!(role, Role::PreCandidate(_)) && self.has_leaderless_quorum(core);
                if keeps_term && !has_quorum {
                    self.peers.entry(from).or_default().postponed = true;
                    return;
                }
                let Some(next) = term.next() else {
                    return;
                };
                role.enter_term(core, next, effects);
            }
        }
        core.append_matching(entries, effects);
        self.continue_after(core, role, from, last, theirs, effects);
    }

    /// Handles a snapshot chunk that was fetched from a peer with a newer log.
    pub(super) fn on_fetched_snapshot(
        &mut self,
        core: &mut Core,
        role: &mut Role,
        from: ReplicaId,
        chunk: Chunk,
        effects: &mut Effects,
    ) {
        if role.leader(core.id()).is_some() {
            return;
        }
        let Some(peer) = self.peers.get_mut(&from) else {
            return;
        };
        peer.heard = true;
        let last = chunk.last;
        if last.index <= core.commit_index || has_been_led(role, core, last) {
            return;
        }
        let before = match &core.incoming {
            // Receive one snapshot at a time: bytes from another sender would not fit.
            Some(incoming) if !incoming.is_from(from) => return,
            Some(incoming) => incoming.received(),
            None => 0,
        };
        match follower::receive_chunk(core, from, chunk, effects) {
            // The chunk is a duplicate.
            Some(received) if received == before => {}
            Some(_) => self.fetch_from(from, core, effects),
            None => self.continue_after(core, role, from, last, Position::default(), effects),
        }
    }

    /// Handles a mismatch with the peer's log at position `refused`, by asking again from an earlier
    /// position.
    fn probe_before(
        &mut self,
        from: ReplicaId,
        refused: Position,
        core: &Core,
        effects: &mut Effects,
    ) {
        if refused.index <= core.commit_index {
            // The peer's log differs from this one at a committed entry, so stop fetching from this peer.
            self.peers.remove(&from);
            return;
        }
        let requested = self.fetch_position(from, core);
        let found = self.matches(from, core).is_some();
        let probe = core.durable.log.last_at_most(refused);
        // Ignore an answer to an earlier request, which brings nothing new.
        if let Some(peer) = self.peers.get_mut(&from)
            && !found
            && probe.is_some_and(|probe| probe < requested)
        {
            peer.probe = probe;
            self.fetch_from(from, core, effects);
        }
    }

    /// Continues catching up from a peer after the logs were found to match up to `matches`. Fetches more
    /// unless this log now ends at `theirs`, the end of the peer's log. In that case, requests votes again.
    fn continue_after(
        &mut self,
        core: &Core,
        role: &mut Role,
        from: ReplicaId,
        matches: Position,
        theirs: Position,
        effects: &mut Effects,
    ) {
        if let Some(peer) = self.peers.get_mut(&from) {
            peer.matches = Some(matches);
        }
        if theirs != core.durable.log.last() {
            return self.fetch_from(from, core, effects);
        }
        self.peers.remove(&from);
        if let Role::PreCandidate(candidate) | Role::Candidate(candidate) = role {
            // This replica's log is newer now, so voters that denied their vote may grant it.
            candidate.denials.clear();
        }
        role.request_votes(core, effects);
    }

    /// Returns the position in this replica's log after which to request entries from `peer`.
    fn fetch_position(&self, peer: ReplicaId, core: &Core) -> Position {
        let log = &core.durable.log;
        let probe = self.peers.get(&peer).and_then(|peer| peer.probe);
        let probe = probe.filter(|probe| log.term_at(probe.index) == Some(probe.term));
        (self.matches(peer, core).or(probe)).unwrap_or_else(|| log.last())
    }

    /// Returns the last position at which the log of `peer` was found to match, unless this replica has
    /// discarded that entry since.
    fn matches(&self, peer: ReplicaId, core: &Core) -> Option<Position> {
        let matches = self.peers.get(&peer)?.matches?;
        (core.durable.log.term_at(matches.index) == Some(matches.term)).then_some(matches)
    }
}

/// True if this replica is a candidate, and the fetched `entry` is from its current term, which therefore has
/// a leader already. The entry must then be ignored: a candidate can't hold an entry of its own term, and it
/// will hear from that leader anyway.
fn has_been_led(role: &Role, core: &Core, entry: Position) -> bool {
    entry.term == core.durable.term && matches!(role, Role::Candidate(_))
}
