//! The evidence about a replica of the networks course.

#![expect(
    missing_docs,
    reason = "the sentences in `wording/course.rs` explain the variants and fields"
)]

use super::{Length, Names, Seconds};

/// A fact that the datagrams show. Most are about the value that a wrong get should have returned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CourseClue {
    ValuesEncoded,
    NoValueSent,
    ValueNotSent,
    AcknowledgedEarly {
        node: String,
        holders: Names,
        all: usize,
    },
    AcknowledgedItself {
        node: String,
    },
    NeverReceived {
        node: String,
        holders: Names,
    },
    Received {
        node: String,
        at: Seconds,
        before: Length,
    },
    LastMessage {
        at: Seconds,
        text: String,
    },
}
