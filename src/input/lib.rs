//! Text as people save it.
//!
//! Scenarios, histories and logs are written by hand, by editors and by shells. Their readers are in
//! different packages, but they meet the same problems, and this package solves each once:
//!
//! | problem | solution |
//! |---|---|
//! | A file's name does not say whether it is a scenario, a log or a report | [`FileKind::of`] decides that from its text, for the page and for the importers |
//! | Browsers and mail programs change the addresses of links | [`link`] finds the fragment |
//! | PowerShell's `>` and Notepad's “Unicode” write UTF-16 | [`decode()`] follows the byte order mark, and refuses all other encodings |
//! | People pass on archives and compressed files | [`packed_format`] names their format |
//! | People put comments and trailing commas into JSON | [`by_hand()`] replaces them with spaces, so an error keeps its line and column |
//! | Histories and logs write dates and times in many ways | [`time`] finds them |
//! | `serde` words its errors for programmers, and repeats any amount of input | [`plain`] rewords them, and makes quoted input short and safe for a terminal |
//!
//! The package knows nothing of Raft.

#![forbid(unsafe_code)]

mod by_hand;
mod decode;
mod kind;
pub mod link;
mod packed;
pub mod plain;
pub mod time;

pub use by_hand::{by_hand, comment};
pub use decode::{NotTextError, decode, decode_lossy, decode_stream};
pub use kind::FileKind;
pub use packed::packed_format;

/// A value that was parsed from a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Parsed<'a, T = u64> {
    /// The value.
    pub value: T,
    /// The text after the value.
    pub rest: &'a str,
}
