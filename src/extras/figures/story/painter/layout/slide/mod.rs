//! Lays out slides. The names, the logs and the sentences have the same places on all slides of a story:
//!
//! ```text
//!        RequestVote   AppendEntries             1   2
//! S1  ┅┅┅●━━━━━━━━━━━━━●━━━━━━━━━━━━━━  leader  [1] [2]
//! S2  ────▸✓────────────▸✓────────────  term 4  [1] [2]
//! Entry 2 is on a majority.                       3 / 4
//! ```
//!
//! | module | job |
//! |---|---|
//! | `canvas`, with `widths` | divides a slide's room among these parts |
//! | `columns` | measures and places the exchanges of messages |
//! | `pages` | divides a step among as many slides as it needs |
//! | `place` | draws one of those slides |

pub(crate) mod canvas;
pub(crate) mod columns;
pub(crate) mod pages;
pub(crate) mod place;
pub(crate) mod widths;
