//! The documented public interface of the crate at commit 460c815, generated once from its documentation.
//! This module only has to compile. If it does not, a change has broken programs that worked: undo the change,
//! and add a new method or a new `#[non_exhaustive]` type instead.
//!
//! `paths` names every public path. The other files have one function for each type. The function
//!
//! - lists the type's traits in its `where` clause, which the compiler checks;
//! - matches an exhaustive enum without `_` and without `..`, so the enum cannot gain a variant or a field;
//! - writes out a struct whose fields are all public, so the struct cannot gain a field;
//! - names the variants and public fields of any other type;
//! - states the type of every field, method and constant. `drop::<T>(field)` states that `field` is a `T`.
//!
//! Items that are `#[doc(hidden)]` are not promised, except for the deprecated names `Rightly` and `Voided`.

#![allow(
    dead_code,
    deprecated,
    dropping_copy_types,
    dropping_references,
    unused_imports,
    clippy::all,
    clippy::pedantic,
    reason = "this code is generated, never edited and never run"
)]

mod adversary;
mod course;
mod history;
mod kv;
mod lesson;
mod others;
mod paths;
mod raft;
mod sim;
mod sim_property;
mod sim_scenario;
mod sim_view;
mod sim_why;
