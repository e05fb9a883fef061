//! Names and draws the links that are cut.

use raftarium_sentence::{Join, Text};

use super::columns::{Moment, Timeline};
use super::{Painter, ROW, marks};
use crate::svg::{Svg, times};

const PITCH: i32 = 14;
/// A column draws no more links than this. The text under the picture names all.
const DRAWN_MAX: usize = 12;

pub(super) struct Link {
    from: u16,
    to: u16,
    both_ways: bool,
}

impl Moment<'_> {
    /// Returns the cut links, without those that are also cut at another moment.
    pub(super) fn cut_links(&self, except: Option<&Self>) -> Vec<Link> {
        let is_meant =
            |from, to| self.is_cut(from, to) && !except.is_some_and(|other| other.is_cut(from, to));
        let mut links = Vec::new();
        for replica in &self.replicas {
            for &to in &replica.cut_to {
                let (from, both_ways) = (replica.id, is_meant(to, replica.id));
                if is_meant(from, to) && (from < to || !both_ways) {
                    links.push(Link {
                        from,
                        to,
                        both_ways,
                    });
                }
            }
        }
        links
    }

    fn is_cut(&self, from: u16, to: u16) -> bool {
        self.replicas[usize::from(from) - 1].cut_to.contains(&to)
    }
}

impl Timeline<'_> {
    /// Returns the links that a column cuts, and those that it heals.
    pub(super) fn changed_links(&self, position: usize) -> [Vec<Link>; 2] {
        let (before, after) = (&self.moments[position], &self.moments[position + 1]);
        [after.cut_links(Some(before)), before.cut_links(Some(after))]
    }
}

impl Painter<'_> {
    pub(super) fn cuts_width(&self, position: usize) -> i32 {
        let [cut, _] = self.timeline.changed_links(position);
        times(cut.len().min(DRAWN_MAX), PITCH)
    }

    /// Draws a crossed arrow for each link that a column cuts.
    pub(super) fn cuts(&self, svg: &mut Svg, position: usize) {
        let ([cut, _], colour) = (self.timeline.changed_links(position), &self.colours.danger);
        for (place, link) in cut.iter().take(DRAWN_MAX).enumerate() {
            let (x, from, to) = (
                10 + times(place, PITCH),
                self.y_of(link.from),
                self.y_of(link.to),
            );
            let down = (to - from).signum();
            svg.path(
                format_args!("M{x} {}V{}", from + 4 * down, to - 6 * down),
                colour,
                "1.2",
            );
            marks::arrowhead(svg, colour, x, to - 5 * down, 90 * down);
            if link.both_ways {
                marks::arrowhead(svg, colour, x, from + 5 * down, -90 * down);
            }
            marks::cut(svg, self.colours, x, to - ROW / 2 * down);
        }
    }
}

/// Lists links, if there are any.
pub(super) fn listed(links: &[Link], names: &[String]) -> Option<Text> {
    let written = links.iter().map(|link| {
        let [from, to] = [link.from, link.to].map(|id| &names[usize::from(id) - 1]);
        format!("{from} {} {to}", if link.both_ways { '–' } else { '→' })
    });
    (!links.is_empty()).then(|| Text::list(Join::Items, written))
}
