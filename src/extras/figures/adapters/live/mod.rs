//! Connects built notes to the *live script*, which runs a real cluster in the reader's browser.
//!
//! A built figure can be read without that script. But its button "Take over" needs the script, and so does a tag such as
//! `<raft-cluster link="…">`, with which an author embeds an exercise.
//!
//! | module | job |
//! |---|---|
//! | `script` | checks the address that the author gave, or chooses our own script |
//! | `install` | copies our own script from the npm package into the author's site |
//! | `tags` | loads the script for a page's tags, or warns of them |
//! | `mdbook`, `pandoc` | apply all this to those generators |

mod install;
pub(super) mod mdbook;
pub(super) mod pandoc;
pub(super) mod script;
pub(super) mod tags;
