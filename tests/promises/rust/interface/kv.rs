//! The items of `raftarium::kv`.

use std::error::Error;
use std::fmt::{Debug, Display};
use std::hash::Hash;
use std::sync::Arc;

use raftarium::flaw::{Flaw, Flaws};
use raftarium::kv::{
    Answer, ClientId, Command, Logged, NotACommand, NotASnapshot, OpenSession, Operation, Store,
    StoreBounds,
};
use serde::Serialize;
use serde::de::DeserializeOwned;

fn client_id(_: ClientId)
where
    ClientId: Clone
        + Debug
        + DeserializeOwned
        + Hash
        + Ord
        + PartialEq
        + PartialOrd
        + Serialize
        + Copy
        + Eq
        + Send
        + Sync,
{
    let _ = |field_0: u16| ClientId(field_0);
}

fn command(_: Command)
where
    Command: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |client: ClientId, session: u32, sequence: u64, operation: Operation| Command {
        client,
        session,
        sequence,
        operation,
    };
}

fn logged(_: Logged)
where
    Logged: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    let _ = |at_us: u64, command: Command| Logged { at_us, command };
    let _: fn(&Logged) -> Arc<[u8]> = Logged::encode;
    let _: fn(u64, &Command) -> Arc<[u8]> = Logged::encode_parts;
    let _: fn(&[u8]) -> Result<Logged, NotACommand> = Logged::decode;
}

fn not_a_command(_: NotACommand)
where
    NotACommand: Clone + Debug + Display + Error + PartialEq + Copy + Eq + Send + Sync,
{
    let _ = || NotACommand;
}

fn open_session<'s>(_: OpenSession<'s>)
where
    OpenSession<'static>: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
{
    let _ = |client: ClientId, number: u32, sequence: u64, answer: &'s Answer, used_us: u64| {
        OpenSession {
            client,
            number,
            sequence,
            answer,
            used_us,
        }
    };
}

fn store(_: Store)
where
    Store: Clone + Debug + Default + PartialEq + Eq + Send + Sync,
{
    fn call_pairs(this: &Store) -> impl ExactSizeIterator {
        Store::pairs(this)
    }
    fn call_open_sessions(this: &Store) -> impl Iterator<Item = OpenSession<'_>> {
        Store::open_sessions(this)
    }
    let _: fn(&Store) -> Arc<[u8]> = Store::snapshot;
    let _: fn(&[u8], StoreBounds) -> Result<Store, NotASnapshot> = Store::restore;
    let _: fn(StoreBounds) -> Store = Store::new;
    let _: fn(&mut Store, Flaws) = Store::set_flaws;
    let _: fn(&Store) -> u64 = Store::weight;
    let _: fn(&mut Store, &Logged) -> Answer = Store::apply;
    let _: fn(&Store, &str) -> Answer = Store::read;
    let _: fn(&Store, &Operation) -> Option<Answer> = Store::too_large;
    let _: for<'s> fn(&'s Store, &str) -> Option<&'s str> = Store::get;
    let _: fn(&Store) -> usize = Store::len;
    let _: fn(&Store) -> bool = Store::is_empty;
    let _: fn(&Store) -> u32 = Store::sessions;
    let _: fn(&Store) -> u64 = Store::log_time_us;
    let _: fn(&Store) -> u64 = Store::fingerprint;
    let _: fn(&Store) -> u64 = Store::pairs_fingerprint;
}

fn store_bounds(_: StoreBounds)
where
    StoreBounds: Clone + Debug + Default + PartialEq + Copy + Eq + Send + Sync,
{
    let _ = |session_expiry_us: u64,
             sessions_max: u32,
             key_bytes_max: u32,
             value_bytes_max: u32,
             bytes_max: u32,
             flaw: Option<Flaw>| StoreBounds {
        session_expiry_us,
        sessions_max,
        key_bytes_max,
        value_bytes_max,
        bytes_max,
        flaw,
    };
}

fn answer(value: Answer)
where
    Answer: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    match value {
        Answer::Written => {}
        Answer::Value { value } => drop::<Option<String>>(value),
        Answer::Deleted { existed } => drop::<bool>(existed),
        Answer::Swapped => {}
        Answer::NotSwapped { found } => drop::<Option<String>>(found),
        Answer::Forgotten => {}
        Answer::Expired => {}
        Answer::TooManySessions => {}
        Answer::StoreFull => {}
        Answer::TooLarge { bytes, bytes_max } => drop::<(u32, u32)>((bytes, bytes_max)),
    }
    let _: fn(&Answer) -> usize = Answer::weight;
}

fn not_a_snapshot(value: NotASnapshot)
where
    NotASnapshot: Clone + Debug + Display + Error + PartialEq + Copy + Eq + Send + Sync,
{
    match value {
        NotASnapshot::Version(field) => drop::<u8>(field),
        NotASnapshot::Malformed => {}
        NotASnapshot::OutOfBounds => {}
    }
}

fn operation(value: Operation)
where
    Operation: Clone + Debug + DeserializeOwned + PartialEq + Serialize + Eq + Send + Sync,
{
    match value {
        Operation::Put { key, value } => drop::<(String, String)>((key, value)),
        Operation::Get { key } => drop::<String>(key),
        Operation::Delete { key } => drop::<String>(key),
        Operation::CompareAndSet {
            key,
            expected,
            value,
        } => drop::<(String, Option<String>, String)>((key, expected, value)),
    }
    let _: fn(&Operation) -> usize = Operation::weight;
    let _: fn(&Operation) -> &str = Operation::key;
}
