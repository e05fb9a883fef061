//! The options of a grading.

use serde::Deserialize;

/// The teacher's choices. A column is named by its heading, or by its position such as `#3`. A column that is not
/// named is guessed from the headings and the values.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct GradingOptions {
    /// The column with the students' names.
    pub name: Option<String>,
    /// The column with the student numbers. An empty text means that no column has them.
    pub number: Option<String>,
    /// The column with the codes.
    pub code: Option<String>,
    /// The points that a student gets for solving the whole exercise, such as `10` or `2.5`.
    pub points: Option<String>,
    /// The column that gets the points. It is added if the table does not have it, except in a Moodle
    /// worksheet, where that is an error.
    pub into: Option<String>,
    /// True if a Canvas quiz report is to become a file for Canvas's gradebook.
    pub canvas: bool,
    /// The text of a file with the teacher's answers: the owners of submissions, points, and options. Its options
    /// apply where those above are not set.
    pub answers: Option<String>,
}

impl GradingOptions {
    /// Returns the option with this name, if a file of answers can hold it as a text.
    pub(super) fn text_mut(&mut self, name: &str) -> Option<&mut Option<String>> {
        match name {
            "name" => Some(&mut self.name),
            "number" => Some(&mut self.number),
            "code" => Some(&mut self.code),
            "points" => Some(&mut self.points),
            "into" => Some(&mut self.into),
            _ => None,
        }
    }
}
