//! Finds an author's code among the elements that a site generator has put around it.
//!
//! The *marked* element is the one whose name or class says `raft-story` or `raft-logs`. Here it is a *frame* with a
//! title and line numbers, and only `a: 1 1` is the author's:
//!
//! ```html
//! <div class="highlight-raft-logs"><b>Title</b><pre>1</pre><pre><code>a: 1 1</code></pre></div>
//! ```

use super::html_tokens::{HtmlKind, HtmlToken, StartTag, read_content};
use crate::blocks::BlockKind;

/// Generators add these elements, and an author may add a picture for readers without scripts.
const ADDITIONS: [&str; 7] = [
    "button", "script", "style", "svg", "noscript", "template", "caption",
];

/// Returns the part of a block's content that its author wrote. Generators put titles and line numbers around it.
/// `content` has the tokens after the start tag `marked`.
pub(super) fn authors_part(marked: &StartTag, content: Vec<HtmlToken>) -> Vec<HtmlToken> {
    let content = without_additions(content);
    if BlockKind::named(&marked.name).is_some() {
        return content;
    }
    match marked.name.as_str() {
        // For a marked `code`, the caller has read on to `</pre>`. The author's part ends at `</code>`.
        "code" => read_content("code", &mut content.into_iter()).tokens,
        "pre" => code_in_pre(content),
        _ => code_in_frame(content),
    }
}

/// Removes the elements that are no part of the author's text.
fn without_additions(tokens: Vec<HtmlToken>) -> Vec<HtmlToken> {
    let mut kept = Vec::new();
    let mut rest = tokens.into_iter();
    while let Some(token) = rest.next() {
        match &token.kind {
            HtmlKind::Start(tag) if is_addition(tag) && !tag.is_self_closing => {
                // Skip to the end of the element.
                read_content(&tag.name, &mut rest);
            }
            _ => kept.push(token),
        }
    }
    kept
}

fn is_addition(tag: &StartTag) -> bool {
    let has_line_numbers = tag.classes().any(|class| class == "linenos");
    // A page that was saved from a browser has the figure that our script added.
    let is_figure = tag.attributes.contains_key("data-raft-fence");
    has_line_numbers || is_figure || ADDITIONS.contains(&tag.name.as_str())
}

/// Takes the `pre` that has a `code`, or else the first. Another `pre` may hold the line numbers.
fn code_in_frame(frame: Vec<HtmlToken>) -> Vec<HtmlToken> {
    let mut pres = contents_of_each("pre", frame);
    match pres.iter().position(|pre| has_code(pre)) {
        Some(with_code) => code_in_pre(pres.remove(with_code)),
        None => pres.into_iter().next().unwrap_or_default(),
    }
}

/// Returns the content of the first `code` in a `pre`, or else all of it.
fn code_in_pre(pre: Vec<HtmlToken>) -> Vec<HtmlToken> {
    if has_code(&pre) {
        contents_of_each("code", pre).remove(0)
    } else {
        pre
    }
}

fn has_code(tokens: &[HtmlToken]) -> bool {
    tokens.iter().any(|token| opens(token, "code"))
}

/// Returns the content of each element with this name.
fn contents_of_each(name: &str, tokens: Vec<HtmlToken>) -> Vec<Vec<HtmlToken>> {
    let mut contents = Vec::new();
    let mut rest = tokens.into_iter();
    while let Some(token) = rest.next() {
        if opens(&token, name) {
            contents.push(read_content(name, &mut rest).tokens);
        }
    }
    contents
}

fn opens(token: &HtmlToken, name: &str) -> bool {
    matches!(&token.kind, HtmlKind::Start(tag) if tag.name == name)
}
