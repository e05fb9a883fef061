//! Collects the licences of all code in the shipped files: our own, the crates in the wasm or the program, and the
//! npm packages in the scripts. The texts come from the packages themselves.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::process::{Failure, cargo, output_of, root, www};

/// The page's dependencies that contribute no code to any script.
const NOT_INSIDE: &[&str] = &["@lit-labs/ssr-dom-shim", "@types/trusted-types"];

/// Raftarium's own licence files.
pub(super) const OURS: [&str; 2] = ["LICENSE-MIT", "LICENSE-APACHE"];

/// The licences of the standard library, and of the crates that it brings into the wasm, which Cargo does not list.
/// They are copied from the toolchain's `COPYRIGHT-library.html`. `tests/embeds/licences.mjs` finds a missing crate.
const STANDARD_LIBRARY: &str = include_str!("standard-library.txt");

/// Returns all licences for a Rust target as one text. It includes ours, so that one file beside a script is enough.
pub(super) fn text(system: &str) -> Result<String, Failure> {
    let mut parts = crates(system)?;
    for name in &scripts()? {
        let folder = www().join("node_modules").join(name);
        let about = read(&folder.join("package.json"))?;
        let about: Value = serde_json::from_str(&about).unwrap_or_default();
        let version = about["version"].as_str().unwrap_or_default();
        let licence = about["license"].as_str().unwrap_or_default();
        parts.insert(
            format!("{name} {version}"),
            Part {
                licence: licence.to_owned(),
                folder,
            },
        );
    }
    let mut text = String::from(
        "These are the licences of Raftarium, and of the packages whose code its files contain.\n",
    );
    let _ = write!(text, "\n{:=<78}\nRaftarium: MIT OR Apache-2.0\n", "");
    for name in OURS {
        let _ = write!(text, "\n{}\n", read(&root().join(name))?.trim());
    }
    let _ = write!(text, "\n{STANDARD_LIBRARY}");
    for (name, Part { licence, folder }) in parts {
        let _ = write!(text, "\n{:=<78}\n{name}: {licence}\n", "");
        let files = texts_in(&folder)?;
        let mut texts = Vec::new();
        for file in &files {
            texts.push(read(file)?);
        }
        if texts.is_empty() {
            texts.extend(in_its_script(&folder, &licence)?);
        }
        if texts.is_empty() {
            return Err(Failure::new(
                format!("{name} has no file with its licence"),
                format!("look into {}", folder.display()),
            ));
        }
        for each in texts {
            let _ = write!(text, "\n{}\n", each.trim());
        }
    }
    Ok(text)
}

/// Returns the npm packages that end up in scripts. The program also contains a script, for its reports.
fn scripts() -> Result<Vec<String>, Failure> {
    let lock = read(&www().join("package-lock.json"))?;
    let lock: Value = serde_json::from_str(&lock).unwrap_or_default();
    let packages = lock["packages"].as_object().into_iter().flatten();
    Ok(packages
        .filter(|(_, package)| package["dev"] != true)
        .filter_map(|(path, _)| path.strip_prefix("node_modules/"))
        .filter(|name| !NOT_INSIDE.contains(name))
        .map(str::to_owned)
        .collect())
}

/// Returns a licence text for an MIT package without a licence file: the header comment of its main script,
/// which names the authors, followed by the terms of the MIT licence.
fn in_its_script(folder: &Path, licence: &str) -> Result<Option<String>, Failure> {
    let about = folder.join("package.json");
    if licence != "MIT" || !about.exists() {
        return Ok(None);
    }
    let about: Value = serde_json::from_str(&read(&about)?).unwrap_or_default();
    let script = read(&folder.join(about["main"].as_str().unwrap_or("index.js")))?;
    let said = script
        .strip_prefix("/*!")
        .and_then(|it| it.split_once("*/"));
    let ours = read(&root().join("LICENSE-MIT"))?;
    let terms = ours
        .find("Permission is hereby granted")
        .map(|at| &ours[at..]);
    Ok(said
        .zip(terms)
        .map(|((said, _), terms)| format!("{}\n\n{terms}", said.trim())))
}

/// A crate or an npm package whose code is in the shipped files.
struct Part {
    /// The licence's SPDX expression.
    licence: String,
    folder: PathBuf,
}

/// Returns the crates that are compiled in for a target, by name and version.
fn crates(system: &str) -> Result<BTreeMap<String, Part>, Failure> {
    let output = output_of(cargo().args([
        "metadata",
        "--locked",
        "--format-version",
        "1",
        "--filter-platform",
        system,
    ]));
    let metadata: Value = output
        .and_then(|text| serde_json::from_str(&text).ok())
        .ok_or_else(|| {
            Failure::new(
                "cargo could not list the crates",
                "run `cargo metadata --locked` to see why",
            )
        })?;
    let items = |value: &Value| value.as_array().cloned().unwrap_or_default();
    let id = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let packages: BTreeMap<String, Value> = items(&metadata["packages"])
        .into_iter()
        .map(|package| (id(&package["id"]), package))
        .collect();
    let nodes: BTreeMap<String, Value> = items(&metadata["resolve"]["nodes"])
        .into_iter()
        .map(|node| (id(&node["id"]), node))
        .collect();
    let is_macro = |package: &Value| {
        items(&package["targets"])
            .iter()
            .any(|target| items(&target["kind"]).contains(&Value::from("proc-macro")))
    };
    let is_inside = |id: &String| packages.get(id).is_some_and(|package| !is_macro(package));

    let mut seen = BTreeSet::new();
    let mut next: Vec<String> = packages
        .iter()
        .filter(|(_, package)| {
            let name = package["name"].as_str().unwrap_or_default();
            name == "raftarium" || name.starts_with("raftarium-wasm-")
        })
        .map(|(id, _)| id.clone())
        .collect();
    while let Some(each) = next.pop() {
        if !is_inside(&each) || !seen.insert(each.clone()) {
            continue;
        }
        for dep in items(&nodes.get(&each).unwrap_or(&Value::Null)["deps"]) {
            let runs = items(&dep["dep_kinds"])
                .iter()
                .any(|kind| kind["kind"].is_null());
            if runs {
                next.push(id(&dep["pkg"]));
            }
        }
    }
    Ok(seen
        .iter()
        .filter_map(|id| packages.get(id))
        // Skip the workspace's own crates, which have no `source`.
        .filter(|package| !package["source"].is_null())
        .map(|package| {
            let name = format!("{} {}", id(&package["name"]), id(&package["version"]));
            let folder = Path::new(package["manifest_path"].as_str().unwrap_or_default())
                .parent()
                .map_or_else(PathBuf::new, Path::to_owned);
            let licence = id(&package["license"]);
            (name, Part { licence, folder })
        })
        .collect())
}

fn texts_in(folder: &Path) -> Result<Vec<PathBuf>, Failure> {
    let entries = fs::read_dir(folder).map_err(|error| Failure::file(folder, &error))?;
    let mut found: Vec<PathBuf> = entries
        .filter_map(|entry| Some(entry.ok()?.path()))
        .filter(|path| {
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            let name = name.to_lowercase();
            path.is_file()
                && ["licen", "copying", "unlicense"]
                    .iter()
                    .any(|word| name.starts_with(word))
        })
        .collect();
    found.sort();
    Ok(found)
}

fn read(path: &Path) -> Result<String, Failure> {
    fs::read_to_string(path).map_err(|error| Failure::file(path, &error))
}
