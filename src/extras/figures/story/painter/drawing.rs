//! The data that `layout` passes to `markup`: shapes that have their places, but no colours or markup yet.
//!
//! Coordinates are CSS pixels from the top left corner of the nearest enclosing group that has an origin.
//!
//! Time runs from left to right. Each replica has a horizontal *lifeline*, and each exchange of messages a *column*. On a
//! screen the columns appear one by one, and a `Period` says when a group is visible, counted in columns.

use std::ops::Range;

use raftarium_runs::svg::log::CellStyle;
use raftarium_runs::svg::typeset::Font;

use super::content::column::Lifeline;
use super::content::descriptions::ColumnDetails;
use super::content::signs::Sign;
use super::content::state::Period;
use super::content::styled::StyledRun;

/// The radius of the disc of a tick or a cross.
pub(crate) const DISC_RADIUS: i32 = 7;
/// The dashes of all horizontal lines repeat after this many pixels.
pub(crate) const DASH_PERIOD: i32 = 6;

/// Shapes, from back to front.
#[derive(Default)]
pub(crate) struct Drawing {
    pub shapes: Vec<Shape>,
}

/// A drawing, with the room that it takes.
pub(crate) struct SizedDrawing {
    pub drawing: Drawing,
    pub width: i32,
    pub height: i32,
}

#[derive(Clone, Copy)]
pub(crate) struct Point {
    pub x: i32,
    pub y: i32,
}

#[derive(Clone, Copy)]
pub(crate) struct Rect {
    pub left: i32,
    pub top: i32,
    pub width: i32,
    pub height: i32,
}

pub(crate) enum Shape {
    /// One line of text.
    Label(Lettering, String),
    /// One line of a caption or a question.
    StyledLine(Lettering, Vec<StyledRun>),
    /// Such a line in Hebrew or Arabic. Its place is the right end of its baseline.
    RightToLeftLine(Lettering, String),
    /// A sign, with its centre.
    Sign(Sign, Point),
    /// A piece of a line that runs along the time axis.
    Horizontal {
        kind: LineKind,
        span: Range<i32>,
        y: i32,
    },
    /// The line of an arrow.
    Shaft {
        start: Point,
        route: Route,
        pen: Pen,
    },
    /// The head of an arrow. The angle is in degrees, clockwise from the right.
    Arrowhead {
        tip: Point,
        angle: i32,
        ink: Ink,
    },
    /// A thin straight line.
    Hairline {
        from: Point,
        to: Point,
        ink: Ink,
    },
    /// The line from a mark's ring to its words. It runs vertically and then horizontally to `turn`, and likewise to `end`.
    Pointer {
        start: Point,
        turn: Point,
        end: Point,
    },
    Box(BoxKind, Rect),
    /// The cell of a log's entry, with its texts.
    Entry {
        rect: Rect,
        term: u64,
        command: String,
        style: CellStyle,
    },
    /// Invisible texts, which the page reads from the markup.
    Details(ColumnDetails),
    /// Shapes that belong together. With an origin, their coordinates count from there.
    Group {
        kind: GroupKind,
        origin: Option<Point>,
        content: Drawing,
    },
}

/// The place and the look of a line of text.
#[derive(Clone, Copy)]
pub(crate) struct Lettering {
    /// The left end of the baseline, or its middle if the text is centred.
    pub at: Point,
    pub is_centred: bool,
    pub font: Font,
    pub ink: Ink,
}

/// The purpose of a colour. The theme decides the colour itself.
#[derive(Clone, Copy)]
pub(crate) enum Ink {
    Normal,
    Muted,
    Faint,
    Accent,
    Danger,
    Success,
}

#[derive(Clone, Copy)]
pub(crate) enum LineKind {
    Lifeline(Lifeline),
    /// The client's line. `waits` is true while a request waits.
    Client {
        waits: bool,
    },
    /// The border between two sides of a split network.
    Wall,
    /// The line along which delayed messages wait.
    Track,
}

/// The way of an arrow from its start.
#[derive(Clone, Copy)]
pub(crate) enum Route {
    Rightwards {
        length: i32,
    },
    Vertical {
        end_y: i32,
    },
    /// A quadratic Bézier curve.
    Bend {
        control: Point,
        end: Point,
    },
    /// A cubic Bézier curve.
    Curve {
        controls: [Point; 2],
        end: Point,
    },
}

#[derive(Clone, Copy)]
pub(crate) enum Pen {
    Solid(Ink),
    /// The dashes of a delayed message.
    Delay,
}

#[derive(Clone, Copy)]
pub(crate) enum BoxKind {
    /// The background of a panel.
    Panel,
    /// The box around this term's number, on a lifeline.
    Term(u64),
    /// The box around the client's request or answer.
    Request {
        is_lost: bool,
    },
    Store,
    /// An empty cell, for the legend.
    Swatch(CellStyle),
    /// The frame around an entry or a replica that breaks a safety property.
    Alarm,
    /// The ring around the entries or replicas that the author has marked.
    Ring,
    /// The invisible area in which the reader can point at a column.
    PointerArea,
}

/// The meaning of a group, by which the page's scripts and styles find it.
#[derive(Clone, Copy)]
pub(crate) enum GroupKind {
    Plain,
    Legend,
    /// The words of a mark.
    Mark,
    /// The faded columns of earlier steps.
    Earlier,
    /// The arrow of the message with this ID, or the tick or cross that stands for it if it is a reply.
    Message(u64),
    /// A column that appears while its step plays.
    Exchange(Period),
    /// The last version of a replica's row.
    Replica(Period),
    /// Anything else that appears or disappears while a step plays.
    Timed(Period),
}

pub(crate) fn point(x: i32, y: i32) -> Point {
    Point { x, y }
}

impl Rect {
    pub(crate) fn right(self) -> i32 {
        self.left + self.width
    }

    pub(crate) fn bottom(self) -> i32 {
        self.top + self.height
    }

    /// Returns the rectangle from this one's top left corner to the bottom right corner of `last`.
    pub(crate) fn through(self, last: Self) -> Self {
        Self {
            width: last.right() - self.left,
            height: last.bottom() - self.top,
            ..self
        }
    }

    /// Returns the rectangle with each edge moved outwards.
    pub(crate) fn grown(self, distance: i32) -> Self {
        Self {
            left: self.left - distance,
            top: self.top - distance,
            width: self.width + 2 * distance,
            height: self.height + 2 * distance,
        }
    }

    pub(crate) fn centre(self) -> Point {
        point(self.left + self.width / 2, self.top + self.height / 2)
    }
}

impl Drawing {
    pub(crate) fn add(&mut self, shape: Shape) {
        self.shapes.push(shape);
    }

    /// Adds the shapes of another drawing, without a group around them.
    pub(crate) fn append(&mut self, mut other: Self) {
        self.shapes.append(&mut other.shapes);
    }

    pub(crate) fn label(&mut self, at: Point, font: Font, ink: Ink, words: &str) {
        let lettering = Lettering {
            at,
            is_centred: false,
            font,
            ink,
        };
        self.add(Shape::Label(lettering, words.into()));
    }

    pub(crate) fn centred_label(&mut self, at: Point, font: Font, ink: Ink, words: &str) {
        let lettering = Lettering {
            at,
            is_centred: true,
            font,
            ink,
        };
        self.add(Shape::Label(lettering, words.into()));
    }

    pub(crate) fn sign(&mut self, sign: Sign, centre: Point) {
        self.add(Shape::Sign(sign, centre));
    }

    pub(crate) fn horizontal(&mut self, kind: LineKind, span: Range<i32>, y: i32) {
        self.add(Shape::Horizontal { kind, span, y });
    }

    pub(crate) fn shaft(&mut self, start: Point, route: Route, pen: Pen) {
        self.add(Shape::Shaft { start, route, pen });
    }

    pub(crate) fn arrowhead(&mut self, tip: Point, angle: i32, ink: Ink) {
        self.add(Shape::Arrowhead { tip, angle, ink });
    }

    pub(crate) fn group(&mut self, kind: GroupKind, content: Self) {
        self.add(Shape::Group {
            kind,
            origin: None,
            content,
        });
    }

    pub(crate) fn group_at(&mut self, origin: Point, kind: GroupKind, content: Self) {
        self.add(Shape::Group {
            kind,
            origin: Some(origin),
            content,
        });
    }
}
