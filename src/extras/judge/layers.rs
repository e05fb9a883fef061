//! Tests that the imports between the judge's folders point down.

use std::fs;
use std::path::{Path, PathBuf};

/// The folders, from the bottom up.
const LAYERS: [&str; 6] = ["data", "checks", "engine", "stages", "mit", "wording"];

/// Returns the source files in a folder and below it, without the tests, which may use every layer.
fn sources(folder: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path
            .file_stem()
            .unwrap()
            .to_string_lossy()
            .ends_with("tests")
        {
            continue;
        }
        if path.is_dir() {
            files.extend(sources(&path));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            files.push(path);
        }
    }
    files
}

/// Returns a file's code, without its comments and its tests.
fn code(path: &Path) -> String {
    let text = fs::read_to_string(path).unwrap();
    let lines = text.lines().take_while(|&line| line != "mod tests {");
    lines
        .filter(|line| !line.trim_start().starts_with("//"))
        .collect()
}

fn words(code: &str) -> impl Iterator<Item = &str> {
    code.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
        .filter(|word| !word.is_empty())
}

/// Returns the layer of a name in the package's root, which is a folder or something that `lib.rs` takes from one.
fn layer_of(name: &str, lib: &str) -> Option<usize> {
    let place = |name| LAYERS.iter().position(|&layer| layer == name);
    let mut imports = lib
        .split(';')
        .filter_map(|item| Some(item.split_once("use ")?.1));
    place(name).or_else(|| {
        place(words(imports.find(|path| words(path).any(|word| word == name))?).next()?)
    })
}

/// Returns the names that a module at this depth takes from the package's root.
fn taken_from_root(code: &str, depth: usize) -> Vec<&str> {
    let mut names = Vec::new();
    for root in ["crate::", &"super::".repeat(depth)] {
        for path in code.split(root).skip(1) {
            let count = if path.starts_with('{') { usize::MAX } else { 1 };
            names.extend(words(path.split(';').next().unwrap()).take(count));
        }
    }
    names
}

#[test]
fn imports_point_down() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let lib = code(&root.join("lib.rs"));
    let mut upward = Vec::new();
    for path in sources(root) {
        let parts: Vec<_> = path.strip_prefix(root).unwrap().iter().collect();
        if ["build.rs", "lib.rs", "layers.rs"]
            .iter()
            .any(|&name| parts == [name])
        {
            continue;
        }
        let own = LAYERS.iter().position(|&layer| parts[0] == layer);
        assert!(own.is_some(), "{} is in no layer", path.display());
        let depth = parts.len() - usize::from(path.ends_with("mod.rs"));
        for name in taken_from_root(&code(&path), depth) {
            if layer_of(name, &lib) > own {
                upward.push(format!("{} uses {name}", path.display()));
            }
        }
    }
    assert!(upward.is_empty(), "{upward:#?}");
}

#[test]
fn an_import_is_found_behind_a_group_an_alias_or_super() {
    let lib = "mod data;pub use data::run::Run;pub use engine::{Judge, Order};";
    let code = "use crate::{Judge, Run};use super::stages;super::super::mit::adjust();";
    let layers = taken_from_root(code, 2)
        .into_iter()
        .map(|name| LAYERS[layer_of(name, lib).unwrap()]);
    assert_eq!(layers.collect::<Vec<_>>(), ["engine", "data", "mit"]);
}
