//! The advice that differs for an audience. Each function returns `None` if the general advice fits.

use super::Language::{self, Go, JavaScript, Python};
use crate::data::failure::{Cause, Defect, Problem, Symptom};
use crate::data::stage::Stage;

/// Returns advice without flags, files or threads, which the page's workbench does not have.
pub(super) fn page(cause: Cause) -> Option<&'static str> {
    Some(match cause {
        Cause::ForeignValue => text!(page_foreign_value),
        Cause::DuplicatedByJudge => text!(page_duplicated_by_judge),
        Cause::OtherWorkload => text!(page_other_workload),
        Cause::Deadlock => text!(page_deadlock),
        Cause::Traceback => text!(page_traceback),
        Cause::MalformedAnswer => text!(page_malformed_answer),
        Cause::NoFailover => text!(page_no_failover),
        Cause::UsesService => text!(page_uses_service),
        Cause::DiskMisused => text!(page_disk_misused),
        Cause::InitUnanswered => text!(page_init_unanswered),
        _ => return None,
    })
}

/// Returns the workbench's advice for a symptom that says more than its cause.
pub(super) fn page_symptom(symptom: &Symptom) -> Option<&'static str> {
    match symptom {
        Symptom::Replica {
            problem:
                Problem::MalformedAnswer {
                    defect: Defect::NoReplyId { .. },
                    ..
                },
            ..
        } => Some(text!(page_no_reply_id)),
        _ => None,
    }
}

/// Returns advice with the names of a starter's functions.
pub(super) fn starter(cause: Cause, language: Language) -> Option<&'static str> {
    Some(match (cause, language) {
        (Cause::NeverDone, _) => text!(starter_never_done),
        (Cause::ElectionUnreported, JavaScript) => text!(javascript_election_unreported),
        (Cause::ElectionUnreported, Python) => text!(python_election_unreported),
        (Cause::ElectionUnreported, Go) => text!(go_election_unreported),
        (Cause::LogUnreported, JavaScript) => text!(javascript_log_unreported),
        (Cause::LogUnreported, Python) => text!(python_log_unreported),
        (Cause::LogUnreported, Go) => text!(go_log_unreported),
        (Cause::LogNotCompacted, JavaScript) => text!(javascript_log_not_compacted),
        (Cause::LogNotCompacted, Go) => text!(go_log_not_compacted),
        (Cause::NothingSaved, JavaScript) => text!(javascript_nothing_saved),
        (Cause::NothingSaved, Python) => text!(python_nothing_saved),
        (Cause::NothingSaved, Go) => text!(go_nothing_saved),
        _ => return None,
    })
}

/// Returns advice that names only what the stage has introduced.
pub(super) fn stage(cause: Cause, stage: Stage) -> Option<&'static str> {
    Some(match (cause, stage) {
        (Cause::UsesService, _) => text!(stage_uses_service),
        (Cause::NothingSaved, _) => text!(stage_nothing_saved),
        (Cause::NoElection, Stage::Elections) => text!(elections_no_election),
        (Cause::VoteRefused | Cause::IdleVoter, Stage::Elections | Stage::Replication) => {
            text!(elections_vote_refused)
        }
        (Cause::OldMessageAccepted, Stage::Elections) => text!(elections_old_message_accepted),
        (
            Cause::OldMessageAccepted,
            Stage::Replication | Stage::Repair | Stage::Disk | Stage::Clients,
        ) => text!(replication_old_message_accepted),
        _ => return None,
    })
}

/// Returns advice in the words of MIT's lab, whose student has written no store.
pub(super) fn mit_lab(cause: Cause) -> Option<&'static str> {
    Some(match cause {
        Cause::VotesTwice => text!(mit_votes_twice),
        Cause::VotesMiscounted => text!(mit_votes_miscounted),
        Cause::KeepsLeading => text!(mit_keeps_leading),
        Cause::VotesForOlderLog => text!(mit_votes_for_older_log),
        Cause::LogCut => text!(mit_log_cut),
        Cause::OlderTermCommitted => text!(mit_older_term_committed),
        Cause::FollowerCommit => text!(mit_follower_commit),
        Cause::LogUnchecked => text!(mit_log_unchecked),
        Cause::EntryMisplaced => text!(mit_entry_misplaced),
        Cause::CommitBehindSnapshot => text!(mit_commit_behind_snapshot),
        Cause::SnapshotUnsaved => text!(mit_snapshot_unsaved),
        Cause::LogNotCompacted => text!(mit_log_not_compacted),
        Cause::CommitNotLearned => text!(mit_commit_not_learned),
        Cause::SnapshotNotSent => text!(mit_snapshot_not_sent),
        Cause::LogNotRepaired => text!(mit_log_not_repaired),
        Cause::Deadlock => text!(mit_deadlock),
        Cause::Ended => text!(mit_ended),
        Cause::Unsaved | Cause::NothingSaved => text!(mit_unsaved),
        Cause::TooFewCopies | Cause::AnswersEarly => text!(mit_too_few_copies),
        Cause::NotCommitted | Cause::ReadUnanswered | Cause::CasUnanswered => {
            text!(mit_not_committed)
        }
        Cause::NoElection => text!(mit_no_election),
        Cause::InitUnanswered => text!(mit_init_unanswered),
        _ => return None,
    })
}

/// Returns advice for the protocol of the networks course.
pub(super) fn networks_course(cause: Cause) -> Option<&'static str> {
    Some(match cause {
        Cause::InitUnanswered => text!(course_init_unanswered),
        Cause::NotAMessage => text!(course_not_a_message),
        Cause::Ended => text!(course_ended),
        Cause::KeepsLeading => text!(course_keeps_leading),
        Cause::AnswersEarly => text!(course_answers_early),
        Cause::Flood => text!(course_flood),
        _ => return None,
    })
}
