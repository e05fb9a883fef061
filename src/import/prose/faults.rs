//! What lines say of disconnections, crashes and starts.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::{FaultKind, Role};

use super::words::{Word, Words};
use super::{Log, SERVERS_MAX, Said, Source, lane};
use crate::draft::Draft;

/// The tester starts all servers within this time, and disconnects each while it does.
const MOMENT_US: u64 = 10_000;

impl<'a> Log<'a> {
    pub(super) fn tell_faults(&self, draft: &mut Draft, times: &[u64], said: &mut Vec<Said<'a>>) {
        let births = self.births(times);
        // A log that never tells of an end would have each fault last for ever.
        let has = |word: Word| self.faults.iter().any(|it| it.2 == word);
        let (connects, restarts) = (has(Word::Connect), has(Word::Restart));
        for &(place, server, word) in &self.faults {
            let (node, at_us) = (lane(draft, server), times[place]);
            let late = Said {
                source: Source::Late,
                ..Said::stops(node, at_us)
            };
            match word {
                Word::Disconnect if connects => draft.begin(node, at_us, FaultKind::Cut),
                Word::Disconnect => {}
                Word::Crash if self.test.lines[place].to_lowercase().contains("killed") => {
                    said.push(late);
                }
                Word::Crash => {
                    said.push(Said::stops(node, at_us));
                    if connects || restarts {
                        draft.begin(node, at_us, FaultKind::Kill);
                    }
                }
                Word::Connect => {
                    draft.end(node, at_us, FaultKind::Cut);
                    draft.end(node, at_us, FaultKind::Kill);
                }
                _ => {
                    draft.end(node, at_us, FaultKind::Kill);
                    if births.contains(&self.meanings[place].statement) {
                        said.push(late);
                    }
                }
            }
        }
        for fault in draft
            .run
            .faults
            .iter_mut()
            .filter(|it| it.until_us < it.from_us + MOMENT_US)
        {
            fault.until_us = fault.from_us;
        }
    }

    /// The statements with which servers say that they start. Unlike a new leader's “init”, several write them at once.
    fn births(&self, times: &[u64]) -> BTreeSet<u64> {
        let mut latest = BTreeMap::new();
        let starts = self.faults.iter().filter(|it| it.2 == Word::Restart);
        starts
            .filter_map(|&(place, server, _)| {
                let statement = self.meanings[place].statement;
                let (other, us) = latest.insert(statement, (server, times[place]))?;
                (other != server && times[place] < us + MOMENT_US).then_some(statement)
            })
            .collect()
    }

    /// Where further tests begin in a log without the tester's lines: servers start, and term 1 is won anew.
    pub(super) fn fresh_starts(&self) -> Vec<usize> {
        let wins =
            (0..self.meanings.len()).filter(|&it| self.meanings[it].becomes == Some(Role::Leader));
        let wins: Vec<usize> = wins.collect();
        let anew = wins
            .windows(2)
            .filter(|it| self.meanings[it[1]].term == Some(1));
        anew.filter_map(|wins| {
            let [from, until] =
                [wins[0], wins[1]].map(|win| self.faults.partition_point(|it| it.0 < win));
            let mut starts = self.faults[from..until]
                .iter()
                .filter(|it| it.2 == Word::Restart);
            // The tester starts them in order.
            starts.rfind(|it| it.1 == 2)?;
            starts.rfind(|it| it.1 == 1)?;
            Some(starts.rfind(|it| it.1 == 0)?.0)
        })
        .collect()
    }
}

/// `S1 disconnected`, `connect(1)`: a short line with one number.
pub(super) fn fault(words: &Words, speaker: Option<u64>) -> Option<(u64, Word)> {
    let is_deed = |it: &&Word| {
        matches!(
            it,
            Word::Disconnect | Word::Connect | Word::Crash | Word::Restart
        )
    };
    if let (Some(server), [_, _, Word::Start | Word::Restart, Word::In, ..]) =
        (speaker, &words.all[..])
    {
        return Some((server, Word::Restart));
    }
    let deed = *words
        .all
        .iter()
        .rfind(is_deed)
        .filter(|_| words.all.len() <= 8 && !words.has(Word::Not))?;
    // “S1 restarts its timer”
    let has_object = |it: &Word| {
        matches!(
            it,
            Word::Timer | Word::Timeout | Word::Election | Word::Snapshot
        )
    };
    if deed == Word::Restart && words.all.iter().any(has_object) {
        return None;
    }
    let numbers = (0..words.all.len())
        .filter(|&at| words.before(at, 1) != [Word::Term])
        .map(|at| words.at(at));
    match numbers
        .filter(|it| matches!(it, Word::Number(_)))
        .collect::<Vec<_>>()[..]
    {
        [Word::Number(server @ ..SERVERS_MAX)]
            if speaker.is_some() || deed != Word::Restart || words.all.len() <= 3 =>
        {
            Some((server, deed))
        }
        _ => None,
    }
}
