"""The entry points that the kernel's side of a process calls. All arguments and results are plain values.

`attach` sets up the process, `launch` prepares its command, and the `on_*` functions receive inputs. core/strands.py decides what runs when;
its `begin`, `next_segment`, `run` and `deadline` are entry points, too.
"""

import errno
import gc
import io
import os
import sys
from array import array

from ..core import signals, strands
from ..core.errors import Stuck, report, user_frame
from ..core.machine import machine
from ..core.strands import begin, deadline, next_segment, run
from ..core.work import address as work_address
from ..emulation import chance, linux, variety
from ..emulation.local_time import address as zone_address
from ..net.error_numbers import os_error
from ..packages import packs
from ..patches import older_versions, read_on_import
from ..tls.install import write_bundle
from . import build_steps
from .console import on_eval
from .exit import end_program, exit_by_signal
from .launch import launch

__all__ = ['attach', 'begin', 'collect', 'deadline', 'inbox_address', 'launch', 'next_segment', 'on_eval', 'run', 'work_address', 'zone_address']

# The flags of the code of an `async def`: CO_COROUTINE and CO_ASYNC_GENERATOR.
_IS_ASYNC = 0x80 | 0x200


def prime_proxy_table(take):
    """Passes bytes to JavaScript once, so that Pyodide reserves its place for such values now (pool.ts)."""
    take('send', 0, b'')


def attach(emit, host, spec):
    """Sets up the process. `host`: the JavaScript side of the stacks. `spec`: hostname, ip, env, cwd, epochNs, packages (folders) and older (names).

    Returns the address of the generator of `random` in memory.
    """
    values = spec.to_py()
    machine.emit, machine.host = emit, host
    machine.end_program, machine.exit_by_signal = end_program, exit_by_signal
    machine.name, machine.ip = values['hostname'], values['ip']
    machine.epoch_ns = values['epochNs']
    os.environ.clear()
    os.environ.update(values['env'])
    os.chdir(values['cwd'])
    if 'uptime' in values:
        machine.uptime = values['uptime'] * 1_000_000_000
        variety.install()
    sys.path.extend(values['packages'])
    packs.forget_users()
    if 'pins' in values:
        from ..patches import pins
        pins.install(values['pins'], values['packages'], values['older'])
    older_versions.install(values['older'])
    read_on_import.older.extend(values['older'])
    if 'forks' in values:
        from ..patches import task_queues
        task_queues.install(values['older'])
    build_steps.steps.extend(values.get('protoc', ()))
    _open_streams()
    if 'stdin' in values:
        from .standard_input import give_input
        give_input(values['stdin'])
    write_bundle()
    linux.write_files()
    generator = chance.seed()
    sys.excepthook = sys.__excepthook__
    sys.breakpointhook = _ignore_breakpoint
    signals.on_interrupt(_interrupted)
    if 'recorder' in values:
        from ..debugger import recorder
        recorder.start(values['recorder'])
    return generator


def _ignore_breakpoint(*_arguments: object, **_options: object) -> None:
    """`breakpoint()` does nothing until somebody who watches the lab sets breakpoints (SPEC DB6)."""


def _open_streams():
    for name, fd in (('stdout', 1), ('stderr', 2)):
        raw = io.FileIO(fd, 'w', closefd=False)
        stream = io.TextIOWrapper(raw, encoding='utf-8', errors='backslashreplace', line_buffering=True, write_through=True)
        stream.mode = 'w'
        setattr(sys, name, stream)
        setattr(sys, f'__{name}__', stream)


def _interrupted(_signal, frame):
    """Handles SIGINT from the kernel: the program spins, or it has used up the instruction budget of one step."""
    if machine.host.spins():
        strands.spin(frame)
        return
    place = user_frame(frame)
    where = f' in {place.f_code.co_name}()' if place is not None else ''
    pause = '`await asyncio.sleep(0)`' if place is not None and place.f_code.co_flags & _IS_ASYNC else '`time.sleep(0)`'
    message = (f'ran too long{where}. Does this loop ever end? Nothing else in this service could run in that time. '
               f'The limit is {machine.host.budget() // 20_000} million iterations and calls. If the loop ends, '
               f'break it up by calling {pause} every few rounds')
    report('stuck', message, place)
    machine.stuck = Stuck(message)
    raise machine.stuck


# -- inputs --------------------------------------------------------------------------------------------------------------
def on_connected(fd, local_host, local_port, peer_host, peer_port):
    connected = machine.connecting.get(fd)
    if connected is not None:
        connected(None, (local_host, local_port), (peer_host, peer_port))


def on_connect_failed(fd, code):
    connected = machine.connecting.get(fd)
    if connected is not None:
        connected(os_error(getattr(errno, code)), None, None)


def on_accepted(fd, port, local_host, local_port, peer_host, peer_port):
    server = machine.servers.get(port)
    if server is None:
        machine.emit('abort', fd, None)
        return
    server.accepted(fd, (local_host, local_port), (peer_host, peer_port))


# Where the kernel's side writes data that is short enough.
_inbox = array('B', bytes(4096))


def inbox_address():
    return _inbox.buffer_info()[0]


def on_data(fd, given):
    """`given`: the data, or its length if it is in the inbox."""
    data = _inbox[:given].tobytes() if type(given) is int else given.to_bytes()
    end = machine.ends.get(fd)
    if end is not None:
        end.receive(data)


def on_eof(fd):
    end = machine.ends.get(fd)
    if end is not None:
        end.receive(None)


def on_reset(fd, code):
    end = machine.ends.get(fd)
    if end is not None:
        end.reset(os_error(getattr(errno, code)))


def on_drained(fd):
    end = machine.ends.get(fd)
    if end is not None:
        end.drained()


def on_resolved(query, addresses, error):
    resolved = machine.resolving.get(query)
    if resolved is not None:
        resolved(addresses.split(',') if addresses else [], error)


def on_signal(number, is_init, in_pod):
    """Returns False if the signal is dropped, because this is process 1 and has left it at its default action."""
    if is_init and signals.getsignal(number) is signals.SIG_DFL:
        return False
    # A server raises the signal again after its shutdown. Outside a pod, recorded runs rely on the code 143 that follows.
    if is_init and in_pod:
        signals.ignored_by_default.add(number)
    signals.send(number)
    return True


def on_switches(plan: str) -> None:
    """`plan`: a SwitchPlan or null, as JSON."""
    import json

    from ..emulation import thread_switches
    thread_switches.configure(json.loads(plan))


def on_call_errors(spec: str) -> None:
    """`spec`: a fault `call_error` or null, as JSON."""
    import json

    from ..emulation import call_errors
    call_errors.configure(json.loads(spec))


def on_observe() -> None:
    from ..observer import observe
    observe.begin_step()


def on_breakpoints(places: str) -> None:
    from ..debugger import breakpoints
    breakpoints.configure(places)


def collect():
    """Runs the garbage collector. The kernel calls this between two steps (SPEC T5)."""
    gc.collect()
