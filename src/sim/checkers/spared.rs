//! The properties whose violation does not stop the world, as configured by the scenario. Such violations are
//! recorded, and the other checkers continue as usual.

use std::sync::Arc;

use crate::property::violation::{Ratchet, Violation};

#[derive(Clone, Debug, Default)]
pub(super) struct Spared {
    /// The names of the properties that stop the world; `None` if all do.
    pub(super) stopped_by: Option<Arc<[String]>>,
    broken: Vec<Violation>,
}

impl Spared {
    /// Exempts all properties that are not named in `stopped_by` from stopping the world. With `None`, no
    /// property is exempt. A few violations stop the world regardless; see `spares`.
    pub(super) fn all_but(stopped_by: Option<&[String]>) -> Self {
        Self {
            stopped_by: stopped_by.map(Arc::from),
            broken: Vec::new(),
        }
    }

    pub(super) fn broken(&self) -> &[Violation] {
        &self.broken
    }

    /// Records a violation that does not stop the world, if it is the first of its property. Returns the
    /// violation as an error if it does stop the world.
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
        // These violations always stop the world: a store that has lost its position in the log cannot apply
        // the next entry.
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
