//! The plain data that all other layers share. Nothing here runs a replica or judges one.
//!
//! | before a run | |
//! |---|---|
//! | `settings`, `stage` | everything that determines a run, apart from the replicas. Equal settings repeat it |
//! | [`script`], `test` | the steps and conditions of scripts; a named test, which is a list of them |
//! | `rule` | the ids by which tests refer to the stages' texts |
//!
//! | after a run | |
//! |---|---|
//! | [`run`], `events` | the record that the checks read and a report shows |
//! | [`failure`], `audience` | what went wrong, and the reader who is to be told |
//! | [`evidence`], `costs` | what a passing run has exercised, and at which price |
//!
//! Scripts are data so that three layers can use them without importing each other: the stages write them, the engine
//! executes them, and the wording puts them into sentences. A run is data so that the importers can produce one too.

pub(crate) mod audience;
pub(crate) mod command;
pub(crate) mod costs;
pub(crate) mod events;
pub mod evidence;
pub mod failure;
pub(crate) mod keys;
pub(crate) mod output;
pub(crate) mod rule;
pub mod run;
pub mod script;
pub(crate) mod settings;
pub(crate) mod stage;
pub(crate) mod test;
pub(crate) mod text;
