//! Gives the report what it draws: a label for each RPC, and the logs that the RPCs imply.

use crate::Run;
use crate::data::run::{Entry, ImpliedState, LogChange};
use crate::mit::Watch;
use crate::mit::replies::Meaning;
use crate::mit::rpc::Request;

/// The most entries that the changes of all logs may have together.
const ENTRIES_MAX: usize = 1_000_000;

impl Watch {
    pub(super) fn label_messages(&self, run: &mut Run) {
        for call in &self.calls.history {
            if let Some(place) = call.out.message {
                run.messages[place].label = request_label(&call.request);
            }
            if let Some(reply) = &call.reply
                && let Some(place) = reply.back.message
            {
                run.messages[place].label = reply_label(&call.request, reply.meaning);
            }
        }
    }

    pub(super) fn implied_logs(&self) -> Vec<ImpliedState> {
        let mut ends = vec![None; self.names.len()];
        let (mut states, mut count) = (Vec::new(), 0);
        for &(when, peer) in &self.logs.changes {
            let log = self.logs.ending(peer.end);
            let kept = ends[when.node].replace(log).map_or(0, |before| {
                let mut shared = (1..=before.last_index().min(log.last_index())).rev();
                shared
                    .find(|&index| before.term_at(index) == log.term_at(index))
                    .unwrap_or(0)
            });
            let entry = |index| Entry {
                term: unsigned(log.term_at(index).unwrap_or(0)),
                command: None,
            };
            let entries: Vec<Entry> = (kept + 1..=log.last_index()).map(entry).collect();
            count += entries.len();
            if count > ENTRIES_MAX {
                return Vec::new();
            }
            states.push(ImpliedState {
                node: when.node,
                at_us: when.at_us,
                applied: unsigned(peer.applied),
                log: LogChange {
                    from: unsigned(kept + 1),
                    entries,
                    snapshot: false,
                },
            });
        }
        states.sort_by_key(|state| state.at_us);
        states
    }
}

fn unsigned(number: i64) -> u64 {
    u64::try_from(number).unwrap_or(0)
}

fn request_label(request: &Request) -> Option<String> {
    Some(match request {
        Request::Vote(vote) => match vote.log_end.filter(|end| end.term > 0) {
            Some(end) => format!("vote in t{}? last {} (t{})", vote.term, end.index, end.term),
            None => format!("vote in t{}?", vote.term),
        },
        Request::Append(append) => format!(
            "prev {}, +{}",
            append.previous,
            append.end - append.previous
        ),
        Request::Snapshot(snapshot) => format!("snapshot to {}", snapshot.end?),
        _ => return None,
    })
}

fn reply_label(request: &Request, meaning: Meaning) -> Option<String> {
    Some(match (request, meaning) {
        (Request::Vote(vote), Meaning::Yes) => format!("yes for t{}", vote.term),
        (Request::Vote(vote), Meaning::No) => format!("no for t{}", vote.term),
        (Request::Append(append), Meaning::Yes) => format!("ok to {}", append.end),
        (Request::Append(append), Meaning::No) => format!("no at {}", append.previous),
        _ => return None,
    })
}
