//! The link to an unchanged run of a built-in test: `#course.NAME.SEED.EVENTS-MICROSECONDS.VIEW`. It may end after
//! any part.
//!
//! Such a run has thousands of actions, which the link leaves to the grading. So `tests/saved` pins the digest of
//! each built-in test, and neither their files nor their clients and settings may change.

use base64ct::{Base64UrlUnpadded, Encoding};
use raftarium_input::link::fragment;
use raftarium_input::plain::echo;
use raftarium_raft::NUMBER_MAX;
use raftarium_sim::Moment;
use raftarium_sim::scenario::{Scenario, ScenarioError};
use serde::{Deserialize, Serialize};

use super::error::LinkError;
use super::view::SharedView;
use super::wire::bytes::{ITEMS_MAX, Reader, Reading, Wire, Writer};
use crate::test_file::{Settings, shipped};

const PREFIX: &str = "course.";

/// The contents of the link to a built-in test.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct TestLink {
    /// The test's name.
    pub name: String,
    /// The seed; by default that of the test's file, or else 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seed: Option<u64>,
    /// The moment at which the run opens; by default its start, with the view that the page has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shown: Option<LinkedMoment>,
}

/// A moment, and the view in which a link shows it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct LinkedMoment {
    /// The moment.
    pub moment: Moment,
    /// The state of the page's view.
    pub view: SharedView,
}

impl TestLink {
    /// True if the text is meant as such a link: a whole address, or its fragment with the `#`.
    pub fn is_one(text: &str) -> bool {
        parts_of(text).is_some()
    }

    /// Opens a link. It may name a test that does not exist, which [`scenario`](Self::scenario) reports.
    ///
    /// # Errors
    /// If the text is no such link, its seed, moment or view is damaged, or it has a further part.
    pub fn open(text: &str) -> Result<Self, LinkError> {
        let mut parts = parts_of(text).ok_or(LinkError::NotALink)?.split('.');
        let name = parts.next().unwrap_or_default().to_owned();
        let seed = parts.next().map(number).transpose()?;
        let moment = parts.next().map(moment).transpose()?;
        let view = parts.next().map(view).transpose()?.unwrap_or_default();
        // A later version may add a part that changes the run, so it must not be ignored.
        if parts.next().is_some() {
            return Err(LinkError::Damaged);
        }
        let shown = moment.map(|moment| LinkedMoment { moment, view });
        Ok(Self { name, seed, shown })
    }

    /// Returns the shortest fragment for this link, without the `#`.
    pub fn fragment(&self) -> String {
        let own_seed = self.own_seed();
        let seed = self.seed.unwrap_or(own_seed);
        let LinkedMoment { moment, view } = self.shown.clone().unwrap_or_default();
        let mut bytes = Writer::default();
        view.write(&SharedView::default(), &mut bytes);
        let view = Base64UrlUnpadded::encode_string(&bytes.into_bytes());
        let name = &self.name;
        let Moment { events, at_us } = moment;
        if !view.is_empty() {
            format!("{PREFIX}{name}.{seed}.{events}-{at_us}.{view}")
        } else if moment != Moment::default() {
            format!("{PREFIX}{name}.{seed}.{events}-{at_us}")
        } else if seed != own_seed {
            format!("{PREFIX}{name}.{seed}")
        } else {
            format!("{PREFIX}{name}")
        }
    }

    /// Returns the scenario of the graded run, with the link's seed.
    ///
    /// # Errors
    /// If no built-in test has the link's name.
    pub fn scenario(&self) -> Result<Scenario, ScenarioError> {
        let found = shipped().iter().find(|(name, _)| *name == self.name);
        let (name, text) = found.ok_or_else(|| {
            let name = echo(&self.name);
            ScenarioError::new("", format!("there is no built-in test `{name}`"))
        })?;
        let scenario = Settings::default().graded_scenario(text, name)?;
        Ok(Scenario {
            seed: self.seed.or(scenario.seed),
            ..scenario
        })
    }

    fn own_seed(&self) -> u64 {
        let bare = Self {
            seed: None,
            ..self.clone()
        };
        bare.scenario().ok().and_then(|it| it.seed).unwrap_or(1)
    }
}

/// Returns the part of a link after its prefix, without the punctuation that a mail or a chat has put after it.
fn parts_of(text: &str) -> Option<&str> {
    let text = text.trim();
    let fragment = fragment(text);
    // JSON and stories may quote a link, and a file may be named `course.json`.
    if text == fragment || text.starts_with(['{', '"']) || text.contains(char::is_whitespace) {
        return None;
    }
    let is_foreign = |sign: char| !sign.is_ascii_alphanumeric() && !"-_.".contains(sign);
    let parts = fragment.strip_prefix(PREFIX)?.split(is_foreign).next()?;
    Some(parts.trim_end_matches('.'))
}

fn number(digits: &str) -> Result<u64, LinkError> {
    let number = digits.parse().ok().filter(|it| *it <= NUMBER_MAX);
    number.ok_or(LinkError::Damaged)
}

fn moment(text: &str) -> Result<Moment, LinkError> {
    let (events, at_us) = text.split_once('-').ok_or(LinkError::Damaged)?;
    Ok(Moment {
        events: number(events)?,
        at_us: number(at_us)?,
    })
}

fn view(text: &str) -> Result<SharedView, LinkError> {
    let bytes = Base64UrlUnpadded::decode_vec(text).map_err(|_| LinkError::Damaged)?;
    let reading = Reading::of_items(ITEMS_MAX);
    let mut view = SharedView::default();
    let read = view.read(&mut Reader::new(&bytes, &reading));
    read.map_err(|_| LinkError::Damaged)?;
    view.validate(1)?;
    Ok(view)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_part_is_optional_and_is_written_only_if_needed() {
        for (fragment, seed, events, paused) in [
            ("course.crash-leader", None, None, false),
            ("course.crash-leader.7", Some(7), None, false),
            ("course.crash-leader.1.30-400", Some(1), Some(30), false),
            ("course.crash-leader.7.0-0.AgE", Some(7), Some(0), true),
        ] {
            for text in [
                format!("#{fragment}"),
                format!("https://example.org/#{fragment}."),
                format!("#{fragment}%29.\n"),
            ] {
                let link = TestLink::open(&text).expect(&text);
                let shown = link.shown.as_ref();
                assert_eq!((link.name.as_str(), link.seed), ("crash-leader", seed));
                assert_eq!(shown.map(|it| it.moment.events), events, "{text}");
                assert_eq!(shown.is_some_and(|it| it.view.paused), paused, "{text}");
                assert_eq!(link.fragment(), fragment);
            }
        }
    }

    #[test]
    fn a_damaged_link_is_refused_and_other_texts_are_no_links() {
        for rest in [
            "x",
            "9007199254740992",
            "1.30",
            "1.30-",
            "1.0-0.A",
            "1.0-0.AgE.2",
        ] {
            let opened = TestLink::open(&format!("#course.crash-leader.{rest}"));
            assert_eq!(opened, Err(LinkError::Damaged), "{rest}");
        }
        for text in [
            "course.json",
            "#course",
            "{\"story\":\"#course.crash-leader\"}",
            "#course.crash-leader\nA wins",
        ] {
            assert!(!TestLink::is_one(text), "{text}");
        }
    }
}
