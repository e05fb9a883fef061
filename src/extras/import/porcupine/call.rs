//! Parses the descriptions that the Porcupine models of MIT 6.5840 give to operations.

use raftarium_history::{Answer, Operation};
use raftarium_judge::cut;

/// An operation of the key-value store of MIT 6.5840.
pub(super) struct Call<'a> {
    name: &'a str,
    pub(super) key: &'a str,
    /// The value that is written, or was read.
    pub(super) value: &'a str,
    /// The version that a put expects, or that a get saw. The labs have had versions since 2025.
    pub(super) version: Option<u64>,
    pub(super) status: &'a str,
}

/// The texts of a request and of its answer.
pub(super) struct Labels {
    pub(super) asked: String,
    pub(super) answer: String,
}

impl<'a> Call<'a> {
    pub(super) fn of(description: &'a str) -> Option<Self> {
        const COMMA: &str = "', '";
        let (name, rest) = description.split_once("('")?;
        let (key, value, version, status) = match (name, rest.split_once("') -> ('")) {
            ("get", Some((key, answer))) => {
                let (answer, status) = answer.strip_suffix("')")?.rsplit_once(COMMA)?;
                let (value, version) = answer.rsplit_once(COMMA)?;
                (key, value, Some(version.parse().ok()?), status)
            }
            ("put", Some((asked, status))) => {
                let (key, rest) = asked.split_once(COMMA)?;
                let (value, version) = rest.rsplit_once(COMMA)?;
                (
                    key,
                    value,
                    Some(version.parse().ok()?),
                    status.strip_suffix("')")?,
                )
            }
            ("get", None) => {
                let (key, value) = rest.strip_suffix('\'')?.split_once("') -> '")?;
                (key, value, None, "OK")
            }
            ("put" | "append", None) => {
                let (key, value) = rest.strip_suffix("')")?.split_once(COMMA)?;
                (key, value, None, "OK")
            }
            _ => return None,
        };
        Some(Self {
            name,
            key,
            value,
            version,
            status,
        })
    }

    pub(super) fn is_put(&self) -> bool {
        self.name == "put"
    }

    /// Returns the key's version just before the operation, if the answer shows it.
    pub(super) fn found(&self) -> Option<u64> {
        self.version
            .filter(|_| matches!((self.name, self.status), (_, "OK") | ("get", "ErrNoKey")))
    }

    /// Returns the key's version just after the operation, if the answer shows it.
    pub(super) fn left(&self) -> Option<u64> {
        Some(self.found()?.saturating_add(self.is_put().into()))
    }

    pub(super) fn quoted(&self) -> String {
        format!("'{}'", cut(self.value, 60))
    }

    /// Converts an operation without a version to the operation of a history.
    pub(super) fn operation(&self) -> Operation {
        match self.name {
            "get" => Operation::Read,
            "put" => Operation::Write(self.value.into()),
            _ => Operation::Append(self.value.into()),
        }
    }

    /// Returns the answer of an operation without a version, as a history has it.
    pub(super) fn answer(&self) -> Answer {
        match self.name {
            "get" => Answer::Value(self.value.into()),
            _ => Answer::Done,
        }
    }

    /// Returns the texts of the request and of the answer, worded as in a failure.
    pub(super) fn labels(&self) -> Labels {
        let Some(version) = self.version else {
            return Labels {
                asked: format!("{:#}", self.operation()),
                answer: self.answer().to_string(),
            };
        };
        let asked = match self.name {
            "get" => "get".into(),
            _ => format!("put {} at version {version}", self.quoted()),
        };
        let answer = match (self.name, self.status) {
            ("get", "OK") => format!("{} (version {version})", self.quoted()),
            (_, "") => "an empty Err".into(),
            (_, status) => status.into(),
        };
        Labels { asked, answer }
    }
}
