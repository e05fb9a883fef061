//! The words for the clues to why a cluster served nothing.

use std::fmt;

use super::values::optional;
use crate::counted;
use crate::data::failure::{ElectionResult, Led, OutageClue, Replies, VoteRequest};

#[rustfmt::skip]
impl fmt::Display for OutageClue {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoLeaderNamed => write!(out, "{NEVER_NAMED}"),
            Self::NeverLed { is_guess, never_named } => write!(out, "No replica ever led{}.{}", caveat(*is_guess), optional(" ", never_named.then_some(NEVER_NAMED))),
            Self::Leaderless { has_faults, from, until, is_guess, never_named } => write!(out, "No replica{} led between {from} and {until}{}.{}", if *has_faults { " of the connected majority" } else { "" }, caveat(*is_guess), optional(" ", never_named.then_some(NEVER_NAMED))),
            Self::NoElection(length) => write!(out, "No election started in {length} without a leader. Does the election timer fire?"),
            Self::LoneCandidate { node, term, is_readable: true } => write!(out, "{node} became a candidate in term {term}, but sent no request for votes."),
            Self::LoneCandidate { node, term, .. } => write!(out, "{node} became a candidate in term {term}, but did not win."),
            Self::Election { request, result } => write!(out, "{request}{result}"),
            Self::OlderReply { older, term } => write!(out, "A reply had term {older}, although the request had term {term}. Does a voter adopt the candidate's term before it replies?"),
            Self::ElectionsAlike { same, all } => write!(out, "{same} of {all} elections ended in this way."),
            Self::NoFurtherElection(length) => write!(out, "After that, no election started for {length}. Does a candidate start a new election when its timer runs out?"),
            Self::NoVoteReplies => write!(out, "No replica replied to any request, not even with a refusal. Are vote requests handled?"),
            Self::NoWrite { led, from, until, since, is_guess } => write!(out, "{led} from {from} to {until}, but acknowledged no write{}{}.", optional(" after ", *since), caveat(*is_guess)),
            Self::LeaderSilent { node, since } => write!(out, "{node} sent nothing to its followers after {since}. Does it keep sending entries and heartbeats?"),
            Self::NoAppendReplies { node, sent } => write!(out, "{node} sent {} to its followers, and got no reply. Do followers reply to AppendEntries?", counted(*sent, "message", "messages")),
            Self::AppendsRejected { rejected, all } => write!(out, "The followers rejected AppendEntries in {rejected} of their {all} replies. Do the logs ever match?"),
            Self::AppendsAnswered { accepted: 0, all } => write!(out, "Its followers sent it {}. Does the leader commit entries, apply them and answer?", counted(*all, "message", "messages")),
            Self::AppendsAnswered { accepted, .. } => write!(out, "Its followers accepted {accepted} AppendEntries. Does the leader commit entries, apply them and answer?"),
            Self::ShortReigns { is_guess, count, from, until, median } => write!(out, "Leaders are deposed at once{}: {count} were elected between {from} and {until}, and half of them led for at most {median}.", caveat(*is_guess)),
            Self::SteppedDown(led) => write!(out, "{led}, and stepped down before any other election began. Does it step down for a term that is not higher?"),
            Self::SilentBeforeElection { led, silence, rival } => write!(out, "{led}, but was silent for {silence} before {rival} started an election. Does it send heartbeats often enough, or does it step down without a reason?"),
            Self::DeposedItself { led, after } => write!(out, "{led}, and started another election itself after {after}. Does a leader's election timer keep running?"),
            Self::HeartbeatIgnored { led, silence, rival } => write!(out, "{led}, but {rival} started an election {silence} after a message from it. Does AppendEntries restart the election timer?"),
        }
    }
}

#[rustfmt::skip]
impl fmt::Display for ElectionResult {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Won { replies, is_repeated, count, all } => write!(out, " and got {replies}, {}. With its own vote it had {count} of {all}, a majority. Are votes counted?", sequel(*is_repeated)),
            Self::Answered { replies, is_repeated } => write!(out, " and got {replies}, {}. The replies do not show whether they grant the vote. Are votes counted, and are they granted?", sequel(*is_repeated)),
            Self::Refused { replies, count } => write!(out, " and got {replies}, of which {count} refused the vote. Why do voters refuse? One of them must have the most up-to-date log."),
            Self::RefusedByIdle { replies, count, idle } => write!(out, " and got {replies}, of which {count} refused the vote. That is correct if its log is behind, but {idle} started no election in all this time. Does the election timer still fire after a refusal, and after a leader steps down?"),
            Self::Split { rivals } => write!(out, ", and so did {} at the same time, which split the vote. Are election timeouts random?", counted(*rivals, "other replica", "other replicas")),
            Self::Misdirected { voter, to } => write!(out, ", but {voter} sent its reply to {}. Do replies go to the wrong replica?", if to == voter { "itself" } else { to }),
            Self::Late => write!(out, ", but its election had ended before the replies arrived. Is the election timeout too short?"),
            Self::Unanswered { reached: 0, .. } => write!(out, ", but sent the request only to itself."),
            Self::Unanswered { reached, replied: 0 } => write!(out, ". The request reached {}, but it got no reply. Are vote requests handled?", counted(*reached, "replica", "replicas")),
            Self::Unanswered { reached, replied } => write!(out, ". The request reached {}, but only {replied} replied. Are vote requests handled?", counted(*reached, "replica", "replicas")),
        }
    }
}

impl fmt::Display for Led {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { node, term } = self;
        write!(
            out,
            "{node} led{}",
            optional(" term ", (*term > 0).then_some(term))
        )
    }
}

impl fmt::Display for Replies {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { count, within } = self;
        write!(
            out,
            "{} within {within}",
            counted(*count, "reply", "replies")
        )
    }
}

impl fmt::Display for VoteRequest {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let votes = if self.is_pre_vote {
            "pre-votes"
        } else {
            "votes"
        };
        match self.term {
            Some(term) => write!(out, "{} asked for {votes} in term {term}", self.node),
            None => write!(out, "{} asked for {votes} at {}", self.node, self.at),
        }
    }
}

const NEVER_NAMED: &str = "No replica ever named a leader in the field `leader`.";

fn caveat(is_guess: bool) -> &'static str {
    if is_guess {
        ", as far as the messages show"
    } else {
        ""
    }
}

fn sequel(is_repeated: bool) -> &'static str {
    if is_repeated {
        "then started another election"
    } else {
        "but did not lead"
    }
}
