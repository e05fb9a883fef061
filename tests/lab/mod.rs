//! The laboratory's instruments.
