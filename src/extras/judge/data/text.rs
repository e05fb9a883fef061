//! Small functions that shorten, join and read the texts of a run.

/// Truncates an untrusted text to 300 bytes and replaces its control characters, so that it can be printed as
/// one line.
pub fn short(text: &str) -> String {
    cut(text, 300).replace(char::is_control, " ")
}

/// Truncates a text to `bytes_max`, and appends `…` if anything was removed.
pub fn cut(text: &str, bytes_max: usize) -> String {
    if text.len() <= bytes_max {
        return text.to_owned();
    }
    format!("{}…", &text[..text.floor_char_boundary(bytes_max)])
}

/// Returns a JSON value as a whole number. Accepts `3.0` too, because some languages have only floating-point
/// numbers.
pub(crate) fn whole_number(json: &serde_json::Value) -> Option<u64> {
    let float = || {
        json.as_number()?
            .to_string()
            .strip_suffix(".0")?
            .parse()
            .ok()
    };
    json.as_u64().or_else(float)
}

/// Joins names into an English list: “n1, n2 and n3”.
pub(crate) fn listed(names: &[&str]) -> String {
    match names {
        [] => "nobody".into(),
        [one] => (*one).into(),
        [firsts @ .., last] => format!("{} and {last}", firsts.join(", ")),
    }
}

/// Removes ANSI escape sequences. Many loggers colour their lines even when they write to a pipe.
pub fn without_colours(text: &str) -> String {
    let mut parts = text.split("\x1b[");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let rest =
            part.trim_start_matches(|it: char| it.is_ascii_digit() || matches!(it, ';' | '?'));
        plain += rest
            .strip_prefix(|it: char| it.is_ascii_alphabetic())
            .unwrap_or(rest);
    }
    plain
}
