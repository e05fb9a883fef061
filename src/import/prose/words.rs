//! A line as words. `sendAppendEntries->S2` has six: send, append, entries, an arrow, s, and 2.

use raftarium_judge::run::Role;

use super::SERVERS_MAX;
use crate::text::start;

/// What a word means, of the few hundred that matter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Word {
    Number(u64),
    /// Stands before the number of a server.
    Server,
    /// `C`, `F` or `L`: a role's letter may take the place of the `S`.
    Initial(Role),
    /// Several servers: “all”, “peers”.
    All,
    Broadcast,
    Update,
    Reset,
    /// The end of “2nd”.
    Ordinal,
    Timeout,
    Client,
    Myself,
    Term,
    Current,
    /// Makes the term behind it that of an entry.
    Previous,
    State,
    Leader,
    Candidate,
    Follower,
    Become,
    Is,
    /// “I”, or “I'm”.
    Me,
    Turn,
    Return,
    Win,
    Step,
    Down,
    Demote,
    Out,
    True,
    False,
    Start,
    Election,
    Timer,
    Pre,
    Vote,
    Append,
    Heartbeat,
    Entries,
    Snapshot,
    Request,
    Rpc,
    Reply,
    Grant,
    Reject,
    Success,
    Send,
    Receive,
    Right,
    Left,
    To,
    For,
    From,
    In,
    Fail,
    Lost,
    Not,
    /// What follows has not happened yet.
    Maybe,
    Disconnect,
    Connect,
    Crash,
    Restart,
    /// Says nothing: “a”, “the”.
    Filler,
    Other,
}

#[expect(
    clippy::match_same_arms,
    reason = "a long list of words takes several arms"
)]
fn english(word: &str) -> Word {
    match word {
        "id" | "instance" | "kvserver" | "machine" | "me" | "n" | "node" | "p" | "peer" | "r"
        | "raft" | "replica" | "rf" | "s" | "serv" | "serve" | "server" | "sever" | "srv"
        | "svr" => Word::Server,
        "kv" | "kvs" => Word::Server,
        "c" => Word::Initial(Role::Candidate),
        "f" => Word::Initial(Role::Follower),
        "l" => Word::Initial(Role::Leader),
        "all" | "followers" | "nodes" | "others" | "peers" | "servers" => Word::All,
        "bcast" | "broadcast" | "broadcasting" | "broadcasts" => Word::Broadcast,
        "update" | "updated" | "updates" | "updating" => Word::Update,
        "reset" | "reseting" | "resets" | "resetting" => Word::Reset,
        "nd" | "rd" | "st" | "th" => Word::Ordinal,
        "being" | "enter" | "entered" | "entering" | "enters" => Word::Become,
        "timed" | "timeout" => Word::Timeout,
        "getting" | "recive" | "recived" | "recevied" | "recieves" | "recvd" | "rcvd" => {
            Word::Receive
        }
        "yes" | "accept" | "accepted" | "accepting" | "accepts" => Word::Grant,
        "clerk" | "client" | "clnt" | "cmd" | "command" => Word::Client,
        "itself" | "myself" | "own" | "self" => Word::Myself,
        "currentterm" | "t" | "term" => Word::Term,
        "cur" | "curr" | "current" | "my" => Word::Current,
        "conflict" | "included" | "last" | "old" | "prev" => Word::Previous,
        "role" | "state" | "status" => Word::State,
        "leader" => Word::Leader,
        "candidate" => Word::Candidate,
        "follower" => Word::Follower,
        "be" | "became" | "becames" | "become" | "becomes" | "becoming" | "now" => Word::Become,
        "am" | "is" => Word::Is,
        "i" | "i'm" | "im" => Word::Me,
        "move" | "moved" | "moves" | "moving" | "upgrade" | "upgraded" | "upgrades" => Word::Turn,
        "back" | "change" | "changed" | "changes" | "changing" | "convert" | "converted"
        | "converting" | "converts" => Word::Turn,
        "degrade" | "degraded" | "demote" | "demoted" | "demotes" | "stepdown" => Word::Demote,
        "true" => Word::True,
        "false" => Word::False,
        "return" | "returning" | "returns" => Word::Return,
        "out" => Word::Out,
        "promote" | "promoted" | "revert" | "reverting" | "reverts" => Word::Turn,
        "switch" | "switched" | "switches" | "switching" | "transfer" | "transit"
        | "transition" | "transitioned" => Word::Turn,
        "transitioning" | "transitions" | "turn" | "turned" | "turning" | "turns" => Word::Turn,
        "chosen" | "elected" | "selected" | "win" | "wins" | "won" => Word::Win,
        "step" | "stepped" | "stepping" | "steps" => Word::Step,
        "down" => Word::Down,
        "attempting" | "begin" | "begins" | "kick" | "kicks" | "start" | "started" | "starting"
        | "starts" => Word::Start,
        "initiate" | "initiates" | "initiating" | "raise" | "raises" | "raising" => Word::Start,
        "elect" | "election" => Word::Election,
        "loop" | "ticker" | "time" | "timer" => Word::Timer,
        "pre" | "prevote" => Word::Pre,
        "requestvote" | "rv" | "vote" | "voted" | "votes" | "voting" => Word::Vote,
        "ae" | "app" | "append" | "appendentries" | "appendentry" | "appends" | "pli" | "apent"
        | "appent" | "replicate" | "replicating" => Word::Append,
        "hb" | "hbt" | "heart" | "heartbeat" | "heartbeated" | "heartbeats" => Word::Heartbeat,
        "entries" | "entry" | "log" | "logs" => Word::Entries,
        "installsnapshot" | "snapshot" => Word::Snapshot,
        "ask" | "asked" | "asking" | "asks" | "req" | "request" | "requesting" | "requests" => {
            Word::Request
        }
        "call" | "rpc" => Word::Rpc,
        "ack" | "replied" | "replies" | "reply" | "replying" | "res" | "resp" | "respond"
        | "response" | "result" => Word::Reply,
        "give" | "gives" | "grant" | "granted" | "granting" | "grants" => Word::Grant,
        "denied" | "denies" | "deny" | "denying" | "refuse" | "refused" | "refuses"
        | "refusing" => Word::Reject,
        "reject" | "rejected" | "rejecting" | "rejects" => Word::Reject,
        "ok" | "succeed" | "succeeded" | "succeeds" | "success" | "successful" | "successfully" => {
            Word::Success
        }
        "send" | "sending" | "sends" | "sent" => Word::Send,
        "get" | "gets" | "got" | "handle" | "handling" | "rcv" | "receive" | "received"
        | "receives" | "receiving" => Word::Receive,
        "recieve" | "recieved" | "recv" => Word::Receive,
        "into" | "to" => Word::To,
        "for" => Word::For,
        "form" | "from" => Word::From,
        "at" | "in" => Word::In,
        "error" | "fail" | "failed" | "fails" | "failure" => Word::Fail,
        "dropped" | "lost" | "unreachable" => Word::Lost,
        "abort" | "already" | "can't" | "cannot" | "couldn't" | "didn't" | "doesn't" | "don't"
        | "isn't" | "no" | "not" => Word::Not,
        "skip" | "stop" | "unable" | "won't" => Word::Not,
        "before" | "check" | "if" | "may" | "tries" | "try" | "trying" | "wait" | "waiting"
        | "want" | "wants" => Word::Maybe,
        "disconnect" | "disconnected" | "disconnecting" | "disconnects" => Word::Disconnect,
        "connect" | "connected" | "connecting" | "reconnect" | "reconnected" | "reconnecting"
        | "rejoin" | "rejoins" => Word::Connect,
        "crash" | "crashed" | "crashes" | "crashing" | "kill" | "killed" | "shutdown" => {
            Word::Crash
        }
        "initialize" | "initializing" | "initialised" => Word::Restart,
        "init" | "initialized" | "made" | "make" | "reboot" | "restart" | "restarted"
        | "restarting" | "restarts" => Word::Restart,
        "a" | "an" | "args" | "as" | "has" | "new" | "the" => Word::Filler,
        _ => Word::Other,
    }
}

/// Arrows, and Chinese, in which many of the course's public logs are written.
const SIGNS: &[(&str, Word)] = &[
    ("->", Word::Right),
    ("=>", Word::Right),
    ("→", Word::Right),
    ("<-", Word::Left),
    ("←", Word::Left),
    ("节点", Word::Server),
    ("服务器", Word::Server),
    ("任期", Word::Term),
    ("成为", Word::Become),
    ("变为", Word::Become),
    ("变成", Word::Become),
    ("转为", Word::Become),
    ("晋升", Word::Become),
    ("选举成功", Word::Win),
    ("当选", Word::Win),
    ("领导", Word::Leader),
    ("候选", Word::Candidate),
    ("跟随", Word::Follower),
    ("开始", Word::Start),
    ("发起", Word::Start),
    ("选举", Word::Election),
    ("投票", Word::Vote),
    ("要票", Word::Vote),
    ("拉票", Word::Vote),
    ("日志", Word::Entries),
    ("快照", Word::Snapshot),
    ("结果", Word::Reply),
    ("响应", Word::Reply),
    ("超时", Word::Timeout),
    ("为", Word::Is),
    ("心跳", Word::Heartbeat),
    ("发送", Word::Send),
    ("收到", Word::Receive),
    ("请求", Word::Request),
    ("回复", Word::Reply),
    ("拒绝", Word::Reject),
    ("向", Word::To),
    ("给", Word::To),
    ("来自", Word::From),
    ("不", Word::Not),
    ("未", Word::Not),
    ("没", Word::Not),
    ("断开", Word::Disconnect),
    ("重连", Word::Connect),
];

pub(super) struct Words {
    pub(super) all: Vec<Word>,
    /// A bit for each word: whether it is in one name with the word before, as `Term` is in `args.lastTerm`.
    glued: u64,
    /// A bit for each word: whether a comma or the like stands before it.
    parted: u64,
    /// The same for all lines that one statement prints: it is made of their first words, without numbers and roles.
    pub(super) statement: u64,
    /// The same for all lines that one statement prints, as long as the same numbers are 0.
    pub(super) shape: u64,
}

impl Words {
    pub(super) fn of(line: &str) -> Self {
        /// What a line means is said by then; the rest is its data.
        const WORDS_MAX: usize = 40;
        let line = line.trim_start();
        let mut words = Self {
            all: Vec::with_capacity(WORDS_MAX),
            glued: 0,
            parted: 0,
            statement: 0,
            shape: 0,
        };
        let read = words.read(start(line, 300), WORDS_MAX);
        // The peer may stand behind the data: `sends {…} to S2`.
        let mut last = (read..line.len()).rev().take(30);
        if let Some(at) = last
            .find(|&it| matches!(line.as_bytes()[it], b'}' | b']'))
            .map(|it| it + 1)
            .or(Some(read).filter(|it| it + 30 > line.len()))
            && let Some(tail) = line.get(at..)
        {
            words.read(tail, WORDS_MAX + 6);
        }
        words
    }

    /// Adds words until there are so many. Returns how many bytes that took.
    fn read(&mut self, line: &str, words_max: usize) -> usize {
        let (bytes, lower) = (line.as_bytes(), line.to_ascii_lowercase());
        let (mut at, mut is_glued) = (0, false);
        while at < bytes.len() && self.all.len() < words_max {
            let rest = &bytes[at..];
            let (word, length) = if rest[0].is_ascii_digit() {
                let length = rest.iter().take_while(|it| it.is_ascii_digit()).count();
                let is_negative = line[..at].ends_with('-') && is_minus(&bytes[..at]);
                (
                    line[at..at + length]
                        .parse()
                        .ok()
                        .filter(|_| !is_negative)
                        .map_or(Word::Other, Word::Number),
                    length,
                )
            } else if rest[0].is_ascii_alphabetic() {
                let length = word_length(rest);
                // A place in the source says nothing: `raft.go:120`.
                if let [b'.', b'g', b'o', b':', number @ ..] = &rest[length..] {
                    at += length
                        + ".go:".len()
                        + number.iter().take_while(|it| it.is_ascii_digit()).count();
                    continue;
                }
                match rest {
                    // “At term”, run together.
                    [b'A', b'T', b'0'..=b'9', ..] => (Word::Term, length),
                    _ => (english(&lower[at..at + length]), length),
                }
            } else if let Some(sign) = sign(rest) {
                sign
            } else {
                is_glued &= matches!(rest[0], b'_' | b'.');
                let parts = matches!(rest, [b',' | b';' | b'!', ..] | [b'.', b' ', ..])
                    || rest.starts_with("，".as_bytes());
                self.parted |= u64::from(parts) << self.all.len();
                at += if rest.starts_with(b"'s ") { 2 } else { 1 };
                continue;
            };
            let is_name = rest[0].is_ascii_alphanumeric();
            self.glued |= u64::from(is_glued && is_name) << self.all.len();
            self.push(word, rest[0], length);
            (at, is_glued) = (at + length, is_name);
        }
        at
    }

    fn push(&mut self, word: Word, first: u8, length: usize) {
        if self.all.len() < 12
            && !matches!(
                word,
                Word::True
                    | Word::False
                    | Word::Number(_)
                    | Word::Leader
                    | Word::Candidate
                    | Word::Follower
            )
        {
            self.statement =
                (self.statement ^ (length as u64) << 8 ^ u64::from(first)).wrapping_mul(65_599);
        }
        let mark = match (self.all.last(), word) {
            (
                None | Some(Word::Server | Word::Initial(_) | Word::To | Word::Right),
                Word::Number(_),
            ) => 0,
            (_, Word::Number(number)) => number.min(1),
            _ => length as u64 + 1,
        };
        // A list of entries has one shape, however long it is.
        if !matches!(
            (&self.all[..], word),
            ([.., Word::Number(_), Word::Number(_)], Word::Number(_))
        ) {
            self.shape = self.shape.wrapping_mul(31).wrapping_add(mark);
        }
        self.all.push(word);
    }

    /// The word at a place. Outside of the line, all is [`Word::Other`].
    pub(super) fn at(&self, place: usize) -> Word {
        self.all.get(place).copied().unwrap_or(Word::Other)
    }

    /// Up to so many words before a place.
    pub(super) fn before(&self, place: usize, count: usize) -> &[Word] {
        &self.all[place.saturating_sub(count)..place]
    }

    pub(super) fn is_glued(&self, place: usize) -> bool {
        self.glued >> place & 1 == 1
    }

    pub(super) fn is_parted(&self, place: usize) -> bool {
        self.parted >> place & 1 == 1
    }

    pub(super) fn has(&self, word: Word) -> bool {
        self.all.contains(&word)
    }

    /// The server that is named by the two words from a place on: `S2`, `peer=2`, `Leader 2`.
    pub(super) fn server(&self, place: usize) -> Option<u64> {
        let Word::Number(number @ ..SERVERS_MAX) = self.at(place + 1) else {
            return None;
        };
        let names = match self.at(place) {
            Word::Server | Word::Leader | Word::Candidate | Word::Follower => true,
            Word::Initial(_) => self.is_glued(place + 1),
            _ => false,
        };
        // `rf.me=2` and `G100S2` name it, `leaderId=2` names another.
        let is_whole = !self.is_glued(place)
            || matches!(self.before(place, 1), [Word::Server | Word::Number(_)]);
        (names && is_whole).then_some(number)
    }
}

/// Whether the dash with which a text ends is a minus, as in `S-1`, and no hyphen, as in `node-1`.
fn is_minus(text: &[u8]) -> bool {
    !matches!(text, [.., b'a'..=b'z' | b'-' | b'<' | b'0'..=b'9', _])
}

fn sign(text: &[u8]) -> Option<(Word, usize)> {
    if !matches!(text[0], b'-' | b'=' | b'<' | 0xe0..) {
        return None;
    }
    SIGNS
        .iter()
        .find(|it| text.starts_with(it.0.as_bytes()))
        .map(|it| (it.1, it.0.len()))
}

/// A word ends where a capital begins the next: `RPCReply` is two.
fn word_length(text: &[u8]) -> usize {
    let capitals = text.iter().take_while(|it| it.is_ascii_uppercase()).count();
    let small = text[capitals..]
        .iter()
        .take_while(|it| it.is_ascii_lowercase())
        .count();
    if capitals > 1 && small > 1 {
        return capitals - 1;
    }
    capitals
        + small
        + if matches!(text[capitals + small..], [b'\'', b't' | b'm', ..]) {
            2
        } else {
            0
        }
}
