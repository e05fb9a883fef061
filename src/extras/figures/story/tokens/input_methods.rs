//! Reads the signs that a Chinese input method types as their ASCII forms.
//!
//! | typed | read as | |
//! |---|---|---|
//! | `replicas：A B` | `replicas:A B` | |
//! | `A -》 B` | `A -> B` | |
//! | `put x＝"是：否" at A` | `put x="是：否" at A` | quoted text stays unchanged |
//! | `》注意：` | `>注意：` | so does a caption's text |

use super::{OTHER_QUOTES, QUOTES};
use crate::tables::half_width;

/// Replaces the signs that an input method types by their ASCII forms, except in captions and quotation marks.
pub(crate) fn in_half_width(text: &str) -> String {
    let mut plain = String::new();
    for line in text.split_inclusive('\n') {
        if let Some(caption) = line.trim_start().strip_prefix(['>', '＞', '》']) {
            plain.extend([">", caption]);
        } else {
            plain.push_str(&line_in_half_width(line));
        }
    }
    plain
}

fn line_in_half_width(line: &str) -> String {
    let mut plain = String::new();
    let mut is_quoted = false;
    let mut is_escaped = false;
    for sign in line.chars() {
        let is_quotation_mark =
            QUOTES.contains(&sign) || OTHER_QUOTES.as_flattened().contains(&sign);
        if is_quotation_mark && !is_escaped {
            is_quoted = !is_quoted;
        }
        // A backslash escapes the next character, unless it is escaped itself.
        is_escaped = !is_escaped && sign == '\\';
        plain.push(match sign {
            _ if is_quoted => sign,
            // A Chinese input method types the arrow `->` as `-》`.
            '》' if plain.ends_with('-') => '>',
            _ => half_width(sign),
        });
    }
    plain
}
