"""Prints the outcome of each small program of a table. It must be the same with and without the shim.

Under the judge this is a replica. Without arguments, it sends to a socket of its own.
"""

import json
import socket
import sys
import time

PRELUDE = """
import asyncio, copy, decimal, os, pickle, queue, select, selectors, socket, struct, threading, time
from datetime import datetime, timedelta

def waits(call):
    began = time.monotonic()
    try:
        result = call()
    except Exception as error:
        result = type(error).__name__
    return result, time.monotonic() - began >= 0.01
"""
# Each program has a new socket `udp`, the simulator's `port` and `address`, and a valid `datagram`.
# Its outcome is its error, or the value of its last expression.
PROGRAMS = """
time.time() - time.monotonic() > 1e9
time.time_ns() - time.perf_counter_ns() > 1e18
time.clock_gettime(time.CLOCK_REALTIME) - time.clock_gettime(time.CLOCK_MONOTONIC) > 1e9
time.time(0)
time.clock_gettime()
time.clock_gettime(12345)
time.localtime(when=0)
time.strftime("%Y", None)
time.asctime(None)
time.time.__name__
copy.deepcopy([time.time, time.sleep]) == [time.time, time.sleep]
pickle.loads(pickle.dumps(time.time)) is time.time
type("Holder", (), {"id": os.getpid})().id() > 0
isinstance(datetime.min, datetime), isinstance(datetime.max - timedelta(1), datetime)
pickle.loads(pickle.dumps(datetime.max))
setattr(datetime.now(), "term", 1)
time.sleep(seconds=0)
time.sleep(None)
time.sleep(-1)
time.sleep(float("inf"))
time.sleep(float("nan"))
time.sleep(decimal.Decimal(0))
waits(lambda: queue.SimpleQueue().get(timeout=0.02))
waits(lambda: queue.Queue().get(timeout=0.02))
waits(lambda: threading.Event().wait(0.02))
lock = threading.Lock(); lock.acquire(); waits(lambda: lock.acquire(timeout=0.02))
threading.Condition().wait(0)
threading.Event().wait(float("inf"))
os.urandom(size=1)
os.urandom(-1)
select.select([udp], [], [], timeout=0)
select.select([udp], [], [], float("inf"))
select.select([udp], [], [], -1)
select.select([udp], [], None, 0)
select.select([udp], ["text"], [], 0)
select.select(["text"], [], [], 0)
udp.close(); select.select([udp], [], [], 0)
select.select([udp], [udp], [udp], 0) == ([], [udp], [])
select.poll().poll(timeout=0)
select.poll().poll(2**40)
select.poll().modify(udp, 1)
select.poll().close()
poll = select.poll(); poll.register(udp); poll.poll(0) == [(udp.fileno(), select.POLLOUT)]
waits(lambda: select.epoll(sizehint=1).poll(timeout=0.02))
poll = select.epoll(); poll.register(udp); poll.register(udp)
poll = select.epoll(); poll.close(); poll.poll(0)
hasattr(selectors, "KqueueSelector"), hasattr(selectors, "EpollSelector")
loop = asyncio.new_event_loop(); loop.call_soon_threadsafe(loop.stop); loop.run_forever(); loop.close()
udp.sendto(datagram, ("localhost", port))
udp.sendto(bytearray(datagram), 0, address)
udp.sendto(datagram, list(address))
udp.sendto(datagram, (*address, 0))
udp.sendto(datagram, (None, port))
udp.sendto(datagram, ("localhost", str(port)))
udp.sendto(datagram, ("localhost", 70000))
udp.sendto(datagram, "flags", address)
udp.sendto(datagram)
udp.sendto("text", address)
udp.sendto(bytes(70000), address)
udp.sendto(datagram, address); udp.bind(("localhost", 0))
udp.send(datagram)
udp.connect(list(address))
udp.connect(address); udp.send(data=datagram)
udp.connect(("localhost", port)); udp.getpeername() == address
udp.bind(address=("localhost", 0))
udp.getsockname()
setattr(udp, "term", 1)
udp.setblocking(False); udp.recv(9)
udp.setblocking(False); udp.recv(size=9)
udp.setblocking(False); udp.recvfrom(9.0)
udp.setblocking(False); udp.recv(-1)
udp.setblocking(False); udp.recv_into(bytes(9))
udp.setblocking(False); udp.recv_into(bytearray(9), 10)
udp.settimeout(0.02); waits(lambda: udp.recv(9))
udp.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("ll", 0, 30000)); waits(lambda: udp.recv(9))
"""


def datagram(kind: str) -> bytes:
    return json.dumps(dict(src="0000", dst="0000", leader="FFFF", type=kind)).encode()


def outcome(program: str, address: tuple) -> str:
    statements, _, expression = program.rpartition("; ")
    with socket.socket(type=socket.SOCK_DGRAM) as udp:
        names = dict(udp=udp, address=address, port=address[1], datagram=datagram("probe"))
        exec(PRELUDE, names)
        try:
            exec(statements, names)
            return repr(eval(expression, names))
        except Exception as error:
            return f"{type(error).__name__} {getattr(error, 'errno', None)}"


def print_outcomes(address: tuple) -> None:
    for program in PROGRAMS.strip().splitlines():
        print(program, "=>", outcome(program, address))


own = socket.socket(type=socket.SOCK_DGRAM)
own.bind(("127.0.0.1", 0))
if len(sys.argv) == 1:
    print_outcomes(own.getsockname())
else:
    simulator = ("127.0.0.1", int(sys.argv[1]))
    own.sendto(datagram("hello"), simulator)
    print("hash", hash("text"))
    if sys.argv[2] == "0000":
        print_outcomes(simulator)
    time.sleep(99)
