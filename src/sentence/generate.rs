//! Turns JSON files into Rust, for build scripts. Each function panics if a file is missing or invalid.
#![expect(
    clippy::missing_panics_doc,
    reason = "a build script fails by panicking"
)]

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

pub use jzon::JsonValue;

/// Writes `SUBJECT.rs` with the macro `text!` for the file `SUBJECT.json` in `folder`. `text!(key)` is the English
/// sentence as a literal. The macro's other rules serve `sentence!`.
pub fn sentences(folder: &Path, subject: &str) {
    let path = folder.join(subject).with_extension("json");
    println!("cargo:rerun-if-changed={}", path.display());
    let mut code = String::from("macro_rules! text {\n");
    for (key, value) in read(&path)
        .as_object()
        .expect("a subject is an object")
        .iter()
    {
        let mut names = BTreeSet::new();
        let forms = match [value, &value["other"], &value["one"]].map(JsonValue::as_str) {
            [Some(sentence), ..] => {
                writeln!(code, "({key}) => {{ {sentence:?} }};").expect("it is a string");
                sentence.to_owned()
            }
            [_, Some(other), Some(one)] => {
                names.insert("count");
                format!("{other}\0{one}")
            }
            // Only the page uses groups of sentences.
            _ => continue,
        };
        names.extend(forms.split(['{', '}']).skip(1).step_by(2));
        let placeholders: String = names
            .into_iter()
            .flat_map(|name| ["{", name, "}"])
            .collect();
        let entry = format!("{subject}.{key}\0{forms}");
        writeln!(code, "(placeholders {key}) => {{ {placeholders:?} }};").expect("it is a string");
        writeln!(code, "(entry {key}) => {{ {entry:?} }};").expect("it is a string");
    }
    write(&format!("{subject}.rs"), &(code + "}\n"));
}

/// Returns the source code of a Rust slice with a call `file(name, …, text)` for each JSON file in a folder, so
/// that a new file need not be named anywhere. `arguments` returns the code that goes between the name and the text.
///
/// Where the files' order matters, their names begin with a number, which is not part of `name`.
pub fn list(folder: &Path, arguments: impl Fn(&JsonValue) -> String) -> String {
    // Watch the folder, so that adding a file also triggers a rebuild.
    println!("cargo:rerun-if-changed={}", folder.display());
    let entries = fs::read_dir(folder).expect("the folder is part of the package");
    let files = entries.map(|entry| entry.expect("it can be listed").path());
    let mut files: Vec<PathBuf> = files
        .filter(|path| path.extension().is_some_and(|it| it == "json"))
        .collect();
    files.sort();
    let mut code = String::from("&[\n");
    for path in &files {
        let name = name_of(path);
        let json = read(path);
        let text = format!("include_str!({:?})", path.to_str().expect("UTF-8"));
        writeln!(code, "    file({name:?}, {}{text}),", arguments(&json)).expect("it is a string");
    }
    code + "]\n"
}

fn read(path: &Path) -> JsonValue {
    let json =
        fs::read_to_string(path).and_then(|text| jzon::parse(&text).map_err(io::Error::other));
    json.unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Writes generated code to a file in `OUT_DIR`, from where the package includes it.
pub fn write(name: &str, code: &str) {
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    fs::write(out.join(name), code).expect("the output folder is there");
}

/// Returns the folder of the package that is being built.
pub fn package() -> PathBuf {
    PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo sets it"))
}

/// Returns the folder of `raftarium-text`, on which the package that is being built must depend. A relative path would
/// not lead there from a published package.
pub fn text_package() -> PathBuf {
    let folder = env::var_os("DEP_RAFTARIUM_TEXT_FOLDER");
    PathBuf::from(folder.expect("the package depends on raftarium-text"))
}

/// Returns the name of a file without its extension and the number that it is sorted by.
fn name_of(path: &Path) -> &str {
    let stem = path.file_stem().and_then(|it| it.to_str()).expect("UTF-8");
    match stem.split_once('-') {
        Some((number, name)) if number.bytes().all(|it| it.is_ascii_digit()) => name,
        _ => stem,
    }
}
