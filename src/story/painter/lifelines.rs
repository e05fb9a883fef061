//! Measures and draws the columns. A column's left edge is at 0.

use super::columns::{Column, Moment, Note, Tone, track};
use super::marks::{self, DELAY_DASHES, DISC};
use super::{LINE, Painter, ROW};
use crate::sim::view::RoleKind;
use crate::story::{MessageFate, ReplicaChange, Seat, StoryMessage};
use crate::svg::typeset::Font;
use crate::svg::{Svg, times};

/// The room before the first column, in which each lifeline has its term.
pub(super) const LEAD: i32 = 24;
/// The places where messages between replicas leave and arrive.
const SENT: i32 = 7;
const RECEIVED: i32 = 33;
/// A single note that is wider than this takes both sides of its lifeline.
const NOTE_WIDTH: i32 = 96;
const COLUMN_WIDTH_MAX: i32 = 252;
const PILL_WIDTH_MAX: i32 = 130;
const HARM_WIDTH: i32 = 22;
const BOLD: Font = Font::SMALL.bold();

/// A column's texts in the reader's language, and the width that they need.
pub(super) struct Lettering {
    pub(super) position: usize,
    pub(super) width: i32,
    heading: [String; 2],
    /// The client's request or answer.
    pill: String,
    /// The place where the lifelines change.
    turn: i32,
    /// The left edge and the one or two lines of each replica's notes.
    notes: Vec<(i32, Vec<(String, Tone)>)>,
}

impl Painter<'_> {
    pub(super) fn lettering(&self, position: usize) -> Lettering {
        let (column, names) = (&self.timeline.columns[position], &self.story.names);
        let room = COLUMN_WIDTH_MAX.min(self.last_room() - LEAD) - 10;
        let request = column
            .client_message()
            .map(|message| self.words(&message.label));
        let pill = BOLD.fit(&request.unwrap_or_default(), PILL_WIDTH_MAX);
        let heading = self
            .timeline
            .heading(position, names)
            .map(|line| BOLD.fit(&self.words(&line), room.min(170)));
        let mut width = 2 + Font::SMALL.width(&heading[0]).max(BOLD.width(&heading[1]));
        width = width.max(self.cuts_width(position));
        let (turn, beside) = if column.client_message().is_some() {
            width = width.max(BOLD.width(&pill) + 14);
            (width / 2 + 1, width / 2 + 9)
        } else if column.messages.is_empty() {
            (4, 2)
        } else {
            (RECEIVED, RECEIVED + 5)
        };
        let mut notes = Vec::new();
        for replica in &self.timeline.moments[position + 1].replicas {
            // The fan is still narrow beside its sender.
            let is_sender =
                column.sender() == Some(replica.id) && column.client_message().is_none();
            let left = if is_sender { SENT + 15 } else { beside };
            let lines = self.note_lines(
                &self.timeline.notes(position, replica.id, names),
                room - left,
            );
            let ends = lines
                .iter()
                .map(|(line, tone)| left + font_of(*tone).width(line));
            width = ends
                .fold(width, i32::max)
                .max(self.marks_end(position, turn, replica.id));
            notes.push((left, lines));
        }
        // The dashes of a lifeline repeat every 6 pixels, and so continue evenly in the next column.
        Lettering {
            position,
            width: (width + 9) / 6 * 6,
            heading,
            pill,
            turn,
            notes,
        }
    }

    /// Draws the start of the lifelines, before this column.
    pub(super) fn lead(&self, position: usize) -> Svg {
        let mut svg = self.stretch(position, [0, LEAD]);
        for replica in &self.timeline.moments[position].replicas {
            if replica.term > 0
                && replica.role.is_some()
                && marks::term_width(replica.term) < LEAD + SENT
            {
                marks::term(
                    &mut svg,
                    self.colours,
                    1,
                    self.y_of(replica.id),
                    replica.term,
                );
            }
        }
        svg
    }

    /// Draws the lifelines as they are before this column, with nothing on them.
    pub(super) fn stretch(&self, position: usize, span: [i32; 2]) -> Svg {
        let (mut svg, moment) = (Svg::default(), &self.timeline.moments[position]);
        self.surroundings(&mut svg, moment, span);
        self.tracks(&mut svg, moment, span);
        for replica in &moment.replicas {
            marks::lifeline(
                &mut svg,
                self.colours,
                span,
                self.y_of(replica.id),
                look(replica),
            );
        }
        svg
    }

    pub(super) fn column(&self, lettering: &Lettering) -> Svg {
        let Lettering {
            position,
            heading: [title, label],
            turn,
            ..
        } = lettering;
        let (column, colours) = (&self.timeline.columns[*position], self.colours);
        let mut svg = self.changing_lifelines(lettering);
        if let Some(message) = column.client_message() {
            svg.text(*turn, 2 * LINE, Font::SMALL, title)
                .centred()
                .fill(&colours.muted);
            svg.group(self.client_arrow(message, lettering))
                .set("data-message", message.id);
        } else {
            if !title.is_empty() {
                svg.text(2, LINE, Font::SMALL, title).fill(&colours.muted);
                svg.text(2, 2 * LINE, BOLD, label).fill(&colours.ink);
            }
            self.exchange(&mut svg, column);
            self.cuts(&mut svg, *position);
        }
        for (id, (left, lines)) in (1..).zip(&lettering.notes) {
            let y = self.y_of(id);
            // The word for a message that does not arrive is on the side where it ends.
            let ends_below =
                |it: &StoryMessage| it.to == id && it.from > id && it.fate != MessageFate::Arrives;
            let is_below = lines.len() == 1 && column.messages.iter().any(ends_below);
            let baselines = [y - 10, y + 18].into_iter().skip(is_below.into());
            for ((line, tone), baseline) in lines.iter().zip(baselines) {
                let colour = match tone {
                    Tone::Plain => &colours.ink,
                    Tone::Success => &colours.success,
                    Tone::Fault => &colours.danger,
                };
                svg.text(*left, baseline, font_of(*tone), line).fill(colour);
            }
            if column.harms(id) {
                marks::harm(
                    &mut svg,
                    colours,
                    self.marks_end(*position, *turn, id) - HARM_WIDTH / 2,
                    y + 2,
                );
            }
        }
        svg
    }

    /// Puts notes into a line above the lifeline, and one below it.
    fn note_lines(&self, notes: &[Note], room: i32) -> Vec<(String, Tone)> {
        let mut lines: Vec<_> = notes
            .iter()
            .map(|note| (self.words(&note.text), note.tone))
            .collect();
        if let [(words, tone)] = &lines[..]
            && font_of(*tone).width(words) > NOTE_WIDTH.min(room)
        {
            let mut wrappings = (NOTE_WIDTH / 2..room)
                .step_by(6)
                .filter(|&width| {
                    words
                        .split(' ')
                        .all(|word| font_of(*tone).width(word) <= width)
                })
                .map(|width| font_of(*tone).wrap(words, width));
            let wrapped = wrappings.find(|lines| lines.len() <= 2);
            let wrapped = wrapped.unwrap_or_else(|| font_of(*tone).two_lines(words, room));
            return wrapped.into_iter().map(|line| (line, *tone)).collect();
        }
        while lines.len() > 2 {
            let (second, _) = lines.remove(1);
            lines[0].0.extend([" · ", &second]);
        }
        lines
            .into_iter()
            .map(|(line, tone)| (font_of(tone).fit(&line, room), tone))
            .collect()
    }

    /// Returns the term that a column writes on a lifeline, because it is new or the replica has restarted.
    fn new_term(&self, position: usize, id: u16) -> Option<u64> {
        let [before, after] = [position, position + 1]
            .map(|at| self.timeline.moments[at].replicas[usize::from(id) - 1]);
        let is_new = after.term != before.term || before.role.is_none() && after.term > 0;
        (is_new && after.role.is_some()).then_some(after.term)
    }

    /// Returns the right edge of the marks on a lifeline: the tick, the new term and the warning.
    fn marks_end(&self, position: usize, turn: i32, id: u16) -> i32 {
        let harm = if self.timeline.columns[position].harms(id) {
            HARM_WIDTH
        } else {
            0
        };
        turn + DISC + 4 + self.new_term(position, id).map_or(0, marks::term_width) + harm
    }

    fn changing_lifelines(
        &self,
        &Lettering {
            position,
            width,
            turn,
            ..
        }: &Lettering,
    ) -> Svg {
        let [before, after] = [position, position + 1].map(|at| &self.timeline.moments[at]);
        let (mut svg, colours) = (Svg::default(), self.colours);
        self.surroundings(&mut svg, before, [0, turn]);
        self.surroundings(&mut svg, after, [turn, width]);
        // A late message leaves its track at the left edge, and a newly delayed one reaches it at the turn.
        let delays = before.delayed < after.delayed;
        if delays {
            self.tracks(&mut svg, before, [0, turn]);
        }
        self.tracks(&mut svg, after, [if delays { turn } else { 0 }, width]);
        for (old, new) in before.replicas.iter().zip(&after.replicas) {
            let (y, changes) = (self.y_of(new.id), look(old) != look(new));
            if changes {
                marks::lifeline(&mut svg, colours, [0, turn], y, look(old));
            }
            marks::lifeline(
                &mut svg,
                colours,
                [if changes { turn } else { 0 }, width],
                y,
                look(new),
            );
            if old.role.is_some() != new.role.is_some() {
                let colour = if new.role.is_none() {
                    &colours.danger
                } else {
                    &colours.ink
                };
                svg.path(format_args!("M{turn} {}v13", y - 6), colour, 3);
            }
            if let Some(term) = self.new_term(position, new.id) {
                marks::term(&mut svg, colours, turn + DISC + 4, y, term);
            }
        }
        svg
    }

    /// Draws the client's line, which is darker while a request waits, and the walls of a split.
    fn surroundings(&self, svg: &mut Svg, moment: &Moment, [from, to]: [i32; 2]) {
        if self.has_client {
            let colour = if moment.waiting.is_some() {
                &self.colours.muted
            } else {
                &self.colours.line
            };
            svg.path(format_args!("M{from} {}H{to}", self.y_of(0)), colour, 2);
        }
        for pair in moment
            .replicas
            .windows(2)
            .filter(|pair| pair[0].side != pair[1].side)
        {
            marks::wall(
                svg,
                self.colours,
                [from, to],
                self.y_of(pair[0].id) + ROW / 2 + 1,
            );
        }
    }

    fn tracks(&self, svg: &mut Svg, moment: &Moment, [from, to]: [i32; 2]) {
        for track in (0..moment.delayed.len()).filter(|&track| moment.delayed[track] > 0) {
            svg.path(
                format_args!("M{from} {}H{to}", self.track_y(track)),
                &self.colours.accent,
                "1.5",
            )
            .dashed(DELAY_DASHES);
        }
    }

    fn track_y(&self, track: usize) -> i32 {
        self.rows_top() + times(track, ROW) + 1
    }

    fn exchange(&self, svg: &mut Svg, column: &Column) {
        for message in column.messages {
            svg.group(self.arrow(message))
                .set("data-message", message.id);
        }
        let mut sender = None;
        for message in column.messages {
            if !message.is_late && sender.replace(message.from) != Some(message.from) {
                marks::dot(svg, self.colours, SENT, self.y_of(message.from));
            }
            if let Some(reply) = message.reply {
                let mut mark = Svg::default();
                marks::verdict(
                    &mut mark,
                    self.colours,
                    RECEIVED,
                    self.y_of(message.to),
                    message.refusal.is_some(),
                );
                svg.group(mark).set_if(
                    column.replies.iter().any(|it| it.id == reply),
                    "data-message",
                    reply,
                );
            }
        }
    }

    /// Draws a message between replicas. It leaves steeply and bends late, so that it passes the nearer receivers.
    fn arrow(&self, message: &StoryMessage) -> Svg {
        let (mut svg, colours) = (Svg::default(), self.colours);
        let (from, to, track) = (
            self.y_of(message.from),
            self.y_of(message.to),
            self.track_y(track(message)),
        );
        let down = (to - from).signum();
        let (x, y) = (RECEIVED - 5, to - 6 * down);
        let curve = |x: i32, y: i32| {
            format!(
                "M{SENT} {from}C{} {} {} {} {x} {y}",
                SENT + 2,
                y - 22 * down,
                x - 14,
                y - 16 * down
            )
        };
        match message.fate {
            MessageFate::Arrives if message.is_late => {
                svg.path(
                    format_args!("M0 {track}Q{} {track} {x} {y}", x - 14),
                    &colours.accent,
                    "1.5",
                )
                .dashed(DELAY_DASHES);
                marks::arrowhead(&mut svg, &colours.accent, x, y, 45 * down);
            }
            MessageFate::Arrives => {
                svg.path(curve(x - 3, y - 3 * down), &colours.ink, "1.2");
                marks::arrowhead(&mut svg, &colours.ink, x, y, 48 * down);
            }
            MessageFate::Lost => {
                svg.path(curve(x - 5, to - 18 * down), &colours.danger, "1.2");
                marks::loss(&mut svg, colours, x, to - 14 * down);
            }
            MessageFate::Delayed => {
                svg.path(
                    format_args!("M{SENT} {from}Q{SENT} {track} {RECEIVED} {track}"),
                    &colours.accent,
                    "1.5",
                )
                .dashed(DELAY_DASHES);
            }
        }
        svg
    }

    fn client_arrow(&self, message: &StoryMessage, lettering: &Lettering) -> Svg {
        let (mut svg, colours, x) = (Svg::default(), self.colours, lettering.turn);
        let (client, replica) = (self.y_of(0), self.y_of(message.from.max(message.to)));
        let is_lost = message.fate == MessageFate::Lost;
        let colour = if is_lost {
            &colours.danger
        } else {
            &colours.ink
        };
        let top = client + if is_lost { 20 } else { 10 };
        svg.path(format_args!("M{x} {top}V{}", replica - 5), colour, "1.2");
        if message.from == 0 {
            marks::arrowhead(&mut svg, colour, x, replica - 5, 90);
        } else {
            marks::dot(&mut svg, colours, x, replica);
            if is_lost {
                marks::loss(&mut svg, colours, x, top - 1);
            } else {
                marks::arrowhead(&mut svg, colour, x, top, -90);
            }
        }
        let width = BOLD.width(&lettering.pill) + 12;
        svg.rect(x - width / 2, client - 9, width, 18)
            .set("rx", 9)
            .fill(&colours.ground)
            .stroke(colour, 1)
            .dashed(if is_lost { "2 2" } else { "" });
        svg.text(x, client + 4, BOLD, &lettering.pill)
            .centred()
            .fill(colour);
        svg
    }
}

/// Returns all that a lifeline shows of its replica.
fn look(replica: &ReplicaChange) -> (Option<RoleKind>, Seat, u64) {
    (replica.role, replica.seat(), replica.term)
}

fn font_of(tone: Tone) -> Font {
    if tone == Tone::Success {
        BOLD
    } else {
        Font::SMALL
    }
}
