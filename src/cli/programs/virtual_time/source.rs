//! Rewrites Go files without changing their line numbers.

use std::ops::Range;

use crate::programs::go::{is_of_name, tokens};

/// Makes each loop that has at most a condition count its rounds, so that the runtime notices if it spins. Returns
/// `None` if there is no such loop.
pub(super) fn with_counted_loops(text: &str) -> Option<String> {
    let tokens: Vec<_> = tokens(text).collect();
    let mut insertions = Vec::new();
    for (index, token) in tokens.iter().enumerate() {
        if &text[token.clone()] == "for"
            && let Some(body) = body_after_condition(text, &tokens[index + 1..])
        {
            insertions.push((token.end, " _vtLoop := (_vt.VirtualTimeLoop{});"));
            insertions.push((body, "; _vtLoop = _vtLoop.Next() "));
        }
    }
    if insertions.is_empty() {
        return None;
    }
    insertions.sort_by_key(|(place, _)| *place);
    let (mut counted, mut copied) = (String::new(), 0);
    for (place, code) in insertions {
        counted.extend([&text[copied..place], code]);
        copied = place;
    }
    Some(importing_runtime(&(counted + &text[copied..])))
}

/// Imports the runtime as `_vt`, on the line of the package clause.
pub(super) fn importing_runtime(text: &str) -> String {
    let (clause, rest) = text.split_at(tokens(text).nth(1).map_or(0, |name| name.end));
    format!("{clause}; import _vt \"runtime\"{rest}")
}

/// Returns the place of the brace that opens a loop's body, if the tokens after `for` are at most a condition.
fn body_after_condition(text: &str, header: &[Range<usize>]) -> Option<usize> {
    let (mut depth, mut previous) = (0_usize, "");
    for token in header {
        let word = &text[token.clone()];
        let is_name = word.starts_with(is_of_name);
        match word {
            "{" if depth == 0 => return Some(token.start),
            "(" | "[" | "{" => depth += 1,
            ")" | "]" | "}" => depth = depth.checked_sub(1)?,
            ";" | ":" | "range" | "func" | "struct" | "map" if depth == 0 => return None,
            // After a type such as `[2]int`, the next brace opens a literal.
            _ if depth == 0 && (previous == "]" && (is_name || word == "*")) => return None,
            _ => {}
        }
        previous = word;
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_loop_with_at_most_a_condition_counts_its_rounds() {
        for condition in [
            "",
            " !rf.killed() ",
            " log[i].Term > f(T{1}, a[1:]) &&\r\n c != '{' ",
        ] {
            let counted = with_counted_loops(&format!("// é\npackage p // p\nfor{condition}{{}}"));
            let expected = format!(
                "// é\npackage p; import _vt \"runtime\" // p\n\
                 for _vtLoop := (_vt.VirtualTimeLoop{{}});{condition}; _vtLoop = _vtLoop.Next() {{}}"
            );
            assert_eq!(counted, Some(expected));
        }
    }

    #[test]
    fn other_loops_comments_and_literals_are_unchanged() {
        for code in [
            "for i = 0; i < 3; i++ {}",
            "for range []int{1} {}",
            "for a != [2]int{1, 2} {}",
            "for a = []*T{}; ; {}",
            "for func() bool { return true }() {}",
            r#"'"'; "\\"; "\" for {"; `for {` /* for { */ // for {"#,
            "for ) {",
        ] {
            assert_eq!(
                with_counted_loops(&format!("package p\n{code}")),
                None,
                "{code}"
            );
        }
    }
}
