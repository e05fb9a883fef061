//! Reads the values of a picture's options, such as the `2-4` of `range=2-4`. A block's first line, a tag's attributes
//! and the command line's flags all take the same values.

use std::str::FromStr;

use raftarium_runs::svg::Colours;

use super::grammar::Statement;
use super::script::Script;
use super::{Hidden, Layout, PictureOptions, StoryView};
use crate::tables::first_line;

/// The options of a first line that apply to an SVG file.
const OF_A_PICTURE: [&str; 8] = [
    "range", "width", "theme", "view", "hide", "lang", "layout", "print",
];
/// CSS fixes this ratio.
const PIXELS_PER_INCH: f64 = 96.0;

/// Returns the names and values of the picture's options in a text's first line.
///
/// The caller must handle `lang`, `layout` and `print` itself, and can pass the others to `PictureOptions::set`.
pub fn attributes(text: &str) -> Vec<(&str, String)> {
    let mut options = first_line::options(text);
    options.retain(|(name, _)| OF_A_PICTURE.contains(name));
    options
}

impl PictureOptions {
    /// Sets the option `range`, `width`, `theme`, `view` or `hide` from its text.
    ///
    /// # Errors
    /// Says which values the option takes.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), &'static str> {
        match (name, value) {
            ("range", _) => {
                let advice = "write a step, such as 2, or steps, such as 2-4";
                self.range = Some(range(value).ok_or(advice)?);
            }
            ("width", _) => {
                let advice = "write 280 to 4000 pixels, or such a length in pt, mm, cm or in";
                self.width = width_in_pixels(value).ok_or(advice)?;
            }
            ("theme", "light" | "dark") => self.colours = Colours::of(value == "dark"),
            ("theme", _) => return Err("write light or dark"),
            ("view", _) => self.view = value.parse()?,
            ("hide", _) => self.hide = value.parse()?,
            _ => return Err("there is no such option"),
        }
        Ok(())
    }

    /// Leaves out the parts of a picture that the story has not written, unless its author asks for them. Call this
    /// after [`Self::set`], with the names and values of all options.
    pub fn default_to_plain_logs(&mut self, text: &str, written: &[(&str, String)]) {
        let Ok(script) = Script::read(text) else {
            return;
        };
        if script.table.is_none() || script.has(Statement::is_event) {
            return;
        }
        let last = |option: &str| {
            let found = written
                .iter()
                .rfind(|(name, value)| *name == option && !value.is_empty());
            found.map_or("", |(_, value)| value.as_str())
        };
        // The lifelines would be empty.
        self.view = last("view").parse().unwrap_or(StoryView::Logs);
        // The commits, and so the stores, would be those of the run that we have chosen for the table.
        if !last("hide").split([',', ' ']).any(|part| part == "none") {
            self.hide.commits = true;
            self.hide.store = true;
        }
    }
}

impl FromStr for StoryView {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text {
            "lifelines" => Ok(Self::Lifelines),
            "logs" => Ok(Self::Logs),
            _ => Err("write lifelines or logs"),
        }
    }
}

impl FromStr for Layout {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text {
            "page" => Ok(Self::Page),
            "slide" => Ok(Self::Slide),
            _ => Err("write slide or page"),
        }
    }
}

impl FromStr for Hidden {
    type Err = &'static str;

    /// Reads a list such as `legend,store` or `legend store`.
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let mut hidden = Self::default();
        for part in text.split([',', ' ']) {
            match part {
                "commits" => hidden.commits = true,
                "legend" => hidden.legend = true,
                "store" => hidden.store = true,
                "voters" => hidden.voters = true,
                // With `none`, a flag or an attribute can overrule the first line.
                "" | "none" => {}
                _ => return Err("write commits, legend, store or voters, or several with commas"),
            }
        }
        Ok(hidden)
    }
}

/// Reads `2-4` or `2`, and returns the first and the last step.
fn range(text: &str) -> Option<(usize, usize)> {
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    let first = first.parse().ok()?;
    let last = last.parse().ok()?;
    (1 <= first && first <= last).then_some((first, last))
}

/// Reads a length, if a picture can be that wide.
fn width_in_pixels(text: &str) -> Option<i32> {
    let allowed = PictureOptions::WIDTH_MIN..=PictureOptions::WIDTH_MAX;
    length_in_pixels(text).filter(|width| allowed.contains(width))
}

/// Reads a length such as `600` or `12.5cm`.
#[expect(
    clippy::cast_possible_truncation,
    reason = "the cast saturates, and the callers limit the result"
)]
pub(crate) fn length_in_pixels(text: &str) -> Option<i32> {
    let number = text.trim_end_matches(|sign: char| sign.is_ascii_alphabetic());
    let pixels_per_unit = match &text[number.len()..] {
        "" | "px" => 1.0,
        "pt" => PIXELS_PER_INCH / 72.0,
        "mm" => PIXELS_PER_INCH / 25.4,
        "cm" => PIXELS_PER_INCH / 2.54,
        "in" => PIXELS_PER_INCH,
        _ => return None,
    };
    let number: f64 = number.parse().ok()?;
    Some((number * pixels_per_unit).round() as i32)
}
