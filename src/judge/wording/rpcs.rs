//! The words for the RPCs behind a failure in MIT's lab.

use std::fmt;

use crate::counted;
use crate::data::failure::{RpcEvent, RpcStep};

#[rustfmt::skip]
impl fmt::Display for RpcStep {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { caller, receiver, event } = self;
        match event {
            RpcEvent::Granted { term } => write!(out, "{receiver} grants {caller} its vote in term {term}"),
            RpcEvent::Accepted { term, end } => write!(out, "{receiver} accepts {caller}'s log through index {end}, in term {term}"),
            RpcEvent::StaleVote { asked, term } => write!(out, "{receiver}'s vote reaches {caller}. It answers the RequestVote of term {asked}, and {caller} is now in term {term}, so it must not count"),
            RpcEvent::LastVote { is_granted, needed } => write!(out, "{receiver}'s {} is the last reply that {caller} gets before it leads. It needs the votes of {needed} different peers, and has fewer", if *is_granted { "vote" } else { "refusal" }),
            RpcEvent::NewTermInRequest { term } => write!(out, "{caller}'s request tells {receiver} of term {term}. {receiver} takes that term, and must be a follower from here on"),
            RpcEvent::NewTermInReply { term } => write!(out, "{receiver}'s reply tells {caller} of term {term}. {caller} takes that term, and must be a follower from here on"),
            RpcEvent::SecondVote { term, first, has_led, restart } => {
                write!(out, "{receiver} grants {caller}'s RequestVote of term {term}. It must refuse, because it has ")?;
                match (first, has_led) {
                    (Some(first), _) => write!(out, "voted for {first} in that term")?,
                    (None, true) => write!(out, "won that term with its own vote")?,
                    (None, false) => write!(out, "voted for itself in that term")?,
                }
                restart.map_or(Ok(()), |at| write!(out, ", before its restart at {at}"))
            }
            RpcEvent::OlderLog { index, term, own_index, own_term } => write!(out, "{receiver} grants {caller}'s RequestVote, with LastLogIndex {index} and LastLogTerm {term}. It must refuse, because it has stored index {own_index} from term {own_term}"),
            RpcEvent::ShortAppend { sent, previous, end, had } => write!(out, "{receiver} accepts an AppendEntries that {caller} sent at {sent} (PrevLogIndex {previous}, {}). It ends at index {end}, but {receiver}'s log already reaches {had}. {receiver} must keep the entries after {end}, and seems to drop them here", counted(usize::try_from(end - previous).unwrap_or(0), "entry", "entries")),
            RpcEvent::ShortSnapshot { sent, end, had } => write!(out, "{receiver} gets an InstallSnapshot that {caller} sent at {sent}. It ends at index {end}, but {receiver}'s log already reaches {had}. {receiver} must keep the entries after {end}, and seems to drop them here"),
            RpcEvent::Unsaved { end, restart } => write!(out, "{receiver} accepts {caller}'s log through index {end}. It must persist those entries before it replies, but lacks some after its restart at {restart}"),
            RpcEvent::SnapshotEnd { end, term } => write!(out, "{receiver} gets an InstallSnapshot from {caller} that ends at index {end} in term {term}. From here on, its LastLogTerm must be at least {term}"),
            RpcEvent::EmptySnapshot { end, restart } => {
                write!(out, "{receiver} gets an InstallSnapshot through index {end} from {caller}, with 0 bytes of data")?;
                restart.map_or(Ok(()), |at| write!(out, ". {caller} restarted at {at}, and must then read its snapshot from the persister"))
            }
            RpcEvent::OlderTerm { end, entry_term, term } => write!(out, "{receiver}'s reply tells {caller} that it has the log through index {end}. That entry is from term {entry_term}, and {caller} leads term {term}, so counting its copies must not commit anything"),
            RpcEvent::StaleAcceptance { asked, end, term } => write!(out, "{receiver}'s reply reaches {caller}. It answers an AppendEntries of term {asked} (through index {end}), and {caller} is now in term {term}, so it must not change matchIndex"),
            RpcEvent::ShortAcceptance { end, index } => write!(out, "{receiver}'s reply is the last that {caller} gets before it applies or announces index {index}. Its AppendEntries ended at index {end}, so matchIndex may rise only to {end}"),
            RpcEvent::Panicked { method, args } => write!(out, "{receiver} panics while it handles {caller}'s {method} with {args}"),
            RpcEvent::EndlessRejection { previous, repeats } => write!(out, "{receiver}'s rejection of PrevLogIndex {previous} reaches {caller}, which tries the same index at least {repeats} more times, in vain. A rejection must lead to an index at which the logs match, or to a snapshot that {receiver} installs"),
            RpcEvent::LastRejection { index } => write!(out, "{receiver}'s rejection is the last reply that {caller} gets before it applies or announces index {index}. It must not raise matchIndex"),
            RpcEvent::LastAcceptance { index, needed } => write!(out, "{receiver}'s reply is the last that {caller} gets before it applies or announces index {index}. A commit needs copies on {needed} different peers, and there are fewer"),
            RpcEvent::BeyondCommit { commit, index } => write!(out, "{receiver} gets an AppendEntries from {caller} with LeaderCommit {commit}. That does not allow it to apply index {index}"),
            RpcEvent::UnmatchedCommit { commit, end, index, own_term } => write!(out, "{receiver} gets an AppendEntries from {caller} with LeaderCommit {commit}, which reaches only index {end}. {receiver}'s entry {index} is left over from term {own_term}, so commitIndex must not pass {end}"),
            RpcEvent::KeptConflict { index, own_term } => write!(out, "{receiver} gets an AppendEntries from {caller} that has another entry for index {index}. It must replace its own, which is from term {own_term}"),
            RpcEvent::Mismatch { previous, previous_term, index, own_term } => write!(out, "{receiver} gets an AppendEntries from {caller} with PrevLogIndex {previous} and PrevLogTerm {previous_term}. The logs differ, since {receiver}'s entry {index} is left over from term {own_term}. It must reject the RPC, and leave commitIndex alone"),
        }
    }
}
