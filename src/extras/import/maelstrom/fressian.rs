//! Reads the part of Fressian, a binary format of Clojure, that Maelstrom's journal uses: the types of JSON,
//! keywords, and records. A record is read as the list of its fields.

use serde_json::Value;

const DEPTH_MAX: usize = 64;
/// The maximum length of a cached string. The journal caches only names, and longer values would let a small
/// file fill the memory.
const CACHED_BYTES_MAX: usize = 256;

pub(super) struct Reader<'a> {
    pub(super) rest: &'a [u8],
    cache: Vec<Value>,
    /// The number of fields of each kind of record.
    records: Vec<usize>,
}

impl<'a> Reader<'a> {
    pub(super) fn new(bytes: &'a [u8]) -> Self {
        Self {
            rest: bytes,
            cache: Vec::new(),
            records: Vec::new(),
        }
    }

    /// Returns the next value, or `None` at the end of the input or if the bytes are damaged.
    pub(super) fn value(&mut self, depth: usize) -> Option<Value> {
        let code = self.take(1).filter(|_| depth < DEPTH_MAX)?[0];
        let depth = depth + 1;
        Some(match code {
            0x00..=0x7f | 0xf8 | 0xff => self.integer(code)?.into(),
            0x80..=0x9f | 0xcc => {
                let place = self.packed(code, 0x80, 0xcc)?;
                self.cache.get(place)?.clone()
            }
            0xcd => {
                // A value gets its cache slot before its parts get theirs.
                let place = self.cache.len();
                self.cache.push(Value::Null);
                let value = self.value(depth)?;
                if value
                    .as_str()
                    .is_some_and(|it| it.len() <= CACHED_BYTES_MAX)
                    || value.is_number()
                {
                    self.cache[place] = value.clone();
                }
                value
            }
            0xa0..=0xaf | 0xf0 => {
                let place = self.packed(code, 0xa0, 0xf0)?;
                self.list(*self.records.get(place)?, depth)?
            }
            0xef => {
                let (_name, count) = (self.value(depth)?, self.count()?);
                self.records.push(count);
                self.list(count, depth)?
            }
            0xc0 => map(self.value(depth)?)?,
            // A set is read as the list of its elements.
            0xc1 => self.value(depth)?,
            0xc6 => big(&self.value(depth)?)?,
            // A symbol or a keyword: its namespace, then its name.
            0xc9 | 0xca => self.list(2, depth)?[1].take(),
            0xd0..=0xd7 | 0xd9 => {
                let count = self.packed(code, 0xd0, 0xd9)?;
                self.take(count)?.into()
            }
            0xda..=0xe3 => self.text(code)?.into(),
            0xe4..=0xec => {
                let count = self.packed(code, 0xe4, 0xec)?;
                self.list(count, depth)?
            }
            0xed | 0xee => {
                let mut items = Vec::new();
                while *self.rest.first()? != 0xfd {
                    items.push(self.value(depth)?);
                }
                self.take(1)?;
                items.into()
            }
            0xf5 | 0xf6 => (code == 0xf5).into(),
            0xf7 => Value::Null,
            0xf9 => f32::from_be_bytes(self.take(4)?.try_into().ok()?).into(),
            0xfa => f64::from_be_bytes(self.take(8)?.try_into().ok()?).into(),
            0xfb | 0xfc => (code - 0xfb).into(),
            _ => return None,
        })
    }

    fn take(&mut self, count: usize) -> Option<&'a [u8]> {
        self.rest.split_off(..count)
    }

    /// Reads an integer. The code holds its highest bits, and determines how many bytes follow.
    fn integer(&mut self, code: u8) -> Option<i64> {
        let (zero, bytes) = match code {
            0x00..=0x3f => (0, 0),
            0x40..=0x5f => (0x50, 1),
            0x60..=0x6f => (0x68, 2),
            0x70..=0x7f => (code & 0xfc | 2, usize::from(code - 0x70) / 4 + 3),
            0xf8 => (code, 8),
            0xff => return Some(-1),
            _ => return None,
        };
        let high = i64::from(code) - i64::from(zero);
        Some(
            self.take(bytes)?
                .iter()
                .fold(high, |sum, &it| sum << 8 | i64::from(it)),
        )
    }

    fn count(&mut self) -> Option<usize> {
        let code = self.take(1)?[0];
        self.integer(code)?.try_into().ok()
    }

    /// Reads a count that is encoded with a type code. If `code` equals `long`, the count follows as an
    /// integer; otherwise it is `code - zero`.
    fn packed(&mut self, code: u8, zero: u8, long: u8) -> Option<usize> {
        if code == long {
            self.count()
        } else {
            code.checked_sub(zero).map(usize::from)
        }
    }

    fn list(&mut self, count: usize, depth: usize) -> Option<Value> {
        (0..count).map(|_| self.value(depth)).collect()
    }

    fn text(&mut self, mut code: u8) -> Option<String> {
        const CHUNK: u8 = 0xe2;
        let mut bytes = Vec::new();
        loop {
            let count = if code == CHUNK {
                self.count()
            } else {
                self.packed(code, 0xda, 0xe3)
            }?;
            bytes.extend(self.take(count)?);
            if code != CHUNK {
                return Some(
                    String::from_utf8(bytes).unwrap_or_else(|it| from_halves(it.as_bytes())),
                );
            }
            code = self.take(1)?[0];
        }
    }
}

/// Decodes a text with surrogate pairs. Java stores an emoji as two UTF-16 units, and Fressian encodes each
/// unit as if it were a character.
fn from_halves(bytes: &[u8]) -> String {
    let units = bytes.chunk_by(|_, next| next & 0xc0 == 0x80).map(|unit| {
        let high = u16::from(unit[0] & if unit.len() == 1 { 0x7f } else { 0x1f });
        unit[1..]
            .iter()
            .fold(high, |sum, it| sum << 6 | u16::from(it & 0x3f))
    });
    String::from_utf16_lossy(&units.collect::<Vec<_>>())
}

/// Converts the bytes of a big integer to a number, or to the text "a big number" if it is negative or
/// exceeds 64 bits. Java's ordinary integers have 63 bits and a sign, but the random ids of other languages
/// have 64.
fn big(bytes: &Value) -> Option<Value> {
    let mut digits = bytes.as_array()?.iter().filter_map(Value::as_u64);
    let number = digits.try_fold(0_u64, |sum, it| sum.checked_mul(256)?.checked_add(it));
    Some(
        number
            .filter(|_| bytes[0] == 0)
            .map_or_else(|| "a big number".into(), Value::from),
    )
}

/// Converts a list of alternating names and values to a map.
fn map(mut list: Value) -> Option<Value> {
    let (pairs, _) = list.as_array_mut()?.as_chunks_mut();
    let name = |it: &Value| {
        it.as_str()
            .map(String::from)
            .or_else(|| it.as_number().map(ToString::to_string))
    };
    pairs
        .iter_mut()
        .map(|[key, value]| Some((name(key)?, value.take())))
        .collect()
}
