//! The laboratory's instruments.

mod watch;
