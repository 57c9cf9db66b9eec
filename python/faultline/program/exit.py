"""Ends a program, and reports its end to the kernel, the log and the learner."""

import os
import sys

from ..core.errors import Livelock, Stuck, describe, is_of_the_machine, report, report_exception, user_frame
from ..core.machine import machine
from ..core.strands import scheduler

served_loop = None  # the loop of a served program, once its server runs
_exited = False


def end_program(error):
    """Ends the process, because nothing in the program has caught `error`."""
    end_process(*tell(error))


def tell(error):
    """Prints how the program ended, as the python command does. Returns the exit code, the cause and a short description."""
    if isinstance(error, SystemExit):
        code = error.code
        if code is None:
            code = 0
        elif not isinstance(code, int):
            print(code, file=sys.stderr)
            code = 1
        return code & 0xFF, 'exit', ''
    if isinstance(error, Livelock):
        return 137, 'limit', _tell_livelock()
    if isinstance(error, MemoryError):
        message = machine.host.memory_full() or 'out of memory: the process reached its memory limit'
        error.args = (message,)
        report_exception(error)
        return 137, 'memory', message
    _print_exception(error)
    if isinstance(error, Stuck):
        return 137, 'limit', str(error)
    report_exception(error)
    return 1, 'error', describe(error)


def _print_exception(error):
    """Prints an exception through sys.excepthook, as `python` does, but without the frames of this package."""
    tb = error.__traceback__
    while tb is not None and (is_of_the_machine(tb.tb_frame) or tb.tb_frame.f_code.co_filename.startswith('<frozen runpy')):
        tb = tb.tb_next
    error.__traceback__ = tb  # sys.excepthook prints the exception's own traceback, whatever its argument is
    sys.excepthook(type(error), error, tb)


def _tell_livelock():
    loop = served_loop or (scheduler.loops[0] if scheduler.loops else None)
    busy = [handle for handle in list(loop._ready) if not handle._cancelled] if loop is not None else []
    frame = next((found for found in map(_frame_of, busy) if found is not None), None)
    message = 'keeps itself busy without letting time pass. Does this loop ever end? If it is polling, give it a real delay'
    report('livelock', message, frame)
    print(f'RuntimeError: {message}', file=sys.stderr)
    return message


def _frame_of(handle):
    """Returns the learner's frame that the task of a handle has reached."""
    task = getattr(handle._callback, '__self__', None)
    coroutine = task.get_coro() if hasattr(task, 'get_coro') else None
    found = None
    while coroutine is not None:
        frame = getattr(coroutine, 'cr_frame', None)
        if frame is not None and user_frame(frame) is frame:
            found = frame
        coroutine = getattr(coroutine, 'cr_await', None)
    return found


def exit_now(code):
    """Replaces os._exit: ends the process here, without running any handlers."""
    end_process(code & 0xFF, 'exit', '')
    _real_exit(code)


_real_exit = os._exit


def end_process(code, cause, detail):
    """Reports the end to the kernel, once."""
    global _exited
    if not _exited:
        _exited = True
        machine.emit('exit', code, f'{cause}\n{detail}')


def exit_by_signal(number):
    """Carries out the default action of a signal: ends the process here."""
    end_process(128 + number, 'exit', '')
    if scheduler.running:
        _real_exit(128 + number)
