//! Places the arrows of a column: messages between replicas, the client's messages, and cut links.
//!
//! The offsets in this file shape an arrow around its head or its sign, so they don't depend on the sizes of type.
//! Each is written for an arrow that points down. The factor `down` is 1 for such an arrow, and -1 mirrors it.
//! `x` counts from the column's left edge, and `y` grows downwards.
//!
//! A message runs from a dot on the sender's lifeline to the receiver's *verdict*, which is a tick or a cross. A delayed
//! message ends on a *track* between two rows instead. It continues from there in a later column, as a *late* message.

use super::grid::Grid;
use super::measure::request_width;
use crate::story::MessageFate;
use crate::story::painter::content::column::{Arrow, ClientArrow};
use crate::story::painter::content::network::CutLink;
use crate::story::painter::content::signs::Sign;
use crate::story::painter::drawing::{
    BoxKind, Drawing, GroupKind, Ink, Pen, Point, Rect, Route, Shape, point,
};

/// A vertical arrow ends this far from the middle of a lifeline, which clears a leader's thick line.
const CLEARANCE: i32 = 5;
/// The angles of arrowheads, in degrees clockwise from the right. The last two continue the line of a message and of a
/// late message.
const STRAIGHT_DOWN: i32 = 90;
const ARRIVAL_ANGLE: i32 = 48;
const LATE_ARRIVAL_ANGLE: i32 = 45;

/// The room between the client's box and its arrow. A lost answer stops short, and leaves room for its sign.
const BOX_GAP: i32 = 1;
const LOST_ANSWER_GAP: i32 = 11;

// These places count back from the centre of the receiver's verdict.
/// The tip of an arrow touches the disc of the verdict.
const TIP: Setback = Setback { left: 5, up: 6 };
/// Its line ends inside its head.
const SHAFT_END: Setback = Setback { left: 8, up: 9 };
/// A lost message has its sign short of the receiver, and its line ends before that sign.
const LOSS_SIGN: Setback = Setback { left: 5, up: 14 };
const LOST_SHAFT_END: Setback = Setback { left: 10, up: 18 };

/// A distance back along an arrow that points down and to the right.
#[derive(Clone, Copy)]
struct Setback {
    left: i32,
    up: i32,
}

impl Setback {
    fn before(self, end: Point, down: i32) -> Point {
        point(end.x - self.left, end.y - self.up * down)
    }
}

/// Adds the messages between replicas. The dots and verdicts come last, so that no arrow covers them.
pub(super) fn add_messages(drawing: &mut Drawing, grid: &Grid, arrows: &[Arrow]) {
    for arrow in arrows {
        drawing.group(GroupKind::Message(arrow.message_id), message(grid, arrow));
    }
    add_dots_and_verdicts(drawing, grid, arrows);
}

fn add_dots_and_verdicts(drawing: &mut Drawing, grid: &Grid, arrows: &[Arrow]) {
    let sizes = &grid.sizes.column;
    let mut last_sender = None;
    for arrow in arrows {
        // The arrows of one sender share a dot. A late message got its dot in an earlier column.
        if !arrow.is_late && last_sender != Some(arrow.from) {
            drawing.sign(Sign::Dot, point(sizes.sent_x, grid.lifeline_y(arrow.from)));
            last_sender = Some(arrow.from);
        }
        if let Some(sign) = arrow.verdict {
            let mut verdict = Drawing::default();
            verdict.sign(sign, point(sizes.received_x, grid.lifeline_y(arrow.to)));
            // A reply that arrives at once has no arrow, so the verdict carries its ID.
            let kind = arrow.reply_id.map_or(GroupKind::Plain, GroupKind::Message);
            drawing.group(kind, verdict);
        }
    }
}

/// Adds a box on the client's line, and a vertical arrow between the box and a lifeline.
pub(super) fn add_client_arrow(drawing: &mut Drawing, grid: &Grid, arrow: &ClientArrow, x: i32) {
    let sizes = &grid.sizes;
    let is_lost = arrow.is_lost;
    let ink = if is_lost { Ink::Danger } else { Ink::Normal };
    let width = request_width(sizes, &arrow.label);
    let height = sizes.label.line_height + sizes.small_gap;
    let rect = Rect {
        left: x - width / 2,
        top: grid.client_y() - height / 2,
        width,
        height,
    };

    let box_bottom = point(x, rect.top + height);
    let mut shapes = vertical_arrow(grid, arrow, box_bottom, ink);
    let font = sizes.label.font.bold();
    let baseline = font.baseline(grid.client_y());
    shapes.add(Shape::Box(BoxKind::Request { is_lost }, rect));
    shapes.centred_label(point(x, baseline), font, ink, &arrow.label);
    drawing.group(GroupKind::Message(arrow.message_id), shapes);
}

/// Returns the arrow between the client's box and a lifeline. A request points down, and an answer up.
fn vertical_arrow(grid: &Grid, arrow: &ClientArrow, box_bottom: Point, ink: Ink) -> Drawing {
    let x = box_bottom.x;
    let gap = if arrow.is_lost {
        LOST_ANSWER_GAP
    } else {
        BOX_GAP
    };
    let top = point(x, box_bottom.y + gap);
    let lifeline_y = grid.lifeline_y(arrow.row);
    let end_y = lifeline_y - CLEARANCE;
    let mut shapes = Drawing::default();
    shapes.shaft(top, Route::Vertical { end_y }, Pen::Solid(ink));
    if arrow.is_request {
        shapes.arrowhead(point(x, end_y), STRAIGHT_DOWN, ink);
        return shapes;
    }
    shapes.sign(Sign::Dot, point(x, lifeline_y));
    if arrow.is_lost {
        shapes.sign(Sign::Loss, point(x, top.y - BOX_GAP));
    } else {
        shapes.arrowhead(top, -STRAIGHT_DOWN, ink);
    }
    shapes
}

/// Adds a vertical arrow with a cross for each cut link, side by side.
pub(super) fn add_cuts(drawing: &mut Drawing, grid: &Grid, cuts: &[CutLink]) {
    let ink = Ink::Danger;
    let mut x = grid.sizes.column.first_cut_x;
    for link in cuts {
        let from_y = grid.lifeline_y(link.from);
        let to_y = grid.lifeline_y(link.to);
        let down = (to_y - from_y).signum();
        let tail = point(x, from_y + CLEARANCE * down);
        let tip = point(x, to_y - CLEARANCE * down);
        // The line is moved back by a pixel, so that it does not blunt the tip.
        let route = Route::Vertical {
            end_y: tip.y - down,
        };
        drawing.shaft(point(x, tail.y - down), route, Pen::Solid(ink));
        drawing.arrowhead(tip, STRAIGHT_DOWN * down, ink);
        if link.is_both_ways {
            drawing.arrowhead(tail, -STRAIGHT_DOWN * down, ink);
        }
        let half_row = grid.sizes.row_height / 2;
        drawing.sign(Sign::Cut, point(x, to_y - half_row * down));
        x += grid.sizes.column.cut_width;
    }
}

fn message(grid: &Grid, arrow: &Arrow) -> Drawing {
    let sender = point(grid.sizes.column.sent_x, grid.lifeline_y(arrow.from));
    let receiver = point(grid.sizes.column.received_x, grid.lifeline_y(arrow.to));
    let track_y = grid.border_y(arrow.track);
    let down = (receiver.y - sender.y).signum();
    let tip = TIP.before(receiver, down);

    let mut drawing = Drawing::default();
    match arrow.fate {
        MessageFate::Arrives if arrow.is_late => {
            let control = point(tip.x / 2, track_y);
            let route = Route::Bend { control, end: tip };
            drawing.shaft(point(0, track_y), route, Pen::Delay);
            drawing.arrowhead(tip, LATE_ARRIVAL_ANGLE * down, Ink::Accent);
        }
        MessageFate::Arrives => {
            let route = steep_curve(sender, SHAFT_END.before(receiver, down), down);
            drawing.shaft(sender, route, Pen::Solid(Ink::Normal));
            drawing.arrowhead(tip, ARRIVAL_ANGLE * down, Ink::Normal);
        }
        MessageFate::Lost => {
            let route = steep_curve(sender, LOST_SHAFT_END.before(receiver, down), down);
            drawing.shaft(sender, route, Pen::Solid(Ink::Danger));
            drawing.sign(Sign::Loss, LOSS_SIGN.before(receiver, down));
        }
        MessageFate::Delayed => {
            let control = point(sender.x, track_y);
            let end = point(receiver.x, track_y);
            drawing.shaft(sender, Route::Bend { control, end }, Pen::Delay);
        }
    }
    drawing
}

/// Returns a curve that leaves steeply and bends late, so that it passes the verdicts of nearer receivers.
fn steep_curve(start: Point, end: Point, down: i32) -> Route {
    // The first control point is almost straight below the start. The second sets the angle of arrival.
    const DRIFT: i32 = 2;
    const BEND_HEIGHT: i32 = 22;
    const APPROACH: Setback = Setback { left: 14, up: 16 };
    let below_start = point(start.x + DRIFT, end.y - BEND_HEIGHT * down);
    let before_end = APPROACH.before(end, down);
    Route::Curve {
        controls: [below_start, before_end],
        end,
    }
}
