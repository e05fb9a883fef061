//! The course's rule for a get, which applies to both our replica and a student's.

use std::collections::BTreeMap;

/// The value of each key's last acknowledged put.
#[derive(Clone, Debug, Default)]
pub(crate) struct Acknowledged {
    values: BTreeMap<String, String>,
}

impl Acknowledged {
    /// Records that a put's `ok` has reached its client.
    pub(crate) fn record(&mut self, key: &str, value: &str) {
        self.values.insert(key.to_owned(), value.to_owned());
    }

    /// Returns the value of the key's last acknowledged put.
    pub(crate) fn value(&self, key: &str) -> Option<&str> {
        self.values.get(key).map(String::as_str)
    }

    /// True if the course accepts this value in a get's `ok` that reaches its client now. This is stricter than
    /// linearizability, which also allows the value of a put that is still unanswered.
    pub(crate) fn accepts(&self, key: &str, value: Option<&str>) -> bool {
        self.value(key) == value
    }
}
