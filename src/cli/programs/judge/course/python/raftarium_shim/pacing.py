"""Plans a replica's waits in virtual time, so that polling does not make a run slow.

A replica that waits asks the judge to wake it at some time, or earlier if a datagram arrives. Each
such request costs real time, and a replica that polls every millisecond would make 1,000 a second.

So an idle replica asks to be woken later than it needs. Suppose that it waits for 1 ms at time 0,
and asks for 10 ms. If no datagram wakes it earlier, it knows that none arrives before 10 ms. Its
clock still advances by only 1 ms, and its next waits, up to 10 ms, need no request at all.

All times are in microseconds.
"""

from __future__ import annotations

import random
from collections import namedtuple

# A wait ends up to this much too late, as on a real machine.
OVERSHOOT_US_MAX = 150
# A replica is idle after this many waits without sending or receiving.
IDLE_WAITS = 3
# A replica is in a busy loop after this many waits of length 0 in a row.
BUSY_WAITS = 3
# An idle replica asks to be woken later, by a random time in this range.
LOOKAHEAD_US_MIN = 5_000
LOOKAHEAD_US_MAX = 15_000
# The clock advances in steps of this length for a busy loop that does not read its socket.
BUSY_US = 1_000

# `end_us` is the replica's time after the wait, unless a datagram ends the wait early.
# `wake_us` is the time that the replica requests from the judge. It is never before `end_us`.
Plan = namedtuple("Plan", ["end_us", "wake_us"])


class Pacing:
    """Watches a replica's recent activity, and plans its next wait."""

    def __init__(self, seed: int) -> None:
        self._random = random.Random(f"jitter {seed}")
        self._waits_since_datagram = 0
        self._zero_waits_in_a_row = 0

    def count_datagram(self) -> None:
        """Notes that the replica has sent or received a datagram."""
        self._waits_since_datagram = 0

    def count_wait(self) -> None:
        """Notes that the replica has begun a wait, with or without a timeout."""
        self._waits_since_datagram += 1

    def plan(self, now_us: int, length_us: int, *, for_datagram: bool, has_unread: bool) -> Plan:
        """Plans a wait with a timeout of `length_us`.

        `for_datagram` is true for a wait on the socket, and false for a sleep.
        `has_unread` is true if a datagram has arrived that the replica has not read yet.
        """
        is_idle = self._waits_since_datagram >= IDLE_WAITS and not has_unread
        if length_us > 0:
            self._zero_waits_in_a_row = 0
            return self._plan_ordinary_wait(now_us, length_us, is_idle)
        self._zero_waits_in_a_row += 1
        if is_idle:
            return self._plan_idle_zero_wait(now_us, for_datagram)
        return Plan(end_us=now_us, wake_us=now_us)

    def _plan_ordinary_wait(self, now_us: int, length_us: int, is_idle: bool) -> Plan:
        """Such a wait keeps its length, because a replica may measure time by counting its waits."""
        end_us = now_us + length_us + self._overshoot_us()
        # Long waits make few requests anyway.
        if is_idle and length_us < LOOKAHEAD_US_MIN:
            return Plan(end_us, wake_us=end_us + self._lookahead_us())
        return Plan(end_us, wake_us=end_us)

    def _plan_idle_zero_wait(self, now_us: int, for_datagram: bool) -> Plan:
        """Such a wait takes no time, except in a busy loop, whose clock would otherwise stand still."""
        wake_us = now_us + self._lookahead_us()
        is_busy_loop = self._zero_waits_in_a_row >= BUSY_WAITS
        if not is_busy_loop:
            return Plan(end_us=now_us, wake_us=wake_us)
        if for_datagram:
            # A long step delays no datagram, because a datagram ends this wait.
            return Plan(end_us=wake_us, wake_us=wake_us)
        return Plan(end_us=now_us + BUSY_US, wake_us=wake_us)

    def _overshoot_us(self) -> int:
        return 1 + int(self._random.random() * OVERSHOOT_US_MAX)

    def _lookahead_us(self) -> int:
        return LOOKAHEAD_US_MIN + int(self._random.random() * (LOOKAHEAD_US_MAX - LOOKAHEAD_US_MIN))
