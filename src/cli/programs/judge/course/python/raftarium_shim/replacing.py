"""Puts a function in the place of a built-in one, so that a program sees no difference.

A replacement must refuse the arguments that Python refuses. Otherwise a replica could pass here,
and crash in the course. So each has Python's own signature, mostly with `/`.
"""

from __future__ import annotations

import functools
import math
import operator
import sys
from collections.abc import Callable

# Python keeps a timeout as a signed number of nanoseconds with 64 bits.
SECONDS_MAX = 2**63 / 1e9


class Builtin:
    """Wraps a function so that, like a built-in one, it does not become a method in a class."""

    def __init__(self, function: Callable, original: Callable) -> None:
        functools.update_wrapper(self, original)
        self.function = function

    # A call goes straight to the function. A method in between would slow down a replica that polls.
    __call__ = property(operator.attrgetter("function"))

    def __reduce__(self) -> str:
        """Makes `copy` and `pickle` refer to the function by its name."""
        return self.__name__


def replace(module: object, name: str, function: Callable) -> None:
    """Replaces a function of a module, if this system has that function."""
    if hasattr(module, name):
        # An error about the arguments begins with this name.
        function.__qualname__ = name
        builtin = Builtin(function, getattr(module, name))
        builtin.__module__ = module.__name__
        setattr(module, name, builtin)


def checked_timeout(timeout: object) -> float:
    """Returns a timeout as a number, or raises the error that Python raises for it."""
    if not isinstance(timeout, float):
        # Before 3.10, Python truncates any other number, such as a `Decimal`.
        truncates = sys.version_info < (3, 10) and hasattr(timeout, "__int__")
        timeout = int(timeout) if truncates else operator.index(timeout)
    if -SECONDS_MAX < timeout < SECONDS_MAX:
        return timeout
    if math.isnan(timeout):
        raise ValueError("Invalid value NaN (not a number)")
    raise OverflowError("timestamp out of range for platform time_t")
