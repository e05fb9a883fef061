//! Sums up a run of checks: the tests that have passed, and the processor time.

use std::fs;

use super::single;

/// Returns the processor time of all checks, and the processor's model, without which two runs can't be compared. Only
/// Linux reports them.
pub(super) fn cost() -> Option<String> {
    let seconds = single::processor_seconds()?;
    let info = fs::read_to_string("/proc/cpuinfo").unwrap_or_default();
    let model = model_in(&info).unwrap_or("an unknown processor");
    Some(format!("{seconds} s of processor time in all, on {model}"))
}

fn model_in(cpuinfo: &str) -> Option<&str> {
    let mut fields = cpuinfo.lines().filter_map(|line| line.split_once(':'));
    let (_, model) = fields.find(|(name, _)| name.trim() == "model name")?;
    Some(model.trim())
}

/// Returns the number of passed tests in the output of `cargo test`, of the wasm tests' runner and of Playwright.
pub(super) fn passed_tests(output: &str) -> usize {
    output.lines().filter_map(passed_in_line).sum()
}

fn passed_in_line(line: &str) -> Option<usize> {
    let words: Vec<&str> = line.split_whitespace().collect();
    match words[..] {
        ["test", "result:", _, count, "passed;", ..] | [count, "passed", _] => count.parse().ok(),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_model_is_its_name_and_not_its_number() {
        let cpuinfo = "processor\t: 0\nmodel\t\t: 85\nmodel name\t: A Chip @ 2.00GHz\n";
        assert_eq!(model_in(cpuinfo), Some("A Chip @ 2.00GHz"));
        assert_eq!(model_in("processor\t: 0\n"), None);
    }

    #[test]
    fn only_the_closing_lines_count() {
        let output = "\
running 120 tests
test result: ok. 100 passed; 0 failed; 20 ignored; 0 measured; 7 filtered out; finished in 0.51s
test result: FAILED. 20 passed; 1 failed; 0 ignored; 1 filtered out; finished in 9.02s
  ✓  9 [node] › tests/own/stages.spec.ts:13:1 › 7 passed (2.1s)
  1 skipped
  3 passed (1.2m)";
        assert_eq!(passed_tests(output), 123);
    }
}
