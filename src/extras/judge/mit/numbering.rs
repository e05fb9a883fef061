//! Converts the indices in the RPCs of a solution whose log counts from 0. `Start` and `applyCh` always count from 1,
//! and so do the checks. If the conversion is wrong, the first applied command switches those checks off.

use super::Watch;
use super::event::Body;
use super::rpc::Request;
use crate::data::failure::LabWarning;

/// The way in which `PrevLogIndex` counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Numbering {
    /// No entry has been sent yet.
    Unknown,
    FromOne,
    /// The flags are true if `LastLogIndex` and `LeaderCommit` began at -1 too. Otherwise they may be lengths.
    FromZero {
        in_votes: bool,
        in_commits: bool,
    },
}

impl Watch {
    /// Reads a request, with indices that count from 1.
    pub(super) fn read_request(&mut self, body: &Body, sent_us: u64) -> Request {
        let mut request = Request::read(&body.r#type, &body.args, sent_us);
        self.renumber(&mut request);
        if let Some(commands) = &self.given {
            commands.identify(&mut request, &body.args);
        }
        if self.numbering == Numbering::Unknown
            && let Request::Append(append) = &request
            && let Some(first) = append.entries.first()
        {
            // A log that counts from 1 may send its placeholder at index 0, but never a client's command.
            if first.index == 0 && first.command.is_some() {
                self.numbering = Numbering::FromZero {
                    in_votes: self.logs.renumber_votes(),
                    in_commits: append.commit == Some(-1),
                };
                self.warn(LabWarning::CountsFromZero);
                return self.read_request(body, sent_us);
            }
            self.numbering = Numbering::FromOne;
        }
        request
    }

    fn renumber(&self, request: &mut Request) {
        let Numbering::FromZero {
            in_votes,
            in_commits,
        } = self.numbering
        else {
            return;
        };
        match request {
            Request::Vote(vote) => {
                if let Some(end) = &mut vote.log_end {
                    end.index += i64::from(in_votes);
                }
            }
            Request::Append(append) => {
                append.commit = append.commit.filter(|_| in_commits).map(|index| index + 1);
                // A heartbeat that leaves its fields unset names no entry.
                if (append.previous, append.previous_term, append.end) != (0, Some(0), 0) {
                    append.previous += 1;
                    append.end += 1;
                    for entry in &mut append.entries {
                        entry.index += 1;
                    }
                }
            }
            // Some solutions keep the index that `Snapshot` was given.
            Request::Snapshot(snapshot) => {
                if let Some(end) = &mut snapshot.end {
                    *end += i64::from(self.service.has_snapshot_at(*end + 1));
                }
            }
            _ => {}
        }
    }
}
