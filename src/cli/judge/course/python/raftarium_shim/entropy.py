"""Derives from the seed everything that a program uses as a source of randomness."""

import os
import random
import sys
from types import SimpleNamespace

from .link import Link
from .replacing import replace

# No process has an id as high as this.
PROCESS_ID_MIN = 2**30


def install(link: Link) -> None:
    source = random.Random(link.seed)
    replace_default_seeds(source)
    replace_random_bytes(source)
    replace_process_id(PROCESS_ID_MIN + source.getrandbits(20))


def replace_default_seeds(source: random.Random) -> None:
    real_seed = random.Random.seed

    def seed(generator: random.Random, a: object = None, version: int = 2) -> None:
        real_seed(generator, source.getrandbits(64) if a is None else a, version)

    random.Random.seed = seed
    # The functions of `random` are methods of one generator, which the system has already seeded.
    random.seed = random._inst.seed
    random.seed()


def replace_random_bytes(source: random.Random) -> None:
    def urandom(size: int, /) -> bytes:
        if size < 0:
            raise ValueError("negative argument not allowed")
        return bytes(source.getrandbits(8) for _ in range(size))

    # `secrets`, `SystemRandom` and `uuid4` use these, and `uuid1` uses the module `_uuid`.
    replace(os, "urandom", urandom)
    replace(os, "getrandom", lambda size, flags=0: urandom(size))
    random._urandom = os.urandom
    sys.modules["_uuid"] = SimpleNamespace(
        generate_time_safe=lambda: (urandom(16), 0),
        has_uuid_generate_time_safe=True,
        has_stable_extractable_node=True,
    )


def replace_process_id(virtual_id: int) -> None:
    real_id = os.getpid()
    real_kill = os.kill

    def kill(process: int, signal: int, /) -> None:
        real_kill(real_id if process == virtual_id else process, signal)

    replace(os, "getpid", lambda: virtual_id)
    replace(os, "kill", kill)
