//! Chooses the seeds of the random worlds that a test runs.

use std::ops::Range;

/// Returns the default seeds, unless the variable `SEEDS` overrides them:
///
/// - `7..9` names a range;
/// - `7..` takes ten times as many seeds, from 7 on, as `cargo xtask test wide` does;
/// - `few` takes the first tenth.
///
/// A seed that is pinned because it showed a bug must not pass through this function.
pub(crate) fn seeds(default: Range<u64>) -> Range<u64> {
    let count = default.end - default.start;
    if has_few_seeds() {
        return default.start..default.start + count.div_ceil(10);
    }
    let Ok(requested) = std::env::var("SEEDS") else {
        return default;
    };
    let (first, end) = requested.split_once("..").expect("a range such as 0..1000");
    let number = |text: &str| text.parse::<u64>().expect("a number");
    if end.is_empty() {
        return number(first)..number(first) + 10 * count;
    }
    number(first)..number(end)
}

/// True with `SEEDS=few`, as in `cargo xtask test`. A test then checks each of its runs, but cannot demand that they
/// reach every rare situation.
pub(crate) fn has_few_seeds() -> bool {
    std::env::var("SEEDS").is_ok_and(|requested| requested == "few")
}
