//! Pairs the requests that were sent with those that arrived, and finds the lost ones.
//!
//! A request that was not seen to arrive counts as lost only if a logged fault was in its way, or if its link fell
//! silent in a log that otherwise has every arrival. A failed call is no evidence: perhaps only its reply was lost.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::{Lost, Message};

use super::calls::{Kind, Step};
use super::claims::Claim;
use super::reigns::Reign;
use super::thresholds::{
    ARRIVALS_MIN, DELAY_MAX_US, IN_FLIGHT_US, MOMENT_US, NEARLY_ALL_PERCENT, SILENT_REQUESTS_MIN,
};
use super::{Said, known_lane, lane};
use crate::draft::Draft;
use crate::text::short;
use crate::traffic::{FaultIndex, Link};

/// The requests from one server to another.
#[derive(Default)]
struct Requests<'a> {
    sent: Vec<Request<'a>>,
    /// The arrivals that belong to no logged request.
    unpaired: Vec<Request<'a>>,
    /// The times at which the link may have worked: all arrivals, and other lines in which one of the two
    /// servers names the other.
    contacts_us: Vec<u64>,
}

struct Request<'a> {
    kind: Kind,
    line: &'a Said<'a>,
    arrived_us: Option<u64>,
    lost: Option<Lost>,
}

impl<'a> Request<'a> {
    fn new(kind: Kind, line: &'a Said<'a>, arrived_us: Option<u64>) -> Self {
        Self {
            kind,
            line,
            arrived_us,
            lost: None,
        }
    }
}

type Links<'a> = BTreeMap<Link, Requests<'a>>;

/// Adds the messages to the draft.
pub(super) fn add(draft: &mut Draft, said: &[Said], reigns: &[Reign]) {
    let mut links = links(draft, said);
    blame_faults(draft, &mut links);
    blame_silence(&mut links, said, reigns);
    for (Link { from, to }, link) in links {
        let mut wordings = commonest_wordings(&link.sent);
        // If the sends of a kind are logged, an unpaired arrival may belong to one of them, so it must not become a
        // second message. It must also name its sender clearly: a bare number after “from” may be a term or an index.
        let mut arrivals = link.unpaired;
        arrivals.retain(|arrival| {
            !wordings.contains_key(&arrival.kind)
                && arrival.line.call.is_some_and(|call| !call.is_bare)
        });
        wordings.extend(commonest_wordings(&arrivals));
        for request in link.sent.iter().chain(&arrivals) {
            let Request {
                kind,
                line,
                arrived_us,
                lost,
            } = *request;
            if wordings[&kind] == line.wording {
                let message = Message::new(from, to, line.at_us, kind.name(), &short(line.text));
                draft.run.messages.push(Message {
                    arrived_us,
                    lost,
                    guessed: true,
                    ..message
                });
            }
        }
    }
}

/// Returns the commonest wording for each kind. Only that one is shown, because two statements may log one request.
fn commonest_wordings(requests: &[Request]) -> BTreeMap<Kind, u64> {
    let mut counts = BTreeMap::<(Kind, u64), usize>::new();
    for &Request { kind, line, .. } in requests {
        *counts.entry((kind, line.wording)).or_default() += 1;
    }
    let mut counts: Vec<_> = counts.into_iter().collect();
    counts.sort_by_key(|&(_, count)| count);
    counts.into_iter().map(|(wording, _)| wording).collect()
}

fn links<'a>(draft: &mut Draft, said: &'a [Said<'a>]) -> Links<'a> {
    let mut links = Links::new();
    let mut latest = BTreeMap::<_, &Said>::new();
    // For each link and kind, the indexes of the requests that have not arrived.
    let mut pending = BTreeMap::<_, Vec<usize>>::new();
    for line in said {
        let Some(call) = line.call else { continue };
        let names_new_server = !call.is_bare && matches!(call.step, Step::Sends(_));
        let peer = if names_new_server {
            Some(lane(draft, call.peer))
        } else {
            known_lane(draft, call.peer)
        };
        let Some(peer) = peer.filter(|&peer| peer != line.node) else {
            continue;
        };
        // Skip a line that repeats a send or arrival just logged, either as an exact copy or from another log
        // statement. Both lines are about one request.
        let key = (line.node, peer, call.step);
        let same_step_us = match call.step {
            Step::Sends(_) => IN_FLIGHT_US,
            _ => MOMENT_US,
        };
        if latest.get(&key).is_some_and(|first| {
            let is_copy = (first.at_us, first.text) == (line.at_us, line.text);
            is_copy || first.wording != line.wording && line.at_us <= first.at_us + same_step_us
        }) {
            continue;
        }
        // Some programs log a reply as if it were a request in the other direction. So don't count a send
        // just after an arrival from that peer, or an unexpected arrival just after a send to it.
        let was_logged = |step, within_us: u64| {
            let earlier = latest.get(&(line.node, peer, step));
            earlier.is_some_and(|earlier| line.at_us <= earlier.at_us + within_us)
        };
        let is_awaited = |kind| {
            let request = latest.get(&(peer, line.node, Step::Sends(kind)));
            request.is_some_and(|request| line.at_us <= request.at_us + IN_FLIGHT_US)
        };
        let step = match call.step {
            Step::Sends(kind) if was_logged(Step::Receives(kind), MOMENT_US) => Step::Mentions,
            Step::Receives(kind)
                if was_logged(Step::Sends(kind), DELAY_MAX_US) && !is_awaited(kind) =>
            {
                Step::Mentions
            }
            step => step,
        };
        latest.insert((line.node, peer, step), line);
        let link = |from, to| Link { from, to };
        let (outgoing, incoming) = (link(line.node, peer), link(peer, line.node));
        match step {
            Step::Sends(kind) => {
                let sent = &mut links.entry(outgoing).or_default().sent;
                pending
                    .entry((outgoing, kind))
                    .or_default()
                    .push(sent.len());
                sent.push(Request::new(kind, line, None));
                continue;
            }
            Step::Receives(kind) => {
                let link = links.entry(incoming).or_default();
                let place = pending.entry((incoming, kind)).or_default().pop();
                match place
                    .filter(|&place| line.at_us <= link.sent[place].line.at_us + DELAY_MAX_US)
                {
                    Some(place) => link.sent[place].arrived_us = Some(line.at_us),
                    None => link
                        .unpaired
                        .push(Request::new(kind, line, Some(line.at_us))),
                }
            }
            Step::Mentions => links
                .entry(outgoing)
                .or_default()
                .contacts_us
                .push(line.at_us),
        }
        links
            .entry(incoming)
            .or_default()
            .contacts_us
            .push(line.at_us);
    }
    links
}

/// Marks the requests that never arrived as lost if a fault blocked their link. But if any request arrived
/// despite a guessed fault, the log was misread, so all guessed faults are removed first.
fn blame_faults(draft: &mut Draft, links: &mut Links) {
    let faults = &draft.run.faults;
    let fault_index = FaultIndex::of(faults);
    let is_contradicted = links.iter().any(|(&Link { from, to }, link)| {
        let requests = link.sent.iter().chain(&link.unpaired);
        let mut arrivals_us = requests.filter_map(|request| request.arrived_us);
        arrivals_us.any(|us| {
            let mut crossed = fault_index
                .between(from, to, us)
                .into_iter()
                .map(|place| &faults[place]);
            crossed.any(|fault| fault.guessed && fault.from_us + IN_FLIGHT_US < us)
        })
    });
    if is_contradicted {
        draft.remove_guessed_faults();
    }
    let mut faults = draft.take_faults();
    faults.retain(|fault| fault.from_us < fault.until_us);
    let fault_index = FaultIndex::of(&faults);
    draft.run.faults = faults;
    for (&Link { from, to }, link) in links {
        for request in link
            .sent
            .iter_mut()
            .filter(|request| request.arrived_us.is_none())
        {
            request.lost = fault_index.loss(from, to, request.line.at_us);
        }
    }
}

/// Marks requests as lost if several in a row on one link never arrived, and an election occurred meanwhile.
/// This applies only to the kinds of request whose arrivals are otherwise nearly always logged.
fn blame_silence(links: &mut Links, said: &[Said], reigns: &[Reign]) {
    let elections = said
        .iter()
        .filter(|line| matches!(line.claim, Some(Claim::Campaigns | Claim::Wins)));
    let elections_us: Vec<u64> = elections.map(|line| line.at_us).collect();
    // For each kind, the number of requests that arrived, and the number that are missing without a reason.
    let mut counts = BTreeMap::<Kind, (usize, usize)>::new();
    let mut silent = Vec::new();
    let mut heard = BTreeSet::new();
    for (&Link { from, .. }, link) in links.iter_mut() {
        let contacts_us = &link.contacts_us;
        let contacts_before =
            |request: &Request| contacts_us.partition_point(|&us| us < request.line.at_us);
        let is_one_silence = |one: &Request, next: &Request| {
            one.arrived_us.is_none()
                && next.arrived_us.is_none()
                && contacts_before(one) == contacts_before(next)
        };
        for silence in link.sent.chunk_by_mut(is_one_silence) {
            let (from_us, until_us) =
                (silence[0].line.at_us, silence[silence.len() - 1].line.at_us);
            let next_us = elections_us.get(elections_us.partition_point(|&us| us <= from_us));
            let is_explained =
                silence.len() >= SILENT_REQUESTS_MIN && next_us.is_some_and(|&us| us <= until_us);
            for request in silence.iter_mut().filter(|request| request.lost.is_none()) {
                let (arrived, missing) = counts.entry(request.kind).or_default();
                if request.arrived_us.is_some() {
                    *arrived += 1;
                    heard.insert((from, request.kind, request.line.at_us));
                } else if !is_explained {
                    *missing += 1;
                } else if request.line.at_us + IN_FLIGHT_US < until_us {
                    // Mark only the requests well before the end of the silence. The last ones may have
                    // arrived, and been rejected without a log line.
                    silent.push(request);
                }
            }
        }
    }
    counts.retain(|_, &mut (arrived, missing)| {
        arrived >= ARRIVALS_MIN && arrived * 100 >= (arrived + missing) * NEARLY_ALL_PERCENT
    });
    // Check that followers log the arrival of heartbeats at all. A new leader can reach its voters, so its
    // first heartbeats must appear as arrivals.
    let is_heard = |reign: &Reign| {
        let at = |us| (reign.node, Kind::Append, us);
        heard
            .range(at(reign.from_us)..at(reign.from_us + IN_FLIGHT_US))
            .next()
            .is_some()
    };
    if reigns.is_empty() || !reigns.iter().all(is_heard) {
        counts.remove(&Kind::Append);
    }
    for request in silent
        .into_iter()
        .filter(|request| counts.contains_key(&request.kind))
    {
        request.lost = Some(Lost::Unknown);
    }
}
