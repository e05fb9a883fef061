//! The questions for the teacher, as data and as text.

use std::fmt::Write as _;

use raftarium_input::plain::counted;
use raftarium_text::printable::printed;
use serde::Serialize;

use super::entry::{Caution, Detail};
use super::marker::Marker;
use super::matching::{Doubt, Question};
use super::student::GradedStudent;

/// A submission whose owner the teacher decides.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub(super) struct GradingQuestion {
    /// The result of the submission on its own. Its `key` names the submission in a file of answers.
    pub(super) submission: GradedStudent,
    /// The reason why the submission was not matched. It is empty if the teacher has overruled a match.
    pub(super) why: String,
    /// The keys of the students to whom the submission may belong, the likeliest first.
    likely: Vec<String>,
    /// The keys of the students that the teacher has chosen. It is absent while the question is open.
    pub(super) answer: Option<Vec<String>>,
}

impl GradingQuestion {
    /// Describes a question. While it is open, the likely students who could gain from it are flagged for review.
    pub(super) fn new(
        question: &Question,
        marker: &Marker,
        students: &mut [GradedStudent],
    ) -> Self {
        let mut submission = marker.on_its_own(&question.entries);
        question.key().clone_into(&mut submission.key);
        if let Some(name) = question.folder_name() {
            (submission.name, submission.label) = (printed(name), printed(name));
        }
        for likely in question.likely.iter().filter(|_| question.answer.is_none()) {
            let student = &mut students[*likely];
            if student.points.is_none_or(|points| points < marker.total) {
                student.review(format!(
                    "the open question “{}” may concern this student",
                    submission.label
                ));
            }
        }
        let keys = |chosen: &Vec<usize>| {
            chosen
                .iter()
                .map(|student| students[*student].key.clone())
                .collect()
        };
        Self {
            submission,
            why: question.doubt.map_or_default(reason),
            likely: keys(&question.likely),
            answer: question.answer.as_ref().map(keys),
        }
    }
}

fn reason(doubt: Doubt) -> String {
    match doubt {
        Doubt::Unknown => "not found in the table".into(),
        Doubt::Nameless => "there is no name, and a code with this number may be a copy".into(),
        Doubt::SimilarName => "not found in the table, which has a similar name".into(),
        Doubt::Namesakes => "this fits more than one student".into(),
        Doubt::SeveralSenders => "another submission has this name, but another identifier".into(),
        Doubt::Conflict => "the names and identifiers point to different students".into(),
        Doubt::Differs(detail) => format!(
            "not found in the table: the closest student has another {}",
            detail.noun()
        ),
    }
}

impl Caution {
    /// Returns the note on the submission with this path.
    pub(super) fn note(self, path: &str) -> String {
        match self {
            Self::Differs(detail) => format!("handed in with another {}", detail.noun()),
            Self::MayBeDate => format!("a number in “{path}” may be a date or a student number"),
            Self::OnlyFolder => format!("only the folder of “{path}” names this student"),
            Self::SameName => "the table has this name too: is this one student?".into(),
        }
    }
}

impl Detail {
    fn noun(self) -> &'static str {
        match self {
            Self::Name => "name",
            Self::Number => "student number",
            Self::Email => "email address",
            Self::Login => "login",
            Self::Id => "id on the platform",
        }
    }
}

/// Lists open questions, and says how to answer them.
pub(super) fn text(open: &[&GradingQuestion]) -> String {
    let Some(first) = open.first() else {
        return String::new();
    };
    let quoted = |key: &String| serde_json::to_string(key).unwrap_or_default();
    let mut text = format!(
        "{}. A submission counts for no student until you say whose it is:\n",
        counted(open.len(), "open question")
    );
    for GradingQuestion {
        submission,
        why,
        likely,
        ..
    } in open
    {
        let _ = writeln!(
            text,
            "  {} ({}): {why}",
            quoted(&submission.key),
            submission.label
        );
        if submission.handed_in.len() > 1 {
            let files = submission.handed_in.iter().map(|file| {
                file.path
                    .strip_prefix(&submission.key)
                    .unwrap_or(&file.path)
            });
            let _ = writeln!(text, "    files: {}", files.collect::<Vec<_>>().join(", "));
        }
        let _ = write!(text, "    {}", submission.verdict());
        for note in &submission.notes {
            let _ = write!(text, "; {note}");
        }
        if submission.points.is_some() {
            let _ = write!(text, "; would earn {}", submission.points_text());
        }
        if !likely.is_empty() {
            let likely: Vec<String> = likely.iter().map(quoted).collect();
            let _ = write!(text, "\n    likely: {}", likely.join(" or "));
        }
        text.push('\n');
    }
    let key = quoted(&first.submission.key);
    let _ = writeln!(
        text,
        "Answer with --answers FILE, which holds {{\"submissions\": {{{key}: [\"NAME OR NUMBER\"]}}}}.\n\
         Write [] to ignore that submission, or [{key}] to give it a row of its own."
    );
    text
}
