"""The random data of a program before it begins: the state of `random`, seeded when its process is created (SPEC T3).

The process's JavaScript side (src/process/random-state.ts) checks whether the program has used it.
"""

import functools
import os
import random
from typing import Any

from ..core.machine import machine

# The size of what precedes a generator's state in memory: its reference count and its type.
_HEAD = 8


def seed() -> int:
    """Seeds `random`. Returns the address of its generator in memory."""
    random.seed(os.urandom(32))
    return id(random._inst) + _HEAD


def install() -> None:
    """Reports reads of the generator's state. The program then depends on the state, although it is unchanged."""
    getstate = random.Random.getstate

    @functools.wraps(getstate)
    def told(self: random.Random) -> tuple[Any, ...]:
        if self is random._inst and machine.emit is not None:
            machine.emit('chance', 0, None)
        return getstate(self)

    random.Random.getstate = told
    random.getstate = random._inst.getstate
