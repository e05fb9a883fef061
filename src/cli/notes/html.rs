//! Finds the tags and the marked code blocks in HTML. It reads their text as the page does, in `fences.ts` and
//! `written.ts`.

use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};
use raftarium::notes::BlockKind;

use super::page::{Found, Lines, Page};

/// The elements whose text is no part of a block.
const IGNORED: [&str; 6] = ["button", "script", "style", "svg", "noscript", "caption"];
const ON_LINES_OF_THEIR_OWN: [&str; 8] =
    ["p", "div", "pre", "li", "table", "tr", "blockquote", "br"];

pub(super) fn read(text: String) -> Page {
    let (blocks, language) = blocks_in(text.as_bytes(), &Lines::of(&text));
    Page {
        text,
        blocks,
        language,
        warnings: Vec::new(),
        is_markdown: false,
    }
}

/// Returns the blocks, and the page's language.
pub(super) fn blocks_in(html: &[u8], lines: &Lines) -> (Vec<Found>, Option<String>) {
    let mut emitter = DefaultEmitter::<usize>::new_with_span();
    // The contents of scripts and text areas are then text.
    emitter.naively_switch_states(true);
    let mut tokens = Tokenizer::new_with_emitter(html, emitter).flatten();
    let (mut blocks, mut language, mut open_pre) = (Vec::new(), None, None);
    while let Some(token) = tokens.next() {
        let tag = match token {
            Token::StartTag(tag) => tag,
            Token::EndTag(tag) if text_of(&tag.name) == "pre" => {
                open_pre = None;
                continue;
            }
            _ => continue,
        };
        let (name, start) = (text_of(&tag.name), tag.span.start);
        let opening = match &*name {
            "html" => {
                language = attribute(&tag, "lang");
                None
            }
            "pre" | "div" => {
                open_pre = (name == "pre").then_some(start);
                mark_of(&tag).map(|kind| (kind, &*name, start))
            }
            "code" => mark_of(&tag)
                .zip(open_pre)
                .map(|(kind, start)| (kind, "pre", start)),
            _ => BlockKind::named(&name)
                .filter(|_| !tag.self_closing)
                .map(|kind| (kind, &*name, start)),
        };
        let Some((kind, outer, start)) = opening else {
            continue;
        };
        open_pre = None;
        let mut content = Content {
            text: String::new(),
            lines: vec![lines.at(start)],
            prefix: "",
        };
        let end = content.read(outer, &mut tokens, lines);
        let attributes = tag.attributes.iter().filter(|_| name == kind.tag());
        // A script may fill an empty tag.
        if !content.text.is_empty() {
            blocks.push(Found {
                kind,
                text: content.text,
                attributes: attributes
                    .map(|(name, value)| (text_of(name), text_of(value)))
                    .collect(),
                range: start..end.unwrap_or(tag.span.end),
                lines: content.lines,
                is_fenced: false,
                flaw: end.is_none().then_some("This tag is never closed."),
            });
        }
    }
    (blocks, language)
}

/// Returns the kind that the class of a code block, or of a generator's frame around it, names.
fn mark_of(tag: &StartTag<usize>) -> Option<BlockKind> {
    let is_frame = text_of(&tag.name) == "div";
    attribute(tag, "class")?
        .split_whitespace()
        .find_map(|class| {
            let name = ["language-", "highlight-"]
                .iter()
                .find_map(|prefix| class.strip_prefix(prefix));
            BlockKind::named(name.or((!is_frame).then_some(class))?)
        })
}

fn attribute(tag: &StartTag<usize>, name: &str) -> Option<String> {
    tag.attributes
        .get(name.as_bytes())
        .map(|value| text_of(value))
}

fn text_of(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

/// The text of an element, with the page's line for each of its own. It has no empty lines.
struct Content {
    text: String,
    lines: Vec<usize>,
    /// The sign that Markdown has turned into the element around the next line.
    prefix: &'static str,
}

impl Content {
    /// Reads up to the end tag of `outer`, and returns the place after it.
    fn read(
        &mut self,
        outer: &str,
        tokens: &mut impl Iterator<Item = Token<usize>>,
        lines: &Lines,
    ) -> Option<usize> {
        // A generator's frame may have a title and line numbers around its code.
        let (mut depth, mut is_in_code, mut is_in_row) = (1, outer != "div", false);
        loop {
            let (name, opens, end) = match tokens.next()? {
                Token::StartTag(tag) => (text_of(&tag.name), true, tag.span.end),
                Token::EndTag(tag) => (text_of(&tag.name), false, tag.span.end),
                Token::String(text) if is_in_code => {
                    let words = text_of(&text).replace('\n', if is_in_row { " " } else { "\n" });
                    self.push(&words, lines.at(text.span.start));
                    continue;
                }
                _ => continue,
            };
            if name == outer {
                depth += if opens { 1 } else { -1 };
            }
            match (&*name, opens) {
                _ if depth == 0 => return Some(end),
                (_, true) if IGNORED.contains(&&*name) => {
                    tokens.find(
                        |token| matches!(token, Token::EndTag(tag) if text_of(&tag.name) == name),
                    )?;
                }
                ("pre", _) if outer == "div" => is_in_code = opens,
                ("blockquote", true) => self.prefix = "> ",
                ("h1" | "h2" | "h3" | "h4" | "h5" | "h6", true) => self.prefix = "# ",
                ("td" | "th", true) | ("tr", false) if is_in_code => {
                    self.push(" | ", lines.at(end));
                    is_in_row = opens;
                }
                ("thead", false) => self.push("|-|\n", lines.at(end)),
                _ => {}
            }
            if ON_LINES_OF_THEIR_OWN.contains(&&*name) {
                self.push("\n", lines.at(end));
            }
        }
    }

    fn push(&mut self, words: &str, first_line: usize) {
        for (line, piece) in (first_line..).zip(words.split_inclusive('\n')) {
            if self.text.is_empty() || self.text.ends_with('\n') {
                if piece.trim().is_empty() {
                    continue;
                }
                self.lines.push(line);
                self.text += std::mem::take(&mut self.prefix);
            }
            self.text += piece;
        }
    }
}
