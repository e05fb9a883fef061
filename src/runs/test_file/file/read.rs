//! Parses a test file, at least as leniently as the course's simulator, which reads some fields with `int()`
//! and `float()` and ignores the others. Anything that the course's simulator would interpret differently or
//! reject gets a remark.

use std::fmt::Display;
use std::ops::RangeInclusive;

use raftarium_sim::scenario::{Place, ScenarioError, from_json_of_size};

use super::super::decimal::Decimal;
use super::fields::{Fields, Remarks, Value, plain};
use super::tree::{Tree, format_float};
use super::{Benchmarks, Event, EventKind, TestFile, Tests};

/// The maximum for `lifetime` and for each wait, in seconds.
const SECONDS_MAX: u32 = 600;
const REQUESTS_MAX: u64 = 10_000;
const EVENTS_MAX: usize = 1_000;
const PACKETS_MAX: u64 = 1_000_000;

/// The name of the field that limits the share of gets without a key. It counts only inside `tests`.
const GETS_NOT_MADE: &str = "maximum_get_generation_fail_fraction";
/// The largest seed. A world's seed must be an integer that JavaScript represents exactly.
pub(super) const SEED_MAX: u64 = (1 << 53) - 1;

impl TestFile {
    /// The maximum size of a test file, in bytes.
    pub const JSON_BYTES_MAX: usize = 256 * 1024;

    /// Parses a test file. Within the limits on its size and its values, this accepts at least everything
    /// that the course's simulator accepts. Oddities are listed in the file's [remarks](TestFile::remarks).
    ///
    /// # Errors
    /// Returns the first error found: the text is too long or is not JSON, a field is missing or has the
    /// wrong type, or a value is out of range.
    pub fn from_json(text: &str) -> Result<Self, ScenarioError> {
        let tree: Tree = from_json_of_size(text, Self::JSON_BYTES_MAX)?;
        let mut remarks = Remarks::default();
        let mut file = read(tree, &mut remarks).map_err(|mut error| {
            // An error that concerns the whole file is located at its start.
            if error.path.is_empty() {
                error.place = Some(Place { line: 1, column: 1 });
            }
            error
        })?;
        file.remarks = remarks.into_list();
        Ok(file)
    }
}

fn read(tree: Tree, remarks: &mut Remarks) -> Result<TestFile, ScenarioError> {
    let mut fields = Fields::of("", tree)?;
    let mut required = |name, meaning| fields.required(name, meaning, remarks);
    let lifetime = required("lifetime", "the seconds over which requests are spread")?;
    let replicas = required("replicas", "the number of replicas")?;
    let requests = required("requests", "the number of requests")?;
    let lifetime = whole(&lifetime, &(5..=SECONDS_MAX.into()), remarks)?;
    let replicas = whole(&replicas, &(3..=21), remarks)?;
    let requests = whole(&requests, &(0..=REQUESTS_MAX), remarks)?;
    let mut optional = |name, range| decimal(&mut fields, name, &range, remarks);
    let mix = optional("mix", CHANCE)?.unwrap_or(Decimal::of_millionths(800_000));
    let drops = optional("drops", CHANCE)?.unwrap_or_default();
    let start_wait = optional("start_wait", SECONDS)?.unwrap_or(Decimal::whole(5));
    let end_wait = optional("end_wait", SECONDS)?.unwrap_or(Decimal::whole(2));
    let max_packets = match fields.optional("max_packets", remarks) {
        Some(value) => max_packets(&value, remarks)?,
        None => 20_000,
    };
    let seed = fields.take("seed", remarks).map_or(Ok(None), seed)?;
    let events = match fields.optional("events", remarks) {
        Some(value) => events(value, remarks)?,
        None => Vec::new(),
    };
    let misplaced = decimal(&mut fields, GETS_NOT_MADE, &CHANCE, remarks)?;
    let tests = if let Some(value) = fields.optional("tests", remarks) {
        tests(value, remarks)?
    } else {
        remarks.add("it has no tests field, like the files of 2018, so nothing is graded");
        Tests::default()
    };
    fields.end(remarks);
    let file = TestFile {
        lifetime: Decimal::whole(u32::try_from(lifetime).expect("it is 600 at most")),
        replicas: u16::try_from(replicas).expect("it is 21 at most"),
        requests: u32::try_from(requests).expect("it is 10,000 at most"),
        mix,
        start_wait,
        end_wait,
        drops,
        max_packets,
        seed,
        events: events.iter().map(|written| written.event).collect(),
        tests,
        maximum_get_generation_fail_fraction: misplaced,
        remarks: Vec::new(),
    };
    remark_on_places(&file, &events, remarks);
    Ok(file)
}

/// Adds remarks on misplaced fields, and on events scheduled after the end of the run.
fn remark_on_places(file: &TestFile, events: &[WrittenEvent], remarks: &mut Remarks) {
    // Five of the course's own files have the field only outside `tests`. A student can't mend that, and gets no remark.
    if file.maximum_get_generation_fail_fraction.is_some()
        && file.tests.maximum_get_generation_fail_fraction.is_some()
    {
        remarks.add(format!(
            "{GETS_NOT_MADE} appears in two places: the one in tests counts"
        ));
    }
    for (number, WrittenEvent { event, time }) in events.iter().enumerate() {
        if !file.happens(event) {
            let end = Decimal::of_millionths(file.length_us() - file.start_wait.millionths);
            remarks.add(format!(
                "events[{number}] at {} s is left out: the run ends at {end} s after start_wait; \
                 the course's simulator refuses such a file",
                time.describe()
            ));
        }
    }
}

fn tests(value: Value, remarks: &mut Remarks) -> Result<Tests, ScenarioError> {
    let mut fields = Fields::of(&value.path, value.tree)?;
    let benchmarks = if let Some(value) = fields.optional("benchmarks", remarks) {
        benchmarks(value, remarks)?
    } else {
        remarks.add("tests has no benchmarks: nothing is graded");
        Benchmarks::default()
    };
    let mut share = |name| decimal(&mut fields, name, &CHANCE, remarks);
    let half = Decimal::of_millionths(500_000);
    let tests = Tests {
        benchmarks,
        maximum_get_fail_fraction: share("maximum_get_fail_fraction")?.unwrap_or(half),
        maximum_put_fail_fraction: share("maximum_put_fail_fraction")?.unwrap_or(half),
        maximum_appends_batched_fraction: share("maximum_appends_batched_fraction")?
            .unwrap_or(half),
        maximum_get_generation_fail_fraction: share(GETS_NOT_MADE)?,
    };
    fields.end(remarks);
    Ok(tests)
}

fn benchmarks(value: Value, remarks: &mut Remarks) -> Result<Benchmarks, ScenarioError> {
    let mut fields = Fields::of(&value.path, value.tree)?;
    let mut figure = |name: &'static str| {
        let value = fields.optional(name, remarks);
        if value.is_none() {
            remarks.add(format!(
                "tests.benchmarks has no {name}: that figure is not graded"
            ));
        }
        value.map(|value| tiers(value, remarks)).transpose()
    };
    let benchmarks = Benchmarks {
        total_msgs: figure("total_msgs")?,
        failures: figure("failures")?,
        duplicates: figure("duplicates")?,
        median_latency: figure("median_latency")?,
    };
    fields.end(remarks);
    Ok(benchmarks)
}

/// Reads three tier thresholds. They should ascend, but the course's simulator only compares a figure with
/// each in turn, so another order gets just a remark.
fn tiers(value: Value, remarks: &mut Remarks) -> Result<[Decimal; 3], ScenarioError> {
    let Value { path, tree } = value;
    let Tree::List(items) = tree else {
        let reason = format!("must be a list of three numbers, not {}", tree.describe());
        return Err(ScenarioError::new(path, reason));
    };
    if items.len() > 3 {
        remarks.add(format!(
            "{path} has more than three tiers: the first three count"
        ));
    }
    let count = items.len();
    let mut numbers = Vec::new();
    for (place, tree) in items.into_iter().take(3).enumerate() {
        let path = format!("{path}[{place}]");
        let number = number(&Value { path, tree }, remarks)?;
        // Clamp the threshold. No figure is below zero, and none reaches the largest number.
        numbers.push(number.decimal().unwrap_or(if number.is_negative() {
            Decimal::whole(0)
        } else {
            Decimal::MAX
        }));
    }
    let Ok(tiers) = <[Decimal; 3]>::try_from(numbers) else {
        let reason = format!("must be a list of three numbers, not of {count}");
        return Err(ScenarioError::new(path, reason));
    };
    if !tiers.is_sorted() {
        remarks.add(format!(
            "{path} is not in ascending order: a figure gets the first tier whose limit it is below"
        ));
    }
    Ok(tiers)
}

/// An event, with its time as written in the file.
struct WrittenEvent {
    event: Event,
    time: Number,
}

fn events(value: Value, remarks: &mut Remarks) -> Result<Vec<WrittenEvent>, ScenarioError> {
    let Value { path, tree } = value;
    let Tree::List(items) = tree else {
        let reason = format!("must be a list of events, not {}", tree.describe());
        return Err(ScenarioError::new(path, reason));
    };
    if items.len() > EVENTS_MAX {
        let reason = format!("must have at most {EVENTS_MAX} events, not {}", items.len());
        return Err(ScenarioError::new(path, reason));
    }
    let items = items.into_iter().enumerate();
    let events = items.map(|(place, tree)| {
        let mut fields = Fields::of(&format!("{path}[{place}]"), tree)?;
        let kind = fields.required("type", "the kind of fault", remarks)?;
        let kind = event_kind(kind, remarks)?;
        let time = fields.required("time", "the seconds after start_wait", remarks)?;
        let written = number(&time, remarks)?;
        let time = match written.decimal() {
            Some(time) => time,
            None if written.is_negative() => return Err(negative(&time.path, written)),
            // A time too large to represent is after the end of the run anyway.
            None => Decimal::MAX,
        };
        fields.end(remarks);
        Ok(WrittenEvent {
            event: Event { kind, time },
            time: written,
        })
    });
    events.collect()
}

fn event_kind(value: Value, remarks: &mut Remarks) -> Result<EventKind, ScenarioError> {
    let Value { path, tree } = value;
    if let Tree::Text(text) = &tree {
        let name = plain(text);
        if let Some((name, kind)) = EventKind::NAMED.iter().find(|(known, _)| *known == name) {
            if text != name {
                remarks.add(format!(
                    "{path} is read as {name}; the course's simulator refuses any other spelling"
                ));
            }
            return Ok(*kind);
        }
    }
    let names = EventKind::NAMED.map(|(name, _)| name).join(", ");
    let reason = format!("must be one of {names}; not {}", tree.describe());
    Err(ScenarioError::new(path, reason))
}

/// Reads the seed, which may be anything that Python's `random.seed` accepts. A value that is not a valid
/// seed for a world is hashed to one.
fn seed(value: Value) -> Result<Option<u64>, ScenarioError> {
    let text = match value.tree {
        Tree::Null => return Ok(None),
        Tree::Truth(truth) => return Ok(Some(truth.into())),
        Tree::Whole(number) if number <= SEED_MAX => return Ok(Some(number)),
        Tree::Text(text) => text,
        Tree::Whole(number) => number.to_string(),
        Tree::Float(number) => format_float(number),
        tree @ (Tree::List(_) | Tree::Object(_)) => {
            let reason = format!("must be a number or a string, not {}", tree.describe());
            return Err(ScenarioError::new(value.path, reason));
        }
    };
    let hash = xxhash_rust::xxh64::xxh64(text.as_bytes(), 0);
    Ok(Some(hash & SEED_MAX))
}

fn max_packets(value: &Value, remarks: &mut Remarks) -> Result<u64, ScenarioError> {
    let packets = whole(value, &(0..=u64::MAX), remarks);
    // The range has no upper bound, so a number that is out of range must be negative.
    let packets = packets.map_err(|reason| match number(value, &mut Remarks::default()) {
        Ok(written) => negative(&value.path, written),
        Err(_) => reason,
    })?;
    if packets > PACKETS_MAX {
        remarks.add(format!("max_packets is capped at {PACKETS_MAX}"));
    }
    Ok(packets.min(PACKETS_MAX))
}

// --- numbers ---

const CHANCE: RangeInclusive<Decimal> = Decimal::whole(0)..=Decimal::whole(1);
const SECONDS: RangeInclusive<Decimal> = Decimal::whole(0)..=Decimal::whole(SECONDS_MAX);

/// A number in any form that Python's `float()` accepts.
#[derive(Clone, Copy)]
enum Number {
    Whole(u64),
    Other(f64),
}

fn number(value: &Value, remarks: &mut Remarks) -> Result<Number, ScenarioError> {
    let number = match &value.tree {
        Tree::Whole(number) => Some(Number::Whole(*number)),
        Tree::Float(number) => Some(Number::Other(*number)),
        Tree::Text(text) => parse(text),
        Tree::Truth(truth) => {
            let number = u64::from(*truth);
            remarks.add(format!("{} is {truth}: it counts as {number}", value.path));
            Some(Number::Whole(number))
        }
        Tree::Null | Tree::List(_) | Tree::Object(_) => None,
    };
    number.ok_or_else(|| {
        let reason = format!("must be a number, not {}", value.tree.describe());
        ScenarioError::new(&value.path, reason)
    })
}

/// Parses a number that is written as a string.
fn parse(text: &str) -> Option<Number> {
    let text = text.trim();
    let whole = text.parse().ok().map(Number::Whole);
    // Reject infinity and NaN.
    let other = || text.parse().ok().filter(|it: &f64| it.is_finite());
    whole.or_else(|| other().map(Number::Other))
}

impl Number {
    fn decimal(self) -> Option<Decimal> {
        match self {
            Self::Whole(number) => number
                .checked_mul(1_000_000)
                .map(Decimal::of_millionths)
                .filter(|it| *it <= Decimal::MAX),
            Self::Other(number) => Decimal::of_float(number),
        }
    }

    fn is_negative(self) -> bool {
        matches!(self, Self::Other(number) if number < 0.0)
    }

    fn describe(self) -> String {
        match self {
            Self::Whole(number) => number.to_string(),
            Self::Other(number) => format_float(number),
        }
    }
}

/// Reads an optional field whose number may have decimals.
fn decimal(
    fields: &mut Fields,
    name: &'static str,
    range: &RangeInclusive<Decimal>,
    remarks: &mut Remarks,
) -> Result<Option<Decimal>, ScenarioError> {
    let read = fields.optional(name, remarks).map(|value| {
        let number = number(&value, remarks)?;
        let decimal = number.decimal().filter(|it| range.contains(it));
        decimal.ok_or_else(|| out_of_range(&value.path, number, range))
    });
    read.transpose()
}

/// Reads a whole number. Decimals are truncated, as by Python's `int()`.
fn whole(
    value: &Value,
    range: &RangeInclusive<u64>,
    remarks: &mut Remarks,
) -> Result<u64, ScenarioError> {
    let number = number(value, remarks)?;
    let whole = match number {
        Number::Whole(number) => Some(number),
        Number::Other(other) if other.trunc() < 0.0 => None,
        Number::Other(other) => {
            #[expect(
                clippy::cast_possible_truncation,
                clippy::cast_sign_loss,
                reason = "what is too large stays too large"
            )]
            let whole = other.trunc() as u64;
            Some(whole)
        }
    };
    let whole = whole.filter(|it| range.contains(it));
    let whole = whole.ok_or_else(|| out_of_range(&value.path, number, range))?;
    if matches!(number, Number::Other(other) if other.fract() != 0.0) {
        let (path, number) = (&value.path, number.describe());
        remarks.add(format!("{path} is {number}: it counts as {whole}"));
    }
    Ok(whole)
}

fn out_of_range<T: Display>(
    path: &str,
    number: Number,
    range: &RangeInclusive<T>,
) -> ScenarioError {
    let (low, high) = (range.start(), range.end());
    let reason = format!("must be {low} to {high}, not {}", number.describe());
    ScenarioError::new(path, reason)
}

/// Returns the error for a negative number in a field that has no upper bound.
fn negative(path: &str, number: Number) -> ScenarioError {
    let reason = format!("must not be negative, but is {}", number.describe());
    ScenarioError::new(path, reason)
}
