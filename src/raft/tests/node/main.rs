//! Tests of `kv::Node` through its public interface.

mod bytes;
mod catching_up;
mod cluster;
mod requests;
mod sessions;
