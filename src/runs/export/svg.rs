//! A self-contained picture of the space-time diagram: lanes, terms as colours, crashes as gaps, messages as
//! lines, and lost messages as crosses.

use std::collections::BTreeSet;

use raftarium_sim::causality::{Happening, Place, What};
use raftarium_sim::view::{MessageKind, RoleKind, Status};

use super::{Stretch, words};
use crate::svg::typeset::Font;
use crate::svg::{Colours, Svg};

const HEADING: Font = Font::of(12).bold();
const WIDTH: u64 = 1_200;
const LEFT: u64 = 60;
const TOP: u64 = 40;
const LANE: u64 = 56;

/// Exports the stretch as an SVG file, for a light or a dark background.
pub fn svg(stretch: &Stretch<'_>, dark: bool) -> String {
    let colours = Colours::of(dark);
    let Colours {
        ground,
        ink,
        muted,
        danger,
        ..
    } = &colours;
    let places = places(stretch);
    let end_us = stretch.end_us();
    let height = TOP + LANE * places.len() as u64 + 30;
    let span = (end_us - stretch.from_us.min(end_us)).max(1);
    let x = |at_us: u64| {
        let after = at_us.saturating_sub(stretch.from_us).min(span);
        LEFT + u64::try_from(u128::from(after) * u128::from(WIDTH - LEFT - 20) / u128::from(span))
            .unwrap_or(0)
    };
    let y = |place: Place| {
        let lane = places.iter().position(|&it| it == place);
        lane.map(|lane| TOP + LANE * lane as u64 + LANE / 2)
    };
    let mut svg = Svg::default();
    svg.rect(0, 0, WIDTH, height).fill(ground);
    let heading = format!(
        "{}, seed {}, {} to {}{}",
        stretch.title,
        stretch.seed,
        raftarium_text::seconds(stretch.from_us),
        raftarium_text::seconds(end_us),
        stretch.left_out_clause(),
    );
    svg.text(LEFT, 20, HEADING, &heading).fill(ink);
    for &place in &places {
        let at = y(place).unwrap_or(0);
        svg.text(LEFT - 10, at + 4, HEADING, &words::place(place))
            .set("text-anchor", "end")
            .fill(ink);
        svg.line((LEFT, at), (WIDTH - 20, at)).stroke(muted, 1);
    }
    for stay in stays(stretch) {
        let Some(at) = y(stay.place) else { continue };
        let (from, to) = (x(stay.from_us), x(stay.to_us));
        let width = to.saturating_sub(from);
        if stay.dead {
            svg.rect(from, at - 5, width, 10).fill(ground);
            svg.line((from, at), (to, at))
                .stroke(danger, 1)
                .dashed("3 5");
        } else {
            let (high, opacity) = if stay.leads { (12, "1") } else { (6, "0.3") };
            svg.rect(from, at - high / 2, width, high)
                .fill(&colours.term(stay.term).fill)
                .set("fill-opacity", opacity)
                .titled(&format!("term {}", stay.term));
        }
    }
    for (id, happening) in stretch.graph.iter() {
        if let Some(sent) = stretch.sending(id).and_then(|it| stretch.graph.get(it)) {
            line(happening, sent, &x, &y, &colours, &mut svg);
        } else {
            mark(happening, &x, &y, &colours, height, &mut svg);
        }
    }
    let mut file = Svg::default();
    file.root(WIDTH, height)
        .titled(stretch.title)
        .containing(svg);
    file.into_file()
}

/// Returns the places that get a lane: all replicas, and the clients that were active.
fn places(stretch: &Stretch<'_>) -> Vec<Place> {
    let replicas = stretch.graph.beginning().replicas.iter();
    let replicas = replicas.map(|it| Place::Replica(it.id));
    let acting = stretch.graph.iter().map(|(_, it)| it.place);
    let clients: BTreeSet<Place> = acting.filter(|it| matches!(it, Place::Client(_))).collect();
    replicas.chain(clients).collect()
}

/// An interval during which a replica kept its term and its role, and neither crashed nor restarted.
struct Stay {
    place: Place,
    from_us: u64,
    to_us: u64,
    term: u64,
    leads: bool,
    dead: bool,
}

fn stays(stretch: &Stretch<'_>) -> Vec<Stay> {
    let mut all = Vec::new();
    for replica in &stretch.graph.beginning().replicas {
        let place = Place::Replica(replica.id);
        let mut now = Stay {
            place,
            from_us: stretch.from_us,
            to_us: stretch.end_us(),
            term: replica.term.0,
            leads: replica.role == RoleKind::Leader,
            dead: replica.status == Status::Crashed,
        };
        for (_, it) in stretch.graph.iter().filter(|(_, it)| it.place == place) {
            let (term, leads, dead) = match it.what {
                What::Became { role, term, .. } => (term.0, role == RoleKind::Leader, false),
                What::Crashed {} => (now.term, false, true),
                What::Started {} => (now.term, false, false),
                _ => continue,
            };
            let to_us = it.at_us;
            all.push(Stay { to_us, ..now });
            (now.from_us, now.term, now.leads, now.dead) = (to_us, term, leads, dead);
        }
        all.push(now);
    }
    all.retain(|it| it.term > 0 || it.dead);
    all
}

/// Draws a message from where it was sent to where it arrived or was lost.
fn line(
    end: &Happening,
    sent: &Happening,
    x: &impl Fn(u64) -> u64,
    y: &impl Fn(Place) -> Option<u64>,
    colours: &Colours,
    svg: &mut Svg,
) {
    let Some(message) = end.letter() else { return };
    let (Some(y1), Some(y2)) = (y(message.from.into()), y(message.to.into())) else {
        return;
    };
    let (x1, x2) = (x(sent.at_us), x(end.at_us));
    let lost = match end.what {
        What::Lost { way_ppm, .. } => Some(u64::from(way_ppm)),
        _ => None,
    };
    let y2 = lost.map_or(y2, |way| {
        let far = y1.abs_diff(y2) * way / 1_000_000;
        if y2 > y1 { y1 + far } else { y1 - far }
    });
    let (colour, dashes) = match message.kind {
        _ if lost.is_some() => (&colours.danger, "2 3"),
        MessageKind::VoteDenied | MessageKind::PreVoteDenied | MessageKind::AppendRejected => {
            (&colours.danger, "5 3")
        }
        MessageKind::RequestVote | MessageKind::VoteGranted | MessageKind::TimeoutNow => {
            (&colours.accent, "")
        }
        MessageKind::AppendAccepted => (&colours.success, ""),
        MessageKind::AppendEntries => (&colours.term(message.term.0).fill, ""),
        _ => (&colours.muted, ""),
    };
    svg.line((x1, y1), (x2, y2))
        .set("stroke", colour)
        .dashed(dashes)
        .titled(&words::label(end));
    if lost.is_some() {
        svg.path(
            format!("M{x2} {y2}m-4 -4l8 8m0 -8l-8 8"),
            &colours.danger,
            2,
        );
    }
}

/// Draws the marker for a happening on a lane, or a vertical line for an action from outside.
fn mark(
    happening: &Happening,
    x: &impl Fn(u64) -> u64,
    y: &impl Fn(Place) -> Option<u64>,
    colours: &Colours,
    height: u64,
    svg: &mut Svg,
) {
    let at = x(happening.at_us);
    let title = words::label(happening);
    let Some(lane) = y(happening.place) else {
        if happening.place == Place::Outside {
            svg.line((at, TOP), (at, height - 30))
                .stroke(&colours.ink, 1)
                .dashed("1 4")
                .titled(&title);
            svg.text(at, TOP - 4, Font::of(10), &title)
                .fill(&colours.ink);
        }
        return;
    };
    let shape = match &happening.what {
        What::Became {
            role: RoleKind::Leader,
            ..
        } => svg.circle(at, lane, 7).fill(&colours.ink),
        What::Committed { .. } => {
            svg.path(format!("M{at} {lane}m-4 -12l3 4l6 -7"), &colours.success, 2)
        }
        What::Wrote { .. } => svg
            .rect(at - 3, lane + 7, 6, 5)
            .fill("none")
            .stroke(&colours.muted, 1),
        What::Applied { .. } => svg.circle(at, lane + 10, 2).fill(&colours.success),
        What::Crashed {} | What::Truncated { .. } => {
            let cross = format!("M{at} {lane}m-5 -5l10 10m0 -10l-10 10");
            svg.path(cross, &colours.danger, "2.5")
        }
        What::Asked { .. } | What::Told { .. } => svg.circle(at, lane, 4).fill(&colours.muted),
        _ => return,
    };
    shape.titled(&title);
}
