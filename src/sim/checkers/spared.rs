//! The properties at which a world does not stop, because its scenario says so. It is remembered that they are
//! broken, and the other checkers go on as if they were not.

use std::sync::Arc;

use crate::property::violation::{Ratchet, Violation};

#[derive(Clone, Debug, Default)]
pub(super) struct Spared {
    /// The names of the properties that stop the world; `None` if all do.
    stopped_by: Option<Arc<[String]>>,
    broken: Vec<Violation>,
}

impl Spared {
    /// Spares all properties but these. With `None` no property is spared.
    pub(super) fn all_but(stopped_by: Option<&[String]>) -> Self {
        Self {
            stopped_by: stopped_by.map(Arc::from),
            broken: Vec::new(),
        }
    }

    pub(super) fn broken(&self) -> &[Violation] {
        &self.broken
    }

    /// Remembers a violation at which the world goes on; one that stops it comes back.
    pub(super) fn take(&mut self, violation: Violation) -> Result<(), Violation> {
        if !self.spares(&violation) {
            return Err(violation);
        }
        let name = violation.property().name;
        if !self.broken.iter().any(|it| it.property().name == name) {
            self.broken.push(violation);
        }
        Ok(())
    }

    fn spares(&self, violation: &Violation) -> bool {
        // A store that has lost its place in the log can't apply what comes next.
        let lost = matches!(
            violation,
            Violation::IndexOrder { .. }
                | Violation::NeverBack {
                    what: Ratchet::Commit | Ratchet::Applied,
                    ..
                }
        );
        let name = violation.property().name;
        let stopped_by = self.stopped_by.as_ref();
        !lost && stopped_by.is_some_and(|names| names.iter().all(|it| it != name))
    }
}
