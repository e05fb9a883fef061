//! Measures the reader of free text: simulated runs are printed in many styles, read back, and compared with the truth.
//!
//! A style is a paragraph of lines such as `wins: S{me} became leader`, each with the names of events and a template.
//! The styles are modelled on the log statements of public solutions of MIT 6.824.

mod simulation;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use raftarium_import::Form;
use raftarium_judge::run::{Reign, Run};

use self::simulation::{Event, Simulation};
use super::read;

const SEEDS: std::ops::Range<u64> = 1..4;

/// A reign may be shown for this long after its end, since an old leader's last line may be late.
const END_TOLERANCE_US: u64 = 1_000_000;

#[derive(Debug, Default, PartialEq, Eq)]
struct Score {
    leaders: Counts,
    losses: Counts,
    late_ends: usize,
    false_servers: usize,
}

#[derive(Debug, Default, PartialEq, Eq)]
struct Counts {
    right: usize,
    missed: usize,
    wrong: usize,
}

/// A change to the reader must not raise a count of false statements, and should lower a count of missed ones.
#[test]
fn the_score_on_known_styles_is_pinned() {
    let leaders = Counts {
        right: 84,
        missed: 12,
        wrong: 0,
    };
    let losses = Counts {
        right: 452,
        missed: 1900,
        wrong: 0,
    };
    assert_eq!(
        score(include_str!("known.txt")),
        Score {
            leaders,
            losses,
            ..Score::default()
        }
    );
}

/// Pins the score on log styles that no rule of the reader was written for. Before writing a rule for one of
/// them, move that style to `known.txt`.
#[test]
fn the_score_on_held_back_styles_is_pinned() {
    let leaders = Counts {
        right: 72,
        missed: 0,
        wrong: 0,
    };
    let losses = Counts {
        right: 156,
        missed: 1608,
        wrong: 0,
    };
    assert_eq!(
        score(include_str!("held-back.txt")),
        Score {
            leaders,
            losses,
            ..Score::default()
        }
    );
}

fn score(styles: &str) -> Score {
    let mut score = Score::default();
    let simulations: Vec<_> = SEEDS.map(Simulation::new).collect();
    for style in styles.replace('\r', "").split("\n\n") {
        for simulation in &simulations {
            score.add(simulation, &read(Form::Lines, &print(simulation, style)));
        }
        println!(
            "{score:?} after {}",
            style.lines().next().unwrap_or_default()
        );
    }
    score
}

fn print(simulation: &Simulation, style: &str) -> String {
    let network = if simulation.is_unreliable {
        "unreliable"
    } else {
        "reliable"
    };
    let mut log = format!("Test (3C): faults ({network} network)...\n");
    let mut templates = BTreeMap::<&str, Vec<&str>>::new();
    for line in style.lines().skip(1) {
        let (names, template) = line
            .split_once(": ")
            .expect("a line has events and a template");
        for name in names.split(' ') {
            templates.entry(name).or_default().push(template);
        }
    }
    for event in &simulation.events {
        for template in templates.get(event.name).into_iter().flatten() {
            _ = writeln!(log, "{}", filled(template, event));
        }
    }
    let took_us = simulation.events.last().map_or(0, |event| event.at_us);
    let (seconds, us) = (took_us / 1_000_000, took_us % 1_000_000);
    format!("{log}  ... Passed --  {seconds}.{us:06}\nPASS\n")
}

fn filled(template: &str, event: &Event) -> String {
    let (seconds, us) = (event.at_us / 1_000_000, event.at_us % 1_000_000);
    let values = [
        ("{ticks}", format!("{:06}", event.at_us / 100)),
        ("{second}", format!("2026/03/04 10:00:{seconds:02}")),
        ("{time}", format!("10:00:{seconds:02}.{us:06}")),
        ("{me}", event.server.to_string()),
        ("{peer}", event.peer.to_string()),
        ("{term}", event.term.to_string()),
        ("{other}", event.other_term.to_string()),
        ("{index}", (event.at_us / 300_000).to_string()),
    ];
    values
        .iter()
        .fold(template.into(), |line: String, (name, value)| {
            line.replace(name, value)
        })
}

impl Score {
    fn add(&mut self, truth: &Simulation, run: &Run) {
        let server = |lane| {
            run.name(lane)[1..]
                .parse::<u16>()
                .expect("servers are named S0, S1 and so on")
        };
        self.false_servers += (0..run.nodes.len())
            .filter(|&lane| usize::from(server(lane)) >= truth.servers)
            .count();

        // A reported leader without a term counts as correct if that server has a true reign that no other
        // reported leader has matched.
        let mut missed: BTreeSet<(u16, u64)> = truth.reigns.keys().copied().collect();
        let mut reigns = run.reigns();
        reigns.sort_by_key(|reign| reign.state.term == 0);
        for Reign { state, until_us } in reigns {
            let fits = |&&(leader, term): &&(u16, u64)| {
                leader == server(state.node) && [0, term].contains(&state.term)
            };
            let Some(&reign) = missed.iter().find(fits) else {
                self.leaders.wrong += 1;
                continue;
            };
            missed.remove(&reign);
            self.leaders.right += 1;
            let latest_us = truth.reigns[&reign].saturating_add(END_TOLERANCE_US);
            self.late_ends +=
                usize::from(state.term > 0 && until_us.unwrap_or(run.end_us) > latest_us);
        }
        self.leaders.missed += missed.len();

        let mut missed = truth.lost.clone();
        for message in run.messages.iter().filter(|message| message.lost.is_some()) {
            match missed.get_mut(&(server(message.from), server(message.to))) {
                Some(count @ 1..) => {
                    *count -= 1;
                    self.losses.right += 1;
                }
                _ => self.losses.wrong += 1,
            }
        }
        self.losses.missed += missed.values().sum::<usize>();
    }
}
