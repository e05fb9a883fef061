//! Finds a generator's blocks in the author's file, so that a finding can name its line there. Quarto passes no lines,
//! and mdBook passes a chapter after it has included other files.

use std::collections::{BTreeMap, VecDeque};
use std::path::Path;

use super::Host;
use super::pages::markdown;
use super::pages::page::{BlockLines, FoundBlock};

/// The places of the blocks in one file.
pub(super) struct BlockOrigins {
    /// Equal blocks share a queue, in the order of the file.
    by_text: BTreeMap<String, VecDeque<BlockLines>>,
}

impl BlockOrigins {
    /// Returns nothing if the file cannot be read.
    pub(super) fn of(host: &dyn Host, file: &Path) -> Option<Self> {
        let bytes = host.read(file).ok()?;
        let page = markdown::read(String::from_utf8(bytes).ok()?);
        let mut by_text: BTreeMap<String, VecDeque<BlockLines>> = BTreeMap::new();
        for block in page.blocks {
            let queue = by_text.entry(key_of(&block)).or_default();
            queue.push_back(block.lines);
        }
        Some(Self { by_text })
    }

    /// Returns the lines of the file's next block with this text, unless the block comes from another file.
    pub(super) fn take_lines(&mut self, block: &FoundBlock) -> Option<BlockLines> {
        self.by_text.get_mut(&key_of(block))?.pop_front()
    }
}

/// Returns a block's text without white space, which generators change.
fn key_of(block: &FoundBlock) -> String {
    block.text.split_whitespace().collect()
}
