//! The scenario of a graded run, which carries its test.

use raftarium_raft::variant::Variant;
use raftarium_sim::scenario::{LinkQuality, ReadMode, RuleName, Scenario, ScenarioError};

use super::file::TestFile;
use super::settings::Settings;

impl Settings {
    /// Returns the [scenario](Self::scenario) for the text of a test file, with that text as its `test`.
    ///
    /// # Errors
    /// If the file is invalid, or a setting is out of range.
    pub fn graded_scenario(&self, text: &str, title: &str) -> Result<Scenario, ScenarioError> {
        Ok(Scenario {
            test: Some(text.to_owned()),
            ..self.scenario(&TestFile::from_json(text)?, title)?
        })
    }
}

impl TestFile {
    /// Reads the test of a scenario. The scenario may tune the replicas, but not what the test does to them.
    ///
    /// # Errors
    /// If the scenario or its test is missing or invalid, or for the first field that the test cannot run with.
    pub fn of_scenario(scenario: &Scenario) -> Result<Self, ScenarioError> {
        scenario.validate()?;
        let text = scenario.test.as_deref();
        let text = text.ok_or_else(|| ScenarioError::new("test", "is missing"))?;
        let file = Self::from_json(text).map_err(|error| error.within("test"))?;
        let own = Settings::default().scenario(&file, "")?;
        let reliable = LinkQuality {
            latency: scenario.client_network.latency,
            ..own.client_network
        };
        let reads = scenario.protocol.reads;
        let directed = RuleName::Variant(Variant::Directed);
        let fields = [
            ("replicas", scenario.replicas == own.replicas),
            ("spares", scenario.spares == own.spares),
            ("by_hand", !scenario.by_hand),
            ("rules", scenario.rules.iter().all(|it| it.name != directed)),
            ("stopped_by", scenario.stopped_by == own.stopped_by),
            ("network.loss", scenario.network.loss == own.network.loss),
            ("links", scenario.links.is_empty()),
            ("client_network", scenario.client_network == reliable),
            ("client_links", scenario.client_links.is_empty()),
            (
                "protocol.reads",
                reads != ReadMode::ReadIndex { followers: true },
            ),
            ("store", scenario.store == own.store),
            ("clients", scenario.clients == own.clients),
            ("workload", scenario.workload == own.workload),
            ("actions", scenario.actions.is_empty()),
        ];
        match fields.into_iter().find(|(_, fits)| !fits) {
            Some((field, _)) => Err(ScenarioError::new(
                field,
                "the scenario's test cannot run with this value",
            )),
            None => Ok(file),
        }
    }
}
