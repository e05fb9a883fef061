//! `raftarium notes`: checks the stories and tables in files of Markdown and HTML. Each of them is called a *block*.
//!
//! ```text
//! $ raftarium notes week1.md --out site
//! Checked 2 blocks: 0 errors, 0 warnings, 0 doubts. The copy is in site.
//! ```
//!
//! The native program and the npm package both parse their arguments into [`Options`], so a new flag reaches both.
//!
//! A *doubt* says that a line may not mean what it says. Errors, warnings and doubts are *findings*. The *copy* is the
//! notes with a picture in place of each block. All files are reached through the [`Host`].

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use clap::Args;
use clap::builder::{PossibleValuesParser, TypedValueParser as _};

use super::cluster_files::PageFiles;
use super::copy::{ForeignFiles, NotesCopy};
use super::manifest::MANIFEST;
use super::out::site::Site;
use super::out::{ImageSettings, ImageStyle, PageImages};
use super::pages::page::NotesPage;
use super::pages::tag_mistakes::check_page;
use super::report::{NotesReport, PageSettings};
use super::solutions::SolutionRule;
use super::sources::{self, NotesFile, Sources};
use super::{AdapterError, Host, Verdict, left_out, live, mdbook};
use crate::story::Layout;
use crate::translation::Language;

const HUGO_MOVES_PAGES: &str = "Hugo moves this page away from its pictures. Add `--image-prefix /`, or wherever your site serves the folder of --out.";
const RST_IS_NOT_READ: &str = "No .rst file is read. To check the figures in such files, run this command on the HTML that Sphinx builds.";

/// Check or draw all stories and tables in course notes.
#[derive(Args)]
#[allow(clippy::struct_excessive_bools, reason = "each is a flag")]
pub struct Options {
    /// Markdown and HTML files, or folders that hold them. With --out, also any other file to copy.
    #[arg(required_unless_present = "mdbook", value_name = "PATH")]
    paths: Vec<PathBuf>,
    /// Print the blocks and the findings as JSON.
    #[arg(long)]
    json: bool,
    /// Write a copy of the notes into this folder, with an SVG picture in place of each block. It leaves out
    /// private files unless you name them, such as those that are hidden, ignored by Git or hold solutions.
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Draw the answers of every table and question, and publish the solutions of each tag's exercise, as for
    /// self-study.
    #[arg(long, requires = "out")]
    answers: bool,
    /// The pictures' language, unless a page or a block names its own [default: en].
    #[arg(long, value_name = "CODE", value_parser = Language::parse, requires = "out")]
    lang: Option<Language>,
    /// With `slide`, give each step of a story its own slide, as for Marp [default: page].
    #[arg(long, value_parser = PossibleValuesParser::new(["page", "slide"]).try_map(|name| name.parse::<Layout>()), requires = "out")]
    layout: Option<Layout>,
    /// The pictures' colours, unless a block names its own. By default, they are dark if the reader's browser is.
    #[arg(long, value_parser = ["light", "dark"], requires = "out")]
    theme: Option<String>,
    /// The way to suit phones. The default is `plain` if a site generator's configuration is found, or else `responsive`.
    #[arg(long, value_name = "STYLE", requires = "out")]
    images: Option<ImageStyle>,
    /// The address at which your site serves the folder of --out, such as `/`. Hugo needs it.
    #[arg(long, value_name = "ADDRESS", requires = "out")]
    image_prefix: Option<String>,
    /// Let an output replace a file that you have written or edited. Inputs stay protected.
    #[arg(long)]
    force: bool,
    /// Act as a preprocessor of mdBook.
    #[arg(long, conflicts_with_all = ["json", "out"])]
    mdbook: bool,
}

impl Options {
    /// Chooses between two images in a `<picture>` (`Responsive`) and one ordinary image (`Plain`). A site generator
    /// may move a page of Markdown, and then corrects only the addresses of ordinary images.
    fn image_settings(&self, site: Site, page: &NotesPage) -> ImageSettings<'_> {
        // `Site::Plain` means that no generator was found. Generators leave a page of HTML as it is.
        let usual_style = if site == Site::Plain || !page.is_markdown {
            ImageStyle::Responsive
        } else {
            ImageStyle::Plain
        };
        ImageSettings {
            style: self.images.unwrap_or(usual_style),
            theme: self.theme.as_deref(),
            prefix: self.image_prefix.as_deref(),
        }
    }

    /// Returns the rule for a solution in a tag. `is_named` is true if it is in a file that an argument names.
    fn solution_rule(&self, is_named: bool) -> SolutionRule {
        if self.out.is_none() || (is_named && !self.answers) {
            return SolutionRule::Warn;
        }
        SolutionRule::for_build(self.answers, "--answers")
    }

    /// A file in the copy's folder is *foreign* if someone else has written or edited it.
    fn foreign_files(&self) -> ForeignFiles {
        if self.force {
            ForeignFiles::Replace
        } else {
            ForeignFiles::Keep
        }
    }
}

/// Runs the command. `out` is the standard output.
///
/// # Errors
/// If a file or a block cannot be read, or an output cannot be written.
pub fn run(
    host: &dyn Host,
    options: &Options,
    out: &mut impl Write,
) -> Result<Verdict, AdapterError> {
    if options.mdbook {
        return mdbook::run(host, &options.paths, out);
    }
    check_notes(host, options, out)
}

/// Checks all files, and writes the copy for `--out` if they have no error.
fn check_notes(
    host: &dyn Host,
    options: &Options,
    out: &mut impl Write,
) -> Result<Verdict, AdapterError> {
    if options.out.as_deref().map(Path::as_os_str) == Some("-".as_ref()) {
        let reason = "this output cannot be printed; give a name instead of -";
        return Err(AdapterError::option("--out", reason));
    }
    let mut sources = sources::list(host, &options.paths, options.out.is_some())?;
    if options.answers && sources.has_private_exercises() {
        for file in files_of_tags(host, &sources)? {
            sources.permit_exercise(&file);
        }
    }
    let mut report = NotesReport::default();
    let mut copy = NotesCopy::default();
    for source in sources.files.values() {
        check_file(host, source, &sources, options, &mut report, &mut copy)?;
    }
    if let Some(first) = sources
        .files
        .values()
        .find(|file| file.is_restructured_text())
    {
        report.warn(&first.path.to_string_lossy(), None, RST_IS_NOT_READ);
    }
    print_findings(&report, options, out)?;
    if let Some(line) = left_out::summary(&sources) {
        print_remark(host, &line, options, out)?;
    }
    // A check that found nothing must not look like a pass. But a copy must lose even its last page with a block.
    let has_copy = |folder: &PathBuf| host.exists(&folder.join(MANIFEST));
    if report.has_checked_nothing() && !options.out.as_ref().is_some_and(has_copy) {
        return Err(nothing_found(&options.paths));
    }
    let mut summary = report.summary();
    if let Some(folder) = &options.out {
        if report.error_count() == 0 {
            let fates = copy.write(host, folder, &sources, options.foreign_files())?;
            for line in fates.lines() {
                print_remark(host, &line, options, out)?;
            }
            summary = format!("{summary} The copy is in {}.", folder.display());
        } else {
            summary += " No copy was written.";
        }
    }
    // The standard output must stay valid JSON.
    if !options.json {
        writeln!(out, "{summary}")?;
    }
    report.exit()
}

/// Returns the paths in the copy to which the addresses in `src` lead. Any other exercise may be the next exam.
fn files_of_tags(host: &dyn Host, sources: &Sources) -> Result<Vec<PathBuf>, AdapterError> {
    let mut paths = Vec::new();
    for source in sources.files.values() {
        if let Some((page, _)) = source.read_if_page(host)? {
            for file in check_page(&page, source.tag_syntax()).files {
                paths.extend(left_out::target_of(&file.address, &source.relative));
            }
        }
    }
    Ok(paths)
}

fn print_findings(
    report: &NotesReport,
    options: &Options,
    out: &mut impl Write,
) -> Result<(), AdapterError> {
    if options.json {
        super::write_json(report, out)?;
    } else {
        report.print_findings(out)?;
    }
    Ok(())
}

/// Prints a line about the copy's files. With `--json`, it goes to the standard error.
fn print_remark(
    host: &dyn Host,
    line: &str,
    options: &Options,
    out: &mut impl Write,
) -> io::Result<()> {
    if options.json {
        writeln!(host.standard_error(), "{line}")
    } else {
        writeln!(out, "{line}")
    }
}

fn nothing_found(paths: &[PathBuf]) -> AdapterError {
    let reason = "no story or table was found; they are code blocks marked `raft-story` or `raft-logs`, or tags of those names";
    let paths: Vec<_> = paths.iter().map(|path| path.to_string_lossy()).collect();
    AdapterError::option(&paths.join(", "), reason)
}

/// Checks a file's blocks. With `--out`, also adds the file and its pictures to the copy, which writes nothing yet.
fn check_file(
    host: &dyn Host,
    source: &NotesFile,
    sources: &Sources,
    options: &Options,
    report: &mut NotesReport,
    copy: &mut NotesCopy,
) -> Result<(), AdapterError> {
    let Some((mut page, encoding)) = source.read_if_page(host)? else {
        copy.add_unchanged(source);
        return Ok(());
    };
    let name = source.path.to_string_lossy();
    if options.out.is_none() {
        // Notes that are only checked may be meant for pandoc. So don't warn of what only it takes, such as a caption.
        page.warnings.retain(|warning| !warning.suits_pandoc);
    }
    report.warn_of_fences(&name, &page);
    let tags = check_page(&page, source.tag_syntax());
    report.record_tags(&name, &tags, options.solution_rule(false));
    let depth = source.relative.components().count();
    let files = PageFiles {
        host,
        root: Path::new(""),
        notes: source.path.ancestors().nth(depth).unwrap_or(Path::new("")),
        page: &source.path,
        site_address: None,
    };
    let rule_for = |path: &Path| options.solution_rule(sources.is_named(host, path));
    for file in &tags.files {
        if let Some(path) = files.check(file, &name, rule_for, report)
            && options.out.is_some()
        {
            left_out::warn_of_unnamed_file(host, file, &path, source, sources, report);
        }
    }
    let settings = settings_for(&page, options);
    let Some(folder) = &options.out else {
        for found in &page.blocks {
            report.check(&name, found, settings);
        }
        return Ok(());
    };
    // The rest makes the copy. A tag such as `<raft-cluster>` cannot become a picture, and may need a warning.
    live::tags::warn_in_copy(&page, &name, report);
    left_out::warn_of_references(&page, source, sources, report);
    if page.blocks.is_empty() {
        copy.add_unchanged(source);
        return Ok(());
    }
    let site = Site::around(host, folder, &source.path);
    if site.loses_images_of(&source.path) && options.image_prefix.is_none() {
        report.warn(&name, Some(1), HUGO_MOVES_PAGES);
    }
    let mut images = PageImages::new(source, &page, options.image_settings(site, &page), copy);
    // For each block, `report` checks it, and `images` adds its pictures to the copy and returns their markup.
    let text = page.replaced(|found| {
        let markup = report.draw(&name, found, settings, |block, locale| {
            images.draw(found, block, locale)
        })?;
        // The copy keeps the page's encoding, which may lack some characters of that markup.
        Some(encoding.make_encodable(markup))
    });
    copy.add_page(source, encoding.encode(&text));
    Ok(())
}

fn settings_for(page: &NotesPage, options: &Options) -> PageSettings {
    let own_language = page.language.as_deref().and_then(Language::find);
    PageSettings {
        language: own_language.or(options.lang).unwrap_or_default(),
        shows_answers: options.answers,
        layout: options.layout.unwrap_or_default(),
    }
}
