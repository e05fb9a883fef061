//! Finds a leader that has stopped calling a connected follower, and the `Call` for which it may have waited.
//!
//! The tester often gives up after one such silence, long before the judge would speak of an outage. A silence breaks
//! no rule, so it is only a clue to a test that has failed.

use std::collections::BTreeMap;
use std::ops::Range;

use raftarium_sentence::sentence;

use super::standstill::OVERDUE_US;
use crate::Run;
use crate::data::failure::{CAUSES_MAX, Cause, Clue, Failure, Length, Seconds};
use crate::data::run::{FaultKind, Step};
use crate::mit::calls::Call;
use crate::mit::{Watch, When};

/// The paper's shortest election timeout (§5.2). An earlier election points to the follower's timer.
const TIMEOUT_US_MIN: u64 = 150_000;
/// A correct leader may leave this much time between heartbeats, so a shorter silence may be its usual one.
const HEARTBEAT_US_MAX: u64 = 300_000;
/// A call that follows an event within this time is taken for its effect.
const PROMPT_US: u64 = 5_000;
/// The tester waits this long for an agreement, so an older silence has not failed the test.
const RECENT_US: u64 = 10_000_000;

/// The facts that the search needs, and that the watch does not keep.
#[derive(Default)]
pub(super) struct Silences {
    /// The calls by their identities, which rise with time.
    calls: BTreeMap<u64, Wait>,
    /// The last time at which a new index was applied. The cluster has survived every earlier silence.
    pub(super) progress_us: u64,
    /// The last time at which `Start` accepted a command.
    pub(super) start_us: u64,
}

/// A `Call` as its caller sees it. In the lab, it blocks even if its request is lost.
struct Wait {
    /// The index of the request in the run's `messages`.
    request: usize,
    follows_start: bool,
    returned_us: Option<u64>,
}

/// A period in which a leader made no call to a follower.
pub(super) struct Silence {
    leader: usize,
    follower: usize,
    term: i64,
    elected_us: u64,
    during: Range<u64>,
    /// True if the follower has handled the last call, and has then started an election.
    has_timed_out: bool,
    /// The leader's call that was open meanwhile. It is the culprit if the leader seems to have waited for it.
    open: Option<Step>,
}

impl Silences {
    pub(super) fn note_call(&mut self, id: u64, request: usize, at_us: u64) {
        let wait = Wait {
            request,
            follows_start: at_us <= self.start_us + PROMPT_US,
            returned_us: None,
        };
        self.calls.insert(id, wait);
    }

    pub(super) fn note_return(&mut self, id: u64, at_us: u64) {
        if let Some(wait) = self.calls.get_mut(&id) {
            wait.returned_us = Some(at_us);
        }
    }

    /// Returns the first silence since the last progress, and prefers one in which the leader seems to wait.
    pub(super) fn find(&self, watch: &Watch, run: &Run, now_us: u64) -> Option<Silence> {
        let since_us = self.progress_us.max(now_us.saturating_sub(RECENT_US));
        let reigns = watch.votes.reigns();
        reigns
            .flat_map(|(term, elected)| gaps(watch, term, elected, now_us))
            .filter(|silence| silence.during.end > since_us && silence.is_connected(run))
            .map(|silence| Silence {
                open: self.open_call(watch, run, &silence),
                ..silence
            })
            .filter(|silence| silence.has_timed_out || silence.open.is_some())
            .min_by_key(|silence| (!silence.has_culprit(), silence.during.end))
    }

    /// Returns the leader's latest call that was open for most of a silence.
    fn open_call(&self, watch: &Watch, run: &Run, silence: &Silence) -> Option<Step> {
        let Range { start, end } = silence.during;
        let mut boots_us = watch.boots_us[silence.leader].iter();
        let up_since_us = *boots_us.rfind(|&&us| us <= start)?;
        let request_of = |wait: &Wait| &run.messages[wait.request];
        let until_us = |wait: &Wait| wait.returned_us.map_or(end, |us| us.min(end));
        let own = self.calls.values().filter(|wait| {
            request_of(wait).from == silence.leader && request_of(wait).sent_us >= up_since_us
        });
        let open = own.clone().rfind(|wait| {
            until_us(wait) > request_of(wait).sent_us.max(start) + (end - start) / 2
        })?;
        let request = request_of(open);
        // A leader that goes on calling that peer does not wait for it.
        let later = start.midpoint(end)..until_us(open);
        let mut others =
            own.filter(|other| other.request != open.request && request_of(other).to == request.to);
        if others
            .clone()
            .any(|other| later.contains(&request_of(other).sent_us))
        {
            return None;
        }
        // Some call to a disconnected peer is nearly always open, so overlapping heartbeats speak against a wait.
        // `Start` and a won election may send beside a loop that waits.
        let is_heartbeat = |wait: &Wait| {
            !wait.follows_start && request_of(wait).sent_us > silence.elected_us + PROMPT_US
        };
        let overlaps = is_heartbeat(open)
            && others.any(|other| {
                is_heartbeat(other)
                    && request_of(other).kind == request.kind
                    && request_of(other).sent_us < until_us(open)
                    && until_us(other) > request.sent_us
            });
        let event = sentence!(
            open_call,
            caller = run.name(request.from),
            receiver = run.name(request.to),
            method = request.kind,
            since = Seconds(request.sent_us)
        );
        Some(Step {
            is_culprit: !overlaps && end <= until_us(open) + HEARTBEAT_US_MAX,
            ..Step::of(until_us(open), Some(request.from), &event).citing(Some(open.request))
        })
    }
}

impl Silence {
    /// Adds the silence to a stall, unless the stall has a better explanation.
    pub(super) fn add_to(self, failure: &mut Failure, names: &[String]) {
        let is_explained = failure.steps.iter().any(|step| step.is_culprit)
            || !self.has_culprit() && !failure.causes.is_empty();
        if !failure.is_outage() || is_explained {
            return;
        }
        let leader = &names[self.leader];
        let follower = &names[self.follower];
        let term = self.term;
        let since = Seconds(self.during.start);
        let length = Length(self.during.end - self.during.start);
        let mut text = sentence!(silent_leader, leader, follower, term, since, length);
        if self.has_timed_out {
            text = sentence!(then_election, silence = text, follower);
        }
        failure.clues.insert(0, Clue::Fact(text));
        if failure.causes.is_empty() {
            failure.causes.push(Cause::RareHeartbeats);
        }
        if self.has_timed_out
            && length.0 < HEARTBEAT_US_MAX
            && !failure.may_be(Cause::TimerNotRestarted)
        {
            failure.causes.push(Cause::TimerNotRestarted);
        }
        if let Some(step) = self.open {
            let place = if step.is_culprit {
                0
            } else {
                failure.causes.len()
            };
            failure.causes.insert(place, Cause::WaitsForCall);
            failure.steps.insert(0, step);
            failure.steps.sort_by_key(|step| step.at_us);
        }
        failure.causes.truncate(CAUSES_MAX);
    }

    fn has_culprit(&self) -> bool {
        self.open.as_ref().is_some_and(|step| step.is_culprit)
    }

    /// True if both peers were in a connected majority throughout. Otherwise a correct leader may step down.
    fn is_connected(&self, run: &Run) -> bool {
        let is_present = |node: &usize| {
            !run.faults.iter().any(|fault| {
                fault.kind != FaultKind::Loss
                    && fault.nodes.contains(node)
                    && fault.from_us < self.during.end
                    && fault.until_us > self.during.start
            })
        };
        [self.leader, self.follower].iter().all(is_present)
            && (0..run.nodes.len()).filter(is_present).count() * 2 > run.nodes.len()
    }
}

/// Returns the gaps between a leader's calls to each follower that are long, or that end in an election.
fn gaps(watch: &Watch, term: i64, elected: When, now_us: u64) -> Vec<Silence> {
    let leader = elected.node;
    let history = watch.calls.history.iter();
    let news_us = history
        .clone()
        .filter_map(|call| later_term_us(call, leader, term));
    let deposed_us = news_us.min().unwrap_or(now_us);
    let mut gaps = Vec::new();
    for follower in (0..watch.names.len()).filter(|&node| node != leader) {
        let campaign_us = history
            .clone()
            .find(|call| call.caller == follower && call.vote().is_some_and(|it| it.term > term))
            .map(|call| call.out.sent_us)
            .filter(|&us| us <= deposed_us);
        let end_us = campaign_us.unwrap_or(deposed_us);
        let mut add = |during: Range<u64>, has_timed_out| {
            let limit_us = if has_timed_out {
                TIMEOUT_US_MIN
            } else {
                OVERDUE_US
            };
            if during.start + limit_us <= during.end {
                gaps.push(Silence {
                    leader,
                    follower,
                    term,
                    elected_us: elected.at_us,
                    during,
                    has_timed_out,
                    open: None,
                });
            }
        };
        let mut last_us = elected.at_us;
        let mut has_heard = true;
        for call in history.clone().filter(|call| {
            (call.caller, call.receiver) == (leader, follower)
                && (elected.at_us..=end_us).contains(&call.out.sent_us)
        }) {
            add(last_us..call.out.sent_us, false);
            last_us = call.out.sent_us;
            has_heard = call.reply.is_some();
        }
        add(last_us..end_us, has_heard && campaign_us.is_some());
    }
    gaps
}

/// Returns the time from which a call shows that a peer knows of a term after `term`.
fn later_term_us(call: &Call, node: usize, term: i64) -> Option<u64> {
    let is_in_request = call.term() > Some(term);
    let is_in_reply = call.reply.as_ref().and_then(|reply| reply.term) > Some(term);
    if call.receiver == node && (is_in_request || is_in_reply) {
        call.out.arrived_us
    } else if call.caller == node && is_in_request {
        Some(call.out.sent_us)
    } else if call.caller == node && is_in_reply {
        call.returned_us()
    } else {
        None
    }
}
