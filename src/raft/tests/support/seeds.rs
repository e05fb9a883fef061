//! Chooses the seeds of the random worlds that a test runs.

use std::ops::Range;

/// Returns the default seeds, unless the environment overrides them: `SEEDS=1..1001` names a range, and `SEEDS=few`
/// takes the first tenth. A seed that is pinned because it showed a bug must not pass through this function.
pub(crate) fn seeds(default: Range<u64>) -> Range<u64> {
    if has_few_seeds() {
        return default.start..default.start + (default.end - default.start).div_ceil(10);
    }
    let Ok(requested) = std::env::var("SEEDS") else {
        return default;
    };
    let (first, end) = requested.split_once("..").expect("a range such as 0..1000");
    let number = |text: &str| text.parse().expect("a number");
    number(first)..number(end)
}

/// True with `SEEDS=few`, as in `cargo xtask test`. A test then checks each of its runs, but cannot demand that they
/// reach every rare situation.
pub(crate) fn has_few_seeds() -> bool {
    std::env::var("SEEDS").is_ok_and(|requested| requested == "few")
}
