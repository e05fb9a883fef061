//! Ties messages to the history. The history has times but knows its clients as processes; messages know them
//! as `c4`, and often have no times. A client numbers its requests from 1, so its n-th is a worker's n-th.

use std::collections::BTreeMap;

use super::sightings::Sighting;
use crate::judge::import::draft::Draft;
use crate::judge::import::fields::{self, Fields};
use crate::judge::import::history::Call;
use crate::judge::import::text::natural;

/// By a client's name, when each of its operations was called, and when it was answered.
#[derive(Default)]
pub(super) struct Clients(BTreeMap<String, Vec<(u64, Option<u64>)>>);

pub(super) fn is_client(name: &str) -> bool {
    name.strip_prefix('c')
        .is_some_and(|it| it.parse::<u64>().is_ok())
}

impl Clients {
    /// Also gives the calls their clients' names, and their nodes. `nodes` are all that the test had, if known.
    pub(super) fn new<'a>(
        draft: &mut Draft,
        calls: &mut [Call],
        nodes: &[&str],
        sightings: impl Iterator<Item = &'a Sighting>,
    ) -> Self {
        /// More workers than a test has.
        const TRIED_MAX: usize = 200;
        let (mut requests, mut answers) = (
            BTreeMap::<_, BTreeMap<u64, &Sighting>>::new(),
            BTreeMap::new(),
        );
        for it in sightings {
            match (it.id, it.in_reply_to) {
                (Some(id @ 1..), None) if is_client(&it.from) => {
                    _ = requests
                        .entry(natural(&it.from))
                        .or_default()
                        .entry(id)
                        .or_insert(it);
                }
                (_, Some(id)) if is_client(&it.to) => {
                    _ = answers.entry((&*it.to, id)).or_insert(&it.from);
                }
                _ => {}
            }
        }
        let mut workers: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (place, call) in calls.iter_mut().enumerate() {
            workers.entry(call.worker.clone()).or_default().push(place);
            call.node = home(call, nodes).map(|it| draft.node(it));
        }
        // A worker opens its client, which takes the next number, when it first needs one.
        let mut workers: Vec<Vec<usize>> = workers.into_values().collect();
        workers.sort();
        let mut clients = Self::default();
        for ((_, _, name), requests) in requests {
            let call = |worker: &[usize], id: u64| {
                worker
                    .get(usize::try_from(id - 1).ok()?)
                    .map(|&it| &calls[it])
            };
            // The history may be cut off, so a request that it lacks says nothing.
            let fits = |worker: &[usize]| {
                let mut known = requests
                    .iter()
                    .take(TRIED_MAX)
                    .filter_map(|(&id, it)| Some((call(worker, id)?, it)))
                    .peekable();
                known.peek().is_some() && known.all(|(call, it)| is_request(call, it))
            };
            let is_away = |worker: &[usize]| {
                requests.values().next().map(|it| &*it.to) != home(&calls[worker[0]], nodes)
            };
            let fitting = workers
                .iter()
                .enumerate()
                .take(TRIED_MAX)
                .filter(|(_, it)| fits(it));
            let Some((place, _)) =
                fitting.min_by_key(|(_, it)| (it.len() < requests.len(), is_away(it)))
            else {
                continue;
            };
            let times = clients.0.entry(name.into()).or_default();
            for (id, place) in (1..).zip(workers.remove(place)) {
                let call = &mut calls[place];
                let answered = call.ended.filter(|it| it.kind != "info");
                call.worker = name.into();
                call.node = call
                    .node
                    .or_else(|| requests.get(&id).map(|it| draft.node(&it.to)));
                call.answered_by = answered
                    .and(answers.get(&(name, id)))
                    .map(|it| draft.node(it));
                times.push((call.called.at_us, answered.map(|it| it.at_us)));
            }
        }
        clients
    }

    /// When the history has a request called, or an answer heard.
    pub(super) fn time(&self, it: &Sighting) -> Option<u64> {
        let call = |client: &str, id: u64| {
            self.0
                .get(client)?
                .get(usize::try_from(id.checked_sub(1)?).ok()?)
        };
        match it.in_reply_to {
            Some(id) => call(&it.to, id)?.1,
            None => Some(call(&it.from, it.id?)?.0),
        }
    }
}

/// Jepsen deals its workers out to the nodes in turn.
fn home<'a>(call: &Call, nodes: &[&'a str]) -> Option<&'a str> {
    let worker: usize = call.worker.strip_prefix('p')?.parse().ok()?;
    Some(nodes[worker.checked_rem(nodes.len())?])
}

fn is_request(call: &Call, request: &Sighting) -> bool {
    if call.called.f != request.kind {
        return false;
    }
    let body = Fields::of(&request.text);
    let mut asked = fields::items(call.called.value);
    let (key, value) = (asked.next(), asked.next());
    let mut pair = fields::items(value.unwrap_or_default());
    let asked = [
        ("key", key),
        ("value", value),
        ("from", pair.next()),
        ("to", pair.next()),
    ];
    let agrees = |(name, asked): &(&str, Option<&str>)| {
        body.number(name)
            .zip(asked.and_then(|it| it.parse::<u64>().ok()))
            .is_none_or(|it| it.0 == it.1)
    };
    asked.iter().all(agrees)
}
