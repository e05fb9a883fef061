//! `raftarium new`: writes a starter, in which a learner builds Raft stage by stage.

use std::fmt::Write as _;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};
use raftarium::judge::stages::Stage;

use super::judge::quoted;
use super::{CliError, Exit, files};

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
    /// Node.js 18 or later. It runs code from the page's workbench unchanged.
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
    /// The build step that precedes the judge in a shell command, such as `go build && `. It is empty if the
    /// language needs none.
    build: &'static str,
    /// The command that starts one replica.
    program: &'static str,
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
                build: "",
                program: if cfg!(windows) {
                    "py replica.py"
                } else {
                    "python3 replica.py"
                },
            },
            Self::Javascript => Starter {
                files: &[
                    StarterFile {
                        name: "replica.js",
                        text: include_str!("../../../www/src/own/stages/store.js"),
                    },
                    StarterFile {
                        name: "harness.cjs",
                        text: include_str!("javascript/harness.cjs"),
                    },
                    StarterFile {
                        name: "runtime.js",
                        text: include_str!("../../../www/src/own/judge/runtime.js"),
                    },
                ],
                api: include_str!("javascript/api.md"),
                build: "",
                program: "node harness.cjs",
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
                build: "go build && ",
                program: "./replica",
            },
        }
    }
}

impl Starter {
    /// Returns the shell command that judges a stage.
    fn command(&self, stage: &str) -> String {
        let Self { build, program, .. } = self;
        format!("{build}raftarium judge --stage {stage} --lock-step -- {program}")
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
    let mut written = Vec::new();
    for StarterFile { name, text } in all {
        let path = folder.join(name);
        let result = File::create_new(&path).and_then(|mut file| {
            written.push(path.clone());
            file.write_all(text.as_bytes())
        });
        if let Err(error) = result {
            for path in written {
                let _ = fs::remove_file(path);
            }
            return Err(match error.kind() {
                io::ErrorKind::AlreadyExists => CliError::file(
                    &path,
                    "it exists already, so nothing was written; choose another folder",
                ),
                _ => CliError::file(&path, files::unwritten(&error)),
            });
        }
    }
    Ok(())
}
