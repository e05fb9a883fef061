//! The result of one student.

use raftarium_input::plain::counted;
use raftarium_runs::lesson::is_exercise;
use raftarium_text::printable::printed;
use raftarium_text::seconds;
use serde::Serialize;

use super::entry::Entry;
use super::files::Unread;
use super::matching::Student;
use super::points::Points;

/// The verdict on a student. The variants are ordered from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub(super) enum GradeStatus {
    /// The student has handed in no code, or only the link to the exercise. The points stay empty.
    NoCode,
    /// The code solves no task, or was refused because it belongs to another exercise, seed or student
    /// number. The student gets 0 points.
    NotSolved,
    /// The teacher must decide. The points stay empty.
    Undecided,
    /// The code solves some of the tasks, but not all.
    PartlySolved,
    /// The code solves every task.
    Solved,
}

/// The result of one student.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub(super) struct GradedStudent {
    pub(super) name: String,
    /// The student's cell in the column of student numbers, or an empty text.
    pub(super) number: String,
    pub(super) status: GradeStatus,
    /// The points awarded to the student. They are absent if there is no code or the teacher must decide.
    #[cfg_attr(target_family = "wasm", tsify(type = "number | undefined"))]
    pub(super) points: Option<Points>,
    /// The reason why the exercise is not solved, or an empty text.
    pub(super) why: String,
    /// The result of each task. Empty if the student has no code, or the code was refused.
    pub(super) tasks: Vec<GradedTask>,
    /// The student's best hand-in code, on which the result is based.
    pub(super) code: Option<String>,
    /// The seed of the graded code. If each student has their own cluster, this is the student number that
    /// the code was made with.
    pub(super) seed: Option<u64>,
    /// True if the code was made with this student's number, and false if that is not so or is not known. It
    /// is absent if all students have the same cluster, or if the student has no readable code for this
    /// exercise.
    pub(super) number_confirmed: Option<bool>,
    /// The label of another student whose code has the same number or the same actions, or to whom this
    /// code's number belongs.
    pub(super) same_as: Option<String>,
    pub(super) notes: Vec<String>,
    /// True if the teacher should look at this student before the grades are published.
    pub(super) needs_review: bool,
    /// The name of the student in a file of answers.
    pub(super) key: String,
    /// The keys under which the file of answers has points for this student.
    pub(super) entered_as: Vec<String>,
    /// The submissions that count for this student.
    pub(super) handed_in: Vec<HandedIn>,
    /// The positions of the students for whom the graded submission counts, if it was matched.
    #[serde(skip)]
    pub(super) owners: Vec<usize>,
    /// True if this is just a file, so that another row may be the same student's.
    #[serde(skip)]
    pub(super) is_unmatched_file: bool,
    /// The name with further details, such as the student number.
    pub(super) label: String,
    /// The student's row in the main table.
    #[serde(skip)]
    pub(super) row: Option<usize>,
    /// The student's cell in the column of points of the earlier output, unless that mark is dropped.
    #[serde(skip)]
    pub(super) earlier_mark: String,
}

/// A submission as the teacher sees it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub(super) struct HandedIn {
    /// The name of the submission in a file of answers.
    key: String,
    pub(super) path: String,
    /// The beginning of the text, or the reason why the file was not read.
    text: String,
    /// True if the submission was matched with the student, and false if it is the student's own row.
    matched: bool,
}

/// The result of one task for one student.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub(super) struct GradedTask {
    pub(super) solved: bool,
    /// The task's share of the points, or 0 if it is not solved.
    #[cfg_attr(target_family = "wasm", tsify(type = "number"))]
    pub(super) points: Points,
    /// The time at which the goal was reached, in microseconds.
    pub(super) at_us: Option<u64>,
    pub(super) actions: Option<u64>,
    /// The student's best code for this task.
    pub(super) code: String,
    /// The reason why the task is not solved, or an empty text.
    pub(super) why: String,
}

impl GradedStudent {
    pub(super) fn solved_tasks(&self) -> usize {
        self.tasks.iter().filter(|task| task.solved).count()
    }

    /// Returns the result in words, such as “solved at 0.559737 s with 2 actions”.
    pub(super) fn verdict(&self) -> String {
        let solved = self.solved_tasks();
        let tasks = format!("solved {solved} of {} tasks", self.tasks.len());
        match (self.status, &self.tasks[..]) {
            (GradeStatus::Solved, [task]) => format!(
                "solved at {} with {}",
                seconds(task.at_us.unwrap_or_default()),
                counted(task.actions.unwrap_or_default(), "action")
            ),
            (GradeStatus::Solved, _) => tasks,
            (GradeStatus::PartlySolved, _) => format!("{tasks}: {}", self.why),
            (GradeStatus::Undecided, _) => {
                format!("your decision: {}", self.why)
            }
            _ => format!("not solved: {}", self.why),
        }
    }

    /// Lists the student's submissions, and adds the notes that they call for.
    pub(super) fn describe(&mut self, entries: &[Entry]) {
        for entry in entries.iter().filter(|entry| entry.is_submission()) {
            self.handed_in.push(HandedIn {
                key: entry.key.clone(),
                path: entry.path.clone(),
                text: entry
                    .unread
                    .map_or_else(|| entry.excerpt.clone(), |unread| format!("({unread})")),
                matched: !entry.owners.is_empty() && entry.key != entries[0].key,
            });
            if let Some(status) = entry.status.as_ref().or(entries[0].status.as_ref()) {
                self.review(format!("the platform says “{status}”"));
            }
            if let Some(caution) = entry.caution {
                self.review(caution.note(&entry.path));
            }
            // The file may hold a better solution than the graded one.
            if self.code.is_some() && self.status != GradeStatus::Solved {
                if let Some(unread) = entry.unread {
                    self.review(unread_file(entry, unread));
                } else if entry.codes.iter().all(|code| is_exercise(code))
                    && self.status != GradeStatus::NoCode
                {
                    self.review("another submission of this student has no code".into());
                }
            }
        }
        if self.owners.len() > 1 {
            self.notes
                .push(format!("handed in by a group of {}", self.owners.len()));
        }
    }

    /// Marks a student who may be listed twice, or who may be missing the points of a partner.
    pub(super) fn note_doubts(&mut self, student: &Student, class: &[Student], total: Points) {
        let identity = |other: usize| class[other].entries[0].identity();
        if let Some(other) = student.may_be {
            self.review(format!(
                "another list has “{}”: is this one student?",
                identity(other)
            ));
        }
        if let Some(sender) = student.named_by.filter(|_| self.points < Some(total)) {
            self.review(format!("the submission of “{}” names this student: if they worked together, enter the points", identity(sender)));
        }
    }

    /// Replaces the points by those that the teacher has entered, if any. `total` is the worth of the exercise.
    pub(super) fn enter(&mut self, entered: &[(String, Points)], total: Points) {
        let Some(points) = entered.iter().map(|(_, points)| *points).max() else {
            return;
        };
        self.notes.push(match self.points {
            Some(_) => format!("you entered the points, instead of {}", self.points_text()),
            None => "you entered the points".into(),
        });
        self.entered_as = entered.iter().map(|(key, _)| key.clone()).collect();
        // A better submission may have been added since.
        self.needs_review |= self.points > Some(points);
        self.points = Some(points);
        if entered.iter().any(|(_, other)| *other != points) {
            self.review("you entered different points for this student's submissions".into());
        }
        if points > total {
            self.review(format!("the exercise is worth only {}", total.text('.')));
        }
    }

    /// Adds a note for the teacher, and flags the student for review.
    pub(super) fn review(&mut self, note: String) {
        if !self.notes.contains(&note) {
            self.notes.push(note);
        }
        self.needs_review = true;
    }

    /// Returns this result with the given status and reason, flagged for review, for a code that was refused.
    /// The points are 0 if the status is `NotSolved`, and otherwise stay empty.
    pub(super) fn refused(self, status: GradeStatus, why: &str) -> Self {
        Self {
            status,
            points: (status == GradeStatus::NotSolved).then(Points::default),
            why: printed(why),
            needs_review: true,
            ..self
        }
    }
}

fn unread_file(entry: &Entry, unread: Unread) -> String {
    if !entry.is_file() {
        return unread.to_string();
    }
    let name = entry.path.rsplit('/').next().unwrap_or_default();
    format!("“{name}” was not graded: {unread}")
}

pub(super) fn without_code(entry: &Entry) -> GradedStudent {
    let why = match entry.unread {
        Some(unread) => unread_file(entry, unread),
        None if entry.is_file() => "there is no code in this student's files".into(),
        None => "there is no code in this line".into(),
    };
    GradedStudent {
        name: entry.name.clone(),
        number: entry.number.cell().to_owned(),
        status: GradeStatus::NoCode,
        points: None,
        why,
        key: entry.key.clone(),
        entered_as: Vec::new(),
        handed_in: Vec::new(),
        owners: entry.owners.clone(),
        earlier_mark: String::new(),
        is_unmatched_file: entry.is_unmatched_file(),
        tasks: Vec::new(),
        code: None,
        seed: None,
        number_confirmed: None,
        same_as: None,
        notes: Vec::new(),
        needs_review: entry.has_answer,
        label: entry.label.clone(),
        row: entry.row,
    }
}
