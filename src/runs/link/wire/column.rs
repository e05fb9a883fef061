//! Encodes a column of numbers of similar size in close to the minimum number of bits.
//!
//! ```text
//! column = varint(count) varint(low) bit*       the bits from the highest of each byte on
//! number = zeros one high* low*                 exponential Golomb, of the order `low`
//! ```
//!
//! The `low` lowest bits of a number are written unchanged. They are preceded by the value of the remaining
//! bits plus one: first as many zeros as that value has bits after its first, and then the value itself. Each
//! column chooses the `low` that makes it shortest. Six hundred intervals between a user's actions take a
//! third less space than as varints, which `deflate` can't compress.

use super::bytes::{Form, Reader, Stopped, Wire, Writer};

/// The numbers of a column.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::link) struct Column(pub(in crate::link) Vec<u64>);

/// The maximum number of bits of any number in a link.
const BITS_MAX: u32 = 54;

impl Column {
    /// Returns the order of the exponential Golomb code (the number of low bits that are written unchanged)
    /// that gives the shortest encoding of the column.
    fn low(&self) -> u32 {
        let bits = |low: u32| -> u32 {
            let each = self.0.iter().map(|number| {
                let high = (number >> low) + 1;
                low + 2 * high.ilog2() + 1
            });
            each.sum()
        };
        (0..BITS_MAX).min_by_key(|&low| bits(low)).unwrap_or(0)
    }
}

impl Wire for Column {
    const FORM: Form = Form::Bytes;

    fn write(&self, _: &Self, out: &mut Writer) {
        let low = self.low();
        out.number(self.0.len() as u64);
        out.number(u64::from(low));
        let mut bits = Bits::default();
        for &number in &self.0 {
            let high = (number >> low) + 1;
            bits.push(0, high.ilog2());
            bits.push(high, high.ilog2() + 1);
            bits.push(number, low);
        }
        out.0.append(&mut bits.bytes);
    }

    fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
        let count = from.number()?;
        let low: u32 = from.number_of()?;
        if low >= BITS_MAX {
            return from.nonsense();
        }
        let mut bits = Taken {
            bytes: std::mem::take(&mut from.bytes),
            taken: 0,
        };
        self.0.clear();
        for _ in 0..count {
            from.take_item()?;
            let Some(number) = bits.number(low) else {
                return from.nonsense();
            };
            self.0.push(number);
        }
        if bits.ends() { Ok(()) } else { from.nonsense() }
    }
}

/// A bit writer.
#[derive(Default)]
struct Bits {
    bytes: Vec<u8>,
    /// The number of bits used in the last byte, or 0 if that byte is full.
    taken: u32,
}

impl Bits {
    /// Appends the lowest `count` bits of a number, most significant first.
    fn push(&mut self, number: u64, count: u32) {
        for place in (0..count).rev() {
            if self.taken == 0 {
                self.bytes.push(0);
            }
            let last = self.bytes.last_mut().expect("there is one");
            *last |= u8::from(number >> place & 1 == 1) << (7 - self.taken);
            self.taken = (self.taken + 1) % 8;
        }
    }
}

/// A bit reader.
struct Taken<'a> {
    bytes: &'a [u8],
    /// The number of bits already read from the first byte.
    taken: u32,
}

impl Taken<'_> {
    /// Reads the next number, which has `low` low bits. Returns `None` if the bits are not a valid number.
    fn number(&mut self, low: u32) -> Option<u64> {
        let mut zeros = 0;
        while self.take(1)? == 0 {
            zeros += 1;
            if zeros + low > BITS_MAX {
                return None;
            }
        }
        let high = (1 << zeros) + self.take(zeros)? - 1;
        Some(high << low | self.take(low)?)
    }

    fn take(&mut self, count: u32) -> Option<u64> {
        let mut number = 0;
        for _ in 0..count {
            let (first, rest) = self.bytes.split_first()?;
            number = number << 1 | u64::from(first >> (7 - self.taken) & 1);
            self.taken = (self.taken + 1) % 8;
            if self.taken == 0 {
                self.bytes = rest;
            }
        }
        Some(number)
    }

    /// True if only padding is left: less than a byte, and all zeros.
    fn ends(mut self) -> bool {
        let left = (8 - self.taken) % 8;
        self.take(left) == Some(0) && self.bytes.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use raftarium_raft::NUMBER_MAX;
    use raftarium_raft::rng::Pcg32;

    use super::super::bytes::{Reading, WireError};
    use super::*;

    fn bytes_of(column: &Column) -> Vec<u8> {
        let mut out = Writer::default();
        column.write(&Column::default(), &mut out);
        out.into_bytes()
    }

    fn column_of(bytes: &[u8], items: u32) -> Result<Column, WireError> {
        let reading = Reading::of_items(items);
        let mut column = Column::default();
        let read = column.read(&mut Reader::new(bytes, &reading));
        read.map_err(|Stopped| reading.error())?;
        Ok(column)
    }

    #[test]
    fn numbers_of_all_sizes_are_read_back() {
        let mut rng = Pcg32::fork(1, "columns", 0);
        for round in 0..2_000 {
            let bits = rng.below(54);
            let spread = rng.below(54);
            let numbers = (0..round % 50).map(|_| {
                let bits = bits.saturating_sub(rng.below(spread + 1));
                let number = u64::from(rng.next_u32()) << 32 | u64::from(rng.next_u32());
                number & (NUMBER_MAX >> (53 - bits))
            });
            let column = Column(numbers.collect());
            let bytes = bytes_of(&column);
            assert_eq!(column_of(&bytes, 50), Ok(column));
        }
    }

    #[test]
    fn the_bits_are_as_described() {
        // Each number has 5 low bits. The high parts plus one are 1, 1 and 2.
        let column = Column(vec![17, 30, 40]);
        let bits = [0b1100_0111, 0b1110_0100, 0b1000_0000];
        assert_eq!(bytes_of(&column), [&[3, 5][..], &bits].concat());
        assert_eq!(bytes_of(&Column(vec![0; 8])), [8, 0, 0b1111_1111]);
        assert_eq!(bytes_of(&Column::default()), [0, 0]);
    }

    #[test]
    fn nonsense_is_refused_before_it_takes_memory() {
        for bytes in [
            &[1, 0][..],
            &[1, 54, 0],
            &[1, 0, 0, 0, 0, 0, 0, 0, 0, 1],
            &[1, 53, 0b0010_0000, 0, 0, 0, 0, 0, 0, 0],
            &[1, 0, 0b1000_0001],
            &[1, 0, 0b1000_0000, 0],
            &[0xff, 0xff, 0xff, 0xff, 0x0f, 0],
        ] {
            assert_eq!(
                column_of(bytes, u32::MAX),
                Err(WireError::Nonsense),
                "{bytes:?}"
            );
        }
        assert_eq!(column_of(&[9, 0, 0xff, 0x80], 8), Err(WireError::TooMuch));
    }
}
