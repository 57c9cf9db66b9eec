"""Tells which task or thread runs a line, and through which of the program's own lines it got there."""

import asyncio
import itertools
import threading
from collections.abc import Callable
from contextvars import ContextVar
from types import FrameType
from typing import NamedTuple

# The most lines of a stack, which recursion can make long. The innermost ones are kept.
DEPTH = 20

type Stack = tuple[tuple[str, int], ...]


class Position(NamedTuple):
    """What a task has passed to a thread counts as part of that task: `base` is the task's stack at that moment."""

    task: int
    owner: tuple[str, int]
    base: Stack
    stack: Stack


# `asyncio.to_thread` and Starlette's thread pool copy the context, which is how a thread learns of its task.
_position: ContextVar[Position | None] = ContextVar("position", default=None)
_numbers = itertools.count(1)


def move_to(frame: FrameType | None, is_own_file: Callable[[str], bool]) -> Position:
    """Notes that the running task or thread has reached a frame. The stack has its outermost line first."""
    task = asyncio.current_task() if asyncio._get_running_loop() else None
    owner = ("thread", threading.get_ident()) if task is None else ("task", id(task))
    last = _position.get()
    if last is not None and last.owner == owner:
        number, base = last.task, last.base
    elif last is not None and last.owner[0] == "task" and task is None:
        number, base = last.task, last.stack
    else:
        number, base = next(_numbers), ()
    own: list[tuple[str, int]] = []
    while frame is not None and len(own) < DEPTH:
        if is_own_file(frame.f_code.co_filename):
            own.append((frame.f_code.co_filename, frame.f_lineno))
        frame = frame.f_back
    position = Position(number, owner, base, (*base, *reversed(own)))
    _position.set(position)
    return position
