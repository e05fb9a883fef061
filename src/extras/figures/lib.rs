//! Figures for course notes.
//!
//! | module | job |
//! |---|---|
//! | [`tables`] | answers questions about a table of logs |
//! | [`story`] | performs and draws a run that an author has written down |
//! | [`blocks`] | checks and draws one story or table for built notes |
//! | `adapters` | finds those blocks in the notes, for `raftarium notes`, mdBook, pandoc and markdown-it |
//! | `translation` | has the languages in which the adapters and the command line draw |
//! | [`entrance`] | recognises stories and tables among other files |

#![cfg(not(all(test, target_family = "wasm")))]
#![cfg_attr(not(target_family = "wasm"), forbid(unsafe_code))]
// Some items serve only the adapters. A build with the adapters still finds the items that nothing uses.
#![cfg_attr(not(feature = "adapters"), allow(dead_code, unused_imports))]

#[cfg(feature = "adapters")]
pub mod adapters;
pub mod blocks;
pub mod entrance;
pub mod story;
pub mod tables;
#[cfg(feature = "adapters")]
pub mod translation;
