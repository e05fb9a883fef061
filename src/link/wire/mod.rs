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
//! A varint has seven bits in each byte, the lowest first; all bytes but the last have the
//! eighth bit.
//!
//! The numbers are this format. Links are out there for ever, so a number is given once: what is
//! gone takes its number with it, and what is new takes the next. They stand in [`action`],
//! [`scenario`] and [`shared`], beside the names. Neither the order in which Rust has the fields
//! nor what it calls them matters. Whatever has no number there does not compile.
//!
//! What is usual stands in [`usual`], and never changes either: a link leaves it out.

mod action;
mod basic;
pub(super) mod bytes;
pub(super) mod column;
pub(super) mod origin;
mod scenario;
pub(super) mod shared;
pub(super) mod usual;
