//! Selects and loads the run that a subcommand works on, from a file, a link, a shipped scenario or a seed.

use std::error::Error;
use std::path::{Path, PathBuf};

use clap::Args;
use raftarium::adversary::{Case, simulate_with_rules};
use raftarium::document::Document;
use raftarium::lesson::Lesson;
use raftarium::link::{Shared, SharedView};
use raftarium::sim::Recording;
use raftarium::sim::scenario::{RuleName, Ruled, Rules, Shipped};

use super::files::{self, Loaded};
use super::flaws::{flaw, flaw_and_rules};
use super::{CliError, SEED_MAX, number_in};

/// The time for which a recording without a stated end continues after its last action.
pub(super) const AFTER_US: u64 = 10_000_000;

#[derive(Args)]
pub(super) struct Source {
    /// A scenario, a recording, a saved run of `swarm`, a test file of the networks course, a link, or the name
    /// of a shipped scenario. `-` is the standard input. A run without a stated end continues for ten
    /// seconds after its last action.
    #[arg(required_unless_present = "seed")]
    file: Option<PathBuf>,
    /// Run this seed of `swarm` instead of a file.
    #[arg(long, conflicts_with = "file", value_parser = number_in(0..=SEED_MAX))]
    seed: Option<u64>,
    /// Switch on this bug or variant in all replicas. `raftarium flaws --rules` lists the names.
    #[arg(long, value_name = "NAME", conflicts_with = "file", value_parser = flaw)]
    flaw: Option<RuleName>,
    /// Run the seed with the fixes to the protocol, as `swarm` does.
    #[arg(long, conflicts_with = "file")]
    fixes: bool,
}

impl Source {
    /// Returns the run to replay and check, which is generated from the seed or read from the file.
    pub(super) fn case(&self) -> Result<Ruled<Case>, CliError> {
        if let Some(seed) = self.seed {
            let (flaw, rules) = flaw_and_rules(self.flaw, self.fixes);
            let value = simulate_with_rules(seed, flaw, &rules).case;
            return Ok(Ruled { value, rules });
        }
        let Chosen {
            document, rules, ..
        } = Chosen::read(self.file.as_deref(), None)?;
        let value = document
            .into_case(AFTER_US)
            .map_err(|error| self.error(error))?;
        Ok(Ruled { value, rules })
    }

    /// Wraps an error with the name of the file or the seed.
    pub(super) fn error(&self, error: impl Error + Send + Sync + 'static) -> CliError {
        let seed = || format!("--seed {}", self.seed.unwrap_or_default()).into();
        CliError::file(&self.file.as_deref().map_or_else(seed, files::named), error)
    }
}

/// The file, the link or the shipped scenario that the arguments name.
pub(super) struct Chosen {
    pub(super) document: Document,
    pub(super) rules: Rules,
    /// The lesson or exercise, if the document is the recording of one.
    pub(super) lesson: Option<Lesson>,
    /// The name of the input in error messages.
    name: PathBuf,
}

impl Chosen {
    pub(super) fn read(file: Option<&Path>, shipped: Option<&str>) -> Result<Self, CliError> {
        let file = file.unwrap_or(Path::new(""));
        let name = shipped.map_or_else(|| files::named(file), PathBuf::from);
        let Loaded { document, lesson } = if let Some(name) = shipped {
            let shipped = Shipped::by_name(name).ok_or_else(|| CliError::Unknown(name.into()))?;
            Loaded::without_lesson(Ruled::plain(Document::Scenario(Box::new(
                shipped.scenario(),
            ))))
        } else {
            files::document(file).map_err(|error| CliError::file(&name, error))?
        };
        Ok(Self {
            document: document.value,
            rules: document.rules,
            lesson,
            name,
        })
    }

    /// Returns the run with all its branches, in the form that a link stores.
    pub(super) fn shared(&self, seed: Option<u64>) -> Result<Shared, CliError> {
        let plain = |recording| Shared {
            recording,
            view: SharedView::default(),
            shipped: None,
        };
        let mut shared = match self.document.clone() {
            Document::Link(shared) => *shared,
            Document::Recording(recording) => plain(*recording),
            other => plain(other.into_recording().map_err(|error| self.error(error))?),
        };
        self.reseed(&mut shared.recording, seed)?;
        Ok(shared)
    }

    pub(super) fn reseed(
        &self,
        recording: &mut Recording,
        seed: Option<u64>,
    ) -> Result<(), CliError> {
        let own = recording.seed;
        if seed.is_some_and(|seed| seed != own) && !recording.is_untouched() {
            return Err(self.error(format!(
                "the recorded actions make sense only with the original seed, which is {own}"
            )));
        }
        recording.seed = seed.unwrap_or(own);
        Ok(())
    }

    pub(super) fn error(&self, error: impl Into<Box<dyn Error>>) -> CliError {
        CliError::file(&self.name, error)
    }
}
