//! The laboratory's instruments.

mod certainty;
mod compare;
mod properties;
mod search;
mod watch;
