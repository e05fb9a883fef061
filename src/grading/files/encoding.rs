//! Decodes the encodings that spreadsheets and archivers write.
//!
//! A file in an older encoding does not say which one it has. It is read in each, and the reading that looks most
//! like words wins. That is a guess, so the teacher always gets a warning with some of the words.

use std::io::Read as _;

/// The maximum number of bytes below 9 (control characters) in the first 1,024 bytes of a text file. A file
/// with more is taken to be binary.
const CONTROLS_MAX: usize = 8;
/// The number of bytes by which an encoding is chosen.
const SAMPLE_BYTES: usize = 1 << 13;
/// The characters for the bytes from 0x80 on. The Encoding Standard, and so every decoder of ours, lacks this code page.
const DOS_850: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐\
    └┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}";

/// The encodings of texts. The earlier of two equally good readings wins.
const OF_TEXTS: [Encoding; 8] = [
    WINDOWS_1252,
    Encoding::Narrow("Macintosh"),
    WINDOWS_1250,
    Encoding::Narrow("Windows-1251"),
    EUC_KR,
    GBK,
    SHIFT_JIS,
    BIG5,
];
/// The encodings of the names in a zip archive. Windows writes these names in an encoding of DOS.
pub(super) const OF_FILE_NAMES: [Encoding; 8] = [
    Encoding::Dos850,
    WINDOWS_1252,
    Encoding::Narrow("IBM866"),
    Encoding::Narrow("Windows-1251"),
    EUC_KR,
    GBK,
    SHIFT_JIS,
    BIG5,
];
const WINDOWS_1250: Encoding = Encoding::Narrow("Windows-1250");
const WINDOWS_1252: Encoding = Encoding::Narrow("Windows-1252");
// Each of these standards has its punctuation and its everyday characters in blocks of their own.
const EUC_KR: Encoding = Encoding::Wide("EUC-KR", |pair| {
    matches!(pair, [0xa1..=0xa3 | 0xb0..=0xc8, 0xa1..=0xfe])
});
const GBK: Encoding = Encoding::Wide("GBK", |pair| {
    matches!(pair, [0xa1..=0xa3 | 0xb0..=0xf7, 0xa1..=0xfe])
});
const SHIFT_JIS: Encoding = Encoding::Wide("Shift_JIS", |pair| {
    matches!(pair, [0x81..=0x83 | 0x88..=0x9f, 0x40..=0xfe])
});
const BIG5: Encoding = Encoding::Wide("Big5", |pair| {
    matches!(pair, [0xa1 | 0xa4..=0xc6, 0x40..=0xfe])
});

/// An encoding, with its label in the Encoding Standard.
#[derive(Clone, Copy, Debug)]
pub(super) enum Encoding {
    /// UTF-8 with a few wrong bytes.
    DamagedUtf8,
    Dos850,
    /// Each character has one byte.
    Narrow(&'static str),
    /// A character beyond ASCII has two bytes. The function is true for those of a common character.
    Wide(&'static str, fn([u8; 2]) -> bool),
}

/// Returns the text of a file without its byte order mark, and its encoding if that was guessed. Returns `None` if
/// the file is no text.
pub(super) fn decode(bytes: &[u8]) -> Option<(String, Option<Encoding>)> {
    let mut narrow = Vec::new();
    let mut reader = raftarium_input::utf_8(bytes).ok()?;
    reader.read_to_end(&mut narrow).ok()?;
    let controls = narrow.iter().take(1024).filter(|byte| **byte < b'\t');
    if narrow.starts_with(b"%PDF") || controls.count() > CONTROLS_MAX {
        return None;
    }
    let narrow = narrow
        .strip_prefix("\u{feff}".as_bytes())
        .unwrap_or(&narrow);

    if let Ok(text) = str::from_utf8(narrow) {
        return Some((text.to_owned(), None));
    }
    let encoding = Encoding::guess(narrow, &OF_TEXTS);
    Some((encoding.decode(narrow), Some(encoding)))
}

impl Encoding {
    /// Returns the likeliest encoding of bytes that are not valid UTF-8.
    pub(super) fn guess(bytes: &[u8], candidates: &[Self]) -> Self {
        let words = bytes.split_inclusive(|byte| *byte < b'0');
        let sample: Vec<u8> = words
            .filter(|word| !word.is_ascii())
            .flatten()
            .copied()
            .take(SAMPLE_BYTES)
            .collect();
        let as_utf_8 = String::from_utf8_lossy(&sample);
        let wrong = as_utf_8.matches(char::REPLACEMENT_CHARACTER).count();
        if as_utf_8
            .chars()
            .filter(|character| !character.is_ascii())
            .count()
            > 4 * wrong
        {
            return Self::DamagedUtf8;
        }
        let best = candidates
            .iter()
            .min_by_key(|encoding| encoding.oddities(&sample));
        best.copied().unwrap_or(Self::DamagedUtf8)
    }

    pub(super) fn decode(self, bytes: &[u8]) -> String {
        let text = match self {
            Self::DamagedUtf8 => None,
            Self::Dos850 => {
                let characters: Vec<char> = ('\0'..='\x7f').chain(DOS_850.chars()).collect();
                Some(
                    bytes
                        .iter()
                        .map(|byte| characters[usize::from(*byte)])
                        .collect(),
                )
            }
            Self::Narrow(label) | Self::Wide(label, _) => decode_as(label, bytes),
        };
        text.unwrap_or_else(|| String::from_utf8_lossy(bytes).into_owned())
    }

    /// Returns the encoding's name, with some words of a decoded text by which the teacher can check the guess.
    pub(super) fn with_examples(self, text: &str) -> String {
        const EXAMPLES_MAX: usize = 3;
        const EXAMPLE_BYTES_MAX: usize = 40;
        let name = match self {
            Self::DamagedUtf8 => "damaged UTF-8",
            Self::Dos850 => "code page 850",
            Self::Narrow(label) | Self::Wide(label, _) => label,
        };
        let is_damaged = text.contains(char::REPLACEMENT_CHARACTER);
        // The headings come first, so the last words are more likely to be names.
        let words = text
            .rsplit(|character: char| character.is_ascii() && !character.is_ascii_alphabetic())
            .filter(|word| {
                !word.is_ascii() && (!is_damaged || word.contains(char::REPLACEMENT_CHARACTER))
            });
        // Similar encodings agree on many letters. A word that has only those looks right even if the guess is wrong.
        let high: Vec<u8> = (0x80..=0xff).collect();
        let [western, central] = [WINDOWS_1252, WINDOWS_1250].map(|other| other.decode(&high));
        let common: String = western
            .chars()
            .zip(central.chars())
            .filter_map(|(one, other)| (one == other).then_some(one))
            .collect();
        let shows_guess = |word: &&str| {
            word.contains(|letter: char| !letter.is_ascii() && !common.contains(letter))
        };
        let examples: Vec<&str> = words
            .clone()
            .filter(shows_guess)
            .chain(words.filter(|word| !shows_guess(word)))
            .map(|word| &word[..word.floor_char_boundary(EXAMPLE_BYTES_MAX)])
            .take(EXAMPLES_MAX)
            .collect();
        format!("{name}, which gives “{}”", examples.join("”, “"))
    }

    /// Counts the places where this reading of some bytes does not look like words.
    fn oddities(self, bytes: &[u8]) -> usize {
        let Self::Wide(_, is_common) = self else {
            let text: Vec<char> = format!(" {} ", self.decode(bytes)).chars().collect();
            return text
                .array_windows()
                .filter(|window| is_odd(**window))
                .count();
        };
        let byte = |at: usize| bytes.get(at).copied().unwrap_or(b' ');
        let (mut odd, mut at, mut follows_letter) = (0, 0, false);
        while at < bytes.len() {
            if byte(at).is_ascii() {
                (follows_letter, at) = (byte(at).is_ascii_alphabetic(), at + 1);
                continue;
            }
            // An accented letter and its neighbour may look like such a character, but are within a Latin word.
            if follows_letter
                || byte(at + 2).is_ascii_lowercase()
                || !is_common([byte(at), byte(at + 1)])
            {
                odd += 2;
            }
            (follows_letter, at) = (false, at + 2);
        }
        odd
    }
}

/// True if a character is unlikely between its neighbours in a text of Latin or Cyrillic letters.
fn is_odd([before, character, after]: [char; 3]) -> bool {
    let is_latin = |letter: char| letter.is_alphabetic() && ('À'..='ž').contains(&letter);
    let breaks_case = character.is_uppercase()
        && (before.is_lowercase() || before.is_uppercase() && after.is_lowercase());
    match character {
        '\0'..='\x7f' | '\u{a0}' => false,
        '’' | '–' | '—' => !before.is_ascii() && !after.is_ascii(),
        '‘' | '„' | '«' | '¿' | '¡' | '€' | '№' => before.is_alphabetic(),
        '“' | '”' | '»' | '…' | '°' | 'º' | 'ª' => {
            after.is_alphabetic() && (before.is_alphabetic() || !after.is_ascii())
        }
        // Russian and Ukrainian letters do not share a word with Latin ones.
        'А'..='я' | 'Ё' | 'ё' | 'І' | 'і' | 'Ї' | 'ї' | 'Є' | 'є' => {
            breaks_case || before.is_ascii_alphabetic() || after.is_ascii_alphabetic()
        }
        _ if is_latin(character) => {
            let has_plain_neighbour = before.is_ascii_alphabetic() || after.is_ascii_alphabetic();
            breaks_case || !before.is_ascii() && !has_plain_neighbour
        }
        _ => true,
    }
}

#[cfg(not(target_family = "wasm"))]
fn decode_as(label: &str, bytes: &[u8]) -> Option<String> {
    let (text, _) =
        encoding_rs::Encoding::for_label(label.as_bytes())?.decode_without_bom_handling(bytes);
    Some(text.into_owned())
}

/// JavaScript has the tables already.
#[cfg(target_family = "wasm")]
fn decode_as(label: &str, bytes: &[u8]) -> Option<String> {
    let decoder = web_sys::TextDecoder::new_with_label(label).ok()?;
    // Some versions of Node.js take Windows-1252 for Latin-1, except in a stream.
    let options = web_sys::TextDecodeOptions::new();
    options.set_stream(true);
    let text = decoder
        .decode_with_u8_array_and_options(bytes, &options)
        .ok()?;
    Some(text + &decoder.decode().ok()?)
}
