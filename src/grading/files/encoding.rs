//! Decodes the encodings that spreadsheets and archivers write.

use std::io::Read as _;

/// The maximum number of bytes below 9 (control characters) in the first 1,024 bytes of a text file. A file
/// with more is taken to be binary.
const CONTROLS_MAX: usize = 8;
/// The number of bytes by which an encoding is chosen.
const SAMPLE_BYTES: usize = 1 << 16;

// The characters for the bytes from 0x80 on.
const WINDOWS_1252: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8d}Ž\u{8f}\u{90}‘’“”•–—˜™š›œ\u{9d}žŸ\u{a0}¡¢£¤¥¦§¨©ª«¬\u{ad}®¯°±²³´µ¶·¸¹º»¼½¾¿\
    ÀÁÂÃÄÅÆÇÈÉÊËÌÍÎÏÐÑÒÓÔÕÖ×ØÙÚÛÜÝÞßàáâãäåæçèéêëìíîïðñòóôõö÷øùúûüýþÿ";
const MAC_ROMAN: &str = "ÄÅÇÉÑÖÜáàâäãåçéèêëíìîïñóòôöõúùûü†°¢£§•¶ß®©™´¨≠ÆØ∞±≤≥¥µ∂∑∏π∫ªºΩæø\
    ¿¡¬√ƒ≈∆«»…\u{a0}ÀÃÕŒœ–—“”‘’÷◊ÿŸ⁄€‹›ﬁﬂ‡·‚„‰ÂÊÁËÈÍÎÏÌÓÔ\u{f8ff}ÒÚÛÙıˆ˜¯˘˙˚¸˝˛ˇ";
const DOS_850: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐\
    └┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}";

/// Returns the text of a file without its byte order mark, or `None` if it is no text.
pub(super) fn decode(bytes: &[u8]) -> Option<String> {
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
    Some(utf_8_or(narrow, [WINDOWS_1252, MAC_ROMAN]))
}

/// Decodes the name of a file in a zip archive. Windows writes these names in an encoding of DOS.
pub(super) fn file_name(bytes: &[u8]) -> String {
    utf_8_or(bytes, [DOS_850, WINDOWS_1252])
}

/// Reads bytes as UTF-8, or else in the encoding that gives fewer odd characters.
fn utf_8_or(bytes: &[u8], [usual, other]: [&str; 2]) -> String {
    if let Ok(text) = str::from_utf8(bytes) {
        return text.to_owned();
    }
    let odd = |encoding| oddities(&legacy(&bytes[..bytes.len().min(SAMPLE_BYTES)], encoding));
    legacy(
        bytes,
        if odd(other) < odd(usual) {
            other
        } else {
            usual
        },
    )
}

fn legacy(bytes: &[u8], encoding: &str) -> String {
    let characters: Vec<char> = ('\0'..='\x7f').chain(encoding.chars()).collect();
    bytes
        .iter()
        .map(|byte| characters[usize::from(*byte)])
        .collect()
}

/// Counts the characters beyond ASCII that follow a letter, and neither continue nor end its word.
fn oddities(text: &str) -> usize {
    let is_odd = |(before, character): &(char, char)| {
        let continues =
            character.is_lowercase() || before.is_uppercase() && character.is_uppercase();
        before.is_alphabetic()
            && !character.is_ascii()
            && !continues
            && !"’“”»…–—°\u{a0}".contains(*character)
    };
    text.chars()
        .zip(text.chars().skip(1))
        .filter(is_odd)
        .count()
}
