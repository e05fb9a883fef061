//! The named tests of the stage `store`.

use super::prelude::*;

#[rustfmt::skip]
pub(super) const TESTS: &[Test] = &[
    Test {
        name: "write", rule: Rule::Write, cause: Cause::Store, nodes: 1,
        claim: "a write is answered",
        setup: &[],
        then: &[RunTimers, Ask(Put(501))],
    },
    Test {
        name: "read", rule: Rule::Read, cause: Cause::Store, nodes: 1,
        claim: "a read returns the value of the last write",
        setup: &[&[RunTimers, Ask(Put(501))]],
        then: &[Ask(Read), Ask(Put(502)), Ask(Read)],
    },
    Test {
        name: "cas-swaps", rule: Rule::Cas, cause: Cause::Store, nodes: 1,
        claim: "a cas from the key's value stores the new value",
        setup: &[&[RunTimers, Ask(Put(501)), Ask(Read)]],
        then: &[Ask(Swap(501, 502)), Ask(Read)],
    },
    Test {
        name: "cas-refuses", rule: Rule::Cas, cause: Cause::Store, nodes: 1,
        claim: "a cas from another value changes nothing",
        setup: &[&[RunTimers, Ask(Put(501)), Ask(Read)]],
        then: &[Ask(Swap(502, 503)), Ask(Swap(500, 504)), Ask(Read)],
    },
    Test {
        name: "read-missing-key", rule: Rule::MissingKey, cause: Cause::Store, nodes: 1,
        claim: "a read of a missing key gets error 20",
        setup: &[&[RunTimers, Ask(Put(501)), NewKey]],
        then: &[Ask(Read), Expect(KeyIsMissing)],
    },
    Test {
        name: "cas-missing-key", rule: Rule::MissingKey, cause: Cause::Store, nodes: 1,
        claim: "a cas of a missing key gets error 20",
        setup: &[&[RunTimers, Ask(Put(501)), Ask(Swap(501, 502)), NewKey]],
        then: &[Ask(Swap(502, 503)), Expect(KeyIsMissing), Ask(Read)],
    },
    Test {
        name: "zero-value", rule: Rule::Read, cause: Cause::ZeroValue, nodes: 1,
        claim: "a read returns a stored 0",
        setup: &[&[RunTimers, Ask(Put(501)), Ask(Read)]],
        then: &[Ask(Put(0)), Ask(Read)],
    },
    Test {
        name: "cas-with-zero", rule: Rule::Cas, cause: Cause::ZeroValue, nodes: 1,
        claim: "a cas stores 0, and compares with 0",
        setup: &[&[RunTimers, Ask(Put(501)), Ask(Swap(501, 502)), Ask(Swap(501, 503))]],
        then: &[Ask(Swap(0, 503)), Ask(Swap(502, 0)), Ask(Swap(502, 504)), Ask(Swap(0, 505)), Ask(Read)],
    },
    Test {
        name: "missing-is-not-zero", rule: Rule::MissingKey, cause: Cause::ZeroValue, nodes: 1,
        claim: "a cas from 0 does not match a missing key",
        setup: &[&[RunTimers, Ask(Swap(501, 502)), Until(KeyIsMissing), NewKey]],
        then: &[Ask(Swap(0, 503)), Expect(KeyIsMissing), Ask(Read)],
    },
    Test {
        name: "cas-to-same-value", rule: Rule::Cas, cause: Cause::Store, nodes: 1,
        claim: "a cas compares as usual if the key holds its new value already",
        setup: &[&[RunTimers, Ask(Put(501)), Ask(Read)]],
        then: &[Ask(Swap(502, 501)), Ask(Swap(501, 501)), Ask(Swap(502, 502)), Ask(Put(501)), Ask(Read)],
    },
];
