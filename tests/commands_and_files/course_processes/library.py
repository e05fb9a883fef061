"""A replica that tries each way to wait, to read a clock and to draw a random number."""

import asyncio
import contextlib
import json
import logging
import os
import queue
import random
import secrets
import select
import selectors
import socket
import sys
import threading
import time
import uuid
from datetime import datetime

port, me = int(sys.argv[1]), sys.argv[2]
udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
udp.bind(("localhost", 0))
udp.connect(("localhost", port))


def datagram(kind: str, text: str = "é") -> bytes:
    message = dict(src=me, dst=me, leader="FFFF", type=kind, text=text)
    return json.dumps(message, ensure_ascii=False).encode()


def clocks() -> list:
    logged = logging.makeLogRecord({}).created
    dates = [date.timestamp() for date in (datetime.now(), datetime.today())]
    return [time.time(), time.monotonic(), time.perf_counter_ns() / 1e9, logged, *dates]


def with_timeout(seconds: float) -> object:
    udp.settimeout(seconds)
    with contextlib.suppress(socket.timeout, BlockingIOError):
        return udp.recvfrom(999, socket.MSG_PEEK)


def spin(seconds: float, poll: object = bool) -> object:
    end = time.time() + seconds
    while time.time() < end:
        if poll():
            return True


def from_queue(seconds: float) -> None:
    with contextlib.suppress(queue.Empty):
        queue.Queue().get(timeout=seconds)


udp.send(datagram("hello"))
selector, poll = selectors.DefaultSelector(), select.poll()
selector.register(udp, selectors.EVENT_READ)
poll.register(udp, 1)
receives = [
    lambda seconds: select.select([udp.fileno()], [], [], seconds)[0],
    lambda seconds: poll.poll(seconds * 1000),
    lambda seconds: spin(seconds, lambda: with_timeout(0)),
    lambda seconds: any(with_timeout(seconds / 100) for _ in range(100)),
    selector.select,
    with_timeout,
]
for number, wait in enumerate([*receives, time.sleep, spin, threading.Event().wait, from_queue]):
    before = clocks()
    assert not wait(0.2), number
    assert all(0.2 <= new - old < 0.22 for old, new in zip(before, clocks())), number
for number, wait in enumerate(receives):
    sent = time.time()
    udp.send(datagram("echo"))
    assert wait(0.2) and time.time() - sent < 0.001, number
    assert udp.recv(999) == datagram("echo"), number

# A loop may count its short waits, and may log the time in every round.
began = time.time()
for _ in range(200):
    select.select([udp], [], [], 0.0005)
    clocks()
assert 0.1 <= time.time() - began < 0.15

with open("log.txt", "a+") as log:
    print("a log is no escape", file=log)

reader, writer = os.pipe()
assert not select.select([reader], [], [], 0.01)[0]
os.write(writer, b"x")
assert select.select([udp, reader], [], [], 0.01)[0] == [reader]

if hasattr(select, "epoll"):
    with select.epoll() as watcher:
        watcher.register(sys.stdin)
        watcher.modify(sys.stdin, select.EPOLLIN)
        assert not watcher.poll(0)
        watcher.unregister(sys.stdin)

drawn = [random.random(), random.Random().random(), secrets.token_hex(), uuid.uuid1(), uuid.uuid4()]
seeds = [os.getpid(), port, udp.getsockname(), set("abcdefgh"), time.strftime("%c"), clocks()]
udp.send(datagram("drawn", repr(drawn + seeds)))
assert logging.Formatter("%(asctime)s").format(logging.makeLogRecord({})).startswith("2023")


class Echo(asyncio.DatagramProtocol):
    def datagram_received(self, data: bytes, _address: tuple) -> None:
        print("received", json.loads(data)["type"])


async def main() -> None:
    loop = asyncio.get_running_loop()
    assert all(family == socket.AF_INET for family, *_ in await loop.getaddrinfo(None, port))
    transport, _ = await loop.create_datagram_endpoint(Echo, remote_addr=("localhost", port))
    transport.sendto(datagram("hello"))
    loop.call_later(0.2, transport.sendto, datagram("last"))
    await asyncio.sleep(99)


asyncio.run(main())
