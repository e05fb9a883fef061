//! Explains why a cluster acknowledged no write for a while. The explanation is advice, and never changes a verdict.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use raftarium_sentence::{Text, sentence};

use super::elections::{Elections, TOGETHER_US};
use super::rpc::{Body, Rpc, RpcKind, classify};
use super::{is_client_request, leaders};
use crate::checks::recorder::MESSAGES_MAX;
use crate::data::failure::{Cause, Citation, Clue, Failure, Kind, Length};
use crate::data::run::{Fault, FaultKind, Message, Role, Run, State, Step};

/// The shortest outage that is diagnosed. A shorter one may be one ordinary election.
const OUTAGE_US_MIN: u64 = 500_000;
/// A replica that remains the leader for this long has time to commit.
const STEADY_US: u64 = 1_500_000;
/// The minimum number of short reigns that show a problem. Fewer may occur by chance.
const REIGNS_MIN: usize = 3;
/// Correct replicas need fewer rounds of elections than this to find their first leader.
const NEEDLESS_ROUNDS_MIN: usize = 10;
/// Random timeouts do not expire together in this many terms in a row.
const TIES_MIN: usize = 3;

/// The likely cause of an outage.
#[derive(Debug, Default)]
pub struct Diagnosis {
    /// The evidence, most telling first.
    pub hints: Vec<Clue>,
    /// The events of an example.
    pub steps: Vec<Step>,
    /// The mistakes that fit the evidence, most likely first.
    pub causes: Vec<Cause>,
}

/// Many elections, although there was no fault.
#[derive(Debug)]
pub struct Unrest {
    /// The number of elections. Those of the same term count once.
    pub rounds: usize,
    /// The likely cause.
    pub diagnosis: Diagnosis,
}

/// A period in which no write was acknowledged, although a majority of the replicas was unaffected by faults.
/// No fault begins or ends within the period. Random message loss does not count as a fault here.
pub(super) struct Outage<'a> {
    pub(super) run: &'a Run,
    pub(super) from_us: u64,
    pub(super) until_us: u64,
    /// The messages between unharmed replicas during this time, without clients' requests.
    pub(super) messages: Vec<Classified<'a>>,
    /// The replicas that a fault other than random message loss affects during the outage.
    harmed: BTreeSet<usize>,
    /// True if the replicas report their roles, which shows when any of them reports a role other than
    /// follower.
    pub(super) is_reported: bool,
}

/// A message, with the RPC that it seems to be.
pub(super) struct Classified<'a> {
    pub(super) message: &'a Message,
    /// The index of the message in the run.
    pub(super) index: usize,
    pub(super) rpc: Rpc,
}

impl Classified<'_> {
    /// Returns a clue about this message, for which the prints of `node` matter.
    pub(super) fn clue(&self, text: Text, node: usize) -> Clue {
        let message = self.index;
        Clue::OfMessage(text, Citation { message, node })
    }
}

/// The time in which a replica led, up to the end of the outage.
pub(super) struct Reign {
    pub(super) node: usize,
    pub(super) term: u64,
    pub(super) from_us: u64,
    pub(super) until_us: u64,
}

/// Explains why no write was acknowledged between `from_us` and `until_us`, by adding hints, timeline steps
/// and advice to the run's failure. Leaves the failure unchanged if the evidence is unclear.
pub fn diagnose(run: &mut Run, from_us: u64, until_us: u64) {
    if let Some(diagnosis) = explain(run, from_us, until_us)
        && let Some(failure) = &mut run.failure
    {
        diagnosis.add_to(failure);
    }
}

/// Returns the reason why no write was acknowledged between `from_us` and `until_us`, unless the evidence is unclear.
pub fn explain(run: &Run, from_us: u64, until_us: u64) -> Option<Diagnosis> {
    let recorded_us = run.messages.get(MESSAGES_MAX - 1).map(|last| last.sent_us);
    let until_us = until_us.min(recorded_us.unwrap_or(u64::MAX));
    let parts = between_faults(run, from_us, until_us);
    let length_us = |part: &Range<u64>| part.end - part.start;
    let longest_us = parts.iter().map(length_us).max()?;
    // An early part is nearer to the cause, so it is preferred to a slightly longer one.
    let chosen = parts
        .iter()
        .find(|part| length_us(part) * 4 >= longest_us * 3)?;
    let diagnose = |part: &Range<u64>| Outage::during(run, part.start, part.end)?.diagnose();
    let diagnosis = diagnose(chosen)?;
    if !diagnosis.lacks_leader() || diagnosis.ignores_majority() {
        return Some(diagnosis);
    }
    // An ignored majority in any part explains a missing leader best.
    let others = parts.iter().filter(|&part| part != chosen);
    let decisive = others
        .filter_map(diagnose)
        .find(Diagnosis::ignores_majority);
    decisive.or(Some(diagnosis))
}

/// Explains the elections before `until_us`, if there were many. The run must have had no fault until then.
pub fn unrest(run: &Run, until_us: u64) -> Option<Unrest> {
    let period = Outage::during(run, 0, until_us)?;
    let elections = Elections::of(&period, 0);
    let mut reigns = period.reigns();
    reigns.retain(|reign| reign.from_us < until_us);
    let rounds = elections.rounds().max(reigns.len());
    if rounds < NEEDLESS_ROUNDS_MIN {
        return None;
    }
    let diagnosis = if reigns.len() >= REIGNS_MIN {
        leaders::deposed(&period, &reigns)
    } else {
        // The election of a replica that then led must not count as an ignored majority.
        let first_led_us = reigns.first().map_or(until_us, |reign| reign.from_us);
        explain(run, 0, first_led_us.saturating_sub(1)).unwrap_or_default()
    };
    Some(Unrest { rounds, diagnosis })
}

/// Returns the time within an interval for which faults spared a majority of the replicas.
pub fn with_majority_us(run: &Run, span_us: &Range<u64>) -> u64 {
    between_faults(run, span_us.start, span_us.end)
        .into_iter()
        .filter(|part| harmed_replicas(run, part.start, part.end).len() * 2 < run.nodes.len())
        .map(|part| part.end - part.start)
        .sum()
}

/// Returns the replicas that a fault other than random message loss affects during an interval.
fn harmed_replicas(run: &Run, from_us: u64, until_us: u64) -> BTreeSet<usize> {
    let active = active_faults(run, from_us, until_us);
    active.flat_map(|fault| fault.nodes.clone()).collect()
}

/// Returns the faults during an interval, without random message loss.
fn active_faults(run: &Run, from_us: u64, until_us: u64) -> impl Iterator<Item = &Fault> {
    run.faults.iter().filter(move |fault| {
        fault.kind != FaultKind::Loss && fault.from_us < until_us && from_us < fault.until_us
    })
}

/// Splits an interval wherever a fault other than random message loss begins or ends.
fn between_faults(run: &Run, from_us: u64, until_us: u64) -> Vec<Range<u64>> {
    let faults = run
        .faults
        .iter()
        .filter(|fault| fault.kind != FaultKind::Loss);
    let changes = faults.flat_map(|fault| [fault.from_us, fault.until_us]);
    let mut times: Vec<u64> = changes.chain([from_us, until_us]).collect();
    times.retain(|us| (from_us..=until_us).contains(us));
    times.sort_unstable();
    times.windows(2).map(|pair| pair[0]..pair[1]).collect()
}

impl Diagnosis {
    /// True if no replica led during the outage.
    pub fn lacks_leader(&self) -> bool {
        matches!(self.hints[..], [Clue::NoLeader(_), ..])
    }

    /// True if a majority answered a candidate that was then not seen to lead.
    pub fn ignores_majority(&self) -> bool {
        self.causes.contains(&Cause::VotesNotCounted)
    }

    fn add_to(mut self, failure: &mut Failure) {
        // Drop the failure's steps that precede the first step of the diagnosis, except for a failed failover,
        // whose report must begin with its fault.
        if failure.kind != Kind::Failover {
            let first_us = self.steps.first().map_or(0, |step| step.at_us);
            failure.steps.retain(|step| step.at_us >= first_us);
        }
        failure.causes = self.causes;
        let last = failure.steps.pop();
        failure.steps.append(&mut self.steps);
        failure.steps.sort_by_key(|step| step.at_us);
        failure.steps.extend(last);
        failure.clues.extend(self.hints);
    }
}

impl<'a> Outage<'a> {
    /// Returns `None` if the interval is too short, or if faults affect half of the replicas or more during it.
    fn during(run: &'a Run, from_us: u64, until_us: u64) -> Option<Self> {
        let harmed = harmed_replicas(run, from_us, until_us);
        let replicas = run.nodes.len();
        if replicas < 2 || harmed.len() * 2 >= replicas || until_us - from_us < OUTAGE_US_MIN {
            return None;
        }
        let is_unharmed = |lane| lane < replicas && !harmed.contains(&lane);
        let messages = run.messages.iter().enumerate().filter(|(_, message)| {
            (from_us..until_us).contains(&message.sent_us)
                && is_unharmed(message.from)
                && is_unharmed(message.to)
                && !is_client_request(message)
        });
        let classified = messages.map(|(index, message)| Classified {
            message,
            index,
            rpc: classify(&message.kind, &message.text),
        });
        Some(Self {
            run,
            from_us,
            until_us,
            messages: classified.collect(),
            harmed,
            is_reported: run
                .states
                .iter()
                .any(|state| !state.guessed && state.role != Role::Follower),
        })
    }

    fn diagnose(&self) -> Option<Diagnosis> {
        let all = self.reigns();
        let has_ever_led = !all.is_empty();
        let is_during = |reign: &Reign| {
            reign.from_us < self.until_us
                && self.from_us < reign.until_us
                && !self.harmed.contains(&reign.node)
        };
        let reigns: Vec<Reign> = all.into_iter().filter(is_during).collect();
        let length_us = |reign: &Reign| reign.until_us - reign.from_us.max(self.from_us);
        let half_us = (self.until_us - self.from_us) / 2;
        let steady = reigns
            .iter()
            .filter(|reign| length_us(reign) > half_us.min(STEADY_US) && self.was_asked(reign));
        if let Some(reign) = steady.max_by_key(|reign| length_us(reign)) {
            // A guessed reign lasts until the next election, even if the leader stepped down silently long before.
            let was_replaced = reigns.len() > 1 && self.fell_silent(reign).is_some();
            return Some(if was_replaced {
                leaders::deposed(self, &reigns)
            } else {
                leaders::stalled(self, reign)
            });
        }
        if reigns.len() >= REIGNS_MIN {
            return Some(leaders::deposed(self, &reigns));
        }
        // Examine only the time after the last reign ended. Give no diagnosis if that time is less than half
        // of the outage, or if a replica leads at the end, because it may have been elected just before.
        let earlier = reigns.iter().filter(|reign| reign.until_us < self.until_us);
        let from_us = earlier
            .map(|reign| reign.until_us)
            .max()
            .unwrap_or(self.from_us);
        if self.until_us - from_us < half_us
            || reigns.iter().any(|reign| reign.until_us == self.until_us)
        {
            return None;
        }
        self.leaderless(from_us, has_ever_led)
    }

    /// Explains why no replica led from this time on.
    fn leaderless(&self, from_us: u64, has_ever_led: bool) -> Option<Diagnosis> {
        let (run, elections) = (self.run, Elections::of(self, from_us));
        // Decide whether the messages are understood well enough to say that no replica led. One unrecognised
        // greeting per pair of replicas is harmless, but more may come from a leader. Votes without any vote
        // request show that the requests were not recognised.
        let has_votes = self
            .messages
            .iter()
            .any(|it| it.rpc.kind == RpcKind::VoteReply);
        let is_readable = (elections.unexplained <= run.nodes.len().pow(2)
            || self.follows_lost_leader())
            && (elections.len() > 0 || !has_votes);
        let never_named = self.never_named_a_leader();
        if !is_readable && !self.is_reported {
            if !never_named {
                return None;
            }
            let decisive = elections.diagnose().filter(Diagnosis::ignores_majority);
            let mut diagnosis = decisive.unwrap_or_else(|| Diagnosis {
                causes: vec![Cause::VotesNotRequested],
                ..Diagnosis::default()
            });
            diagnosis
                .hints
                .insert(0, Clue::NoLeader(sentence!(no_leader_named)));
            return Some(diagnosis);
        }
        let (from, until, caveat) = (run.at(from_us), run.at(self.until_us), self.caveat());
        let mut diagnosis = if elections.len() > 0 {
            elections.diagnose()?
        } else if !is_readable && let Some(tied) = self.tied(from_us) {
            tied
        } else {
            self.without_requests(from_us, is_readable)
        };
        let may_have_led = diagnosis.causes.contains(&Cause::WinnerSilent);
        let mut headline = if may_have_led && has_ever_led {
            sentence!(no_heartbeats, from, until)
        } else if may_have_led {
            sentence!(never_heartbeats)
        } else if !has_ever_led {
            sentence!(never_led, caveat)
        } else if self.harmed.is_empty() {
            sentence!(leaderless, from, until, caveat)
        } else {
            sentence!(majority_leaderless, from, until, caveat)
        };
        if never_named {
            headline = headline.then(sentence!(no_leader_named));
        }
        diagnosis.hints.insert(0, Clue::NoLeader(headline));
        Some(diagnosis)
    }

    /// Explains an outage in which no request for a vote was seen.
    fn without_requests(&self, from_us: u64, is_readable: bool) -> Diagnosis {
        let run = self.run;
        let candidate = run.states.iter().find(|state| {
            matches!(state.role, Role::Candidate | Role::PreCandidate)
                && (from_us..self.until_us).contains(&state.at_us)
                && !self.harmed.contains(&state.node)
        });
        let Some(state) = candidate.filter(|_| self.is_reported) else {
            let length = Length(self.until_us - from_us);
            return Diagnosis {
                hints: vec![Clue::Fact(sentence!(no_election, length))],
                steps: vec![Step::of(
                    from_us,
                    None,
                    &sentence!(no_election_step, length),
                )],
                causes: vec![Cause::NoElection],
            };
        };
        let (node, term) = (run.name(state.node), state.term);
        let event = sentence!(became_candidate, node, term);
        Diagnosis {
            hints: vec![Clue::Fact(if is_readable {
                sentence!(candidate_sent_nothing, node, term)
            } else {
                sentence!(candidate_did_not_win, node, term)
            })],
            steps: vec![Step::of(state.at_us, Some(state.node), &event)],
            causes: vec![Cause::VotesNotRequested],
        }
    }

    /// Explains an outage in which all unharmed replicas keep timing out together. The reported states show this even
    /// if the messages are not understood.
    fn tied(&self, from_us: u64) -> Option<Diagnosis> {
        let run = self.run;
        let candidates = run.states.iter().filter(|state| {
            state.role == Role::Candidate
                && (from_us..self.until_us).contains(&state.at_us)
                && !self.harmed.contains(&state.node)
        });
        let mut by_term = BTreeMap::<u64, Vec<&State>>::new();
        for state in candidates {
            by_term.entry(state.term).or_default().push(state);
        }
        let unharmed = run.nodes.len() - self.harmed.len();
        let is_tied = |states: &[&State]| {
            let early = states
                .iter()
                .take_while(|state| state.at_us < states[0].at_us + TOGETHER_US);
            early.map(|state| state.node).collect::<BTreeSet<_>>().len() == unharmed
        };
        let ties: Vec<_> = by_term.values().filter(|states| is_tied(states)).collect();
        // The outage may include only a part of its first and its last term.
        if ties.len() < TIES_MIN || ties.len() + 2 < by_term.len() {
            return None;
        }
        let first = ties[0][0];
        let request = sentence!(
            became_candidate,
            node = run.name(first.node),
            term = first.term
        );
        Some(Diagnosis {
            steps: vec![Step::of(first.at_us, Some(first.node), &request)],
            hints: vec![Clue::Fact(sentence!(
                election_split,
                request,
                count = unharmed - 1
            ))],
            causes: vec![Cause::TimeoutRange],
        })
    }

    /// Returns the words that mark a statement about roles as a guess, unless the replicas report their roles.
    pub(super) fn caveat(&self) -> Text {
        if self.is_reported {
            Text::default()
        } else {
            sentence!(caveat)
        }
    }

    /// Returns all reigns of the run, each ending no later than the outage.
    pub(super) fn reigns(&self) -> Vec<Reign> {
        // Some programs report their logs but not their roles.
        let guessed = (!self.is_reported).then(|| Run {
            states: super::states(self.run),
            ..Run::default()
        });
        let reigns = guessed.as_ref().unwrap_or(self.run).reigns();
        let reigns = reigns.into_iter().map(|reign| Reign {
            node: reign.state.node,
            term: reign.state.term,
            from_us: reign.state.at_us,
            until_us: reign.until_us.unwrap_or(u64::MAX).min(self.until_us),
        });
        reigns.collect()
    }

    /// Returns the time of a leader's last message to its followers, if that was in the first quarter of the
    /// part of its reign that lies in the outage. If the leader sent nothing in that part, returns the part's
    /// beginning.
    pub(super) fn fell_silent(&self, reign: &Reign) -> Option<u64> {
        let from_us = reign.from_us.max(self.from_us);
        let last = self
            .messages
            .iter()
            .rfind(|Classified { message, rpc, .. }| {
                message.from == reign.node
                    && (from_us..reign.until_us).contains(&message.sent_us)
                    && rpc.kind != RpcKind::VoteReply
            });
        let last_us = last.map_or(from_us, |it| it.message.sent_us);
        ((last_us - from_us) * 4 < reign.until_us - from_us).then_some(last_us)
    }

    /// True if a client sent a write to any replica during both the reign and the outage, early enough for
    /// the leader to have committed it.
    fn was_asked(&self, reign: &Reign) -> bool {
        self.run.messages.iter().any(|message| {
            matches!(&*message.kind, "write" | "cas" | "put")
                && message.sent_us >= reign.from_us.max(self.from_us)
                && message.sent_us + OUTAGE_US_MIN <= reign.until_us
        })
    }

    /// True if the replicas go on as the followers of a harmed leader: each message names it as `leader`, and has a type
    /// and a term that followers used before the fault. Such messages show no successor, however many they are.
    fn follows_lost_leader(&self) -> bool {
        let run = self.run;
        let habit = |message: &'a Message| {
            let body = Body::of(&message.text);
            (
                &message.kind,
                body.leader(),
                body.classify(&message.kind).term,
            )
        };
        let habits: BTreeSet<_> = self.messages.iter().map(|it| habit(it.message)).collect();
        habits.into_iter().all(|present @ (kind, leader, _)| {
            let mut faults = active_faults(run, self.from_us, self.until_us);
            let is_leader = |&node: &usize| leader == Some(run.name(node));
            let Some(fault) = faults.find(|fault| fault.nodes.iter().any(is_leader)) else {
                return false;
            };
            run.messages.iter().any(|earlier| {
                earlier.sent_us < fault.from_us
                    && earlier.kind == *kind
                    && !is_leader(&earlier.from)
                    && habit(earlier) == present
            })
        })
    }

    /// True if the replicas speak the networks course's protocol, and none of their messages names a leader.
    fn never_named_a_leader(&self) -> bool {
        let run = self.run;
        let sent = run.messages.iter();
        let sent =
            sent.filter(|message| message.from < run.nodes.len() && !is_client_request(message));
        let mut leaders = sent
            .map(|message| Body::of(&message.text).leader())
            .peekable();
        leaders.peek().is_some() && leaders.all(|leader| leader == Some("FFFF"))
    }
}
