"""Makes the table of a time zone for local_time.py. Only programs outside UTC import this."""

import io
import os
import re
import struct
from collections.abc import Iterator
from datetime import datetime
from itertools import pairwise
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError, _common  # pyright: ignore[reportAttributeAccessIssue]

ROW = struct.Struct("<qii15sx")
EARLIEST = -(2**35)  # in the year 881
LATEST = 4_133_980_800  # the end of 2100, after which the last period goes on
MONTH = 30 * 86_400
NAME = r"(?:[A-Za-z]{3,}|<[-+\w]{3,}>)"
OFFSET = r"[-+]?\d[\d:]*"
#: What glibc assumes of summer time without dates.
USUAL_DATES = ",M3.2.0,M11.1.0"

type Period = tuple[int, bool, bytes]


def table_of(name: str) -> bytes:
    """`name`: a zone such as Asia/Tokyo, the path of its file, or a rule of POSIX such as JST-9."""
    data = _file_of(name)
    try:
        zone = ZoneInfo.from_file(io.BytesIO(data))
    except ValueError:
        return table_of("UTC")
    _, listed, *_, rule = _common.load_data(io.BytesIO(data))
    starts = [EARLIEST, *(start for start in listed if start > EARLIEST)]
    if b"," in (rule or b""):
        starts += _changes(zone, max(starts[-1], 0))
    return b"".join(ROW.pack(start, *_period(zone, start)) for start in starts)


def _file_of(name: str) -> bytes:
    if name.startswith("/") and os.path.isfile(name):
        with open(name, "rb") as file:
            return file.read()
    key = name.removeprefix("/usr/share/zoneinfo/")
    try:
        with _common.load_tzdata(key) as file:
            return file.read()
    except ZoneInfoNotFoundError, OSError, ValueError, TypeError:
        return _with_rule(_rule_of(name))


def _rule_of(name: str) -> str:
    if re.fullmatch(f"{NAME}{OFFSET}{NAME}({OFFSET})?", name):
        return name + USUAL_DATES
    if re.fullmatch(f"{NAME}{OFFSET}({NAME}({OFFSET})?,.+)?", name):
        return name
    # glibc takes an unknown zone for UTC, under the letters with which its name begins.
    known = re.match(NAME, name)
    return f"{known[0] if known else 'UTC'}0"


def _with_rule(rule: str) -> bytes:
    """A file in the format TZif (RFC 8536) with no listed changes, so that its rule always counts."""
    block = b"TZif2" + bytes(15) + struct.pack(">6l", 0, 0, 0, 0, 1, 4) + bytes(6) + b"UTC\0"
    return block * 2 + f"\n{rule}\n".encode()


def _period(zone: ZoneInfo, moment: int) -> Period:
    local = datetime.fromtimestamp(moment, zone)
    offset = local.utcoffset()
    assert offset is not None
    return int(offset.total_seconds()), bool(local.dst()), (local.tzname() or "").encode()


def _changes(zone: ZoneInfo, since: int) -> Iterator[int]:
    """The moments at which a zone's rule changes the clocks."""

    def offset_at(moment: int) -> object:
        return datetime.fromtimestamp(moment, zone).utcoffset()

    months = [(moment, offset_at(moment)) for moment in range(since, LATEST, MONTH)]
    for (low, before), (high, after) in pairwise(months):
        if before != after:
            while high - low > 1:
                middle = (low + high) // 2
                low, high = (middle, high) if offset_at(middle) == before else (low, middle)
            yield high
