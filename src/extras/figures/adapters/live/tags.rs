//! Sees to it that a tag such as `<raft-cluster>` works in built notes, or gets a warning.
//!
//! An adapter leaves tags as they are, and only the *live script* can draw them. If that script's address is known, the
//! page gets a *loader*: a hidden link to the script, and the small inline script that follows such links.

use crate::adapters::assets;
use crate::adapters::pages::page::{NotesPage, with_references};
use crate::adapters::pages::tags::{CLUSTER, WaitingTag, waiting_in_page};
use crate::adapters::report::NotesReport;
use crate::translation::Language;

/// The advice for a format such as PDF or EPUB.
pub(crate) const NO_SCRIPTS: &str =
    "This format runs no scripts, so write a code block or a link instead.";

/// Returns the loader, as one line of HTML. `www/src/app/notes/live-script.ts` reads it.
pub(crate) fn loader(address: &str, language: Language) -> String {
    let address = as_attribute(address);
    let code = language.code;
    let link = format!(r#"<a class="raft-loader" href="{address}" lang="{code}" hidden></a>"#);
    format!("<div>{link}{}</div>", assets::inline_script())
}

/// Escapes an address for an attribute in double quotation marks.
pub(super) fn as_attribute(address: &str) -> String {
    with_references(address, |sign| "&<>\"{\r\n".contains(sign))
}

/// Warns of each tag. `advice` says how this generator's pages get the script.
pub(crate) fn warn(tags: &[WaitingTag], file: &str, advice: &str, report: &mut NotesReport) {
    for WaitingTag { name, line } in tags {
        let message =
            format!("<{name}> is not drawn unless the page loads Raftarium's script. {advice}");
        report.warn(file, *line, &message);
    }
}

/// Warns of the clusters in a page that `--out` copies. Its stories and tables become pictures.
pub(crate) fn warn_in_copy(page: &NotesPage, file: &str, report: &mut NotesReport) {
    let mut clusters = waiting_in_page(page);
    clusters.retain(|tag| tag.name == CLUSTER);
    let advice = "Add raftarium.js to your site, or write a link instead.";
    warn(&clusters, file, advice, report);
}
