//! Walks through the XML of an office file.

use quick_xml::Reader;
use quick_xml::escape::{resolve_xml_entity, unescape};
use quick_xml::events::{BytesStart, Event};

use super::Unread;

/// The deepest nesting of elements.
const DEPTH_MAX: usize = 256;
/// The elements whose text is skipped unless the caller names them: formulas, the pronunciation of Japanese words, and deleted text.
const UNSEEN: [&str; 4] = ["f", "rPh", "delText", "tracked-changes"];

/// Gets an element's name, its tag, and the text that it has not taken yet.
pub(super) type Visitor<'a> = dyn FnMut(&str, &BytesStart, &mut String) + 'a;

/// Calls `visitor` at the end of each element, and collects the text of the elements `t` and `v`.
pub(super) fn visit(xml: &str, visitor: &mut Visitor) -> Result<(), Unread> {
    visit_texts(xml, &["t", "v"], visitor).map(drop)
}

/// Calls `visitor` at the end of each element, and collects the text within the elements that `holders` names.
/// Returns the text that the visitor has left.
pub(super) fn visit_texts(
    xml: &str,
    holders: &[&str],
    visitor: &mut Visitor,
) -> Result<String, Unread> {
    let mut reader = Reader::from_str(xml);
    let (mut open, mut text) = (Vec::<BytesStart>::new(), String::new());
    let (mut held, mut unseen) = (0, 0);
    let among =
        |names: &[&str], tag: &BytesStart| usize::from(names.contains(&tag.local_name().as_ref()));
    let hides = |tag: &BytesStart| among(&UNSEEN, tag).saturating_sub(among(holders, tag));
    loop {
        let is_value = held > 0 && unseen == 0;
        match reader.read_event().map_err(|_| Unread::Damaged)? {
            Event::Start(tag) if open.len() < DEPTH_MAX => {
                held += among(holders, &tag);
                unseen += hides(&tag);
                open.push(tag);
            }
            Event::Empty(tag) => visitor(tag.local_name().as_ref(), &tag, &mut text),
            Event::End(_) => {
                let tag = open.pop().ok_or(Unread::Damaged)?;
                held -= among(holders, &tag);
                unseen -= hides(&tag);
                visitor(tag.local_name().as_ref(), &tag, &mut text);
            }
            Event::Text(part) if is_value => text.push_str(&part),
            Event::CData(part) if is_value => text.push_str(&part),
            Event::GeneralRef(entity) if is_value => {
                text.extend(entity.resolve_char_ref().ok().flatten());
                text.extend(resolve_xml_entity(&entity));
            }
            Event::Eof if open.is_empty() => return Ok(text),
            Event::Eof | Event::Start(_) => return Err(Unread::Damaged),
            _ => {}
        }
    }
}

/// Returns the value of an attribute in any namespace, or an empty text.
pub(super) fn attribute(tag: &BytesStart, name: &str) -> String {
    let mut attributes = tag.attributes();
    let mut attributes = attributes.with_checks(false).flatten();
    let found = attributes.find(|attribute| attribute.key.local_name().as_ref() == name);
    found.map_or_else(String::new, |found| {
        let value = found.value;
        unescape(&value).as_deref().unwrap_or(&value).to_owned()
    })
}
