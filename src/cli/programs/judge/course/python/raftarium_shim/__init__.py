"""Runs an unchanged replica of the networks course in lock-step.

In lock-step, the judge and the replica take turns, and time is virtual.

- `link` keeps the time, with the help of `pacing`. It talks to the judge through `pipes`.
- `clocks`, `sleeps`, `entropy`, `sockets`, `selecting` and `polling` replace parts of the library.
- `escapes` and `files` report the calls that have no replacement.
- `stack` finds the replica's own line for such a report.
"""

import sys

from . import clocks, entropy, escapes, files, polling, selecting, sleeps, sockets, stack
from .link import Link


def install(real_port: str) -> None:
    """Waits until the judge starts this replica, and then moves the process into virtual time."""
    cache_system_name()
    link = Link()
    # The real port differs between runs, and a replica may use its port as a seed.
    port = str(link.port)
    sys.argv[1:] = [word.replace(real_port, port) for word in sys.argv[1:]]
    clocks.install(link)
    sleeps.install(link)
    entropy.install(link)
    sockets.install(link)
    selecting.install(link)
    polling.install(link)
    # This sets a timer, which `escapes` then forbids.
    stack.watch_for_hangs(link.pipes)
    escapes.install(link)
    files.install(link)
    stack.hide_shim_from_tracebacks()
    link.pipes.tell({"started": True})


def cache_system_name() -> None:
    """In Python 3.8, `import uuid` asks for this name, which starts a process the first time.

    That must happen before the shim forbids processes.
    """
    if sys.version_info < (3, 9):  # noqa: UP036
        import platform

        platform.uname()
