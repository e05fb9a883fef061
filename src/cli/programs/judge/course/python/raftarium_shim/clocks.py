"""Replaces the clocks of `time` and `datetime`.

Each clock shows its origin plus the virtual time. That time passes only in waits, so a loop such as
`while time.time() < deadline: pass` would never end. `Clock` notices such a loop after 20,000
readings of the same time. It then lets about 1 ms pass, and does so again after every 20 readings.

The replacements for dates call `time.time` and `time.localtime`, which by then are virtual too.
"""

from __future__ import annotations

import datetime
import time

from .escapes import escape
from .link import US_PER_SECOND, Link
from .pacing import BUSY_US
from .replacing import replace

# The time of day at the start of each run, in microseconds since 1970.
EPOCH_US = 1_700_000_000_000_000
# The origin of the monotonic clocks. It differs from the time of day, so that a replica that mixes
# the two fails here as it would on a real machine.
UPTIME_US = 100_000_000_000
# The first reading of each clock that `clock_gettime` may read.
ORIGINS_US = {
    "CLOCK_REALTIME": EPOCH_US,
    "CLOCK_TAI": EPOCH_US,
    "CLOCK_MONOTONIC": UPTIME_US,
    "CLOCK_MONOTONIC_RAW": UPTIME_US,
    "CLOCK_BOOTTIME": UPTIME_US,
    "CLOCK_UPTIME_RAW": UPTIME_US,
}
# A loop that reads the same time this often is waiting for the clock.
READINGS_MAX = 20_000
# The limit once the loop is known to wait. It applies until the replica itself lets time pass.
FURTHER_READINGS_MAX = 20
NS_PER_US = 1_000
NS_PER_SECOND = 10**9


class Clock:
    """Reads the virtual time, and advances it for a loop that does nothing else."""

    def __init__(self, link: Link) -> None:
        self.link = link
        self.last_reading_us = 0
        self.readings_left = READINGS_MAX

    def nanoseconds(self, origin_us: int) -> int:
        self._count_reading()
        return (origin_us + self.link.now_us) * NS_PER_US

    def _count_reading(self) -> None:
        """Lets a little time pass if the same time has been read too often."""
        link = self.link
        if link.now_us != self.last_reading_us:
            self.readings_left = READINGS_MAX
        self.readings_left -= 1
        if self.readings_left == 0:
            link.wait(BUSY_US / US_PER_SECOND)
            self.readings_left = FURTHER_READINGS_MAX
        self.last_reading_us = link.now_us


class Datetime(datetime.datetime):
    """Replaces `datetime`, which reads the clock in C and cannot be changed."""

    __slots__ = ()

    @classmethod
    def now(cls, tz: datetime.tzinfo | None = None) -> Datetime:
        return cls.fromtimestamp(time.time(), tz)

    @classmethod
    def utcnow(cls) -> Datetime:
        return cls.now(datetime.timezone.utc).replace(tzinfo=None)

    def __repr__(self) -> str:
        # The real class prints as `datetime.datetime(...)`, but a subclass omits its module.
        module = "datetime." if type(self) is Datetime else ""
        return module + super().__repr__()


def install(link: Link) -> None:
    clock = Clock(link)
    replace_clock(clock, "time", EPOCH_US)
    replace_clock(clock, "monotonic", UPTIME_US)
    replace_clock(clock, "perf_counter", UPTIME_US)
    replace_numbered_clocks(clock)
    for name in ("localtime", "gmtime", "ctime"):
        replace_conversion(name)
    replace_formatting()
    replace_datetime()


def replace_clock(clock: Clock, name: str, origin_us: int) -> None:
    replace(time, name, lambda: clock.nanoseconds(origin_us) / NS_PER_SECOND)
    replace(time, name + "_ns", lambda: clock.nanoseconds(origin_us))


def replace_numbered_clocks(clock: Clock) -> None:
    """Replaces `clock_gettime`, which takes a number such as `time.CLOCK_MONOTONIC`."""
    origins_us = {getattr(time, name): us for name, us in ORIGINS_US.items() if hasattr(time, name)}

    def nanoseconds(number: int, /) -> int:
        # This raises Python's error if there is no such clock.
        time.clock_getres(number)
        if number not in origins_us:
            # This ends the process, and the run gets no verdict.
            escape(clock.link, "other_clock")
        return clock.nanoseconds(origins_us[number])

    replace(time, "clock_gettime", lambda number, /: nanoseconds(number) / NS_PER_SECOND)
    replace(time, "clock_gettime_ns", nanoseconds)


def replace_conversion(name: str) -> None:
    """Replaces a function that converts seconds, and reads the clock if it gets none."""
    convert = getattr(time, name)
    replace(time, name, lambda when=None, /: convert(time.time() if when is None else when))


def replace_formatting() -> None:
    """Replaces the functions that format a date, and read the clock if they get none."""
    asctime = time.asctime
    strftime = time.strftime

    def or_now(dates: tuple) -> tuple:
        return dates or (time.localtime(),)

    replace(time, "asctime", lambda *dates: asctime(*or_now(dates)))
    replace(time, "strftime", lambda form, /, *dates: strftime(form, *or_now(dates)))


def replace_datetime() -> None:
    # The class must print and pickle like the real one.
    Datetime.__name__ = Datetime.__qualname__ = Datetime.__module__ = "datetime"
    # The inherited constants would not be instances of the new class.
    Datetime.min = Datetime.combine(datetime.date.min, datetime.time.min)
    Datetime.max = Datetime.combine(datetime.date.max, datetime.time.max)
    datetime.datetime = Datetime
