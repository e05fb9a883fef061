//! Checks the manual against the program and the code.

#[cfg(unix)]
mod commands;
mod quotes;
mod reference;

use std::path::Path;

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}
