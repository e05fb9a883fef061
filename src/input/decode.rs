//! Turns bytes into text. A byte order mark chooses the encoding and is dropped, and all else is UTF-8.
//!
//! Each of these functions links the large tables of `encoding_rs`. So the wasm modules that a figure loads must not
//! call them, and get their text from JavaScript.

use std::borrow::Cow;
use std::error::Error;
use std::fmt;
use std::io::{self, Cursor, ErrorKind, Read};

use encoding_rs::{Decoder, DecoderResult, Encoding, UTF_8};

/// The number of bytes that a stream decodes at once.
const CHUNK_BYTES: usize = 1 << 16;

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

/// Returns a stream of a file's text in UTF-8, which fails at a zero byte and at invalid UTF-16. Invalid UTF-8 passes
/// through, so that the reader can say where it is.
pub fn decode_stream(source: impl Read) -> impl Read {
    Decoded {
        source,
        utf_16: None,
        chunk: Cursor::default(),
        has_begun: false,
        has_ended: false,
    }
}

/// `encoding_rs_io` would replace invalid UTF-16, and two damaged keys of a history would then be equal.
struct Decoded<R> {
    source: R,
    utf_16: Option<Decoder>,
    chunk: Cursor<Vec<u8>>,
    has_begun: bool,
    has_ended: bool,
}

impl<R: Read> Decoded<R> {
    fn next_chunk(&mut self) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::with_capacity(CHUNK_BYTES);
        let length = self
            .source
            .by_ref()
            .take(CHUNK_BYTES as u64)
            .read_to_end(&mut bytes)?;
        self.has_ended = length < CHUNK_BYTES;
        if !self.has_begun
            && let Some((encoding, mark_bytes)) = Encoding::for_bom(&bytes)
        {
            bytes.drain(..mark_bytes);
            self.utf_16 = (encoding != UTF_8).then(|| encoding.new_decoder_without_bom_handling());
        }
        self.has_begun = true;
        if let Some(decoder) = &mut self.utf_16 {
            let room = decoder.max_utf8_buffer_length_without_replacement(bytes.len());
            let mut text = String::with_capacity(room.expect("a chunk is small"));
            let (result, _) =
                decoder.decode_to_string_without_replacement(&bytes, &mut text, self.has_ended);
            if result != DecoderResult::InputEmpty {
                return Err(NotTextError.into());
            }
            bytes = text.into_bytes();
        }
        if bytes.contains(&0) {
            return Err(NotTextError.into());
        }
        Ok(bytes)
    }
}

impl<R: Read> Read for Decoded<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        if self.chunk.position() == self.chunk.get_ref().len() as u64 && !self.has_ended {
            self.chunk = Cursor::new(self.next_chunk()?);
        }
        self.chunk.read(into)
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
    fn damaged_utf_16_is_refused_by_both_strict_readers() {
        // Half a surrogate pair, in the middle and at the end, and half a code unit.
        for end in [&b"\x00\xd8b\0"[..], b"\x00\xd8", b"b"] {
            for length in [1, CHUNK_BYTES / 2 - 2, CHUNK_BYTES] {
                let bytes = [b"\xff\xfe", &b"a\0".repeat(length)[..], end].concat();
                assert_eq!(decode(&bytes), Err(NotTextError));
                assert_eq!(streamed(&bytes), None);
            }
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
