//! Decides each student's result and points.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_runs::lesson::{
    BY_ITSELF, Lesson, Replayed, TaskResult, is_exercise, seed_of_number,
};
use raftarium_runs::link::{self, LinkError};
use raftarium_text::printable::printed;

use super::class::{Class, Source};
use super::entry::Entry;
use super::matching::Student;
use super::number::{Check, Number};
use super::points::Points;
use super::student::{GradeStatus, GradedStudent, GradedTask, without_code};

/// Computes each student's result and points from the replayed codes of one class.
pub(super) struct Marker<'a> {
    class: &'a Class,
    replayed: &'a BTreeMap<String, Replayed>,
    own_seed: bool,
    pub(super) total: Points,
    /// Maps each student number to the position of the student to whom it belongs, or probably belongs.
    owners: BTreeMap<u64, usize>,
    /// True if the number of at least one student is known.
    knows_numbers: bool,
    /// True if hardly any code was made with its student's number. The students then probably entered a
    /// different kind of number than the teacher's files have.
    pub(super) doubts_numbers: bool,
}

impl<'a> Marker<'a> {
    pub(super) fn new(
        exercise: &Lesson,
        class: &'a Class,
        replayed: &'a BTreeMap<String, Replayed>,
        total: Points,
    ) -> Self {
        let (mut owners, mut likely_owners) = (BTreeMap::new(), Vec::new());
        let (mut matching, mut differing) = (0, BTreeSet::new());
        let students = class.matched.students.iter().enumerate();
        let entries = students.flat_map(|(position, student)| {
            student.entries.iter().map(move |entry| (position, entry))
        });
        for (position, entry) in entries.filter(|_| exercise.own_seed) {
            let results = entry.codes.iter().filter_map(|code| replayed.get(code));
            for seed in results.filter_map(|result| result.seed) {
                match entry.number.check(seed) {
                    Check::Matches => {
                        matching += 1;
                        owners.entry(seed).or_insert(position);
                    }
                    Check::Differs => drop(differing.insert(seed)),
                    Check::Unknown if entry.number.is_in_row(seed) => {
                        likely_owners.push((seed, position));
                    }
                    Check::Unknown => {}
                }
            }
            if let Some(number) = seed_of_number(entry.number.cell()) {
                owners.entry(number).or_insert(position);
            }
        }
        let knows_numbers = !owners.is_empty();
        for (seed, position) in likely_owners {
            owners.entry(seed).or_insert(position);
        }
        Self {
            class,
            replayed,
            own_seed: exercise.own_seed,
            total,
            owners,
            knows_numbers,
            doubts_numbers: differing.len() > 2 && differing.len() > 9 * matching,
        }
    }

    /// Returns one result for each student.
    pub(super) fn students(&self) -> Vec<GradedStudent> {
        let has_list = self.class.main().is_some_and(Source::is_class_list);
        let graded = |(position, student): (usize, &Student)| {
            let mut result = self.best(Some(position), &student.entries);
            result.key.clone_from(&student.key);
            if has_list && result.handed_in.is_empty() {
                result.why = "no submission was found".into();
            }
            if result.row.is_none()
                && (has_list
                    || self
                        .class
                        .main()
                        .is_some_and(|main| main.columns.id.is_some()))
            {
                result.review("this student was not found in the table".into());
            }
            result
        };
        self.class
            .matched
            .students
            .iter()
            .enumerate()
            .map(graded)
            .collect()
    }

    /// Returns the result of a submission whose owner is not known, and whose number therefore can't be checked.
    pub(super) fn on_its_own(&self, entries: &[Entry]) -> GradedStudent {
        self.best(None, entries)
    }

    /// Returns the best result for each task among the entries of the student with this position.
    fn best(&self, position: Option<usize>, entries: &[Entry]) -> GradedStudent {
        let mut results = Vec::new();
        for entry in entries {
            let replayed = entry
                .codes
                .iter()
                .filter_map(|code| self.replayed.get_key_value(code));
            results.extend(
                replayed.map(|(code, replayed)| self.with_code(position, entry, code, replayed)),
            );
        }
        let rank = |result: &&GradedStudent| (result.status, result.points, !result.needs_review);
        let mut best = results
            .iter()
            .rev()
            .max_by_key(rank)
            .cloned()
            .unwrap_or_else(|| {
                let answered = entries.iter().find(|entry| entry.has_answer);
                without_code(answered.unwrap_or(&entries[0]))
            });
        if !best.tasks.is_empty() {
            let mut tasks = best.tasks.clone();
            // Codes with different numbers are combined only if each number is known to be right.
            for other in results
                .iter()
                .filter(|other| other.seed == best.seed || other.number_confirmed == Some(true))
            {
                for (task, others) in tasks.iter_mut().zip(&other.tasks) {
                    if others.solved && !task.solved {
                        task.clone_from(others);
                    }
                }
            }
            let codes: Vec<&str> = tasks.iter().map(|task| &*task.code).collect();
            self.set_tasks(&mut best, &codes);
        }
        let codes: BTreeSet<String> = results
            .iter()
            .filter_map(|result| result.code.clone())
            .collect();
        if codes.len() > 1 {
            best.notes
                .push(format!("the best of {} codes", codes.len()));
        }
        for other in &results {
            if other.status == GradeStatus::Undecided && best.status == GradeStatus::PartlySolved {
                best.review("another code of this student could not be graded".into());
            } else if let (Some(seed), Some(false)) = (other.seed, other.number_confirmed)
                && other.seed != best.seed
            {
                best.review(format!("another code was made with the number {seed}"));
            }
        }
        best.describe(entries);
        best
    }

    fn with_code(
        &self,
        position: Option<usize>,
        entry: &Entry,
        code: &str,
        replayed: &Replayed,
    ) -> GradedStudent {
        let mut student = GradedStudent {
            code: Some(code.to_owned()),
            seed: replayed.seed,
            why: String::new(),
            needs_review: false,
            ..without_code(entry)
        };
        let Some(seed) = replayed.seed.filter(|_| replayed.refused.is_none()) else {
            // Give 0 points only for a readable code. A student who pasted the exercise's link, or half of a
            // code, may well have solved the exercise.
            let status = match replayed.seed {
                Some(_) => GradeStatus::NotSolved,
                None if is_exercise(code) => GradeStatus::NoCode,
                None => GradeStatus::Undecided,
            };
            let why = match link::unpack(code) {
                Err(LinkError::Cut) => "the end of the code is missing",
                Err(LinkError::Damaged) => {
                    "the code is damaged: a character is missing or was changed"
                }
                _ => replayed.refused.as_deref().unwrap_or_default(),
            };
            return student.refused(status, why);
        };
        if self.own_seed && position.is_none() {
            student.notes.push(format!("made with the number {seed}"));
        } else if self.own_seed {
            let owner = self
                .owners
                .get(&seed)
                .filter(|owner| Some(**owner) != position);
            // A group may use the number of any member.
            let is_members = owner.is_some_and(|owner| entry.owners.contains(owner));
            let check = if is_members {
                Check::Matches
            } else {
                entry.number.check(seed)
            };
            let owner = owner.map(|owner| &self.class.matched.students[*owner].entries[0]);
            student.number_confirmed = Some(check == Check::Matches);
            match (check, owner) {
                (Check::Matches, _) => {}
                (Check::Differs, _) => {
                    let status = if self.doubts_numbers {
                        GradeStatus::Undecided
                    } else {
                        GradeStatus::NotSolved
                    };
                    student.same_as = owner.map(|owner| owner.label.clone());
                    return student.refused(status, &other_number(entry, seed));
                }
                (Check::Unknown, Some(owner)) if entry.is_unmatched_file() => {
                    let why = format!(
                        "“{}” has the number {seed} too: is this one student?",
                        owner.label
                    );
                    return student.refused(GradeStatus::Undecided, &why);
                }
                (Check::Unknown, Some(owner)) if !entry.number.is_in_row(seed) => {
                    student.same_as = Some(owner.label.clone());
                    let why = format!("made with the number {seed}, which is another student's");
                    return student.refused(GradeStatus::Undecided, &why);
                }
                (Check::Unknown, _) => {
                    student.notes.push("number not checked".into());
                    // Ask for a review only if other students' numbers are known. Otherwise one warning
                    // covers the whole class.
                    student.needs_review = self.knows_numbers;
                }
            }
        }
        self.set_tasks(&mut student, &vec![code; replayed.tasks.len()]);
        student
    }

    /// Sets the student's tasks, status and points. `codes` has the code that counts for each task.
    fn set_tasks(&self, student: &mut GradedStudent, codes: &[&str]) {
        let results = codes
            .iter()
            .enumerate()
            .map(|(task, code)| &self.replayed[*code].tasks[task]);
        let results: Vec<&TaskResult> = results.collect();
        student.tasks.clear();
        // Tasks that all state 0 points share the total equally.
        let weight = |task: &TaskResult| {
            if results.iter().all(|task| task.points_max == 0) {
                1
            } else {
                task.points_max
            }
        };
        let all = results.iter().copied().map(weight).sum();
        let mut earned = 0;
        for (task, code) in results.iter().zip(codes) {
            let solved = task.solved.as_ref().ok().filter(|_| !task.by_itself);
            let why = task.solved.as_ref().err().map(|why| printed(why));
            let share = solved.map_or(0, |_| weight(task));
            earned += share;
            student.tasks.push(GradedTask {
                solved: solved.is_some(),
                code: (*code).to_owned(),
                points: self.total.share(share, all),
                at_us: solved.map(|solved| solved.at_us),
                actions: solved.map(|solved| solved.actions),
                why: if task.by_itself {
                    BY_ITSELF.into()
                } else {
                    why.unwrap_or_default()
                },
            });
        }
        let open = (1..).zip(&student.tasks).filter(|(_, task)| !task.solved);
        let reasons: Vec<String> = open
            .map(|(number, task)| match student.tasks.len() {
                1 => task.why.clone(),
                _ => format!("task {number}: {}", task.why),
            })
            .collect();
        student.why = reasons.join("; ");
        student.status = match reasons.len() {
            0 => GradeStatus::Solved,
            _ if results.iter().any(|task| task.by_itself || task.undecided) => {
                GradeStatus::Undecided
            }
            open if open < student.tasks.len() => GradeStatus::PartlySolved,
            _ => GradeStatus::NotSolved,
        };
        if student.status == GradeStatus::Undecided {
            student.needs_review = true;
        } else {
            student.points = Some(self.total.share(earned, all));
        }
        if results.iter().any(|task| task.by_itself) {
            student.review("not the student's fault: decide the points yourself".into());
        }
    }
}

/// Returns the reason for refusing a code that was made with another number than the student's.
fn other_number(entry: &Entry, seed: u64) -> String {
    let is_elsewhere = !entry.owners.is_empty() || entry.words.contains(&seed.to_string());
    match &entry.number {
        Number::Cell(own) if is_elsewhere => {
            format!("made with the number {seed}, but this student's number is {own}")
        }
        _ => format!("made with the number {seed}, which is not in this line"),
    }
}
