//! The commands of clients, the answers of the store, and the encoding of a command in a log entry.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

/// The id of a client, unique in its cluster. A client has one session open at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub struct ClientId(pub u16);

/// One operation on the store.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Operation {
    /// Sets `key` to `value`, whatever it was.
    Put {
        /// The key to set.
        key: String,
        /// Its new value.
        value: String,
    },
    /// Reads `key`.
    Get {
        /// The key to read.
        key: String,
    },
    /// Removes `key`.
    Delete {
        /// The key to remove.
        key: String,
    },
    /// Sets `key` to `value` only if the key now holds `expected`.
    CompareAndSet {
        /// The key to set.
        key: String,
        /// The value that the key must hold. With `None`, the key must be absent.
        #[serde(default)]
        expected: Option<String>,
        /// Its new value.
        value: String,
    },
}

/// The store's answer to an [`Operation`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(target_family = "wasm", derive(tsify::Tsify))]
pub enum Answer {
    /// The put was applied.
    Written,
    /// The result of a read.
    Value {
        /// The value that the key held at the moment of the read; `None` if the key was absent.
        value: Option<String>,
    },
    /// The delete was applied.
    Deleted {
        /// True if the key existed.
        existed: bool,
    },
    /// The compare-and-set found what it expected, and set the key.
    Swapped,
    /// The compare-and-set found something else, and changed nothing.
    NotSwapped {
        /// The value that the key held instead; `None` if the key was absent.
        found: Option<String>,
    },
    /// The session has since applied a later command, so the original answer to this command is no longer
    /// kept. The client had received that answer, or gave up on it.
    Forgotten,
    /// The session has expired, so the store no longer knows which of its commands were applied. This command
    /// was not applied now, but an earlier copy of it may have been. The client opens another session.
    Expired,
    /// The limit on open sessions is reached. The command was not applied, and no copy of it will be applied
    /// later: the session's number is used up.
    TooManySessions,
    /// The command would take the total size of all keys and values beyond its limit, and was not applied.
    StoreFull,
    /// The key or the value exceeds its size limit. The command was not applied.
    TooLarge {
        /// The length of the key or value, in bytes.
        bytes: u32,
        /// The maximum length, in bytes.
        bytes_max: u32,
    },
}

/// A client's request: one operation, with the numbers that identify it across retries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Command {
    /// The client that sends the command.
    pub client: ClientId,
    /// The number of the client's session: 1, 2, 3 …
    pub session: u32,
    /// The client's number for this command: 1, 2, 3 … A retry keeps its number.
    pub sequence: u64,
    /// The operation to apply.
    pub operation: Operation,
}

/// A command as it is stored in the log, with the time at which the leader appended it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Logged {
    /// The leader's time in microseconds. Leaders' clocks may differ, so the store uses the maximum so far,
    /// which never goes back.
    pub at_us: u64,
    /// The client's command.
    pub command: Command,
}

/// The bytes of a log entry are not a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the entry does not hold a command of the key-value store")]
pub struct NotACommand;

impl Answer {
    /// True if the store refused the command because of a limit, so that the command has no effect.
    pub fn is_refusal(&self) -> bool {
        matches!(
            self,
            Self::TooManySessions | Self::StoreFull | Self::TooLarge { .. }
        )
    }

    /// True if the store no longer knows the command's result. A copy of the command may have been applied, or not.
    pub fn is_unknown(&self) -> bool {
        matches!(self, Self::Forgotten | Self::Expired)
    }

    /// Returns the number of bytes of text in the answer.
    pub fn weight(&self) -> usize {
        match self {
            Self::Value { value: text } | Self::NotSwapped { found: text } => {
                text.as_ref().map_or(0, String::len)
            }
            _ => 0,
        }
    }
}

impl Operation {
    /// Returns the total length of the operation's key and values, in bytes.
    pub fn weight(&self) -> usize {
        let values = match self {
            Self::Put { value, .. } => value.len(),
            Self::CompareAndSet {
                expected, value, ..
            } => value.len() + expected.as_ref().map_or(0, String::len),
            Self::Get { .. } | Self::Delete { .. } => 0,
        };
        self.key().len() + values
    }

    /// Returns the key that the operation reads or changes.
    pub fn key(&self) -> &str {
        match self {
            Self::Put { key, .. }
            | Self::Get { key }
            | Self::Delete { key }
            | Self::CompareAndSet { key, .. } => key,
        }
    }
}

impl Logged {
    /// Encodes the command and its time as the bytes of a log entry.
    pub fn encode(&self) -> Arc<[u8]> {
        Self::encode_parts(self.at_us, &self.command)
    }

    /// Encodes a command that enters the log at `at_us` as the bytes of its entry.
    ///
    /// # Panics
    /// Never: the format can encode every command.
    pub fn encode_parts(at_us: u64, command: &Command) -> Arc<[u8]> {
        let mut bytes = Vec::with_capacity(command.operation.weight() + 32);
        // Postcard encodes a pair like a struct of two fields.
        postcard::to_extend(&(at_us, command), &mut bytes).expect("a command is plain data");
        bytes.into()
    }

    /// Decodes the bytes of a log entry.
    ///
    /// # Errors
    /// [`NotACommand`] if the bytes hold something else, are truncated, or continue after the command.
    pub fn decode(bytes: &[u8]) -> Result<Self, NotACommand> {
        match postcard::take_from_bytes(bytes) {
            Ok((logged, [])) => Ok(logged),
            _ => Err(NotACommand),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_is_decoded_only_from_its_exact_bytes() {
        let logged = Logged {
            at_us: (1 << 53) - 1,
            command: Command {
                client: ClientId(300),
                session: u32::MAX,
                sequence: 1 << 40,
                operation: Operation::CompareAndSet {
                    key: "ключ".into(),
                    expected: None,
                    value: String::new(),
                },
            },
        };
        let bytes = logged.encode();
        assert_eq!(Logged::decode(&bytes), Ok(logged));

        let longer = [&bytes[..], &[0]].concat();
        assert_eq!(Logged::decode(&longer), Err(NotACommand));
        for cut in 0..bytes.len() {
            assert_eq!(Logged::decode(&bytes[..cut]), Err(NotACommand));
        }
    }

    /// The encoding must not change, because the bytes of entries go into pinned digests.
    #[test]
    fn the_bytes_of_a_command_are_pinned() {
        let logged = Logged {
            at_us: 300,
            command: Command {
                client: ClientId(1),
                session: 3,
                sequence: 2,
                operation: Operation::Put {
                    key: "x".into(),
                    value: "yz".into(),
                },
            },
        };
        assert_eq!(
            logged.encode()[..],
            [0xac, 2, 1, 3, 2, 0, 1, b'x', 2, b'y', b'z'],
            "time, client, session, sequence, operation, key, value"
        );
    }
}
