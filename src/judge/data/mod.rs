//! Plain data.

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
