"""Tests a seeded sample of the mutants of `cargo mutants`, and prints each outcome and the score.

`cargo mutants` itself has no seed, and compiles the suites again for every mutant. This script
takes its patches and compiles them together. Each becomes a second body of its function, which an
environment variable switches on. The sources are changed in place, so use a second checkout.
"""

import argparse
import contextlib
import hashlib
import json
import os
import re
import signal
import subprocess
import sys
from pathlib import Path

TIMEOUT_SECONDS = 600
SWITCH = """if {{
    static IS_ON: std::sync::LazyLock<bool> =
        std::sync::LazyLock::new(|| std::env::var_os("{variable}").is_some());
    *IS_ON
}} {{ return {{
{body}}}; }}
"""

# A suite is the arguments of `cargo test`. A mutant meets the cheapest suite first.
RAFT = [
    "--package=raftarium --no-default-features --test=golden",
    "--package=raftarium-raft --lib --test=costs --test=replicas",
    # The two tests of newcomers take longer than all others together.
    "--package=raftarium-raft --test=node -- --skip=catching_up::a_newcomer",
]
COMMANDS = "--workspace --test=commands_and_files --"
NOTES = [
    f"{COMMANDS} notes:: command_line::story::",
    "--workspace --test=saved -- notes:: stories::",
]
STORY = ["--workspace --test=authoring -- stories::", *NOTES]
OUTPUT = [f"{COMMANDS} outputs:: writing:: error_texts::command_line:: notes::"]
# Each part has a package, and the suites for each of its folders.
PARTS = {
    "protocol": ("raftarium-raft", {"src/raft/protocol": RAFT, "src/raft/kv": RAFT}),
    "authoring": ("raftarium", {"src/story": STORY, "src/notes": NOTES, "src/cli/output": OUTPUT}),
}


class Mutant:
    def __init__(self, listed, number, suites):
        self.name = listed["name"]
        self.file = Path(listed["file"])
        self.variable = f"MUTANT_{number}"
        self.suites = suites
        patch = ["patch", "--silent", "--output=-", self.file]
        self.text = subprocess.check_output(patch, input=listed["diff"], text=True)
        # The code that is inserted before the line with the index `start`, if there can be any.
        self.switch = None
        if listed["function"]:
            self.make_switch(listed["function"]["span"])

    def make_switch(self, span):
        lines = self.file.read_text().splitlines(keepends=True)
        signature = ""
        self.start = span["start"]["line"] - 1
        while not signature.endswith("{\n"):
            if not lines[self.start].lstrip().startswith("//"):
                signature += lines[self.start]
            self.start += 1
        # A constant can't read the environment, and two bodies can't return one unnamed type.
        if re.search(r"const fn|->.*\bimpl\b", signature):
            return
        lines_after = len(lines) - span["end"]["line"] + 1
        body = self.text.splitlines(keepends=True)[self.start : -lines_after]
        self.switch = SWITCH.format(variable=self.variable, body="".join(body))


def draw(options):
    """Returns the candidates, in an order that depends only on their names and the seed."""
    package, folders = PARTS[options.part]
    command = ["cargo", "mutants", "--no-config", "--list", "--json", f"--package={package}"]
    command += [f"--file={folder}/**" for folder in folders]
    listed = json.loads(subprocess.check_output(command))
    listed = [entry for entry in listed if re.search(options.only, entry["name"])]
    listed.sort(
        key=lambda entry: hashlib.sha256(f"{options.seed} {entry['name']}".encode()).digest()
    )
    # A mutant that does not compile says nothing about the tests, so a spare one takes its place.
    return [
        Mutant(entry, number, suites)
        for number, entry in enumerate(listed[: 2 * options.count])
        for folder, suites in folders.items()
        if Path(entry["file"]).is_relative_to(folder)
    ]


@contextlib.contextmanager
def restored(files):
    """Yields the files' texts, and writes them back afterwards."""
    texts = {file: file.read_text() for file in files}
    try:
        yield texts
    finally:
        for file, text in texts.items():
            file.write_text(text)


def insert_switches(mutants, originals):
    """Writes the sources with the switches. Returns the mutant at each inserted `file:line`."""
    owners = {}
    for file, text in originals.items():
        own = [mutant for mutant in mutants if mutant.file == file and mutant.switch]
        lines = []
        for index, line in enumerate(text.splitlines(keepends=True)):
            for mutant in own:
                if mutant.start == index:
                    for inserted in mutant.switch.splitlines(keepends=True):
                        lines.append(inserted)
                        owners[f"{file}:{len(lines)}"] = mutant
            lines.append(line)
        file.write_text("".join(lines))
    return owners


def build(suite):
    """Returns the compiler's messages if a suite does not compile."""
    command = ["cargo", "test", "--no-run", "--message-format=short", *suite.split()]
    result = subprocess.run(command, capture_output=True, text=True)
    return result.stderr if result.returncode != 0 else None


def compile_together(mutants, suites, originals):
    """Returns the mutants without those whose switches do not compile."""
    owners = insert_switches(mutants, originals)
    for suite in suites:
        while errors := build(suite):
            places = re.findall(r"^(\S+:\d+):\d+: error", errors, re.MULTILINE)
            unviable = {owners[place] for place in places if place in owners}
            if not unviable:
                sys.exit(errors)
            mutants = [mutant for mutant in mutants if mutant not in unviable]
            owners = insert_switches(mutants, originals)
    return mutants


def run(suite, variables):
    """Returns `caught` if the suite fails, `missed` if it passes, or `timeout`."""
    cargo = subprocess.Popen(
        ["cargo", "test", *suite.split()],
        env={**os.environ, "SEEDS": "few", "RUST_BACKTRACE": "0", **variables},
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        start_new_session=True,
    )
    try:
        return "missed" if cargo.wait(TIMEOUT_SECONDS) == 0 else "caught"
    except subprocess.TimeoutExpired:
        return "timeout"
    finally:
        # A test that loops would outlive Cargo.
        if cargo.poll() is None:
            os.killpg(cargo.pid, signal.SIGKILL)


def outcome_of(mutant):
    with restored([] if mutant.switch else [mutant.file]):
        if not mutant.switch:
            mutant.file.write_text(mutant.text)
        for suite in mutant.suites:
            if build(suite):
                return "unviable"
            outcome = run(suite, {mutant.variable: "on"})
            if outcome != "missed":
                return outcome
    return "missed"


def score(mutants, count):
    """Prints and returns the outcomes of the first `count` mutants that compile."""
    # Those without a switch come last in the sample, since each of them causes a new build.
    sample = sorted(mutants[:count], key=lambda mutant: not mutant.switch)
    outcomes = []
    for mutant in sample + mutants[count:]:
        outcome = outcome_of(mutant)
        if outcome != "unviable":
            print(f"{outcome:7} {mutant.variable:10} {mutant.name}", flush=True)
            outcomes.append(outcome)
        if len(outcomes) == count:
            break
    return outcomes


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("part", choices=PARTS)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=60)
    parser.add_argument("--only", default="", metavar="PATTERN", help="selects mutants by name")
    options = parser.parse_args()
    os.chdir(Path(__file__).resolve().parent.parent)

    mutants = draw(options)
    suites = list(dict.fromkeys(suite for mutant in mutants for suite in mutant.suites))
    with restored({mutant.file for mutant in mutants}) as originals:
        mutants = compile_together(mutants, suites, originals)
        for suite in suites:
            if run(suite, {}) != "missed":
                sys.exit(f"`cargo test {suite}` fails without a mutant")
        outcomes = score(mutants, options.count)
    caught = len(outcomes) - outcomes.count("missed")
    print(f"The tests caught {caught} of {len(outcomes)} mutants.")


if __name__ == "__main__":
    main()
