//! The laboratory's instruments.

mod compare;
mod properties;
mod watch;
