//! `raftarium flaws`: lists the bugs that can be switched on in the simulated Raft.

use std::io::Write;

use clap::Args;
use raftarium_adversary::Changes;
use raftarium_raft::flaw::Flaw;
use raftarium_raft::variant::Variant;
use raftarium_sim::scenario::{RuleName, Rules};

use super::{CliError, Exit, did_you_mean, write_json};

#[derive(Args)]
pub(super) struct Options {
    /// Print one JSON value per line.
    #[arg(long)]
    json: bool,
    /// Also list the variants of the protocol, which `--flaw`, a scenario's `rules` and a story can name.
    #[arg(long)]
    rules: bool,
}

pub(super) fn run(options: &Options, out: &mut impl Write) -> Result<Exit, CliError> {
    for flaw in Flaw::all() {
        let (name, effect) = (flaw.name(), flaw.effect().english());
        let (source, caught_by) = (flaw.source().english(), flaw.caught_by());
        if options.json {
            let value = serde_json::json!({
                "name": name, "story": effect, "source": source, "caught_by": caught_by,
            });
            write_json(&value, out)?;
        } else {
            let caught_by = caught_by.join(", ");
            writeln!(
                out,
                "{name}\n    {effect}\n    from {source}; caught by {caught_by}\n"
            )?;
        }
    }
    for rule in variants().filter(|_| options.rules) {
        let (name, effect) = (rule.name(), rule.description().english());
        let source = rule.source().english();
        if options.json {
            let value = serde_json::json!({
                "name": name, "story": effect, "source": source, "is_bug": rule.is_bug(),
            });
            write_json(&value, out)?;
        } else {
            let kind = if rule.is_bug() {
                "a bug"
            } else {
                "correct Raft"
            };
            writeln!(
                out,
                "{name}\n    {effect}\n    from {source}; a variant that is {kind}\n"
            )?;
        }
    }
    Ok(Exit::Clean)
}

/// Parses the name of a flaw or a variant. The error suggests a similar name.
pub(super) fn flaw(name: &str) -> Result<RuleName, String> {
    let all = || Flaw::all().map(RuleName::Flaw).chain(variants());
    all().find(|rule| rule.name() == name).ok_or_else(|| {
        let near = did_you_mean(name, all().map(RuleName::name));
        format!("there is no such flaw{near}; `raftarium flaws --rules` lists their names")
    })
}

/// Returns the changes with which `swarm` runs its seeds: the fixes, and the value of `--flaw`.
pub(super) fn changes(flaw: Option<RuleName>) -> Changes {
    let mut changes = Changes {
        rules: Rules::fixes(),
        ..Changes::default()
    };
    match flaw {
        None => {}
        Some(RuleName::Flaw(flaw)) => changes.flaw = Some(flaw),
        Some(variant) => changes.rules = changes.rules.with(variant, None),
    }
    changes
}

fn variants() -> impl Iterator<Item = RuleName> {
    Variant::all()
        .filter(|variant| variant.is_offered())
        .map(RuleName::Variant)
}
