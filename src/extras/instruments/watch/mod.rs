//! The [observers](super::follow::Observer) that collect the data for the clients' lanes and the plots.

pub mod answers;
mod backdrop;
mod labels;
pub mod series;
