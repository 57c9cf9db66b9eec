"""Errors that explain themselves. Each names what was tried, why it cannot be done here, and the way out."""

import os
import sys

from .machine import machine

_PACKAGE = os.path.dirname(os.path.dirname(__file__))
_LIBRARY = os.path.dirname(os.__file__) + '/'


# What a service cannot do, and what to do instead.
NO_PROCESSES = 'a service here starts no other processes: give each its own service in compose.yaml, or use threads'
NO_UNIX_SOCKETS = 'Unix sockets are not simulated: a service here speaks TCP, 127.0.0.1 within itself'


class BlockingCall(RuntimeError):
    """Raised for a call that would block the service's only thread where it cannot be suspended."""


class Livelock(BaseException):
    """Raised if the program keeps itself busy without ever letting virtual time pass."""


class Stuck(BaseException):
    """Raised if the program used up the instructions of one step without returning to its event loop."""


for _class in (BlockingCall, Livelock, Stuck):
    _class.__module__ = 'faultline.errors'  # the module's name in tracebacks, which stored logs of runs contain


def _own_files():
    """The start of the paths of the learner's files, which are below the working directory (which may be /)."""
    return os.getcwd().rstrip('/') + '/'


def _is_own(filename, own):
    return filename.startswith(own) and not filename.startswith(('/usr/lib/', '/lib/'))


def is_own_file(filename: str) -> bool:
    """Whether a file is one of the learner's own."""
    return _is_own(filename, _own_files())


def user_frame(frame):
    """The innermost frame of the learner's own files below `frame`, or None."""
    own = _own_files()
    while frame is not None:
        if _is_own(frame.f_code.co_filename, own):
            return frame
        frame = frame.f_back
    return None


def works_for_the_machine(frame):
    """Whether a frame runs work of this package, including standard library code that it calls."""
    while frame is not None:
        if is_of_the_machine(frame):
            return True
        if not frame.f_code.co_filename.startswith((_LIBRARY, '<frozen ')):
            return False
        frame = frame.f_back
    return False


def is_of_the_machine(frame):
    """Whether a frame belongs to this package. Programs are shown only their own lines."""
    return frame.f_code.co_filename.startswith(_PACKAGE)


def report(code, message, frame=None):
    """Reports a known kind of problem to the kernel, with the learner's file and line if they are known."""
    file, line = (frame.f_code.co_filename, frame.f_lineno) if frame is not None else ('', 0)
    machine.emit('problem', line, f'{code}\n{file}\n{message}')


def describe(error):
    """Describes an exception in a line, with the way out if we know one."""
    return f'{type(error).__name__}: {error}{_advice(error)}'


def _advice(error):
    is_undecoded = isinstance(error, SyntaxError) and ("codec can't decode" in str(error.msg) or 'Non-UTF-8' in str(error.msg))
    return '. Save it as UTF-8, or name its encoding in the first line: # -*- coding: latin-1 -*-' if is_undecoded else ''


def report_exception(error):
    """Reports to the kernel where in the learner's files an exception was raised."""
    message = f'{type(error).__name__}: {error}'
    if isinstance(error, SyntaxError) and error.filename:
        machine.emit('problem', error.lineno or 0, f'syntax-error\n{error.filename}\n{type(error).__name__}: {error.msg}{_advice(error)}')
        return
    own, place, traceback = _own_files(), None, error.__traceback__
    while traceback is not None:
        if _is_own(traceback.tb_frame.f_code.co_filename, own):
            place = (traceback.tb_frame.f_code.co_filename, traceback.tb_lineno)
        traceback = traceback.tb_next
    file, line = place or ('', 0)
    code = 'import-error' if isinstance(error, ImportError) else 'exception'
    if isinstance(error, ModuleNotFoundError) and error.name not in (None, '') and not _is_local(error.name):
        message += ('. The sandbox has no package with it. `faultline run` and `faultline host` fetch those that requirements.txt or pyproject.toml names, '
                    'and say which cannot run here')
    machine.emit('problem', line, f'{code}\n{file}\n{message}')


def _is_local(name):
    """Whether the missing module is one of the learner's own packages, or a name inside an existing one."""
    return '.' in name or os.path.isdir(name) or os.path.exists(f'{name}.py')


def refuse_blocking(what):
    """Raises BlockingCall for `what`: this engine cannot suspend a stack."""
    message = (f'{what} would block this service: nothing else in it could run meanwhile. '
               'Use a browser with JavaScript Promise Integration (Chromium 137, Firefox 153 or later).')
    report('blocking-call', message, user_frame(sys._getframe(1)))
    raise BlockingCall(message)
