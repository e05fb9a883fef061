//! Chooses the address of the *live script*, which a reader's browser fetches for "Take over" and for our tags.
//!
//! | the author's setting | with the npm package | with the native program, which has no script |
//! |---|---|---|
//! | none | our script is copied into the site | no "Take over" |
//! | `script = "a.js"` | `a.js` | `a.js` |
//! | the same, but `a.js` is missing | a warning, and our script | a warning, and `a.js`, which may be added later |
//! | `script = false` | no "Take over" | no "Take over" |
//!
//! The table holds for generators that publish the files of a folder, as mdBook and `VitePress` do. For others, there
//! is only [`warn_unless_nearby`].
//!
//! "Take over" is the button that turns a figure into a running cluster. The *tags* are our HTML elements, such as
//! `<raft-cluster>`. A *generator* is the tool that builds the author's site.

use std::path::{Path, PathBuf};

use percent_encoding::percent_decode_str;
use serde::Deserialize;
use serde_json::Value;

use super::install::install;
use crate::adapters::Host;
use crate::adapters::report::NotesReport;

/// A site whose generator publishes the files of a folder unchanged.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct PublishedSite {
    /// That folder, such as mdBook's `src`.
    pub(crate) public_folder: PathBuf,
    /// The beginning of those files' addresses, such as `/course/`. It is empty if addresses are relative to the site.
    pub(crate) base: String,
    /// The file with the author's settings, which warnings name.
    pub(crate) settings_file: String,
    /// True if the site's theme puts one of our scripts into every page. The site then needs no second one.
    pub(crate) loads_script: bool,
}

impl PublishedSite {
    /// Returns the script's address, as in the table above. `setting` is the author's value for `script`, or null.
    pub(crate) fn choose_script(
        &self,
        host: &dyn Host,
        setting: &Value,
        report: &mut NotesReport,
    ) -> Option<String> {
        match setting.as_str() {
            Some("") => None,
            Some(address) if !self.loads_script && self.lacks(host, address) => {
                Some(self.replace_missing(host, address, report))
            }
            Some(address) => Some(address.into()),
            // From here on, the setting is no string: usually it is `false` or absent.
            None if setting == false || self.loads_script => None,
            None => self.supply_own(host, report),
        }
    }

    /// True if the address belongs to this site, but no file will be published there.
    fn lacks(&self, host: &dyn Host, address: &str) -> bool {
        match address.strip_prefix(&self.base).and_then(as_inner_path) {
            Some(path) => !host.exists(&self.public_folder.join(path)),
            None => false,
        }
    }

    /// Warns that the author's script is missing. Returns the address of ours if we can supply it, or else the
    /// author's.
    fn replace_missing(&self, host: &dyn Host, address: &str, report: &mut NotesReport) -> String {
        let own = self.supply_own(host, report);
        let effect = match own {
            Some(_) => "Raftarium's own script is used instead",
            None => "“Take over” will fail",
        };
        let folder = self.public_folder.file_name().unwrap_or_default().display();
        let message = format!(
            "The script `{address}` is not in the folder `{folder}`, so {effect}. Put it there, or remove `script`."
        );
        report.warn(&self.settings_file, None, &message);
        own.unwrap_or_else(|| address.into())
    }

    /// Copies the npm package's script into the site, and returns its address. The native program returns nothing.
    fn supply_own(&self, host: &dyn Host, report: &mut NotesReport) -> Option<String> {
        match install(host, &host.package_folder()?, &self.public_folder) {
            Ok(path) => Some(format!("{}{path}", self.base)),
            // The figures are still of use, for example in a build with read-only sources.
            Err(error) => {
                let message = format!("The script for “Take over” was not written: {error}.");
                report.warn(&self.settings_file, None, &message);
                None
            }
        }
    }
}

/// Checks a script's address for a generator that does not say where its page will go. The usual places are the working
/// folder, and a folder in it such as `site`. `file` is the name for the warning.
pub(crate) fn warn_unless_nearby(
    host: &dyn Host,
    address: &str,
    file: &str,
    report: &mut NotesReport,
) {
    let Some(path) = as_inner_path(address) else {
        return;
    };
    let mut folders = host.names_in(Path::new(".")).unwrap_or_default();
    folders.push(".".into());
    if !folders
        .iter()
        .any(|folder| host.exists(&Path::new(folder).join(&path)))
    {
        let message = format!(
            "The script `{address}` was not found here. “Take over” will fail unless you publish it with the page."
        );
        report.warn(file, None, &message);
    }
}

/// True for an address such as `/a.js` or `https://example.org/a.js`, which is the same for every page.
pub(crate) fn is_absolute(address: &str) -> bool {
    address.starts_with('/') || address.contains("://")
}

/// Turns `my%20js/a.js?v=2` into `my js/a.js`. Returns nothing for an address that leaves its folder, which we can't check.
fn as_inner_path(address: &str) -> Option<PathBuf> {
    if is_absolute(address) || address.starts_with("../") {
        return None;
    }
    let path = address.split(['?', '#']).next()?;
    Some(
        percent_decode_str(path)
            .decode_utf8_lossy()
            .into_owned()
            .into(),
    )
}
