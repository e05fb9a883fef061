//! Matches messages with the operations of the history. The history has times, but names its clients as
//! processes. Messages give the clients names such as `c4`, and often have no times. A client numbers its
//! requests from 1, so its n-th request is its worker's n-th operation. In some workloads a worker opens a
//! new client whenever an outcome is unknown.

use std::collections::BTreeMap;

use super::sightings::Sighting;
use crate::draft::Draft;
use crate::fields::{self, Fields};
use crate::history::Call;
use crate::text::natural;

/// The services that Maelstrom runs in addition to the nodes.
const SERVICES: [&str; 4] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];

/// The clients, by the names that they have in messages.
#[derive(Default)]
pub(super) struct Clients(BTreeMap<String, Client>);

#[derive(Default)]
struct Client {
    /// The name of the client's lane.
    worker: String,
    /// The times of each of the client's operations.
    times: Vec<CallTimes>,
}

/// The times at which an operation was called and answered.
struct CallTimes {
    called_us: u64,
    answered_us: Option<u64>,
}

pub(super) fn client_number(name: &str) -> Option<u64> {
    name.strip_prefix('c')?.parse().ok()
}

pub(super) fn is_client(name: &str) -> bool {
    client_number(name).is_some()
}

impl Clients {
    /// Matches the clients in the messages with the workers of the history, and sets the client name and the
    /// node of each call. `nodes` lists all nodes of the test, or is empty if they are unknown.
    pub(super) fn new<'a>(
        draft: &mut Draft,
        calls: &mut [Call],
        nodes: &[&str],
        sightings: impl Iterator<Item = &'a Sighting>,
    ) -> Self {
        /// The maximum number of workers and of requests that are compared. No test has this many workers.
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
        // A worker opens its client when it first needs one, and the client takes the next free number.
        let mut free: BTreeMap<usize, &[usize]> =
            workers.values().map(|it| (it[0], &it[..])).collect();
        let mut clients = Self::default();
        for ((_, _, name), requests) in requests {
            let call = |worker: &[usize], id: u64| {
                worker
                    .get(usize::try_from(id - 1).ok()?)
                    .map(|&it| &calls[it])
            };
            // The history may be cut off, so a request that is missing from it does not count as a mismatch.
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
            let fitting = free.values().copied().take(TRIED_MAX).filter(|it| fits(it));
            let Some(mut worker) =
                fitting.min_by_key(|it| (it.len() < requests.len(), is_away(it)))
            else {
                continue;
            };
            free.remove(&worker[0]);
            // If the worker continues under a new process after this client's last request, leave its
            // remaining operations for its next client.
            let count = requests
                .keys()
                .next_back()
                .and_then(|&id| usize::try_from(id).ok());
            if let Some((own @ [.., last], rest @ [next, ..])) =
                count.and_then(|it| worker.split_at_checked(it))
                && calls[*last].called.process != calls[*next].called.process
            {
                worker = own;
                free.insert(*next, rest);
            }
            let client = clients.0.entry(name.into()).or_default();
            client.worker.clone_from(&calls[worker[0]].worker);
            for (id, &place) in (1..).zip(worker) {
                let call = &mut calls[place];
                let answered = call.ended.filter(|it| it.kind != "info");
                // A client always sends its requests to the same node.
                let request = requests.get(&id).or(requests.values().next());
                call.node = call.node.or_else(|| request.map(|it| draft.node(&it.to)));
                call.answered_by = answered
                    .and(answers.get(&(name, id)))
                    .map(|it| draft.node(it));
                client.times.push(CallTimes {
                    called_us: call.called.at_us,
                    answered_us: answered.map(|it| it.at_us),
                });
            }
        }
        clients.name_lanes(draft, calls);
        clients
    }

    /// Names all client lanes consistently: by the names in the messages (`c4`) if each worker has exactly
    /// one client, and otherwise by the processes in the history (`p0`).
    fn name_lanes(&mut self, draft: &mut Draft, calls: &mut [Call]) {
        let names: BTreeMap<_, _> = self.0.iter().map(|(name, it)| (&it.worker, name)).collect();
        let Some((worker, name)) = names.first_key_value() else {
            return;
        };
        if names.len() < self.0.len() || calls.iter().any(|it| !names.contains_key(&it.worker)) {
            return draft.note(format!(
                "Clients are named by their first process in the history. Messages have other \
                 names for them, such as {name} for {worker}."
            ));
        }
        draft.note(format!(
            "Clients are named as in the messages. The history knows them as processes: {name} \
             begins as process {}.",
            worker.trim_start_matches('p')
        ));
        for call in calls {
            call.worker = names[&call.worker].clone();
        }
        for (name, client) in &mut self.0 {
            client.worker.clone_from(name);
        }
    }

    /// Returns the lane for a name in a message. A service of Maelstrom gets its own lane among the clients,
    /// because it is not a replica.
    pub(super) fn lane(&self, draft: &mut Draft, name: &str) -> usize {
        if is_client(name) || SERVICES.contains(&name) {
            draft.client(self.0.get(name).map_or(name, |it| &it.worker))
        } else {
            draft.node(name)
        }
    }

    /// Returns the time that the history gives for a client's message: the call time for a request, or the
    /// completion time for an answer.
    pub(super) fn time(&self, it: &Sighting) -> Option<u64> {
        let call = |client: &str, id: u64| {
            self.0
                .get(client)?
                .times
                .get(usize::try_from(id.checked_sub(1)?).ok()?)
        };
        match it.in_reply_to {
            Some(id) => call(&it.to, id)?.answered_us,
            None => Some(call(&it.from, it.id?)?.called_us),
        }
    }
}

/// Returns the node to which a call's worker is assigned. Jepsen assigns its workers to the nodes in turn.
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
            .is_none_or(|(sent, asked)| sent == asked)
    };
    asked.iter().all(agrees)
}
