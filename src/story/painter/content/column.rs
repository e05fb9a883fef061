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

use raftarium_sentence::{Text, sentence};

use super::network::{self, CutLink};
use super::notes::{self, LifelineNote};
use super::signs::{self, Sign};
use super::timeline::{ClusterState, Exchange, track_of};
use super::{PictureSource, row_of};
use crate::sim::view::RoleKind;
use crate::story::performance::CLIENT;
use crate::story::{MessageFate, Seat, StoryMessage};

/// A column shows no more cut links than this. The text under the picture names all.
const CUTS_MAX: usize = 12;

/// The lifelines of one step.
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
    pub before: CrossSection,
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
    pub seat: Seat,
    pub term: u64,
}

/// A message from one row to another.
pub(crate) struct Arrow {
    pub message_id: u64,
    pub from: usize,
    pub to: usize,
    pub fate: MessageFate,
    /// True if an earlier column has delayed the message.
    pub is_late: bool,
    /// The track on which the message waits, if it is delayed or late.
    pub track: usize,
    /// The receiver's tick or cross, if it replies.
    pub verdict: Option<Sign>,
    /// The reply for which the verdict stands. A lost or delayed reply has an arrow of its own instead.
    pub reply_id: Option<u64>,
}

/// A message between the client and a row.
pub(crate) struct ClientArrow {
    pub message_id: u64,
    pub row: usize,
    /// True for a request, and false for an answer.
    pub is_request: bool,
    pub is_lost: bool,
    /// The contents, such as `x=1` or `OK`.
    pub label: String,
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

/// The two lines above a column, before they are translated.
#[derive(Default)]
struct Heading {
    title: Text,
    label: Text,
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
        Some(first) => message_heading(exchange, first),
        None => network_heading(before, after, &source.story.names),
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
            .map(|message| client_arrow(source, message)),
        arrows: arrows_between_replicas(exchange),
        cuts,
        annotations: ids.map(|id| annotation(source, column, id)).collect(),
    }
}

/// Returns the title and the label above messages. The client's labels, and labels that differ, go beside their arrows.
fn message_heading(exchange: &Exchange, first: &StoryMessage) -> Heading {
    let shares_label = exchange.client_message().is_none() && exchange.has_one_label();
    let label = if shares_label {
        first.label.clone()
    } else {
        Text::default()
    };
    Heading {
        title: first.title.clone(),
        label,
    }
}

/// Returns the title and the label above a change to the network. Both are empty if there is no change.
fn network_heading(before: &ClusterState, after: &ClusterState, names: &[String]) -> Heading {
    let sides = network::list_sides(after, names);
    if sides != network::list_sides(before, names) {
        // `sides` is `None` without a split. The sides are named only if the walls would mislead: for `A, C | B`, the
        // two walls around B suggest three sides.
        let (title, label) = match sides {
            Some(sides) if network::has_scattered_sides(after) => (sentence!(label_split), sides),
            Some(_) => (sentence!(label_network), sentence!(label_splits)),
            None => (sentence!(label_network), sentence!(label_heals)),
        };
        return Heading { title, label };
    }
    let cut = network::newly_cut_links(before, after);
    let healed = network::healed_links(before, after);
    if let Some(links) = network::list_links(&cut, names) {
        Heading {
            title: sentence!(label_cut),
            label: links,
        }
    } else if let Some(links) = network::list_links(&healed, names) {
        Heading {
            title: sentence!(label_heals),
            label: links,
        }
    } else {
        Heading::default()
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

fn arrows_between_replicas(exchange: &Exchange) -> Vec<Arrow> {
    if exchange.client_message().is_some() {
        return Vec::new();
    }
    exchange
        .messages
        .iter()
        .map(|message| arrow(exchange, message))
        .collect()
}

fn arrow(exchange: &Exchange, message: &StoryMessage) -> Arrow {
    let verdict = match message.reply {
        None => None,
        Some(_) if message.refusal.is_some() => Some(Sign::Refusal),
        Some(_) => Some(Sign::Acceptance),
    };
    let prompt_reply = exchange
        .replies
        .iter()
        .find(|reply| message.reply == Some(reply.id));
    Arrow {
        message_id: message.id,
        from: row_of(message.from),
        to: row_of(message.to),
        fate: message.fate,
        is_late: message.is_late,
        track: track_of(message),
        verdict,
        reply_id: prompt_reply.map(|reply| reply.id),
    }
}

fn client_arrow(source: &PictureSource, message: &StoryMessage) -> ClientArrow {
    let is_request = message.from == CLIENT;
    let replica = if is_request { message.to } else { message.from };
    ClientArrow {
        message_id: message.id,
        row: row_of(replica),
        is_request,
        is_lost: message.fate == MessageFate::Lost,
        label: source.words(&message.label),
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
