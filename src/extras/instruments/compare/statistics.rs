//! Statistics of a comparison: the spread of a measure over the seeds, and whether A and B differ by more
//! than chance.

#![expect(
    clippy::cast_precision_loss,
    reason = "all counts and times are far below 2^53"
)]

use serde::Serialize;

use super::gauge::{Measure, Measured};

/// The minimum number of pairs for a conclusion. The values are skewed, so the mean of fewer pairs is too far
/// from normal for Student's interval.
const PAIRS_MIN: usize = 30;

/// The statistical comparison of settings A and B in one measure. It covers the seeds for which both sides
/// have a value and skipped equally many actions.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Contrast {
    /// The measure that is compared.
    pub measure: Measure,
    /// The values with A and with B.
    pub sides: [Spread; 2],
    /// The mean of B minus A.
    pub mean_difference: f64,
    /// Half the width of the 99 % confidence interval around the mean difference. The level is 99 % because
    /// six measures are compared: at 95 %, up to a quarter of all comparisons would show a false difference
    /// in one of them.
    pub uncertainty: f64,
    /// The number of seeds for which B is below A.
    pub lower: usize,
    /// The number of seeds for which B is above A.
    pub higher: usize,
    /// The conclusion that the data supports.
    pub difference: Difference,
}

/// The conclusion about B compared with A.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Difference {
    /// There are too few seeds to say anything.
    TooFew,
    /// Every seed gives A and B the same value.
    Same,
    /// The difference is small enough to be due to chance.
    Unclear,
    /// B is lower on average.
    Lower,
    /// B is higher on average.
    Higher,
}

/// The values of one side. Percentiles are by nearest rank, so each is the value of some run.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Spread {
    /// All values, in ascending order.
    pub values: Vec<u64>,
    /// The mean of the values.
    pub mean: f64,
    /// The 5th percentile.
    pub low: u64,
    /// The 50th percentile.
    pub median: u64,
    /// The 95th percentile.
    pub high: u64,
    /// The lowest value, and a seed that gives it.
    pub lowest: (u64, u64),
    /// The highest value, and a seed that gives it.
    pub highest: (u64, u64),
}

/// The value of a measure in the run of one seed. Samples are ordered by value, and then by seed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Sample {
    value: u64,
    seed: u64,
}

impl Contrast {
    /// Compares A and B in one measure, or returns `None` if no pair has both values. A pair whose sides
    /// skipped different numbers of actions went through different situations, and is left out.
    pub fn of(measure: Measure, pairs: &[[Measured; 2]]) -> Option<Self> {
        let sample = |run: &Measured| {
            let value = measure.of(run)?;
            Some(Sample {
                value,
                seed: run.seed,
            })
        };
        let (a, b): (Vec<_>, Vec<_>) = (pairs.iter())
            .filter(|[a, b]| a.skipped == b.skipped)
            .filter_map(|[a, b]| sample(a).zip(sample(b)))
            .unzip();
        let differences: Vec<f64> = (a.iter().zip(&b))
            .map(|(a, b)| b.value as f64 - a.value as f64)
            .collect();
        let sides = [Spread::of(a)?, Spread::of(b)?];

        let count = differences.len() as f64;
        let freedom = (count - 1.0).max(1.0);
        let mean = sides[1].mean - sides[0].mean;
        let squares: f64 = differences.iter().map(|it| (it - mean).powi(2)).sum();
        let uncertainty = student_99(freedom) * (squares / freedom / count).sqrt();
        let lower = differences.iter().filter(|it| **it < 0.0).count();
        let higher = differences.iter().filter(|it| **it > 0.0).count();
        let difference = if differences.len() < PAIRS_MIN {
            Difference::TooFew
        } else if lower + higher == 0 {
            Difference::Same
        } else if mean.abs() <= uncertainty {
            Difference::Unclear
        } else if mean < 0.0 {
            Difference::Lower
        } else {
            Difference::Higher
        };
        Some(Self {
            measure,
            sides,
            mean_difference: mean,
            uncertainty,
            lower,
            higher,
            difference,
        })
    }
}

impl Spread {
    /// Returns the spread of the samples, or `None` if there are none.
    fn of(mut samples: Vec<Sample>) -> Option<Self> {
        samples.sort_unstable();
        let (lowest, highest) = (samples.first()?, samples.last()?);
        let values: Vec<u64> = samples.iter().map(|sample| sample.value).collect();
        let percentile = |percent: usize| values[(values.len() * percent).div_ceil(100) - 1];
        Some(Self {
            mean: values.iter().sum::<u64>() as f64 / values.len() as f64,
            low: percentile(5),
            median: percentile(50),
            high: percentile(95),
            lowest: (lowest.value, lowest.seed),
            highest: (highest.value, highest.seed),
            values,
        })
    }
}

/// Returns the two-sided 99 % quantile of Student's t, by its expansion around the normal quantile. It is
/// accurate to 0.001 for 29 or more degrees of freedom.
fn student_99(freedom: f64) -> f64 {
    2.5758 + 4.9165 / freedom + 8.8348 / freedom.powi(2)
}
