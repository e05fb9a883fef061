//! Explains a run that misses a criterion of its file, and finds the serious problems of a run that passes.
//!
//! There are two sources of evidence. `inferred` reads the elections and the leader's traffic, and `unanswered`
//! follows the requests. Requests must wait while no replica leads, so the elections then come first.

use std::ops::Range;

use raftarium_judge::failure::{
    Cause, Citation, Clue, CourseClue, Criterion, Fate, Kind, Seconds, Symptom,
};
use raftarium_judge::inferred::{self, Diagnosis};
use raftarium_judge::run::{Failure, Run, Step};
use raftarium_judge::seconds;

use super::Simulator;
use super::unanswered::Group;
use super::verdict::line;
use crate::outcome::Fault;

/// A put that waits this long has waited for more than one slow election.
const OUTAGE_US_MIN: u64 = 4_000_000;
/// A pass gets a warning if this many requests, and this percentage of all, stay unanswered in the same way.
const UNANSWERED_MIN: usize = 10;
const UNANSWERED_PERCENT_MIN: usize = 10;

impl Simulator {
    /// Returns the failure for a count that falls short of the file's criteria.
    pub(super) fn shortfall(&self, run: &Run, fault: &Fault) -> Failure {
        let mut figures = match fault {
            Fault::NothingStored => "no put was acknowledged".to_owned(),
            _ => fault.to_string(),
        };
        let is_storm = self.file.is_storm(self.tally.total_msgs);
        if is_storm {
            let messages_max = self.file.max_packets;
            figures = format!("{figures}, after {}", Fault::PacketStorm { messages_max });
        }
        let mut failure = match fault {
            Fault::TooFewMessages { .. } => problem(
                Criterion::Messages,
                figures,
                run.end_us,
                Cause::TooFewMessages,
            ),
            Fault::GetsNotMade { .. } => self.late_first_puts(run, figures),
            _ => self.missing_answers(run, fault, figures),
        };
        failure.misses_deadline = !is_storm;
        if is_storm {
            failure
                .causes
                .retain(|&cause| cause != Cause::RequestsUnanswered);
            failure.causes.push(Cause::Flood);
        }
        failure
    }

    /// Returns the failure for a message to a replica that had not said `hello`.
    pub(super) fn early_message(&self, run: &Run, message: usize) -> Failure {
        let sent = &run.messages[message];
        let figures =
            "the course's simulator counts the receiver of such a message as dead".to_owned();
        let clue = CourseClue::BeforeHello {
            from: self.ids[sent.from].clone(),
            to: self.ids[sent.to].clone(),
            at: Seconds(sent.sent_us),
        };
        Failure {
            clues: vec![Clue::Course(
                clue,
                Some(Citation {
                    message,
                    node: sent.from,
                }),
            )],
            ..problem(
                Criterion::Hello,
                figures,
                sent.sent_us,
                Cause::SendsBeforeHello,
            )
        }
    }

    /// Returns the most serious problem of a run that meets the file's criteria.
    pub(super) fn warning(&self, run: &Run) -> Option<Failure> {
        self.long_outage(run)
            .or_else(|| self.needless_elections(run))
            .or_else(|| self.many_unanswered(run))
    }

    /// Returns a problem that may have led to a run's failure. For example, an outage can make a message too long, and
    /// each new leader is a chance for an old answer.
    pub(super) fn background(&self, run: &Run, fault: Option<&Fault>) -> Option<Failure> {
        // The failure for any other shortfall already describes its outage.
        if matches!(fault, None | Some(Fault::TooFewMessages { .. }))
            && let Some(outage) = self.long_outage(run)
        {
            return Some(outage);
        }
        let failure = run.failure.as_ref()?;
        let elections = self.needless_elections(run)?;
        let is_explained = elections.causes.iter().all(|&cause| failure.may_be(cause));
        (!is_explained).then_some(elections)
    }

    /// Describes the longest outage, if it is longer than a slow election.
    fn long_outage(&self, run: &Run) -> Option<Failure> {
        let Range { start, end } = longest_outage(run)?;
        // Leave out the leader that ended the outage, unless it led for much of that time.
        let mut elections_us = run.reigns().into_iter().map(|reign| reign.state.at_us);
        let until_us = match elections_us.rfind(|&us| us <= end) {
            Some(elected_us) if elected_us > start.midpoint(end) => elected_us - 1,
            _ => end,
        };
        let figures = format!(
            "No put was acknowledged from {} to {}",
            seconds(start),
            seconds(end)
        );
        let mut warning = problem(
            Criterion::Availability,
            figures,
            end,
            Cause::RequestsUnanswered,
        );
        let during: Vec<usize> = (0..run.operations.len())
            .filter(|&place| (start..end).contains(&run.operations[place].called_us))
            .collect();
        // A few lost requests do not explain why the others had to wait.
        let puts = during
            .iter()
            .filter(|&&place| !run.operations[place].is_read())
            .count();
        let group = self
            .largest_group(run, &during)
            .filter(|group| group.count * 4 >= puts);
        self.add_evidence(
            run,
            &mut warning,
            inferred::explain(run, start, until_us),
            group,
        );
        Some(warning)
    }

    fn needless_elections(&self, run: &Run) -> Option<Failure> {
        // Lost heartbeats are a good reason for an election.
        if self.file.drops.millionths > 0 {
            return None;
        }
        let until_us = run.faults.first().map_or(run.end_us, |fault| fault.from_us);
        let unrest = inferred::unrest(run, until_us)?;
        let figures = format!(
            "{} elections began in the first {}, where one would do",
            unrest.rounds,
            seconds(until_us)
        );
        let mut warning = problem(
            Criterion::StableLeader,
            figures,
            until_us,
            Cause::UnstableLeader,
        );
        self.add_evidence(run, &mut warning, Some(unrest.diagnosis), None);
        Some(warning)
    }

    fn many_unanswered(&self, run: &Run) -> Option<Failure> {
        let places = unanswered(run);
        let all = run.operations.len();
        let mut answerable = places.clone();
        answerable.retain(|&place| {
            let sent_us = self.requests.all[place].sent_us;
            inferred::with_majority_us(run, &(sent_us..run.end_us)) > 0
        });
        let group = self.largest_group(run, &answerable)?;
        if group.count < UNANSWERED_MIN || group.count * 100 < all * UNANSWERED_PERCENT_MIN {
            return None;
        }
        // A short outage is an ordinary election, unless it is short because a packet storm ended the run.
        let is_storm = self.file.is_storm(self.tally.total_msgs);
        let diagnosis = main_outage(run)
            .filter(|outage| is_storm && outage.end == run.end_us)
            .and_then(|outage| inferred::explain(run, outage.start, outage.end));
        let mut figures = format!("{} of {all} requests got no `ok`", places.len());
        if diagnosis.as_ref().is_some_and(Diagnosis::lacks_leader) {
            figures +=
                ". A packet storm ended the run, so a long election timeout may not have expired";
        }
        let mut warning = problem(
            Criterion::AllAnswers,
            figures,
            run.end_us,
            Cause::RequestsUnanswered,
        );
        self.add_evidence(run, &mut warning, diagnosis, Some(group));
        Some(warning)
    }

    fn missing_answers(&self, run: &Run, fault: &Fault, figures: String) -> Failure {
        let diagnosis =
            main_outage(run).and_then(|outage| inferred::explain(run, outage.start, outage.end));
        let never_led =
            diagnosis.as_ref().is_some_and(Diagnosis::lacks_leader) && run.reigns().is_empty();
        let may_have_won = diagnosis
            .as_ref()
            .is_some_and(|diagnosis| diagnosis.causes.contains(&Cause::WinnerSilent));
        let criterion = match fault {
            Fault::NothingStored if never_led && may_have_won => Criterion::Announcement,
            Fault::NothingStored if never_led => Criterion::Leader,
            Fault::NothingStored => Criterion::Stored,
            _ => Criterion::Answers,
        };
        let mut failure = problem(criterion, figures, run.end_us, Cause::RequestsUnanswered);
        self.add_evidence(
            run,
            &mut failure,
            diagnosis,
            self.largest_group(run, &unanswered(run)),
        );
        failure
    }

    /// Explains gets that had no key to read. Only the puts before each client's first `ok` matter for that.
    fn late_first_puts(&self, run: &Run, figures: String) -> Failure {
        let mut failure = problem(
            Criterion::FirstPuts,
            figures,
            run.end_us,
            Cause::FirstPutsLate,
        );
        let mut places = unanswered(run);
        places.retain(|&place| {
            let client = run.operations[place].client;
            !run.operations[..place]
                .iter()
                .any(|earlier| earlier.client == client && earlier.ended_us.is_some())
        });
        let answered =
            run.operations
                .iter()
                .zip(&self.requests.all)
                .filter_map(|(operation, request)| {
                    Some(Citation {
                        message: request.journey.answer?,
                        node: operation.answered_by?,
                    })
                });
        let Some(first) = answered.min_by_key(|answer| answer.message) else {
            return failure;
        };
        let first_us = run.messages[first.message].sent_us;
        let diagnosis = match run.reigns().first() {
            Some(reign) if reign.state.at_us > run.operations[0].called_us => {
                inferred::explain(run, 0, reign.state.at_us - 1)
            }
            _ => inferred::explain(run, run.operations[0].called_us, first_us),
        };
        self.add_evidence(
            run,
            &mut failure,
            diagnosis,
            self.largest_group(run, &places),
        );
        let clue = CourseClue::FirstAcknowledged {
            at: Seconds(first_us),
        };
        failure.clues.push(Clue::Course(clue, Some(first)));
        if !failure.may_be(Cause::FirstPutsLate) {
            failure.causes.truncate(1);
            failure.causes.push(Cause::FirstPutsLate);
        }
        failure
    }

    /// Adds the clues and steps of both sources, and takes the causes from the more telling one.
    fn add_evidence(
        &self,
        run: &Run,
        failure: &mut Failure,
        diagnosis: Option<Diagnosis>,
        group: Option<Group>,
    ) {
        let mut diagnosis = diagnosis.unwrap_or_default();
        if let Some(group) = group {
            if outweighs(&group, &diagnosis) {
                diagnosis = Diagnosis::default();
            }
            if diagnosis.causes.is_empty() {
                diagnosis.causes = group.causes();
            }
            let example = self.step_of(run, group.example);
            failure.operations.push(line(&example));
            diagnosis.steps.push(example);
            // It is correct to keep a request while there is no leader.
            let is_kept = matches!(group.fate, Fate::TypeIgnored { .. } | Fate::IgnoredByOther);
            if !(is_kept && diagnosis.lacks_leader()) {
                diagnosis.hints.extend(group.clues);
            }
        }
        if !diagnosis.causes.is_empty() {
            failure.causes = diagnosis.causes;
        }
        failure.clues = diagnosis.hints;
        diagnosis.steps.sort_by_key(|step| step.at_us);
        failure.steps.splice(..0, diagnosis.steps);
    }
}

/// True if the requests show that the diagnosis of the outage looks in the wrong place.
fn outweighs(group: &Group, diagnosis: &Diagnosis) -> bool {
    // A leader can't commit requests that it never got, or never sent on.
    let blames_commits = matches!(
        diagnosis.causes[..],
        [Cause::NotCommitted | Cause::AppendUnanswered]
    );
    match group.fate {
        Fate::Misaddressed { .. } => !diagnosis.ignores_majority(),
        Fate::Replicated | Fate::Untraceable | Fate::LeaderDeposed => false,
        Fate::IgnoredByLeader => blames_commits && !group.follows_stuck_put,
        _ => blames_commits,
    }
}

/// Returns a failure or a warning with its usual cause, and without evidence.
pub(super) fn problem(criterion: Criterion, figures: String, at_us: u64, cause: Cause) -> Failure {
    Failure {
        at_us,
        steps: vec![Step::new(at_us, None, figures.clone())],
        causes: vec![cause],
        ..Failure::of(Kind::Test, Symptom::MissedCriterion { criterion, figures })
    }
}

/// Returns the indexes of the requests that never got an `ok`.
fn unanswered(run: &Run) -> Vec<usize> {
    (0..run.operations.len())
        .filter(|&place| run.operations[place].ended_us.is_none())
        .collect()
}

/// Looks for an outage: an interval without any acknowledged put, in which more than half of all unanswered
/// requests were made. Returns it in microseconds, or `None` if the unanswered requests are spread over the
/// run.
fn main_outage(run: &Run) -> Option<Range<u64>> {
    let puts = run
        .operations
        .iter()
        .filter(|operation| !operation.is_read());
    let acknowledged = puts.filter_map(|operation| operation.ended_us);
    let mut times: Vec<u64> = acknowledged.chain([0, run.end_us + 1]).collect();
    times.sort_unstable();
    let mut unanswered = vec![0; times.len()];
    for operation in run
        .operations
        .iter()
        .filter(|operation| operation.ended_us.is_none())
    {
        unanswered[times.partition_point(|&us| us <= operation.called_us)] += 1;
    }
    let (place, most) = unanswered
        .iter()
        .enumerate()
        .max_by_key(|&(_, count)| count)?;
    (most * 2 > unanswered.iter().sum()).then(|| times[place - 1]..times[place].min(run.end_us))
}

/// Returns the longest time from a put to the next acknowledgement of any put, if clients kept sending puts.
/// The time without a connected majority does not count, because no correct cluster could have served then.
pub(super) fn longest_outage(run: &Run) -> Option<Range<u64>> {
    let puts = run
        .operations
        .iter()
        .filter(|operation| !operation.is_read());
    let mut acknowledged_us: Vec<u64> = puts.clone().filter_map(|put| put.ended_us).collect();
    acknowledged_us.sort_unstable();
    let end_of = |called_us: u64| {
        let next = acknowledged_us.partition_point(|&us| us < called_us);
        acknowledged_us.get(next).copied().unwrap_or(run.end_us)
    };
    let waits: Vec<Range<u64>> = puts
        .map(|put| put.called_us..end_of(put.called_us))
        .collect();
    let outages = waits
        .chunk_by(|one, other| one.end == other.end)
        .filter(|waits| waits.len() > 1);
    let longest = outages
        .map(|waits| waits[0].clone())
        .max_by_key(|wait| inferred::with_majority_us(run, wait));
    longest.filter(|wait| inferred::with_majority_us(run, wait) >= OUTAGE_US_MIN)
}
