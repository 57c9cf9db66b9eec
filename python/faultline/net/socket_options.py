"""Socket options, which are stored and returned as on Linux. Each takes effect, cannot matter in a lab, or is reported (SPEC N10)."""

import errno
import os
import socket
import struct
import sys
from typing import Any

from ..core.errors import is_own_file, report, user_frame
from ..core.machine import machine

type Key = tuple[int, int]

# Constants that Emscripten omits, with Linux's numbers.
LINUX = {
    "SO_REUSEADDR": 2,
    "SO_REUSEPORT": 15,
    "IPPROTO_SCTP": 132,
    "AF_UNIX": 1,
    "MSG_WAITALL": 0x100,
    "SO_ACCEPTCONN": 30,
}
LEVELS = {"SO": socket.SOL_SOCKET, "TCP": socket.IPPROTO_TCP, "IP": socket.IPPROTO_IP}


def _key(name: str) -> Key:
    return LEVELS[name.partition("_")[0]], LINUX.get(name) or getattr(socket, name)


KEEPALIVE, LINGER, RECEIVE_TIMEOUT, SEND_TIMEOUT = map(_key, "SO_KEEPALIVE SO_LINGER SO_RCVTIMEO SO_SNDTIMEO".split())
IDLE, INTERVAL, PROBES = map(_key, "TCP_KEEPIDLE TCP_KEEPINTVL TCP_KEEPCNT".split())
USER_TIMEOUT, SYN_RETRIES, NO_DELAY = map(_key, "TCP_USER_TIMEOUT TCP_SYNCNT TCP_NODELAY".split())
BUFFERS = (_key("SO_RCVBUF"), _key("SO_SNDBUF"))
#: What the kernel has to know, in the order of src/process/python-output.ts.
TIMERS = (KEEPALIVE, IDLE, INTERVAL, PROBES, USER_TIMEOUT, SYN_RETRIES)
#: Linux's defaults, if they are not 0.
DEFAULTS = {BUFFERS[0]: 131_072, BUFFERS[1]: 16_384, IDLE: 7200, INTERVAL: 75, PROBES: 9, SYN_RETRIES: 6}
RANGES = {
    IDLE: range(1, 32_768),
    INTERVAL: range(1, 32_768),
    PROBES: range(1, 128),
    SYN_RETRIES: range(1, 128),
    USER_TIMEOUT: range(2**31),
}
#: Options that would change what a program sees. src/lab/doctor/code-settings.ts finds them in a project's own code.
WITHOUT_EFFECT = """
    SO_RCVBUF SO_SNDBUF SO_RCVLOWAT SO_REUSEPORT SO_BINDTODEVICE SO_BINDTOIFINDEX SO_OOBINLINE
    TCP_CORK TCP_DEFER_ACCEPT TCP_INFO TCP_MD5SIG TCP_MD5SIG_EXT TCP_NOTSENT_LOWAT TCP_REPAIR TCP_ULP TCP_WINDOW_CLAMP
    IP_FREEBIND IP_TRANSPARENT
""".split()
HIGHEST = 100  # the highest option number of SOL_SOCKET

_unreported = {_key(name): name for name in WITHOUT_EFFECT}


class SocketOptions:
    __slots__ = ("_values",)

    def __init__(self, inherited: SocketOptions | None = None) -> None:
        self._values: dict[Key, Any] = dict(inherited._values) if inherited else {}

    def set(self, level: int, option: int, value: Any, length: int | None = None, fd: int | None = None) -> None:
        """Like setsockopt: accepts a number, bytes, or None and a length. `fd`: the socket's connection, if it has one."""
        key = level, option
        if level == socket.SOL_SOCKET and not 0 <= option <= HIGHEST:
            raise OSError(errno.ENOPROTOOPT, os.strerror(errno.ENOPROTOOPT))
        value = int(value) if isinstance(value, int) else bytes((length or 0) if value is None else value)
        if not _is_valid(key, value):
            raise OSError(errno.EINVAL, os.strerror(errno.EINVAL))
        if isinstance(value, int) and key in BUFFERS:
            value *= 2  # Linux doubles it for its own book-keeping, socket(7)
        self._values[key] = value
        if key in _unreported and value:
            _report(key)
        if key in TIMERS and fd is not None:
            self.start_timers(fd)

    def get(self, level: int, option: int, length: int = 0) -> Any:
        """Like getsockopt: returns a number, or with a length the bytes."""
        value = self._values.get((level, option), DEFAULTS.get((level, option), 0))
        if length and isinstance(value, int):
            return struct.pack("i", value).ljust(length, b"\0")[:length]
        return value if length else _number(value)

    def start_timers(self, fd: int) -> None:
        """Tells the kernel when to give up on a connection, unless all is as by default."""
        if not self._values.keys().isdisjoint(TIMERS):
            machine.emit("timers", fd, " ".join(str(self.get(*key)) for key in TIMERS))

    def resets_on_close(self) -> bool:
        """Whether SO_LINGER is set without any time to wait."""
        linger = self._values.get(LINGER)
        return linger is not None and _number(linger) != 0 and _number(linger[4:]) == 0

    def seconds_of(self, key: Key) -> float | None:
        """The value of SO_RCVTIMEO or SO_SNDTIMEO. C's `long` has 4 bytes here, but a program may count on 8."""
        value = self._values.get(key)
        if value is None:
            return None
        seconds, microseconds = struct.unpack_from("qq" if len(value) >= 16 else "ii", value)
        return seconds + microseconds / 1e6 or None


def _number(value: int | bytes) -> int:
    return value if isinstance(value, int) else struct.unpack_from("i", value.ljust(4, b"\0"))[0]


def _is_valid(key: Key, value: int | bytes) -> bool:
    if key in (LINGER, RECEIVE_TIMEOUT, SEND_TIMEOUT):
        return isinstance(value, bytes) and len(value) >= 8
    return key not in RANGES or RANGES[key].start <= _number(value) <= RANGES[key][-1]


def _report(key: Key) -> None:
    """Reports an option that a library sets. A lab's opening notes name those of the program's own code."""
    caller = sys._getframe(3)
    if not is_own_file(caller.f_code.co_filename):
        library = caller.f_globals["__name__"].partition(".")[0]
        message = f"{library} sets the socket option {_unreported.pop(key)}, which has no effect in a lab"
        report("socket-option", message, user_frame(caller))
