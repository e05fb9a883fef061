//! The reader of free text: log lines in their author's own words, as students of MIT 6.824 write them.
//!
//! No two authors use the same words, so everything that is read here is marked as a guess, and a doubtful
//! line is shown but not interpreted. Single lines are read by `stamps`, `writer`, `claims`, `calls` and
//! `faults`. Then `checks` removes the guesses that the other lines don't support. Last, `reigns` infers the
//! leaders, and `losses` the lost messages, from all lines of a test.
//!
//! Every statement about a log is a quotation, a description of what the reader did, or a marked guess. A note never
//! says that the log lacks something, only that it was not recognised.
//!
//! `tests/readers/styles` measures the rules on simulated runs. A new rule must improve that score.

mod calls;
mod checks;
mod claims;
mod faults;
mod files;
mod go_test;
mod log;
mod losses;
mod output;
mod reigns;
mod stamps;
mod thresholds;
mod words;
mod writer;

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use calls::{Call, Step};
use claims::Claim;
pub(super) use files::read;
pub(super) use go_test::{numbered_tests, page_named};
pub(super) use output::Output;
pub(super) use reigns::Reign;
pub(super) use thresholds::SERVERS_MAX;
use thresholds::WORDING_WORDS;
pub(super) use writer::server_in;

use super::draft::Draft;

/// A line that a server wrote, or a finding of a tester about a server.
#[derive(Clone, Copy, Default)]
pub(super) struct Said<'a> {
    pub(super) at_us: u64,
    node: usize,
    text: &'a str,
    /// True for a tester's finding that the server leads. Such a finding does not depend on wording.
    is_fact: bool,
    /// True if the server itself says this, in its own words.
    is_worded: bool,
    hint: Option<Hint>,
    claim: Option<Claim>,
    call: Option<Call>,
    /// The term in the line, unless it has several.
    term: Option<u64>,
    /// The term beside the writer's name.
    own_term: Option<u64>,
    /// The highest number in the line that follows a name for the current term, such as “term” or “T”.
    highest_term: Option<u64>,
    /// A hash that is equal for lines from the same log statement.
    wording: u64,
}

/// Something that a line suggests about its writer's role, but does not claim.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Hint {
    /// The line has a word with which a step down or a crash may be described.
    MayStepDown,
    /// The only role beside the writer's name is that of a leader.
    HeadedLeader,
}

impl<'a> Said<'a> {
    /// Parses a log line that is known to come from the server with this lane and name.
    pub(super) fn by(node: usize, name: &str, at_us: u64, text: &'a str) -> Self {
        let spaced = words::spaced(writer::past_tags(stamps::split(text).rest));
        let words: Vec<&str> = spaced.split_whitespace().collect();
        let own = server_in(name);
        let named = writer::find(&words).filter(|writer| Some(writer.server) == own);
        let said = Self::read(text, &words, own, named.map_or(0, |writer| writer.length));
        Self {
            at_us,
            node,
            ..said
        }
    }

    /// Reads the words of a line, of which the first `name_length` name its writer.
    fn read(text: &'a str, words: &[&str], own: Option<u64>, name_length: usize) -> Self {
        let body = &words[name_length..];
        let is_fixed =
            |word: &&&str| word.starts_with(char::is_alphabetic) && !words::is(word, words::ROLES);
        let mut hasher = DefaultHasher::new();
        for word in body.iter().filter(is_fixed).take(WORDING_WORDS) {
            word.hash(&mut hasher);
        }
        let hint = if claims::may_step_down(words, own) {
            Some(Hint::MayStepDown)
        } else {
            (name_length > 0 && writer::is_headed_leader(words, name_length))
                .then_some(Hint::HeadedLeader)
        };
        // A server may lead one part of a store, and follow in another.
        let is_of_part = |claim: &Claim| {
            matches!(claim, Claim::Wins | Claim::Leads) && words::has(body, words::PARTS)
        };
        Self {
            text,
            is_worded: true,
            hint,
            claim: claims::read(body, own).filter(|claim| !is_of_part(claim)),
            call: calls::read(body, own, text),
            term: words::only_term(words),
            own_term: writer::term_beside(words, name_length).filter(|_| name_length > 0),
            highest_term: words::highest_term(words),
            wording: hasher.finish(),
            ..Self::default()
        }
    }

    fn claim(node: usize, at_us: u64, claim: Claim, term: Option<u64>) -> Self {
        Self {
            at_us,
            node,
            claim: Some(claim),
            term,
            ..Self::default()
        }
    }

    /// Returns a tester's finding that a server leads.
    pub(super) fn leads(node: usize, at_us: u64, term: Option<u64>) -> Self {
        Self {
            is_fact: true,
            ..Self::claim(
                node,
                at_us,
                Claim::Leads,
                term.map(|term| term.min(u32::MAX.into())),
            )
        }
    }

    /// Returns a guess that a server has been elected.
    pub(super) fn wins(node: usize, at_us: u64, term: Option<u64>) -> Self {
        Self::claim(node, at_us, Claim::Wins, term)
    }

    /// Returns an event that says that a server leads, and that counts as if the server had logged it itself.
    pub(super) fn acts_as_leader(node: usize, at_us: u64, term: Option<u64>) -> Self {
        Self {
            is_worded: true,
            ..Self::claim(node, at_us, Claim::Leads, term)
        }
    }

    /// Returns a finding that a server does not lead from now on.
    pub(super) fn stops(node: usize, at_us: u64) -> Self {
        Self::claim(node, at_us, Claim::Follows, None)
    }

    /// Returns an event that says that a server has probably stopped leading by this time. The server's own
    /// lines may show that it led for longer.
    pub(super) fn seems_gone(node: usize, at_us: u64, term: Option<u64>) -> Self {
        Self::claim(node, at_us, Claim::SeemsGone, term)
    }

    pub(super) fn steps_down(&self) -> bool {
        matches!(self.claim, Some(Claim::Follows | Claim::Resigns))
    }

    pub(super) fn claims_to_lead(&self) -> bool {
        matches!(self.claim, Some(Claim::Wins | Claim::Leads))
    }

    pub(super) fn has_request(&self) -> bool {
        self.call.is_some_and(|call| call.step != Step::Mentions)
    }

    /// Returns the line without its claim about a role.
    pub(super) fn without_claim(self) -> Self {
        Self {
            claim: None,
            ..self
        }
    }
}

/// Returns the lane of a server, which is added if it is new.
pub(super) fn lane(draft: &mut Draft, server: u64) -> usize {
    draft.node(&format!("S{server}"))
}

fn known_lane(draft: &Draft, server: u64) -> Option<usize> {
    draft.known_node(&format!("S{server}"))
}

/// Sorts the lines by time, and returns the periods of leadership that they show.
pub(super) fn reigns(draft: &Draft, said: &mut [Said]) -> Vec<Reign> {
    said.sort_by_key(|line| line.at_us);
    reigns::find(draft, said)
}

/// Gives the servers the roles that their lines claim. The lines must be in the order of time.
pub(super) fn roles(draft: &mut Draft, said: &[Said]) {
    // Start from the leaders that the draft already has, which another source may have set.
    let states = (0..draft.lanes.len()).map(|node| draft.state(node));
    let mut leaders: Vec<_> = states
        .filter(|state| state.role == raftarium_judge::run::Role::Leader)
        .collect();
    leaders.sort_by_key(|state| state.at_us);
    let earlier = leaders
        .iter()
        .filter(|_| !said.is_empty())
        .map(|state| Said::wins(state.node, state.at_us, Some(state.term)));
    let said: Vec<Said> = earlier.chain(said.iter().copied()).collect();
    let reigns = reigns::find(draft, &said);
    reigns::add(draft, &said, &reigns);
}

/// Infers roles and messages from the log lines, and adds them to the draft. If the inferred leaders
/// contradict each other, drops the guessed faults and all statements in the servers' own words, and uses
/// only the rest, such as the tester's findings. If they contradict only a guessed fault, drops only the
/// guessed faults.
pub(super) fn roles_and_messages(draft: &mut Draft, mut said: Vec<Said>) {
    said.sort_by_key(|line| line.at_us);
    checks::require_wins(&mut said);
    checks::require_senders(draft, &mut said);
    let mut reigns = reigns::find(draft, &said);
    let is_contradictory = checks::contradict_each_other(&reigns);
    if is_contradictory || checks::contradict_faults(draft, &reigns) {
        draft.remove_guessed_faults();
    }
    if is_contradictory {
        draft.note(
            "The guesses from the wording are left out, because the terms of the guessed leaders \
             repeat or fall. The lines may be misread, be of several tests or clusters, or show a \
             bug.",
        );
        said.retain(|line| !line.is_worded);
        reigns = reigns::find(draft, &said);
    }
    reigns::add(draft, &said, &reigns);
    losses::add(draft, &said, &reigns);
    if reigns.iter().any(|reign| reign.stated_us.is_none()) || !draft.run.messages.is_empty() {
        draft.note(
            "Guesses are read from the wording of the lines. A leader may have led for longer, \
             and others may have led too. More messages may have been lost.",
        );
    }
}
