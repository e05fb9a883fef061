//! `raftarium notes`: checks and draws the stories and tables in course notes.
//!
//! | module | job |
//! |---|---|
//! | `page`, `markdown`, `html` | find a page's blocks, and replace them |
//! | `report` | checks each block, and collects the findings |
//! | `sources`, `copy` | read the author's files, and write their copy |
//! | `mdbook`, `pandoc`, `origins` | the adapters for those generators |

mod copy;
mod html;
mod markdown;
mod mdbook;
mod origins;
mod page;
pub(super) mod pandoc;
mod report;
mod sources;

use std::io::Write;
use std::path::PathBuf;

use clap::Args;
use raftarium::text::translation::Language;

use super::{CliError, Exit, picture};
use copy::NotesCopy;
use report::{Report, Settings};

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
    /// Act as a preprocessor of mdBook.
    #[arg(long, conflicts_with_all = ["json", "out"])]
    mdbook: bool,
}

pub(super) fn run(options: &Options, out: &mut impl Write) -> Result<Exit, CliError> {
    if options.mdbook {
        return mdbook::run(&options.paths, out);
    }
    let sources = sources::list(&options.paths)?;
    let (mut report, mut copy) = (Report::default(), NotesCopy::default());
    for source in &sources {
        let (file, read) = (source.path.display().to_string(), source.read()?);
        for &(line, message) in read.iter().flat_map(|(page, _)| &page.warnings) {
            report.warn(&file, line, message);
        }
        let Some((page, encoding)) = read.filter(|(page, _)| !page.blocks.is_empty()) else {
            copy.keep(source);
            continue;
        };
        let language = page
            .language
            .as_deref()
            .and_then(Language::find)
            .or(options.lang);
        let settings = Settings {
            language: language.unwrap_or_default(),
            shows_answers: options.answers,
        };
        let mut count = 0;
        let text = page.replaced(|found| {
            let image = report.check(&file, found, settings, |block, locale| {
                options.out.as_ref().and_then(|_| block.image(locale))
            })?;
            count += 1;
            let address = copy.add_image(source, count, image.svg);
            Some(encoding.adapt(&found.image(&image.alt, &address)))
        });
        copy.add_page(source, encoding.encode(&text));
    }
    if options.json {
        super::write_json(&report, out)?;
    } else {
        report.print_findings(out)?;
    }
    if report.is_empty() {
        let reason = "no story or table was found; they are code blocks marked `raft-story` or `raft-logs`, or tags of those names";
        let paths: Vec<_> = options
            .paths
            .iter()
            .map(|path| path.display().to_string())
            .collect();
        return Err(CliError::option(&paths.join(", "), reason));
    }
    let mut summary = report.summary();
    match &options.out {
        Some(folder) if matches!(report.exit(), Ok(Exit::Clean)) => {
            copy.write(folder, &sources)?;
            summary = format!("{summary} The copy is in {}.", folder.display());
        }
        Some(_) => summary += " No copy was written.",
        None => {}
    }
    if !options.json {
        writeln!(out, "{summary}")?;
    }
    report.exit()
}

/// Wraps a figure for a generator. The first of a page brings the style and the stepper, which `cargo xtask viewer`
/// builds from `www/src/app/notes`.
fn with_assets(figure: &str, is_first: &mut bool) -> String {
    if !std::mem::take(is_first) {
        return figure.into();
    }
    let (style, script) = (include_str!("figure.css"), include_str!("stepper.js"));
    format!(
        "<div><style>{}</style>{figure}<script>{}</script></div>",
        style.trim_end(),
        script.trim_end()
    )
}

/// Returns an address that holds the picture itself.
fn data_address(svg: &str) -> String {
    use base64ct::{Base64, Encoding as _};
    format!(
        "data:image/svg+xml;base64,{}",
        Base64::encode_string(svg.as_bytes())
    )
}
