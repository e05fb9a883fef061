//! The words for the symptoms and warnings of MIT's lab.

use std::fmt;

use super::values::optional;
use crate::counted;
use crate::data::command::{Command, KEY_RANGE, VALUE_RANGE, is_command};
use crate::data::failure::{Advised, Frames, LabAct, LabWarning, Obstacle, Predecessor};

impl fmt::Display for LabAct {
    #[expect(clippy::too_many_lines, reason = "it is a table")]
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::SavedOtherBytes => write!(
                out,
                "had saved other bytes as its snapshot than the service gave it"
            ),
            Self::StartedAt { index } => write!(
                out,
                "accepted a command as the leader, but Start returned index {index}"
            ),
            Self::Applied { command, index } => write!(out, "applied {command} at index {index}"),
            Self::AppliedThere(command) => write!(out, "applied {command} there"),
            Self::AppliedSameAt(index) => write!(out, "applied it at index {index}"),
            Self::Delivered { index, holds: ..0 } => write!(
                out,
                "delivered a snapshot through index {index} that is empty or damaged"
            ),
            Self::Delivered { index, holds } => write!(
                out,
                "delivered a snapshot with SnapshotIndex {index}, but its bytes are those of the \
                 snapshot through index {holds}"
            ),
            Self::Persisted {
                bytes,
                index,
                limit,
            } => write!(
                out,
                "has {bytes} bytes of persisted Raft state at index {index}, though Snapshot was \
                 called every 10 entries; the lab allows less than {limit}"
            ),
            Self::AppliedOutOfOrder { index, after, due } => write!(
                out,
                "applied index {index} {after}, where index {due} was due"
            ),
            Self::Promised {
                index,
                command,
                applier,
                applied,
            } => write!(
                out,
                "returned index {index} from Start for {command}, but {applier} applied that \
                 command at index {applied}"
            ),
            Self::Returned {
                command,
                index,
                term,
            } => write!(
                out,
                "returned index {index} and term {term} from Start for {command}"
            ),
            Self::AppliedRefused { command, index } => write!(
                out,
                "applied {command} at index {index}, though every call of Start with that command \
                 returned false"
            ),
            Self::Unsent { index, since } => write!(
                out,
                "returned index {index} from Start, but has sent only heartbeats since {since}"
            ),
            Self::Uncommitted { index, since } => write!(
                out,
                "has known since {since} that a majority has index {index} from its own term, but \
                 still sends a lower LeaderCommit"
            ),
            Self::Unapplied {
                index,
                leads,
                since,
            } => write!(
                out,
                "has not applied index {index}, though it has {} a LeaderCommit of at least \
                 {index} since {since}",
                if *leads {
                    "led, and sent"
                } else {
                    "accepted that entry, and"
                }
            ),
            Self::HeldLock {
                taken,
                wanted,
                since,
            } => write!(
                out,
                "has not released the lock that it took in {taken}. Since {since}, a goroutine \
                 has waited for it in {wanted}"
            ),
            Self::RestartedInTerm(term) => write!(out, "came back from a kill in term {term}"),
            Self::VotedInTerm(term) => write!(out, "voted in term {term}"),
            Self::Led { term, source } => {
                write!(out, "acted as the leader of term {term} (in {source})")
            }
            Self::LedToo { source } => write!(out, "done the same (in {source})"),
            Self::HadLed => write!(out, "become the leader of that term"),
            Self::LedMinority {
                term,
                source,
                voters,
                all,
            } => write!(
                out,
                "acted as the leader of term {term} (in {source}), though in that term it had \
                 only its own vote{}, among {all} peers",
                optional(" and that of ", (!voters.0.is_empty()).then_some(voters))
            ),
            Self::AskedForVotes { index, term } => write!(
                out,
                "asked for votes with a log that ends at index {index} in term {term}"
            ),
            Self::Granted { candidate, term } => {
                write!(out, "granted {candidate} its vote in term {term}")
            }
            Self::HadVoted { candidate } => write!(
                out,
                "voted for {} in that term",
                candidate.as_deref().unwrap_or("itself")
            ),
            Self::VotedForLog {
                candidate,
                index,
                term,
            } => write!(
                out,
                "voted for {candidate}, whose log ends at index {index} in term {term}"
            ),
            Self::StoredCommitted { index, term } => {
                write!(out, "stored the committed entry {index} from term {term}")
            }
            Self::Rejected { after, term } => write!(
                out,
                "rejected the entries after index {after} in term {term}"
            ),
            Self::Accepted(index) => write!(out, "accepted entry {index} from the same leader"),
            Self::AppliedOlderTerm { index, term } => write!(
                out,
                "applied index {index}, an entry from a term before {term}, though no majority \
                 had an entry from term {term} yet"
            ),
            Self::AppliedEarly {
                index,
                copies,
                nodes,
            } => write!(
                out,
                "applied index {index}, though only {} of {nodes} had accepted it",
                counted(*copies, "peer")
            ),
            Self::Lagged {
                reached,
                wait,
                index,
                at,
            } => write!(
                out,
                "has applied nothing after index {reached} for {wait}, though there was no fault, \
                 and index {index} was committed at {at}"
            ),
            Self::Blocked { call, wait } => write!(out, "has not returned from {call} for {wait}"),
        }
    }
}

impl fmt::Display for Predecessor {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::SavedSnapshot(last) => {
                write!(out, "after a restart with a snapshot through index {last}")
            }
            Self::LostSnapshot => write!(
                out,
                "first after a restart, and its persister had no snapshot"
            ),
            Self::Restart => write!(out, "first after a restart"),
            Self::Nothing => write!(out, "first"),
            Self::EarlierLife(last) => write!(
                out,
                "after a restart, though it had applied only through index {last}"
            ),
            Self::Snapshot(last) => write!(out, "after a snapshot through index {last}"),
            Self::Index(last) => write!(out, "after index {last}"),
            Self::Itself => write!(out, "twice in a row"),
        }
    }
}

impl fmt::Display for Frames {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.0.join(", called from "))
    }
}

impl fmt::Display for LabWarning {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::CountsFromZero => write!(
                out,
                "The RPCs count the log from 0. Steps, labels and logs count it from 1, as \
                 applyCh does, so their indices are higher by 1."
            ),
            Self::Resumes => write!(
                out,
                "After a restart, a peer did not apply its log again from index 1. The lab's \
                 tester allows that, but a real service has lost those commands: lastApplied is \
                 volatile in Figure 2."
            ),
            Self::OwnCommand(index) => write!(
                out,
                "Index {index} has a command that the tester never gave to Start. If that is a \
                 new leader's no-op, it is safe, but several of the lab's tests expect their \
                 commands at exact indices."
            ),
            Self::OldSnapshot => write!(
                out,
                "A snapshot on applyCh moved a service back to an earlier index. The lab's tester \
                 allows that, but its handout does not."
            ),
            Self::PostponedElection {
                node,
                refusals,
                since,
                wait,
            } => write!(
                out,
                "{node} heard from no leader and granted no vote for {wait} from {since} on, yet \
                 started no election. It refused {refusals} votes in that time, which seems to \
                 reset its timer."
            ),
            Self::SlowBackup {
                leader,
                follower,
                rejections,
                from,
                to,
                since,
                took,
            } => write!(
                out,
                "{leader} needed {rejections} rejections and {took} to back up from index {from} \
                 to {to} for {follower}, from {since} on."
            ),
            Self::Quoted(text) => write!(out, "{text}"),
        }
    }
}

impl fmt::Display for Obstacle {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::MissingField {
                rpc,
                wanted,
                fields,
            } => write!(
                out,
                "the judge finds no `{wanted}` in {rpc}, which has {}. Give the field that name, \
                 as in Figure 2",
                quoted(fields)
            ),
            Self::UnclearResult {
                rpc,
                wanted,
                fields,
            } => write!(
                out,
                "the runs did not show how {rpc} says yes and no; it has {}. Give it one boolean, \
                 named `{wanted}`",
                quoted(fields)
            ),
            Self::MayBeReply { rpc } => write!(
                out,
                "{rpc} may carry replies as well as requests. Send entries in an AppendEntries \
                 that has only the fields of Figure 2"
            ),
            Self::MayBePreVote { rpc, fields } => write!(
                out,
                "{rpc} may be a pre-vote; it has {}. Ask for real votes in a RequestVote that has \
                 only the fields of Figure 2",
                quoted(fields)
            ),
            Self::ConflictInYes { rpc, fields } => write!(
                out,
                "{rpc} says yes but sets {}, so it may mean no. Name a conflict only in a reply \
                 that says no",
                quoted(fields)
            ),
            Self::OtherIndex { sent, applied } => write!(
                out,
                "a command that has index {sent} by `PrevLogIndex` was applied with \
                 `CommandIndex` {applied}. That can be correct, but these checks need equal \
                 indices"
            ),
        }
    }
}

impl Advised for LabWarning {
    fn advice(&self) -> Option<&'static str> {
        match self {
            Self::PostponedElection { .. } => Some(
                "Reset a follower's election timer when it grants a vote or hears from the \
                 current leader, but not when it only sees a higher term. Otherwise a peer with a \
                 stale log can keep the others from being elected. Raft paper, Figure 2",
            ),
            Self::SlowBackup { .. } => Some(
                "Backing up entry by entry is safe, but usually too slow for the lab's test \
                 Figure 8 (unreliable). Let a rejection carry XTerm, XIndex and XLen, and move \
                 nextIndex back by a whole term. Raft paper, end of §5.3",
            ),
            _ => None,
        }
    }
}

fn quoted(fields: &[String]) -> String {
    match fields {
        [] => "no fields".into(),
        _ => format!("`{}`", fields.join("`, `")),
    }
}

impl fmt::Display for Command {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let number = match self {
            Self::Other(text) | Self::Given { text, .. } => {
                return write!(out, "{}", crate::short(text));
            }
            Self::Number(number) if !is_command(*number) => return write!(out, "{number}"),
            Self::Number(number) => *number,
        };
        let (key, values) = ((number % KEY_RANGE).abs(), number / KEY_RANGE);
        match (values / VALUE_RANGE, values % VALUE_RANGE) {
            _ if number < 0 => write!(out, "{number} (read key {key})"),
            (0, value) => write!(out, "{number} (write {value} to key {key})"),
            (from, to) => write!(out, "{number} (change key {key} from {from} to {to})"),
        }
    }
}
