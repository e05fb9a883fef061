//! Reads the settings at the top of a Markdown file: YAML between lines of `---`, or TOML between lines of `+++`.
//!
//! The parser of Markdown has an option for this, but it would also skip a slide between two rules.

use super::page::BYTE_ORDER_MARK;

/// YAML may also end with this line.
const YAML_END: &str = "...";

/// Returns the offset after the byte order mark and the front matter. Both may be absent.
pub(crate) fn body_start(text: &str) -> usize {
    let unmarked = text.trim_start_matches(BYTE_ORDER_MARK);
    let mark_length = text.len() - unmarked.len();
    mark_length + front_matter_length(unmarked).unwrap_or(0)
}

/// Returns the value of a setting of one word, from a line such as `lang: "zh-CN"` or `lang = 'de'`.
pub(crate) fn setting(front_matter: &str, wanted: &str) -> Option<String> {
    for line in front_matter.lines() {
        if let Some((name, value)) = line.split_once([':', '='])
            && name.trim_end() == wanted
        {
            // A comment may follow.
            let word = value.split_whitespace().next()?;
            return Some(word.trim_matches(['"', '\'']).into());
        }
    }
    None
}

/// Returns the number of bytes of front matter with which a text begins.
fn front_matter_length(text: &str) -> Option<usize> {
    let mut lines = text.split_inclusive('\n');
    let opening = lines.next()?;
    let delimiter = opening.trim_end();
    if delimiter != "---" && delimiter != "+++" {
        return None;
    }
    let mut length = opening.len();
    for line in lines {
        // Neither YAML nor TOML has a line that begins with a fence.
        if line.starts_with(['`', '~']) {
            return None;
        }
        length += line.len();
        if line.trim_end() == delimiter || line.trim_end() == YAML_END {
            return Some(length);
        }
    }
    None
}
