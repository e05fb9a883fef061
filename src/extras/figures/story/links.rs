//! Packs a story's text into the fragment of an address, and unpacks it. A link thus needs no server to store the story.

use raftarium_input::link::is_link_of;
use raftarium_runs::link::{LinkError, pack_as, unpack_as};

use super::check_syntax;

/// The prefix of a link's fragment. The version of the language follows it.
const LINK_PREFIX: &str = "story.";

/// True if the text is meant as a [link]. A story with a link in a comment is none.
pub fn is_link(text: &str) -> bool {
    let text = text.trim_start_matches('\u{feff}').trim_start();
    let first_line = text.lines().next().unwrap_or_default();
    // If the other lines are a valid story, the first line only mentions a link.
    is_link_of(LINK_PREFIX, first_line) && check_syntax(&text[first_line.len()..]).is_err()
}

/// Returns the text in a [link], and any other text unchanged.
///
/// # Errors
/// Fails if the link is damaged or too new.
pub fn unpacked(text: &str) -> Result<String, LinkError> {
    if is_link(text) {
        open(text.trim_start_matches('\u{feff}'))
    } else {
        Ok(text.to_owned())
    }
}

/// Returns the fragment of an address that carries the text.
///
/// # Errors
/// Fails if the link would be too long to open.
pub fn link(text: &str) -> Result<String, LinkError> {
    let fragment = pack_as(LINK_PREFIX, text.as_bytes());
    open(&fragment).map(|_| fragment)
}

/// Returns the text in a [link], which may be a whole address.
///
/// # Errors
/// Fails if the link is damaged or too new.
pub fn open(address: &str) -> Result<String, LinkError> {
    String::from_utf8(unpack_as(LINK_PREFIX, address)?).map_err(|_| LinkError::Nonsense)
}
