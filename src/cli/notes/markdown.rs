//! Finds the code blocks and the tags in Markdown.

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};
use raftarium::notes::BlockKind;

use super::html;
use super::page::{Found, Lines, Page};

/// Takes the place of each `<` that opens no tag, as in a quoted example, while the tags are searched. It has the
/// same length, so all places stay the same.
const NO_TAG: u8 = 1;

pub(super) fn read(text: String) -> Page {
    let (lines, start) = (Lines::of(&text), body_start(&text));
    let mut tags: Vec<u8> = text
        .bytes()
        .map(|byte| if byte == b'<' { NO_TAG } else { byte })
        .collect();
    let (mut blocks, mut open, mut html_end) = (Vec::new(), None, None);
    for (event, range) in
        Parser::new_ext(&text[start..], Options::ENABLE_FOOTNOTES).into_offset_iter()
    {
        let range = start + range.start..start + range.end;
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                open = kind_in(&info).map(|kind| (kind, String::new()))
            }
            Event::Text(piece) => {
                if let Some((_, code)) = &mut open {
                    *code += &piece;
                }
            }
            Event::End(TagEnd::CodeBlock) => {
                // A block without a closing fence includes its last line ending.
                let end = range.start + text[range.clone()].trim_end_matches(['\r', '\n']).len();
                blocks.extend(open.take().map(|(kind, code)| {
                    Found::fenced(kind, code, range.start..end, lines.at(range.start))
                }));
            }
            Event::Html(_) => {
                // The markers of a quotation lie between the lines.
                tags[html_end.replace(range.end).unwrap_or(range.start)..range.start].fill(b' ');
                tags[range.clone()].copy_from_slice(text[range].as_bytes());
            }
            Event::InlineHtml(_) => tags[range.clone()].copy_from_slice(text[range].as_bytes()),
            Event::End(TagEnd::HtmlBlock) => html_end = None,
            _ => {}
        }
    }
    let (in_tags, _) = html::blocks_in(&tags, &lines);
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
        language,
    }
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
