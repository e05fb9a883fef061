//! Arranges a story for files and print. Each step is a panel with its own background, rules and caption, so it stays
//! true and legible when it is cut out.

use std::ops::Range;

use raftarium_sentence::{Join, Text, sentence};

use super::lifelines::{LEAD, Lettering};
use super::links::listed;
use super::rows::{self, Row};
use super::{Arrangement, MARGIN, Painter, width_of};
use crate::story::StoryRule;
use crate::svg::typeset::Font;
use crate::svg::{Svg, fitting, times};

const GAP: i32 = 8;
const REMARK: Font = Font::of(12);
/// The least width of a compact panel, for its caption.
const PANEL_WIDTH_MIN: i32 = 200;
/// The greatest number of cells and roles in one file. Each takes about 200 bytes.
const CELLS_MAX: usize = 1_000_000;

struct Panel {
    content: Svg,
    width: i32,
    height: i32,
    title: String,
}

impl Painter<'_> {
    /// Returns one SVG file with the chosen steps, the legend and any error.
    ///
    /// # Errors
    /// Fails if the story has none of the chosen steps, or if the file would be too large.
    pub fn file(mut self) -> Result<String, Text> {
        let panels = self.draw_panels()?;
        let (mut content, mut x, mut top, mut bottom) = (Svg::default(), self.width, 0, -GAP);
        for panel in panels {
            if x + panel.width > self.width {
                (x, top) = (0, bottom + GAP);
            }
            content
                .group(panel.content)
                .set("class", "panel")
                .at(x, top);
            (x, bottom) = (x + panel.width + GAP, bottom.max(top + panel.height));
        }
        let title = self.words(&sentence!(picture_title));
        Ok(self.standalone(Panel {
            content,
            width: self.width,
            height: bottom,
            title,
        }))
    }

    /// Returns the panels of [`Self::file`] as pictures of their own, so that pages can break between them. There is one
    /// for each chosen step. A last one has the legend and any error, unless there is neither.
    ///
    /// # Errors
    /// Fails as [`Self::file`] does.
    pub fn panels(mut self) -> Result<Vec<String>, Text> {
        let panels = self.draw_panels()?;
        Ok(panels
            .into_iter()
            .map(|panel| self.standalone(panel))
            .collect())
    }

    /// Returns the words below each chosen step's panel, for readers who can't see it.
    pub(crate) fn alternative_texts(&self) -> Vec<Text> {
        let text_of = |position: usize| {
            let step = &self.story.steps[position];
            let is_first = position == self.chosen_steps().start;
            let mut parts: Vec<_> = self
                .story
                .rules
                .iter()
                .filter(|_| is_first)
                .map(StoryRule::note)
                .collect();
            parts.push(Text::Plain(
                self.caption(position, &format!("({}) ", position + 1))
                    .plain(),
            ));
            let is_open = !self.options.answers && !step.questions.is_empty();
            parts.extend(
                step.harm()
                    .filter(|_| !is_open)
                    .map(|harm| harm.text.clone()),
            );
            for question in &step.questions {
                parts.push(Text::Plain(self.prompt(question).plain()));
                parts.extend((!is_open).then(|| question.explanation()));
            }
            Text::list(Join::Sentences, parts)
        };
        self.chosen_steps().map(text_of).collect()
    }

    fn standalone(&self, panel: Panel) -> String {
        let mut file = Svg::default();
        file.root(panel.width, panel.height)
            .in_language(&self.options.language)
            .titled(&panel.title)
            .containing(panel.content);
        file.into_file()
    }

    fn draw_panels(&mut self) -> Result<Vec<Panel>, Text> {
        let steps = self.chosen_steps();
        if steps.is_empty() && self.story.error.is_none() {
            return Err(sentence!(no_such_step, count = self.story.steps.len()));
        }
        self.arrange(
            self.timeline.steps[steps.clone()]
                .iter()
                .map(|step| step.len().max(1))
                .sum(),
        );
        let most = CELLS_MAX / (self.story.names.len().max(1) * (self.state.cells + 1));
        if steps.len() > most {
            return Err(sentence!(picture_too_large, most));
        }
        // A step that is drawn alone needs no number.
        let has_numbers = steps.len() > 1 || self.options.range.is_none();
        let draw = |painter: &Painter| {
            let mut panels = painter.step_panels(has_numbers, self.panel_width());
            panels.extend(painter.closing_panel(steps.clone()));
            panels
        };
        let asks = self.story.steps[steps.clone()]
            .iter()
            .any(|step| !step.questions.is_empty());
        Ok(if asks && !self.options.answers {
            self.unanswered(steps.clone(), draw)
        } else {
            draw(self)
        })
    }

    fn step_panels(&self, has_numbers: bool, width: i32) -> Vec<Panel> {
        let mut panels = Vec::new();
        self.each_step(&mut |position, rows| {
            let number = if has_numbers {
                format!("{}. ", position + 1)
            } else {
                String::new()
            };
            panels.push(self.panel(position, rows, &number, width));
        });
        panels
    }

    fn panel(&self, position: usize, rows: &mut [Row], number: &str, width: i32) -> Panel {
        let (step, colours) = (&self.story.steps[position], self.colours);
        let (mut svg, mut y) = (Svg::default(), 4);
        for rule in &self.story.rules {
            let colour = if rule.is_bug && rule.applies {
                &colours.danger
            } else {
                &colours.muted
            };
            self.remark(&mut svg, &mut y, width, colour, &rule.note());
        }
        let places = self.shown_places(step, rows);
        rows::apply(rows, &step.events);
        let mut state = self.state_headings(&places);
        state.append(
            self.state_surroundings(&self.timeline.moments[self.timeline.steps[position].end]),
        );
        for row in rows {
            state.append(self.state_row(row, &places));
        }
        if let Some(harm) = step.harm() {
            state.append(self.state_harm(harm, &places));
        }
        if self.arrangement != Arrangement::Alone {
            self.bands(&mut svg, &mut y, position);
        }
        let (state_width, state_height) = self.state_size();
        if self.arrangement == Arrangement::Beside {
            svg.group(state).at(width - state_width, y - state_height);
        } else {
            svg.group(state).at(0, y);
            y += state_height;
        }
        let caption = self.caption(position, number);
        caption.draw(&mut svg, MARGIN, &mut y, width - 2 * MARGIN, &colours.ink);
        y += 4;
        for text in step
            .harm()
            .map(|harm| harm.text.clone())
            .into_iter()
            .chain(self.scattered_sides(position))
        {
            self.remark(&mut svg, &mut y, width, &colours.danger, &text);
        }
        if let Some(text) = self.pending.filter(|_| !step.questions.is_empty()) {
            self.remark(&mut svg, &mut y, width, &colours.muted, text);
        }
        for question in &step.questions {
            self.prompt(question).draw(
                &mut svg,
                MARGIN,
                &mut y,
                width - 2 * MARGIN,
                &colours.accent,
            );
            y += 4;
            if self.options.answers {
                self.remark(
                    &mut svg,
                    &mut y,
                    width,
                    &colours.ink,
                    &question.explanation(),
                );
            }
        }
        self.on_background(svg, width, y + GAP, caption.plain())
    }

    /// Names the sides of a split at the end of a step, if its walls cannot show them, and the cut links.
    pub(super) fn scattered_sides(&self, position: usize) -> Option<Text> {
        let moment = &self.timeline.moments[self.timeline.steps[position].end];
        let sides = moment
            .sides(&self.story.names)
            .filter(|_| moment.has_scattered_sides())
            .map(|sides| sentence!(sides_now, sides));
        let links = listed(&moment.cut_links(None), &self.story.names)
            .map(|links| sentence!(cuts_now, links));
        sides.into_iter().chain(links).reduce(Text::then)
    }

    /// Returns the width of a step's panel. Compact ones share a row evenly.
    fn panel_width(&self) -> i32 {
        if self.arrangement != Arrangement::Alone {
            return self.width;
        }
        let (needed, _) = self.state_size();
        let across = fitting(self.width + GAP, needed.max(PANEL_WIDTH_MIN) + GAP)
            .min(self.chosen_steps().len());
        (self.width + GAP) / times(across.max(1), 1) - GAP
    }

    /// Draws a step's lifelines below `y`, and moves `y` past them. They wrap into bands, as a score does.
    fn bands(&self, svg: &mut Svg, y: &mut i32, position: usize) {
        let columns = self.measured(position);
        let earlier = self.earlier(position, &columns);
        let (mut rest, mut start) = (&columns[..], self.timeline.steps[position].start);
        loop {
            let fit = |room| {
                (1..=rest.len())
                    .take_while(|&count| width_of(&rest[..count]) <= room)
                    .count()
            };
            let is_last = rest.len() <= fit(self.last_room()).max(1);
            let (count, room) = if is_last {
                (rest.len(), self.last_room())
            } else {
                (
                    fit(self.full_room()).clamp(1, rest.len() - 1),
                    self.full_room(),
                )
            };
            let (mut band, mut x) = self.history(start, &earlier);
            for column in &rest[..count] {
                band.group(self.column(column)).at(x, 0);
                x += column.width;
            }
            (rest, start) = (&rest[count..], start + count);
            band.append(self.stretch(start, [x, room]));
            svg.group(self.names()).at(0, *y);
            svg.group(band).at(self.names_width, *y);
            *y += self.lifelines_height();
            if is_last {
                return;
            }
            let words = self.words(&sentence!(label_continues));
            let left = self.width - MARGIN - Font::SMALL.width(&words);
            svg.line((MARGIN, *y + 2), (left - GAP, *y + 2))
                .stroke(&self.colours.line, 1);
            svg.text(left, *y + 6, Font::SMALL, &words)
                .fill(&self.colours.muted);
            *y += GAP;
        }
    }

    /// Draws the lifelines up to a column, with the earlier columns dimmed. Returns their width too.
    pub(super) fn history(&self, position: usize, earlier: &[Lettering]) -> (Svg, i32) {
        let (mut content, mut x) = (self.lead(position - earlier.len()), LEAD);
        if earlier.is_empty() {
            return (content, x);
        }
        for column in earlier {
            content.group(self.column(column)).at(x, 0);
            x += column.width;
        }
        let mut svg = Svg::default();
        svg.group(content)
            .set("class", "earlier")
            .set("opacity", "0.45");
        (svg, x)
    }

    fn closing_panel(&self, steps: Range<usize>) -> Option<Panel> {
        let (legend, height) = self.legend(steps, true);
        let (mut svg, mut y) = (Svg::default(), height + 4);
        svg.group(legend).set("class", "legend").at(0, 4);
        if let Some(error) = &self.story.error {
            let text = sentence!(error, line = error.line, message = error.text);
            self.remark(&mut svg, &mut y, self.width, &self.colours.danger, &text);
        } else if height == 0 {
            return None;
        }
        Some(self.on_background(svg, self.width, y + 4, self.words(&sentence!(legend))))
    }

    /// Draws wrapped lines below `y`, and moves `y` past them.
    fn remark(&self, svg: &mut Svg, y: &mut i32, width: i32, colour: &str, text: &Text) {
        for line in REMARK.wrap(&self.words(text), width - 2 * MARGIN) {
            svg.text(MARGIN, *y + 14, REMARK, &line).fill(colour);
            *y += 17;
        }
    }

    fn on_background(&self, drawing: Svg, width: i32, height: i32, title: String) -> Panel {
        let mut content = Svg::default();
        content
            .rect(0, 0, width, height)
            .set("rx", 10)
            .fill(&self.colours.panel);
        content.append(drawing);
        Panel {
            content,
            width,
            height,
            title,
        }
    }
}
