//! Accepts the extensions that people use in hand-written JSON: comments, and a comma after the last item.

/// Replaces comments and trailing commas with spaces. Returns `None` if there are none. Everything else keeps
/// its position, so that errors point to the correct location.
pub fn by_hand(text: &str) -> Option<String> {
    let mut strict = text.as_bytes().to_vec();
    let mut at = 0;
    // The previous significant byte, and the offset of a comma that nothing has followed yet.
    let (mut last, mut comma) = (b'[', None);
    while at < strict.len() {
        if let Some(length) = comment(&strict[at..], true) {
            let comment = strict[at..at + length].iter_mut();
            comment.filter(|it| **it != b'\n').for_each(|it| *it = b' ');
            at += length;
            continue;
        }
        let byte = strict[at];
        match byte {
            b' ' | b'\t' | b'\r' | b'\n' => {
                at += 1;
                continue;
            }
            b'"' => at += quoted(&strict[at..]),
            _ => at += 1,
        }
        if let (b']' | b'}', Some(comma)) = (byte, comma) {
            strict[comma] = b' ';
        }
        let follows = byte == b',' && !matches!(last, b'[' | b'{' | b',');
        comma = follows.then_some(at - 1);
        last = byte;
    }
    String::from_utf8(strict).ok().filter(|it| it != text)
}

/// Returns the length of the quoted string that `bytes` begins with, including the quotes.
fn quoted(bytes: &[u8]) -> usize {
    let mut at = 1;
    while let Some(&byte) = bytes.get(at) {
        at += if byte == b'\\' { 2 } else { 1 };
        if byte == b'"' {
            break;
        }
    }
    at.min(bytes.len())
}

/// Returns the length of the comment that `bytes` begins with, or `None` if there is no complete comment.
/// `is_complete` is true if no input follows `bytes`.
pub fn comment(bytes: &[u8], is_complete: bool) -> Option<usize> {
    match bytes {
        [b'/', b'/', rest @ ..] => {
            let length = rest.iter().position(|&byte| byte == b'\n');
            length
                .or(is_complete.then_some(rest.len()))
                .map(|it| it + 2)
        }
        [b'/', b'*', rest @ ..] => {
            let length = rest.windows(2).position(|it| it == b"*/");
            length.map(|it| it + 4)
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_trailing_commas_become_spaces() {
        for (text, strict) in [
            ("{\"a\": 1, // \u{e9}\n}", "{\"a\": 1       \n}"),
            ("[1, /* , */ 2, ]", "[1,         2  ]"),
            ("[\"//\", \"a\\\",]\",]", "[\"//\", \"a\\\",]\" ]"),
            ("/* a\nb */ 1", "    \n     1"),
            ("{} // end", "{}       "),
        ] {
            assert_eq!(by_hand(text).as_deref(), Some(strict), "{text}");
            assert_eq!(text.len(), strict.len());
        }
        for text in [
            "", "{}", "[,]", "[1,,]", "{,}", "\"//\"", "[1 /* 2]", "1 / 2", "\"a",
        ] {
            assert_eq!(by_hand(text), None, "{text}");
        }
    }
}
