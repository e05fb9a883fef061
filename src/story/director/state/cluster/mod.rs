//! Answers questions about the simulated cluster, with the author's names. Nothing here changes the cluster.
//!
//! The methods cover groups of replicas, roles and terms, the network, configurations, and the counting of votes and
//! copies. Those that end in `_fact` return a sentence for the reader, such as that B is a follower in term 2. Those
//! that return an [`Outcome`] are also checks: `cluster.leading(id)?` stops a line with the reason why it cannot
//! happen.

use std::collections::BTreeSet;
use std::sync::Arc;

use raftarium_sentence::{Join, Text, sentence};

use crate::flaw::Flaws;
use crate::raft::{Body, Candidate, LogIndex, Membership, Progress, Replica, ReplicaId, Role};
use crate::sim::view::{BodyView, EntryView, MessageView, ReplicaDetail, RoleKind};
use crate::sim::{Recorder, World};
use crate::story::director::{Named, Outcome};
use crate::story::grammar::Group;
use crate::story::script::Script;

/// The simulated world, and the faults of its network as the story has named them.
pub(crate) struct Cluster<'a> {
    script: &'a Script,
    /// The world, in a wrapper that records the actions on it and dereferences to `World`.
    pub(crate) world: Recorder,
    /// The sides of a split network. Replicas that are in none of them form one more.
    pub(crate) sides: Vec<Group>,
    /// The cut links, each from a sender to a receiver.
    pub(crate) cuts: Vec<(ReplicaId, ReplicaId)>,
}

/// A count of votes or copies, and the majority that it must reach.
///
/// A joint configuration needs a majority of the old voters and one of the new. The tally is then that of the half
/// which is further from its majority.
#[derive(Default)]
pub(crate) struct Tally {
    pub(crate) count: usize,
    pub(crate) majority: usize,
    /// A sentence that names the voters, unless all replicas are counted.
    among: Option<Text>,
}

impl Tally {
    pub(crate) fn is_enough(&self) -> bool {
        self.count >= self.majority
    }

    /// Returns how many more are needed for the majority.
    fn shortfall(&self) -> usize {
        self.majority.saturating_sub(self.count)
    }

    /// Adds the names of the counted voters to a sentence about the count.
    pub(crate) fn explained(self, sentence: Text) -> Text {
        match self.among {
            Some(among) => sentence.then(among),
            None => sentence,
        }
    }
}

impl<'a> Cluster<'a> {
    pub(crate) fn new(script: &'a Script, world: World) -> Self {
        Self {
            script,
            world: Recorder::new(world),
            sides: Vec::new(),
            cuts: Vec::new(),
        }
    }

    pub(crate) fn replicas_where(&self, suits: &dyn Fn(ReplicaId) -> bool) -> Group {
        self.all().filter(|&id| suits(id)).collect()
    }

    pub(crate) fn name(&self, id: ReplicaId) -> &'a str {
        self.script.name(id)
    }

    pub(crate) fn names(&self, ids: &[ReplicaId]) -> Text {
        Text::list(Join::And, ids.iter().map(|&id| self.name(id)))
    }

    /// Iterates over all replicas, including spares and crashed ones.
    pub(crate) fn all(&self) -> impl Iterator<Item = ReplicaId> + use<> {
        self.world.scenario().all_replicas()
    }

    /// Returns the replicas that a line lists or, for `all`, those for which `suits` is true.
    pub(crate) fn named_or(&self, named: Named, suits: &dyn Fn(ReplicaId) -> bool) -> Group {
        match named {
            Named::All => self.replicas_where(suits),
            Named::These(ids) => ids.to_vec(),
        }
    }

    pub(crate) fn named_or_running(&self, named: Named) -> Group {
        self.named_or(named, &|id| self.is_running(id))
    }

    pub(crate) fn named_or_all(&self, named: Named) -> Group {
        self.named_or(named, &|_| true)
    }

    pub(crate) fn is_running(&self, id: ReplicaId) -> bool {
        self.world.running_replica(id).is_some()
    }

    /// Returns the replica, or fails if it has crashed.
    pub(crate) fn running(&self, id: ReplicaId) -> Outcome<&Replica> {
        self.world
            .running_replica(id)
            .ok_or_else(|| sentence!(has_crashed, name = self.name(id)))
    }

    /// Returns the replica, or fails with its role if it does not lead.
    pub(crate) fn leading(&self, id: ReplicaId) -> Outcome<&Replica> {
        let replica = self.running(id)?;
        if self.leads(id) {
            Ok(replica)
        } else {
            Err(sentence!(not_leader, fact = self.role_fact(id)))
        }
    }

    pub(crate) fn leads(&self, id: ReplicaId) -> bool {
        self.world
            .running_replica(id)
            .is_some_and(|replica| replica.leadership().is_some())
    }

    /// Returns a replica's role, unless it has crashed.
    pub(crate) fn role(&self, id: ReplicaId) -> Option<RoleKind> {
        Some(match self.world.running_replica(id)?.role() {
            Role::Follower(_) => RoleKind::Follower,
            Role::PreCandidate(_) => RoleKind::PreCandidate,
            Role::Candidate(_) => RoleKind::Candidate,
            Role::Leader(_) => RoleKind::Leader,
        })
    }

    /// Returns a replica's term; for a crashed one, that on its disk.
    pub(crate) fn term(&self, id: ReplicaId) -> u64 {
        self.world
            .running_replica(id)
            .map_or(self.world.disk_of(id).term, Replica::term)
            .0
    }

    /// Returns a replica's commit index; for a crashed one, that before the crash.
    pub(crate) fn commit_index(&self, id: ReplicaId) -> u64 {
        self.world
            .running_replica(id)
            .map_or(self.world.commit_at_crash(id), Replica::commit_index)
            .0
    }

    /// Returns the index of the last entry that a replica's snapshot covers.
    pub(crate) fn snapshot_index(&self, id: ReplicaId) -> u64 {
        self.world.disk_of(id).log.base().index.0
    }

    /// Returns a sentence with a replica's role and term.
    pub(crate) fn role_fact(&self, id: ReplicaId) -> Text {
        let name = self.name(id);
        let term = self.term(id);
        match self.role(id) {
            None => sentence!(has_crashed, name),
            Some(RoleKind::Leader) => sentence!(is_leader, name, term),
            Some(RoleKind::Follower) => sentence!(is_follower, name, term),
            Some(RoleKind::PreCandidate) => sentence!(is_pre_candidate, name, term),
            Some(RoleKind::Candidate) => sentence!(is_candidate, name, term),
        }
    }

    /// Identifies the side of a split on which a replica is, by the lowest ID on that side.
    pub(crate) fn side(&self, id: ReplicaId) -> ReplicaId {
        let place = |id| self.sides.iter().position(|side| side.contains(&id));
        self.all()
            .find(|&other| place(other) == place(id))
            .unwrap_or(id)
    }

    /// Fails with the reason if a message would not arrive now.
    pub(crate) fn check_reach(&self, from: ReplicaId, to: ReplicaId) -> Outcome {
        self.running(to)?;
        if self.cuts.contains(&(from, to)) {
            return Err(sentence!(
                is_cut,
                name = self.name(from),
                other = self.name(to)
            ));
        }
        if self.side(from) != self.side(to) {
            return Err(sentence!(
                is_split,
                name = self.name(from),
                other = self.name(to)
            ));
        }
        Ok(())
    }

    pub(crate) fn can_reach(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.check_reach(from, to).is_ok()
    }

    /// Returns the contents of a message between replicas, while it is in flight.
    pub(crate) fn body(&self, message: &MessageView) -> Option<Body> {
        match self.world.message_detail(message.id)?.body {
            BodyView::Raft(body) => Some(body),
            BodyView::Client(_) => None,
        }
    }

    /// Returns the configuration that a replica uses, or would use after a restart.
    pub(crate) fn configuration(&self, id: ReplicaId) -> Arc<Membership> {
        if let Some(replica) = self.world.running_replica(id) {
            return Arc::clone(replica.membership());
        }
        // A restart takes the last configuration in the log, or else the snapshot's, or else the initial one.
        let disk = self.world.disk_of(id);
        let mut latest = disk.snapshot.as_ref().map(|snapshot| &snapshot.membership);
        for entry in disk.log.entries_from(disk.log.first_index()) {
            latest = entry.membership().or(latest);
        }
        let founders = (1..=self.world.scenario().replicas).map(ReplicaId);
        latest
            .cloned()
            .unwrap_or_else(|| Arc::new(Membership::of_voters(founders)))
    }

    /// Returns a sentence with a replica's configuration.
    pub(crate) fn configuration_fact(&self, id: ReplicaId) -> Text {
        let name = self.name(id);
        let members = self.members(&self.configuration(id));
        if self.is_running(id) {
            sentence!(uses_configuration, name, members)
        } else {
            sentence!(would_use_configuration, name, members)
        }
    }

    /// Names the voters and learners of a configuration.
    pub(crate) fn members(&self, configuration: &Membership) -> Text {
        let old = self.names(&self.group(&configuration.outgoing));
        let names = self.names(&self.group(&configuration.voters));
        let learners = self.names(&self.group(&configuration.learners));
        let mut parts = vec![if configuration.is_joint() {
            sentence!(members_joint, old, names)
        } else {
            sentence!(members_voters, names, count = configuration.voters.len())
        }];
        let count = configuration.learners.len();
        if count > 0 {
            parts.push(sentence!(members_learners, names = learners, count));
        }
        Text::list(Join::Clauses, parts)
    }

    pub(crate) fn group(&self, ids: &BTreeSet<ReplicaId>) -> Group {
        self.replicas_where(&|id| ids.contains(&id))
    }

    /// Counts the replicas that agree, as this replica does with its configuration and its flaws.
    pub(crate) fn tally(&self, id: ReplicaId, agrees: &dyn Fn(ReplicaId) -> bool) -> Tally {
        // Each half is a set of voters, with the size of its majority. Only a joint configuration has two.
        let halves = self.configuration(id).majorities(self.flaws(id));
        let tallies = halves.iter().map(|(half, majority)| {
            let names = self.names(&self.group(half));
            Tally {
                count: half.iter().filter(|&&id| agrees(id)).count(),
                majority: *majority,
                among: if halves.len() > 1 {
                    Some(sentence!(among_half, names))
                } else {
                    (half.len() < self.script.names.len()).then(|| sentence!(among_voters, names))
                },
            }
        });
        tallies.max_by_key(Tally::shortfall).unwrap_or_default()
    }

    /// True if a replica needs no vote or copy but its own, as the only voter does.
    pub(crate) fn is_majority_alone(&self, id: ReplicaId) -> bool {
        self.tally(id, &|voter| voter == id).is_enough()
    }

    /// Returns the shortest election timeout, in ticks.
    pub(crate) fn shortest_timeout(&self) -> u32 {
        self.world.scenario().timing.election_timeout_ticks_min
    }

    /// Returns the longest election timeout, in ticks.
    pub(crate) fn longest_timeout(&self) -> u32 {
        self.world.scenario().timing.election_timeout_ticks_max
    }

    /// Returns the flaws and variants of a running replica.
    pub(crate) fn flaws(&self, id: ReplicaId) -> Flaws {
        self.world
            .running_replica(id)
            .map_or(Flaws::NONE, Replica::flaws)
    }

    /// Returns the simulator's report on a replica, without any entries of its log.
    pub(crate) fn detail(&self, id: ReplicaId) -> Option<ReplicaDetail> {
        let entries_max = 0;
        self.world.replica_detail(id, entries_max).ok()
    }

    /// Returns an entry of a replica's log, unless a snapshot has replaced it.
    pub(crate) fn entry(&self, id: ReplicaId, index: u64) -> Option<EntryView> {
        self.world.entry(id, LogIndex(index)).ok().flatten()
    }

    /// Returns the open election or pre-vote of a replica.
    pub(crate) fn candidacy(&self, id: ReplicaId) -> Option<&Candidate> {
        match self.world.running_replica(id)?.role() {
            Role::PreCandidate(candidate) | Role::Candidate(candidate) => Some(candidate),
            _ => None,
        }
    }

    pub(crate) fn is_pre_candidate(&self, id: ReplicaId) -> bool {
        self.role(id) == Some(RoleKind::PreCandidate)
    }

    /// Returns the number of a replica's votes, if it is a candidate or a pre-candidate.
    pub(crate) fn votes_of(&self, id: ReplicaId) -> Option<usize> {
        Some(self.candidacy(id)?.votes.len())
    }

    /// Returns a sentence about a candidate's votes.
    pub(crate) fn vote_count(&self, id: ReplicaId) -> Option<Text> {
        let votes = &self.candidacy(id)?.votes;
        let tally = self.tally(id, &|voter| votes.contains(&voter));
        let name = self.name(id);
        let count = tally.count;
        let majority = tally.majority;
        Some(tally.explained(if self.is_pre_candidate(id) {
            sentence!(pre_vote_tally, name, count, majority)
        } else {
            sentence!(tally, name, count, majority)
        }))
    }

    /// Returns a leader's record of a follower.
    pub(crate) fn progress(&self, leader: ReplicaId, follower: ReplicaId) -> Option<&Progress> {
        self.world
            .running_replica(leader)?
            .leadership()?
            .followers
            .get(follower)
    }

    pub(crate) fn match_index(&self, leader: ReplicaId, follower: ReplicaId) -> Option<u64> {
        Some(self.progress(leader, follower)?.match_index.0)
    }

    pub(crate) fn next_index(&self, leader: ReplicaId, follower: ReplicaId) -> Option<u64> {
        Some(self.progress(leader, follower)?.next_index.0)
    }

    /// Counts the voters that a leader knows to have an entry.
    pub(crate) fn copies(&self, leader: ReplicaId, index: u64) -> Tally {
        self.tally(leader, &|id| {
            id == leader
                || self
                    .match_index(leader, id)
                    .is_some_and(|matched| matched >= index)
        })
    }

    /// True if the replica leads, and has committed an entry of its term.
    pub(crate) fn has_own_commit(&self, id: ReplicaId) -> bool {
        self.leading(id)
            .is_ok_and(|leader| leader.log().term_at(leader.commit_index()) == Some(leader.term()))
    }

    /// Returns the leader that a replica has heard from within the shortest election timeout. A leader trusts itself.
    pub(crate) fn trusted_leader(&self, id: ReplicaId) -> Option<ReplicaId> {
        let replica = self.world.running_replica(id)?;
        let (silence, _) = replica.timer();
        if silence >= self.shortest_timeout() {
            return None;
        }
        replica.leader()
    }

    /// Returns the replica to which a leader is handing over.
    pub(crate) fn successor(&self, id: ReplicaId) -> Option<ReplicaId> {
        Some(self.world.running_replica(id)?.leadership()?.transfer?.to)
    }

    /// True if a majority could answer this leader, and is in no later term.
    pub(crate) fn reaches_majority(&self, id: ReplicaId) -> bool {
        self.tally(id, &|other| {
            self.world.can_talk(id, other) && self.term(other) <= self.term(id)
        })
        .is_enough()
    }
}
