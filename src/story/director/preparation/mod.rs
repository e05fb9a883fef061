//! Creates the simulated cluster for a story, and hands it to the live simulator afterwards.
//!
//! A story may begin with a *table* of logs, such as `A: 1 1` and `B: 1`. These are not written to the disks directly.
//! The director performs a *history*: generated lines by which a correct Raft produces those logs. So a cluster has
//! three phases:
//!
//! | virtual time | phase |
//! |---|---|
//! | 0 | The *set-up* performs the history. It is not shown, and the story's bugs and switches are off. |
//! | [`Rules::STORY_US`] | The author's lines are performed, while time stands still. |
//! | [`Rules::LIVE_US`] | After [`release`], time passes with the usual settings, and the reader can take over. |
//!
//! A *switch* is `pre-vote:` or `check-quorum:`. A *rule* is a change to Raft that a `bug:` or `rule:` line names. It
//! is either a `Flaw`, which an action can switch on and off, or a `Variant`, which is built into the world.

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
use crate::story::{
    Bugs, PerformedStep, StoryError, StoryPerformance, StoryRule, of_table, retelling,
};

/// The simulator's seed. It is fixed, so that a story always plays in the same way.
const SEED: u64 = 1;
/// A message of this size holds any log or snapshot of a story.
const AMPLE_BYTES: u32 = 1 << 20;

/// Creates a cluster that has the script's table and rules.
pub(in crate::story) fn prepare(script: &Script, bugs: Bugs) -> Result<Director<'_>, StoryError> {
    let at_table = |message| StoryError::new(script.table_line, message);
    let history = match &script.table {
        Some(table) => history(table).map_err(at_table)?,
        None => Vec::new(),
    };
    let statements = history
        .iter()
        .chain(&script.lines)
        .map(|line| &line.statement);
    let clients = clients_needed(statements.clone());
    let (rules, flaws) = rules(script, bugs);
    let world = World::with_rules(scenario(script, clients, bugs), SEED, rules);
    let mut director = new_director(script, bugs, world);
    open(&mut director, &history, &flaws).map_err(at_table)?;
    // The reader does not see the set-up, so whatever it has recorded is replaced.
    director.transcript.performance = StoryPerformance {
        names: script.names.clone(),
        first_index: script.first_index,
        has_commands: statements.clone().any(names_command),
        rules: described_rules(&director, bugs),
        doubts: script.doubts.clone(),
        opening: changes::since_last_event(&mut director),
        ..StoryPerformance::default()
    };
    director.transcript.step = PerformedStep {
        first_line: 1,
        ..PerformedStep::default()
    };
    if director.last_question.is_some() {
        director.transcript.performance.settings = retelling::settings(script);
    }
    Ok(director)
}

fn new_director(script: &Script, bugs: Bugs, world: World) -> Director<'_> {
    let last_question = script
        .lines
        .iter()
        .rfind(|line| matches!(line.statement, Statement::Question(_)));
    Director {
        script,
        bugs,
        cluster: Cluster::new(script, world),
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
        is_setting_up: true,
        transcript: Transcript::default(),
    }
}

/// Counts the clients for these statements. Each request and each appended entry needs one of its own.
fn clients_needed<'a>(statements: impl Iterator<Item = &'a Statement>) -> u16 {
    let requests = statements.map(|statement| match statement {
        Statement::Append { count, .. } => *count,
        Statement::Request { .. } => 1,
        _ => 0,
    });
    u16::try_from(requests.sum::<u64>())
        .unwrap_or(u16::MAX)
        .min(REQUESTS_MAX)
}

/// True if the picture must show commands for this statement, and not only terms.
fn names_command(statement: &Statement) -> bool {
    match statement {
        Statement::Change(_) | Statement::Request { .. } => true,
        Statement::Append { command, .. } => command.is_some(),
        _ => false,
    }
}

/// Lets time begin to pass, and returns a recording that opens at that moment, with the rules needed to replay it.
pub(in crate::story) fn release(mut director: Director) -> Ruled<Recording> {
    director.pending.vote_requests.clear();
    // A world that a violation has stopped refuses these actions, and is shown unchanged.
    let _ = messages::drop_unused(&mut director);
    // Clients without an answer leave, or they would retry as soon as time passes.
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
    director.pending.forget_setup_messages();
    director.cluster.world.advance(Rules::STORY_US);
    director.ballots.end_set_up();
    director.ledger.end_set_up();
    director.is_setting_up = false;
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
    let describe = |rule: &Rule| {
        let title = rule.name.title_text();
        let text = if rule.holders.is_empty() {
            title
        } else {
            sentence!(
                rule_at,
                title,
                names = director.cluster.names(&rule.holders)
            )
        };
        let is_bug = rule.name.is_bug();
        StoryRule {
            name: rule.name.name().into(),
            is_bug,
            applies: bugs == Bugs::On || !is_bug,
            text,
        }
    };
    director.script.rules.iter().map(describe).collect()
}

/// Returns the lines that lead from empty logs to the table.
fn history(table: &Table) -> Outcome<Vec<Line>> {
    let text = of_table(table, RunRequest::History {}).map_err(|_| {
        // Either the logs can occur and their history is too long, or the error reports what the search has found.
        let answers = table.answers(STEPS_MAX);
        if answers.occurs == Some(true) {
            sentence!(table_too_long, most = RUN_FIRST_INDEX_MAX)
        } else {
            words::occurs(table, &answers)
        }
    })?;
    Ok(Script::read(&text).map_err(|error| error.text)?.lines)
}

/// Returns the rules that are built into the world, and separately the flaws that all replicas share.
///
/// Those flaws are switched on by an action, so that a reader who takes over can switch them off.
fn rules(script: &Script, bugs: Bugs) -> (Rules, Vec<Flaw>) {
    let mut rules = stage_rules(script);
    let mut flaws = Vec::new();
    for rule in &script.rules {
        if bugs == Bugs::Off && rule.name.is_bug() {
            continue;
        }
        // A rule without holders applies to all replicas.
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

/// Returns the variants of Raft that let the director perform this script. They apply to all replicas.
///
/// | `Variant` | effect |
/// |---|---|
/// | `Directed` | A leader advances `nextIndex` only on a reply, and sends no entry after a given index. |
/// | `OmitsNoOp` | A new leader appends no entry, so that the indexes are those of the author. |
/// | `StopsTimers` | The ticks that make a leader send do not advance its other timers, such as that of check-quorum. |
/// | `WipesDisks` | A replica can lose its whole disk. |
fn stage_rules(script: &Script) -> Rules {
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

    rules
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

    let has_bugs = bugs == Bugs::On && script.rules.iter().any(|rule| rule.name.is_bug());
    let loses_data = script.has(|it| matches!(it, Statement::Lose { .. }));
    let count = |count| u16::try_from(count).expect("a story has few replicas");
    Scenario {
        title: text!(title).into(),
        replicas: count(script.names.len() - script.spares),
        spares: count(script.spares),
        // A bug often breaks a property long before it does the harm that the author means to show. An
        // empty list lets no broken property stop the run.
        stopped_by: (has_bugs || loses_data).then(Vec::new),
        workload: Workload {
            clients: usual.workload.clients + clients,
            ..usual.workload
        },
        // These are always the next events due, so no delivery or tick of the director's advances the time.
        actions: restoring_actions(script, &usual),
        ..instant_scenario()
    }
}

/// Returns the settings with which replicas and disks react at once.
fn instant_scenario() -> Scenario {
    let usual = Scenario::default();
    let mut scenario = Scenario {
        // As in the paper, a candidate gets no entries from the replicas that refuse it their votes.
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
        // A snapshot replaces all the entries that it covers, and travels in one message.
        snapshots: SnapshotSettings {
            retain_entries: 0,
            catch_up_bytes: 0,
            chunk_bytes: AMPLE_BYTES,
            ..usual.snapshots
        },
        ..usual
    };
    // A leader sends at every tick, and all its entries fit into one message.
    scenario.timing.heartbeat_ticks = 1;
    scenario.batch.bytes_max = AMPLE_BYTES;
    scenario
}

/// Returns the actions that restore the usual settings when time begins to pass.
fn restoring_actions(script: &Script, usual: &Scenario) -> Vec<TimedAction> {
    let actions = [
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
    actions
        .map(|action| TimedAction {
            at_us: Rules::LIVE_US,
            action,
        })
        .into()
}
