"""Options that change what a socket does, the values that they refuse, and the sockets that inherit them."""
import asyncio
import socket
import struct

from observe import failed, saw

TCP = socket.IPPROTO_TCP


def keepalive_of(sock):
    return sock.getsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE), sock.getsockopt(TCP, socket.TCP_KEEPIDLE)


server = socket.create_server(('127.0.0.1', 0))
for name, value in (('TCP_KEEPIDLE', 0), ('TCP_KEEPINTVL', 40_000), ('TCP_KEEPCNT', 128), ('TCP_USER_TIMEOUT', -1)):
    with failed(name):
        server.setsockopt(TCP, getattr(socket, name), value)
with failed('a timeout as a number'):
    server.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, 5)
server.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, True)
server.setsockopt(TCP, socket.TCP_KEEPIDLE, 30)
client = socket.create_connection(server.getsockname())
accepted, _ = server.accept()
saw('inherited', keepalive_of(accepted), keepalive_of(client))
saw([client.getsockopt(socket.SOL_SOCKET, option) for option in (socket.SO_DOMAIN, socket.SO_PROTOCOL)])
client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack('ll', 0, 50_000))
with failed('SO_RCVTIMEO'):
    client.recv(1)
client.setsockopt(socket.SOL_SOCKET, socket.SO_SNDTIMEO, struct.pack('qq', 0, 50_000))
with failed('SO_SNDTIMEO'):
    client.sendall(bytes(20_000_000))


async def main():
    async def reset(_reader, writer):
        sock = writer.get_extra_info('socket')
        saw('in asyncio', keepalive_of(sock))
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', 1, 0))
        await asyncio.sleep(0.05)
        writer.close()

    for listener in (await asyncio.start_server(reset, sock=server), await asyncio.start_server(reset, '127.0.0.1', 0, keep_alive=True)):
        reader, _writer = await asyncio.open_connection(*listener.sockets[0].getsockname())
        with failed('SO_LINGER'):
            await reader.read()
        listener.close()


asyncio.run(main())
