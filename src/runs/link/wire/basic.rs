//! The encoding of numbers, strings, lists, and the types with a special form.

use raftarium_raft::kv::ClientId;
use raftarium_raft::{LogIndex, ReplicaId};
use raftarium_sim::action::{MessageId, Target};
use raftarium_sim::ratio::Ratio;

use super::bytes::{Form, Reader, Stopped, Wire, Writer};

macro_rules! numbers {
    ($($type:ty),*) => {$(
        impl Wire for $type {
            const FORM: Form = Form::Number;

            fn write(&self, _: &Self, out: &mut Writer) {
                out.number(u64::from(*self));
            }

            fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
                *self = from.number_of()?;
                Ok(())
            }
        }
    )*};
}
numbers!(u16, u32, u64);

macro_rules! wrapped {
    ($($type:ident),*) => {$(
        impl Wire for $type {
            const FORM: Form = Form::Number;

            fn write(&self, usual: &Self, out: &mut Writer) {
                self.0.write(&usual.0, out);
            }

            fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
                self.0.read(from)
            }
        }
    )*};
}
wrapped!(ReplicaId, ClientId, MessageId, LogIndex);

impl Wire for bool {
    const FORM: Form = Form::Number;

    fn write(&self, _: &Self, out: &mut Writer) {
        out.number(u64::from(*self));
    }

    fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
        *self = match from.number()? {
            0 => false,
            1 => true,
            _ => return from.nonsense(),
        };
        Ok(())
    }
}

impl Wire for String {
    const FORM: Form = Form::Bytes;

    fn write(&self, _: &Self, out: &mut Writer) {
        out.0.extend_from_slice(self.as_bytes());
    }

    fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
        let bytes = std::mem::take(&mut from.bytes);
        let Ok(text) = str::from_utf8(bytes) else {
            return from.nonsense();
        };
        text.clone_into(self);
        Ok(())
    }
}

/// `None` is encoded as no bytes. `Some` is encoded like one item of a list.
impl<T: Wire> Wire for Option<T> {
    const FORM: Form = Form::Bytes;

    fn write(&self, _: &Self, out: &mut Writer) {
        if let Some(value) = self {
            out.value(value, &T::usual());
        }
    }

    fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
        *self = None;
        if from.is_over() {
            return Ok(());
        }
        from.value(self.insert(T::usual()))
    }
}

impl<T: Wire> Wire for Vec<T> {
    const FORM: Form = Form::Bytes;

    fn write(&self, _: &Self, out: &mut Writer) {
        let usual = T::usual();
        for item in self {
            out.value(item, &usual);
        }
    }

    fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
        self.clear();
        while !from.is_over() {
            from.take_item()?;
            from.value(self.push_mut(T::usual()))?;
        }
        Ok(())
    }
}

/// A ratio is encoded as its numerator and its denominator.
impl Wire for Ratio {
    const FORM: Form = Form::Bytes;

    fn write(&self, _: &Self, out: &mut Writer) {
        let (numerator, denominator) = self.parts();
        out.number(u64::from(numerator));
        out.number(u64::from(denominator));
    }

    fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
        let (numerator, denominator) = (from.number_of()?, from.number_of()?);
        *self = Self::of_parts(numerator, denominator).or_else(|_| from.nonsense())?;
        Ok(())
    }
}

/// The offset added to a replica's id in an encoded target. Smaller numbers are reserved for roles.
const REPLICAS: u64 = 8;

impl Wire for Target {
    const FORM: Form = Form::Number;

    fn write(&self, _: &Self, out: &mut Writer) {
        out.number(match self {
            Self::Leader => 0,
            Self::Follower => 1,
            Self::Candidate => 2,
            Self::Crashed => 3,
            Self::Paused => 4,
            Self::Any => 5,
            Self::Replica(ReplicaId(id)) => REPLICAS + u64::from(*id),
        });
    }

    fn read(&mut self, from: &mut Reader<'_>) -> Result<(), Stopped> {
        *self = match from.number()? {
            0 => Self::Leader,
            1 => Self::Follower,
            2 => Self::Candidate,
            3 => Self::Crashed,
            4 => Self::Paused,
            5 => Self::Any,
            number @ ..REPLICAS => return from.unknown("a way to name a replica", number),
            number => {
                let id = u16::try_from(number - REPLICAS).or_else(|_| from.nonsense())?;
                Self::Replica(ReplicaId(id))
            }
        };
        Ok(())
    }
}
