"""Reports the files through which one run could affect another.

A file is *shared* unless it lies in the replica's own folder, which is new in each run. Each of these
is an *escape*, which ends the run without a verdict:

- both reading and writing a shared file (a log is only written, and is harmless);
- renaming or linking a file to a shared path;
- opening an SQLite database on disk, whose reads and writes Python does not see;
- opening a device for random numbers, or a socket as a file, which would bypass the shim.

For example, a replica that saves its term in `/tmp/state` and loads it again would begin the next run
with this run's term. `escape(link, kind)` reports that to the judge, and ends the process.

Python calls an *audit hook* before each of these operations. Opening a file counts as reading or
writing it, according to its mode. The exception is "a+": it allows reading, but is common for logs.
So such a file counts as read only when one of its reading methods is called.
"""

from __future__ import annotations

import builtins
import io
import os
import sys

from .escapes import escape, is_socket
from .link import Link
from .replacing import replace

RANDOM_DEVICES = ("/dev/urandom", "/dev/random")
# With any of these flags, a file can be written.
WRITING_FLAGS = os.O_WRONLY | os.O_RDWR
# With any of these flags, a file's earlier contents can't be read.
HIDING_FLAGS = os.O_WRONLY | os.O_TRUNC | os.O_EXCL
# The methods that count as reading an "a+" file. Appending needs no `seek`, so a seek prepares a read.
READING_METHODS = ("seek", "read", "readline", "readlines")


class FileUses:
    """Ends the run once a shared file has been both read and written. All paths are absolute."""

    def __init__(self, link: Link) -> None:
        self.link = link
        self._own_folder = full_path(os.environ["RAFTARIUM_FOLDER"])
        self._read: set[str] = set()
        self._written: set[str] = set()

    def is_shared(self, path: str) -> bool:
        is_own = path == self._own_folder or path.startswith(self._own_folder + os.sep)
        return not is_own and path != full_path(os.devnull)

    def note_read(self, path: str) -> None:
        self._read.add(path)
        self._check(path)

    def note_write(self, path: str) -> None:
        self._written.add(path)
        self._check(path)

    def _check(self, path: str) -> None:
        if path in self._read and path in self._written and self.is_shared(path):
            escape(self.link, "file")


def install(link: Link) -> None:
    uses = FileUses(link)

    def audit(event: str, arguments: tuple) -> None:
        if event == "open":
            file, mode, flags = arguments
            check_open(uses, file, mode, flags)
        elif event == "sqlite3.connect":
            check_database(link, name=arguments[0])
        elif event in ("os.rename", "os.link", "os.symlink"):
            # These functions are in C and have no frame, so the frame above this hook is their caller.
            calling_module = sys._getframe(1).f_globals.get("__name__")
            check_rename(uses, calling_module, target=full_path(arguments[1]))

    watch_appended_files(uses)
    sys.addaudithook(audit)


def check_open(uses: FileUses, file: int | str | bytes, mode: str | None, flags: int) -> None:
    """Checks a call of `open`, or of `os.open`, which has no mode."""
    # A number is the descriptor of something that is open already.
    if isinstance(file, int):
        if is_socket(file):
            escape(uses.link, "descriptor")
        return
    path = full_path(file)
    if path in RANDOM_DEVICES:
        escape(uses.link, "device")
    if flags & WRITING_FLAGS:
        uses.note_write(path)
    if mode is not None and is_append_and_read(mode):
        # `watch_reads` notes the read, if one occurs.
        return
    can_read_old_contents = not flags & HIDING_FLAGS
    if can_read_old_contents:
        uses.note_read(path)


def check_database(link: Link, name: str | bytes) -> None:
    if name not in (":memory:", b":memory:"):
        escape(link, "file")


def check_rename(uses: FileUses, calling_module: str | None, target: str) -> None:
    # Python itself renames compiled modules and full logs.
    if target.endswith(".pyc") or calling_module == "logging.handlers":
        return
    if uses.is_shared(target):
        escape(uses.link, "rename")


def is_append_and_read(mode: str) -> bool:
    """True for a mode such as "a+", with which only an actual read counts."""
    return "a" in mode and "+" in mode


def watch_appended_files(uses: FileUses) -> None:
    """Wraps `open` to see the reads of "a+" files, which Python does not announce."""
    real_open = open

    def open_watched(file: object, mode: str = "r", *more: object, **options: object) -> object:
        opened = real_open(file, mode, *more, **options)
        if is_append_and_read(mode) and not isinstance(file, int):
            watch_reads(uses, opened, full_path(file))
        return opened

    # The built-in `open` is a second name of `io.open`.
    replace(io, "open", open_watched)
    builtins.open = io.open


def watch_reads(uses: FileUses, opened: object, path: str) -> None:
    """Makes the first read of a shared "a+" file end the run."""
    if uses.is_shared(path):
        # Opening the file counted as a write, so `note_read` ends the process. The replacements
        # therefore never have to return data.
        for name in READING_METHODS:
            setattr(opened, name, lambda *_arguments: uses.note_read(path))


def full_path(path: str | bytes) -> str:
    return os.path.abspath(os.fsdecode(path))
