//! `raftarium new`: writes a starter, in which a learner builds Raft stage by stage.

use std::fmt::Write as _;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};
use raftarium_judge::stages::Stage;

use super::output::{Force, Output};
use super::{CliError, Exit, files};
use crate::programs::judge::quoted;

#[derive(Args)]
pub(super) struct Options {
    /// The language of your replica.
    language: Language,
    /// The folder for the starter. It is made if it does not exist, and no file in it is overwritten.
    folder: PathBuf,
}

#[derive(Clone, Copy, ValueEnum)]
enum Language {
    /// Python 3.9 or later.
    Python,
    /// Node.js 26 or later. It runs code from the page's workbench unchanged.
    Javascript,
    /// Go 1.19 or later.
    Go,
}

/// A file of a starter.
#[derive(Clone, Copy)]
struct StarterFile<'a> {
    name: &'a str,
    text: &'a str,
}

struct Starter {
    /// The starter's files, except the README. The first is the file that the learner edits.
    files: &'static [StarterFile<'static>],
    /// The part of the README that describes the harness.
    api: &'static str,
    /// The command that builds the program, if the language needs one.
    build: Option<&'static str>,
    /// The command that starts one replica.
    program: &'static str,
    program_on_windows: &'static str,
}

impl Language {
    fn starter(self) -> Starter {
        match self {
            Self::Python => Starter {
                files: &[
                    StarterFile {
                        name: "replica.py",
                        text: include_str!("python/replica.py"),
                    },
                    StarterFile {
                        name: "harness.py",
                        text: include_str!("python/harness.py"),
                    },
                ],
                api: include_str!("python/api.md"),
                build: None,
                program: "python3 replica.py",
                program_on_windows: "py replica.py",
            },
            Self::Javascript => Starter {
                files: &[
                    StarterFile {
                        name: "replica.js",
                        text: include_str!("../../../www/src/features/own/stages/store.js"),
                    },
                    StarterFile {
                        name: "harness.cjs",
                        text: include_str!("javascript/harness.cjs"),
                    },
                    StarterFile {
                        name: "runtime.js",
                        text: include_str!("../../../www/src/features/own/judge/runtime.js"),
                    },
                ],
                api: include_str!("javascript/api.md"),
                build: None,
                program: "node harness.cjs",
                program_on_windows: "node harness.cjs",
            },
            Self::Go => Starter {
                files: &[
                    StarterFile {
                        name: "replica.go",
                        text: include_str!("go/replica.go"),
                    },
                    StarterFile {
                        name: "harness.go",
                        text: include_str!("go/harness.go"),
                    },
                    StarterFile {
                        name: "go.mod",
                        text: include_str!("go/go.mod"),
                    },
                ],
                api: include_str!("go/api.md"),
                build: Some("go build"),
                program: "./replica",
                program_on_windows: "./replica.exe",
            },
        }
    }
}

impl Starter {
    /// Returns the shell command that judges a stage.
    fn command(&self, stage: &str) -> String {
        self.command_on(cfg!(windows), stage)
    }

    fn command_on(&self, is_windows: bool, stage: &str) -> String {
        let program = if is_windows {
            self.program_on_windows
        } else {
            self.program
        };
        let judge = format!("raftarium judge --stage {stage} --lock-step -- {program}");
        match self.build {
            None => judge,
            // PowerShell 5.1 has no `&&`, and `;` would judge the old program after a failed build.
            Some(build) if is_windows => format!("cmd /c \"{build} && {judge}\""),
            Some(build) => format!("{build} && {judge}"),
        }
    }

    fn readme(&self) -> String {
        let mut readme = include_str!("introduction.md")
            .replace("{file}", self.files[0].name)
            .replace("{store}", &self.command("store"))
            .replace("{all}", &self.command("all"));
        write!(readme, "\n{}", self.api).expect("it is a string");
        for (number, stage) in (1..).zip(Stage::ALL) {
            let (name, command) = (stage.name(), self.command(stage.name()));
            let task = stage
                .text()
                .replace("### Hint", "### Hint (try without it first)");
            write!(
                readme,
                "\n## Stage {number}: {name}\n\n```sh\n{command}\n```\n\n{task}"
            )
            .expect("it is a string");
        }
        readme
    }
}

pub(super) fn run(options: &Options, out: &mut impl Write) -> Result<Exit, CliError> {
    let (starter, folder) = (options.language.starter(), &options.folder);
    let readme = starter.readme();
    let readme = StarterFile {
        name: "README.md",
        text: &readme,
    };
    let all = [starter.files, &[readme]].concat();
    write_all(folder, &all)?;
    let names: Vec<&str> = all.iter().map(|file| file.name).collect();
    writeln!(out, "wrote {} into {}", names.join(", "), folder.display())?;
    writeln!(
        out,
        "Your code is in {}, and README.md has the stages. To judge the first one:\n",
        names[0]
    )?;
    writeln!(out, "    cd {}", quoted(&[folder.into()]))?;
    writeln!(out, "    {}", starter.command("store"))?;
    Ok(Exit::Clean)
}

/// Writes all files or none, and never replaces one.
fn write_all(folder: &Path, all: &[StarterFile]) -> Result<(), CliError> {
    files::make_folder(folder)?;
    let paths: Vec<PathBuf> = all.iter().map(|file| folder.join(file.name)).collect();
    if let Some(path) = paths.iter().find(|path| path.symlink_metadata().is_ok()) {
        let cause = "it exists already, so nothing was written; choose another folder";
        return Err(CliError::file(path, cause));
    }
    for (count, (path, file)) in paths.iter().zip(all).enumerate() {
        let output = Output::checked_by(path, &[], Force::default(), |old| {
            Err(old.refusal("it exists already"))
        });
        if let Err(error) = output.and_then(|output| output.write(file.text)) {
            for path in &paths[..count] {
                let _ = fs::remove_file(path);
            }
            return Err(error);
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_system_gets_a_command_that_its_shell_accepts() {
        let judge = "raftarium judge --stage all --lock-step --";
        let (go, python) = (Language::Go.starter(), Language::Python.starter());
        assert_eq!(
            go.command_on(false, "all"),
            format!("go build && {judge} ./replica")
        );
        assert_eq!(
            go.command_on(true, "all"),
            format!("cmd /c \"go build && {judge} ./replica.exe\"")
        );
        assert_eq!(
            python.command_on(true, "all"),
            format!("{judge} py replica.py")
        );
    }
}
