//! Gives the sentences of stories and tables to this package, with their translations.

use raftarium_sentence::generate;

/// The files of `src/text/en` that this package uses.
const SUBJECTS: &[&str] = &["figure", "figure-labels", "narration", "notes"];

fn main() {
    let text = generate::text_package();
    for subject in SUBJECTS {
        generate::sentences(&text.join("en"), subject);
    }
    #[cfg(feature = "adapters")]
    generate::write("translations.rs", &translations::list(&text));
}

/// Only the command line and the adapters have translations, so editing one rebuilds nothing for `serve`.
#[cfg(feature = "adapters")]
mod translations {
    use std::collections::BTreeSet;
    use std::fmt::Write as _;
    use std::path::Path;

    use polib::message::MessageView;

    /// The subjects whose sentences can occur in the picture of a story or a table.
    const DRAWN: [&str; 9] = [
        "bugs",
        "figure",
        "figure-labels",
        "language",
        "narration",
        "notes",
        "statements",
        "variants",
        "violations",
    ];

    /// Returns the source code of the languages in `src/extras/figures/translation.rs`.
    pub(super) fn list(folder: &Path) -> String {
        // Watching the folder would also watch the page's labels. So a new language needs any other change to count.
        let entries = std::fs::read_dir(folder).expect("it is part of the package");
        let files: BTreeSet<_> = entries.flatten().map(|entry| entry.path()).collect();
        let mut code = String::from("&[\n");
        for file in files
            .iter()
            .filter(|file| file.extension().is_some_and(|it| it == "po"))
        {
            println!("cargo:rerun-if-changed={}", file.display());
            let catalogue = polib::po_file::parse(file)
                .unwrap_or_else(|error| panic!("{}: {error}", file.display()));
            let entries: BTreeSet<String> = catalogue.messages().filter_map(entry).collect();
            let (name, entries) = (
                file.file_stem().expect("it has a name").to_string_lossy(),
                String::from_iter(entries),
            );
            let name = name.replace('_', "-");
            writeln!(
                code,
                "Language {{ code: {name:?}, entries: &[\n{entries}] }},"
            )
            .expect("it is a string");
        }
        code + "]\n"
    }

    fn entry(message: &dyn MessageView) -> Option<String> {
        let key = message.msgctxt()?;
        let english = [
            message.msgid(),
            message.msgid_plural().unwrap_or(message.msgid()),
        ];
        let forms: [&str; 2] = match message.msgstr_plural() {
            Ok(forms) => [forms.first()?, forms.last()?],
            Err(_) => [message.msgstr().ok()?; 2],
        };
        let is_drawn = DRAWN.contains(&key.split_once('.')?.0) && !key.ends_with("_effect");
        let fits = |form: &&str| !form.is_empty() && placeholders(form) == placeholders(english[1]);
        (is_drawn && !message.is_fuzzy() && forms.iter().all(fits))
            .then(|| format!("Entry {{ key: {key:?}, english: {english:?}, forms: {forms:?} }},\n"))
    }

    /// A plural form may omit `{count}`.
    fn placeholders(form: &str) -> BTreeSet<&str> {
        form.split(['{', '}'])
            .skip(1)
            .step_by(2)
            .filter(|name| *name != "count")
            .collect()
    }
}
