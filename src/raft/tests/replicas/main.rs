//! Bare replicas: what holds without a world around them.

#[path = "../support/mod.rs"]
mod support;

mod leases;
mod library;
mod raft_random;
