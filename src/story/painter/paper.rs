//! Paints a story as SVG for files and print.
//!
//! Each step of the story becomes a *panel*: a still picture with its caption. A last panel has the legend. For each
//! panel, `content` decides what is shown, `layout` places it, and `markup` writes the SVG.

use raftarium_sentence::{Text, sentence};

use super::content::legend::Motion;
use super::content::logs::TrackedLogs;
use super::drawing::SizedDrawing;
use super::layout::panel::PanelFlow;
use super::{Painter, content, layout, markup, shows_lifelines};
use crate::svg::Svg;

/// The greatest number of cells and roles in one file. Each takes about 200 bytes.
const CELLS_MAX: usize = 1_000_000;

/// Takes a panel and its title. Each panel is written at once, so that a long story never holds all its shapes.
type WritePanel<'a> = &'a mut dyn FnMut(SizedDrawing, &str);

/// Returns one SVG file with all panels.
pub(super) fn one_file(mut painter: Painter) -> Result<String, Text> {
    fit_to_paper(&mut painter)?;
    let mut flow = PanelFlow::default();
    let mut svg = Svg::default();
    each_panel(&painter, &mut |panel, _title| {
        let placed = flow.place(&painter.grid, panel);
        svg.append(markup::write(&placed, painter.theme()));
    });
    let title = painter.source.words(&sentence!(picture_title));
    let language = &painter.options.language;
    let file = markup::wrappers::file(svg, painter.grid.width, flow.height, &title, language);
    Ok(file)
}

/// Returns an SVG file for each panel.
pub(super) fn file_per_panel(mut painter: Painter) -> Result<Vec<String>, Text> {
    fit_to_paper(&mut painter)?;
    let language = &painter.options.language;
    let mut files = Vec::new();
    each_panel(&painter, &mut |panel, title| {
        let svg = markup::write(&panel.drawing, painter.theme());
        let file = markup::wrappers::file(svg, panel.width, panel.height, title, language);
        files.push(file);
    });
    Ok(files)
}

/// Decides, for all chosen steps together, whether lifelines are drawn, and whether the logs go beside or below them.
/// Fails if there is nothing to draw, or too much.
fn fit_to_paper(painter: &mut Painter) -> Result<(), Text> {
    let story = painter.source.story;
    let steps = painter.chosen_steps();
    if steps.is_empty() && story.error.is_none() {
        return Err(sentence!(no_such_step, count = story.steps.len()));
    }
    // A step without columns still has lifelines, so it counts as one.
    let chosen = &painter.source.timeline.steps[steps.clone()];
    let column_count = chosen.iter().map(|columns| columns.len().max(1)).sum();
    let has_lifelines = shows_lifelines(story, painter.options, column_count);
    painter.grid.arrange(has_lifelines);

    let cells_per_row = painter.grid.slot_count() + 1; // The role counts as a cell.
    let cells_per_step = story.names.len().max(1) * cells_per_row;
    let most = CELLS_MAX / cells_per_step;
    if steps.len() > most {
        return Err(sentence!(picture_too_large, most));
    }
    Ok(())
}

/// Lays out all panels, without anything that would answer an open question.
fn each_panel(painter: &Painter, write: WritePanel) {
    match painter
        .chosen_steps()
        .find(|&step| painter.has_open_question(step))
    {
        Some(open) => painter.with_answers_hidden(open, |hiding| {
            write_panels(&measured_again(hiding), write);
        }),
        None => write_panels(painter, write),
    }
}

/// A painter that hides answers leaves room for them, so that a page does not shift when they appear. On paper, that room
/// would only hint at a hidden entry. So this returns a painter with room only for what is shown.
fn measured_again<'a>(hiding: &Painter<'a>) -> Painter<'a> {
    let mut painter = Painter::new(hiding.source.story, hiding.options, hiding.source.translate);
    painter.source.open_step = hiding.source.open_step;
    painter.grid.arrange(hiding.grid.has_lifelines());
    painter
}

fn write_panels(painter: &Painter, write: WritePanel) {
    let Painter { source, grid, .. } = painter;
    let steps = painter.chosen_steps();
    let width = layout::panel::step_width(grid, steps.len());
    let mut logs = TrackedLogs::before(source.story, steps.start);
    // A step that the author has singled out needs no number.
    let has_numbers = steps.len() > 1 || painter.options.range.is_none();
    for step in steps {
        let number = if has_numbers {
            format!("{}. ", step + 1)
        } else {
            String::new()
        };
        let prose = content::prose::of_panel(source, step, &number, painter.options.answers);
        // This also advances `logs` to the end of the step.
        let state = content::state::at_rest(source, step, &mut logs, grid.slot_count());
        let strip = painter.strip(step);
        let panel = layout::panel::of_step(grid, width, strip.as_ref(), &state, &prose);
        write(panel, &prose.caption.plain());
    }
    write_closing_panel(painter, write);
}

/// Lays out the legend and the error, unless there is neither.
fn write_closing_panel(painter: &Painter, write: WritePanel) {
    let keys = painter.legend_keys(painter.chosen_steps(), Motion::Still);
    let error = content::prose::error(&painter.source);
    if keys.is_empty() && error.is_none() {
        return;
    }
    let legend = layout::legend::place(&painter.grid, &keys);
    let panel = layout::panel::closing(&painter.grid, legend, error.as_deref());
    write(panel, &painter.source.words(&sentence!(legend)));
}
