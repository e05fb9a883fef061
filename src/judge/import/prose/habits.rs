//! What the lines of one statement show together, and none of them alone.

use std::collections::{BTreeMap, BTreeSet};

use super::calls::{AT_ONCE_US, DELIVERY_US};
use super::talk::{Kind, Part, Talk, Way};
use super::{Said, Source};
use crate::judge::run::{Clock, Role};

/// Nobody runs for term 0. A statement that says so stands before `currentTerm++`, each time.
pub(super) fn raise_old_terms(said: &mut [Said]) {
    let runs = |it: &Said| it.meaning.becomes == Some(Role::Candidate);
    let early: BTreeSet<u64> = said
        .iter()
        .filter(|it| runs(it) && it.meaning.term == Some(0))
        .map(|it| it.meaning.statement)
        .collect();
    for it in said
        .iter_mut()
        .filter(|it| runs(it) && early.contains(&it.meaning.statement))
    {
        it.meaning.term = it.meaning.term.map(|term| term + 1);
    }
}

/// Only candidates win. Beside a statement that they write, one that others keep writing was misread.
pub(super) fn drop_false_wins(said: &mut [Said]) {
    const ELECTION_US: u64 = 500_000;
    let wins = |it: &Said| it.source == Source::Server && it.meaning.becomes == Some(Role::Leader);
    let mut ran_us = BTreeMap::new();
    // By statement: the lines of others, and those of candidates.
    let mut counts: BTreeMap<u64, [usize; 2]> = BTreeMap::new();
    for it in &*said {
        if it.meaning.becomes == Some(Role::Candidate) {
            ran_us.insert(it.node, it.at_us);
        } else if wins(it) {
            let has_run = ran_us
                .get(&it.node)
                .is_some_and(|us| us + ELECTION_US >= it.at_us);
            counts.entry(it.meaning.statement).or_default()[usize::from(has_run)] += 1;
        }
    }
    if counts.values().any(|it| it[1] > it[0]) {
        for it in said.iter_mut().filter(|it| wins(it)) {
            let [others, candidates] = counts[&it.meaning.statement];
            it.meaning.becomes.take_if(|_| others > 2 * candidates + 1);
        }
    }
}

/// A statement that addresses one peer after the other sends requests: an answer goes to one.
pub(super) fn find_requests(said: &mut [Said]) {
    let is_open = |it: &Talk| (it.way, it.part) == (Way::Out, None) && it.kind != Some(Kind::Vote);
    let mut latest = BTreeMap::new();
    let mut counts: BTreeMap<u64, (usize, usize)> = BTreeMap::new();
    for it in &*said {
        let Some(talk) = it.meaning.talk.filter(is_open) else {
            continue;
        };
        let before = latest.insert((it.node, it.meaning.statement), (talk.peer, it.at_us));
        let (all, fanned) = counts.entry(it.meaning.statement).or_default();
        *all += 1;
        *fanned += usize::from(
            before.is_some_and(|(peer, us)| peer != talk.peer && us + AT_ONCE_US >= it.at_us),
        );
    }
    for meaning in said.iter_mut().map(|it| &mut it.meaning) {
        if let Some(talk) = meaning.talk.as_mut().filter(|it| is_open(it))
            && let (all, fanned) = counts[&meaning.statement]
            && fanned * 3 > all
        {
            talk.part = Some(Part::Request);
            meaning.beats = talk.kind == Some(Kind::Append);
        }
    }
}

/// “Got a heartbeat” may come from a handler or from a timer. It tells of an arrival if it keeps step with sendings.
pub(super) fn drop_untimely_arrivals(
    said: &mut [Said],
    lanes: &BTreeMap<u64, usize>,
    clock: Clock,
) {
    let mut called_us = BTreeMap::new();
    // By statement: all its lines, those soon after a sending, and those at once.
    let mut counts: BTreeMap<u64, [usize; 3]> = BTreeMap::new();
    for it in &*said {
        let Some(talk) = it.meaning.talk else {
            continue;
        };
        if let Some(peer) = talk.peer {
            if talk.way == Way::Out && matches!(talk.part, None | Some(Part::Request)) {
                called_us.extend(lanes.get(&peer).map(|&lane| (lane, it.at_us)));
            }
            continue;
        }
        let since_us = called_us.get(&it.node).map_or(u64::MAX, |us| it.at_us - us);
        let counts = counts.entry(it.meaning.statement).or_default();
        for (count, within_us) in counts.iter_mut().zip([u64::MAX, DELIVERY_US, AT_ONCE_US]) {
            *count += usize::from(since_us <= within_us);
        }
    }
    for meaning in said.iter_mut().map(|it| &mut it.meaning) {
        meaning.talk.take_if(|talk| {
            talk.peer.is_none() && {
                let [all, soon, at_once] = counts[&meaning.statement];
                clock == Clock::Order && talk.kind.is_none()
                    || soon * 10 < all * 9 && (at_once * 2 < soon || talk.way == Way::Unsaid)
            }
        });
    }
}

/// When servers sent what only leaders send, and when they named a new role.
pub(super) struct Pulse {
    /// Heartbeats are closer together than this. Where lines have no times, each counts a millisecond.
    pub(super) gap_us: u64,
    end_us: u64,
    /// By server and time, with the term if it is named.
    beats: BTreeMap<(usize, u64), Option<u64>>,
    changes: BTreeSet<(usize, u64)>,
    /// When they called themselves leaders.
    claims: BTreeSet<(usize, u64)>,
    /// By time and server.
    wins: BTreeSet<(u64, usize)>,
}

impl Pulse {
    pub(super) fn of(said: &[Said], clock: Clock) -> Self {
        let is_request =
            |it: Talk| (it.way, it.part, it.kind) == (Way::Out, Some(Part::Request), None);
        let key = |it: &Said| (it.node, it.at_us);
        Self {
            gap_us: if clock == Clock::Order {
                30_000
            } else {
                250_000
            },
            end_us: said.last().map_or(0, |it| it.at_us),
            beats: said
                .iter()
                .filter(|it| it.meaning.beats || it.meaning.talk.is_some_and(is_request))
                .map(|it| (key(it), it.meaning.term))
                .collect(),
            claims: said
                .iter()
                .filter(|it| it.meaning.is == Some(Role::Leader) && it.meaning.becomes.is_none())
                .map(key)
                .collect(),
            wins: said
                .iter()
                .filter(|it| it.meaning.becomes == Some(Role::Leader))
                .map(|it| (it.at_us, it.node))
                .collect(),
            changes: said
                .iter()
                .filter(|it| it.meaning.becomes.is_some())
                .map(key)
                .collect(),
        }
    }

    /// Whether it goes on as the leader of a term. A faulty Raft may, whatever it has heard.
    pub(super) fn goes_on(&self, node: usize, at_us: u64, term: u64) -> bool {
        let next = self
            .beats
            .range((node, at_us + self.gap_us / 6)..(node, at_us + self.gap_us))
            .next();
        next.is_some_and(|(&beat, named)| {
            named.is_none_or(|it| it == term)
                && self.changes.range((node, at_us)..=beat).next().is_none()
        })
    }

    /// Whether it sends as a leader again before it names another role. `None` if the log can't tell.
    pub(super) fn beats_again(&self, node: usize, at_us: u64) -> Option<bool> {
        self.beats.range((node, 0)..(node, at_us)).next()?;
        match self.beats.range((node, at_us)..(node + 1, 0)).next() {
            Some((&beat, _)) if self.changes.range((node, at_us)..=beat).next().is_some() => {
                Some(false)
            }
            Some(_) => (!self.wins.is_empty()).then_some(true),
            None => (at_us + self.gap_us < self.end_us).then_some(false),
        }
    }

    /// Whether it has named a new role before.
    pub(super) fn has_changed(&self, node: usize, at_us: u64) -> bool {
        self.changes
            .range((node, 0)..(node, at_us))
            .next()
            .is_some()
    }

    /// Whether it is the next to win an election, and in a moment.
    pub(super) fn wins_soon(&self, node: usize, at_us: u64) -> bool {
        self.wins
            .range((at_us, 0)..(at_us + DELIVERY_US, 0))
            .next()
            .is_some_and(|it| it.1 == node)
    }

    /// Whether this is the last of a steady row of heartbeats, with no word of why, and another leader takes over.
    pub(super) fn ceases(&self, node: usize, elected_us: u64, at_us: u64) -> bool {
        let beats = |from_us: u64, until_us: u64| {
            self.beats
                .range((node, from_us)..(node, until_us))
                .next()
                .is_some()
        };
        if !beats(at_us, at_us + 1) {
            return false;
        }
        let change = self.changes.range((node, at_us)..(node + 1, 0)).next();
        let change_us = change.map_or(u64::MAX, |it| it.1);
        change_us > at_us + self.gap_us
            && !beats(at_us + 1, change_us)
            && self
                .claims
                .range((node, at_us + self.gap_us)..(node, change_us))
                .next()
                .is_none()
            && (0..3).all(|it| {
                beats(
                    elected_us + it * self.gap_us,
                    elected_us + (it + 1) * self.gap_us,
                )
            })
            && self
                .wins
                .range((elected_us + self.gap_us, 0)..)
                .next()
                .is_some_and(|it| it.0 < at_us + 8 * self.gap_us)
    }
}
