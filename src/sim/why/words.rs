//! Helpers shared by all explanations: they format names and numbers, and describe why two replicas cannot
//! communicate.

use std::collections::BTreeMap;

use raftarium_raft::flaw::{Flaw, Flaws};
use raftarium_raft::variant::Variant;
use raftarium_raft::{
    CommitDecision, CorrectDecision, LogIndex, Position, ReplicaId, VoteDecision,
};
use raftarium_sentence::{Join, Text, ToText, sentence};

use crate::server::Server;
use crate::text::as_sentence;
use crate::view::{RoleKind, Status};
use crate::world::World;

/// Formats a list of replicas: “R1”, “R1 and R2”, “R1, R2 and R3”.
pub(super) fn names(ids: &[ReplicaId]) -> Text {
    listed(ids, Join::And)
}

/// The maximum number of replicas listed in full. A longer list names only the first few.
const NAMED_MAX: usize = 9;

pub(super) fn listed(ids: &[ReplicaId], join: Join) -> Text {
    let mut names: Vec<Text> = ids.iter().map(ToText::to_text).collect();
    if names.len() > NAMED_MAX {
        let others = names.len() - 3;
        names.truncate(3);
        names.push(sentence!(others, others));
    }
    if names.is_empty() {
        sentence!(none)
    } else {
        Text::list(join, names)
    }
}

/// Names and describes a rule that is broken on purpose.
pub(super) fn on_purpose(rule: &dyn ToText, source: &Text, effect: Text) -> Text {
    sentence!(on_purpose, rule = rule.to_text(), source).then(effect)
}

/// Describes a deliberately broken rule, and what the correct rule would have decided.
pub(super) fn broken(flaw: Flaw, correct: CorrectDecision) -> Text {
    let rule = on_purpose(&flaw.name(), &flaw.source(), flaw.effect());
    let decision = match correct {
        CorrectDecision::Commit(CommitDecision::OlderTerm {
            index,
            term,
            current,
        }) => sentence!(correct_older_term, index, term, current),
        CorrectDecision::Commit(CommitDecision::NoQuorum { index }) => {
            sentence!(correct_no_quorum, index)
        }
        CorrectDecision::Commit(CommitDecision::Advanced { to }) => {
            sentence!(correct_commit, to)
        }
        CorrectDecision::Vote(VoteDecision::AlreadyVoted { candidate }) => {
            sentence!(correct_voted, candidate)
        }
        CorrectDecision::Vote(VoteDecision::LogOutOfDate { ours, theirs }) => {
            sentence!(correct_no_vote, reason = older_log(ours, theirs))
        }
        CorrectDecision::Match(_) => {
            sentence!(correct_match)
        }
        CorrectDecision::Read(_) => sentence!(correct_read),
        CorrectDecision::Change(_) => sentence!(correct_change),
        CorrectDecision::Vote(_) | CorrectDecision::Otherwise {} => return rule,
    };
    rule.then(sentence!(correct_rule, decision))
}

/// An obstacle that prevents two replicas from communicating.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Hindrance {
    Crashed,
    Paused,
    Cut,
    CutBack,
    Clogged,
    ClogBack,
}

impl Hindrance {
    /// Returns the obstacle to a round trip from the running replica `from` to `to`, if any.
    fn between(world: &World, from: ReplicaId, to: ReplicaId) -> Option<Self> {
        let links = &world.network.links;
        match world.server(to).status() {
            Status::Crashed => Some(Self::Crashed),
            Status::Paused => Some(Self::Paused),
            Status::Running if links.is_cut(from, to) => Some(Self::Cut),
            Status::Running if links.is_clogged(from, to) => Some(Self::Clogged),
            Status::Running if links.is_cut(to, from) => Some(Self::CutBack),
            Status::Running if links.is_clogged(to, from) => Some(Self::ClogBack),
            Status::Running => None,
        }
    }

    /// Describes the obstacle in a clause, such as “R2 and R3 have crashed” or “the links R1 → R2 and R3 are
    /// cut”.
    pub(super) fn of(self, from: ReplicaId, to: &[ReplicaId]) -> Text {
        let count = to.len();
        let (from, to) = match self {
            Self::CutBack | Self::ClogBack => (names(to), from.to_text()),
            _ => (from.to_text(), names(to)),
        };
        match self {
            Self::Crashed => sentence!(crashed, replicas = to, count),
            Self::Paused => sentence!(paused, replicas = to, count),
            Self::Cut | Self::CutBack => sentence!(cut, from, to, count),
            Self::Clogged | Self::ClogBack => sentence!(clogged, from, to, count),
        }
    }
}

/// Returns a clause that explains why the running replica `from` cannot communicate with `to`, or `None` if
/// it can.
pub(super) fn hindrance(world: &World, from: ReplicaId, to: ReplicaId) -> Option<Text> {
    Hindrance::between(world, from, to).map(|it| it.of(from, &[to]))
}

/// The obstacles between one replica and several others.
pub(super) struct Hindrances {
    /// One clause for each kind of obstacle.
    pub(super) clauses: Vec<Text>,
    /// The replicas that are reachable.
    pub(super) free: Vec<ReplicaId>,
}

/// Explains why the running replica `from` cannot communicate with some of `others`.
pub(super) fn hindrances(world: &World, from: ReplicaId, others: &[ReplicaId]) -> Hindrances {
    let mut hindered: BTreeMap<Hindrance, Vec<ReplicaId>> = BTreeMap::new();
    let mut free = Vec::new();
    for &other in others.iter().filter(|&&other| other != from) {
        match Hindrance::between(world, from, other) {
            Some(hindrance) => hindered.entry(hindrance).or_default().push(other),
            None => free.push(other),
        }
    }
    let clauses = hindered.iter().map(|(it, others)| it.of(from, others));
    Hindrances {
        clauses: clauses.collect(),
        free,
    }
}

/// Returns a clause that explains why no message from `from` can reach `to`, if that is the case. Obstacles
/// in the opposite direction are ignored.
pub(super) fn silence(world: &World, from: ReplicaId, to: ReplicaId) -> Option<Text> {
    match world.server(from).status() {
        Status::Crashed => return Some(Hindrance::Crashed.of(to, &[from])),
        Status::Paused => return Some(Hindrance::Paused.of(to, &[from])),
        Status::Running => {}
    }
    let hindrance = Hindrance::between(world, from, to)?;
    let is_back = matches!(hindrance, Hindrance::CutBack | Hindrance::ClogBack);
    (!is_back).then(|| hindrance.of(from, &[to]))
}

/// Groups replicas that have the same text, and returns one clause per group, such as “R2 and R3: no vote”.
pub(super) fn grouped(
    replicas: impl IntoIterator<Item = ReplicaId>,
    text_of: impl Fn(ReplicaId) -> Text,
) -> Vec<Text> {
    let mut groups: Vec<(Text, Vec<ReplicaId>)> = Vec::new();
    for id in replicas {
        let text = text_of(id);
        match groups.iter_mut().find(|(other, _)| *other == text) {
            Some((_, ids)) => ids.push(id),
            None => groups.push((text, vec![id])),
        }
    }
    let groups = groups.into_iter();
    groups
        .map(|(text, ids)| sentence!(group, replicas = names(&ids), text))
        .collect()
}

/// Turns clauses into sentences, and shortens a long list.
pub(super) fn sentences(clauses: Vec<Text>) -> Vec<Text> {
    shortened(clauses.into_iter().map(as_sentence).collect())
}

/// Cuts a long list of sentences short, and ends it with the number of omitted ones.
pub(super) fn shortened(mut all: Vec<Text>) -> Vec<Text> {
    const SENTENCES_MAX: usize = 6;
    if all.len() > SENTENCES_MAX {
        let more = all.len() - SENTENCES_MAX + 1;
        all.truncate(SENTENCES_MAX - 1);
        all.push(sentence!(same_for_more, more));
    }
    all
}

/// Returns a clause that describes how a candidate's log (`theirs`) is behind the voter's (`ours`).
pub(super) fn older_log(ours: Position, theirs: Position) -> Text {
    // The voter's log is ahead, so it is not empty.
    let ours = entry(ours.index, ours.term);
    match theirs.index.0 {
        0 => sentence!(log_empty, ours),
        _ => sentence!(log_behind, theirs = entry(theirs.index, theirs.term), ours),
    }
}

/// If replica `id` considers itself leader while another replica leads a later term, returns a sentence that
/// says so.
pub(super) fn leads_too(world: &World, id: ReplicaId) -> Option<Text> {
    let term = |id| Some(world.server(id).volatile()?.replica.term());
    let leader = world.leader().filter(|&leader| leader != id)?;
    let (own, later) = (term(id)?, term(leader)?);
    let leads = world.server(id).role() == RoleKind::Leader;
    let ignores = world
        .server(id)
        .flaws()
        .has_variant(Variant::IgnoresHigherTerm);
    (leads && own < later).then(|| {
        if ignores {
            sentence!(later_ignored, leader, later, id)
        } else {
            sentence!(later_unknown, leader, later, id)
        }
    })
}

/// Describes the error of a server's clock, such as “2 % too fast”. Returns `None` for an accurate clock.
pub(super) fn rate(server: &Server) -> Option<Text> {
    let ppm = server.clock().rate_ppm();
    let off = ppm.abs_diff(1_000_000);
    let percent = match (off / 10_000, off % 10_000) {
        (whole, 0) => whole.to_string(),
        (whole, rest) => format!("{whole}.{rest:04}")
            .trim_end_matches('0')
            .to_owned(),
    };
    (off > 0).then(|| {
        if ppm > 1_000_000 {
            sentence!(too_fast, percent)
        } else {
            sentence!(too_slowly, percent)
        }
    })
}

/// Returns a warning for an explanation that assumes correct rules, if a rule is or was broken on purpose.
pub(super) fn caveat(flaws: Flaws) -> Option<Text> {
    flaws.any_ever().then(|| sentence!(caveat))
}

/// Returns the server that a replica follows, provided that server is still a leader.
pub(super) fn leader_of<'w>(world: &'w World, server: &Server) -> Option<&'w Server> {
    let leader = server.volatile()?.replica.leader()?;
    let leader = world.server(leader);
    leader.volatile()?.replica.leadership().map(|_| leader)
}

pub(super) fn role_name(role: RoleKind) -> Text {
    match role {
        RoleKind::Follower => sentence!(follower),
        RoleKind::PreCandidate => sentence!(pre_candidate),
        RoleKind::Candidate => sentence!(candidate),
        RoleKind::Leader => sentence!(leader),
    }
}

/// Formats an entry's position: “entry 3 from term 2”.
pub(super) fn entry(index: LogIndex, term: raftarium_raft::Term) -> Text {
    sentence!(position, index, term)
}
