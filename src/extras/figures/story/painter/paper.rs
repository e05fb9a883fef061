//! Paints a story as SVG for files and print.
//!
//! Each step of the story becomes a *panel*: a still picture with its caption. A last panel has the legend. For each
//! panel, `content` decides what is shown, `layout` places it, and `markup` writes the SVG. `sheets` then collects the
//! panels into files.
//!
//! The *chosen* steps are the range that the author asks for, or else all. A question is *open* while its answer is hidden.
//! *Lifelines* are the replicas' lines through time, on which each exchange of messages takes one *column*.

use raftarium_sentence::{Text, sentence};

use super::content::legend::Motion;
use super::content::logs::TrackedLogs;
use super::sheets::Panel;
use super::{Painter, content, layout, markup, shows_lifelines};

/// The greatest number of cells and roles in one file. Each takes about 200 bytes.
const CELLS_MAX: usize = 1_000_000;

/// Draws the chosen steps with `draw`, which is [`panel_per_step`] or `compact::panels`. If a question is open, `draw`
/// gets a story from which the answer has been removed.
pub(super) fn panels(
    painter: &mut Painter,
    draw: fn(&mut Painter) -> Vec<Panel>,
) -> Result<Vec<Panel>, Text> {
    fit_to_paper(painter)?;
    let open_step = painter
        .chosen_steps()
        .find(|&step| painter.has_open_question(step));
    Ok(match open_step {
        Some(open) => painter.with_answers_hidden(open, |hiding| {
            let mut printing = measured_again(hiding);
            printing.source.is_cut_short = open + 1 < painter.end_of_range();
            draw(&mut printing)
        }),
        None => draw(painter),
    })
}

/// Returns an SVG file for each panel, whose title is its caption.
pub(super) fn file_per_panel(mut painter: Painter) -> Result<Vec<String>, Text> {
    let mut steps = painter.chosen_steps();
    let mut files = Vec::new();
    for panel in panels(&mut painter, panel_per_step)? {
        let title = match steps.next() {
            Some(step) => content::prose::caption(&painter.source, step).plain(),
            None => painter.source.words(&sentence!(legend)),
        };
        let language = &painter.options.language;
        files.push(markup::wrappers::file(
            panel.svg,
            panel.width,
            panel.height,
            &title,
            language,
        ));
    }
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

/// A painter that hides answers leaves room for them, so that a page does not shift when they appear. On paper, that room
/// would only hint at a hidden entry. So this returns a painter with room only for what is shown.
fn measured_again<'a>(hiding: &Painter<'a>) -> Painter<'a> {
    let mut painter = Painter::new(hiding.source.story, hiding.options, hiding.source.translate);
    painter.source.open_step = hiding.source.open_step;
    painter.grid.arrange(hiding.grid.has_lifelines());
    painter
}

/// Returns a panel for each step, and one for the legend.
pub(super) fn panel_per_step(painter: &mut Painter) -> Vec<Panel> {
    let Painter { source, grid, .. } = &*painter;
    let steps = painter.chosen_steps();
    let width = layout::panel::step_width(grid, steps.len());
    let mut logs = TrackedLogs::before(source.story, steps.start);
    // A step that the author has singled out needs no number.
    let has_numbers = steps.len() > 1 || painter.options.range.is_none();
    let mut panels = Vec::new();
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
        panels.push(Panel::new(painter, &panel, 1));
    }
    panels.extend(closing_panel(painter));
    panels
}

/// Lays out the legend and the error, unless there is neither.
fn closing_panel(painter: &Painter) -> Option<Panel> {
    let keys = painter.legend_keys(painter.chosen_steps(), Motion::Still);
    let error = content::prose::error(&painter.source);
    if keys.is_empty() && error.is_none() {
        return None;
    }
    let legend = layout::legend::place(&painter.grid, &keys);
    let panel = layout::panel::closing(&painter.grid, legend, error.as_deref());
    Some(Panel::new(painter, &panel, 0))
}
