//! Writes SVG for stories, tables of logs and the exported space-time diagram. This is not a stable interface.
//!
//! The markup has no style sheets, IDs, markers or clipping. So librsvg and Inkscape draw it as browsers do, any number
//! of pictures can share a page, and a strict content security policy allows it.

mod colours;
pub mod log;
pub mod scripts;
pub mod typeset;

use std::fmt::{Display, Write as _};

pub use colours::Colours;
use raftarium_sentence::Text;
use raftarium_text::printable::one_line;
use typeset::Font;

/// Puts a text into the reader's language, as [`Text::english`] does for English.
pub type Translate<'a> = &'a dyn Fn(&Text) -> String;

/// A sequence of elements. All text and all values of attributes are escaped.
#[derive(Default)]
pub struct Svg(String);

impl Svg {
    /// Begins an element, which ends when the result is dropped.
    pub fn element(&mut self, name: &'static str) -> Element<'_> {
        self.0.extend(["<", name]);
        Element {
            markup: &mut self.0,
            name,
            content: Self::default(),
        }
    }

    /// Begins the outermost element of a file.
    pub fn root(&mut self, width: impl Display, height: impl Display) -> Element<'_> {
        self.scaled_root([&width, &height], [&width, &height])
    }

    /// Begins a file whose contents are `drawn` at one width and height, and `shown` at another.
    pub fn scaled_root(
        &mut self,
        drawn: [&dyn Display; 2],
        shown: [&dyn Display; 2],
    ) -> Element<'_> {
        let [width, height] = drawn;
        self.element("svg")
            .set("xmlns", "http://www.w3.org/2000/svg")
            .set("viewBox", format_args!("0 0 {width} {height}"))
            .set("width", shown[0])
            .set("height", shown[1])
            .set("font-family", typeset::FAMILY)
            .set("font-size", Font::SMALL.size)
            .set("role", "img")
    }

    /// Adds a group that holds `content`.
    pub fn group(&mut self, content: Self) -> Element<'_> {
        self.element("g").containing(content)
    }

    /// Adds a rectangle, by its top left corner and its size.
    pub fn rect<N: Display>(&mut self, x: N, y: N, width: N, height: N) -> Element<'_> {
        let corner = self.element("rect").set("x", x).set("y", y);
        corner.set("width", width).set("height", height)
    }

    /// Adds a circle, by its centre and its radius.
    pub fn circle<N: Display>(&mut self, x: N, y: N, radius: N) -> Element<'_> {
        let centre = self.element("circle").set("cx", x).set("cy", y);
        centre.set("r", radius)
    }

    /// Adds a straight line between two points.
    pub fn line<N: Display>(&mut self, from: (N, N), to: (N, N)) -> Element<'_> {
        let start = self.element("line").set("x1", from.0).set("y1", from.1);
        start.set("x2", to.0).set("y2", to.1)
    }

    /// Draws a filled path.
    pub fn shape(&mut self, path: impl Display, colour: &str) -> Element<'_> {
        self.element("path").set("d", path).fill(colour)
    }

    /// Draws the line of a path.
    pub fn path(&mut self, path: impl Display, colour: &str, width: impl Display) -> Element<'_> {
        self.shape(path, "none").stroke(colour, width)
    }

    /// Writes one line of text, whose baseline is `y`.
    pub fn text<N: Display>(&mut self, x: N, y: N, font: Font, words: &str) -> Element<'_> {
        let mut content = Self::default();
        content.characters(words);
        let start = self.element("text").set("x", x).set("y", y);
        start
            .set_if(font.size != Font::SMALL.size, "font-size", font.size)
            .set_if(font.is_bold, "font-weight", 700)
            .containing(content)
    }

    /// Adds text, and escapes it.
    pub fn characters(&mut self, words: &str) {
        self.0 += &scripts::with_isolated_data(&escaped(words));
    }

    /// Returns the contents of a line of text, in Unicode's right-to-left embedding. Unlike the attribute `direction`,
    /// this also works in viewers that are no browsers.
    #[must_use]
    pub fn right_to_left(self) -> Self {
        Self(format!("&#x202b;{}&#x202c;", self.0))
    }

    /// Adds the markup of `other` after this one.
    pub fn append(&mut self, other: Self) {
        if self.0.is_empty() {
            *self = other;
        } else {
            self.0 += &other.0;
        }
    }

    /// Returns the markup, for use inside a page.
    pub fn into_markup(self) -> String {
        self.0
    }

    /// Returns the markup as the text of a file.
    pub fn into_file(self) -> String {
        self.0 + "\n"
    }
}

/// An element that is being written.
pub struct Element<'a> {
    markup: &'a mut String,
    name: &'static str,
    content: Svg,
}

#[expect(
    clippy::return_self_not_must_use,
    reason = "an element is written when it is dropped"
)]
impl Element<'_> {
    /// Sets an attribute.
    pub fn set(mut self, name: &str, value: impl Display) -> Self {
        self.attribute(name, &value);
        self
    }

    /// Sets an attribute if the condition holds.
    pub fn set_if(self, condition: bool, name: &str, value: impl Display) -> Self {
        if condition {
            self.set(name, value)
        } else {
            self
        }
    }

    /// Sets the colour of the inside.
    pub fn fill(self, colour: &str) -> Self {
        self.set("fill", colour)
    }

    /// Sets the colour and the width of the outline.
    pub fn stroke(self, colour: &str, width: impl Display) -> Self {
        self.set("stroke", colour).set("stroke-width", width)
    }

    /// Gives the line a pattern such as `4 3`. An empty pattern leaves it solid.
    pub fn dashed(self, pattern: &str) -> Self {
        self.set_if(!pattern.is_empty(), "stroke-dasharray", pattern)
    }

    /// Centres a text on its position.
    pub fn centred(self) -> Self {
        self.set("text-anchor", "middle")
    }

    /// Moves the origin of the element to this point.
    pub fn at(self, x: i32, y: i32) -> Self {
        self.set("transform", format_args!("translate({x} {y})"))
    }

    /// Names the language, without which a viewer may draw Chinese with Japanese glyphs. EPUB 3.2 allows only
    /// `xml:lang` in SVG, and no `lang`.
    pub fn in_language(self, code: &str) -> Self {
        self.set("xml:lang", code).set("direction", "ltr")
    }

    /// Adds the text of a tooltip, which is also the name for screen readers.
    pub fn titled(mut self, title: &str) -> Self {
        self.content.element("title").content.characters(title);
        self
    }

    /// Adds markup inside the element.
    pub fn containing(mut self, content: Svg) -> Self {
        self.content.append(content);
        self
    }

    fn attribute(&mut self, name: &str, value: &dyn Display) {
        let value = escaped(&value.to_string());
        write!(self.markup, " {name}=\"{value}\"").expect("it is a string");
    }
}

impl Drop for Element<'_> {
    fn drop(&mut self) {
        match self.content.0.as_str() {
            "" => self.markup.push_str("/>"),
            content => self.markup.extend([">", content, "</", self.name, ">"]),
        }
    }
}

/// Returns the room that this many items of this length take.
pub fn times(count: usize, length: i32) -> i32 {
    i32::try_from(count).map_or(i32::MAX, |count| count.saturating_mul(length))
}

/// Returns the number of items of this length that fit into the room.
pub fn fitting(room: i32, length: i32) -> usize {
    usize::try_from(room / length).unwrap_or(0)
}

/// Returns the length of each of this many items that share the room. A count of 0 is treated as 1.
pub fn share(room: i32, count: usize) -> i32 {
    room / i32::try_from(count.max(1)).unwrap_or(i32::MAX)
}

/// Escapes a text for XML content or a double-quoted attribute.
fn escaped(text: &str) -> String {
    let mut markup = String::with_capacity(text.len());
    for character in one_line(text).chars() {
        match character {
            '&' => markup += "&amp;",
            '<' => markup += "&lt;",
            '>' => markup += "&gt;",
            '"' => markup += "&quot;",
            // XML does not allow these two code points.
            '\u{fffe}' | '\u{ffff}' => {}
            _ => markup.push(character),
        }
    }
    markup
}
