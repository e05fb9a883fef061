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
    def sleep(seconds: float, /) -> None:
        seconds = checked_timeout(seconds)
        if seconds < 0:
            raise ValueError("sleep length must be non-negative")
        link.wait(seconds)

    def wait(condition: threading.Condition, timeout: float | None = None) -> bool:
        if not condition._is_owned():
            raise RuntimeError("cannot wait on un-acquired lock")
        if timeout is not None:
            timeout = checked_timeout(max(0, timeout))
        return link.wait(timeout)

    replace(time, "sleep", sleep)
    threading.Lock = Lock
    # Events, semaphores and queues wait on a condition, except for the version of `SimpleQueue` in C.
    threading.Condition.wait = wait
    # `queue` does without that version if it is missing. Importing `queue` here would hide a replica's own.
    sys.modules["_queue"] = None
    # This module was imported before the clock was replaced.
    threading._time = time.monotonic
