//! Draws the end of each step as a small panel, as the paper's Figure 8 does.

use raftarium_sentence::{Join, Text, sentence};

use super::performance::{PerformedStep, ReplicaChange, StoryEntry, StoryPerformance};
use crate::export::svg::{Colours, escaped};
use crate::figure::svg::{PANEL, SMALL_CHARACTER, TERMS, width_of, wrap};
use crate::sim::property::harm::HarmReport;
use crate::sim::view::RoleKind;

const MARGIN: usize = 10;
/// The top of the first row, below the indexes.
const TOP: usize = 22;
const CELL: usize = 28;
const GAP: usize = 3;
const LINE: usize = 16;
/// The widths of the columns for a replica's role and term.
const ROLE: usize = 18;
const TERM: usize = 48;
const PANEL_WIDTH_MIN: usize = 180;
/// The width after which the panels of a file continue in a new row.
const PAGE_WIDTH: usize = 960;
/// A panel shows only the end of longer logs.
const COLUMNS_MAX: usize = 60;
const CENTRED: &str = r#" text-anchor="middle""#;
const BOLD: &str = r#" font-weight="700""#;

/// Puts a text into the reader's language, as [`Text::english`] does for English.
type Translate<'a> = &'a dyn Fn(&Text) -> String;

/// Returns a picture of each step, without its caption.
pub fn panels(story: &StoryPerformance, translate: Translate) -> Vec<String> {
    let layout = Layout::of(story, translate);
    let panels = layout.panels().into_iter().zip(&story.steps);
    panels
        .map(|(body, step)| {
            file(
                layout.width,
                layout.height,
                &caption(step, translate),
                &body,
            )
        })
        .collect()
}

/// Returns one picture of all steps, with their captions, the changed rules and any error.
pub fn svg(story: &StoryPerformance, translate: Translate) -> String {
    let layout = Layout::of(story, translate);
    let Colours {
        ink,
        danger,
        ground,
        ..
    } = layout.colours;
    let stride = layout.width + MARGIN;
    let across = (PAGE_WIDTH / stride).min(story.steps.len()).max(1);
    let width = MARGIN + across * stride;
    let mut parts = vec![format!(
        r#"<rect width="100%" height="100%" fill="{ground}"/>"#
    )];
    let (mut top, mut bottom) = (0, 0);
    for (number, (panel, step)) in layout.panels().iter().zip(&story.steps).enumerate() {
        if number % across == 0 {
            top = bottom + MARGIN;
        }
        let (x, mut y) = (MARGIN + number % across * stride, top + layout.height);
        parts.push(format!(
            r#"<g transform="translate({x} {top})">{panel}</g>"#
        ));
        parts.push(paragraph(
            x,
            &mut y,
            layout.width,
            ink,
            &format!("{}. {}", number + 1, caption(step, translate)),
        ));
        parts.extend(
            harm_in(step)
                .map(|harm| paragraph(x, &mut y, layout.width, danger, &translate(&harm.text))),
        );
        for note in &step.waiting {
            parts.push(paragraph(
                x,
                &mut y,
                layout.width,
                layout.colours.muted,
                &translate(note),
            ));
        }
        bottom = bottom.max(y + MARGIN);
    }
    let error = story.error.iter().map(|error| {
        (
            danger,
            sentence!(error, line = error.line, message = error.text),
        )
    });
    for (colour, note) in story
        .notes()
        .into_iter()
        .map(|note| (ink, note))
        .chain(error)
    {
        parts.push(paragraph(
            MARGIN,
            &mut bottom,
            width - 2 * MARGIN,
            colour,
            &translate(&note),
        ));
    }
    let title = translate(&sentence!(title));
    file(width, bottom + MARGIN, &title, &parts.join("\n"))
}

/// The measures that all panels of a story share.
struct Layout<'a> {
    story: &'a StoryPerformance,
    translate: Translate<'a>,
    colours: Colours,
    /// The number of entries before the story's first index.
    hidden: usize,
    columns: usize,
    /// The left edge of the first column.
    left: usize,
    cell_width: usize,
    width: usize,
    height: usize,
}

impl<'a> Layout<'a> {
    fn of(story: &'a StoryPerformance, translate: Translate<'a>) -> Self {
        let hidden = story.first_index.saturating_sub(1);
        let (mut last, mut characters) = (0, 0);
        let events = story.steps.iter().flat_map(|step| &step.events);
        for change in story
            .opening
            .iter()
            .chain(events.flat_map(|event| &event.changes))
        {
            last = last.max(change.kept + change.appended.len());
            for entry in change.appended.iter().filter(|_| story.has_commands) {
                characters = characters.max(width_of(&command(entry, translate)));
            }
        }
        let name_width = story
            .names
            .iter()
            .map(|name| width_of(name))
            .max()
            .unwrap_or(0)
            * (SMALL_CHARACTER + 1);
        let (left, cell_width) = (
            MARGIN + name_width + ROLE + TERM,
            CELL.max(characters * SMALL_CHARACTER + 2 * GAP),
        );
        let columns = last.saturating_sub(hidden).min(COLUMNS_MAX);
        Self {
            story,
            translate,
            colours: Colours::of(false),
            hidden,
            columns,
            left,
            cell_width,
            width: PANEL_WIDTH_MIN.max(left + columns * (cell_width + GAP) + MARGIN),
            height: TOP + story.names.len() * (CELL + GAP) + MARGIN,
        }
    }

    fn panels(&self) -> Vec<String> {
        let mut replicas = self.story.opening.clone();
        let panel = |step: &PerformedStep| {
            step.apply_to(&mut replicas);
            self.panel(&replicas, harm_in(step))
        };
        self.story.steps.iter().map(panel).collect()
    }

    fn panel(&self, replicas: &[ReplicaChange], harm: Option<&HarmReport>) -> String {
        let Colours {
            ink, muted, danger, ..
        } = self.colours;
        let (width, height) = (self.width, self.height);
        let last = replicas
            .iter()
            .map(|replica| replica.appended.len())
            .max()
            .unwrap_or(0);
        let skipped = self.hidden.max(last.saturating_sub(self.columns));
        let left_of = |place: usize| self.left + (place - skipped) * (self.cell_width + GAP);
        let mut parts = vec![format!(
            r#"<rect width="{width}" height="{height}" rx="10" fill="{PANEL}"/>"#
        )];
        for place in skipped..last {
            parts.push(text(
                left_of(place) + self.cell_width / 2,
                LINE,
                muted,
                CENTRED,
                &(place + 1).to_string(),
            ));
        }
        for (row, replica) in replicas.iter().enumerate() {
            let y = TOP + row * (CELL + GAP);
            let baseline = y + CELL * 2 / 3;
            let is_harmed = harm.is_some_and(|harm| harm.replicas.contains(&replica.id));
            let (sign, colour) = match replica.role {
                None => ("✕", danger),
                Some(RoleKind::Leader) => ("★", ink),
                Some(RoleKind::Follower) => ("", ink),
                Some(_) => ("?", ink),
            };
            parts.push(text(
                MARGIN,
                baseline,
                if is_harmed { danger } else { ink },
                BOLD,
                &self.story.names[row],
            ));
            parts.push(text(
                self.left - TERM - ROLE / 2,
                baseline,
                colour,
                CENTRED,
                sign,
            ));
            parts.push(text(
                self.left - TERM,
                baseline,
                muted,
                r#" font-size="10""#,
                &(self.translate)(&sentence!(label_term, term = replica.term)),
            ));
            // Lines between rows can't show a side whose rows are apart, so each side has a colour.
            if replicas.iter().any(|other| other.side != replica.side) {
                let (colour, _) = TERMS[usize::from(replica.side - 1) % TERMS.len()];
                parts.push(format!(
                    r#"<path d="M4 {y}v{CELL}" stroke="{colour}" stroke-width="4"/>"#
                ));
            }
            if row > 0 && replicas[row - 1].side != replica.side {
                parts.push(format!(
                    r#"<path d="M0 {}.5h{width}" stroke="{danger}" stroke-dasharray="5 3"/>"#,
                    y - 2
                ));
            }
            for place in skipped..replica.appended.len() {
                parts.push(self.cell(left_of(place), y, replica, place));
            }
        }
        parts.concat()
    }

    /// Draws an entry: solid if the replica knows that it is committed, and grey if its snapshot covers it.
    fn cell(&self, x: usize, y: usize, replica: &ReplicaChange, place: usize) -> String {
        let Colours {
            ink, muted, ground, ..
        } = self.colours;
        let (entry, index, width) = (&replica.appended[place], place as u64 + 1, self.cell_width);
        let (colour, on_colour) = TERMS[usize::try_from(entry.term - 1).unwrap_or(0) % TERMS.len()];
        let (paint, ink) = if index <= replica.snapshot {
            (format!(r#"fill="{muted}""#), ground)
        } else if index <= replica.commit {
            (format!(r#"fill="{colour}""#), on_colour)
        } else {
            (
                format!(
                    r#"fill="{colour}" fill-opacity="0.2" stroke="{colour}" stroke-dasharray="4 2""#
                ),
                ink,
            )
        };
        let (middle, term, bold) = (
            x + width / 2,
            entry.term.to_string(),
            [CENTRED, BOLD].concat(),
        );
        let label = if self.story.has_commands {
            let small = [CENTRED, r#" font-size="10""#].concat();
            text(middle, y + CELL / 2 - 1, ink, &bold, &term)
                + &text(
                    middle,
                    y + CELL - 4,
                    ink,
                    &small,
                    &command(entry, self.translate),
                )
        } else {
            text(middle, y + CELL * 2 / 3, ink, &bold, &term)
        };
        format!(r#"<rect x="{x}" y="{y}" width="{width}" height="{CELL}" rx="5" {paint}/>{label}"#)
    }
}

/// Translates the name of a no-op. Any other command is the author's own text.
fn command(entry: &StoryEntry, translate: Translate) -> String {
    let no_op = sentence!(label_no_op);
    if entry.command == no_op.english() {
        translate(&no_op)
    } else {
        entry.command.clone()
    }
}

fn harm_in(step: &PerformedStep) -> Option<&HarmReport> {
    step.events
        .iter()
        .rev()
        .find_map(|event| event.harm.as_ref())
}

/// Returns the author's caption, or else the sentences about the step's last line.
fn caption(step: &PerformedStep, translate: Translate) -> String {
    let line = step.events.last().map(|event| event.line);
    let events = step.events.iter().filter(|event| Some(event.line) == line);
    step.caption.clone().unwrap_or_else(|| {
        let sentences = events.flat_map(|event| &event.sentences);
        translate(&Text::list(Join::Sentences, sentences))
    })
}

/// Draws wrapped lines below `y`, and moves `y` to the last of them.
fn paragraph(x: usize, y: &mut usize, width: usize, colour: &str, words: &str) -> String {
    let mut lines = String::new();
    for line in wrap(words, width / SMALL_CHARACTER) {
        *y += LINE;
        lines += &text(x, *y, colour, "", &line);
    }
    lines
}

fn text(x: usize, y: usize, colour: &str, attributes: &str, words: &str) -> String {
    format!(
        r#"<text x="{x}" y="{y}" fill="{colour}"{attributes}>{}</text>"#,
        escaped(words)
    )
}

fn file(width: usize, height: usize, title: &str, body: &str) -> String {
    format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" width="{width}" height="{height}"
font-family="system-ui, sans-serif" font-size="12" role="img"><title>{}</title>
{body}
</svg>
"#,
        escaped(title)
    )
}
