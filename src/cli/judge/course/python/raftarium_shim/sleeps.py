"""Replaces `sleep`, and the timeouts of locks, events and queues.

A replica has only one thread, so nothing can end such a wait early. Each is therefore a sleep.
"""

from __future__ import annotations

import _thread
import sys
import threading
import time

from .link import Link
from .replacing import checked_timeout, replace


class Lock:
    """Replaces `threading.Lock`. A real lock does everything but the waiting."""

    def __init__(self) -> None:
        self._real = _thread.allocate_lock()
        self.release = self._real.release
        self.locked = self._real.locked

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if self.locked() and blocking and timeout > 0:
            time.sleep(timeout)
            return False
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
    threading.Lock = Lock
    # `threading` has kept the real clock, because it was imported before that was replaced.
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
        return link.wait(timeout)

    threading.Condition.wait = wait
    # The `SimpleQueue` in C uses no condition. This makes its import fail, so that `queue` takes the
    # one in Python. Importing `queue` here to change it would hide a replica's own `queue.py`.
    sys.modules["_queue"] = None
