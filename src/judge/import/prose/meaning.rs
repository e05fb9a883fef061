//! What one line says of the server that wrote it. In doubt it says nothing.

use super::SERVERS_MAX;
use super::words::{Word as W, Words};
use crate::judge::run::Role;

#[derive(Default)]
pub(super) struct Meaning {
    pub(super) term: Option<u64>,
    /// The role that it takes.
    pub(super) becomes: Option<Role>,
    /// The role that it gives itself in passing. A thread that is late may give an old one.
    pub(super) is: Option<Role>,
    /// Another server that gets its vote.
    pub(super) vote: Option<u64>,
    pub(super) talk: Option<Talk>,
}

/// A line about a message.
#[derive(Clone, Copy)]
pub(super) struct Talk {
    pub(super) way: Way,
    pub(super) peer: Option<u64>,
    pub(super) kind: Option<Kind>,
    pub(super) part: Option<Part>,
    pub(super) is_heartbeat: bool,
    pub(super) shape: u64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Way {
    Out,
    In,
    /// Its call came back without an answer.
    Failed,
    /// It only names the peer.
    Unsaid,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::judge::import) enum Kind {
    Vote,
    Append,
    Snapshot,
}

/// Which half of a call a line is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Part {
    Request,
    Reply,
    /// How it went: both ends write that.
    Outcome,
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

/// The kind of request that the type of a message names, unless it is an answer or a pre-vote.
pub(in crate::judge::import) fn request_kind(name: &str) -> Option<Kind> {
    let words = Words::of(name);
    let is_other = |it: &W| {
        matches!(
            it,
            W::Reply | W::Success | W::Pre | W::Grant | W::Reject | W::Fail | W::Not
        )
    };
    let is_unknown = words.all.len() > 1
        && words.all.last() == Some(&W::Other)
        && !name.to_lowercase().ends_with("beat");
    let kind = Line {
        words: &words,
        own: None,
        from: 0,
    }
    .kind()?;
    let is_request =
        kind != Kind::Vote || words.has(W::Request) || name.eq_ignore_ascii_case("requestvote");
    (is_request && !is_unknown && !words.all.iter().any(is_other)).then_some(kind)
}

impl Meaning {
    /// `from` is the place of the first word behind the speaker's name.
    pub(super) fn of(words: &Words, own: Option<u64>, from: usize) -> Self {
        let line = Line { words, own, from };
        let becomes = line.becomes();
        // Winning does not change the term, so the term in the line's head is the one that was won.
        let won = (becomes == Some(Role::Leader)).then(|| line.term(from + 1));
        Self {
            term: won.flatten().or_else(|| line.term(words.all.len())),
            becomes,
            is: line.is(),
            vote: line.vote(),
            talk: line.talk(),
        }
    }
}

struct Line<'a> {
    words: &'a Words,
    own: Option<u64>,
    from: usize,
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
    fn tails(&self) -> impl DoubleEndedIterator<Item = (usize, &[W])> {
        (self.from..self.words.all.len()).map(|at| (at, &self.words.all[at..]))
    }

    fn is_denied(&self, at: usize) -> bool {
        self.words
            .before(at, 3)
            .iter()
            .any(|it| matches!(it, W::Not | W::Maybe | W::Fail))
    }

    fn other(&self, at: usize) -> Option<u64> {
        self.words.server(at).filter(|&it| Some(it) != self.own)
    }

    /// The server behind “to”, “from” or an arrow: `2`, `S2`, `the leader S2`.
    fn object(&self, at: usize) -> Option<u64> {
        let is_title =
            |it: &W| matches!(it, W::Server | W::Initial | W::Filler) || role(*it).is_some();
        match self.words.all.iter().skip(at).find(|it| !is_title(it))? {
            &W::Number(server @ ..SERVERS_MAX) if Some(server) != self.own => Some(server),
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
                    [W::Current | W::Initial | W::Filler | W::Server | W::Number(_)] => true,
                    [W::Previous | W::Entries] => false,
                    _ => !words.is_glued(at),
                };
                match words.all[at + 1..] {
                    _ if !is_own => None,
                    [W::Number(old), W::Right, W::Number(new), ..]
                    | [W::From, W::Number(old), W::To, W::Number(new), ..] => Some(old.max(new)),
                    // `t=1.5` and `t=30ms` are times.
                    [W::Number(_), W::Number(_) | W::Other, ..] if words.is_glued(at + 2) => None,
                    [W::Number(term), ..] | [W::To | W::Is, W::Number(term), ..] => Some(term),
                    _ => None,
                }
            });
        terms.filter(|&term| term < 1_000_000).max()
    }

    /// The role at a place, unless it is a part of a name, as in `leaderCommit`, or the title of another server.
    fn role_at(&self, at: usize) -> Option<Role> {
        let role = role(self.words.at(at))?;
        let next = self.words.at(at + 1);
        let is_title = self.other(at).is_some()
            || matches!(next, W::Server | W::Is | W::To) && self.object(at + 2).is_some();
        let is_name = self.words.is_glued(at + 1) && !matches!(next, W::State | W::Number(_));
        (!is_name && !is_title).then_some(role)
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
                    [W::Step, W::Down, ..] => Role::Follower,
                    [W::Start, rest @ ..] => {
                        let place = rest.iter().take(4).position(|it| *it == W::Election)?;
                        // `startElection` is the name of a function, and stands before all that it prints.
                        let is_name = self.words.is_glued(at + 1) && rest.len() > 5;
                        (rest.get(place + 1) != Some(&W::Timer) && !is_name)
                            .then_some(Role::Candidate)?
                    }
                    [W::Election, W::Start, ..] => Role::Candidate,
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
                let is_change = earlier
                    .iter()
                    .any(|it| matches!(it, W::Turn | W::State | W::Down));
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
            && (words.at(at) == W::Follower || !self.is_denied(verb) && !self.is_about_other(verb))
    }

    /// “S1 sees that S2 became leader”, but not “S1 got a vote from S2, became leader”.
    fn is_about_other(&self, verb: usize) -> bool {
        let subject =
            (self.from..verb).rfind(|&it| !matches!(self.words.at(it), W::Filler | W::Is));
        subject.and_then(|it| it.checked_sub(1)).is_some_and(|at| {
            self.other(at).is_some()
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
                W::Is | W::Election | W::Server | W::Timer | W::Not | W::Turn
            );
            self.role_at(at)
                .filter(|_| !is_subject && !self.words.is_glued(at))
        })
    }

    fn vote(&self) -> Option<u64> {
        let words = self.words;
        self.tails().find_map(|(at, tail)| {
            let is_other = |it: &W| {
                matches!(
                    it,
                    W::Request | W::Send | W::Reject | W::Receive | W::Not | W::Maybe
                )
            };
            // `votedFor` is a variable.
            let gives = matches!(tail, [W::Vote, W::For | W::To, ..]) && !words.is_glued(at + 1);
            (gives && !words.before(at, 3).iter().any(is_other)).then(|| self.object(at + 2))?
        })
    }

    fn kind(&self) -> Option<Kind> {
        let named = self.tails().find_map(|(at, tail)| match tail {
            [W::Vote, W::For, ..] if self.words.is_glued(at + 1) => None,
            [W::Vote, ..] => Some(Kind::Vote),
            [W::Append | W::Heartbeat, ..] => Some(Kind::Append),
            [W::Snapshot, ..] => Some(Kind::Snapshot),
            _ => None,
        });
        named.or_else(|| {
            self.tails()
                .any(|(at, tail)| tail[0] == W::Entries && !self.words.is_glued(at))
                .then_some(Kind::Append)
        })
    }

    fn talk(&self) -> Option<Talk> {
        let words = self.words;
        let verb = self
            .tails()
            .find(|(_, tail)| matches!(tail[0], W::Send | W::Receive))
            .map(|(at, tail)| (at, tail[0]));
        let kind = self.kind();
        let aimed = self
            .tails()
            .find_map(|(at, tail)| self.aim(at, tail[0], verb, kind));
        let named = || self.tails().find_map(|(at, _)| self.other(at));
        let (way, peer, end) = match (aimed, verb) {
            (Some((way, peer, at)), _) => (way, Some(peer), at),
            (None, Some((at, W::Send))) => (Way::Out, Some(self.other(at + 1)?), at),
            (None, Some((at, _))) if kind.is_some() && !words.has(W::Client) => {
                (Way::In, named(), at)
            }
            _ => (Way::Unsaid, Some(named()?), self.from),
        };
        // Further on come the values of fields, such as `reply.Success`.
        let said = &words.all[self.from..words.all.len().min(end + 8)];
        let has = |word: W| said.contains(&word);
        let is_denied = verb.is_some_and(|(at, _)| self.is_denied(at));
        let is_failure = has(W::Lost)
            || has(W::Fail) && (has(W::Send) || has(W::Rpc))
            || is_denied && has(W::Not);
        let way = match way {
            Way::Out if is_failure && !has(W::Reply) && !has(W::Leader) => Way::Failed,
            Way::Out if is_failure || has(W::Fail) => return None,
            _ if is_failure => return None,
            way => way,
        };
        let part = if has(W::Reply) {
            Some(Part::Reply)
        } else if has(W::Grant) || has(W::Reject) || has(W::Success) || self.vote().is_some() {
            Some(Part::Outcome)
        } else {
            (has(W::Request) || has(W::Send)).then_some(Part::Request)
        };
        Some(Talk {
            way,
            peer,
            kind,
            part,
            is_heartbeat: has(W::Heartbeat),
            shape: words.shape,
        })
    }

    /// The way and the peer that a “to”, a “from” or an arrow gives.
    fn aim(
        &self,
        at: usize,
        word: W,
        verb: Option<(usize, W)>,
        kind: Option<Kind>,
    ) -> Option<(Way, u64, usize)> {
        let before = &self.words.all[self.from..at];
        let way = match (word, verb) {
            (W::Right | W::Left | W::From, Some((_, W::Receive))) | (W::Left, _) => Way::In,
            // “requesting a vote from S2”
            (W::From, None)
                if before.first() == Some(&W::Request) && !self.words.is_glued(self.from + 1) =>
            {
                Way::Out
            }
            (W::From, None) if kind.is_some() => Way::In,
            (W::Right, _) | (W::To | W::For, Some((_, W::Send))) => Way::Out,
            (W::To, None) if kind.is_some() || before.contains(&W::Reply) => Way::Out,
            (W::For, None) if self.vote().is_some() => Way::Out,
            _ => return None,
        };
        // A bare number is as often an index: “commit 3 -> 4”, “applies entries from 1 to 2”.
        let is_peer = match (before.last(), self.words.at(at + 1)) {
            (
                None
                | Some(
                    W::Vote
                    | W::Append
                    | W::Heartbeat
                    | W::Rpc
                    | W::Reply
                    | W::Request
                    | W::Send
                    | W::Receive,
                ),
                _,
            ) => true,
            (Some(W::Entries | W::Snapshot), W::Number(_)) => {
                verb.is_some() || self.words.is_glued(at - 1)
            }
            (Some(W::Number(_) | W::Term), W::Number(_)) => false,
            (_, W::Number(_)) => verb.is_some_and(|it| it.0 + 4 >= at) && kind.is_some(),
            _ => true,
        };
        is_peer.then_some((way, self.object(at + 1)?, at))
    }
}
