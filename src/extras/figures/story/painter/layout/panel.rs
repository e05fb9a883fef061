//! Stacks the parts of a panel for paper.
//!
//! A step's panel has, from the top: the changed rules, the lifelines, the state, the caption, the warnings and the
//! questions. It repeats the rules and has its own background, so it stays true and legible when it is cut out.
//!
//! The *lifelines* are the replicas' lines through time, with their messages. The *state* is their roles, logs and stores.

use raftarium_runs::svg::{fitting, share};

use super::grid::{Arrangement, Grid};
use super::strip::Strip;
use super::{paragraph, state, state_places};
use crate::story::painter::content::prose::{PanelProse, RuleNote};
use crate::story::painter::content::state::StateBlock;
use crate::story::painter::content::styled::StyledText;
use crate::story::painter::drawing::{
    BoxKind, Drawing, GroupKind, Ink, Rect, Shape, SizedDrawing, point,
};
use crate::story::painter::sizes::Sizes;

/// Returns the width of the panel of each of this many steps. Panels without lifelines share a line evenly. If not
/// even one fits, `share` treats the count as 1, and each panel gets the full width.
pub(crate) fn step_width(grid: &Grid, step_count: usize) -> i32 {
    if grid.has_lifelines() {
        return grid.width;
    }
    // Each panel is counted with the gap after it, so the room includes a gap after the last.
    let gap = grid.sizes.large_gap;
    let room = grid.width + gap;
    let needed = state_places::width(grid).max(grid.sizes.panel_width_min) + gap;
    let panels_per_line = fitting(room, needed).min(step_count);
    share(room, panels_per_line) - gap
}

/// Returns the panel of a step. `strip` has its lifelines, if any, and `block` its roles, logs and stores.
pub(crate) fn of_step(
    grid: &Grid,
    width: i32,
    strip: Option<&Strip>,
    block: &StateBlock,
    prose: &PanelProse,
) -> SizedDrawing {
    let mut panel = PanelStack::new(&grid.sizes, width);
    panel.add_rules(&prose.rules);
    if let Some(strip) = strip {
        panel.bottom = strip.add_bands(&mut panel.drawing, grid, panel.bottom);
    }
    panel.add_state(grid, block);
    panel.add_styled(&prose.caption, Ink::Normal);
    panel.add_warnings_and_questions(prose);
    panel.finish_with_padding(grid.sizes.large_gap)
}

/// Returns the panel after the steps, with the legend and any error.
pub(crate) fn closing(grid: &Grid, legend: SizedDrawing, error: Option<&str>) -> SizedDrawing {
    let mut panel = PanelStack::new(&grid.sizes, grid.width);
    panel.add_block(GroupKind::Legend, legend);
    if let Some(error) = error {
        panel.add_remark(error, Ink::Danger);
    }
    panel.finish_with_padding(grid.sizes.small_gap)
}

/// A panel that grows downwards.
pub(crate) struct PanelStack<'a> {
    sizes: &'a Sizes,
    width: i32,
    drawing: Drawing,
    /// The bottom of the parts so far.
    bottom: i32,
}

impl<'a> PanelStack<'a> {
    pub(crate) fn new(sizes: &'a Sizes, width: i32) -> Self {
        Self {
            sizes,
            width,
            drawing: Drawing::default(),
            bottom: sizes.small_gap,
        }
    }

    pub(crate) fn add_rules(&mut self, rules: &[RuleNote]) {
        for rule in rules {
            let ink = if rule.is_active_bug {
                Ink::Danger
            } else {
                Ink::Muted
            };
            self.add_remark(&rule.words, ink);
        }
    }

    fn add_state(&mut self, grid: &Grid, block: &StateBlock) {
        let state = state::still(grid, block);
        if grid.arrangement == Arrangement::Beside {
            // `add_bands` wraps long lifelines into several bands, and leaves room for the state to the right of the last.
            let origin = point(self.width - state.width, self.bottom - grid.strip_height());
            self.bottom = origin.y + state.height;
            self.drawing
                .group_at(origin, GroupKind::Plain, state.drawing);
        } else {
            self.add_block(GroupKind::Plain, state);
        }
    }

    /// Adds the text below the caption. The questions come last, because they ask about everything above them.
    pub(crate) fn add_warnings_and_questions(&mut self, prose: &PanelProse) {
        for warning in &prose.warnings {
            self.add_remark(warning, Ink::Danger);
        }
        if let Some(premises) = &prose.premises {
            self.add_remark(premises, Ink::Muted);
        }
        for question in &prose.questions {
            self.add_styled(&question.prompt, Ink::Accent);
            if let Some(answer) = &question.answer {
                self.add_remark(answer, Ink::Normal);
            }
        }
        if let Some(omission) = &prose.omission {
            self.add_remark(omission, Ink::Muted);
        }
    }

    fn text_width(&self) -> i32 {
        self.width - 2 * self.sizes.margin
    }

    pub(crate) fn add_block(&mut self, kind: GroupKind, block: SizedDrawing) {
        let origin = point(0, self.bottom);
        self.drawing.group_at(origin, kind, block.drawing);
        self.bottom += block.height;
    }

    /// Adds a paragraph in small type.
    pub(crate) fn add_remark(&mut self, words: &str, ink: Ink) {
        let sizes = self.sizes;
        let font = sizes.remark.font;
        for line in font.wrap(words, self.text_width()) {
            let at = point(sizes.margin, self.bottom + sizes.small_gap / 2 + font.size);
            self.drawing.label(at, font, ink, &line);
            self.bottom += sizes.remark.line_height;
        }
    }

    /// Adds a caption or a question.
    pub(crate) fn add_styled(&mut self, text: &StyledText, ink: Ink) {
        self.bottom += self.sizes.small_gap;
        let lines = paragraph::place(text, self.sizes.caption, ink, self.text_width());
        let origin = point(self.sizes.margin, self.bottom);
        self.drawing
            .group_at(origin, GroupKind::Plain, lines.drawing);
        self.bottom += lines.height;
    }

    /// Puts the background behind the parts, with this much room below them.
    pub(crate) fn finish_with_padding(self, padding: i32) -> SizedDrawing {
        let width = self.width;
        let height = self.bottom + padding;
        let background = Rect {
            left: 0,
            top: 0,
            width,
            height,
        };
        let mut drawing = Drawing::default();
        drawing.add(Shape::Box(BoxKind::Panel, background));
        drawing.append(self.drawing);
        SizedDrawing {
            drawing,
            width,
            height,
        }
    }
}
