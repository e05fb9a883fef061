//! Encodes bytes as the fragment of an address: `run.1.DATA.CHECK`. The fragment of an exercise begins with
//! `exercise.`
//!
//! No browser, mail program or chat escapes any character of a fragment. The last character is a letter or a
//! digit, so that it is not mistaken for the end of a sentence. The checksum covers the deflated bytes, so
//! accidental damage is detected before they are decoded.

use base64ct::{Base64UrlUnpadded, Encoding};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
use raftarium_input::link::{RUN, fragment, is_link_of};
use xxhash_rust::xxh64::xxh64;

use super::error::LinkError;
use super::limits::{BYTES_MAX, CHARACTERS_MAX, VERSION};

/// How many digits the checksum has.
const CHECK_DIGITS: usize = 6;
/// The highest compression level. A link is short, so compressing it takes no noticeable time.
const DEFLATE_LEVEL: u8 = 10;

/// Encodes the bytes of a link as the fragment of an address, without validating them. Other programs that
/// make links must use the same encoding.
pub fn pack(bytes: &[u8]) -> String {
    pack_as(RUN, bytes)
}

/// Compresses bytes into a fragment that begins with `prefix`.
pub fn pack_as(prefix: &str, bytes: &[u8]) -> String {
    let deflated = compress_to_vec(bytes, DEFLATE_LEVEL);
    let data = Base64UrlUnpadded::encode_string(&deflated);
    format!("{prefix}{VERSION}.{data}.{}", check(&deflated))
}

/// True if the text looks like a link to a run, either a whole address or only its fragment.
pub fn is_link(text: &str) -> bool {
    is_link_of(RUN, text)
}

/// Returns the bytes that were [packed](pack) into an address, without interpreting them.
///
/// # Errors
/// If the text is not a link, is damaged, has another format, or inflates to more than a megabyte.
pub fn unpack(text: &str) -> Result<Vec<u8>, LinkError> {
    unpack_as(RUN, text)
}

/// Returns the bytes of a fragment that [`pack_as`] made with this prefix.
///
/// # Errors
/// If the text is no such link, or is damaged or too long.
pub fn unpack_as(prefix: &str, text: &str) -> Result<Vec<u8>, LinkError> {
    let characters = text.len();
    if characters > CHARACTERS_MAX {
        return Err(LinkError::TooLong { characters });
    }
    if !is_link_of(prefix, text) {
        return Err(LinkError::NotALink);
    }
    // Remove the line breaks that a program may have inserted into a long link.
    let whole: String = fragment(text).split_whitespace().collect();
    let mut parts = whole.split('.').skip(1);
    let version = parts.next().unwrap_or_default();
    let digits = |text: &str| text.bytes().all(|it| it.is_ascii_digit());
    let version = Some(version).filter(|it| digits(it));
    let version = version.ok_or(LinkError::Damaged)?;
    let version = version.parse().unwrap_or(u64::MAX);
    if version > VERSION {
        return Err(LinkError::Newer { version });
    }
    let (Some(data), Some(end)) = (parts.next(), parts.next()) else {
        return Err(LinkError::Cut);
    };
    // In a mail or a chat, punctuation often follows a link. Browsers escape some of it with `%`.
    let is_punctuation = |character: char| !character.is_ascii_alphanumeric();
    let digits = end.split(is_punctuation).next().unwrap_or_default();
    if digits.len() < CHECK_DIGITS {
        let is_last = parts.all(|part| part.chars().all(is_punctuation));
        return Err(if is_last {
            LinkError::Cut
        } else {
            LinkError::Damaged
        });
    }
    let deflated = Base64UrlUnpadded::decode_vec(data).map_err(|_| LinkError::Damaged)?;
    if version == 0 || digits != check(&deflated) {
        return Err(LinkError::Damaged);
    }
    decompress_to_vec_with_limit(&deflated, BYTES_MAX).map_err(|error| match error.status {
        TINFLStatus::HasMoreOutput => LinkError::TooMuch,
        _ => LinkError::Nonsense,
    })
}

/// The checksum: 24 bits in hexadecimal digits.
fn check(deflated: &[u8]) -> String {
    format!("{:06x}", xxh64(deflated, 0) & 0xff_ffff)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bytes_are_decoded_from_every_form_of_the_address() {
        let bytes = b"what was done, what was done, what was done".as_slice();
        let link = pack(bytes);
        let host = "https://example.org/a/?scenario=bridge";
        let (begin, end) = link.split_at(20);
        for text in [
            link.clone(),
            format!("#{link}"),
            format!("{host}#{link}"),
            format!(" {host}#{link}\n"),
            format!("{host}#{begin}\r\n {end}"),
            format!("{host}#{link}:~:text=Raft"),
            format!("{host}%23{link}"),
        ] {
            assert!(is_link(&text), "{text}");
            assert_eq!(unpack(&text).as_deref(), Ok(bytes), "{text}");
        }
        let plain = |it: char| it.is_ascii_alphanumeric() || "._-".contains(it);
        assert!(link.chars().all(plain), "{link}");
        for text in [
            "",
            "#",
            "run.",
            "run",
            "#running.1",
            "{}",
            "{\"a\": \"#run.1.A.000000",
            "#run.x",
            "#run.1.x#top",
        ] {
            assert!(!is_link(text), "{text}");
            assert_eq!(unpack(text), Err(LinkError::NotALink), "{text}");
        }
    }

    #[test]
    fn a_truncated_or_changed_link_is_refused() {
        let bytes: Vec<u8> = (0..=255).collect();
        let link = pack(&bytes);
        let data = "run.1.".len();
        assert_eq!(unpack(&link.to_uppercase()), Err(LinkError::Damaged));
        for length in data..link.len() {
            let cut = unpack(&link[..length]);
            assert_eq!(cut, Err(LinkError::Cut), "{length}");
        }
        for at in data..link.len() {
            for other in ["A", "~", ".", "é", "%"] {
                let mut changed = link.clone();
                changed.replace_range(at..=at, other);
                let same = changed == link;
                assert_eq!(unpack(&changed).is_ok(), same, "{changed}");
            }
        }
    }

    #[test]
    fn a_newer_format_is_reported_as_newer() {
        for version in [2, 17, u64::MAX] {
            let newer = LinkError::Newer { version };
            for rest in ["", ".", ".AAAA", ".A.b.c.d"] {
                assert_eq!(unpack(&format!("#run.{version}{rest}")), Err(newer.clone()));
            }
        }
        let newer = unpack(&format!("#run.9{}.x.y", u64::MAX));
        assert_eq!(newer, Err(LinkError::Newer { version: u64::MAX }));
        assert_eq!(unpack("#run.0.AAAA.000000"), Err(LinkError::Damaged));
    }

    /// Checks that a compression bomb is refused: a link that is short enough to be read, but would inflate
    /// far beyond the size limit.
    #[test]
    fn a_bomb_costs_nothing() {
        let zeros = pack(&vec![0; 40 * BYTES_MAX]);
        assert!(zeros.len() < CHARACTERS_MAX, "{}", zeros.len());
        assert_eq!(unpack(&zeros), Err(LinkError::TooMuch));
        let zeros = pack(&vec![0; BYTES_MAX]);
        assert_eq!(unpack(&zeros).map(|it| it.len()), Ok(BYTES_MAX));
        let long = format!("#run.1.{}", "A".repeat(CHARACTERS_MAX));
        let characters = long.len();
        assert_eq!(unpack(&long), Err(LinkError::TooLong { characters }));
    }
}
