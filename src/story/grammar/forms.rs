//! The patterns of words that express each statement.

use super::matcher::Matches;
use super::{Claim, ConfigurationTest, Group, Loss, Payload, Round, Statement};
use crate::sim::view::RoleKind;
use crate::story::Seat;

/// A pattern, and the function that makes a statement from its matches.
pub(super) type Form = (&'static str, Constructor);
pub(super) type Constructor = fn(Matches) -> Statement;

/// In a pattern, `a/b` is either word, and the words in brackets are optional. `@` is a replica, and `@@` a list of
/// them. `#` is a number, and `##` a list of them. `$` is any word. The first pattern that matches counts.
pub(super) const FORMS: &[Form] = &[
    ("@@ times/time out [again] [in term #]", |found| {
        Statement::TimeOut {
            replicas: found.group(0),
            term: found.number(),
            count: 1,
        }
    }),
    ("@ asks @@", |found| found.ask(None)),
    ("@ wins [again] [in] [term #] [with @@]", |found| {
        found.election(true)
    }),
    ("@ wins with @@ in term #", |found| found.election(true)),
    ("@ loses [again] [in] [term #] [with @@]", |found| {
        found.election(false)
    }),
    ("put $ = $ at @", |found| found.request()),
    ("@ gets $ = $", |found| found.request()),
    ("get $ at/from @", |found| found.request()),
    ("@ appends [an/one entry]", |found| found.append()),
    ("@ appends # [entries/entry]", |found| found.append()),
    ("@ appends $ [= $]", |found| found.append()),
    ("[the] client retries [$ = $] at @", |found| {
        Statement::Retry {
            at: found.replica(),
            operation: (!found.words.is_empty()).then(|| found.operation()),
        }
    }),
    ("@ sends [entry #] to @@", |found| found.send(Payload::Any)),
    (
        "[the] delayed message/messages arrives/arrive [at @@]",
        |found| Statement::DelayedArrives { at: found.group(0) },
    ),
    ("[the] [delayed] reply/replies arrives/arrive", |_| {
        Statement::ReplyArrives
    }),
    ("@@ crashes/crash", |found| Statement::Crash(found.group(0))),
    ("@@ restarts/restart", |found| {
        Statement::Restart(found.group(0))
    }),
    ("@@ reboots/reboot", |found| {
        Statement::Reboot(found.group(0))
    }),
    ("@@ crashes/crash restarts/restart", |found| {
        Statement::Reboot(found.group(0))
    }),
    ("@@ takes/take [a] snapshot/snapshots", |found| {
        Statement::Snapshot(found.group(0))
    }),
    ("@@ snapshots", |found| Statement::Snapshot(found.group(0))),
    ("[the network] heal/heals", |_| Statement::Split(Vec::new())),
    ("@@ [still] leads/lead [in] [term #]", |found| {
        found.role(RoleKind::Leader)
    }),
    ("@@ is/are [a/the] leader/leaders [in/of term #]", |found| {
        found.role(RoleKind::Leader)
    }),
    ("@@ is/are [a] follower/followers [in term #]", |found| {
        found.role(RoleKind::Follower)
    }),
    ("@@ is/are [a] candidate/candidates [in term #]", |found| {
        found.role(RoleKind::Candidate)
    }),
    ("nobody leads", |_| Statement::Claim(Claim::NobodyLeads)),
    ("@@ does/do not lead", |found| {
        Statement::Claim(Claim::NotLeading(found.group(0)))
    }),
    ("@@ is/are in term #", |found| {
        Statement::Claim(Claim::Term(found.group(0), found.numbers[0]))
    }),
    ("@@ has/have [the] [log] ##", |found| {
        Statement::Claim(Claim::Log(found.group(0), found.numbers))
    }),
    ("@@ has/have [an] nothing/empty [log/logs]", |found| {
        Statement::Claim(Claim::Log(found.group(0), Vec::new()))
    }),
    ("@@ stores/store $ = $", |found| {
        Statement::Claim(Claim::Stores(
            found.group(0),
            found.words[0].clone(),
            found.words[1].clone(),
        ))
    }),
    ("entry # is committed [at @@]", |found| {
        found.committed(true)
    }),
    ("entry # is not committed [at @@]", |found| {
        found.committed(false)
    }),
    ("$ = $ is committed", |found| found.committed(true)),
    ("$ = $ is not committed", |found| found.committed(false)),
    ("[the] read/get returns nothing", |_| {
        Statement::Claim(Claim::ReadReturns(None))
    }),
    ("[the] read/get returns $", |mut found| {
        Statement::Claim(Claim::ReadReturns(found.words.pop()))
    }),
    ("[the] read/get waits", |_| {
        Statement::Claim(Claim::ReadWaits)
    }),
    // New patterns go last, so that a replica with the name of a new word keeps its lines.
    ("@@ times/time out # times/time", |found| {
        Statement::TimeOut {
            replicas: found.group(0),
            term: None,
            count: found.numbers[0],
        }
    }),
    ("@ sends [a] heartbeat/heartbeats to @@", |found| {
        found.send(Payload::Heartbeat)
    }),
    ("@ sends [its] log/entries to @@", |found| {
        found.send(Payload::Any)
    }),
    ("@ sends [its/a] snapshot to @@", |found| {
        found.send(Payload::Snapshot)
    }),
    ("@ asks @@ for [a] vote/votes", |found| {
        found.ask(Some(Round::Vote))
    }),
    ("@ asks @@ for [a] pre-vote/pre-votes", |found| {
        found.ask(Some(Round::PreVote))
    }),
    ("@ becomes [the] leader [in/of term #] [with @@]", |found| {
        found.election(true)
    }),
    ("@ adds @@ [removes @@]", |found| {
        Statement::Change(found.change(&[Seat::Voter, Seat::Outside]))
    }),
    ("@ promotes @@ [removes @@]", |found| {
        found.change_from(Seat::Learner, &[Seat::Voter, Seat::Outside])
    }),
    ("@ removes @@ [adds @@]", |found| {
        Statement::Change(found.change(&[Seat::Outside, Seat::Voter]))
    }),
    ("@ replaces @@ with/by @@", |found| {
        Statement::Change(found.change(&[Seat::Outside, Seat::Voter]))
    }),
    ("@ adds @@ as [a] learner/learners", |found| {
        found.change_from(Seat::Outside, &[Seat::Learner])
    }),
    ("@ demotes @@", |found| {
        found.change_from(Seat::Voter, &[Seat::Learner])
    }),
    ("@ removes itself", |mut found| {
        found.groups.push(found.group(0));
        Statement::Change(found.change(&[Seat::Outside]))
    }),
    ("@ changes [the] members/membership to @@", |mut found| {
        found.groups.insert(1, Group::new());
        Statement::Change(found.change(&[Seat::Outside, Seat::Voter]))
    }),
    ("cut @@ -/from @@", |found| found.links(true, true)),
    ("cut @@ -> @@", |found| found.links(false, true)),
    ("isolate @", |found| found.links(true, true)),
    ("heal @@ - @@", |found| found.links(true, false)),
    ("heal @@ -> @@", |found| found.links(false, false)),
    ("@ steps down", |found| Statement::StepDown(found.replica())),
    ("@ hands over to @", |found| found.hand_over()),
    ("@ transfers [the/its] leadership to @", |found| {
        found.hand_over()
    }),
    ("@@ loses/lose its/their disk/disks", |found| {
        found.lose(Loss::Everything, false)
    }),
    ("wipe @@", |found| found.lose(Loss::Everything, false)),
    ("@@ is/are wiped", |found| {
        found.lose(Loss::Everything, false)
    }),
    (
        "@@ restarts/restart with [an/a] empty/wiped disk/disks",
        |found| found.lose(Loss::Everything, true),
    ),
    ("@@ loses/lose its/their vote/votes", |found| {
        found.lose(Loss::Vote, false)
    }),
    ("@@ loses/lose # entries/entry", |found| {
        found.lose(Loss::Entries(found.numbers[0]), false)
    }),
    ("[the] members [at @@] are/is @@", |mut found| {
        let test = ConfigurationTest::Members(found.groups.pop().unwrap_or_default());
        found.configuration(test)
    }),
    ("[the] voters [at @@] are/is @@", |mut found| {
        let test = ConfigurationTest::Voters(found.groups.pop().unwrap_or_default());
        found.configuration(test)
    }),
    ("[the] configuration [at @@] is [not] joint", |found| {
        found.configuration(ConfigurationTest::Joint)
    }),
    (
        "@@ is/are [still] [not] [a] voter/voters [at @@]",
        |found| found.seats(Seat::Voter),
    ),
    (
        "@@ is/are [still] [not] [a] learner/learners [at @@]",
        |found| found.seats(Seat::Learner),
    ),
    (
        "@@ is/are [still] [not] [a] member/members [at @@]",
        Matches::membership,
    ),
    (
        "@@ is/are no longer [a] member/members [at @@]",
        |mut found| {
            found.is_negated = true;
            found.membership()
        },
    ),
    ("@ cannot add/promote @@", |found| {
        Statement::Claim(Claim::ChangeRefused(found.change(&[Seat::Voter])))
    }),
    ("@ cannot remove @@", |found| {
        Statement::Claim(Claim::ChangeRefused(found.change(&[Seat::Outside])))
    }),
    (
        "@@ is/are [a] pre-candidate/pre-candidates [in term #]",
        |found| found.role(RoleKind::PreCandidate),
    ),
    ("@@ is/are not [a/the] leader/leaders", |found| {
        Statement::Claim(Claim::NotLeading(found.group(0)))
    }),
    ("@@ has/have [not] voted [for @] [in term #]", |found| {
        Statement::Claim(Claim::Voted {
            voters: found.group(0),
            candidate: found.group(1).pop(),
            term: found.number(),
            holds: !found.is_negated,
        })
    }),
    ("[the] read/get is refused", |_| {
        Statement::Claim(Claim::ReadRefused)
    }),
    ("@ gives up [the/its] [handover/transfer]", |found| {
        Statement::GiveUpHandover(found.replica())
    }),
    (
        "@ aborts/abandons/cancels [the/its] handover/transfer",
        |found| Statement::GiveUpHandover(found.replica()),
    ),
];
