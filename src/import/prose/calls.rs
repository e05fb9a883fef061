//! Messages, from what their senders and receivers said. Lines have no numbers that tie the two together, so
//! time does: the course's network delivers a request within 27 ms or never.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::{Clock, Role, State};

use super::roles::Roles;
use super::talk::{Kind, Part, Talk, Way};
use super::{Said, Source};
use crate::draft::Draft;

/// Lines that are so close are about one message.
pub(super) const AT_ONCE_US: u64 = 3000;
/// A request that arrives at all has arrived by then…
pub(super) const DELIVERY_US: u64 = 40_000;
/// …but its receiver may wait for a lock before it says so.
pub(super) const PATIENCE_US: u64 = 500_000;
/// The course's network takes up to 7 s to give up a call.
pub(super) const GIVING_UP_US: u64 = 7_500_000;
/// So many of the latest calls on a link are looked at. The tester starts 50 commands at once.
const RECENT: usize = 64;

/// A request, with its answer.
pub(super) struct Call<'a> {
    pub(super) from: usize,
    pub(super) to: usize,
    pub(super) kind: Option<Kind>,
    pub(super) sent_us: u64,
    /// The term that its sender gave itself then.
    pub(super) term: Option<u64>,
    pub(super) arrived_us: Option<u64>,
    pub(super) text: &'a str,
    /// That of the line that sent it, if there is one.
    pub(super) shape: Option<u64>,
    statement: u64,
    /// That of the first line about it.
    pub(super) source: Source,
    /// The statement with which the receiver first told of it.
    pub(super) first_heard: Option<u64>,
    /// Whether the receiver said that it came, and not only what it made of it.
    pub(super) is_announced: bool,
    /// Whether the sender said that an answer came, and not only what it made of it.
    pub(super) is_answered: bool,
    /// Whether the sender said that no answer came.
    pub(super) has_failed: bool,
    /// When the answer left, when it arrived, and its line.
    pub(super) reply: Option<(u64, Option<u64>, &'a str)>,
}

#[derive(Default)]
pub(super) struct Calls<'a> {
    pub(super) all: Vec<Call<'a>>,
    has_times: bool,
    /// The places of the calls, by receiver and sender.
    pub(super) links: BTreeMap<(usize, usize), Vec<usize>>,
    /// The kinds of which receivers say that they came.
    announced: BTreeSet<Option<Kind>>,
    /// Whether one has said so of a heartbeat.
    pub(super) hears_heartbeats: bool,
    /// Whether one has said so of entries before it knew whether they fit its log.
    pub(super) hears_entries: bool,
    /// By statement: how often the one who answers has written it, and how often the one who calls.
    sides: BTreeMap<u64, [usize; 2]>,
    /// The statements that have been the first to tell of a request or an answer. The others go on about it.
    openers: BTreeSet<u64>,
    /// By server: each time that it gave itself its highest term so far, with that term.
    pub(super) terms: BTreeMap<usize, Vec<(u64, u64)>>,
    /// By server: when it wrote, as a follower, a line that names nobody.
    pub(super) stirs: BTreeMap<usize, Vec<u64>>,
}

impl<'a> Calls<'a> {
    pub(super) fn new(clock: Clock) -> Self {
        Self {
            has_times: clock != Clock::Order,
            ..Self::default()
        }
    }

    pub(super) fn take(
        &mut self,
        draft: &mut Draft,
        roles: &mut Roles,
        said: &Said<'a>,
    ) -> Option<()> {
        let now = draft.state(said.node);
        self.note_term(&now, said);
        if now.role == Role::Follower && said.meaning.talk.is_none_or(|it| it.peer.is_none()) {
            self.stirs.entry(said.node).or_default().push(said.at_us);
        }
        let (node, talk) = (said.node, said.meaning.talk?);
        let peer = match talk.peer {
            Some(peer) => *roles.lanes.get(&peer)?,
            // A leader's own round of heartbeats answers nobody.
            None if talk.part == Some(Part::Reply) || said.meaning.beats => return None,
            None => self.caller(said, now.term)?,
        };
        let own = self.recent(node, peer, said, PATIENCE_US).next();
        let others = self.recent(peer, node, said, DELIVERY_US).next();
        let [role, peers_role] = [node, peer].map(|it| roles.role(draft, it, said.at_us));
        let calls = self.is_caller(said, peer, role, peers_role)?;
        match (talk.way, talk.part) {
            (Way::Failed, _) => self.fail(peer, said),
            (Way::Unsaid, _)
                if calls && talk.peer.is_some() || talk.kind.is_none() && own > others => {}
            (Way::Unsaid, _) => {
                // One that has just run, or goes on leading, resets timers and appends entries without being called.
                let call = &self.all[others?];
                if talk.peer.is_none()
                    && call.kind != Some(Kind::Vote)
                    && now.role != Role::Follower
                    && (call.sent_us + AT_ONCE_US < now.at_us
                        || roles.pulse.goes_on(node, said.at_us, now.term))
                {
                    return None;
                }
                self.arrive(peer, node, said);
            }
            (Way::In, Some(Part::Reply)) => self.answered(peer, said),
            (Way::In, None | Some(Part::Outcome))
                if calls
                    && talk.peer.is_some()
                    && (own.is_some() || peers_role == Role::Follower) =>
            {
                self.answered(peer, said);
            }
            // Nobody has asked, so this is what its own call returned. That may be nothing.
            (Way::Out, Some(Part::Reply))
                if others.is_none() && self.announced.contains(&talk.kind) =>
            {
                self.all[own?].arrived_us?;
                self.answered(peer, said);
            }
            (Way::Out, Some(Part::Outcome | Part::Reply))
                if calls && talk.kind != Some(Kind::Vote) =>
            {
                self.answered(peer, said);
            }
            (Way::In, _) => {
                let call = self.arrive(peer, node, said)?;
                call.is_announced = true;
                let kind = call.kind;
                self.announced.insert(kind);
                self.hears_heartbeats |= talk.is_heartbeat;
                self.hears_entries |= kind == Some(Kind::Append)
                    && talk.part != Some(Part::Outcome)
                    && !talk.is_heartbeat;
                if matches!(kind, Some(Kind::Append | Kind::Snapshot)) {
                    roles.follow(draft, said, peer);
                }
            }
            (Way::Out, Some(Part::Request)) => {
                let kind = talk.kind.or(match role {
                    Role::Leader => Some(Kind::Append),
                    Role::Candidate => Some(Kind::Vote),
                    _ => None,
                });
                self.send(peer, said, Talk { kind, ..talk });
            }
            (Way::Out, None) if calls || others.is_none() && peers_role == Role::Follower => {
                self.send(peer, said, talk);
                if talk.kind == Some(Kind::Append) && talk.is_named {
                    roles.act(draft, said);
                }
            }
            (Way::Out, _) => {
                _ = self
                    .arrive(peer, node, said)?
                    .reply
                    .get_or_insert((said.at_us, None, said.text));
            }
        }
        let has_arrived = |it: usize| self.all[it].arrived_us == Some(said.at_us);
        let is_answered = |it: usize| {
            self.all[it]
                .reply
                .is_some_and(|it| it.1 == Some(said.at_us))
        };
        if self.recent(peer, node, said, DELIVERY_US).any(has_arrived) {
            roles.meet(draft, node, peer, said.at_us);
            // Its answer carries its term back.
            roles.meet(draft, peer, node, said.at_us);
        } else if self.recent(node, peer, said, DELIVERY_US).any(is_answered) {
            roles.meet(draft, node, peer, said.at_us);
        }
        Some(())
    }

    /// Notes a term that is surely its own: the one beside its name, or the one in which it runs or calls.
    fn note_term(&mut self, now: &State, said: &Said) {
        let meaning = &said.meaning;
        let acts =
            meaning.beats || meaning.becomes.is_some() || meaning.talk.is_some_and(Talk::may_send);
        let is_sure = now.role == Role::Leader
            || now.role == Role::Candidate && meaning.term == Some(now.term);
        let own = meaning
            .head_term
            .or(Some(now.term).filter(|_| acts && is_sure));
        if let Some(term) = own.filter(|&it| it >= now.term.max(1) && !meaning.has_failed()) {
            self.terms
                .entry(said.node)
                .or_default()
                .push((said.at_us, term));
        }
    }

    /// Whether a line is about its writer's own call. Leaders and candidates call, and followers answer. Around an
    /// election that is not enough, but each statement stays on its side of the call.
    fn is_caller(
        &mut self,
        said: &Said,
        peer: usize,
        role: Role,
        peers_role: Role,
    ) -> Option<bool> {
        let talk = said.meaning.talk?;
        let [own, others] = [(said.node, peer), (peer, said.node)]
            .map(|(from, to)| self.recent(from, to, said, DELIVERY_US).next());
        let is_sending = (talk.way, talk.part) == (Way::Out, None);
        let by_time = (own != others).then_some(own > others);
        let by_role = role != Role::Follower;
        let sides = self.sides.entry(said.meaning.statement).or_default();
        let [answers, calls] = *sides;
        if by_role == (peers_role == Role::Follower) && by_time != Some(!by_role) {
            sides[usize::from(by_role)] += 1;
        }
        Some(match (role, talk.kind, by_time) {
            _ if answers.max(calls) > 4 * answers.min(calls) => calls > answers,
            (_, _, Some(calls)) if !is_sending => calls,
            (Role::Follower, ..) | (Role::Candidate, Some(Kind::Append | Kind::Snapshot), _) => {
                false
            }
            // Across a partition two leaders call each other, and neither answers.
            (Role::Leader, Some(Kind::Append | Kind::Snapshot), _) => true,
            _ => by_time.unwrap_or(true),
        })
    }

    /// The calls on a link that a line may be about, the latest first.
    fn recent(
        &self,
        from: usize,
        to: usize,
        said: &Said,
        within_us: u64,
    ) -> impl Iterator<Item = usize> {
        let (at_us, kind) = (said.at_us, said.meaning.talk.and_then(|it| it.kind));
        let places = self
            .links
            .get(&(to, from))
            .into_iter()
            .flat_map(|it| it.iter().rev().take(RECENT));
        let places = places
            .copied()
            .take_while(move |&it| self.all[it].sent_us + within_us >= at_us);
        places.filter(move |&it| {
            (self.all[it].shape.is_some() || !self.all[it].has_failed)
                && kind
                    .zip(self.all[it].kind)
                    .is_none_or(|(one, other)| one == other)
        })
    }

    /// Who has just called, if the receiver does not say it. Higher terms come first: an old leader is often cut off.
    fn caller(&self, said: &Said, term: u64) -> Option<usize> {
        let senders = self
            .links
            .range((said.node, 0)..(said.node + 1, 0))
            .map(|(link, _)| link.1);
        let mut calls: Vec<usize> = senders
            .flat_map(|from| self.recent(from, said.node, said, DELIVERY_US))
            .collect();
        calls.sort_unstable_by_key(|&it| std::cmp::Reverse((self.all[it].term, it)));
        // A request of an old term resets no timer and appends nothing.
        let talk = said.meaning.talk?;
        if (talk.way, talk.part) == (Way::Unsaid, None) {
            calls.retain(|&it| self.all[it].term.is_none_or(|it| it >= term));
        }
        Some(self.all[self.arriving(&calls, said).or(calls.first().copied())?].from)
    }

    /// Which of some calls, the latest first, a line shows to arrive. None, if it goes on about one that has.
    fn arriving(&self, calls: &[usize], said: &Said) -> Option<usize> {
        let waiting = *calls
            .iter()
            .find(|&&it| self.all[it].arrived_us.is_none())?;
        let last = calls
            .iter()
            .map(|&it| &self.all[it])
            .max_by_key(|it| it.arrived_us)?;
        let (sent_us, statement) = (self.all[waiting].sent_us, said.meaning.statement);
        let is_another = last.arrived_us.is_none_or(|us| {
            us < sent_us
                || last.first_heard == Some(statement)
                || (self.openers.contains(&statement) || last.sent_us <= sent_us)
                    && (us + AT_ONCE_US < said.at_us || last.sent_us <= sent_us + AT_ONCE_US)
        });
        is_another.then_some(waiting)
    }

    fn add(&mut self, from: usize, to: usize, said: &Said<'a>) -> usize {
        self.links
            .entry((to, from))
            .or_default()
            .push(self.all.len());
        self.all.push(Call {
            from,
            to,
            kind: said.meaning.talk.and_then(|it| it.kind),
            sent_us: said.at_us,
            arrived_us: None,
            text: said.text,
            shape: None,
            statement: said.meaning.statement,
            source: said.source,
            term: None,
            first_heard: None,
            is_announced: false,
            has_failed: false,
            is_answered: false,
            reply: None,
        });
        self.all.len() - 1
    }

    fn send(&mut self, to: usize, said: &Said<'a>, talk: Talk) {
        // One message may take several lines, and some are written when the call returns.
        let same = self
            .recent(said.node, to, said, DELIVERY_US)
            .next()
            .filter(|&it| {
                let call = &self.all[it];
                (call.shape.is_none() || call.statement != said.meaning.statement)
                    && call.arrived_us.unwrap_or(call.sent_us) + AT_ONCE_US >= said.at_us
            });
        if let Some(call) = same.map(|it| &mut self.all[it]) {
            call.kind = call.kind.or(talk.kind);
        } else {
            let place = self.add(said.node, to, said);
            self.all[place].shape = Some(talk.shape);
            self.all[place].kind = talk.kind;
            let own = self.terms.get(&said.node).and_then(|it| it.last());
            self.all[place].term = own.filter(|it| it.0 == said.at_us).map(|it| it.1);
        }
    }

    /// The call that a line shows to have arrived: a new one, if no line has sent it.
    fn arrive(&mut self, from: usize, to: usize, said: &Said<'a>) -> Option<&mut Call<'a>> {
        let talk = said.meaning.talk?;
        let statement = said.meaning.statement;
        let calls: Vec<usize> = self.recent(from, to, said, DELIVERY_US).collect();
        let going_on = calls.iter().copied().find(|&it| {
            let call = &self.all[it];
            call.first_heard != Some(statement)
                && call.arrived_us.is_some_and(|us| {
                    us + AT_ONCE_US >= said.at_us || !self.openers.contains(&statement)
                })
        });
        // Without times, the lines of other requests may stand between the two ends of one.
        let slow = || {
            self.recent(from, to, said, PATIENCE_US)
                .take(if self.has_times { 1 } else { RECENT })
                .find(|&it| self.all[it].arrived_us.is_none())
        };
        let place = match self.arriving(&calls, said).or(going_on).or_else(slow) {
            Some(place) => place,
            None if talk.peer.is_some() && talk.way != Way::Unsaid => self.add(from, to, said),
            None => return None,
        };
        let call = &mut self.all[place];
        call.kind = call.kind.or(talk.kind);
        self.openers
            .insert(*call.first_heard.get_or_insert(statement));
        call.arrived_us.get_or_insert(said.at_us);
        Some(call)
    }

    fn answered(&mut self, by: usize, said: &Said<'a>) {
        let is_open = |it: &usize| self.all[*it].reply.is_none_or(|reply| reply.1.is_none());
        let open = self
            .recent(said.node, by, said, DELIVERY_US)
            .filter(is_open)
            .min_by_key(|&it| self.all[it].arrived_us.unwrap_or(u64::MAX));
        // The network may hold an answer back for seconds.
        let late = || {
            self.recent(said.node, by, said, 5 * PATIENCE_US)
                .filter(is_open)
                .find(|&it| self.all[it].arrived_us.is_some())
        };
        let again = || self.recent(said.node, by, said, DELIVERY_US).next();
        let slow = || {
            self.recent(said.node, by, said, PATIENCE_US)
                .next()
                .filter(is_open)
        };
        let going_on =
            again().filter(|it| !is_open(it) && !self.openers.contains(&said.meaning.statement));
        let place = going_on.or(open).or_else(again).or_else(late).or_else(slow);
        let place = place.unwrap_or_else(|| self.add(said.node, by, said));
        let call = &mut self.all[place];
        call.kind = call.kind.or(said.meaning.talk.and_then(|it| it.kind));
        if call.reply.is_none_or(|it| it.1.is_none()) {
            self.openers.insert(said.meaning.statement);
        }
        call.is_answered |= said
            .meaning
            .talk
            .is_some_and(|it| it.part == Some(Part::Reply));
        let arrived_us = *call
            .arrived_us
            .get_or_insert(call.sent_us.midpoint(said.at_us));
        call.reply
            .get_or_insert((arrived_us, None, said.text))
            .1
            .get_or_insert(said.at_us);
    }

    fn fail(&mut self, to: usize, said: &Said<'a>) {
        let is_round = |it: usize| self.all[it].source == Source::Round;
        // An election says nothing of the other calls of its server.
        let names_kind = said.meaning.talk.is_some_and(|it| it.kind.is_some());
        let calls = || {
            self.recent(said.node, to, said, GIVING_UP_US)
                .filter(|&it| names_kind || !is_round(it) || self.all[it].kind != Some(Kind::Vote))
        };
        let is_open = |it: &usize| !self.all[*it].has_failed && self.all[*it].arrived_us.is_none();
        let open: Vec<usize> = calls().filter(is_open).collect();
        let is_logged = calls().any(|it| self.all[it].shape.is_some());
        let place = match open[..] {
            [place] => place,
            // A round's request is shown only with a fate, so the failure would not show at all.
            [.., oldest] if is_round(oldest) => oldest,
            [] if !is_logged => self.add(said.node, to, said),
            // Nothing tells which it was.
            _ => return,
        };
        self.all[place].has_failed = true;
    }
}
