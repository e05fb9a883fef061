//! The bytes of a link, before they are deflated.
//!
//! ```text
//! record   = field*                    only what differs from the usual, each number once, in order
//! field    = key value
//! key      = varint(number * 2 + form)
//! value    = varint                    form 0
//!          | varint(length) byte*      form 1: a record, a choice, a list or a text
//! choice   = varint(number) field*
//! list     = value*                    all of one form
//! ```
//!
//! A varint has seven bits in each byte, the lowest first. All bytes but the last have the eighth bit set.
//!
//! The numbers of fields and variants define the format. Links stay in use forever, so a number is never
//! reused: a removed item retires its number, and a new item takes the next one. The numbers are assigned in
//! [`action`], [`scenario`] and [`shared`]. Neither the order nor the names of the Rust fields matter. A
//! field or variant without a number does not compile.
//!
//! The usual values, which a link omits, are defined in [`usual`]. They never change either.
//!
//! No existing format fits. Deflated JSON is twice as long. postcard and bincode number variants by their order
//! in Rust, so reordering an enum would change every link. protobuf cannot express differences from a scenario,
//! and it skips unknown fields, although a skipped action changes the run. The core deflates the bytes itself,
//! because the browser's `CompressionStream` is asynchronous, and finishes too late when the user leaves the page.

mod action;
mod basic;
pub(super) mod bytes;
pub(super) mod column;
pub(super) mod origin;
mod scenario;
pub(super) mod shared;
pub(super) mod usual;
