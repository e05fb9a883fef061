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
        then: &[Ask(Read)],
    },
    Test {
        name: "cas-missing-key", rule: Rule::MissingKey, cause: Cause::Store, nodes: 1,
        claim: "a cas of a missing key gets error 20",
        setup: &[&[RunTimers, Ask(Put(501)), Ask(Swap(501, 502)), NewKey]],
        then: &[Ask(Swap(502, 503)), Expect(KeyIsMissing), Ask(Read)],
    },
];
