//! Connects a book to the *live script*, which runs clusters in the reader's browser. These settings of `book.toml` count:
//!
//! ```toml
//! [preprocessor.raftarium]
//! script = "raftarium-light.js"     # a file in `src`, which a page fetches when it needs it
//!
//! [output.html]
//! additional-js = ["raftarium.js"]  # a file beside book.toml, which every page loads
//! ```

use std::cell::OnceCell;
use std::path::Path;

use serde_json::Value;

use super::script::{self, PublishedSite};
use super::tags::as_attribute;
use crate::adapters::Host;
use crate::adapters::report::NotesReport;

/// The advice for a tag in a book without a script.
pub(crate) const ADVICE: &str = "Put raftarium.js among the chapters, and write `script = \"raftarium.js\"` under [preprocessor.raftarium].";
/// The files of a theme into which an author may have put a script.
const TEMPLATES: [&str; 3] = ["head.hbs", "header.hbs", "index.hbs"];
const SCRIPTS: [&str; 4] = [
    "raftarium.js",
    "raftarium-light.js",
    "raftarium.mjs",
    "/standalone.js",
];

/// The live script of one book.
pub(crate) struct BookScript<'a> {
    host: &'a dyn Host,
    site: PublishedSite,
    /// The author's value for `script`, or null.
    setting: &'a Value,
    /// The address within the book. It is chosen on first use, so that a book without figures gets no new files.
    address: OnceCell<Option<String>>,
}

impl<'a> BookScript<'a> {
    /// `config` has the contents of `book.toml`, which is in the folder `root`.
    pub(crate) fn new(
        host: &'a dyn Host,
        root: &Path,
        source_folder: &Path,
        config: &'a Value,
    ) -> Self {
        Self {
            host,
            site: PublishedSite {
                public_folder: root.join(source_folder),
                base: String::new(),
                settings_file: "book.toml".into(),
                loads_script: theme_loads_script(host, root, &config["output"]["html"]),
            },
            setting: &config["preprocessor"]["raftarium"]["script"],
            address: OnceCell::new(),
        }
    }

    pub(crate) fn is_in_every_page(&self) -> bool {
        self.site.loads_script
    }

    /// Returns the script's address for a chapter: `a.js` is `../a.js` for `week/one.md`.
    pub(crate) fn seen_from(&self, chapter: &str, report: &mut NotesReport) -> Option<String> {
        let choose = || self.site.choose_script(self.host, self.setting, report);
        let address = self.address.get_or_init(choose).as_deref()?;
        if script::is_absolute(address) {
            return Some(address.into());
        }
        Some("../".repeat(folder_count(chapter)) + address)
    }

    /// mdBook copies the first chapter to `index.html` without correcting its links, so `../a.js` would leave the book.
    /// Returns a hidden element with the address within the book, if that chapter is in a folder and uses the script.
    /// `www/src/app/notes/live-script.ts` reads it.
    pub(crate) fn note_for_front_page(&self, chapter: &str) -> Option<String> {
        let address = self.address.get()?.as_deref()?;
        if script::is_absolute(address) || folder_count(chapter) == 0 {
            return None;
        }
        let address = as_attribute(address);
        Some(format!(
            r#"<div data-raft-script="{address}" hidden></div>"#
        ))
    }
}

fn folder_count(chapter: &str) -> usize {
    // mdBook may use Windows' separator, which `Path` does not know in wasm.
    let names = chapter
        .split(['/', '\\'])
        .filter(|name| !matches!(*name, "" | "."));
    names.count().saturating_sub(1)
}

/// `html` has the settings under `[output.html]`.
fn theme_loads_script(host: &dyn Host, root: &Path, html: &Value) -> bool {
    let is_ours = |file: &Value| file.as_str().is_some_and(|name| name.contains("raftarium"));
    if let Some(files) = html["additional-js"].as_array()
        && files.iter().any(is_ours)
    {
        return true;
    }
    let theme = root.join(html["theme"].as_str().unwrap_or("theme"));
    TEMPLATES.iter().any(|name| {
        let template = host.read(&theme.join(name)).unwrap_or_default();
        // The name may be in a `src`, or in code that adds the script.
        let text = String::from_utf8_lossy(&template);
        SCRIPTS.iter().any(|script| text.contains(script))
    })
}
