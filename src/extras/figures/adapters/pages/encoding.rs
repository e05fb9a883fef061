//! Decodes a page, and encodes its copy in the same way. So all bytes around the blocks stay the same.

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};

use super::page::with_references;

/// The encoding of a page. A byte order mark counts as a part of the page's text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum PageEncoding {
    Utf8,
    Utf16LittleEndian,
    Utf16BigEndian,
    /// Any older encoding. It is read as Windows-1252, which has a character for every byte, and so loses none.
    Unknown,
}

impl PageEncoding {
    pub(crate) fn of(bytes: &[u8]) -> Self {
        match bytes {
            [0xff, 0xfe, ..] => Self::Utf16LittleEndian,
            [0xfe, 0xff, ..] => Self::Utf16BigEndian,
            _ if str::from_utf8(bytes).is_ok() => Self::Utf8,
            _ => Self::Unknown,
        }
    }

    /// Returns the text, unless it is damaged UTF-16 or has a zero byte.
    pub(crate) fn decode(self, bytes: &[u8]) -> Option<String> {
        let encoding: &Encoding = match self {
            Self::Utf8 => UTF_8,
            Self::Utf16LittleEndian => UTF_16LE,
            Self::Utf16BigEndian => UTF_16BE,
            Self::Unknown => WINDOWS_1252,
        };
        let text = encoding.decode_without_bom_handling_and_without_replacement(bytes)?;
        (!text.contains('\0')).then(|| text.into_owned())
    }

    /// Prepares new markup for the page. If the encoding is unknown, only ASCII is safe, so `é` becomes `&#233;`.
    pub(crate) fn make_encodable(self, markup: String) -> String {
        if self == Self::Unknown {
            return with_references(&markup, |sign| !sign.is_ascii());
        }
        markup
    }

    pub(crate) fn encode(self, text: &str) -> Vec<u8> {
        match self {
            Self::Utf8 => text.into(),
            Self::Utf16LittleEndian => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            Self::Utf16BigEndian => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            Self::Unknown => {
                let (bytes, ..) = WINDOWS_1252.encode(text);
                bytes.into_owned()
            }
        }
    }
}
