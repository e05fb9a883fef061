//! The items of `raftarium::sim::why`.

use std::fmt::Debug;

use raftarium::kv::ClientId;
use raftarium::raft::{Decision, LogIndex, ReplicaId};
use raftarium::sim::causality::Trail;
use raftarium::sim::scenario::action::MessageId;
use raftarium::sim::why::{Question, Why};
use serde::Serialize;
use serde::de::DeserializeOwned;

fn why(_: Why)
where
    Why: Clone + Debug + Default + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |answer: String,
             rule: &'static str,
             decision: Option<Decision>,
             needs: Vec<String>,
             broken: Option<String>,
             trail: Option<Trail>| Why {
        answer,
        rule,
        decision,
        needs,
        broken,
        trail,
    };
}

fn question(value: Question)
where
    Question: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Copy + Eq + Send + Sync,
{
    match value {
        Question::Entry { replica, index } => drop::<(ReplicaId, LogIndex)>((replica, index)),
        Question::Message { message } => drop::<MessageId>(message),
        Question::Replica { replica } => drop::<ReplicaId>(replica),
        Question::Vote { replica } => drop::<ReplicaId>(replica),
        Question::Read { replica } => drop::<ReplicaId>(replica),
        Question::Client { client } => drop::<ClientId>(client),
        Question::Change {} => {}
        Question::Cluster {} => {}
        Question::Moment {} => {}
    }
}
