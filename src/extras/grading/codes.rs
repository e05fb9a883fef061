//! Finds hand-in codes (links to students' runs) in a text, and repairs those that a mail program or an
//! editor has broken.

use std::collections::BTreeSet;
use std::ops::Range;

use raftarium_input::link::EXERCISE;
use raftarium_runs::lesson::is_exercise;
use raftarium_runs::link;

/// The number of characters in the checksum at the end of a code.
const CHECK_DIGITS: usize = 6;
/// The minimum length of a damaged code that follows a letter or a digit.
const DAMAGED_BYTES_MIN: usize = 20;

/// A link that was found in a text.
pub(super) struct Found {
    /// The bytes of the text that the link takes, including any that a repair has removed.
    pub(super) range: Range<usize>,
    pub(super) code: String,
}

/// Returns the links to runs and to exercises in a text. A broken link is repaired if possible, and is
/// otherwise returned in its damaged form.
pub(super) fn find(text: &str) -> Vec<Found> {
    let mut starts: Vec<usize> = starts(text).collect();
    starts.sort_unstable();
    let ends = starts.iter().skip(1).copied().chain([text.len()]);
    let code = |(&start, end): (&usize, usize)| {
        mended(&text[..end], start).or_else(|| {
            let length = text[start..end].find(|character| !is_code_character(character));
            let range = start..length.map_or(end, |length| start + length);
            let code = text[range.clone()].to_owned();
            // Without its checksum, a code must be distinguished from a word such as “rerun.1.log”.
            let is_in_word = text[..start].ends_with(|last: char| last.is_ascii_alphanumeric());
            let is_code =
                code.matches('.').count() > 1 && (!is_in_word || code.len() >= DAMAGED_BYTES_MIN);
            is_code.then_some(Found { range, code })
        })
    };
    starts.iter().zip(ends).filter_map(code).collect()
}

/// Returns the positions at which a link may begin, even within a word: Moodle's export joins the lines of an answer.
pub(super) fn starts(text: &str) -> impl Iterator<Item = usize> {
    let has_version = |(at, prefix): &(usize, &str)| {
        let rest = text[at + prefix.len()..].trim_start();
        let after = rest.trim_start_matches(|character: char| character.is_ascii_digit());
        after.starts_with('.') && (1..CHECK_DIGITS).contains(&(rest.len() - after.len()))
    };
    // Accept `Run.` too, because phones capitalize the first letter of an answer.
    let prefixes = ["run.", "Run.", EXERCISE].into_iter();
    let found = prefixes.flat_map(|prefix| text.match_indices(prefix));
    found.filter(has_version).map(|(at, _)| at)
}

/// Returns the seeds of the codes that can be read.
pub(super) fn seeds(codes: &[String]) -> Vec<u64> {
    let opened = codes.iter().filter_map(|code| link::open(code).ok());
    opened.map(|opened| opened.recording.seed).collect()
}

/// Returns the codes in a student's answer. See [`worth_grading`].
pub(super) fn in_answer(text: &str) -> Vec<String> {
    worth_grading(find(text).into_iter().map(|found| found.code).collect())
}

/// Removes duplicate codes, and truncated copies of another code, such as the visible text of a hyperlink.
/// Links to the exercise itself are removed too, unless there is no other code.
pub(super) fn worth_grading(mut codes: Vec<String>) -> Vec<String> {
    if !codes.iter().all(|code| is_exercise(code)) {
        codes.retain(|code| !is_exercise(code));
    }
    let all: BTreeSet<String> = codes.iter().cloned().collect();
    let mut seen = BTreeSet::new();
    codes.retain(|code| {
        let start = code.trim_end_matches('.');
        let from_start = all.range(start.to_owned()..);
        let mut longer = from_start.take_while(|other| other.starts_with(start));
        !longer.any(|other| other.len() > code.len()) && seen.insert(code.clone())
    });
    codes
}

/// True if a code is a link to a run that can be unpacked: nothing is missing, and its checksum is correct.
pub(super) fn is_intact(code: &str) -> bool {
    link::unpack(code).is_ok()
}

/// Returns the intact link that begins at byte `start` of a text, if there is one. Line breaks, markup and
/// quoting marks within the link are skipped: the checksum shows whether that was correct.
fn mended(text: &str, start: usize) -> Option<Found> {
    let mut code = String::new();
    let (mut at, mut dots, mut digits) = (start, 0, 0);
    while digits < CHECK_DIGITS && code.len() <= link::WHOLE_MAX {
        let rest = &text[at..];
        let character = rest.chars().next()?;
        at += character.len_utf8();
        match character {
            _ if is_code_character(character) => {
                code.push(if code.is_empty() {
                    character.to_ascii_lowercase()
                } else {
                    character
                });
                digits += usize::from(dots == 3);
                dots += usize::from(character == '.');
            }
            // Restore the two hyphens that an editor replaced by a dash.
            '–' | '—' => code.push_str("--"),
            '<' => at += rest.find('>')?,
            '&' => at += rest.find(';').filter(|length| *length < 8)?,
            '>' | '=' | '\\' | '\u{ad}' | '\u{200b}' => {}
            _ if character.is_whitespace() => {}
            _ => return None,
        }
    }
    let is_link = is_intact(&code) || link::unpack_as(EXERCISE, &code).is_ok();
    is_link.then_some(Found {
        range: start..at,
        code,
    })
}

fn is_code_character(character: char) -> bool {
    character.is_ascii_alphanumeric() || "._-".contains(character)
}
