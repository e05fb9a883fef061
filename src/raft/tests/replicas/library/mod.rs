//! Tests the protocol as a library, with a driver that uses only the public interface.

mod cluster;
mod driver;
mod extremes;
mod fixes;
mod flaws;
