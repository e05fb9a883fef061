//! Reads the options in the first line of a story or a table, such as `# range=2-4 theme=dark`.

use super::{PictureOptions, StoryView};
use crate::svg::Colours;

/// The attributes that have no value.
pub(crate) const ATTRIBUTE_FLAGS: [&str; 4] = ["answers", "editable", "quiz", "stops"];
/// The other attributes that only a page uses.
const OF_THE_PAGE: [&str; 2] = ["id", "step"];
const OF_A_PICTURE: [&str; 5] = ["range", "width", "theme", "view", "lang"];
/// The CSS pixels in each unit of a width.
const UNITS: [(&str, f64); 6] = [
    ("px", 1.0),
    ("pt", 96.0 / 72.0),
    ("mm", 96.0 / 25.4),
    ("cm", 96.0 / 2.54),
    ("in", 96.0),
    ("", 1.0),
];

/// Returns the names and values of the picture's options.
pub fn attributes(text: &str) -> Vec<(&str, &str)> {
    let mut all = all_attributes(text);
    all.retain(|(name, _)| OF_A_PICTURE.contains(name));
    all
}

/// Returns the names and values of all attributes. A first line that has any other word is only a comment.
pub(crate) fn all_attributes(text: &str) -> Vec<(&str, &str)> {
    let first = text
        .trim_start_matches('\u{feff}')
        .trim_start()
        .lines()
        .next();
    let words = first
        .and_then(|line| line.strip_prefix('#'))
        .unwrap_or_default()
        .split([' ', ',']);
    let pairs = words
        .filter(|word| !word.is_empty())
        .map(|word| word.split_once('=').unwrap_or((word, "")));
    pairs
        .map(|(name, value)| {
            let is_known = if value.is_empty() {
                ATTRIBUTE_FLAGS.contains(&name)
            } else {
                OF_THE_PAGE.contains(&name) || OF_A_PICTURE.contains(&name)
            };
            is_known.then(|| (name, value.trim_matches('"')))
        })
        .collect::<Option<_>>()
        .unwrap_or_default()
}

impl PictureOptions {
    /// Sets the option `range`, `width`, `theme` or `view` from its text.
    ///
    /// # Errors
    /// Says which values the option takes.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), &'static str> {
        match (name, value) {
            ("range", _) => {
                self.range =
                    Some(range(value).ok_or("write a step, such as 2, or steps, such as 2-4")?);
            }
            ("width", _) => {
                self.width = pixels(value)
                    .ok_or("write 280 to 4000 pixels, or such a length in pt, mm, cm or in")?;
            }
            ("theme", "light" | "dark") => self.colours = Colours::of(value == "dark"),
            ("theme", _) => return Err("write light or dark"),
            ("view", "lifelines") => self.view = StoryView::Lifelines,
            ("view", "logs") => self.view = StoryView::Logs,
            ("view", _) => return Err("write lifelines or logs"),
            _ => return Err("there is no such option"),
        }
        Ok(())
    }
}

fn range(text: &str) -> Option<(usize, usize)> {
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    let (first, last) = (first.parse().ok()?, last.parse().ok()?);
    (1..=last).contains(&first).then_some((first, last))
}

#[expect(
    clippy::cast_possible_truncation,
    reason = "the cast saturates, and the result is checked"
)]
fn pixels(text: &str) -> Option<i32> {
    let in_unit =
        |(unit, pixels): (&str, f64)| Some(text.strip_suffix(unit)?.parse::<f64>().ok()? * pixels);
    let width = UNITS.into_iter().find_map(in_unit)?.round() as i32;
    (PictureOptions::WIDTH_MIN..=PictureOptions::WIDTH_MAX)
        .contains(&width)
        .then_some(width)
}
