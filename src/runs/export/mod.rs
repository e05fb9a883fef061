//! Exports a stretch of a run, as an event graph, in the formats of other tools.
//!
//! | format | for |
//! |---|---|
//! | [JSON Lines](fn@lines) | programs: every happening with its causes and its vector clock |
//! | [Chrome's trace events](fn@chrome) | Perfetto and `chrome://tracing`, with arrows for messages |
//! | [ShiViz](fn@shiviz) | ShiViz, with vector clocks |
//! | [Mermaid](fn@mermaid) | a sequence diagram in a document |
//! | [SVG](fn@svg) | a self-contained picture, light or dark |
//! | [TLA+](fn@tla) | trace validation against a specification |
//! | [the clients' history](fn@history) | a linearizability checker, ours or another |
//!
//! All formats are made from one [`CausalGraph`], and none needs a world. Keys, values and titles are
//! arbitrary user input. Each format escapes them as required, and line-based formats put them on one line.

mod chrome;
mod history;
mod lines;
mod mermaid;
mod shiviz;
mod svg;
mod tla;
mod words;

pub use chrome::chrome;
pub use history::{NotFromTheStart, history, history_part};
pub use lines::lines;
pub use mermaid::mermaid;
use raftarium_sim::causality::{CausalGraph, Happening, HappeningId, What};
use serde::Serialize;
pub use shiviz::{SHIVIZ_PARSER, shiviz};
pub use svg::svg;
pub use tla::tla;

/// An export format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum ExportFormat {
    /// JSON Lines, with `docs/src/trace.schema.json` as schema.
    Jsonl,
    /// Chrome's trace events.
    Chrome,
    /// ShiViz's log.
    Shiviz,
    /// Mermaid's sequence diagram.
    Mermaid,
    /// An SVG picture for a light background.
    Svg,
    /// An SVG picture for a dark background.
    SvgDark,
    /// A TLA+ module.
    Tla,
    /// The clients' history.
    History,
}

impl ExportFormat {
    /// All formats.
    pub const ALL: [Self; 8] = [
        Self::Jsonl,
        Self::Chrome,
        Self::Shiviz,
        Self::Mermaid,
        Self::Svg,
        Self::SvgDark,
        Self::Tla,
        Self::History,
    ];

    /// Returns the name by which the user selects the format.
    pub fn name(self) -> &'static str {
        words::name(&self)
    }

    /// Returns the virtual time in microseconds from which this format omits events, if it does: because the
    /// graph was full, or because of Mermaid's size limit.
    pub fn left_out_from(self, stretch: &Stretch<'_>) -> Option<u64> {
        match self {
            Self::Mermaid => mermaid::drawn(stretch).ends_us,
            _ => stretch.graph.full_at_us(),
        }
    }

    /// Exports the stretch in this format.
    ///
    /// # Errors
    /// [`NotFromTheStart`], if the format is a history and the stretch does not begin with the run.
    pub fn write(self, stretch: &Stretch<'_>) -> Result<String, NotFromTheStart> {
        Ok(match self {
            Self::Jsonl => lines(stretch),
            Self::Chrome => chrome(stretch),
            Self::Shiviz => shiviz(stretch),
            Self::Mermaid => mermaid(stretch),
            Self::Svg => svg(stretch, false),
            Self::SvgDark => svg(stretch, true),
            Self::Tla => tla(stretch),
            Self::History => history(stretch)?,
        })
    }
}

/// The part of a run to export: its event graph and its metadata.
#[derive(Clone, Copy, Debug)]
pub struct Stretch<'a> {
    /// The events of this part of the run, and their causes.
    pub graph: &'a CausalGraph,
    /// The title of the scenario.
    pub title: &'a str,
    /// The seed.
    pub seed: u64,
    /// When the stretch begins, in microseconds of virtual time.
    pub from_us: u64,
    /// When the stretch ends, in microseconds of virtual time.
    pub to_us: u64,
    /// The function that serializes a happening as a JSON object on one line, with null for `None`. Native
    /// code passes [`json`]. The page uses the browser's serializer, because serde's code for this is large.
    pub json: fn(&Happening) -> String,
}

/// Serializes a happening as JSON.
///
/// # Panics
/// Never: a happening is plain data.
pub fn json(happening: &Happening) -> String {
    serde_json::to_string(happening).expect("it is plain data")
}

impl Stretch<'_> {
    /// Returns the end of the recorded part: the time at which the graph was full, or else `to_us`.
    fn end_us(&self) -> u64 {
        self.graph.full_at_us().unwrap_or(self.to_us)
    }

    /// Returns a note that the end of the stretch is missing, if the graph was full.
    fn left_out(&self) -> Option<String> {
        let from = raftarium_text::seconds(self.graph.full_at_us()?);
        Some(format!(
            "the end is left out: the size limit was reached at {from}"
        ))
    }

    /// Returns the note about a missing end as a suffix for a heading. Empty if nothing is missing.
    fn left_out_clause(&self) -> String {
        self.left_out()
            .map_or_else(String::new, |it| format!("; {it}"))
    }

    /// If this happening receives or loses a message, returns the happening that sent it, provided that the
    /// graph contains it.
    fn sending(&self, id: HappeningId) -> Option<HappeningId> {
        let what = |id| self.graph.get(id).map(|it| &it.what);
        let ends = matches!(what(id)?, What::Received { .. } | What::Lost { .. });
        let mut causes = self.graph.causes(id);
        causes.find(|&it| ends && matches!(what(it), Some(What::Sent(_))))
    }

    /// Serializes a happening as a JSON object that begins with `fields`, which is already JSON text.
    fn json_with(&self, fields: &str, happening: &Happening) -> String {
        let own = (self.json)(happening);
        let own = own.strip_prefix('{').unwrap_or_default();
        format!("{{{fields},{own}")
    }
}
