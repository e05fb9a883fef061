//! The painter's second step decides where everything goes. It turns the first step's data into a [`Drawing`], and never
//! sees the story itself.
//!
//! Each text has a place of its own, and a column is as wide as its texts need. So no texts overlap, and none shrinks.
//! Take the column in which A sends entry 1 to B, in a story without a client:
//!
//! ```text
//!        x = 0  7      33                90
//! y = 14      AppendEntries
//!     28      entry 1
//!     44            commit 1
//!     54     ━━━●━━━━━━━━━━━━━━━━━━━━━━━━━    row 0
//!                ╲
//!     98     ─────────▸✓──────────────────    row 1
//! ```
//!
//! The heading takes 32 pixels and each row 44, so the lifelines are at 54 and 98. The widest text is the title. With
//! a gap after it, and rounded up to whole dashes, it makes the column 90 pixels wide. The drawing then has shapes such
//! as `Sign(Acceptance, point(33, 98))`. All these distances come from [`Sizes`].
//!
//! Columns side by side form a *strip*. The names are to its left, and the *state* (roles, logs and stores) to its right:
//!
//! ```text
//! names │ lead │ earlier columns, faded │ the step's columns │ empty lifelines │ role  voters  log  store
//! ```
//!
//! | module | job |
//! |---|---|
//! | `grid`, with `arranging` and `state_widths` | finds the measures that all steps share |
//! | `measure`, with `note_lines` | fits a column's texts, and finds its width |
//! | `column`, with `lines`, `arrows` and `vertical_arrows` | places the contents of a column |
//! | `strip` | joins columns, and wraps those of a long step |
//! | `names`, `legend`, and `state` with `state_places`, `row`, `footer`, `marks` and `pointers` | place these parts |
//! | `paragraph` | wraps a caption |
//! | `slide` | places the same parts on slides |
//! | `panel` | stacks the parts and the sentences, for paper |
//!
//! [`Drawing`]: super::drawing::Drawing
//! [`Sizes`]: super::sizes::Sizes

mod arranging;
mod arrows;
mod column;
mod footer;
pub(super) mod grid;
pub(super) mod legend;
mod lines;
mod marks;
mod measure;
pub(super) mod names;
mod note_lines;
pub(super) mod panel;
pub(super) mod paragraph;
pub(super) mod pointers;
pub(super) mod row;
pub(super) mod slide;
pub(super) mod state;
mod state_places;
mod state_widths;
pub(super) mod strip;
mod vertical_arrows;
