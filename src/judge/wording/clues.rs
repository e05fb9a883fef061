//! The sentences for clues, and for the reasons why a run is undecided.

use std::fmt;

use super::values::optional;
use super::{Audience, Setup};
use crate::data::failure::{Clue, Doubt, Limit, Load, LogEnd, Undecided};
use crate::{listed, seconds};

#[expect(clippy::too_many_lines, reason = "it is a table")]
pub(super) fn sentence(clue: &Clue, audience: Audience) -> String {
    match clue {
        Clue::Answer(clue) => clue.to_string(),
        Clue::Outage(clue) => clue.to_string(),
        Clue::Lab(clue) => clue.to_string(),
        Clue::Course(clue) => clue.to_string(),
        Clue::StoredForeign {
            node,
            index,
            term,
            at_us,
        } => format!(
            "At {}, {node} stored an entry of term {term} at index {index}. No leader had that entry there.",
            seconds(*at_us)
        ),
        Clue::Unresponsive {
            node,
            since_us,
            count,
        } => format!(
            "{node} sent nothing after {}, although at least {count} more messages reached it.",
            seconds(*since_us)
        ),
        Clue::CauseUnknown => {
            "The cause is unknown: this run does not point to a particular mistake.".into()
        }
        Clue::KeptTail { node, index } => format!(
            "{node} replaced a conflicting entry, but kept its old entries from index {index} on."
        ),
        Clue::ChangedLogAlone { node, index, at_us } => format!(
            "At {}, {node} removed or changed its entries from index {index} on, without a message from a leader.",
            seconds(*at_us)
        ),
        Clue::KeptSending { node, kind, count } => {
            format!("{node} no longer led, but its timers sent `{kind}` {count} more times.")
        }
        Clue::LeaderProgress {
            node,
            last,
            copied,
            commit,
        } => format!(
            "The log of the leader {node} ended at index {last}. A majority had it up to index {copied}, and its commit index was {commit}."
        ),
        Clue::EndedOn { from, text } => format!(
            "The replica was handling this message, so check also how {from} made it: {text}"
        ),
        Clue::Traceback {
            node,
            at,
            error,
            others,
        } => {
            let others = match others {
                0 => String::new(),
                1 => " One other replica printed a traceback too.".into(),
                count => format!(" {count} other replicas printed tracebacks too."),
            };
            format!("{node} printed a traceback at {at} and kept running: “{error}”.{others}")
        }
        Clue::NoHandler { text } => {
            format!("A replica does not know one of the clients' requests: “{text}”.")
        }
        Clue::SavedNothing { node, at_us } => {
            let place = match audience.setup {
                Setup::Program => " in RAFTARIUM_FOLDER or on the judge's disk",
                Setup::MitLab => " in its persister",
                _ => "",
            };
            format!(
                "{node} was killed at {}, and has saved nothing{place}. Raft is not safe if a replica forgets its state.",
                seconds(*at_us)
            )
        }
        Clue::LostUnsent { node, at_us } => format!(
            "{node} came back at {} without its last change before the kill. That is safe only if no message depended on the change.",
            seconds(*at_us)
        ),
        Clue::Crashed { error } => format!("Its error was “{error}”."),
        Clue::Busy(load) => {
            format!("The machine was busy, which may have slowed the replicas down: {load}.")
        }
        Clue::StartedNoElection {
            node,
            for_us,
            led_term,
        } => {
            let before = led_term.map_or_else(String::new, |term| {
                format!(" It had led term {term}, and stepped down.")
            });
            format!(
                "{node} never started an election in {} without a leader.{before}",
                seconds(*for_us)
            )
        }
        Clue::StayedCandidate { node, term, for_us } => format!(
            "{node} remained a candidate in term {term} for {}, and never started another election.",
            seconds(*for_us)
        ),
        Clue::RefusedVote {
            voter,
            candidate,
            term,
            is_newer,
        } => {
            let log = match is_newer {
                Some(true) => format!(" and {candidate}'s log was newer"),
                Some(false) => " and their logs ended alike".into(),
                None => String::new(),
            };
            format!("In term {term}, {voter} refused {candidate} although it had not voted{log}.")
        }
        Clue::KeptVote {
            voter,
            candidate,
            term,
        } => format!(
            "{voter} entered term {term} with its old vote for {candidate}, which was no candidate in that term."
        ),
        Clue::IgnoredMajority { node, term, voters } => {
            let voters: Vec<&str> = voters.iter().map(String::as_str).collect();
            format!(
                "{} voted for {node} in term {term} and replied in time. With its own vote that was a majority, but {node} did not lead.",
                listed(&voters)
            )
        }
        Clue::LackedOwnVote { node, term } => {
            format!("{node} was a candidate in term {term} without a vote for itself.")
        }
        Clue::CountedOldAnswer {
            node,
            from,
            old_term,
            term,
        } => format!(
            "{node} counted an answer from term {old_term} in term {term}. {from} had sent it."
        ),
        Clue::CountedAgain { node, from } => {
            format!("{node} became the leader when a second answer from {from} arrived.")
        }
        Clue::CountedNonVoter { node, from } => format!(
            "{node} became the leader on an answer from {from}, which had reported no vote for it."
        ),
        Clue::ObeyedOldMessage {
            node,
            from,
            old_term,
            term,
            at_us,
        } => format!(
            "At {}, {node} was in term {term}, and obeyed a message that {from} had sent in term {old_term}.",
            seconds(*at_us)
        ),
        Clue::Committed { node, commit, from } => {
            let after = from.as_ref().map_or_else(String::new, |(from, end)| {
                format!(" on an answer from {from}, whose log {end}")
            });
            format!("{node} raised its commit index to {commit}{after}.")
        }
        Clue::LogBehind {
            node,
            end,
            leader,
            leader_end,
        } => format!(
            "{node} never got the entries of the leader {leader}: its log {end}, while the leader's {leader_end}."
        ),
        Clue::KeptSuffix { node, index } => format!(
            "In this step {node} installed a snapshot up to entry {index}, and kept the entries after it."
        ),
        Clue::AnsweredReplaced {
            node,
            client,
            index,
        } => format!(
            "{node} took {client}'s request as the leader, and answered it after another leader had replaced its entries from index {index} on."
        ),
        Clue::WritesOverlap {
            values: [one, other],
        } => format!(
            "The writes of {one} and {other} overlapped, so either may have come last, and either of the two answers that show them may be the wrong one."
        ),
    }
}

impl fmt::Display for LogEnd {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.index, self.term) {
            (0, _) => write!(out, "is empty"),
            (index, Some(term)) => write!(out, "ends with entry {index} from term {term}"),
            (index, None) => write!(out, "ends with entry {index}"),
        }
    }
}

impl fmt::Display for Load {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (waiting, running) = (seconds(self.waiting_us), seconds(self.running_us));
        let facts = [
            (self.waiting_us > 0 || self.late_us == 0).then(|| {
                format!(
                    "a replica waited {waiting} for a processor, and all together ran for {running}"
                )
            }),
            (self.late_us > 0)
                .then(|| format!("the judge's own timers were {} late", seconds(self.late_us))),
        ];
        let facts: Vec<String> = facts.into_iter().flatten().collect();
        write!(
            out,
            "within {}, {}",
            seconds(self.passed_us),
            facts.join(", and ")
        )
    }
}

impl fmt::Display for Undecided<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let reason = match self.doubt {
            Doubt::SlowRepair => "the leader was still stepping back through a follower's log, or sending it entries, when the time ran out. Let it retry at once after a rejection, or skip a whole term at a time (Raft paper, §5.3)".into(),
            Doubt::LateAnswers => "writes were acknowledged only after their clients had given up. Try --threads 1, fewer --clients, or a greater --stretch".into(),
            Doubt::Overload(load) => format!("the machine was too busy to judge timing ({load}). Try again when it is idle, or with --threads 1"),
            Doubt::Crowded(load) => format!("other work kept the machine too busy to judge timing ({load})"),
            Doubt::Stuck { node, line } => format!("{node} was stuck{}, so virtual time could not go on. Look for an endless loop, or a wait for a lock", optional(" at ", line.as_ref())),
            Doubt::SharedFiles => "the replicas keep files in the working directory, and the runs could not be kept apart".into(),
            Doubt::UnreadableSnapshot => "a peer restarted from a snapshot that it had saved in a form of its own, so the judge's service could not be restored. Send that snapshot on applyCh after a restart, or save its bytes unchanged".into(),
            Doubt::Unusable(reason) => reason.clone(),
            Doubt::VirtualTime { limit, line } => {
                let at = line.as_ref().map(|line| format!(" at {line}")).unwrap_or_default();
                match limit {
                    Limit::BusyLoop => format!("the loop{at} spins without waiting, so virtual time had to slow it down. Check that it ends, and let it sleep or wait; or use --real-time"),
                    Limit::Processor => format!("a peer computed for seconds{at}, which virtual time can't judge. Look for an endless loop there, or use --real-time"),
                    Limit::Memory => format!("a peer kept more than 1 GiB{at}, which is the limit in virtual time. Look for goroutines that pile up, or use --real-time"),
                    Limit::Outside => format!("a peer waited for a socket, a pipe or a process{at}, which virtual time can't do. Use --real-time"),
                }
            }
        };
        match self.excused {
            Some(failure) => write!(out, "{reason}. The judge saw that {}", failure.what),
            None => write!(out, "{reason}"),
        }
    }
}
