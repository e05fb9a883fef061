//! Writes the command line that repeats a run, and the parts that other printed commands share with it.

use std::time::Duration;

use raftarium_judge::Settings;
use raftarium_judge::stages::Stage;

use super::{Options, SECOND_US};
use crate::programs::judge::program::quoted;

impl Options {
    /// Returns the command that repeats a run with these settings. It lists the kinds of fault, unless they are
    /// those of a stage.
    pub(in crate::programs::judge) fn again(&self, settings: &Settings) -> String {
        if let Some(test) = settings.test {
            let given = [
                ("--stretch", self.stretch),
                ("--wait", self.wait),
                ("--first-node", self.first_node.map(|it| it as u64)),
            ];
            let given: Vec<String> = given
                .iter()
                .filter_map(|&(name, value)| Some(format!("{name} {} ", value?)))
                .collect();
            return format!(
                "raftarium judge --test {} {}{}",
                test.name,
                given.concat(),
                self.subject()
            );
        }
        let mut words = vec![format!("raftarium judge --seed {}", settings.seed)];
        words.extend(
            self.stage
                .map(|stage| format!("--stage {}", self.name_of(stage))),
        );
        words.extend(self.names_lock_step().then(|| "--lock-step".into()));
        words.extend(self.strict.then(|| "--strict".into()));
        if settings.stretch > 1 || self.stretch.is_some() {
            words.push(format!("--stretch {}", settings.stretch));
        }
        let usual = self.usual(settings.seed, settings.stretch);
        let lists_faults = self.stage.is_none() || settings.allowed != usual.allowed;
        let usual = written(&usual);
        words.extend(
            written(settings)
                .into_iter()
                .filter(|it| !usual.contains(it)),
        );
        words.extend(lists_faults.then(|| match &settings.allowed.names()[..] {
            [] => "--faults none".into(),
            names => format!("--faults {}", names.join(",")),
        }));
        format!("{} {}", words.join(" "), self.subject())
    }

    /// Returns the end of a command that judges the same code: `--` and the program, or the adapter's arguments.
    pub(in crate::programs::judge) fn subject(&self) -> String {
        match &self.adapter {
            Some(adapter) => adapter.arguments(),
            None => format!("-- {}", quoted(&self.program)),
        }
    }

    /// Returns the name of a stage, or that of its part in MIT's lab.
    pub(in crate::programs::judge) fn name_of(&self, stage: Stage) -> String {
        self.adapter
            .as_ref()
            .and_then(|adapter| adapter.part(stage))
            .unwrap_or_else(|| stage.name().into())
    }

    /// True if a command for the same clock needs `--lock-step`.
    pub(in crate::programs::judge) fn names_lock_step(&self) -> bool {
        self.lock_step && self.adapter.is_none()
    }
}

/// Returns the command-line options for these settings, except for the seed, the stage, the stretch and the
/// kinds of fault.
fn written(settings: &Settings) -> [String; 11] {
    let only: Vec<String> = settings
        .only
        .iter()
        .flatten()
        .map(usize::to_string)
        .collect();
    [
        format!("--nodes {}", settings.nodes),
        format!("--first-node {}", settings.first_node),
        format!("--clients {}", settings.clients),
        format!("--keys {}", settings.keys),
        format!("--think {}", settings.think_us / 1_000),
        format!("--time {}", settings.time_us / SECOND_US),
        format!("--wait {}", settings.wait_us / SECOND_US),
        format!("--latency {}", settings.latency_us / 1_000),
        settings.interval_us.map_or_else(String::new, |us| {
            format!("--interval {}", Duration::from_micros(us).as_secs_f64())
        }),
        match (settings.required.failover, settings.required.durability) {
            (false, false) => String::new(),
            (true, false) => "--require failover".into(),
            (false, true) => "--require durability".into(),
            (true, true) => "--require all".into(),
        },
        format!("--only {}", only.join(",")),
    ]
}
