//! Turns an exchange into the contents of a column: a heading, arrows, and an annotation for each lifeline.
//!
//! An *exchange* is messages that travel together, with their replies. Each replica has a *row*, along which its
//! *lifeline* runs from left to right. Two kinds of line run between the rows: a *wall* separates the sides of a split
//! network, and a delayed message waits on a *track*.
//!
//! If A asks B and C for their votes, the column has the title `RequestVote`, two arrows from row 0, and a tick or a
//! cross at the end of each.
//!
//! Columns are numbered through the whole story. `source.timeline` has each column's exchange, and the cluster's state
//! before and after it. An exchange may have no messages, as for a crash or a split.

use raftarium_sim::view::RoleKind;

use super::PictureSource;
use super::arrows::{self, Arrow, ClientArrow};
use super::heading::{self, Heading};
use super::network::{self, CutLink};
use super::notes::{self, LifelineNote};
use super::signs::{self, Sign};
use super::timeline::ClusterState;
use crate::story::Seat;

/// A column shows no more cut links than this. The text under the picture names all.
const CUTS_MAX: usize = 12;

/// The columns of one step of the story.
pub(crate) struct StepColumns {
    pub columns: Vec<Column>,
    /// The lines at the end of the step. A step without columns has them too.
    pub end: CrossSection,
}

/// Everything that the picture shows of one exchange.
pub(crate) struct Column {
    /// The first line of the heading, such as `AppendEntries`. It may be empty.
    pub title: String,
    /// The second line, such as `entry 1`. It may be empty.
    pub label: String,
    /// The lines at the left edge.
    pub before: CrossSection,
    /// The lines at the right edge.
    pub after: CrossSection,
    /// True if a message begins to wait on a track.
    pub begins_delay: bool,
    /// The client's request, or the answer to it. A column that has one has no other arrows.
    pub client_arrow: Option<ClientArrow>,
    pub arrows: Vec<Arrow>,
    /// The links that are cut in this column.
    pub cuts: Vec<CutLink>,
    /// The annotation of each row.
    pub annotations: Vec<Annotation>,
}

/// The horizontal lines that cross the border between two columns.
pub(crate) struct CrossSection {
    pub client_waits: bool,
    /// The lifeline of each row.
    pub lifelines: Vec<Lifeline>,
    /// The rows that have the wall of a split above them.
    pub walls: Vec<usize>,
    /// The rows that have the track of a delayed message above them. Track `n` runs along the top of row `n`.
    pub tracks: Vec<usize>,
}

/// The facts that decide a lifeline's colour, width and dashes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Lifeline {
    /// The role, unless the replica has crashed.
    pub role: Option<RoleKind>,
    /// Whether the replica is a voter, a learner or no member.
    pub seat: Seat,
    pub term: u64,
}

/// The signs and words that a column adds to one lifeline.
pub(crate) struct Annotation {
    /// The sign at the point where the lifeline stops or starts again.
    pub crash_or_restart: Option<Sign>,
    /// The term, if it is new or the replica has restarted.
    pub term: Option<u64>,
    pub signs: Vec<Sign>,
    pub notes: Vec<LifelineNote>,
}

pub(crate) fn of_step(source: &PictureSource, step: usize) -> StepColumns {
    let columns = source.timeline.steps[step].clone();
    StepColumns {
        columns: columns.map(|column| describe(source, column)).collect(),
        end: after_step(source, step),
    }
}

/// Returns the lines at the end of a step.
pub(crate) fn after_step(source: &PictureSource, step: usize) -> CrossSection {
    cross_section(source.timeline.after_step(step))
}

/// Iterates backwards over the columns before a step. A story may have thousands, of which the layout takes a few.
pub(crate) fn before_step(source: &PictureSource, step: usize) -> impl Iterator<Item = Column> {
    let earlier = 0..source.timeline.steps[step].start;
    earlier.rev().map(|column| describe(source, column))
}

fn describe(source: &PictureSource, column: usize) -> Column {
    let exchange = &source.timeline.exchanges[column];
    let before = source.timeline.before(column);
    let after = source.timeline.after(column);
    let Heading { title, label } = match exchange.messages.first() {
        Some(first) => heading::of_messages(exchange, first),
        None => heading::of_network(before, after, &source.story.names),
    };
    let mut cuts = network::newly_cut_links(before, after);
    cuts.truncate(CUTS_MAX);
    let ids = after.replicas.iter().map(|replica| replica.id);
    Column {
        title: source.words(&title),
        label: source.words(&label),
        before: cross_section(before),
        after: cross_section(after),
        begins_delay: after.has_more_delayed_than(before),
        client_arrow: exchange
            .client_message()
            .map(|message| arrows::of_client(source, message)),
        arrows: arrows::between_replicas(exchange),
        cuts,
        annotations: ids.map(|id| annotation(source, column, id)).collect(),
    }
}

fn cross_section(state: &ClusterState) -> CrossSection {
    let lifelines = state.replicas.iter().map(|replica| Lifeline {
        role: replica.role,
        seat: replica.seat(),
        term: replica.term,
    });
    let all_tracks = 0..state.delayed.len();
    CrossSection {
        client_waits: state.waiting.is_some(),
        lifelines: lifelines.collect(),
        walls: network::walls(state),
        tracks: all_tracks
            .filter(|&track| state.delayed[track] > 0)
            .collect(),
    }
}

fn annotation(source: &PictureSource, column: usize, id: u16) -> Annotation {
    let before = source.timeline.before(column).replica(id);
    let after = source.timeline.after(column).replica(id);
    let crash_or_restart = match (before.role, after.role) {
        (Some(_), None) => Some(Sign::Crash),
        (None, Some(_)) => Some(Sign::Restart),
        _ => None,
    };
    let has_new_term = after.role.is_some() && after.term != before.term;
    let recovers_term = crash_or_restart == Some(Sign::Restart) && after.term > 0;
    Annotation {
        crash_or_restart,
        term: (has_new_term || recovers_term).then_some(after.term),
        signs: signs::on_lifeline(&source.timeline, column, id),
        notes: notes::on_lifeline(source, column, id),
    }
}
