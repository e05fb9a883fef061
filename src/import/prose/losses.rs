//! From calls to messages, lost ones too. Silence shows a loss only where an arrival would have left a line.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::{Clock, FaultKind, Lost, Message, Role};

use super::Source;
use super::calls::{AT_ONCE_US, Call, Calls, DELIVERY_US, PATIENCE_US};
use super::pulse::BEAT_US;
use super::talk::Kind;
use crate::draft::{Draft, OPEN};
use crate::post::Troubles;
use crate::text::short;

/// So many losses in a row are a link that is down, and no chance.
const STREAK_MIN: usize = 3;

impl Calls<'_> {
    /// An arrival is given to the latest request, as earlier ones may be lost. Those that all arrived kept their order.
    fn uncross(&mut self) {
        for link in self.links.values() {
            for kind in [
                None,
                Some(Kind::Vote),
                Some(Kind::Append),
                Some(Kind::Snapshot),
            ] {
                let places: Vec<usize> = link
                    .iter()
                    .copied()
                    .filter(|&it| self.all[it].kind == kind && self.all[it].arrived_us.is_some())
                    .collect();
                let mut ends: Vec<_> = places
                    .iter()
                    .map(|&it| (self.all[it].arrived_us, self.all[it].reply))
                    .collect();
                ends.sort_by_key(|it| it.0);
                for (place, end) in places.into_iter().zip(ends) {
                    (self.all[place].arrived_us, self.all[place].reply) = end;
                }
            }
        }
    }

    pub(super) fn finish(mut self, draft: &mut Draft, end_us: u64) {
        self.uncross();
        self.end_disproved_cuts(draft);
        let lost = self.lost(draft, end_us);
        let troubles = Troubles::of(&draft.run.faults);
        for (call, is_lost) in self.all.iter().zip(lost) {
            let (from, to, sent_us) = (call.from, call.to, call.sent_us);

            let lost = troubles
                .loss(from, to, sent_us)
                .or(is_lost.then_some(Lost::Unknown));
            let lost = lost.filter(|_| call.arrived_us.is_none());
            if call.source == Source::Round && lost.is_none() && call.arrived_us.is_none() {
                continue;
            }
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
        let is_told = |it: &&Call| it.shape.is_some() || it.has_failed;
        let told = || self.all.iter().filter(is_told);
        if told().next().is_some() {
            draft.note("A request counts as lost if its receiver is silent about it though it tells of others like it, if one of its ends stays in a lower term than the other, if a fault was in its way, or if its sender says that the call failed. An answer never counts as lost.");
        }
        if told().any(|it| it.source == Source::Round) {
            draft.note("A line about an election or about heartbeats that names no receiver stands for a request to each server.");
        }
        if !draft.run.messages.is_empty()
            && told().all(|it| it.source == Source::Round && it.kind == Some(Kind::Vote))
        {
            draft.note("No line tells of sending entries or heartbeats, so nothing tells which were lost. A line such as “S0 -> S1 AppendEntries” would.");
        }
    }

    /// For each call: whether the log shows that it never arrived.
    fn lost(&self, draft: &Draft, end_us: u64) -> Vec<bool> {
        let speakers: BTreeSet<usize> = draft.run.lines.iter().filter_map(|it| it.lane).collect();
        let mut lost = self.missed(draft);
        let mut roles = BTreeMap::new();
        let changes: BTreeSet<(usize, u64)> = draft
            .run
            .states
            .iter()
            .filter(|it| {
                roles
                    .insert(it.node, it.role)
                    .is_some_and(|old| old != it.role && old != Role::Follower)
            })
            .map(|it| (it.node, it.at_us))
            .collect();
        let states = draft.run.states.iter();
        let runs: Vec<_> = states.filter(|it| it.role == Role::Candidate).collect();
        let hears_votes = self
            .all
            .iter()
            .any(|it| it.is_announced && it.kind == Some(Kind::Vote));

        let mut pairs: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for (place, call) in self.all.iter().enumerate() {
            let (from, to) = (call.from, call.to);
            // Where lines have no times, the next round shows that time has passed.
            let link = &self.links[&(to, from)];
            let next_us = link
                .get(link.partition_point(|&it| it <= place))
                .map(|&it| self.all[it].sent_us);
            let is_overdue = call.sent_us + DELIVERY_US < end_us
                || draft.run.clock == Clock::Order && next_us.is_some();
            // Many handlers refuse an old term without a word, and a caller whose role is over ignores answers.
            // The term of the latest candidate is not old.
            let latest =
                runs[..runs.partition_point(|it| it.at_us < call.sent_us + DELIVERY_US)].last();
            let may_be_refused = !(hears_votes && call.kind == Some(Kind::Vote))
                && latest.is_none_or(|it| it.node != from)
                && changes
                    .range((from, call.sent_us + 1)..=(from, call.sent_us + 3 * DELIVERY_US))
                    .next()
                    .is_some_and(|it| {
                        draft.run.clock != Clock::Order && it.1 <= call.sent_us + DELIVERY_US
                            || next_us.is_none_or(|us| us > it.1)
                    });
            lost[place] = call.has_failed
                || self.terms_stay_apart(call)
                || !may_be_refused
                    && !self.has_stirred(call)
                    && lost[place]
                    && is_overdue
                    && speakers.contains(&to);
            pairs
                .entry((from.min(to), from.max(to)))
                .or_default()
                .push(place);
        }
        for silence in pairs
            .values()
            .flat_map(|it| it.split(|&it| self.all[it].arrived_us.is_some()))
        {
            let times: Vec<u64> = silence
                .iter()
                .filter(|&&it| lost[it])
                .map(|&it| self.all[it].sent_us)
                .collect();
            if times.len() >= STREAK_MIN && times.len() * 2 > silence.len() {
                let down = times[0].saturating_sub(AT_ONCE_US)..=times[times.len() - 1];
                for &place in silence {
                    lost[place] |= down.contains(&self.all[place].sent_us);
                }
            }
        }
        lost
    }

    /// Whether its receiver wrote in that very moment, in words that were not understood.
    fn has_stirred(&self, call: &Call) -> bool {
        let times = self.stirs.get(&call.to).map_or(&[][..], |it| it);
        // A round may be told when it has left.
        let lead_us = if call.source == Source::Round {
            AT_ONCE_US
        } else {
            0
        };
        let next = times.get(times.partition_point(|us| us + lead_us < call.sent_us));
        next.is_some_and(|&us| us <= call.sent_us + AT_ONCE_US)
    }

    /// The term that a server last gave itself before a time, and the one that it gave itself next.
    fn terms_around(&self, node: usize, at_us: u64) -> [Option<u64>; 2] {
        let terms = self.terms.get(&node).map_or(&[][..], |it| it);
        let next = terms.partition_point(|it| it.0 <= at_us);
        [next.wrapping_sub(1), next].map(|it| Some(terms.get(it)?.1))
    }

    /// Whether one of its ends stays in a lower term than the other, though a call raises that (§5.1).
    fn terms_stay_apart(&self, call: &Call) -> bool {
        let stays_below = |node, wait_us, term: Option<u64>| {
            self.terms_around(node, call.sent_us + wait_us)[1].is_some_and(|it| Some(it) < term)
        };
        // A caller may have to wait for its answer.
        let [peers_term, _] = self.terms_around(call.to, call.sent_us);
        call.kind.is_some()
            && (stays_below(call.to, DELIVERY_US, call.term)
                || stays_below(call.from, PATIENCE_US, peers_term))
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

    /// Whether some follower has told of each request for half a second. Heartbeats were among them.
    fn are_heartbeats_logged(&self) -> bool {
        const REQUESTS_MIN: usize = 6;
        let mut streaks = self.links.values().flat_map(|it| {
            it.split(|&it| self.all[it].arrived_us.is_none() || self.all[it].shape.is_none())
        });
        streaks.any(|it| {
            it.len() >= REQUESTS_MIN
                && self.all[it[0]].sent_us + PATIENCE_US <= self.all[it[it.len() - 1]].sent_us
        })
    }

    /// For each call: if it had arrived, would the log show it?
    fn missed(&self, draft: &Draft) -> Vec<bool> {
        // By the sender's wording: how many were sent, and how many are seen to arrive. A vote that is refused
        // often leaves no line, so votes that are given prove nothing. A long silence counts like a short one.
        let mut counts: BTreeMap<Option<u64>, (usize, usize)> = BTreeMap::new();
        let (mut silences, mut heard) = (BTreeMap::new(), BTreeSet::new());
        for call in &self.all {
            let count = counts.entry(call.shape).or_default();
            let silence = silences.entry((call.from, call.to)).or_insert(0);
            *silence += 1;
            if call.arrived_us.is_some() {
                *silence = 0;
                count.1 += usize::from(
                    call.is_announced || call.is_answered || call.kind != Some(Kind::Vote),
                );
                heard.insert((call.from, call.shape, call.sent_us));
            }
            count.0 += usize::from(*silence <= STREAK_MIN);
        }
        let states = draft.run.states.iter();
        let roles: BTreeMap<_, _> = states.map(|it| ((it.node, it.at_us), it.role)).collect();
        let are_heartbeats_logged = self.hears_heartbeats || self.are_heartbeats_logged();
        let mut last_heard = BTreeMap::new();
        let is_missed = |call: &Call| {
            let (from, to, at_us) = (call.from, call.to, call.sent_us);
            if call.first_heard.is_some() {
                last_heard.insert((from, to), (call.kind, at_us));
            }
            let runs_within = |us: u64| {
                let latest = |node, us| roles.range((node, 0)..=(node, us)).next_back();
                let elected_us = latest(from, at_us).map_or(0, |it| it.0.1);
                latest(to, at_us + us)
                    .is_some_and(|it| *it.1 != Role::Follower && it.0.1 > elected_us)
            };
            // A voter may refuse entries that do not fit without a word. They still keep it from running.
            let may_not_fit = call.kind == Some(Kind::Append)
                && !self.hears_entries
                && last_heard.get(&(from, to)).is_some_and(|&(kind, us)| {
                    kind == Some(Kind::Vote)
                        && (at_us < us + BEAT_US || !runs_within(2 * PATIENCE_US))
                });
            // Followers may keep quiet about heartbeats. Had none come, they would have begun an election.
            let round = [at_us.saturating_sub(AT_ONCE_US), at_us + AT_ONCE_US];
            let [first, last] = round.map(|us| (from, call.shape, us));
            let (sent, seen) = counts[&call.shape];
            seen * 10 >= sent.max(1)
                && !may_not_fit
                && (call.kind == Some(Kind::Vote)
                    || are_heartbeats_logged
                    || heard.range(first..=last).next().is_some()
                    || runs_within(BEAT_US))
        };
        self.all.iter().map(is_missed).collect()
    }
}
