//! Finds and checks the files that clusters name in `src`.
//!
//! A browser resolves that address within the published site, whose layout we know only in mdBook and `VitePress`. For
//! any other site, we search the places from which generators publish files. That guess is checked, but never published.

use std::io::Read as _;
use std::path::{Component, Path, PathBuf};

use base64ct::{Base64, Encoding as _};
use percent_encoding::percent_decode_str;
use raftarium_input::plain::echo;
use raftarium_runs::document::Document;

use super::cluster_figure::{self, TagFinding, TagShowing};
use super::error::unread;
use super::manifest::resolved;
use super::pages::tag_mistakes::ClusterFile;
use super::report::NotesReport;
use super::solutions::{SolutionRule, holds_solution, may_hold_solution};
use super::{Host, PathKind};

/// The folders whose files a generator puts at the site's root. `public` is last, because it may hold an old build.
const ROOT_FOLDERS: [&str; 4] = ["", "static", ".vuepress/public", "public"];

/// The most folders of an address that may be the site's own folder on its server.
const SITE_DEPTH_MAX: usize = 8;

/// A page whose clusters may name files.
pub(super) struct PageFiles<'a> {
    pub(super) host: &'a dyn Host,
    /// The folder at which the page's path begins. It is empty for the working folder.
    pub(super) root: &'a Path,
    /// The folder that holds all of the notes. The page's path begins with it.
    pub(super) notes: &'a Path,
    pub(super) page: &'a Path,
    /// The address at which the generator publishes the folder `notes`, such as `/course/`, if that is known.
    pub(super) site_address: Option<&'a str>,
}

impl PageFiles<'_> {
    /// Reports a file's findings, or warns that it is not found. Returns its path if it is found. `name` is the page's
    /// name in the report, and `rule_for` gets the file's path.
    pub(super) fn check(
        &self,
        file: &ClusterFile,
        name: &str,
        rule_for: impl FnOnce(&Path) -> SolutionRule,
        report: &mut NotesReport,
    ) -> Option<PathBuf> {
        if self.places(&file.address).is_empty() {
            return None;
        }
        let Some(path) = self.find(&file.address) else {
            let address = echo(&file.address);
            let warning = format!(
                "The file `{address}` was not found among the notes, so it is not checked."
            );
            report.warn(name, Some(file.line), &warning);
            // A book may be served in a folder although it has no `site-url`, and it publishes all its files.
            let guessing = Self {
                site_address: None,
                ..*self
            };
            if let Some(path) = guessing.find(&file.address)
                && path.starts_with(self.notes)
                && let Some(finding) = self.solution_in(&path, rule_for(&path))
            {
                report.add(name, Some(file.line), &finding);
            }
            return None;
        };
        let solution = self.solution_in(&path, rule_for(&path));
        for finding in self
            .findings_in(&path, file.showing)
            .into_iter()
            .chain(solution)
        {
            report.add(name, Some(file.line), &finding);
        }
        Some(path)
    }

    /// Returns the path, from the root, of the file that an address probably names.
    pub(super) fn find(&self, address: &str) -> Option<PathBuf> {
        self.places(address).into_iter().find(|place| {
            let kind = self.host.inspect(&self.root.join(place));
            matches!(kind, Ok(PathKind::File { .. }))
        })
    }

    /// Lists the possible places of a file, the likeliest first. There are none if the address leads out of the site.
    fn places(&self, address: &str) -> Vec<PathBuf> {
        let path = decoded_path(address);
        let folder = self.page.parent().unwrap_or(self.page);
        if let Some(site) = self.site_address {
            let folder = folder.strip_prefix(self.notes).unwrap_or(Path::new(""));
            let place = place_in_site(site, folder, &path);
            Vec::from_iter(place.map(|place| self.notes.join(place)))
        } else if path.starts_with('/') {
            places_from_site_root(self.notes, folder, &path)
        } else {
            // MkDocs and others publish `a.md` as `a/index.html`.
            let beside_folder = path.strip_prefix("../").map(|rest| folder.join(rest));
            let beside_page = std::iter::once(folder.join(&path));
            beside_page.chain(beside_folder).collect()
        }
    }

    /// Returns the findings of a file's figure, each with the file's name.
    pub(super) fn findings_in(&self, path: &Path, showing: TagShowing) -> Vec<TagFinding> {
        let name = path.to_string_lossy().replace(char::is_control, " ");
        let check = || -> Result<_, String> {
            let bytes = read_document(self.host, &self.root.join(path))?;
            let text = raftarium_input::decode(&bytes).map_err(|error| error.to_string())?;
            let mut findings =
                cluster_figure::check(&text, showing).map_err(|error| error.to_string())?;
            for finding in &mut findings {
                finding.message = format!("{name}: {}", finding.message);
            }
            Ok(findings)
        };
        check().unwrap_or_else(|reason| {
            vec![TagFinding::invalid(format!(
                "{name} can't be opened: {reason}"
            ))]
        })
    }

    /// Returns the finding for a file that holds a solution.
    pub(super) fn solution_in(&self, path: &Path, rule: SolutionRule) -> Option<TagFinding> {
        let bytes = read_document(self.host, &self.root.join(path)).ok()?;
        if !holds_solution(&raftarium_input::decode_lossy(&bytes)) {
            return None;
        }
        rule.finding(&path.to_string_lossy().replace(char::is_control, " "))
    }

    /// Returns an address that holds a file itself. A file outside the notes gets none, because it may be private.
    pub(super) fn as_data_address(&self, path: &Path) -> Option<String> {
        let file = self.root.join(path);
        let folder = self.host.canonical(file.parent()?).ok()?;
        let notes = self.host.canonical(&self.root.join(self.notes)).ok()?;
        // A linked folder within the notes is published with them.
        let leads_down =
            path.starts_with(self.notes) && path.components().all(|it| it != Component::ParentDir);
        if !leads_down && !folder.starts_with(notes) {
            return None;
        }
        let bytes = read_document(self.host, &file).ok()?;
        Some(format!(
            "data:application/json;base64,{}",
            Base64::encode_string(&bytes)
        ))
    }
}

/// Returns the bytes of a file, unless it is too long for a document.
fn read_document(host: &dyn Host, path: &Path) -> Result<Vec<u8>, String> {
    let bytes_max = Document::JSON_BYTES_MAX;
    let mut bytes = Vec::new();
    host.open(path)
        .and_then(|file| file.take(bytes_max as u64 + 1).read_to_end(&mut bytes))
        .map_err(|error| unread(&error).to_string())?;
    if bytes.len() > bytes_max {
        return Err(format!("it is too long; at most {bytes_max} bytes"));
    }
    Ok(bytes)
}

/// True if a file is a lesson with a solution, or a faulty draft of a lesson with a task.
pub(super) fn reveals_solution(host: &dyn Host, path: &Path) -> bool {
    let bytes = read_document(host, path);
    bytes.is_ok_and(|bytes| may_hold_solution(&raftarium_input::decode_lossy(&bytes)))
}

/// Turns `my%20run.json?v=2` into `my run.json`.
fn decoded_path(address: &str) -> String {
    let path = address.split(['?', '#']).next().unwrap_or_default();
    percent_decode_str(path).decode_utf8_lossy().into()
}

/// Resolves an address in a page of this folder, as a browser does. Returns its path within the site, unless it leads
/// elsewhere. The site's address may begin with its server.
fn place_in_site(site: &str, folder: &Path, address: &str) -> Option<PathBuf> {
    let site = match site.split_once("://") {
        Some((_, rest)) => rest.split_once('/').map_or("", |(_server, path)| path),
        None => site,
    };
    let top = Path::new("");
    let site = resolved(top, &decoded_path(site))?;
    let target = match address.strip_prefix('/') {
        Some(from_top) => resolved(top, from_top),
        None => resolved(&site.join(folder), address),
    };
    Some(target?.strip_prefix(site).ok()?.into())
}

/// Lists the possible places of a file such as `/notes/a.json`, the likeliest first. The site's root may be any folder
/// around the page, and the address may begin with the site's own folder on its server. Folders outside the notes come
/// last, because a file of the same name there may be a draft, or the version with the solutions.
fn places_from_site_root(notes: &Path, folder: &Path, address: &str) -> Vec<PathBuf> {
    let (mut inside, outside): (Vec<&Path>, Vec<&Path>) =
        folder.ancestors().partition(|root| root.starts_with(notes));
    inside.reverse();
    let mut places = Vec::new();
    for (slash, _) in address.match_indices('/').take(SITE_DEPTH_MAX + 1) {
        let rest = address[slash..].trim_start_matches('/');
        for roots in [&inside, &outside] {
            for published in ROOT_FOLDERS {
                places.extend(roots.iter().map(|root| root.join(published).join(rest)));
            }
        }
    }
    places
}
