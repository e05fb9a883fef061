//! Reads the declarations on a page that rustdoc has written. No other module knows rustdoc's HTML.

/// The name of the crate that rustdoc documents. Its paths are those of `raftarium`.
pub(super) const FACADE: &str = "facade";

/// Returns the path to write for a linked item, or `None` if the item cannot be named.
pub(super) type Resolve<'a> = &'a dyn Fn(&str) -> Option<String>;

/// The declarations on an item's page, each as one line of Rust. An item that can be named has its full path.
#[derive(Default)]
pub(super) struct Declarations {
    /// The item itself, with its fields or variants.
    pub(super) item: String,
    /// The blocks with the type's own methods and constants.
    pub(super) inherent: Vec<Impl>,
    /// The implementations of traits, without blanket implementations.
    pub(super) traits: Vec<Impl>,
}

/// An `impl` block.
pub(super) struct Impl {
    pub(super) header: String,
    pub(super) members: Vec<String>,
}

impl Declarations {
    /// True if there are methods of the type's own, and methods of traits.
    pub(super) fn has_methods_and_traits(&self) -> bool {
        let lists = [&self.inherent, &self.traits];
        lists
            .iter()
            .all(|impls| impls.iter().any(|it| !it.members.is_empty()))
    }
}

pub(super) fn is_redirect(page: &str) -> bool {
    page.contains(r#"<meta http-equiv="refresh""#)
}

/// Returns the declarations on a page, or `None` if it does not have the expected form.
pub(super) fn declarations(page: &str, resolve: Resolve) -> Option<Declarations> {
    let item = between(page, r#"<pre class="rust item-decl">"#, "</pre>")?;
    let mut traits = impls(page, "trait-implementations", resolve)?;
    traits.extend(impls(page, "synthetic-implementations", resolve)?);
    Some(Declarations {
        item: code(item, resolve),
        inherent: impls(page, "implementations", resolve)?,
        traits,
    })
}

/// Returns a text that is the same on the pages of all paths of one type: the path that links to the type lead to.
pub(super) fn identity(page: &str) -> Option<String> {
    let resolve = |path: &str| Some(path.to_owned());
    let impls = impls(page, "synthetic-implementations", &resolve)?;
    let (_, subject) = impls.first()?.header.split_once(" for ")?;
    let path = subject.split(['<', ' ']).next()?;
    path.contains("::").then(|| path.to_owned())
}

/// Returns the `impl` blocks under a heading. A page without the heading has none.
fn impls(page: &str, heading: &str, resolve: Resolve) -> Option<Vec<Impl>> {
    let mut impls: Vec<Impl> = Vec::new();
    let Some((_, section)) = page.split_once(&format!(r#"<h2 id="{heading}""#)) else {
        return Some(impls);
    };
    let section = section.split("<h2 id=").next()?;
    for rest in section.split(r#" class="code-header">"#).skip(1) {
        let (html, after) = rest.split_once("</h")?;
        let line = code(html, resolve);
        if after.starts_with('3') {
            impls.push(Impl {
                header: line,
                members: Vec::new(),
            });
        } else {
            impls.last_mut()?.members.push(line);
        }
    }
    (!impls.is_empty()).then_some(impls)
}

/// Returns the code in some HTML as one line, with paths in place of links.
fn code(html: &str, resolve: Resolve) -> String {
    let mut parts = html.split('<');
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (tag, after) = part.split_once('>').unwrap_or_default();
        // An untagged `span` holds a label such as "Show 13 fields".
        if tag == "span" || tag.contains(r#"class="tooltip""#) {
            continue;
        }
        if tag.starts_with("div") || tag == "/div" {
            text.push(' ');
        }
        text += linked_path(tag, resolve).as_deref().unwrap_or(after);
    }
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let replacements = [
        ("( ", "("),
        (", )", ")"),
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&#39;", "'"),
        ("&amp;", "&"),
    ];
    let replace = |text: String, (old, new): (&str, &str)| text.replace(old, new);
    replacements.into_iter().fold(text, replace)
}

/// Returns the path to write if the tag is a link to a type or a trait.
fn linked_path(tag: &str, resolve: Resolve) -> Option<String> {
    let class = between(tag, r#"a class=""#, "\"")?;
    if !["enum", "struct", "trait", "type", "union"].contains(&class) {
        return None;
    }
    let (_, path) = between(tag, r#"title=""#, "\"")?.split_once(' ')?;
    match path.split_once("::")? {
        (FACADE, rest) => resolve(&format!("raftarium::{rest}")),
        _ => resolve(path),
    }
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> Option<&'a str> {
    let (_, rest) = text.split_once(start)?;
    rest.split_once(end).map(|(inside, _)| inside)
}
