//! What the lines of one statement show together, and none of them alone.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::{Clock, Role};

use super::calls::{AT_ONCE_US, DELIVERY_US, GIVING_UP_US};
use super::meaning::Meaning;
use super::pulse::BEAT_US;
use super::talk::{Kind, Part, Talk, Way};
use super::{Said, Source};

/// The servers of the test before write under the same names: their timers fire once more, and their calls fail for
/// seconds. Their terms give them away, since a test counts its own from 0. Returns whether there were any.
pub(super) fn drop_leftovers(said: &mut [Said]) -> bool {
    const TIMEOUT_US: u64 = 1_000_000;
    let start_us = said.first().map_or(0, |it| it.at_us);
    let (mut highest, mut has_dropped) = (1, false);
    let mut left_us = BTreeMap::new();
    // Who has run or led in this test, with the term.
    let mut callers = BTreeSet::new();
    for it in said
        .iter_mut()
        .take_while(|it| it.at_us < start_us + GIVING_UP_US)
    {
        let meaning = &mut it.meaning;
        let is_left = match meaning.term {
            term if meaning.has_failed() => term.is_none() || !callers.contains(&(it.node, term)),
            _ if it.at_us > start_us + TIMEOUT_US || meaning.becomes == Some(Role::Leader) => false,
            Some(term) => term > highest + 1,
            None if meaning.beats && it.at_us < start_us + BEAT_US / 2 => callers.is_empty(),
            None => left_us
                .get(&it.node)
                .is_some_and(|us| us + AT_ONCE_US >= it.at_us),
        };
        if is_left {
            if meaning.becomes == Some(Role::Candidate) {
                left_us.insert(it.node, it.at_us);
            }
            *meaning = Meaning::default();
            has_dropped = true;
        } else if matches!(
            meaning.becomes.or(meaning.is),
            Some(Role::Candidate | Role::Leader)
        ) {
            callers.insert((it.node, meaning.term));
        }
        highest = meaning.term.map_or(
            highest + u64::from(meaning.becomes == Some(Role::Candidate)),
            |it| it.max(highest),
        );
    }
    has_dropped
}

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

/// A statement that begins with each reign, keeps the pace of heartbeats, and is written by nobody else, tells of
/// heartbeats in whatever words.
pub(super) fn find_beats(said: &mut [Said]) {
    #[derive(Default)]
    struct Counts {
        lines: usize,
        steady: usize,
        reigns: usize,
        is_others: bool,
    }
    let (mut won_us, mut latest_us, mut reigns) = (BTreeMap::new(), BTreeMap::new(), 0);
    let mut all: BTreeMap<u64, Counts> = BTreeMap::new();
    for it in &*said {
        match (it.meaning.becomes, won_us.get(&it.node)) {
            (Some(Role::Leader), old) => {
                reigns += usize::from(old.is_none_or(|us| us + AT_ONCE_US < it.at_us));
                won_us.insert(it.node, it.at_us);
            }
            (Some(_), _) => _ = won_us.remove(&it.node),
            (None, _) if it.meaning.talk.is_some_and(|it| it.peer.is_some()) => {}
            (None, None) => all.entry(it.meaning.statement).or_default().is_others = true,
            (None, Some(&won_us)) => {
                let counts = all.entry(it.meaning.statement).or_default();
                let before = latest_us.insert((it.node, it.meaning.statement), it.at_us);
                if let Some(us) = before.filter(|&us| us >= won_us) {
                    counts.lines += 1;
                    counts.steady += usize::from((DELIVERY_US..BEAT_US).contains(&(it.at_us - us)));
                } else {
                    counts.reigns += usize::from(it.at_us <= won_us + AT_ONCE_US);
                }
            }
        }
    }
    all.retain(|_, it| !it.is_others && it.reigns >= reigns && it.steady * 10 > it.lines * 9);
    for it in said {
        it.meaning.beats |= all.contains_key(&it.meaning.statement);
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

/// An election or a round of heartbeats goes to all. Where no line tells of the single requests, they are added.
pub(super) fn with_rounds<'a>(said: &[Said<'a>], lanes: &BTreeMap<u64, usize>) -> Vec<Said<'a>> {
    /// Each line could otherwise take the room of 32.
    const ADDED_MAX: usize = 500_000;
    let (mut told, mut kinds) = (BTreeSet::new(), BTreeMap::new());
    for it in said {
        match it.meaning.becomes {
            Some(Role::Candidate) => _ = kinds.insert(it.node, Kind::Vote),
            Some(_) => _ = kinds.remove(&it.node),
            None => {}
        }
        if let Some(talk) = it.meaning.talk.filter(|it| it.may_send()) {
            told.insert(
                talk.kind
                    .or(kinds.get(&it.node).copied())
                    .unwrap_or(Kind::Append),
            );
        }
    }
    let (mut all, mut latest_us) = (Vec::with_capacity(said.len()), BTreeMap::new());
    for &line in said {
        all.push(line);
        // One round may take several lines.
        let (kind, gap_us) = match line.meaning.becomes {
            _ if !line.is_stamped => continue,
            Some(Role::Candidate) => (Kind::Vote, BEAT_US / 2),
            _ if line.meaning.beats => (Kind::Append, AT_ONCE_US),
            _ => continue,
        };
        let before = latest_us.insert((line.node, kind), line.at_us);
        let is_full = all.len() > said.len() + ADDED_MAX;
        if is_full || told.contains(&kind) || before.is_some_and(|us| us + gap_us >= line.at_us) {
            continue;
        }
        for (&peer, _) in lanes.iter().filter(|it| *it.1 != line.node) {
            let mut request = line;
            request.source = Source::Round;
            request.meaning.talk = Some(Talk::request(peer, kind, line.meaning.statement));
            request.meaning.becomes = None;
            all.push(request);
        }
    }
    all
}

/// “Got a heartbeat” may come from a handler or from a timer. It tells of an arrival if it keeps step with sendings.
pub(super) fn drop_untimely_arrivals(
    said: &mut [Said],
    lanes: &BTreeMap<u64, usize>,
    clock: Clock,
) {
    let (mut called_us, mut heard_us) = (BTreeMap::new(), BTreeMap::new());
    // By statement: all its lines, those soon after a sending, those at once, and those that go on about an arrival.
    let mut counts: BTreeMap<u64, [usize; 4]> = BTreeMap::new();
    for it in &*said {
        let Some(talk) = it.meaning.talk else {
            continue;
        };
        if let Some(peer) = talk.peer {
            if talk.may_send() {
                called_us.extend(lanes.get(&peer).map(|&lane| (lane, it.at_us)));
            } else if talk.way == Way::In {
                heard_us.insert(it.node, it.at_us);
            }
            continue;
        }
        let since_us = called_us.get(&it.node).map_or(u64::MAX, |us| it.at_us - us);
        let counts = counts.entry(it.meaning.statement).or_default();
        counts[3] += usize::from(
            heard_us
                .get(&it.node)
                .is_some_and(|us| us + AT_ONCE_US >= it.at_us),
        );
        for (count, within_us) in counts.iter_mut().zip([u64::MAX, DELIVERY_US, AT_ONCE_US]) {
            *count += usize::from(since_us <= within_us);
        }
    }
    for meaning in said.iter_mut().map(|it| &mut it.meaning) {
        meaning.talk.take_if(|talk| {
            talk.peer.is_none() && {
                let [all, soon, at_once, going_on] = counts[&meaning.statement];
                going_on == all
                    || clock == Clock::Order && talk.kind.is_none()
                    || soon * 10 < all * 9 && (at_once * 2 < soon || talk.way == Way::Unsaid)
            }
        });
    }
}
