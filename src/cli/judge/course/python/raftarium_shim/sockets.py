"""Replaces UDP sockets, and the ways to wait for them. `asyncio` works through `selectors`."""

from __future__ import annotations

import errno
import json
import os
import select
import selectors
import socket
import sys
from collections.abc import Iterable
from select import select as real_select

from .clocks import Builtin
from .escapes import escape, is_socket
from .link import Link

DATAGRAM_BYTES_MAX = 65_507
HOST = "127.0.0.1"
# The events of `poll` and `epoll`.
READABLE, WRITABLE = 1, 4


def error(number: int) -> OSError:
    return OSError(number, os.strerror(number))


def descriptor(file: object) -> int:
    return file if isinstance(file, int) else file.fileno()


def is_hello(data: bytes) -> bool:
    try:
        return b"hello" in data and json.loads(data)["type"] == "hello"
    except (ValueError, LookupError, TypeError):
        return False


class Socket(socket.socket):
    """A real socket keeps the options and the timeout, but carries nothing."""

    link: Link
    # The descriptor of the socket that sent `hello`, to which the simulator sends everything.
    listener: int | None = None
    peer: tuple | None = None

    def check(self) -> None:
        if self.fileno() < 0:
            raise error(errno.EBADF)
        if self.family != socket.AF_INET or self.type != socket.SOCK_DGRAM:
            escape(self.link, "other_socket")

    def bind(self, address: tuple) -> None:
        self.check()
        if isinstance(address, tuple) and isinstance(address[1], int) and address[1]:
            if address[1] == self.link.port:
                raise error(errno.EADDRINUSE)
            # Whether the port is free depends on the other replicas and runs.
            escape(self.link, "fixed_port")
        # The system rejects a wrong address, as in real time.
        super().bind(address)

    def connect(self, address: tuple) -> None:
        # A replica of earlier years connects to the name that it gets as an argument.
        if self.family == getattr(socket, "AF_UNIX", None) and Socket.listener is None:
            if any(word in os.fsdecode(address) for word in sys.argv[1:]):
                escape(self.link, "unix_socket")
        self.check()
        self.peer = address

    def connect_ex(self, address: tuple) -> int:
        self.connect(address)
        return 0

    def getsockname(self) -> tuple:
        return HOST, self.link.port + 20_000

    def getpeername(self) -> tuple:
        if self.peer is None:
            raise error(errno.ENOTCONN)
        return self.peer

    def sendto(self, data: bytes, *flags_and_address: object) -> int:
        if self.fileno() != Socket.listener:
            self.check()
        if isinstance(data, (str, dict)):
            raise TypeError(f"a bytes-like object is required, not '{type(data).__name__}'")
        data, address = bytes(memoryview(data)), flags_and_address[-1]
        if address is None:
            raise error(errno.EDESTADDRREQ)
        if not isinstance(address[1], int):
            raise TypeError("the port must be an integer")
        if address[1] != self.link.port:
            escape(self.link, "other_socket")
        if len(data) > DATAGRAM_BYTES_MAX:
            raise error(errno.EMSGSIZE)
        if is_hello(data):
            Socket.listener = self.fileno()
        self.link.send(data)
        return len(data)

    def send(self, data: bytes, _flags: int = 0) -> int:
        return self.sendto(data, self.peer)

    def sendall(self, data: bytes, _flags: int = 0) -> None:
        self.send(data)

    def sendmsg(
        self, parts: Iterable, _extra: Iterable = (), _flags: int = 0, address: tuple | None = None
    ) -> int:
        return self.sendto(b"".join(parts), address or self.peer)

    def recv(self, size: int, flags: int = 0) -> bytes:
        is_listener, timeout = self.fileno() == Socket.listener, self.gettimeout()
        if not is_listener:
            self.check()
        # `fcntl` can make a socket non-blocking without Python's knowledge.
        if timeout is None and os.name == "posix":
            if (flags and flags & socket.MSG_DONTWAIT) or not os.get_blocking(self.fileno()):
                timeout = 0
        if not self.link.wait(timeout, is_listener):
            raise error(errno.EWOULDBLOCK) if timeout == 0 else socket.timeout("timed out")
        only_looks = flags and flags & socket.MSG_PEEK
        return (self.link.inbox[0][1] if only_looks else self.link.receive())[:size]

    def recvfrom(self, size: int, flags: int = 0) -> tuple:
        return self.recv(size, flags), (HOST, self.link.port)

    def recv_into(self, buffer: bytearray, nbytes: int = 0, flags: int = 0) -> int:
        data = self.recv(nbytes or len(buffer), flags)
        buffer[: len(data)] = data
        return len(data)

    def recvfrom_into(self, buffer: bytearray, nbytes: int = 0, flags: int = 0) -> tuple:
        return self.recv_into(buffer, nbytes, flags), (HOST, self.link.port)

    def recvmsg(self, size: int, _extra_size: int = 0, flags: int = 0) -> tuple:
        return self.recv(size, flags), [], 0, (HOST, self.link.port)


def is_ready_file(number: int) -> bool:
    """Only the replica itself can fill a pipe, so a pipe does not become ready during a wait."""
    # Nothing comes from the standard input, and Windows waits only for sockets.
    if number == 0 or os.name != "posix" or is_socket(number):
        return False
    return bool(real_select([number], [], [], 0)[0])


def wait_for(
    readers: Iterable, writers: Iterable, _others: Iterable, timeout: float | None = None
) -> tuple[list, list, list]:
    """Replaces `select.select`. A socket is always ready to send."""
    if timeout is not None and timeout < 0:
        raise ValueError("timeout must be non-negative")
    listeners, files, writers = [], [], list(writers)
    for file in readers:
        if descriptor(file) == Socket.listener:
            listeners.append(file)
        elif is_ready_file(descriptor(file)):
            files.append(file)
    if writers and not listeners:
        return files, writers, []
    is_ready = Socket.link.wait(0 if writers or files else timeout, bool(listeners))
    return listeners + files if is_ready else files, writers, []


class Poll:
    """Replaces `select.poll` and `select.epoll`, whose timeouts have different units."""

    def __init__(self, unit_seconds: float) -> None:
        self.unit_seconds = unit_seconds
        self.masks: dict[int, int] = {}

    def register(self, fd: object, eventmask: int = READABLE | WRITABLE) -> None:
        self.masks[descriptor(fd)] = eventmask

    modify = register

    def unregister(self, fd: object) -> None:
        del self.masks[descriptor(fd)]

    def poll(self, timeout: float | None = None, maxevents: int = -1) -> list[tuple[int, int]]:
        readers, writers, _ = wait_for(
            [fd for fd, mask in self.masks.items() if mask & READABLE],
            [fd for fd, mask in self.masks.items() if mask & WRITABLE],
            [],
            None if timeout is None or timeout < 0 else timeout * self.unit_seconds,
        )
        ready = sorted({*readers, *writers})
        return [(fd, READABLE * (fd in readers) | WRITABLE * (fd in writers)) for fd in ready]

    def close(self, *_error: object) -> None:
        self.masks.clear()

    def __enter__(self) -> Poll:
        return self

    __exit__ = close


class Selector(selectors.SelectSelector):
    _select = staticmethod(wait_for)

    def __init__(self) -> None:
        super().__init__()
        # An event loop would look up "localhost" in a thread.
        if "asyncio" in sys.modules:
            sys.modules["asyncio"].BaseEventLoop.getaddrinfo = look_up


async def look_up(_loop: object, _host: str, port: int, **options: int) -> list:
    return socket.getaddrinfo(HOST, port, **options)


def install(link: Link) -> None:
    Socket.link = link
    Socket.__name__ = "socket"
    socket.socket = socket.SocketType = Socket
    select.select = Builtin(wait_for)
    select.poll = Builtin(lambda: Poll(0.001))
    select.epoll = Builtin(lambda *_hints: Poll(1))
    for kind in ("Default", "Select", "Poll", "Epoll", "Kqueue"):
        setattr(selectors, kind + "Selector", Selector)
