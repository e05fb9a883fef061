//! A [run by hand](Scenario::by_hand): the time of its moves, and the settings and actions that it refuses.

use raftarium_sentence::{Text, display_in_english, sentence};
use serde::Serialize;

use super::action::Action;
use super::concern::Concern;
use super::ratio::Ratio;
use super::{
    DiskSettings, Latency, Protocol, ReadMode, Scenario, ScenarioError, TimedAction,
    validate_action,
};

include!(concat!(env!("OUT_DIR"), "/refused.rs"));

/// The virtual time that each move of a run by hand takes, in microseconds.
pub const MOVE_US: u64 = 10_000;

/// The features that a run has. The run refuses the actions of any other, with its [`NotByHand`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
#[expect(clippy::struct_excessive_bools, reason = "they are separate features")]
pub struct Offers {
    /// True if clocks run, and can be changed. Otherwise a replica or a client times out only by an action.
    pub clocks: bool,
    /// True if links carry the messages, and can be cut or slowed. Otherwise each message waits for an action.
    pub links: bool,
    /// True if a disk can take time.
    pub slow_disks: bool,
    /// True if clients can send requests by themselves.
    pub workload: bool,
    /// True if leases, pre-vote and check quorum can be switched on.
    pub timed_extensions: bool,
}

impl Offers {
    /// Returns the feature that an action needs, if the run lacks it.
    pub(crate) fn refusal(self, action: &Action) -> Option<NotByHand> {
        NotByHand::of_action(action).filter(|feature| match feature {
            NotByHand::TimedExtension => !self.timed_extensions,
            NotByHand::Clocks => !self.clocks,
            NotByHand::Links => !self.links,
            NotByHand::SlowDisk => !self.slow_disks,
            NotByHand::Workload => !self.workload,
        })
    }
}

/// A feature that a run by hand does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotByHand {
    /// Leases, pre-vote and check quorum, which measure time.
    TimedExtension,
    /// Any change to a clock or a timer, except a timeout or a heartbeat.
    Clocks,
    /// Cut or slow links, random loss and duplicates, and held messages.
    Links,
    /// A disk that takes time.
    SlowDisk,
    /// Clients that send requests by themselves.
    Workload,
}

impl NotByHand {
    pub(crate) fn text(self) -> Text {
        match self {
            Self::TimedExtension => sentence!(by_hand_extension),
            Self::Clocks => sentence!(by_hand_clocks),
            Self::Links => sentence!(by_hand_links),
            Self::SlowDisk => sentence!(by_hand_disk),
            Self::Workload => sentence!(by_hand_workload),
        }
    }

    /// Returns the feature for which a run by hand refuses an action, if it does.
    fn of_action(action: &Action) -> Option<Self> {
        match *action {
            Action::Tick { .. }
            | Action::JumpClock { .. }
            | Action::StallClock { .. }
            | Action::SetClock { .. }
            | Action::SetTiming { .. } => Some(Self::Clocks),
            Action::Hold { .. } | Action::Release { .. } => Some(Self::Links),
            Action::Persist { .. } | Action::SetDisk { .. } => Some(Self::SlowDisk),
            Action::Offer {} | Action::SetWorkload { .. } => Some(Self::Workload),
            Action::SetProtocol { protocol, .. } => {
                timed_extension(protocol).and(Some(Self::TimedExtension))
            }
            Action::Request {
                reads: Some(ReadMode::Lease { .. }),
                ..
            } => Some(Self::TimedExtension),
            _ => (action.concern() == Concern::Links).then_some(Self::Links),
        }
    }

    fn error(self, path: &str) -> ScenarioError {
        ScenarioError::new(path, self.to_string()).in_form(self.text())
    }
}

display_in_english!(NotByHand);

impl Scenario {
    /// Returns the features that a run of this scenario has.
    pub fn offers(&self) -> Offers {
        let is_timed = !self.by_hand;
        Offers {
            clocks: is_timed,
            links: is_timed,
            slow_disks: is_timed,
            workload: is_timed,
            timed_extensions: is_timed,
        }
    }

    /// Returns the virtual time that an action from outside takes, in microseconds. It is zero unless the run is by
    /// hand.
    pub fn move_us(&self) -> u64 {
        if self.by_hand { MOVE_US } else { 0 }
    }

    /// True if a client that gets no answer retries by itself.
    pub(crate) fn clients_time_out(&self) -> bool {
        !self.by_hand && self.clients.has_timeout()
    }

    /// Returns the settings with which the disks start.
    pub(crate) fn first_disk(&self) -> DiskSettings {
        if !self.by_hand {
            return self.disk;
        }
        DiskSettings {
            write_latency: Latency::Fixed { us: 0 },
        }
    }

    /// Sorts the opening moves of a run by hand, and gives each the time at which it occurs.
    pub(super) fn time_opening_moves(&mut self) {
        if self.by_hand {
            self.actions.sort_by_key(|timed| timed.at_us);
            for (timed, number) in self.actions.iter_mut().zip(1..) {
                timed.at_us = number * MOVE_US;
            }
        }
    }

    /// Checks that no setting needs anything to happen by itself, and that the opening moves have their times.
    pub(super) fn validate_by_hand(&self) -> Result<(), ScenarioError> {
        if let Some(field) = timed_extension(self.protocol) {
            return Err(NotByHand::TimedExtension.error(field).within("protocol"));
        }
        if self.workload.operations_per_second > 0 {
            return Err(NotByHand::Workload.error("workload.operations_per_second"));
        }
        if !self.clocks.is_empty() {
            return Err(NotByHand::Clocks.error("clocks"));
        }
        let is_set = |ratio: Ratio| ratio != Ratio::ZERO;
        for (path, is_used) in [
            ("network.loss", is_set(self.network.loss)),
            ("network.duplication", is_set(self.network.duplication)),
            ("client_network.loss", is_set(self.client_network.loss)),
            (
                "client_network.duplication",
                is_set(self.client_network.duplication),
            ),
            ("links", !self.links.is_empty()),
            ("client_links", !self.client_links.is_empty()),
        ] {
            if is_used {
                return Err(NotByHand::Links.error(path));
            }
        }
        for (number, (timed, moves)) in self.actions.iter().zip(1..).enumerate() {
            let at_us: u64 = moves * MOVE_US;
            if timed.at_us != at_us {
                let reason = format!("must be {at_us}, because each move takes {MOVE_US} us");
                return Err(ScenarioError::new(
                    format!("actions[{number}].at_us"),
                    reason,
                ));
            }
        }
        Ok(())
    }
}

impl TimedAction {
    /// Checks that this action may be planned for a run of the scenario. A run by hand numbers its messages alike each
    /// time, so its moves may name them.
    #[doc(hidden)]
    pub fn validate_for(&self, scenario: &Scenario) -> Result<(), ScenarioError> {
        if !scenario.by_hand {
            return self.validate(scenario.total());
        }
        let checked = match scenario.offers().refusal(&self.action) {
            Some(feature) => Err(feature.error(self.action.name())),
            None => validate_action(&self.action, scenario.total()),
        };
        checked.map_err(|error| error.within("do"))
    }
}

/// Returns the field that switches on an extension which measures time, if any does.
fn timed_extension(protocol: Protocol) -> Option<&'static str> {
    if matches!(protocol.reads, ReadMode::Lease { .. }) {
        Some("reads")
    } else if protocol.pre_vote {
        Some("pre_vote")
    } else if protocol.check_quorum {
        Some("check_quorum")
    } else {
        None
    }
}
