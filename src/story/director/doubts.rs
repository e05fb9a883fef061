//! Warns of lines that pass, but may not mean what their author thinks. Links carry stories, so they can't be refused.

use raftarium_sentence::{Text, sentence};

use super::Director;
use super::clients::label;
use crate::sim::view::MessageKind;
use crate::story::grammar::{Claim, Payload};

/// An author reads no more than this, and a mistake may repeat in every line.
const DOUBTS_MAX: usize = 20;

impl Director<'_> {
    /// Notes a doubt about the present line.
    pub(super) fn doubt(&mut self, message: &Text) {
        let (doubt, doubts) = (
            sentence!(error, line = self.event.line, message),
            &mut self.performance.doubts,
        );
        if doubts.len() < DOUBTS_MAX && !doubts.contains(&doubt) {
            doubts.push(doubt);
        }
    }

    /// Doubts a claim about something that has never existed.
    pub(super) fn doubt_claim(&mut self, claim: &Claim) {
        let doubt = match claim {
            Claim::PutCommitted { operation, .. } if !self.was_requested(operation) => {
                sentence!(doubt_no_put, command = label(operation))
            }
            &Claim::EntryCommitted { index, .. }
                if !(1..=self.picture.longest as u64).contains(&index) =>
            {
                sentence!(doubt_no_entry, index)
            }
            Claim::ReadReturns(None) => match self.misspelt_key() {
                Some(key) => sentence!(doubt_other_key, key),
                None => return,
            },
            _ => return,
        };
        self.doubt(&doubt);
    }

    /// Doubts a line that names other contents than its messages had.
    pub(super) fn doubt_payload(&mut self, payload: Payload) {
        let has = |kind| {
            let events = self
                .step
                .events
                .iter()
                .rev()
                .take_while(|event| event.line == self.event.line);
            events
                .flat_map(|event| &event.messages)
                .any(|message| message.kind == kind)
        };
        let has_snapshot = has(MessageKind::InstallSnapshot);
        match payload {
            Payload::Heartbeat if has_snapshot || has(MessageKind::AppendEntries) => {
                self.doubt(&sentence!(doubt_no_heartbeat));
            }
            Payload::Snapshot if !has_snapshot => self.doubt(&sentence!(doubt_no_snapshot)),
            _ => {}
        }
    }

    /// Doubts a `first index:` without a table, unless the story itself fills the hidden indexes.
    pub(super) fn doubt_hidden_entries(&mut self) {
        let index = self.script.first_index;
        if self.script.table.is_none()
            && (self.picture.longest + 1 < index || self.has_put_before(index as u64))
        {
            self.event.line = self.script.table_line;
            self.doubt(&sentence!(doubt_hidden, index));
        }
    }
}
