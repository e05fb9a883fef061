//! Lists the files that ship, so that a new one need not be named anywhere.
//!
//! Where their order matters, their names begin with a number. It is no part of the name that
//! the file has in menus, links and on the command line.
//!
//! And gives the sentences of `src/text` to the modules that say them, in the language that the variable
//! `RAFTARIUM_LANGUAGE` names.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

use serde_json::{Map, Value};

fn main() {
    println!("cargo:rerun-if-changed=build.rs");
    list("src/sim/scenario/shipped", "scenarios.rs", title);
    list("src/sim/scenario/shipped/flaws", "demonstrations.rs", title);
    list("src/sim/scenario/shipped/editions", "editions.rs", title);
    list("src/course/shipped", "test_files.rs", |_| String::new());
    list("src/lesson/stories", "stories.rs", |_| String::new());
    for subject in ["decisions", "notices", "requests"] {
        sentences(subject);
    }
}

/// Writes a macro: `text!(key)` is a sentence of this subject, as a literal. A translation that lacks it has it in
/// English.
fn sentences(subject: &str) {
    let mut sentences = Map::new();
    for language in ["en", &language()] {
        let folder = root().join("src/text").join(language);
        assert!(folder.is_dir(), "there is no {}", folder.display());
        println!("cargo:rerun-if-changed={}", folder.display());
        if let Some(Value::Object(more)) = read(&folder.join(subject).with_extension("json")) {
            sentences.extend(more);
        }
    }
    let mut text = String::from("macro_rules! text {\n");
    for (key, sentence) in sentences {
        // Those that have forms for several numbers are the page's.
        if let Some(sentence) = sentence.as_str() {
            writeln!(text, "    ({key}) => {{ {sentence:?} }};").expect("it is a string");
        }
    }
    text.push_str("}\n");
    write(&format!("{subject}.rs"), &text);
}

/// A folder in `src/text`.
fn language() -> String {
    println!("cargo:rerun-if-env-changed=RAFTARIUM_LANGUAGE");
    env::var("RAFTARIUM_LANGUAGE").unwrap_or_else(|_| String::from("en"))
}

/// Puts a scenario or its story into another language: `stories/NAME.json` has the English sentences, each with its
/// translation.
fn translate(value: &mut Value, sentences: &Map<String, Value>) {
    match value {
        Value::String(text) => {
            if let Some(Value::String(translated)) = sentences.get(text) {
                text.clone_from(translated);
            }
        }
        Value::Array(values) => values.iter_mut().for_each(|it| translate(it, sentences)),
        Value::Object(fields) => fields.values_mut().for_each(|it| translate(it, sentences)),
        _ => {}
    }
}

/// The title of a scenario: a menu of them needs no more, and reads none of the files.
fn title(scenario: &Value) -> String {
    let title = scenario["title"].as_str();
    format!("{:?}, ", title.expect("what ships has a title"))
}

/// Writes an expression with `file(name, …, text)` of each JSON file in a folder, in their order. What
/// comes between is what `more` says of it; `change` may change it, and says whether it did.
fn list(folder: &str, list: &str, more: impl Fn(&Value) -> String) {
    // Covers new files, too.
    println!("cargo:rerun-if-changed={folder}");
    let entries = fs::read_dir(root().join(folder)).expect("the folder is part of the package");
    let files = entries.map(|entry| entry.expect("it can be listed").path());
    let mut files: Vec<PathBuf> = files
        .filter(|path| path.extension().is_some_and(|it| it == "json"))
        .collect();
    files.sort();
    let mut text = String::from("&[\n");
    for path in &files {
        let name = name_of(path);
        let mut json = read(path).expect("it was listed just now");
        // An older edition has the words of today's.
        let story = name.split('.').next().unwrap_or(name);
        let words = root()
            .join("src/text")
            .join(language())
            .join("stories")
            .join(story);
        let words = read(&words.with_extension("json"));
        if let Some(Value::Object(words)) = &words {
            translate(&mut json, words);
        }
        let is_changed = words.is_some();
        let more = more(&json);
        if is_changed {
            let json = json.to_string();
            writeln!(text, "    file({name:?}, {more}{json:?}),")
        } else {
            let path = path.to_str().expect("UTF-8");
            writeln!(text, "    file({name:?}, {more}include_str!({path:?})),")
        }
        .expect("it is a string");
    }
    text.push_str("]\n");
    write(list, &text);
}

/// A JSON file, if it is there.
fn read(path: &Path) -> Option<Value> {
    let text = fs::read_to_string(path).ok()?;
    let json = serde_json::from_str(&text);
    Some(json.unwrap_or_else(|error| panic!("{}: {error}", path.display())))
}

fn write(name: &str, text: &str) {
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    fs::write(out.join(name), text).expect("the output folder is there");
}

fn root() -> PathBuf {
    PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo sets it"))
}

/// The name of a file without its ending and the number that it is sorted by.
fn name_of(path: &Path) -> &str {
    let stem = path.file_stem().and_then(|it| it.to_str()).expect("UTF-8");
    match stem.split_once('-') {
        Some((number, name)) if number.bytes().all(|it| it.is_ascii_digit()) => name,
        _ => stem,
    }
}
