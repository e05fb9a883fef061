//! Messages, from what their senders and receivers said. Lines have no numbers that tie the two together, so
//! time does: the course's network delivers a request within 27 ms or never.

use std::collections::{BTreeMap, BTreeSet};

use super::Said;
use super::meaning::{Kind, Part, Talk, Way};
use super::roles::Roles;
use crate::judge::import::draft::{Draft, OPEN};
use crate::judge::import::post::Troubles;
use crate::judge::import::text::short;
use crate::judge::run::{FaultKind, Lost, Message, Role};

/// Lines that are so close are about one message.
const AT_ONCE_US: u64 = 3000;
/// A request that arrives at all has arrived by then…
const DELIVERY_US: u64 = 40_000;
/// …but its receiver may wait for a lock before it says so.
const PATIENCE_US: u64 = 500_000;
/// So many of the latest calls on a link are looked at.
const RECENT: usize = 16;

/// A request, with its answer.
struct Call<'a> {
    from: usize,
    to: usize,
    kind: Option<Kind>,
    sent_us: u64,
    arrived_us: Option<u64>,
    text: &'a str,
    /// That of the line that sent it, if there is one.
    shape: Option<u64>,
    /// Whether the receiver said that it came, and not only what it made of it.
    is_announced: bool,
    /// Whether the sender said that no answer came.
    has_failed: bool,
    /// When the answer left, when it arrived, and its line.
    reply: Option<(u64, Option<u64>, &'a str)>,
}

#[derive(Default)]
pub(super) struct Calls<'a> {
    all: Vec<Call<'a>>,
    /// The places of the calls, by receiver and sender.
    links: BTreeMap<(usize, usize), Vec<usize>>,
    /// The kinds of which receivers say that they came.
    announced: BTreeSet<Option<Kind>>,
    /// Whether one has said so of a heartbeat.
    hears_heartbeats: bool,
}

impl<'a> Calls<'a> {
    pub(super) fn take(
        &mut self,
        draft: &mut Draft,
        roles: &mut Roles,
        said: &Said<'a>,
    ) -> Option<()> {
        let (node, talk) = (said.node, said.meaning.talk?);
        let peer = match talk.peer {
            Some(peer) => *roles.lanes.get(&peer)?,
            None if talk.part == Some(Part::Reply) => return None,
            None => self.caller(said, talk)?,
        };
        let own = self.recent(node, peer, said, PATIENCE_US).next();
        let others = self.recent(peer, node, said, DELIVERY_US).next();
        // Leaders and candidates call, and followers answer. Where both call, the later call is meant.
        let calls = match (draft.state(node).role, talk.kind) {
            (Role::Follower, _) | (Role::Candidate, Some(Kind::Append | Kind::Snapshot)) => false,
            // Across a partition two leaders call each other, and neither answers.
            (Role::Leader, Some(Kind::Append | Kind::Snapshot))
                if talk.part.is_none()
                    && others.is_some_and(|it| self.all[it].arrived_us.is_none()) =>
            {
                talk.way == Way::Out
            }
            _ => others <= own,
        };
        match (talk.way, talk.part) {
            (Way::Failed, _) => self.fail(peer, said),
            (Way::Unsaid, _) => _ = self.all[others?].arrived_us.get_or_insert(said.at_us),
            (Way::In, Some(Part::Reply)) => self.answered(peer, said),
            (Way::In, None | Some(Part::Outcome))
                if calls && (own.is_some() || draft.state(peer).role == Role::Follower) =>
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
                if matches!(kind, Some(Kind::Append | Kind::Snapshot)) {
                    roles.follow(draft, said, peer);
                }
            }
            (Way::Out, Some(Part::Request)) => self.send(peer, said, talk),
            (Way::Out, None)
                if calls || others.is_none() && draft.state(peer).role == Role::Follower =>
            {
                self.send(peer, said, talk);
            }
            (Way::Out, _) => {
                _ = self
                    .arrive(peer, node, said)?
                    .reply
                    .get_or_insert((said.at_us, None, said.text));
            }
        }
        Some(())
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
            kind.zip(self.all[it].kind)
                .is_none_or(|(one, other)| one == other)
        })
    }

    /// Who has just called, if the receiver does not say it.
    fn caller(&self, said: &Said, talk: Talk) -> Option<usize> {
        talk.kind?;
        let senders = self
            .links
            .range((said.node, 0)..(said.node + 1, 0))
            .map(|(link, _)| link.1);
        let latest = senders
            .flat_map(|from| self.recent(from, said.node, said, DELIVERY_US))
            .max_by_key(|&it| (self.all[it].arrived_us.is_none(), it))?;
        Some(self.all[latest].from)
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
            is_announced: false,
            has_failed: false,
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
                call.shape != Some(talk.shape)
                    && call.arrived_us.unwrap_or(call.sent_us) + AT_ONCE_US >= said.at_us
            });
        if let Some(call) = same.map(|it| &mut self.all[it]) {
            call.kind = call.kind.or(talk.kind);
        } else {
            let place = self.add(said.node, to, said);
            self.all[place].shape = Some(talk.shape);
        }
    }

    /// The call that a line shows to have arrived: a new one, if no line has sent it.
    fn arrive(&mut self, from: usize, to: usize, said: &Said<'a>) -> Option<&mut Call<'a>> {
        let talk = said.meaning.talk?;
        let waiting = self
            .recent(from, to, said, DELIVERY_US)
            .filter(|&it| self.all[it].arrived_us.is_none())
            .last();
        let is_fresh = |it: &usize| {
            self.all[*it]
                .arrived_us
                .is_none_or(|us| us + AT_ONCE_US >= said.at_us)
        };
        let latest = self
            .recent(from, to, said, PATIENCE_US)
            .next()
            .filter(is_fresh);
        // A line that names no kind goes on about the request that has just come.
        let place = match waiting
            .filter(|_| talk.kind.is_some())
            .or(latest)
            .or(waiting)
        {
            Some(place) => place,
            None if talk.peer.is_some() => self.add(from, to, said),
            None => return None,
        };
        let call = &mut self.all[place];
        call.kind = call.kind.or(talk.kind);
        call.arrived_us.get_or_insert(said.at_us);
        Some(call)
    }

    fn answered(&mut self, by: usize, said: &Said<'a>) {
        let is_open = |it: &usize| self.all[*it].reply.is_none_or(|reply| reply.1.is_none());
        let open = self
            .recent(said.node, by, said, DELIVERY_US)
            .filter(is_open)
            .last();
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
        let place = open.or_else(again).or_else(late).or_else(slow);
        let place = place.unwrap_or_else(|| self.add(said.node, by, said));
        let call = &mut self.all[place];
        call.kind = call.kind.or(said.meaning.talk.and_then(|it| it.kind));
        let arrived_us = *call
            .arrived_us
            .get_or_insert(call.sent_us.midpoint(said.at_us));
        call.reply
            .get_or_insert((arrived_us, None, said.text))
            .1
            .get_or_insert(said.at_us);
    }

    fn fail(&mut self, to: usize, said: &Said<'a>) {
        /// The course's network takes up to 7 s to give up a call.
        const GIVING_UP_US: u64 = 7_500_000;
        let is_open = |it: &usize| !self.all[*it].has_failed && self.all[*it].arrived_us.is_none();
        let open: Vec<usize> = self
            .recent(said.node, to, said, GIVING_UP_US)
            .filter(is_open)
            .collect();
        let is_logged = self
            .recent(said.node, to, said, GIVING_UP_US)
            .any(|it| self.all[it].shape.is_some());
        let place = match open[..] {
            [place] => place,
            [] if !is_logged => self.add(said.node, to, said),
            // Nothing tells which it was.
            _ => return,
        };
        self.all[place].has_failed = true;
    }

    pub(super) fn finish(self, draft: &mut Draft, end_us: u64) {
        self.end_disproved_cuts(draft);
        let missed = self.missed(draft);
        let troubles = Troubles::of(&draft.run.faults);
        for (call, is_missed) in self.all.iter().zip(missed) {
            let (from, to, sent_us) = (call.from, call.to, call.sent_us);
            let is_lost = call.has_failed || is_missed && sent_us + DELIVERY_US < end_us;
            let lost = troubles
                .loss(from, to, sent_us)
                .or(is_lost.then_some(Lost::Unknown));
            let lost = lost.filter(|_| call.arrived_us.is_none());
            let kind = match call.kind {
                Some(Kind::Vote) => "RequestVote",
                Some(Kind::Append) => "AppendEntries",
                Some(Kind::Snapshot) => "InstallSnapshot",
                None => "Call",
            };
            let messages = &mut draft.run.messages;
            let request = Message::new(from, to, sent_us, kind, &short(call.text));
            messages.push(Message { lost, ..request }.arriving(call.arrived_us));
            if let Some((sent_us, arrived_us, text)) = call.reply {
                let reply = Message::new(to, from, sent_us, &format!("{kind}Reply"), &short(text));
                messages.push(reply.arriving(arrived_us));
            }
        }
        if self
            .all
            .iter()
            .any(|it| it.shape.is_some() || it.has_failed)
        {
            draft.note("A request counts as lost if its receiver is silent about it though it tells of others like it, if a fault was in its way, or if its sender says that the call failed. An answer never counts as lost.");
        } else if !self.all.is_empty() {
            draft.note("No line tells of sending a request, so nothing tells which were lost. A line such as “S0 -> S1 AppendEntries” would.");
        }
    }

    /// A log may tell of a disconnection and not of its end. It is over when a later request gets through.
    fn end_disproved_cuts(&self, draft: &mut Draft) {
        let faults = draft.run.faults.iter_mut();
        for cut in faults.filter(|it| (it.kind, it.until_us) == (FaultKind::Cut, OPEN)) {
            let crosses = |it: &&Call| {
                it.shape.is_some()
                    && it.is_announced
                    && it.sent_us > cut.from_us + AT_ONCE_US
                    && cut.nodes.contains(&it.from) != cut.nodes.contains(&it.to)
            };
            let arrivals = self
                .all
                .iter()
                .filter(crosses)
                .filter_map(|it| it.arrived_us);
            cut.until_us = arrivals.min().unwrap_or(OPEN);
        }
    }

    /// Whether some follower has told of each request for a whole second. Heartbeats were among them.
    fn are_heartbeats_logged(&self) -> bool {
        const REQUESTS_MIN: usize = 6;
        let mut streaks = self.links.values().flat_map(|it| {
            it.split(|&it| self.all[it].arrived_us.is_none() || self.all[it].shape.is_none())
        });
        streaks.any(|it| {
            it.len() >= REQUESTS_MIN
                && self.all[it[0]].sent_us + 2 * PATIENCE_US <= self.all[it[it.len() - 1]].sent_us
        })
    }

    /// For each call: if it had arrived, would the log show it?
    fn missed(&self, draft: &Draft) -> Vec<bool> {
        // By the sender's wording: how many were sent, and how many are seen to arrive. A vote that is refused
        // often leaves no line, so votes that are given prove nothing.
        let mut counts: BTreeMap<Option<u64>, (usize, usize)> = BTreeMap::new();
        let mut heard: BTreeMap<(usize, Option<Kind>), Vec<u64>> = BTreeMap::new();
        for call in &self.all {
            let count = counts.entry(call.shape).or_default();
            count.0 += 1;
            if call.arrived_us.is_some() {
                count.1 += usize::from(call.is_announced || call.kind != Some(Kind::Vote));
                heard
                    .entry((call.from, call.kind))
                    .or_default()
                    .push(call.sent_us);
            }
        }
        let elections = draft
            .run
            .states
            .iter()
            .filter(|it| it.role != Role::Follower);
        let mut elections: Vec<u64> = elections.map(|it| it.at_us).collect();
        elections.sort_unstable();
        let are_heartbeats_logged = self.hears_heartbeats || self.are_heartbeats_logged();
        let is_missed = |call: &Call| {
            let (sent, seen) = counts[&call.shape];
            let heard = heard.get(&(call.from, call.kind)).map_or(&[][..], |it| it);
            let next = heard.partition_point(|&us| us < call.sent_us);
            let since_us = next.checked_sub(1).map_or(call.sent_us, |it| heard[it]);
            let until_us = heard.get(next).copied().unwrap_or(u64::MAX);
            // Followers may keep quiet about heartbeats. Had none come, they would have begun an election.
            let others_heard = next > 0 && call.sent_us - since_us <= AT_ONCE_US
                || until_us - call.sent_us <= AT_ONCE_US;
            let election =
                elections.get(elections.partition_point(|&us| us <= since_us + AT_ONCE_US));
            let was_missed =
                election.is_some_and(|&us| us < until_us && us < since_us + 3 * PATIENCE_US);
            seen * 10 >= sent
                && (call.kind == Some(Kind::Vote)
                    || are_heartbeats_logged
                    || others_heard
                    || was_missed)
        };
        self.all.iter().map(is_missed).collect()
    }
}
