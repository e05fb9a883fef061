//! Turns bytes into text. A byte order mark chooses the encoding and is dropped, and all else is UTF-8.
//!
//! Each of these functions links the large tables of `encoding_rs`. So the wasm modules that a figure loads must not
//! call them, and get their text from JavaScript.

use std::borrow::Cow;
use std::error::Error;
use std::fmt;
use std::io::{self, ErrorKind, Read};

use encoding_rs::UTF_8;
use encoding_rs_io::DecodeReaderBytesBuilder;

/// The error for invalid bytes, and for a zero byte, which UTF-16 without a mark has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotTextError;

/// Returns the text of a file.
///
/// # Errors
/// If the text is invalid.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, NotTextError> {
    let (text, _, had_errors) = UTF_8.decode(bytes);
    if had_errors || text.contains('\0') {
        return Err(NotTextError);
    }
    Ok(text)
}

/// Returns the text of a file, with U+FFFD for invalid bytes. Different words may thus become equal.
pub fn decode_lossy(bytes: &[u8]) -> Cow<'_, str> {
    let (text, ..) = UTF_8.decode(bytes);
    text
}

/// Returns a stream of a file's text in UTF-8, which fails at a zero byte. Invalid UTF-8 passes through, so that the
/// reader can say where it is.
pub fn decode_stream(source: impl Read) -> impl Read {
    let mut builder = DecodeReaderBytesBuilder::new();
    WithoutZeros(builder.strip_bom(true).utf8_passthru(true).build(source))
}

struct WithoutZeros<R>(R);

impl<R: Read> Read for WithoutZeros<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let length = self.0.read(into)?;
        if into[..length].contains(&0) {
            return Err(NotTextError.into());
        }
        Ok(length)
    }
}

impl fmt::Display for NotTextError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("this is not UTF-8 text; save it as UTF-8, or in Excel as “CSV UTF-8”")
    }
}

impl Error for NotTextError {}

impl From<NotTextError> for io::Error {
    fn from(error: NotTextError) -> Self {
        Self::new(ErrorKind::InvalidData, error)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn streamed(bytes: &[u8]) -> Option<String> {
        io::read_to_string(decode_stream(bytes)).ok()
    }

    #[test]
    fn a_mark_chooses_the_encoding_and_is_dropped() {
        // The characters take one to four bytes in UTF-8, so some buffers end within one.
        let text = "a\u{e9}\u{20ac}\u{fffd}\u{1f600}b".repeat(20_000);
        let marked = format!("\u{feff}{text}");
        let [little, big] = [u16::to_le_bytes, u16::to_be_bytes]
            .map(|order| marked.encode_utf16().flat_map(order).collect::<Vec<_>>());
        for bytes in [text.as_bytes(), marked.as_bytes(), &little, &big] {
            assert!(decode(bytes).is_ok_and(|decoded| decoded == text));
            assert_eq!(decode_lossy(bytes), text);
            assert!(streamed(bytes).is_some_and(|decoded| decoded == text));
        }
    }

    #[test]
    fn no_encoding_is_guessed() {
        for (bytes, lossy) in [(b"Zo\xeb ", "Zo\u{fffd} "), (b"a\0b\0", "a\0b\0")] {
            assert_eq!(decode(bytes), Err(NotTextError));
            assert_eq!(streamed(bytes), None);
            assert_eq!(decode_lossy(bytes), lossy);
        }
    }
}
