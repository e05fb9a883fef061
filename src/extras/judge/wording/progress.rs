//! The words for the symptoms of replicas that break the protocol or make no progress.

use std::fmt;

use super::values::{list, optional};
use crate::data::failure::{Defect, Goal, Problem, Refusal, ReignEnd, RoleInTerm, Sign, Stall};
use crate::data::run::Role;
use crate::data::stage::LOG_MAX;

impl fmt::Display for Problem {
    #[expect(clippy::too_many_lines, reason = "it is a table")]
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotAMessage { error } => write!(
                out,
                "wrote on standard output, where only messages belong, {error}"
            ),
            Self::MalformedReport { error, text } => {
                write!(out, "reported its state, but {error}: {text}")
            }
            Self::MalformedAnswer { defect, text } => write!(out, "{defect}: {text}"),
            Self::AnswersDiffer {
                client,
                kind,
                own,
                other,
            } => write!(
                out,
                "answered a `{kind}` from {client} with {} at {}, though {} answered the same \
                 request with {} at {}",
                own.text, own.at, other.node, other.text, other.at
            ),
            Self::MisusedDisk { error } => write!(out, "wrote to the disk, {error}"),
            Self::Ended { how } => write!(out, "{how}, though the judge had not killed it"),
            Self::Panicked { place, text } => {
                write!(out, "panicked{}: {text}", optional(" in ", place.as_ref()))
            }
            Self::Hangs { input } => write!(out, "did not finish handling this input: {input}"),
            Self::ServiceInStage(service) => write!(
                out,
                "sent a request to the service {service}, which is not available in the stages"
            ),
            Self::ServiceSwitchedOff(service) => write!(
                out,
                "sent a request to the judge's service {service}, which --require and --strict \
                 switch off"
            ),
            Self::UnknownDestination { dest, text } => write!(
                out,
                "sent a message to {dest:?}, which does not exist: {text}"
            ),
            Self::Floods { flood, text } => write!(
                out,
                "floods the network: {}, and the last is {text}",
                flood.english()
            ),
            Self::OtherWorkload { text } => write!(
                out,
                "refused a `write` with code 10, “not supported”, as every replica did: {text}"
            ),
            Self::InitUnanswered(wait) => write!(out, "has not answered `init` for {wait}"),
            Self::Silent { since, asked } => write!(
                out,
                "has sent nothing since {since}, though it is running and was sent {asked} \
                 requests"
            ),
            Self::Unreported { missing, stage, .. } => write!(
                out,
                "has not reported {}, which the stage `{}` needs",
                list(missing.iter().map(|field| format!("`{field}`"))),
                stage.name()
            ),
            Self::LongLog {
                since,
                commit,
                snapshot: 0,
            } => write!(
                out,
                "has kept more than {LOG_MAX} committed entries in its log since {since}: its \
                 commit index is {commit}, and it reports no snapshot"
            ),
            Self::LongLog {
                since,
                commit,
                snapshot,
            } => write!(
                out,
                "has kept more than {LOG_MAX} committed entries in its log since {since}: its \
                 commit index is {commit}, and its snapshot ends at entry {snapshot}"
            ),
            Self::RepeatUnanswered { wait, sign } => write!(
                out,
                "has not answered a repeated request for {wait}: {sign}"
            ),
            Self::CommitBehind {
                own,
                at,
                commit,
                wait,
            } => write!(
                out,
                "still had commit index {own} at {at}, though it had the whole log, and entry \
                 {commit} had been committed for {wait} without a fault"
            ),
            Self::LogBehind {
                leader,
                wait,
                end,
                leader_end,
                snapshot,
            } => write!(
                out,
                "has not caught up with the leader {leader} in {wait}, though they could reach \
                 each other: its log {end}, while the leader's {leader_end}{}",
                optional(", and its snapshot with entry ", *snapshot)
            ),
            Self::EndedInCourse { how } => write!(out, "{how}"),
            Self::EmptyDatagram => write!(out, "sent an empty datagram"),
            Self::MalformedDatagram { error, text } => write!(out, "sent {error}: {text}"),
            Self::NoHello(wait) => write!(
                out,
                "has sent no `hello` to its UDP port on 127.0.0.1 for {wait}"
            ),
        }
    }
}

impl Problem {
    pub(super) fn title(&self) -> String {
        match self {
            Self::NotAMessage { .. } => "wrote something that is not a message".into(),
            Self::MalformedReport { .. } => "printed a malformed state report".into(),
            Self::MalformedAnswer { .. } => "sent a malformed answer".into(),
            Self::AnswersDiffer { .. } => "contradicted another answer to the same request".into(),
            Self::MisusedDisk { .. } => "misused the disk".into(),
            Self::Ended { .. } => "ended by itself".into(),
            Self::Panicked { .. } => "panicked".into(),
            Self::Hangs { .. } => "hangs".into(),
            Self::ServiceInStage(_) | Self::ServiceSwitchedOff(_) => {
                "relies on a built-in service".into()
            }
            Self::UnknownDestination { .. } => "sent a message to an unknown destination".into(),
            Self::Floods { .. } => "floods the network".into(),
            Self::OtherWorkload { .. } => "seems to be a node for another workload".into(),
            Self::InitUnanswered(_) => "does not answer `init`".into(),
            Self::Silent { .. } => "has gone silent".into(),
            Self::Unreported {
                has_state: false, ..
            } => "reports no state".into(),
            Self::Unreported { missing, .. } => {
                format!("does not report `{}`", missing.join("`, `"))
            }
            Self::LongLog { .. } => "keeps too long a log".into(),
            Self::RepeatUnanswered { .. } => "does not answer a repeated request".into(),
            Self::CommitBehind { .. } => "does not learn what is committed".into(),
            Self::LogBehind { .. } => "does not catch up".into(),
            Self::EndedInCourse { .. } => "ended".into(),
            Self::EmptyDatagram | Self::MalformedDatagram { .. } => "broke the protocol".into(),
            Self::NoHello(_) => "never said hello".into(),
        }
    }
}

impl fmt::Display for Defect {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoReplyId { client } => {
                write!(out, "answered {client} without the number `in_reply_to`")
            }
            Self::InitReplyId { msg_id } => write!(
                out,
                "answered `init`, whose `msg_id` was {msg_id}, with a different `in_reply_to`"
            ),
            Self::InitType => write!(out, "answered `init` with something other than `init_ok`"),
            Self::MisnamedValue { client, field } => write!(
                out,
                "answered a `read` from {client} with `{field}` in place of `value`"
            ),
            Self::MissingValue { client } => write!(
                out,
                "answered a `read` from {client} without a `value`, though the key had been written"
            ),
            Self::CodeIsText { client } => write!(
                out,
                "answered {client} with an error whose `code` is a string, but it must be a number"
            ),
            Self::WrongType { client, kind } => write!(
                out,
                "answered a `{kind}` from {client} with a message of the wrong type"
            ),
        }
    }
}

impl fmt::Display for Stall {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::AfterStart { goal, wait, sign } => write!(
                out,
                "the cluster {goal} for {wait} after all nodes had answered `init`: {sign}"
            ),
            Self::AfterFaults { goal, wait, sign } => write!(
                out,
                "the cluster {goal} for {wait} after the last fault had ended: {sign}"
            ),
            Self::NoRead { writes } => {
                write!(out, "the cluster served {writes} writes, but not one read")
            }
            Self::NoFailover {
                majority,
                wait,
                since,
                absent,
            } => write!(
                out,
                "{majority} acknowledged no write for {wait} from {since} on, while {absent}, \
                 though they are a majority and could reach each other"
            ),
            Self::Majority {
                majority,
                goal,
                wait,
                since,
                absent,
                sign,
            } => write!(
                out,
                "{majority} {goal} for {wait} from {since} on, while {absent}, though they are a \
                 majority and could reach each other: {sign}"
            ),
            Self::Cluster {
                goal,
                wait,
                since,
                sign,
            } => write!(
                out,
                "the cluster {goal} for {wait} from {since} on, though there was no fault in that \
                 time: {sign}"
            ),
            Self::Deposed(end) => write!(
                out,
                "{end}, though no message between them was lost or late"
            ),
        }
    }
}

impl Stall {
    pub(super) fn title(&self) -> String {
        match self {
            Self::AfterStart { goal, .. } | Self::AfterFaults { goal, .. } => serves_no(goal),
            Self::NoRead { .. } => "The cluster serves no read".into(),
            Self::NoFailover { absent, .. } => {
                format!("The majority served no write while {absent}")
            }
            Self::Majority { goal, absent, .. } => format!("The majority {goal} while {absent}"),
            Self::Cluster { goal, .. } => format!("The cluster {goal}"),
            Self::Deposed(end) => format!("{} did not stay the leader", end.leader),
        }
    }
}

fn serves_no(goal: &Goal) -> String {
    let request = if *goal == Goal::AnyWrite {
        "write"
    } else {
        "request"
    };
    format!("The cluster serves no {request}")
}

impl fmt::Display for Goal {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Leader => write!(out, "elected no leader"),
            Self::StableLeader => write!(out, "kept no leader"),
            Self::Agreement => write!(out, "did not agree on its leader"),
            Self::AnyRequest => write!(out, "served no request"),
            Self::AnyWrite => write!(out, "served no write"),
            Self::Request(kind) => write!(out, "served no `{kind}`"),
        }
    }
}

impl fmt::Display for Sign {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::SteadyLeader {
                node,
                term,
                since,
                commit,
            } => write!(
                out,
                "{node} has led term {term} since {since}{}",
                optional(", and its commit index is ", *commit)
            ),
            Self::LastRefusal(last) => write!(out, "the last refusal or late answer was {last}"),
            Self::LastAnswer(last) => write!(out, "the last answer was {last}"),
            Self::WritesUnanswered => write!(out, "writes were not answered at all"),
            Self::NothingAnswered => write!(out, "no request was answered at all"),
            Self::NotApplied => write!(
                out,
                "no peer both accepted such a command in Start and delivered it on applyCh in time"
            ),
            Self::RequestsUnanswered => write!(out, "the requests were not answered at all"),
            Self::Repeated { client, at, count } => write!(
                out,
                "c{client} first sent it at {at}, got no answer, and sent it {count} more times"
            ),
            Self::Roles(roles) => write!(out, "in the end, {}", list(roles)),
            Self::Deposed { count, last } => write!(out, "{count} leaders were deposed; {last}"),
        }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            text,
            node,
            at,
            is_awaited,
        } = self;
        write!(
            out,
            "{text} from {node} at {at}{}",
            if *is_awaited {
                ""
            } else {
                ", for which no client was waiting"
            }
        )
    }
}

impl fmt::Display for ReignEnd {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            leader,
            term,
            since,
            at,
            stray,
        } = self;
        write!(
            out,
            "{leader} had led term {term} since {since}, but at {at} {stray}"
        )
    }
}

impl fmt::Display for RoleInTerm {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let role = match self.role {
            Role::Leader => "the leader",
            _ if self.is_polled => "not the leader",
            Role::Candidate => "a candidate",
            Role::PreCandidate => "a pre-candidate",
            Role::Follower | Role::Unknown => "a follower",
        };
        write!(out, "{} was {role} in term {}", self.node, self.term)
    }
}
