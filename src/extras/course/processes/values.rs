//! Follows each put's value through the datagrams between replicas, to explain a get that misses it.
//!
//! Replicas have their own message formats, but a value is 32 hexadecimal digits, and can be found in any of them. The
//! search happens during the run, because the record keeps only the beginning of a long message.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hasher};

use raftarium_judge::failure::{
    CAUSES_MAX, Cause, Citation, Clue, CourseClue, Length, Names, Seconds,
};
use raftarium_judge::inferred;

use super::Simulator;

/// The length of a key and of a value.
pub(super) const DIGITS: usize = 32;
/// A follower that hears from its leader this long after a put's `ok` has had time to learn of the commit.
const COMMIT_NEWS_US: u64 = 1_000_000;

#[derive(Default)]
pub(super) struct Values {
    /// The index in `trails` of each value that a client has put.
    places: BTreeMap<Vec<u8>, usize>,
    trails: Vec<Trail>,
    /// The hashes of the fields that show no value but are long enough to hide one, numbered as they first appeared.
    long_fields: BTreeMap<u64, usize>,
    /// The arrivals of the datagrams with such fields, in order.
    long_receipts: Vec<LongReceipt>,
}

struct LongReceipt {
    receipt: Receipt,
    /// The highest number of the datagram's long fields.
    newest_field: usize,
}

#[derive(Default)]
struct Trail {
    /// The index of the latest request that puts the value.
    put: usize,
    is_sent: bool,
    /// The number of long fields that are older than the value, and so can't hide it.
    older_fields: usize,
    /// The replicas that got the value from a leader.
    followers: BTreeSet<usize>,
    /// The first datagram in which each replica got the value from each other, in the order of their arrival.
    receipts: Vec<Receipt>,
}

/// The arrival of a datagram at a replica.
#[derive(Clone, Copy)]
pub(super) struct Receipt {
    pub(super) from: usize,
    pub(super) node: usize,
    pub(super) at_us: u64,
    /// The index of the message in the run, if it was recorded.
    pub(super) message: Option<usize>,
}

/// The facts about a value, and the mistakes that they point to.
#[derive(Default)]
pub(super) struct Explanation {
    pub(super) clues: Vec<Clue>,
    pub(super) causes: Vec<Cause>,
}

impl Values {
    pub(super) fn add(&mut self, value: &str, put: usize) {
        let place = *self.places.entry(value.into()).or_insert_with(|| {
            self.trails.push(Trail {
                older_fields: self.long_fields.len(),
                ..Trail::default()
            });
            self.trails.len() - 1
        });
        self.trails[place].put = put;
    }

    /// Records a datagram between replicas. Returns the indexes of the puts whose values it contains.
    pub(super) fn follow(
        &mut self,
        text: &str,
        receipts: &[Receipt],
        is_from_leader: bool,
    ) -> Vec<usize> {
        let mut puts = Vec::new();
        let mut newest_field = None;
        // The text between two quotes is a string, or else it may be an array of bytes.
        for field in text.split('"').filter(|field| field.len() >= DIGITS) {
            let words = field
                .as_bytes()
                .split(|byte| !matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
            let mut shows_value = false;
            for digits in words.flat_map(|word| word.windows(DIGITS)) {
                if let Some(&place) = self.places.get(digits) {
                    let trail = &mut self.trails[place];
                    trail.record(receipts, is_from_leader);
                    puts.push(trail.put);
                    shows_value = true;
                }
            }
            if !shows_value && field.bytes().filter(u8::is_ascii_alphanumeric).count() > DIGITS {
                newest_field = newest_field.max(Some(self.number_of(field)));
            }
        }
        if let Some(newest_field) = newest_field {
            let long = |&receipt| LongReceipt {
                receipt,
                newest_field,
            };
            self.long_receipts.extend(receipts.iter().map(long));
        }
        puts
    }

    /// True if a field may hide this value, which was not seen in entries.
    pub(super) fn may_hide(&self, value: &str) -> bool {
        let trail = &self.trails[self.places[value.as_bytes()]];
        self.long_fields.len() > trail.older_fields && !trail.is_in_entry()
    }

    /// True if most values were seen in entries. Any datagram that shows a value is then taken for a copy.
    fn are_mostly_plain(&self) -> bool {
        let plain = self.trails.iter().filter(|trail| trail.is_in_entry());
        plain.count() * 2 > self.trails.len()
    }

    /// True if a field may have hidden the value between one of its `holders` and another replica, by this time.
    fn may_have_spread(&self, trail: &Trail, holders: &BTreeSet<usize>, until_us: u64) -> bool {
        self.long_receipts.iter().any(
            |LongReceipt {
                 receipt,
                 newest_field,
             }| {
                receipt.at_us <= until_us
                && *newest_field >= trail.older_fields
                && holders.contains(&receipt.from) != holders.contains(&receipt.node)
                // After a plain copy, the replies on that link show whether the receiver has the value.
                && !trail.receipts_until(until_us).any(|plain| plain.is_on_link_of(receipt))
            },
        )
    }

    fn is_any_sent(&self) -> bool {
        self.trails.iter().any(|trail| trail.is_sent)
    }

    fn number_of(&mut self, long_field: &str) -> usize {
        let mut hasher = DefaultHasher::new();
        hasher.write(long_field.as_bytes());
        let next = self.long_fields.len();
        *self.long_fields.entry(hasher.finish()).or_insert(next)
    }
}

impl Receipt {
    fn is_on_link_of(&self, other: &Self) -> bool {
        (self.from, self.node) == (other.from, other.node)
    }
}

impl Trail {
    /// A value that a follower sent, or that reached only one replica, may be in a forwarded request or answer instead.
    fn is_in_entry(&self) -> bool {
        self.followers.len() > 1
    }

    /// Records a datagram that shows the value.
    fn record(&mut self, receipts: &[Receipt], is_from_leader: bool) {
        self.is_sent = true;
        for receipt in receipts {
            if !self.receipts.iter().any(|it| it.is_on_link_of(receipt)) {
                self.receipts.push(*receipt);
            }
            if is_from_leader {
                self.followers.insert(receipt.node);
            }
        }
    }

    fn receipts_until(&self, until_us: u64) -> impl Iterator<Item = &Receipt> {
        let receipts = self.receipts.iter();
        receipts.take_while(move |receipt| receipt.at_us <= until_us)
    }
}

impl Explanation {
    /// Puts other evidence first. These causes remain, because a replica may have both mistakes.
    pub(super) fn after(self, first: Option<Self>) -> Self {
        let mut both = first.unwrap_or_default();
        both.clues.extend(self.clues);
        both.causes.extend(self.causes);
        both.causes.dedup();
        both.causes.truncate(CAUSES_MAX);
        both
    }

    pub(super) fn of(clue: CourseClue, citation: Option<Citation>, causes: &[Cause]) -> Self {
        Self {
            clues: vec![Clue::Course(clue, citation)],
            causes: causes.into(),
        }
    }
}

impl Simulator {
    /// Explains why the replica `by` has just answered a get without the value of this acknowledged put.
    pub(super) fn follow_value(&self, put: usize, by: usize) -> Option<Explanation> {
        let (values, operation) = (&self.values, &self.recorder.run.operations[put]);
        let (leader, acknowledged_us) = operation.answered_by.zip(operation.ended_us)?;
        let value = self.requests.all[put].value.as_ref()?;
        let trail = &values.trails[values.places[value.as_bytes()]];
        let ok = self.cite_ok(put, leader);
        let early = self.early_ok(put);
        let node = self.ids[by].clone();
        let receipt = trail.receipts.iter().find(|receipt| receipt.node == by);
        let holders = self.holders(trail, leader, self.now_us);
        let may_be_hidden = values.may_hide(value) && !values.are_mostly_plain()
            || !holders.contains(&by) && values.may_have_spread(trail, &holders, self.now_us);
        let rest = if by == leader {
            let clue = CourseClue::AcknowledgedItself { node };
            Explanation::of(clue, ok, &[Cause::PutNotApplied])
        } else if may_be_hidden && early.is_some() {
            // The copies are known up to the `ok`, but not afterwards.
            Explanation::default()
        } else if may_be_hidden {
            Explanation::of(CourseClue::ValuesEncoded, None, &[])
        } else if !values.is_any_sent() {
            Explanation::of(CourseClue::NoValueSent, ok, &[Cause::ValuesNotSent])
        } else if !trail.is_sent {
            Explanation::of(CourseClue::ValueNotSent, ok, &[Cause::AnswersEarly])
        } else if receipt.is_some() && !holders.contains(&by) && early.is_none() {
            let nodes = self.names(&BTreeSet::from([by]));
            let causes = self.why_answering(by, acknowledged_us);
            Explanation::of(CourseClue::Rejected { nodes }, None, causes)
        } else if let Some(&Receipt { at_us, message, .. }) = receipt {
            let (at, before) = (Seconds(at_us), Length(self.now_us - at_us));
            let causes = self.why_unapplied(by, leader, acknowledged_us.max(at_us));
            let citation = message.map(|message| Citation { message, node: by });
            Explanation::of(CourseClue::Received { node, at, before }, citation, causes)
        } else {
            let holders = self.names(&holders);
            // The causes of `why_answering` assume that a majority had the value.
            let causes = match early {
                Some(_) => &[],
                None => self.why_answering(by, acknowledged_us),
            };
            Explanation::of(CourseClue::NeverReceived { node, holders }, None, causes)
        };
        let Some(minority) = self.minority_leader(by) else {
            return Some(rest.after(early));
        };
        // A false leader does not explain why a replica lacks a value that it acknowledged itself.
        let rest = if minority.explains_get && by != leader {
            Explanation::default()
        } else {
            rest
        };
        Some(rest.after(early).after(Some(minority.explanation)))
    }

    /// Returns the evidence that no majority had a put's value at its `ok`, if the datagrams show that.
    pub(super) fn early_ok(&self, put: usize) -> Option<Explanation> {
        let (values, operation) = (&self.values, &self.recorder.run.operations[put]);
        let (leader, acknowledged_us) = operation.answered_by.zip(operation.ended_us)?;
        let value = self.requests.all[put].value.as_ref()?;
        let trail = &values.trails[values.places[value.as_bytes()]];
        let holders = self.holders(trail, leader, acknowledged_us);
        let all = self.lives.len();
        if holders.len() * 2 > all
            || !values.is_any_sent()
            || values.may_have_spread(trail, &holders, acknowledged_us)
        {
            return None;
        }
        let clue = CourseClue::AcknowledgedEarly {
            node: self.ids[leader].clone(),
            holders: self.names(&holders),
            all,
        };
        let ok = self.cite_ok(put, leader);
        let mut explanation = Explanation::of(clue, ok, &[Cause::AnswersEarly]);
        let receivers = trail.receipts_until(acknowledged_us).map(|it| it.node);
        let rejecters: BTreeSet<usize> = receivers.filter(|node| !holders.contains(node)).collect();
        if !rejecters.is_empty() {
            let nodes = self.names(&rejecters);
            let clue = Clue::Course(CourseClue::Rejected { nodes }, None);
            explanation.clues.push(clue);
        }
        Some(explanation)
    }

    /// Returns the replicas that had the value by this time: the one that took its put, those that sent it, and those
    /// that got it and did not reject it.
    fn holders(&self, trail: &Trail, leader: usize, until_us: u64) -> BTreeSet<usize> {
        let run = &self.recorder.run;
        let mut holders = BTreeSet::from([leader]);
        for receipt in trail.receipts_until(until_us) {
            holders.insert(receipt.from);
            let message = receipt.message.map(|place| &run.messages[place]);
            if !message.is_some_and(|message| inferred::is_rejected(run, message, until_us)) {
                holders.insert(receipt.node);
            }
        }
        holders
    }

    fn cite_ok(&self, put: usize, node: usize) -> Option<Citation> {
        let message = self.requests.all[put].journey.answer?;
        Some(Citation { message, node })
    }

    fn names(&self, nodes: &BTreeSet<usize>) -> Names {
        nodes.iter().map(|&node| &*self.ids[node]).collect()
    }

    /// Returns the causes for a replica that has had an acknowledged value since this time, and did not use it.
    fn why_unapplied(&self, by: usize, leader: usize, since_us: u64) -> &'static [Cause] {
        let run = &self.recorder.run;
        let has_heard_of_commit = run.messages.iter().any(|message| {
            (message.from, message.to) == (leader, by)
                && message.arrived_us > Some(since_us + COMMIT_NEWS_US)
        });
        let has_committed = run.operations.iter().any(|operation| {
            !operation.is_read()
                && operation.answered_by == Some(by)
                && operation.ended_us > Some(since_us)
        });
        match self.leads_since_us(by) {
            _ if has_heard_of_commit || has_committed => &[Cause::EntriesNotApplied],
            Some(led_us) if led_us > since_us => {
                &[Cause::ReadBeforeApply, Cause::EntriesNotApplied]
            }
            _ => &[Cause::ReadWithoutMajority],
        }
    }

    /// Returns the causes for a replica that answers gets although it lacks a value that a majority got.
    fn why_answering(&self, by: usize, acknowledged_us: u64) -> &'static [Cause] {
        match self.leads_since_us(by) {
            // The datagrams do not show whether the majority kept what it got.
            Some(led_us) if led_us > acknowledged_us => {
                &[Cause::VotesForOlderLog, Cause::AnswersEarly]
            }
            _ => &[Cause::ReadWithoutMajority],
        }
    }
}
