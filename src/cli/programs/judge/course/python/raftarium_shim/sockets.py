"""Replaces UDP sockets, so that their datagrams travel through the judge in virtual time.

In the networks course, a replica sends every datagram to the *simulator*, which forwards it. The first
is a `hello`. Here the judge plays the simulator. `link` is this process's connection to the judge,
and `link.port` is the port that the simulator seems to have.

Every way to send ends in `_send`, and every way to receive in `_receive`. Only the *listener*, the
socket that sent `hello`, gets datagrams. A call that Python would refuse raises Python's error. A
valid call that virtual time can't follow, such as one for TCP, ends the run through `escape`,
which never returns. Its argument, such as "fixed_port", chooses the judge's message to the user.
"""

from __future__ import annotations

import errno
import functools
import json
import operator
import os
import socket
import sys
from collections.abc import Iterable
from socket import socket as RealSocket

from .escapes import escape
from .link import Link
from .socket_arguments import PEEK, RECEIVE_FLAGS, SEND_FLAGS, as_bytes, port_of, receive_timeout

DATAGRAM_BYTES_MAX = 65_507
HOST = "127.0.0.1"
# Binding to this port lets the system choose one.
ANY_PORT = 0
# A bound socket seems to have the simulator's port plus this, because its real port differs between runs.
OWN_PORT_OFFSET = 20_000


class Socket(RealSocket):
    """Replaces `socket.socket`, and has the same public methods.

    The inherited real socket keeps the options, the addresses and the timeout, but carries no data.
    """

    __slots__ = ()
    # `install` sets this, because the replica calls the constructor.
    _link: Link

    def bind(self, address: tuple, /) -> None:
        self._require_udp()
        port = port_of(address)
        if port == self._link.port:
            raise error(errno.EADDRINUSE)
        if port != ANY_PORT:
            # Whether the port is free depends on the other replicas and runs.
            escape(self._link, "fixed_port")
        super().bind(address)

    def connect(self, address: tuple, /) -> None:
        if self._uses_old_protocol(address):
            escape(self._link, "unix_socket")
        self._require_udp()
        # With UDP this sends nothing.
        super().connect(address)

    def connect_ex(self, address: tuple, /) -> int:
        self.connect(address)
        return 0

    def getsockname(self) -> tuple:
        address = super().getsockname()
        if self.family != socket.AF_INET or not self._is_bound():
            return address
        return address[0], self._link.port + OWN_PORT_OFFSET

    def sendto(self, data: bytes, /, *rest: object) -> int:
        """Takes `(data, address)` or `(data, flags, address)`."""
        if len(rest) == 1:
            return self._send(data, flags=0, address=rest[0])
        if len(rest) == 2:
            return self._send(data, flags=rest[0], address=rest[1])
        raise TypeError(f"sendto() takes 2 or 3 arguments ({len(rest) + 1} given)")

    def send(self, data: bytes, flags: int = 0, /) -> int:
        return self._send(as_bytes(data), flags, self._peer())

    def sendall(self, data: bytes, flags: int = 0, /) -> None:
        self._send(as_bytes(data), flags, self._peer())

    def sendmsg(
        self, parts: Iterable, _extra: Iterable = (), flags: int = 0, address: object = None, /
    ) -> int:
        return self._send(b"".join(parts), flags, self._peer() if address is None else address)

    def recv(self, size: int, flags: int = 0, /) -> bytes:
        return self._receive(size, flags)

    def recvfrom(self, size: int, flags: int = 0, /) -> tuple:
        return self._receive(size, flags), (HOST, self._link.port)

    def recv_into(self, buffer: bytearray, nbytes: int = 0, flags: int = 0) -> int:
        room = memoryview(buffer).cast("B")
        if room.readonly:
            raise TypeError("the buffer must be a read-write bytes-like object")
        if nbytes > len(room):
            raise ValueError("buffer too small for requested bytes")
        data = self._receive(nbytes or len(room), flags)
        room[: len(data)] = data
        return len(data)

    def recvfrom_into(self, buffer: bytearray, nbytes: int = 0, flags: int = 0) -> tuple:
        return self.recv_into(buffer, nbytes, flags), (HOST, self._link.port)

    def recvmsg(self, size: int, _extra_size: int = 0, flags: int = 0, /) -> tuple:
        ancillary_data = []
        result_flags = 0
        return self._receive(size, flags), ancillary_data, result_flags, (HOST, self._link.port)

    def recvmsg_into(self, *_arguments: object) -> None:
        escape(self._link, "socket_call")

    def shutdown(self, how: int, /) -> None:
        # The system refuses this unless the socket is connected.
        super().shutdown(how)
        escape(self._link, "socket_call")

    def close(self) -> None:
        # The next socket may get the same descriptor, but has another port.
        if self.fileno() == self._link.listener:
            self._link.listener = None
        super().close()

    def _require_udp(self) -> None:
        """Accepts only an open socket for UDP over IPv4."""
        if self.fileno() < 0:
            raise error(errno.EBADF)
        if self.family != socket.AF_INET or self.type != socket.SOCK_DGRAM:
            escape(self._link, "other_socket")

    def _uses_old_protocol(self, address: object) -> bool:
        """True if the replica begins by connecting to a Unix socket named in its arguments.

        The course used such sockets before it changed to UDP. The judge has specific advice for them.
        """
        is_unix = self.family == getattr(socket, "AF_UNIX", None)
        has_said_hello = self._link.listener is not None
        if has_said_hello or not is_unix:
            return False
        return any(word in os.fsdecode(address) for word in sys.argv[1:])

    def _bind_if_unbound(self) -> None:
        """The system binds a socket at its first datagram, and refuses a later `bind`."""
        if not self._is_bound():
            super().bind((HOST, ANY_PORT))

    def _is_bound(self) -> bool:
        try:
            return super().getsockname()[1] != ANY_PORT
        except OSError:
            # Windows gives an unbound socket no name.
            return False

    def _peer(self) -> tuple:
        """Returns the address that was given to `connect`."""
        self._require_udp()
        try:
            return self.getpeername()
        except OSError:
            raise error(errno.EDESTADDRREQ) from None

    def _send(self, data: bytes, flags: int, address: tuple) -> int:
        """Hands a datagram to the judge, and returns its length."""
        link = self._link
        # The listener was checked and bound when it sent `hello`.
        if self.fileno() != link.listener:
            self._require_udp()
            self._bind_if_unbound()
        data = as_bytes(data)
        is_for_simulator = port_of(address) == link.port and is_simulators_host(address[0])
        if not is_for_simulator:
            escape(link, "other_socket")
        if has_other_flags(flags, SEND_FLAGS):
            escape(link, "socket_call")
        if len(data) > DATAGRAM_BYTES_MAX:
            raise error(errno.EMSGSIZE)
        if is_hello(data):
            link.listener = self.fileno()
        link.send(data)
        return len(data)

    def _receive(self, size: int, flags: int) -> bytes:
        """Waits in virtual time for a datagram, and returns at most `size` bytes of it."""
        link = self._link
        if operator.index(size) < 0:
            raise ValueError("negative buffersize in recv")
        if has_other_flags(flags, RECEIVE_FLAGS):
            escape(link, "socket_call")
        is_listener = self.fileno() == link.listener
        if not is_listener:
            self._require_udp()
        has_datagram = link.wait(receive_timeout(self, flags), for_datagram=is_listener)
        if not has_datagram:
            # Only `settimeout` leads to "timed out". A non-blocking socket and `SO_RCVTIMEO` do not.
            raise socket.timeout("timed out") if self.gettimeout() else error(errno.EWOULDBLOCK)
        data = link.peek() if flags & PEEK else link.receive()
        return data[:size]


def install(link: Link) -> None:
    Socket._link = link
    # A printed socket must look like a real one.
    Socket.__name__ = Socket.__qualname__ = Socket.__module__ = "socket"
    socket.socket = socket.SocketType = Socket


def has_other_flags(flags: int, supported: int) -> bool:
    """True if an unsupported flag is set. `operator.index` raises Python's error for a non-integer."""
    return bool(operator.index(flags) & ~supported)


def error(number: int) -> OSError:
    return OSError(number, os.strerror(number))


@functools.lru_cache
def is_simulators_host(host: str) -> bool:
    """Raises Python's error for a host that does not exist. The address 0.0.0.0 means this machine."""
    return socket.gethostbyname(host) in (HOST, "0.0.0.0")


def is_hello(data: bytes) -> bool:
    try:
        return b"hello" in data and json.loads(data)["type"] == "hello"
    except (ValueError, LookupError, TypeError):
        return False
