"""Reads the judge's lines, and writes the shim's. `lock_step.rs` has the other end.

The judge and the replica take turns. The judge writes the time in microseconds, and perhaps a
datagram. The replica runs until it has to wait. Then it answers with the datagrams that it has
sent, and the time at which it wants its next turn. The judge's first line has the seed instead:

    replica:  {"loading": true}
    judge:    0 <the seed>
    ...
    judge:    5000 "<a datagram>"
    replica:  {"datagram":"<its answer>"}
    replica:  {"done":true,"wake_us":305000}

A run has many thousands of turns, for which `json.dumps` and `json.loads` are too slow. So a
turn's lines are formatted directly, and only the datagrams pass through the string routines of `json`.
"""

from __future__ import annotations

import json
import os
import sys
from json.decoder import scanstring
from json.encoder import encode_basestring_ascii
from os import write as real_write  # `escapes.py` later replaces `os.write`.

STANDARD_INPUT = 0
STANDARD_OUTPUT = 1
STANDARD_ERROR = 2
# The judge gives standard output and standard error one pipe, so prints mix with the shim's lines.
# The newline ends an unfinished print, and ASCII's record separator marks the next line as the shim's.
SEPARATOR = b"\n\x1e"


class Pipes:
    """Takes over the standard input and output, which lead to the judge."""

    def __init__(self) -> None:
        self._from_judge = os.fdopen(os.dup(STANDARD_INPUT), "rb")
        self._to_judge = os.dup(STANDARD_OUTPUT)
        redirect_standard_streams()
        # The lines that will be written when the turn ends.
        self.queued: list[bytes] = []
        # True while the signal handler in `stack.py` must not write, because it could split another line.
        self.is_in_use = False

    def read_start(self) -> tuple[int, int]:
        """Waits until the judge starts this replica. Returns the time and the seed."""
        self.tell({"loading": True})
        now_us, seed = self._read_fields()
        return int(now_us), int(seed)

    def tell(self, line: dict) -> None:
        """Writes a line at once."""
        self._write(json.dumps(line).encode())

    def queue_datagram(self, data: bytes) -> None:
        # Latin-1 has a character for each byte, so even invalid text reaches the judge.
        quoted = encode_basestring_ascii(data.decode("latin-1"))
        self.queued.append(b'{"datagram":%b}' % quoted.encode())

    def queue_notice_of_polling(self) -> None:
        self.queued.append(b'{"polls":true}')

    def finish_turn(self, wake_us: int) -> tuple[int, bytes | None]:
        """Waits for the next turn. Returns its time, and its datagram if it has one."""
        self.is_in_use = True
        self.queued.append(b'{"done":true,"wake_us":%d}' % wake_us)
        self._write(SEPARATOR.join(self.queued))
        self.queued.clear()
        now_us, rest = self._read_fields()
        self.is_in_use = False
        # The time is followed by a space even if there is no datagram.
        datagram = None if rest == b"\n" else unquoted(rest)
        return int(now_us), datagram

    def _write(self, lines: bytes) -> None:
        rest = b"%b%b\n" % (SEPARATOR, lines)
        while rest:
            written = real_write(self._to_judge, rest)
            rest = rest[written:]

    def _read_fields(self) -> list[bytes]:
        """Returns the time and the rest of the next line. Exits if the judge has ended the run."""
        line = self._from_judge.readline()
        if not line:
            os._exit(0)
        return line.split(b" ", maxsplit=1)


def redirect_standard_streams() -> None:
    """Gives the replica an empty input, and sends its prints to standard error, line by line."""
    os.dup2(os.open(os.devnull, os.O_RDONLY), STANDARD_INPUT)
    os.dup2(STANDARD_ERROR, STANDARD_OUTPUT)
    sys.stdout.reconfigure(line_buffering=True, write_through=False)
    sys.stderr.reconfigure(line_buffering=True)


def unquoted(json_string: bytes) -> bytes:
    after_opening_quote = 1
    text, _end = scanstring(json_string.decode(), after_opening_quote)
    return text.encode()
