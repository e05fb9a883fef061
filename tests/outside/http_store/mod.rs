//! Tests `examples/http_store` as processes on loopback.

#![cfg(unix)]

mod cluster;
mod real_time;
