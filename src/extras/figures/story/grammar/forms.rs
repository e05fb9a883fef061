//! Lists the ways to write each line of a story. A *form* is a pattern of words, and the function that gives it meaning.
//!
//! In a pattern, `a/b` is either word, `[…]` is optional, and `<…>` is a placeholder. For example, `A wins with B and C`
//! fits the third pattern. So `events::win` is called with A for `<name>`, and with B and C for `<names>`.
//!
//! Patterns have no commas and no “and”, because those are dropped when a line is split into words.

use super::Statement;
use super::matches::Matches;
use super::meanings::{claims, events, faults, members};

/// A function that makes a statement from the values of a pattern's placeholders.
pub(super) type Constructor = fn(&Matches) -> Statement;

/// All forms. A line takes the first that fits: `A appends 2` appends two entries, because the form with `<number>`
/// precedes that with `<word>`.
///
/// Add new forms at the end. A saved story may use a new keyword as a name, and must still match its old form.
#[rustfmt::skip]
pub(super) const FORMS: &[(&str, Constructor)] = &[
    // Elections.
    ("<names> times/time out [again] [in term <number>]",                 events::time_out),
    ("<name> asks <names>",                                               events::ask),
    ("<name> wins [again] [in] [term <number>] [with <names>]",           events::win),
    ("<name> wins with <names> in term <number>",                         events::win),
    ("<name> loses [again] [in] [term <number>] [with <names>]",          events::lose_election),

    // Requests and replication.
    ("put <word> = <word> at <name>",                                     events::request),
    ("<name> gets <word> = <word>",                                       events::request),
    ("get <word> at/from <name>",                                         events::request),
    ("<name> appends [an/one entry]",                                     events::append),
    ("<name> appends <number> [entries/entry]",                           events::append),
    ("<name> appends <word> [= <word>]",                                  events::append),
    ("[the] client retries [<word> = <word>] at <name>",                  events::retry),
    ("<name> sends [entry <number>] to <names>",                          events::send),
    ("[the] delayed message/messages arrives/arrive [at <names>]",        events::delayed_arrives),
    ("[the] [delayed] reply/replies arrives/arrive",                      |_| Statement::ReplyArrives),

    // Crashes, snapshots and the network. The fourth is `A crashes and restarts`.
    ("<names> crashes/crash",                                             faults::crash),
    ("<names> restarts/restart",                                          faults::restart),
    ("<names> reboots/reboot",                                            faults::reboot),
    ("<names> crashes/crash restarts/restart",                            faults::reboot),
    ("<names> takes/take [a] snapshot/snapshots",                         events::snapshot),
    ("<names> snapshots",                                                 events::snapshot),
    ("[the network] heal/heals",                                          |_| Statement::Heal),

    // Claims about roles and terms.
    ("<names> [still] leads/lead [in] [term <number>]",                   claims::leader),
    ("<names> is/are [a/the] leader/leaders [in/of term <number>]",       claims::leader),
    ("<names> is/are [a] follower/followers [in term <number>]",          claims::follower),
    ("<names> is/are [a] candidate/candidates [in term <number>]",        claims::candidate),
    ("nobody leads",                                                      claims::nobody_leads),
    ("<names> does/do not lead",                                          claims::not_leading),
    ("<names> is/are in term <number>",                                   claims::term),

    // Claims about logs, stores and reads.
    ("<names> has/have [the] [log] <numbers>",                            claims::log),
    ("<names> has/have [an] nothing/empty [log/logs]",                    claims::log),
    ("<names> stores/store <word> = <word>",                              claims::stores),
    ("entry <number> is committed [at <names>]",                          claims::entry_committed),
    ("entry <number> is not committed [at <names>]",                      claims::entry_committed),
    ("<word> = <word> is committed",                                      claims::put_committed),
    ("<word> = <word> is not committed",                                  claims::put_committed),
    ("[the] read/get returns nothing",                                    claims::read_returns),
    ("[the] read/get returns <word>",                                     claims::read_returns),
    ("[the] read/get waits",                                              claims::read_waits),

    // More about elections and replication.
    ("<names> times/time out <number> times/time",                        events::time_out_repeatedly),
    ("<name> sends [a] heartbeat/heartbeats to <names>",                  events::send_heartbeat),
    ("<name> sends [its] log/entries to <names>",                         events::send),
    ("<name> sends [its/a] snapshot to <names>",                          events::send_snapshot),
    ("<name> asks <names> for [a] vote/votes",                            events::ask_for_votes),
    ("<name> asks <names> for [a] pre-vote/pre-votes",                    events::ask_for_pre_votes),
    ("<name> becomes [the] leader [in/of term <number>] [with <names>]",  events::win),

    // Changes of the membership.
    ("<name> adds <names> [removes <names>]",                             members::add_and_remove),
    ("<name> promotes <names> [removes <names>]",                         members::promote_and_remove),
    ("<name> removes <names> [adds <names>]",                             members::remove_and_add),
    ("<name> replaces <names> with/by <names>",                           members::remove_and_add),
    ("<name> adds <names> as [a] learner/learners",                       members::add_learners),
    ("<name> demotes <names>",                                            members::demote),
    ("<name> removes itself",                                             members::remove_itself),
    ("<name> changes [the] members/membership to <names>",                members::replace_all),

    // Single links.
    ("cut <names> -/from <names>",                                        faults::cut_both_ways),
    ("cut <names> -> <names>",                                            faults::cut_one_way),
    ("isolate <name>",                                                    faults::cut_both_ways),
    ("heal <names> - <names>",                                            faults::heal_both_ways),
    ("heal <names> -> <names>",                                           faults::heal_one_way),

    // A leader gives up its role.
    ("<name> steps down",                                                 events::step_down),
    ("<name> hands over to <name>",                                       events::hand_over),
    ("<name> transfers [the/its] leadership to <name>",                   events::hand_over),

    // Faults of disks.
    ("<names> loses/lose its/their disk/disks",                           faults::wipe),
    ("wipe <names>",                                                      faults::wipe),
    ("<names> is/are wiped",                                              faults::wipe),
    ("<names> restarts/restart with [an/a] empty/wiped disk/disks",       faults::wipe_and_restart),
    ("<names> loses/lose its/their vote/votes",                           faults::lose_vote),
    ("<names> loses/lose <number> entries/entry",                         faults::lose_entries),

    // Claims about the membership.
    ("[the] members [at <names>] are/is <names>",                         members::members_are),
    ("[the] voters [at <names>] are/is <names>",                          members::voters_are),
    ("[the] configuration [at <names>] is [not] joint",                   members::is_joint),
    ("<names> is/are [still] [not] [a] voter/voters [at <names>]",        members::is_voter),
    ("<names> is/are [still] [not] [a] learner/learners [at <names>]",    members::is_learner),
    ("<names> is/are [still] [not] [a] member/members [at <names>]",      members::is_member),
    ("<names> is/are no longer [a] member/members [at <names>]",          members::is_no_member),
    ("<name> cannot add/promote <names>",                                 members::cannot_add),
    ("<name> cannot remove <names>",                                      members::cannot_remove),

    // Further claims.
    ("<names> is/are [a] pre-candidate/pre-candidates [in term <number>]", claims::pre_candidate),
    ("<names> is/are not [a/the] leader/leaders",                         claims::not_leading),
    ("<names> has/have [not] voted [for <name>] [in term <number>]",      claims::voted),
    ("[the] read/get is refused",                                         claims::read_refused),

    // The end of a handover.
    ("<name> gives up [the/its] [handover/transfer]",                     events::give_up_handover),
    ("<name> aborts/abandons/cancels [the/its] handover/transfer",        events::give_up_handover),

    // The end of the lines that the reader does not see.
    ("begin/start here",                                                  |_| Statement::BeginHere),

    // Claims about the next election.
    ("<name> can [not] win",                                              claims::can_win),
    ("<name> cannot win",                                                 claims::cannot_win),
];
