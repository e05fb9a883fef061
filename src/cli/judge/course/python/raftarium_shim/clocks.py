"""Replaces the clocks of `time` and `datetime`, and the ways to sleep."""

from __future__ import annotations

import datetime
import threading
import time
from collections.abc import Callable

from .link import BUSY_US, Link

# The time of day at the start of each run, in microseconds since 1970.
EPOCH_US = 1_700_000_000_000_000
# A loop that reads the same time this often is waiting for the clock.
READINGS_MAX = 20_000
# The same number, once the loop is known to wait.
FURTHER_READINGS_MAX = 20


class Builtin:
    """Wraps a function so that, like a built-in one, it does not become a method in a class."""

    def __init__(self, function: Callable) -> None:
        self.function = function

    def __call__(self, *arguments: object, **options: object) -> object:
        return self.function(*arguments, **options)


class Clock:
    def __init__(self, link: Link) -> None:
        self.link = link
        self.read_us = 0
        self.readings_left = READINGS_MAX

    def nanoseconds(self, _clock: int = 0) -> int:
        link = self.link
        if link.now_us != self.read_us:
            self.read_us, self.readings_left = link.now_us, READINGS_MAX
        self.readings_left -= 1
        if self.readings_left == 0:
            link.wait(BUSY_US / 1e6)
            self.read_us, self.readings_left = link.now_us, FURTHER_READINGS_MAX
        return (EPOCH_US + link.now_us) * 1_000

    def seconds(self, _clock: int = 0) -> float:
        return self.nanoseconds() / 10**9

    def sleep(self, seconds: float) -> None:
        if seconds < 0:
            raise ValueError("sleep length must be non-negative")
        self.link.wait(seconds)


class Datetime(datetime.datetime):
    @classmethod
    def now(cls, tz: datetime.tzinfo | None = None) -> Datetime:
        return cls.fromtimestamp(time.time(), tz)

    @classmethod
    def utcnow(cls) -> Datetime:
        return cls.now(datetime.timezone.utc).replace(tzinfo=None)


def with_default(convert: Callable, now: Callable) -> Builtin:
    return Builtin(lambda when=None: convert(now() if when is None else when))


def install(link: Link) -> None:
    clock = Clock(link)
    for name in ("time", "monotonic", "perf_counter", "clock_gettime"):
        setattr(time, name, clock.seconds)
        setattr(time, name + "_ns", clock.nanoseconds)
    for name in ("localtime", "gmtime", "ctime"):
        setattr(time, name, with_default(getattr(time, name), clock.seconds))
    time.asctime = with_default(time.asctime, time.localtime)
    strftime = time.strftime
    time.strftime = Builtin(lambda form, when=None: strftime(form, when or time.localtime()))
    time.sleep = clock.sleep
    Datetime.__name__ = Datetime.__qualname__ = Datetime.__module__ = "datetime"
    datetime.datetime = Datetime

    # Without threads nothing can notify, so a wait for an event or a queue is a sleep.
    def wait(_condition: threading.Condition, timeout: float | None = None) -> bool:
        return link.wait(timeout and max(timeout, 0))

    threading.Condition.wait = wait
    threading._time = clock.seconds
