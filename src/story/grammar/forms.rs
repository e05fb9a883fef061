//! Lists the ways to write each statement. A *form* is a pattern of words, with a function that makes the statement.
//!
//! In a pattern, `a/b` is either word, `[…]` is optional, and `<…>` is a placeholder; `pattern.rs` has the details. The
//! function gets the values of the placeholders as `found`. For `A asks B C` and the pattern `<name> asks <names>`,
//! `found.first_group()` is A, and `found.second_group()` is B and C. A group that the line omits means
//! `all`, so `isolate A` cuts A from all others.
//!
//! Patterns have no commas and no “and”, because those are dropped when a line is split into words.

use super::matches::{Direction, Matches};
use super::{Claim, ConfigurationTest, Loss, Payload, Round, Statement};
use crate::sim::view::RoleKind;
use crate::story::Seat;

/// A pattern, and the function that makes a statement from its matches.
pub(super) type Form = (&'static str, Constructor);
pub(super) type Constructor = fn(Matches) -> Statement;

/// All forms. A line takes the first whose pattern matches, so their order matters: `A appends 2` appends two
/// entries, because the form with `<number>` precedes that with `<word>`.
pub(super) const FORMS: &[Form] = &[
    // Elections.
    (
        "<names> times/time out [again] [in term <number>]",
        |found| Statement::TimeOut {
            replicas: found.first_group(),
            term: found.number(),
            count: 1,
        },
    ),
    ("<name> asks <names>", |found| found.ask(None)),
    (
        "<name> wins [again] [in] [term <number>] [with <names>]",
        |found| found.wins(),
    ),
    ("<name> wins with <names> in term <number>", |found| {
        found.wins()
    }),
    (
        "<name> loses [again] [in] [term <number>] [with <names>]",
        |found| found.loses(),
    ),
    // Requests and replication.
    ("put <word> = <word> at <name>", |found| found.request()),
    ("<name> gets <word> = <word>", |found| found.request()),
    ("get <word> at/from <name>", |found| found.request()),
    ("<name> appends [an/one entry]", |found| found.append()),
    ("<name> appends <number> [entries/entry]", |found| {
        found.append()
    }),
    ("<name> appends <word> [= <word>]", |found| found.append()),
    (
        "[the] client retries [<word> = <word>] at <name>",
        |found| Statement::Retry {
            at: found.replica(),
            operation: (!found.words.is_empty()).then(|| found.operation()),
        },
    ),
    ("<name> sends [entry <number>] to <names>", |found| {
        found.send(Payload::Any)
    }),
    (
        "[the] delayed message/messages arrives/arrive [at <names>]",
        |found| Statement::DelayedArrives {
            at: found.first_group(),
        },
    ),
    ("[the] [delayed] reply/replies arrives/arrive", |_| {
        Statement::ReplyArrives
    }),
    // Crashes, snapshots and the network.
    ("<names> crashes/crash", |found| {
        Statement::Crash(found.first_group())
    }),
    ("<names> restarts/restart", |found| {
        Statement::Restart(found.first_group())
    }),
    ("<names> reboots/reboot", |found| {
        Statement::Reboot(found.first_group())
    }),
    // `A crashes and restarts`
    ("<names> crashes/crash restarts/restart", |found| {
        Statement::Reboot(found.first_group())
    }),
    ("<names> takes/take [a] snapshot/snapshots", |found| {
        Statement::Snapshot(found.first_group())
    }),
    ("<names> snapshots", |found| {
        Statement::Snapshot(found.first_group())
    }),
    ("[the network] heal/heals", |_| Statement::Split(Vec::new())),
    // Claims about roles and terms.
    ("<names> [still] leads/lead [in] [term <number>]", |found| {
        found.role(RoleKind::Leader)
    }),
    (
        "<names> is/are [a/the] leader/leaders [in/of term <number>]",
        |found| found.role(RoleKind::Leader),
    ),
    (
        "<names> is/are [a] follower/followers [in term <number>]",
        |found| found.role(RoleKind::Follower),
    ),
    (
        "<names> is/are [a] candidate/candidates [in term <number>]",
        |found| found.role(RoleKind::Candidate),
    ),
    ("nobody leads", |_| Statement::Claim(Claim::NobodyLeads)),
    ("<names> does/do not lead", |found| {
        Statement::Claim(Claim::NotLeading(found.first_group()))
    }),
    ("<names> is/are in term <number>", |found| {
        Statement::Claim(Claim::Term(found.first_group(), found.numbers[0]))
    }),
    // Claims about logs, stores and reads.
    ("<names> has/have [the] [log] <numbers>", |found| {
        Statement::Claim(Claim::Log(found.first_group(), found.numbers))
    }),
    ("<names> has/have [an] nothing/empty [log/logs]", |found| {
        Statement::Claim(Claim::Log(found.first_group(), Vec::new()))
    }),
    ("<names> stores/store <word> = <word>", |found| {
        Statement::Claim(Claim::Stores(
            found.first_group(),
            found.words[0].clone(),
            found.words[1].clone(),
        ))
    }),
    ("entry <number> is committed [at <names>]", |found| {
        found.committed()
    }),
    ("entry <number> is not committed [at <names>]", |found| {
        found.committed()
    }),
    ("<word> = <word> is committed", |found| found.committed()),
    ("<word> = <word> is not committed", |found| {
        found.committed()
    }),
    ("[the] read/get returns nothing", |_| {
        Statement::Claim(Claim::ReadReturns(None))
    }),
    ("[the] read/get returns <word>", |mut found| {
        Statement::Claim(Claim::ReadReturns(found.words.pop()))
    }),
    ("[the] read/get waits", |_| {
        Statement::Claim(Claim::ReadWaits)
    }),
    // Add new forms at the end. A saved story may use a new keyword as a name, and must still match its old form.
    //
    // More about elections and replication.
    ("<names> times/time out <number> times/time", |found| {
        Statement::TimeOut {
            replicas: found.first_group(),
            term: None,
            count: found.numbers[0],
        }
    }),
    (
        "<name> sends [a] heartbeat/heartbeats to <names>",
        |found| found.send(Payload::Heartbeat),
    ),
    ("<name> sends [its] log/entries to <names>", |found| {
        found.send(Payload::Any)
    }),
    ("<name> sends [its/a] snapshot to <names>", |found| {
        found.send(Payload::Snapshot)
    }),
    ("<name> asks <names> for [a] vote/votes", |found| {
        found.ask(Some(Round::Vote))
    }),
    ("<name> asks <names> for [a] pre-vote/pre-votes", |found| {
        found.ask(Some(Round::PreVote))
    }),
    (
        "<name> becomes [the] leader [in/of term <number>] [with <names>]",
        |found| found.wins(),
    ),
    // Changes of the membership. The slice has the new seat of each `<names>`, in order. The first argument of
    // `change_from` is the seat that the first `<names>` should have before the change.
    ("<name> adds <names> [removes <names>]", |found| {
        Statement::Change(found.change(&[Seat::Voter, Seat::Outside]))
    }),
    ("<name> promotes <names> [removes <names>]", |found| {
        found.change_from(Seat::Learner, &[Seat::Voter, Seat::Outside])
    }),
    ("<name> removes <names> [adds <names>]", |found| {
        Statement::Change(found.change(&[Seat::Outside, Seat::Voter]))
    }),
    ("<name> replaces <names> with/by <names>", |found| {
        Statement::Change(found.change(&[Seat::Outside, Seat::Voter]))
    }),
    ("<name> adds <names> as [a] learner/learners", |found| {
        found.change_from(Seat::Outside, &[Seat::Learner])
    }),
    ("<name> demotes <names>", |found| {
        found.change_from(Seat::Voter, &[Seat::Learner])
    }),
    ("<name> removes itself", |found| found.remove_itself()),
    (
        "<name> changes [the] members/membership to <names>",
        |found| found.replace_members(),
    ),
    // Single links.
    ("cut <names> -/from <names>", |found| {
        found.cut(Direction::BothWays)
    }),
    ("cut <names> -> <names>", |found| {
        found.cut(Direction::OneWay)
    }),
    ("isolate <name>", |found| found.cut(Direction::BothWays)),
    ("heal <names> - <names>", |found| {
        found.heal(Direction::BothWays)
    }),
    ("heal <names> -> <names>", |found| {
        found.heal(Direction::OneWay)
    }),
    // A leader gives up its role.
    ("<name> steps down", |found| {
        Statement::StepDown(found.replica())
    }),
    ("<name> hands over to <name>", |found| found.hand_over()),
    ("<name> transfers [the/its] leadership to <name>", |found| {
        found.hand_over()
    }),
    // Faults of disks.
    ("<names> loses/lose its/their disk/disks", |found| {
        found.lose(Loss::Everything)
    }),
    ("wipe <names>", |found| found.lose(Loss::Everything)),
    ("<names> is/are wiped", |found| found.lose(Loss::Everything)),
    (
        "<names> restarts/restart with [an/a] empty/wiped disk/disks",
        |found| Statement::Lose {
            replicas: found.first_group(),
            loss: Loss::Everything,
            restarts: true,
        },
    ),
    ("<names> loses/lose its/their vote/votes", |found| {
        found.lose(Loss::Vote)
    }),
    ("<names> loses/lose <number> entries/entry", |found| {
        found.lose(Loss::Entries(found.numbers[0]))
    }),
    // Claims about the membership.
    ("[the] members [at <names>] are/is <names>", |found| {
        found.listing(ConfigurationTest::Members)
    }),
    ("[the] voters [at <names>] are/is <names>", |found| {
        found.listing(ConfigurationTest::Voters)
    }),
    ("[the] configuration [at <names>] is [not] joint", |found| {
        found.joint()
    }),
    (
        "<names> is/are [still] [not] [a] voter/voters [at <names>]",
        |found| found.seats(Seat::Voter),
    ),
    (
        "<names> is/are [still] [not] [a] learner/learners [at <names>]",
        |found| found.seats(Seat::Learner),
    ),
    (
        "<names> is/are [still] [not] [a] member/members [at <names>]",
        |found| found.membership(),
    ),
    (
        "<names> is/are no longer [a] member/members [at <names>]",
        |found| found.negated().membership(),
    ),
    ("<name> cannot add/promote <names>", |found| {
        Statement::Claim(Claim::ChangeRefused(found.change(&[Seat::Voter])))
    }),
    ("<name> cannot remove <names>", |found| {
        Statement::Claim(Claim::ChangeRefused(found.change(&[Seat::Outside])))
    }),
    (
        "<names> is/are [a] pre-candidate/pre-candidates [in term <number>]",
        |found| found.role(RoleKind::PreCandidate),
    ),
    // Further claims.
    ("<names> is/are not [a/the] leader/leaders", |found| {
        Statement::Claim(Claim::NotLeading(found.first_group()))
    }),
    (
        "<names> has/have [not] voted [for <name>] [in term <number>]",
        |found| {
            Statement::Claim(Claim::Voted {
                voters: found.first_group(),
                // An omitted group is empty, so a line without `for` has no candidate.
                candidate: found.second_group().pop(),
                term: found.number(),
                holds: !found.is_negated,
            })
        },
    ),
    ("[the] read/get is refused", |_| {
        Statement::Claim(Claim::ReadRefused)
    }),
    // The end of a handover.
    ("<name> gives up [the/its] [handover/transfer]", |found| {
        Statement::GiveUpHandover(found.replica())
    }),
    (
        "<name> aborts/abandons/cancels [the/its] handover/transfer",
        |found| Statement::GiveUpHandover(found.replica()),
    ),
    ("begin/start here", |_| Statement::BeginHere),
    ("<name> can [still] [not] win", |found| found.can_win()),
    ("<name> cannot win", |found| found.negated().can_win()),
];
