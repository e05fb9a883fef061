//! `raftarium notes`: checks and draws the stories and tables in course notes. Each of them is called a *block*.
//!
//! A story (`raft-story`) is a script of events in a cluster, and a table (`raft-logs`) lists the replicas' logs.
//! `raftarium::notes` checks and draws one block. These modules find the blocks, and put the drawings in their place.
//!
//! | module | job |
//! |---|---|
//! | `sources`, `encoding` | list and read the author's files |
//! | `markdown`, `fences`, `dialects`, `front_matter` | find the blocks in Markdown |
//! | `html`, `html_code`, `html_tokens`, `html_text` | find the blocks in HTML |
//! | `page` | holds a page's blocks, and replaces them |
//! | `report` | checks and draws each block, and collects the findings |
//! | `copy`, `manifest` | write the copy for `--out` |
//! | `mdbook`, `pandoc`, `pandoc_nodes` | the adapters for those generators |
//! | `assets` | embeds styles, scripts and pictures in an adapter's output |
//! | `origins` | finds an adapter's blocks in the author's file, for their line numbers |

mod assets;
mod copy;
mod dialects;
mod encoding;
mod fences;
mod front_matter;
mod html;
mod html_code;
mod html_text;
mod html_tokens;
mod manifest;
mod markdown;
mod mdbook;
mod origins;
mod page;
pub(super) mod pandoc;
mod pandoc_nodes;
mod report;
mod sources;

use std::io::Write;
use std::path::PathBuf;

use clap::Args;
use raftarium::text::translation::Language;

use super::output::{self, Force};
use super::{CliError, Exit, picture};
use copy::NotesCopy;
use page::NotesPage;
use report::{NotesReport, PageSettings};
use sources::NotesFile;

#[derive(Args)]
pub(super) struct Options {
    /// Markdown and HTML files, or folders that hold them.
    #[arg(required_unless_present = "mdbook", value_name = "PATH")]
    paths: Vec<PathBuf>,
    /// Print the blocks and the findings as JSON.
    #[arg(long)]
    json: bool,
    /// Write a copy of the notes into this folder, with an SVG picture in place of each block.
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Draw the answers of every table and question, as for a sheet of solutions.
    #[arg(long, requires = "out")]
    answers: bool,
    /// The pictures' language, unless a page or a block names its own [default: en].
    #[arg(long, value_name = "CODE", value_parser = picture::language, requires = "out")]
    lang: Option<Language>,
    #[command(flatten)]
    force: Force,
    /// Act as a preprocessor of mdBook.
    #[arg(long, conflicts_with_all = ["json", "out"])]
    mdbook: bool,
}

pub(super) fn run(options: &Options, out: &mut impl Write) -> Result<Exit, CliError> {
    if options.mdbook {
        return mdbook::run(&options.paths, out);
    }
    check_notes(options, out)
}

/// Checks all files, and writes the copy for `--out` if they have no error.
fn check_notes(options: &Options, out: &mut impl Write) -> Result<Exit, CliError> {
    output::refuse_dash("--out", options.out.as_deref())?;
    let sources = sources::list(&options.paths)?;
    let mut report = NotesReport::default();
    let mut copy = NotesCopy::default();
    for source in &sources {
        check_file(source, options, &mut report, &mut copy)?;
    }
    print_findings(&report, options, out)?;
    // A check that found nothing must not look like a pass.
    if !report.has_blocks() {
        return Err(nothing_found(&options.paths));
    }
    let mut summary = report.summary();
    if let Some(folder) = &options.out {
        if report.error_count() == 0 {
            copy.write(folder, &sources, options.force)?;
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

fn print_findings(
    report: &NotesReport,
    options: &Options,
    out: &mut impl Write,
) -> Result<(), CliError> {
    if options.json {
        super::write_json(report, out)?;
    } else {
        report.print_findings(out)?;
    }
    Ok(())
}

fn nothing_found(paths: &[PathBuf]) -> CliError {
    let reason = "no story or table was found; they are code blocks marked `raft-story` or `raft-logs`, or tags of those names";
    let paths: Vec<_> = paths.iter().map(|path| path.to_string_lossy()).collect();
    CliError::option(&paths.join(", "), reason)
}

/// Checks a file's blocks. With `--out`, also adds the file and its pictures to the copy, which writes nothing yet.
fn check_file(
    source: &NotesFile,
    options: &Options,
    report: &mut NotesReport,
    copy: &mut NotesCopy,
) -> Result<(), CliError> {
    let Some((page, encoding)) = source.read_if_page()? else {
        copy.add_unchanged(source);
        return Ok(());
    };
    let name = source.path.to_string_lossy();
    report.warn_of_fences(&name, &page);
    let settings = settings_for(&page, options);
    if options.out.is_none() {
        for found in &page.blocks {
            report.check(&name, found, settings);
        }
    } else if page.blocks.is_empty() {
        copy.add_unchanged(source);
    } else {
        let mut image_count = 0;
        let text = page.replaced(|found| {
            let image = report.image(&name, found, settings)?;
            image_count += 1;
            let address = copy.add_image(source, image_count, &image.svg);
            Some(encoding.make_encodable(found.image_markup(&image, &address)))
        });
        copy.add_page(source, encoding.encode(&text));
    }
    Ok(())
}

fn settings_for(page: &NotesPage, options: &Options) -> PageSettings {
    let own_language = page.language.as_deref().and_then(Language::find);
    PageSettings {
        language: own_language.or(options.lang).unwrap_or_default(),
        shows_answers: options.answers,
    }
}
