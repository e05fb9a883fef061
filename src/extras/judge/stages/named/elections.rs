//! The named tests of the stage `elections`.

use super::prelude::*;

/// n1 and n2 are candidates of one term. n3 has voted for n2, and has yet to get the request of n1.
const RIVALS: &[Step] = &[
    campaign(N1),
    Hold(N1, N3),
    Connect(&[N2, N3]),
    TimeOut(N2, VotedFor(N3, N2)),
    Connect(&[]),
    Until(SameTerm(N1, N2)),
];
/// n1 leads until a refusal by n3 shows it a higher term. It has heard no other leader, and granted no vote.
const DEPOSED: &[Step] = &[
    elect(N1),
    SETTLE,
    Connect(&[N2, N3]),
    TimeOut(N2, VotedFor(N3, N2)),
    Connect(&[N1, N3]),
    Until(SteppedDown(N1)),
];

#[rustfmt::skip]
pub(super) const TESTS: &[Test] = &[
    Test {
        name: "timeout", rule: Rule::Candidacy, cause: Cause::NoElection, nodes: 5,
        claim: "a follower that hears no leader starts an election",
        setup: &[],
        then: &[RunTimers, Expect(AnyCampaigns)],
    },
    Test {
        name: "own-vote", rule: Rule::Candidacy, cause: Cause::OwnVoteUnrecorded, nodes: 5,
        claim: "a candidate votes for itself",
        setup: &[&[campaign(N1), Connect(&[])]],
        then: &[Expect(VotedFor(N1, N1))],
    },
    Test {
        name: "minority-of-votes", rule: Rule::MajorityOfVotes, cause: Cause::MinorityElects, nodes: 5,
        claim: "two votes of five elect no leader",
        setup: &[&[TimeOut(N1, VotedFor(N2, N1)), Connect(&[N1, N2])]],
        then: &[SETTLE, Forbid(Leads(N1))],
    },
    Test {
        name: "half-of-votes", rule: Rule::MajorityOfVotes, cause: Cause::MinorityElects, nodes: 4,
        claim: "two votes of four elect no leader",
        setup: &[&[TimeOut(N1, VotedFor(N2, N1)), Connect(&[N1, N2])]],
        then: &[SETTLE, Forbid(Leads(N1))],
    },
    Test {
        name: "majority-of-votes", rule: Rule::MajorityOfVotes, cause: Cause::VotesNotCounted, nodes: 5,
        claim: "three votes of five elect a leader",
        setup: &[&[Connect(&[N1, N2, N3]), campaign(N1)]],
        then: &[RunTimers, AwaitLeader],
    },
    Test {
        name: "single-replica", rule: Rule::MajorityOfVotes, cause: Cause::OwnVoteNotCounted, nodes: 1,
        claim: "a single replica elects itself",
        setup: &[],
        then: &[RunTimers, Expect(Leads(N1))],
    },
    Test {
        name: "random-timeouts", rule: Rule::ElectionTimeout, cause: Cause::TimeoutRange, nodes: 3,
        claim: "replicas that start together elect a leader",
        setup: &[],
        then: &[RunTimers, AwaitLeader],
    },
    Test {
        name: "vote-is-kept", rule: Rule::OneVote, cause: Cause::VoteCleared, nodes: 3,
        claim: "a follower keeps its vote when it hears the leader",
        setup: &[&[elect(N1)]],
        then: &[HEARTBEATS],
    },
    Test {
        name: "leader-stays", rule: Rule::Heartbeats, cause: Cause::UnstableLeader, nodes: 3,
        claim: "heartbeats keep a leader in place",
        setup: &[&[elect(N1), HEARTBEATS]],
        then: &[RunTimers, KeepLeader(8_000_000)],
    },
    Test {
        name: "one-vote", rule: Rule::OneVote, cause: Cause::VotesTwice, nodes: 3,
        claim: "a second candidate of a term gets no vote",
        setup: &[RIVALS],
        then: &[Deliver(N1, N3), SETTLE],
    },
    Test {
        name: "refused-vote", rule: Rule::VoteCount, cause: Cause::RefusalCounted, nodes: 3,
        claim: "a refusal is not counted as a vote",
        setup: &[RIVALS, &[Hold(N3, N1), Deliver(N1, N3), SETTLE]],
        then: &[Deliver(N3, N1), SETTLE, Forbid(Leads(N1))],
    },
    Test {
        name: "duplicate-vote", rule: Rule::VoteCount, cause: Cause::VoteCountedTwice, nodes: 5,
        claim: "a vote that arrives twice is counted once",
        setup: &[&[TimeOut(N1, VotedFor(N2, N1)), Connect(&[N1, N2]), Duplicate(N2, N1), SETTLE]],
        then: &[Deliver(N2, N1), SETTLE, Forbid(Leads(N1))],
    },
    Test {
        name: "old-vote", rule: Rule::VoteCount, cause: Cause::OldVoteCounted, nodes: 3,
        claim: "a vote from an earlier term is not counted",
        setup: &[
            &[TimeOut(N1, VotedFor(N2, N1)), Hold(N2, N1), Connect(&[]), SETTLE],
            &[Connect(&[N1, N3]), campaign(N1), Connect(&[])],
        ],
        then: &[Deliver(N2, N1), SETTLE, Forbid(Leads(N1))],
    },
    Test {
        name: "new-count", rule: Rule::VoteCount, cause: Cause::VotersKept, nodes: 5,
        claim: "each election counts its votes anew",
        setup: &[
            &[TimeOut(N1, VotedFor(N2, N1)), Connect(&[N1, N2]), SETTLE],
            &[Connect(&[N1, N3, N4, N5]), campaign(N1), Connect(&[N1, N3])],
        ],
        then: &[Until(VotedFor(N3, N1)), SETTLE, Forbid(Leads(N1))],
    },
    Test {
        name: "new-term-new-vote", rule: Rule::HigherTerm, cause: Cause::VoteKept, nodes: 3,
        claim: "a higher term clears the vote",
        setup: &[
            &[elect(N1), SETTLE, Connect(&[N2, N3]), TimeOut(N2, HasAsked(N2, N3)), Until(SameTerm(N2, N3))],
        ],
        then: &[SETTLE, Until(VotedFor(N2, N2)), Forbid(HasVoteFor(N3, N1))],
    },
    Test {
        name: "new-leader-no-vote", rule: Rule::HigherTerm, cause: Cause::VoteKept, nodes: 5,
        claim: "a higher term clears the vote, also if a heartbeat brings it",
        setup: &[
            &[elect(N1), Until(VotedFor(N5, N1)), SETTLE, Connect(&[N2, N3, N4]), elect(N2), SETTLE],
            &[Connect(&[N2, N3, N4, N5]), Until(Follows(N5, N2))],
        ],
        then: &[SETTLE, Forbid(HasVoteFor(N5, N1))],
    },
    Test {
        name: "leader-is-replaced", rule: Rule::ElectionTimeout, cause: Cause::NoFailover, nodes: 3,
        claim: "followers time out when their leader falls silent",
        setup: &[&[elect(N1), HEARTBEATS]],
        then: &[Connect(&[N2, N3]), RunTimers, AwaitLeader],
    },
    Test {
        name: "voters-time-out", rule: Rule::Candidacy, cause: Cause::NoElection, nodes: 3,
        claim: "voters start an election if their candidate vanishes",
        setup: &[&[TimeOut(N1, VotedFor(N2, N1)), Block(N2, N1), Block(N3, N1), Until(VotedFor(N3, N1))]],
        then: &[Connect(&[N2, N3]), RunTimers, AwaitLeader],
    },
    Test {
        name: "split-vote", rule: Rule::Candidacy, cause: Cause::NoSecondElection, nodes: 3,
        claim: "candidates try again after a split vote",
        setup: &[RIVALS],
        then: &[Connect(&[N1, N2]), RunTimers, AwaitLeader],
    },
    Test {
        name: "candidate-yields", rule: Rule::CandidateYields, cause: Cause::DoesNotFollow, nodes: 3,
        claim: "a candidate follows the leader of its own term",
        setup: &[&[campaign(N1), Connect(&[N2, N3]), elect(N2), Until(SameTerm(N1, N2))]],
        then: &[Connect(ALL_THREE), Expect(Follows(N1, N2)), SETTLE],
    },
    Test {
        name: "leader-steps-down", rule: Rule::HigherTerm, cause: Cause::KeepsLeading, nodes: 3,
        claim: "a leader that sees a higher term becomes a follower",
        setup: &[&[elect(N1), SETTLE], N2_TAKES_OVER],
        then: &[Block(N1, N2), Block(N1, N3), Connect(ALL_THREE), Expect(Follows(N1, N2))],
    },
    Test {
        name: "old-heartbeat", rule: Rule::LowerTerm, cause: Cause::OldMessageAccepted, nodes: 3,
        claim: "a heartbeat from an earlier term is refused",
        setup: &[&[elect(N1), SETTLE, Hold(N1, N2), Until(Held(N1, N2))], N2_TAKES_OVER],
        then: &[Deliver(N1, N2), SETTLE, Forbid(SteppedDown(N2))],
    },
    Test {
        name: "old-refusal", rule: Rule::LowerTerm, cause: Cause::TermLowered, nodes: 3,
        claim: "a refusal from an earlier term does not lower the term",
        setup: &[
            &[elect(N1), SETTLE],
            N2_TAKES_OVER,
            &[Hold(N3, N1), Connect(&[N1, N3]), Until(Held(N3, N1)), Open(N3, N1), TimeOut(N3, VotedFor(N1, N3))],
        ],
        then: &[Deliver(N3, N1), SETTLE],
    },
    Test {
        name: "old-request", rule: Rule::LowerTerm, cause: Cause::OldMessageAccepted, nodes: 5,
        claim: "a candidate of an earlier term gets no vote",
        setup: &[
            &[campaign(N1), Hold(N1, N5), Connect(&[N2, N3, N4]), campaign(N2), campaign(N2), elect(N2)],
            &[Connect(&[N2, N3, N4, N5]), Until(Follows(N5, N2))],
        ],
        then: &[Deliver(N1, N5), SETTLE, Forbid(HasVoteFor(N5, N1))],
    },
    // n5 learns the higher term from a refusal, so neither a vote nor a leader's entry gives it another reason to refuse.
    Test {
        name: "old-request-free-vote", rule: Rule::LowerTerm, cause: Cause::OldMessageAccepted, nodes: 5,
        claim: "a candidate of an earlier term gets no vote, also while there is no leader",
        setup: &[
            &[campaign(N1), Hold(N1, N5), Connect(&[N3, N4, N5]), campaign(N5), Hold(N5, N2)],
            &[Connect(&[N2, N3, N4]), campaign(N2), campaign(N2), Connect(&[]), SETTLE],
            &[Connect(&[N2, N5]), Deliver(N5, N2), Until(Follows(N5, N2))],
        ],
        then: &[Deliver(N1, N5), SETTLE, Forbid(HasVoteFor(N5, N1))],
    },
    Test {
        name: "deposed-leader", rule: Rule::StepDown, cause: Cause::NoTimerAfterStepDown, nodes: 3,
        claim: "a deposed leader has an election timer, and sends no heartbeats in the new term",
        setup: &[DEPOSED],
        then: &[Connect(&[]), SETTLE, RunTimers, Expect(SeeksVotes(N1)), Connect(&[N1, N3]), AwaitLeader,
                Forbid(SendsHeartbeats(N1))],
    },
    Test {
        name: "deposed-by-candidate", rule: Rule::StepDown, cause: Cause::NoTimerAfterStepDown, nodes: 3,
        claim: "a leader that a candidate deposes has an election timer, and sends no heartbeats in the new term",
        setup: &[&[elect(N1), SETTLE, Connect(&[N2, N3]), campaign(N2)], N2_DEPOSES_N1],
        then: N1_ONLY_TIMES_OUT,
    },
    Test {
        name: "deposed-by-leader", rule: Rule::StepDown, cause: Cause::NoTimerAfterStepDown, nodes: 3,
        claim: "a leader that its successor deposes has an election timer, and sends no heartbeats in the new term",
        setup: &[&[elect(N1), SETTLE], N2_TAKES_OVER, N2_DEPOSES_N1],
        then: N1_ONLY_TIMES_OUT,
    },
    Test {
        name: "candidate-steps-down", rule: Rule::HigherTerm, cause: Cause::DoesNotFollow, nodes: 3,
        claim: "a candidate that sees a higher term becomes a follower",
        setup: &[&[campaign(N1), Connect(&[N2, N3]), campaign(N2), campaign(N2)]],
        then: &[Block(N1, N2), Connect(&[N1, N2]), Until(SameTerm(N1, N2)), Expect(Follows(N1, N2))],
    },
    Test {
        name: "candidate-keeps-vote", rule: Rule::OneVote, cause: Cause::VotesTwice, nodes: 3,
        claim: "a candidate grants no vote to a rival",
        setup: &[
            &[campaign(N1), Hold(N1, N2), Connect(&[N2, N3]), campaign(N2), Connect(&[]), Until(SameTerm(N1, N2))],
        ],
        then: &[Deliver(N1, N2), SETTLE],
    },
    Test {
        name: "leader-keeps-vote", rule: Rule::OneVote, cause: Cause::VotesTwice, nodes: 3,
        claim: "a leader grants no vote in its own term",
        setup: &[&[campaign(N1), Hold(N1, N2)], N2_TAKES_OVER, &[Until(SameTerm(N1, N2))]],
        then: &[Deliver(N1, N2), SETTLE],
    },
    Test {
        name: "vote-after-step-down", rule: Rule::VoteCount, cause: Cause::OldVoteCounted, nodes: 3,
        claim: "a late vote does not elect a replica that has become a follower",
        setup: &[
            &[TimeOut(N1, VotedFor(N2, N1)), Hold(N2, N1), Connect(&[N2, N3]), SETTLE, elect(N3)],
            &[Connect(ALL_THREE), Until(Follows(N1, N3)), Connect(&[])],
        ],
        then: &[Deliver(N2, N1), SETTLE, Forbid(Leads(N1))],
    },
    Test {
        name: "old-request-to-leader", rule: Rule::LowerTerm, cause: Cause::OldMessageAccepted, nodes: 3,
        claim: "a candidate of an earlier term does not depose the leader",
        setup: &[&[campaign(N1), Hold(N1, N2), Connect(&[N2, N3]), campaign(N2), campaign(N2), elect(N2), SETTLE]],
        then: &[Deliver(N1, N2), SETTLE, Forbid(SteppedDown(N2))],
    },
    // n1 never hears of the term in which n2's election has failed.
    Test {
        name: "old-heartbeats-go-on", rule: Rule::LowerTerm, cause: Cause::OldMessageAccepted, nodes: 3,
        claim: "heartbeats from an earlier term do not put off an election",
        setup: &[&[elect(N1), SETTLE, Connect(&[N2, N3]), TimeOut(N2, VotedFor(N3, N2)), Connect(&[]), SETTLE]],
        then: &[Block(N2, N1), Block(N3, N1), Connect(ALL_THREE), RunTimers, AwaitLeader],
    },
    Test {
        name: "leads-again", rule: Rule::Heartbeats, cause: Cause::UnstableLeader, nodes: 3,
        claim: "a leader that is elected again sends heartbeats again",
        setup: &[
            &[elect(N1), SETTLE],
            N2_TAKES_OVER,
            &[Connect(ALL_THREE), Until(Follows(N1, N2)), HEARTBEATS, Connect(&[N1, N3]), elect(N1), HEARTBEATS],
        ],
        then: &[Until(Follows(N3, N1)), Until(Leads(N1)), RunTimers, Wait(2_500_000), Forbid(SteppedDown(N1))],
    },
];
