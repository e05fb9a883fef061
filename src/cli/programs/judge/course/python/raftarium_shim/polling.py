"""Replaces `select.poll` and `select.epoll`, so that they wait in virtual time.

The *listener* is the socket that sent `hello`. Its datagrams come from the judge, in virtual time.
Nothing else can become ready during a wait, since only the replica itself could fill a pipe. So each
replacement has two steps:

1. Ask the real function which files are ready now. It also raises Python's errors for wrong arguments.
2. If none is ready, let virtual time pass until the timeout or until the listener's next datagram.
   `link.wait` does that, and returns true if there is a datagram to read.
"""

from __future__ import annotations

import math
import select

from .escapes import escape
from .link import Link
from .pipes import STANDARD_INPUT
from .replacing import checked_timeout, replace
from .selecting import descriptor, is_stdin_or_socket

# `POLLIN`, `POLLPRI` and `POLLOUT`, which have the same values for `epoll`.
READABLE = 1
URGENT = 2
WRITABLE = 4
USUAL_EVENTS = READABLE | URGENT | WRITABLE
# `poll` and `epoll` keep their timeout in an `int` of C.
MILLISECONDS_MAX = 2**31 - 1

real_poll = getattr(select, "poll", None)
real_epoll = getattr(select, "epoll", None)


class Watcher:
    """The common part of `poll` and `epoll`: the real object, and the events that it watches."""

    # `install` sets this, because the replica calls the constructor.
    _link: Link

    def __init__(self, real: object) -> None:
        self._real = real
        # The events that are watched for each descriptor.
        self._masks: dict[int, int] = {}

    def _wait(self, real_events: list, milliseconds: float | None) -> list[tuple[int, int]]:
        """Waits unless a file is ready already. Returns each ready descriptor with its events."""
        seconds = to_seconds(milliseconds)
        ready = {}
        for fd, events in real_events:
            # All input must come from the judge. Standard input is the null device, which is always readable.
            if events == READABLE and is_stdin_or_socket(fd):
                continue
            ready[fd] = events
        listener = self._link.listener
        watches_listener = bool(self._masks.get(listener, 0) & READABLE)
        # Even if a file is ready, a wait of 0 is needed to see whether the listener is ready too.
        if self._link.wait(0 if ready else seconds, for_datagram=watches_listener):
            ready[listener] = ready.get(listener, 0) | READABLE
        return sorted(ready.items())


class Poll(Watcher):
    """Replaces the result of `select.poll`, whose timeout is in milliseconds."""

    def register(self, fd: object, eventmask: int = USUAL_EVENTS, /) -> None:
        self._real.register(fd, eventmask)
        self._masks[descriptor(fd)] = eventmask

    def modify(self, fd: object, eventmask: int, /) -> None:
        self._real.modify(fd, eventmask)
        self._masks[descriptor(fd)] = eventmask

    def unregister(self, fd: object, /) -> None:
        self._real.unregister(fd)
        del self._masks[descriptor(fd)]

    def poll(self, timeout: float | None = None, /) -> list[tuple[int, int]]:
        milliseconds = None if timeout is None else checked_timeout(timeout)
        return self._wait(self._real.poll(0), milliseconds)


class Epoll(Watcher):
    """Replaces `select.epoll`, whose timeout is in seconds, and whose methods take keywords.

    Standard input is never registered with the real `epoll`: it is the null device, which `epoll` refuses.
    """

    def __init__(self, sizehint: int = -1, flags: int = 0) -> None:
        super().__init__(real_epoll(sizehint, flags))
        self.close = self._real.close
        self.fileno = self._real.fileno

    @property
    def closed(self) -> bool:
        return self._real.closed

    def register(self, fd: object, eventmask: int = USUAL_EVENTS) -> None:
        if descriptor(fd) != STANDARD_INPUT:
            self._real.register(fd, eventmask)
        self._watch(fd, eventmask)

    def modify(self, fd: object, eventmask: int) -> None:
        if descriptor(fd) != STANDARD_INPUT:
            self._real.modify(fd, eventmask)
        self._watch(fd, eventmask)

    def unregister(self, fd: object) -> None:
        if descriptor(fd) != STANDARD_INPUT:
            self._real.unregister(fd)
        del self._masks[descriptor(fd)]

    def _watch(self, fd: object, eventmask: int) -> None:
        # The shim does not imitate the modes that report an event only once.
        if eventmask & (select.EPOLLET | select.EPOLLONESHOT):
            escape(self._link, "epoll_mode")
        self._masks[descriptor(fd)] = eventmask

    def poll(self, timeout: float | None = None, maxevents: int = -1) -> list[tuple[int, int]]:
        milliseconds = None if timeout is None else checked_timeout(timeout) * 1000
        return self._wait(self._real.poll(0, maxevents), milliseconds)

    def __enter__(self) -> Epoll:
        return self

    def __exit__(self, *_error: object) -> None:
        self.close()


def install(link: Link) -> None:
    Watcher._link = link
    replace(select, "poll", lambda: Poll(real_poll()))
    # Unlike `poll`, `epoll` is a class. Only Linux has it.
    if real_epoll:
        select.epoll = Epoll


def to_seconds(milliseconds: float | None) -> float | None:
    """Converts a timeout of `poll`, which rounds up. `None` and negative numbers mean for ever."""
    if milliseconds is None or milliseconds < 0:
        return None
    if milliseconds > MILLISECONDS_MAX:
        raise OverflowError("timeout is too large")
    return math.ceil(milliseconds) / 1000
