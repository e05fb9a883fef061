//! Turns a draft into a run: sorts it, judges it, and trims it to a size that the page can show.

use std::collections::BTreeMap;

use raftarium_judge::answers;
use raftarium_judge::failure::{self, Cause};
use raftarium_judge::run::{Clock, Failure, Role, Run, State, Step};

use super::draft::{Draft, OPEN, Rules};
use super::text::natural;
use super::time::{DAY_US, SECOND_US, Span, time_of_day};
use super::{Form, ImportError, dialects, etcd};

pub(super) const NODES_MAX: usize = 256;
/// The maximum number of lost messages that are kept. The same limit applies to other messages and to lines.
const KEPT_MAX: usize = 50_000;
/// If a run's first time is at most this, the times are shown as they are in the file. Otherwise they are
/// shifted to begin at 0.
const EARLY_US: u64 = 5 * SECOND_US;

impl Draft {
    pub(super) fn finish(mut self) -> Result<Run, ImportError> {
        self.number_lanes();
        if self.run.nodes.len() > NODES_MAX {
            return Err(ImportError::Unreadable {
                cause: format!(
                    "it names {} replicas; at most {NODES_MAX} can be shown",
                    self.run.nodes.len()
                ),
                file: self.run.source,
            });
        }
        self.set_times();
        if matches!(self.form, Form::StateReports | Form::Maelstrom) {
            dialects::state_reports::judge(&mut self)?;
        }
        self.judge();
        if self.is_cut_off && !self.run.undecided {
            self.run.undecided = true;
            self.run.why_undecided = Some(
                "the line that is cut off may show a failure. Complete it, or delete it".into(),
            );
        }
        if let Rules::InDoubt(why) = &self.rules {
            (self.run.undecided, self.run.why_undecided) = (true, Some(why.clone()));
        }
        self.run.prefer_failure();
        if self.is_called_valid && self.run.why_undecided.is_none() {
            self.note("Jepsen's own checks call the run valid.");
        }
        self.note_gaps();
        self.thin_out();
        if let Some(us) = self.run.time_of_day_us {
            self.run.note(&format!(
                "The run begins at {} by the log's clock. Times in seconds count from then.",
                time_of_day(us)
            ));
        }
        Ok(self.run)
    }

    fn note_gaps(&mut self) {
        // Maelstrom's workloads without keys need no leader, so don't note that there is none.
        let needs_none = self.form == Form::Maelstrom
            && (self.run.operations.first()).is_some_and(|it| it.key.is_empty());
        if !needs_none && elections(&self.run).next().is_none() {
            match self.form {
                Form::History => self.note(
                    "A history has no messages and no leaders. The logs of its replicas show \
                     more, and so does the complete folder of a Maelstrom run.",
                ),
                Form::Porcupine => self.note(
                    "The page names no leader. To see leaders, add calls such as \
                     tester.Annotate(\"Server 1\", \"became leader in term 2\", \"\").",
                ),
                Form::Trace | Form::EtcdTrace | Form::StateReports => {
                    self.note("No replica becomes leader in these files.");
                }
                Form::EtcdLog | Form::HashicorpLog => self.caveat("No leader was recognised."),
                _ => self.caveat(
                    "No leader was recognised, so the lines are shown as text. To see leaders for \
                     certain, let each server print a line such as \
                     {\"raft\":{\"id\":\"S1\",\"term\":2,\"role\":\"leader\"}} whenever its role \
                     or term changes.",
                ),
            }
        }
        if self.run.operations.is_empty() {
            match self.form {
                Form::EtcdTrace => self.note(
                    "A trace has no clients, so only the members' answers to each other are \
                     judged. Give the clients' history with it to have theirs judged too.",
                ),
                Form::EtcdLog | Form::HashicorpLog | Form::StateReports | Form::Lines => self.note(
                    "No answers are read from log lines. Give the clients' history with them to \
                     have those judged.",
                ),
                _ => {}
            }
        }
    }

    /// Renumbers the lanes so that replicas come before clients, each sorted by name.
    fn number_lanes(&mut self) {
        let mut lanes: Vec<_> = self.lanes.iter().collect();
        lanes.sort_by_key(|(key, _)| (key.is_client, natural(&key.name)));
        let run = &mut self.run;
        let mut places = vec![0; lanes.len()];
        for (place, (key, &lane)) in lanes.into_iter().enumerate() {
            places[lane] = place;
            let names = if key.is_client {
                &mut run.clients
            } else {
                &mut run.nodes
            };
            names.push(key.name.clone());
        }
        self.renumber(&places);
    }

    /// Changes the number of each lane from `n` to `places[n]`.
    pub(super) fn renumber(&mut self, places: &[usize]) {
        let run = &mut self.run;
        let renumber = |lane: &mut usize| *lane = places[*lane];
        for it in &mut run.messages {
            renumber(&mut it.from);
            renumber(&mut it.to);
        }
        for it in &mut run.operations {
            renumber(&mut it.client);
            it.node
                .iter_mut()
                .chain(&mut it.answered_by)
                .for_each(renumber);
        }
        for it in &mut run.states {
            it.vote.iter_mut().chain([&mut it.node]).for_each(renumber);
        }
        for it in &mut run.faults {
            it.nodes.iter_mut().for_each(renumber);
            it.nodes.sort_unstable();
        }
        for series in &mut run.unanswered {
            renumber(&mut series.node);
        }
        run.lines
            .iter_mut()
            .flat_map(|it| &mut it.lane)
            .for_each(renumber);
        if let Some(answers) = &mut self.answers {
            answers.clients.values_mut().for_each(renumber);
            answers
                .moments
                .values_mut()
                .flat_map(|it| &mut it.node)
                .for_each(renumber);
        }
    }

    /// Returns references to all times in the draft, except the open ends of faults.
    pub(super) fn times(&mut self) -> Vec<&mut u64> {
        let (run, mut times) = (&mut self.run, Vec::new());
        for it in &mut run.messages {
            times.extend(it.arrived_us.iter_mut().chain([&mut it.sent_us]));
        }
        for it in &mut run.operations {
            times.extend(it.ended_us.iter_mut().chain([&mut it.called_us]));
        }
        for it in &mut run.faults {
            times.extend([&mut it.from_us, &mut it.until_us]);
        }
        for series in &mut run.unanswered {
            times.extend([&mut series.from_us, &mut series.until_us]);
        }
        if let Some(answers) = &mut self.answers {
            times.extend(answers.moments.values_mut().map(|it| &mut it.at_us));
        }
        times.extend(run.lines.iter_mut().map(|it| &mut it.at_us));
        times.extend(run.states.iter_mut().map(|it| &mut it.at_us));
        times.extend(self.reported.iter_mut().map(|it| &mut it.at_us));
        times.extend(&mut self.rerun_us);
        times.retain(|us| **us != OPEN);
        times
    }

    /// Returns the earliest and the latest time in the draft.
    pub(super) fn span(&mut self) -> Option<Span> {
        let times = self.times();
        Some(Span::new(**times.iter().min()?, **times.iter().max()?))
    }

    /// Shifts the times so that the run begins near 0, ends open faults at the end of the run, and sorts all
    /// events. Files often have times of day, or times since 1970.
    fn set_times(&mut self) {
        let span = self.span().unwrap_or(Span::new(OPEN, 0));
        let (first, last) = (span.from_us, span.until_us.max(self.run.end_us));
        let is_late = first > EARLY_US && self.run.clock == Clock::Real;
        let origin = if is_late { first.min(last) } else { 0 };
        for us in self.times() {
            *us -= origin;
        }
        let run = &mut self.run;
        run.end_us = last - origin;
        let zone_us = self.zone_us.filter(|_| is_late);
        run.time_of_day_us = zone_us.map(|us| origin.saturating_add_signed(us) % DAY_US);
        for it in &mut run.faults {
            it.until_us = it.until_us.min(run.end_us);
        }
        run.faults.retain(|it| it.from_us < it.until_us);
        run.faults.sort_by_key(|it| it.from_us);
        run.messages.sort_by_key(|it| it.sent_us);
        run.lines.sort_by_key(|it| it.at_us);
        run.states.sort_by_key(|it| it.at_us);
    }

    fn judge(&mut self) {
        if let Some(mut it) = self.answers.take() {
            if it
                .history
                .take_errors_as_answers(answers::STEPS_MAX, || true)
            {
                self.note("“No such key” and “another value” are taken as answers here. Maelstrom passes over both, so it may call this run valid.");
            }
            // If a reader has listed the operations itself, its list is kept, because it has the file's own
            // wording.
            let listed = std::mem::take(&mut self.run.operations);
            answers::judge(
                &mut self.run,
                &it.history,
                |place| it.moments[&place],
                |process| it.clients[&process],
                || true,
            );
            if listed.len() == self.run.operations.len() {
                self.run.operations = listed;
            }
            if self.run.failure.is_none()
                && !self.run.undecided
                && let Some(guess) = it.history.needed_guess(answers::STEPS_MAX, || true)
            {
                (self.run.undecided, self.run.why_undecided) = (true, Some(guess.to_string()));
            }
            self.state_assumption(&it.history);
            if self.run.failure.is_none()
                && !self.run.undecided
                && it.history.successful_writes() == 0
            {
                self.caveat(
                    "No write succeeded, as far as the clients know, so the answers say little \
                     about the service.",
                );
            }
        }
        // A member's wrong answer is reported in preference to the second leader that it causes.
        if self.form == Form::EtcdTrace
            && let Some(failure) = etcd::answers::first_wrong(&self.run)
        {
            self.blame(failure);
        }
        // The readers of dialects have already checked for two leaders, taking restarts and groups into
        // account.
        let is_checked = match self.form {
            Form::StateReports => true,
            Form::EtcdLog | Form::HashicorpLog => self.rules != Rules::Broken,
            _ => false,
        };
        if !is_checked && let Some(failure) = two_leaders(&self.run) {
            self.blame(failure);
        }
        let Some(mut reported) = self.reported.take() else {
            return;
        };
        if self.run.failure.is_none() {
            reported.steps = steps_to(&self.run, &reported);
            if self.form == Form::Porcupine {
                raftarium_judge::wording::surround(&self.run, &mut reported);
            }
            self.run.failure = Some(reported);
        }
    }

    /// Fails the run with a broken rule, unless the files may mix several runs or groups by then.
    fn blame(&mut self, failure: Failure) {
        let is_fact = self.is_exact && self.rerun_us.is_none_or(|us| failure.at_us < us);
        if is_fact && self.run.failure.is_none() {
            self.run.failure = Some(failure);
        } else if is_fact {
            self.note(format!("{}: {}.", failure.title, failure.what));
        } else {
            self.note(format!("It reads as if {}.", failure.what));
            self.rules = Rules::in_doubt(&failure.what, dialects::SEVERAL_RUNS);
        }
    }

    /// Limits the messages and lines to those nearest to the failure, or to the end if there is no failure.
    fn thin_out(&mut self) {
        let run = &mut self.run;
        let (focus, until) = match &run.failure {
            Some(failure) => (failure.at_us, "failure"),
            None => (run.end_us, "end"),
        };
        let (messages, lines) = (run.messages.len(), run.lines.len());
        if messages > KEPT_MAX {
            // Lost messages are few and matter most, so they have their own limit.
            let (mut lost, mut others): (Vec<_>, Vec<_>) =
                run.messages.drain(..).partition(|it| it.lost.is_some());
            for (some, name) in [
                (&mut others, "that were not lost"),
                (&mut lost, "that were lost"),
            ] {
                if some.len() > KEPT_MAX {
                    let count = some.len();
                    keep(some, |it| it.sent_us <= focus);
                    let [from, to] = [0, KEPT_MAX - 1].map(|it| run.time(some[it].sent_us));
                    run.notes.push(format!(
                        "Of {count} messages {name}, only the {KEPT_MAX} nearest to the {until} \
                         are kept: from {from} to {to}."
                    ));
                }
                run.messages.append(some);
            }
            run.messages.sort_by_key(|it| it.sent_us);
        }
        if lines > KEPT_MAX {
            keep(&mut run.lines, |it| it.at_us <= focus);
            run.notes.push(format!(
                "Of {lines} lines, only the {KEPT_MAX} nearest to the {until} are kept."
            ));
        }
    }
}

fn keep<T>(all: &mut Vec<T>, is_before: impl Fn(&T) -> bool) {
    all.truncate((all.partition_point(is_before) + KEPT_MAX / 10).max(KEPT_MAX));
    all.drain(..all.len() - KEPT_MAX);
}

/// Returns, for each period of leadership in the run, the state in which the replica became leader.
pub(super) fn elections(run: &Run) -> impl Iterator<Item = &State> {
    run.reigns().into_iter().map(|reign| reign.state)
}

fn elected(run: &Run, state: &State) -> Step {
    let name = &run.nodes[state.node];
    let text = match state.term {
        0 => format!("{name} leads"),
        term => format!("{name} leads in term {term}"),
    };
    let mark = if state.guessed { " (a guess)" } else { "" };
    Step::new(state.at_us, Some(state.node), text + mark)
}

fn two_leaders(run: &Run) -> Option<Failure> {
    let mut leaders = BTreeMap::new();
    let is_stated = |state: &&State| state.role == Role::Leader && state.term > 0 && !state.guessed;
    let (first, second) = run.states.iter().filter(is_stated).find_map(|it| {
        let first = *leaders.entry(it.term).or_insert(it);
        (first.node != it.node).then_some((first, it))
    })?;
    let (one, other, term) = (&run.nodes[first.node], &run.nodes[second.node], first.term);
    Some(Failure {
        kind: failure::Kind::Raft,
        title: format!("Two leaders in term {term}"),
        what: format!("{one} and {other} both led in term {term}"),
        at_us: second.at_us,
        node: Some(other.clone()),
        steps: vec![elected(run, first), elected(run, second)],
        causes: vec![Cause::VotesTwice, Cause::VotesMiscounted, Cause::Unsaved],
        ..Failure::default()
    })
}

/// Returns the last three elections before a failure, followed by the failure. A test does not say why it
/// failed, so these are the best place to start.
fn steps_to(run: &Run, failure: &Failure) -> Vec<Step> {
    let before: Vec<&State> = elections(run)
        .take_while(|it| it.at_us <= failure.at_us)
        .collect();
    let last = before[before.len().saturating_sub(3)..].iter();
    let lane = failure
        .contradicting
        .last()
        .map(|&it| run.operations[it].client);
    let end = Step::new(failure.at_us, lane, failure.what.clone());
    last.map(|it| elected(run, it)).chain([end]).collect()
}
