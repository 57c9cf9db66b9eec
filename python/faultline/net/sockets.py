"""Sockets of the simulated network, in place of `_socket.socket` on a real machine.

A `socket.socket` contains a description (a stream, a listener, or a datagram socket that reaches nobody). A call that would block parks the
calling thread (SPEC T4).
"""

import _socket
import errno
import os
import socket

from ..core.errors import NO_UNIX_SOCKETS
from ..core.machine import machine
from ..threads.locks import deadline_of
from .addresses import free_port, is_own_address, resolve
from .descriptors import Description, Listener, Stream, pair
from .socket_options import LINUX, RECEIVE_TIMEOUT, SEND_TIMEOUT

_default_timeout = None
AF_UNIX, MSG_WAITALL, SO_ACCEPTCONN = (getattr(_socket, name, LINUX[name]) for name in ('AF_UNIX', 'MSG_WAITALL', 'SO_ACCEPTCONN'))
PROTOCOLS = {socket.SOCK_STREAM: socket.IPPROTO_TCP, socket.SOCK_DGRAM: socket.IPPROTO_UDP}


class Socket:
    """Replaces `_socket.socket`, the C class on which `socket.socket` is based."""

    __slots__ = ('_description', '_family', '_type', '_proto', '_timeout', '_bound')

    def __init__(self, family=-1, type=-1, proto=-1, fileno=None):
        self._family = int(socket.AF_INET) if family == -1 else int(family)
        self._type = int(socket.SOCK_STREAM) if type == -1 else int(type)
        self._proto = 0 if proto == -1 else proto
        self._timeout = _default_timeout
        self._bound = None
        self._description = None
        if self._family == AF_UNIX and fileno is None:
            raise OSError(errno.EAFNOSUPPORT, NO_UNIX_SOCKETS)
        if self._type == socket.SOCK_RAW:
            raise PermissionError(errno.EPERM, 'Operation not permitted: a service here speaks TCP, raw sockets are not simulated')
        if fileno is None:
            self._description = Description() if self.type != socket.SOCK_DGRAM else Datagrams()
        elif fileno in machine.files:
            self._description = machine.files[fileno]
        else:
            raise OSError(errno.EBADF, os.strerror(errno.EBADF))

    family = property(lambda self: self._family)
    type = property(lambda self: self._type)
    proto = property(lambda self: self._proto)
    timeout = property(lambda self: self._timeout)

    # -- what it is --------------------------------------------------------------------------------------------------
    def fileno(self):
        return -1 if self._description is None else self._description.fileno

    def detach(self):
        number = self.fileno()
        self._description = None
        return number

    def settimeout(self, value):
        if value is not None:
            value = float(value)
            if value < 0:
                raise ValueError('Timeout value out of range')
        self._timeout = value

    def gettimeout(self):
        return self._timeout

    def setblocking(self, flag):
        self._timeout = None if flag else 0.0

    def getblocking(self):
        return self._timeout != 0.0

    def setsockopt(self, level, option, value, length=None):
        self._live().options.set(level, option, value, length, self._description.fd)

    def getsockopt(self, level, option, length=0):
        if (level, option) == (socket.SOL_SOCKET, socket.SO_ERROR):
            return self._live().take_errno()
        if (level, option) == (socket.SOL_SOCKET, socket.SO_TYPE):
            return self._type
        if (level, option) == (socket.SOL_SOCKET, SO_ACCEPTCONN):
            return int(isinstance(self._live(), Listener))
        if level == socket.SOL_SOCKET and option in (socket.SO_DOMAIN, socket.SO_PROTOCOL):
            return self._family if option == socket.SO_DOMAIN else self._proto or PROTOCOLS.get(self._type, 0)
        return self._live().options.get(level, option, length)

    def getsockname(self):
        return self._live().local or self._bound or ('0.0.0.0', 0)

    def getpeername(self):
        peer = self._live().peer
        if peer is None:
            raise OSError(errno.ENOTCONN, os.strerror(errno.ENOTCONN))
        return peer

    def _live(self):
        if self._description is None:
            raise OSError(errno.EBADF, os.strerror(errno.EBADF))
        return self._description

    # -- making connections ------------------------------------------------------------------------------------------
    def bind(self, address):
        host, port = address[0], _port_of(address, 'bind')
        if self._bound is not None or self._live().local is not None:
            raise OSError(errno.EINVAL, os.strerror(errno.EINVAL))
        host = resolve(host, -1)[0] if host else '0.0.0.0'
        if not is_own_address(host):
            raise OSError(errno.EADDRNOTAVAIL, os.strerror(errno.EADDRNOTAVAIL))
        if port in machine.servers:
            raise OSError(errno.EADDRINUSE, os.strerror(errno.EADDRINUSE))
        self._bound = (host, port or free_port())

    def listen(self, _backlog=128):
        if isinstance(self._description, Listener):
            return
        if isinstance(self._description, Stream):
            raise OSError(errno.EINVAL, os.strerror(errno.EINVAL))
        host, port = self._bound or ('0.0.0.0', free_port())
        if port in machine.servers:
            raise OSError(errno.EADDRINUSE, os.strerror(errno.EADDRINUSE))
        self._description = Listener(host, port, self._live().fileno, self._description.options)

    def _accept(self):
        listener = self._live()
        if not isinstance(listener, Listener):
            raise OSError(errno.EINVAL, os.strerror(errno.EINVAL))
        self._until(lambda: listener.queue, listener)
        stream = listener.queue.popleft()
        return stream.fileno, stream.peer

    def connect(self, address):
        code = self._connect(address)
        if isinstance(code, OSError):
            raise code

    def connect_ex(self, address):
        try:
            failed = self._connect(address)
        except TimeoutError:
            return errno.EAGAIN
        return 0 if failed is None else failed.errno

    def _connect(self, address):
        if self.type == socket.SOCK_DGRAM:
            self._description.peer = tuple(address[:2])
            return None
        stream = self._live()
        if not isinstance(stream, Stream):
            host, port = address[0], _port_of(address, 'connect')
            addresses = resolve(host, deadline_of(self._timeout))
            if not addresses:
                raise socket.gaierror(socket.EAI_NONAME, 'Name or service not known')
            stream = self._description = Stream.dial(self._description, addresses[0], port)
        elif stream.connected:
            return OSError(errno.EISCONN, os.strerror(errno.EISCONN))
        if self._timeout == 0.0 and not stream.settled:
            return BlockingIOError(errno.EINPROGRESS, os.strerror(errno.EINPROGRESS))
        try:
            self._until(lambda: stream.settled, stream, limit=SEND_TIMEOUT)
        except BlockingIOError:
            return BlockingIOError(errno.EINPROGRESS, os.strerror(errno.EINPROGRESS))
        except TimeoutError:
            stream.give_up()
            raise
        return stream.take_error()

    # -- reading and writing -----------------------------------------------------------------------------------------
    def _until(self, ready, description, flags=0, limit=RECEIVE_TIMEOUT):
        """Blocks until `ready()` is true, for as long as this socket's timeout allows, or else its option `limit`."""
        if ready():
            return
        if self._timeout == 0.0 or flags & getattr(socket, 'MSG_DONTWAIT', 0x40):
            raise BlockingIOError(errno.EAGAIN, os.strerror(errno.EAGAIN))
        deadline = deadline_of(self._timeout or description.options.seconds_of(limit))
        while not ready():
            if not description.wait(deadline) and not ready():
                raise TimeoutError('timed out') if self._timeout else BlockingIOError(errno.EAGAIN, os.strerror(errno.EAGAIN))

    def _stream(self):
        stream = self._live()
        if not isinstance(stream, Stream):
            raise OSError(errno.ENOTCONN, os.strerror(errno.ENOTCONN))
        return stream

    def recv(self, size, flags=0):
        if self._type == socket.SOCK_DGRAM:
            self._until(lambda: False, self._description, flags)
        stream = self._stream()
        self._until(lambda: stream.readable, stream, flags)
        data = stream.take(size, peek=bool(flags & socket.MSG_PEEK))
        while flags & MSG_WAITALL and data and len(data) < size:
            self._until(lambda: stream.readable, stream, flags)
            more = stream.take(size - len(data))
            if not more:
                break
            data += more
        return data

    def recv_into(self, buffer, size=0, flags=0):
        view = memoryview(buffer).cast('B')
        data = self.recv(size or len(view), flags)
        view[:len(data)] = data
        return len(data)

    def recvfrom(self, size, flags=0):
        return self.recv(size, flags), None

    def recvmsg(self, size, _ancillary=0, flags=0):
        return self.recv(size, flags), [], 0, None

    def recvmsg_into(self, buffers, _ancillary=0, flags=0):
        views = [memoryview(buffer).cast('B') for buffer in buffers]
        data = self.recv(sum(map(len, views)), flags)
        done = 0
        for view in views:
            part = data[done:done + len(view)]
            view[:len(part)] = part
            done += len(part)
        return done, [], 0, None

    def recvfrom_into(self, buffer, size=0, flags=0):
        return self.recv_into(buffer, size, flags), None

    def send(self, data, flags=0):
        if self._type == socket.SOCK_DGRAM:
            raise OSError(errno.ENETUNREACH, 'Network is unreachable: UDP is not simulated, a service here speaks TCP')
        stream = self._live()
        if not isinstance(stream, Stream):
            raise BrokenPipeError(errno.EPIPE, os.strerror(errno.EPIPE))
        self._until(lambda: stream.writable, stream, flags, SEND_TIMEOUT)
        return stream.put(bytes(data))

    def sendall(self, data, flags=0):
        view = memoryview(data).cast('B')
        while len(view):
            view = view[self.send(view, flags):]

    def sendto(self, data, *_where):
        return self.send(data)

    def sendmsg(self, buffers, *_ancillary):
        return self.send(b''.join(bytes(buffer) for buffer in buffers))

    def shutdown(self, how):
        self._stream().shut(how)

    def close(self):
        description, self._description = self._description, None
        if description is not None and description.copies:
            description.copies -= 1
        elif description is not None:
            description.close(at_once=description.options.resets_on_close())

    def __del__(self):
        try:
            self.close()
        except Exception:
            pass  # the interpreter is ending


class Datagrams(Description):
    """A UDP socket, which reaches nobody here: sending raises an error, and no data arrives. Connecting reveals the machine's own address, for which many programs use it."""

    writable = True

    @property
    def local(self):
        return (machine.ip, 40_000) if self.peer else None

    @local.setter
    def local(self, value):
        pass


def _port_of(address, call):
    port = int(address[1])
    if not 0 <= port <= 65535:
        raise OverflowError(f'{call}(): port must be 0-65535.')
    return port


def dup(number):
    """Returns the same number for both copies. Closing the last one closes the socket."""
    machine.files[number].copies += 1
    return number


def setdefaulttimeout(value):
    global _default_timeout
    _default_timeout = None if value is None else float(value)


def getdefaulttimeout():
    return _default_timeout


def socketpair(family=-1, type=-1, proto=0):
    first, second = pair()
    return Socket(family, type, proto, first.fileno), Socket(family, type, proto, second.fileno)
