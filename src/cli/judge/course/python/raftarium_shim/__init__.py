"""Runs an unchanged replica of the networks course in lock-step.

`link` talks to the judge, and keeps the time. `clocks`, `sleeps`, `sockets`, `selecting` and `entropy`
replace parts of the standard library. `escapes` and `files` report the calls that have no replacement.
"""

import sys
import traceback

from . import clocks, entropy, escapes, files, selecting, sleeps, sockets
from .link import Link, is_shim


def install(real_port: str) -> None:
    """Waits until the judge starts this replica, and then moves the process into virtual time."""
    if sys.version_info < (3, 9):  # noqa: UP036
        # This starts a process the first time, which would make `import uuid` an escape.
        import platform

        platform.uname()
    link = Link()
    # The real port differs between runs, and a replica may use its port as a seed.
    port = str(link.port)
    sys.argv[1:] = [word.replace(real_port, port) for word in sys.argv[1:]]
    clocks.install(link)
    sleeps.install(link)
    entropy.install(link)
    sockets.install(link)
    selecting.install(link)
    escapes.install(link)
    files.install(link)
    hide_from_tracebacks()
    link.tell({"started": True})


def hide_from_tracebacks() -> None:
    """Leaves the shim's frames out of tracebacks, so that they end in the replica's own line."""
    format_all = traceback.StackSummary.format

    def format_own(stack: traceback.StackSummary, **options: object) -> "list[str]":
        own = traceback.StackSummary(frame for frame in stack if not is_shim(frame.filename))
        return format_all(own, **options)

    traceback.StackSummary.format = format_own
    sys.excepthook = traceback.print_exception
