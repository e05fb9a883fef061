"""Reports the calls that would leave virtual time. `escape.rs` has the sentence for each.

Such a call is an *escape*. A thread, for example, would run while the virtual clock stands still. So
`Thread.start` sends `{"escape": "thread", "line": "replica.py:12"}`, and the judge gives no verdict.
"""

from __future__ import annotations

import _thread
import atexit
import os
import select
import signal
import socket
import stat
import sys
import threading
import time
import traceback

from .link import Link, is_shim
from .replacing import replace

# The audit events of Python with which a process starts.
PROCESS_EVENTS = {"subprocess.Popen", "os.system", "os.fork", "os.exec", "os.posix_spawn"}
# The functions of C's library that read a clock or wait, which a replica can reach through `ctypes`.
C_CLOCKS = {"time", "gettimeofday", "clock_gettime", "sleep", "usleep", "nanosleep"}
# The functions that have no replacement, by kind of escape.
REFUSED = [
    ("thread", threading.Thread, ["start"]),
    ("thread", _thread, ["start_new_thread", "start_new"]),
    ("signal", signal, ["alarm", "setitimer", "pause", "sigwait", "sigwaitinfo", "sigtimedwait"]),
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


def refuse(link: Link, kind: str, owner: object, name: str) -> None:
    """Makes each call of a function an escape."""
    setattr(owner, name, lambda *_arguments, **_options: escape(link, kind))


def refuse_for_sockets(link: Link, name: str) -> None:
    """Makes a call of a function of `os` an escape if its first argument is a socket."""
    function = getattr(os, name)

    def call(descriptor: int, /, *arguments: object, **options: object) -> object:
        if is_socket(descriptor):
            escape(link, "descriptor")
        return function(descriptor, *arguments, **options)

    replace(os, name, call)


def watch_for_hangs(link: Link) -> None:
    """Reports the current line now and then, so that the judge can say where a replica is stuck."""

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
                refuse(link, kind, owner, name)
    for name in DESCRIPTOR_CALLS:
        if hasattr(os, name):
            refuse_for_sockets(link, name)

    def audit(event: str, arguments: tuple) -> None:
        if event in PROCESS_EVENTS:
            escape(link, "process")
        elif event == "ctypes.dlsym" and arguments[1] in C_CLOCKS:
            escape(link, "other_clock")

    sys.addaudithook(audit)
