//! Finds the code blocks and the tags in Markdown.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};
use raftarium::notes::BlockKind;

use super::html;
use super::page::{Found, Lines, Page};

/// Takes the place of each `<` that opens no tag, as in a quoted example, while the tags are searched. It has the
/// same length, so all places stay the same.
const NO_TAG: u8 = 1;
/// The openings of admonitions and tabs in Python-Markdown, whose indented contents are no code.
const ADMONITIONS: [&str; 3] = ["!!! ", "???", "=== "];
/// The HTML whose contents no generator reads as Markdown.
const VERBATIM: [&str; 3] = ["<!--", "<pre", "<script"];

type Events<'a> = [(Event<'a>, Range<usize>)];

pub(super) fn read(text: String) -> Page {
    let (lines, start) = (Lines::of(&text), body_start(&text));
    let parser = Parser::new_ext(
        &text[start..],
        Options::ENABLE_FOOTNOTES | Options::ENABLE_DEFINITION_LIST,
    );
    let events = parser
        .into_offset_iter()
        .map(|(event, range)| (event, start + range.start..start + range.end));
    let events: Vec<_> = events.collect();
    let (mut blocks, warnings) = code_blocks(&text, &events, &lines);
    blocks.extend(blocks_of_dialects(&text, &events, &lines));
    let (in_tags, _) = html::blocks_in(&only_real_tags(&text, &events), &lines);
    blocks.extend(in_tags.into_iter().map(|found| Found {
        text: found.text.replace(char::from(NO_TAG), "<"),
        ..found
    }));
    blocks.sort_by_key(|found| found.range.start);
    blocks.dedup_by(|inner, outer| inner.range.start < outer.range.end);
    let language = language_in(&text[..start]);
    Page {
        text,
        blocks,
        warnings,
        language,
        is_markdown: true,
    }
}

fn code_blocks(
    text: &str,
    events: &Events,
    lines: &Lines,
) -> (Vec<Found>, Vec<(usize, &'static str)>) {
    let (mut blocks, mut warnings) = (Vec::new(), Vec::new());
    for (at, (event, range)) in events.iter().enumerate() {
        let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = event else {
            continue;
        };
        let line = lines.at(range.start);
        if let Some(kind) = kind_in(info) {
            let code = events[at + 1..].iter().map_while(|(event, _)| match event {
                Event::Text(piece) => Some(&**piece),
                _ => None,
            });
            let written = text[range.clone()].trim_end_matches(['\r', '\n']);
            if !written.trim_end().ends_with(['`', '~']) {
                warnings.push((
                    line,
                    "This block has no closing fence, so it takes in the text after it.",
                ));
            }
            blocks.push(Found::fenced(
                kind,
                code.collect(),
                range.start..range.start + written.len(),
                line,
            ));
        } else if info.to_ascii_lowercase().starts_with("raft-") {
            warnings.push((
                line,
                "This block is not checked. Did you mean `raft-story` or `raft-logs`?",
            ));
        }
    }
    (blocks, warnings)
}

/// Finds the fences that are none in `CommonMark`, but are in other dialects: directly below a line of HTML, and in an
/// admonition.
fn blocks_of_dialects(text: &str, events: &Events, lines: &Lines) -> Vec<Found> {
    let (mut blocks, mut is_in_admonition, mut at) = (Vec::new(), false, 0);
    for (event, range) in events {
        let begins_with = |openings: [&str; 3]| {
            openings
                .iter()
                .any(|it| text[range.start..].trim_start().starts_with(it))
        };
        is_in_admonition = match event {
            Event::Start(Tag::Paragraph | Tag::Heading { .. }) => begins_with(ADMONITIONS),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Indented)) => is_in_admonition,
            Event::Start(Tag::HtmlBlock) => false,
            _ => continue,
        };
        let is_markup = *event == Event::Start(Tag::HtmlBlock) && !begins_with(VERBATIM);
        at = at.max(range.start);
        while (is_in_admonition || is_markup) && at < range.end {
            let (found, next) = fence_at(text, at, lines);
            blocks.extend(found);
            at = next;
        }
    }
    blocks
}

/// Returns the block of ours that this line opens, and the place after the line, or after any block that it opens.
fn fence_at(text: &str, at: usize, lines: &Lines) -> (Option<Found>, usize) {
    let mut rest = text[at..].split_inclusive('\n');
    let line = rest.next().unwrap_or_default();
    let (opening, mut next, mut code) = (line.trim_start(), at + line.len(), String::new());
    let info = opening.trim_start_matches(['`', '~']);
    let (fence, start) = (&opening[..opening.len() - info.len()], next - opening.len());
    for line in rest.take_while(|_| fence.len() >= 3 && !info.contains('`')) {
        let end = next + line.trim_end().len();
        next += line.len();
        if line.trim_start().starts_with(fence) {
            return (
                kind_in(info.trim())
                    .map(|kind| Found::fenced(kind, code, start..end, lines.at(start))),
                next,
            );
        }
        code.extend([line.trim(), "\n"]);
    }
    (None, next)
}

/// Returns the text as HTML in which only Markdown's real tags are tags.
fn only_real_tags(text: &str, events: &Events) -> Vec<u8> {
    let mut html: Vec<u8> = text
        .bytes()
        .map(|byte| if byte == b'<' { NO_TAG } else { byte })
        .collect();
    let (mut quotation_ends, mut unquoted) = (Vec::new(), 0);
    for (event, range) in events {
        match event {
            Event::Start(Tag::BlockQuote(_)) => quotation_ends.push(range.end),
            Event::End(TagEnd::BlockQuote(_)) => drop(quotation_ends.pop()),
            Event::Html(tag) | Event::InlineHtml(tag) => {
                for (at, _) in text[range.clone()].match_indices('<') {
                    html[range.start + at] = b'<';
                }
                // The markers of a quotation around a story would turn its lines into captions.
                if let Some(&end) = quotation_ends
                    .last()
                    .filter(|_| range.start >= unquoted && tag.contains("raft-"))
                {
                    for line in html[range.start..end]
                        .split_mut(|&byte| byte == b'\n')
                        .skip(1)
                    {
                        let prefix = line.iter_mut().take_while(|byte| b"> \t".contains(byte));
                        for marker in prefix
                            .filter(|byte| **byte == b'>')
                            .take(quotation_ends.len())
                        {
                            *marker = b' ';
                        }
                    }
                    unquoted = end;
                }
            }
            _ => {}
        }
    }
    html
}

/// Reads the words after a fence, such as `raft-story`, `raft-story [Title]` or pandoc's `{#name .raft-story}`.
fn kind_in(info: &str) -> Option<BlockKind> {
    let mut words = info
        .split([' ', '\t', ',', ':', '{', '}', '['])
        .filter(|word| !word.is_empty());
    let first = words.clone().next().and_then(BlockKind::named);
    first.or_else(|| words.find_map(|word| BlockKind::named(word.strip_prefix('.')?)))
}

/// Returns the place after the byte order mark and the front matter. The parser's own option for front matter would
/// also skip a slide between two rules.
fn body_start(text: &str) -> usize {
    let body = text.trim_start_matches('\u{feff}');
    let (start, mut lines) = (text.len() - body.len(), body.split_inclusive('\n'));
    let Some(rule) = lines
        .next()
        .filter(|line| ["---", "+++"].contains(&line.trim_end()))
    else {
        return start;
    };
    let mut end = start + rule.len();
    // Neither YAML nor TOML has a line that begins with a fence.
    for line in lines.take_while(|line| !line.starts_with(['`', '~'])) {
        end += line.len();
        if [rule.trim_end(), "..."].contains(&line.trim_end()) {
            return end;
        }
    }
    start
}

fn language_in(front_matter: &str) -> Option<String> {
    let mut settings = front_matter
        .lines()
        .filter_map(|line| line.split_once([':', '=']));
    let (_, value) = settings.find(|(name, _)| name.trim_end() == "lang")?;
    Some(
        value
            .split_whitespace()
            .next()?
            .trim_matches(['"', '\''])
            .into(),
    )
}
