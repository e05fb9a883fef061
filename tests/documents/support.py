"""Runs the real pandoc with our filter. `cargo xtask test documents wide-documents` provides both."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

import pypandoc

PROGRAM = os.environ["RAFTARIUM_PROGRAM"]
PANDOC = Path(pypandoc.__file__).parent / "files" / "pandoc"
REPOSITORY = Path(__file__).resolve().parents[2]

CAPTIONS = ["Alpha", "Beta", "Gamma"]
STORY = "replicas: A B C\nA wins\n> Alpha\nB crashes\n> Beta\nB restarts\n> Gamma\n"
FIGURE_8 = (REPOSITORY / "src/extras/figures/story/examples/figure-8.txt").read_text(
    encoding="utf-8"
)
MARKUP = r"50% of next_index & \input{x}"


def story(text=STORY, attributes=""):
    return f"```{{.raft-story {attributes}}}\n{text}```\n\n"


def long_story(step_count):
    steps = [f"A sends to B\n> Moment{number}.\n" for number in range(step_count)]
    return "replicas: A B C\nA wins\n" + "".join(steps)


def columns(left, right):
    return f":::: columns\n::: column\n{left}\n:::\n::: column\n{right}\n:::\n::::\n\n"


class DocumentTest(unittest.TestCase):
    """Gives each test a folder of its own."""

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def run_tool(self, *command, status=0, **options):
        result = subprocess.run(
            command,
            cwd=self.folder,
            capture_output=True,
            encoding="utf-8",
            errors="replace",
            timeout=300,
            **options,
        )
        self.assertEqual(result.returncode, status, result.stdout + result.stderr)
        return result

    def pandoc(self, markdown, *arguments, **options):
        return self.run_tool(PANDOC, "--filter", PROGRAM, *arguments, input=markdown, **options)
