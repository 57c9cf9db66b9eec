"""A connection's socket: the addresses of the server, connecting to one, and TLS."""

import errno
import os
import socket
import ssl
from collections.abc import Sequence
from typing import Any, NamedTuple

from .error_text import LOST
from .options import Values

SOCKETS = "/var/run/postgresql"
CHUNK = 1 << 18
WOULD_BLOCK = (errno.EINPROGRESS, errno.EAGAIN, errno.EWOULDBLOCK)


class ChannelError(Exception):
    """The server cannot be reached, or no longer. The text is libpq's."""


class Address(NamedTuple):
    family: int
    to: Any
    # How the program names the server; shown in errors.
    host: str
    port: str

    @property
    def ip(self) -> str:
        return "" if self.family == socket.AF_UNIX else str(self.to[0])

    def __str__(self) -> str:
        if self.family == socket.AF_UNIX:
            return f'connection to server on socket "{self.to}" failed: '
        known = "" if self.host == self.ip else f" ({self.ip})"
        return f'connection to server at "{self.host}"{known}, port {self.port} failed: '


def addresses(values: Values) -> tuple[list[Address], list[str]]:
    """Resolves the hosts of the options, of which there may be several. Also returns the errors of those that have no address."""
    hosts, numbers, ports = (values.get(name, b"").decode().split(",") for name in ("host", "hostaddr", "port"))
    count = len(numbers) if numbers != [""] else len(hosts)
    if numbers != [""] and hosts != [""] and len(hosts) != len(numbers):
        raise ChannelError(f"could not match {len(hosts)} host names to {len(numbers)} hostaddr values\n")
    if len(ports) not in (1, count):
        raise ChannelError(f"could not match {len(ports)} port numbers to {count} hosts\n")
    found: list[Address] = []
    failed: list[str] = []
    for i in range(count):
        number, port = numbers[i] if numbers != [""] else "", ports[i if len(ports) > 1 else 0] or "5432"
        host = number or hosts[i]
        if not port.isdigit() or not 0 < int(port) < 65536:
            raise ChannelError(
                f'invalid port number: "{port}"\n'
                if port.lstrip("-").isdigit()
                else f'invalid integer value "{port}" for connection option "port"\n'
            )
        if not host or host.startswith(("/", "@")):
            found.append(Address(socket.AF_UNIX, f"{host or SOCKETS}/.s.PGSQL.{port}", host, port))
            continue
        try:
            resolved = socket.getaddrinfo(host, int(port), type=socket.SOCK_STREAM)
        except socket.gaierror as error:
            what = (
                f'could not parse network address "{host}"'
                if number
                else f'could not translate host name "{host}" to address'
            )
            failed.append(f"{what}: {error.strerror}\n")
        else:
            found += (Address(family, to, host, port) for family, _, _, _, to in resolved)
    return found, failed


class Channel:
    """A non-blocking socket to one address."""

    def __init__(self, address: Address, options: Sequence[tuple[int, int, int]] = ()) -> None:
        self.address = address
        self.tls: ssl.SSLSocket | None = None
        try:
            self.socket = socket.socket(address.family, socket.SOCK_STREAM)
            self.socket.setblocking(False)
            if address.family != socket.AF_UNIX:
                self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                for option in options:
                    self.socket.setsockopt(*option)
            code = self.socket.connect_ex(address.to)
        except OSError as error:
            # A sandbox has no sockets in files, so no server listens on one.
            code = errno.ENOENT if address.family == socket.AF_UNIX else error.errno or errno.ECONNREFUSED
        if code != 0 and code not in WOULD_BLOCK:
            self._refuse(code)

    def _refuse(self, code: int) -> None:
        self.close()
        if self.address.family == socket.AF_UNIX:
            hint = "\n\tIs the server running locally and accepting connections on that socket?"
        else:
            hint = "\n\tIs the server running on that host and accepting TCP/IP connections?"
        raise ChannelError(os.strerror(code) + (hint if code in (errno.ECONNREFUSED, errno.ENOENT) else "") + "\n")

    def settle(self) -> None:
        """Raises the error with which connecting has ended, if any."""
        code = self.socket.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
        if code:
            self._refuse(code)

    def encrypt(self, values: Values) -> None:
        """Prepares TLS. `handshake` follows."""
        mode, authorities = (
            values.get("sslmode", b""),
            os.path.expanduser(values.get("sslrootcert", b"~/.postgresql/root.crt").decode()),
        )
        for name in ("sslcrl", "sslcrldir", "sslpassword", "sslkeylogfile", "ssl_max_protocol_version"):
            if name in values:
                raise ChannelError(f'the connection option "{name}" is not supported in a lab: leave it out\n')
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = mode == b"verify-full"
        if mode in (b"verify-ca", b"verify-full") or (mode == b"require" and os.path.exists(authorities)):
            if authorities != "system" and not os.path.exists(authorities):
                raise ChannelError(
                    f'root certificate file "{authorities}" does not exist\nEither provide the file, use the system\'s trusted roots with '
                    "sslrootcert=system, or change sslmode to disable server certificate verification.\n"
                )
            if authorities == "system":
                context.load_default_certs()
            else:
                context.load_verify_locations(authorities)
        else:
            context.verify_mode = ssl.CERT_NONE
        if values.get("sslcert") and values.get("sslcertmode") != b"disable":
            context.load_cert_chain(values["sslcert"].decode(), values.get("sslkey", b"").decode() or None)
        self.socket = self.tls = context.wrap_socket(
            self.socket, server_hostname=self.address.host, do_handshake_on_connect=False
        )

    def handshake(self) -> str:
        """Goes on with the handshake. Returns what it waits for: 'read', 'write' or ''."""
        assert self.tls is not None
        try:
            self.tls.do_handshake()
        except ssl.SSLWantReadError:
            return "read"
        except ssl.SSLWantWriteError:
            return "write"
        except (ssl.SSLError, OSError) as error:
            raise ChannelError(f"SSL error: {getattr(error, 'reason', None) or error}\n") from None
        return ""

    def receive(self) -> bytes:
        """Returns what has arrived, or b'' if nothing has."""
        try:
            data = self.socket.recv(CHUNK)
        except BlockingIOError, ssl.SSLWantReadError, ssl.SSLWantWriteError:
            return b""
        except ssl.SSLError:
            raise ChannelError("SSL connection has been closed unexpectedly\n") from None
        except OSError as error:
            if error.errno in (errno.ECONNRESET, errno.EPIPE):
                raise ChannelError(LOST) from None
            raise ChannelError(f"could not receive data from server: {os.strerror(error.errno or 0)}\n") from None
        if not data:
            raise ChannelError("SSL connection has been closed unexpectedly\n" if self.tls else LOST)
        # TLS may hold more than the socket shows.
        while self.tls is not None and self.tls.pending():
            data += self.socket.recv(CHUNK)
        return data

    def send(self, data: bytes | bytearray) -> int:
        """Returns how many bytes the network has taken. A failure is no error here: the next `receive` knows the reason."""
        try:
            return self.socket.send(data)
        except BlockingIOError, ssl.SSLWantReadError, ssl.SSLWantWriteError:
            return 0
        except OSError:
            return len(data)

    def close(self) -> None:
        if hasattr(self, "socket"):
            self.socket.close()
