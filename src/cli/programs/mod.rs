//! The subcommands that build, start and judge other people's programs.

mod go;
pub(crate) mod go_test;
pub(crate) mod judge;
pub(crate) mod maelstrom;
mod virtual_time;
