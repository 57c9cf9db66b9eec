"""The event loop's methods that open connections and ports on the simulated network."""

import asyncio
import errno
import socket

from ..core.addresses import is_address
from ..core.errors import NO_PROCESSES, NO_UNIX_SOCKETS
from ..core.machine import machine
from ..net.addresses import free_port, is_own_address, name_error
from .server import SimServer
from .tls_transport import connect_tls, serve_tls, tls_options
from .transport import PendingTransport, SimTransport


async def no_unix_sockets(*_args, **_options):
    raise OSError(errno.EAFNOSUPPORT, NO_UNIX_SOCKETS)


class Connections:
    """A mixin for the event loop."""

    async def getaddrinfo(self, host, port, *, family=0, type=0, proto=0, flags=0):
        if isinstance(host, bytes):
            host = host.decode('idna')
        number = int(port or 0)
        addresses = [host] if is_address(host) else await self._resolve(host or 'localhost')
        if not addresses:
            raise socket.gaierror(socket.EAI_NONAME, 'Name or service not known')
        return [(socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP, '', (address, number)) for address in addresses]

    async def _resolve(self, name):
        query = next(machine.resolve_ids)
        future = self.create_future()

        def resolved(addresses, error):
            if not future.done():
                if error:
                    future.set_exception(name_error(error))
                else:
                    future.set_result(addresses)
        machine.resolving[query] = resolved
        machine.emit('resolve', query, name)
        try:
            return await future
        finally:
            machine.resolving.pop(query, None)

    async def getnameinfo(self, sockaddr, flags=0):
        return sockaddr[0], str(sockaddr[1])

    async def create_connection(self, protocol_factory, host=None, port=None, *, ssl=None, sock=None, server_hostname=None,
                                ssl_handshake_timeout=None, ssl_shutdown_timeout=None, **_options):
        if host is not None or port is not None:
            if sock is not None:
                raise ValueError('host/port and sock can not be specified at the same time')
        elif sock is None:
            raise ValueError('host and port was not specified and no sock specified')
        if sock is not None:
            return self._adopt(protocol_factory, sock)
        tls = tls_options(ssl, host, server_hostname, ssl_handshake_timeout, ssl_shutdown_timeout)
        infos = await self.getaddrinfo(host, port)
        errors = []
        for *_, (address, number) in infos:
            try:
                return await self._connect(protocol_factory, address, number, tls)
            except OSError as error:
                errors.append(error)
        if len(errors) == 1:
            raise errors[0]
        raise OSError('Multiple exceptions: ' + ', '.join(str(error) for error in errors))

    async def _connect(self, protocol_factory, address, port, tls):
        fd = next(machine.fds)
        future = self.create_future()

        def connected(error, local, peer):
            if not future.done():
                if error is None:
                    future.set_result((local, peer))
                    # Data that arrives at the same instant as the connection is kept for its transport.
                    machine.ends[fd] = PendingTransport(self, fd)
                else:
                    future.set_exception(OSError(error.errno, f'Connect call failed {(address, port)}'))
        machine.connecting[fd] = connected
        machine.emit('connect', fd, f'{address}:{port}')
        try:
            local, peer = await future
        except asyncio.CancelledError:
            machine.ends.pop(fd, None)
            machine.emit('abort', fd, None)
            raise
        finally:
            machine.connecting.pop(fd, None)
        protocol = protocol_factory()
        if tls is not None:
            return await connect_tls(self, protocol, tls, lambda above: SimTransport(self, fd, above, local, peer)), protocol
        transport = SimTransport(self, fd, protocol, local, peer)
        protocol.connection_made(transport)
        return transport, protocol

    def _adopt(self, protocol_factory, sock):
        """Makes a transport for a connected socket. The transport owns the socket from now on, and gets the data that it has received."""
        stream = machine.files.get(sock.fileno())
        if stream is None or not stream.connected or stream.fd is None:
            raise ValueError(f'A Stream Socket was expected, got {sock!r}')
        received = stream.hand_over()
        sock.detach()
        protocol = protocol_factory()
        transport = SimTransport(self, stream.fd, protocol, stream.local, stream.peer, options=stream.options)
        protocol.connection_made(transport)
        for item in received:
            transport.receive(item)
        return transport, protocol

    async def connect_accepted_socket(self, protocol_factory, sock, *, ssl=None, **_options):
        if ssl is not None:
            raise NotImplementedError('TLS on an accepted socket is not simulated: pass ssl to create_server, or call start_tls')
        return self._adopt(protocol_factory, sock)

    async def subprocess_exec(self, *_args, **_options):
        raise OSError(errno.ENOSYS, f'asyncio: {NO_PROCESSES}')

    subprocess_shell = subprocess_exec
    create_unix_server = create_unix_connection = no_unix_sockets

    async def create_datagram_endpoint(self, *_args, **_options):
        raise OSError(errno.ENETUNREACH, 'Network is unreachable: UDP is not simulated, a service here speaks TCP')

    async def create_server(self, protocol_factory, host=None, port=None, *, sock=None, ssl=None, ssl_handshake_timeout=None,
                            ssl_shutdown_timeout=None, start_serving=True, keep_alive=None, **_options):
        if ssl is not None:
            protocol_factory = serve_tls(self, protocol_factory, ssl, ssl_handshake_timeout, ssl_shutdown_timeout)
        if host is not None or port is not None:
            if sock is not None:
                raise ValueError('host/port and sock can not be specified at the same time')
        elif sock is None:
            raise ValueError('Neither host/port nor sock were specified')
        options = None
        if sock is not None:
            options = machine.files[sock.fileno()].options
            host, port = sock.getsockname()[:2]
            if port in machine.servers:
                sock.close()  # it is already listening; from now on the server does
        hosts = [await self._own_address(name) for name in ([host] if host is None or isinstance(host, str) else host)]
        number = int(port or 0) or free_port()
        if number in machine.servers:
            raise OSError(errno.EADDRINUSE, f"error while attempting to bind on address ('{hosts[0]}', {number}): address already in use")
        server = SimServer(self, protocol_factory, hosts, number, options)
        if keep_alive and sock is None:
            server.sockets[0].setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        if start_serving:
            server.listen()
        return server

    async def _own_address(self, host):
        """Returns the address to which a server binds. It has to be an address of this machine, or a name that has one."""
        if not host:
            return '0.0.0.0'
        address = host if is_address(host) else (await self.getaddrinfo(host, 0))[0][4][0]
        if not is_own_address(address):
            raise OSError(f"could not bind on any address out of [('{address}', 0)]")
        return address
