//! The meaning of a log statement, in terms that all dialects share.

use raftarium_judge::run::Role;

use crate::fields::Fields;
use crate::text::{Parsed, number, short};

/// A line that a Raft library has written.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Statement {
    /// The member that wrote it, if that is known.
    pub(super) author: Option<String>,
    /// The Raft group that the line is tagged with, such as `region 2`.
    pub(super) group: Option<String>,
    pub(super) event: Event,
    /// The term that the event belongs to, if the line has it.
    pub(super) term: Option<u64>,
    /// The members that the line names, apart from naming its author. If the event is about one other member,
    /// that member is the first. For a state report, this holds the replica that was voted for, which may be
    /// the author itself.
    pub(super) peers: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Event {
    /// The author starts, as a follower.
    Starts,
    Becomes(Role),
    /// The author knows that the peer leads.
    NamesLeader,
    /// The author has lost contact with its leader.
    LosesLeader,
    /// The author asks the peers for their votes.
    Requests(Ballot),
    /// The author answers the peer's request.
    Answers {
        ballot: Ballot,
        is_granted: bool,
    },
    /// The peer's answer has arrived.
    Counts(Ballot),
    /// The line shows only that the author runs, and that the peers are in its group.
    Other,
}

/// The kind of a vote (real vote or pre-vote), given by the names of its request and response messages.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Ballot {
    pub(super) request: &'static str,
    pub(super) response: &'static str,
}

impl Ballot {
    /// Returns the ballot that has a message of this name, in etcd's Raft or in raft-rs.
    pub(super) fn of(name: &str) -> Option<Self> {
        let (request, response) = [
            ("MsgVote", "MsgVoteResp"),
            ("MsgPreVote", "MsgPreVoteResp"),
            ("MsgRequestVote", "MsgRequestVoteResponse"),
            ("MsgRequestPreVote", "MsgRequestPreVoteResponse"),
        ]
        .into_iter()
        .find(|&(request, response)| name == request || name == response)?;
        Some(Self { request, response })
    }

    pub(super) fn is_pre_vote(self) -> bool {
        self.request.contains("Pre")
    }
}

/// Returns the Raft group that a line is tagged with, as in `region_id=2`, `[n1,s1,r5/1]` or `channel=a`.
pub(super) fn group_of(line: &str) -> Option<String> {
    const NAMES: [&str; 12] = [
        "region_id",
        "group_id",
        "groupid",
        "raft_group",
        "group",
        "shard_id",
        "shardid",
        "shard",
        "partition_id",
        "partition",
        "range_id",
        "channel",
    ];
    let numbered = |name: &str, before: &str, after: char| {
        let (_, tagged) = line.split_once(before)?;
        let Parsed { value: id, rest } = number(tagged)?;
        rest.starts_with(after).then(|| format!("{name} {id}"))
    };
    let in_field = || {
        let fields = Fields::of(line);
        NAMES.iter().find_map(|name| {
            let value = short(fields.word(name)?);
            let kind = name.trim_end_matches("id").trim_end_matches('_');
            Some(format!("{kind} {value}"))
        })
    };
    numbered("region", "[region ", ']')
        .or_else(|| numbered("range", ",r", '/'))
        .or_else(in_field)
}
