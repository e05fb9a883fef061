//! Performs a story on a simulated cluster, and records what happens for the painter.
//!
//! The replicas run the real Raft code, and the director controls only their surroundings. Virtual time stands still,
//! so a timer expires and a message arrives only if a line says so. Disks take no time, and a leader sends whenever the
//! director ticks its clock. Messages that no line uses are dropped, and are not shown.
//!
//! Start reading at `steps`, which has the main loop, and at `lines`, which performs one line.
//!
//! For `A sends to B`, `replication` ticks A's clock, and keeps the message for B. `messages` delivers it, and
//! `reactions` describes what B does. That is one event, and B's reply is the next. At the end of each event, `changes`
//! compares the replicas with those that were shown last.
//!
//! # Terms
//!
//! - An *event* is one movement of the picture. A *step* is the events up to a caption or a question.
//! - The *table* is the logs with which the author lets the story begin. Its *history* is a hidden run that produces
//!   them.
//! - The *set-up* is the author's lines before `begin here`, which are hidden too.
//! - An event is a *cause* if its line dictates it, and a *result* if Raft decides it. An open question hides results.
//! - A *remark* is a few words in the picture, beside a replica's lifeline.
//! - A *doubt* is a warning to the author about a line that plays, but may be a mistake.
//! - A *harm* is damage that the picture marks in red, such as two leaders in one term.
//!
//! `sentence!(key, …)` fills in a sentence of `src/text/en/narration.json`.

mod actions;
mod answers;
mod asking;
mod changes;
mod claims;
mod clients;
mod commits;
mod dispatch;
mod doubts;
mod elections;
mod faults;
mod finding;
mod handovers;
mod harm;
mod labels;
mod leadership;
mod lines;
mod marks;
mod membership;
mod messages;
mod named;
mod notices;
mod opening;
mod premises;
mod preparation;
mod questions;
mod reactions;
mod receivers;
mod rehearsal;
mod release;
mod replication;
mod state;
mod steps;
mod subjects;
mod timeouts;
mod votes;

use finding::Finding;
use messages::PendingMessages;
use named::Named;
pub(super) use preparation::prepare;
use raftarium_raft::{Position, Refusal};
use raftarium_sentence::Text;
use raftarium_sim::action::MessageId;
pub(super) use release::release;
use state::{Ballots, Cluster, Ledger, Requests, ShownState, Transcript};
pub(super) use state::{LostVote, command_label};

use crate::story::Bugs;
use crate::story::script::Script;

/// The result of performing a line, or a part of one. The error is the reason why the line cannot happen.
type Outcome<T = ()> = Result<T, Text>;

/// A story that is being performed. The functions of the other modules act on it, one module for each kind of line.
pub(super) struct Director<'a> {
    script: &'a Script,
    /// Says whether the story's `bug:` lines apply.
    bugs: Bugs,
    cluster: Cluster<'a>,
    /// The newest message that the director has seen.
    newest_message: MessageId,
    /// The messages that have been sent, and may still be delivered.
    pending: PendingMessages,
    /// The clients' requests, and how each has ended.
    requests: Requests,
    /// Every vote so far.
    ballots: Ballots,
    /// Every commit so far.
    ledger: Ledger,
    /// The number of the line with the last question. The lines before it are retold for the reader.
    last_question: Option<usize>,
    /// The label of each entry that holds a configuration.
    configuration_labels: Vec<(Position, Text)>,
    /// The reason why a replica has refused the latest action's message, which needs a bug or lost data. `notices` sets
    /// it, and `reactions` narrates it.
    refusal: Option<Refusal>,
    /// True if each granted vote gets a sentence. `wins` and `loses` narrate only the refusals.
    narrates_votes: bool,
    /// The replicas as the picture has last shown them.
    shown: ShownState,
    /// True during the table's history, whose events are not recorded.
    is_playing_history: bool,
    /// The events and steps that have been recorded.
    transcript: Transcript,
}

impl Director<'_> {
    /// True if some leader has appended a configuration. Each such entry gets a label.
    fn has_changed_members(&self) -> bool {
        !self.configuration_labels.is_empty()
    }

    /// Returns the votes that a replica has lost from its disk, without voting again in that term.
    pub(super) fn unused_lost_votes(&self) -> &[LostVote] {
        &self.ballots.unused_losses
    }
}
