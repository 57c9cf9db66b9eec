"""Heads of requests and responses that do not fit into nginx's buffers."""

import socket

from observe import saw
from onnginx import reply, response_on, send, upstream


def handle(conn: socket.socket, head: str, _body: bytes) -> None:
    size = head.split()[1].rpartition('/')[2]
    reply(conn, headers=f'Set-Cookie: {"a" * int(size)}\r\n' if size.isdecimal() else '')


def status_of(path: str, *cookies: int) -> int:
    with send(f'GET {path}', ''.join(f'Cookie: {"a" * size}\r\n' for size in cookies)) as conn:
        return response_on(conn).status


upstream(1, handle)
for path in '/4000 /4100 /roomy/4100 /roomy/8200'.split():
    saw(path, status_of(path))
for cookies in ((4000,), (4100,), (3000, 3000), (3000, 3000, 3000)):
    saw(cookies, status_of('/', *cookies))
for length in (4000, 4100):
    saw(length, status_of('/' + 'a' * length))
