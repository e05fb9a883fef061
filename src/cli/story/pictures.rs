//! `raftarium story --out`: draws a story as one picture, or as a file for each slide.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::slice;

use raftarium_figures::blocks::BlockOptions;
use raftarium_figures::story::{
    Layout, Painter, Slide, SlideArea, SlidePaging, StoryPerformance, StoryView,
};
use raftarium_sentence::Text;

use super::super::CliError;
use super::super::output::{Force, Output, is_dash};
use super::super::picture::Choices;
use super::Options;

/// Draws the performance of `text`. Errors name the file `source`.
pub(super) fn draw(
    options: &Options,
    text: &str,
    story: &StoryPerformance,
    source: &Path,
    out: &mut impl Write,
) -> Result<(), CliError> {
    let choices = choose(options, text, story.steps.len())?;
    let translate = |text: &Text| choices.language.words(text);
    let undrawable = |reason: Text| CliError::file(source, reason.english());
    let painter = Painter::new(story, &choices.picture, &translate);
    let hides_answers = painter.hides_answers();
    if choices.layout == Layout::Slide {
        let mut area = SlideArea::FULL;
        if choices.has_width {
            area.width = choices.picture.width;
        }
        let deck = Painter::slides(
            story,
            &choices.picture,
            &translate,
            area,
            SlidePaging::Split,
        )
        .map_err(undrawable)?;
        write_slides(options, &deck.slides, out)?;
        for warning in deck.warnings {
            writeln!(io::stderr(), "warning: {}", warning.text.english())?;
        }
    } else {
        let output = Output::for_svg(
            options.svg.as_deref(),
            slice::from_ref(&options.file),
            options.force,
        )?;
        let picture = match choices.print_view {
            Some(StoryView::Logs) => painter.compact_file(),
            _ => painter.file(),
        };
        let picture = picture.map_err(undrawable)?;
        match output {
            Some(output) => output.write(&picture)?,
            None => out.write_all(picture.as_bytes())?,
        }
    }
    if hides_answers && !options.no_answers {
        writeln!(
            io::stderr(),
            "note: the picture ends at its first question; --answers draws the answers and the later steps"
        )?;
    }
    Ok(())
}

/// Combines the flags with the options in the story's first line.
fn choose(options: &Options, text: &str, step_count: usize) -> io::Result<Choices> {
    let flags = [
        ("range", &options.range),
        ("width", &options.width),
        ("view", &options.view),
        ("print", &options.print),
        ("layout", &options.layout),
        ("hide", &options.hide),
    ];
    let mut choices = options.appearance.choices(text, &flags)?;
    let picture = &mut choices.picture;
    picture.answers =
        options.answers || (!options.no_answers && BlockOptions::read(text, &[]).shows_answers());
    if options.range.is_none()
        && let Some((first, _)) = picture.range.take_if(|(first, _)| *first > step_count)
    {
        writeln!(
            io::stderr(),
            "warning: the first line's range is ignored: there is no step {first}"
        )?;
    }
    // A file counts as paper, unless it is a slide or `--view` chooses.
    if choices.layout == Layout::Slide || options.view.is_some() {
        choices.print_view = None;
        if options.print.is_some() {
            writeln!(
                io::stderr(),
                "warning: --print is ignored for slides; use --view"
            )?;
        }
    }
    if let Some(view) = choices.print_view {
        picture.view = view;
        if view == StoryView::Logs && !choices.has_width {
            picture.width = Painter::COMPACT_WIDTH;
        }
    }
    Ok(choices)
}

/// Writes a numbered file for each slide, and prints its name. The standard output can take only a single slide.
fn write_slides(options: &Options, slides: &[Slide], out: &mut impl Write) -> Result<(), CliError> {
    let Some(file) = options.svg.as_deref().filter(|file| !is_dash(file)) else {
        let [slide] = slides else {
            return Err(CliError::option(
                "--out",
                "each slide needs a file; give a name such as slide.svg",
            ));
        };
        return Ok(out.write_all(slide.svg.as_bytes())?);
    };
    if file.is_dir() {
        return Err(CliError::file(
            file,
            "this is a folder; give a name such as slide.svg",
        ));
    }
    // All files are checked first, so that a refusal leaves no mixture of old and new slides.
    let mut outputs = Vec::new();
    for number in 1..=slides.len() {
        outputs.extend(Output::for_svg(
            Some(&numbered(file, number)),
            slice::from_ref(&options.file),
            options.force,
        )?);
    }
    for (output, slide) in outputs.iter().zip(slides) {
        output.write(&slide.svg)?;
    }
    for number in 1..=slides.len() {
        writeln!(out, "{}", numbered(file, number).display())?;
    }
    // The further slides of an earlier, longer deck may show answers.
    let further = (slides.len() + 1..usize::MAX).map(|number| numbered(file, number));
    for old in further.take_while(|old| old.exists()) {
        let inputs = slice::from_ref(&options.file);
        let is_unedited = Output::for_svg(Some(&old), inputs, Force::default()).is_ok();
        if !is_unedited || fs::remove_file(&old).is_err() {
            writeln!(
                io::stderr(),
                "warning: {} exists, but is not one of these slides",
                old.display()
            )?;
        }
    }
    Ok(())
}

/// Returns `talk-2.svg` for `talk.svg` and 2.
fn numbered(file: &Path, number: usize) -> PathBuf {
    let mut name = file.file_stem().unwrap_or_default().to_owned();
    name.push(format!("-{number}."));
    name.push(file.extension().unwrap_or("svg".as_ref()));
    file.with_file_name(name)
}
