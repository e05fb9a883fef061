//! Creates the simulated cluster for a story.
//!
//! A story may begin with a *table* of logs, such as `A: 1 1` and `B: 1`. These are not written to the disks directly.
//! The director performs a *history*: generated lines by which a correct Raft produces those logs. So a cluster has
//! three phases:
//!
//! | virtual time | phase |
//! |---|---|
//! | 0 | The history is performed. It is not shown, and the story's bugs and settings are off. |
//! | [`Rules::STORY_US`] | The author's lines are performed, while time stands still. |
//! | [`Rules::LIVE_US`] | Time passes with the usual settings, and the reader can take over. |

mod rules;
mod scenario;

use raftarium_raft::flaw::Flaw;
use raftarium_sentence::{Text, sentence};
use raftarium_sim::World;
use raftarium_sim::action::{Action, MessageId};
use raftarium_sim::scenario::Rules;
pub(super) use scenario::with_settings;

use super::messages::PendingMessages;
use super::state::{Ballots, Cluster, Ledger, REQUESTS_MAX, Requests, ShownState, Transcript};
use super::{Director, Outcome, changes};
use crate::story::grammar::Statement;
use crate::story::script::{Line, Script};
use crate::story::{Bugs, PerformedStep, StoryError, StoryPerformance, of_table, retelling};
use crate::tables::{RUN_FIRST_INDEX_MAX, RunRequest, STEPS_MAX, Table, words};

/// The simulator's seed. It is fixed, so that a story always plays in the same way.
const SEED: u64 = 1;

/// Creates a cluster that has the script's table and rules.
pub(in crate::story) fn prepare(script: &Script, bugs: Bugs) -> Result<Director<'_>, StoryError> {
    let error_at_table = |message| StoryError::new(script.table_line, message);
    let history = match &script.table {
        Some(table) => history(table).map_err(error_at_table)?,
        None => Vec::new(),
    };
    let statements = history
        .iter()
        .chain(&script.lines)
        .map(|line| &line.statement);
    let clients = clients_needed(statements.clone());
    // Some changed rules are built into the world. The others are switched on after the history.
    let rules = rules::for_script(script, bugs);
    let mut scenario = scenario::for_script(script, clients, bugs);
    scenario.rules = rules.built_in;
    let world = World::new(scenario, SEED);
    let mut director = new_director(script, bugs, world);
    play_history(&mut director, &history, &rules.switchable).map_err(error_at_table)?;
    // The reader does not see the history, so whatever it has recorded is replaced.
    director.transcript.performance = StoryPerformance {
        names: script.names.clone(),
        first_index: script.first_index,
        has_commands: statements.clone().any(names_command),
        rules: rules::labels(&director, bugs),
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
        is_playing_history: true,
        transcript: Transcript::default(),
    }
}

/// Counts the clients for these statements. Each request and each appended entry needs one of its own.
fn clients_needed<'a>(statements: impl Iterator<Item = &'a Statement>) -> u16 {
    let requests = statements.map(|statement| match statement {
        Statement::Append(entries) => entries.count,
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
        Statement::Append(entries) => entries.command.is_some(),
        _ => false,
    }
}

/// Performs the history of the table unseen, and then switches the story's settings and flaws on.
fn play_history(director: &mut Director, history: &[Line], flaws: &[Flaw]) -> Outcome {
    for line in history {
        director.perform(line)?;
    }
    director.pending.forget_history();
    director.cluster.world.advance(Rules::STORY_US);
    director.ballots.end_history();
    director.ledger.end_history(&director.cluster);
    director.is_playing_history = false;
    let protocol = director.protocol();
    if protocol != director.cluster.world.scenario().protocol {
        director.act(Action::SetProtocol {
            replica: None,
            protocol,
        })?;
    }
    for &flaw in flaws {
        director.act(Action::BreakRule { flaw })?;
    }
    Ok(())
}

/// Returns the lines that lead from empty logs to the table.
fn history(table: &Table) -> Outcome<Vec<Line>> {
    let text = of_table(table, RunRequest::History {}).map_err(|_| why_no_history(table))?;
    let script = Script::read(&text).map_err(|error| error.text)?;
    Ok(script.lines)
}

/// Searches whether Raft can produce the table's logs at all. If it can, their history is only too long.
fn why_no_history(table: &Table) -> Text {
    let answers = table.answers(STEPS_MAX);
    if answers.occurs == Some(true) {
        sentence!(table_too_long, most = RUN_FIRST_INDEX_MAX)
    } else {
        words::occurs(table, &answers)
    }
}
