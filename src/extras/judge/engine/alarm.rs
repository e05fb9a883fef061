//! Decides when a node gets the `tick` that it has asked for, in lock-step.
//!
//! A node repeats its wake time after each input. If that time has come, the node sleeps for [`SLEEP_US_MIN`] first, unless
//! the tick would then be more than [`DELAY_US_MAX`] late. Take a timer that is due at 50 ms:
//!
//! | messages arrive | the tick comes |
//! |---|---|
//! | at 49 ms | at 50 ms |
//! | at 50 ms | at 51 ms, after the sleep |
//! | at 50 and 50.5 ms | at 51 ms too |
//! | in every microsecond | at 51.01 ms, ahead of the waiting messages |
//!
//! Only the sleep after a tick is needed to keep time moving. Printed commands and kept tests repeat their runs, and
//! so depend on the sleep after a message too.

/// The delay for a node that asks to be woken at once. Without it, a node that keeps asking would stop virtual time.
const SLEEP_US_MIN: u64 = 1_000;
/// Times this close count as one moment, since each input of a moment takes a microsecond of its own.
const MOMENT_US: u64 = 10;
/// A tick that has waited this long comes before any message.
const DELAY_US_MAX: u64 = SLEEP_US_MIN + MOMENT_US;

/// A node's request for a tick. All times are on the judge's clock.
#[derive(Debug, Default)]
pub(super) struct Alarm {
    /// The time from which the node gets its tick, if no message is due.
    pub(super) wake_us: Option<u64>,
    /// The time from which the tick comes first. It is set once the tick has to wait.
    deadline_us: Option<u64>,
}

impl Alarm {
    /// Takes the wake time of a node's `done`.
    pub(super) fn set(&mut self, asked_us: Option<u64>, now_us: u64) {
        let Some(soon_us) = asked_us.filter(|&us| us <= now_us + MOMENT_US) else {
            self.wake_us = asked_us;
            self.deadline_us = None;
            return;
        };
        let deadline_us = *self
            .deadline_us
            .get_or_insert(soon_us.max(now_us) + DELAY_US_MAX);
        // A sleep is never cut short, or a node that always asks to be woken at once would get a tick for each message.
        if now_us + SLEEP_US_MIN <= deadline_us {
            self.wake_us = Some(now_us + SLEEP_US_MIN);
        }
    }

    pub(super) fn is_due(&self, now_us: u64) -> bool {
        self.wake_us.is_some_and(|us| us <= now_us)
    }

    pub(super) fn is_overdue(&self, now_us: u64) -> bool {
        self.deadline_us.is_some_and(|us| us <= now_us)
    }

    /// Sets the deadline of a tick that has become due.
    pub(super) fn watch(&mut self, now_us: u64) {
        if self.is_due(now_us) {
            self.deadline_us.get_or_insert(now_us + DELAY_US_MAX);
        }
    }

    /// Forgets how long the tick has waited, because the node is paused, or reads a message that it missed in a pause.
    pub(super) fn note_pause(&mut self) {
        self.deadline_us = None;
    }

    /// Moves the alarm by a time for which the node's clock stood still.
    pub(super) fn shift(&mut self, stopped_us: u64) {
        self.wake_us = self.wake_us.map(|us| us.saturating_add(stopped_us));
        self.deadline_us = self.deadline_us.map(|us| us + stopped_us);
    }
}
