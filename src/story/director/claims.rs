//! Checks the author's claims against the cluster. `commits` has those about commits and stores.
//!
//! Each check finds out a positive fact, such as “B leads”. A claim with `not` inverts the result and keeps the reason,
//! so the two cannot disagree. Readers see the reasons, which therefore give no advice.

use raftarium_sentence::{Join, Text, sentence};

use super::state::Cluster;
use super::{Director, clients, commits, membership};
use crate::raft::ReplicaId;
use crate::sim::view::RoleKind;
use crate::story::Seat;
use crate::story::grammar::{Claim, ConfigurationTest, Group};

/// The result of a claim, or of its part about one replica.
pub(super) struct Finding {
    pub(super) holds: bool,
    /// The facts that decide it.
    pub(super) reason: Text,
}

impl Finding {
    pub(super) fn new(holds: bool, reason: Text) -> Self {
        Self { holds, reason }
    }

    /// Returns the first part that fails, or else a finding with the reasons of all parts.
    pub(super) fn of_all(parts: Vec<Self>) -> Self {
        let mut reasons = Vec::new();
        for part in parts {
            if !part.holds {
                return part;
            }
            reasons.push(part.reason);
        }
        reasons.dedup();
        Self::new(true, Text::list(Join::Sentences, reasons))
    }

    /// Returns the first part that holds, or else a finding with the reasons of all parts.
    pub(super) fn of_any(parts: Vec<Self>) -> Self {
        let all_fail = Self::of_all(parts.into_iter().map(Self::inverted).collect());
        all_fail.inverted()
    }

    fn inverted(self) -> Self {
        Self::new(!self.holds, self.reason)
    }

    /// Inverts the finding for a claim that the fact does not hold.
    fn claimed(self, holds: bool) -> Self {
        if holds { self } else { self.inverted() }
    }
}

/// Returns a finding for each replica that the claim is about, or a single one.
pub(super) fn check(director: &Director, claim: &Claim) -> Vec<Finding> {
    let cluster = &director.cluster;
    let each = |named: &[ReplicaId], check_one: &dyn Fn(ReplicaId) -> Finding| -> Vec<Finding> {
        subjects(director, claim, named)
            .into_iter()
            .map(check_one)
            .collect()
    };
    let does_not_lead = |id| check_role(cluster, id, RoleKind::Leader, None).inverted();
    match claim {
        // Claims about single replicas.
        Claim::Role {
            replicas,
            role,
            term,
        } => each(replicas, &|id| check_role(cluster, id, *role, *term)),
        Claim::NotLeading(replicas) => each(replicas, &does_not_lead),
        Claim::NobodyLeads => each(&[], &does_not_lead),
        Claim::Term(replicas, term) => each(replicas, &|id| check_term(cluster, id, *term)),
        Claim::Log(replicas, terms) => each(replicas, &|id| check_log(director, id, terms)),
        Claim::Stores(replicas, key, value) => each(replicas, &|id| {
            commits::check_store(director, id, key, value)
        }),
        Claim::Voted {
            voters,
            candidate,
            term,
            holds,
        } => each(voters, &|id| {
            check_vote(director, id, *candidate, *term).claimed(*holds)
        }),

        // Claims about the cluster, or with `at` about what some replicas know.
        Claim::EntryCommitted { index, at, holds } => match at {
            Some(replicas) => each(replicas, &|id| {
                commits::check_entry_at(director, id, *index).claimed(*holds)
            }),
            None => vec![commits::check_entry(director, *index).claimed(*holds)],
        },
        Claim::Configuration { at, test, holds } => {
            let findings = match at {
                Some(named) => subjects(director, claim, named)
                    .into_iter()
                    .flat_map(|id| check_configuration(cluster, id, test))
                    .collect(),
                None => check_current_configuration(director, test),
            };
            findings
                .into_iter()
                .map(|finding| finding.claimed(*holds))
                .collect()
        }

        // Claims about requests.
        Claim::PutCommitted { operation, holds } => {
            vec![commits::check_put(director, operation).claimed(*holds)]
        }
        Claim::ReadReturns(_) | Claim::ReadWaits | Claim::ReadRefused => {
            vec![clients::check_read(director, claim)]
        }
        Claim::ChangeRefused(change) => vec![match membership::target_of(director, change) {
            Ok(_) => Finding::new(
                false,
                sentence!(change_possible, name = cluster.name(change.leader)),
            ),
            Err(reason) => Finding::new(true, reason),
        }],
    }
}

/// Returns the replica that speaks for the cluster: the latest leader, or else the one with the most up-to-date log.
pub(super) fn best_informed(director: &Director) -> ReplicaId {
    let cluster = &director.cluster;
    // Pairs compare from the left, and `None` is lowest. So leaders come first, and the log's last entry breaks ties.
    let rank = |id| {
        (
            current_lead(director, id),
            cluster.world.disk_of(id).log.last(),
        )
    };
    let mut best = ReplicaId(1);
    for id in cluster.all() {
        if rank(id) > rank(best) {
            best = id;
        }
    }
    best
}

/// Returns the term that a replica leads. A leader no longer counts once the leader of a later term has committed.
fn current_lead(director: &Director, id: ReplicaId) -> Option<u64> {
    let term = director.cluster.term(id);
    (director.cluster.leads(id) && !director.ledger.has_commit_after(term)).then_some(term)
}

/// Returns the named replicas or, for `all`, the running members and leaders.
fn subjects(director: &Director, claim: &Claim, named: &[ReplicaId]) -> Group {
    if !named.is_empty() {
        return named.to_vec();
    }
    let cluster = &director.cluster;
    let mut replicas = cluster.named_or_running(&[]);
    // A crashed replica still has a log and a term. No claim is true just because all replicas have crashed.
    if matches!(claim, Claim::Log(..) | Claim::Term(..)) || replicas.is_empty() {
        replicas = cluster.all().collect();
    }
    let members = cluster.configuration(best_informed(director));
    // `all` leaves out spares and removed replicas, unless there are no others.
    if replicas.iter().any(|&id| members.contains(id)) {
        replicas.retain(|&id| members.contains(id) || cluster.leads(id));
    }
    replicas
}

fn check_role(cluster: &Cluster, id: ReplicaId, role: RoleKind, term: Option<u64>) -> Finding {
    let own = cluster.term(id);
    let mut reason = cluster.role_fact(id);
    if let Some(count) = cluster.vote_count(id) {
        reason = reason.then(count);
    } else if cluster.leads(id)
        && let Some(rival) = cluster
            .all()
            .find(|&other| cluster.leads(other) && cluster.term(other) > own)
    {
        reason = reason.then(sentence!(
            leads_unaware,
            name = cluster.name(id),
            other = cluster.name(rival),
            term = cluster.term(rival)
        ));
    }
    let holds = cluster.role(id) == Some(role) && term.is_none_or(|term| term == own);
    Finding::new(holds, reason)
}

fn check_term(cluster: &Cluster, id: ReplicaId, claimed: u64) -> Finding {
    let name = cluster.name(id);
    let term = cluster.term(id);
    Finding::new(term == claimed, sentence!(is_in_term, name, term))
}

fn check_log(director: &Director, id: ReplicaId, claimed: &[u64]) -> Finding {
    let name = director.cluster.name(id);
    let log = director.shown.log(id);
    let index = director.script.first_index;
    let terms: Vec<u64> = log.iter().skip(index - 1).map(|entry| entry.term).collect();
    let reason = if log.is_empty() {
        sentence!(log_empty, name)
    } else if terms.is_empty() {
        sentence!(lacks_entry, name, index)
    } else {
        let numbers: Vec<String> = terms.iter().map(u64::to_string).collect();
        sentence!(log_terms, name, terms = numbers.join(" "))
    };
    Finding::new(terms == claimed, reason)
}

/// Checks that a replica has voted, for this candidate or for any. The default term is the voter's own.
fn check_vote(
    director: &Director,
    voter: ReplicaId,
    candidate: Option<ReplicaId>,
    term: Option<u64>,
) -> Finding {
    let cluster = &director.cluster;
    let name = cluster.name(voter);
    let term = term.unwrap_or(cluster.term(voter));
    let chosen: Group = director.ballots.votes_by(voter, term).collect();
    let mut reason = if chosen.is_empty() {
        sentence!(has_not_voted, name, term)
    } else {
        sentence!(has_voted, name, term, names = cluster.names(&chosen))
    };
    if director.ballots.is_set_up(voter, term) {
        reason = reason.then(sentence!(vote_is_set_up));
    }
    if let Some(term) = director.ballots.last_term(voter)
        && term > cluster.term(voter)
    {
        reason = reason.then(sentence!(term_was_lost, name, term));
    }
    let holds = match candidate {
        Some(id) => chosen.contains(&id),
        None => !chosen.is_empty(),
    };
    Finding::new(holds, reason)
}

/// Checks the configuration of the [best-informed](best_informed) replica, and says why that one counts.
fn check_current_configuration(director: &Director, test: &ConfigurationTest) -> Vec<Finding> {
    let cluster = &director.cluster;
    let id = best_informed(director);
    let authority = match current_lead(director, id) {
        Some(_) => cluster.role_fact(id),
        None => sentence!(has_newest_log, name = cluster.name(id)),
    };
    check_configuration(cluster, id, test)
        .into_iter()
        .map(|finding| Finding::new(finding.holds, authority.clone().then(finding.reason)))
        .collect()
}

/// Checks one replica's configuration. A claim about the seats of several replicas has a finding for each.
fn check_configuration(cluster: &Cluster, at: ReplicaId, test: &ConfigurationTest) -> Vec<Finding> {
    let configuration = cluster.configuration(at);
    let finding = |holds| Finding::new(holds, cluster.configuration_fact(at));
    let exactly = |named: &[ReplicaId], has_seat: &dyn Fn(ReplicaId) -> bool| {
        let group = cluster.named_or(named, &|_| true);
        vec![finding(
            cluster.all().all(|id| group.contains(&id) == has_seat(id)),
        )]
    };
    let each = |named: &[ReplicaId], has_seat: &dyn Fn(ReplicaId) -> bool| {
        let group = cluster.named_or(named, &|_| true);
        group.into_iter().map(has_seat).map(finding).collect()
    };
    match test {
        ConfigurationTest::Members(named) => exactly(named, &|id| configuration.contains(id)),
        ConfigurationTest::Voters(named) => exactly(named, &|id| configuration.votes(id)),
        ConfigurationTest::Contains(named) => each(named, &|id| configuration.contains(id)),
        ConfigurationTest::Seats(named, seat) => {
            each(named, &|id| Seat::of(id, &configuration) == *seat)
        }
        ConfigurationTest::Joint => vec![finding(configuration.is_joint())],
    }
}
