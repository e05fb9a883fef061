//! Spreads a story's pictures over the slides of a deck in Markdown, such as one for Marp. A rule, `---`, begins a slide.
//!
//! Each picture fills the room below a heading. So it gets a slide of its own, and the heading is repeated:
//!
//! ```text
//! ## Votes                  ## Votes       ---             ---
//! Some text      becomes    Some text      ## Votes        ## Votes
//! (two steps)                              ![…](1.svg)     ![…](2.svg)
//! ```

use std::ops::Range;

use pulldown_cmark::{Event, Parser, Tag};

use crate::adapters::pages::front_matter;

/// A deck, as the list of its outermost elements.
pub(super) struct MarkdownDeck<'a> {
    text: &'a str,
    elements: Vec<Element>,
    /// With Marp's setting `headingDivider: 2`, each heading of level 1 or 2 begins a slide. Without it, this is 0.
    divider_level: usize,
}

struct Element {
    kind: ElementKind,
    /// The bytes in the deck's text.
    range: Range<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ElementKind {
    Rule,
    Heading {
        level: usize,
    },
    /// A paragraph, a list or anything else that takes room.
    Contents,
}

impl<'a> MarkdownDeck<'a> {
    pub(super) fn read(text: &'a str) -> Self {
        let body_start = front_matter::body_start(text);
        let mut elements = Vec::new();
        let mut read_until = 0;
        for (event, range) in Parser::new(&text[body_start..]).into_offset_iter() {
            let range = body_start + range.start..body_start + range.end;
            // The start of an element covers everything inside it.
            if range.start < read_until {
                continue;
            }
            read_until = range.end;
            let kind = match event {
                Event::Rule => ElementKind::Rule,
                Event::Start(Tag::Heading { level, .. }) => ElementKind::Heading {
                    level: level as usize,
                },
                Event::Start(Tag::HtmlBlock) if is_invisible(&text[range.clone()]) => continue,
                _ => ElementKind::Contents,
            };
            elements.push(Element { kind, range });
        }
        let divider = front_matter::setting(&text[..body_start], "headingDivider");
        Self {
            text,
            elements,
            divider_level: divider.and_then(|level| level.parse().ok()).unwrap_or(0),
        }
    }

    /// Returns the Markdown that replaces the story in these bytes. Each of the `images` is one line of Markdown.
    ///
    /// `previous_end` is the end of the previous story, which has already begun a new slide after itself.
    pub(super) fn spread(
        &self,
        story: &Range<usize>,
        images: &[String],
        previous_end: usize,
    ) -> String {
        let before = self.slide_before(story);
        let heading = before.iter().find(|element| element.is_heading());
        let new_slide = self.new_slide(heading);

        let mut markdown = images.join(&new_slide);
        let has_text_before = before.iter().any(|element| {
            element.kind == ElementKind::Contents && element.range.start >= previous_end
        });
        if has_text_before {
            markdown.insert_str(0, &new_slide);
        }
        if self.has_text_after(story) {
            markdown += new_slide.trim_end();
        }
        if self.text[story.clone()].contains("\r\n") {
            return markdown.replace('\n', "\r\n");
        }
        markdown
    }

    /// True if a story lies in a list, a quotation or a `<div>`. A slide cannot begin inside those.
    pub(super) fn is_nested(&self, story: &Range<usize>) -> bool {
        let mut opened = 0;
        let mut closed = 0;
        for element in self.slide_before(story) {
            if element.range.end > story.start {
                return true;
            }
            // Code that only quotes a tag opens nothing. The range of indented code omits its first indent.
            let start = self.text[..element.range.start]
                .trim_end_matches([' ', '\t'])
                .len();
            for event in Parser::new(&self.text[start..element.range.end]) {
                if let Event::Html(html) | Event::InlineHtml(html) = event {
                    opened += html.matches("<div").count();
                    closed += html.matches("</div").count();
                }
            }
        }
        opened > closed
    }

    /// Returns the elements from the beginning of a story's slide up to the story.
    fn slide_before(&self, story: &Range<usize>) -> &[Element] {
        let elements = &self.elements;
        let earlier = &elements[..elements.partition_point(|it| it.range.start < story.start)];
        let opening = earlier.iter().rposition(|it| self.begins_slide(it));
        &earlier[opening.unwrap_or(0)..]
    }

    fn has_text_after(&self, story: &Range<usize>) -> bool {
        // The first of these elements holds the story, and may be a list that goes on.
        for element in self.elements.iter().filter(|it| it.range.end > story.end) {
            if !self.text[story.end..element.range.end].trim().is_empty() {
                return !self.begins_slide(element);
            }
        }
        false
    }

    /// Returns the lines that begin another slide with this heading.
    fn new_slide(&self, heading: Option<&Element>) -> String {
        let Some(heading) = heading else {
            return "\n\n---\n\n".into();
        };
        let words = self.text[heading.range.clone()].trim().replace('\r', "");
        if self.begins_slide(heading) {
            format!("\n\n{words}\n\n")
        } else {
            format!("\n\n---\n\n{words}\n\n")
        }
    }

    fn begins_slide(&self, element: &Element) -> bool {
        match element.kind {
            ElementKind::Rule => true,
            ElementKind::Heading { level } => level <= self.divider_level,
            ElementKind::Contents => false,
        }
    }
}

impl Element {
    fn is_heading(&self) -> bool {
        matches!(self.kind, ElementKind::Heading { .. })
    }
}

/// True for a style sheet or a comment. Marp keeps the speaker's notes in comments.
fn is_invisible(html: &str) -> bool {
    html.starts_with("<!--") || html.starts_with("<style")
}
