//! Reads what one log line says about the Raft role of the server that wrote it.
//!
//! A clause counts only if all of its words before the role are known to be about the writer. An unknown word
//! may be a negation, a condition or another subject, so the line is then shown as text but not interpreted.

use raftarium_judge::run::Role;

use super::words::{self, ROLES, TERM_NOUNS, has, is, is_mark, number};

/// Words that negate a statement, or make it a condition, a plan or a question.
pub(super) const HEDGES: &str = "not no never nothing none without if whether unless until when before \
    should would could can may might must will shall want* try* tries tried attempt* need* wait* about ready \
    check* expect* fail* unable abort* skip* ignor* cancel* false pre think* believe* ?";
/// Words with which a line reports what another server said.
const HEARSAY: &str = "<- receiv* recv* got get* hear* say* said told learn* see* saw notic* found find* \
    discover* know* message msg other another someone else";
const CLAUSE_ENDS: &str = ", . ; : ! | ( ) [ ] { } and so then";
/// Words that don't change the meaning of a clause.
const FILLERS: &str = "a an the new now just finally successfully";
/// Words that may precede the role when a server describes itself: words for the server itself, and the
/// reasons that an election winner gives.
const OWN_WORDS: &str = "i am is was has have been it this 's my its itself self server node peer raft s state \
    role status from to into -> as in at for of with got get gets receive received receives majority enough \
    vote votes won win wins election timeout back down";
const BECOMES: &str = "becom* became";
const CHANGES: &str =
    "turn* convert* chang* switch* transit* transform* promot* upgrad* revert* return* step* set";
const ELECTED: &str = "elected chosen voted selected";
/// Words that may describe the end of a reign, in any sentence.
const ENDINGS: &str = "step* demot* resign* revert* abdicat* longer higher larger bigger newer stale outdated \
    lease kill* crash* restart* shutdown";

/// A statement about a server's role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Claim {
    /// The server has just been elected.
    Wins,
    /// The server leads, and may have been elected long ago.
    Leads,
    /// The server starts an election.
    Campaigns,
    /// The server becomes a follower, whatever it was.
    Follows,
    /// The server changes from leader to follower, so it led until now.
    Resigns,
    /// The server has probably stopped leading, at an earlier time.
    SeemsGone,
    /// The server moves to this term.
    EntersTerm(u64),
}

/// Returns the claim in the words that follow the writer's name. `own` is the writer's number, if it has one.
pub(super) fn read(body: &[&str], own: Option<u64>) -> Option<Claim> {
    // A line may be nothing but a role and a term, as in our own export for ShiViz.
    match body {
        ["leader", "in", "term", _] => return Some(Claim::Leads),
        ["candidate", "in", "term", _] => return Some(Claim::Campaigns),
        ["follower", "in", "term", _] => return Some(Claim::Follows),
        _ => {}
    }
    let (mut start, mut found) = (0, None);
    for clause in body.split(|word| is(word, CLAUSE_ENDS)) {
        let end = start + clause.len();
        let kept = clause
            .iter()
            .filter(|word| !is(word, FILLERS) && !is(word, "= - * # > <"));
        let clause = Clause {
            earlier: &body[..start],
            words: kept.copied().collect(),
            later: &body[end..],
            own,
        };
        // Keep the last claim in the line, as in “starts an election, wins”, unless it says less than the one
        // before. For example, a change of term does not replace a change of role.
        found = match (found, clause.claim()) {
            (Some(_), Some(Claim::EntersTerm(_) | Claim::SeemsGone))
            | (Some(Claim::Resigns), Some(Claim::Follows))
            | (Some(Claim::Wins), Some(Claim::Leads)) => found,
            (_, claim) => claim.or(found),
        };
        start = end + 1;
    }
    found
}

/// True if the words may say that their writer has stopped leading, even though they are not understood.
pub(super) fn may_step_down(words: &[&str], own: Option<u64>) -> bool {
    let is_own_role = |at: usize| {
        words[at] == "follower"
            && words::server(&words[at..]).is_none_or(|name| Some(name.value) == own)
    };
    has(words, ENDINGS) || (0..words.len()).any(is_own_role)
}

struct Clause<'a> {
    earlier: &'a [&'a str],
    words: Vec<&'a str>,
    later: &'a [&'a str],
    own: Option<u64>,
}

impl Clause<'_> {
    fn claim(&self) -> Option<Claim> {
        let words = &self.words[..];
        // Most clauses claim nothing, so the long lists of words are consulted last.
        let denial = self.denial();
        let claim = denial.or_else(|| (0..words.len()).rev().find_map(|at| self.claim_at(at)))?;
        if self.names_another(words) || denial.is_none() && has(words, HEDGES) {
            return None;
        }
        let is_leader = matches!(claim, Claim::Wins | Claim::Leads);
        (!is_leader || self.is_first_hand()).then_some(claim)
    }

    fn names_another(&self, words: &[&str]) -> bool {
        // Ignore numbers that follow a role: in `Candidate(3) -> Leader(3)` and “leader 3”, the number may be
        // a term rather than a server.
        let mut names = (0..words.len()).filter(|&at| !is(words[at], ROLES));
        names.any(|at| words::server(&words[at..]).is_some_and(|name| Some(name.value) != self.own))
    }

    /// Returns `Follows` if the writer says that it is “no longer the leader”, and `SeemsGone` if it says
    /// that it is “not the leader”.
    fn denial(&self) -> Option<Claim> {
        let at = self.words.iter().position(|word| *word == "leader")?;
        match &self.words[..at] {
            [subject @ .., "no", "longer"] if self.is_own(subject) => Some(Claim::Follows),
            [subject @ .., "not"] if self.is_own(subject) => Some(Claim::SeemsGone),
            _ => None,
        }
    }

    /// Returns the claim about a role or term whose key word, such as “leader” or “won”, is at index `at` of
    /// the clause.
    fn claim_at(&self, at: usize) -> Option<Claim> {
        let (before, after) = (&self.words[..at], &self.words[at + 1..]);
        let previous = before.last().copied().unwrap_or_default();
        let is_victory = || self.is_own(before) && self.ends_plainly(after);
        match self.words[at] {
            "leader" => self.role(Role::Leader, before, after),
            "candidate" => self.role(Role::Candidate, before, after),
            "follower" => self.role(Role::Follower, before, after),
            "down" if previous.starts_with("step") => Some(Claim::Follows),
            "election" if is(previous, "won wins") && is_victory() => Some(Claim::Wins),
            "won" | "wins"
                if before.iter().all(|word| !is(word, "leader follower")) && is_victory() =>
            {
                Some(Claim::Wins)
            }
            "elected"
                if is(previous, "is was am been") && !has(before, "leader") && is_victory() =>
            {
                Some(Claim::Wins)
            }
            "in" if matches!(before, [.., "is" | "was", "voted"])
                && after.first() == Some(&"as")
                && self.is_own(before) =>
            {
                (!has(after, "follower candidate member voter learner")).then_some(Claim::Wins)
            }
            "elect" | "election" | "elections" | "voting"
                if is(previous, "start* begin* began initiat* launch*") =>
            {
                (!has(after, "timer timeout ticker loop routine thread"))
                    .then_some(Claim::Campaigns)
            }
            "vote" | "votes"
                if matches!(
                    before,
                    [.., "start" | "starts"] | [.., "start" | "starts", "getting" | "requesting"]
                ) =>
            {
                Some(Claim::Campaigns)
            }
            "started" if previous == "election" => Some(Claim::Campaigns),
            "to" if is(previous, TERM_NOUNS)
                && has(before, "chang* updat* increas* increment* set") =>
            {
                Some(Claim::EntersTerm(number(after.first()?)?))
            }
            _ => None,
        }
    }

    /// Returns the claim of a clause that names `role`, given the words before and after that name.
    fn role(&self, role: Role, before: &[&str], after: &[&str]) -> Option<Claim> {
        let (&verb, subject) = before.split_last()?;
        // The old role may be in a clause of its own, as in `Leader(1) -> Follower(2)`.
        let mut preceding = self.earlier.iter().chain(subject).rev();
        let old = preceding.find(|word| !is_mark(word) && number(word).is_none());
        let old = old.copied().unwrap_or_default();
        let is_move = is(verb, "to into ->")
            && (has(subject, CHANGES) || is(old, "state role status") || is(old, ROLES));
        let is_change = if is(verb, BECOMES) {
            subject.last() != Some(&"to")
        } else {
            let is_elected = is(verb, "elected chosen") || verb == "as" && has(subject, ELECTED);
            let is_terse = role != Role::Leader && is(verb, "convert* turn* switch* revert*");
            (is_move || is_terse || is_elected || is(verb, "enter*")) && self.ends_plainly(after)
        };
        // For a change to follower, allow unknown words before the verb, because such lines often give a
        // reason: “sees a higher term becomes follower”.
        let is_own = self.is_own(before)
            || role == Role::Follower && (is(verb, BECOMES) || has(subject, "convert* revert*"));
        match role {
            _ if !is_own => None,
            Role::Leader if is_change && !(is_move && old == "follower") => Some(Claim::Wins),
            Role::Leader if is(verb, "is am") && self.ends_plainly(after) => Some(Claim::Leads),
            Role::Candidate if is_change => Some(Claim::Campaigns),
            Role::Follower if is_move && is_change && old == "leader" => Some(Claim::Resigns),
            Role::Follower if is_change => Some(Claim::Follows),
            _ => None,
        }
    }

    /// True if these words can all be part of a server's statement about itself: each is a known word, its
    /// own number, a term or a count of votes.
    fn is_own(&self, words: &[&str]) -> bool {
        (0..words.len()).all(|at| match number(words[at]) {
            Some(value) => {
                Some(value) == self.own
                    || at > 0 && is(words[at - 1], TERM_NOUNS)
                    || words.get(at + 1) == Some(&"votes")
            }
            None => [
                OWN_WORDS, BECOMES, CHANGES, ELECTED, ROLES, TERM_NOUNS, "enter*",
            ]
            .iter()
            .any(|list| is(words[at], list)),
        })
    }

    /// True if the role ends the clause, or is followed by a term or a word such as “in” or “for”. False if a
    /// name or a value follows, as in “switches to leader 2” or “is leader: false”.
    fn ends_plainly(&self, after: &[&str]) -> bool {
        match (after.first(), self.later) {
            (Some(next), _) => {
                is(next, "in for at of with on state due because") || is(next, TERM_NOUNS)
            }
            (None, [":" | "(" | "[" | "{", next, ..]) => {
                is(next, TERM_NOUNS) || self.words.contains(&"->")
            }
            (None, _) => true,
        }
    }

    /// True unless the rest of the line doubts this clause or attributes it to another server.
    fn is_first_hand(&self) -> bool {
        let next = self.later.get(1..).unwrap_or_default();
        let next = next
            .split(|word| is(word, CLAUSE_ENDS))
            .next()
            .unwrap_or_default();
        let is_hearsay = has(self.earlier, HEARSAY) || self.names_another(self.earlier);
        let counts_votes =
            has(self.earlier, "vote votes majority quorum") && !has(self.earlier, "request* for");
        !has(self.earlier, HEDGES)
            && !has(next, HEDGES)
            && !has(next, "but")
            && (!is_hearsay || counts_votes)
    }
}
