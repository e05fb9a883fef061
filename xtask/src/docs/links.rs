//! Checks that everything that a page of the manual refers to exists.
//!
//! Three things are checked: links to files and to headings; files of the checkout that a page names as code,
//! such as `src/raft/lib.rs`; and names of functions and types that directly follow such a file. Addresses on
//! the web are not fetched.
//!
//! No crate does the last two. `mdbook-linkcheck2` checks a book's links, but leaves out the README and has
//! to be built first.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Component, Path, PathBuf};

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use crate::package::{DOWNLOADS, with_version};
use crate::process::Failure;

/// The prefixes that identify inline code as the path of a file in the checkout.
const ROOMS: &[&str] = &[
    "src/",
    "www/",
    "tests/",
    "benches/",
    "docs/",
    "examples/",
    "fuzz/",
    "xtask/",
    ".cargo/",
    ".ci/",
];

/// The folders that the build generates. Paths in them need not exist.
const MADE: &[&str] = &["www/dist", "www/pkg", "www/node_modules"];

/// The links from the manual to the rest of the site, as the manual's pages write them. These links are
/// accepted without a check.
const SITE: &[&str] = &[
    "../#laboratory",
    "../#learn",
    "../#course.crash-leader",
    "../#learn.exam",
    "../#learn.lessons",
    "../#learn.rules",
    "../#own",
    "../#own.stage.store",
    "../#story",
    "../#teachers",
    "../#teachers.exam",
    "../#teachers.ready",
    "../?scenario=by-hand",
    "../?scenario=first-election",
    "../?scenario=log-repair",
    "../THIRD-PARTY-LICENCES.txt",
    "../examples/store/",
    "../raftarium-light.zip",
    "../raftarium-node.js",
    "../raftarium-node_bg.wasm",
];

/// The headings, links and file references of a Markdown page.
#[derive(Debug, Default, PartialEq)]
struct Page {
    /// The ids of the page's headings.
    anchors: BTreeSet<String>,
    links: Vec<String>,
    files: Vec<NamedFile>,
}

/// A file of the checkout that a page names as code.
#[derive(Debug, PartialEq)]
struct NamedFile {
    path: String,
    /// The identifier that directly follows the path, if any.
    name: Option<String>,
}

/// Returns a message for each broken reference in `files`. Pages below `book` may link only within the book,
/// since the site does not include the rest of the checkout.
pub(crate) fn faults(root: &Path, book: &Path, files: &[PathBuf]) -> Result<Vec<String>, Failure> {
    let mut pages = BTreeMap::new();
    for path in files {
        let text = fs::read_to_string(path).map_err(|error| Failure::file(path, &error))?;
        pages.insert(path.clone(), read(&text));
    }
    let mut faults = Vec::new();
    for (path, page) in &pages {
        let wrong_links = page
            .links
            .iter()
            .filter_map(|link| wrong_link(link, path, book, &pages));
        let wrong_files = page
            .files
            .iter()
            .filter_map(|file| wrong_file(root, &file.path, file.name.as_deref()));
        let shown = path.strip_prefix(root).unwrap_or(path).display();
        faults.extend(
            wrong_links
                .chain(wrong_files)
                .map(|fault| format!("{shown}: {fault}")),
        );
    }
    Ok(faults)
}

fn read(text: &str) -> Page {
    let mut page = Page::default();
    let mut heading: Option<String> = None;
    // True directly after a file's path, where an identifier in that file may follow.
    let mut open = false;
    for event in Parser::new_ext(text, Options::ENABLE_TABLES) {
        match event {
            Event::Start(Tag::Heading { .. }) => heading = Some(String::new()),
            Event::End(TagEnd::Heading(_)) => {
                let id = anchor(&heading.take().unwrap_or_default());
                let again = (1..).map(|n| format!("{id}-{n}"));
                let free = std::iter::once(id.clone())
                    .chain(again)
                    .find(|id| !page.anchors.contains(id));
                page.anchors.extend(free);
            }
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                page.links.push(dest_url.to_string());
            }
            Event::Code(code) => {
                if let Some(heading) = &mut heading {
                    heading.push_str(&code);
                }
                if ROOMS.iter().any(|room| code.starts_with(room)) && !code.contains(' ') {
                    page.files.push(NamedFile {
                        path: code.to_string(),
                        name: None,
                    });
                    open = true;
                } else if let (true, Some(NamedFile { name, .. })) = (open, page.files.last_mut()) {
                    *name = Some(code.to_string());
                    open = false;
                }
            }
            // Only white space or a table cell's boundary may separate a file's path from an identifier in
            // that file.
            Event::Start(Tag::TableCell) | Event::End(TagEnd::TableCell) | Event::SoftBreak => {}
            Event::Text(text) => {
                if let Some(heading) = &mut heading {
                    heading.push_str(&text);
                }
                open &= text.trim().is_empty();
            }
            Event::Html(html) | Event::InlineHtml(html) => {
                page.links.extend(links_in_html(&html));
                open = false;
            }
            _ => open = false,
        }
    }
    page
}

/// The id that mdBook and GitHub give a heading.
fn anchor(heading: &str) -> String {
    heading
        .trim()
        .chars()
        .filter_map(|c| match c {
            c if c.is_alphanumeric() || c == '_' || c == '-' => Some(c.to_lowercase().to_string()),
            c if c.is_whitespace() => Some("-".to_owned()),
            _ => None,
        })
        .collect()
}

/// Returns the link targets in raw HTML. Pages need raw HTML for pictures that have a dark variant.
fn links_in_html(html: &str) -> impl Iterator<Item = String> {
    ["src=\"", "srcset=\"", "href=\""]
        .into_iter()
        .flat_map(move |attribute| html.split(attribute).skip(1))
        .filter_map(|rest| rest.split_once('"'))
        .map(|(link, _)| link.to_owned())
}

fn wrong_link(
    link: &str,
    from: &Path,
    book: &Path,
    pages: &BTreeMap<PathBuf, Page>,
) -> Option<String> {
    let is_site = from.starts_with(book) && (SITE.contains(&link) || is_download(link));
    if is_site || link.contains("://") || link.starts_with("mailto:") {
        return None;
    }
    let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
    let target = if file.is_empty() {
        from.to_owned()
    } else {
        tidy(&from.parent().unwrap_or(from).join(file))
    };
    if !target.exists() {
        return Some(format!("`{link}` leads nowhere"));
    }
    if from.starts_with(book) && !target.starts_with(book) {
        return Some(format!("`{link}` leaves the book; name the file as code"));
    }
    // A link such as `#seven.elect.a` is for a table of logs. No heading's anchor has a dot.
    let known = anchor.is_empty()
        || anchor.contains(".elect.")
        || pages
            .get(&target)
            .is_some_and(|page| page.anchors.contains(anchor));
    (!known).then(|| format!("`{link}`: no such heading"))
}

/// True if the link leads to one of the site's downloads. A link to an earlier version's file does not.
fn is_download(link: &str) -> bool {
    let Some(file) = link.strip_prefix("../") else {
        return false;
    };
    DOWNLOADS
        .iter()
        .any(|name| file == *name || file == with_version(name))
}

fn wrong_file(root: &Path, file: &str, name: Option<&str>) -> Option<String> {
    if MADE.iter().any(|made| file.starts_with(made)) {
        return None;
    }
    // Patterns such as `tests/golden/scripts/*` and `src/x/{a,b}.rs` name several files. Only their folder
    // must exist.
    let fixed = match file.find(['*', '{', '<', '…']) {
        Some(end) => &file[..file[..end].rfind('/').unwrap_or(0)],
        None => file,
    };
    let path = root.join(fixed);
    if !path.exists() {
        return Some(format!("there is no `{file}`"));
    }
    let name = name.filter(|_| path.is_file())?;
    let word = last_word(name);
    let text = fs::read_to_string(&path).ok()?;
    let is_part = |c: char| c.is_alphanumeric() || c == '_';
    let known = text.split(|c| !is_part(c)).any(|found| found == word);
    (!known).then(|| format!("`{file}` has no `{name}`"))
}

/// Returns the last identifier of a name: `apply` for `World::apply(action)`, `ask` for `Session.#ask()`.
fn last_word(name: &str) -> &str {
    let end = name.find('(').unwrap_or(name.len());
    let name = &name[..end];
    let start = name.rfind(['.', ':', '#']).map_or(0, |at| at + 1);
    &name[start..]
}

fn tidy(path: &Path) -> PathBuf {
    path.components()
        .fold(PathBuf::new(), |mut tidy, component| {
            match component {
                Component::ParentDir => {
                    tidy.pop();
                }
                Component::CurDir => {}
                other => tidy.push(other),
            }
            tidy
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_has_anchors_links_and_files() {
        let page = read(
            "# The `World`: one door\n# Two\n# Two\n[a](b.md#c) ![d](e.png)\n\n\
             <img src=\"f.png\">\n\n`src/lib.rs` `main`, and `src/main.rs` with `other`\n\n\
             | `xtask/src/main.rs` | `run` |\n|---|---|\n",
        );
        assert_eq!(
            page.anchors.iter().collect::<Vec<_>>(),
            ["the-world-one-door", "two", "two-1"]
        );
        assert_eq!(page.links, ["b.md#c", "e.png", "f.png"]);
        let named = |file: &str, name: Option<&str>| NamedFile {
            path: file.to_owned(),
            name: name.map(str::to_owned),
        };
        assert_eq!(
            page.files,
            [
                named("src/lib.rs", Some("main")),
                named("src/main.rs", None),
                named("xtask/src/main.rs", Some("run")),
            ]
        );
    }

    #[test]
    fn a_file_or_a_name_that_is_not_there_is_a_fault() {
        let root = crate::process::root();
        let wrong = |file, name| wrong_file(root, file, name).is_some();
        assert!(!wrong("xtask/src/main.rs", Some("Command::Serve")));
        assert!(!wrong("xtask/src/{main,build}.rs", None));
        assert!(!wrong("www/dist/docs", None));
        assert!(wrong("xtask/src/main.rs", Some("no_such_function()")));
        assert!(wrong("xtask/src/no_such_file.rs", None));
    }

    #[test]
    fn a_link_must_lead_somewhere_and_stay_in_the_book() {
        let root = crate::process::root();
        let book = root.join("docs/src");
        let from = book.join("page.md");
        let pages = BTreeMap::from([(root.join("README.md"), read("# Here\n"))]);
        let wrong = |link, from: &Path| wrong_link(link, from, &book, &pages);
        assert_eq!(wrong("https://example.com/x", &from), None);
        assert_eq!(wrong("../raftarium.js", &from), None);
        assert_eq!(wrong("README.md#here", &root.join("x.md")), None);
        assert!(wrong("README.md#there", &root.join("x.md")).is_some());
        assert_eq!(
            wrong(
                concat!("../raftarium-", env!("CARGO_PKG_VERSION"), ".tgz"),
                &from
            ),
            None
        );
        assert!(wrong("../raftarium-0.1.0.tgz", &from).is_some());
        assert!(wrong("nowhere.md", &from).is_some());
        assert!(wrong("../../README.md", &from).is_some());
    }
}
