//! Computes the watchdog's timeouts from the current protocol timeouts, latencies and loss rates.

use super::reach::{LOSS_MAX, Reach};
use super::sight::WorldSight;

/// The number of timeouts that may pass before a stall is reported.
const TIMEOUTS: u64 = 10;

/// The watchdog's time limits, in microseconds.
#[expect(clippy::struct_field_names, reason = "units come last in a name")]
pub(super) struct Timeouts {
    /// The longest possible election timeout of any running member, at its own clock rate.
    pub(super) election_us: u64,
    /// The time allowed for electing a leader.
    pub(super) elect_us: u64,
    /// The time allowed for a commit, or for progress in a membership change.
    pub(super) commit_us: u64,
    /// The time allowed for answering a client, or `None` if a client link loses too many messages, or if
    /// clients have no timeout and so never repeat a lost request.
    pub(super) answer_us: Option<u64>,
}

impl Timeouts {
    pub(super) fn of(world: &WorldSight<'_>, reach: &Reach) -> Self {
        let servers = || world.servers.iter();
        let members = || servers().filter(|it| reach.is_member(it.id()));
        let election_us = members().filter_map(|server| {
            let settings = &server.running()?.replica.config().settings;
            Some(u64::from(settings.election_timeout_ticks_max) * server.clock().period_us())
        });
        let election_us = election_us.max().unwrap_or(0).max(1);
        let running = members().filter(|server| server.running().is_some());
        let disks = running.map(|server| server.disk().latency_us_max());
        let round_us = 2 * (reach.latency_us_max() + disks.max().unwrap_or(0));
        let clients = || world.network.links.client_qualities();
        let client_us = clients().map(|it| 2 * it.latency.us_max());
        let client_us = client_us.max().unwrap_or(0);
        let request_us = world.scenario.clients.request_timeout_us.max(client_us);
        let step_us = election_us.max(request_us).max(round_us);
        let tries = reach.tries();
        let is_usable = clients().all(|it| it.loss.at_most(LOSS_MAX));
        let client_tries = clients().map(|it| it.loss.tries_there_and_back());
        let client_tries = client_tries
            .max()
            .filter(|_| is_usable && world.scenario.clients.has_timeout());
        Self {
            election_us,
            elect_us: TIMEOUTS * election_us * tries,
            commit_us: TIMEOUTS * step_us * tries,
            answer_us: client_tries.map(|more| TIMEOUTS * step_us * tries * more),
        }
    }
}
