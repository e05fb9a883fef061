//! The rows of the results table, formatted as text for both the page and the command line.

use std::fmt;

use raftarium_runs::test_file::Decimal;
use serde::Serialize;

use super::outcome::{Figure, Grade, Tier};

/// One row of the results table, formatted as text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Row {
    /// The file's name.
    pub file: String,
    /// The settings that differ from the default, or `default`. Empty if the file can't be run.
    pub settings: String,
    /// The file's overall result.
    pub standing: Standing,
    /// The result as text for the user. For several runs, it says how many passed.
    pub passed: String,
    /// The four figures, as medians if there are several runs. Empty if nothing was run.
    pub cells: Vec<Cell>,
    /// The faults, and other remarks for the file's author.
    pub remarks: Vec<String>,
    /// The number of gets that had no key to read only because they were drawn too early. Only runs in which
    /// more gets lacked a key than the file allows are counted. The course's simulator fails such runs,
    /// although the replicas are not to blame.
    pub unlucky: u64,
    /// The seed of the run that the user can watch: the first run that failed, or else
    /// the first run.
    pub watch_seed: Option<u64>,
}

/// The overall result of a test file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Standing {
    /// At least one run has ended, and every run so far has passed.
    Passed,
    /// At least one run failed.
    Failed,
    /// The file has not been run.
    NotRun,
    /// The file can't be read, or is not a valid test file.
    Malformed,
}

/// A figure formatted as text: its value, its tier, and the distance to the next tier.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Cell {
    /// The figure that the cell shows.
    pub figure: Figure,
    /// The value without its unit, or `-` if there was nothing to measure.
    pub value: String,
    /// The unit, which is empty for a count.
    pub unit: &'static str,
    /// The figure's tier, or `None` if the file has no tiers for this figure.
    pub tier: Option<Tier>,
    /// The next better tier that can be reached.
    pub next: Option<Next>,
}

/// The next better tier.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Next {
    /// The tier.
    pub tier: Tier,
    /// The bound that the figure must be strictly below.
    pub below: String,
    /// The amount by which the figure exceeds the bound, or `None` if the figure has no value.
    pub above: Option<String>,
}

impl Row {
    /// Returns the result as text for the user, with the number of unlucky gets if there are any. A get is
    /// unlucky if it was drawn before its client had a key to read.
    pub(super) fn passed_text(&self) -> String {
        match self.unlucky {
            0 => self.passed.clone(),
            gets => format!("{}, unlucky {gets}", self.passed),
        }
    }
}

impl Cell {
    pub(super) fn new(grade: &Grade) -> Self {
        let unit = match grade.figure {
            Figure::MedianLatency => "ms",
            _ => "",
        };
        let shown = |millionths| figure_text(grade.figure, millionths);
        let value = grade.value.map(|value| value.millionths);
        // A threshold of zero can't be reached.
        let next = grade.next_below.filter(|next| next.millionths > 0);
        Self {
            figure: grade.figure,
            value: value.map_or("-".to_owned(), shown),
            unit,
            tier: grade.tier,
            next: next.map(|next| Next {
                tier: grade.tier.map_or(Tier::None, Tier::better),
                below: shown(next.millionths),
                above: value.map(|value| shown(value - next.millionths)),
            }),
        }
    }
}

/// Formats a figure's value without its unit. A latency is given in seconds, and shown in milliseconds.
pub(super) fn figure_text(figure: Figure, millionths: u64) -> String {
    match figure {
        Figure::MedianLatency => format!("{}.{:03}", millionths / 1_000, millionths % 1_000),
        _ => Decimal::of_millionths(millionths).to_string(),
    }
}

/// Formats the cell like `1204 full (bonus needs < 1200)`.
impl fmt::Display for Cell {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let space = if self.unit.is_empty() { "" } else { " " };
        let unit = self.unit;
        match self.value.as_str() {
            "-" => f.write_str("-")?,
            value => write!(f, "{value}{space}{unit}")?,
        }
        if let Some(tier) = self.tier {
            write!(f, " {tier}")?;
        }
        let Some(next) = &self.next else {
            return Ok(());
        };
        if unit.is_empty() && next.below == "1" {
            return write!(f, " ({} needs 0)", next.tier);
        }
        write!(f, " ({} needs < {}{space}{unit})", next.tier, next.below)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cell_shows_the_bound_of_the_next_tier() {
        let cell = |figure, millionths: Option<u64>, tiers: [u64; 3]| {
            let value = millionths.map(Decimal::of_millionths);
            let tiers = Some(tiers.map(Decimal::of_millionths));
            Cell::new(&Grade::new(figure, value, tiers)).to_string()
        };
        let counts = [1_000_000, 10_000_000, 20_000_000];
        let of = |count| cell(Figure::TotalMsgs, Some(count), counts);
        assert_eq!(of(0), "0 bonus");
        assert_eq!(of(1_000_000), "1 full (bonus needs 0)");
        assert_eq!(of(12_500_000), "12.5 partial (full needs < 10)");
        assert_eq!(of(20_000_000), "20 none (partial needs < 20)");
        let latency = |us| cell(Figure::MedianLatency, us, [300, 1_000, 2_000]);
        assert_eq!(
            latency(Some(1_250)),
            "1.250 ms partial (full needs < 1.000 ms)"
        );
        assert_eq!(latency(None), "- none (partial needs < 2.000 ms)");
        // A first tier of zero can't be reached.
        assert_eq!(cell(Figure::Failures, Some(0), [0, 1, 2]), "0 full");
        // Figures that are not graded have no tier.
        let grade = Grade::new(Figure::MedianLatency, Some(Decimal::of_millionths(7)), None);
        assert_eq!(Cell::new(&grade).to_string(), "0.007 ms");
    }
}
