//! Finds the options in the first line of a table or a story, such as `# answers range=2-4`.
//!
//! That line is a comment, and often a title. So it gives options only if each of its words is one. The page needs
//! them before wasm loads, and has a copy of [`options`] in `first-line.ts`. Both are tested with
//! `tests/commands_and_files/notes/first-lines.json`.

use super::{Doubt, DoubtKind};

/// The options that are a single word.
const FLAGS: [&str; 4] = ["answers", "editable", "quiz", "stops"];
/// The options that are written as `name=value`.
const WITH_VALUE: [&str; 10] = [
    "hide", "id", "lang", "layout", "print", "range", "step", "theme", "view", "width",
];
/// The words that `hide=` can list.
const HIDDEN_PARTS: [&str; 4] = ["commits", "legend", "store", "voters"];

/// Returns the name and the value of each option. The value of a flag is empty.
pub fn options(text: &str) -> Vec<(&str, String)> {
    match opening_comments(text).first() {
        Some((_, comment)) => options_in(comment).unwrap_or_default(),
        None => Vec::new(),
    }
}

/// Returns a doubt if a comment at the top seems to be meant as options, but gives none.
pub fn doubt(text: &str) -> Option<Doubt> {
    for (position, (line, comment)) in opening_comments(text).into_iter().enumerate() {
        let is_first = position == 0;
        let (kind, word) = match options_in(comment) {
            Err(word) if is_first && is_meant_as_options(comment) => (DoubtKind::NoOption, word),
            Ok(options) if !is_first && !options.is_empty() => (DoubtKind::LateOptions, ""),
            _ => continue,
        };
        return Some(Doubt {
            line,
            kind,
            text: word.into(),
        });
    }
    None
}

/// Lists all options for an author.
pub(super) fn synopsis() -> String {
    format!("{}, {}=…", FLAGS.join(", "), WITH_VALUE.join("=…, "))
}

/// Returns the comments before any other text, without their `#` and with the numbers of their lines.
fn opening_comments(text: &str) -> Vec<(usize, &str)> {
    let mut comments = Vec::new();
    for (number, line) in (1..).zip(text.trim_start_matches('\u{feff}').lines()) {
        let line = line.trim();
        if let Some(comment) = line.strip_prefix('#') {
            comments.push((number, comment));
        } else if !line.is_empty() {
            break;
        }
    }
    comments
}

/// Returns a comment's options, or the first word that is none.
fn options_in(comment: &str) -> Result<Vec<(&str, String)>, &str> {
    let mut options: Vec<(&str, String)> = Vec::new();
    for word in words(comment, ",") {
        // Commas separate options, but the `store` of `hide=legend,store` continues a list.
        let part = word.trim_matches('"');
        if let Some(("hide", list)) = options.last_mut()
            && HIDDEN_PARTS.contains(&part)
        {
            list.push(',');
            list.push_str(part);
            continue;
        }
        let (name, value) = word.split_once('=').unwrap_or((word, ""));
        let known: &[&str] = if value.is_empty() {
            &FLAGS
        } else {
            &WITH_VALUE
        };
        if !known.contains(&name) {
            return Err(word);
        }
        options.push((name, value.trim_matches('"').into()));
    }
    Ok(options)
}

/// Distinguishes options that are mistyped, or share their line with a remark, from a title.
fn is_meant_as_options(comment: &str) -> bool {
    // Chinese keyboards type the wide sign.
    let comment = comment.replace('＝', "=");
    // A title may well name the `id=7` of a client, but hardly a `width=600`.
    let has_valid_option = words(&comment, ",")
        .filter_map(|word| word.split_once('='))
        .any(|(name, _)| name != "id" && WITH_VALUE.contains(&name));
    let before_remark = comment.split('#').find(|part| !part.trim().is_empty());
    has_valid_option || before_remark.is_some_and(resembles_options)
}

/// True if enough of a comment's words resemble options.
///
/// Titles use the options' names too, as in “The leader stops”. So all words must resemble options, as in `anwsers` or
/// `theme: dark`. Titles rarely have a `=`, so with one a third of the words is enough, as in `Figure 8 rnage=2`.
fn resembles_options(comment: &str) -> bool {
    let spaced = comment.replace('=', " = ");
    let mut rest = words(&spaced, ",;:，；：").peekable();
    let mut count = 0;
    let mut similar = 0;
    while let Some(word) = rest.next() {
        let has_value = rest.next_if_eq(&"=").is_some() || WITH_VALUE.contains(&word);
        if has_value {
            // The value does not count as a word.
            rest.next();
        }
        count += 1;
        if resembles_any(word, &FLAGS) || (has_value && resembles_any(word, &WITH_VALUE)) {
            similar += 1;
        }
    }
    let is_enough = if comment.contains('=') {
        3 * similar >= count
    } else {
        similar == count && !begins_like_a_title(comment)
    };
    similar > 0 && is_enough
}

/// True for “Quiz”, but for neither `quiz` nor `QUIZ`.
fn begins_like_a_title(comment: &str) -> bool {
    let mut letters = comment.trim_start().chars();
    letters.next().is_some_and(char::is_uppercase) && letters.next().is_some_and(char::is_lowercase)
}

/// Allows other capitals, or else one slip for every four letters of the option's name. Both at once would also
/// match the title “STEPS”.
fn resembles_any(word: &str, names: &[&str]) -> bool {
    names.iter().any(|name| {
        word.eq_ignore_ascii_case(name) || strsim::osa_distance(word, name) <= name.len() / 4
    })
}

/// Splits a text at white space and at each of the separators.
fn words<'a>(text: &'a str, separators: &'static str) -> impl Iterator<Item = &'a str> {
    text.split(move |sign: char| sign.is_whitespace() || separators.contains(sign))
        .filter(|word| !word.is_empty())
}
