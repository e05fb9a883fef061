"""The connection to the judge, and the replica's virtual time. `lock_step.rs` has the other end.

Only waiting, sending and receiving take time. Printing and reading a clock take none, so that an
added print does not change the run.

The judge and the replica take turns. The judge writes a line with the time in microseconds, and
perhaps a datagram. The replica runs until it has to wait, and then answers with the datagrams that
it has sent, and the time at which its wait ends:

    judge:    5000 "<a datagram>"
    replica:  {"datagram":"<its answer>"}
    replica:  {"done":true,"wake_us":305000}

A turn costs real time. So a replica that polls in vain is *idle*, and asks for its next turn some
milliseconds ahead. Its following waits end before the judge's time, and need no turn.
"""

from __future__ import annotations

import atexit
import json
import math
import os
import random
import sys
from collections import deque, namedtuple
from json.decoder import scanstring
from json.encoder import encode_basestring_ascii
from os import write

# A wait ends up to this much too late, as on a real machine.
OVERSHOOT_US = 150
# A replica is idle after this many waits without sending or receiving.
IDLE_WAITS = 3
# An idle replica with shorter waits than the first of these talks to the judge only after a random
# time in this range, or when a datagram arrives. Its clock then catches up, wait by wait.
IDLE_US_MIN = 5_000
IDLE_US_MAX = 15_000
# Each wait costs real time. The judge is told of a replica that makes this many waits of at most this length.
SHORT_WAITS_MAX = 10_000
SHORT_WAIT_US = 1_000
# The clock advances in steps of this length for a loop that neither waits nor polls its socket.
BUSY_US = 1_000
# This many datagrams without a wait take this long. The judge then gets a turn, and can end a flood.
BURST_MAX = 1_000
BURST_SECONDS = 0.05
NEVER_US = 2**62
# Prints use the same pipe. This ends an unfinished print, and marks the next line as the shim's.
SEPARATOR = b"\n\x1e"

FOLDER = os.path.dirname(__file__)

# A datagram, with the time at which it reached the replica.
Arrival = namedtuple("Arrival", ["at_us", "data"])


def is_shim(file: str) -> bool:
    return os.path.dirname(file) == FOLDER


class Link:
    def __init__(self) -> None:
        # The replica reads nothing, and all its prints go to standard error.
        self.inputs = os.fdopen(os.dup(0), "rb")
        self.outputs = os.dup(1)
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(2, 1)
        sys.stdout.reconfigure(line_buffering=True, write_through=False)
        sys.stderr.reconfigure(line_buffering=True)
        self.tell({"loading": True})
        now, seed = self.read()
        self.seed = int(seed)
        self.port = 20_000 + self.seed % 20_000
        self.jitter = random.Random(f"jitter {self.seed}").random
        self.now_us = int(now)
        # The judge's time. All datagrams that arrive before it are in the inbox.
        self.judge_us = self.now_us
        # The descriptor of the socket that sent `hello`, to which the simulator sends everything.
        self.listener: int | None = None
        self.inbox: deque[Arrival] = deque()
        self.outbox: list[bytes] = []
        self.last_read = b""
        # The number of waits since the replica last sent or received.
        self.idle_waits = 0
        self.short_waits = 0
        # The number of waits in a row that had no length.
        self.empty_waits = 0
        # True while the shim talks to the judge, which the report of a hang must not interrupt.
        self.is_waiting = False
        atexit.register(self.report_unread)

    def report_unread(self) -> None:
        """Keeps the judge from blaming a crash on a datagram that the replica never read."""
        self.is_waiting = True
        if self.inbox:
            self.tell({"unread_after": self.last_read.decode()})

    def tell(self, line: dict) -> None:
        self.write(json.dumps(line).encode())

    def write(self, lines: bytes) -> None:
        rest = b"%b%b\n" % (SEPARATOR, lines)
        while rest:
            rest = rest[write(self.outputs, rest) :]

    def read(self) -> list[bytes]:
        """Returns the two parts of the next input: the time, and the seed or a datagram or nothing."""
        line = self.inputs.readline()
        if not line:
            os._exit(0)
        return line.split(b" ", 1)

    def send(self, data: bytes) -> None:
        self.now_us += 1
        self.idle_waits = 0
        text = encode_basestring_ascii(data.decode("latin-1"))
        self.outbox.append(b'{"datagram":%b}' % text.encode())
        if len(self.outbox) >= BURST_MAX:
            self.wait(BURST_SECONDS)

    def receive(self) -> bytes:
        self.now_us += 1
        self.idle_waits = 0
        self.last_read = self.inbox.popleft().data
        return self.last_read

    def wait(self, seconds: float | None, for_datagram: bool = False) -> bool:
        """Waits this long, or else forever. Returns true if a datagram has ended the wait."""
        if seconds is None:
            until_us = wake_us = NEVER_US
        else:
            length_us = math.ceil(min(seconds * 1e6, NEVER_US))
            until_us, wake_us = self.plan_wait(length_us, for_datagram)
        self.idle_waits += 1
        while True:
            if for_datagram and self.inbox and self.inbox[0].at_us <= until_us:
                self.now_us = max(self.now_us, self.inbox[0].at_us)
                return True
            if until_us <= max(self.judge_us, self.now_us):
                self.now_us = until_us
                return False
            self.finish_turn(wake_us)

    def plan_wait(self, length_us: int, for_datagram: bool) -> tuple[int, int]:
        """Returns the end of a wait, and the time at which the judge is to wake the replica."""
        until_us = self.now_us
        if length_us == 0:
            self.empty_waits += 1
        else:
            self.empty_waits = 0
            until_us += length_us + 1 + int(self.jitter() * OVERSHOOT_US)
        # Tell the judge once about fast polling, so that it can suggest longer timeouts.
        if 0 < length_us <= SHORT_WAIT_US:
            self.short_waits += 1
            if self.short_waits == SHORT_WAITS_MAX:
                self.outbox.append(b'{"polls":true}')

        is_idle = self.idle_waits >= IDLE_WAITS and length_us < IDLE_US_MIN and not self.inbox
        if not is_idle:
            return until_us, until_us
        wake_us = until_us + IDLE_US_MIN + int(self.jitter() * (IDLE_US_MAX - IDLE_US_MIN))
        # A loop with a timeout of 0 would never advance the clock, so its waits are made longer.
        # Other waits keep their length, because a replica may measure time by counting them.
        if self.empty_waits >= IDLE_WAITS:
            until_us = wake_us if for_datagram else self.now_us + BUSY_US
        return until_us, wake_us

    def finish_turn(self, wake_us: int) -> None:
        """Reports `done`, and reads the next input. `json.dumps` and `json.loads` are too slow here."""
        self.is_waiting = True
        self.outbox.append(b'{"done":true,"wake_us":%d}' % wake_us)
        self.write(SEPARATOR.join(self.outbox))
        self.outbox.clear()
        now, datagram = self.read()
        self.judge_us = int(now)
        if datagram != b"\n":
            text, _end = scanstring(datagram.decode(), 1)
            self.inbox.append(Arrival(self.judge_us, text.encode()))
        self.is_waiting = False
