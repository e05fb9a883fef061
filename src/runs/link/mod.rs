//! Encodes a run as a link: the user's actions and the state of the page's view, in the fragment of an
//! address.
//!
//! ```
//! use raftarium_runs::link::{self, Shared, SharedView};
//! use raftarium_sim::Recording;
//! use raftarium_sim::scenario::Shipped;
//!
//! let scenario = Shipped::by_name("bridge").expect("it ships").scenario();
//! let shared = Shared {
//!     recording: Recording::untouched(scenario),
//!     view: SharedView::default(),
//!     shipped: None,
//! };
//! let address = shared.link()?;
//! let fragment = address.fragment.expect("it is short");
//! assert!(fragment.starts_with("run.1.") && fragment.len() < 60);
//! let opened = link::open(&format!("https://example.org/#{fragment}"))?;
//! assert_eq!(opened.recording, shared.recording);
//! assert_eq!(opened.shipped.as_deref(), Some("bridge"));
//! # Ok::<(), raftarium_runs::link::LinkError>(())
//! ```
//!
//! # Compatibility
//!
//! Every later version opens a link that an earlier version made.
//! So the byte format (`wire`) assigns its own fixed numbers to everything, and
//! `tests/commands_and_files/links` keeps links of every version. The digests in a link show whether the run still
//! behaves as it did originally: see [`Recording`].
//!
//! Anything that a link does not store may change between versions: the look of the page, the wording of
//! texts, and the narration of a shipped scenario.
//!
//! # How links are kept short
//!
//! - A link stores only differences: from the shipped scenario with the same title, or from the
//!   format's usual values.
//! - Each moment is stored as the number of events and microseconds since the previous one.
//! - Interventions are stored in separate columns of moments, actions and digests, so that `deflate`
//!   finds the repetitions.
//! - A link stores 8 bits of the digest at each intervention, and 32 at the shown moment. Once a run
//!   diverges, all later digests differ. So a chance match, one in 256, only delays detection until
//!   the next digest.
//!
//! # Untrusted input
//!
//! A link may be damaged, newer, or malicious. Its length is checked before anything is read, and then its
//! checksum. At most a megabyte is inflated, lists have at most 65,536 items in total, and the result must
//! meet the same limits as any file. Each error is a [`LinkError`] with a message for the user.

mod address;
mod error;
mod limits;
mod lines;
mod test_link;
mod view;
mod wire;

pub(crate) use raftarium_input::link::{EXERCISE, is_link_of};
use raftarium_input::plain::echo;
use raftarium_raft::NUMBER_MAX;
use raftarium_sim::scenario::{
    Rule, RuleName, Scenario, ScenarioError, from_json_of_size, validate_action,
};
use raftarium_sim::{
    FIRST_EXACT_BEHAVIOUR, Intervention, Recording, ReplayError, migrated_behaviour,
};
use serde::{Deserialize, Serialize};

pub use self::address::{is_link, pack, pack_as, unpack, unpack_as};
pub use self::error::LinkError;
pub use self::limits::WHOLE_MAX;
pub use self::test_link::{LinkedMoment, TestLink};
pub use self::view::{SharedSubject, SharedView, Span};
use self::wire::bytes::{ITEMS_MAX, Reader, Reading};
use self::wire::origin::{Origin, Shipped};
use self::wire::shared::{NamedRule, Said};

/// The contents of a link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Shared {
    /// The recording of the run.
    pub recording: Recording,
    /// The state of the page's view.
    #[serde(default)]
    pub view: SharedView,
    /// The name of the shipped scenario that the run is based on. It is set when a link is opened, and
    /// ignored when one is made.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shipped: Option<String>,
}

/// A generated link, and what had to be left out of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct Address {
    /// The fragment of the address, without the `#`; absent if there is no link.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fragment: Option<String>,
    /// True if nothing is left out.
    pub whole: bool,
    /// The part that is left out, because a link has at most 8,000 characters.
    pub left_out: LeftOut,
}

/// The part of a run that a link omits because it would be too long.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum LeftOut {
    /// The link is complete.
    Nothing,
    /// All branches except the shown one are omitted.
    OtherBranches,
    /// All interventions are omitted, so the scenario starts afresh.
    Interventions,
    /// There is no link, because not even the scenario fits, or a graded run does not fit with its actions.
    Everything,
}

impl Shared {
    /// The maximum size of the JSON form, in bytes.
    pub const JSON_BYTES_MAX: usize = Recording::JSON_BYTES_MAX;

    /// Parses a link's contents from JSON, as the page passes or saves them.
    ///
    /// # Errors
    /// Returns the first error found, with its location.
    pub fn from_json(text: &str) -> Result<Self, ScenarioError> {
        from_json_of_size(text, Self::JSON_BYTES_MAX)
    }

    /// [Opens](open) a link, and reports errors in the same form as for a file.
    ///
    /// # Errors
    /// As [`open`], with the path `link`.
    pub fn open(text: &str) -> Result<Self, ScenarioError> {
        open(text).map_err(|error| ScenarioError::caused_by("link", error.text()))
    }

    /// Returns a link to this run and view, leaving out parts if it would be too long.
    ///
    /// # Errors
    /// If the recording or the view is invalid.
    pub fn link(&self) -> Result<Address, LinkError> {
        self.validate()?;
        let mut shared = self.clone();
        let has_test = self.recording.scenario.test.is_some();
        if has_test {
            // The digests of a test's many actions could double the link. That of the shown moment stays.
            shared.recording.digests.clear();
        }
        for left_out in [
            LeftOut::Nothing,
            LeftOut::OtherBranches,
            LeftOut::Interventions,
        ] {
            // Without its actions, a graded run would open as an idle cluster.
            if left_out == LeftOut::Interventions && has_test {
                break;
            }
            shared.leave_out(left_out);
            if let Some(fragment) = shared.fragment() {
                return Ok(Address {
                    fragment: Some(fragment),
                    whole: left_out == LeftOut::Nothing,
                    left_out,
                });
            }
        }
        Ok(Address {
            fragment: None,
            whole: false,
            left_out: LeftOut::Everything,
        })
    }

    /// Removes the given part, to make the link shorter.
    fn leave_out(&mut self, what: LeftOut) {
        let recording = &mut self.recording;
        match what {
            LeftOut::Nothing => return,
            LeftOut::OtherBranches => {
                *recording = recording.clone().shown_line();
            }
            LeftOut::Interventions | LeftOut::Everything => {
                *recording = Recording {
                    behaviour: recording.behaviour,
                    ..Recording::new(recording.scenario.clone(), recording.seed, Vec::new())
                };
            }
        }
        self.view.compared = None;
    }

    /// Encodes the run and the view as a URL fragment. Returns `None` if the result is too long for a link.
    fn fragment(&self) -> Option<String> {
        let bytes = self.said().write();
        let fragment = (bytes.len() <= limits::BYTES_MAX).then(|| pack(&bytes))?;
        (fragment.len() <= WHOLE_MAX).then_some(fragment)
    }

    /// Checks the recording and the view against the same limits as when they are read from a file.
    fn validate(&self) -> Result<(), LinkError> {
        let Self {
            recording,
            view,
            shipped: _,
        } = self;
        let recorded = |error: ScenarioError| error.within("recording");
        let scenario = recording.scenario.validate();
        scenario.map_err(|error| recorded(error.within("scenario")))?;
        recording.check()?;
        if recording.seed > NUMBER_MAX {
            return Err(ReplayError::Seed(recording.seed).into());
        }
        let total = recording.scenario.total();
        let done = |interventions: &[Intervention], begins_us| {
            check_interventions(interventions, begins_us, total)
        };
        done(&recording.interventions, 0).map_err(recorded)?;
        for (number, branch) in recording.branches.iter().enumerate() {
            done(&branch.interventions, branch.left_at.at_us)
                .map_err(|error| recorded(error.within(format!("branches[{number}]"))))?;
        }
        Ok(view.validate(recording.branches.len() + 1)?)
    }

    fn said(&self) -> Said {
        let recording = &self.recording;
        let named = |rule: Rule| NamedRule {
            name: rule.name.name().into(),
            replica: rule.replica,
        };
        let rules = &recording.scenario.rules;
        // No default applies to a link, so the older number fits it too. With that number, the link to an exercise
        // keeps its text, under which the page has stored a student's solutions.
        let behaviour = if recording.behaviour == migrated_behaviour(FIRST_EXACT_BEHAVIOUR) {
            FIRST_EXACT_BEHAVIOUR
        } else {
            recording.behaviour
        };
        Said {
            behaviour,
            origin: Origin::of(&recording.scenario),
            scenario: recording.scenario.clone(),
            seed: recording.seed,
            lines: lines::lines(recording),
            shown: recording.shown,
            view: self.view.clone(),
            rules: rules.iter().map(named).collect(),
        }
    }
}

/// Returns the scenario with its narration replaced by that of the base scenario that a link refers to. A link
/// stores only differences from that base, so the narration then takes no space.
pub(crate) fn without_words(scenario: &Scenario) -> Scenario {
    Scenario {
        story: Origin::of(scenario).scenario().story.clone(),
        ..scenario.clone()
    }
}

/// Checks that time never goes backwards and that each action is within its limits. A recording's own
/// [check](Recording::check) leaves that to the replay.
fn check_interventions(
    interventions: &[Intervention],
    begins_us: u64,
    replicas: u16,
) -> Result<(), ScenarioError> {
    let mut least_us = begins_us;
    for (number, intervention) in interventions.iter().enumerate() {
        let Intervention {
            after_events,
            at_us,
            action,
            ..
        } = intervention;
        let located = |error: ScenarioError| error.within(format!("interventions[{number}]"));
        let invalid = |path: &str, reason: String| Err(located(ScenarioError::new(path, reason)));
        if *after_events > NUMBER_MAX {
            return invalid("after_events", format!("must be 0 to {NUMBER_MAX}"));
        }
        if !(least_us..=NUMBER_MAX).contains(at_us) {
            return invalid("at_us", format!("must be {least_us} to {NUMBER_MAX}"));
        }
        least_us = *at_us;
        validate_action(action, replicas).map_err(|error| located(error.within("action")))?;
    }
    Ok(())
}

/// A simulator behaviour version that no release has. A recording gets it if its link was made from an
/// unknown edition of a shipped scenario, so that it is treated as coming from another version.
const NO_BEHAVIOUR: u32 = 0;

/// Opens a link: a whole address, or its fragment with or without the `#`.
///
/// # Errors
/// If the link is damaged, too new or invalid, or is a [`TestLink`].
pub fn open(text: &str) -> Result<Shared, LinkError> {
    if TestLink::is_one(text) {
        return Err(LinkError::BuiltInTest);
    }
    let bytes = unpack(text)?;
    let reading = Reading::of_items(ITEMS_MAX);
    let mut is_another = false;
    let said = Said::read(&mut Reader::new(&bytes, &reading), |name, digest| {
        let origin = Origin::edition(name, digest).or_else(|| Origin::shipped(name));
        let origin = origin.ok_or_else(|| LinkError::NoSuchScenario(echo(name)))?;
        is_another = origin
            .shipped
            .as_ref()
            .is_some_and(|it| it.digest != digest);
        Ok::<_, LinkError>(origin)
    })?;
    let mut recording = Recording::new(said.scenario, said.seed, Vec::new());
    recording.behaviour = migrated_behaviour(said.behaviour);
    lines::record(&mut recording, said.lines, said.shown)?;
    if is_another {
        recording.behaviour = NO_BEHAVIOUR;
    }
    let rules = said.rules.iter().map(known_rule);
    recording.scenario.rules = rules.collect::<Result<_, _>>()?;
    let shared = Shared {
        recording,
        view: said.view,
        shipped: said.origin.shipped.map(|Shipped { name, .. }| name),
    };
    shared.validate()?;
    Ok(shared)
}

fn known_rule(NamedRule { name, replica }: &NamedRule) -> Result<Rule, ScenarioError> {
    let rule = RuleName::by_name(name).map(|name| Rule::new(name, *replica));
    rule.ok_or_else(|| {
        let fault = format!("`{}` needs a newer version of Raftarium", echo(name));
        ScenarioError::new("rules", fault)
    })
}

#[cfg(test)]
mod tests;
