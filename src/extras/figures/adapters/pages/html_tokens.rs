//! Splits HTML into tags and text. It builds no tree, because a block's exact bytes must be known to replace it.

use std::collections::BTreeMap;
use std::ops::Range;

use html5gum::{DefaultEmitter, Token, Tokenizer};

/// A tag or a text, with its bytes in the page.
pub(super) struct HtmlToken {
    pub(super) kind: HtmlKind,
    pub(super) range: Range<usize>,
}

/// The kind of a token. Names are in lower case, and references such as `&lt;` are resolved.
pub(super) enum HtmlKind {
    Start(StartTag),
    /// An end tag, with its name.
    End(String),
    Text(String),
}

pub(super) struct StartTag {
    pub(super) name: String,
    pub(super) attributes: BTreeMap<String, String>,
    /// True for a tag such as `<svg />`.
    pub(super) is_self_closing: bool,
    /// The offset of the attribute `src` in the page.
    src_start: Option<usize>,
}

impl StartTag {
    /// Returns the bytes of the attribute `src`, which must have a value. The tokenizer's own range assumes quotes.
    pub(super) fn src_range(&self, html: &str) -> Option<Range<usize>> {
        let start = self.src_start?;
        let value = html[start..].split_once('=')?.1.trim_start();
        let rest = match value.chars().next()? {
            quote @ ('"' | '\'') => value[1..].split_once(quote)?.1,
            _ => value.trim_start_matches(|sign: char| sign != '>' && !sign.is_ascii_whitespace()),
        };
        Some(start..html.len() - rest.len())
    }

    pub(super) fn classes(&self) -> impl Iterator<Item = &str> {
        let classes = self.attributes.get("class").map_or("", String::as_str);
        classes.split_whitespace()
    }
}

/// The tokens after a start tag, up to its end tag.
pub(super) struct ElementContent {
    pub(super) tokens: Vec<HtmlToken>,
    /// The offset after the end tag, unless the element is never closed.
    pub(super) end: Option<usize>,
}

/// Iterates over the tags and texts, without comments.
pub(super) fn tokens(html: &[u8]) -> impl Iterator<Item = HtmlToken> {
    let mut emitter = DefaultEmitter::<usize>::new_with_span();
    // The contents of scripts and text areas are then text.
    emitter.naively_switch_states(true);
    Tokenizer::new_with_emitter(html, emitter)
        // Each token comes in a `Result`, but reading from memory can't fail.
        .flatten()
        .filter_map(converted)
}

/// Consumes the rest of an element whose start tag has been read.
pub(super) fn read_content(
    name: &str,
    rest: &mut impl Iterator<Item = HtmlToken>,
) -> ElementContent {
    let mut tokens = Vec::new();
    // Only elements of the same name are counted, because others may lack their end tags.
    let mut depth = 1;
    for token in rest {
        match &token.kind {
            HtmlKind::Start(tag) if tag.name == name && !tag.is_self_closing => depth += 1,
            HtmlKind::End(closed) if closed == name => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            let end = Some(token.range.end);
            return ElementContent { tokens, end };
        }
        tokens.push(token);
    }
    ElementContent { tokens, end: None }
}

fn converted(token: Token<usize>) -> Option<HtmlToken> {
    let (kind, span) = match token {
        Token::StartTag(tag) => {
            let mut attributes = BTreeMap::new();
            for (name, value) in &tag.attributes {
                attributes.insert(decoded(name), decoded(value));
            }
            let start = StartTag {
                name: decoded(&tag.name),
                attributes,
                is_self_closing: tag.self_closing,
                src_start: tag
                    .attributes
                    .get(b"src".as_slice())
                    .map(|src| src.span.start),
            };
            (HtmlKind::Start(start), tag.span)
        }
        Token::EndTag(tag) => (HtmlKind::End(decoded(&tag.name)), tag.span),
        Token::String(text) => (HtmlKind::Text(decoded(&text)), text.span),
        _ => return None,
    };
    let range = span.start..span.end;
    Some(HtmlToken { kind, range })
}

fn decoded(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}
