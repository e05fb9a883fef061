//! Decides in which ways a story's replicas differ from the usual Raft.
//!
//! An author changes a rule with a line such as `bug: votes-twice at B`. Here B is the rule's *holder*; without `at`,
//! all replicas follow it. A changed rule is either a `Flaw`, which an action can switch on and off, or a `Variant`,
//! which is built into the simulated world. The director adds a few variants of its own.

use raftarium_raft::flaw::Flaw;
use raftarium_raft::variant::Variant;
use raftarium_sentence::sentence;
use raftarium_sim::scenario::{RuleName, Rules};

use crate::story::director::Director;
use crate::story::grammar::Statement;
use crate::story::script::{Rule, Script};
use crate::story::{Bugs, StoryRule};

/// A story's changed rules, by the way in which they are applied.
pub(super) struct ChangedRules {
    pub(super) built_in: Rules,
    /// The flaws that all replicas share. An action switches them on, so a reader who takes over can switch them off.
    pub(super) switchable: Vec<Flaw>,
}

pub(super) fn for_script(script: &Script, bugs: Bugs) -> ChangedRules {
    let mut rules = directors_rules(script);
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
    ChangedRules {
        built_in: rules,
        switchable: flaws,
    }
}

/// Returns the variants of Raft that let the director perform this script. They apply to all replicas.
///
/// | `Variant` | effect |
/// |---|---|
/// | `Directed` | A leader advances `nextIndex` only on a reply, and sends no entry after a given index. |
/// | `OmitsNoOp` | A new leader appends no entry, so that the indexes are those of the author. |
/// | `StopsTimers` | The ticks that make a leader send do not advance its other timers, such as that of check-quorum. |
/// | `WipesDisks` | A replica can lose its whole disk. |
fn directors_rules(script: &Script) -> Rules {
    let mut rules = Rules::default().with(RuleName::Variant(Variant::Directed), None);
    let has_timers = script.has_pre_vote
        || script.checks_quorum
        || script.has(|it| matches!(it, Statement::Change(_) | Statement::HandOver { .. }));
    let loses_data = script.has(|it| matches!(it, Statement::Lose(_)));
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

/// Returns the labels of the changed rules.
pub(super) fn labels(director: &Director, bugs: Bugs) -> Vec<StoryRule> {
    let describe = |rule: &Rule| {
        let title = rule.name.title();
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
