//! Tests `examples/http_store` as processes on loopback.

mod cluster;
mod real_time;
