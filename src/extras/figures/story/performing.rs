//! Turns a story's text into a *performance*: the events of each step, any error, and *doubts*, which are warnings.
//!
//! The text is read into a `Script`, which the director plays on a simulated cluster. Variations of the story are then
//! played to help its author. For example, if the story is the same without its `bug: votes-twice`, that line gets a doubt.

use raftarium_sentence::sentence;

use super::advice::Adviser;
use super::script::Script;
use super::{ALL_STEPS, Bugs, StoryDoubt, StoryError, StoryPerformance, director};
use crate::tables::first_line;

/// The number of rules, and of lost votes, whose effect is checked. Each costs another performance.
const VARIATIONS_MAX: usize = 4;

/// Performs a story as far as it can happen.
pub fn perform(text: &str, bugs: Bugs) -> StoryPerformance {
    read_and_play(text, bugs).unwrap_or_else(|error| StoryPerformance {
        error: Some(error),
        ..StoryPerformance::default()
    })
}

/// Fails if the story cannot even begin. A later error is a part of the performance.
fn read_and_play(text: &str, bugs: Bugs) -> Result<StoryPerformance, StoryError> {
    let mut script = Script::read(text)?;
    let mut performance = play_with_advice(text, &script, bugs)?;
    if bugs == Bugs::On {
        warn_of_rules_without_effect(&mut script, &mut performance);
    }
    // A comment in the first line may hold the picture's options. This warns of misspelt or misplaced ones.
    if let Some(doubt) = first_line::doubt(text) {
        performance.doubts.insert(0, StoryDoubt::from(&doubt));
    }
    Ok(performance)
}

/// Plays a script. If it stops, adds advice to its error. If a disk loses a vote without any consequence, adds a doubt.
fn play_with_advice(
    text: &str,
    script: &Script,
    bugs: Bugs,
) -> Result<StoryPerformance, StoryError> {
    let mut director = director::prepare(script, bugs)?;
    let mut performance = director.play(ALL_STEPS);
    let adviser = Adviser { text, script, bugs };
    if let Some(error) = &mut performance.error
        && let Some(advice) = adviser.for_error(error.line)
    {
        *error = StoryError::new(error.line, error.text.clone().then(advice));
    }
    for lost in director.unused_lost_votes().iter().take(VARIATIONS_MAX) {
        let doubt = sentence!(
            doubt_idle_loss,
            name = script.name(lost.voter),
            term = lost.term
        );
        let advice = adviser.for_lost_vote(lost).unwrap_or_default();
        performance
            .doubts
            .push(StoryDoubt::at(lost.line, doubt.then(advice)));
    }
    Ok(performance)
}

/// Adds a doubt for each `bug:` or `rule:` that makes no difference. It takes each out in turn, plays the story again,
/// and puts it back.
fn warn_of_rules_without_effect(script: &mut Script, performance: &mut StoryPerformance) {
    for place in 0..script.rules.len().min(VARIATIONS_MAX) {
        let rule = script.rules.remove(place);
        let without_rule =
            director::prepare(script, Bugs::On).map(|mut director| director.play(ALL_STEPS));
        if without_rule.is_ok_and(|other| other.is_like(performance)) {
            let message = sentence!(doubt_idle_rule, name = rule.name.name());
            performance.doubts.push(StoryDoubt::at(rule.line, message));
        }
        script.rules.insert(place, rule);
    }
}
