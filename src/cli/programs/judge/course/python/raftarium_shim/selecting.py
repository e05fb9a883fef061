"""Replaces `select.select` and `selectors`. `asyncio` works through `selectors`.

The *listener* is the socket that sent `hello`. Its datagrams come from the judge, in virtual time.
Nothing else can become ready during a wait, since only the replica itself could fill a pipe. So each
replacement has two steps:

1. Ask the real function which files are ready now. It also raises Python's errors for wrong arguments.
2. If none is ready, let virtual time pass until the timeout or until the listener's next datagram.
   `link.wait` does that, and returns true if there is a datagram to read.
"""

from __future__ import annotations

import select
import selectors
import socket
import sys
from collections.abc import Iterable
from select import select as real_select

from .escapes import is_socket
from .link import Link
from .pipes import STANDARD_INPUT
from .replacing import checked_timeout, replace


class Selector(selectors.SelectSelector):
    """Replaces each class of `selectors` with one that waits through the virtual `select.select`."""

    def __init__(self) -> None:
        super().__init__()
        # The base class kept the real function when it was imported.
        self._select = select.select
        # Each event loop creates a selector before it runs, and by then `asyncio` has been imported.
        adapt_asyncio()


def install(link: Link) -> None:
    def virtual_select(
        rlist: Iterable, wlist: Iterable, xlist: Iterable, timeout: float | None = None, /
    ) -> tuple[list, list, list]:
        if timeout is not None:
            timeout = checked_timeout(timeout)
            if timeout < 0:
                raise ValueError("timeout must be non-negative")
        return wait_for(link, list(rlist), list(wlist), list(xlist), timeout)

    replace(select, "select", virtual_select)
    for kind in ("Default", "Select", "Poll", "Epoll", "Kqueue"):
        if hasattr(selectors, kind + "Selector"):
            setattr(selectors, kind + "Selector", Selector)


def wait_for(
    link: Link, readers: list, writers: list, others: list, timeout: float | None
) -> tuple[list, list, list]:
    """Does the work of `select.select`. `others` is its `xlist`, whose files are never reported."""
    # Most replicas wait only for their socket, and need no system call.
    has_only_one_reader = len(readers) == 1 and not (writers or others)
    if has_only_one_reader and descriptor(readers[0]) == link.listener:
        is_ready = link.wait(timeout, for_datagram=True)
        return (readers if is_ready else []), [], []

    listeners = [file for file in readers if descriptor(file) == link.listener]
    readable, writable = ready_now(readers, writers, others)
    # A replica that only checks whether it can send is not waiting, so no time may pass.
    if writable and not listeners:
        return readable, writable, []
    if readable or writable:
        # Only check whether the listener is ready too.
        timeout = 0
    if link.wait(timeout, for_datagram=bool(listeners)):
        readable = listeners + readable
    return readable, writable, []


def ready_now(readers: list, writers: list, others: list) -> tuple[list, list]:
    """Returns the real files that can be read, and those that can be written, without a wait."""
    readable, writable, _ = real_select(readers, writers, others, 0)
    readable = [file for file in readable if not is_stdin_or_socket(descriptor(file))]
    return readable, writable


def descriptor(file: object) -> int:
    if isinstance(file, int):
        return file
    if not hasattr(file, "fileno"):
        raise TypeError("argument must be an int, or have a fileno() method.")
    return file.fileno()


def is_stdin_or_socket(fd: int) -> bool:
    """Such a file never counts as readable, since all input must come from the judge."""
    return fd == STANDARD_INPUT or is_socket(fd)


def adapt_asyncio() -> None:
    """Keeps `asyncio` from using a thread or a socket of its own, if the replica has imported it."""
    asyncio = sys.modules.get("asyncio")
    if asyncio:
        # A loop would look up "localhost" in a thread.
        asyncio.BaseEventLoop.getaddrinfo = look_up
        # `call_soon_threadsafe` wakes the loop through a socket. With one thread, it is awake.
        asyncio.SelectorEventLoop._write_to_self = lambda _loop: None


async def look_up(_loop: object, host: str, port: int, *, family: int = 0, **options: int) -> list:
    # Only some machines list IPv6 first for "localhost", and a run must not depend on that.
    return socket.getaddrinfo(host, port, family or socket.AF_INET, **options)
