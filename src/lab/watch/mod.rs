//! The [observers](super::follow::Observer) behind the clients' lanes and the plots.

pub mod answers;
mod backdrop;
pub mod series;
