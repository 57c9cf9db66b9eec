"""Records the lines that the project's files run, with their variables (SPEC DB1).

It runs only in a replay of one process, whose results are discarded. Each note is an output of the process, so it keeps
its place among what the program sends. src/runtime/engine/debug/notes.ts reads the notes.
"""

import contextvars
import inspect
import itertools
import json
import sys
from types import CodeType, FrameType, FunctionType, MethodType
from typing import Any, NamedTuple

from ..core import strands
from ..core.machine import machine
from ..tracing.introspection import name_of, of_class, read_module_name, shortened
from ..tracing.tracer import BRANCHES, DISABLE, EVENTS, ROUTINE, Tracer
from ..tracing.values import MAX_TEXT, Value, describe, is_data, read_globals, read_locals
from .condition_values import Reading
from .conditions import Condition, Conditions

# Python reserves this tool for coverage. breakpoints.py has the debugger's.
TOOL = 1
OWN_EVENTS = EVENTS.LINE | EVENTS.CALL | EVENTS.PY_RETURN | EVENTS.PY_YIELD | BRANCHES
# Code that Python makes by itself, or that would interrupt its line for each item.
UNRECORDED = ("<genexpr>", "__annotate__")

BROKER_CLIENTS = frozenset(
    "aiokafka confluent_kafka cimpl kafka aio_pika pika kombu celery rq redis nats faststream botocore".split()
)
PUBLISHERS = frozenset(
    "send send_and_wait send_batch produce publish basic_publish request xadd lpush rpush delay apply_async "
    "send_task enqueue".split()
)

# The step that is running. A task inherits it from the step that has created the task.
_running: contextvars.ContextVar[int] = contextvars.ContextVar("step", default=-1)


class Test(NamedTuple):
    """A condition that is being evaluated, with the step at which that began."""

    condition: Condition
    step: int
    values: list[Reading]


class Call:
    """A run of a function. A generator has a new one after each value that it yields."""

    def __init__(self, ident: int, outer: int) -> None:
        self.ident = ident
        self.outer = outer
        self.step = outer
        self.variables: dict[str, Value] = {}
        self.test: Test | None = None


class Recorder:
    def __init__(self, plan: dict[str, Any]) -> None:
        self._files = frozenset(plan["sources"])
        self._conditions = Conditions(plan["sources"])
        self._since: int = plan["since"]
        self._left: int = plan["steps"]
        self._tracer = Tracer(TOOL, plan["rounds"], OWN_EVENTS)
        self._probe: dict[str, Any] | None = plan.get("probe")
        self._idents = itertools.count()
        self._calls: dict[int, Call] = {}
        # Conditions that have held so often in this step of the process that their branches are no longer reported.
        self._unwatched: set[Condition] = set()

    def start(self) -> None:
        """Must precede the program: setting global events walks all frames, and those of parked stacks are elsewhere."""
        callbacks = {
            EVENTS.PY_START: self._on_start,
            EVENTS.PY_YIELD: self._on_yield,
            EVENTS.PY_RETURN: self._on_return,
            EVENTS.PY_UNWIND: self._on_unwind,
            EVENTS.RAISE: self._on_raise,
            EVENTS.LINE: self._on_line,
            EVENTS.CALL: self._on_call,
            EVENTS.BRANCH_LEFT: self._on_branch,
            EVENTS.BRANCH_RIGHT: self._on_branch,
        }
        self._tracer.start("faultline recorder", callbacks, self._on_send)

    def _note(self, *note: object) -> None:
        machine.emit("recorded", 0, json.dumps(note))

    def _on_send(self, _sender: FrameType) -> None:
        if self._is_on():
            self._note("sends", _running.get())

    def _is_on(self) -> bool:
        return self._left > 0 and machine.now >= self._since

    def _is_own(self, code: CodeType) -> bool:
        return code.co_filename in self._files and code.co_name not in UNRECORDED

    def _on_start(self, code: CodeType, _offset: int) -> object:
        if code is strands.begin.__code__:
            self._unwatched.clear()
            return self._tracer.begin_step()
        if not self._is_own(code):
            return DISABLE
        self._tracer.watch(code)
        self._calls.pop(id(sys._getframe(1)), None)
        return None

    def _on_yield(self, code: CodeType, _offset: int, value: object) -> None:
        """An `await` yields too, but its call goes on: the task keeps its step meanwhile."""
        if code.co_flags & inspect.CO_GENERATOR or name_of(type(value)) == "async_generator_wrapped_value":
            self._leave(sys._getframe(1))

    def _on_return(self, code: CodeType, _offset: int, value: object) -> None:
        frame = sys._getframe(1)
        if id(frame) in self._calls and code.co_flags & inspect.CO_OPTIMIZED:
            self._step(frame, frame.f_lineno, "return", value)
        self._leave(frame)

    def _on_unwind(self, code: CodeType, _offset: int, _error: BaseException) -> None:
        if self._is_own(code):
            self._leave(sys._getframe(1))

    def _leave(self, frame: FrameType) -> None:
        if call := self._calls.pop(id(frame), None):
            _running.set(call.outer)

    def _on_raise(self, code: CodeType, _offset: int, error: BaseException) -> None:
        if self._is_own(code) and not issubclass(type(error), ROUTINE):
            frame = sys._getframe(1)
            self._step(frame, frame.f_lineno, "raise", error)

    def _on_line(self, code: CodeType, line: int) -> object:
        is_hot = self._tracer.is_hot(code, line)
        self._step(sys._getframe(1), line, "skip" if is_hot else "line")
        return DISABLE if is_hot else None

    def _on_branch(self, code: CodeType, source: int, target: int) -> object:
        """Lines alone do not show that a condition held, if its body is on the same line or is no longer recorded."""
        frame = sys._getframe(1)
        call = self._calls.get(id(frame))
        if call and call.test and call.test.condition is self._conditions.entered_by(code, source, target):
            self._end_test(call, call.test, frame, True)
        if not self._tracer.is_hot(code, source, target):
            return None
        if condition := self._conditions.entered_by(code, source, target):
            self._unwatched.add(condition)
        return DISABLE

    def _on_call(self, _code: CodeType, _offset: int, called: Any, first: object) -> object:
        """Marks lines whose messages or gRPC calls a library's own task will send."""
        if type(called) is MethodType:
            called, first = called.__func__, called.__self__
        is_function = type(called) is FunctionType
        owner = type(first if is_function else called)
        packages = {read_module_name(one).partition(".")[0] for one in of_class(owner, "__mro__")}
        if not is_function and "grpc" in packages and name_of(owner).endswith("MultiCallable"):
            kind = "grpc"
        elif is_function and called.__name__ in PUBLISHERS and packages & BROKER_CLIENTS:
            kind = "message"
        else:
            return DISABLE
        if self._is_on():
            self._note("hands", _running.get(), kind)
        return None

    def _step(self, frame: FrameType, line: int, kind: str, result: object = None) -> None:
        if not self._is_on():
            return
        call = self._calls.get(id(frame)) or self._enter(frame)
        call.step = next(self._idents)
        _running.set(call.step)
        self._left -= 1
        if self._probe is not None:
            self._note("step", call.step, call.ident, line, kind, {}, None)
            self._evaluate(frame, line, kind, call.step, self._probe)
            return
        before, call.variables = call.variables, variables_of(frame)
        changes: dict[str, str | None] = dict.fromkeys(before.keys() - call.variables.keys())
        changes |= {name: json.dumps(value) for name, value in call.variables.items() if before.get(name) != value}
        outcome = json.dumps(describe(result)) if kind in ("return", "raise") else None
        self._note("step", call.step, call.ident, line, kind, changes, outcome)
        self._follow_conditions(call, frame, line, kind)

    def _follow_conditions(self, call: Call, frame: FrameType, line: int, kind: str) -> None:
        """[DB12] A condition lasts from its first line to the first step beyond it."""
        if test := call.test:
            if kind == "line" and line in test.condition.lines:
                return
            self._end_test(call, test, frame, self._outcome_of(test.condition, line, kind))
        if kind == "line" and (condition := self._conditions.at(frame.f_code, line)):
            call.test = Test(condition, call.step, condition.reader.read_before(frame))
            self._note_test(call.test, None)

    def _outcome_of(self, condition: Condition, line: int, kind: str) -> bool | None:
        """Judges by the step after a condition, if no branch has entered its body."""
        if condition.has_body_line(line):
            return True
        is_cut_short = kind == "raise" or (kind == "skip" and line in condition.lines)
        return None if is_cut_short or condition in self._unwatched else False

    def _end_test(self, call: Call, test: Test, frame: FrameType, outcome: bool | None) -> None:
        call.test = None
        if outcome is not None:
            test.values.extend(test.condition.reader.read_after(frame))
            self._note_test(test, outcome)

    def _note_test(self, test: Test, outcome: bool | None) -> None:
        lines = test.condition.lines
        values = [(line, text, json.dumps(value)) for line, text, value in test.values]
        self._note("condition", test.step, {"from": lines[0], "to": lines[-1], "values": values, "outcome": outcome})

    def _enter(self, frame: FrameType) -> Call:
        call = self._calls[id(frame)] = Call(next(self._idents), _running.get())
        self._note("call", call.ident, call.outer, frame.f_code.co_filename, frame.f_code.co_qualname)
        return call

    def _evaluate(self, frame: FrameType, line: int, kind: str, step: int, probe: dict[str, Any]) -> None:
        if "step" in probe:
            is_here = probe["step"] == step
        else:
            is_here = kind == "line" and line == probe["line"] and frame.f_code.co_filename == probe["file"]
        if not is_here:
            return
        try:
            result = eval(probe["expression"].strip(), {**frame.f_globals, **frame.f_locals})
            value: Value = {**describe(result), "text": shortened(repr(result), MAX_TEXT)}
        except BaseException as error:
            text = shortened(f"{type(error).__name__}: {error}", MAX_TEXT)
            self._note("value", step, json.dumps({"text": text}), True)
        else:
            self._note("value", step, json.dumps(value), False)


def variables_of(frame: FrameType) -> dict[str, Value]:
    """The locals of a function, and the globals with data that it names. The name of a global starts with a dot."""
    own = read_locals(frame).items()
    if not frame.f_code.co_flags & inspect.CO_OPTIMIZED:
        return {name: describe(value) for name, value in own if not name.startswith("__") and is_data(value)}
    found = {name: describe(value) for name, value in own if not name.startswith(".")}
    return found | {f".{name}": describe(value) for name, value in read_globals(frame).items() if is_data(value)}


def start(plan: str) -> None:
    """`plan`: a RecorderPlan (src/contract/process.ts) as JSON."""
    Recorder(json.loads(plan)).start()
