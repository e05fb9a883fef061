//! The named tests of the stage `clients`.

use super::prelude::*;
use super::repair::DIVERGED;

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
    Test {
        name: "minority-read", rule: Rule::ReadWithoutLog, cause: Cause::ReadWithoutMajority, nodes: 5,
        claim: "one follower of four confirms no read, however often it answers",
        setup: &[
            N1_LEADS,
            &[Connect(&[N3, N4, N5]), elect(N3), Ask(Put(502)), Connect(&[N1, N2]), Duplicate(N2, N1)],
        ],
        then: &[Send(N1, Read), HEARTBEATS, Deliver(N2, N1), SETTLE],
    },
    Test {
        name: "read-while-deposed", rule: Rule::ReadWithoutLog, cause: Cause::ReadWithoutMajority, nodes: 3,
        claim: "a leader that steps down serves no waiting read from its store",
        setup: &[N1_LEADS, N2_TAKES_OVER, &[Ask(Put(502))]],
        then: &[Send(N1, Read), SETTLE, Connect(&[N1, N3]), HEARTBEATS],
    },
    Test {
        name: "read-in-second-term", rule: Rule::ReadWithoutLog, cause: Cause::ReadBeforeApply, nodes: 3,
        claim: "a leader that is elected again answers no read before it knows what is committed",
        setup: &[
            N1_LEADS,
            N2_TAKES_OVER,
            &[Connect(ALL_THREE), Until(InStep), Connect(&[N1, N2]), Ask(Put(502)), Connect(&[N1, N3]), elect(N1)],
        ],
        then: &[Send(N1, Read), HEARTBEATS],
    },
    Test {
        name: "deposed-missing-key", rule: Rule::NoLocalRead, cause: Cause::ReadWithoutMajority, nodes: 3,
        claim: "a replaced leader does not say that a new key is missing",
        setup: &[N1_LEADS, N2_TAKES_OVER, &[NewKey, Ask(Put(502))]],
        then: &[Send(N1, Read), HEARTBEATS],
    },
    Test {
        name: "repeated-read", rule: Rule::Repeat, cause: Cause::RepeatUnanswered, nodes: 3,
        claim: "a repeated read is answered",
        setup: &[N1_LEADS, &[Ask(Put(0)), AskUnanswered(Read)]],
        then: &[RunTimers, RepeatUnanswered],
    },
    Test {
        name: "lost-error", rule: Rule::Repeat, cause: Cause::ErrorNotInSession, nodes: 3,
        claim: "a cas of a missing key gets the same error each time it is repeated",
        setup: &[N1_LEADS, &[NewKey, AskUnanswered(Swap(502, 503)), Ask(Put(502))]],
        then: &[Retry(N1), HEARTBEATS, RunTimers, RepeatUnanswered, Ask(Read)],
    },
    Test {
        name: "copy-after-read", rule: Rule::Repeat, cause: Cause::Sessions, nodes: 3,
        claim: "a late copy is skipped, also after its client has read",
        setup: &[N1_LEADS, &[Ask(Put(502)), Remember, Ask(Read), NextClient, Ask(Put(503))]],
        then: &[ResendRemembered, HEARTBEATS, Ask(Read)],
    },
    Test {
        name: "copy-keeps-session", rule: Rule::Repeat, cause: Cause::Sessions, nodes: 3,
        claim: "a late copy does not change the session",
        setup: &[N1_LEADS, &[Ask(Put(502)), Remember, AskUnanswered(Swap(502, 503))]],
        then: &[ResendRemembered, HEARTBEATS, RunTimers, RepeatUnanswered, Ask(Read)],
    },
    Test {
        name: "skipped-id", rule: Rule::Repeat, cause: Cause::Sessions, nodes: 3,
        claim: "a request is applied although the one before it never was",
        setup: &[N1_LEADS, &[Send(N1, Put(502)), Until(Answered), Connect(&[N1, N2]), Send(N3, Put(503)), SETTLE]],
        then: &[Send(N1, Put(504)), Expect(Answered), Ask(Read)],
    },
    // As texts, "10" comes before "9".
    Test {
        name: "tenth-request", rule: Rule::Repeat, cause: Cause::SessionMixedUp, nodes: 3,
        claim: "a client's tenth request is not taken for a late copy",
        setup: &[N1_LEADS, &[Ask(Put(502)); 7]],
        then: &[RunTimers, Ask(Put(503)), Ask(Put(504)), Ask(Put(505)), Ask(Read)],
    },
    Test {
        name: "old-session", rule: Rule::Session, cause: Cause::SessionLost, nodes: 3,
        claim: "a session outlasts many requests of other clients",
        setup: &[N1_LEADS, &[AskUnanswered(Swap(501, 502)), CommitEntries(3 * LONG), Wait(3_000_000)]],
        then: &[RunTimers, RepeatUnanswered, Ask(Read)],
    },
    Test {
        name: "retry-of-refused", rule: Rule::SessionOnApply, cause: Cause::RetryDropped, nodes: 3,
        claim: "a request that a follower has refused is served when that replica leads",
        setup: &[N1_LEADS, &[Connect(&[N2, N3]), Try(N2, Swap(501, 502)), SETTLE, elect(N2)]],
        then: &[RunTimers, RepeatUnanswered, Ask(Read)],
    },
    Test {
        name: "retry-of-uncommitted", rule: Rule::SessionOnApply, cause: Cause::Sessions, nodes: 3,
        claim: "a repeated request gets no result before its entry is applied",
        setup: &[N1_LEADS, &[Block(N1, N2), Block(N1, N3), Try(N1, Swap(502, 503)), SETTLE]],
        then: &[Retry(N1), SETTLE, Open(N1, N2), Open(N1, N3), RunTimers, RepeatUnanswered, Ask(Read)],
    },
    Test {
        name: "retry-of-inherited", rule: Rule::SessionOnApply, cause: Cause::Sessions, nodes: 3,
        claim: "a request that a new leader has inherited is applied once, and answered",
        setup: &[
            N1_LEADS,
            &[Block(N2, N1), Block(N3, N1), Try(N1, Swap(501, 502)), Append(N1, 1), Until(HasLogOf(N2, N1))],
            N2_TAKES_OVER,
        ],
        then: &[RunTimers, RepeatUnanswered, Ask(Read)],
    },
    Test {
        name: "retry-of-replaced", rule: Rule::SessionOnApply, cause: Cause::RetryDropped, nodes: 3,
        claim: "a request whose entry was replaced is applied when it is repeated",
        setup: &[N1_LEADS, &[Connect(&[N2, N3]), Try(N1, Swap(502, 503))], DIVERGED, N1_TAKES_OVER_AGAIN],
        then: &[RunTimers, RepeatUnanswered, Ask(Read)],
    },
];
