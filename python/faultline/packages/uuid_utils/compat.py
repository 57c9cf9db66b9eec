"""`uuid_utils.compat`, whose functions return the UUIDs of the standard library."""

import os
import uuid
from uuid import UUID, uuid1, uuid3, uuid4, uuid5, uuid6, uuid8

__all__ = ["UUID", "uuid1", "uuid3", "uuid4", "uuid5", "uuid6", "uuid7", "uuid8"]


def uuid7(timestamp: int | None = None, nanos: int | None = None, *, nanoseconds: int | None = None) -> UUID:
    """The time is given in seconds and `nanos`, or in later versions as `nanoseconds`."""
    if nanoseconds is None:
        if timestamp is None:
            return uuid.uuid7()
        nanoseconds = timestamp * 10**9 + (nanos or 0)
    return UUID(bytes=(nanoseconds // 10**6).to_bytes(6) + os.urandom(10), version=7)
