//! Holds the values that a line gives to a pattern's placeholders, and makes statements from them.
//!
//! `forms.rs` chooses the method for each pattern. A method may therefore index the values that its pattern requires.

use raftarium_sentence::{Text, sentence};

use super::statements::ALL;
use super::{Change, Claim, ConfigurationTest, Group, Loss, Payload, Round, Statement};
use crate::kv::Operation;
use crate::raft::ReplicaId;
use crate::sim::view::RoleKind;
use crate::story::Seat;

/// The greatest term, index or count.
const NUMBER_MAX: u64 = 9_999;

/// The words that match the placeholders of a pattern, in order.
///
/// With the pattern `<name> wins [term <number>] [with <names>]`, the line `A wins term 3 with B C` has the groups
/// `[A]` and `[B, C]`, and the number 3.
#[derive(Default)]
pub(super) struct Matches {
    /// One group for each `<name>` or `<names>` that the line fills. The word `all` gives `ALL`, the empty group.
    pub(super) groups: Vec<Group>,
    pub(super) numbers: Vec<u64>,
    /// The text of each `<word>`, such as `x` and `1` for `x=1`. Keywords are not kept.
    pub(super) words: Vec<String>,
    /// The first word that is in the place of a name, but is none. Only the search for a line's mistake sets it.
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
        self.first_group()[0]
    }

    /// Returns the line's first list of replicas. A list that the line omits means all.
    pub(super) fn first_group(&self) -> Group {
        self.groups.first().cloned().unwrap_or(ALL)
    }

    pub(super) fn second_group(&self) -> Group {
        self.groups.get(1).cloned().unwrap_or(ALL)
    }

    /// Returns the matches as if the line had a `not`.
    pub(super) fn negated(self) -> Self {
        Self {
            is_negated: true,
            ..self
        }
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

    /// `A wins term 3 with B C`
    pub(super) fn wins(&self) -> Statement {
        Statement::Elect {
            candidate: self.replica(),
            voters: self.second_group(),
            term: self.number(),
            wins: true,
        }
    }

    /// `A loses term 3 with B`
    pub(super) fn loses(&self) -> Statement {
        Statement::Elect {
            candidate: self.replica(),
            voters: self.second_group(),
            term: self.number(),
            wins: false,
        }
    }

    /// `A can win`
    pub(super) fn can_win(&self) -> Statement {
        Statement::Claim(Claim::CanWin {
            candidate: self.replica(),
            holds: !self.is_negated,
        })
    }

    /// `A sends entry 2 to B C`
    pub(super) fn send(&self, payload: Payload) -> Statement {
        Statement::Send {
            leader: self.replica(),
            followers: self.second_group(),
            through: self.number(),
            payload,
        }
    }

    /// Gives each group after the leader its new seat in the configuration. For `A adds D and removes B`, `seats` is
    /// `[Voter, Outside]`.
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

    /// `A removes itself`
    pub(super) fn remove_itself(&self) -> Statement {
        Statement::Change(Change {
            leader: self.replica(),
            seats: vec![(self.first_group(), Seat::Outside)],
            expected: None,
        })
    }

    /// `A changes the members to B C`, which removes all and then adds B and C.
    pub(super) fn replace_members(&self) -> Statement {
        Statement::Change(Change {
            leader: self.replica(),
            seats: vec![(ALL, Seat::Outside), (self.second_group(), Seat::Voter)],
            expected: None,
        })
    }

    /// `A asks B C`
    pub(super) fn ask(&self, round: Option<Round>) -> Statement {
        Statement::Ask {
            candidate: self.replica(),
            voters: self.second_group(),
            round,
        }
    }

    /// `cut A - B`
    pub(super) fn cut(&self, direction: Direction) -> Statement {
        Statement::Links {
            from: self.first_group(),
            to: self.second_group(),
            both_ways: direction == Direction::BothWays,
            cuts: true,
        }
    }

    /// `heal A - B`
    pub(super) fn heal(&self, direction: Direction) -> Statement {
        Statement::Links {
            from: self.first_group(),
            to: self.second_group(),
            both_ways: direction == Direction::BothWays,
            cuts: false,
        }
    }

    /// `A hands over to B`
    pub(super) fn hand_over(&self) -> Statement {
        Statement::HandOver {
            leader: self.replica(),
            successor: self.second_group()[0],
        }
    }

    /// `A loses its disk`
    pub(super) fn lose(&self, loss: Loss) -> Statement {
        Statement::Lose {
            replicas: self.first_group(),
            loss,
            restarts: false,
        }
    }

    /// `B is a learner at A`
    pub(super) fn seats(&self, seat: Seat) -> Statement {
        let at = self.groups.get(1);
        self.configuration(ConfigurationTest::Seats(self.first_group(), seat), at)
    }

    /// `B is a member at A`
    pub(super) fn membership(&self) -> Statement {
        let at = self.groups.get(1);
        self.configuration(ConfigurationTest::Contains(self.first_group()), at)
    }

    /// `the voters at A are B C`, or `the members are B C`
    pub(super) fn listing(&self, test: fn(Group) -> ConfigurationTest) -> Statement {
        let (at, listed) = match &self.groups[..] {
            [at, listed] => (Some(at), listed.clone()),
            _ => (None, self.first_group()),
        };
        self.configuration(test(listed), at)
    }

    /// `the configuration at A is joint`
    pub(super) fn joint(&self) -> Statement {
        let at = self.groups.first();
        self.configuration(ConfigurationTest::Joint, at)
    }

    /// Makes a claim about the configuration at some replicas, or else about that of the cluster.
    fn configuration(&self, test: ConfigurationTest, at: Option<&Group>) -> Statement {
        Statement::Claim(Claim::Configuration {
            at: at.cloned(),
            test,
            holds: !self.is_negated,
        })
    }

    /// `put x=1 at A`, or `get x at A`
    pub(super) fn request(&self) -> Statement {
        Statement::Request {
            at: self.replica(),
            operation: self.operation(),
        }
    }

    /// `A appends 2 entries`, or `A appends x=1`
    pub(super) fn append(&self) -> Statement {
        let command = (!self.words.is_empty()).then(|| self.words.join("="));
        Statement::Append {
            leader: self.replica(),
            count: self.number().unwrap_or(1),
            command,
        }
    }

    /// `A is a follower in term 2`
    pub(super) fn role(&self, role: RoleKind) -> Statement {
        Statement::Claim(Claim::Role {
            replicas: self.first_group(),
            role,
            term: self.number(),
        })
    }

    /// `entry 2 is committed at B`, or `x=1 is not committed`
    pub(super) fn committed(&self) -> Statement {
        let holds = !self.is_negated;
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

/// The directions in which a line cuts or heals a link.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Direction {
    OneWay,
    BothWays,
}
