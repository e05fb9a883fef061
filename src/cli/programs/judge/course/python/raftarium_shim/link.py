"""A replica's link to the simulated network: it sends, receives and waits in virtual time.

Only waiting, sending and receiving take time. Printing and reading a clock take none, so that an
added print does not change the run.

The replica and the judge take turns. A replica that waits ends its turn, and the judge gives it the
next one when a datagram arrives or the wait is over. Suppose that the replica sleeps for 50 ms:

    judge's time   event                            replica's time
     0 ms          the sleep begins                  0 ms
    20 ms          a datagram goes into the inbox    0 ms
    50 ms          the sleep ends                   50 ms

A wait on the socket would have ended at 20 ms instead.
"""

from __future__ import annotations

import atexit
import math
from collections import deque, namedtuple

from .pacing import Pacing, Plan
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
        plan = self._plan_wait(seconds, for_datagram)
        self._pacing.count_wait()
        while True:
            has_datagram_in_time = self._inbox and self._inbox[0].at_us <= plan.end_us
            if for_datagram and has_datagram_in_time:
                self.now_us = max(self.now_us, self._inbox[0].at_us)
                return True
            # The replica's time may be ahead of the judge's, since sending and receiving advance it.
            has_timed_out = plan.end_us <= max(self._judge_us, self.now_us)
            if has_timed_out:
                self.now_us = plan.end_us
                return False
            self._await_next_turn(plan.wake_us)

    def _await_next_turn(self, wake_us: int) -> None:
        """Lets the judge run until `wake_us`, or until it has a datagram for this replica."""
        self._judge_us, datagram = self.pipes.finish_turn(wake_us)
        if datagram is not None:
            self._inbox.append(Arrival(self._judge_us, datagram))

    def _plan_wait(self, seconds: float | None, for_datagram: bool) -> Plan:
        """Returns the end of a wait, and the time at which the judge is to wake the replica."""
        if seconds is None:
            return Plan(end_us=NEVER_US, wake_us=NEVER_US)
        length_us = math.ceil(min(seconds * US_PER_SECOND, NEVER_US))
        if 0 < length_us <= SHORT_WAIT_US:
            self._count_short_wait()
        return self._pacing.plan(
            self.now_us, length_us, for_datagram=for_datagram, has_unread=bool(self._inbox)
        )

    def _count_datagram(self) -> None:
        self.now_us += DATAGRAM_US
        self._pacing.count_datagram()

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
