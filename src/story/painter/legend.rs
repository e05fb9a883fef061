//! Explains the marks that a picture uses.

use std::ops::Range;

use raftarium_sentence::{Text, sentence};

use super::marks::{self, DELAY_DASHES};
use super::{Arrangement, MARGIN, Painter};
use crate::raft::Membership;
use crate::sim::view::RoleKind;
use crate::story::{MessageFate, ReplicaChange, Seat, StoryMessage};
use crate::svg::log::{CellStyle, swatch};
use crate::svg::typeset::Font;
use crate::svg::{Colours, Svg};

const LINE: i32 = 20;
const SAMPLE: i32 = 18;

#[derive(Clone, Copy)]
enum Sample {
    Lifeline(Option<RoleKind>, Seat),
    Cut,
    /// A sign in the text of a configuration.
    Sign(&'static str),
    Term,
    Verdict {
        is_refused: bool,
    },
    Loss,
    Delay,
    Wall,
    Harm,
    Cell(CellStyle),
    NewEntry,
}

impl Painter<'_> {
    /// Draws the legend for some steps, and returns its height. `at_rest` says that they don't play.
    pub(super) fn legend(&self, steps: Range<usize>, at_rest: bool) -> (Svg, i32) {
        let mut svg = Svg::default();
        if steps.is_empty() {
            return (svg, 0);
        }
        let mut keys = Vec::new();
        if self.arrangement != Arrangement::Alone {
            keys = self.lifeline_keys(&steps);
        }
        keys.extend(self.log_keys(&steps, at_rest));
        let (mut x, mut bottom) = (self.width, 0);
        for (_, sample, text) in keys.into_iter().filter(|&(is_used, ..)| is_used) {
            let words = Font::SMALL.fit(&self.words(&text), self.width - 2 * MARGIN - SAMPLE - 4);
            let width = SAMPLE + 4 + Font::SMALL.width(&words);
            if x + width > self.width - MARGIN {
                (x, bottom) = (MARGIN, bottom + LINE);
            }
            sample.draw(&mut svg, self.colours, x, bottom - LINE / 2);
            svg.text(x + SAMPLE + 4, bottom - 6, Font::SMALL, &words)
                .fill(&self.colours.muted);
            x += width + 10;
        }
        (svg, bottom)
    }

    fn lifeline_keys(&self, steps: &Range<usize>) -> Vec<(bool, Sample, Text)> {
        let timeline = &self.timeline;
        let first = timeline.steps[steps.start].start
            - self.earlier(steps.start, &self.measured(steps.start)).len();
        let end = timeline.steps[steps.end - 1].end;
        let (columns, moments) = (
            &timeline.columns[first..end],
            &timeline.moments[first..=end],
        );
        let replicas = || moments.iter().flat_map(|moment| &moment.replicas);
        let role = |role, text| {
            (
                replicas().any(|it| it.role == role),
                Sample::Lifeline(role, Seat::Voter),
                text,
            )
        };
        let seat = |seat, text| {
            (
                replicas().any(|it| it.seat() == seat),
                Sample::Lifeline(Some(RoleKind::Follower), seat),
                text,
            )
        };
        let any = |test: fn(&StoryMessage) -> bool| {
            columns.iter().flat_map(|column| column.messages).any(test)
        };
        let has_delay = moments
            .iter()
            .flat_map(|moment| &moment.delayed)
            .any(|&count| count > 0);
        let has_harm = columns
            .iter()
            .flat_map(|column| column.events)
            .any(|event| event.harm.is_some());
        vec![
            role(Some(RoleKind::Leader), sentence!(label_leader)),
            role(Some(RoleKind::Candidate), sentence!(label_candidate)),
            role(Some(RoleKind::PreCandidate), sentence!(label_pre_candidate)),
            seat(Seat::Learner, sentence!(label_learner)),
            seat(Seat::Outside, sentence!(label_outside)),
            role(None, sentence!(label_crashed)),
            (
                replicas().any(|it| !it.cut_to.is_empty()),
                Sample::Cut,
                sentence!(label_cut),
            ),
            (
                replicas().any(|it| it.term > 0),
                Sample::Term,
                sentence!(legend_term),
            ),
            (
                any(|it| it.reply.is_some() && it.refusal.is_none()),
                Sample::Verdict { is_refused: false },
                sentence!(legend_yes),
            ),
            (
                any(|it| it.refusal.is_some()),
                Sample::Verdict { is_refused: true },
                sentence!(legend_no),
            ),
            (
                any(|it| it.fate == MessageFate::Lost),
                Sample::Loss,
                sentence!(label_lost),
            ),
            (has_delay, Sample::Delay, sentence!(legend_delayed)),
            (has_harm, Sample::Harm, sentence!(legend_harm)),
        ]
    }

    fn log_keys(&self, steps: &Range<usize>, at_rest: bool) -> Vec<(bool, Sample, Text)> {
        let (timeline, hidden) = (&self.timeline, self.story.first_index as u64 - 1);
        let steps = &timeline.steps[steps.clone()];
        let shown = steps.iter().flat_map(|step| {
            &timeline.moments[if at_rest { step.end } else { step.start }..=step.end]
        });
        let any = |test: &dyn Fn(&ReplicaChange) -> bool| {
            shown.clone().flat_map(|it| &it.replicas).any(|it| test(it))
        };
        let (mut adds, mut deletes, mut is_split) = (false, false, any(&|it| it.side != 1));
        for position in steps.iter().cloned().flatten() {
            let before = &timeline.moments[position];
            is_split |= before.is_split() && self.arrangement != Arrangement::Alone;
            for change in timeline.columns[position]
                .events
                .iter()
                .flat_map(|event| &event.changes)
            {
                adds |= !change.appended.is_empty();
                deletes |= change.kept < before.replicas[usize::from(change.id) - 1].length();
            }
        }
        // An earlier configuration stays in the logs.
        let so_far = &timeline.moments[..=steps[steps.len() - 1].end];
        let first = so_far[0].replicas[0].configuration.as_deref();
        let configured = |test: &dyn Fn(&Membership) -> bool| {
            first.is_some()
                && so_far
                    .iter()
                    .flat_map(|it| &it.replicas)
                    .any(|it| it.configuration.as_deref().is_some_and(test))
        };
        let cell = |is_used, style, text| (is_used, Sample::Cell(style), text);
        vec![
            (is_split, Sample::Wall, sentence!(label_split)),
            cell(
                any(&|it| it.commit > it.snapshot.max(hidden)),
                CellStyle::Solid,
                sentence!(legend_committed),
            ),
            cell(
                !self.hides_commits && any(&|it| it.length() as u64 > it.commit.max(hidden)),
                CellStyle::Dashed,
                sentence!(legend_uncommitted),
            ),
            cell(
                any(&|it| it.snapshot > hidden),
                CellStyle::Snapshot,
                sentence!(legend_snapshot),
            ),
            cell(
                self.hides_commits,
                CellStyle::Pale,
                sentence!(legend_hidden),
            ),
            (
                configured(&|it| Some(it) != first),
                Sample::Sign("+−"),
                sentence!(legend_change),
            ),
            (
                configured(&|it| !it.learners.is_empty()),
                Sample::Sign("( )"),
                sentence!(label_learner),
            ),
            (
                configured(&Membership::is_joint),
                Sample::Sign("&"),
                sentence!(legend_joint),
            ),
            (adds, Sample::NewEntry, sentence!(legend_new)),
            cell(deletes, CellStyle::StruckOut, sentence!(legend_deleted)),
        ]
    }
}

impl Sample {
    fn draw(self, svg: &mut Svg, colours: &Colours, left: i32, y: i32) {
        let (span, middle) = ([left, left + SAMPLE], left + SAMPLE / 2);
        match self {
            Self::Lifeline(role, seat) => marks::lifeline(svg, colours, span, y, (role, seat, 1)),
            Self::Cut => marks::cut(svg, colours, middle, y),
            Self::Sign(sign) => {
                svg.text(middle, y + 4, Font::SMALL, sign)
                    .centred()
                    .fill(&colours.ink);
            }
            Self::Term => marks::term(svg, colours, left + 2, y, 1),
            Self::Verdict { is_refused } => marks::verdict(svg, colours, middle, y, is_refused),
            Self::Loss => marks::loss(svg, colours, middle, y),
            Self::Delay => {
                svg.path(format_args!("M{left} {y}h{SAMPLE}"), &colours.accent, "1.5")
                    .dashed(DELAY_DASHES);
            }
            Self::Wall => marks::wall(svg, colours, span, y),
            Self::Harm => marks::harm(svg, colours, middle, y),
            Self::Cell(style) => swatch(svg, colours, left + 2, y - 7, style),
            Self::NewEntry => {
                swatch(svg, colours, left + 2, y - 7, CellStyle::Dashed);
                marks::dot(svg, colours, left + 14, y - 5);
            }
        }
    }
}
