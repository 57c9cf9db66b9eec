"""A connection that does a limited amount of work, whatever its file contains. The lab stands still meanwhile."""

import sqlite3
from typing import NamedTuple


class Bounds(NamedTuple):
    # Instructions of SQLite's virtual machine.
    steps: int
    # Bytes of one value. The time that an instruction takes grows with them.
    length: int


# Enough to count a few million rows.
STORED = Bounds(steps=8_000_000, length=32 * 1024 * 1024)
# A view can compute anything, for ever.
COMPUTED = Bounds(steps=500_000, length=20_000)
COSTLY = Bounds(steps=20_000, length=1_000)
# One call of these takes far longer than copying its arguments.
COSTLY_FUNCTIONS = frozenset("glob instr json_patch jsonb_patch like ltrim randomblob replace rtrim trim unhex".split())

STEPS_PER_CALL = 1000
MAX_STATEMENT_LENGTH = 200_000

# What reading a hostile file can raise. SQLite's own messages may quote bytes that are not UTF-8.
FAILURES = (sqlite3.Error, MemoryError, ValueError)

REASONS = {
    sqlite3.SQLITE_INTERRUPT: "it takes too much work",
    sqlite3.SQLITE_TOOBIG: "it has a value that is too long",
    sqlite3.SQLITE_NOTADB: "it is damaged, or it is not an SQLite file",
    sqlite3.SQLITE_CORRUPT: "the file is damaged",
}


def explain(error: Exception) -> str:
    if isinstance(error, MemoryError):
        return "it takes too much memory"
    return REASONS.get(getattr(error, "sqlite_errorcode", 0) & 0xFF) or str(error)[:200]


def quote(name: str) -> str:
    return '"' + name.replace('"', '""') + '"'


class BoundedConnection:
    """Nobody holds a lock on a copy. So SQLite recovers it as after a crash, which keeps exactly what was committed."""

    def __init__(self, path: str) -> None:
        self._connection = sqlite3.connect(path)
        self._connection.text_factory = lambda text: text.decode(errors="replace")
        self._connection.setlimit(sqlite3.SQLITE_LIMIT_SQL_LENGTH, MAX_STATEMENT_LENGTH)
        self._connection.set_progress_handler(self._is_spent, STEPS_PER_CALL)
        self._connection.set_authorizer(self._notice_function)
        self.allow(STORED)

    def allow(self, bounds: Bounds) -> None:
        """Sets what all statements from now on may do together."""
        self._steps = bounds.steps
        self._connection.setlimit(sqlite3.SQLITE_LIMIT_LENGTH, bounds.length)

    def execute(self, statement: str) -> sqlite3.Cursor:
        return self._connection.execute(statement)

    def close(self) -> None:
        self._connection.close()

    def _is_spent(self) -> bool:
        self._steps -= STEPS_PER_CALL
        return self._steps < 0

    def _notice_function(self, action: int, _table: str | None, name: str | None, *_places: str | None) -> int:
        if action == sqlite3.SQLITE_FUNCTION and name in COSTLY_FUNCTIONS:
            self.allow(COSTLY._replace(steps=min(self._steps, COSTLY.steps)))
        return sqlite3.SQLITE_OK
