"""Strands: parts of a program that take turns in one interpreter. Each has its own WebAssembly stack.

Every thread is a strand, and so is each turn of an event loop. A strand runs until it ends or parks (JSPI suspends its
stack). Then the JavaScript side (src/process/stacks.ts) calls `next_segment` to learn what runs next. A strand switches
only where a real thread could block, unless a fault preempts it (emulation/thread_switches.py). Virtual time stands still while any strand is ready.

SPEC T4: a call that parks a thread's strand blocks only that thread; one that parks a loop's turn blocks only that loop.
"""

import asyncio
import collections
import contextvars
import heapq
import itertools
import sys
from collections.abc import Callable

from .errors import Livelock, refuse_blocking, user_frame, works_for_the_machine
from .machine import machine
from .signal_handlers import deliver_signals
from .work import take_up

# Segments and rounds of loops at one instant after which the program counts as spinning.
SEGMENTS_PER_INSTANT = 20_000
# How many of them are watched for a reading of a clock.
WATCHED_SEGMENTS = 100

_host_ensure_future = asyncio.ensure_future
_idents = itertools.count(1)


class Identity:
    """The data that `threading` has about a thread: its number and its thread-local values. It outlives its stacks."""

    __slots__ = ('ident', 'locals', 'child', '__weakref__')

    def __init__(self):
        self.ident = next(_idents)
        self.locals = {}
        self.child = None  # set if this thread takes the place of a forked process (threads/children.py)


class Strand:
    __slots__ = ('identity', 'run', 'stack', 'parked', 'token', 'woken', 'host', 'busy_wait_started', 'work')

    def __init__(self, identity, run, host=None):
        self.identity = identity
        self.run = run
        self.stack = 0  # for a parked strand: its number on the JavaScript side
        self.parked = False
        self.token = 0  # counts parks, so that a timer of an earlier one can be recognised as stale
        self.woken = False
        self.host = host  # the loop in whose turn this work runs, until it parks for the first time
        self.busy_wait_started = None  # for a loop's turn that waits by reading the clock: when and where that began
        self.work = None  # the work with which it begins


class Scheduler:
    def __init__(self):
        self.main = Identity()
        self.current = Strand(self.main, None)
        self.stack = 0
        self.ready = collections.deque()
        self.timers = []  # (ns, sequence, strand, token)
        self.sequence = itertools.count()
        self.loops = []  # event loops that take turns
        self.running = False  # whether a strand is running, as opposed to the kernel's side, which passes inputs
        self.main_parked = None  # the strand in which the main thread parked last
        self.segments = 0
        self.segments_at = -1
        self.patience = SEGMENTS_PER_INSTANT - WATCHED_SEGMENTS  # the segments after which `pauses` is asked
        self.polling = None  # core/clock_polling.py
        self.preempts = False  # emulation/thread_switches.py


scheduler = Scheduler()


def spawn(run, identity):
    """Starts a strand that calls `run()` on its first turn."""
    strand = Strand(identity, run)
    strand.work = machine.work
    scheduler.ready.append(strand)
    return strand


def wake(strand):
    """Lets a parked strand run again at this instant."""
    if strand.parked:
        strand.parked = False
        strand.token += 1
        strand.woken = True
        scheduler.ready.append(strand)


def park(deadline, what, tells=True):
    """Suspends the current strand until it is woken (returns True) or `deadline` in ns has come (returns False); -1: no deadline.

    A signal to the program also wakes its main thread, so callers have to check their condition again.
    """
    if machine.host is None or not machine.host.switches:
        refuse_blocking(what)
    s = scheduler
    strand, stack, began, work = s.current, s.stack, machine.now, machine.work
    blocks = tells and _is_turn(strand)
    if strand.busy_wait_started is not None and tells:
        tell_busy_wait(strand)
    if strand.host is not None:
        host, strand.host = strand.host, None
        host.hand_over()
    strand.stack, strand.parked, strand.woken = stack, True, False
    if strand.identity is s.main:
        s.main_parked = strand
    elif strand.identity.child is not None:
        strand.identity.child.parked.append(strand)
    if deadline >= 0:
        heapq.heappush(s.timers, (deadline, next(s.sequence), strand, strand.token))
    s.running = False
    machine.host.park(stack)
    _await(machine.host)
    s.stack, s.running = stack, True
    take_up(work)
    if blocks and machine.now > began:
        _tell_blocked(what, began, user_frame(sys._getframe(1)))
    if strand.identity is s.main and machine.pending_signals:
        deliver_signals()
    elif strand.identity.child is not None:
        strand.identity.child.resume()
    return strand.woken


def _await(host):
    """Suspends this stack until the promise `host.gate` settles; returns its value."""
    from pyodide.ffi import run_sync
    # run_sync wraps its argument in a future of the running loop, but there is no such loop here.
    # The promise can be used as it is.
    asyncio.ensure_future = _as_it_is
    return run_sync(host.gate)


def _as_it_is(promise):
    asyncio.ensure_future = _host_ensure_future
    return promise


def ask_host(request):
    """Sends a request to the host (for the judge, to the world). Suspends this stack until the answer arrives."""
    machine.host.ask(request)
    return _await(machine.host)


def fetch_rare(archive):
    """Suspends this stack until the archive of rare packages has arrived. This takes no virtual time."""
    _fetch(lambda: machine.host.fetch_rare(archive))


def fetch_models():
    """The same for the runtime of models."""
    _fetch(machine.host.fetch_models)


def fetch_pack(name):
    """The same for a pack. A host that cannot suspend a stack has its packs on disk."""
    if machine.host.switches:
        _fetch(lambda: machine.host.fetch_pack(name))


def _fetch(begin):
    from pyodide.ffi import JsException, can_run_sync
    begin()
    if not can_run_sync():
        raise ImportError('this package is only now being fetched, and this browser cannot wait for it: start again in a moment')
    try:
        _await(machine.host)
    except JsException as error:
        raise ImportError(f'this package could not be fetched: {error}') from None


def current_frames():
    """sys._current_frames(), but only for the calling thread. Parts of parked stacks are stored elsewhere, so walking their frames would read
    other data."""
    return {scheduler.current.identity.ident: sys._getframe(1)}


def _is_turn(strand):
    return strand.host is None and strand.run is not None and getattr(strand.run, '__self__', None) in scheduler.loops


def _tell_blocked(what, began, frame):
    file, line = (frame.f_code.co_filename, frame.f_lineno) if frame is not None else ('', 0)
    machine.emit('blocked', line, f'{began}\n{file}\n{what}')


def spin(frame):
    """Handles a program that waits for a time by reading the clock. From now on its computing takes time (SPEC T4).

    `frame`: where the program was interrupted. Work of this package must not be interrupted, and a stack cannot be switched where JavaScript
    has called Python.
    """
    from pyodide.ffi import can_run_sync
    strand = scheduler.current
    if not scheduler.running or works_for_the_machine(frame) or not can_run_sync():
        machine.host.not_now()
        return
    if strand.busy_wait_started is None and _is_turn(strand):
        strand.busy_wait_started = machine.now, user_frame(frame)
    park(machine.now + machine.host.charge(), 'computing', tells=False)
    machine.host.spin_on()


def tell_busy_wait(strand):
    (began, frame), strand.busy_wait_started = strand.busy_wait_started, None
    _tell_blocked('computing', began, frame)


# -- the other side's questions ------------------------------------------------------------------------------------------
def begin(now):
    """Opens a step: sets the clock and makes everything ready that has waited for this moment."""
    s = scheduler
    machine.now = now
    take_up(None)
    timers = s.timers
    while timers and timers[0][0] <= now:
        _, _, strand, token = heapq.heappop(timers)
        if strand.parked and strand.token == token:
            strand.parked = False
            strand.token += 1
            s.ready.append(strand)
    for loop in s.loops:
        loop.note_time(now)


def next_segment():
    """Returns what runs next: a parked stack's number, -1 for a new stack (`run`), or 0 if nothing is ready at this instant."""
    s = scheduler
    if not s.ready and machine.stuck is None:
        if s.polling is not None:
            s.polling.end()
        return 0
    if s.segments_at != machine.now:
        s.segments_at, s.segments = machine.now, 0
    s.segments += 1
    if s.segments > s.patience and machine.stuck is None and pauses():
        return 0
    if s.segments > SEGMENTS_PER_INSTANT or machine.stuck is not None:
        machine.end_program(machine.stuck or Livelock())
        s.ready.clear()
        return 0
    strand = s.current = s.ready.popleft()
    if strand.stack:
        stack, strand.stack = strand.stack, 0
        return stack
    return -1


def pauses():
    """Whether a program that has been busy for long at this instant polls a clock, and has to wait for the next."""
    if scheduler.polling is not None:
        return scheduler.polling.pauses()
    from .clock_polling import ClockPolling
    scheduler.polling = ClockPolling(scheduler, SEGMENTS_PER_INSTANT, WATCHED_SEGMENTS, Strand(None, None))
    return False


def run(stack):
    """Runs the current strand on a new stack. Returns when it has ended."""
    scheduler.stack, scheduler.running = stack, True
    take_up(scheduler.current.work)
    scheduler.current.run()
    scheduler.running = False
    machine.host.over()


def deadline():
    """Returns when this process wants to run again even without an input, in ns; -1: only with an input."""
    timers = scheduler.timers
    while timers and timers[0][3] != timers[0][2].token:
        heapq.heappop(timers)
    first = timers[0][0] if timers else -1
    for loop in scheduler.loops:
        due = loop.due()
        if due >= 0 and (first < 0 or due < first):
            first = due
    return first


def note_signal():
    """Handles a new signal. Its handler runs in the main thread, in the next turn of its loop or where it is parked."""
    for loop in scheduler.loops:
        if loop.thread is scheduler.main and loop.take_signal():
            return
    if scheduler.main_parked is not None:
        wake(scheduler.main_parked)


# -- work of a thread on a loop's stack ----------------------------------------------------------------------------------
def dispatch(loop: asyncio.AbstractEventLoop, work: Callable[..., None], *args: object) -> None:
    """Schedules `work`, which calls `as_worker`. It gets a new context, because a pool's threads do not see the caller's variables.

    While threads are preempted it gets a strand of its own, so that it can start when the loop has been switched out.
    """
    if scheduler.preempts:
        spawn(lambda: contextvars.Context().run(work, *args), Identity())
    else:
        loop.call_soon(work, *args, context=contextvars.Context())


def as_worker(identity, loop, func, *args):
    """Calls `func` in the thread `identity`, but within a turn of `loop` and on its stack, because most calls never block.

    If the call does block, the thread takes over the stack, and the loop continues on another one.
    """
    from asyncio import events
    s = scheduler
    turn = s.current
    strand = s.current = Strand(identity, None, loop if events._get_running_loop() is loop else None)
    events._set_running_loop(None)
    try:
        return func(*args)
    finally:
        if strand.host is not None:
            s.current = turn
            events._set_running_loop(loop)
