//! Makes the world for a script, and releases it afterwards.

use raftarium_sentence::sentence;

use super::clients::{REQUESTS_MAX, client_of};
use super::messages::Waiting;
use super::picture::Picture;
use super::{Director, Outcome};
use crate::figure::{RUN_FIRST_INDEX_MAX, RunRequest, STEPS_MAX, Table, words};
use crate::flaw::Flaw;
use crate::raft::variant::Variant;
use crate::sim::action::{Action, MessageId};
use crate::sim::scenario::{
    DiskSettings, Latency, Protocol, ReadMode, RuleName, Ruled, Rules, Scenario, SnapshotSettings,
    TimedAction, Workload,
};
use crate::sim::{FORMAT, Moment, Recorder, Recording, ShownMoment, World};
use crate::story::grammar::Statement;
use crate::story::script::{Line, Rule, Script};
use crate::story::{
    Bugs, PerformedEvent, PerformedStep, StoryError, StoryPerformance, StoryRule, of_table,
};

impl<'a> Director<'a> {
    /// Creates a cluster that has the script's table and rules.
    pub(in crate::story) fn new(script: &'a Script, bugs: Bugs) -> Result<Self, StoryError> {
        let at_table = |message| StoryError::new(script.table_line, message);
        let history = script
            .table
            .as_ref()
            .map(history)
            .transpose()
            .map_err(at_table)?
            .unwrap_or_default();
        let statements = || {
            history
                .iter()
                .chain(&script.lines)
                .map(|line| &line.statement)
        };
        let requests = statements().map(|statement| match statement {
            Statement::Append { count, .. } => *count,
            other => matches!(other, Statement::Request { .. }).into(),
        });
        let clients = u16::try_from(requests.sum::<u64>())
            .unwrap_or(u16::MAX)
            .min(REQUESTS_MAX);
        let (rules, flaws) = rules(script, bugs);
        let mut director = Self {
            script,
            world: Recorder::new(World::with_rules(scenario(script, clients, bugs), 1, rules)),
            newest_message: MessageId(0),
            waiting: Waiting::default(),
            requests: Vec::new(),
            votes: vec![Vec::new(); script.names.len()],
            sides: Vec::new(),
            cuts: Vec::new(),
            configuration_labels: Vec::new(),
            refusal: None,
            narrates_votes: true,
            picture: Picture::new(script),
            is_opening: true,
            event: PerformedEvent::default(),
            step: PerformedStep::default(),
            performance: StoryPerformance::default(),
        };
        director.open(&history, &flaws).map_err(at_table)?;
        director.performance = StoryPerformance {
            names: script.names.clone(),
            first_index: script.first_index,
            has_commands: statements().any(|statement| {
                matches!(
                    statement,
                    Statement::Change(_)
                        | Statement::Request { .. }
                        | Statement::Append {
                            command: Some(_),
                            ..
                        }
                )
            }),
            rules: director.described_rules(bugs),
            doubts: script.doubts.clone(),
            opening: director.changes(),
            ..StoryPerformance::default()
        };
        Ok(director)
    }

    /// Lets time begin to pass, and returns the recording.
    pub(in crate::story) fn release(mut self) -> Ruled<Recording> {
        self.waiting.vote_requests.clear();
        // A world that its harm has stopped refuses these actions, and is shown as it is.
        let _ = self.drop_unused();
        for number in
            (0..self.requests.len()).filter(|&number| !self.requests[number].is_answered())
        {
            let _ = self.world.apply(Action::Leave {
                client: client_of(number),
            });
        }
        while self.world.step_until(Rules::LIVE_US) {}
        let (events, at_us) = (self.world.events(), self.world.now_us());
        let mut recording = self.world.recording_with_rules();
        recording.value.format = FORMAT;
        recording.value.end = Some(Moment { events, at_us });
        recording.value.shown = Some(ShownMoment {
            branch: 0,
            events,
            at_us,
            digest: None,
        });
        recording
    }

    /// Returns the settings of the protocol. The opening table is reached without the script's.
    pub(super) fn protocol(&self) -> Protocol {
        let plain = self.world.scenario().protocol;
        if self.is_opening {
            plain
        } else {
            with_settings(plain, self.script)
        }
    }

    fn open(&mut self, history: &[Line], flaws: &[Flaw]) -> Outcome {
        history.iter().try_for_each(|line| self.perform(line))?;
        self.waiting.release_all();
        self.world.advance(Rules::STORY_US);
        self.is_opening = false;
        let protocol = self.protocol();
        if protocol != self.world.scenario().protocol {
            self.act(Action::SetProtocol {
                replica: None,
                protocol,
            })?;
        }
        flaws
            .iter()
            .try_for_each(|&flaw| self.act(Action::BreakRule { flaw }).map(drop))
    }

    fn described_rules(&self, bugs: Bugs) -> Vec<StoryRule> {
        let described = self.script.rules.iter().map(
            |Rule {
                 name: rule,
                 holders,
                 ..
             }| {
                let title = rule.title_text();
                let text = if holders.is_empty() {
                    title
                } else {
                    sentence!(rule_at, title, names = self.names(holders))
                };
                StoryRule {
                    name: rule.name().into(),
                    is_bug: rule.is_bug(),
                    applies: bugs == Bugs::On || !rule.is_bug(),
                    text,
                }
            },
        );
        described.collect()
    }
}

/// Returns the lines that lead from empty logs to the table.
fn history(table: &Table) -> Outcome<Vec<Line>> {
    let text = of_table(table, RunRequest::History {}).map_err(|_| {
        let answers = table.answers(STEPS_MAX);
        if answers.occurs == Some(true) {
            sentence!(table_too_long, most = RUN_FIRST_INDEX_MAX)
        } else {
            words::occurs(table, &answers)
        }
    })?;
    Ok(Script::read(&text).map_err(|error| error.text)?.lines)
}

/// Returns the world's rules, and the flaws of the whole cluster. An action switches those on, so that a reader who
/// takes over can switch them off.
fn rules(script: &Script, bugs: Bugs) -> (Rules, Vec<Flaw>) {
    let mut rules = Rules::default().with(RuleName::Variant(Variant::Directed), None);
    let has_timers = script.has_pre_vote
        || script.checks_quorum
        || script.has(|it| matches!(it, Statement::Change(_) | Statement::HandOver { .. }));
    let loses_data = script.has(|it| matches!(it, Statement::Lose { .. }));
    for (is_needed, variant) in [
        (!script.has_no_ops, Variant::OmitsNoOp),
        (has_timers, Variant::StopsTimers),
        (loses_data, Variant::WipesDisks),
    ] {
        if is_needed {
            rules = rules.with(RuleName::Variant(variant), None);
        }
    }
    let mut flaws = Vec::new();
    for Rule {
        name: rule,
        holders,
        ..
    } in script
        .rules
        .iter()
        .filter(|rule| bugs == Bugs::On || !rule.name.is_bug())
    {
        match (*rule, &holders[..]) {
            (RuleName::Flaw(flaw), []) => flaws.push(flaw),
            (rule, []) => rules = rules.with(rule, None),
            (rule, _) => {
                rules = holders
                    .iter()
                    .fold(rules, |rules, &id| rules.with(rule, Some(id)));
            }
        }
    }
    (rules, flaws)
}

fn with_settings(protocol: Protocol, script: &Script) -> Protocol {
    Protocol {
        pre_vote: script.has_pre_vote,
        check_quorum: script.checks_quorum,
        ..protocol
    }
}

fn scenario(script: &Script, clients: u16, bugs: Bugs) -> Scenario {
    let usual = Scenario::default();
    let release = [
        Action::SetTiming {
            replica: None,
            timing: usual.timing.timers(),
        },
        Action::SetDisk {
            replica: None,
            disk: usual.disk,
        },
        Action::SetProtocol {
            replica: None,
            protocol: with_settings(usual.protocol, script),
        },
        Action::SetSnapshots {
            snapshots: usual.snapshots,
        },
        Action::SetWorkload {
            workload: usual.workload,
        },
    ];
    let has_bugs = bugs == Bugs::On && script.rules.iter().any(|rule| rule.name.is_bug())
        || script.has(|it| matches!(it, Statement::Lose { .. }));
    let count = |count| u16::try_from(count).expect("a story has few replicas");
    let mut scenario = Scenario {
        title: text!(title).into(),
        replicas: count(script.names.len() - script.spares),
        spares: count(script.spares),
        // A bug often breaks a property long before it does the harm that the author means to show.
        stopped_by: has_bugs.then(Vec::new),
        candidates_catch_up: false,
        disk: DiskSettings {
            write_latency: Latency::Fixed { us: 0 },
        },
        // A replica that does not lead turns every request away at once.
        protocol: Protocol {
            reads: ReadMode::ReadIndex { followers: false },
            request_wait_us: 0,
            leader_silence_ticks_max: 1,
            ..usual.protocol
        },
        snapshots: SnapshotSettings {
            retain_entries: 0,
            catch_up_bytes: 0,
            chunk_bytes: 1 << 20,
            ..usual.snapshots
        },
        workload: Workload {
            clients: usual.workload.clients + clients,
            ..usual.workload
        },
        // These are always the next events due, so no delivery or tick of the director's advances the time.
        actions: release
            .map(|action| TimedAction {
                at_us: Rules::LIVE_US,
                action,
            })
            .into(),
        ..usual
    };
    scenario.timing.heartbeat_ticks = 1;
    scenario.batch.bytes_max = 1 << 20;
    scenario
}
