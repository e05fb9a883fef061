"""Reports the calls that would leave virtual time. `escape.rs` has the sentence for each.

Such a call is an *escape*. A thread, for example, would run while the virtual clock stands still. So
`Thread.start` sends `{"escape": "thread", "line": "replica.py:12"}`, and the judge gives no verdict.

Python announces some calls to an audit hook, which sees them however they are made. The other
functions are overwritten.
"""

from __future__ import annotations

import _thread
import os
import select
import signal
import socket
import stat
import sys
import threading
import time

from .link import Link
from .replacing import replace
from .stack import own_line

# The audit events of Python with which a process starts.
PROCESS_EVENTS = {"subprocess.Popen", "os.system", "os.fork", "os.exec", "os.posix_spawn"}
# The functions of C's library that read a clock or wait, which a replica can reach through `ctypes`.
C_CLOCKS = {"time", "gettimeofday", "clock_gettime", "sleep", "usleep", "nanosleep"}
# The functions that have no replacement, as (kind of escape, module or class, names).
# A kind is a variant of `EscapeKind` in `escape.rs`, in snake case.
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


def escape(link: Link, kind: str) -> None:
    """Ends the process. An exception would not do, because the replica could catch it."""
    # This keeps the signal handler in `stack.py` from writing into the middle of the line.
    link.pipes.is_in_use = True
    link.pipes.tell({"escape": kind, "line": own_line()})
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


def install(link: Link) -> None:
    for kind, owner, names in REFUSED:
        for name in names:
            if hasattr(owner, name):
                refuse(link, kind, owner, name)
    for name in DESCRIPTOR_CALLS:
        if hasattr(os, name):
            refuse_for_sockets(link, name)
    refuse_audited_calls(link)


def refuse_audited_calls(link: Link) -> None:
    """Makes it an escape to start a process, or to look up a clock in C's library."""

    def audit(event: str, arguments: tuple) -> None:
        if event in PROCESS_EVENTS:
            escape(link, "process")
        elif event == "ctypes.dlsym":
            _library, name = arguments
            if name in C_CLOCKS:
                escape(link, "other_clock")

    sys.addaudithook(audit)
