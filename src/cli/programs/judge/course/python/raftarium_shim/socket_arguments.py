"""Reads the arguments and options of a socket as Python does, and raises the same errors."""

from __future__ import annotations

import operator
import os
import socket
import struct

PORT_MAX = 65_535
# The seconds and microseconds of the option `SO_RCVTIMEO` on Unix.
TIMEVAL = struct.Struct("ll")
# The flags that the shim follows, or that mean nothing for UDP. Windows lacks some of them.
PEEK = int(socket.MSG_PEEK)
DONT_WAIT = int(getattr(socket, "MSG_DONTWAIT", 0))
SEND_FLAGS = DONT_WAIT | int(getattr(socket, "MSG_NOSIGNAL", 0))
RECEIVE_FLAGS = PEEK | DONT_WAIT | int(getattr(socket, "MSG_WAITALL", 0))


def as_bytes(data: object) -> bytes:
    try:
        return bytes(memoryview(data))
    except TypeError:
        raise TypeError(f"a bytes-like object is required, not '{type(data).__name__}'") from None


def port_of(address: object) -> int:
    """Returns the port of an address, or raises the error that Python raises for the address."""
    if not isinstance(address, tuple):
        raise TypeError(f"AF_INET address must be tuple, not {type(address).__name__}")
    if len(address) != 2:
        raise TypeError("AF_INET address must be a pair (host, port)")
    port = operator.index(address[1])
    if not 0 <= port <= PORT_MAX:
        raise OverflowError("port must be 0-65535.")
    return port


def receive_timeout(udp: socket.socket, flags: int) -> float | None:
    """Returns the seconds for which a socket waits for a datagram, or `None` for ever.

    The first of these that applies decides:

    1. Python's own timeout, from `settimeout(0.5)` or `setblocking(False)`.
    2. The flag `MSG_DONTWAIT` or a non-blocking descriptor, which both mean 0.
    3. The system's timeout, from `setsockopt` with `SO_RCVTIMEO`.
    """
    if udp.gettimeout() is not None:
        return udp.gettimeout()
    if os.name == "posix":
        # `fcntl` can make a socket non-blocking without Python's knowledge.
        if flags & DONT_WAIT or not os.get_blocking(udp.fileno()):
            return 0
    seconds = system_timeout(udp)
    return None if seconds == 0 else seconds


def system_timeout(udp: socket.socket) -> float:
    """Returns the option `SO_RCVTIMEO` in seconds. The system takes 0 to mean for ever."""
    if os.name != "posix":
        milliseconds = udp.getsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO)
        return milliseconds / 1000
    option = udp.getsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, TIMEVAL.size)
    seconds, microseconds = TIMEVAL.unpack(option)
    return seconds + microseconds / 1e6
