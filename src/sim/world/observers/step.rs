//! Derives the notices of a replica's step, such as an election that was won or an entry that was committed.

use raftarium_raft::{Decision, Effects, Payload, QuorumDecision, ReplicaId, TransferDecision};

use super::Observers;
use crate::checkers::Configuration;
use crate::server::output::{Pending, RoleSummary, Stepped};
use crate::view::trace::TraceEvent;
use crate::view::{MembershipView, RoleKind};

impl Observers {
    pub(super) fn trace_step(&mut self, replica: ReplicaId, stepped: &Stepped<'_>) {
        let Stepped {
            pending,
            before,
            after,
            message,
            ..
        } = *stepped;
        let effects = &pending.effects;
        let term = after.term;
        if let (Some(refusal), Some(message)) = (effects.refused, message) {
            self.emit(TraceEvent::MessageRefused {
                replica,
                message,
                refusal,
            });
        }

        // Report changes of the replica's role.
        let is_candidate_or_leader = matches!(after.role, RoleKind::Candidate | RoleKind::Leader);
        if is_candidate_or_leader && after.term > before.term {
            self.watchdog.on_election_started(replica);
            self.emit(TraceEvent::ElectionStarted { replica, term });
        }
        if after.role == RoleKind::PreCandidate && before.role != RoleKind::PreCandidate {
            self.emit(TraceEvent::PreVoteStarted { replica, term });
        }
        if effects.decisions.iter().any(is_quorum_lost) {
            self.emit(TraceEvent::QuorumLost { replica, term });
        }
        if pending.elected() {
            self.counters.elections_won += 1;
            self.emit(TraceEvent::LeaderElected { replica, term });
        }
        let was_candidate_or_leader = matches!(before.role, RoleKind::Candidate | RoleKind::Leader);
        if was_candidate_or_leader && after.role == RoleKind::Follower {
            self.emit(TraceEvent::SteppedDown { replica, term });
        }

        // Report changes of the replica's log.
        if let Some(last_index) = effects.write.truncate_after {
            self.counters.truncations += 1;
            self.emit(TraceEvent::LogTruncated {
                replica,
                last_index,
                old_last_index: stepped.old_last_index,
            });
        }
        self.trace_extensions(replica, effects);
        if pending.led() {
            self.trace_leader(replica, pending, before, after);
        }
    }

    fn trace_extensions(&mut self, replica: ReplicaId, effects: &Effects) {
        if let Some(decision) = effects.change {
            self.emit(TraceEvent::MembershipAsked { replica, decision });
        }
        for decision in &effects.decisions {
            if let Decision::Keep { follower, decision } = *decision {
                self.emit(TraceEvent::LogKept {
                    replica,
                    follower,
                    decision,
                });
            }
        }
        if let Some(decision) = effects.transfer {
            let started = matches!(decision, TransferDecision::Started { .. });
            self.counters.transfers += u64::from(started);
            self.emit(TraceEvent::Transfer { replica, decision });
        }
    }

    fn trace_leader(
        &mut self,
        replica: ReplicaId,
        pending: &Pending,
        before: RoleSummary,
        after: RoleSummary,
    ) {
        if let Some(pursuit) = &mut self.pursuit {
            pursuit.on_appended(&pending.appended);
        }
        for entry in &pending.appended {
            if let Payload::Membership(membership) = &entry.payload {
                let membership = MembershipView::of(entry.index, membership);
                self.emit(TraceEvent::MembershipAppended {
                    replica,
                    membership,
                });
            }
        }
        for entry in &pending.committed {
            if let Some(configuration) = Configuration::of(entry) {
                let membership = MembershipView::of(entry.index, &configuration.membership);
                self.watchdog.on_committed(configuration);
                self.emit(TraceEvent::MembershipCommitted {
                    replica,
                    membership,
                });
            }
        }
        if after.commit_index > before.commit_index {
            let commit_index = after.commit_index;
            self.emit(TraceEvent::Committed {
                replica,
                commit_index,
            });
        }
    }
}

fn is_quorum_lost(decision: &Decision) -> bool {
    let Decision::Quorum { decision } = decision else {
        return false;
    };
    *decision == QuorumDecision::Lost
}
