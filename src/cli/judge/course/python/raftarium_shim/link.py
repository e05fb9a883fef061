"""The connection to the judge, and the replica's virtual time. `lock_step.rs` has the other end.

Only waiting, sending and receiving take time. Printing and reading a clock take none, so that an
added print does not change the run.
"""

from __future__ import annotations

import atexit
import json
import math
import os
import random
import sys
from collections import deque
from json.decoder import scanstring
from json.encoder import encode_basestring_ascii
from os import write

# A wait ends up to this much too late, as on a real machine.
OVERSHOOT_US = 150
# A replica is idle after this many waits without sending or receiving.
IDLE_WAITS = 3
# An idle replica with shorter waits than the first of these talks to the judge only after a random
# time in this range, or when a datagram arrives. Its clock then catches up, wait by wait.
IDLE_US_MIN, IDLE_US_MAX = 5_000, 15_000
# The clock advances in steps of this length for a loop that neither waits nor polls its socket.
BUSY_US = 1_000
# This many datagrams without a wait take this long. The judge then gets a turn, and can end a flood.
BURST_MAX = 1_000
BURST_SECONDS = 0.05
NEVER_US = 2**62
# Prints use the same pipe. This ends an unfinished print, and marks the next line as the shim's.
SEPARATOR = b"\n\x1e"

FOLDER = os.path.dirname(__file__)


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
        # Each datagram with the time of its arrival.
        self.inbox: deque[tuple[int, bytes]] = deque()
        self.outbox: list[bytes] = []
        self.last_read = b""
        self.idle_waits = 0
        # The number of waits in a row that had no length.
        self.empty_waits = 0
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
        self.now_us, self.idle_waits = self.now_us + 1, 0
        text = encode_basestring_ascii(data.decode("latin-1"))
        self.outbox.append(b'{"datagram":%b}' % text.encode())
        if len(self.outbox) >= BURST_MAX:
            self.wait(BURST_SECONDS)

    def receive(self) -> bytes:
        self.now_us, self.idle_waits = self.now_us + 1, 0
        self.last_read = self.inbox.popleft()[1]
        return self.last_read

    def wait(self, seconds: float | None, for_datagram: bool = False) -> bool:
        """Waits this long, or else forever. Returns true if a datagram has ended the wait."""
        until_us = wake_us = NEVER_US
        if seconds is not None:
            length_us = math.ceil(min(seconds * 1e6, NEVER_US))
            until_us = wake_us = self.now_us + length_us
            self.empty_waits = 0 if length_us else self.empty_waits + 1
            if length_us:
                until_us = wake_us = until_us + 1 + int(self.jitter() * OVERSHOOT_US)
            if self.idle_waits >= IDLE_WAITS and length_us < IDLE_US_MIN and not self.inbox:
                wake_us += IDLE_US_MIN + int(self.jitter() * (IDLE_US_MAX - IDLE_US_MIN))
                # Waits that have a length are never skipped, because a replica may count them.
                if self.empty_waits >= IDLE_WAITS:
                    until_us = wake_us if for_datagram else self.now_us + BUSY_US
        self.idle_waits += 1
        while True:
            if for_datagram and self.inbox and self.inbox[0][0] <= until_us:
                self.now_us = max(self.now_us, self.inbox[0][0])
                return True
            if until_us <= max(self.judge_us, self.now_us):
                self.now_us = until_us
                return False
            self.finish_turn(wake_us)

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
            self.inbox.append((self.judge_us, text.encode()))
        self.is_waiting = False
