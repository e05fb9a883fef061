//! The native command line. It is empty in a wasm build.

#![cfg_attr(target_family = "wasm", no_main, cfg(false))]
#![forbid(unsafe_code)]

mod cli;

use std::process::ExitCode;

fn main() -> ExitCode {
    cli::main()
}
