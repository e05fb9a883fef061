//! Turns log statements into the states of members, and estimates the end of each reign (a period of
//! leadership) whose end is not logged.
//!
//! A leader that is killed or paused does not log that it stops leading, and a healthy leader may log nothing
//! for hours. So silence alone ends no reign. A reign ends when the leader restarts, or when the other
//! members replace it.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::{FaultKind, Role};

use super::lines::Line;
use super::statement::{Event, Statement};
use crate::draft::{Draft, OPEN};
use crate::text::start;
use crate::time::{SECOND_US, Span};

/// Lines logged at most this long before a member starts or steps down count as part of that event, not as
/// evidence that the member was running earlier.
const BURST_US: u64 = SECOND_US;

/// If a member wins an election within this time after its start, it is assumed to have found no existing
/// leader.
const FIRST_ELECTION_US: u64 = 60 * SECOND_US;

/// True if a program announces its start with this line. Its Raft may start much later, or never.
fn is_banner(line: &str) -> bool {
    const BANNERS: [&str; 9] = [
        "etcd Version: ",
        "starting an etcd server",
        "Welcome to TiKV",
        "Welcome to Placement Driver",
        "==> Starting Consul agent",
        "==> Starting Nomad agent",
        "==> Vault server configuration",
        "rqlited starting",
        "Starting orderer:",
    ];
    let head = start(line, 200);
    head.starts_with("Running: ") || BANNERS.iter().any(|banner| head.contains(banner))
}

/// An event that shows a member to be running.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Sign {
    Line,
    Banner,
    Starts {
        term: u64,
    },
    Becomes {
        role: Role,
        term: u64,
    },
    Votes {
        candidate: usize,
        term: u64,
    },
    /// Another member reports that this member leads.
    Named {
        term: u64,
    },
}

/// A sign with its time.
#[derive(Clone, Copy)]
struct TimedSign {
    at_us: u64,
    sign: Sign,
}

/// A term, and the time at which a member became a follower in it.
struct FollowerTerm {
    term: u64,
    at_us: u64,
}

/// A term, and the member that won its election.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct WonTerm {
    pub(super) node: usize,
    pub(super) term: u64,
}

struct Win {
    at_us: u64,
    /// The time at which the election began: the winner campaigned, or the member that reports the win lost
    /// its leader.
    since_us: u64,
    /// The time at which the winner started, if that was shortly before the win.
    started_us: Option<u64>,
    /// The time since which the member that reports the win has run without a restart.
    witnessed_since_us: u64,
    node: usize,
    term: u64,
}

#[derive(Default)]
struct Member {
    signs: Vec<TimedSign>,
    /// True if a startup banner had no timestamp, and will get the time of the member's next line that has
    /// one.
    has_banner: bool,
    started_us: Option<u64>,
    /// The time of the member's latest start, or else of its first event.
    runs_since_us: u64,
    campaigns_since_us: Option<u64>,
    leaderless_since_us: Option<u64>,
}

impl Member {
    fn add(&mut self, at_us: u64, sign: Sign) {
        if self.signs.is_empty() || matches!(sign, Sign::Banner | Sign::Starts { .. }) {
            self.runs_since_us = at_us;
        }
        self.signs.push(TimedSign { at_us, sign });
    }

    fn without_leader_since_us(&self) -> Option<u64> {
        self.campaigns_since_us
            .into_iter()
            .chain(self.leaderless_since_us)
            .min()
    }
}

/// The evidence about all members, collected in the order of time.
#[derive(Default)]
pub(super) struct Reigns {
    members: BTreeMap<usize, Member>,
    wins: Vec<Win>,
    /// Each new highest term in which a member became a follower.
    follower_terms: Vec<FollowerTerm>,
    /// The times of all lines of members.
    line_times: Vec<u64>,
    /// The election wins that are already known. Further reports of these wins by other members are ignored.
    pub(super) known_wins: BTreeSet<WonTerm>,
    /// The members that have a log of their own, so that a gap in their lines really means that they were
    /// silent.
    pub(super) fully_known: BTreeSet<usize>,
}

impl Reigns {
    /// Adds a line of a member. `peer` is the lane of the first peer of its statement.
    pub(super) fn add(&mut self, node: usize, line: &Line, peer: Option<usize>) {
        let member = self.members.entry(node).or_default();
        if let Some(statement) = &line.statement {
            if std::mem::take(&mut member.has_banner) {
                member.add(line.at_us, Sign::Banner);
            }
            self.add_statement(node, line.at_us, statement, peer);
        } else {
            member.has_banner |= is_banner(&line.text);
            if !line.is_timed {
                return;
            }
            let is_banner = std::mem::take(&mut member.has_banner);
            let sign = if is_banner { Sign::Banner } else { Sign::Line };
            member.add(line.at_us, sign);
        }
        self.line_times.push(line.at_us);
    }

    fn add_statement(
        &mut self,
        node: usize,
        at_us: u64,
        statement: &Statement,
        peer: Option<usize>,
    ) {
        let member = self.members.entry(node).or_default();
        let since_us = member.without_leader_since_us().unwrap_or(at_us);
        let term = statement.term.unwrap_or(0);
        let sign = match (statement.event, peer) {
            (Event::Starts, _) => Sign::Starts { term },
            (Event::Becomes(role), _) => Sign::Becomes { role, term },
            (
                Event::Answers {
                    ballot,
                    is_granted: true,
                },
                Some(candidate),
            ) if !ballot.is_pre_vote() => Sign::Votes { candidate, term },
            _ => Sign::Line,
        };
        let highest = self.follower_terms.last().map_or(0, |it| it.term);
        if statement.event == Event::Becomes(Role::Follower) && term > highest {
            self.follower_terms.push(FollowerTerm { term, at_us });
        }
        if statement.event == Event::Starts {
            member.started_us = Some(at_us);
        }
        let started_us = member
            .started_us
            .filter(|&us| at_us < us + FIRST_ELECTION_US);
        member.add(at_us, sign);
        let witnessed_since_us = member.runs_since_us;
        match statement.event {
            Event::Becomes(Role::Candidate | Role::PreCandidate) => {
                member.campaigns_since_us.get_or_insert(at_us);
            }
            Event::Becomes(Role::Follower) => member.campaigns_since_us = None,
            Event::LosesLeader => member.leaderless_since_us = Some(at_us),
            Event::Starts | Event::NamesLeader | Event::Becomes(Role::Leader) => {
                (member.campaigns_since_us, member.leaderless_since_us) = (None, None);
            }
            _ => {}
        }
        match (statement.event, peer) {
            (Event::Becomes(Role::Leader), _) => self.wins.push(Win {
                at_us,
                since_us,
                started_us,
                witnessed_since_us,
                node,
                term,
            }),
            (Event::NamesLeader, Some(leader))
                if self.known_wins.insert(WonTerm { node: leader, term }) =>
            {
                self.wins.push(Win {
                    at_us,
                    since_us,
                    started_us: None,
                    witnessed_since_us,
                    node: leader,
                    term,
                });
                let named = self.members.entry(leader).or_default();
                named.add(at_us, Sign::Named { term });
            }
            _ => {}
        }
    }

    /// Adds the states of all members to the draft. For a member with a log of its own, also adds two kinds
    /// of silence as faults: the gap before a restart, and the final silence of a leader that was replaced.
    /// A leader's silence counts only from the end of its reign.
    pub(super) fn write(&self, draft: &mut Draft) {
        for (&node, member) in &self.members {
            self.write_member(draft, node, &with_failed_starts(&member.signs));
        }
    }

    fn write_member(&self, draft: &mut Draft, node: usize, signs: &[TimedSign]) {
        // The index in `signs` of the event with which the member's current leadership began, if it leads.
        let mut reign = None;
        for (index, &TimedSign { at_us, sign }) in signs.iter().enumerate() {
            let (role, term, vote) = match sign {
                Sign::Line | Sign::Banner => continue,
                // Ignore another member's report that this member leads, if this member is already in a later
                // term.
                Sign::Named { term } if term < draft.state(node).term => continue,
                Sign::Named { term } => (Role::Leader, term, None),
                Sign::Starts { term } => (Role::Follower, term, None),
                Sign::Becomes { role, term } => (role, term, None),
                Sign::Votes { candidate, term } => (Role::Follower, term, Some(candidate)),
            };
            let restart =
                matches!(sign, Sign::Starts { .. }).then(|| gap_before_start(&signs[..=index]));
            let end_us = reign.take().and_then(|first| {
                let signs = &signs[first..index];
                match (restart, sign) {
                    (Some(gap), _) => gap.map(|gap| self.end_by_restart(draft, node, signs, gap)),
                    (None, Sign::Named { .. }) => self.end_by_silence(draft, node, signs),
                    (None, _) => self.end_before_step_down(draft, node, signs, at_us),
                }
            });
            end_reign(draft, node, end_us.filter(|&us| us < at_us));
            if let Some(Some(gap)) = restart {
                let silence = Span::new(end_us.unwrap_or(gap.from_us), gap.until_us);
                self.add_silence(draft, node, silence, "silent until it starts anew");
            }
            draft.change(node, at_us, |state| {
                let own_vote = (role == Role::Leader).then_some(node);
                state.vote = vote
                    .or(own_vote)
                    .or(state.vote.filter(|_| state.term == term));
                (state.role, state.term, state.guessed) = (role, term, false);
            });
            reign = (role == Role::Leader).then_some(index);
        }
        if let Some(first) = reign
            && let Some(end_us) = self.end_by_silence(draft, node, &signs[first..])
        {
            end_reign(draft, node, Some(end_us));
            let last_us = last_time(signs);
            if last_us + BURST_US < self.line_times.last().copied().unwrap_or(0) {
                self.add_silence(draft, node, Span::new(end_us, OPEN), "silent");
            }
        }
    }

    /// Returns the election win by which another member replaced this leader, if any. `reign` holds the
    /// leader's events since it began to lead.
    fn successor(&self, draft: &Draft, node: usize, reign: &[TimedSign]) -> Option<&Win> {
        // The maximum number of later wins to examine. Clocks differ, so a few older terms may seem to be won
        // later.
        const DISORDER_MAX: usize = 16;
        let (from_us, term) = (reign.first()?.at_us, draft.state(node).term);
        let later = &self.wins[self.wins.partition_point(|win| win.at_us < from_us)..];
        let mut others = later
            .iter()
            .take(DISORDER_MAX)
            .filter(|win| win.node != node);
        // After a loss of all data the terms begin again, so a win more than `BURST_US` after the beginning
        // of this reign counts whatever its term.
        others.find(|win| win.term > term || win.term == 0 || win.at_us > from_us + BURST_US)
    }

    fn end_by_restart(&self, draft: &Draft, node: usize, reign: &[TimedSign], gap: Span) -> u64 {
        // If all members were down, the reign ended with the last line that any member wrote before the
        // restart.
        let before = &self.line_times[..self
            .line_times
            .partition_point(|&us| us + BURST_US < gap.until_us)];
        let last_us = before.last().copied().unwrap_or(0);
        let end_us = match self.successor(draft, node, reign) {
            // This member ran throughout, so the cluster was only quiet.
            Some(win) if win.witnessed_since_us <= last_us => win.since_us.min(gap.until_us),
            Some(win) => win.since_us.min(last_us),
            None => last_us,
        };
        end_us.max(gap.from_us)
    }

    /// Estimates when a leader that never logs a step-down stopped leading. Returns `None` if no other member
    /// replaces it, campaigns or reaches a higher term afterwards.
    fn end_by_silence(&self, draft: &Draft, node: usize, reign: &[TimedSign]) -> Option<u64> {
        let last_us = last_time(reign);
        if let Some(win) = self.successor(draft, node, reign) {
            // If the winner started after the old leader's last line, its election does not show when the old
            // leader went away, so use the time of that line.
            let is_newcomer = win.started_us.is_some_and(|us| us > last_us);
            return Some(if is_newcomer {
                last_us
            } else {
                win.since_us.max(last_us)
            });
        }
        let still_electing = self
            .members
            .values()
            .filter_map(Member::without_leader_since_us);
        // The log of the next leader may be missing, but its followers have its term.
        let term = draft.state(node).term;
        let higher = self.follower_terms.partition_point(|it| it.term <= term);
        let overtaken = self.follower_terms.get(higher).map(|it| it.at_us);
        still_electing
            .chain(overtaken)
            .filter(|&us| us > last_us)
            .min()
    }

    /// Returns the time at which a leader was replaced, if it was silent from then until it stepped down. A
    /// paused leader steps down only when it resumes.
    fn end_before_step_down(
        &self,
        draft: &Draft,
        node: usize,
        reign: &[TimedSign],
        down_us: u64,
    ) -> Option<u64> {
        let win = self.successor(draft, node, reign)?;
        let last_us =
            last_time(&reign[..reign.partition_point(|it| it.at_us + BURST_US < down_us)]);
        let was_silent = last_us <= win.at_us && win.at_us + BURST_US < down_us;
        was_silent.then(|| win.since_us.max(last_us))
    }

    fn add_silence(&self, draft: &mut Draft, node: usize, span: Span, text: &str) {
        if self.fully_known.contains(&node) {
            draft.run.fault(
                FaultKind::Other,
                vec![node],
                span.range(),
                Some(text.into()),
            );
        }
    }
}

/// Returns a member's events with repeated startup banners reduced to one. A banner that is not followed by a
/// logged start of Raft is turned into a start itself.
fn with_failed_starts(signs: &[TimedSign]) -> Vec<TimedSign> {
    /// A program may print several banners within this time.
    const BOOT_US: u64 = 5 * SECOND_US;
    let mut signs = signs.to_vec();
    // The index of the latest startup banner that no start of Raft has followed yet.
    let mut waiting: Option<usize> = None;
    for index in 0..signs.len() {
        let TimedSign { at_us, sign } = signs[index];
        match (sign, waiting) {
            (Sign::Line | Sign::Named { .. }, _) => continue,
            (Sign::Banner, Some(first)) if at_us < signs[first].at_us + BOOT_US => {
                signs[index].sign = Sign::Line;
                continue;
            }
            (Sign::Starts { .. }, _) | (_, None) => {}
            (_, Some(first)) => signs[first].sign = Sign::Starts { term: 0 },
        }
        waiting = (sign == Sign::Banner).then_some(index);
    }
    if let Some(last) = waiting {
        signs[last].sign = Sign::Starts { term: 0 };
    }
    signs
}

fn last_time(signs: &[TimedSign]) -> u64 {
    signs.last().map_or(0, |it| it.at_us)
}

/// Returns the gap around a restart: the times of the member's last event before it, and of its first event
/// after it. Returns `None` for a first start. The last element of `signs` must be the start.
fn gap_before_start(signs: &[TimedSign]) -> Option<Span> {
    let (start, before) = signs.split_last()?;
    let is_line = |sign: Sign| matches!(sign, Sign::Line | Sign::Banner);
    let lines = before.iter().rev().take_while(|it| is_line(it.sign));
    let banner = lines.clone().find(|it| it.sign == Sign::Banner);
    let boot_us = banner.map_or(start.at_us, |it| it.at_us);
    let booting = lines.take_while(|it| it.at_us + BURST_US > boot_us).count();
    let last = before.len().checked_sub(booting + 1)?;
    // The lines of a first start don't show that the member ran before.
    let has_lived = before[..=last].iter().rev().any(|it| !is_line(it.sign));
    has_lived.then(|| Span::new(signs[last].at_us, signs[last + 1].at_us))
}

fn end_reign(draft: &mut Draft, node: usize, end_us: Option<u64>) {
    if let Some(end_us) = end_us {
        draft.change(node, end_us, |state| {
            (state.role, state.guessed) = (Role::Unknown, true);
        });
        draft.note(
            "Where a leader falls silent or starts anew, or its own log is missing, the end of \
             its reign is an estimate: its last line, or the beginning of the election that \
             follows.",
        );
    }
}
