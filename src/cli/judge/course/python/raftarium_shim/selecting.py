"""Replaces `select`, `poll`, `epoll` and `selectors`. `asyncio` works through `selectors`.

The *listener* is the socket that sent `hello`. Its datagrams come from the judge, in virtual time.
Nothing else can become ready during a wait, since only the replica itself could fill a pipe. So each
replacement has two steps:

1. Ask the real function which files are ready now. It also raises Python's errors for wrong arguments.
2. If none is ready, let virtual time pass until the timeout or until the listener's next datagram.
"""

from __future__ import annotations

import math
import select
import selectors
import socket
import sys
from collections.abc import Iterable
from select import select as real_select

from .escapes import escape, is_socket
from .link import Link
from .replacing import checked_timeout, replace

STANDARD_INPUT = 0
# The events of `poll` and `epoll`.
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

    _link: Link

    def __init__(self, real: object) -> None:
        self._real = real
        self._masks: dict[int, int] = {}

    def _wait(self, real_events: list, milliseconds: float | None) -> list[tuple[int, int]]:
        """Waits unless a file is ready already. Returns each ready descriptor with its events."""
        seconds = to_seconds(milliseconds)
        ready = {}
        for fd, events in real_events:
            if events == READABLE and is_input_ignored(fd):
                continue
            ready[fd] = events
        listener = self._link.listener
        is_watched = bool(self._masks.get(listener, 0) & READABLE)
        if self._link.wait(0 if ready else seconds, for_datagram=is_watched):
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

    The standard input is kept from the real `epoll`, which would refuse it: here it is the null device.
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


class Selector(selectors.SelectSelector):
    """Replaces each class of `selectors`. An event loop of `asyncio` creates one before it runs."""

    def __init__(self) -> None:
        super().__init__()
        self._select = select.select
        asyncio = sys.modules.get("asyncio")
        if asyncio:
            # A loop would look up "localhost" in a thread.
            asyncio.BaseEventLoop.getaddrinfo = look_up
            # `call_soon_threadsafe` wakes the loop through a socket. With one thread, it is awake.
            asyncio.SelectorEventLoop._write_to_self = lambda _loop: None


def install(link: Link) -> None:
    def virtual_select(
        rlist: Iterable, wlist: Iterable, xlist: Iterable, timeout: float | None = None, /
    ) -> tuple[list, list, list]:
        if timeout is not None:
            timeout = checked_timeout(timeout)
            if timeout < 0:
                raise ValueError("timeout must be non-negative")
        return wait_for(link, list(rlist), list(wlist), list(xlist), timeout)

    Watcher._link = link
    replace(select, "select", virtual_select)
    replace(select, "poll", lambda: Poll(real_poll()))
    if real_epoll:
        select.epoll = Epoll
    for kind in ("Default", "Select", "Poll", "Epoll", "Kqueue"):
        if hasattr(selectors, kind + "Selector"):
            setattr(selectors, kind + "Selector", Selector)


def wait_for(
    link: Link, readers: list, writers: list, others: list, timeout: float | None
) -> tuple[list, list, list]:
    """Does the work of `select.select`."""
    # Most replicas wait only for their socket, and need no system call.
    if len(readers) == 1 and descriptor(readers[0]) == link.listener and not writers and not others:
        is_ready = link.wait(timeout, for_datagram=True)
        return (readers if is_ready else []), [], []
    listeners = [file for file in readers if descriptor(file) == link.listener]
    readable, writable, _ = real_select(readers, writers, others, 0)
    readable = [file for file in readable if not is_input_ignored(descriptor(file))]
    # A replica that only checks whether it can send is not waiting, so no time may pass.
    if writable and not listeners:
        return readable, writable, []
    if link.wait(0 if readable or writable else timeout, for_datagram=bool(listeners)):
        readable = listeners + readable
    return readable, writable, []


def descriptor(file: object) -> int:
    if isinstance(file, int):
        return file
    if not hasattr(file, "fileno"):
        raise TypeError("argument must be an int, or have a fileno() method.")
    return file.fileno()


def is_input_ignored(fd: int) -> bool:
    """True for the standard input and for real sockets, since all input must come from the judge."""
    return fd == STANDARD_INPUT or is_socket(fd)


def to_seconds(milliseconds: float | None) -> float | None:
    """Converts a timeout of `poll`, which rounds up. `None` and negative numbers mean for ever."""
    if milliseconds is None or milliseconds < 0:
        return None
    if milliseconds > MILLISECONDS_MAX:
        raise OverflowError("timeout is too large")
    return math.ceil(milliseconds) / 1000


async def look_up(_loop: object, host: str, port: int, *, family: int = 0, **options: int) -> list:
    # Only some machines list IPv6 first for "localhost", and a run must not depend on that.
    return socket.getaddrinfo(host, port, family or socket.AF_INET, **options)
