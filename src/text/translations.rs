//! Checks the translations. Each key must be listed as retired, or exist in the English file and have the
//! same placeholders there.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value as Json, json};

use crate::sim::scenario::Shipped;

type Words = BTreeMap<String, Json>;

/// Returns the placeholder names of each form of a sentence. `{count}`, which selects the plural form, may be
/// omitted.
fn placeholders(sentence: &Json) -> BTreeSet<BTreeSet<&str>> {
    let forms = sentence.as_object();
    let texts = match forms {
        Some(forms) => forms.values().filter_map(Json::as_str).collect(),
        None => Vec::from_iter(sentence.as_str()),
    };
    let names = texts.into_iter().map(|text| {
        let names = text
            .split('{')
            .skip(1)
            .filter_map(|it| it.split('}').next());
        names
            .filter(|name| forms.is_none() || *name != "count")
            .collect()
    });
    names.collect()
}

/// The keys that are no longer used but are still accepted in a translation, one per line.
const RETIRED: &str = include_str!("retired.txt");

/// Returns the errors in a translation of one file.
fn mistakes(english: &Words, translated: &Words) -> Vec<String> {
    let mistake = |(key, sentence): (&String, &Json)| {
        let Some(original) = english.get(key) else {
            return (!RETIRED.lines().any(|retired| retired == key))
                .then(|| format!("{key} is not in the English file"));
        };
        let is_alike = original.is_object() == sentence.is_object()
            && placeholders(original) == placeholders(sentence);
        (!is_alike).then(|| format!("{key} has not the names or the forms of “{original}”"))
    };
    translated.iter().filter_map(mistake).collect()
}

fn words(path: &Path) -> Words {
    let text =
        fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    serde_json::from_str(&text).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Returns all strings in the JSON of a shipped scenario and of its story file.
fn texts_of(name: &str) -> BTreeSet<String> {
    fn texts(value: &Json, found: &mut BTreeSet<String>) {
        match value {
            Json::String(text) => {
                found.insert(text.clone());
            }
            Json::Array(values) => values.iter().for_each(|it| texts(it, found)),
            Json::Object(fields) => fields.values().for_each(|it| texts(it, found)),
            _ => {}
        }
    }
    let mut found = BTreeSet::new();
    let file = Shipped::by_name(name).unwrap_or_else(|| panic!("no scenario {name} ships"));
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/lesson/stories");
    let story = fs::read_to_string(folder.join(name).with_extension("json"));
    for json in [file.json(), &story.unwrap_or_else(|_| String::from("[]"))] {
        texts(&serde_json::from_str(json).expect("it ships"), &mut found);
    }
    found
}

/// The JSON files of a folder, if it is there.
fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten();
    let paths = entries.map(|entry| entry.expect("it can be listed").path());
    paths
        .filter(|path| path.extension().is_some_and(|it| it == "json"))
        .collect()
}

#[test]
fn translations_say_what_the_english_files_say() {
    let texts = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/text");
    let entries = fs::read_dir(&texts).expect("it is a folder");
    let folders = entries.map(|entry| entry.expect("it can be listed").path());
    for folder in folders.filter(|path| path.is_dir()) {
        for file in files(&folder) {
            let name = file.file_name().expect("it is a file");
            // A translation may still use this file's former name.
            let name = if name == "bench.json" {
                "workbench.json".as_ref()
            } else {
                name
            };
            let english = words(&texts.join("en").join(name));
            let mistakes = mistakes(&english, &words(&file));
            assert!(mistakes.is_empty(), "{}: {mistakes:#?}", file.display());
        }
        for file in files(&folder.join("stories")) {
            let name = file
                .file_stem()
                .and_then(|it| it.to_str())
                .expect("it is a file");
            let found = texts_of(name);
            let strays: Vec<String> = words(&file)
                .into_keys()
                .filter(|it| !found.contains(it))
                .collect();
            assert!(strays.is_empty(), "{} has not {strays:#?}", file.display());
        }
    }
}

#[test]
fn a_key_a_name_or_a_form_too_many_is_found() {
    let of = |json: Json| serde_json::from_value::<Words>(json).expect("it is an object");
    let english = of(json!({
        "vote": "vote for {candidate} in term {term}",
        "ticks": { "one": "{count} tick", "other": "{count} ticks" },
    }));
    let good = of(json!({
        "vote": "Stimme in Periode {term} für {candidate}",
        "ticks": { "one": "ein Tick", "other": "{count} Ticks" },
    }));
    assert_eq!(mistakes(&english, &good), [""; 0]);
    let wrong = [
        json!({ "votes": "Stimme" }),
        json!({ "vote": "Stimme für {candidate}" }),
        json!({ "vote": "Stimme für {kandidat} in Periode {term}" }),
        json!({ "ticks": "{count} Ticks" }),
        json!({ "ticks": { "one": "ein Tick", "other": "{ticks} Ticks" } }),
    ];
    for wrong in wrong {
        assert_eq!(mistakes(&english, &of(wrong.clone())).len(), 1, "{wrong}");
    }
}
