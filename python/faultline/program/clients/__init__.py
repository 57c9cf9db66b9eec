"""The servers' own command-line clients, as far as start scripts and one-off jobs use them."""

from typing import NoReturn

from ...core.errors import report


def refuse(message: str) -> NoReturn:
    """Ends a client that lacks something of the real one, and reports that as the shell does."""
    report("shell", message)
    raise SystemExit(2)
