//! Explains what a membership change is waiting for (§6).

use raftarium_raft::{ChangeDecision, ChangeStage, Decision, ReplicaId};
use raftarium_sentence::sentence;

use super::words::{Hindrances, grouped, hindrances, names, sentences};
use super::{Explanation, counting, entry, replica};
use crate::causality::Trail;
use crate::world::World;

pub(super) fn why(world: &World) -> Explanation {
    let server = world.leader().map(|id| world.server(id));
    let Some((server, Some(volatile))) = server.map(|it| (it, it.volatile())) else {
        return Explanation::new(sentence!(
            change_no_leader,
            no_leader = replica::no_leader(world)
        ))
        .by("§6");
    };
    let (leader, replica) = (server.id(), &volatile.replica);
    let refused = volatile
        .decisions
        .iter()
        .rev()
        .find_map(|it| match it.decision {
            Decision::Change { decision } => Some(decision),
            _ => None,
        });
    let mut why = match replica.change_stage() {
        None => {
            let why = Explanation::new(match refused {
                None | Some(ChangeDecision::Started | ChangeDecision::TakenBack) => {
                    sentence!(no_change, leader)
                }
                Some(decision) => sentence!(change_refused, leader, decision = decision.text()),
            });
            Explanation {
                decision: refused.map(|decision| Decision::Change { decision }),
                ..why.by("§6")
            }
        }
        Some(ChangeStage::Committing { index }) => {
            entry::why(world, server, index).after(sentence!(change_committing, index, leader))
        }
        Some(ChangeStage::Leaving { index })
            if replica.log().term_at(replica.commit_index()) == Some(replica.term()) =>
        {
            Explanation::new(sentence!(change_blocked, index, leader)).by("§6")
        }
        Some(ChangeStage::Leaving { index }) => Explanation::new(sentence!(
            change_leaving,
            index,
            leader,
            term = replica.term()
        ))
        .by("§6, §5.4.2")
        .needs([entry::why(world, server, replica.commit_index().next()).answer]),
        Some(ChangeStage::CatchingUp { newcomers }) => {
            let newcomers: Vec<ReplicaId> = newcomers.into_iter().collect();
            let Hindrances { mut clauses, free } = hindrances(world, leader, &newcomers);
            clauses.extend(grouped(free, |it| counting::on_the_way(world, leader, it)));
            Explanation::new(sentence!(
                change_waits,
                replicas = names(&newcomers),
                leader,
                index = replica.commit_index()
            ))
            .by("thesis §4.2.1")
            .needs(sentences(clauses))
        }
    };
    let broken = super::latest_broken(volatile, |it| {
        matches!(it, raftarium_raft::CorrectDecision::Change(_))
    });
    why.broken = why.broken.or(broken);
    why.from(Trail::Role(leader))
}
