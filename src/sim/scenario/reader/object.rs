//! An object whose fields have known names: `{"replicas": 5, "seed": 7}`.
//!
//! First it is found out where the value of each field stands. That is compiled once, for all types.
//! Then the type takes the values in the order of its names, as if they were a list: what `serde`
//! derives for that is half as long as what it derives for fields in any order.

use serde::de::{DeserializeOwned, DeserializeSeed, Error as _, SeqAccess, Visitor};

use super::fault::Fault;
use super::text::{Mark, Next, Text};

/// Reads one field of an object that has begun, whatever else is there.
pub(super) fn read_one<T: DeserializeOwned>(
    text: &mut Text<'_>,
    names: &'static [&'static str; 1],
) -> Result<T, Fault> {
    let places = survey(text, names, false)?;
    let end = text.mark();
    let place = places[0].ok_or_else(|| Fault::missing_field(names[0]))?;
    text.back_to(place);
    let value = T::deserialize(&mut *text).map_err(|fault| fault.in_field(names[0]))?;
    text.back_to(end);
    Ok(value)
}

/// Passes over an object, and tells where the values of these fields begin.
fn survey(
    text: &mut Text<'_>,
    names: &'static [&'static str],
    alone: bool,
) -> Result<Vec<Option<Mark>>, Fault> {
    let mut places = vec![None; names.len()];
    // A text that ends too soon is told of before a name that nobody knows.
    let mut unknown = None;
    let mut next = Next::First;
    while let Some((at, name)) = text.name(next)? {
        next = Next::Other;
        let number = names.iter().position(|known| *known == name);
        match number {
            Some(number) if places[number].is_some() => {
                return Err(Fault::duplicate_field(names[number]));
            }
            None if alone => {
                let fault = || Fault::unknown_field(&name, names).at(at).in_field(&name);
                unknown.get_or_insert_with(fault);
            }
            _ => {}
        }
        text.colon()?;
        let place = text.mark();
        text.skip().map_err(|fault| fault.in_field(&name))?;
        if let Some(number) = number {
            places[number] = Some(place);
        }
    }
    unknown.map_or(Ok(places), Err)
}

/// The values of an object's fields, in the order of the names. In a box: what reads them is compiled
/// for each type and each variant, so that it is to have little to move.
pub(super) struct Fields<'t, 'a> {
    text: &'t mut Text<'a>,
    names: &'static [&'static str],
    within: Option<&'t str>,
    places: Vec<Option<Mark>>,
    /// How many have been asked for.
    number: usize,
    /// Where the object begins, in bytes.
    at: usize,
    end: Mark,
}

impl<'t, 'a> Fields<'t, 'a> {
    /// Finds the fields of an object that has these, and no others. `within`: the name that it belongs
    /// to, if nobody else tells that.
    #[inline(never)]
    pub(super) fn begin(
        text: &'t mut Text<'a>,
        names: &'static [&'static str],
        within: Option<&'t str>,
    ) -> Result<Box<Self>, Fault> {
        let at = text.next_at();
        let places = text.begin_object().and_then(|()| survey(text, names, true));
        let places = places.map_err(|fault| placed(fault, at, within))?;
        let end = text.mark();
        Ok(Box::new(Self {
            text,
            names,
            within,
            places,
            number: 0,
            at,
            end,
        }))
    }

    /// Hands them to the one who wants them.
    pub(super) fn hand<V: Visitor<'a>>(mut self: Box<Self>, visitor: V) -> Result<V::Value, Fault> {
        match visitor.visit_seq(&mut *self) {
            Ok(value) => {
                self.leave();
                Ok(value)
            }
            Err(fault) => Err(self.blame(fault)),
        }
    }

    /// All were taken: what follows the object is next.
    #[inline(never)]
    #[expect(clippy::boxed_local, reason = "it is handed on as it is")]
    fn leave(self: Box<Self>) {
        self.text.back_to(self.end);
    }

    /// A reader that could not do without a field speaks of the length of a list.
    #[cold]
    #[inline(never)]
    #[expect(clippy::boxed_local, reason = "it is handed on as it is")]
    fn blame(self: Box<Self>, fault: Fault) -> Fault {
        let fault = match self.number.checked_sub(1) {
            Some(last) if self.places[last].is_none() && fault.is_here() => {
                Fault::missing_field(self.names[last])
            }
            _ => fault,
        };
        placed(fault, self.at, self.within)
    }
}

#[cold]
fn placed(fault: Fault, at: usize, within: Option<&str>) -> Fault {
    let fault = fault.at(at);
    match within {
        Some(name) => fault.in_field(name),
        None => fault,
    }
}

impl<'a> SeqAccess<'a> for &mut Fields<'_, 'a> {
    type Error = Fault;

    fn next_element_seed<S: DeserializeSeed<'a>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, Fault> {
        let number = self.number;
        self.number += 1;
        // It is not there: the reader has something to put in its place, or fails.
        let Some(place) = self.places[number] else {
            return Ok(None);
        };
        self.text.back_to(place);
        let value = seed.deserialize(&mut *self.text);
        value
            .map(Some)
            .map_err(|fault| fault.in_field(self.names[number]))
    }
}
