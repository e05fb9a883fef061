//! The pattern of `--run`, split as Go's package `testing` splits it. Go itself matches the parts.

/// A test, with the pattern that selects only this test and those of its subtests that the user has selected.
pub(super) struct Selected {
    pub(super) name: String,
    pub(super) pattern: String,
}

/// Returns the tests that a pattern selects, in Go's order. `list` returns the tests that match a regular expression.
pub(super) fn select<E>(
    pattern: &str,
    list: impl Fn(&str) -> Result<Vec<String>, E>,
) -> Result<Vec<Selected>, E> {
    let all = list(".")?;
    let matching = |level: &str| match level {
        "" | "." => Ok(all.clone()),
        _ => list(&level.replace(char::is_whitespace, "_")),
    };
    let mut alternatives = Vec::new();
    for alternative in split(pattern, '|') {
        let levels = split(alternative, '/');
        // An invalid expression for subtests would otherwise fail every run.
        for level in &levels[1..] {
            matching(level)?;
        }
        alternatives.push((matching(levels[0])?, &alternative[levels[0].len()..]));
    }
    let selected = all.into_iter().filter_map(|name| {
        let fitting = alternatives
            .iter()
            .filter(|(tests, _)| tests.contains(&name));
        let mut patterns: Vec<_> = fitting
            .map(|(_, subtests)| format!("^{name}${subtests}"))
            .collect();
        patterns.dedup();
        (!patterns.is_empty()).then(|| Selected {
            name,
            pattern: patterns.join("|"),
        })
    });
    Ok(selected.collect())
}

/// Splits a pattern at each separator that is neither escaped nor in brackets or parentheses.
fn split(pattern: &str, separator: char) -> Vec<&str> {
    let (mut brackets, mut parentheses, mut is_escaped) = (0_usize, 0_isize, false);
    let is_separator = |next| {
        match next {
            _ if is_escaped => is_escaped = false,
            '\\' => is_escaped = true,
            '[' => brackets += 1,
            ']' => brackets = brackets.saturating_sub(1),
            '(' if brackets == 0 => parentheses += 1,
            ')' if brackets == 0 => parentheses -= 1,
            _ => return next == separator && brackets == 0 && parentheses == 0,
        }
        false
    };
    pattern.split(is_separator).collect()
}
