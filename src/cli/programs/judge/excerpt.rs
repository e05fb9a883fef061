//! Quotes the message that a clue is about, with the lines that its replica printed at that moment.

use raftarium_judge::failure::{Citation, ClueStep};
use raftarium_judge::{Run, seconds, short};

use crate::terminal::Text;

/// The most lines that are quoted.
const PRINTS_MAX: usize = 3;
/// A line that is further than this from the message is about something else.
const NEAR_US: u64 = 100_000;

/// A message, and the prints around it.
pub(super) struct Excerpt {
    /// The message's text, after its sender, receiver and time.
    message: String,
    /// The name of the replica that printed the lines.
    node: String,
    prints: Vec<String>,
}

impl Excerpt {
    /// Quotes the message that caused a step, or else the first one that the step sent.
    pub(super) fn of_step(run: &Run, step: ClueStep) -> Option<Self> {
        let ClueStep { node, at_us, .. } = step;
        let messages = || run.messages.iter();
        let received = messages().position(|it| it.to == node && it.arrived_us == Some(at_us));
        let sent = messages().position(|it| it.from == node && it.sent_us == at_us);
        let message = received.or(sent)?;
        let prints = run
            .lines
            .iter()
            .filter(|line| line.lane == Some(node) && line.at_us == at_us)
            .take(PRINTS_MAX);
        Some(Self {
            prints: prints.map(|line| short(&line.text)).collect(),
            ..Self::of(run, Citation { message, node })
        })
    }

    pub(super) fn of(run: &Run, citation: Citation) -> Self {
        let message = &run.messages[citation.message];
        let at_us = message.sent_us;
        let near = run.lines.iter().filter(|line| {
            line.lane == Some(citation.node) && line.at_us.abs_diff(at_us) <= NEAR_US
        });
        let near: Vec<_> = near.collect();
        let (before, after) = near.split_at(near.partition_point(|line| line.at_us < at_us));
        // The sender's lines lead up to the message, and the receiver's follow it.
        let lines = if citation.node == message.from {
            &before[before.len().saturating_sub(PRINTS_MAX)..]
        } else {
            &after[..after.len().min(PRINTS_MAX)]
        };
        Self {
            message: format!(
                "{} to {} at {}: {}",
                run.name(message.from),
                run.name(message.to),
                seconds(at_us),
                short(&message.text)
            ),
            node: run.name(citation.node).into(),
            prints: lines.iter().map(|line| short(&line.text)).collect(),
        }
    }

    pub(super) fn add_message(&self, text: &mut Text) {
        text.wrap(6, &format!("    {}", self.message));
    }

    pub(super) fn add_prints(&self, text: &mut Text) {
        if !self.prints.is_empty() {
            text.line(&format!("    at that moment, {} printed:", self.node));
        }
        for line in &self.prints {
            text.wrap(8, &format!("      {line}"));
        }
    }
}
