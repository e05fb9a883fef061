//! Distinguishes a story from a mere table of logs, since users may give either in the same place.
//!
//! `A: 1 1` alone is a table. It becomes a story with a *story line*: a statement such as `A wins`, a setting such as
//! `no-op: yes`, or a caption. `Manner::Literal` looks only for the keywords that are always reserved, and
//! `Manner::Extended` also for those that may be a replica's name.

use super::Script;
use crate::story::lines::normalised;
use crate::story::manner::Manner;
use crate::story::sections::has_story_lines;
use crate::story::tokens::in_half_width;
use crate::tables::Table;

/// True if the text is a story, and false if it is only a table of logs, such as `A: 1 1`.
pub fn is_story(text: &str) -> bool {
    let text = normalised(text);
    // A line such as `A wins` makes the text a story, even if other lines have mistakes.
    if has_story_lines(&text, Manner::Literal) {
        return true;
    }
    // A Chinese keyboard types full-width signs, so `Ａ ｗｉｎｓ` has a verb only after conversion to ASCII. That also
    // uncovers the `get` in the row `S1：1（set x；get y）`, so here the whole story must be valid.
    let narrow = in_half_width(&text);
    if has_story_lines(&narrow, Manner::Literal) && Script::read(&narrow).is_ok() {
        return true;
    }
    // `spares: 4` may be a setting, or the log of a replica called `spares`. A valid table wins.
    if has_story_lines(&narrow, Manner::Extended) {
        let is_table = text.parse::<Table>().is_ok();
        return !is_table && Script::read(&text).is_ok();
    }
    false
}
