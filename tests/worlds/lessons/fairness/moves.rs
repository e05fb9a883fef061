//! The moves that the page offers in a task, and a short notation for sequences of them.
//!
//! A sequence reads `crash R2, crash R3 > save x=1`. The sign before a move says when the learner makes it:
//!
//! | sign | moment |
//! |---|---|
//! | `,` | in the same moment as the move before |
//! | `~` | while the messages of the move before are in flight |
//! | `>` | when the cluster has settled and the page pauses |
//! | `>>`, `>>>`, … | after letting time run once, twice, … from there |
//! | `+150ms` | after exactly this time, as in a task's solution |

use std::fmt::Write as _;

use raftarium_runs::lesson::{Step, Task};
use raftarium_sim::action::Action;
use raftarium_sim::scenario::TimedAction;
use serde_json::{Value, json};

/// The actions in the menu of a replica that need nothing but its number.
const ON_A_REPLICA: [&str; 10] = [
    "crash",
    "restart",
    "pause",
    "resume",
    "isolate",
    "rejoin",
    "time_out",
    "take_snapshot",
    "forget_vote",
    "corrupt",
];

/// The time that passes before a move.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Wait {
    None,
    InFlight,
    /// Until this many pauses of the page have been reached.
    Pauses(usize),
    Millis(u64),
}

/// Moves, by their positions in [`Moves`], each with the time before it.
pub(super) type Sequence = Vec<(Wait, usize)>;

/// Everything that a learner can do in a task, with a name for each move.
pub(super) struct Moves(Vec<(String, Action)>);

impl Moves {
    pub(super) fn of(step: &Step, task: &Task, replicas: u16) -> Self {
        let mut moves = Self(Vec::new());
        for offer in &task.offers {
            moves.add(format!("[{}]", offer.say), offer.action.clone());
        }
        let mut offer = |name: String, json: Value| {
            let action: Action = serde_json::from_value(json).expect("it is an action");
            if step.allows(&action) {
                moves.add(name, action);
            }
        };
        let examples = task.not_yet.iter().flat_map(|case| &case.example);
        let known: Vec<&TimedAction> = task.solution.iter().chain(examples).collect();
        // The form sends x = 1 unless the learner types the value that the text asks for.
        let values = known.iter().filter_map(|timed| {
            let json = serde_json::to_value(&timed.action).expect("it is plain data");
            let request = &json["request"];
            let put = &request["operation"]["put"];
            let is_own = request["client"].is_null() && put["key"] == "x";
            put["value"].as_str().filter(|_| is_own).map(str::to_owned)
        });
        for value in ["1".to_owned()].into_iter().chain(values) {
            let put = json!({"request": {"operation": {"put": {"key": "x", "value": value}}}});
            offer(format!("save x={value}"), put);
        }
        for id in 1..=replicas {
            for name in ON_A_REPLICA {
                offer(format!("{name} R{id}"), json!({name: {"replica": id}}));
            }
            let stall = json!({"stall_clock": {"replica": id, "for_us": 1_000_000}});
            offer(format!("stall_clock R{id}"), stall);
            let jump = json!({"jump_clock": {"replica": id, "ticks": 10}});
            offer(format!("jump_clock R{id}"), jump);
            let hand_over = json!({"transfer_leadership": {"to": id}});
            offer(format!("hand_over R{id}"), hand_over);
            let mislead = json!({"mislead": {"client": 1, "replica": id}});
            offer(format!("ask R{id}"), mislead);
            for other in id + 1..=replicas {
                for name in ["cut", "heal"] {
                    let link = json!({name: {"from": id, "to": other, "both": true}});
                    offer(format!("{name} R{id}-R{other}"), link);
                }
            }
        }
        for timed in known {
            let name = serde_json::to_string(&timed.action).expect("it is plain data");
            moves.add(name.replace('"', ""), timed.action.clone());
        }
        moves
    }

    fn add(&mut self, name: String, action: Action) {
        if self.0.iter().all(|(_, known)| *known != action) {
            self.0.push((name, action));
        }
    }

    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    pub(super) fn action(&self, position: usize) -> &Action {
        let (_, action) = &self.0[position];
        action
    }

    fn named(&self, wanted: &str) -> Option<usize> {
        self.0.iter().position(|(name, _)| name == wanted)
    }

    /// Returns the sequence that performs these actions at their times, in a task that begins at `last_us`.
    pub(super) fn timed(&self, actions: &[TimedAction], mut last_us: u64) -> Sequence {
        let mut sequence = Sequence::new();
        for timed in actions {
            let position = self.0.iter().position(|(_, known)| *known == timed.action);
            let millis = timed.at_us.saturating_sub(last_us) / 1000;
            last_us += millis * 1000;
            sequence.push((Wait::Millis(millis), position.expect("it was added")));
        }
        sequence
    }

    /// Returns the sequence with two replicas exchanged, or `None` if a button of the task names one of them.
    pub(super) fn mirror(&self, sequence: &Sequence, [a, b]: [u16; 2]) -> Option<Sequence> {
        let (a, b) = (format!("R{a}"), format!("R{b}"));
        let exchange = |&(wait, position): &(Wait, usize)| {
            let (name, _) = &self.0[position];
            if name.starts_with(['[', '{']) {
                let names = |replica: &str| name.contains(&replica[1..]);
                return (!names(&a) && !names(&b)).then_some((wait, position));
            }
            let name = name.replace(&a, "#").replace(&b, &a).replace('#', &b);
            let reversed = || {
                let (verb, link) = name.split_once(' ')?;
                let (from, to) = link.split_once('-')?;
                self.named(&format!("{verb} {to}-{from}"))
            };
            Some((wait, self.named(&name).or_else(reversed)?))
        };
        sequence.iter().map(exchange).collect()
    }

    pub(super) fn write(&self, sequence: &Sequence) -> String {
        let mut text = String::new();
        for &(wait, position) in sequence {
            let (name, _) = &self.0[position];
            let sign = match wait {
                Wait::None | Wait::Millis(0) => ",".to_owned(),
                Wait::InFlight => " ~".to_owned(),
                Wait::Pauses(pauses) => format!(" {}", ">".repeat(pauses)),
                Wait::Millis(millis) => format!(" +{millis}ms"),
            };
            write!(text, "{sign} {name}").expect("it is a string");
        }
        text.trim_start_matches([',', ' ']).to_owned()
    }

    /// Reads what [`write`](Self::write) has written.
    pub(super) fn read(&self, text: &str) -> Result<Sequence, String> {
        let mut sequence = Sequence::new();
        let mut rest = text.trim();
        while !rest.is_empty() {
            let (sign, after) = rest.split_once(' ').unwrap_or_default();
            let millis = sign.strip_prefix('+').and_then(|it| it.strip_suffix("ms"));
            let (wait, after) = match (sign, millis.and_then(|it| it.parse().ok())) {
                (_, Some(millis)) => (Wait::Millis(millis), after),
                (",", _) => (Wait::None, after),
                ("~", _) => (Wait::InFlight, after),
                _ if sign.starts_with('>') => (Wait::Pauses(sign.len()), after),
                _ => (Wait::None, rest),
            };
            let names = self.0.iter().map(|(name, _)| name).enumerate();
            let fitting = names.filter(|(_, name)| after.starts_with(*name));
            let (position, name) = fitting
                .max_by_key(|(_, name)| name.len())
                .ok_or_else(|| format!("the task offers no move “{after}”"))?;
            sequence.push((wait, position));
            rest = after[name.len()..].trim_start();
        }
        Ok(sequence)
    }
}
