"""anyio's worker threads, in which `def` endpoints and dependencies run. Each call uses the loop's own stack until it blocks."""

import asyncio
from contextvars import copy_context

from anyio import CancelScope
from anyio._backends._asyncio import AsyncIOBackend, set_current_async_library, threadlocals
from anyio.lowlevel import EventLoopToken

from ..core.strands import as_worker, dispatch
from ..core.work import of_context, take_up
from ..threads.workers import WorkerThread, report


def install():
    idle = {}  # loop -> idle workers, the longest idle first

    def claim(loop):
        threadlocals.current_token = EventLoopToken(AsyncIOBackend, loop)

    def work(loop, future, scope, func, args, context):
        waiting = idle.setdefault(loop, [])
        if not waiting:
            worker = WorkerThread('AnyIO worker thread')
            as_worker(worker.identity, loop, claim, loop)
        else:
            worker = waiting.pop()
        result, error = None, None
        if not future.cancelled():
            try:
                result = as_worker(worker.identity, loop, run, scope, context, func, args)
            except BaseException as raised:
                error = raised
        waiting.append(worker)
        report(future, result, error)

    def run(scope, context, func, args):
        threadlocals.current_cancel_scope = scope
        take_up(context.get(of_context))
        try:
            return context.run(func, *args)
        finally:
            del threadlocals.current_cancel_scope

    async def run_sync_in_worker_thread(cls, func, args, abandon_on_cancel=False, limiter=None):
        await cls.checkpoint()
        async with limiter or cls.current_default_thread_limiter():
            with CancelScope(shield=not abandon_on_cancel) as scope:
                loop = asyncio.get_running_loop()
                future = loop.create_future()
                context = copy_context()
                context.run(set_current_async_library, None)
                kept = scope if abandon_on_cancel or scope._parent_scope is None else scope._parent_scope
                dispatch(loop, work, loop, future, kept, func, args, context)
                return await future

    AsyncIOBackend.run_sync_in_worker_thread = classmethod(run_sync_in_worker_thread)
