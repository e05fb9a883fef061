//! What one line says of the server that wrote it. In doubt it says nothing.

use raftarium_judge::run::Role;

use super::SERVERS_MAX;
use super::talk::{Talk, Way};
use super::words::{Word as W, Words};

/// A higher number is no term.
const TERMS_MAX: u64 = 1_000_000;

#[derive(Clone, Copy, Default)]
pub(super) struct Meaning {
    pub(super) term: Option<u64>,
    /// The term beside its name, as in `S1 T4 …`. That is its own, while later ones may be an entry's.
    pub(super) head_term: Option<u64>,
    /// The role that it takes.
    pub(super) becomes: Option<Role>,
    /// The role that it gives itself in passing. A thread that is late may give an old one.
    pub(super) is: Option<Role>,
    /// Whether it says that it does not lead.
    pub(super) disclaims: bool,
    /// Another server that gets its vote.
    pub(super) vote: Option<u64>,
    pub(super) talk: Option<Talk>,
    /// Whether it sends what only leaders send, to one or to all.
    pub(super) beats: bool,
    /// See [`Words::statement`].
    pub(super) statement: u64,
}

/// The server that a line begins with, and the place of what it says.
pub(super) fn speaker(words: &Words) -> Option<(u64, usize)> {
    const PLACE_MAX: usize = 12;
    let is_head =
        |at: &usize| !matches!(words.at(*at), W::To | W::From | W::For | W::Right | W::Left);
    (0..PLACE_MAX)
        .take_while(is_head)
        .find_map(|at| Some((words.server(at)?, at + 2)))
}

/// The same, in a log that has the bare number: `[2] …`, `2: …`.
pub(super) fn bare_speaker(words: &Words) -> Option<(u64, usize)> {
    let is_sentence = words.all.iter().any(|it| !matches!(it, W::Number(_)));
    match words.all[..] {
        [W::Number(server @ ..SERVERS_MAX), ..] if is_sentence => Some((server, 1)),
        _ => None,
    }
}

impl Meaning {
    /// Whether it tells of a call that came back without an answer, maybe seconds after its server was killed.
    pub(super) fn has_failed(&self) -> bool {
        self.talk.is_some_and(|it| it.way == Way::Failed)
    }

    /// `from` is the place of the first word behind the speaker's name.
    pub(super) fn of(words: &Words, own: Option<u64>, from: usize) -> Self {
        let line = Line { words, own, from };
        // Roles with their terms: `S1 [Leader:3] -> [Follower:4]`.
        if let Some(
            &[
                old,
                W::Number(_),
                W::Right,
                new,
                W::Number(term @ ..TERMS_MAX),
            ],
        ) = words.all.get(from..)
            && from > 0
            && role(old).and(role(new)).is_some()
        {
            return Self {
                term: Some(term),
                becomes: role(new),
                statement: words.statement,
                ..Self::default()
            };
        }
        let (becomes, talk) = (line.becomes(), line.talk());
        // Winning does not change the term, so the term in the line's head is the one that was won.
        let head_term = line.term(from + 1);
        let won = head_term.filter(|_| becomes == Some(Role::Leader));
        Self {
            head_term,
            term: won.or_else(|| line.term(words.all.len())),
            becomes,
            is: line.is(),
            disclaims: line.disclaims(),
            vote: line.vote(),
            talk,
            beats: line.beats(talk),
            statement: words.statement,
        }
    }
}

pub(super) struct Line<'a> {
    pub(super) words: &'a Words,
    pub(super) own: Option<u64>,
    pub(super) from: usize,
}

fn role(word: W) -> Option<Role> {
    match word {
        W::Leader => Some(Role::Leader),
        W::Candidate => Some(Role::Candidate),
        W::Follower => Some(Role::Follower),
        _ => None,
    }
}

impl Line<'_> {
    /// Each place behind the speaker's name, with the words from there on.
    pub(super) fn tails(&self) -> impl DoubleEndedIterator<Item = (usize, &[W])> {
        (self.from..self.words.all.len()).map(|at| (at, &self.words.all[at..]))
    }

    pub(super) fn is_denied(&self, at: usize) -> bool {
        (at.saturating_sub(3)..at)
            .rev()
            .take_while(|&it| !self.words.is_parted(it + 1))
            .any(|it| matches!(self.words.at(it), W::Not | W::Maybe | W::Fail))
    }

    pub(super) fn other(&self, at: usize) -> Option<u64> {
        self.words.server(at).filter(|&it| Some(it) != self.own)
    }

    /// The server behind “to”, “from” or an arrow: `2`, `S2`, `the leader S2`.
    pub(super) fn object(&self, at: usize) -> Option<u64> {
        let is_title =
            |it: &W| matches!(it, W::Server | W::Initial(_) | W::Filler) || role(*it).is_some();
        let at = (at..self.words.all.len()).find(|&it| !is_title(&self.words.at(it)))?;
        match self.words.all[at..] {
            // “to 2 peers”
            [_, W::All, ..] if !self.words.is_parted(at + 1) && !self.words.is_glued(at) => None,
            [W::Number(server @ ..SERVERS_MAX), ..] if Some(server) != self.own => Some(server),
            _ => None,
        }
    }

    /// The highest term that it names before a place: a server takes any higher one that it hears of (§5.1).
    fn term(&self, end: usize) -> Option<u64> {
        let words = self.words;
        let terms = (0..end)
            .filter(|&at| words.at(at) == W::Term)
            .filter_map(|at| {
                let is_own = match words.before(at, 1) {
                    [
                        W::Current
                        | W::Initial(_)
                        | W::Update
                        | W::Filler
                        | W::Server
                        | W::Number(_),
                    ] => true,
                    [W::Previous | W::Entries] => false,
                    _ => !words.is_glued(at),
                };
                if let [W::Number(term), W::Ordinal] = words.before(at, 2) {
                    return Some(*term);
                }
                // “Term is higher, updating (2 > 1)”
                let verb = (at + 1..at + 4)
                    .take_while(|&it| !matches!(words.at(it), W::Number(_)))
                    .find(|&it| matches!(words.at(it), W::Update | W::Turn));
                match words.all[verb.unwrap_or(at) + 1..] {
                    _ if !is_own => None,
                    [W::Number(one), W::Number(other), ..] if verb.is_some() => {
                        Some(one.max(other))
                    }
                    [W::Number(old), W::Right, W::Number(new), ..]
                    | [W::From, W::Number(old), W::To, W::Number(new), ..] => Some(old.max(new)),
                    // `t=1.5` and `t=30ms` are times.
                    [W::Number(_), W::Number(_) | W::Other, ..] if words.is_glued(at + 2) => None,
                    [W::Number(_), W::Server, ..]
                        if words.is_glued(at + 2) && !words.is_glued(at + 3) =>
                    {
                        None
                    }
                    [W::Number(term), ..] | [W::To | W::Is | W::Right, W::Number(term), ..] => {
                        Some(term)
                    }
                    _ => None,
                }
            });
        terms.filter(|&term| term < TERMS_MAX).max()
    }

    /// The role at a place, unless it is a part of a name, as in `leaderCommit`, or the title of another server.
    fn role_at(&self, at: usize) -> Option<Role> {
        let role = role(self.words.at(at))?;
        let next = self.words.at(at + 1);
        // In “is Leader (3)” the number counts votes.
        let is_title = self.other(at).is_some()
            && !matches!(
                self.words.all[self.from.min(at)..at],
                [W::Is] | [.., W::Become]
            )
            || matches!(next, W::Server | W::Is | W::To) && self.object(at + 2).is_some();
        let is_name = self.words.is_glued(at + 1) && !matches!(next, W::State | W::Number(_));
        // “is leader: false”
        let is_false = self.words.before(at, 1) == [W::Is]
            && (at + 1..at + 4).any(|it| self.words.at(it) == W::False);
        (!is_name && !is_title && !is_false).then_some(role)
    }

    fn becomes(&self) -> Option<Role> {
        let named = self
            .tails()
            .rev()
            .find_map(|(at, _)| self.role_at(at).filter(|_| self.is_new_role(at)));
        named.or_else(|| {
            self.tails().find_map(|(at, tail)| {
                let role = match tail {
                    [W::Win, rest @ ..]
                        if !rest.iter().take(2).any(|it| *it == W::Vote)
                            && self.object(at + 1).is_none()
                            && !self.is_about_other(at) =>
                    {
                        Role::Leader
                    }
                    [W::Win, W::Vote, W::Term, _] | [W::Election, W::Success, ..]
                        if at == self.from =>
                    {
                        Role::Leader
                    }
                    [W::Return, W::To, W::Follower, ..] if self.object(at + 2).is_none() => {
                        Role::Follower
                    }
                    [W::Step, W::Down, ..] | [W::Demote, ..] => Role::Follower,
                    // `C1 -> L1`
                    [W::Right, W::Initial(role), W::Number(server), ..]
                        if at == self.from && Some(*server) == self.own =>
                    {
                        *role
                    }
                    [W::Request, W::Vote, W::In | W::For, W::Term, _]
                        if at == self.from && !self.words.is_glued(at + 1) =>
                    {
                        Role::Candidate
                    }
                    [W::Start, W::Vote, W::Term | W::Current, ..]
                    | [W::Start, W::Receive | W::Request, W::Vote]
                    | [W::Start, W::To, W::Request, W::Vote, ..]
                    | [W::Election, W::Start, ..] => Role::Candidate,
                    [W::Start | W::Restart, rest @ ..] => {
                        let place = rest.iter().take(4).position(|it| *it == W::Election)?;
                        // `startElection` is the name of a function, and stands before all that it prints.
                        let is_name = self.words.is_glued(at + 1) && rest.len() > 5;
                        (!matches!(rest.get(place + 1), Some(W::Timer | W::Timeout)) && !is_name)
                            .then_some(Role::Candidate)?
                    }

                    [W::Vote, rest @ ..]
                        if rest
                            .windows(2)
                            .take(3)
                            .any(|it| matches!(it, [W::To | W::For, W::Myself])) =>
                    {
                        Role::Candidate
                    }
                    _ => return None,
                };
                (!self.is_denied(at) && !self.words.before(at + 1, 9).contains(&W::Pre))
                    .then_some(role)
            })
        })
    }

    /// Whether the words before a role say that the speaker takes it.
    fn is_new_role(&self, at: usize) -> bool {
        let words = self.words;
        let Some(verb) = (self.from..at).rfind(|&it| !matches!(words.at(it), W::Filler | W::State))
        else {
            return matches!(words.all[at + 1..], [W::In, W::Term, W::Number(_)]);
        };
        let earlier = words.before(verb, 5.min(verb - self.from));
        let takes = match words.at(verb) {
            W::Become | W::Turn | W::Win => true,
            W::Is => words.at(at + 1) == W::Become || at - verb > 2,
            W::Right if earlier.is_empty() => true,
            W::To | W::Right => {
                let is_change = earlier.iter().any(|it| {
                    matches!(it, W::Turn | W::State | W::Down)
                        || (*it, words.at(verb), words.at(at)) == (W::Term, W::Right, W::Follower)
                });
                let is_message = earlier.iter().any(|it| {
                    matches!(
                        it,
                        W::Send | W::Reply | W::Vote | W::Append | W::Heartbeat | W::Request
                    )
                });
                matches!(earlier.last(), Some(W::Turn | W::Down)) && !earlier.contains(&W::Send)
                    || earlier.last().is_some_and(|it| role(*it).is_some())
                    || !is_message && (is_change || earlier.iter().any(|it| role(*it).is_some()))
            }
            _ => false,
        };
        takes
            && !self.is_in_clause_of_other(verb)
            && (words.at(at) == W::Follower || !self.is_denied(verb) && !self.is_about_other(verb))
    }

    /// “S1 has a higher term, S0 is going to be a follower”.
    fn is_in_clause_of_other(&self, verb: usize) -> bool {
        let start = (self.from..=verb).rfind(|&it| self.words.is_parted(it));
        start.is_some_and(|at| {
            self.other(at).is_some() && !self.words.all[at..verb].contains(&W::Term)
        })
    }

    /// “S1 sees that S2 became leader”, but not “S1 got a vote from S2, became leader”.
    fn is_about_other(&self, verb: usize) -> bool {
        let subject =
            (self.from..verb).rfind(|&it| !matches!(self.words.at(it), W::Filler | W::Is));
        subject.and_then(|it| it.checked_sub(1)).is_some_and(|at| {
            self.other(at).is_some()
                && !self.words.is_parted(at + 2)
                && !matches!(
                    self.words.before(at, 1),
                    [W::From | W::Left | W::To | W::Right]
                )
        })
    }

    /// A role that stands in the line's head: `Leader 2 …`, `S2 T4 [Leader] …`. Or one that it claims: `I am the leader`.
    fn is(&self) -> Option<Role> {
        let is_head = |it: W| {
            matches!(
                it,
                W::Term | W::Current | W::Number(_) | W::State | W::Is | W::Filler | W::In
            )
        };
        let title = self
            .from
            .checked_sub(2)
            .and_then(|at| role(self.words.at(at)));
        let claimed = || {
            let (me, _) = self.tails().find(|(_, tail)| tail[0] == W::Me)?;
            let (at, _) = self
                .tails()
                .find(|(at, tail)| *at > me && !matches!(tail[0], W::Is | W::Filler))?;
            // “Am I the leader?” claims nothing.
            self.role_at(at)
                .filter(|_| !self.is_denied(me) && self.words.before(me, 1) != [W::Is])
        };
        title.or_else(claimed).or_else(|| {
            let (at, _) = self.tails().find(|(_, tail)| !is_head(tail[0]))?;
            let is_subject = matches!(
                self.words.at(at + 1),
                W::Is | W::Election | W::Server | W::Timer | W::Timeout | W::Not | W::Turn
            );
            self.role_at(at).filter(|_| {
                !is_subject
                    && !self.words.is_glued(at)
                    && self.words.all[self.from..at] != [W::Filler]
            })
        })
    }

    fn disclaims(&self) -> bool {
        self.tails().any(|(at, _)| {
            self.role_at(at) == Some(Role::Leader)
                && self.is_denied(at)
                && self.words.before(at, 3).contains(&W::Not)
                && !(self.from..at).any(|it| self.other(it).is_some())
        })
    }

    pub(super) fn vote(&self) -> Option<u64> {
        let words = self.words;
        self.tails().find_map(|(at, tail)| {
            let is_other = |it: &W| {
                matches!(
                    it,
                    W::Request | W::Send | W::Reject | W::Receive | W::Not | W::Maybe
                )
            };
            let object = match tail {
                // `votedFor` is a variable, unless it is all that the line says.
                [W::Vote, W::For | W::To, ..]
                    if !words.is_glued(at + 1) || at == self.from && tail.len() <= 4 =>
                {
                    at + 2
                }
                [W::Vote, W::Grant, W::For | W::To, ..]
                    if !words.is_glued(at + 1) && !words.has(W::Receive) =>
                {
                    at + 3
                }
                [W::Vote | W::Grant, W::Server, ..] if at == self.from => at + 1,
                _ => return None,
            };
            (!words.before(at, 3).iter().any(is_other)).then(|| self.object(object))?
        })
    }
}
