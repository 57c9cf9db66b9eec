"""Switches threads where CPython could, while the fault `thread_switches` is active (SPEC F35).

CPython passes the GIL on when a function starts, after a call of C code, at the end of a loop's body, and around calls
that wait for the system. These *switch points* are watched in the project's own code and in a few library functions. A
thread that is switched out parks for a moment of virtual time, so it keeps its locks, and its event loop if it has one.
"""

import collections
import gc
import json
import os
import pathlib
import sys
import zlib
from collections.abc import Iterator
from types import CodeType, FrameType, FunctionType, MethodType
from typing import Any

from pyodide.ffi import can_run_sync

from ..core.errors import is_own_file, report, user_frame
from ..core.machine import machine
from ..core.strands import Strand, park, scheduler
from .sqlite import Connection
from .variety import reorder

# Python reserves the tools 0, 1, 2 and 5, for debuggers, coverage, profilers and optimisers.
TOOL = 4
EVENTS = sys.monitoring.events
SQLITE_CALL = Connection._patiently.__code__
# Library functions that release the GIL in the middle of one call by the project.
LIBRARY_EVENTS = {
    SQLITE_CALL: EVENTS.PY_START | EVENTS.PY_RETURN,
    pathlib.Path.write_text.__code__: EVENTS.CALL,
    pathlib.Path.write_bytes.__code__: EVENTS.CALL,
    json.dump.__code__: EVENTS.JUMP,
}
PROJECT_EVENTS = EVENTS.PY_START | EVENTS.CALL | EVENTS.JUMP
# A point that one thread passes this often in a second is in a tight loop, which watching would slow down.
HOT = 1024
# A drawn pause is up to 2**DOUBLINGS times the shortest, so that one of them often outlasts another thread's whole
# request, like a change of priority in PCT (Burckhardt et al., 2010).
DOUBLINGS = 7
# After this many shortest pauses' worth of delay in a second, a thread gets only short ones. Otherwise a queue of
# threads at a lock could run into a timeout, which would be no race.
MOST_DELAY = 400
SECOND = 1_000_000_000

type Line = tuple[str, int]
type Point = tuple[Strand, int, int, int]


class Schedule:
    """Decides which switch points pause a thread, and for how long. It draws nothing from the program's `random`."""

    def __init__(self, plan: dict[str, Any]) -> None:
        self._seed: str | None = plan["seed"]
        self.is_drawn = self._seed is not None
        self._share: float = plan["share"]
        self._pause: int = plan["pause"]
        self.places: list[dict[str, Any]] | None = plan["at"]

    def pause_at(self, line: Line, visit: int, delay: int) -> int:
        """Returns the pause in ns, or 0, at the nth switch point on a line, for a thread with this delay so far."""
        if self.places is not None and not any(
            is_at(place, line) and place.get("visit", visit) == visit for place in self.places
        ):
            return 0
        if self._seed is None:
            return self._pause
        # A CRC alone is linear in its input, so neighbouring visits would get related draws.
        mixed = zlib.crc32(f"{self._seed} {line[0]}:{line[1]}#{visit}".encode()) * 0x9E3779B97F4A7C15 % 2**64
        draw = (mixed >> 32) / 2**32
        if draw >= self._share:
            return 0
        doublings = 0 if delay > MOST_DELAY * self._pause else DOUBLINGS * draw / self._share
        return round(self._pause * 2**doublings)


def is_at(place: dict[str, Any], line: Line) -> bool:
    """A place names its file by the end of its path in the container, or by its path in the project."""
    if place["line"] != line[1]:
        return False
    written = f"/{place['file']}"
    return line[0].endswith(written) or written.endswith(f"/{os.path.relpath(line[0])}")


class Switcher:
    """Pauses threads at switch points, and reports what other threads ran meanwhile."""

    def __init__(self, schedule: Schedule) -> None:
        self.schedule = schedule
        self._visits: collections.Counter[Line] = collections.Counter()
        self._passes: collections.Counter[Point] = collections.Counter()
        self._delays: collections.Counter[Strand] = collections.Counter()
        self._second = 0
        # For each paused thread: its own line, and a line that another thread has reached since.
        self._paused: dict[Strand, tuple[Line, Line | None]] = {}

    def reach(self, frame: FrameType, offset: int, is_start: bool = False) -> object:
        """Handles a switch point. Returns what sys.monitoring expects of a callback."""
        if not scheduler.running or (own := user_frame(frame)) is None:
            return None
        # The line that calls a function says more about a race than the function's `def`.
        shown = (is_start and frame is own and user_frame(own.f_back)) or own
        strand, line = scheduler.current, (shown.f_code.co_filename, shown.f_lineno)
        self._note_running(line)
        point = self._point(frame, own, offset)
        passes = self._passes[point] = self._passes[point] + 1
        if frame is own and passes > HOT:
            return sys.monitoring.DISABLE
        # A loop is interrupted in its rounds 1, 2, 4, 8 and so on, so that its delay stays small.
        if passes.bit_count() == 1:
            self._visits[line] += 1
            visit = self._visits[line]
            if (pause := self.schedule.pause_at(line, visit, self._delays[strand])) and can_switch(frame):
                self._switch(strand, line, visit, pause)
        return None

    def _note_running(self, line: Line) -> None:
        for other, (its_line, seen) in self._paused.items():
            if seen is None or line == its_line:
                self._paused[other] = its_line, line

    def is_hot(self, frame: FrameType, offset: int) -> bool:
        return self._passes[self._point(frame, frame, offset)] > HOT

    def _point(self, frame: FrameType, own: FrameType, offset: int) -> Point:
        """Identifies a switch point of the current thread. One in a library counts anew for each of its callers."""
        if machine.now // SECOND != self._second:
            self._second = machine.now // SECOND
            self._passes.clear()
            self._delays.clear()
        return scheduler.current, id(own.f_code), offset, 0 if frame is own else own.f_lasti

    def _switch(self, strand: Strand, line: Line, visit: int, pause: int) -> None:
        self._paused[strand] = line, None
        self._delays[strand] += pause
        try:
            park(machine.now + pause, "a thread switch", tells=False)
        finally:
            _, other = self._paused.pop(strand)
        self._note_running(line)
        # A drawn pause is reported even if nothing ran, because shrinking needs every switch that shifts a thread.
        if other is not None or self.schedule.is_drawn:
            meanwhile = "" if other is None else f"{os.path.relpath(other[0])}:{other[1]}"
            machine.emit("switched", line[1], f"{visit}\n{os.path.relpath(line[0])}\n{meanwhile}")


def can_switch(frame: FrameType) -> bool:
    """False during an import, and in a callback of SQLite, whose own mutex would keep other threads out."""
    caller = frame.f_back
    while caller is not None:
        if caller.f_code is SQLITE_CALL or caller.f_code.co_filename == "<frozen importlib._bootstrap>":
            return False
        caller = caller.f_back
    return bool(machine.host.switches and can_run_sync())


_switcher: Switcher | None = None
# By id, because code objects that are equal may still be different objects.
_watched: dict[int, CodeType] = {}


def configure(plan: dict[str, Any] | None) -> None:
    """Starts to switch threads by this plan (src/contract/thread-switches.ts), or stops."""
    global _switcher
    for code in _watched.values():
        sys.monitoring.set_local_events(TOOL, code, 0)
    _watched.clear()
    _switcher = None
    scheduler.preempts = plan is not None
    if plan is None:
        return
    if sys.monitoring.get_tool(TOOL) is None:
        _install()
    _switcher = Switcher(Schedule(plan))
    # Global events would be simpler, but setting them walks the frames of parked stacks, which are stored elsewhere.
    for function in gc.get_objects():
        if type(function) is FunctionType:
            _watch_project(function.__code__)
    if _watched:
        _report_unknown(plan["at"] or [])
    for code, events in LIBRARY_EVENTS.items():
        _watch(code, events)


def _install() -> None:
    sys.monitoring.use_tool_id(TOOL, "faultline")
    sys.monitoring.register_callback(TOOL, EVENTS.PY_START, _on_start)
    sys.monitoring.register_callback(TOOL, EVENTS.PY_RETURN, _on_return)
    sys.monitoring.register_callback(TOOL, EVENTS.C_RETURN, _on_c_return)
    sys.monitoring.register_callback(TOOL, EVENTS.CALL, _on_call)
    sys.monitoring.register_callback(TOOL, EVENTS.JUMP, _on_jump)
    sys.addaudithook(_on_audit)


def _watch(code: CodeType, events: int) -> None:
    _watched[id(code)] = code
    sys.monitoring.set_local_events(TOOL, code, events)


def _watch_project(code: CodeType) -> None:
    if id(code) not in _watched and is_own_file(code.co_filename):
        for one in nested_code(code):
            _watch(one, PROJECT_EVENTS)


def nested_code(code: CodeType) -> Iterator[CodeType]:
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from nested_code(constant)


def _report_unknown(places: list[dict[str, Any]]) -> None:
    if not places:
        return
    import dis

    lines = {
        (code.co_filename, instruction.line_number or 0)
        for code in _watched.values()
        for instruction in dis.get_instructions(code)
        if instruction.opname.startswith(("CALL", "JUMP_BACKWARD", "RESUME"))
    }
    for place in places:
        if not any(is_at(place, line) for line in lines):
            files = ", ".join(sorted({os.path.relpath(file) for file, _ in lines}))
            where = f"{place['file']}:{place['line']}"
            report("switch-place", f"threads cannot switch at {where}: name a line with a call or a loop, in {files}")


def _on_audit(event: str, arguments: tuple[Any, ...]) -> None:
    """Finds the modules that are imported while the fault is active."""
    if event == "exec" and _switcher is not None and isinstance(arguments[0], CodeType):
        _watch_project(arguments[0])


def _on_start(_code: CodeType, offset: int) -> object:
    return _switcher and _switcher.reach(sys._getframe(1), offset, is_start=True)


def _on_return(_code: CodeType, offset: int, _value: object) -> object:
    return _switcher and _switcher.reach(sys._getframe(1), offset)


def _on_c_return(_code: CodeType, offset: int, _called: object, _argument: object) -> None:
    """Python does not let this callback return DISABLE, so `_on_call` does that for a hot call."""
    if _switcher is not None:
        _switcher.reach(sys._getframe(1), offset)


def _on_call(_code: CodeType, offset: int, called: object, _argument: object) -> object:
    """Switches at the call of a library's Python function. The project's own functions report their start themselves."""
    function = called.__func__ if type(called) is MethodType else called
    if function is reorder:
        return None
    if _switcher is None or type(function) is not FunctionType or id(function.__code__) in _watched:
        return sys.monitoring.DISABLE if _switcher and _switcher.is_hot(sys._getframe(1), offset) else None
    return _switcher.reach(sys._getframe(1), offset)


def _on_jump(_code: CodeType, offset: int, destination: int) -> object:
    if destination > offset:
        return sys.monitoring.DISABLE
    return _switcher and _switcher.reach(sys._getframe(1), offset)
