//! Gives the facts that explanations of the shown world refer to.

use raftarium_raft::LogIndex;
use raftarium_sim::causality::Trail;
use raftarium_sim::scenario::action::Action;
use raftarium_sim::view::moves::{Delivery, LostElection};
use raftarium_sim::{CandidateFetch, StrandedFollower, Tracing};
use tsify::Ts;
use wasm_bindgen::prelude::*;

use super::simulation::Simulation;
use super::values::{give, replica_id, take, whole};

#[wasm_bindgen]
impl Simulation {
    /// True if replica `id` has an entry at this index, in its log or its snapshot, and a leader has
    /// committed that entry. Replica `id` need not know that the entry is committed.
    #[wasm_bindgen(js_name = isCommitted)]
    pub fn is_committed(&self, id: f64, index: f64) -> Result<bool, JsValue> {
        let index = LogIndex(whole(index, "index")?);
        Ok(self.world().is_committed(replica_id(id)?, index))
    }

    /// Returns the followers that have lost log entries after acknowledging them, and to which the leader
    /// will not send those entries again.
    #[wasm_bindgen(js_name = strandedFollowers)]
    pub fn stranded_followers(&self) -> Result<Vec<Ts<StrandedFollower>>, JsValue> {
        self.world().stranded_followers().iter().map(give).collect()
    }

    /// Returns the latest fetch of each replica that has caught up as a candidate, which is not in the paper. A fetch is
    /// listed until its replica follows a leader, but at least for three seconds. A crash removes it at once.
    #[doc(hidden)]
    #[wasm_bindgen(js_name = candidateFetches)]
    pub fn candidate_fetches(&self) -> Result<Vec<Ts<CandidateFetch>>, JsValue> {
        let fetches = self.world().candidate_fetches();
        fetches.map(|fetch| give(&fetch)).collect()
    }

    /// Returns the messages that the latest move of a run by hand has delivered, with their effects.
    #[doc(hidden)]
    pub fn deliveries(&self) -> Result<Vec<Ts<Delivery>>, JsValue> {
        self.world().deliveries().iter().map(give).collect()
    }

    /// Returns the election of a run by hand, if it has candidates and none of them can win.
    #[doc(hidden)]
    #[wasm_bindgen(js_name = lostElection)]
    pub fn lost_election(&self) -> Result<Option<Ts<LostElection>>, JsValue> {
        self.world().lost_election().as_ref().map(give).transpose()
    }

    /// Returns the id of the traced happening that `trail` refers to, searching up to the shown moment.
    /// Returns `undefined` if there is no trace, or the trace does not contain that happening.
    #[wasm_bindgen(js_name = whereLeads)]
    pub fn where_leads(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Trail")] trail: &JsValue,
    ) -> Result<Option<u32>, JsValue> {
        let trail: Trail = take(trail, "trail", Action::JSON_BYTES_MAX)?;
        let traced = self.tracing.as_ref().map(Tracing::graph);
        Ok(traced.and_then(|it| Some(it.find(trail, self.world().events())?.0)))
    }
}
