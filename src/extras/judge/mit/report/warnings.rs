//! Finds two habits that are safe, but make the lab's tests fail now and then.

use std::collections::BTreeMap;

use crate::Run;
use crate::data::evidence::{Finding, Status, Topic};
use crate::data::failure::{Advised, LabWarning, Seconds};
use crate::data::test::Test;
use crate::mit::Watch;
use crate::mit::replies::Meaning;
use crate::mit::rpc::{Append, Request};

/// A peer has put off its election if it only refuses votes for this long, which is all the time that the lab
/// allows for an election, and also for `TIMEOUTS_MIN` of the longest election timeout in the run.
const POSTPONED_US_MIN: u64 = 5_000_000;
const TIMEOUTS_MIN: u64 = 4;
const REFUSALS_MIN: usize = 5;
/// The longest times for which `Call` blocks, as in `labrpc.go`: for a lost message, and for any.
const LOST_CALL_US: u64 = 3_000_000;
const CALL_US: u64 = 7_000_000;

/// A step back by at most this many entries is short. It is more than 1, since several rejections may be under way.
const SHORT_STEP: i64 = 4;
/// A search by halving or doubling makes only a few short steps, and one by term makes none within a term.
const SHORT_STEPS_MAX: usize = 15;

/// A warning with the run that showed it. Named tests sort first, and then the lowest seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::mit) struct Sighting {
    pub(in crate::mit) place: Place,
    warning: LabWarning,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::mit) enum Place {
    Test(&'static str),
    Seed(u64),
}

impl Sighting {
    pub(super) fn of(warning: LabWarning, run: &Run, test: Option<&Test>) -> Self {
        let place = match test {
            Some(test) => Place::Test(test.name),
            None => Place::Seed(run.seed.unwrap_or_default()),
        };
        Self { place, warning }
    }

    pub(in crate::mit) fn row(&self, topic: Topic) -> Finding {
        let facts = self.warning.to_string();
        let facts = facts.trim_end_matches('.');
        let text = match self.place {
            Place::Test(name) => format!("in test {name}, {facts}"),
            Place::Seed(seed) => format!("with seed {seed}, {facts}"),
        };
        Finding::new(topic, Status::Warning, text, self.warning.advice())
    }
}

/// An event that bears on a peer's election timer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum TimerEvent {
    Refused,
    /// The peer has started, or has handled any other request.
    Heard,
    Campaigned,
    /// The peer has made another call, or a call has returned. Its timer may have waited for that.
    Called,
}

/// A leader's search for the last entry that a follower shares with it.
struct Search<'a> {
    first: &'a Append,
    lowest: &'a Append,
    rejections: usize,
    short_steps: usize,
}

impl Watch {
    /// Finds the longest time for which a peer did nothing but refuse votes, if its timer should have fired in it.
    /// The time counts from the first refusal, at which a leader or a candidate may step down and reset its timer.
    pub(super) fn postponed_election(&self) -> Option<LabWarning> {
        let events = self.timer_events();
        let timeouts =
            events
                .iter()
                .flat_map(|own| own.windows(2))
                .filter_map(|pair| match *pair {
                    [
                        (from_us, TimerEvent::Heard),
                        (until_us, TimerEvent::Campaigned),
                    ] => Some(until_us - from_us),
                    _ => None,
                });
        let limit_us = POSTPONED_US_MIN.max(TIMEOUTS_MIN * timeouts.max()?);
        let waits = events.iter().enumerate().flat_map(|(node, own)| {
            own.split(|&(at_us, event)| {
                event != TimerEvent::Refused || at_us < self.stopped_until_us
            })
            .filter(|refusals| refusals.len() >= REFUSALS_MIN)
            .map(move |refusals| {
                (
                    refusals[refusals.len() - 1].0 - refusals[0].0,
                    node,
                    refusals,
                )
            })
        });
        let (wait_us, node, refusals) = waits.max_by_key(|&(wait_us, ..)| wait_us)?;
        (wait_us >= limit_us).then(|| LabWarning::PostponedElection {
            node: self.names[node].clone(),
            refusals: refusals.len(),
            since: Seconds(refusals[0].0),
            wait: Seconds(wait_us),
        })
    }

    /// Returns the events of each peer, in order.
    fn timer_events(&self) -> Vec<Vec<(u64, TimerEvent)>> {
        let starts = |boots: &Vec<u64>| boots.iter().map(|&us| (us, TimerEvent::Heard)).collect();
        let mut events: Vec<Vec<_>> = self.boots_us.iter().map(starts).collect();
        for call in &self.calls.history {
            let is_vote = matches!(call.request, Request::Vote(_));
            let own = &mut events[call.caller];
            own.push((
                call.out.sent_us,
                if is_vote {
                    TimerEvent::Campaigned
                } else {
                    TimerEvent::Called
                },
            ));
            let last = call.reply.as_ref().map_or(call.out, |reply| reply.back);
            let returned_us = match call.returned_us() {
                Some(us) => us,
                None if last.is_lost => last.sent_us + LOST_CALL_US,
                None => u64::MAX,
            };
            let returned_us = returned_us.min(call.out.sent_us + CALL_US);
            // A long call is marked in its middle too, so that no wait lies within it.
            own.extend(
                [call.out.sent_us.midpoint(returned_us), returned_us]
                    .map(|us| (us, TimerEvent::Called)),
            );
            let is_refused = is_vote && call.says(Meaning::No);
            let event = if is_refused {
                TimerEvent::Refused
            } else {
                TimerEvent::Heard
            };
            events[call.receiver].extend(call.handled_us().map(|us| (us, event)));
        }
        for own in &mut events {
            own.sort_unstable();
        }
        events
    }

    /// Finds the longest search in which a leader went back entry by entry, though neither log changed its term there.
    pub(super) fn slow_backup(&self) -> Option<LabWarning> {
        let mut searches = BTreeMap::new();
        let (mut slowest, mut most) = (None, SHORT_STEPS_MAX);
        for call in &self.calls.history {
            let (Request::Append(append), Some(reply)) = (&call.request, &call.reply) else {
                continue;
            };
            let key = (append.term, call.receiver);
            if reply.meaning == Meaning::Yes {
                continue;
            }
            let fresh = || Search {
                first: append,
                lowest: append,
                rejections: 1,
                short_steps: 0,
            };
            let search = searches.entry(key).or_insert_with(fresh);
            if append.previous > search.first.previous {
                *search = fresh();
            }
            let (from, to) = (search.lowest.previous, append.previous);
            if to >= from {
                continue;
            }
            let log = self.logs.ending(reply.log);
            let is_one_term = search.lowest.previous_term == append.previous_term
                && (to > log.last_index()
                    || log
                        .term_at(to)
                        .is_some_and(|term| log.term_at(from) == Some(term)));
            search.lowest = append;
            search.rejections += 1;
            search.short_steps += usize::from(is_one_term && from - to <= SHORT_STEP);
            if search.short_steps > most {
                most = search.short_steps;
                slowest = Some(LabWarning::SlowBackup {
                    leader: self.names[call.caller].clone(),
                    follower: self.names[call.receiver].clone(),
                    rejections: search.rejections,
                    from: search.first.previous,
                    to,
                    since: Seconds(search.first.sent_us),
                    took: Seconds(reply.back.sent_us - search.first.sent_us),
                });
            }
        }
        slowest
    }
}
