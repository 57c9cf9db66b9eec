"""The simulated machine that this process runs on: its name, its clock and its connection to the kernel.

Each interpreter has one machine. `attach` sets it up when the process is created; nothing can be sent before that.
"""

import itertools
from typing import Any


class Machine:
    """All state that belongs to the process rather than to one event loop."""

    def __init__(self) -> None:
        self.now = 0  # virtual nanoseconds
        self.epoch_ns = 0
        self.uptime = 0  # what the monotonic clock shows at virtual time 0, in nanoseconds
        self.name = ""
        self.ip = ""
        self.emit: Any = None  # emit(kind, number, payload): one output of this step
        self.host: Any = None  # the JavaScript side of the stacks: park, gate, over, ask (src/process/stacks.ts)
        self.fds = itertools.count(1, 2)  # odd numbers are chosen by the process
        self.resolve_ids = itertools.count(1)
        self.filenos = itertools.count(1)
        self.files: dict[int, Any] = {}  # descriptor -> what a blocking socket holds (net/descriptors.py)
        self.ends: dict[
            int, Any
        ] = {}  # fd -> one end of a connection, with receive(bytes or None), reset(error), drained()
        self.connecting: dict[int, Any] = {}  # fd -> called with (error, local, peer)
        self.resolving: dict[int, Any] = {}  # id -> called with a list of addresses
        self.servers: dict[int, Any] = {}  # port -> its listener, with accepted(fd, local, peer)
        self.umask = 0o022
        self.pending_signals: list[int] = []
        self.work: Any = None  # what the program is working on (core/work.py)
        self.stuck: BaseException | None = None  # the error that ends the process, even if a framework has caught it
        self.end_program: Any = None  # end_program(error): called if nothing in the program has caught it
        self.exit_by_signal: Any = None  # exit_by_signal(number): called if nothing in the program handles it
        self.zero_sleeps_in_a_row = 0  # calls of time.sleep(0)
        self.go_on: Any = None  # go_on(): called by `launch` if this memory was saved in the middle of a command
        self.optimize = -1  # as python -O sets it
        self.served = False  # the kernel drives the server's loop, so that nothing is parked while it waits


machine = Machine()

# How far the elements of a bytes object are from its address.
_HEAD = bytes.__basicsize__ - 1


def send(fd: int, data: bytes) -> None:
    """Sends data over a connection. The kernel's side reads it from memory, because an object that is passed itself costs far more."""
    machine.emit("send", fd, id(data) + _HEAD, len(data))
