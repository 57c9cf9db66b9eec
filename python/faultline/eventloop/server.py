"""A listening port as an asyncio server."""

from asyncio import events

from ..core.machine import machine
from ..core.work import Work, of_context
from ..net.addresses import is_loopback
from .transport import PendingTransport, SimSocket, SimTransport


class SimServer(events.AbstractServer):
    def __init__(self, loop, protocol_factory, hosts, port, options=None):
        self._loop = loop
        self._factory = protocol_factory
        self._port = port
        self._is_own = all(map(is_loopback, hosts))  # only this machine can connect
        self._clients = set()
        self._waiters = []
        self.sockets = tuple(SimSocket(0, (host, port), None, options) for host in hosts)
        self._socket = self.sockets[0]
        self._serving = False
        self._open = True  # it has not been closed
        machine.servers[port] = self

    def accepted(self, fd, local, peer):
        """Called by the kernel."""
        machine.ends[fd] = PendingTransport(self._loop, fd)
        self._loop.call_soon(self._accept, fd, local, peer)

    def _accept(self, fd, local, peer):
        of_context.set(Work(fd))  # for tasks that a protocol starts once for all of its data
        protocol = self._factory()
        options = self._socket.known_options
        if options is not None:
            options.start_timers(fd)
        transport = SimTransport(self._loop, fd, protocol, local, peer, self, options)
        protocol.connection_made(transport)

    def _attach(self, transport):
        self._clients.add(transport)

    def _detach(self, transport):
        self._clients.discard(transport)
        if not self._open and not self._clients:
            self._wake()

    def _wake(self):
        waiters, self._waiters = self._waiters, []
        for waiter in waiters:
            if not waiter.done():
                waiter.set_result(None)

    def get_loop(self):
        return self._loop

    def is_serving(self):
        return self._serving

    def listen(self):
        if self._open and not self._serving:
            self._serving = True
            machine.emit('listen', self._port, 'loopback' if self._is_own else None)

    async def start_serving(self):
        self.listen()

    async def serve_forever(self):
        if not self._open:
            raise RuntimeError(f'server {self!r} is closed')
        self.listen()
        try:
            await self._loop.create_future()
        finally:
            self.close()
            await self.wait_closed()

    def close(self):
        if not self._open:
            return
        self._open = False
        self.sockets = ()
        machine.servers.pop(self._port, None)
        if self._serving:
            self._serving = False
            machine.emit('unlisten', self._port, None)
        if not self._clients:
            self._wake()

    def close_clients(self):
        for transport in list(self._clients):
            transport.close()

    def abort_clients(self):
        for transport in list(self._clients):
            transport.abort()

    async def wait_closed(self):
        if not self._open and not self._clients:
            return
        waiter = self._loop.create_future()
        self._waiters.append(waiter)
        await waiter
