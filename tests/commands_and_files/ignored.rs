//! Checks that `cargo xtask test all` finds each ignored test, which it does by the names of the test's modules.

use std::process::Command;

use crate::program::stdout;

const LANGUAGES: [&str; 3] = ["with_go", "with_node", "with_python"];

/// Returns the names of this program's tests.
fn listed(options: &[&str]) -> Vec<String> {
    let mut tests = Command::new(std::env::current_exe().expect("this program has a path"));
    let list = tests.arg("--list").args(options).output();
    let list = list.expect("this program can be started");
    let lines = stdout(&list).lines();
    let names = lines.filter_map(|line| line.strip_suffix(": test"));
    names.map(str::to_owned).collect()
}

#[test]
fn a_test_is_ignored_if_and_only_if_its_modules_name_a_language_or_real_time() {
    let (all, ignored) = (listed(&[]), listed(&["--ignored"]));
    assert!(!ignored.is_empty() && ignored.len() < all.len(), "{all:?}");
    for name in &all {
        let is_in = |module: &str| name.contains(&format!("{module}::"));
        let languages = LANGUAGES.into_iter().filter(|module| is_in(module)).count();
        assert!(languages <= 1, "{name} needs more than one language");
        let has_needs = languages == 1 || is_in("real_time");
        assert_eq!(ignored.contains(name), has_needs, "{name}");
    }
}

/// A check selects its tests by these words, and would pass if it found none. Windows lacks most of these tests.
#[cfg(unix)]
#[test]
fn each_language_has_tests_with_and_without_real_time_where_the_checks_look() {
    let ignored = listed(&["--ignored"]);
    for language in LANGUAGES {
        let names = ignored.iter().filter(|name| name.contains(language));
        let (timed, others): (Vec<_>, Vec<_>) = names.partition(|it| it.contains("real_time::"));
        assert!(!timed.is_empty() && !others.is_empty(), "{language}");
        for name in timed {
            assert!(name.contains(&format!("{language}::real_time::")), "{name}");
        }
    }
}
