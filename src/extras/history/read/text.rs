//! Finds the events in a text that is read in chunks.

use std::io::{self, Read};

use super::scan::{Found, Syntax, Token};
use super::{Form, HistoryError, Place, ReadError, Rows, Take, take_map};
#[cfg(feature = "edn")]
use super::{lines, utf_8};
use crate::History;

/// A text that is being read.
pub(super) struct Text<R> {
    source: R,
    /// The read buffer. The bytes at `from` and later have not been consumed yet.
    bytes: Vec<u8>,
    from: usize,
    /// True if the buffer holds all the remaining input.
    pub(super) whole: bool,
    /// The location in the text of the next unconsumed byte.
    pub(super) place: Place,
    /// The offset of the first byte after the last event that was taken.
    pub(super) taken_bytes: usize,
    around: Around,
    event_bytes_max: usize,
}

/// The state of the brackets that enclose the list of all events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Around {
    /// No enclosing bracket has been seen.
    None,
    /// The list is open, and this bracket closes it.
    Open(u8),
    Closed,
}

impl<R: Read> Text<R> {
    pub(super) fn new(source: R, event_bytes_max: usize) -> Self {
        Self {
            source,
            bytes: Vec::new(),
            from: 0,
            whole: false,
            place: Place {
                line: 1,
                column: 1,
                ..Place::default()
            },
            taken_bytes: 0,
            around: Around::None,
            event_bytes_max,
        }
    }

    /// Detects the format of the events, and advances to the first event.
    pub(super) fn begin(&mut self) -> Result<(), HistoryError> {
        self.fill()?;
        #[cfg(feature = "edn")]
        if self.has_lines()? {
            self.place.form = Form::Line;
            return Ok(());
        }
        if self.syntax()? == Syntax::Edn {
            self.place.form = Form::Edn;
        }
        Ok(())
    }

    /// True if the text has rows (one JSON object per operation) rather than separate call and completion
    /// events.
    pub(super) fn has_rows(&mut self) -> io::Result<bool> {
        while !self.whole && self.rest().len() < History::EVENT_BYTES_MAX {
            self.fill()?;
        }
        Ok(self.place.form == Form::Json && Rows::are_in(self.rest()))
    }

    /// Passes each event to `take`.
    pub(super) fn events(&mut self, take: Take) -> Result<(), HistoryError> {
        let syntax = match self.place.form {
            Form::Json => Syntax::Json,
            #[cfg(feature = "edn")]
            Form::Line => return self.lines(take),
            _ => Syntax::Edn,
        };
        // True if a tag has been read, but not yet the list or first event that it applies to.
        let mut tagged = false;
        loop {
            self.pass_blanks(syntax)?;
            if self.around == Around::None && self.place.last_line == 0 {
                if let Ok(Some(lexeme)) = syntax.token(self.rest(), self.whole)
                    && lexeme.token == Token::Tag
                {
                    self.advance(lexeme.length);
                    tagged = true;
                    continue;
                }
                if self.enter() {
                    tagged = false;
                    continue;
                }
            }
            match syntax.form(self.rest(), self.whole) {
                Ok(Found::Form { start, end }) => {
                    self.advance(start);
                    if self.around == Around::Closed {
                        let cause = "there is more text after the list of events";
                        return Err(self.malformed(ReadError::of_event(cause)));
                    }
                    if end - start > self.event_bytes_max {
                        return Err(self.too_long());
                    }
                    let taken = take_map(self.place, &self.rest()[..end - start], take);
                    taken.map_err(|error| self.malformed(error))?;
                    self.pass_event(end - start);
                    tagged = false;
                }
                Ok(Found::Passed(length)) => self.advance(length),
                Ok(Found::Unfinished) => self.fill_event()?,
                Ok(Found::Nothing) if !self.whole => self.fill()?,
                Ok(Found::Nothing) if tagged => {
                    let error = ReadError::of_event("a tag has no value after it");
                    return Err(self.malformed(error));
                }
                Ok(Found::Nothing) => break,
                Ok(Found::Close(at)) => {
                    self.advance(at);
                    let close = self.rest()[0];
                    if self.around != Around::Open(close) {
                        let cause = format!("a {} has no opening bracket", char::from(close));
                        return Err(self.malformed(ReadError::of_event(cause)));
                    }
                    self.around = Around::Closed;
                    self.advance(1);
                }
                Err(error) => return Err(self.malformed(error)),
            }
        }
        if let Around::Open(close) = self.around {
            let cause = format!(
                "the list of events is not closed: a {} is missing; was the text cut off?",
                char::from(close)
            );
            return Err(self.malformed(ReadError::of_event(cause)));
        }
        Ok(())
    }

    /// True if the text has the [lines] of Jepsen's `history.txt` or of its log.
    #[cfg(feature = "edn")]
    fn has_lines(&mut self) -> io::Result<bool> {
        loop {
            let text = self.rest().trim_ascii_start();
            // These characters begin a list, a map, a comment or a tag, so the text is JSON or EDN.
            if text
                .first()
                .is_some_and(|first| b"[({#;/^'\"".contains(first))
            {
                return Ok(false);
            }
            let mut lines = text.split(|&byte| byte == b'\n');
            if lines.any(|line| lines::written(&String::from_utf8_lossy(line)).is_some()) {
                return Ok(true);
            }
            if self.whole || text.len() > History::EVENT_BYTES_MAX {
                return Ok(false);
            }
            self.fill()?;
        }
    }

    /// Reads one event per line, and skips lines that hold no event. Only in a log may such a line lack its end: in a
    /// plain history, it is cut off, or holds events that were appended in another encoding.
    #[cfg(feature = "edn")]
    fn lines(&mut self, take: Take) -> Result<(), HistoryError> {
        let mut is_log = false;
        loop {
            let end = self.rest().iter().position(|&byte| byte == b'\n');
            let Some(end) = end.or(self.whole.then_some(self.rest().len())) else {
                self.fill_event()?;
                continue;
            };
            let line = String::from_utf8_lossy(&self.rest()[..end]).into_owned();
            let is_last = end == self.rest().len();
            if let Some(written) = lines::written(&line) {
                // The other lines of a log may have any bytes.
                if let Err(error) = utf_8(&self.rest()[..end]) {
                    return Err(self.malformed(error));
                }
                take(self.place, &written).map_err(|error| self.malformed(error))?;
                is_log |= line.split_whitespace().next() != written.get("process");
                self.pass_event(end);
            } else if is_last && !is_log && !line.trim().is_empty() {
                let cause = "the last line is no event; was the text cut off?";
                return Err(self.malformed(ReadError::of_event(cause)));
            } else {
                self.advance(end);
            }
            if is_last {
                return Ok(());
            }
            self.advance(1);
        }
    }

    /// Detects the language of the text, and advances to the first event or its tags.
    fn syntax(&mut self) -> Result<Syntax, HistoryError> {
        // The line of the first `;` comment, which JSON does not allow.
        let mut comment = None;
        loop {
            // Skip blanks by the rules of EDN, which also cover those of JSON.
            let passed = self.pass_blanks(Syntax::Edn)?;
            comment = comment.or(passed);
            if self.around == Around::None && self.enter() {
                continue;
            }
            match (Syntax::of(self.rest(), self.whole), comment) {
                (Some(Syntax::Json), Some(line)) => {
                    self.place.line = line;
                    let error = ReadError::of_event("a comment in JSON begins with //, not with ;");
                    return Err(self.malformed(error));
                }
                (Some(syntax), _) => return Ok(syntax),
                (None, _) => self.fill_event()?,
            }
        }
    }

    /// Skips white space and comments of any length. Returns the line of the first `;` comment.
    pub(super) fn pass_blanks(&mut self, syntax: Syntax) -> io::Result<Option<usize>> {
        let mut comment = None;
        loop {
            let blanks = Syntax::Json.blanks(self.rest(), self.whole);
            self.advance(blanks);
            match self.rest() {
                [] if self.whole => return Ok(comment),
                // Read more input, which may continue this comment.
                [] | [b'/'] | [b'/', b'*', ..] if !self.whole => self.fill()?,
                [b';', ..] if syntax == Syntax::Edn => {
                    comment = comment.or(Some(self.place.line));
                    self.pass_line()?;
                }
                [b'/', b'/', ..] => self.pass_line()?,
                _ => return Ok(comment),
            }
        }
    }

    /// Skips the rest of the current line.
    fn pass_line(&mut self) -> io::Result<()> {
        loop {
            let rest = self.rest();
            let end = rest.iter().position(|&byte| byte == b'\n');
            let length = end.unwrap_or(rest.len());
            self.advance(length);
            if end.is_some() || self.whole {
                return Ok(());
            }
            self.fill()?;
        }
    }

    /// Consumes the bracket that opens the list of events. Returns false if the next byte is not such a
    /// bracket.
    fn enter(&mut self) -> bool {
        self.around = match self.rest().first() {
            Some(b'[') => Around::Open(b']'),
            Some(b'(') => Around::Open(b')'),
            _ => return false,
        };
        self.advance(1);
        true
    }

    /// Consumes an event of `length` bytes, and records its line as that of the previous event.
    pub(super) fn pass_event(&mut self, length: usize) {
        self.place.last_line = self.place.line;
        self.advance(length);
        self.taken_bytes = self.place.offset;
    }

    /// Adds the line and column to an error in the next event.
    fn malformed(&mut self, error: ReadError) -> HistoryError {
        let is_shared = self.place.column_if_shared().is_some();
        self.advance(error.at.unwrap_or(0));
        let Place { line, column, .. } = self.place;
        let is_known = error.at.is_some() && column > 1;
        HistoryError::Malformed {
            line,
            column: (is_known || is_shared).then_some(column),
            field: error.field,
            fault: error.what,
        }
    }

    fn too_long(&self) -> HistoryError {
        let bytes_max = self.event_bytes_max;
        self.place.error(ReadError::of_event(format!(
            "one event has more than {bytes_max} bytes; is a bracket or a \" missing?"
        )))
    }

    /// Reads more of an event, unless it is too long already.
    pub(super) fn fill_event(&mut self) -> Result<(), HistoryError> {
        if self.rest().len() > self.event_bytes_max {
            return Err(self.too_long());
        }
        Ok(self.fill()?)
    }

    pub(super) fn rest(&self) -> &[u8] {
        &self.bytes[self.from..]
    }

    /// Drops the consumed bytes from the buffer, and reads the next chunk.
    fn fill(&mut self) -> io::Result<()> {
        self.bytes.drain(..self.from);
        self.from = 0;
        // An unfinished event is scanned again after each chunk, so chunks must not be much shorter than it.
        let chunk_bytes = self.event_bytes_max / 16;
        let mut chunk = self.source.by_ref().take(chunk_bytes as u64);
        self.whole = chunk.read_to_end(&mut self.bytes)? < chunk_bytes;
        Ok(())
    }

    /// Consumes `length` bytes, and updates the line and column.
    pub(super) fn advance(&mut self, length: usize) {
        let bytes = &self.bytes[self.from..self.from + length];
        let lines = bytes.split(|&byte| byte == b'\n').count() - 1;
        let last = bytes.iter().rposition(|&byte| byte == b'\n');
        let rest = &bytes[last.map_or(0, |at| at + 1)..];
        // Count characters: in UTF-8, each has exactly one byte that is not a continuation byte.
        let characters = rest.iter().filter(|&&byte| byte & 0xc0 != 0x80).count();
        self.place.line += lines;
        self.place.column = characters + if lines == 0 { self.place.column } else { 1 };
        self.place.offset += length;
        self.from += length;
    }
}
