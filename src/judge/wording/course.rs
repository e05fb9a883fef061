//! The sentences for the evidence about a replica of the networks course.

use std::fmt;

use crate::data::failure::CourseClue;

impl fmt::Display for CourseClue {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::ValuesEncoded => out.write_str(
                "The values seem to travel encoded, so the judge cannot tell which replicas got \
                 this one.",
            ),
            Self::NoValueSent => out.write_str(
                "No message between replicas contained the put's value, or that of any other put.",
            ),
            Self::ValueNotSent => out.write_str(
                "No message between replicas contained the put's value, although other values \
                 travelled.",
            ),
            Self::AcknowledgedEarly { node, holders, all } => write!(
                out,
                "{node} acknowledged the put when only {holders} had its value, which is no \
                 majority of {all}."
            ),
            Self::AcknowledgedItself { node } => {
                write!(out, "{node} had acknowledged that put itself.")
            }
            Self::NeverReceived { node, holders } => write!(
                out,
                "{node} never got the put's value from another replica; {holders} had it."
            ),
            Self::Received { node, at, before } => write!(
                out,
                "{node} got the put's value at {at}, {before} before it answered the get."
            ),
            Self::LastMessage { at, text } => {
                write!(out, "The last message to it, at {at}, was {text}")
            }
        }
    }
}
