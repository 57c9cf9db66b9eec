"""Starts a child process: a second interpreter with a copy of this one's memory.

A WebAssembly stack cannot be copied, so `fork` does not return in the child. The child calls a function instead.
"""

import contextvars
import errno
import os
from collections.abc import Callable

from ..core.machine import machine
from ..core.strands import Identity, scheduler
from ..emulation import variety
from . import at_fork, child, notices

TOO_MANY = "a service may have {} child processes at a time. Start fewer, or give the service more replicas"
NOT_COPIED = (
    "this process has loaded compiled code, so it cannot be copied. Import that package inside the task, "
    "or start the worker with --pool=threads (Celery) or --worker-class rq.SimpleWorker (RQ)"
)

# By the pid of each child that is being made: what it calls and in which thread; then, whether it has started.
_requests: dict[int, tuple[Callable[[], int], Identity]] = {}
_results: dict[int, int] = {}


def fork(run: Callable[[], int]) -> int:
    """Returns the pid of a new child, which calls `run` and exits with its result."""
    variety.before_fork()
    at_fork.call("before")
    try:
        pid = machine.host.processes.fork(os.getpid())
        if pid == 0:
            raise OSError(errno.EAGAIN, TOO_MANY.format(machine.host.processes.limit))
        context = contextvars.copy_context()
        _requests[pid] = (lambda: context.run(run), scheduler.current.identity)
        while pid not in _results:
            notices.wait("os.fork()")
        del _requests[pid]
        if not _results.pop(pid):
            raise OSError(errno.ENOSYS, NOT_COPIED)
        return pid
    finally:
        at_fork.call("after_in_parent")


def install() -> None:
    notices.handlers["forked"] = _results.__setitem__
    notices.handlers["child"] = lambda pid: child.begin(pid, *_requests.pop(pid))
