//! Adds the messages, lines and leaders of a Maelstrom run to the draft, on the clock of its history.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::inferred::{Evidence, RpcKind, classify};
use raftarium_judge::run::{Clock, FaultKind, Lost, Role, State};

use super::clients::{Clients, client_number, is_client};
use super::nemesis::Cuts;
use super::sightings::{self, Sighting};
use crate::dialects::state_reports;
use crate::draft::Draft;
use crate::prose::{self, Said};
use crate::text::Text;
use crate::time::{self, Anchor, LAST_US, SECOND_US, Scale, Span, ZONE_US};
use crate::traffic::{Address, End, FaultIndex, MarkedMessage, Traffic};

/// Maelstrom's own record of the messages.
#[derive(Default)]
pub(super) struct Account {
    pub(super) sightings: Vec<Sighting>,
    /// True if the record has times, and false if it has only an order.
    pub(super) has_times: bool,
    /// True if the record has every send and every arrival.
    pub(super) is_complete: bool,
    /// For an incomplete record: for each node, the time span in which all arrivals at that node are
    /// recorded.
    pub(super) heard: BTreeMap<String, Span>,
    /// True if the record covers only the first part of the run.
    pub(super) ends_early: bool,
}

/// The standard error of a node.
pub(super) struct NodeLog<'a> {
    name: &'a str,
    lines: Vec<&'a str>,
    /// The messages in the log. The `at` of each is the index of its line.
    pub(super) sightings: Vec<Sighting>,
}

impl<'a> NodeLog<'a> {
    pub(super) fn of(file: &'a Text) -> Self {
        let (name, lines) = (file.stem(), records(&file.body));
        let sightings = (0..)
            .zip(&lines)
            .filter_map(|(at, line)| sightings::in_line(name, at, line))
            .collect();
        Self {
            name,
            lines,
            sightings,
        }
    }

    /// Returns the time of day of each line, or `None` unless more than a quarter of the lines have a
    /// timestamp. A line without a timestamp gets the time of the previous line.
    pub(super) fn stamps(&self) -> Option<Vec<u64>> {
        let stamps: Vec<_> = self
            .lines
            .iter()
            .map(|line| time::wall(line).map(|it| it.value))
            .collect();
        time::filled(&stamps).filter(|_| stamps.iter().flatten().count() * 4 > stamps.len())
    }
}

/// Splits a log into lines. A map that is printed over several lines counts as one line, and includes a
/// preceding line that ends with `Sent` or `Received`.
fn records(text: &str) -> Vec<&str> {
    let (mut records, mut from) = (Vec::new(), 0);
    for (at, _) in text.match_indices('\n') {
        let (record, rest) = (text[from..at].trim_end_matches('\r'), &text[at + 1..]);
        let continues = rest.starts_with(' ') && record.ends_with([',', '{', '['])
            || rest.trim_start_matches(' ').starts_with('}')
            || rest.starts_with('{') && (record.ends_with("Sent") || record.ends_with("Received"));
        if !continues {
            records.push(record);
            from = at + 1;
        }
    }
    records.extend(Some(&text[from..]).filter(|it| !it.is_empty()));
    records
}

#[derive(Default)]
pub(super) struct Network<'a> {
    pub(super) clients: Clients,
    /// The time of day at which the history begins, and how long it lasts, in microseconds.
    pub(super) zero_us: Option<u64>,
    pub(super) length_us: Option<u64>,
    pub(super) is_complete: bool,
    /// True if only the messages of the first part of the run are known.
    pub(super) ends_early: bool,
    pub(super) traffic: Traffic,
    /// The messages that the nodes have logged themselves.
    pub(super) logged: Traffic,
    pub(super) said: Vec<Said<'a>>,
    pub(super) resignations: Vec<Resignation>,
}

/// A line in which a node says that it steps down.
pub(super) struct Resignation {
    at_us: u64,
    node: usize,
}

/// Returns the key by which a message's send and arrival are matched: its sender, receiver, type, term and
/// ids. Returns `None` for the messages that set up a test, because each of those has a client of its own.
fn address(draft: &mut Draft, clients: &Clients, it: &Sighting) -> Option<Address> {
    if matches!(it.kind.trim_end_matches("_ok"), "init" | "topology") {
        return None;
    }
    let [from, to] = [&it.from, &it.to].map(|it| clients.lane(draft, it));
    // Include the client's number in the key, because clients that share a lane each number their requests
    // from 1.
    let client = client_number(&it.from).or_else(|| client_number(&it.to));
    let marks = [it.term, it.in_reply_to, it.id, client];
    Some(Address::seen_by(from, End::Sent, to, &it.kind, &marks))
}

impl<'a> Network<'a> {
    pub(super) fn take_account(&mut self, draft: &mut Draft, account: &Account, logs: &[NodeLog]) {
        let (Some(first), Some(last)) = (account.sightings.first(), account.sightings.last())
        else {
            return;
        };
        let at_client = account.sightings.iter().filter(|it| {
            is_client(if it.end == End::Sent {
                &it.from
            } else {
                &it.to
            })
        });
        let known = |it: &Sighting| Some(Anchor::new(it.at, self.clients.time(it)?));
        let scale = if account.has_times {
            // Align the clock of the messages with that of the history, using the requests with the smallest
            // delay between call and send. Those were sent almost at once.
            let delays = account
                .sightings
                .iter()
                .filter(|it| is_client(&it.from))
                .filter_map(known);
            let mut zeros: Vec<u64> = delays.map(|it| it.place.saturating_sub(it.at_us)).collect();
            zeros.sort_unstable();
            let zero = zeros.get(zeros.len() / 20).copied().unwrap_or(first.at);
            Scale::new(vec![Anchor::new(zero, 0), Anchor::new(zero + 1, 1)])
        } else {
            Scale::new(at_client.filter_map(known).collect())
        };
        self.is_complete = account.is_complete;
        // After the history, the nodes are stopped one by one. Messages that they miss then don't count as
        // lost.
        let until_us = scale.at_us(last.at).min(self.length_us.unwrap_or(LAST_US));
        for (name, heard) in &account.heard {
            let span = Span {
                from_us: scale.at_us(heard.from_us),
                until_us: scale.at_us(heard.until_us).min(until_us),
            };
            self.traffic.watch(self.clients.lane(draft, name), span);
        }
        let stands_alone = account.is_complete || logs.iter().all(|it| it.sightings.is_empty());
        self.ends_early = account.ends_early && stands_alone;
        for it in &account.sightings {
            if let Some(mut address) = address(draft, &self.clients, it) {
                // Distinguish messages without a `msg_id` by Maelstrom's serial number. Heartbeats look
                // alike, and with latency several are in flight at once.
                if stands_alone && it.id.or(it.in_reply_to).is_none() {
                    address.marks.push(it.serial);
                }
                if account.is_complete || !account.has_times {
                    self.traffic.watch(address.to, Span::new(0, until_us));
                }
                self.traffic
                    .add(address, it.end, scale.at_us(it.at), &it.text);
            }
        }
    }

    pub(super) fn take_log(&mut self, draft: &mut Draft, log: &NodeLog<'a>) {
        let node = draft.node(log.name);
        // A node may log one message again when it handles or answers it.
        let mut seen = BTreeSet::new();
        let ends = log
            .sightings
            .iter()
            .filter_map(|it| Some((address(draft, &self.clients, it)?, it)));
        let ends: Vec<_> = ends
            .filter(|(address, it)| {
                it.id.or(it.in_reply_to).is_none() || seen.insert((address.clone(), it.end))
            })
            .collect();
        let known = ends.iter().filter_map(|(address, it)| {
            let on_wire = self
                .traffic
                .time(address, it.end)
                .filter(|_| it.id.or(it.in_reply_to).is_some());
            let on_wire = on_wire.or_else(|| self.clients.time(it));
            Some(Anchor::new(it.at, on_wire?))
        });
        let times = self.times(draft, log, known.collect());
        let time = |it: &Sighting| usize::try_from(it.at).map_or(0, |at| times[at]);
        if let Some((_, last)) = ends.iter().rfind(|(_, it)| it.end == End::Arrived) {
            self.logged.watch(node, Span::new(0, time(last)));
        }
        let messages: BTreeSet<u64> = ends.iter().map(|(_, sighting)| sighting.at).collect();
        for (address, it) in ends.into_iter().filter(|_| !self.is_complete) {
            self.logged.add(address, it.end, time(it), &it.text);
        }
        for ((place, line), &at_us) in (0..).zip(&log.lines).zip(&times) {
            if state_reports::is_report(line) {
                // Keep a state report untruncated, because the judge needs the complete line.
                let (lane, text) = (Some(node), (*line).to_owned());
                draft
                    .run
                    .lines
                    .push(raftarium_judge::run::Line::new(lane, at_us, text));
            } else if !messages.contains(&place) {
                draft.line(Some(node), at_us, time::past_wall(line));
                let said = Said::by(node, log.name, at_us, line);
                self.resignations
                    .extend(said.steps_down().then_some(Resignation { at_us, node }));
                self.said.push(said);
            }
        }
    }

    /// Returns the time of each line. It is derived from the lines' own timestamps, or interpolated between
    /// the lines whose time is `known`. With neither, the lines are spread evenly over the run.
    fn times(&self, draft: &mut Draft, log: &NodeLog, mut known: Vec<Anchor>) -> Vec<u64> {
        let count = log.lines.len() as u64;
        if let Some(mut times) = log.stamps() {
            let is_coarse = time::spread(&mut times);
            let by_message = known
                .get(known.len() / 2)
                .and_then(|it| times[usize::try_from(it.place).ok()?].checked_sub(it.at_us));
            let by_log = self.zero_us.and_then(|zero| {
                (times[0] + (zero + ZONE_US / 2 + ZONE_US - times[0] % ZONE_US) % ZONE_US)
                    .checked_sub(ZONE_US / 2)
            });
            if known.len() < 2 || !is_coarse {
                let zero = by_message.or(by_log).unwrap_or(times[0]);
                return times
                    .into_iter()
                    .map(|us| us.saturating_sub(zero))
                    .collect();
            }
        }
        if !known.is_empty() {
            // A node is set up before the history begins.
            known.extend(
                log.sightings
                    .first()
                    .filter(|it| it.kind == "init")
                    .map(|it| Anchor::new(it.at, 0)),
            );
            draft.note("The nodes' lines have no exact times. They are placed between the messages and requests whose times are known.");
        } else if let Some(length_us) = self.length_us.filter(|_| count > 0) {
            draft.note("A node's lines have no times, so they are spread over the run. Only their order is correct.");
            known = vec![Anchor::new(0, 0), Anchor::new(count, length_us)];
        }
        let (scale, last_us) = (
            Scale::new(known),
            self.length_us.map_or(LAST_US, |it| it + SECOND_US),
        );
        (0..count)
            .map(|place| scale.at_us(place).min(last_us))
            .collect()
    }

    pub(super) fn finish(mut self, draft: &mut Draft, cuts: &Cuts, crashed: Option<&str>) {
        if !self.is_complete {
            self.traffic.merge(self.logged);
        }
        let messages = self.traffic.settle(self.is_complete);
        if let Some(node) = crashed
            .filter(|_| self.is_complete)
            .map(|it| draft.node(it))
        {
            let last = messages.iter().rfind(|it| it.message.from == node);
            draft.begin(
                node,
                last.map_or(0, |it| it.message.sent_us + 1),
                FaultKind::Kill,
            );
            draft.note("The node that crashed is shown as down since its last message.");
        }
        let fault_index = FaultIndex::of(&draft.run.faults);
        let is_paused = |node, at_us| fault_index.at(node, FaultKind::Pause, at_us).is_some();
        let clients: BTreeSet<usize> = draft
            .lanes
            .iter()
            .filter(|(key, _)| key.is_client)
            .map(|(_, &lane)| lane)
            .collect();
        // A message that a leader wrote before it stepped down may reach the network a little later.
        let lag_us = if draft.run.clock == Clock::Real {
            20_000
        } else {
            0
        };
        let mut rpcs = Vec::new();
        for MarkedMessage { mut message, marks } in messages {
            let (from, to, at_us) = (message.from, message.to, message.sent_us);
            if clients.contains(&to) {
                // Maelstrom loses no message to a client. A client that has given up just does not fetch it.
                (message.lost, message.arrived_us) = (
                    None,
                    message.arrived_us.or((!self.is_complete).then_some(at_us)),
                );
            } else if self.is_complete
                && message.arrived_us.is_none()
                && cuts.stays(from, to, at_us)
            {
                // The link stays cut to the end, so the message can't still be in flight, however late it was
                // sent.
                message.lost = Some(Lost::Cut);
            } else if message.lost.is_some() {
                let down = fault_index
                    .loss(from, to, at_us)
                    .filter(|it| *it == Lost::Down);
                // Maelstrom keeps only ten messages for a node that is paused.
                message.lost = down
                    .or(cuts.explains(from, to, at_us).then_some(Lost::Cut))
                    .or(is_paused(to, at_us).then_some(Lost::Down))
                    .or(message.lost);
            }
            if !clients.contains(&from) && !clients.contains(&to) {
                // Use the term and `in_reply_to` in `marks`, which were read from the complete message. They
                // may be missing from `message.text`, which is truncated.
                let mut rpc = classify(&message.kind, &message.text);
                rpc.term = marks[0];
                if marks[1].is_some() && matches!(rpc.kind, RpcKind::VoteRequest | RpcKind::Append)
                {
                    rpc.kind = RpcKind::Other;
                }
                rpcs.push((draft.run.messages.len(), rpc));
            }
            draft.run.messages.push(message);
        }
        let mut evidence = Evidence::with_lag(lag_us);
        for fault in &draft.run.faults {
            evidence.fault(fault);
        }
        for (place, rpc) in rpcs {
            evidence.message(&draft.run.messages[place], rpc);
        }
        for Resignation { at_us, node } in self.resignations {
            evidence.resignation(node, at_us);
        }
        let states = evidence.states();
        give_roles(draft, &states, self.said, self.ends_early);
    }
}

/// Sets the nodes' roles. They are inferred from the messages, and from the wording of log lines after the
/// last message. If the messages show no leader, only the log lines are used.
fn give_roles(draft: &mut Draft, states: &[State], mut said: Vec<Said>, ends_early: bool) {
    if states.iter().any(|state| state.role == Role::Leader) {
        draft.note("Roles are read from the messages: a node that sends entries in a term is its leader, and a node that requests votes is a candidate.");
        for state in states {
            draft.change(state.node, state.at_us, |own| own.clone_from(state));
        }
        let last_us = draft.run.messages.last().map_or(0, |it| it.sent_us);
        said.retain(|it| it.at_us > last_us);
        if ends_early && said.is_empty() {
            draft.note("Leaders are shown only up to the last message that is known.");
            for node in states.iter().map(|state| state.node) {
                draft.steps_down(node, last_us);
            }
        }
    }
    said.sort_by_key(|it| it.at_us);
    prose::roles(draft, &said);
}
