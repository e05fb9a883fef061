//! The errors, warnings and doubts that an author gets about a block.

/// An error, a warning or a doubt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BlockFinding {
    /// The line of the block's text, from 1, unless the finding concerns the whole block.
    pub line: Option<usize>,
    /// The finding's weight.
    pub severity: Severity,
    /// One line of English.
    pub message: String,
}

/// The weight of a finding, from the lightest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Severity {
    /// A line may not mean what it says.
    Doubt,
    /// The block is drawn, but perhaps not as its author expects.
    Warning,
    /// A line cannot happen, or a claim is false.
    Failure,
    /// The text is not understood, or cannot be drawn.
    Invalid,
}

impl Severity {
    /// Returns the word that precedes the message.
    pub fn label(self) -> &'static str {
        match self {
            Self::Doubt => "doubt",
            Self::Warning => "warning",
            Self::Failure | Self::Invalid => "error",
        }
    }
}
