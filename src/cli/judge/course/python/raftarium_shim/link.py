"""A replica's link to the simulated network: it sends, receives and waits in virtual time.

Only waiting, sending and receiving take time. Printing and reading a clock take none, so that an
added print does not change the run.

The replica and the judge take turns, and each has a clock. Suppose that the replica sleeps from 0 to
50 ms. The judge gives it a turn at 20 ms with a datagram, which goes into the inbox, and another turn
at 50 ms. Only then does the replica's clock advance, and its sleep end.

Either clock can be ahead. The replica's gains 1 microsecond with each datagram. The judge's gains when
`Pacing` puts off the turn of a replica that polls, whose next few waits then end without a turn.
"""

from __future__ import annotations

import atexit
import math
from collections import deque, namedtuple

from .pacing import Pacing
from .pipes import Pipes

# The seed chooses the port that the simulator seems to have.
PORTS = range(20_000, 40_000)
# The time that it takes to send or receive a datagram.
DATAGRAM_US = 1
# A replica polls fast if it makes this many waits of at most this length.
SHORT_WAITS_MAX = 10_000
SHORT_WAIT_US = 1_000
# A replica that sends this many datagrams in one turn must wait this long. Otherwise an endless loop
# of sends would never give the judge a turn.
BURST_MAX = 1_000
BURST_SECONDS = 0.05
# A time that no run reaches.
NEVER_US = 2**62
US_PER_SECOND = 1e6

# A datagram, with the time at which it reached the replica.
Arrival = namedtuple("Arrival", ["at_us", "data"])


class Link:
    """The replica's clock, and the datagrams that it has not read yet."""

    def __init__(self) -> None:
        self.pipes = Pipes()
        self.now_us, self.seed = self.pipes.read_start()
        self.port = PORTS[self.seed % len(PORTS)]
        # The descriptor of the socket that sent `hello`, to which the simulator sends everything.
        self.listener: int | None = None
        # The judge's time. All datagrams that arrive before it are in the inbox.
        self._judge_us = self.now_us
        self._inbox: deque[Arrival] = deque()
        self._last_read = b""
        self._pacing = Pacing(self.seed)
        self._short_waits = 0
        atexit.register(self._report_unread)

    def send(self, data: bytes) -> None:
        self._count_datagram()
        self.pipes.queue_datagram(data)
        if len(self.pipes.queued) >= BURST_MAX:
            self.wait(BURST_SECONDS)

    def receive(self) -> bytes:
        """Takes the datagram that has ended a wait."""
        self._count_datagram()
        self._last_read = self._inbox.popleft().data
        return self._last_read

    def peek(self) -> bytes:
        """Returns the datagram that has ended a wait, and leaves it in the inbox."""
        return self._inbox[0].data

    def wait(self, seconds: float | None, *, for_datagram: bool = False) -> bool:
        """Waits this long, or for ever with `None`. Returns true if a datagram has ended the wait.

        Without `for_datagram`, this is a sleep, and always returns false. With it, an unread datagram
        ends the wait, and stays in the inbox for `receive` or `peek`.
        """
        end_us, wake_us = self._plan_wait(seconds, for_datagram)
        self._pacing.waits_since_datagram += 1
        while True:
            has_datagram_in_time = self._inbox and self._inbox[0].at_us <= end_us
            if for_datagram and has_datagram_in_time:
                self.now_us = max(self.now_us, self._inbox[0].at_us)
                return True
            has_timed_out = end_us <= max(self._judge_us, self.now_us)
            if has_timed_out:
                self.now_us = end_us
                return False
            self._judge_us, datagram = self.pipes.finish_turn(wake_us)
            if datagram is not None:
                self._inbox.append(Arrival(self._judge_us, datagram))

    def _plan_wait(self, seconds: float | None, for_datagram: bool) -> tuple[int, int]:
        """Returns the end of a wait, and the time of the next turn, which may be later.

        `Pacing` lets a wait end a little late, as on a real machine. It also lengthens repeated waits
        of 0 seconds, which would otherwise never advance the clock.
        """
        if seconds is None:
            return NEVER_US, NEVER_US
        length_us = math.ceil(min(seconds * US_PER_SECOND, NEVER_US))
        if 0 < length_us <= SHORT_WAIT_US:
            self._count_short_wait()
        return self._pacing.plan(
            self.now_us, length_us, for_datagram=for_datagram, has_unread=bool(self._inbox)
        )

    def _count_datagram(self) -> None:
        self.now_us += DATAGRAM_US
        self._pacing.waits_since_datagram = 0

    def _count_short_wait(self) -> None:
        """Tells the judge once about fast polling, so that it can suggest longer timeouts."""
        self._short_waits += 1
        if self._short_waits == SHORT_WAITS_MAX:
            self.pipes.queue_notice_of_polling()

    def _report_unread(self) -> None:
        """Keeps the judge from blaming a crash on a datagram that the replica never read."""
        # This keeps the signal handler in `stack.py` from writing into the middle of the line.
        self.pipes.is_in_use = True
        if self._inbox:
            self.pipes.tell({"unread_after": self._last_read.decode()})
