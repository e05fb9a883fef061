//! Who had which role and term when, from what the servers said.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::Role;

use super::calls::AT_ONCE_US;
use super::pulse::Pulse;
use super::talk::{Kind, Part, Way};
use super::{Said, Source, trailing_number};
use crate::Form;
use crate::draft::Draft;

/// A term that a new leader names within this time is the one that it has won.
const SOON_US: u64 = 200_000;

pub(super) struct Roles {
    /// The lanes of the servers, by their numbers.
    pub(super) lanes: BTreeMap<u64, usize>,
    /// The roles that this log announces. The others are concluded from what servers do.
    announced: Vec<Role>,
    /// The leaders, each with the place of the state with which it began, and whether it has named its term.
    leaders: BTreeMap<usize, (usize, bool)>,
    /// Who has begun an election, and named no term since.
    termless: BTreeSet<usize>,
    /// No election can have led to a higher term yet. Servers of the test before may still be writing theirs.
    term_max: u64,
    /// The highest term that has had a leader.
    term_led: u64,
    last_candidate: Option<usize>,
    /// When each was last seen to act as a leader.
    called_us: BTreeMap<usize, u64>,
    pub(super) pulse: Pulse,
    /// In other protocols, everybody sends heartbeats.
    is_raft: bool,
    /// When each last named a term, and which other server with it.
    named_us: BTreeMap<usize, (u64, Option<usize>)>,
    /// Whether the log may begin in the middle of a reign: no election has been seen.
    is_midway: bool,
    /// The least that each one's term can be, from its elections and from those it has heard from.
    floors: BTreeMap<usize, u64>,
}

/// The lanes of the servers, by their numbers.
pub(super) fn lanes(draft: &Draft) -> BTreeMap<u64, usize> {
    let nodes = draft.lanes.iter().filter(|((is_client, _), _)| !is_client);
    nodes
        .filter_map(|((_, name), &lane)| Some((trailing_number(name)?, lane)))
        .collect()
}

impl Roles {
    pub(super) fn new(draft: &Draft, said: &[Said], is_later_test: bool) -> Self {
        let is_announced = |role: &Role| {
            said.iter()
                .any(|it| it.source == Source::Server && it.meaning.becomes == Some(*role))
        };
        Self {
            lanes: lanes(draft),
            announced: [Role::Follower, Role::Candidate, Role::Leader]
                .into_iter()
                .filter(is_announced)
                .collect(),
            leaders: BTreeMap::new(),
            termless: BTreeSet::new(),
            term_max: if is_later_test { 0 } else { u32::MAX.into() },
            term_led: 0,
            last_candidate: None,
            called_us: BTreeMap::new(),
            pulse: Pulse::of(said, &lanes(draft), draft.run.clock),
            named_us: BTreeMap::new(),
            is_midway: !is_later_test,
            is_raft: matches!(draft.form, Form::Lines | Form::Porcupine)
                || said.iter().map(|it| &it.meaning).any(|it| {
                    it.term.is_some() || it.talk.is_some_and(|it| it.kind == Some(Kind::Vote))
                }),
            floors: BTreeMap::new(),
        }
    }

    pub(super) fn take(&mut self, draft: &mut Draft, said: &Said) {
        let (node, at_us, meaning) = (said.node, said.at_us, &said.meaning);
        let now = draft.state(node);
        if said.source == Source::Late {
            return self.give_way(draft, node, at_us);
        }
        self.is_midway &= meaning.becomes != Some(Role::Leader);
        // The last requests for votes may leave when the election is already won.
        let is_late = |it: Role| {
            (now.role, it) == (Role::Leader, Role::Candidate)
                && meaning
                    .term
                    .map_or(at_us < now.at_us + SOON_US, |term| term <= now.term)
        };
        // A leader that goes through “follower 0”, “follower 1” names itself too. It takes an election to depose it.
        let is_unchallenged = now.role == Role::Leader
            && self.last_candidate == Some(node)
            && meaning.term.is_none()
            && meaning.is == Some(Role::Follower);
        // So may the last heartbeats, when their sender has stepped down.
        let is_trailing = |it: Role| it == Role::Leader && self.is_just_deposed(draft, node, at_us);
        let is_echo = |it: Role| is_late(it) && at_us < now.at_us + self.pulse.gap_us / 6;
        match meaning.becomes.filter(|&it| !is_echo(it)).or_else(|| {
            self.implied(said).filter(|&it| {
                it != now.role && !is_late(it) && !is_unchallenged && !is_trailing(it)
            })
        }) {
            Some(Role::Leader) => self.elect(draft, said),
            Some(Role::Follower) => draft.becomes(
                node,
                at_us,
                Role::Follower,
                meaning.term.unwrap_or(now.term),
            ),
            Some(role) => {
                self.term_max = meaning
                    .term
                    .map_or(self.term_max + 1, |it| self.term_max.max(it + 1));
                // One election may take several lines.
                if meaning.term.is_none()
                    && now.role != Role::Candidate
                    && now.at_us + AT_ONCE_US < at_us
                {
                    self.floors.insert(node, self.floor(draft, node) + 1);
                }
                self.termless.insert(node);
                self.last_candidate = Some(node);
                draft.becomes(node, at_us, role, meaning.term.unwrap_or(now.term));
            }
            None => self.hear_term(draft, said),
        }
        if (now.role, said.source) == (Role::Leader, Source::Server)
            && (meaning.becomes.or(meaning.is) == Some(Role::Leader)
                || meaning.beats
                || meaning.talk.is_some_and(|it| it.way == Way::Out))
        {
            self.called_us.insert(node, at_us);
        }
        if meaning.term.is_some() {
            self.termless.remove(&node);
            let peer = meaning
                .talk
                .filter(|_| meaning.term != meaning.head_term)
                .and_then(|it| self.lanes.get(&it.peer?));
            self.named_us.insert(node, (at_us, peer.copied()));
        }
        self.end_quietly(draft, said);
        if let Some(&vote) = meaning.vote.and_then(|it| self.lanes.get(&it)) {
            draft.change(node, at_us, |it| {
                (it.role, it.vote) = (Role::Follower, Some(vote));
            });
        }
    }

    /// Ends a reign whose end no line announces.
    fn end_quietly(&self, draft: &mut Draft, said: &Said) {
        let (node, at_us, now) = (said.node, said.at_us, draft.state(said.node));
        if now.role != Role::Leader {
            return;
        }
        // A thread of an earlier reign may say that too.
        if said.meaning.disclaims
            && self.last_candidate != Some(node)
            && now.at_us + self.pulse.gap_us < at_us
        {
            self.give_way(draft, node, at_us);
        } else if self.pulse.ceases(node, now.at_us, at_us) {
            draft.steps_down(node, at_us + AT_ONCE_US);
            draft.note("A leader that falls silent without stepping down is shown until its last heartbeat.");
        }
    }

    /// Its role. One that is about to win is a candidate, whether or not it has said so.
    pub(super) fn role(&self, draft: &Draft, node: usize, at_us: u64) -> Role {
        match draft.state(node).role {
            Role::Follower if self.pulse.wins_soon(node, at_us) => Role::Candidate,
            role => role,
        }
    }

    fn floor(&self, draft: &Draft, node: usize) -> u64 {
        draft
            .state(node)
            .term
            .max(self.floors.get(&node).copied().unwrap_or(0))
    }

    /// A server hears from another. A higher term ends its reign (§5.1), which few logs say in every place.
    pub(super) fn meet(&mut self, draft: &mut Draft, node: usize, peer: usize, at_us: u64) {
        let (own, other) = (self.floor(draft, node), self.floor(draft, peer));
        if other > own {
            let now = draft.state(node);
            if own > 0 && draft.state(peer).at_us > now.at_us + self.pulse.gap_us {
                self.give_way(draft, node, at_us);
            }
            if draft.state(node).role != Role::Leader {
                self.floors.insert(node, other);
            }
        }
    }

    /// Ends a reign that should be over, unless the leader goes on.
    fn give_way(&self, draft: &mut Draft, node: usize, at_us: u64) {
        let now = draft.state(node);
        if now.role == Role::Leader && !self.pulse.goes_on(node, at_us, now.term) {
            draft.steps_down(node, at_us);
        }
    }

    /// A server has sent what only leaders send.
    pub(super) fn act(&mut self, draft: &mut Draft, said: &Said) {
        if self.is_concluded(said, Role::Leader) {
            self.elect(draft, said);
            self.called_us.insert(said.node, said.at_us);
        }
    }

    /// Whether deeds have to show this role, because no line announces it.
    fn is_concluded(&self, said: &Said, role: Role) -> bool {
        !self.announced.contains(&role)
            || role == Role::Leader
                && self.is_midway
                && self.last_candidate.is_none()
                && !self.pulse.has_changed(said.node, said.at_us)
    }

    /// A server has heard from a leader. If that was elected after it took its own role, it follows (§5.2).
    pub(super) fn follow(&mut self, draft: &mut Draft, said: &Said, leader: usize) {
        let (node, at_us) = (said.node, said.at_us);
        // Its last requests may arrive when it has already stepped down.
        if !self.is_just_deposed(draft, leader, at_us)
            && !self.announced.contains(&Role::Leader)
            && (draft.state(leader).role == Role::Candidate
                || !self.announced.contains(&Role::Candidate))
        {
            // A term that both have named is certain, so a higher one later means that it has stepped down.
            let term = said
                .meaning
                .term
                .filter(|&it| it == draft.state(leader).term);
            let mut heard = Said::leads(leader, at_us, term);
            heard.source = Source::Peer;
            self.elect(draft, &heard);
        }
        self.called_us.insert(leader, at_us);
        let (own, other) = (draft.state(node), draft.state(leader));
        // Those who hear a new leader name its term.
        if let Some(term) = said.meaning.term.filter(|&it| it > self.term_led)
            && (other.role, other.term) == (Role::Leader, 0)
            && at_us < other.at_us + SOON_US
            && (self.pulse.has_changed(leader, other.at_us + 1)
                || !self.announced.contains(&Role::Leader))
        {
            self.name_term(draft, leader, term);
        }
        let is_newer = other.at_us >= own.at_us && (other.term == 0 || other.term >= own.term);
        if other.role == Role::Leader && is_newer && self.leaders.contains_key(&leader) {
            draft.steps_down(node, at_us);
        }
    }

    fn is_just_deposed(&self, draft: &Draft, node: usize, at_us: u64) -> bool {
        let now = draft.state(node);
        now.role == Role::Follower
            && self.leaders.contains_key(&node)
            && at_us < now.at_us + self.pulse.gap_us / 6
    }

    fn implied(&self, said: &Said) -> Option<Role> {
        let asks = said
            .meaning
            .talk
            .filter(|it| it.way == Way::Out && it.part == Some(Part::Request));
        let by_deed = asks.and_then(|it| it.kind).map(|it| {
            if it == Kind::Vote {
                Role::Candidate
            } else {
                Role::Leader
            }
        });
        said.meaning
            .is
            .or(by_deed
                .or(said.meaning.beats.then_some(Role::Leader))
                .filter(|_| self.is_raft))
            .filter(|&it| {
                !self.announced.contains(&it) || said.meaning.beats && self.is_concluded(said, it)
            })
    }

    fn elect(&mut self, draft: &mut Draft, said: &Said) {
        let (node, at_us, now) = (said.node, said.at_us, draft.state(said.node));
        if now.role == Role::Leader && said.meaning.term.is_none_or(|it| it == now.term) {
            return;
        }
        if now.role == Role::Leader && now.term == 0 {
            return self.name_term(draft, node, said.meaning.term.unwrap_or(0));
        }
        self.leaders
            .retain(|&it, _| draft.state(it).role == Role::Leader);
        if !self.announced.contains(&Role::Follower) {
            for &old in self.leaders.keys().filter(|&&it| it != node) {
                // A term that a server names may be copied from the course's example, and always the same.
                let is_sure = said.source != Source::Server
                    || at_us < draft.state(old).at_us + self.pulse.gap_us;
                let is_rival = match said.meaning.term {
                    Some(term) => is_sure && term == draft.state(old).term,
                    None => said.source == Source::Tester,
                };
                // One that is cut off goes on calling.
                let has_just_called = self
                    .called_us
                    .get(&old)
                    .is_some_and(|us| us + SOON_US >= at_us);
                // One that has won in the same moment needs time for its first heartbeat.
                let after_us = at_us.max(draft.state(old).at_us + AT_ONCE_US);
                if !is_rival
                    && !self
                        .pulse
                        .beats_again(old, after_us)
                        .unwrap_or(has_just_called)
                {
                    draft.steps_down(old, at_us);
                    draft.note("Nobody tells of stepping down, so a leader that has fallen silent is shown until the next is known.");
                }
            }
        }
        // A term that was named before the election is not the one that was won.
        let is_recent = |node| {
            self.named_us
                .get(&node)
                .is_some_and(|it| it.0 + self.pulse.gap_us >= at_us)
        };
        let is_stale = now.role == Role::Follower
            && match said.source {
                Source::Server if said.meaning.becomes.is_none() => now.term <= self.term_led,
                Source::Server => !is_recent(node),
                source => source == Source::Tester,
            };
        let own = (!self.termless.contains(&node) && !is_stale).then_some(now.term);
        // Its voters may have named the term.
        let voters = self.lanes.values().map(|&it| draft.state(it)).filter(|it| {
            it.node != node
                && it.term > self.term_led
                && is_recent(it.node)
                && (it.vote == Some(node)
                    || it.role == Role::Follower && self.named_us[&it.node].1 == Some(node))
        });
        let term = said
            .meaning
            .term
            .or(own.max(voters.map(|it| it.term).max()));
        // Some have copied “majority for T1” from the course's example, number and all.
        let term = term
            .max(own.filter(|_| now.role == Role::Candidate && said.source == Source::Server))
            .unwrap_or(0);
        self.term_led = self.term_led.max(term);
        if term > 0 {
            self.floors.insert(node, term);
        }
        self.term_max = self.term_max.max(term);
        self.leaders
            .insert(node, (draft.run.states.len(), said.meaning.term.is_some()));
        draft.becomes(node, at_us, Role::Leader, term);
    }

    /// Gives a leader its term, from its election on.
    fn name_term(&mut self, draft: &mut Draft, node: usize, term: u64) {
        if let Some((place, is_named)) = self.leaders.get_mut(&node) {
            *is_named = true;
            self.term_led = self.term_led.max(term);
            draft.run.states[*place].term = term;
            draft.change(node, 0, |it| it.term = term);
        }
    }

    fn hear_term(&mut self, draft: &mut Draft, said: &Said) {
        let now = draft.state(said.node);
        let is_possible =
            |term: &u64| *term <= self.term_max || !self.announced.contains(&Role::Candidate);
        let Some(term) = said
            .meaning
            .term
            .filter(|&it| it > now.term)
            .filter(is_possible)
        else {
            return;
        };
        let is_own = said
            .meaning
            .talk
            .is_none_or(|it| it.way == Way::Out && it.kind != Some(Kind::Vote));
        let is_unchallenged =
            now.term == 0 && term > self.term_led && self.last_candidate == Some(said.node);
        let is_unnamed = self.leaders.get(&said.node).is_some_and(|it| !it.1);
        match now.role {
            Role::Leader
                if is_unnamed
                    && is_own
                    && (said.at_us < now.at_us + SOON_US || is_unchallenged) =>
            {
                self.name_term(draft, said.node, term);
            }
            Role::Leader
                if now.term == 0 || self.pulse.goes_on(said.node, said.at_us, now.term) => {}
            Role::Leader => draft.becomes(said.node, said.at_us, Role::Follower, term),
            role => draft.becomes(said.node, said.at_us, role, term),
        }
    }
}
