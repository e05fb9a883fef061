//! The output of a replica's process.

/// The longest line that a replica may write, in bytes.
pub const LINE_BYTES_MAX: usize = 4 << 20;

/// The output of a replica's process, or the notice that it has exited.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Said {
    /// A line on the replica's standard output.
    Out(String),
    /// A line on the replica's standard error.
    Log(String),
    /// A line that the judge adds to the replica's log.
    Note(String),
    /// The process exited by itself. The text says how: “ended with exit status: 3”.
    Ended(String),
}

impl Said {
    /// Returns the approximate memory use of this value, in bytes.
    pub fn bytes(&self) -> usize {
        let (Self::Out(text) | Self::Log(text) | Self::Note(text) | Self::Ended(text)) = self;
        text.len() + 2 * size_of::<Self>()
    }
}
