//! Tests that Git decides which files `notes --out` leaves out, and that nothing is copied if Git cannot decide.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Output};

use raftarium_raft::rng::Pcg32;

use super::{Notes, TABLE, table};
use crate::program::{self, files_in, stderr, stdout};
use crate::seeds::seeds;

impl Notes {
    /// Returns notes in the repository `course`, whose user has the home folder `home`.
    fn in_repository(files: &[(&str, &str)]) -> Self {
        let notes = Self::with("course/a.md", table(TABLE));
        notes.git("init --quiet course");
        for (name, text) in files {
            notes.write(name, text);
        }
        notes
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    /// Keeps the settings of the user who runs the tests, and the variables of a hook, away from a command.
    fn isolated(&self, mut command: Command) -> Command {
        command
            .current_dir(&self.0)
            .env_clear()
            .env("PATH", std::env::var_os("PATH").unwrap())
            .env("HOME", self.path("home"))
            .env("GIT_CONFIG_NOSYSTEM", "1");
        command
    }

    fn git(&self, arguments: &str) {
        let mut git = self.isolated(Command::new("git"));
        let output = git.args(arguments.split(' ')).output().unwrap();
        assert!(output.status.success(), "{output:?}");
    }

    #[track_caller]
    fn copy(&self, sources: &str, variables: &[(&str, &str)], status: i32) -> Output {
        let output = self
            .isolated(program::command())
            .args(["notes", "--out", "out"])
            .args(sources.split(' '))
            .envs(variables.iter().copied())
            .output()
            .unwrap();
        assert_eq!(output.status.code(), Some(status), "{output:?}");
        output
    }
}

#[test]
fn all_rules_of_the_repository_count_and_none_from_above_it() {
    let notes = Notes::in_repository(&[
        (".gitignore", "*.txt"),
        ("home/.gitconfig", "[include]\n\tpath = more\n"),
        ("home/more", "[core]\n\texcludesFile = ~/mine\n"),
        ("home/mine", "*.key"),
        ("course/.git/info/exclude", "exam.*"),
        ("course/.gitignore", "/week/*.csv"),
        ("course/week/a.md", &table(TABLE)),
        ("course/week/a.key", "1"),
        ("course/week/a.txt", "2"),
        ("course/week/exam.pdf", "3"),
        ("course/week/Grades.CSV", "4"),
    ]);
    notes.git("-C course config core.ignoreCase yes");
    notes.copy("course/week", &[], 0);
    assert_eq!(notes.published(), ["a.md", "a.txt"]);
}

#[test]
fn settings_for_another_folder_do_not_replace_the_usual_rules() {
    let notes = Notes::in_repository(&[
        ("home/.config/git/ignore", "*.key"),
        (
            "home/.gitconfig",
            "[includeIf \"gitdir:~/else/\"]\npath = work.config",
        ),
        ("home/work.config", "[core]\nexcludesFile = ~/work.ignore"),
        ("home/work.ignore", "*.log"),
        ("course/.gitignore", "{{term}}-exam/\n*.{png,txt}"),
        ("course/answers.key", "1"),
        ("course/a.log", "2"),
        ("course/a.txt", "3"),
        ("course/{{term}}-exam/a.pdf", "4"),
    ]);
    notes.copy("course", &[("XDG_CONFIG_HOME", "")], 0);
    assert_eq!(notes.published(), ["a.log", "a.md", "a.txt"]);
}

#[test]
fn a_tracked_file_is_ignored_too_and_a_nested_repository_has_its_own_rules() {
    let notes = Notes::in_repository(&[
        ("course/.gitignore", "*.key\n/closed"),
        ("course/a.key", "1"),
        ("course/closed/a.txt", "2"),
        ("course/inner/.gitignore", "*.txt"),
        ("course/inner/a.key", "3"),
        ("course/inner/a.txt", "4"),
    ]);
    fs::create_dir(notes.path("course/empty")).unwrap();
    notes.git("-C course add --force a.key");
    notes.git("init --quiet course/closed");
    notes.git("init --quiet course/inner");
    let output = notes.copy("course", &[], 0);
    assert_eq!(notes.published(), ["a.md", "inner/a.key"]);
    assert!(!stdout(&output).contains("empty"), "{output:?}");
}

#[test]
fn patterns_count_inside_a_named_folder_that_is_ignored() {
    let notes = Notes::in_repository(&[
        ("course/.gitignore", "built\n*.key"),
        ("course/built/[1]*/a.md", &table(TABLE)),
        ("course/built/[1]*/a.key", "1"),
        ("course/built/[1]*/built/a.txt", "2"),
    ]);
    notes.copy("course/built/[1]*", &[], 0);
    assert_eq!(notes.published(), ["a.md"]);
}

#[test]
fn the_variables_of_a_hook_do_not_lead_to_another_repository() {
    let notes =
        Notes::in_repository(&[("course/.git/info/exclude", "*.key"), ("course/a.key", "1")]);
    notes.git("init --quiet other");
    let other = notes.path("other/.git");
    notes.copy("course", &[("GIT_DIR", other.to_str().unwrap())], 0);
    assert_eq!(notes.published(), ["a.md"]);
}

#[test]
fn the_users_settings_in_the_environment_count() {
    let notes = Notes::in_repository(&[("home/mine", "*.key"), ("course/a.key", "1")]);
    let numbered = [
        ("GIT_CONFIG_COUNT", "1"),
        ("GIT_CONFIG_KEY_0", "core.excludesFile"),
        ("GIT_CONFIG_VALUE_0", "~/mine"),
    ];
    let of_alias = [("GIT_CONFIG_PARAMETERS", "'core.excludesFile=~/mine'")];
    for variables in [&numbered[..], &of_alias] {
        notes.copy("course", variables, 0);
        assert_eq!(notes.published(), ["a.md"]);
    }
}

const COMMIT: &str =
    "-c user.name=A -c user.email=a@example.invalid commit --quiet --message=Notes";

/// Returns a checkout that has only `notes/one`, and in cone mode the files of the folders around it.
fn sparse(options: &str) -> Notes {
    let notes = Notes::in_repository(&[
        ("course/.gitignore", "solutions/"),
        ("course/notes/one/a.md", &table(TABLE)),
        ("course/notes/two/.gitignore", "*.key"),
    ]);
    notes.git("-C course add --all");
    notes.git(&format!("-C course {COMMIT}"));
    notes.git(&format!(
        "-C course sparse-checkout set {options} notes/one"
    ));
    notes.write("course/notes/one/solutions/exam.txt", "1");
    notes
}

#[test]
fn a_sparse_checkout_is_refused_until_it_has_each_gitignore_that_applies() {
    for (options, private) in [
        ("--no-cone", None),
        ("--cone", Some("course/notes/two/a.key")),
        ("--cone --sparse-index", Some("course/notes/two/a.key")),
    ] {
        let notes = sparse(options);
        if let Some(file) = private {
            notes.copy("course/notes", &[], 0);
            assert_eq!(notes.published(), ["one/a.md"], "{options}");
            fs::remove_dir_all(notes.path("out")).unwrap();
            notes.write(file, "2");
        }
        let refused = notes.copy("course/notes", &[], 2);
        assert!(!notes.path("out").exists());
        let cure = stderr(&refused).rsplit('`').nth(1).unwrap();
        notes.git(&cure.replacen("git", "-C course/notes", 1).replace('"', ""));
        notes.copy("course/notes", &[], 0);
        assert_eq!(notes.published(), ["one/a.md"], "{options}");
    }
}

#[test]
fn a_partial_clone_fetches_nothing() {
    let notes = sparse("--cone --sparse-index");
    // Git needs this tree to expand the index.
    let mut git = notes.isolated(Command::new("git"));
    git.args(["-C", "course", "rev-parse", "HEAD:notes/two"]);
    let tree = git.output().unwrap();
    let (folder, name) = stdout(&tree).trim().split_at(2);
    notes.remove(&format!("course/.git/objects/{folder}/{name}"));
    let remote = format!(
        "[remote \"origin\"]\nurl = {}\npromisor = true\nuploadpack = \"touch started; false\"\n",
        notes.path("course").display()
    );
    notes.write(
        "course/.git/config",
        notes.read("course/.git/config") + &remote,
    );
    notes.copy("course/notes", &[], 2);
    assert!(!notes.path("course/started").exists());
}

#[test]
fn git_runs_equally_often_for_few_and_for_many_files() {
    let runs = [3, 100].map(|count| {
        let notes = Notes::in_repository(&[("course/.gitignore", "*.png")]);
        let files =
            (0..count).flat_map(|n| ["png", "txt"].map(|end| format!("course/{n}/a.{end}")));
        let files: Vec<String> = files.collect();
        for file in &files {
            notes.write(file, "1");
        }
        let trace = notes.path("trace");
        let variables = [("GIT_TRACE", trace.to_str().unwrap())];
        notes.copy(&format!("course/a.md {}", files.join(" ")), &variables, 0);
        // A later run asks about each file that it does not name, and deletes those that have become private.
        notes.write("course/.gitignore", "*.png\n/1/");
        let output = notes.copy("course/a.md", &variables, 0);
        assert!(
            stdout(&output).contains("private: 1/a.txt.\n"),
            "{output:?}"
        );
        assert_eq!(notes.published().len(), files.len());
        notes.read("trace").matches("built-in: git").count()
    });
    assert!(runs[0] > 0 && runs[0] == runs[1], "{runs:?}");
}

#[test]
fn git_does_not_search_the_other_folders_beside_named_pages() {
    let notes = Notes::in_repository(&[("course/b.md", "Text"), ("course/other/a.txt", "1")]);
    // Git would warn of this link.
    notes.link("course/other/.gitignore", "a.txt");
    notes.copy("course/a.md course/b.md", &[], 0);
    assert_eq!(notes.published(), ["a.md", "b.md"]);
}

#[test]
fn a_repository_cannot_make_git_start_a_program() {
    let notes = Notes::in_repository(&[]);
    notes.write(
        "course/.git/config",
        "[core]\nfsmonitor = \"touch started; false\"",
    );
    notes.copy("course", &[], 0);
    assert!(!notes.path("course/started").exists());
}

#[test]
fn the_copy_is_unchanged_if_git_cannot_apply_the_rules() {
    let utf_16: Vec<u8> = "\u{feff}*.key\r\n"
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    let usual_path = std::env::var("PATH").unwrap();
    for (cause, named) in [
        ("missing", "install Git"),
        ("settings", "config"),
        ("link", ".gitignore"),
        ("course/week/.gitignore", "UTF-8"),
        ("course/.git/info/exclude", "UTF-8"),
        ("home/mine", "UTF-8"),
        ("home/.config/git/ignore", "UTF-8"),
        ("work tree", "core.worktree"),
    ] {
        let notes = Notes::in_repository(&[("course/old.txt", "1"), ("rules", "*.key")]);
        if cause == "home/mine" {
            notes.write("home/.gitconfig", "[core]\nexcludesFile = ~/mine");
        }
        notes.copy("course", &[], 0);
        let before = files_in(&notes.path("out"));
        notes.remove("course/old.txt");
        notes.write("course/week/answers.key", "2");
        match cause {
            "missing" => {}
            "settings" => notes.write("course/.git/config", "[core"),
            "work tree" => notes.git("-C course config core.worktree ../../out"),
            "link" => notes.link("course/week/.gitignore", "../../rules"),
            file => notes.write(file, &utf_16),
        }
        let path = if cause == "missing" {
            "/nowhere"
        } else {
            &usual_path
        };
        let output = notes.copy("course", &[("PATH", path)], 2);
        assert!(stderr(&output).contains(named), "{cause}: {output:?}");
        assert_eq!(files_in(&notes.path("out")), before, "{cause}");
    }
}

#[test]
fn nothing_is_deleted_if_git_fails_for_the_source_of_an_earlier_run() {
    let notes = Notes::in_repository(&[
        ("plain/a.md", &table(TABLE)),
        ("plain/a.txt", "1"),
        ("course/z.txt", "2"),
    ]);
    notes.copy("plain", &[], 0);
    notes.copy("course", &[], 0);
    let before = files_in(&notes.path("out"));
    notes.remove("plain/a.txt");
    notes.write("course/.git/config", "[core");
    notes.copy("plain", &[], 2);
    assert_eq!(files_in(&notes.path("out")), before);
}

#[test]
fn git_is_needed_only_for_a_copy_to_which_rules_could_apply() {
    let notes = Notes::in_repository(&[("plain/a.md", &table(TABLE))]);
    notes.copy("plain", &[("PATH", "/nowhere")], 0);
    assert_eq!(notes.published(), ["a.md"]);
    let mut check = notes.isolated(program::command());
    check.args(["notes", "course"]).env("PATH", "/nowhere");
    assert!(check.output().unwrap().status.success());
}

const FOLDERS: [&str; 5] = ["week", "Week 2", "{x}", "a[1]", "答案"];
const FILES: [&str; 7] = [
    "a.key",
    "B.KEY",
    "key{.txt",
    "quiz-key.txt",
    "#x",
    "!y",
    "é.png",
];
const PATTERNS: [&str; 20] = [
    "*.key",
    "!a.key",
    "/week",
    "week/",
    "!week/",
    "week/*",
    "**/{x}/",
    "*.{png,txt}",
    "key{.txt",
    r"quiz[_\-.]key.txt",
    r"\#x",
    "#x",
    r"\!y",
    "?.png",
    r"a\[1]",
    "[[:upper:]]*",
    "week/**/*.txt",
    "答案",
    "*.txt  ",
    "!*/",
];
/// The user's and the repository's settings choose among these files of patterns.
const RULES: [&str; 4] = [
    "home/.config/git/ignore",
    "home/a#b",
    "home/mine",
    "course/.git/info/exclude",
];
const SETTINGS: [&str; 6] = [
    "[core] excludesFile = ~/mine",
    "[core]\nexcludesFile = \"~/a#b\"",
    "[core]\nignoreCase = True",
    "[includeIf \"gitdir:~/else/\"]\npath = ~/included",
    "[includeIf \"gitdir:course/\"]\npath = ~/included",
    "[user]\nname = A",
];

fn pick(rng: &mut Pcg32, choices: &[&'static str]) -> &'static str {
    choices[rng.below(u32::try_from(choices.len()).unwrap()) as usize]
}

fn lines(rng: &mut Pcg32, choices: &[&'static str]) -> String {
    (0..rng.below(3))
        .flat_map(|_| [pick(rng, choices), "\n"])
        .collect()
}

#[test]
fn a_random_tree_is_copied_without_exactly_the_files_that_git_ignores() {
    let mut ignored_count = 0;
    let mut copied_count = 0;
    for seed in seeds(0..60) {
        let rng = &mut Pcg32::fork(seed, "notes in Git", 0);
        let notes = Notes::in_repository(&[("home/included", "[core]\nexcludesFile = ~/mine")]);
        for file in RULES {
            notes.write(file, lines(rng, &PATTERNS));
        }
        notes.write("home/.gitconfig", lines(rng, &SETTINGS));
        notes.write("course/.gitignore", lines(rng, &PATTERNS) + "!/a.md");
        let mut files = vec!["a.md".to_owned()];
        for _ in 0..15 {
            let folder: String = (0..rng.below(3))
                .flat_map(|_| [pick(rng, &FOLDERS), "/"])
                .collect();
            if !folder.is_empty() && rng.below(4) == 0 {
                notes.write(&format!("course/{folder}.gitignore"), lines(rng, &PATTERNS));
            }
            let file = folder + pick(rng, &FILES);
            notes.write(&format!("course/{file}"), "text");
            files.push(file);
        }
        // Without a repository, Git is asked about the same folder with settings that lie elsewhere.
        let has_repository = rng.below(4) > 0;
        if !has_repository {
            fs::remove_dir_all(notes.path("course/.git")).unwrap();
            notes.git("init --quiet --bare bare");
        }
        notes.write("asked", files.join("\0"));
        let mut git = notes.isolated(Command::new("git"));
        git.args(["-C", "course"]);
        if !has_repository {
            git.args(["--work-tree=.", "--git-dir"])
                .arg(notes.path("bare"));
        }
        git.args(["check-ignore", "--no-index", "--stdin", "-z"]);
        let output = git
            .stdin(fs::File::open(notes.path("asked")).unwrap())
            .output()
            .unwrap();
        assert_eq!(stderr(&output), "");
        let ignored: Vec<&str> = stdout(&output).split_terminator('\0').collect();
        files.retain(|file| !ignored.contains(&file.as_str()));
        files.sort();
        files.dedup();

        notes.copy("course", &[], 0);
        let mut published = notes.published();
        published.sort();
        assert_eq!(published, files, "seed {seed}");
        ignored_count += ignored.len();
        copied_count += files.len() - 1;
    }
    assert!(ignored_count > 0 && copied_count > 0);
}
