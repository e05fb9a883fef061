//! Encodes numbers, fields and records as bytes. A module that uses the macros at the end must import the
//! types that they name.

use std::cell::Cell;

use super::usual::Usual;

/// The maximum number of list items read from one link, so that no list takes much more memory than its
/// bytes.
pub(in crate::link) const ITEMS_MAX: u32 = 65_536;

/// An error in the bytes of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::link) enum WireError {
    /// There is a number that this version does not know.
    Unknown {
        /// The kind of the unknown item, such as "an action".
        what: &'static str,
        number: u64,
    },
    /// No version writes such bytes.
    Nonsense,
    /// The bytes contain more than a link may have.
    TooMuch,
}

/// The error that says that reading has failed. The reason is stored in the [`Reading`], so that the many
/// places that can fail need to return only one bit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::link) struct Stopped;

/// The state that all readers of one link share.
pub(in crate::link) struct Reading {
    /// The number of list items that may still be read.
    items: Cell<u32>,
    /// The reason why reading has [`Stopped`].
    error: Cell<WireError>,
}

impl Reading {
    pub(in crate::link) fn of_items(most: u32) -> Self {
        Self {
            items: Cell::new(most),
            error: Cell::new(WireError::Nonsense),
        }
    }

    pub(in crate::link) fn error(&self) -> WireError {
        self.error.get()
    }
}

/// The form in which a value is encoded: a number, or length-prefixed bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::link) enum Form {
    Number,
    Bytes,
}

/// A type that can be encoded in a link.
pub(in crate::link) trait Wire: Usual + PartialEq {
    const FORM: Form;

    /// Writes the value. A type with fields writes only those that differ from `usual`, the value that a link
    /// omits.
    fn write(&self, usual: &Self, out: &mut Writer);

    /// Reads the value into `self`, which must hold the usual value on entry, because fields that have their
    /// usual value are omitted. A value of the form `Bytes` reads to the end of its reader.
    fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped>;
}

/// The header of a field: its number and its form.
#[derive(Clone, Copy)]
pub(in crate::link) struct Key {
    pub(in crate::link) number: u64,
    form: Form,
}

#[derive(Default)]
pub(in crate::link) struct Writer(pub(super) Vec<u8>);

impl Writer {
    pub(in crate::link) fn into_bytes(self) -> Vec<u8> {
        self.0
    }

    pub(super) fn byte(&mut self, byte: u8) {
        self.0.push(byte);
    }

    pub(super) fn number(&mut self, mut number: u64) {
        while number >= 0x80 {
            self.0.push(number.to_le_bytes()[0] | 0x80);
            number >>= 7;
        }
        self.0.push(number.to_le_bytes()[0]);
    }

    pub(super) fn value<T: Wire>(&mut self, value: &T, usual: &T) {
        match T::FORM {
            Form::Number => value.write(usual, self),
            Form::Bytes => {
                let mut inner = Self::default();
                value.write(usual, &mut inner);
                self.number(inner.0.len() as u64);
                self.0.append(&mut inner.0);
            }
        }
    }

    /// Writes a field, unless it has its usual value.
    pub(in crate::link) fn field<T: Wire>(&mut self, number: u64, value: &T, usual: &T) {
        if value != usual {
            let form = u64::from(T::FORM == Form::Bytes);
            self.number(number << 1 | form);
            self.value(value, usual);
        }
    }
}

pub(in crate::link) struct Reader<'a> {
    pub(super) bytes: &'a [u8],
    pub(super) reading: &'a Reading,
    /// The number of the field that was read last. Field numbers must increase.
    last: u64,
}

impl<'a> Reader<'a> {
    pub(in crate::link) fn new(bytes: &'a [u8], reading: &'a Reading) -> Self {
        Self {
            bytes,
            reading,
            last: 0,
        }
    }

    pub(super) fn stop<T>(&self, error: WireError) -> Result<T, Stopped> {
        self.reading.error.set(error);
        Err(Stopped)
    }

    pub(super) fn nonsense<T>(&self) -> Result<T, Stopped> {
        self.stop(WireError::Nonsense)
    }

    pub(super) fn unknown(&self, what: &'static str, number: u64) -> Result<(), Stopped> {
        self.stop(WireError::Unknown { what, number })
    }

    /// Counts one more list item against the limit.
    pub(super) fn take_item(&mut self) -> Result<(), Stopped> {
        match self.reading.items.get().checked_sub(1) {
            Some(left) => {
                self.reading.items.set(left);
                Ok(())
            }
            None => self.stop(WireError::TooMuch),
        }
    }

    /// If the next byte equals `byte`, consumes it and returns true. Otherwise consumes nothing and returns
    /// false.
    pub(super) fn takes(&mut self, byte: u8) -> bool {
        let rest = self.bytes.strip_prefix(&[byte]);
        self.bytes = rest.unwrap_or(self.bytes);
        rest.is_some()
    }

    pub(super) fn is_over(&self) -> bool {
        self.bytes.is_empty()
    }

    pub(super) fn number(&mut self) -> Result<u64, Stopped> {
        let mut number = 0;
        for shift in (0..64).step_by(7) {
            let Some((&byte, rest)) = self.bytes.split_first() else {
                break;
            };
            self.bytes = rest;
            let bits = u64::from(byte & 0x7f);
            if bits << shift >> shift != bits {
                break;
            }
            number |= bits << shift;
            if byte < 0x80 {
                return Ok(number);
            }
        }
        self.nonsense()
    }

    /// Reads a number, which must fit in `T`.
    pub(super) fn number_of<T: TryFrom<u64>>(&mut self) -> Result<T, Stopped> {
        let number = self.number()?;
        T::try_from(number).or_else(|_| self.nonsense())
    }

    pub(super) fn bytes(&mut self) -> Result<Reader<'a>, Stopped> {
        let length = self.number_of()?;
        let Some((inner, rest)) = self.bytes.split_at_checked(length) else {
            return self.nonsense();
        };
        self.bytes = rest;
        Ok(Reader::new(inner, self.reading))
    }

    /// Reads a value into `value`. On entry, `value` must hold what the writer compared it with (normally the
    /// type's usual value), because the link omits the parts that are equal.
    pub(super) fn value<T: Wire>(&mut self, value: &mut T) -> Result<(), Stopped> {
        self.value_of(T::FORM, &mut |from| value.read(from))
    }

    /// Reads a value of this form with the given function.
    pub(super) fn value_of(
        &mut self,
        form: Form,
        read: &mut dyn FnMut(&mut Reader<'a>) -> Result<(), Stopped>,
    ) -> Result<(), Stopped> {
        match form {
            Form::Number => read(self),
            Form::Bytes => {
                let mut inner = self.bytes()?;
                read(&mut inner)?;
                if inner.is_over() {
                    Ok(())
                } else {
                    self.nonsense()
                }
            }
        }
    }

    /// Reads the header of the next field, or returns `None` at the end of the record. Fails if the field
    /// numbers do not increase.
    pub(in crate::link) fn key(&mut self) -> Result<Option<Key>, Stopped> {
        if self.is_over() {
            return Ok(None);
        }
        let key = self.number()?;
        let number = key >> 1;
        if number <= self.last {
            return self.nonsense();
        }
        self.last = number;
        let form = match key & 1 {
            0 => Form::Number,
            _ => Form::Bytes,
        };
        Ok(Some(Key { number, form }))
    }

    /// Reads a field's value into `value`, which must hold on entry what the writer compared it with
    /// (normally the usual value). Fails if the form in `key` does not fit the type.
    pub(in crate::link) fn field<T: Wire>(
        &mut self,
        key: Key,
        value: &mut T,
    ) -> Result<(), Stopped> {
        if key.form == T::FORM {
            self.value(value)
        } else {
            self.nonsense()
        }
    }

    /// Skips an unknown field from a newer version. Used only where nothing depends on the field.
    pub(super) fn skip(&mut self, key: Key) -> Result<(), Stopped> {
        match key.form {
            Form::Number => self.number().map(drop),
            Form::Bytes => self.bytes().map(drop),
        }
    }
}

/// Implements `Wire` for a struct with numbered fields: `record!(Type, "what it is" { 1: field, 2: field })`.
/// A field without a number is a compile error, and so is a duplicate number. A field that the link holds
/// elsewhere follows a semicolon.
macro_rules! record {
    ($type:ident, $what:literal { $($number:literal: $field:ident),* $(,)? $(; $apart:ident)? }) => {
        impl Wire for $type {
            const FORM: Form = Form::Bytes;

            fn write(&self, usual: &Self, out: &mut Writer) {
                let Self { $($field,)* $($apart: _)? } = self;
                $(out.field($number, $field, &usual.$field);)*
            }

            fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
                while let Some(key) = from.key()? {
                    match key.number {
                        $($number => from.field(key, &mut self.$field)?,)*
                        number => return from.unknown($what, number),
                    }
                }
                Ok(())
            }
        }
    };
}
pub(super) use record;

/// Implements `Wire` for an enum with numbered variants and fields: `choice!(Type, "what it is" { 0: Variant
/// { 1: field }, 1: Other {} })`.
///
/// `Type as Number` omits the length, so that an enum which was once written with `names!` keeps its bytes. Its
/// fields then reach to the end of the enclosing value, which must therefore be an `Option`.
macro_rules! choice {
    ($type:ident, $what:literal $variants:tt) => {
        choice!($type as Bytes, $what $variants);
    };
    ($type:ident as $form:ident, $what:literal {
        $($number:literal: $variant:ident { $($at:literal: $field:ident),* $(,)? }),* $(,)?
    }) => {
        impl Wire for $type {
            const FORM: Form = Form::$form;

            fn write(&self, _: &Self, out: &mut Writer) {
                match self {
                    $(Self::$variant { $($field),* } => {
                        out.number($number);
                        $(out.field($at, $field, &$crate::link::wire::usual::Usual::usual());)*
                    })*
                }
            }

            #[allow(unused_mut, clippy::never_loop, reason = "some variants have no fields")]
            fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
                *self = match from.number()? {
                    $($number => {
                        $(let mut $field = $crate::link::wire::usual::Usual::usual();)*
                        while let Some(key) = from.key()? {
                            match key.number {
                                $($at => from.field(key, &mut $field)?,)*
                                number => return from.unknown($what, number),
                            }
                        }
                        Self::$variant { $($field),* }
                    })*
                    number => return from.unknown($what, number),
                };
                Ok(())
            }
        }
    };
}
pub(super) use choice;

/// Implements `Wire` for an enum without fields: `names!(Type, "what it is" { 0: Name, 1: Other })`.
macro_rules! names {
    ($type:ident, $what:literal { $($number:literal: $name:ident),* $(,)? }) => {
        impl Wire for $type {
            const FORM: Form = Form::Number;

            fn write(&self, _: &Self, out: &mut Writer) {
                out.number(match self {
                    $(Self::$name => $number,)*
                });
            }

            fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
                *self = match from.number()? {
                    $($number => Self::$name,)*
                    number => return from.unknown($what, number),
                };
                Ok(())
            }
        }
    };
}
pub(super) use names;
