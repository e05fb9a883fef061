//! The simulator through its public interface: the actions of a world, and the scenarios that ship.

mod scenarios;
mod world_api;
