//! The output of `go test -json`, which wraps each piece of the ordinary output in an event.

use std::collections::BTreeMap;

use serde::Deserialize;

/// One line of the output of `go test -json`. The format is described by `go doc test2json`.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Event {
    #[serde(rename = "Action")]
    _action: String,
    #[serde(default)]
    package: String,
    #[serde(default)]
    output: String,
}

/// Returns the text that `go test -v` would have printed. `None` if the text is not the output of `go test -json`.
pub(super) fn plain_output(text: &str) -> Option<String> {
    // The number of leading lines to search for an event, because messages of the build or of `make` may come
    // first.
    const OTHER_LINES_MAX: usize = 100;
    let event = |line: &str| serde_json::from_str::<Event>(line).ok();
    let mut first_lines = text.lines().take(OTHER_LINES_MAX);
    first_lines.find_map(|line| event(line).filter(|event| !event.package.is_empty()))?;
    // Collect the output of each package separately, because packages are tested in parallel and their events
    // interleave.
    let mut outputs: BTreeMap<String, String> = BTreeMap::new();
    for line in text.lines() {
        match event(line) {
            Some(event) => outputs
                .entry(event.package)
                .or_default()
                .push_str(&event.output),
            None => outputs
                .entry(String::new())
                .or_default()
                .extend([line, "\n"]),
        }
    }
    Some(outputs.into_values().collect())
}
