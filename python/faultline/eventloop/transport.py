"""The simulated network's TCP connections as asyncio transports, and the sockets for which libraries ask them."""

import asyncio
import collections
import contextvars
import errno
import os
import socket
from asyncio import constants, transports

from ..core.machine import machine, send
from ..core.work import work_of
from ..net.descriptors import FIRST_OF_TRANSPORTS, HIGH_WATER, PIPE
from ..net.socket_options import NO_DELAY, SocketOptions

LOW_WATER = 16 * 1024
# How much a socket accepts for a reader that does not read, before the peer has to wait.
RECEIVE_BUFFER = 64 * 1024


class SimSocket:
    """The result of `get_extra_info('socket')`, like asyncio's TransportSocket. It has names and options, but cannot read or write."""

    family = socket.AF_INET
    type = socket.SOCK_STREAM
    proto = socket.IPPROTO_TCP

    def __init__(self, fd, local, peer, inherited=None):
        self.fd = fd
        self._local = local
        self._peer = peer
        self._inherited = inherited  # the options of the listener or socket that it comes from
        self._options = None  # created on first use

    def fileno(self):
        return FIRST_OF_TRANSPORTS + self.fd

    def getsockname(self):
        return self._local

    def getpeername(self):
        if self._peer is None:
            raise OSError(errno.ENOTCONN, os.strerror(errno.ENOTCONN))
        return self._peer

    @property
    def options(self):
        if self._options is None:
            self._options = SocketOptions(self._inherited)
            if self._peer is not None:
                self._options.set(*NO_DELAY, 1)  # as in asyncio
        return self._options

    @property
    def known_options(self):
        """Its options, or None if nobody has set any."""
        return self._options or self._inherited

    def setsockopt(self, level, option, value, length=None):
        self.options.set(level, option, value, length, None if self._peer is None else self.fd)

    def getsockopt(self, level, option, length=0):
        return self.options.get(level, option, length)

    def get_inheritable(self):
        return False

    def settimeout(self, value):
        if value != 0:
            raise ValueError('settimeout(): only 0 timeout is allowed on transport sockets')

    def gettimeout(self):
        return 0

    def setblocking(self, flag):
        if flag:
            raise ValueError('setblocking(): transport sockets cannot be blocking')

    def shutdown(self, how):
        if how in (socket.SHUT_WR, socket.SHUT_RDWR):
            machine.emit('shutdown', self.fd, None)


class SimTransport(transports._FlowControlMixin, transports.Transport):
    """One end of a connection. The kernel has the bytes in flight; this object has only those that the program has not read yet."""

    _start_tls_compatible = True
    _sendfile_compatible = constants._SendfileMode.FALLBACK
    _protocol_paused = property(lambda self: self._writing_paused)

    def __init__(self, loop, fd, protocol, local, peer, server=None, options=None):
        self._socket = SimSocket(fd, local, peer, options)
        transports.Transport.__init__(self, {'socket': self._socket, 'sockname': local, 'peername': peer})
        self._loop = loop
        self._fd = fd
        self._protocol = protocol
        self._server = server
        self._context = contextvars.copy_context()
        self._work = work_of(fd)
        self._closing = False
        self._closed = False
        self._eof_written = False
        self._reading = True
        self._held = collections.deque()
        self._held_size = 0
        self._stopped = False  # the kernel knows that the buffer is full
        self._at_end = False  # the peer has sent its last byte
        self._broken = False  # the peer has gone since, which only a write would notice
        self._closes_when_drained = False
        self._written = 0  # bytes written since the kernel last reported that the pipe had drained
        self._writing_paused = False
        self._high, self._low = HIGH_WATER, LOW_WATER
        machine.ends[fd] = self
        if server is not None:
            server._attach(self)

    def __repr__(self):
        state = 'closed' if self._closed else 'closing' if self._closing else 'open'
        return f'<SimTransport fd={self._fd} {state}>'

    # -- protocol and state ------------------------------------------------------------------------------------------
    def set_protocol(self, protocol):
        self._protocol = protocol

    def get_protocol(self):
        return self._protocol

    def is_closing(self):
        return self._closing

    def is_reading(self):
        return self._reading and not self._closing

    @property
    def readable(self):
        """Whether a read would return at once, because there are bytes or the peer has gone."""
        return bool(self._held) or self._at_end or self._closed

    # -- reading -----------------------------------------------------------------------------------------------------
    def pause_reading(self):
        if not self._closing:
            self._reading = False

    def resume_reading(self):
        if self._closing or self._reading:
            return
        self._reading = True
        if self._held:
            self._loop.call_soon(self._deliver_held, context=self._context)

    def _deliver_held(self):
        while self._held and self._reading and not self._closed:
            item = self._held.popleft()
            self._held_size -= len(item or b'')
            self._take(item)
        if self._stopped and self._held_size == 0 and not self._closing:
            self._stopped = False
            machine.emit('resume', self._fd, None)

    def receive(self, item):
        """Called by the kernel with bytes, or with None for the end of the peer's stream."""
        if self._reading and not self._held:
            self._loop.call_soon(self._receive, item, context=self._context)
        else:
            self._hold(item)

    def _receive(self, item):
        if self._closed or (self._closing and item is not None):
            return
        if self._held or not self._reading:
            self._hold(item)
        else:
            self._take(item)

    def _hold(self, item):
        self._held.append(item)
        self._held_size += len(item or b'')
        if self._held_size > RECEIVE_BUFFER and not self._stopped and not self._closing:
            self._stopped = True
            machine.emit('pause', self._fd, None)

    def _take(self, item):
        protocol, work = self._protocol, self._work
        if work is not None:
            if item is None:
                work.leave()
            else:
                work.go_on()
        try:
            if item is None:
                self._at_end = True
                if not protocol.eof_received():
                    self.close()
            elif isinstance(protocol, asyncio.BufferedProtocol):
                self._feed_buffered(protocol, item)
            else:
                protocol.data_received(item)
        except (SystemExit, KeyboardInterrupt):
            raise
        except Exception as error:
            self._fatal(error, 'Fatal error: protocol.data_received() call failed.')

    @staticmethod
    def _feed_buffered(protocol, item):
        while item:
            buffer = protocol.get_buffer(len(item))
            count = min(len(buffer), len(item))
            buffer[:count] = item[:count]
            protocol.buffer_updated(count)
            item = item[count:]

    # -- writing -----------------------------------------------------------------------------------------------------
    def write(self, data):
        if self._eof_written:
            raise RuntimeError('Cannot call write() after write_eof()')
        if self._closing or not data:
            return
        if self._broken:
            self.reset(BrokenPipeError(errno.EPIPE, os.strerror(errno.EPIPE)))
            return
        data = bytes(data)
        send(self._fd, data)
        self._written += len(data)
        if self._written > PIPE + self._high and not self._writing_paused:
            self._writing_paused = True
            machine.emit('drain', self._fd, None)
            self._protocol.pause_writing()

    def writelines(self, lines):
        self.write(b''.join(lines))

    def drained(self):
        self._written = 0
        if self._writing_paused:
            self._writing_paused = False
            self._loop.call_soon(self._protocol.resume_writing, context=self._context)
        if self._closes_when_drained:
            self._closes_when_drained = False
            self._close_now()

    def get_write_buffer_size(self):
        return self._written if self._writing_paused else 0

    def get_write_buffer_limits(self):
        return self._low, self._high

    def set_write_buffer_limits(self, high=None, low=None):
        if high is None:
            high = HIGH_WATER if low is None else 4 * low
        self._high, self._low = high, high // 4 if low is None else low

    def can_write_eof(self):
        return True

    def write_eof(self):
        if self._closing or self._eof_written:
            return
        self._eof_written = True
        machine.emit('shutdown', self._fd, None)

    # -- the end -----------------------------------------------------------------------------------------------------
    def close(self):
        if self._closing:
            return
        self._closing = True
        if self._writing_paused:
            self._closes_when_drained = True
        else:
            self._close_now()

    def _close_now(self):
        # If there are unread bytes, the system sends a reset, as on Linux.
        self._close_socket(at_once=self._held_size > 0)
        self._loop.call_soon(self._lost, None, context=self._context)

    def _close_socket(self, at_once=False):
        options = self._socket.known_options
        machine.emit('abort' if at_once or (options and options.resets_on_close()) else 'close', self._fd, None)

    def abort(self):
        if self._closed:
            return
        if not self._closing or self._closes_when_drained:
            self._closes_when_drained = False
            # asyncio closes the socket at once. The kernel still sends what was written before.
            self._close_socket()
        self._closing = True
        self._loop.call_soon(self._lost, None, context=self._context)

    def _force_close(self, error):
        """Called by asyncio's TLS to end a connection that it cannot continue."""
        if not self._closing:
            self._close_socket()
        self.reset(error)

    def reset(self, error):
        """Handles the loss of the connection."""
        if self._work is not None:
            self._work.leave()
        if self._at_end and not self._closing and not self._broken:
            self._broken = True  # the program no longer reads, so it notices only when it writes
            if not self._writing_paused:
                return
            error = BrokenPipeError(errno.EPIPE, os.strerror(errno.EPIPE))  # it is about to write, because bytes are waiting
        self._closing = True
        self._loop.call_soon(self._lost, error, context=self._context)

    def _fatal(self, error, message):
        self._loop.call_exception_handler(
            {'message': message, 'exception': error, 'transport': self, 'protocol': self._protocol})
        self.abort()

    def _lost(self, error):
        if self._closed:
            return
        self._closed = True
        machine.ends.pop(self._fd, None)
        try:
            self._protocol.connection_lost(error)
        finally:
            if self._server is not None:
                self._server._detach(self)


class PendingTransport:
    """Takes the place of a transport that is created in the loop's next turn, and passes on everything that arrives before."""

    def __init__(self, loop, fd):
        self._loop = loop
        self._fd = fd
        self.readable = False

    def _later(self, what, *args):
        end = machine.ends.get(self._fd)
        if end is not None and end is not self:
            getattr(end, what)(*args)

    def receive(self, item):
        self._loop.call_soon(self._later, 'receive', item)

    def reset(self, error):
        self._loop.call_soon(self._later, 'reset', error)

    def drained(self):
        self._loop.call_soon(self._later, 'drained')
