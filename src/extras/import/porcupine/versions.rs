//! Finds the wrong answer in a history of the versioned key-value store that MIT 6.5840 has used since 2025.
//! A put names the version that it replaces, so a contradiction involves only two or three answers, and no
//! search is needed.
//!
//! The operation at which Porcupine is stuck is often correct: it only saw the effect of a put that got a
//! wrong answer.

use std::collections::{BTreeMap, BTreeSet};

use super::Item;
use super::call::Call;
use super::operations::{CHECK_OLD, Finding};

const CHECK_RESENT: &str = "A clerk that has sent a put more than once, to any server or group, \
                            must return ErrMaybe in place of ErrVersion: an earlier copy may have \
                            been applied";
const CHECK_TWICE: &str = "A put that is sent again must find that its version is gone. Compare \
                           the version when the entry is applied, and apply each entry once, also \
                           after a restart or a snapshot. Raft paper, §8";
const CHECK_LOG: &str = "Compare the version when the entry is applied, and answer only then. Is \
                         the entry at that index still the one that was submitted? Do snapshots \
                         and moved shards keep all values and versions? Raft paper, §5.3 and §8";
const CHECK_GAVE_UP: &str = "A clerk must keep trying until a server has applied its request. It \
                             may return ErrMaybe only after a put that it sent again was answered \
                             with ErrVersion";
const CHECK_NO_KEY: &str = "The tester only names versions that it has seen, so the key existed. \
                            Was it lost in a restart, in a snapshot, or while its shard moved?";

/// Returns the earliest contradiction among the operations of one key.
pub(super) fn contradiction(items: &[Item], calls: &[Call]) -> Option<Finding> {
    let key = Key::of(items, calls);
    let findings = (0..items.len()).filter_map(|at| {
        key.odd_status(at)
            .or_else(|| key.unwritten(at))
            .or_else(|| key.second_value(at))
            .or_else(|| key.old(at))
            .or_else(|| key.not_applied(at))
    });
    findings.min_by_key(|it| it.at)
}

/// A version that a put produced, or that a get read.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Shown {
    version: u64,
    is_put: bool,
}

/// The version that a put expects, the value that it writes, and its outcome.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Put<'a> {
    version: u64,
    value: &'a str,
    is_refused: bool,
}

/// The operations of one key, with lookup tables. The tables hold indexes into `items` and `calls`.
#[derive(Default)]
struct Key<'a> {
    items: &'a [Item],
    calls: &'a [Call<'a>],
    /// The answers that showed a higher version than all earlier answers.
    rising: Vec<usize>,
    /// For each version, the first successful put that produced it and the first get that read it, in the
    /// order of their answers.
    first_shown: BTreeMap<Shown, usize>,
    /// For each version, the gets that read it and the successful puts that replaced it, in the order of
    /// their calls.
    finders: BTreeMap<u64, Vec<usize>>,
    /// The first of all puts that are alike.
    puts: BTreeMap<Put<'a>, usize>,
    /// For each version, the first put that may have replaced it.
    replacers: BTreeMap<u64, usize>,
    /// For each value, the put that writes it, or `None` if several puts do.
    writers: BTreeMap<&'a str, Option<usize>>,
}

impl<'a> Key<'a> {
    fn of(items: &'a [Item], calls: &'a [Call<'a>]) -> Self {
        let mut key = Self {
            items,
            calls,
            ..Self::default()
        };
        let mut places: Vec<usize> = (0..items.len()).collect();
        let mut seen = BTreeSet::new();
        places.sort_by_key(|&it| items[it].end);
        for &at in &places {
            let Some(version) = calls[at].left() else {
                continue;
            };
            seen.insert((version, calls[at].value));
            let is_put = calls[at].is_put();
            key.first_shown
                .entry(Shown { version, is_put })
                .or_insert(at);
            if key
                .rising
                .last()
                .is_none_or(|&it| calls[it].left() < Some(version))
            {
                key.rising.push(at);
            }
        }
        places.sort_by_key(|&it| items[it].start);
        for at in places {
            let call = &calls[at];
            if let Some(version) = call.found() {
                key.finders.entry(version).or_default().push(at);
            }
            if let Some(version) = call.version.filter(|_| call.is_put()) {
                let is_refused = !matches!(call.status, "OK" | "ErrMaybe");
                key.writers
                    .entry(call.value)
                    .and_modify(|it| *it = None)
                    .or_insert(Some(at));
                key.puts
                    .entry(Put {
                        version,
                        value: call.value,
                        is_refused,
                    })
                    .or_insert(at);
                if !is_refused || seen.contains(&(version.saturating_add(1), call.value)) {
                    key.replacers.entry(version).or_insert(at);
                }
            }
        }
        key
    }

    /// Returns the operation that showed the highest version before the given operation was called.
    fn highest_before(&self, at: usize) -> Option<usize> {
        let before = self
            .rising
            .partition_point(|&it| self.items[it].end < self.items[at].start);
        self.rising[..before].last().copied()
    }

    fn describe(&self, at: usize) -> String {
        let (client, call) = (self.items[at].client(), &self.calls[at]);
        let (key, version, answer) = (call.key, call.version.unwrap_or(0), call.labels().answer);
        if call.is_put() {
            format!("{client}'s put on key {key} at version {version} returned {answer}")
        } else {
            format!("{client}'s get of key {key} returned {answer}")
        }
    }

    /// Returns a phrase such as `C1 had read version 4`.
    fn had(&self, at: usize) -> String {
        let call = &self.calls[at];
        let verb = if call.is_put() { "written" } else { "read" };
        format!(
            "{} had {verb} version {}",
            self.items[at].client(),
            call.left().unwrap_or(0)
        )
    }

    fn finding(&self, title: &str, places: Vec<usize>, why: &str, check: &'static str) -> Finding {
        let what = format!("{}, {why}", self.describe(places[places.len() - 1]));
        Finding {
            title: title.into(),
            what,
            at: places
                .iter()
                .map(|&it| self.items[it].end)
                .max()
                .unwrap_or(0),
            places,
            check: Some(check),
        }
    }

    fn odd_status(&self, at: usize) -> Option<Finding> {
        const WHY: &str = "which the tester never accepts";
        match (self.calls[at].is_put(), self.calls[at].status) {
            (_, "OK") | (false, "ErrNoKey") | (true, "ErrVersion" | "ErrMaybe") => None,
            (true, "ErrNoKey") => {
                let witness = self
                    .highest_before(at)
                    .filter(|&it| self.calls[it].left() > Some(0));
                let why =
                    witness.map_or(WHY.into(), |it| format!("though {} before", self.had(it)));
                let places = witness.into_iter().chain([at]).collect();
                Some(self.finding("A put found no key", places, &why, CHECK_NO_KEY))
            }
            _ => Some(self.finding("A clerk gave up", vec![at], WHY, CHECK_GAVE_UP)),
        }
    }

    /// Returns a finding if a get saw a value and version that no put should have written: the matching put
    /// was refused, a put was applied twice, or no put matches.
    fn unwritten(&self, at: usize) -> Option<Finding> {
        let call = &self.calls[at];
        let version = call
            .found()
            .filter(|&it| !call.is_put() && (it, call.value) != (0, ""))?;
        let source = |is_refused| {
            let put = *self.puts.get(&Put {
                version: version.checked_sub(1)?,
                value: call.value,
                is_refused,
            })?;
            (self.items[put].start <= self.items[at].end).then_some(put)
        };
        match (source(false), source(true)) {
            (Some(_), _) => None,
            (None, Some(put)) => {
                let why = format!(
                    "though it took effect: {} read its value as version {version}",
                    self.items[at].client()
                );
                Some(self.finding(
                    "A refused put took effect",
                    vec![at, put],
                    &why,
                    CHECK_RESENT,
                ))
            }
            (None, None) if let Some(put) = self.only_writer(call.value, version) => {
                let why = format!(
                    "but was applied again: {} read its value as version {version}",
                    self.items[at].client()
                );
                Some(self.finding("A put took effect twice", vec![at, put], &why, CHECK_TWICE))
            }
            (None, None) => {
                let why = "though no put on the page had written that value as that version";
                Some(self.finding(
                    "The store gave an impossible answer",
                    vec![at],
                    why,
                    CHECK_LOG,
                ))
            }
        }
    }

    /// Returns the only put with this value, if that put may have succeeded but would have produced a version
    /// lower than `version`. Seeing the value at `version` then means that the put was applied twice.
    fn only_writer(&self, value: &str, version: u64) -> Option<usize> {
        let put = (*self.writers.get(value)?)?;
        let call = &self.calls[put];
        (matches!(call.status, "OK" | "ErrMaybe") && call.version?.saturating_add(1) < version)
            .then_some(put)
    }

    fn second_value(&self, at: usize) -> Option<Finding> {
        let call = &self.calls[at];
        let version = call.left()?;
        let rival = [true, false].into_iter().find_map(|is_put| {
            let it = *self.first_shown.get(&Shown { version, is_put })?;
            let differs = is_put && call.is_put() || self.calls[it].value != call.value;
            (it != at && differs && self.items[it].end <= self.items[at].end).then_some(it)
        })?;
        let why = format!(
            "though {} as {}",
            self.had(rival),
            self.calls[rival].quoted()
        );
        Some(self.finding(
            "One version was written twice",
            vec![rival, at],
            &why,
            CHECK_LOG,
        ))
    }

    fn old(&self, at: usize) -> Option<Finding> {
        let newer = self.highest_before(at)?;
        (self.calls[at].found()? < self.calls[newer].left()?).then(|| {
            let why = format!("though {} before it began", self.had(newer));
            self.finding(
                "The store gave an old answer",
                vec![newer, at],
                &why,
                CHECK_OLD,
            )
        })
    }

    /// Returns a finding if a put had no effect, although the key had the version that the put expected
    /// during the whole operation. The tester requires such a put to take effect, even after `ErrMaybe`.
    fn not_applied(&self, at: usize) -> Option<Finding> {
        let (call, before) = (&self.calls[at], self.highest_before(at));
        let version = before.and_then(|it| self.calls[it].left()).unwrap_or(0);
        if call.found().is_some() || call.version != Some(version) {
            return None;
        }
        // If the next version came from an earlier put that was applied twice, the version changed unnoticed,
        // so this put was correctly refused.
        let next = self.first_shown.get(&Shown {
            version: version.saturating_add(1),
            is_put: false,
        });
        if next.is_some_and(|&it| {
            self.only_writer(self.calls[it].value, version.saturating_add(1))
                .is_some()
        }) {
            return None;
        }
        let is_later = |it: &usize| self.items[*it].start > self.items[at].end;
        let after = if self.replacers.get(&version).is_none_or(is_later) {
            None
        } else {
            let finders = self.finders.get(&version)?;
            Some(*finders.get(finders.partition_point(|it| !is_later(it)))?)
        };
        // A later answer that is itself wrong proves nothing about this put.
        if after.is_some_and(|it| self.old(it).or_else(|| self.second_value(it)).is_some()) {
            return None;
        }
        let places = before.into_iter().chain(after).chain([at]).collect();
        Some(if call.status == "ErrMaybe" {
            let why = "but the key had that version both before and after it, so the put should \
                       have taken effect";
            self.finding("A put was given up or lost", places, why, CHECK_GAVE_UP)
        } else {
            let why = "though the key had that version all the while";
            self.finding(
                "A put with the right version was refused",
                places,
                why,
                CHECK_LOG,
            )
        })
    }
}
