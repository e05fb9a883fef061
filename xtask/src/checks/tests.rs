use super::*;
use crate::programs::{CHROMEDRIVER, CHROMIUM, FIREFOX, GO, NODE, NPM};

fn chosen(names: &[&str]) -> Vec<&'static Check> {
    let names: Vec<String> = names.iter().map(ToString::to_string).collect();
    choose(&names)
}

fn names_of(checks: &[&Check]) -> Vec<&'static str> {
    checks.iter().map(|check| check.name).collect()
}

fn status<'a>(finished: &'a [Finished], name: &str) -> &'a Status {
    let check = finished.iter().find(|check| check.name == name);
    &check.expect("the check was chosen").status
}

#[test]
fn each_check_has_its_own_name_and_follows_the_checks_that_it_needs() {
    for (position, check) in CHECKS.iter().enumerate() {
        let earlier = |name: &str| CHECKS[..position].iter().find(|it| it.name == name);
        assert!(earlier(check.name).is_none(), "{}", check.name);
        for name in check.after {
            let needed = earlier(name).unwrap_or_else(|| panic!("{name}"));
            assert!(
                PHASES[0].contains(&needed.lane),
                "{} and {name}",
                check.name
            );
        }
    }
}

#[test]
fn earlier_names_of_checks_are_accepted() {
    let names = "quick format lint-page lint-go lint-python lint lint-wasm native packages bench doc types \
                 viewer size wasm-chromium wasm-firefox page page-firefox page-webkit docs embeds";
    for name in names.split(' ') {
        assert_eq!(names_of(&chosen(&[name])).last(), Some(&name));
    }
}

#[test]
fn the_first_tier_needs_only_node_and_chromium() {
    for check in chosen(&[]) {
        for need in check.needs {
            let allowed = [&NODE, &NPM, &CHROMIUM, &CHROMEDRIVER];
            assert!(allowed.contains(need), "{} needs {need}", check.name);
        }
    }
}

#[test]
fn all_chooses_every_check_that_is_not_part_of_another() {
    let all = names_of(&chosen(&[ALL, "page-short"]));
    let every = CHECKS.iter().map(|check| check.name);
    let left_out: Vec<&str> = every.filter(|name| !all.contains(name)).collect();
    assert_eq!(
        left_out.join(" "),
        "quick site-dev native-short page-short wasm-short page-more windows"
    );
}

#[test]
fn a_missing_program_skips_only_its_checks_and_fails_the_run() {
    let checks = chosen(&["native", "native-go", "lint-go", "page-firefox"]);
    let missing = [&GO, &FIREFOX];
    let finished = in_lanes(&checks, &missing, |_| true);
    assert_eq!(status(&finished, "native"), &Status::Passed);
    assert_eq!(status(&finished, "site"), &Status::Passed);
    let reason = "it needs Go 1.19 or later".to_owned();
    assert_eq!(status(&finished, "lint-go"), &Status::Skipped(reason));
    assert_eq!(counts(&finished), "2 passed, 0 failed, 3 skipped");
    let error = conclusion(&finished, &missing).unwrap_err().to_string();
    assert!(error.contains("Go 1.19 or later, Firefox"), "{error}");
}

#[test]
fn without_firefox_the_other_sites_are_tested_after_their_input() {
    let finished = in_lanes(&chosen(&["embeds"]), &[&FIREFOX], |_| true);
    let mut names: Vec<&str> = finished.iter().map(|check| check.name).collect();
    // These two run side by side, so either may finish first.
    names[2..4].sort_unstable();
    assert_eq!(
        names.join(" "),
        "site shipped embeds-node embeds-python embeds"
    );
    assert_eq!(counts(&finished), "4 passed, 0 failed, 1 skipped");
}

#[test]
fn a_failed_build_skips_the_checks_of_its_output() {
    let checks = chosen(&["format", "page", "lint-page"]);
    let finished = in_lanes(&checks, &[], |check| check.name != "site");
    assert!(matches!(status(&finished, "page"), Status::Skipped(_)));
    assert_eq!(counts(&finished), "2 passed, 1 failed, 1 skipped");
    assert!(conclusion(&finished, &[]).is_err());
}

#[test]
fn a_check_that_the_system_cannot_have_is_skipped_without_failing_the_run() {
    let finished = [Finished {
        name: "page-webkit",
        status: Status::Impossible,
    }];
    assert_eq!(counts(&finished), "0 passed, 0 failed, 1 skipped");
    assert!(conclusion(&finished, &[]).is_ok());
}

#[test]
fn with_another_rust_linters_only_warn_and_tests_still_fail() {
    let mut finished = in_lanes(&chosen(&["format", "lint", "doc"]), &[], |_| false);
    assert!(conclusion(&finished, &[]).is_err());
    allow_for_another_rust(&mut finished);
    assert_eq!(
        counts(&finished),
        "0 passed, 0 failed, 0 skipped, 3 with warnings"
    );
    assert!(conclusion(&finished, &[]).is_ok());

    let mut finished = in_lanes(&chosen(&["native"]), &[], |_| false);
    allow_for_another_rust(&mut finished);
    assert!(conclusion(&finished, &[]).is_err());
}

#[test]
fn no_check_needs_one_that_another_rust_may_fail() {
    for name in FOR_PINNED_RUST {
        assert_eq!(names_of(&chosen(&[name])).last(), Some(name));
        assert!(CHECKS.iter().all(|check| !check.after.contains(name)));
    }
}

#[test]
fn every_check_runs_and_those_in_real_time_run_last() {
    let checks = chosen(&[ALL]);
    let finished = in_lanes(&checks, &[], |_| true);
    assert_eq!(finished.len(), checks.len());
    let is_in_real_time =
        |check: &Finished| check.name.starts_with("real-time") || check.name == "packages";
    assert!(finished.iter().map(is_in_real_time).is_sorted());
}
