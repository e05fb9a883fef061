"""Reports the calls that would leave virtual time. `escape.rs` has the sentence for each."""

from __future__ import annotations

import _thread
import atexit
import builtins
import io
import os
import select
import signal
import socket
import stat
import sys
import threading
import time
import traceback
from collections.abc import Callable

from .clocks import Builtin
from .link import Link, is_shim

# The audit events of Python with which a process starts.
PROCESS_EVENTS = {"subprocess.Popen", "os.system", "os.fork", "os.exec", "os.posix_spawn"}
# The functions that have no replacement, by kind of escape.
REFUSED = [
    ("thread", threading.Thread, ["start"]),
    ("thread", _thread, ["start_new_thread", "start_new"]),
    ("signal", signal, ["alarm", "setitimer", "pause", "sigwait", "sigtimedwait"]),
    ("processor_time", time, ["process_time", "process_time_ns", "thread_time", "thread_time_ns"]),
    ("processor_time", os, ["times"]),
    ("kqueue", select, ["kqueue"]),
    ("descriptor", socket, ["dup"]),
]
# The functions of `os` that would reach the real socket behind a replaced one.
DESCRIPTOR_CALLS = ["read", "readv", "write", "writev", "dup", "dup2"]
# The interval at which a replica that computes reports its line, in seconds of real time.
WATCH_SECONDS = 0.5


def own_line() -> str | None:
    """Returns the innermost line of the stack that is neither the shim's nor a library's."""
    library = (os.path.dirname(traceback.__file__), "<frozen")
    for frame, number in traceback.walk_stack(sys._getframe()):
        file = frame.f_code.co_filename
        if not is_shim(file) and not file.startswith(library):
            return f"{os.path.basename(file)}:{number}"
    return None


def escape(link: Link, kind: str) -> None:
    """Ends the process. An exception would not do, because the replica could catch it."""
    link.is_waiting = True
    link.tell({"escape": kind, "line": own_line()})
    os._exit(1)


def is_socket(descriptor: int) -> bool:
    return stat.S_ISSOCK(os.fstat(descriptor).st_mode)


def refusing_sockets(link: Link, function: Callable) -> Builtin:
    def call(descriptor: int, *arguments: object, **options: object) -> object:
        if is_socket(descriptor):
            escape(link, "descriptor")
        return function(descriptor, *arguments, **options)

    return Builtin(call)


def full_path(path: str | bytes) -> str:
    return os.path.abspath(os.fsdecode(path))


def watch_appended_files(link: Link, harmless: tuple[str, ...]) -> None:
    """Logs are often opened with "a+", so such a file is an escape only when it is read back."""
    real_open = open

    def open_watched(file: object, mode: str = "r", *more: object, **options: object) -> object:
        opened = real_open(file, mode, *more, **options)
        if "a" in mode and "+" in mode and not isinstance(file, int):
            if not full_path(file).startswith(harmless):
                for name in ("seek", "read", "readline", "readlines"):
                    setattr(opened, name, lambda *_arguments: escape(link, "file"))
        return opened

    builtins.open = io.open = Builtin(open_watched)


def watch_for_hangs(link: Link) -> None:
    def report(_signal: int, _frame: object) -> None:
        if not link.is_waiting:
            link.is_waiting = True
            link.tell({"line": own_line()})
            link.is_waiting = False

    signal.signal(signal.SIGALRM, report)
    signal.setitimer(signal.ITIMER_REAL, WATCH_SECONDS, WATCH_SECONDS)
    # Python removes the handler while it exits, and the signal would then change the exit status.
    atexit.register(signal.setitimer, signal.ITIMER_REAL, 0)


def install(link: Link) -> None:
    if hasattr(signal, "setitimer"):
        watch_for_hangs(link)
    for kind, owner, names in REFUSED:
        for name in names:
            if hasattr(owner, name):
                setattr(owner, name, lambda *_arguments, kind=kind: escape(link, kind))
    for name in DESCRIPTOR_CALLS:
        if hasattr(os, name):
            setattr(os, name, refusing_sockets(link, getattr(os, name)))
    read: set[str] = set()
    written: set[str] = set()

    def audit(event: str, arguments: tuple) -> None:
        if event in PROCESS_EVENTS:
            escape(link, "process")
        elif event == "sqlite3.connect" and arguments[0] not in (":memory:", b":memory:"):
            escape(link, "file")
        elif event in ("os.rename", "os.link", "os.symlink"):
            # Python itself renames compiled modules and full logs.
            path, caller = full_path(arguments[1]), sys._getframe(1).f_globals.get("__name__")
            is_pythons = path.endswith(".pyc") or caller == "logging.handlers"
            if not is_pythons and not path.startswith(harmless):
                escape(link, "rename")
        elif event == "open" and isinstance(arguments[0], int):
            if is_socket(arguments[0]):
                escape(link, "descriptor")
        elif event == "open":
            path, flags = full_path(arguments[0]), arguments[2]
            if path in ("/dev/urandom", "/dev/random"):
                escape(link, "device")
            # A log is only written, and is harmless. So is a file in the replica's new folder.
            if flags & (os.O_WRONLY | os.O_RDWR):
                written.add(path)
            is_watched = flags & os.O_APPEND and arguments[1] is not None
            if not is_watched and not flags & (os.O_WRONLY | os.O_TRUNC | os.O_EXCL):
                read.add(path)
            if path in read and path in written and not path.startswith(harmless):
                escape(link, "file")

    harmless = (full_path(os.environ["RAFTARIUM_FOLDER"]), full_path(os.devnull))
    watch_appended_files(link, harmless)
    sys.addaudithook(audit)
