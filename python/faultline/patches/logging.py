"""Speeds up what uvicorn does with `logging` for each connection and each line of its access log. The results stay the same."""

import copy
import logging
from functools import cache
from typing import Any

from uvicorn.logging import AccessFormatter


def install() -> None:
    manager: Any = logging.Manager
    original = manager.getLogger

    def get_logger(self: Any, name: str) -> logging.Logger:
        known = self.loggerDict.get(name) if type(name) is str else None
        # Until a logger is made, another object may hold its place.
        return known if isinstance(known, logging.Logger) else original(self, name)

    manager.getLogger = get_logger
    logging.LogRecord.__copy__ = _copy  # type: ignore[attr-defined]

    status_text = AccessFormatter.get_status_code
    plain_text = cache(AccessFormatter(use_colors=False).get_status_code)

    def get_status_code(self: AccessFormatter, status_code: int) -> str:
        return status_text(self, status_code) if self.use_colors else plain_text(status_code)

    AccessFormatter.get_status_code = get_status_code


def _copy(self: logging.LogRecord) -> Any:
    """A copy for copy.copy, which otherwise takes any object apart and puts it together again."""
    if type(self) is not logging.LogRecord:
        return copy._reconstruct(self, None, *self.__reduce_ex__(4))  # type: ignore[attr-defined]
    made = object.__new__(logging.LogRecord)
    made.__dict__.update(self.__dict__)
    return made
