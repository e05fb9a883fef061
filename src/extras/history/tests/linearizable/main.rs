//! Tests the linearizability checker on hand-written histories, against a checker that tries every order, and
//! on big histories.

#![cfg(not(target_family = "wasm"))]

mod big;
mod brute;
mod formats;
mod histories;
mod layouts;
mod minimal;
mod parts;
mod properties;
mod random;
mod refusals;
mod rows;
