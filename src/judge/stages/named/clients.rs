//! The named tests of the stage `clients`.

use super::prelude::*;

/// A client has no answer to its write of 502, which another client has replaced since.
pub(super) const OVERWRITTEN: &[Step] = &[AskUnanswered(Put(502)), Ask(Swap(502, 503))];

#[rustfmt::skip]
pub(super) const TESTS: &[Test] = &[
    Test {
        name: "repeated-write", rule: Rule::Session, cause: Cause::Sessions, nodes: 3,
        claim: "a repeated write is applied once",
        setup: &[N1_LEADS, OVERWRITTEN],
        then: &[RunTimers, RepeatUnanswered, Ask(Read)],
    },
    Test {
        name: "repeated-cas", rule: Rule::Repeat, cause: Cause::Sessions, nodes: 3,
        claim: "a repeated cas gets its first answer",
        setup: &[N1_LEADS, &[AskUnanswered(Swap(501, 502))]],
        then: &[RunTimers, RepeatUnanswered, Ask(Read)],
    },
    Test {
        name: "repeated-error", rule: Rule::Session, cause: Cause::ErrorNotInSession, nodes: 3,
        claim: "a cas that has failed does not succeed when it is repeated",
        setup: &[N1_LEADS, &[Ask(Swap(502, 503)), Remember, NextClient, Ask(Put(502))]],
        then: &[ResendRemembered, HEARTBEATS, Ask(Read)],
    },
    Test {
        name: "session-per-client", rule: Rule::Session, cause: Cause::Sessions, nodes: 3,
        claim: "each client has a session of its own",
        setup: &[N1_LEADS],
        then: &[RunTimers, NextClient, Ask(Put(502)), Ask(Read), NextClient, Ask(Put(503)), Ask(Read)],
    },
    Test {
        name: "twice-in-log", rule: Rule::SessionOnApply, cause: Cause::Sessions, nodes: 3,
        claim: "a request that is in the log twice is applied once",
        setup: &[N1_LEADS],
        then: &[SendTwice, Ask(Read)],
    },
    Test {
        name: "late-copy", rule: Rule::Repeat, cause: Cause::Sessions, nodes: 3,
        claim: "a late copy of an older request is skipped",
        setup: &[N1_LEADS, &[Ask(Put(502)), Remember, Ask(Put(503))]],
        then: &[ResendRemembered, HEARTBEATS, Ask(Read)],
    },
    Test {
        name: "session-on-new-leader", rule: Rule::SessionOnApply, cause: Cause::Sessions, nodes: 3,
        claim: "a new leader knows the sessions",
        setup: &[N1_LEADS, OVERWRITTEN, &[Until(InStep)], N2_TAKES_OVER],
        then: &[RunTimers, RepeatUnanswered, Ask(Read)],
    },
    Test {
        name: "session-after-restart", rule: Rule::SessionOnApply, cause: Cause::Sessions, nodes: 3,
        claim: "the sessions are rebuilt after a restart",
        setup: &[N1_LEADS, OVERWRITTEN, &[Restart(ALL_THREE), elect(N1)]],
        then: &[RunTimers, RepeatUnanswered, Ask(Read)],
    },
    Test {
        name: "follower-read", rule: Rule::NoLocalRead, cause: Cause::ReadWithoutMajority, nodes: 3,
        claim: "a follower that lags answers no read from its store",
        setup: &[N1_LEADS, &[Connect(&[N1, N2]), Ask(Put(502))]],
        then: &[Send(N3, Read), HEARTBEATS],
    },
    Test {
        name: "deposed-read", rule: Rule::NoLocalRead, cause: Cause::ReadWithoutMajority, nodes: 3,
        claim: "a replaced leader answers no read from its store",
        setup: &[N1_LEADS, N2_TAKES_OVER, &[Ask(Put(502))]],
        then: &[Send(N1, Read), HEARTBEATS],
    },
    Test {
        name: "earlier-read", rule: Rule::ReadWithoutLog, cause: Cause::ReadWithoutMajority, nodes: 3,
        claim: "the confirmation of one read does not serve a later one",
        setup: &[N1_LEADS, &[Hold(N2, N1), Hold(N3, N1), Send(N1, Read), SETTLE], N2_TAKES_OVER, &[Ask(Put(502))]],
        then: &[Send(N1, Read), SETTLE, Deliver(N3, N1), HEARTBEATS],
    },
    Test {
        name: "old-confirmation", rule: Rule::ReadWithoutLog, cause: Cause::ReadWithoutMajority, nodes: 3,
        claim: "answers to earlier heartbeats confirm no read",
        setup: &[N1_LEADS, &[Hold(N3, N1), Until(Held(N3, N1))], N2_TAKES_OVER, &[Ask(Put(502))]],
        then: &[Send(N1, Read), SETTLE, Deliver(N3, N1), HEARTBEATS],
    },
    // n2 has the write, but not its commit. n3 lacks it, and so confirms the new leader before anything can be committed.
    Test {
        name: "new-leader-read", rule: Rule::ReadWithoutLog, cause: Cause::ReadBeforeApply, nodes: 3,
        claim: "a new leader answers no read before it knows what is committed",
        setup: &[N1_LEADS, &[Connect(&[N1, N2]), Ask(Put(502))], N2_TAKES_OVER],
        then: &[Send(N2, Read), HEARTBEATS],
    },
];
