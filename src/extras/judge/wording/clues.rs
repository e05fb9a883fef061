//! The sentences for clues, and for the reasons why a run is undecided.

use std::fmt;

use super::values::optional;
use super::{Audience, Setup, advice};
use crate::data::failure::{Cause, Clue, Doubt, Limit, Load, LogEnd, Undecided};
use crate::seconds;

pub(super) fn sentence(clue: &Clue, audience: Audience) -> String {
    match clue {
        Clue::Fact(text)
        | Clue::OfMessage(text, _)
        | Clue::NoLeader(text)
        | Clue::LastMessage(text)
        | Clue::NoWrite(text)
        | Clue::AppendsAnswered(text)
        | Clue::NeverShrank(text) => text.english(),
        Clue::Warning(warning) => warning.to_string(),
        Clue::Course(clue, _) => clue.to_string(),
        Clue::CauseUnknown => {
            "The cause is unknown: this run does not point to a particular mistake.".into()
        }
        Clue::SavedNothing { node, at_us } => {
            let place = match audience.setup {
                Setup::Program => " in RAFTARIUM_FOLDER or on the judge's disk",
                Setup::MitLab => " in its persister",
                _ => "",
            };
            format!(
                "{node} went down at {}, and has saved nothing{place}. Raft is not safe if a \
                 replica forgets its state.",
                seconds(*at_us)
            )
        }
        Clue::Busy(load) => {
            format!("The machine was busy, which may have slowed the replicas down: {load}.")
        }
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
                    "a replica waited {waiting} for a processor, and all together ran for \
                     {running}"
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
            Doubt::SlowRepair => "the leader was still stepping back through a follower's log, or \
                                  sending it entries, when the time ran out. Let it retry at once \
                                  after a rejection, or skip a whole term at a time (Raft paper, \
                                  §5.3)"
                .into(),
            Doubt::LateAnswers => "writes were acknowledged only after their clients had given \
                                   up. Try --threads 1, fewer --clients, or a greater --stretch"
                .into(),
            Doubt::Overload(load) => format!(
                "the machine was too busy to judge timing ({load}). Try again when it is idle, or \
                 with --threads 1"
            ),
            Doubt::Crowded(load) => {
                format!("other work kept the machine too busy to judge timing ({load})")
            }
            Doubt::Stuck { node, line } => format!(
                "{node} was stuck{}, so virtual time could not go on. Look for an endless loop, \
                 or a wait for a lock",
                optional(" at ", line.as_ref())
            ),
            Doubt::BeforeHello { from, to } => format!(
                "{from} sent a message to {to}, which had not said `hello` yet. The course's \
                 simulator fails such a run, but a busy machine may have started {to} late. {}",
                advice::general(Cause::SendsBeforeHello).trim_end_matches('.')
            ),
            Doubt::SharedFiles => "the replicas keep files in the working directory, and the runs \
                                   could not be kept apart"
                .into(),
            Doubt::UnreadableSnapshot => "a peer restarted from a snapshot that it had saved in a \
                                          form of its own, so the judge's service could not be \
                                          restored. Send that snapshot on applyCh after a \
                                          restart, or save its bytes unchanged"
                .into(),
            Doubt::Unusable(reason) => reason.clone(),
            Doubt::VirtualTime { limit, line } => {
                let at = line.as_ref().map_or_default(|line| format!(" at {line}"));
                match limit {
                    Limit::BusyLoop => format!(
                        "the loop{at} spins without waiting, so virtual time had to slow it down. \
                         Check that it ends, and let it sleep or wait; or use --real-time"
                    ),
                    Limit::Processor => format!(
                        "a peer computed for seconds{at}, which virtual time can't judge. Look \
                         for an endless loop there, or use --real-time"
                    ),
                    Limit::Memory => format!(
                        "a peer kept more than 1 GiB{at}, which is the limit in virtual time. \
                         Look for goroutines that pile up, or use --real-time"
                    ),
                    Limit::Outside => format!(
                        "a peer waited for a socket, a pipe or a process{at}, which virtual time \
                         can't do. Use --real-time"
                    ),
                }
            }
        };
        match self.excused {
            Some(failure) => write!(out, "{reason}. The judge saw that {}", failure.what),
            None => write!(out, "{reason}"),
        }
    }
}
