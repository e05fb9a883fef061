//! Groups a story's events into columns, and finds the labels of each. Nothing here depends on a width or a language.
//!
//! A column is one exchange: messages that travel together, with the replies that arrive at once. Events without
//! messages, such as crashes, have columns too.

use std::ops::Range;

use raftarium_sentence::{Join, Text, sentence};

use super::links::listed;
use crate::sim::view::RoleKind;
use crate::story::{MessageFate, PerformedEvent, ReplicaChange, StoryMessage, StoryPerformance};

pub(super) struct Timeline<'a> {
    pub(super) columns: Vec<Column<'a>>,
    /// The moment before each column, and the one after the last.
    pub(super) moments: Vec<Moment<'a>>,
    /// The columns of each step.
    pub(super) steps: Vec<Range<usize>>,
}

/// The cluster between two columns.
#[derive(Clone)]
pub(super) struct Moment<'a> {
    /// The latest change of each replica.
    pub(super) replicas: Vec<&'a ReplicaChange>,
    /// The number of delayed messages on each [track].
    pub(super) delayed: Vec<usize>,
    pub(super) waiting: Option<&'a Text>,
}

pub(super) struct Column<'a> {
    pub(super) events: &'a [PerformedEvent],
    /// The messages that have arrows.
    pub(super) messages: &'a [StoryMessage],
    /// The replies that arrive at once.
    pub(super) replies: &'a [StoryMessage],
}

/// A few words beside a lifeline.
pub(super) struct Note {
    pub(super) text: Text,
    pub(super) tone: Tone,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Tone {
    Plain,
    Success,
    Fault,
}

impl<'a> Timeline<'a> {
    pub(super) fn of(story: &'a StoryPerformance) -> Self {
        let mut moment = Moment {
            replicas: story.opening.iter().collect(),
            delayed: vec![0; story.names.len()],
            waiting: None,
        };
        let mut timeline = Self {
            columns: Vec::new(),
            moments: vec![moment.clone()],
            steps: Vec::new(),
        };
        for step in &story.steps {
            let (first, mut rest) = (timeline.columns.len(), &step.events[..]);
            while !rest.is_empty() {
                let events;
                (events, rest) = rest.split_at(column_length(rest, &moment));
                for event in events {
                    moment.pass(event);
                }
                timeline.moments.push(moment.clone());
                timeline.columns.push(Column {
                    events,
                    messages: &events[0].messages,
                    replies: events.get(1).map_or(&[], |event| &event.messages),
                });
            }
            timeline.steps.push(first..timeline.columns.len());
        }
        timeline
    }

    /// Returns the two lines above a column.
    pub(super) fn heading(&self, position: usize, names: &[String]) -> [Text; 2] {
        let (column, after) = (&self.columns[position], &self.moments[position + 1]);
        if let Some(first) = column.messages.first() {
            let is_shown = column.client_message().is_none() && column.has_one_label();
            return [
                first.title.clone(),
                if is_shown {
                    first.label.clone()
                } else {
                    Text::default()
                },
            ];
        }
        match after.sides(names) {
            sides if sides == self.moments[position].sides(names) => match self
                .changed_links(position)
                .map(|links| listed(&links, names))
            {
                [Some(links), _] => [sentence!(label_cut), links],
                [_, Some(links)] => [sentence!(label_heals), links],
                _ => Default::default(),
            },
            Some(sides) if after.has_scattered_sides() => [sentence!(label_split), sides],
            Some(_) => [sentence!(label_network), sentence!(label_splits)],
            None => [sentence!(label_network), sentence!(label_heals)],
        }
    }

    /// Returns the notes on a replica's lifeline in a column, in the order of their events.
    pub(super) fn notes(&self, position: usize, id: u16, names: &[String]) -> Vec<Note> {
        let (column, row) = (&self.columns[position], usize::from(id) - 1);
        let mut notes = column.message_notes(id, names);
        let mut before = self.moments[position].replicas[row];
        for event in column.events {
            if let Some(after) = event.changes.iter().find(|change| change.id == id) {
                notes.extend(change_notes(before, after, event.messages.is_empty()));
                before = after;
            }
            let remarks = event.remarks.iter().filter(|(at, _)| *at == id);
            notes.extend(remarks.map(|(_, text)| Note {
                text: text.clone(),
                tone: Tone::Plain,
            }));
        }
        notes.dedup_by(|one, other| one.text == other.text);
        notes
    }
}

impl<'a> Moment<'a> {
    /// Lists the sides of the network, if it is split.
    pub(super) fn sides(&self, names: &[String]) -> Option<Text> {
        let members = |first: &&ReplicaChange| {
            let pairs = self.replicas.iter().zip(names);
            Text::list(
                Join::Items,
                pairs
                    .filter(|(other, _)| other.side == first.id)
                    .map(|(_, name)| name),
            )
        };
        let firsts = self
            .replicas
            .iter()
            .filter(|replica| replica.side == replica.id);
        firsts
            .map(members)
            .reduce(|first, second| sentence!(sides, first, second))
            .filter(|_| self.is_split())
    }

    pub(super) fn is_split(&self) -> bool {
        self.replicas.iter().any(|replica| replica.side != 1)
    }

    /// True if the rows of a side are apart, so that walls between neighbours cannot show the split.
    pub(super) fn has_scattered_sides(&self) -> bool {
        !self.replicas.is_sorted_by_key(|replica| replica.side)
    }

    fn pass(&mut self, event: &'a PerformedEvent) {
        for change in &event.changes {
            self.replicas[usize::from(change.id) - 1] = change;
        }
        for message in &event.messages {
            if message.fate == MessageFate::Delayed {
                self.delayed[track(message)] += 1;
            } else if message.is_late {
                // A question may have hidden the event that delayed it.
                self.delayed[track(message)] = self.delayed[track(message)].saturating_sub(1);
            }
        }
        self.waiting = Some(&event.waiting).filter(|label| !label.is_empty());
    }
}

impl Column<'_> {
    pub(super) fn client_message(&self) -> Option<&StoryMessage> {
        self.messages
            .first()
            .filter(|message| message.from == 0 || message.to == 0)
    }

    /// Returns the replica that sends all messages of the column now.
    pub(super) fn sender(&self) -> Option<u16> {
        let from = self.messages.first()?.from;
        self.messages
            .iter()
            .all(|message| message.from == from && !message.is_late)
            .then_some(from)
    }

    pub(super) fn harms(&self, id: u16) -> bool {
        let mut harms = self.events.iter().filter_map(|event| event.harm.as_ref());
        harms.any(|harm| harm.replicas.contains(&id))
    }

    fn has_one_label(&self) -> bool {
        self.messages
            .iter()
            .all(|message| message.label == self.messages[0].label)
    }

    fn message_notes(&self, id: u16, names: &[String]) -> Vec<Note> {
        let mut notes = Vec::new();
        let mut note = |text, tone| notes.push(Note { text, tone });
        let has_one_sender = self
            .messages
            .iter()
            .all(|message| message.from == self.messages[0].from);
        // If the heading cannot label all messages, each has its label at the end where they differ.
        let own_end = |message: &&StoryMessage| {
            id == if has_one_sender {
                message.to
            } else {
                message.from
            }
        };
        if let Some(message) = self
            .messages
            .iter()
            .find(own_end)
            .filter(|_| !self.has_one_label())
        {
            let has_heading = message.title == self.messages[0].title;
            let (label, title) = (&message.label, &message.title);
            note(if has_heading { label } else { title }.clone(), Tone::Plain);
        }
        let is_noted_here =
            |message: &&StoryMessage| message.to == id || (message.from, message.to) == (id, 0);
        if let Some(message) = self.messages.iter().find(is_noted_here) {
            match message.fate {
                MessageFate::Lost => note(sentence!(label_lost), Tone::Fault),
                MessageFate::Delayed => note(sentence!(label_delayed), Tone::Plain),
                MessageFate::Arrives if message.is_late => {
                    let name = &names[usize::from(message.from) - 1];
                    note(
                        sentence!(label_late, name, term = message.term),
                        Tone::Plain,
                    );
                }
                MessageFate::Arrives => {}
            }
            // A cross without a reason has that of the cross above it.
            let above = self
                .messages
                .iter()
                .filter(|other| other.to < id && other.refusal.is_some());
            let repeats = above
                .max_by_key(|other| other.to)
                .is_some_and(|other| other.refusal == message.refusal);
            if let Some(reason) = message.refusal.clone().filter(|_| !repeats) {
                note(reason, Tone::Plain);
            }
        }
        notes
    }
}

/// Returns the number of lifelines above the line along which a delayed message travels. That line is next to the
/// receiver, on the sender's side.
pub(super) fn track(message: &StoryMessage) -> usize {
    usize::from(message.to) - usize::from(message.from < message.to)
}

/// Returns the number of events that form the next column.
fn column_length(events: &[PerformedEvent], moment: &Moment) -> usize {
    let requests = &events[0].messages;
    if !requests.is_empty() {
        let is_prompt = |reply: &StoryMessage| {
            reply.fate == MessageFate::Arrives
                && requests
                    .iter()
                    .any(|request| request.reply == Some(reply.id))
        };
        let continues = |next: &PerformedEvent| {
            next.line == events[0].line && next.messages.iter().all(is_prompt)
        };
        return 1 + usize::from(events.get(1).is_some_and(continues));
    }
    // Events at different replicas, with no message between them, are concurrent. So they can share a column.
    let mut used = Vec::new();
    let is_independent = |event: &&PerformedEvent| {
        let changed = event.changes.iter().map(|change| change.id);
        let ids: Vec<u16> = changed
            .chain(event.remarks.iter().map(|&(id, _)| id))
            .collect();
        let keeps_side = |change: &ReplicaChange| {
            let before = moment.replicas[usize::from(change.id) - 1];
            change.side == before.side && change.cut_to == before.cut_to
        };
        let is_apart = ids.iter().all(|id| !used.contains(id));
        used.extend(ids);
        is_apart && event.messages.is_empty() && event.changes.iter().all(keeps_side)
    };
    events.iter().take_while(is_independent).count().max(1)
}

fn change_notes(before: &ReplicaChange, after: &ReplicaChange, is_unprompted: bool) -> Vec<Note> {
    use RoleKind::{Candidate, Follower, Leader, PreCandidate};
    let mut notes = Vec::new();
    let mut note = |text, tone| notes.push(Note { text, tone });
    match (before.role, after.role) {
        (Some(_), None) => note(sentence!(label_crash), Tone::Fault),
        (None, Some(_)) => note(sentence!(label_restart), Tone::Plain),
        (Some(Leader), Some(Follower)) => note(sentence!(label_steps_down), Tone::Plain),
        (Some(Follower | PreCandidate | Candidate), Some(Leader)) => {
            note(sentence!(label_elected), Tone::Success);
        }
        (_, Some(Candidate)) if is_unprompted && after.term > before.term + 1 => {
            note(
                sentence!(label_timeouts, count = after.term - before.term),
                Tone::Plain,
            );
        }
        (_, Some(Candidate)) if after.term > before.term => {
            note(
                if is_unprompted {
                    sentence!(label_timeout)
                } else {
                    sentence!(label_candidate)
                },
                Tone::Plain,
            );
        }
        (_, Some(PreCandidate)) => {}
        _ => {
            if let Some(count) = after.votes.filter(|_| after.votes > before.votes) {
                note(sentence!(label_votes, count), Tone::Plain);
            }
        }
    }
    if after.kept < before.length() {
        let (first, last) = (after.kept + 1, before.length());
        let indexes = if first == last {
            first.to_string()
        } else {
            format!("{first}–{last}")
        };
        note(sentence!(label_deletes, indexes), Tone::Fault);
    }
    if after.snapshot != before.snapshot && after.snapshot > 0 {
        note(
            sentence!(label_snapshot_through, index = after.snapshot),
            Tone::Plain,
        );
    }
    // A follower only learns of a commit, which its log shows. A removed leader commits, and then steps down.
    if after.commit > before.commit && before.role == Some(Leader) && after.term == before.term {
        notes.insert(
            0,
            Note {
                text: sentence!(label_commit, index = after.commit),
                tone: Tone::Success,
            },
        );
    }
    notes
}
