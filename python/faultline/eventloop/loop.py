"""The asyncio event loop of a simulated process.

It never waits itself. While the kernel drives it, each turn is a separate strand (core/strands.py) that runs everything that is ready at that
virtual instant. So a turn that blocks parks alone, and a loop that waits for time or for the network holds no stack.
"""

import asyncio
import heapq
import inspect
import math
import sys
from asyncio import base_events, events, futures
from asyncio.log import logger

from ..core import signals
from ..core.errors import Livelock, is_of_the_machine
from ..core.machine import machine
from ..core.signal_handlers import deliver_signals
from ..core.strands import SEGMENTS_PER_INSTANT, Strand, park, pauses, scheduler, tell_busy_wait, wake
from ..core.work import of_context, take_up, told
from ..threads.workers import WorkerPool, default_executor_size
from .connections import Connections
from .socket_callbacks import SocketCallbacks

# Rounds of the ready queue after which other ready strands get their turn.
ROUNDS = 50
# In nanoseconds; later than the end of any run.
NEVER = 2**62


class SimLoop(SocketCallbacks, Connections, base_events.BaseEventLoop):
    def __init__(self):
        self._strand = None  # the strand of its turns, while it is driven
        super().__init__()
        self._clock_resolution = 1e-9
        self._timers = []  # (ns, sequence, TimerHandle)
        self._timer_sequence = 0
        self._cancelled_timers = 0
        self._busy = True  # no turn has to be requested, because one is queued or running, or nobody drives the loop
        self._turn = None  # identifies the current turn
        self.thread = None  # the identity of the thread in which it runs
        self._waiter = None  # the strand that called run_forever
        self._raised = None
        self._on_failure = None
        self._work = None  # what its thread was working on before
        self._workers = WorkerPool(self, 'asyncio', default_executor_size())

    # -- time --------------------------------------------------------------------------------------------------------
    def time(self):
        return (machine.now + machine.uptime) / 1e9

    def call_soon(self, callback, *args, context=None):
        if self._closed:
            self._check_closed()
        if self._debug:
            self._check_thread()
            self._check_callback(callback, 'call_soon')
        handle = events.Handle(callback, args, self, context)
        self._ready.append(handle)
        if not self._busy:
            self._ask_turn()
        return handle

    def call_soon_threadsafe(self, callback, *args, context=None):
        self._check_closed()
        if self._debug:
            self._check_callback(callback, 'call_soon_threadsafe')
        handle = events.Handle(callback, args, self, context)
        self._ready.append(handle)
        if not self._busy:
            self._ask_turn()
        return handle

    def _check_thread(self):
        """The check of asyncio's debug mode. The machine's own calls are exempt, because they come from any thread."""
        if not scheduler.running or self._thread_id in (None, scheduler.current.identity.ident):
            return
        caller = frame = sys._getframe()
        while caller.f_code.co_filename == frame.f_code.co_filename:
            caller = caller.f_back
        if not is_of_the_machine(caller):
            raise RuntimeError('Non-thread-safe operation invoked on an event loop other than the current one')

    def call_later(self, delay, callback, *args, context=None):
        if delay is None:
            raise TypeError('delay must not be None')
        return self._call_at_ns(_ns_from(self.time() + delay), callback, args, context)

    def call_at(self, when, callback, *args, context=None):
        if when is None:
            raise TypeError('when cannot be None')
        return self._call_at_ns(_ns_from(when), callback, args, context)

    def _call_at_ns(self, when, callback, args, context):
        self._check_closed()
        if self._debug:
            self._check_thread()
            self._check_callback(callback, 'call_at')
        timer = events.TimerHandle((when + machine.uptime) / 1e9, callback, args, self, context)
        self._timer_sequence += 1
        heapq.heappush(self._timers, (when, self._timer_sequence, timer))
        timer._scheduled = True
        if when <= machine.now and not self._busy:
            self._ask_turn()
        return timer

    def _timer_handle_cancelled(self, handle):
        self._cancelled_timers += 1
        if self._cancelled_timers > 200 and self._cancelled_timers * 2 > len(self._timers):
            self._timers = [entry for entry in self._timers if not entry[2]._cancelled]
            heapq.heapify(self._timers)
            self._cancelled_timers = 0

    # -- turns -------------------------------------------------------------------------------------------------------
    def drive(self, identity, on_failure):
        """Starts to run turns of this loop in the thread `identity`. Exceptions that escape from a turn go to `on_failure`."""
        self._thread_id = identity.ident
        self.thread = identity
        self._strand = Strand(identity, self._run_turn)
        self._work = machine.work
        self._on_failure = on_failure
        self._busy = False
        scheduler.loops.append(self)
        if self._ready or (self._timers and self._timers[0][0] <= machine.now):
            self._ask_turn()

    def undrive(self):
        if self._strand is not None:
            scheduler.loops.remove(self)
            self._strand = self._turn = self._thread_id = None
            self._busy = True

    def _ask_turn(self):
        self._busy = True
        scheduler.ready.append(self._strand)

    def note_time(self, now):
        """Called when virtual time has reached `now`."""
        if not self._busy and self._timers and self._timers[0][0] <= now:
            self._ask_turn()

    def due(self):
        """Returns its next deadline in ns; -1 if there is none, or if the loop is blocked."""
        if self._busy:
            return -1
        timers = self._timers
        while timers and timers[0][2]._cancelled:
            heapq.heappop(timers)
            self._cancelled_timers -= 1
        return timers[0][0] if timers and timers[0][0] < NEVER else -1

    def take_signal(self):
        """Requests a turn in which a signal's handler runs. Returns False if the loop is blocked in the middle of one."""
        if self._turn is not None:
            return False
        if not self._busy:
            self._ask_turn()
        return True

    def hand_over(self):
        """Gives the stack of the current turn to a thread. The loop continues in a new turn."""
        self._turn = None
        self._end_turn()

    def _run_turn(self):
        strand = self._strand
        if strand is None:  # the loop was closed while it waited for its turn
            return
        turn = self._turn = object()
        events._set_running_loop(self)
        sys.set_asyncgen_hooks(firstiter=self._asyncgen_firstiter_hook, finalizer=self._asyncgen_finalizer_hook)
        try:
            if machine.pending_signals and strand.identity is scheduler.main:
                deliver_signals()
            self._run_ready(turn)
        except BaseException as error:
            if self._turn is turn:
                self._fail(error)
        finally:
            events._set_running_loop(None)
        if strand.busy_wait_started is not None:
            tell_busy_wait(strand)
        if self._turn is turn:
            self._turn = None
            if self._stopping:
                self.undrive()
                if self._waiter is not None:
                    wake(self._waiter)
            else:
                self._end_turn()

    def _fail(self, error):
        on_failure = self._on_failure
        self.undrive()
        on_failure(error)

    def _end_turn(self):
        self._busy = False
        if self._ready:
            self._ask_turn()

    def _run_ready(self, turn):
        """Runs what is ready at this instant. Returns early if other strands are waiting, or if a thread has taken over its stack."""
        ready, now, others, own = self._ready, machine.now, scheduler.ready, self._work
        rounds, context = 0, None
        while True:
            self._move_due_timers(now)
            if not ready or self._stopping:
                return
            rounds += 1
            if rounds > ROUNDS and others:
                return
            scheduler.segments += 1
            if scheduler.segments > scheduler.patience and pauses():
                return
            if scheduler.segments > SEGMENTS_PER_INSTANT:
                raise Livelock()
            for count in range(len(ready)):
                if count & 7 == 0:
                    told[2] += 1
                handle = ready.popleft()
                if not handle._cancelled:
                    if handle._context is not context:
                        context = handle._context
                        work = context.get(of_context, own)
                        # Consecutive callbacks often belong to the same request. Work whose sender has gone is reported each time.
                        if work is not machine.work or (work is not None and work.left):
                            take_up(work)
                    if self._debug:
                        self._run_watched(handle, turn)
                    else:
                        handle._run()
                    if self._turn is not turn:
                        return

    def _run_watched(self, handle, turn):
        """Runs a callback as asyncio's debug mode does, which reports slow ones."""
        began = machine.now
        self._current_handle = handle
        try:
            handle._run()
        finally:
            self._current_handle = None
        seconds = (machine.now - began) / 1e9
        if seconds >= self.slow_callback_duration and self._turn is turn:
            logger.warning('Executing %s took %.3f seconds', base_events._format_handle(handle), seconds)

    def _move_due_timers(self, now):
        timers = self._timers
        while timers and (timers[0][0] <= now or timers[0][2]._cancelled):
            timer = heapq.heappop(timers)[2]
            if timer._cancelled:
                self._cancelled_timers -= 1
            else:
                self._ready.append(timer)

    def run_forever(self):
        self._check_closed()
        if self.is_running():
            raise RuntimeError('This event loop is already running')
        if events._get_running_loop() is not None:
            raise RuntimeError('Cannot run the event loop while another loop is running')
        self._stopping, self._raised, self._waiter = False, None, scheduler.current

        def failed(error):
            self._raised = error
            wake(self._waiter)
        self.drive(scheduler.current.identity, failed)
        try:
            while self.is_running():
                park(-1, 'running an event loop')
        finally:
            self.undrive()
            self._waiter, self._stopping = None, False
        if self._raised is not None:
            error, self._raised = self._raised, None
            raise error

    def is_running(self):
        return self._strand is not None

    def close(self):
        if self._closed:
            return
        if self.is_running():
            raise RuntimeError('Cannot close a running event loop')
        self._closed = True
        # A program whose loop comes to its end is not spinning. Tests, for example, open one loop each, and no time passes in them.
        scheduler.segments = 0
        self._ready.clear()
        self._timers.clear()
        executor, self._default_executor = self._default_executor, None
        if executor is not None:
            executor.shutdown(wait=False)

    # -- threads -----------------------------------------------------------------------------------------------------
    def run_in_executor(self, executor, func, *args):
        self._check_closed()
        if executor is None:
            executor = self._default_executor
            if executor is None:
                self._check_default_executor()
                return self._workers.submit(func, *args)
        return futures.wrap_future(executor.submit(func, *args), loop=self)

    async def shutdown_default_executor(self, timeout=None):
        await self._workers.idle()
        await super().shutdown_default_executor(timeout)

    # -- signals -----------------------------------------------------------------------------------------------------
    def add_signal_handler(self, sig, callback, *args):
        if asyncio.iscoroutine(callback) or inspect.iscoroutinefunction(callback):
            raise TypeError('coroutines cannot be used with add_signal_handler()')
        if not isinstance(sig, int):
            raise TypeError(f'sig must be an int, not {sig!r}')
        self._check_closed()
        try:
            signals.signal(sig, lambda *_: self.call_soon_threadsafe(callback, *args))
        except ValueError as error:  # in another thread; an invalid number remains a ValueError
            raise error if not 1 <= sig < signals.NSIG else RuntimeError(str(error)) from None
        except OSError:
            raise RuntimeError(f'sig {sig} cannot be caught') from None

    def remove_signal_handler(self, sig):
        return signals.signal(sig, signals.SIG_DFL) is not signals.SIG_DFL


def _ns_from(when):
    """Returns the first nanosecond after now at which `loop.time() >= when`, so that code that checks again finds it true.

    Even a timer that is already due takes a nanosecond, because every timer takes some time on a real machine. Otherwise a loop that waits
    until a time has passed (`now > deadline`) would repeat its check at that very moment for ever.
    """
    if when == math.inf:
        return NEVER
    ns = round(when * 1e9)
    if ns / 1e9 < when:
        ns += 1
    return max(ns - machine.uptime, machine.now + 1)
