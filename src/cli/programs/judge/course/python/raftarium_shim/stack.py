"""Distinguishes the replica's own lines from the shim's, so that reports point to the user's code."""

from __future__ import annotations

import atexit
import os
import signal
import sys
import traceback

from .pipes import Pipes

SHIM_FOLDER = os.path.dirname(__file__)
# The interval at which a replica that computes reports its line, in seconds of real time.
WATCH_SECONDS = 0.5


def own_line() -> str | None:
    """Returns the innermost line of the stack that is neither the shim's nor a library's."""
    # The standard library is in the folder of `traceback`, or built in with names like `<frozen os>`.
    library = (os.path.dirname(traceback.__file__), "<frozen")
    for frame, number in traceback.walk_stack(sys._getframe()):
        file = frame.f_code.co_filename
        if not is_shim(file) and not file.startswith(library):
            return f"{os.path.basename(file)}:{number}"
    return None


def watch_for_hangs(pipes: Pipes) -> None:
    """Reports the current line now and then, so that the judge can say where a replica is stuck."""
    if not hasattr(signal, "setitimer"):
        # Windows has no such timer.
        return

    def report(_signal: int, _frame: object) -> None:
        # A handler can interrupt any code, even the writing of another line to the judge.
        if not pipes.is_in_use:
            pipes.is_in_use = True
            pipes.tell({"line": own_line()})
            pipes.is_in_use = False

    signal.signal(signal.SIGALRM, report)
    signal.setitimer(signal.ITIMER_REAL, WATCH_SECONDS, WATCH_SECONDS)
    # Python removes the handler while it exits, and the signal would then change the exit status.
    atexit.register(signal.setitimer, signal.ITIMER_REAL, 0)


def hide_shim_from_tracebacks() -> None:
    """Leaves the shim's frames out of tracebacks, so that they end in the replica's own line."""
    format_all = traceback.StackSummary.format

    def format_own(stack: traceback.StackSummary, **options: object) -> list[str]:
        own = traceback.StackSummary(frame for frame in stack if not is_shim(frame.filename))
        return format_all(own, **options)

    traceback.StackSummary.format = format_own
    # Before Python 3.13, the default hook prints in C, and would bypass `format_own`.
    sys.excepthook = traceback.print_exception


def is_shim(file: str) -> bool:
    return os.path.dirname(file) == SHIM_FOLDER
