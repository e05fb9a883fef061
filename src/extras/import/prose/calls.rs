//! Reads what one line says about a request between two servers.

use super::claims::HEDGES;
use super::thresholds::SERVERS_MAX;
use super::words::{self, Labelled, ROLES, TERM_NOUNS, has, is, is_mark, number};
use crate::text;

const SENDS: &str = "send sends sending sent";
const RECEIVES: &str = "receiv* recv* reciev* got get gets handl*";
const ENTRIES: &str = "append* entries entry heartbeat* heart hb ae log logs";
/// Words that may occur between the verb, the kind and the peer of a request.
const REQUEST_WORDS: &str = "a an the to from -> <- rpc request* req vote rv install snapshot beat empty new \
    message msg replicating s server node peer replica at in for with is";
/// Words that show that a line is about a request's reply, result or retry, or about a request that is held
/// back. Such a line does not count as a send or an arrival.
const OUTCOMES: &str = "repl reply replie* resp* ans answer* ack* result* ret return* succe* ok done finish* \
    complet* end ends err error* timeout lost drop* but already still grant* reject* refus* accept* retry";

/// A kind of request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Vote,
    Append,
    Snapshot,
}

impl Kind {
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Vote => "RequestVote",
            Self::Append => "AppendEntries",
            Self::Snapshot => "InstallSnapshot",
        }
    }
}

/// The action that the writer of a line took on a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Step {
    Sends(Kind),
    Receives(Kind),
    /// The line names the peer in some other way, so the two may be in contact.
    Mentions,
}

/// A log line's reference to another server: which server, and whether a request was sent to it or received
/// from it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Call {
    pub(super) step: Step,
    pub(super) peer: u64,
    /// True if the peer is a number without a noun, as in “to 3”, which may also be an index.
    pub(super) is_bare: bool,
}

/// Finds the other server that a log line names, and whether the line reports sending it a request or
/// receiving one. `body` holds the words after the writer's name, `own` is the writer's number, and `line` is
/// the whole line, including printed structures.
pub(super) fn read(body: &[&str], own: Option<u64>, line: &str) -> Option<Call> {
    let words: Vec<&str> = body
        .iter()
        .copied()
        .filter(|word| !is_mark(word) || *word == "?")
        .collect();
    let Some(Peer {
        direction,
        call,
        end,
    }) = peer(&words, own)
    else {
        let kind = request(&words, RECEIVES, 0).map(Step::Receives);
        let sender = kind.zip(sender_in_data(line));
        let (step, peer) =
            sender.or_else(|| Some((Step::Mentions, words::servers(body).next()?)))?;
        return (Some(peer) != own).then_some(Call {
            step,
            peer,
            is_bare: step != Step::Mentions,
        });
    };
    let is_outgoing = is(direction, "to ->");
    let verbs = if is_outgoing { SENDS } else { RECEIVES };
    // If the line has an arrow but no verb of sending or receiving, the arrow serves as the verb.
    let verbs = if is(direction, "-> <-") && !has(&words, SENDS) && !has(&words, RECEIVES) {
        direction
    } else {
        verbs
    };
    let step = match request(&words, verbs, end) {
        Some(kind) if is_outgoing => Step::Sends(kind),
        Some(kind) => Step::Receives(kind),
        None => Step::Mentions,
    };
    Some(Call { step, ..call })
}

/// Another server that a line names.
struct Peer<'a> {
    /// The preposition or arrow before the name.
    direction: &'a str,
    call: Call,
    /// The index of the word after the name.
    end: usize,
}

/// Finds another server named after `to`, `from` or an arrow.
fn peer<'a>(words: &[&'a str], own: Option<u64>) -> Option<Peer<'a>> {
    (0..words.len())
        .filter(|&at| is(words[at], "to from -> <-"))
        .find_map(|at| {
            let name = &words[at + 1..];
            let named = words::server(name);
            let bare = || {
                Some(Labelled {
                    value: number(name.first()?)?,
                    length: 1,
                })
            };
            let Labelled {
                value: peer,
                length,
            } = named.or_else(bare)?;
            // In “entries 3 to 5” and “from 3 to 5”, the numbers are indexes.
            let follows_index =
                at > 0 && number(words[at - 1]).is_some_and(|value| Some(value) != own);
            let is_range = named.is_none()
                && (follows_index
                    || name
                        .get(1)
                        .is_some_and(|word| is(word, "to peers servers nodes")));
            let call = Call {
                step: Step::Mentions,
                peer,
                is_bare: named.is_none(),
            };
            (Some(peer) != own && peer < SERVERS_MAX && !is_range).then_some(Peer {
                direction: words[at],
                call,
                end: at + 1 + length,
            })
        })
}

fn kind(words: &[&str]) -> Option<Kind> {
    let asks_for_vote =
        has(words, "vote") && has(words, "request* req") || has(words, "rv requestvote*");
    if has(words, "snapshot installsnapshot") {
        Some(Kind::Snapshot)
    } else if asks_for_vote {
        Some(Kind::Vote)
    } else {
        has(words, ENTRIES).then_some(Kind::Append)
    }
}

/// Returns the kind of request that a line reports. The line must have one of `verbs`, a name of a request
/// and the peer, with no unknown word before them. Returns `None` if any word negates the request or refers
/// to its result.
fn request(words: &[&str], verbs: &str, peer_end: usize) -> Option<Kind> {
    let is_known = |word: &str| {
        let lists = [
            verbs,
            REQUEST_WORDS,
            ENTRIES,
            ROLES,
            TERM_NOUNS,
            "requestvote* installsnapshot",
        ];
        number(word).is_some() || lists.iter().any(|list| is(word, list))
    };
    let known = words.iter().take_while(|word| is_known(word)).count();
    let end = (peer_end..=known)
        .find(|&end| has(&words[..end], verbs) && kind(&words[..end]).is_some())?;
    // With an arrow as its only verb, a line must name the request explicitly. The word “log” is not enough,
    // since such a line is often about the state of a follower.
    let is_weak = is(verbs, "-> <-")
        && !has(
            &words[..known],
            "append* heartbeat* hb ae vote rv requestvote* install*",
        );
    // Also consider the next word, which may change the kind of request, as in “log snapshot”.
    kind(&words[..known.min(end + 1)])
        .filter(|_| !is_weak && !has(words, HEDGES) && !has(words, OUTCOMES))
}

/// Returns the sender in a printed request, by the names of the fields in Figure 2 of the paper.
fn sender_in_data(line: &str) -> Option<u64> {
    let fields = ["LeaderId:", "LeaderID:", "CandidateId:", "CandidateID:"];
    let (_, value) = fields.iter().find_map(|field| line.split_once(field))?;
    Some(text::number(value.trim_start())?.value)
}
