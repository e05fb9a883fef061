//! Reads and extends a file of Rust pins.
//!
//! The file has a function for each module and each type, which is called its block. A pin is one line of a
//! block, and ends with a comment that holds its names.

use std::collections::BTreeSet;

use super::pins::Pin;

/// Separates the names of a line that pins several traits.
const BETWEEN_NAMES: &str = " + ";

/// The lines of a file of pins.
#[derive(Default)]
pub(super) struct Blocks {
    lines: Vec<String>,
}

impl Blocks {
    pub(super) fn parse(text: &str) -> Self {
        Self {
            lines: text.lines().map(str::to_owned).collect(),
        }
    }

    pub(super) fn text(&self) -> String {
        self.lines.join("\n") + "\n"
    }

    /// True if the block of `owner` has a pin with this name.
    pub(super) fn has(&self, owner: &str, name: &str) -> bool {
        let pins = self.find(owner).map(|(start, end)| &self.lines[start..end]);
        let mut names = pins.into_iter().flatten().flat_map(|line| names_in(line));
        names.any(|pinned| pinned == name)
    }

    /// Returns the paths of the pinned modules.
    pub(super) fn modules(&self) -> BTreeSet<String> {
        let lines = self.lines.iter();
        let lines = lines.filter(|line| names_in(line).any(|name| name.starts_with("mod ")));
        let paths = lines.filter_map(|line| line.split_whitespace().nth(1));
        paths.map(str::to_owned).collect()
    }

    /// Adds a pin at the end of its block. A new block goes to the end of the file.
    pub(super) fn add(&mut self, pin: &Pin) {
        let line = format!("    {} // {}", pin.code, pin.names.join(BETWEEN_NAMES));
        if let Some((_, end)) = self.find(&pin.owner) {
            self.lines.insert(end, line);
        } else {
            let block = [String::new(), heading(&pin.owner), line, "}".into()];
            self.lines.extend(block);
        }
    }

    /// Returns the indices of the first and the last line of a block.
    fn find(&self, owner: &str) -> Option<(usize, usize)> {
        let heading = heading(owner);
        let start = self.lines.iter().position(|line| *line == heading)?;
        let length = self.lines[start..].iter().position(|line| line == "}")?;
        Some((start, start + length))
    }
}

fn heading(owner: &str) -> String {
    let path = owner.trim_start_matches("raftarium::");
    format!("fn {}() {{", path.replace("::", "__"))
}

fn names_in(line: &str) -> impl Iterator<Item = &str> {
    let names = line.rsplit_once(" // ").map(|(_, names)| names);
    names.into_iter().flat_map(|it| it.split(BETWEEN_NAMES))
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = "\
fn kv() {
    use raftarium::kv::node as _; // mod node
}

fn kv__Store() {
    old(); // Clone + Debug
}
";

    #[test]
    fn a_pin_is_known_by_its_block_and_its_name() {
        let blocks = Blocks::parse(FILE);
        assert!(blocks.has("raftarium::kv::Store", "Debug"));
        assert!(!blocks.has("raftarium::kv::Store", "mod node"));
        assert!(!blocks.has("raftarium::kv", "Debug"));
        assert_eq!(Vec::from_iter(blocks.modules()), ["raftarium::kv::node"]);
    }

    #[test]
    fn a_new_pin_changes_no_line() {
        let mut blocks = Blocks::parse(FILE);
        for owner in ["raftarium::kv", "raftarium::rng"] {
            blocks.add(&Pin {
                owner: owner.into(),
                names: vec!["fn new".into()],
                code: "new();".into(),
            });
        }
        let line = "    new(); // fn new\n";
        let inserted = FILE.replacen('}', &format!("{line}}}"), 1);
        assert_eq!(
            blocks.text(),
            format!("{inserted}\nfn rng() {{\n{line}}}\n")
        );
    }
}
