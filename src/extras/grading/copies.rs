//! Detects likely copies: hand-in codes that two students could hardly have made independently.

use std::collections::BTreeMap;

use raftarium_runs::lesson::{Replayed, TaskResult, run_of_task};
use raftarium_runs::link;
use raftarium_sim::{Intervention, Seek, SeekRequest, SeekTo, Timeline};

use super::student::GradedStudent;

/// Two identical solutions are flagged as copies only if at least this many of their actions occur at freely
/// chosen times. A class of 200 has 20,000 pairs of students, and a click can land on only some hundreds of
/// frames, so two times can agree by chance.
const FREE_MOMENTS_MIN: usize = 3;
/// One millisecond. An action at a whole multiple of this after the start or after the previous action is not
/// freely timed: the page pauses at such times, and scripts act at them.
const ROUND_US: u64 = 1_000;

/// Flags for review the students whose codes were made with the same student number. This is used if each
/// student has their own cluster.
///
/// Students whose number is confirmed are compared only with each other. So such a student is not flagged
/// just because a student with an unconfirmed number has used theirs.
pub(super) fn mark_same_numbers(students: &mut [GradedStudent]) {
    let mut first_with: BTreeMap<String, usize> = BTreeMap::new();
    for index in 0..students.len() {
        let student = &students[index];
        let (Some(seed), Some(is_confirmed), None) =
            (student.seed, student.number_confirmed, &student.same_as)
        else {
            continue;
        };
        let first = *first_with
            .entry(format!("{seed} {is_confirmed}"))
            .or_insert(index);
        mark(students, first, index);
    }
}

/// Flags for review the students whose solutions have exactly the same actions at the same times up to each
/// goal, if enough of those times were freely chosen. This is used if all students have the same cluster.
pub(super) fn mark_same_actions(
    students: &mut [GradedStudent],
    replayed: &BTreeMap<String, Replayed>,
) {
    let mut first_with: BTreeMap<String, usize> = BTreeMap::new();
    let mut earlier: Vec<Vec<&[Intervention]>> = Vec::new();
    for index in 0..students.len() {
        let code = students[index].code.clone().unwrap_or_default();
        let tasks = replayed.get(&code).map_or(&[][..], |result| &result.tasks);
        let done: Vec<&[Intervention]> = tasks.iter().map(until_goal).collect();
        let times: Vec<String> = done
            .iter()
            .copied()
            .flatten()
            .map(|action| action.at_us.to_string())
            .collect();
        let first = *first_with.entry(times.join(" ")).or_insert(index);
        let is_equal = |other: &Vec<_>| unmarked(other) == unmarked(&done);
        let is_same = times.len() >= FREE_MOMENTS_MIN && earlier.get(first).is_some_and(is_equal);
        earlier.push(done);
        if is_same && free_moments(&code, tasks) >= FREE_MOMENTS_MIN {
            mark(students, first, index);
        }
    }
}

/// Returns each task's actions without the marks of their presses, which could be changed to disguise a copy.
fn unmarked(tasks: &[&[Intervention]]) -> Vec<Vec<Intervention>> {
    let plain = |action: &Intervention| Intervention {
        same_press: false,
        by_test: false,
        ..action.clone()
    };
    tasks
        .iter()
        .map(|done| done.iter().map(plain).collect())
        .collect()
}

/// Flags both students for review, because the order of their rows does not show who copied from whom. The
/// later one also gets the first one's label in `same_as`. Does nothing for one student, or within a group.
fn mark(students: &mut [GradedStudent], first: usize, later: usize) {
    let shares = |one: usize, other: usize| students[one].owners.contains(&other);
    if first == later || shares(first, later) || shares(later, first) {
        return;
    }
    let label = students[first].label.clone();
    if students[first].is_unmatched_file || students[later].is_unmatched_file {
        let what = if students[later].number_confirmed.is_some() {
            "this number"
        } else {
            "these actions"
        };
        students[later]
            .notes
            .push(format!("“{label}” has {what} too: is this one student?"));
    } else {
        students[later].same_as = Some(label);
    }
    students[later].needs_review = true;
    students[first].needs_review = true;
}

/// Returns a student's actions up to the time when the task's goal was reached. Later actions are ignored,
/// because they could be added to disguise a copy.
fn until_goal(task: &TaskResult) -> &[Intervention] {
    let end_us = task.solved.as_ref().map_or(u64::MAX, |solved| solved.at_us);
    &task.done[..task.done.partition_point(|action| action.at_us <= end_us)]
}

/// Returns the number of a student's actions, up to each task's goal, that were freely timed. An action does
/// not count if it is at the time of an event, or a whole number of milliseconds after the start or the
/// previous action. The page pauses at those times, so many students act at exactly those times.
fn free_moments(code: &str, tasks: &[TaskResult]) -> usize {
    let Ok(opened) = link::open(code) else {
        return 0;
    };
    let mut free = 0;
    for (number, task) in tasks.iter().enumerate() {
        let run = run_of_task(&opened.recording, number);
        let follow = |run| Timeline::follow(run).ok();
        let Some(mut timeline) = run.and_then(follow) else {
            continue;
        };
        let mut before_us = task.begins_us.unwrap_or(0);
        for action in until_goal(task) {
            let is_round = |us: u64| us.is_multiple_of(ROUND_US);
            let is_at_pause =
                is_round(action.at_us) || is_round(action.at_us.saturating_sub(before_us));
            before_us = action.at_us;
            let last_event = SeekRequest::to(SeekTo::Events(action.after_events));
            if !is_at_pause && timeline.seek(last_event).map(Seek::finish).is_ok() {
                free += usize::from(timeline.world().now_us() < action.at_us);
            }
        }
    }
    free
}
