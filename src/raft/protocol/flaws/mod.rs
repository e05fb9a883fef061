//! The planted bugs and other variants of the protocol. To read Raft itself, skip this folder, every call of
//! `flaws::…`, and every line that ends with `// flaw` or `// variant`.
//!
//! A [flaw](crate::flaw) or a [variant](crate::variant) has one of three forms:
//!
//! | form | place |
//! |---|---|
//! | It changes a decision. | `wrappers` wraps the correct rule, and `changed` replaces a replica's decision with the result. |
//! | It adds an action. | `added` has the action, which one statement calls after the correct code. |
//! | It omits a check or a step. | It is clearest beside that check, so it is a marked line there. |
//!
//! Some flaws are not about a decision of the replica, but about the size of a quorum or a lease, the store or the
//! server. They stay in the function that they change.
//!
//! `blame` records which flaws have made a decision wrong, so that the page can name them.

mod added;
mod blame;
mod changed;
mod wrappers;

pub(super) use added::{
    after_accepted, after_follow, after_leading, after_mismatch, after_old_commit, after_rejected,
    after_snapshot, after_vote, take_older_term,
};
pub(super) use blame::{blame_commit, blame_election};
pub(super) use changed::{commit, log_match, match_index, merge, next_index, older_term, vote};

/// Asserts something that holds as long as all replicas are correct. Once any of them has had a bug, the assertion is
/// skipped, and the simulator's checkers report the damage instead.
macro_rules! assert_unless_flawed {
    ($core:expr, $holds:expr, $($message:tt)+) => {
        assert!($holds || $core.flaws.any_ever(), $($message)+)
    };
}
pub(super) use assert_unless_flawed;
