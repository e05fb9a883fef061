//! Measures and draws the roles, logs and stores.

use raftarium_sentence::{Text, sentence};

use super::columns::Moment;
use super::rows::Row;
use super::{Arrangement, LINE, MARGIN, Painter, ROW, marks};
use crate::sim::property::harm::HarmReport;
use crate::sim::view::RoleKind;
use crate::story::{ReplicaChange, Seat, StoryEntry};
use crate::svg::log::{CELL_GAP, CELL_HEIGHT, CELL_PADDING, CellStyle, LogPainter, TERM_FONT};
use crate::svg::typeset::Font;
use crate::svg::{Svg, fitting, times};

const GAP: i32 = 6;
/// Beside the lifelines, a longer log shows at least this many columns.
const CELLS_ENOUGH: usize = 12;
const CELL_WIDTH_MAX: i32 = 120;
const STORE_WIDTH_MAX: i32 = 150;
const STORE_PADDING: i32 = 10;
const PAIR_SEPARATOR: &str = ", ";

/// The widths of the parts of a row. A story without entries has no cells, and one without values no store.
#[derive(Clone, Copy, Default)]
pub(super) struct StateLayout {
    role_width: i32,
    /// The width of the configurations in a column of their own, beside the lifelines.
    voters_width: i32,
    /// Their width in a line under each row, in the other arrangements.
    voters_line_width: i32,
    pub(super) cells: usize,
    cell_width: i32,
    /// The width below which a term or an index would not fit into its column.
    cell_width_min: i32,
    store_width: i32,
    /// True if a log loses entries. A replaced one needs room under its successor.
    has_deletions: bool,
}

impl StateLayout {
    /// Returns the layout that shows every state of the story.
    pub(super) fn needed(painter: &Painter) -> Self {
        let story = painter.story;
        let width = |text: &Text| Font::SMALL.width(&painter.words(text));
        let (mut layout, mut term, mut last) = (Self::default(), 0, 0);
        let (mut lengths, mut roles) = (vec![0; story.names.len()], Vec::new());
        let events = story.steps.iter().flat_map(|step| &step.events);
        for change in story
            .opening
            .iter()
            .chain(events.flat_map(|event| &event.changes))
        {
            let length = &mut lengths[usize::from(change.id) - 1];
            layout.has_deletions |= change.kept < *length;
            *length = change.length();
            (term, last) = (term.max(change.term), last.max(*length));
            for entry in &change.appended {
                layout.cell_width = layout
                    .cell_width
                    .max(Font::SMALL.width(&painter.command(entry)));
            }
            if layout.store_width < STORE_WIDTH_MAX {
                let lines = store_lines(change, change.store.len());
                layout.store_width = lines
                    .iter()
                    .map(|line| Font::SMALL.width(line))
                    .fold(layout.store_width, i32::max);
            }
            for line in painter.voter_lines(change) {
                layout.voters_width = layout.voters_width.max(
                    Font::SMALL
                        .width(&line)
                        .max(width(&sentence!(label_voters)))
                        + 2 * GAP,
                );
            }
            if let Some(line) = painter.voters(change) {
                layout.voters_line_width =
                    layout.voters_line_width.max(width(&line) + GAP + MARGIN);
            }
            let role = role_label(change);
            if !roles.contains(&role) {
                roles.push(role);
            }
        }
        let role_widths = roles
            .iter()
            .map(|(label, font)| font.width(&painter.words(label)));
        layout.role_width =
            role_widths.fold(width(&sentence!(label_term, term)), i32::max) + 2 * GAP;
        layout.cells = (last + 1).saturating_sub(story.first_index.max(1));
        layout.cell_width_min = (TERM_FONT.width(&term.to_string()) + CELL_PADDING)
            .max(Font::SMALL.width(&last.to_string()) + 2);
        let narrowest = if layout.cell_width > 0 {
            CELL_HEIGHT + 2
        } else {
            18
        };
        layout.cell_width_min = layout.cell_width_min.max(narrowest);
        layout.cell_width = (layout.cell_width + CELL_PADDING)
            .clamp(26, CELL_WIDTH_MAX)
            .max(layout.cell_width_min);
        // Otherwise the lack of stores would answer a question about a commit.
        if layout.store_width > 0 || painter.has_client && painter.has_questions() {
            let contents = layout.store_width.max(width(&sentence!(label_store)));
            layout.store_width = STORE_WIDTH_MAX.min(contents + STORE_PADDING);
        }
        layout
    }

    /// Returns the layout without the column of configurations.
    pub(super) fn stacked(self) -> Self {
        Self {
            voters_width: 0,
            ..self
        }
    }

    /// Returns a layout for this much room. It shortens long texts first, and then omits entries.
    pub(super) fn within(mut self, room: i32) -> Self {
        if self.width() > room {
            self.store_width = self.store_width.min((room / 4).max(44));
            let for_cells = room - Self { cells: 0, ..self }.width();
            // A bare term loses nothing in a narrow cell, but a command is shortened only to show a few entries.
            let wanted = if self.cell_width < CELL_HEIGHT {
                self.cells
            } else {
                self.cells.min(4)
            };
            let each = for_cells / times(wanted.max(1), 1) - CELL_GAP;
            self.cell_width = each.clamp(self.cell_width_min, self.cell_width);
            self.cells = self
                .cells
                .min(fitting(for_cells, self.cell_width + CELL_GAP).max(1));
        }
        self
    }

    pub(super) fn shows_enough_of(&self, needed: &Self) -> bool {
        let keeps_commands =
            self.cell_width == needed.cell_width || needed.cell_width < CELL_HEIGHT;
        keeps_commands
            && self.store_width == needed.store_width
            && self.cells >= needed.cells.min(CELLS_ENOUGH)
    }

    /// Returns the width, with the margin after it.
    pub(super) fn width(&self) -> i32 {
        let store = if self.store_width > 0 {
            GAP + self.store_width
        } else {
            0
        };
        self.role_width
            + self.voters_width
            + times(self.cells, self.cell_width + CELL_GAP)
            + store
            + MARGIN
    }
}

impl Painter<'_> {
    /// Returns the size of the block of roles, logs and stores. Unless it is beside the lifelines, it has the names too.
    pub(super) fn state_size(&self) -> (i32, i32) {
        let height = match self.arrangement {
            Arrangement::Beside => self.lifelines_height(),
            Arrangement::Below | Arrangement::Alone => self.row_top(self.story.names.len()) + 2,
        };
        let line = if self.has_voter_lines() {
            self.state
                .voters_line_width
                .min(self.width - self.state_left())
        } else {
            0
        };
        (self.state_left() + self.state.width().max(line), height)
    }

    /// Draws the parts of the block that stay the same during a step.
    pub(super) fn state_headings(&self, places: &[Option<usize>]) -> Svg {
        let (mut svg, logs, y) = (Svg::default(), self.logs(), self.row_top(0) - 6);
        for (column, place) in places.iter().enumerate() {
            logs.label(
                &mut svg,
                column,
                y,
                &place.map_or("…".into(), |place| (place + 1).to_string()),
            );
        }
        if self.state.voters_width > 0 {
            svg.text(
                self.state.role_width,
                y,
                Font::SMALL,
                &self.words(&sentence!(label_voters)),
            )
            .fill(&self.colours.muted);
        } else if !places.is_empty() {
            let title = Font::SMALL.fit(
                &self.words(&sentence!(label_index)),
                self.state.role_width - GAP,
            );
            svg.text(
                logs.left - Font::SMALL.width(&title) - 2,
                y,
                Font::SMALL,
                &title,
            )
            .fill(&self.colours.muted);
        }
        if self.state.store_width > 0 {
            let title =
                Font::SMALL.fit(&self.words(&sentence!(label_store)), self.state.store_width);
            svg.text(
                self.store_left() + self.state.store_width / 2,
                y,
                Font::SMALL,
                &title,
            )
            .centred()
            .fill(&self.colours.muted);
        }
        if self.arrangement != Arrangement::Beside {
            for (row, name) in self.story.names.iter().enumerate() {
                self.name(&mut svg, name, self.row_top(row) + CELL_HEIGHT / 2);
            }
        }
        svg
    }

    /// Draws the requests that wait and, if no lifelines show them, the walls of a split.
    pub(super) fn state_surroundings(&self, moment: &Moment) -> Svg {
        let (mut svg, left) = (Svg::default(), self.state_left() + GAP);
        if let Some(waiting) = moment.waiting {
            let words = Font::SMALL
                .bold()
                .fit(&self.words(waiting), self.state.width() - GAP - 2);
            svg.text(left, self.row_top(0) - 20, Font::SMALL.bold(), &words)
                .fill(&self.colours.muted);
        }
        for (row, pair) in moment.replicas.windows(2).enumerate() {
            if self.arrangement == Arrangement::Alone && pair[0].side != pair[1].side {
                marks::wall(
                    &mut svg,
                    self.colours,
                    [MARGIN, self.state_size().0 - MARGIN],
                    self.row_top(row + 1) - 3,
                );
            }
        }
        svg
    }

    pub(super) fn state_row(&self, row: &Row, places: &[Option<usize>]) -> Svg {
        let (mut svg, state, colours) = (Svg::default(), &row.state, self.colours);
        let (left, top) = (
            self.state_left() + GAP,
            self.row_top(usize::from(state.id) - 1),
        );
        let (role, font) = role_label(state);
        svg.text(left, top + 12, font, &self.words(&role))
            .fill(if state.role.is_some() {
                &colours.ink
            } else {
                &colours.danger
            });
        let term = self.words(&sentence!(label_term, term = state.term));
        svg.text(left, top + 12 + LINE, Font::SMALL, &term)
            .fill(&colours.muted);
        self.configuration(&mut svg, state, top);
        let mut next = self.story.first_index - 1;
        for (column, place) in places.iter().enumerate() {
            match *place {
                Some(place) => {
                    self.cell(&mut svg, row, place, column);
                    next = place + 1;
                }
                None if next < state.length() => self.logs().label(&mut svg, column, top + 18, "…"),
                None => {}
            }
        }
        if state.keys > 0 {
            self.store(&mut svg, state, top);
        }
        svg
    }

    /// Frames the entry that a harm concerns, or else the roles of its replicas.
    pub(super) fn state_harm(&self, harm: &HarmReport, places: &[Option<usize>]) -> Svg {
        let mut svg = Svg::default();
        let column = places
            .iter()
            .position(|place| place.is_some_and(|place| Some(place as u64 + 1) == harm.index));
        let role = LogPainter {
            left: self.state_left() + 3,
            cell_width: self.state.role_width - 8,
            ..self.logs()
        };
        for &id in &harm.replicas {
            let painter = if column.is_some() { self.logs() } else { role };
            painter.alarm(
                &mut svg,
                column.unwrap_or(0),
                self.row_top(usize::from(id) - 1),
            );
        }
        svg
    }

    /// Names a replica's configuration in one line, if the story shows configurations.
    pub(super) fn voters(&self, state: &ReplicaChange) -> Option<Text> {
        state.configuration.as_ref()?;
        Some(sentence!(
            label_voters_are,
            names = self.voter_lines(state).join(" ")
        ))
    }

    /// Writes a replica's configuration in one or two lines, as in `A B C & A B D (E)`.
    fn voter_lines(&self, state: &ReplicaChange) -> Vec<String> {
        let mut lines: Vec<String> = Vec::new();
        let Some(own) = &state.configuration else {
            return lines;
        };
        let and = if own.is_joint() { "& " } else { "" };
        for (ids, before, after) in [
            (&own.outgoing, "", ""),
            (&own.voters, and, ""),
            (&own.learners, "(", ")"),
        ] {
            let names: Vec<&str> = ids
                .iter()
                .map(|id| &*self.story.names[usize::from(id.0) - 1])
                .collect();
            let part = [before, &names.join(" "), after].concat();
            match lines.get_mut(1) {
                _ if names.is_empty() => {}
                Some(second) => second.extend([" ", &part]),
                None => lines.push(part),
            }
        }
        lines
    }

    fn has_voter_lines(&self) -> bool {
        self.state.voters_line_width > 0 && self.arrangement != Arrangement::Beside
    }

    fn configuration(&self, svg: &mut Svg, state: &ReplicaChange, top: i32) {
        if self.arrangement == Arrangement::Beside {
            for (line, y) in self
                .voter_lines(state)
                .iter()
                .zip([top + 12, top + 12 + LINE])
            {
                svg.text(self.state.role_width, y, Font::SMALL, line)
                    .fill(&self.colours.ink);
            }
        } else if let Some(line) = self.voters(state) {
            let left = self.state_left() + GAP;
            let words = Font::SMALL.fit(&self.words(&line), self.width - left - MARGIN);
            svg.text(
                left,
                self.row_top(state.id.into()) - 12,
                Font::SMALL,
                &words,
            )
            .fill(&self.colours.muted);
        }
    }

    fn state_left(&self) -> i32 {
        if self.arrangement == Arrangement::Beside {
            0
        } else {
            self.names_width
        }
    }

    fn store_left(&self) -> i32 {
        self.logs().left_of(self.state.cells) + GAP
    }

    fn row_top(&self, row: usize) -> i32 {
        if self.arrangement == Arrangement::Beside {
            return self.y_of(1) - CELL_HEIGHT / 2 + times(row, ROW);
        }
        let headings = if self.has_client {
            2
        } else {
            usize::from(self.state.cells > 0)
        };
        let voters = if self.has_voter_lines() { LINE + 7 } else { 0 };
        GAP + times(headings, LINE)
            + times(row, voters)
            + times(
                row,
                if self.state.has_deletions {
                    ROW
                } else {
                    CELL_HEIGHT + GAP
                },
            )
    }

    fn logs(&self) -> LogPainter<'_> {
        LogPainter {
            colours: self.colours,
            left: self.state_left() + self.state.role_width + self.state.voters_width,
            cell_width: self.state.cell_width,
        }
    }

    fn command(&self, entry: &StoryEntry) -> String {
        if self.story.has_commands {
            self.words(&entry.command)
        } else {
            String::new()
        }
    }

    fn cell(&self, svg: &mut Svg, row: &Row, place: usize, column: usize) {
        let (logs, state) = (self.logs(), &row.state);
        let (left, top) = (
            logs.left_of(column),
            self.row_top(usize::from(state.id) - 1),
        );
        let deleted = row.deleted_at(place);
        let (entry, style) = match (state.appended.get(place), deleted) {
            (Some(entry), _) if (place as u64) < state.snapshot => (entry, CellStyle::Snapshot),
            (Some(entry), _) if self.hides_commits => (entry, CellStyle::Pale),
            (Some(entry), _) if (place as u64) < state.commit => (entry, CellStyle::Solid),
            (Some(entry), _) => (entry, CellStyle::Dashed),
            (None, Some(entry)) => (entry, CellStyle::StruckOut),
            (None, None) => return,
        };
        logs.entry(svg, column, top, (entry.term, &self.command(entry)), style);
        if style == CellStyle::StruckOut {
            return;
        }
        if place >= row.first_new {
            marks::dot(svg, self.colours, left + logs.cell_width - 3, top + 3);
        }
        // A replaced entry hangs under its successor, where only one of its two lines fits.
        if let Some(old) = deleted {
            let command = Some(self.command(old)).filter(|command| !command.is_empty());
            let words = Font::SMALL.fit(
                &command.unwrap_or_else(|| old.term.to_string()),
                logs.cell_width,
            );
            let (y, danger) = (top + CELL_HEIGHT + 10, &self.colours.danger);
            svg.text(left + logs.cell_width / 2, y, Font::SMALL, &words)
                .centred()
                .fill(danger);
            svg.line((left + 2, y), (left + logs.cell_width - 2, y - 7))
                .stroke(danger, 1);
        }
    }

    fn store(&self, svg: &mut Svg, state: &ReplicaChange, top: i32) {
        let (left, width, colours) = (self.store_left(), self.state.store_width, self.colours);
        let room = width - STORE_PADDING;
        svg.rect(left, top, width, CELL_HEIGHT)
            .set("rx", 5)
            .fill(&colours.ground)
            .stroke(&colours.line, 1);
        let mut choices = (2..=state.store.len())
            .rev()
            .map(|pairs| store_lines(state, pairs));
        let lines = choices.find(|lines| lines.iter().all(|line| Font::SMALL.width(line) <= room));
        let lines =
            lines.unwrap_or_else(|| store_lines(state, if state.keys == 2 { 2 } else { 1 }));
        let first = top + if lines.len() == 1 { 19 } else { 12 };
        for (line, y) in lines.iter().zip([first, first + LINE]) {
            svg.text(
                left + width / 2,
                y,
                Font::SMALL,
                &Font::SMALL.fit(line, room),
            )
            .centred()
            .fill(&colours.ink);
        }
    }
}

pub(super) fn role_label(state: &ReplicaChange) -> (Text, Font) {
    match state.role {
        None => (sentence!(label_crashed), Font::SMALL),
        Some(RoleKind::Follower) => (
            match state.seat() {
                Seat::Voter => sentence!(label_follower),
                Seat::Learner => sentence!(label_learner),
                Seat::Outside => sentence!(label_outside),
            },
            Font::SMALL,
        ),
        Some(RoleKind::PreCandidate) => (sentence!(label_pre_candidate), Font::SMALL),
        Some(RoleKind::Candidate) => (sentence!(label_candidate), Font::SMALL),
        Some(RoleKind::Leader) => (sentence!(label_leader), Font::SMALL.bold()),
    }
}

/// Writes this many pairs of a store in one or two lines, and counts the others.
pub(super) fn store_lines(state: &ReplicaChange, pairs: usize) -> Vec<String> {
    let shown = state.store.iter().take(pairs);
    let mut items: Vec<String> = shown.map(|(key, value)| format!("{key}={value}")).collect();
    items.extend((state.keys > pairs).then(|| format!("+{}", state.keys - pairs)));
    items
        .chunks(items.len().div_ceil(2).max(1))
        .map(|line| line.join(PAIR_SEPARATOR))
        .collect()
}
