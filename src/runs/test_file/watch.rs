//! Converts a test file to a scenario, so that it can be watched.

use raftarium_raft::kv::{ClientId, Operation};
use raftarium_sim::action::{Action, Target};
use raftarium_sim::scenario::{ClientSettings, Scenario, ScenarioError, TimedAction};

use super::clients::Clients;
use super::file::{EventKind, TestFile};
use super::plan::{Planned, Scheduled, plan};
use super::settings::Settings;

/// The number of the test file's first client. Client 1 is the user of the page.
const FIRST: u16 = 2;

impl TestFile {
    /// Returns a scenario with the file's requests and events as timed actions.
    ///
    /// The requests are generated on the assumption that each put succeeds before the next request.
    ///
    /// # Errors
    /// If the file has more actions than a scenario may have, or a setting is out of range.
    pub fn scenario(&self, settings: &Settings) -> Result<Scenario, ScenarioError> {
        let mut clients = Clients::new(self.seed.unwrap_or(1));
        let mut actions = Vec::new();
        for Scheduled { at_us, what } in plan(self, &mut clients).schedule {
            let action = match what {
                Planned::Event(kind) => event_action(kind, self.replicas),
                Planned::Request { is_get } => request(&mut clients, is_get),
            };
            actions.push(TimedAction { at_us, action });
        }
        let scenario = Scenario {
            story: self.remarks.join("\n\n").into(),
            clients: ClientSettings::default(),
            actions,
            ..settings.scenario(self, "A test file of the course")?
        };
        scenario.validate()?;
        Ok(scenario)
    }
}

fn request(clients: &mut Clients, is_get: bool) -> Action {
    let turn = clients.turn(is_get);
    if let Operation::Put { key, value } = &turn.operation {
        clients.confirm(turn.client, key, value);
    }
    let client = u16::try_from(turn.client).expect("there are eight");
    Action::request(Some(ClientId(FIRST + client)), turn.operation, None)
}

fn event_action(kind: EventKind, replicas: u16) -> Action {
    let others = |leads: Option<Target>| {
        let mut majority: Vec<Target> = leads.into_iter().collect();
        majority.resize(usize::from(replicas) / 2 + 1, Target::Any);
        Action::Partition {
            groups: vec![majority],
        }
    };
    match kind {
        EventKind::KillLeader => Action::crash(Target::Leader),
        EventKind::KillNonLeader => Action::crash(Target::Follower),
        EventKind::PartEasy => others(Some(Target::Leader)),
        EventKind::PartHard => others(None),
        EventKind::PartEnd => Action::HealAll {},
    }
}
