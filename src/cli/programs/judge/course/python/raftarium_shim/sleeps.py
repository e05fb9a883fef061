"""Replaces `sleep`, and the timeouts of locks, events and queues.

A replica has only one thread, so nothing can end such a wait early. Each is therefore a sleep.

`link.wait(seconds)` lets that much virtual time pass, or the rest of the run for `None`.
`checked_timeout` raises Python's own error for a value such as a string or NaN.
"""

from __future__ import annotations

import _thread
import sys
import threading
import time

from .link import Link
from .replacing import checked_timeout, replace


class Lock:
    """Replaces `threading.Lock`. A real lock does everything but wait for a timeout."""

    def __init__(self) -> None:
        self._real = _thread.allocate_lock()
        self.release = self._real.release
        self.locked = self._real.locked

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if self.locked() and blocking and timeout > 0:
            # This is the virtual `sleep`, which `replace_sleep` has installed.
            time.sleep(timeout)
            return False
        # Without a timeout, a held lock blocks for ever, since no other thread can release it. That is
        # a deadlock in the replica, which the judge reports as stuck.
        return self._real.acquire(blocking, timeout)

    __enter__ = acquire

    def __exit__(self, *_error: object) -> None:
        self.release()

    def _at_fork_reinit(self) -> None:
        """Modules of the library refer to this method when they are imported."""
        self._real._at_fork_reinit()


def install(link: Link) -> None:
    replace_sleep(link)
    replace_condition_wait(link)
    disable_c_queue()
    threading.Lock = Lock
    # `threading` has kept the real clock, because it was imported before `clocks.py` replaced that.
    threading._time = time.monotonic


def replace_sleep(link: Link) -> None:
    def sleep(seconds: float, /) -> None:
        seconds = checked_timeout(seconds)
        if seconds < 0:
            raise ValueError("sleep length must be non-negative")
        link.wait(seconds)

    replace(time, "sleep", sleep)


def replace_condition_wait(link: Link) -> None:
    """Events, semaphores and queues all wait on a condition."""

    def wait(condition: threading.Condition, timeout: float | None = None) -> bool:
        if not condition._is_owned():
            raise RuntimeError("cannot wait on un-acquired lock")
        if timeout is not None:
            timeout = checked_timeout(max(0, timeout))
        link.wait(timeout)
        # No other thread can call `notify`, so the wait has always timed out.
        return False

    threading.Condition.wait = wait


def disable_c_queue() -> None:
    """Makes `queue.SimpleQueue` wait on a condition too.

    `queue` takes that class from the C module `_queue`, which waits in real time. If that import
    fails, `queue` falls back on a class in Python. A `None` in `sys.modules` makes an import fail.

    Importing `queue` here to change it would hide a replica's own `queue.py`.
    """
    sys.modules["_queue"] = None
