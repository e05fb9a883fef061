"""Derives from the seed everything that a program uses as a source of randomness."""

import os
import random
import sys
from types import SimpleNamespace

from .link import Link

# No process has an id as high as this.
PROCESS_ID_MIN = 2**30


def install(link: Link) -> None:
    source = random.Random(link.seed)
    seed_with = random.Random.seed

    def seed(generator: random.Random, a: object = None, version: int = 2) -> None:
        seed_with(generator, source.getrandbits(64) if a is None else a, version)

    def urandom(size: int, flags: int = 0) -> bytes:
        return bytes(source.getrandbits(8) for _ in range(size))

    random.Random.seed = seed
    random.seed = random._inst.seed
    random.seed()
    # `secrets`, `SystemRandom` and `uuid4` use these, and `uuid1` uses the module `_uuid`.
    os.urandom = os.getrandom = random._urandom = urandom
    sys.modules["_uuid"] = SimpleNamespace(
        generate_time_safe=lambda: (urandom(16), 0),
        has_uuid_generate_time_safe=True,
        has_stable_extractable_node=True,
    )
    real_id, own_id, kill = os.getpid(), PROCESS_ID_MIN + source.getrandbits(20), os.kill
    os.getpid = lambda: own_id
    os.kill = lambda process, signal: kill(real_id if process == own_id else process, signal)
