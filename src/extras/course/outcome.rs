//! The outcome of a run: its figures, whether it was correct, and how it is graded.

use std::fmt;

use raftarium_input::plain::counted;
use raftarium_runs::test_file::{Decimal, TestFile};
use raftarium_sim::violation::Violation;
use serde::Serialize;

/// The outcome of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Outcome {
    /// The seed of the run.
    pub seed: u64,
    /// The reasons why the run failed. Empty if it passed.
    pub faults: Vec<Fault>,
    /// The number of gets that had no key to read only because they were drawn too early. It is set only if
    /// more gets lacked a key than the file allows. The replicas are not to blame, but the course's simulator
    /// fails such a run.
    pub unlucky: Option<u32>,
    /// The grades for messages, failures, duplicates and median latency.
    pub grades: Vec<Grade>,
    /// All counts of the run.
    pub tally: Tally,
}

/// The counts of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Tally {
    /// The number of gets sent, without the gets that became puts.
    pub gets: u32,
    /// The number of gets answered.
    pub gets_answered: u32,
    /// The number of gets that became puts, because no put of their client had succeeded yet.
    pub gets_not_made: u32,
    /// The number of `gets_not_made` whose client had not sent any put. This depends only on the random draw,
    /// not on the replicas. With real processes, this field and the next stay zero unless this number alone
    /// exceeds the file's limit.
    pub gets_before_any_put: u32,
    /// The number of `gets_not_made` whose client had only pending puts, all of which were answered later.
    /// Such gets came too early, for example during an election, which also counts as bad luck.
    pub gets_while_puts_waited: u32,
    /// The number of puts sent, including gets that became puts.
    pub puts: u32,
    /// The number of puts answered.
    pub puts_answered: u32,
    /// The number of `fail` answers. A request that is resent may get several.
    pub failed: u32,
    /// The number of answers that made a client resend its request: redirects, and also `fail` answers.
    pub redirects: u32,
    /// The number of gets answered with a value other than the last acknowledged one.
    pub wrong: u32,
    /// The number of keys that hold a value, as far as the clients know.
    pub stored: u32,
    /// Messages from replica to replica, lost ones included.
    pub total_msgs: u64,
    /// The number of extra answers to request attempts that were already answered.
    pub duplicates: u64,
    /// The median latency in microseconds (the upper of two middle values), or `None` if there was no answer.
    /// Each attempt to send a request is timed separately, and a redirect counts as its answer.
    pub median_latency_us: Option<u64>,
    /// The maximum latency of one attempt to send a request, in microseconds.
    pub latency_us_max: u64,
    /// Elections that were won.
    pub elections: u64,
    /// Events that could not happen because there was no replica to kill.
    pub events_skipped: u32,
}

/// Why a run has not passed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
pub enum Fault {
    /// A get returned a value other than the last acknowledged one.
    #[error("{}", wrong_values_text(*gets, *before_acknowledgement, *is_linearizable))]
    WrongValues {
        /// The number of gets with a wrong value.
        gets: u32,
        /// The number of those gets that returned the value of a put before its acknowledgement.
        before_acknowledgement: u32,
        /// True if the checker found the history linearizable. False if it is not, or if the checker gave up.
        is_linearizable: bool,
    },
    /// The answers contradict each other.
    #[error("the answers for key {key} are not linearizable")]
    NotLinearizable {
        /// The key whose history is not linearizable.
        key: String,
    },
    /// A property of the protocol was broken, and the world stopped.
    #[error("a property is broken: {0}")]
    Broken(Violation),
    /// No put has succeeded.
    #[error("nothing was stored")]
    NothingStored,
    /// Too many gets, or too many puts, were never answered.
    #[error("{}", unanswered_text(kind, *unanswered, *asked, *share_max))]
    Unanswered {
        /// `gets` or `puts`.
        kind: &'static str,
        /// The number of unanswered requests of this kind. Gets that became puts count as puts here.
        unanswered: u32,
        /// The number of requests of this kind that were drawn. Gets that became puts count as gets here.
        asked: u32,
        /// The share of requests that may stay unanswered.
        share_max: Decimal,
    },
    /// Too many gets had no key to read, because earlier puts were never answered. With real processes, puts
    /// that were answered late can cause this too.
    #[error(
        "{not_made} of {gets} gets could not be sent, because puts were not answered; the limit is \
         {share_max} of them"
    )]
    GetsNotMade {
        /// The number of gets that had no key to read, without those that are excused as drawn too early.
        not_made: u32,
        /// The number of gets drawn.
        gets: u32,
        /// The share of gets that may have no key to read.
        share_max: Decimal,
    },
    /// The replicas exchanged too few messages to have replicated the puts.
    #[error(
        "{} {} too few; the replicas must exchange at least {messages_min}",
        counted(.messages, "message"),
        if *.messages == 1 { "is" } else { "are" }
    )]
    TooFewMessages {
        /// The number of messages exchanged.
        messages: u64,
        /// The minimum number of messages required.
        messages_min: Decimal,
    },
    /// The run ended early because of too many messages. The course's simulator only warns of this, so it is
    /// never among the faults of an [`Outcome`]. The table shows it as a remark.
    #[error("a packet storm: the run ended at {}", counted(.messages_max, "message"))]
    PacketStorm {
        /// The message limit that ended the run.
        messages_max: u64,
    },
}

/// One measurement of a run, such as the number of messages, and the grading tier that it reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Grade {
    /// The figure that is graded.
    pub figure: Figure,
    /// The figure's value, or `None` if there is nothing to measure. A latency is in seconds.
    pub value: Option<Decimal>,
    /// The figure's tier, or `None` if the file has no tiers for this figure.
    pub tier: Option<Tier>,
    /// The threshold below which the next better tier begins. It is `None` if the figure is in the best tier,
    /// or if the file has no tiers for this figure.
    pub next_below: Option<Decimal>,
}

/// The measurements by which a run is graded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Figure {
    /// Messages from replica to replica.
    TotalMsgs,
    /// The number of `fail` answers, plus the gets and puts that never succeeded.
    Failures,
    /// Extra answers to requests that were already answered.
    Duplicates,
    /// The median latency of the answers, including redirects.
    MedianLatency,
}

/// How good a figure is, best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Tier {
    /// The figure is below the first threshold.
    Bonus,
    /// The figure is below the second threshold.
    Full,
    /// The figure is below the third threshold.
    Partial,
    /// The figure is below none of the thresholds, or there was nothing to measure.
    None,
}

impl Outcome {
    /// True if the run was correct, whatever its grades.
    pub fn passed(&self) -> bool {
        self.faults.is_empty()
    }
}

impl Tally {
    /// Returns the number of `fail` answers, plus the number of gets and puts that never succeeded.
    pub fn failures(&self) -> u32 {
        self.failed + self.gets + self.puts - self.gets_answered - self.puts_answered
    }

    /// Returns the number of gets that had no key to read only because they were drawn too early: before
    /// their client's first put, or while its puts were pending.
    fn gets_too_early(&self) -> u32 {
        self.gets_before_any_put + self.gets_while_puts_waited
    }

    /// Returns the reasons why these counts fail the file's criteria. `gets_drawn` is the number of the
    /// file's requests that were drawn as gets. As in the course's simulator, shares are relative to the
    /// requests drawn, whether sent or not. The caller reports wrong values, because only it can explain them.
    pub(crate) fn faults(&self, file: &TestFile, gets_drawn: u32) -> Vec<Fault> {
        let mut faults = Vec::new();
        // The course also fails a run that a packet storm ends before its first put.
        if self.stored == 0 && file.requests > 0 {
            faults.push(Fault::NothingStored);
        }
        let tests = &file.tests;
        let mut check = |kind, asked, unanswered, share_max| {
            if exceeds(unanswered, asked, share_max) {
                faults.push(Fault::Unanswered {
                    kind,
                    unanswered,
                    asked,
                    share_max,
                });
            }
        };
        let lost = self.gets - self.gets_answered;
        check("gets", gets_drawn, lost, tests.maximum_get_fail_fraction);
        let (puts_drawn, lost) = (file.requests - gets_drawn, self.puts - self.puts_answered);
        check("puts", puts_drawn, lost, tests.maximum_put_fail_fraction);
        let not_made = self.gets_not_made - self.gets_too_early();
        let share_max = file.get_generation_fail_max();
        if exceeds(not_made, gets_drawn, share_max) {
            faults.push(Fault::GetsNotMade {
                not_made,
                gets: gets_drawn,
                share_max,
            });
        }
        let (messages, messages_min) = (self.total_msgs, file.messages_min());
        if messages * 1_000_000 < messages_min.millionths {
            faults.push(Fault::TooFewMessages {
                messages,
                messages_min,
            });
        }
        faults
    }

    /// Returns the number of gets that had no key to read only because they were drawn too early. Returns
    /// `None` if there are none, or if the gets without a key are within the file's limit.
    pub(crate) fn unlucky(&self, file: &TestFile, gets_drawn: u32) -> Option<u32> {
        let share_max = file.get_generation_fail_max();
        let too_many = exceeds(self.gets_not_made, gets_drawn, share_max);
        let unlucky = self.gets_too_early();
        (too_many && unlucky > 0).then_some(unlucky)
    }

    /// The grades of the four figures.
    pub fn grades(&self, file: &TestFile) -> Vec<Grade> {
        median_of(file, [self].into_iter())
    }

    /// A figure in millionths; `None` if there is nothing to measure.
    fn millionths(&self, figure: Figure) -> Option<u64> {
        let count = match figure {
            Figure::TotalMsgs => self.total_msgs,
            Figure::Failures => self.failures().into(),
            Figure::Duplicates => self.duplicates,
            Figure::MedianLatency => return self.median_latency_us,
        };
        Some(count * 1_000_000)
    }
}

/// The median of each figure over several runs of a file, graded.
pub(crate) fn median_of<'a>(file: &TestFile, runs: impl Iterator<Item = &'a Tally>) -> Vec<Grade> {
    let runs: Vec<&Tally> = runs.collect();
    let grade = |figure, tiers| {
        let mut values: Vec<u64> = runs.iter().filter_map(|it| it.millionths(figure)).collect();
        values.sort_unstable();
        Grade::new(figure, median(&values).map(Decimal::of_millionths), tiers)
    };
    let tiers = &file.tests.benchmarks;
    vec![
        grade(Figure::TotalMsgs, tiers.total_msgs),
        grade(Figure::Failures, tiers.failures),
        grade(Figure::Duplicates, tiers.duplicates),
        grade(Figure::MedianLatency, tiers.median_latency),
    ]
}

/// Returns the message for [`Fault::WrongValues`].
fn wrong_values_text(gets: u32, before_acknowledgement: u32, is_linearizable: bool) -> String {
    let gets = counted(gets, "wrong get");
    let rule =
        format!("the course counts {gets}, because it accepts only the last acknowledged value");
    match (is_linearizable, before_acknowledgement) {
        (false, _) => rule,
        (true, 0) => format!("{rule}; the history is linearizable"),
        (true, early) => format!(
            "{rule}; the history is linearizable, but {} saw a put before its acknowledgement",
            counted(early, "get")
        ),
    }
}

/// Returns the message for [`Fault::Unanswered`]. There may be more unanswered puts than were drawn, because
/// gets without a key are sent as puts. The message then gives the limit as a count.
fn unanswered_text(kind: &str, unanswered: u32, asked: u32, share_max: Decimal) -> String {
    if unanswered <= asked {
        return format!(
            "{unanswered} of {asked} {kind} were not answered; the limit is {share_max} of them"
        );
    }
    let limit = u64::from(asked) * share_max.millionths / 1_000_000;
    format!(
        "{unanswered} {kind} were not answered, counting gets that became puts for lack of a key; the \
         limit is {limit}"
    )
}

/// Returns the median of sorted values. For an even count, this is the mean of the two middle values.
fn median(sorted: &[u64]) -> Option<u64> {
    let upper = *sorted.get(sorted.len() / 2)?;
    Some(u64::midpoint(sorted[(sorted.len() - 1) / 2], upper))
}

/// True if `part` is more than the share `share_max` of `whole`.
pub(crate) fn exceeds(part: u32, whole: u32, share_max: Decimal) -> bool {
    u64::from(part) * 1_000_000 > u64::from(whole) * share_max.millionths
}

impl Grade {
    /// Grades a figure: it is in the first tier whose threshold it is strictly below. Without tiers, the
    /// figure gets no grade.
    pub fn new(figure: Figure, value: Option<Decimal>, tiers: Option<[Decimal; 3]>) -> Self {
        let is_below = |bound| value.is_some_and(|value| value < bound);
        let (tier, next_below) = match tiers {
            None => (None, None),
            Some([bonus, ..]) if is_below(bonus) => (Some(Tier::Bonus), None),
            Some([bonus, full, _]) if is_below(full) => (Some(Tier::Full), Some(bonus)),
            Some([_, full, partial]) if is_below(partial) => (Some(Tier::Partial), Some(full)),
            Some([.., partial]) => (Some(Tier::None), Some(partial)),
        };
        Self {
            figure,
            value,
            tier,
            next_below,
        }
    }
}

impl Tier {
    /// Returns the next better tier, or the same tier if it is the best.
    pub(super) fn better(self) -> Self {
        match self {
            Self::Bonus | Self::Full => Self::Bonus,
            Self::Partial => Self::Full,
            Self::None => Self::Partial,
        }
    }
}

impl fmt::Display for Tier {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Bonus => "bonus",
            Self::Full => "full",
            Self::Partial => "partial",
            Self::None => "none",
        })
    }
}

impl fmt::Display for Figure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::TotalMsgs => "messages",
            Self::Failures => "failures",
            Self::Duplicates => "duplicates",
            Self::MedianLatency => "median latency",
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    type Spoil = fn(&mut Tally);

    fn file() -> TestFile {
        let (_, json) = raftarium_runs::test_file::shipped()[0];
        TestFile::from_json(json).expect("it ships")
    }

    #[test]
    fn a_figure_must_be_strictly_below_its_tier() {
        let tiers = Some([0, 10, 20].map(Decimal::whole));
        let grade = |value| {
            let grade = Grade::new(Figure::Failures, Some(Decimal::whole(value)), tiers);
            (grade.tier, grade.next_below.map(|it| it.to_string()))
        };
        // A first tier of 0 can't be reached.
        assert_eq!(grade(0), (Some(Tier::Full), Some("0".into())));
        assert_eq!(grade(10), (Some(Tier::Partial), Some("10".into())));
        assert_eq!(grade(20), (Some(Tier::None), Some("20".into())));
        let tiers = Some([1, 10, 20].map(Decimal::whole));
        let best = Grade::new(Figure::Failures, Some(Decimal::whole(0)), tiers);
        assert_eq!((best.tier, best.next_below), (Some(Tier::Bonus), None));
        let unmeasured = Grade::new(Figure::MedianLatency, None, tiers);
        assert_eq!(unmeasured.tier, Some(Tier::None));
        let without = Grade::new(Figure::Failures, Some(Decimal::whole(3)), None);
        assert_eq!((without.tier, without.next_below), (None, None));
    }

    #[test]
    fn each_count_has_its_fault() {
        // There are 500 requests. The shares are relative to the requests drawn.
        let gets_drawn = 410;
        let good = Tally {
            gets: 400,
            gets_answered: 359,
            gets_not_made: 10,
            puts: 100,
            puts_answered: 91,
            stored: 1,
            total_msgs: 250,
            ..Tally::default()
        };
        assert_eq!(good.faults(&file(), gets_drawn), []);
        assert_eq!(good.failures(), 50);
        let spoils: [(Spoil, &str); 6] = [
            (
                |tally| tally.puts_answered = 1,
                "99 puts were not answered, counting gets that became puts for lack of a key; the limit is 9",
            ),
            (|it| it.stored = 0, "nothing was stored"),
            (
                |it| it.gets_answered = 358,
                "42 of 410 gets were not answered",
            ),
            (
                |it| it.puts_answered = 90,
                "10 of 90 puts were not answered",
            ),
            (
                |it| it.gets_not_made = 247,
                "247 of 410 gets could not be sent, because puts were not answered",
            ),
            (|it| it.total_msgs = 249, "249 messages are too few"),
        ];
        for (spoil, said) in spoils {
            let mut tally = good.clone();
            spoil(&mut tally);
            let faults = tally.faults(&file(), gets_drawn);
            assert_eq!(faults.len(), 1, "{faults:?}");
            assert!(faults[0].to_string().starts_with(said), "{}", faults[0]);
            assert_eq!(tally.unlucky(&file(), gets_drawn), None);
        }
    }

    #[test]
    fn the_text_of_wrong_gets_claims_only_what_was_found() {
        let claims = |before_acknowledgement, is_linearizable| {
            let fault = Fault::WrongValues {
                gets: 3,
                before_acknowledgement,
                is_linearizable,
            };
            let text = fault.to_string();
            ["3 wrong gets", "is linearizable", "saw a put"].map(|claim| text.contains(claim))
        };
        assert_eq!(claims(2, true), [true, true, true]);
        assert_eq!(claims(0, true), [true, true, false]);
        assert_eq!(claims(2, false), [true, false, false]);
    }

    #[test]
    fn gets_that_are_drawn_too_early_do_not_fail_a_run() {
        let unlucky = Tally {
            gets: 40,
            gets_answered: 40,
            gets_not_made: 70,
            gets_before_any_put: 66,
            puts: 80,
            puts_answered: 80,
            stored: 1,
            total_msgs: 250,
            ..Tally::default()
        };
        assert_eq!(unlucky.faults(&file(), 110), []);
        assert_eq!(unlucky.unlucky(&file(), 110), Some(66));
        // Gets that had no key while puts were pending are no fault either, if those puts were answered
        // later.
        let waiting = Tally {
            gets_before_any_put: 6,
            gets_while_puts_waited: 60,
            ..unlucky
        };
        assert_eq!(waiting.faults(&file(), 110), []);
        assert_eq!(waiting.unlucky(&file(), 110), Some(66));
        // Without requests, there is nothing to store.
        let idle = Tally {
            total_msgs: 250,
            ..Tally::default()
        };
        assert_eq!(
            idle.faults(
                &TestFile {
                    requests: 0,
                    ..file()
                },
                0
            ),
            []
        );
        assert_eq!(idle.faults(&file(), 0), [Fault::NothingStored]);
    }
}
