//! The statements of a story, and the patterns of words that express them.

use raftarium_sentence::{Join, Text, sentence};

use super::performance::{MessageFate, Seat};
use super::tokens::{Token, excerpt, tokens};
use crate::kv::Operation;
use crate::raft::ReplicaId;
use crate::sim::view::RoleKind;

/// The greatest term, index or count.
const NUMBER_MAX: u64 = 9_999;

/// A list of replicas. It is empty for `all`, whose meaning depends on the state of the cluster.
pub(super) type Group = Vec<ReplicaId>;

pub(super) enum Statement {
    Caption(String),
    Question(super::question::Question),
    TimeOut {
        replicas: Group,
        term: Option<u64>,
        count: u64,
    },
    Ask {
        candidate: ReplicaId,
        voters: Group,
    },
    Elect {
        candidate: ReplicaId,
        voters: Group,
        term: Option<u64>,
        wins: bool,
    },
    Request {
        at: ReplicaId,
        operation: Operation,
    },
    /// Entries whose clients are not shown.
    Append {
        leader: ReplicaId,
        count: u64,
        command: Option<String>,
    },
    Retry {
        at: ReplicaId,
        operation: Option<Operation>,
    },
    Send {
        leader: ReplicaId,
        followers: Group,
        through: Option<u64>,
        payload: Payload,
    },
    DelayedArrives {
        at: Group,
    },
    ReplyArrives,
    Crash(Group),
    Restart(Group),
    Reboot(Group),
    Snapshot(Group),
    Split(Vec<Group>),
    Links {
        from: Group,
        to: Group,
        both_ways: bool,
        cuts: bool,
    },
    Change(Change),
    StepDown(ReplicaId),
    HandOver {
        leader: ReplicaId,
        successor: ReplicaId,
    },
    Lose {
        replicas: Group,
        loss: Loss,
        restarts: bool,
    },
    Claim(Claim),
}

/// The contents that a line expects a leader to send. Raft alone decides them.
#[derive(Clone, Copy)]
pub(super) enum Payload {
    Any,
    Heartbeat,
    Snapshot,
}

/// A change of the membership.
pub(super) struct Change {
    pub(super) leader: ReplicaId,
    /// The new seats. A later group overrides an earlier one.
    pub(super) seats: Vec<(Group, Seat)>,
}

/// The data that a disk loses.
#[derive(Clone, Copy)]
pub(super) enum Loss {
    Everything,
    Vote,
    Entries(u64),
}

pub(super) enum Claim {
    Role {
        replicas: Group,
        role: RoleKind,
        term: Option<u64>,
    },
    NotLeading(Group),
    Term(Group, u64),
    Log(Group, Vec<u64>),
    Stores(Group, String, String),
    EntryCommitted {
        index: u64,
        at: Option<Group>,
        holds: bool,
    },
    PutCommitted {
        operation: Operation,
        holds: bool,
    },
    ReadReturns(Option<String>),
    ReadWaits,
    ReadRefused,
    Voted {
        voters: Group,
        candidate: Option<ReplicaId>,
        term: Option<u64>,
        holds: bool,
    },
    /// A claim about the configurations of some replicas, or else about that of the cluster.
    Configuration {
        at: Option<Group>,
        test: ConfigurationTest,
        holds: bool,
    },
    ChangeRefused(Change),
}

pub(super) enum ConfigurationTest {
    Members(Group),
    Voters(Group),
    Seats(Group, Seat),
    Joint,
}

/// The words at the end of a line, such as `reply lost`.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Delivery {
    pub(super) request: MessageFate,
    pub(super) reply: MessageFate,
    /// True if the line is a single exchange.
    pub(super) once: bool,
}

/// The words of which every statement has one, each with the examples that an error gives.
const VERBS: [(&str, &[&str]); 16] = [
    ("times/time", &["A times out"]),
    ("asks", &["A asks B C"]),
    ("wins/loses", &["A wins", "A wins term 3 with B C"]),
    ("retries", &["the client retries at A"]),
    ("returns/waits", &["the read returns 1"]),
    ("put/get/gets", &["put x=1 at A", "get x at A"]),
    ("appends", &["A appends 2 entries"]),
    (
        "sends",
        &["A sends to B C", "A sends entry 2 to B, reply lost"],
    ),
    ("arrives/arrive", &["the delayed message arrives"]),
    (
        "crashes/crash/restarts/restart/reboots/reboot",
        &["A crashes", "A restarts", "A reboots"],
    ),
    ("takes/take/snapshots", &["A takes a snapshot"]),
    ("split/heal/heals", &["split A B | C D E", "heal"]),
    ("leads/lead", &["A leads term 2"]),
    ("has/have", &["A has 1 1 2"]),
    ("stores/store", &["A stores x=1"]),
    (
        "is/are",
        &["entry 2 is committed", "A is a follower", "A is in term 2"],
    ),
];

/// The verbs that came later. A table's row may have one as its name, so they count only if it is no row.
const LATER_VERBS: [(&str, &[&str]); 6] = [
    (
        "adds/removes/replaces/promotes/demotes/changes/cannot",
        &["A adds D", "A removes C", "A adds D E and removes B"],
    ),
    ("cut/isolate", &["cut A - B", "cut A -> B"]),
    (
        "steps/hands/transfers",
        &["A steps down", "A hands over to B"],
    ),
    ("disk/disks/wipe/wiped/lose", &["A loses its disk"]),
    ("voted", &["B has voted for A"]),
    (
        "members/member/voters/voter/learner",
        &["the members are A B", "B is a learner", "C is not a member"],
    ),
];

/// A pattern, and the function that makes a statement from its matches.
type Form = (&'static str, Constructor);
type Constructor = fn(Matches) -> Statement;

/// In a pattern, `a/b` is either word, and the words in brackets are optional. `@` is a replica, and `@@` a list of
/// them. `#` is a number, and `##` a list of them. `$` is any word. The first pattern that matches counts.
const FORMS: &[Form] = &[
    ("@@ times/time out [again] [in term #]", |found| {
        Statement::TimeOut {
            replicas: found.group(0),
            term: found.number(),
            count: 1,
        }
    }),
    ("@ asks @@", |found| Statement::Ask {
        candidate: found.replica(),
        voters: found.group(1),
    }),
    ("@ wins [again] [in] [term #] [with @@]", |found| {
        found.election(true)
    }),
    ("@ wins with @@ in term #", |found| found.election(true)),
    ("@ loses [again] [in] [term #] [with @@]", |found| {
        found.election(false)
    }),
    ("put $ = $ at @", |found| found.request()),
    ("@ gets $ = $", |found| found.request()),
    ("get $ at/from @", |found| found.request()),
    ("@ appends [an/one entry]", |found| found.append()),
    ("@ appends # [entries/entry]", |found| found.append()),
    ("@ appends $ [= $]", |found| found.append()),
    ("[the] client retries [$ = $] at @", |found| {
        Statement::Retry {
            at: found.replica(),
            operation: (!found.words.is_empty()).then(|| found.operation()),
        }
    }),
    ("@ sends [entry #] to @@", |found| found.send(Payload::Any)),
    (
        "[the] delayed message/messages arrives/arrive [at @@]",
        |found| Statement::DelayedArrives { at: found.group(0) },
    ),
    ("[the] [delayed] reply/replies arrives/arrive", |_| {
        Statement::ReplyArrives
    }),
    ("@@ crashes/crash", |found| Statement::Crash(found.group(0))),
    ("@@ restarts/restart", |found| {
        Statement::Restart(found.group(0))
    }),
    ("@@ reboots/reboot", |found| {
        Statement::Reboot(found.group(0))
    }),
    ("@@ crashes/crash restarts/restart", |found| {
        Statement::Reboot(found.group(0))
    }),
    ("@@ takes/take [a] snapshot/snapshots", |found| {
        Statement::Snapshot(found.group(0))
    }),
    ("@@ snapshots", |found| Statement::Snapshot(found.group(0))),
    ("[the network] heal/heals", |_| Statement::Split(Vec::new())),
    ("@@ [still] leads/lead [in] [term #]", |found| {
        found.role(RoleKind::Leader)
    }),
    ("@@ is/are [a/the] leader/leaders [in/of term #]", |found| {
        found.role(RoleKind::Leader)
    }),
    ("@@ is/are [a] follower/followers [in term #]", |found| {
        found.role(RoleKind::Follower)
    }),
    ("@@ is/are [a] candidate/candidates [in term #]", |found| {
        found.role(RoleKind::Candidate)
    }),
    ("nobody leads", |_| {
        Statement::Claim(Claim::NotLeading(Group::new()))
    }),
    ("@@ does/do not lead", |found| {
        Statement::Claim(Claim::NotLeading(found.group(0)))
    }),
    ("@@ is/are in term #", |found| {
        Statement::Claim(Claim::Term(found.group(0), found.numbers[0]))
    }),
    ("@@ has/have [the] [log] ##", |found| {
        Statement::Claim(Claim::Log(found.group(0), found.numbers))
    }),
    ("@@ has/have [an] nothing/empty [log/logs]", |found| {
        Statement::Claim(Claim::Log(found.group(0), Vec::new()))
    }),
    ("@@ stores/store $ = $", |found| {
        Statement::Claim(Claim::Stores(
            found.group(0),
            found.words[0].clone(),
            found.words[1].clone(),
        ))
    }),
    ("entry # is committed [at @@]", |found| {
        found.committed(true)
    }),
    ("entry # is not committed [at @@]", |found| {
        found.committed(false)
    }),
    ("$ = $ is committed", |found| found.committed(true)),
    ("$ = $ is not committed", |found| found.committed(false)),
    ("[the] read/get returns nothing", |_| {
        Statement::Claim(Claim::ReadReturns(None))
    }),
    ("[the] read/get returns $", |mut found| {
        Statement::Claim(Claim::ReadReturns(found.words.pop()))
    }),
    ("[the] read/get waits", |_| {
        Statement::Claim(Claim::ReadWaits)
    }),
    // New patterns go last, so that a replica with the name of a new word keeps its lines.
    ("@@ times/time out # times/time", |found| {
        Statement::TimeOut {
            replicas: found.group(0),
            term: None,
            count: found.numbers[0],
        }
    }),
    ("@ sends [a] heartbeat/heartbeats to @@", |found| {
        found.send(Payload::Heartbeat)
    }),
    ("@ sends [its] log/entries to @@", |found| {
        found.send(Payload::Any)
    }),
    ("@ sends [its/a] snapshot to @@", |found| {
        found.send(Payload::Snapshot)
    }),
    ("@ asks @@ for [a] vote/votes/pre-vote/pre-votes", |found| {
        Statement::Ask {
            candidate: found.replica(),
            voters: found.group(1),
        }
    }),
    ("@ becomes [the] leader [in/of term #] [with @@]", |found| {
        found.election(true)
    }),
    ("@ adds/promotes @@ [removes @@]", |found| {
        Statement::Change(found.change(&[Seat::Voter, Seat::Outside]))
    }),
    ("@ removes @@ [adds @@]", |found| {
        Statement::Change(found.change(&[Seat::Outside, Seat::Voter]))
    }),
    ("@ replaces @@ with/by @@", |found| {
        Statement::Change(found.change(&[Seat::Outside, Seat::Voter]))
    }),
    ("@ adds @@ as [a] learner/learners", |found| {
        Statement::Change(found.change(&[Seat::Learner]))
    }),
    ("@ demotes @@", |found| {
        Statement::Change(found.change(&[Seat::Learner]))
    }),
    ("@ removes itself", |mut found| {
        found.groups.push(found.group(0));
        Statement::Change(found.change(&[Seat::Outside]))
    }),
    ("@ changes [the] members/membership to @@", |mut found| {
        found.groups.insert(1, Group::new());
        Statement::Change(found.change(&[Seat::Outside, Seat::Voter]))
    }),
    ("cut @@ -/from @@", |found| found.links(true, true)),
    ("cut @@ -> @@", |found| found.links(false, true)),
    ("isolate @", |found| found.links(true, true)),
    ("heal @@ - @@", |found| found.links(true, false)),
    ("heal @@ -> @@", |found| found.links(false, false)),
    ("@ steps down", |found| Statement::StepDown(found.replica())),
    ("@ hands over to @", |found| found.hand_over()),
    ("@ transfers [the/its] leadership to @", |found| {
        found.hand_over()
    }),
    ("@@ loses/lose its/their disk/disks", |found| {
        found.lose(Loss::Everything, false)
    }),
    ("wipe @@", |found| found.lose(Loss::Everything, false)),
    ("@@ is/are wiped", |found| {
        found.lose(Loss::Everything, false)
    }),
    (
        "@@ restarts/restart with [an/a] empty/wiped disk/disks",
        |found| found.lose(Loss::Everything, true),
    ),
    ("@@ loses/lose its/their vote/votes", |found| {
        found.lose(Loss::Vote, false)
    }),
    ("@@ loses/lose # entries/entry", |found| {
        found.lose(Loss::Entries(found.numbers[0]), false)
    }),
    ("[the] members [at @@] are/is @@", |mut found| {
        let test = ConfigurationTest::Members(found.groups.pop().unwrap_or_default());
        found.configuration(test)
    }),
    ("[the] voters [at @@] are/is @@", |mut found| {
        let test = ConfigurationTest::Voters(found.groups.pop().unwrap_or_default());
        found.configuration(test)
    }),
    ("[the] configuration [at @@] is [not] joint", |found| {
        found.configuration(ConfigurationTest::Joint)
    }),
    (
        "@@ is/are [still] [not] [a] voter/voters [at @@]",
        |found| found.seats(Seat::Voter),
    ),
    (
        "@@ is/are [still] [not] [a] learner/learners [at @@]",
        |found| found.seats(Seat::Learner),
    ),
    (
        "@@ is/are [still] [not] [a] member/members [at @@]",
        |mut found| {
            found.is_negated ^= true;
            found.seats(Seat::Outside)
        },
    ),
    ("@@ is/are no longer [a] member/members [at @@]", |found| {
        found.seats(Seat::Outside)
    }),
    ("@ cannot add/promote @@", |found| {
        Statement::Claim(Claim::ChangeRefused(found.change(&[Seat::Voter])))
    }),
    ("@ cannot remove @@", |found| {
        Statement::Claim(Claim::ChangeRefused(found.change(&[Seat::Outside])))
    }),
    (
        "@@ is/are [a] pre-candidate/pre-candidates [in term #]",
        |found| found.role(RoleKind::PreCandidate),
    ),
    ("@@ is/are not [a/the] leader/leaders", |found| {
        Statement::Claim(Claim::NotLeading(found.group(0)))
    }),
    ("@@ has/have [not] voted [for @] [in term #]", |found| {
        Statement::Claim(Claim::Voted {
            voters: found.group(0),
            candidate: found.group(1).pop(),
            term: found.number(),
            holds: !found.is_negated,
        })
    }),
    ("[the] read/get is refused", |_| {
        Statement::Claim(Claim::ReadRefused)
    }),
];

pub(super) fn patterns() -> impl Iterator<Item = &'static str> {
    FORMS.iter().map(|(pattern, _)| *pattern)
}

/// True if the words have a verb of the language.
pub(super) fn has_verb(words: &[Token], with_later: bool) -> bool {
    let mut verbs = VERBS
        .iter()
        .chain(LATER_VERBS.iter().filter(|_| with_later));
    verbs.any(|(verbs, _)| words.iter().any(|word| word.is(verbs)))
}

/// True if a name would be mistaken for a word of the language.
pub(super) fn is_keyword(name: &str) -> bool {
    let patterns = patterns().chain(["all and everybody lost once split"]);
    let mut words = patterns.flat_map(|pattern| pattern.split([' ', '/', '[', ']']));
    // The article is never in a place where a name could be.
    name.len() > 1 && words.any(|word| word.eq_ignore_ascii_case(name))
}

/// Reads a line that is neither a caption nor a setting.
pub(super) fn statement(line: &str, names: &[String]) -> Result<(Statement, Delivery), Text> {
    let ends_in_name = names.iter().any(|name| line.ends_with(name));
    let words = tokens(if ends_in_name {
        line
    } else {
        line.trim_end_matches(['.', '。'])
    })?;
    let mut matcher = Matcher {
        names,
        accepts_strangers: false,
    };
    if let Some((found, make)) = matcher.find(&words) {
        return Ok((make(found.checked()?), Delivery::default()));
    }
    if words.len() > 1 && words[0].is("split") {
        return Ok((split(&words[1..], names)?, Delivery::default()));
    }
    let (rest, delivery) = take_delivery(&words);
    if let Some((found, make)) = matcher.find(rest) {
        let statement = make(found.checked()?);
        return match statement {
            Statement::Ask { .. } | Statement::Send { .. } => Ok((statement, delivery)),
            Statement::HandOver { .. } if delivery.request != MessageFate::Arrives => {
                Ok((statement, delivery))
            }
            Statement::Request { .. } | Statement::Retry { .. }
                if delivery.request == MessageFate::Arrives
                    && delivery.reply == MessageFate::Lost =>
            {
                Ok((statement, delivery))
            }
            _ => Err(sentence!(syntax_delivery)),
        };
    }
    if let Some((found, make)) = matcher.find(&with_plain_links(line, names)?) {
        return Ok((make(found.checked()?), Delivery::default()));
    }
    // The line is wrong. If it would be right with other names, a name is the likely mistake.
    matcher.accepts_strangers = true;
    if let Some(stranger) = matcher.find(rest).and_then(|(found, _)| found.stranger) {
        let mistake = no_such_replica(&stranger, names);
        let may_join = words.iter().any(|word| word.is("adds/replaces/changes"));
        return Err(if may_join {
            mistake.then(sentence!(syntax_spares))
        } else {
            mistake
        });
    }
    let example = example_for(&words).unwrap_or_else(|| sentence!(syntax_examples));
    Err(sentence!(syntax_unknown, line = excerpt(line), example).then(sentence!(syntax_no_timers)))
}

/// Returns the words of a line, with `A - B` in place of `A-B`, `A – B` and `A <-> B`.
fn with_plain_links(line: &str, names: &[String]) -> Result<Vec<Token>, Text> {
    let mut line = line.trim_end_matches(['.', '。']).to_owned();
    for sign in ["<->", "↔", "–", "—", "--"] {
        line = line.replace(sign, " - ");
    }
    for name in names {
        line = line.replace(&format!(" {name}-"), &format!(" {name} - "));
    }
    tokens(&line)
}

/// Returns the replica that a word names.
pub(super) fn replica(word: &Token, names: &[String]) -> Result<ReplicaId, Text> {
    find_name(word, names).ok_or_else(|| no_such_replica(&word.text, names))
}

/// Letter case counts only among names that differ in nothing else.
fn find_name(word: &Token, names: &[String]) -> Option<ReplicaId> {
    let replicas = || (1..).map(ReplicaId).zip(names);
    let exact = replicas().find(|(_, name)| **name == word.text);
    let (id, _) =
        exact.or_else(|| replicas().find(|(_, name)| name.eq_ignore_ascii_case(&word.text)))?;
    Some(id)
}

fn no_such_replica(name: &str, names: &[String]) -> Text {
    let mistake = sentence!(
        syntax_stranger,
        name,
        names = Text::list(Join::Items, names)
    );
    if names.iter().any(|name| name.contains(' ')) {
        return mistake.then(sentence!(syntax_spaces));
    }
    mistake
}

fn example_for(words: &[Token]) -> Option<Text> {
    let (verbs, examples) = LATER_VERBS
        .iter()
        .chain(&VERBS)
        .find(|(verbs, _)| words.iter().any(|word| word.is(verbs)))?;
    let example = Text::list(Join::Or, examples.iter().map(|line| format!("`{line}`")));
    Some(match *verbs {
        "returns/waits" => sentence!(syntax_after_read, example),
        "has/have" => sentence!(syntax_with_terms, example),
        _ => example,
    })
}

fn split(words: &[Token], names: &[String]) -> Result<Statement, Text> {
    let mut groups = vec![Group::new()];
    for word in words {
        if word.is("|/from") || word.text == "/" {
            groups.insert(0, Group::new());
            continue;
        }
        let id = replica(word, names)?;
        if groups.iter().any(|group| group.contains(&id)) {
            return Err(sentence!(syntax_side_twice, name = word.text));
        }
        groups[0].push(id);
    }
    groups.retain(|group| !group.is_empty());
    if groups
        .first()
        .is_none_or(|group| group.len() == names.len())
    {
        return Err(sentence!(syntax_split));
    }
    Ok(Statement::Split(groups))
}

fn take_delivery(mut words: &[Token]) -> (&[Token], Delivery) {
    let mut delivery = Delivery::default();
    if let [rest @ .., last] = words
        && last.is("lost/delayed")
    {
        let fate = if last.is("lost") {
            MessageFate::Lost
        } else {
            MessageFate::Delayed
        };
        delivery.once = true;
        match rest {
            [rest @ .., noun] if noun.is("reply/replies") => (words, delivery.reply) = (rest, fate),
            _ => (words, delivery.request) = (rest, fate),
        }
    }
    if let [rest @ .., last] = words
        && last.is("once")
    {
        (words, delivery.once) = (rest, true);
    }
    (words, delivery)
}

/// The words that match the placeholders of a pattern, in order.
#[derive(Default)]
struct Matches {
    groups: Vec<Group>,
    numbers: Vec<u64>,
    words: Vec<String>,
    /// The first word that is in the place of a name, but is none.
    stranger: Option<String>,
    /// True if the pattern has matched the word `not`.
    is_negated: bool,
}

impl Matches {
    fn checked(self) -> Result<Self, Text> {
        if self.numbers.iter().any(|&number| number > NUMBER_MAX) {
            return Err(sentence!(syntax_number, most = NUMBER_MAX));
        }
        Ok(self)
    }

    fn replica(&self) -> ReplicaId {
        self.groups[0][0]
    }

    fn group(&self, place: usize) -> Group {
        self.groups.get(place).cloned().unwrap_or_default()
    }

    fn number(&self) -> Option<u64> {
        self.numbers.first().copied()
    }

    fn operation(&self) -> Operation {
        let key = self.words[0].clone();
        match self.words.get(1).cloned() {
            Some(value) => Operation::Put { key, value },
            None => Operation::Get { key },
        }
    }

    fn election(&self, wins: bool) -> Statement {
        Statement::Elect {
            candidate: self.replica(),
            voters: self.group(1),
            term: self.number(),
            wins,
        }
    }

    fn send(&self, payload: Payload) -> Statement {
        Statement::Send {
            leader: self.replica(),
            followers: self.group(1),
            through: self.number(),
            payload,
        }
    }

    fn change(&self, seats: &[Seat]) -> Change {
        let groups = self.groups[1..].iter().cloned();
        Change {
            leader: self.replica(),
            seats: groups.zip(seats.iter().copied()).collect(),
        }
    }

    fn links(&self, both_ways: bool, cuts: bool) -> Statement {
        Statement::Links {
            from: self.group(0),
            to: self.group(1),
            both_ways,
            cuts,
        }
    }

    fn hand_over(&self) -> Statement {
        Statement::HandOver {
            leader: self.replica(),
            successor: self.groups[1][0],
        }
    }

    fn lose(&self, loss: Loss, restarts: bool) -> Statement {
        Statement::Lose {
            replicas: self.group(0),
            loss,
            restarts,
        }
    }

    fn seats(mut self, seat: Seat) -> Statement {
        let test = ConfigurationTest::Seats(self.groups.remove(0), seat);
        self.configuration(test)
    }

    fn configuration(mut self, test: ConfigurationTest) -> Statement {
        Statement::Claim(Claim::Configuration {
            at: self.groups.pop(),
            test,
            holds: !self.is_negated,
        })
    }

    fn request(&self) -> Statement {
        Statement::Request {
            at: self.replica(),
            operation: self.operation(),
        }
    }

    fn append(&self) -> Statement {
        let command = (!self.words.is_empty()).then(|| self.words.join("="));
        Statement::Append {
            leader: self.replica(),
            count: self.number().unwrap_or(1),
            command,
        }
    }

    fn role(&self, role: RoleKind) -> Statement {
        Statement::Claim(Claim::Role {
            replicas: self.group(0),
            role,
            term: self.number(),
        })
    }

    fn committed(&self, holds: bool) -> Statement {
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

struct Matcher<'a> {
    names: &'a [String],
    /// True if any word but a keyword passes for a name.
    accepts_strangers: bool,
}

impl Matcher<'_> {
    fn find(&self, words: &[Token]) -> Option<(Matches, Constructor)> {
        FORMS
            .iter()
            .find_map(|&(pattern, make)| Some((self.matches(pattern, words)?, make)))
    }

    /// Matches the rest of the pattern first, so each placeholder puts its words before the later ones.
    fn matches(&self, pattern: &str, words: &[Token]) -> Option<Matches> {
        let pattern = pattern.trim_start_matches([' ', ']']);
        if let Some(inside) = pattern.strip_prefix('[') {
            return self
                .matches(inside, words)
                .or_else(|| self.matches(inside.split_once(']')?.1, words));
        }
        let (item, pattern) = pattern.split_at(pattern.find([' ', ']']).unwrap_or(pattern.len()));
        let Some((first, rest)) = words.split_first() else {
            return item.is_empty().then(Matches::default);
        };
        match item {
            "@@" if first.is("all/everybody/everyone")
                && find_name(first, self.names).is_none() =>
            {
                let mut found = self.matches(pattern, rest)?;
                found.groups.insert(0, Group::new());
                Some(found)
            }
            "@" => self.names_then(1, pattern, words),
            "@@" => self.names_then(2 * self.names.len(), pattern, words),
            "#" | "##" if !first.is_quoted => {
                let count = if item == "#" { 1 } else { words.len() };
                let number = |word: &Token| word.text.trim_matches(['[', ']']).parse().ok();
                let numbers: Vec<u64> = words[..count].iter().map(number).collect::<Option<_>>()?;
                let found = self.matches(pattern, &words[count..])?;
                Some(Matches { numbers, ..found })
            }
            "$" if !first.is("=") => {
                let mut found = self.matches(pattern, rest)?;
                found.words.insert(0, first.text.clone());
                Some(found)
            }
            // The tokens spell an arrow as two words.
            "->" if first.is("sends") && rest.first()?.is("to") => {
                self.matches(pattern, &rest[1..])
            }
            "not" if first.is(item) => Some(Matches {
                is_negated: true,
                ..self.matches(pattern, rest)?
            }),
            _ => first.is(item).then(|| self.matches(pattern, rest))?,
        }
    }

    /// Matches up to `count_max` names, and then the pattern.
    fn names_then(&self, count_max: usize, pattern: &str, words: &[Token]) -> Option<Matches> {
        let (mut group, mut stranger) = (Group::new(), None);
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
