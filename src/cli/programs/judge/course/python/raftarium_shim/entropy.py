"""Derives from the seed everything that a program uses as a source of randomness.

The judge derives a `link.seed` for each replica from the run's seed. So the replicas choose
different election timeouts, but the same ones whenever the run is repeated.
"""

import os
import random
import sys
from types import SimpleNamespace

from .link import Link
from .replacing import replace

# No real process has an id as high as this, so `kill` cannot mistake one for the virtual id.
PROCESS_ID_MIN = 2**30
PROCESS_ID_RANDOM_BITS = 20
UUID_BYTES = 16
# The value of `uuid.SafeUUID.safe`.
UUID_IS_SAFE = 0


def install(link: Link) -> None:
    source = random.Random(link.seed)
    replace_default_seeds(source)
    replace_random_bytes(source)
    replace_time_based_uuids()
    replace_process_id(PROCESS_ID_MIN + source.getrandbits(PROCESS_ID_RANDOM_BITS))


def replace_default_seeds(source: random.Random) -> None:
    """Seeds a generator from `source` if the program gives no seed, which Python calls `a`."""
    real_seed = random.Random.seed

    def seed(generator: random.Random, a: object = None, version: int = 2) -> None:
        real_seed(generator, source.getrandbits(64) if a is None else a, version)

    random.Random.seed = seed
    # The functions of `random` are methods of one generator, which the system has already seeded.
    # `random.seed` is still bound to the old method, so bind it again.
    random.seed = random._inst.seed
    random.seed()


def replace_random_bytes(source: random.Random) -> None:
    def urandom(size: int, /) -> bytes:
        if size < 0:
            raise ValueError("negative argument not allowed")
        return bytes(source.getrandbits(8) for _ in range(size))

    # `secrets`, `SystemRandom` and `uuid4` use these.
    replace(os, "urandom", urandom)
    replace(os, "getrandom", lambda size, flags=0: urandom(size))
    random._urandom = os.urandom


def replace_time_based_uuids() -> None:
    """Replaces the module in C through which `uuid1` reads the real clock."""
    # `replace_random_bytes` must have run already.
    seeded_bytes = os.urandom
    sys.modules["_uuid"] = SimpleNamespace(
        generate_time_safe=lambda: (seeded_bytes(UUID_BYTES), UUID_IS_SAFE),
        has_uuid_generate_time_safe=True,
        has_stable_extractable_node=True,
    )


def replace_process_id(virtual_id: int) -> None:
    """Programs use their id as a seed. They must still be able to signal themselves with it."""
    real_id = os.getpid()
    real_kill = os.kill

    def kill(process: int, signal: int, /) -> None:
        real_kill(real_id if process == virtual_id else process, signal)

    replace(os, "getpid", lambda: virtual_id)
    replace(os, "kill", kill)
