"""Refuses to start other processes, with a message that says what to do instead. The libraries' own messages are about builds and platforms."""

import errno
import os

from ..core.errors import NO_PROCESSES


def install():
    import concurrent.futures.process as pools
    import multiprocessing.connection
    import multiprocessing.process
    import subprocess
    for name in ('fork', 'forkpty', 'posix_spawn', 'posix_spawnp', 'system'):
        if hasattr(os, name):
            setattr(os, name, _refusing(f'os.{name}'))
    subprocess.Popen.__init__ = _refusing('subprocess')
    multiprocessing.process.BaseProcess.start = _refusing('multiprocessing')
    multiprocessing.connection.Pipe = _pipe
    pools._check_system_limits = _refusing('ProcessPoolExecutor')


def _refusing(what):
    def refuse(*_args, **_named):
        raise OSError(errno.ENOSYS, f'{what}: {NO_PROCESSES}')
    return refuse


def _pipe(duplex=True):
    from .connections import pipe
    return pipe(duplex)
