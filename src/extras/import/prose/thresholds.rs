//! The thresholds that the reader of free-text logs uses. In a log without times, each line counts as one
//! millisecond.

use crate::time::SECOND_US;

/// Servers have numbers below this one.
pub(crate) const SERVERS_MAX: u64 = 32;
/// Bare numbers at the start of lines, such as `[2]`, are taken for servers only if none is higher than this.
pub(super) const BARE_SERVERS_MAX: usize = 9;
/// The share of lines, in percent, that must agree before a whole log is taken to follow a rule.
pub(super) const NEARLY_ALL_PERCENT: usize = 95;
/// A file without the tester's lines is a log if more than this share of its lines, in percent, has a time or
/// a writer. A form of server name must be about this common too.
pub(super) const LOG_LINES_PERCENT: usize = 33;
/// A test whose output has at most this many lines is assumed to have only the tester's lines, and none from
/// servers.
pub(super) const TESTER_LINES_MAX: usize = 5;

/// The number of bytes of a line that are read, not counting data in braces.
pub(super) const LINE_BYTES_MAX: usize = 300;
/// The maximum length of text in braces that may be a name, as in `{Node 1}`. Longer text is taken for a
/// printed structure, and skipped.
pub(super) const BRACED_NAME_BYTES_MAX: usize = 12;
/// At most this many topics and function names precede the writer of a line.
pub(super) const TAGS_MAX: usize = 5;
/// A time of day counts as a line's timestamp only if it ends within the first this many bytes of the line.
pub(super) const STAMP_BYTES_MAX: usize = 60;
/// Two lines are taken to come from the same log statement if this many words after the writer's name are
/// equal. Numbers, punctuation and roles are skipped.
pub(super) const WORDING_WORDS: usize = 6;
/// A winner's requests for votes are at most this many lines away from its win.
pub(super) const CAMPAIGN_LINES: usize = 50;

/// The maximum time between log lines that a server writes while it handles one event.
pub(super) const MOMENT_US: u64 = 10_000;
/// A timestamp that goes back by at most this much still counts as in order, because threads print their
/// lines slightly out of order.
pub(super) const DISORDER_US: u64 = 50_000;
/// Stamps that go back further than this are not from one clock.
pub(super) const SET_BACK_MAX_US: u64 = SECOND_US;
/// A line about a role or a fault that has no timestamp must lie between two timestamps that are at most this
/// far apart. Otherwise the log's times are not used.
pub(super) const UNSTAMPED_MAX_US: u64 = SECOND_US;
/// The shortest election timeout that a log is assumed to use.
pub(super) const ELECTION_TIMEOUT_MIN_US: u64 = 100_000;
/// If two lines that show a server as the leader are further apart than this, it may have lost the leadership
/// and won it again in between.
pub(super) const SIGN_GAP_MAX_US: u64 = SECOND_US;
/// The range, in percent of a test's length, that the timestamps of its lines are expected to span. It is
/// used to guess their unit.
pub(super) const COVERED_PERCENT: std::ops::Range<u64> = 70..110;
/// The lines of a test may span this much more than its length, because servers start before the tester's clock.
pub(super) const SET_UP_US: u64 = SECOND_US;

/// The time for which a request is usually in flight at most. For example, a request may still arrive this
/// long after a fault began.
pub(super) const IN_FLIGHT_US: u64 = 100_000;
/// An arrival belongs to a request that was sent at most this long before.
pub(super) const DELAY_MAX_US: u64 = SECOND_US;
/// A link counts as silent after this many requests in a row without any sign of an arrival.
pub(super) const SILENT_REQUESTS_MIN: usize = 3;
/// The minimum number of logged arrivals of a kind of request before a missing arrival may be taken for a
/// loss.
pub(super) const ARRIVALS_MIN: usize = 10;
