//! Formats a caption's code and emphasis, which are written as in Markdown. All other markup stays text.
//!
//! A Markdown library would be larger than the painter, and every reader would download it.

use raftarium_sentence::{Join, Text, sentence};

use super::Painter;
use crate::story::StoryQuestion;
use crate::svg::Svg;
use crate::svg::typeset::{Font, line_ranges};

const FONT: Font = Font::of(14);
const LINE: i32 = 19;
/// The width of a character of code, in hundredths of a pixel.
const CODE_ADVANCE: i32 = 61 * FONT.size;

/// Characters with their styles.
#[derive(Default)]
pub(super) struct Caption(Vec<(char, Style)>);

#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Style {
    is_code: bool,
    is_strong: bool,
    is_emphasised: bool,
}

impl Painter<'_> {
    /// Returns the author's caption after a prefix. Without one, the sentences about the step's last line serve.
    pub(super) fn caption(&self, position: usize, prefix: &str) -> Caption {
        let (step, mut caption) = (&self.story.steps[position], Caption::default());
        caption.push(prefix.chars(), Style::default());
        if let Some(text) = &step.caption {
            caption.read(&text.chars().collect::<Vec<_>>(), Style::default());
        } else if step.questions.is_empty() {
            let line = step.events.last().map(|event| event.line);
            let events = step.events.iter().filter(|event| Some(event.line) == line);
            // The picture shows the rest.
            let sentences = events.flat_map(|event| &event.sentences).take(3);
            caption.push(
                self.words(&Text::list(Join::Sentences, sentences)).chars(),
                Style::default(),
            );
        }
        caption
    }

    /// Returns the author's wording of a question, or else its claim.
    pub(super) fn prompt(&self, question: &StoryQuestion) -> Caption {
        let (mut prompt, plain) = (Caption::default(), Style::default());
        let strong = Style {
            is_strong: true,
            ..plain
        };
        if let Some(text) = &question.wording {
            prompt.read(&text.chars().collect::<Vec<_>>(), plain);
        } else {
            prompt.push(self.words(&sentence!(question)).chars().chain([' ']), plain);
            prompt.push(question.claim.chars(), strong);
        }
        prompt
    }
}

impl Caption {
    pub(super) fn plain(&self) -> String {
        self.0.iter().map(|&(character, _)| character).collect()
    }

    pub(super) fn html(&self) -> String {
        let mut html = Svg::default();
        for (mut run, style) in runs(&self.0) {
            let tags = [
                (style.is_code, "code"),
                (style.is_emphasised, "em"),
                (style.is_strong, "strong"),
            ];
            for (_, tag) in tags.into_iter().filter(|&(applies, _)| applies) {
                let inner = std::mem::take(&mut run);
                run.element(tag).containing(inner);
            }
            html.append(run);
        }
        html.into_markup()
    }

    /// Draws wrapped lines below `y`, and moves `y` to the last of them.
    pub(super) fn draw(&self, svg: &mut Svg, x: i32, y: &mut i32, width: i32, colour: &str) {
        let advance = |at: usize| {
            let (character, style) = self.0[at];
            let usual = Font {
                is_bold: style.is_strong,
                ..FONT
            }
            .advance(character);
            if style.is_code {
                usual.max(CODE_ADVANCE)
            } else {
                usual
            }
        };
        for range in line_ranges(&self.plain().chars().collect::<Vec<_>>(), &advance, width) {
            let mut line = Svg::default();
            for (run, style) in runs(&self.0[range]) {
                if style == Style::default() {
                    line.append(run);
                    continue;
                }
                line.element("tspan")
                    .set_if(style.is_code, "font-family", "monospace")
                    .set_if(style.is_strong, "font-weight", 700)
                    .set_if(style.is_emphasised, "font-style", "italic")
                    .containing(run);
            }
            *y += LINE;
            svg.text(x, *y, FONT, "")
                .set("class", "caption-line")
                .set("xml:space", "preserve")
                .fill(colour)
                .containing(line);
        }
    }

    fn push(&mut self, text: impl Iterator<Item = char>, style: Style) {
        self.0.extend(text.map(|character| (character, style)));
    }

    fn read(&mut self, text: &[char], style: Style) {
        // A delimiter that was not closed once is not searched for again, so the time stays linear.
        let (mut at, mut unclosed) = (0, Vec::new());
        while at < text.len() {
            if text[at] == '\\' && text.get(at + 1).is_some_and(|next| "`*_".contains(*next)) {
                self.0.push((text[at + 1], style));
                at += 2;
                continue;
            }
            let delimiter = run_at(text, at);
            let start = at + delimiter.len();
            let inner = style
                .within(delimiter)
                .filter(|_| is_flanking(text, delimiter, start, at.wrapping_sub(1)));
            at = start;
            if let Some(inner) = inner.filter(|_| !unclosed.contains(&delimiter)) {
                if let Some(end) = closing(text, delimiter, start) {
                    if inner.is_code {
                        self.push(text[start..end].iter().copied(), inner);
                    } else {
                        self.read(&text[start..end], inner);
                    }
                    at = end + delimiter.len();
                    continue;
                }
                unclosed.push(delimiter);
            }
            self.push(delimiter.iter().copied(), style);
        }
    }
}

impl Style {
    /// Returns the style between two such delimiters, if they change it.
    fn within(self, delimiter: &[char]) -> Option<Self> {
        let inner = match (delimiter[0], delimiter.len()) {
            ('`', 1..=3) => Self {
                is_code: true,
                ..self
            },
            ('*' | '_', length @ 1..=3) => Self {
                is_strong: self.is_strong || length > 1,
                is_emphasised: self.is_emphasised || length != 2,
                ..self
            },
            _ => self,
        };
        (inner != self).then_some(inner)
    }
}

/// Returns the equal characters from a position on.
fn run_at(text: &[char], at: usize) -> &[char] {
    text[at..].chunk_by(char::eq).next().unwrap_or_default()
}

/// Returns the position of the delimiter that closes a span.
fn closing(text: &[char], delimiter: &[char], mut at: usize) -> Option<usize> {
    while at < text.len() {
        let run = run_at(text, at);
        if run == delimiter && is_flanking(text, run, at - 1, at + run.len()) {
            return Some(at);
        }
        at += run.len();
    }
    None
}

/// True if a delimiter with these neighbours can bound a span. Those in `2*f + 1` and `next_index` cannot.
fn is_flanking(text: &[char], delimiter: &[char], inside: usize, outside: usize) -> bool {
    let touches = text
        .get(inside)
        .is_some_and(|next| !next.is_whitespace() && *next != '\\');
    delimiter[0] == '`' || touches && !text.get(outside).is_some_and(char::is_ascii_alphanumeric)
}

/// Iterates over the escaped runs of characters that have one style.
fn runs(text: &[(char, Style)]) -> impl Iterator<Item = (Svg, Style)> {
    text.chunk_by(|one, next| one.1 == next.1).map(|run| {
        let mut escaped = Svg::default();
        escaped.characters(
            &run.iter()
                .map(|&(character, _)| character)
                .collect::<String>(),
        );
        (escaped, run[0].1)
    })
}
