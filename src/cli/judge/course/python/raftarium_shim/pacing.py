"""Decides when a replica's wait ends, and when the replica next needs a turn from the judge.

Usually those times are the same. But each turn costs real time, and a replica that polls every
millisecond would need 1,000 turns a second. So a replica that polls in vain counts as *idle*, and asks
for its next turn about 10 ms ahead. If no datagram comes by then, its next nine waits need no turn.
"""

from __future__ import annotations

import random

# A wait ends up to this much too late, as on a real machine.
OVERSHOOT_US_MAX = 150
# A replica is idle after this many waits without sending or receiving.
IDLE_WAITS = 3
# An idle replica's next turn is put off by a random time in this range.
IDLE_US_MIN = 5_000
IDLE_US_MAX = 15_000
# The clock advances in steps of this length for a loop that neither waits nor polls its socket.
BUSY_US = 1_000


class Pacing:
    """Plans each wait from the waits before it."""

    def __init__(self, seed: int) -> None:
        self._random = random.Random(f"jitter {seed}").random
        # The caller counts these, since it sees the datagrams.
        self.waits_since_datagram = 0
        self._zero_waits_in_a_row = 0

    def plan(
        self, now_us: int, length_us: int, *, for_datagram: bool, has_unread: bool
    ) -> tuple[int, int]:
        """Returns the end of a wait, and the time at which the judge is to wake the replica."""
        if length_us == 0:
            self._zero_waits_in_a_row += 1
            end_us = now_us
        else:
            self._zero_waits_in_a_row = 0
            overshoot_us = 1 + int(self._random() * OVERSHOOT_US_MAX)
            end_us = now_us + length_us + overshoot_us

        is_active = has_unread or self.waits_since_datagram < IDLE_WAITS
        # Long waits need few turns anyway.
        if is_active or length_us >= IDLE_US_MIN:
            return end_us, end_us

        delay_us = IDLE_US_MIN + int(self._random() * (IDLE_US_MAX - IDLE_US_MIN))
        wake_us = end_us + delay_us
        # A loop with a timeout of 0 would never advance the clock, so its waits are made longer.
        # Other waits keep their length, because a replica may measure time by counting them.
        if self._zero_waits_in_a_row >= IDLE_WAITS:
            end_us = wake_us if for_datagram else now_us + BUSY_US
        return end_us, wake_us
