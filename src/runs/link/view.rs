//! The state of the page's view, which has no effect on the world.

use raftarium_raft::kv::ClientId;
use raftarium_raft::{LogIndex, NUMBER_MAX, ReplicaId};
use raftarium_sim::action::MessageId;
use raftarium_sim::scenario::ScenarioError;
use serde::{Deserialize, Serialize};

/// The part of the page's view that a link preserves.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct SharedView {
    /// True if the simulation is paused.
    pub paused: bool,
    /// The speed of virtual time in millionths of real time, 1 to 1,000,000,000. A value of 1,000,000 is real
    /// time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub speed_ppm: Option<u32>,
    /// The page's name for the tab that is shown, at most 32 bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tab: Option<String>,
    /// The item that is selected in the picture of the cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub selection: Option<SharedSubject>,
    /// The span of the run that the overview shows. The default is the whole run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub span: Option<Span>,
    /// The index of the branch that is shown for comparison, counted from 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub compared: Option<u32>,
    /// The visible part of the logs. By default the page chooses.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub logs: Option<SharedLogs>,
    /// The name of the kind of diagram that the page shows, such as `spacetime`, at most 32 bytes. The
    /// default is the ring of replicas.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sight: Option<String>,
    /// If present, the page lists every event that passes this filter. Otherwise it lists only the important
    /// events.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub happened: Option<SharedHappened>,
}

/// A filter for the page's list of events.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct SharedHappened {
    /// Lists only the events at this replica or client. By default, events anywhere are listed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<SharedSubject>,
    /// Lists only the events whose sentence contains this text, which has at most 64 bytes.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub with: String,
    /// Lists only the events of this sort, by the page's name for it, such as `messages`. At most 32 bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sort: Option<String>,
}

/// The visible part of the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct SharedLogs {
    /// The first visible index. By default the view follows the newest entries.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub first: Option<u64>,
    /// The width of an entry as a percentage of the usual width, 10 to 1,000.
    pub zoom_percent: u32,
    /// The number of rows by which the log view is scrolled down, at most 50. It matters only in a cluster
    /// with more replicas than rows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub row: Option<u32>,
}

/// An item that the user can select in the picture of the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum SharedSubject {
    /// A replica.
    Replica {
        /// The replica's id.
        id: ReplicaId,
    },
    /// A message in flight.
    Message {
        /// The message's id.
        id: MessageId,
    },
    /// A client.
    Client {
        /// The client's id.
        id: ClientId,
    },
    /// The links between two replicas, both directions.
    Link {
        /// The replica with the lower id.
        from: ReplicaId,
        /// The replica with the higher id.
        to: ReplicaId,
    },
    /// An entry of a log.
    Entry {
        /// The replica whose log holds the entry.
        replica: ReplicaId,
        /// The index of the entry.
        index: LogIndex,
    },
}

/// A span of virtual time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Span {
    /// The start of the span, in microseconds.
    pub from_us: u64,
    /// The end of the span, in microseconds. It is at least `from_us` and at most 2^53 − 1.
    pub to_us: u64,
}

/// The highest speed that a link may request: a thousand times real time.
const SPEED_PPM_MAX: u32 = 1_000_000_000;
const NAME_BYTES_MAX: usize = 32;
const WITH_BYTES_MAX: usize = 64;

impl SharedView {
    /// Checks the limits of each field, for a recording with this many branches.
    pub(super) fn validate(&self, branches: usize) -> Result<(), ScenarioError> {
        let bad = |path: &str, reason: String| Err(ScenarioError::new(path, reason));
        if let Some(speed) = self
            .speed_ppm
            .filter(|it| !(1..=SPEED_PPM_MAX).contains(it))
        {
            let reason = format!("must be 1 to {SPEED_PPM_MAX}, not {speed}");
            return bad("view.speed_ppm", reason);
        }
        let with = self.happened.as_ref().map(|it| &it.with);
        let sort = self.happened.as_ref().and_then(|it| it.sort.as_ref());
        let texts = [
            ("view.tab", self.tab.as_ref(), NAME_BYTES_MAX),
            ("view.sight", self.sight.as_ref(), NAME_BYTES_MAX),
            ("view.happened.with", with, WITH_BYTES_MAX),
            ("view.happened.sort", sort, NAME_BYTES_MAX),
        ];
        for (path, text, most) in texts {
            if let Some(text) = text.filter(|it| it.len() > most) {
                let reason = format!("must have at most {most} bytes, not {}", text.len());
                return bad(path, reason);
            }
        }
        if let Some(SharedSubject::Message { id }) = self.selection
            && id.0 > NUMBER_MAX
        {
            let reason = format!("must be at most {NUMBER_MAX}, not {}", id.0);
            return bad("view.selection.message.id", reason);
        }
        if let Some(SharedSubject::Entry { index, .. }) = self.selection
            && index.0 > NUMBER_MAX
        {
            let reason = format!("must be at most {NUMBER_MAX}, not {}", index.0);
            return bad("view.selection.entry.index", reason);
        }
        if let Some(logs) = self.logs {
            if !(10..=1_000).contains(&logs.zoom_percent) {
                let reason = format!("must be 10 to 1000, not {}", logs.zoom_percent);
                return bad("view.logs.zoom_percent", reason);
            }
            if logs.first.is_some_and(|first| first > NUMBER_MAX) {
                return bad("view.logs.first", format!("must be at most {NUMBER_MAX}"));
            }
            if let Some(row) = logs.row.filter(|row| *row > 50) {
                return bad("view.logs.row", format!("must be at most 50, not {row}"));
            }
        }
        if let Some(Span { from_us, to_us }) = self.span
            && (from_us > to_us || to_us > NUMBER_MAX)
        {
            let reason = format!("must end after it begins, and no later than {NUMBER_MAX}");
            return bad("view.span", reason);
        }
        let there = |place: &u32| usize::try_from(*place).is_ok_and(|place| place < branches);
        if let Some(place) = self.compared.filter(|it| !there(it)) {
            return bad("view.compared", format!("there is no branch {place}"));
        }
        Ok(())
    }
}
