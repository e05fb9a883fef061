//! A run while it is being read. Lanes are numbered in the order of their first appearance, and times are
//! still those of the files.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_history::History;
use raftarium_judge::answers::Moment;
use raftarium_judge::failure;
use raftarium_judge::run::{Failure, Fault, FaultKind, Line, Role, Run, State};

use super::Form;
use super::text::{self, Text, short};

/// The end time given to a fault that has not ended yet.
pub(super) const OPEN: u64 = u64::MAX;

pub(super) struct Draft {
    pub(super) form: Form,
    pub(super) run: Run,
    /// Maps each replica or client to the number of its lane in the diagram.
    pub(super) lanes: BTreeMap<LaneKey, usize>,
    pub(super) answers: Option<Answers>,
    /// The failure that the files themselves report. A failure that the judge finds says more, and takes
    /// precedence.
    pub(super) reported: Option<Failure>,
    /// True if the roles and terms are reliable enough to report a broken rule of Raft as a failure. False if
    /// they were guessed from wording, or if the files may mix several runs.
    pub(super) is_exact: bool,
    /// The time from which the files may be of another run, or of a member that has lost its disk.
    pub(super) rerun_us: Option<u64>,
    pub(super) rules: Rules,
    /// True if the results of Jepsen or Maelstrom call the run valid.
    pub(super) is_called_valid: bool,
    /// True if the last line of a history or a trace is left out, because it is cut off.
    pub(super) is_cut_off: bool,
    /// If the times are times of day, the offset east of UTC in which the first log writes them.
    pub(super) zone_us: Option<i64>,
    /// The paths of the files that were read.
    pub(super) files: BTreeSet<String>,
    states: BTreeMap<usize, State>,
    /// For each replica, the indexes of its faults that have not ended.
    open: BTreeMap<usize, Vec<usize>>,
}

/// The result of checking Raft's rules.
#[derive(PartialEq, Eq)]
pub(super) enum Rules {
    Kept,
    /// A rule is broken unless a guess about the files is right. The string says which, and how to settle it.
    InDoubt(String),
    Broken,
}

impl Rules {
    /// Returns the doubt about a broken rule. `excuse` is the guess, followed by the way to settle it.
    pub(super) fn in_doubt(what: &str, excuse: &str) -> Self {
        Self::InDoubt(format!(
            "a rule of Raft seems broken ({what}), but {excuse}"
        ))
    }

    pub(super) fn is_worse_than(&self, other: &Self) -> bool {
        matches!(
            (self, other),
            (Self::InDoubt(_) | Self::Broken, Self::Kept) | (Self::Broken, Self::InDoubt(_))
        )
    }
}

/// The replica or client that a lane belongs to.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LaneKey {
    pub(super) is_client: bool,
    pub(super) name: String,
}

/// A history to judge.
#[derive(Default)]
pub(super) struct Answers {
    pub(super) history: History,
    /// The time and replica of each event, by the event's position in the history.
    pub(super) moments: BTreeMap<usize, Moment>,
    /// The lane of each process.
    pub(super) clients: BTreeMap<u64, usize>,
}

impl Answers {
    /// Records the time and replica of the event that was last added to the history.
    pub(super) fn happened(&mut self, at_us: u64, node: Option<usize>) {
        self.moments
            .insert(self.moments.len() + 1, Moment { at_us, node });
    }
}

impl Draft {
    pub(super) fn new<'a>(form: Form, files: impl IntoIterator<Item = &'a Text<'a>>) -> Self {
        let names: Vec<&str> = files.into_iter().map(|it| &*it.name).collect();
        Self {
            form,
            run: Run {
                source: text::title(&names),
                ..Run::default()
            },
            lanes: BTreeMap::new(),
            answers: None,
            reported: None,
            is_exact: false,
            rerun_us: None,
            rules: Rules::Kept,
            is_called_valid: false,
            is_cut_off: false,
            zone_us: None,
            files: names.into_iter().map(String::from).collect(),
            states: BTreeMap::new(),
            open: BTreeMap::new(),
        }
    }

    pub(super) fn also_read(&mut self, file: &Text) {
        self.name_source([file.name.clone()]);
    }

    pub(super) fn has_read(&self, file: &Text) -> bool {
        self.files.contains(&file.name)
    }

    /// Moves the clients, operations, faults and notes of a history into this draft. Both must use the same
    /// clock.
    pub(super) fn take_clients(&mut self, mut history: Self) {
        let mut places = vec![0; history.lanes.len()];
        for (key, &lane) in &history.lanes {
            places[lane] = self.client(&key.name);
        }
        history.renumber(&places);
        self.name_source(history.files);
        let mut run = history.run;
        (self.run.operations, self.run.undecided) = (run.operations, run.undecided);
        self.run.lines.append(&mut run.lines);
        self.run.faults.append(&mut run.faults);
        self.run.notes.append(&mut run.notes);
        self.answers = history.answers;
        self.is_called_valid |= history.is_called_valid;
        self.is_cut_off |= history.is_cut_off;
        self.reported = self.reported.take().or(history.reported);
    }

    fn name_source(&mut self, files: impl IntoIterator<Item = String>) {
        self.files.extend(files);
        let names: Vec<&str> = self.files.iter().map(String::as_str).collect();
        self.run.source = text::title(&names);
    }

    pub(super) fn node(&mut self, name: &str) -> usize {
        self.lane(false, name)
    }

    /// Returns the lane of the replica with this name, if it already has one.
    pub(super) fn known_node(&self, name: &str) -> Option<usize> {
        let key = LaneKey {
            is_client: false,
            name: name.into(),
        };
        self.lanes.get(&key).copied()
    }

    pub(super) fn client(&mut self, name: &str) -> usize {
        self.lane(true, name)
    }

    fn lane(&mut self, is_client: bool, name: &str) -> usize {
        let next = self.lanes.len();
        let name = short(name);
        *self
            .lanes
            .entry(LaneKey { is_client, name })
            .or_insert(next)
    }

    pub(super) fn line(&mut self, lane: Option<usize>, at_us: u64, text: &str) {
        let text = short(text);
        if !text.is_empty() {
            self.run.lines.push(Line::new(lane, at_us, text));
        }
    }

    /// Adds a note, unless the run already has the same note or has `NOTES_MAX` notes.
    pub(super) fn note(&mut self, note: impl Into<String>) {
        const NOTES_MAX: usize = 30;
        let note = note.into();
        if self.run.notes.len() < NOTES_MAX && !self.run.notes.contains(&note) {
            self.run.notes.push(note);
        }
    }

    /// Adds a note that qualifies the verdict. Such notes come before all others.
    pub(super) fn caveat(&mut self, note: impl Into<String>) {
        let count = self.run.caveat_count.get_or_insert(0);
        self.run.notes.insert(*count, note.into());
        *count += 1;
    }

    pub(super) fn name_unread(&mut self, texts: &[Text]) {
        let unread = texts
            .iter()
            .filter(|it| !it.body.is_empty() && !self.has_read(it));
        let unread: Vec<&str> = unread.map(|it| &*it.name).collect();
        if !unread.is_empty() {
            self.note(format!(
                "Left out, because these files could not be joined with the run: {}.",
                text::listed(&unread)
            ));
        }
    }

    /// Records a failure that the user's own test reported, and returns it for further changes.
    pub(super) fn report(&mut self, at_us: u64, title: &str, what: &str) -> &mut Failure {
        let what = short(what.trim_end().trim_end_matches('.'));
        let failure = Failure::new(failure::Kind::Test, short(title), what);
        self.reported.insert(Failure { at_us, ..failure })
    }

    /// Returns the latest state of a replica.
    pub(super) fn state(&self, node: usize) -> State {
        self.states.get(&node).cloned().unwrap_or(State {
            node,
            ..State::default()
        })
    }

    /// Changes the state of a replica. The new state is recorded only if it differs from the old one.
    pub(super) fn change(&mut self, node: usize, at_us: u64, change: impl FnOnce(&mut State)) {
        let mut state = self.state(node);
        change(&mut state);
        if self.states.get(&node) != Some(&state) {
            state.at_us = state.at_us.max(at_us);
            self.states.insert(node, State { log: None, ..state });
            self.run.states.push(state);
        }
    }

    pub(super) fn becomes(&mut self, node: usize, at_us: u64, role: Role, term: u64) {
        self.change(node, at_us, |state| {
            state.vote = match role {
                Role::Candidate | Role::Leader => Some(node),
                _ => state.vote.filter(|_| state.term == term),
            };
            (state.role, state.term) = (role, term);
        });
    }

    pub(super) fn steps_down(&mut self, node: usize, at_us: u64) {
        if self.state(node).role != Role::Follower {
            self.change(node, at_us, |state| state.role = Role::Follower);
        }
    }

    /// Removes all faults from the run, and returns them.
    pub(super) fn take_faults(&mut self) -> Vec<Fault> {
        self.open.clear();
        std::mem::take(&mut self.run.faults)
    }

    /// Removes the faults that were guessed from the wording of log lines.
    pub(super) fn remove_guessed_faults(&mut self) {
        self.run.faults = self.take_faults();
        self.run.faults.retain(|fault| !fault.guessed);
    }

    /// Returns the start time of a replica's open fault of this kind, if it has one.
    pub(super) fn open_fault_since(&self, node: usize, kind: FaultKind) -> Option<u64> {
        let mut faults = self.open.get(&node)?.iter().map(|&it| &self.run.faults[it]);
        faults.find(|it| it.kind == kind).map(|it| it.from_us)
    }

    pub(super) fn begin(&mut self, node: usize, at_us: u64, kind: FaultKind) {
        if self.open_fault_since(node, kind).is_none() {
            self.open
                .entry(node)
                .or_default()
                .push(self.run.faults.len());
            self.run.fault(kind, vec![node], at_us..OPEN, None);
        }
    }

    pub(super) fn end(&mut self, node: usize, at_us: u64, kind: FaultKind) {
        let (faults, open) = (&mut self.run.faults, self.open.entry(node).or_default());
        if let Some(place) = open.iter().position(|&it| faults[it].kind == kind) {
            faults[open.remove(place)].until_us = at_us;
        }
    }
}
