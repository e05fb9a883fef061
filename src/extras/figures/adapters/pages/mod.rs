//! Finds the stories and tables in a page of notes. Each of them is called a *block*.
//!
//! `markdown::read` and `html::read` take a page's text, and return a `NotesPage`, which lists the blocks with their
//! bytes and lines.
//!
//! | module | job |
//! |---|---|
//! | `encoding` | turns a file's bytes into text, and back |
//! | `markdown`, `fences`, `fence_info`, `dialects`, `front_matter` | find the blocks in Markdown |
//! | `html`, `html_code`, `html_tokens`, `html_text` | find the blocks in HTML |
//! | `page` | holds a page's blocks, and replaces them |
//! | `references` | finds the addresses of links and images |
//! | `tags` | finds the tags that need a script in the browser |
//! | `tag_mistakes`, `cluster_attributes` | find unclosed tags and invalid attributes |

pub(super) mod cluster_attributes;
pub(super) mod dialects;
pub(super) mod encoding;
pub(super) mod fence_info;
pub(super) mod fences;
pub(super) mod front_matter;
pub(super) mod html;
mod html_code;
mod html_text;
mod html_tokens;
pub(super) mod markdown;
pub(super) mod page;
pub(super) mod references;
pub(super) mod tag_mistakes;
pub(super) mod tags;
