//! Tests that no library has tests of a kind that its manifest switches off, because nothing would run them.

use std::fs;
use std::path::Path;

use serde_json::Value;

use crate::process::{cargo, files_below, output_of};

#[test]
fn a_library_without_a_test_target_has_no_such_tests() {
    let metadata = output_of(cargo().args(["metadata", "--no-deps", "--format-version=1"]));
    let metadata: Value = serde_json::from_str(&metadata.unwrap()).unwrap();
    let packages = metadata["packages"].as_array().unwrap().iter();
    let targets = packages.flat_map(|package| package["targets"].as_array().unwrap());
    let libraries: Vec<_> = targets.filter(|it| it["kind"][0] == "lib").collect();
    assert!(libraries.iter().any(|library| library["test"] == false));

    let mut faults = Vec::new();
    for library in libraries {
        let entry = Path::new(library["src_path"].as_str().unwrap());
        let folder = entry.parent().unwrap();
        let mut sources = files_below(folder);
        sources.retain(|file| file.extension().is_some_and(|ending| ending == "rs"));
        // These files are test programs of their own.
        sources.retain(|file| !file.starts_with(folder.join("tests")));
        for source in sources {
            let code = fs::read_to_string(&source).unwrap();
            for (setting, sign) in [
                ("test", "#[test]"),
                ("doctest", "/// ```"),
                ("doctest", "//! ```"),
            ] {
                if library[setting] == false && code.contains(sign) {
                    let source = source.display();
                    faults.push(format!(
                        "{source} has {sign}, so remove `{setting} = false`"
                    ));
                }
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}
