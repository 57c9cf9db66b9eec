"""Installs the simulated network in `socket` and `select`."""

import _socket
import fcntl
import importlib
import select
import selectors
import socket

from ..core.machine import machine
from ..tls.install import install as install_tls
from .addresses import getaddrinfo, gethostbyaddr, gethostbyname, gethostbyname_ex
from .control import control
from .polling import EPOLL, Epoll, Poll, select_
from .socket_options import LINUX
from .sockets import Socket, dup, getdefaulttimeout, setdefaulttimeout, socketpair


def install() -> None:
    """Installs it, and loads the modules that build on these two again."""
    _socket.socket = _socket.SocketType = Socket
    for name, value in LINUX.items():
        if not hasattr(_socket, name):
            setattr(_socket, name, value)
    for function in (getaddrinfo, gethostbyname, gethostbyname_ex, gethostbyaddr, getdefaulttimeout, setdefaulttimeout, socketpair, dup):
        setattr(_socket, function.__name__, function)
    _socket.getnameinfo = lambda address, _flags: (address[0], str(address[1]))
    _socket.gethostname = lambda: machine.name
    _socket.close = lambda number: machine.files[number].close()
    fcntl.fcntl = control
    select.poll, select.select, select.epoll = Poll, select_, Epoll
    for name, value in EPOLL.items():
        setattr(select, name, value)
    importlib.reload(socket)
    importlib.reload(selectors)
    install_tls()
