"""The process's time zone, which `TZ` names as it does for glibc (SPEC T8). src/process/local-time.ts reads the table."""

import os
import time
from array import array

# The address of the table, its number of rows, and two words that belong to the other side.
_header = array("I", [0] * 4)
_table = array("B")
UTC = ("UTC", "Etc/UTC", "")


def install() -> None:
    time.tzname = ("UTC", "UTC")
    time.tzset = tzset


def address() -> int:
    return _header.buffer_info()[0]


def tzset() -> None:
    """Takes the time zone from the environment."""
    name = os.environ.get("TZ", "/etc/localtime").removeprefix(":")
    is_utc = name in UTC or (name == "/etc/localtime" and not os.path.exists(name))
    if is_utc and not _table:
        return
    from .time_zones import table_of

    _table[:] = array("B", table_of("UTC" if is_utc else name))
    _header[0], _header[1] = _table.buffer_info()[0], len(_table) // 32
    _describe()


def _describe() -> None:
    """Sets the constants of `time` as CPython does, from this year's January and July."""
    year = (365 * 24 + 6) * 3600
    start = int(time.time()) // year * year
    winter, summer = sorted((time.localtime(start), time.localtime(start + year // 2)), key=lambda one: one.tm_gmtoff)
    time.timezone, time.altzone = -winter.tm_gmtoff, -summer.tm_gmtoff
    time.daylight = int(winter.tm_gmtoff != summer.tm_gmtoff)
    time.tzname = (winter.tm_zone, summer.tm_zone)
