//! Chooses the width at which a document shows a still picture.
//!
//! A picture is drawn for a *sheet*: the room on a page, in the picture's own pixels. The real margins are unknown, so the
//! width is usually given as a share of the line. For a sheet of 540 by 780:
//!
//! | picture | width |
//! |---|---|
//! | a story of 540 by 300 | `100%` |
//! | a table of 270 by 200 | `50%` |
//! | a single step of 540 by 975, which is taller than a page | `80%` |
//! | any that fits, with the author's `width=70%` or `width=400` | `70%` or `400px` |

use super::code::MarkedCode;
use super::nodes::Attributes;
use super::target::{Medium, Target};
use crate::blocks::{Image, PrintedFigure, Sheet};

/// A line of a page with usual margins has about this share of a sheet's pixels, at 96 pixels to the inch.
const LINE_PERCENT: i32 = 85;

/// Returns the attributes for the image of one part of a figure.
pub(super) fn attributes(
    part: &Image,
    figure: &PrintedFigure,
    code: &MarkedCode,
    target: Target,
) -> Attributes {
    // Without pages, a picture has its natural size.
    if target.medium == Medium::FlowingText {
        return match (code.width_percent, figure.own_width) {
            (Some(percent), _) => in_percent(percent),
            (None, Some(pixels)) => in_pixels(pixels),
            (None, None) => Attributes::default(),
        };
    }
    let sheet = target.sheet();
    let line = sheet.width * LINE_PERCENT / 100;
    let percent_max = largest_percent(part, sheet);
    let percent = match (code.width_percent, figure.own_width) {
        (Some(percent), _) => percent,
        (None, Some(pixels)) if 100 * pixels <= percent_max * line => return in_pixels(pixels),
        (None, Some(_)) => percent_max,
        (None, None) => 100 * part.width / sheet.width,
    };
    let percent = percent.min(percent_max).max(1);
    // Typst may take a share twice: for the block around an image, and for the image.
    if target.is_typst() && percent < 100 {
        return in_pixels(line * percent / 100);
    }
    in_percent(percent)
}

/// True if a picture must lose more than a fifth of its size to fit a page.
pub(super) fn shrinks_by_a_fifth(part: &Image, target: Target) -> bool {
    let sheet = target.sheet();
    let is_too_large = part.height * 4 / 5 > sheet.height || part.width * 4 / 5 > sheet.width;
    target.medium == Medium::Paper && is_too_large
}

/// Returns the largest share of the line at which a picture is no taller than a page.
fn largest_percent(part: &Image, sheet: Sheet) -> i32 {
    let width_at_full_height = part.width * sheet.height / part.height.max(1);
    100 * width_at_full_height.min(sheet.width) / sheet.width
}

fn in_percent(percent: i32) -> Attributes {
    Attributes::pair("width", format!("{percent}%"))
}

fn in_pixels(pixels: i32) -> Attributes {
    Attributes::pair("width", format!("{pixels}px"))
}
