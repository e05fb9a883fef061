//! Whole runs of the judge, through its public interface. As unit tests, they would compile all of it a second time.

mod engine;
mod mit;
mod stages;
