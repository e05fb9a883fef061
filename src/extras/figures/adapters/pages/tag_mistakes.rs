//! Finds the mistakes in our tags that a reader would otherwise be the first to see: a missing end tag, an
//! invalid attribute, and a wrong figure.

use std::ops::Range;

use super::cluster_attributes;
use super::html_tokens::{HtmlKind, StartTag, tokens};
use super::page::{LineIndex, NotesPage};
use super::tags::{CLUSTER, NAMES, html_of, may_have_tag};
use crate::adapters::cluster_figure::{TagFinding, TagShowing};
use crate::adapters::solutions::holds_solution;

/// The language in which a page's tags are read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum TagSyntax {
    /// A browser ignores the slash of `<raft-cluster />`.
    Html,
    /// MDX, Vue and XHTML take `<raft-cluster />` for a complete element.
    SelfClosing,
}

/// The result of checking a page's tags.
#[derive(Default)]
pub(crate) struct CheckedTags {
    pub(crate) cluster_count: usize,
    /// The mistakes, in the order of their lines.
    pub(crate) mistakes: Vec<TagMistake>,
    pub(crate) files: Vec<ClusterFile>,
    /// The lines of the tags that hold a solution.
    pub(crate) solution_lines: Vec<usize>,
}

/// A file of the site that a cluster names in `src`.
pub(crate) struct ClusterFile {
    pub(crate) line: usize,
    pub(crate) address: String,
    /// The bytes of the whole attribute in the page.
    pub(crate) attribute: Range<usize>,
    pub(crate) showing: TagShowing,
}

pub(crate) struct TagMistake {
    pub(crate) line: usize,
    pub(crate) finding: TagFinding,
}

pub(crate) fn check_page(page: &NotesPage, syntax: TagSyntax) -> CheckedTags {
    if !may_have_tag(&page.text) {
        return CheckedTags::default();
    }
    let mut checked = check_html(&html_of(page), syntax);
    checked
        .solution_lines
        .extend(expression_solution_lines(&page.text));
    checked.solution_lines.sort_unstable();
    checked.solution_lines.dedup();
    // An unclosed story or table has its own error. It takes the rest of the page, and so is the last block.
    if let Some(block) = page.blocks.last()
        && block.error.is_some()
    {
        let line = block.lines.opening;
        checked.mistakes.retain(|it| Some(it.line) != line);
    }
    checked
}

/// Returns the lines of the clusters whose solution is in an expression, as in MDX. Such a tag is no valid HTML.
fn expression_solution_lines(text: &str) -> Vec<usize> {
    let index = LineIndex::of(text);
    let starts: Vec<usize> = text
        .match_indices("<raft-cluster")
        .map(|(at, _)| at)
        .collect();
    let ends = starts.iter().copied().skip(1).chain([text.len()]);
    let mut lines = Vec::new();
    for (&start, end) in starts.iter().zip(ends) {
        let mut tag = &text[start..end];
        for closing in ["/>", "</raft-cluster"] {
            tag = tag.split_once(closing).map_or(tag, |(before, _)| before);
        }
        if tag.contains("scenario={") && holds_solution(tag) {
            lines.push(index.line_at(start));
        }
    }
    lines
}

pub(crate) fn check_html(html: &str, syntax: TagSyntax) -> CheckedTags {
    let index = LineIndex::of(html);
    let mut checked = CheckedTags::default();
    // For each of our names, the warnings about its open tags. An end tag withdraws the latest.
    let mut unclosed = NAMES.map(|_| Vec::new());
    let position_of = |name: &str| NAMES.iter().position(|ours| *ours == name);
    for token in tokens(html.as_bytes()) {
        if let HtmlKind::End(name) = &token.kind
            && let Some(position) = position_of(name)
        {
            unclosed[position].pop();
        } else if let HtmlKind::Start(tag) = &token.kind
            && let Some(position) = position_of(&tag.name)
        {
            let line = index.line_at(token.range.start);
            let mistake = |finding| TagMistake { line, finding };
            if tag.name == CLUSTER {
                checked.cluster_count += 1;
                let findings = cluster_attributes::findings(tag, syntax);
                checked.mistakes.extend(findings.into_iter().map(mistake));
                if cluster_attributes::has_solution(tag) {
                    checked.solution_lines.push(line);
                }
                if let Some(address) = cluster_attributes::file_address(tag, syntax)
                    && let Some(attribute) = tag.src_range(html)
                {
                    checked.files.push(ClusterFile {
                        line,
                        address: address.into(),
                        attribute,
                        showing: cluster_attributes::showing(tag),
                    });
                }
            }
            if !tag.is_self_closing || syntax == TagSyntax::Html {
                unclosed[position].push(mistake(TagFinding::warning(unclosed_warning(tag))));
            }
        }
    }
    checked.mistakes.extend(unclosed.into_iter().flatten());
    checked.mistakes.sort_by_key(|mistake| mistake.line);
    checked
}

fn unclosed_warning(tag: &StartTag) -> String {
    let name = &tag.name;
    let reason = if tag.is_self_closing {
        ", because HTML ignores the slash in `/>`"
    } else {
        ""
    };
    format!("<{name}> is never closed, and may hide the text after it. Add </{name}>{reason}.")
}
