//! Matches a line's words against the patterns, and makes statements from the matches.

use raftarium_sentence::{Text, sentence};

use super::forms::Constructor;
use super::pattern::{PATTERNS, PatternItem};
use super::{
    Change, Claim, ConfigurationTest, Group, Loss, Payload, Round, Statement, find_name, is_keyword,
};
use crate::kv::Operation;
use crate::raft::ReplicaId;
use crate::sim::view::RoleKind;
use crate::story::Seat;
use crate::story::tokens::Token;

/// The greatest term, index or count.
const NUMBER_MAX: u64 = 9_999;

/// The words that match the placeholders of a pattern, in order.
///
/// With the pattern `@ wins [term #] [with @@]`, the line `A wins term 3 with B C` has the groups `[A]` and `[B, C]`,
/// and the number 3.
#[derive(Default)]
pub(super) struct Matches {
    pub(super) groups: Vec<Group>,
    pub(super) numbers: Vec<u64>,
    pub(super) words: Vec<String>,
    /// The first word that is in the place of a name, but is none.
    pub(super) stranger: Option<String>,
    /// True if the pattern has matched the word `not`.
    pub(super) is_negated: bool,
}

impl Matches {
    /// Refuses numbers that are too large.
    pub(super) fn checked(self) -> Result<Self, Text> {
        if self.numbers.iter().any(|&number| number > NUMBER_MAX) {
            return Err(sentence!(syntax_number, most = NUMBER_MAX));
        }
        Ok(self)
    }

    /// Returns the first replica that the line names.
    pub(super) fn replica(&self) -> ReplicaId {
        self.groups[0][0]
    }

    /// Returns a list of replicas. One that the line omits is empty, and so means `all`.
    pub(super) fn group(&self, place: usize) -> Group {
        self.groups.get(place).cloned().unwrap_or_default()
    }

    pub(super) fn number(&self) -> Option<u64> {
        self.numbers.first().copied()
    }

    /// Returns a put for a key and a value, or a get for a key alone.
    pub(super) fn operation(&self) -> Operation {
        let key = self.words[0].clone();
        match self.words.get(1).cloned() {
            Some(value) => Operation::Put { key, value },
            None => Operation::Get { key },
        }
    }

    pub(super) fn election(&self, wins: bool) -> Statement {
        Statement::Elect {
            candidate: self.replica(),
            voters: self.group(1),
            term: self.number(),
            wins,
        }
    }

    pub(super) fn send(&self, payload: Payload) -> Statement {
        Statement::Send {
            leader: self.replica(),
            followers: self.group(1),
            through: self.number(),
            payload,
        }
    }

    /// Returns the change that gives each group after the leader its seat.
    pub(super) fn change(&self, seats: &[Seat]) -> Change {
        let groups = self.groups[1..].iter().cloned();
        Change {
            leader: self.replica(),
            seats: groups.zip(seats.iter().copied()).collect(),
            expected: None,
        }
    }

    /// Returns a change whose verb assumes that the first group has the seat `expected`.
    pub(super) fn change_from(&self, expected: Seat, seats: &[Seat]) -> Statement {
        Statement::Change(Change {
            expected: Some(expected),
            ..self.change(seats)
        })
    }

    pub(super) fn ask(&self, round: Option<Round>) -> Statement {
        Statement::Ask {
            candidate: self.replica(),
            voters: self.group(1),
            round,
        }
    }

    pub(super) fn links(&self, both_ways: bool, cuts: bool) -> Statement {
        Statement::Links {
            from: self.group(0),
            to: self.group(1),
            both_ways,
            cuts,
        }
    }

    pub(super) fn hand_over(&self) -> Statement {
        Statement::HandOver {
            leader: self.replica(),
            successor: self.groups[1][0],
        }
    }

    pub(super) fn lose(&self, loss: Loss, restarts: bool) -> Statement {
        Statement::Lose {
            replicas: self.group(0),
            loss,
            restarts,
        }
    }

    pub(super) fn seats(mut self, seat: Seat) -> Statement {
        let test = ConfigurationTest::Seats(self.groups.remove(0), seat);
        self.configuration(test)
    }

    pub(super) fn membership(mut self) -> Statement {
        let test = ConfigurationTest::Contains(self.groups.remove(0));
        self.configuration(test)
    }

    pub(super) fn configuration(mut self, test: ConfigurationTest) -> Statement {
        Statement::Claim(Claim::Configuration {
            at: self.groups.pop(),
            test,
            holds: !self.is_negated,
        })
    }

    pub(super) fn request(&self) -> Statement {
        Statement::Request {
            at: self.replica(),
            operation: self.operation(),
        }
    }

    pub(super) fn append(&self) -> Statement {
        let command = (!self.words.is_empty()).then(|| self.words.join("="));
        Statement::Append {
            leader: self.replica(),
            count: self.number().unwrap_or(1),
            command,
        }
    }

    pub(super) fn role(&self, role: RoleKind) -> Statement {
        Statement::Claim(Claim::Role {
            replicas: self.group(0),
            role,
            term: self.number(),
        })
    }

    pub(super) fn committed(&self, holds: bool) -> Statement {
        Statement::Claim(match self.number() {
            Some(index) => Claim::EntryCommitted {
                index,
                at: self.groups.first().cloned(),
                holds,
            },
            None => Claim::PutCommitted {
                operation: self.operation(),
                holds,
            },
        })
    }
}

/// Compares lines with the patterns, for a story with these names.
pub(super) struct Matcher<'a> {
    pub(super) names: &'a [String],
    /// True if any word but a keyword passes for a name.
    pub(super) accepts_strangers: bool,
}

impl Matcher<'_> {
    /// Returns the matches of the first pattern that fits, and the function that makes its statement.
    pub(super) fn find(&self, words: &[Token]) -> Option<(Matches, Constructor)> {
        PATTERNS
            .iter()
            .find_map(|(pattern, make)| Some((self.matches(pattern, words)?, *make)))
    }

    /// Matches the rest of the pattern first, so each placeholder puts its words before the later ones.
    fn matches(&self, pattern: &[PatternItem], words: &[Token]) -> Option<Matches> {
        // The words and the pattern must end together.
        let [item, after @ ..] = pattern else {
            return words.is_empty().then(Matches::default);
        };
        if let PatternItem::Optional(count) = *item {
            return self
                .matches(after, words)
                .or_else(|| self.matches(&after[count..], words));
        }
        let [first, rest @ ..] = words else {
            return None;
        };
        match item {
            PatternItem::Keyword(keywords) if first.is_any_of(keywords) => {
                self.matches(after, rest)
            }
            PatternItem::Replicas
                if first.is_any_of(&["all", "everybody", "everyone"])
                    && find_name(first, self.names).is_none() =>
            {
                let mut found = self.matches(after, rest)?;
                found.groups.insert(0, Group::new());
                Some(found)
            }
            PatternItem::Replica => self.names_then(1, after, words),
            PatternItem::Replicas => self.names_then(2 * self.names.len(), after, words),
            PatternItem::Number if !first.is_quoted => self.numbers_then(1, after, words),
            PatternItem::Numbers if !first.is_quoted => {
                self.numbers_then(words.len(), after, words)
            }
            PatternItem::AnyWord if !first.is("=") => {
                let mut found = self.matches(after, rest)?;
                found.words.insert(0, first.text.clone());
                Some(found)
            }
            // The tokens spell an arrow as two words.
            PatternItem::Arrow if first.is("sends") && rest.first()?.is("to") => {
                self.matches(after, &rest[1..])
            }
            PatternItem::Not if first.is("not") => Some(Matches {
                is_negated: true,
                ..self.matches(after, rest)?
            }),
            _ => None,
        }
    }

    /// Matches `count` numbers, which may be in brackets, and then the pattern.
    fn numbers_then(
        &self,
        count: usize,
        pattern: &[PatternItem],
        words: &[Token],
    ) -> Option<Matches> {
        let number = |word: &Token| word.text.trim_matches(['[', ']']).parse().ok();
        let numbers: Vec<u64> = words[..count].iter().map(number).collect::<Option<_>>()?;
        let found = self.matches(pattern, &words[count..])?;
        Some(Matches { numbers, ..found })
    }

    /// Matches up to `count_max` names, and then the pattern.
    fn names_then(
        &self,
        count_max: usize,
        pattern: &[PatternItem],
        words: &[Token],
    ) -> Option<Matches> {
        let mut group = Group::new();
        let mut stranger = None;
        for (count, word) in (1..=count_max).zip(words) {
            match find_name(word, self.names) {
                Some(id) if group.contains(&id) => {}
                Some(id) => group.push(id),
                None if self.accepts_strangers && !is_keyword(&word.text) => {
                    stranger = stranger.or(Some(&word.text));
                }
                None => return None,
            }
            if let Some(mut found) = self.matches(pattern, &words[count..]) {
                found.groups.insert(0, group);
                found.stranger = stranger.cloned().or(found.stranger);
                return Some(found);
            }
        }
        None
    }
}
