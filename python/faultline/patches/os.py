"""Speeds up the functions of `os` that each request and each log record calls. The results stay the same.

FastAPI looks for three environment variables in each request, and a missing one would cost two exceptions. `logging`
splits the same few paths again and again.
"""

import os
from collections.abc import Callable
from functools import lru_cache, wraps
from typing import Any


def install() -> None:
    os._Environ.__contains__ = contains
    os.path.basename, os.path.splitext = _remembering(os.path.basename), _remembering(os.path.splitext)


def contains(self: Any, key: object) -> bool:
    return self.encodekey(key) in self._data


def _remembering(function: Callable[[Any], Any]) -> Callable[[Any], Any]:
    known = lru_cache(64)(function)

    @wraps(function)
    def remembering(p: Any) -> Any:
        return known(p) if type(p) is str else function(p)

    return remembering
