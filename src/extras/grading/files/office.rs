//! Recognises the zip archives that are office files, and reads their text.
//!
//! The parts of a Word or Excel file may have any names, and are found through relationships (ECMA-376, part 2).

use super::archive::Archive;
use super::xml::{attribute, visit, visit_texts};
use super::{Content, Unread, xlsx};

/// Returns the text of a file in the archive.
pub(super) type Parts<'a> = dyn FnMut(&str) -> Result<String, Unread> + 'a;

/// A reference from one part to another.
pub(super) struct Relationship {
    pub(super) id: String,
    /// The last segment of the type, which is the same in the transitional and the strict format.
    pub(super) kind: String,
    /// The name of the other part in the archive.
    pub(super) target: String,
}

/// Returns the content of an office file, or `None` for any other archive.
pub(super) fn read(archive: &Archive, part: &mut Parts) -> Result<Option<Content>, Unread> {
    // An OpenDocument file states its type, and its text is always in the same part.
    let media_type = part("mimetype").unwrap_or_default();
    match media_type.strip_prefix("application/vnd.oasis.opendocument.") {
        Some(kind) if kind.starts_with("text") => {
            return Ok(Some(Content::Prose(paragraphs(
                &part("content.xml")?,
                &["p", "h"],
            )?)));
        }
        Some(kind) if kind.starts_with("spreadsheet") => return Err(Unread::Spreadsheet),
        Some(_) => return Err(Unread::NoText),
        // Apple's Pages and Numbers have a format of their own.
        None if archive.find("Index/Document.iwa").is_some() => return Err(Unread::NoText),
        None => {}
    }
    let stated = relationships("", part)
        .into_iter()
        .find(|related| related.kind == "officeDocument");
    let usual = ["xl/workbook.xml", "word/document.xml"]
        .into_iter()
        .find(|name| archive.find(name).is_some());
    let Some(main) = stated.as_ref().map(|related| &*related.target).or(usual) else {
        return Ok(None);
    };
    let (xml, mut root) = (part(main)?, String::new());
    visit(&xml, &mut |name, _, _| name.clone_into(&mut root))?;
    match &*root {
        "workbook" => xlsx::sheets(main, &xml, part).map(Content::Sheets),
        "presentation" => Err(Unread::NoText),
        _ => word_text(main, &xml, part).map(Content::Prose),
    }
    .map(Some)
}

/// Returns the relationships of a part, or those of the whole file if `source` is empty.
pub(super) fn relationships(source: &str, part: &mut Parts) -> Vec<Relationship> {
    let (folder, name) = source.split_at(source.rfind('/').map_or(0, |at| at + 1));
    let xml = part(&format!("{folder}_rels/{name}.rels")).unwrap_or_default();
    let mut all = Vec::new();
    // The caller reports the parts that it misses, also if the cause is damage here.
    let _ = visit(&xml, &mut |name, tag, _| {
        if name == "Relationship" && all.len() < super::FILES_MAX {
            all.push(Relationship {
                id: attribute(tag, "Id"),
                kind: attribute(tag, "Type")
                    .rsplit('/')
                    .next()
                    .unwrap_or_default()
                    .to_owned(),
                target: resolved(folder, &attribute(tag, "Target")),
            });
        }
    });
    all
}

/// Returns the name of the part that a reference in some folder means.
fn resolved(folder: &str, target: &str) -> String {
    let folder = if target.starts_with('/') { "" } else { folder };
    let mut segments = Vec::new();
    for segment in folder.split('/').chain(target.split(['/', '\\'])) {
        match segment {
            "" | "." => {}
            ".." => drop(segments.pop()),
            _ => segments.push(segment),
        }
    }
    segments.join("/")
}

/// Returns the text of a Word document, followed by that of its margins and notes.
fn word_text(main: &str, xml: &str, part: &mut Parts) -> Result<String, Unread> {
    const FURTHER: [&str; 5] = ["header", "footer", "footnotes", "endnotes", "comments"];
    const FURTHER_MAX: usize = 64;
    // A field's instruction has the address of a hyperlink.
    let text_of = |xml: &str| paragraphs(xml, &["t", "instrText"]);
    let mut text = text_of(xml)?;
    let further = relationships(main, part)
        .into_iter()
        .filter(|related| FURTHER.contains(&&*related.kind));
    for related in further.take(FURTHER_MAX) {
        text.extend(part(&related.target).and_then(|xml| text_of(&xml)));
        if text.len() > super::CODES_BYTES_MAX {
            return Err(Unread::TooLong(super::CODES_BYTES_MAX));
        }
    }
    Ok(text)
}

/// Returns a line for each paragraph. `holders` names the elements that have text.
fn paragraphs(xml: &str, holders: &[&str]) -> Result<String, Unread> {
    visit_texts(xml, holders, &mut |name, _, text| match name {
        "p" | "h" | "br" | "cr" | "line-break" => text.push('\n'),
        "s" | "tab" => text.push(' '),
        "noBreakHyphen" => text.push('-'),
        _ => {}
    })
}
