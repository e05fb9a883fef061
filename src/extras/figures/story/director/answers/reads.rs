//! Checks a story's claim about its latest get, such as `the read returns 1` or `the read waits`.
//!
//! The reason always describes what has become of the read, whether the claim holds or not. If A has answered with 2,
//! both claims above are false, with the reason: A answers “get x” with 2.

use raftarium_raft::kv::Answer;
use raftarium_sentence::sentence;

use super::waiting::why_waiting;
use super::wording::describe_answer;
use crate::story::director::Director;
use crate::story::director::finding::Finding;
use crate::story::director::state::RequestState;
use crate::story::grammar::Claim;

/// Checks a claim about the latest read, and describes that read.
pub(crate) fn check_read(director: &Director, claim: &Claim) -> Finding {
    let Some(read) = director.requests.latest_read() else {
        return Finding::no(sentence!(no_read));
    };
    let no_result = sentence!(gets_no_answer, command = read.label);
    match &read.state {
        RequestState::Answered(answer @ Answer::Value { value }) => {
            let holds = matches!(claim, Claim::ReadReturns(claimed) if claimed == value);
            let reason = describe_answer(director, read, Some(answer)).sentence;
            Finding::new(holds, reason)
        }
        RequestState::Waiting => {
            let holds = matches!(claim, Claim::ReadWaits);
            Finding::new(holds, why_waiting(director, read))
        }
        RequestState::Refused(reason) => {
            let holds = matches!(claim, Claim::ReadRefused);
            Finding::new(holds, reason.clone())
        }
        // The answer was lost, or the replica has crashed.
        RequestState::Failed(reason) => Finding::no(reason.clone().then(no_result)),
        RequestState::Unseen | RequestState::Answered(_) => Finding::no(no_result),
    }
}
