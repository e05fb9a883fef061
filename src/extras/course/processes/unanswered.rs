//! Groups the unanswered requests by how far they got, and describes the largest group with an example from it.

use std::collections::BTreeMap;
use std::ops::Range;

use raftarium_judge::failure::{Cause, Citation, Clue, CourseClue, Fate, Seconds};
use raftarium_judge::run::{FaultKind, Run};

use super::Simulator;
use super::clients::Request;
use super::journeys::{HELD_US, Reached};
use super::retries::LOOP_SENDINGS;

/// The requests that share the commonest fate.
pub(super) struct Group {
    pub(super) fate: Fate,
    pub(super) count: usize,
    /// The index of the request that the clues quote.
    pub(super) example: usize,
    pub(super) clues: Vec<Clue>,
    /// True if the example's replica had replicated an earlier put in vain. The group may only be queued after it.
    pub(super) follows_stuck_put: bool,
}

/// A request that got no answer in time.
struct Waiting {
    place: usize,
    fate: Fate,
    citation: Option<Citation>,
}

impl Group {
    /// Returns the mistakes that the fate points to, most likely first.
    pub(super) fn causes(&self) -> Vec<Cause> {
        match self.fate {
            Fate::TypeIgnored { .. } => vec![Cause::RequestTypeIgnored],
            Fate::IgnoredByLeader if !self.follows_stuck_put => vec![Cause::LeaderDropsRequests],
            Fate::IgnoredByLeader | Fate::Untraceable => {
                vec![Cause::NotCommitted, Cause::LeaderDropsRequests]
            }
            Fate::IgnoredByOther => vec![Cause::RequestsNotRedirected],
            Fate::CutOff | Fate::LeaderDeposed => vec![Cause::RequestsKeptByOldLeader],
            Fate::Failed => vec![Cause::RequestsFailed],
            Fate::Redirected(_) => vec![Cause::LeaderMisnamed],
            Fate::Forwarded => vec![Cause::ForwardedRequestLost],
            Fate::Replicated => vec![Cause::NotCommitted],
            Fate::Skipped => vec![Cause::PutSkipped],
            Fate::Misaddressed { .. } => vec![Cause::AnswerMisaddressed],
        }
    }
}

impl Simulator {
    /// Returns the largest group among these requests, if any of them was kept waiting.
    pub(super) fn largest_group(&self, run: &Run, places: &[usize]) -> Option<Group> {
        let ignored_kind = ["put", "get"]
            .into_iter()
            .find(|kind| self.ignores_every(run, kind));
        let mut groups = BTreeMap::<Fate, Vec<Waiting>>::new();
        for &place in places {
            if let Some(waiting) = self.waiting(run, place, ignored_kind) {
                groups
                    .entry(waiting.fate.clone())
                    .or_default()
                    .push(waiting);
            }
        }
        let all = groups.values().map(Vec::len).sum();
        let (fate, members) = groups
            .into_iter()
            .max_by_key(|(_, members)| members.len())?;
        let example = self.example_of(&members);
        let request = &self.requests.all[example.place];
        let (node, at_us) = match example.citation {
            Some(cited) => (cited.node, run.messages[cited.message].sent_us),
            None => (request.journey.attempt.holder, request.sent_us),
        };
        let description = CourseClue::Unanswered {
            count: members.len(),
            all,
            fate: fate.clone(),
            node: self.ids[node].clone(),
            at: Seconds(at_us),
        };
        let mut clues = vec![Clue::Course(description, example.citation)];
        if fate == Fate::IgnoredByLeader {
            clues.extend(self.busy_leader(run, &members));
        }
        Some(Group {
            fate,
            count: members.len(),
            example: example.place,
            clues,
            follows_stuck_put: self.follows_stuck_put(run, members[members.len() / 2].place),
        })
    }

    /// Returns the first member of the longest series without a pause, since an early straggler may have another cause.
    fn example_of<'a>(&self, members: &'a [Waiting]) -> &'a Waiting {
        let due_us = |member: &Waiting| {
            self.file
                .request_us(u32::try_from(member.place).unwrap_or(u32::MAX))
        };
        let series = members.chunk_by(|one, next| due_us(next) - due_us(one) <= HELD_US);
        let longest = series
            .rev()
            .max_by_key(|series| series.len())
            .unwrap_or(members);
        longest
            .iter()
            .find(|member| member.citation.is_some())
            .unwrap_or(&longest[0])
    }

    /// Returns the fate of a request, unless it was answered in time, or its replica had no time to answer.
    fn waiting(
        &self,
        run: &Run,
        place: usize,
        ignored_kind: Option<&'static str>,
    ) -> Option<Waiting> {
        let request = &self.requests.all[place];
        let journey = &request.journey;
        let attempt = &journey.attempt;
        let waiting = |fate, citation| {
            Some(Waiting {
                place,
                fate,
                citation,
            })
        };
        if run.operations[place].ended_us.is_some() {
            return waiting(Fate::CutOff, Some(journey.stranded?));
        }
        let soon_us = request.sent_us..request.sent_us + HELD_US;
        // The end of the run may catch a request in a loop between two refusals.
        let is_cut_short = soon_us.contains(&run.end_us);
        if attempt.reached == Reached::Refused || is_cut_short && request.sendings >= LOOP_SENDINGS
        {
            let (fate, refusals) = journey
                .refusals
                .iter()
                .max_by_key(|(_, refusals)| refusals.count)?;
            return waiting(fate.clone(), refusals.first);
        }
        let fate = match attempt.reached {
            Reached::Misaddressed { to_itself } => Fate::Misaddressed { to_itself },
            _ if is_cut_short || was_killed(run, attempt.holder, &soon_us) => return None,
            _ if ignored_kind == Some(request.kind()) => Fate::TypeIgnored {
                kind: request.kind(),
            },
            Reached::Forwarded => Fate::Forwarded,
            Reached::Delivered if !attempt.holder_led => Fate::IgnoredByOther,
            _ if attempt.was_cut_off => Fate::CutOff,
            _ if self.claims.stepped_down(attempt.holder, &soon_us) => Fate::LeaderDeposed,
            Reached::Replicated if self.was_overtaken(run, place) => Fate::Skipped,
            Reached::Replicated => Fate::Replicated,
            _ if self.may_be_encoded(request) => Fate::Untraceable,
            _ => Fate::IgnoredByLeader,
        };
        waiting(fate, attempt.citation())
    }

    /// True if requests of this type were sent, and no datagram shows a reaction to any of them.
    fn ignores_every(&self, run: &Run, kind: &str) -> bool {
        let all = self.requests.all.iter().zip(&run.operations);
        let mut alike = all.filter(|(request, _)| request.kind() == kind).peekable();
        alike.peek().is_some()
            && alike.all(|(request, operation)| {
                operation.ended_us.is_none()
                    && request.journey.refusals.is_empty()
                    && request.journey.attempt.reached == Reached::Delivered
                    && !self.may_be_encoded(request)
            })
    }

    fn may_be_encoded(&self, request: &Request) -> bool {
        request
            .value
            .as_ref()
            .is_some_and(|value| self.values.may_hide(value))
    }

    /// True if the request's replica acknowledged a put that came shortly after the request.
    fn was_overtaken(&self, run: &Run, place: usize) -> bool {
        let request = &self.requests.all[place];
        let later = run.operations[place + 1..].iter();
        later
            .take_while(|other| other.called_us < request.sent_us + HELD_US)
            .any(|other| {
                !other.is_read()
                    && other.called_us >= request.sent_us
                    && other.answered_by == Some(request.journey.attempt.holder)
            })
    }

    /// True if the latest earlier put that the request's replica replicated has no answer either.
    fn follows_stuck_put(&self, run: &Run, place: usize) -> bool {
        let holder = self.requests.all[place].journey.attempt.holder;
        let latest = self.requests.all[..place].iter().rposition(|other| {
            let attempt = &other.journey.attempt;
            other.value.is_some()
                && attempt.holder == holder
                && attempt.reached == Reached::Replicated
        });
        latest.is_some_and(|put| run.operations[put].ended_us.is_none())
    }

    /// Returns a clue if nearly all members came while their replica had another request that it later answered.
    fn busy_leader(&self, run: &Run, members: &[Waiting]) -> Option<Clue> {
        let came_while_busy = |member: &&Waiting| {
            let request = &self.requests.all[member.place];
            self.requests
                .all
                .iter()
                .zip(&run.operations)
                .any(|(other, operation)| {
                    operation.answered_by == Some(request.journey.attempt.holder)
                        && other.sent_us <= request.sent_us
                        && Some(request.sent_us) <= operation.ended_us
                })
        };
        let count = members.iter().filter(came_while_busy).count();
        (count * 10 >= members.len() * 9)
            .then_some(Clue::Course(CourseClue::CameWhileBusy { count }, None))
    }
}

fn was_killed(run: &Run, node: usize, span_us: &Range<u64>) -> bool {
    run.faults.iter().any(|fault| {
        fault.kind == FaultKind::Kill
            && fault.nodes.contains(&node)
            && span_us.contains(&fault.from_us)
    })
}
