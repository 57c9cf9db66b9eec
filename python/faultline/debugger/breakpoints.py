"""Reports when the program reaches a breakpoint (SPEC DB6). The process itself goes on: the lab pauses after its step."""

import gc
import json
import sys
from types import CodeType, FunctionType
from typing import Any

from ..core.errors import user_frame
from ..core.machine import machine
from ..emulation.thread_switches import nested_code

TOOL = sys.monitoring.DEBUGGER_ID

_places: set[tuple[str, int]] = set()
# By id, because code objects that are equal may still be different objects.
_watched: dict[int, CodeType] = {}
_last_stop = -1


def configure(places: str) -> None:
    """`places`: the file and line of each breakpoint, as JSON. From now on `breakpoint()` counts as one, too."""
    if sys.monitoring.get_tool(TOOL) is None:
        sys.monitoring.use_tool_id(TOOL, "faultline breakpoints")
        sys.monitoring.register_callback(TOOL, sys.monitoring.events.LINE, _on_line)
        sys.addaudithook(_on_audit)
        sys.breakpointhook = _on_breakpoint
    for code in _watched.values():
        sys.monitoring.set_local_events(TOOL, code, 0)
    _watched.clear()
    _places.clear()
    _places.update((place["file"], place["line"]) for place in json.loads(places))
    for function in gc.get_objects() if _places else ():
        if type(function) is FunctionType:
            _watch(function.__code__)


def _watch(code: CodeType) -> None:
    if any(file == code.co_filename for file, _ in _places):
        for one in nested_code(code):
            _watched[id(one)] = one
            sys.monitoring.set_local_events(TOOL, one, sys.monitoring.events.LINE)


def _on_audit(event: str, arguments: tuple[Any, ...]) -> None:
    """Finds the modules that are imported later."""
    if event == "exec" and isinstance(arguments[0], CodeType):
        _watch(arguments[0])


def _on_line(code: CodeType, line: int) -> object:
    if (code.co_filename, line) not in _places:
        return sys.monitoring.DISABLE
    _stop(code.co_filename, line)
    return None


def _on_breakpoint(*_arguments: object, **_options: object) -> None:
    if frame := user_frame(sys._getframe(1)):
        _stop(frame.f_code.co_filename, frame.f_lineno)


def _stop(file: str, line: int) -> None:
    """One report for an instant is enough, because the debugger finds the others in its recording."""
    global _last_stop
    if _last_stop != machine.now:
        _last_stop = machine.now
        machine.emit("breakpoint", line, file)
