//! Follows each request through the datagrams during a run. `unanswered` draws the conclusions.
//!
//! Replicas have their own message formats, so a datagram counts as carrying a request if its text contains the
//! request's `MID` or a put's value.

use std::collections::BTreeMap;

use raftarium_judge::failure::{Citation, Fate, NamedLeader};

use super::clients::{MID_BYTES, MID_PREFIX};
use super::datagram::Datagram;
use super::{Life, Simulator};

/// A replica that has had a request for this long is no longer just working on it.
pub(super) const HELD_US: u64 = 1_000_000;

/// The facts about one request. A message is an index into the run's messages, or `None` if it was not recorded.
#[derive(Default)]
pub(super) struct Journey {
    /// The latest attempt.
    pub(super) attempt: Attempt,
    /// The redirects and `fail` answers so far, by kind.
    pub(super) refusals: BTreeMap<Fate, Refusals>,
    /// An earlier attempt that waited for a long time at a replica that was cut off.
    pub(super) stranded: Option<Citation>,
    /// The message with the `ok`.
    pub(super) answer: Option<usize>,
}

/// One sending of a request, under one `MID`.
#[derive(Default)]
pub(super) struct Attempt {
    /// The replica that has to answer: the client's choice, or the replica to which that one passed the request.
    pub(super) holder: usize,
    /// True if the holder named itself as the leader when it got the request.
    pub(super) holder_led: bool,
    /// True if the holder was cut off from the majority when it got the request.
    pub(super) was_cut_off: bool,
    pub(super) reached: Reached,
    /// The message that shows `reached`.
    pub(super) message: Option<usize>,
}

/// The furthest point of an attempt. Each variant is further than those before it.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Reached {
    #[default]
    Delivered,
    Forwarded,
    Replicated,
    Misaddressed {
        to_itself: bool,
    },
    Refused,
}

/// A request's refusals of one kind.
pub(super) struct Refusals {
    pub(super) count: u32,
    pub(super) first: Option<Citation>,
}

impl Attempt {
    pub(super) fn citation(&self) -> Option<Citation> {
        Some(Citation {
            message: self.message?,
            node: self.holder,
        })
    }
}

impl Simulator {
    /// Returns an attempt that this message has just brought to a replica.
    pub(super) fn attempt_at(&self, holder: usize, message: Option<usize>) -> Attempt {
        Attempt {
            holder,
            holder_led: self.claims.leads_since_us(holder).is_some(),
            was_cut_off: !self.is_inside(Some(holder)),
            reached: Reached::Delivered,
            message,
        }
    }

    /// Returns the kind of an answer that makes its client try again.
    pub(super) fn refusal_of(&self, from: usize, answer: &Datagram) -> Fate {
        if answer.kind == "fail" {
            return Fate::Failed;
        }
        Fate::Redirected(match self.replica(&answer.leader) {
            None => NamedLeader::Unknown,
            Some(node) if node == from => NamedLeader::Sender,
            Some(node) if self.lives[node] == Life::Killed => {
                NamedLeader::Killed(answer.leader.clone())
            }
            Some(_) => NamedLeader::Running(answer.leader.clone()),
        })
    }

    /// Records the answer that has ended a request's attempt.
    pub(super) fn follow_answer(
        &mut self,
        place: usize,
        from: usize,
        answer: &Datagram,
        message: Option<usize>,
    ) {
        let refusal = self.refusal_of(from, answer);
        let request = &mut self.requests.all[place];
        let journey = &mut request.journey;
        if journey.attempt.was_cut_off && self.now_us - request.sent_us >= HELD_US {
            journey.stranded = journey.attempt.citation();
        }
        if answer.kind == "ok" {
            journey.answer = message;
            return;
        }
        journey.attempt.reached = Reached::Refused;
        let first = message.map(|message| Citation {
            message,
            node: from,
        });
        journey
            .refusals
            .entry(refusal)
            .or_insert(Refusals { count: 0, first })
            .count += 1;
    }

    /// Records a datagram between replicas, which contains the values of these puts.
    pub(super) fn follow_requests(
        &mut self,
        from: usize,
        datagram: &Datagram,
        text: &str,
        puts: &[usize],
        message: Option<usize>,
    ) {
        let open = &self.requests.open;
        let mids = text
            .match_indices(MID_PREFIX)
            .filter_map(|(at, _)| text.get(at..at + MID_BYTES));
        let carried: Vec<usize> = mids
            .filter_map(|mid| open.get(mid))
            .chain(puts)
            .copied()
            .collect();
        let own = datagram.mid.as_ref().and_then(|mid| open.get(mid)).copied();
        let to = self.replica(&datagram.dst);
        // A follower may pass a request on with the client's field `leader`, so the receiver's own claim counts too.
        let leads = |node| self.claims.leads_since_us(node).is_some();
        let goes_to_leader = to.is_some_and(|to| {
            to != from && (datagram.dst == datagram.leader || leads(to) && !leads(from))
        });
        for place in carried {
            let reached = if own == Some(place) && datagram.is_answer() {
                Reached::Misaddressed {
                    to_itself: to == Some(from),
                }
            } else if goes_to_leader {
                Reached::Forwarded
            } else {
                Reached::Replicated
            };
            let attempt = &mut self.requests.all[place].journey.attempt;
            // Only the holder moves a request on. A follower may confirm an entry with `ok` and its `MID`.
            if attempt.holder != from || reached <= attempt.reached {
                continue;
            }
            attempt.reached = reached;
            attempt.message = message;
            if let (Reached::Forwarded, Some(leader)) = (reached, to) {
                attempt.holder = leader;
            }
        }
    }
}
