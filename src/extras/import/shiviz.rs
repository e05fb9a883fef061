//! Reads logs for ShiViz, in which each event has a host, a vector clock in JSON, and a text. ShiViz needs a
//! regular expression for their layout. This reader searches for the clock instead, and finds the host and
//! the text around it.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::{Clock, Message};

use super::draft::Draft;
use super::finish::NODES_MAX;
use super::prose::{self, Said};
use super::text::{Parsed, Text, between, number, short, start};
use super::time::{self, LAST_US};
use super::{Form, Reading};

type Vector<'a> = BTreeMap<&'a str, u64>;

struct Event<'a> {
    host: &'a str,
    clock: Vector<'a>,
    text: &'a str,
    /// The lines after the event that belong to no event.
    more: Vec<&'a str>,
}

/// The identity of an event: its host, and that host's own count in the event's vector clock.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct EventId<'a> {
    host: &'a str,
    count: u64,
}

impl<'a> Event<'a> {
    fn id(&self) -> EventId<'a> {
        EventId {
            host: self.host,
            count: self.knows(self.host),
        }
    }

    fn knows(&self, host: &str) -> u64 {
        self.clock.get(host).copied().unwrap_or(0)
    }
}

#[expect(clippy::unnecessary_wraps, reason = "all readers have one type")]
pub(super) fn read(texts: &[Text]) -> Reading {
    let files: Vec<_> = texts
        .iter()
        .filter_map(|it| Some((it, events(&it.body)?)))
        .collect();
    if files.is_empty() {
        return Ok(None);
    }
    let mut draft = Draft::new(Form::ShiViz, files.iter().map(|&(file, _)| file));
    let (mut all, mut begun) = (Vec::new(), BTreeSet::new());
    for (_, events) in files {
        for event in events {
            if event.id().count == 1 && !begun.insert(event.host) {
                draft.note("A host's clock begins a second time. The rest of that file is taken for another execution, and left out.");
                break;
            }
            all.push(event);
        }
    }
    let places = sorted(&mut all);
    let times = own_times(&mut all);
    draft.run.clock = if times.is_some() {
        Clock::Virtual
    } else {
        Clock::Order
    };
    let times = times.unwrap_or_else(|| time::in_order(all.len()));
    let (mut said, mut latest) = (Vec::new(), BTreeMap::new());
    for (event, &at_us) in all.iter().zip(&times) {
        let to = lane(&mut draft, event.host);
        for text in [&event.text].into_iter().chain(&event.more) {
            draft.line(Some(to), at_us, text);
        }
        if !is_client(event.host) {
            said.push(Said::by(to, event.host, at_us, event.text));
        }
        let before = latest.insert(event.host, event);
        for sender in senders(event, before, &all, &places) {
            let text = all[sender].text;
            let from = lane(&mut draft, all[sender].host);
            let sent_us = times[sender].min(at_us);
            let message = Message::new(from, to, sent_us, &kind(text), &short(text));
            draft.run.messages.push(message.arriving(Some(at_us)));
        }
    }
    prose::roles(&mut draft, &said);
    draft.note("Vector clocks show only messages that arrived and brought news, so none counts as lost. No answers are judged.");
    Ok(Some(draft))
}

fn is_client(host: &str) -> bool {
    let name = host.trim_end_matches(|it: char| !it.is_alphabetic());
    start(name, "client".len()).eq_ignore_ascii_case("client")
        || name.eq_ignore_ascii_case("c") && name != host
}

fn lane(draft: &mut Draft, host: &str) -> usize {
    if is_client(host) {
        draft.client(host)
    } else {
        draft.node(host)
    }
}

/// Returns the kind of a message: the word after “send”, or after “send to n2:”.
fn kind(text: &str) -> String {
    let labelled = between(start(text, 200), " to ", ": ").filter(|it| !it.contains(' '));
    let text = labelled.map_or(text.into(), |it| {
        text.replacen(&format!(" to {it}:"), "", 1)
    });
    let words = start(&text, 200).split(|it: char| !it.is_alphanumeric() && it != '_');
    let mut words = words
        .skip_while(|it| !matches!(&*it.to_lowercase(), "send" | "sends" | "sending" | "sent"))
        .skip(1);
    words
        .find(|it| !matches!(*it, "" | "a" | "an" | "the" | "off" | "out" | "back"))
        .filter(|it| *it != "to")
        .unwrap_or("message")
        .into()
}

/// Sorts causes before their effects, and returns the index of each event by its host and count.
fn sorted<'a>(all: &mut [Event<'a>]) -> BTreeMap<EventId<'a>, usize> {
    let places = |all: &[Event<'a>]| {
        all.iter()
            .map(Event::id)
            .zip(0..)
            .collect::<BTreeMap<_, _>>()
    };
    let written = places(all);
    let is_early = |(place, event): (usize, &Event<'a>)| {
        event
            .clock
            .iter()
            .any(|(&host, &count)| written.get(&EventId { host, count }) > Some(&place))
    };
    if !all.iter().enumerate().any(is_early) {
        return written;
    }
    // The vector clock of an effect has a higher sum than that of its cause.
    all.sort_by_cached_key(|it| it.clock.values().sum::<u64>());
    places(all)
}

/// Removes the times from the events' texts and returns them, if the log is Raftarium's own export.
fn own_times(all: &mut [Event]) -> Option<Vec<u64>> {
    let split = all.iter().map(|it| {
        let Parsed { value: us, rest } = number(it.text)?;
        Some((us.min(LAST_US), rest.strip_prefix(" us: ")?))
    });
    let (times, texts): (Vec<u64>, Vec<&str>) = split.collect::<Option<_>>()?;
    for (event, text) in all.iter_mut().zip(texts) {
        event.text = text;
    }
    Some(times)
}

/// Returns the indexes of the events that sent a message to this event. Those are the other hosts' events
/// that are new in its vector clock, except for those that it learned about through a third host.
fn senders(
    event: &Event,
    before: Option<&Event>,
    all: &[Event],
    places: &BTreeMap<EventId, usize>,
) -> Vec<usize> {
    let news = event.clock.iter().filter(|&(&host, &count)| {
        host != event.host && count > before.map_or(0, |it| it.knows(host))
    });
    // If an event is missing from the log, it may have relayed all the others, so no sender is known.
    let news: Option<BTreeSet<usize>> = news
        .map(|(&host, &count)| places.get(&EventId { host, count }).copied())
        .collect();
    let mut senders: Vec<usize> = Vec::new();
    for place in news.unwrap_or_default().into_iter().rev() {
        let EventId { host, count } = all[place].id();
        if senders.iter().all(|&it| all[it].knows(host) < count) {
            senders.push(place);
        }
    }
    senders
}

/// Returns the events of a file, or `None` if the file is not a ShiViz log.
fn events(text: &str) -> Option<Vec<Event<'_>>> {
    if !text.contains('"') {
        return None;
    }
    let lines: Vec<&str> = text
        .lines()
        .map(str::trim)
        .filter(|it| !it.is_empty() && !it.contains("(?<clock>"))
        .collect();
    // An event's text may have a map of numbers too. A map is a clock only if one of its hosts is named next
    // to it.
    let hosted = |at: usize| {
        let ClockLine {
            before,
            clock,
            after,
        } = clock_in(lines[at])?;
        let host = variable(&lines, at, "Host")
            .filter(|it| clock.contains_key(it))
            .or_else(|| host_in(before, &clock))
            .or_else(|| host_in(after, &clock))?;
        Some((host, before, clock, after))
    };
    let clocks: Vec<_> = (0..lines.len()).map(hosted).collect();
    let has_clock: Vec<bool> = clocks.iter().map(Option::is_some).collect();
    let text_is_first = match (text.find("(?<event>"), text.find("(?<clock>")) {
        (Some(event), Some(clock)) => event < clock,
        _ => matches!(has_clock[..], [false, .., true]),
    };
    let plain = |at: usize| (has_clock.get(at) == Some(&false)).then(|| lines[at]);
    let mut events: Vec<Event> = Vec::new();
    let mut taken = None;
    for (at, found) in clocks.into_iter().enumerate() {
        let Some((host, before, clock, after)) = found else {
            if let Some(last) = events.last_mut().filter(|_| taken != Some(at)) {
                last.more.push(lines[at]);
            }
            continue;
        };
        let text = if before.starts_with("/\\") {
            // Without an `Event` variable, the text is the action that heads the state.
            let head = events.last_mut().and_then(|it| {
                let place = it
                    .more
                    .iter()
                    .rposition(|line| line.starts_with("State "))?;
                it.more.drain(place..).next()
            });
            variable(&lines, at, "Event").or(head)
        } else if after.contains(char::is_alphanumeric) {
            Some(after)
        } else if text_is_first {
            events.last_mut().and_then(|it| it.more.pop());
            at.checked_sub(1).and_then(plain)
        } else {
            taken = Some(at + 1);
            plain(at + 1)
        };
        events.push(Event {
            host,
            clock,
            text: text.unwrap_or(before),
            more: Vec::new(),
        });
    }
    // Accept the file only if its clocks mostly count each host's events one by one, and are not rare. Other
    // logs have maps of numbers too.
    let ids: BTreeSet<_> = events.iter().map(Event::id).collect();
    let counting = ids
        .iter()
        .filter(|&&id| {
            id.count == 1
                || ids.contains(&EventId {
                    count: id.count + 1,
                    ..id
                })
        })
        .count();
    (counting * 2 >= ids.len() && counting * 100 >= lines.len())
        .then_some(events)
        .filter(|it| !it.is_empty())
}

/// Returns the value of a variable such as `/\ Host = n1` in the same state of a TLC trace.
fn variable<'a>(lines: &[&'a str], at: usize, name: &str) -> Option<&'a str> {
    const LINES_MAX: usize = 100;
    lines[at].strip_prefix("/\\")?;
    let is_within = |line: &&&str| !line.starts_with("State ") && !start(line, 12).contains(": <");
    let before = lines[..at]
        .iter()
        .rev()
        .take(LINES_MAX)
        .take_while(is_within);
    let mut state = before.chain(lines[at..].iter().take(LINES_MAX).take_while(is_within));
    let value = state.find_map(|it| {
        it.strip_prefix("/\\ ")?
            .strip_prefix(name)?
            .strip_prefix(" = ")
    })?;
    Some(value.trim_matches('"'))
}

/// Finds which of a vector clock's hosts a text names. Prefers the text's last word, then its first word, and
/// then the host that is mentioned last.
fn host_in<'a>(text: &str, clock: &Vector<'a>) -> Option<&'a str> {
    let text = start(text, 1000);
    let mut words = text.split_whitespace();
    let ends = [words.next_back(), words.next()];
    if let Some((host, _)) = ends.into_iter().find_map(|it| clock.get_key_value(it?)) {
        return Some(host);
    }
    let named = clock.keys().filter_map(|&host| {
        let (before, after) = text.rsplit_once(host)?;
        let is_word =
            !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric);
        is_word.then_some((after.len(), before.len(), host))
    });
    named.min().map(|(.., host)| host)
}

/// A vector clock, with the text before and after it in its line.
struct ClockLine<'a> {
    before: &'a str,
    clock: Vector<'a>,
    after: &'a str,
}

/// Splits a line at its vector clock.
fn clock_in(line: &str) -> Option<ClockLine<'_>> {
    line.match_indices('{').take(8).find_map(|(at, _)| {
        let (mut clock, mut rest) = (Vector::new(), &line[at + 1..]);
        for _ in 0..NODES_MAX {
            let (host, after) = rest
                .trim_start_matches([' ', '\\'])
                .strip_prefix('"')?
                .split_once('"')?;
            let count = number(after.trim_start().strip_prefix(':')?.trim_start())?;
            clock.insert(host.trim_end_matches('\\'), count.value.min(LAST_US));
            rest = count.rest.trim_start_matches([' ', ',']);
            if let Some(after) = rest.strip_prefix('}') {
                return Some(ClockLine {
                    before: line[..at].trim(),
                    clock,
                    after: after.trim(),
                });
            }
        }
        None
    })
}
