//! Checks that modules import only downwards, which the compiler checks only between packages.

use std::fs;
use std::path::{Path, PathBuf};

#[test]
fn the_modules_of_go_test_import_downwards() {
    let order = "paths contents selection settings excerpt races daemons package runner summary \
                 recording text explanation campaign";
    for prefix in ["super::", "go_test::"] {
        assert_eq!(
            faults_in("src/cli/programs/go_test", prefix, order),
            [""; 0]
        );
    }
}

#[test]
fn the_modules_of_the_grader_import_downwards() {
    let order = "options identity codes lines names number points files table moodle entry list columns \
                 matching folders class student copies marker questions earlier marks gradebook \
                 sheet watch replacing";
    for prefix in ["super::", "crate::"] {
        assert_eq!(faults_in("src/extras/grading", prefix, order), [""; 0]);
    }
}

#[test]
fn a_module_that_is_missing_from_the_order_is_a_fault() {
    let faults = faults_in("src/cli/programs/go", "super::", "tokens code");
    assert_eq!(faults, ["packages has no place in the order"]);
}

/// Returns each module that `order` lacks, and each place where a module names one that follows it in `order`.
fn faults_in(folder: &str, prefix: &str, order: &str) -> Vec<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder);
    let order: Vec<&str> = order.split(' ').collect();
    let mut found = Vec::new();
    for module in modules_of(&folder) {
        if !order.contains(&module.as_str()) {
            found.push(format!("{module} has no place in the order"));
        }
    }
    for (level, module) in order.iter().enumerate() {
        for file in files_of(&folder.join(module)) {
            let source = fs::read_to_string(&file).expect("the module exists");
            let code: String = (source.lines().map(str::trim))
                .filter(|line| !line.starts_with("//"))
                .collect();
            let names = code.split(prefix).skip(1).flat_map(first_names);
            let upward = names.filter(|name| order[level + 1..].contains(name));
            found.extend(upward.map(|name| format!("{} imports {name}", file.display())));
        }
    }
    found
}

/// Returns the modules that a folder's `lib.rs` or `mod.rs` declares, apart from its tests.
fn modules_of(folder: &Path) -> Vec<String> {
    let root = fs::read_to_string(folder.join("lib.rs"))
        .or_else(|_| fs::read_to_string(folder.join("mod.rs")))
        .expect("the folder is a module");
    root.lines()
        .filter(|line| line.starts_with("mod ") || line.starts_with("pub"))
        .filter_map(|line| line.split_once("mod ")?.1.strip_suffix(';'))
        .filter(|name| *name != "tests")
        .map(str::to_owned)
        .collect()
}

/// Returns the first name of a path, or of each path in braces.
fn first_names(path: &str) -> Vec<&str> {
    if let Some((list, _)) = path.strip_prefix('{').and_then(|list| list.split_once(';')) {
        return list.split(',').flat_map(first_names).collect();
    }
    let ends_name = |next: char| !next.is_alphanumeric() && next != '_';
    path.trim_start().split(ends_name).take(1).collect()
}

fn files_of(module: &Path) -> Vec<PathBuf> {
    let Ok(entries) = fs::read_dir(module) else {
        return vec![module.with_extension("rs")];
    };
    entries
        .map(|entry| entry.expect("it is readable").path())
        .filter(|path| path.is_dir() || path.extension().is_some_and(|ending| ending == "rs"))
        .flat_map(|path| files_of(&path))
        .collect()
}
