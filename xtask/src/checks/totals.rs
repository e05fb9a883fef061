//! Counts the tests that have passed, from the closing lines of the test runners.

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
    fn only_the_closing_lines_count() {
        let output = "\
running 120 tests
test result: ok. 100 passed; 0 failed; 20 ignored; 0 measured; 7 filtered out; finished in 0.51s
test result: FAILED. 20 passed; 1 failed; 0 ignored; 1 filtered out; finished in 9.02s
  ✓  9 [chromium] › tests/own/stages.spec.ts:13:1 › 7 passed (2.1s)
  1 skipped
  3 passed (1.2m)";
        assert_eq!(passed_tests(output), 123);
    }
}
