//! Reads the table of logs with which a story may open. `crate::tables` parses it, and this module fits it to the names.
//!
//! ```text
//! replicas: A B C               A: 1
//! C: 1 1             becomes    B: empty
//! A: 1                          C: 1 1
//! ```
//!
//! Without `replicas:`, the rows themselves name the replicas.

use raftarium_sentence::sentence;

use super::{Script, syntax_error};
use crate::story::tokens::quote;
use crate::story::{StoryDoubt, StoryError};
use crate::tables::{Reading, Row};

const FIRST_INDEX_MAX: usize = 1_000;

impl Script {
    /// Reads the table's lines, each of which comes with its number in the story.
    pub(super) fn read_table(&mut self, lines: &[(usize, &str)]) -> Result<(), StoryError> {
        let Some(&(first_number, _)) = lines.first() else {
            return Ok(());
        };
        self.table_line = first_number;
        // `first index: 5` alone gives no logs. It only hides the earlier entries in the pictures.
        if let [(_, only_line)] = lines
            && let Some(index) = first_index_in(only_line)
        {
            self.first_index = index;
            return Ok(());
        }

        let reading = self.parse_table(&at_their_numbers(lines))?;
        self.adopt_table(reading)
    }

    /// Makes the table the story's opening, and warns of anything doubtful in it.
    fn adopt_table(&mut self, reading: Reading) -> Result<(), StoryError> {
        let Reading { mut table, doubts } = reading;
        if self.names.is_empty() {
            self.names = table.rows.iter().map(|row| row.name.clone()).collect();
        } else {
            table.rows = self.row_for_each_name(&table.rows)?;
        }
        self.doubts.extend(doubts.iter().map(StoryDoubt::from));
        // A row such as `B: ?` has no log.
        for unknown in table.rows.iter().filter(|row| row.log.is_none()) {
            self.doubts.push(StoryDoubt {
                line: None,
                message: sentence!(unknown_log, name = unknown.name),
            });
        }
        self.first_index = table.first_index;
        self.table = Some(table);
        Ok(())
    }

    /// Returns the table with the parser's warnings.
    ///
    /// An unknown setting such as `timeout: 150` looks like a row. So the errors here and in `row_for_each_name` add that
    /// stories have no timers.
    fn parse_table(&self, text: &str) -> Result<Reading, StoryError> {
        let error = match text.parse::<Reading>() {
            Ok(reading) => return Ok(reading),
            Err(error) => error,
        };
        // A table needs a row, but a story may have only `replicas:` and `term: 4`. So try again with an empty log.
        if let Some(name) = self.names.first()
            && let Ok(reading) = format!("{text}\n{}: empty", quote(name)).parse()
        {
            return Ok(reading);
        }
        let mistake =
            sentence!(syntax_neither, reason = error.text).then(sentence!(syntax_no_timers));
        Err(syntax_error(error.line.max(self.table_line), mistake))
    }

    /// Returns the rows in the order of `replicas:`. A replica without a row gets an empty log.
    fn row_for_each_name(&self, given: &[Row]) -> Result<Vec<Row>, StoryError> {
        if let Some(row) = given.iter().find(|row| !self.names.contains(&row.name)) {
            let mistake =
                sentence!(syntax_unnamed_log, name = row.name).then(sentence!(syntax_no_timers));
            return Err(syntax_error(self.table_line, mistake));
        }
        let mut rows = Vec::new();
        for name in &self.names {
            rows.push(match given.iter().find(|row| row.name == *name) {
                Some(row) => row.clone(),
                None => Row {
                    name: name.clone(),
                    log: Some(Vec::new()),
                    crashed: false,
                    leader: false,
                },
            });
        }
        Ok(rows)
    }
}

/// Reads a line such as `first index: 5`.
fn first_index_in(line: &str) -> Option<usize> {
    let line = line.to_ascii_lowercase();
    let index = line.strip_prefix("first index:")?.trim().parse().ok()?;
    (1..=FIRST_INDEX_MAX).contains(&index).then_some(index)
}

/// Joins the lines, with empty ones in the gaps, so that the parser's errors have the story's line numbers.
fn at_their_numbers(lines: &[(usize, &str)]) -> String {
    let mut padded = Vec::new();
    for &(number, line) in lines {
        padded.resize(number - 1, "");
        padded.push(line);
    }
    padded.join("\n")
}
