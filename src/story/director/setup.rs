//! Makes the world for a script, and releases it afterwards.

use raftarium_sentence::sentence;

use super::messages::PendingMessages;
use super::state::{
    Ballots, Cluster, Ledger, REQUESTS_MAX, Requests, ShownState, Transcript, client_of,
};
use super::{Director, Outcome, changes, messages};
use crate::figure::{RUN_FIRST_INDEX_MAX, RunRequest, STEPS_MAX, Table, words};
use crate::flaw::Flaw;
use crate::raft::variant::Variant;
use crate::sim::action::{Action, MessageId};
use crate::sim::scenario::{
    DiskSettings, Latency, Protocol, ReadMode, RuleName, Ruled, Rules, Scenario, SnapshotSettings,
    TimedAction, Workload,
};
use crate::sim::{FORMAT, Moment, Recording, ShownMoment, World};
use crate::story::grammar::Statement;
use crate::story::script::{Line, Rule, Script};
use crate::story::{Bugs, StoryError, StoryPerformance, StoryRule, of_table, retelling};

/// Creates a cluster that has the script's table and rules.
pub(in crate::story) fn prepare(script: &Script, bugs: Bugs) -> Result<Director<'_>, StoryError> {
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
    // Each request and each appended entry needs a client of its own.
    let requests = statements().map(|statement| match statement {
        Statement::Append { count, .. } => *count,
        Statement::Request { .. } => 1,
        _ => 0,
    });
    let clients = u16::try_from(requests.sum::<u64>())
        .unwrap_or(u16::MAX)
        .min(REQUESTS_MAX);
    let (rules, flaws) = rules(script, bugs);
    let last_question = script
        .lines
        .iter()
        .rfind(|line| matches!(line.statement, Statement::Question(_)));
    let mut director = Director {
        script,
        cluster: Cluster::new(
            script,
            World::with_rules(scenario(script, clients, bugs), 1, rules),
        ),
        newest_message: MessageId(0),
        pending: PendingMessages::default(),
        requests: Requests::default(),
        ballots: Ballots::default(),
        ledger: Ledger::default(),
        last_question: last_question.map(|line| line.number),
        configuration_labels: Vec::new(),
        refusal: None,
        narrates_votes: true,
        shown: ShownState::new(script),
        is_opening: true,
        transcript: Transcript::default(),
    };
    open(&mut director, &history, &flaws).map_err(at_table)?;
    // The run to the table is set-up, so the performance begins after it.
    director.transcript.performance = StoryPerformance {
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
        rules: described_rules(&director, bugs),
        doubts: script.doubts.clone(),
        opening: changes::since_last_event(&mut director),
        ..StoryPerformance::default()
    };
    if last_question.is_some() {
        director.transcript.performance.settings = retelling::settings(script);
    }
    Ok(director)
}

/// Lets time begin to pass, and returns the recording.
pub(in crate::story) fn release(mut director: Director) -> Ruled<Recording> {
    director.pending.vote_requests.clear();
    // A world that its harm has stopped refuses these actions, and is shown as it is.
    let _ = messages::drop_unused(&mut director);
    for number in (0..director.requests.all.len())
        .filter(|&number| !director.requests.all[number].is_answered())
    {
        let _ = director.cluster.world.apply(Action::Leave {
            client: client_of(number),
        });
    }
    while director.cluster.world.step_until(Rules::LIVE_US) {}
    let events = director.cluster.world.events();
    let at_us = director.cluster.world.now_us();
    let mut recording = director.cluster.world.recording_with_rules();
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

/// Performs the history of the table unseen, and then switches the story's settings and flaws on.
fn open(director: &mut Director, history: &[Line], flaws: &[Flaw]) -> Outcome {
    history.iter().try_for_each(|line| director.perform(line))?;
    director.pending.release_all();
    director.cluster.world.advance(Rules::STORY_US);
    director.ballots.end_set_up();
    director.is_opening = false;
    let protocol = director.protocol();
    if protocol != director.cluster.world.scenario().protocol {
        director.act(Action::SetProtocol {
            replica: None,
            protocol,
        })?;
    }
    flaws
        .iter()
        .try_for_each(|&flaw| director.act(Action::BreakRule { flaw }).map(drop))
}

/// Returns the labels of the changed rules.
fn described_rules(director: &Director, bugs: Bugs) -> Vec<StoryRule> {
    let described = director.script.rules.iter().map(
        |Rule {
             name: rule,
             holders,
             ..
         }| {
            let title = rule.title_text();
            let text = if holders.is_empty() {
                title
            } else {
                sentence!(rule_at, title, names = director.cluster.names(holders))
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
    if !script.has_no_ops {
        rules = rules.with(RuleName::Variant(Variant::OmitsNoOp), None);
    }
    if has_timers {
        rules = rules.with(RuleName::Variant(Variant::StopsTimers), None);
    }
    if loses_data {
        rules = rules.with(RuleName::Variant(Variant::WipesDisks), None);
    }

    let mut flaws = Vec::new();
    for rule in &script.rules {
        if bugs == Bugs::Off && rule.name.is_bug() {
            continue;
        }
        match (rule.name, &rule.holders[..]) {
            (RuleName::Flaw(flaw), []) => flaws.push(flaw),
            (name, []) => rules = rules.with(name, None),
            (name, holders) => {
                for &id in holders {
                    rules = rules.with(name, Some(id));
                }
            }
        }
    }
    (rules, flaws)
}

/// Adds the story's switches to a protocol.
pub(super) fn with_settings(protocol: Protocol, script: &Script) -> Protocol {
    Protocol {
        pre_vote: script.has_pre_vote,
        check_quorum: script.checks_quorum,
        ..protocol
    }
}

/// Returns a cluster in which nothing takes time, and whose timed actions restore the usual settings after the story.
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
