"""Connecting: dialling one host after another, TLS, and the password."""

import os
import random
import socket
import time
from collections import deque
from collections.abc import Callable
from typing import Any, NamedTuple

from . import messages, passwords, requirements
from .channel import Address, Channel, ChannelError, addresses
from .error_text import describe
from .link import AWAITING_RESPONSE, BAD, MADE, OK, SSL_STARTUP, STARTED, Link
from .messages import read_fields
from .options import OptionError, Values, parse, password_from_file, with_defaults
from .result import NONFATAL_ERROR, PGresult

# PostgresPollingStatusType and PGTransactionStatusType of libpq.
POLL_FAILED, POLL_READING, POLL_WRITING, POLL_OK = range(4)
IDLE, ACTIVE, INTRANS, INERROR, UNKNOWN = range(5)
TRANSACTION = {b"I": IDLE, b"T": INTRANS, b"E": INERROR}
ENCRYPTED = (b"require", b"verify-ca", b"verify-full")
# Settings of the session that libpq takes from variables.
FROM_VARIABLES = {b"datestyle": "PGDATESTYLE", b"timezone": "PGTZ", b"geqo": "PGGEQO"}


class Notify(NamedTuple):
    relname: bytes
    be_pid: int
    extra: bytes


class Login(Link):
    Result: type[PGresult] = PGresult
    # Whether a backslash means something in the strings of the last server that has told. libpq quotes by it if it has no connection.
    has_old_strings = True

    def __init__(self, conninfo: bytes) -> None:
        self.notice_handler: Callable[[Any], None] | None = None
        self.notify_handler: Callable[[Any], None] | None = None
        self._values: Values = {}
        super().__init__()
        try:
            self._values = with_defaults(parse(conninfo))
            requirements.check_values(self._values)
            self._begin()
        except (OptionError, ChannelError) as error:
            self._fail(str(error))

    def _clear(self) -> None:
        super()._clear()
        self._notifies: deque[Notify] = deque()
        self._parameters: dict[bytes, bytes] = {}
        self._pid, self._key = 0, b""
        self._transaction = IDLE
        self._needs_password = self._used_password = False
        self._scram: passwords.Scram | None = None

    def _begin(self) -> None:
        self._hosts, failed = addresses(self._values)
        if self._values["load_balance_hosts"] == b"random":
            random.SystemRandom().shuffle(self._hosts)
        self._errors = "".join(failed)
        self._next_host()

    def _next_host(self) -> None:
        """Dials the next address that answers."""
        while self._hosts:
            self._address = self._hosts.pop(0)
            mode = self._values.get("sslmode", b"prefer")
            is_local = self._address.family == socket.AF_UNIX
            self._encryptions = (
                [False]
                if is_local or mode == b"disable"
                else [True]
                if mode in ENCRYPTED
                else [False, True]
                if mode == b"allow"
                else [True, False]
            )
            if self._dial():
                return
        raise ChannelError(self._errors)

    def _dial(self) -> bool:
        try:
            self._channel = Channel(self._address, requirements.socket_options(self._values))
        except ChannelError as error:
            self._errors += f"{self._address}{error}"
            return False
        self._status = STARTED
        return True

    def connect_poll(self) -> int:
        """Goes on with connecting. Returns what to wait for."""
        self._ensure_open()
        while self._status not in (OK, BAD):
            try:
                return self._advance()
            except ChannelError as error:
                self._retry(str(error))
        return POLL_OK if self._status == OK else POLL_FAILED

    def _retry(self, why: str) -> None:
        """Tries what is left: the same address with or without TLS, then the next one."""
        self._errors += f"{self._address}{why}"
        self._drop()
        was_refused = self._status >= AWAITING_RESPONSE
        self._status = STARTED
        self._forget_bytes()
        if was_refused and self._encryptions and self._dial():
            return
        try:
            if was_refused and self._values.get("target_session_attrs", b"any") == b"any":
                # The server has answered: another host would not know better.
                raise ChannelError(self._errors)
            self._next_host()
        except ChannelError as error:
            self._fail(str(error))

    def _advance(self) -> int:
        channel = self._channel
        assert channel is not None
        if self._status == STARTED:
            channel.settle()
            self._status = MADE
            if self._encryptions.pop(0):
                self._output += messages.INT32.pack(8) + messages.INT32.pack(messages.SSL_REQUEST)
                self._status = SSL_STARTUP
            else:
                self._introduce()
        elif self._status == SSL_STARTUP:
            if channel.tls is None and not self._encrypt(channel):
                return POLL_READING
            if channel.tls is not None:
                waits_for = channel.handshake()
                if waits_for:
                    return POLL_WRITING if waits_for == "write" else POLL_READING
                self._introduce()
        else:
            self._take_in(channel.receive())
            while self._status != OK and (found := self._next_message()) is not None:
                self._greeted(*found)
        if self._push():
            return POLL_WRITING
        return POLL_OK if self._status == OK else POLL_READING

    def _encrypt(self, channel: Channel) -> bool:
        """Reads whether the server speaks TLS. Returns whether it has answered."""
        said = channel.receive()
        if said == b"":
            return False
        if said[:1] == b"S":
            channel.encrypt(self._values)
        elif self._values.get("sslmode") in ENCRYPTED:
            self._status = STARTED
            raise ChannelError("server does not support SSL, but SSL was required\n")
        else:
            self._encryptions = []
            self._introduce()
        return True

    def _introduce(self) -> None:
        values = self._values
        said = {
            b"user": values["user"],
            b"database": values["dbname"],
            b"replication": values.get("replication"),
            b"options": values.get("options"),
            b"application_name": values.get("application_name") or values.get("fallback_application_name"),
            b"client_encoding": self._encoding_asked_for(),
        }
        said |= {
            name: os.environ[variable].encode()
            for name, variable in FROM_VARIABLES.items()
            if os.environ.get(variable, "default").lower() != "default"
        }
        self._output += messages.startup({name: value for name, value in said.items() if value})
        self._status = AWAITING_RESPONSE

    def _encoding_asked_for(self) -> bytes | None:
        encoding = self._values.get("client_encoding")
        return b"UTF8" if encoding == b"auto" else encoding

    def _greeted(self, code: int, body: bytes) -> None:
        if code == ord("R"):
            try:
                self._authenticate(messages.INT32.unpack_from(body)[0], body[4:])
            except passwords.ScramError as error:
                raise ChannelError(f"{error}\n") from None
        elif code == ord("K"):
            self._pid, self._key = messages.INT32.unpack_from(body)[0], body[4:]
        elif code == ord("E"):
            raise ChannelError(describe(read_fields(body)).decode("utf-8", "replace"))
        elif code == ord("Z"):
            self._expect_session(self._values.get("target_session_attrs", b"any").decode())
            self._status, self._transaction = OK, TRANSACTION[body]
            self._error = b""
        else:
            self._aside(code, body)

    def _expect_session(self, wanted: str) -> None:
        """Refuses a server of another kind than `target_session_attrs` asks for."""
        is_standby = self._parameters.get(b"in_hot_standby") == b"on"
        is_read_only = is_standby or self._parameters.get(b"default_transaction_read_only") == b"on"
        why = {
            "any": "",
            "prefer-standby": "",
            "read-write": "session is read-only" if is_read_only else "",
            "read-only": "" if is_read_only else "session is not read-only",
            "primary": "server is in hot standby mode" if is_standby else "",
            "standby": "" if is_standby else "server is not in hot standby mode",
        }[wanted]
        if why:
            raise ChannelError(f"{why}\n")

    def _authenticate(self, kind: int, body: bytes) -> None:
        if why := requirements.objection(
            self._values, kind, self._used_password, self._channel is not None and self._channel.tls is not None
        ):
            raise ChannelError(f"{why}\n")
        if kind in (3, 5, 10):
            self._password = self._find_password()
        if kind == 3:
            self._answer(self._password + b"\0")
        elif kind == 5:
            self._answer(passwords.salted_md5(self._password, self._values["user"], body) + b"\0")
        elif kind == 10:
            self._scram = passwords.Scram(self._password)
            self._answer(b"SCRAM-SHA-256\0" + messages.INT32.pack(len(self._scram.first)) + self._scram.first)
        elif kind == 11 and self._scram is not None:
            self._answer(self._scram.respond(body))
        elif kind == 12 and self._scram is not None:
            self._scram.verify(body)
        elif kind != 0:
            raise ChannelError(f"authentication method {kind} not supported\n")

    def _answer(self, body: bytes) -> None:
        self._output += messages.message(b"p", body)

    def _find_password(self) -> bytes:
        self._used_password = True
        password = self._values.get("password") or password_from_file(
            self._values, self._address.host, self._address.port
        )
        if not password:
            self._needs_password = True
            raise ChannelError("fe_sendauth: no password supplied\n")
        return password

    def finish_connecting(self) -> None:
        """Connects while the thread waits, for at most `connect_timeout` seconds a host."""
        try:
            limit = max(int(self._values.get("connect_timeout") or 0), 0)
        except ValueError:
            wrong = self._values["connect_timeout"].decode()
            return self._fail(f'invalid integer value "{wrong}" for connection option "connect_timeout"\n')
        limit = 2 if limit == 1 else limit
        step, deadline, address = POLL_WRITING, time.monotonic() + limit, self._first_address()
        while self._status not in (OK, BAD):
            if limit and address is not self._address:
                deadline, address = time.monotonic() + limit, self._address
            left = deadline - time.monotonic() if limit else None
            if left is not None and left <= 0 or not self._wait(step != POLL_WRITING, step == POLL_WRITING, left):
                self._status = STARTED
                self._retry("timeout expired\n")
                step = POLL_WRITING
            else:
                step = self.connect_poll()

    def _first_address(self) -> Address | None:
        return getattr(self, "_address", None)

    def _aside(self, code: int, body: bytes) -> None:
        """Handles what the server may say at any time."""
        if code == ord("S"):
            name, value, _ = body.split(b"\0", 2)
            self._parameters[name] = value
            if name == b"standard_conforming_strings":
                Login.has_old_strings = value == b"off"
        elif code == ord("A"):
            channel, extra, _ = body[4:].split(b"\0", 2)
            self._notifies.append(Notify(channel, messages.INT32.unpack_from(body)[0], extra))
        elif code == ord("N") and self.notice_handler:
            fields = read_fields(body)
            self._notice(self.Result(NONFATAL_ERROR, fields=fields, error_message=describe(fields)))

    def _notice(self, notice: PGresult) -> None:
        if self.notice_handler:
            self.notice_handler(notice)
