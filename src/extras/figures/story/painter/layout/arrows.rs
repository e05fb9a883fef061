//! Places the arrows of messages between replicas, in one column of the picture.
//!
//! ```text
//!      arrives   lost    delayed … late
//! A  ━━●━━━━━━━━━●━━━━━━━●━━━━━━━━━━━━━━━   a *lifeline*: a replica's line through time
//!      │         ╰×      ╰╌╌╌╌╌╌╌╌╌╮        a track
//! B  ──╰▸✓─────────────────────────╰▸✓───
//! ```
//!
//! The offsets in this file shape an arrow around its head or its sign, so they don't depend on the sizes of type.
//! Each is written for an arrow that points down. The factor `down` is 1 for such an arrow, and -1 mirrors it.
//! `x` counts from the column's left edge, and `y` grows downwards.
//!
//! A message runs from a dot on the sender's lifeline to the receiver's *verdict*, which is a tick or a cross. A delayed
//! message ends on a *track* between two rows instead. It continues from there in a later column, as a *late* message.

use super::grid::Grid;
use crate::story::MessageFate;
use crate::story::painter::content::arrows::Arrow;
use crate::story::painter::content::signs::Sign;
use crate::story::painter::drawing::{Drawing, GroupKind, Ink, Pen, Point, Route, point};

/// The angles of arrowheads, in degrees clockwise from the right. Each continues the curve that ends in it.
const ARRIVAL_ANGLE: i32 = 48;
const LATE_ARRIVAL_ANGLE: i32 = 45;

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
    /// Steps back from `end`. For `TIP` and (33, 98), that gives (28, 92), or (28, 104) if the arrow points up.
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
