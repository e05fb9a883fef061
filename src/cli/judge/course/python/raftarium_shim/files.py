"""Reports the files through which one run could affect another.

A log is only written, and is harmless. So is a file in the replica's own folder, which is new in
each run. Any other file is an escape once the replica has both read and written it: the run
then ends without a verdict.
"""

from __future__ import annotations

import builtins
import io
import os
import sys

from .escapes import escape, is_socket
from .link import Link
from .replacing import replace


class Files:
    """The shared files that the replica has opened."""

    def __init__(self, link: Link) -> None:
        self.link = link
        self.harmless = (full_path(os.environ["RAFTARIUM_FOLDER"]), full_path(os.devnull))
        self.read: set[str] = set()
        self.written: set[str] = set()

    def is_shared(self, path: str | bytes) -> bool:
        return not full_path(path).startswith(self.harmless)

    def audit(self, event: str, arguments: tuple) -> None:
        """Python calls this before each operation that it audits."""
        if event == "open":
            self.check_open(*arguments)
        elif event == "sqlite3.connect" and arguments[0] not in (":memory:", b":memory:"):
            escape(self.link, "file")
        elif event in ("os.rename", "os.link", "os.symlink"):
            target = full_path(arguments[1])
            caller = sys._getframe(1).f_globals.get("__name__")
            # Python itself renames compiled modules and full logs.
            is_pythons = target.endswith(".pyc") or caller == "logging.handlers"
            if self.is_shared(target) and not is_pythons:
                escape(self.link, "rename")

    def check_open(self, file: int | str | bytes, mode: str | None, flags: int) -> None:
        if isinstance(file, int):
            if is_socket(file):
                escape(self.link, "descriptor")
            return
        path = full_path(file)
        if path in ("/dev/urandom", "/dev/random"):
            escape(self.link, "device")
        if flags & (os.O_WRONLY | os.O_RDWR):
            self.written.add(path)
        # A file from `open(path, "a+")` does not count as read yet: `watch_appended_files` waits for
        # an actual read. It can't do so for `os.open`, whose `mode` is `None`.
        is_watched = flags & os.O_APPEND and mode is not None
        can_read_old_contents = not flags & (os.O_WRONLY | os.O_TRUNC | os.O_EXCL)
        if can_read_old_contents and not is_watched:
            self.read.add(path)
        if path in self.read and path in self.written and self.is_shared(path):
            escape(self.link, "file")


def install(link: Link) -> None:
    files = Files(link)
    watch_appended_files(files)
    sys.addaudithook(files.audit)


def watch_appended_files(files: Files) -> None:
    """Logs are often opened with "a+", so such a file is an escape only when it is read back."""
    real_open = open

    def open_watched(file: object, mode: str = "r", *more: object, **options: object) -> object:
        opened = real_open(file, mode, *more, **options)
        if "a" in mode and "+" in mode and not isinstance(file, int) and files.is_shared(file):
            for name in ("seek", "read", "readline", "readlines"):
                setattr(opened, name, lambda *_arguments: escape(files.link, "file"))
        return opened

    replace(io, "open", open_watched)
    builtins.open = io.open


def full_path(path: str | bytes) -> str:
    return os.path.abspath(os.fsdecode(path))
