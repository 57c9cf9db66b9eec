"""What the options of a connection demand: valid values, and of the server a certain way to log in. The texts are libpq's."""

import re
import socket

from .options import OptionError, Values

CHOICES = {
    "channel_binding": "disable prefer require",
    "sslmode": "disable allow prefer require verify-ca verify-full",
    "sslnegotiation": "postgres direct",
    "sslcertmode": "disable allow require",
    "gssencmode": "disable prefer require",
    "min_protocol_version": "3.0 3.2 latest",
    "max_protocol_version": "3.0 3.2 latest",
    "target_session_attrs": "any read-write read-only primary standby prefer-standby",
    "load_balance_hosts": "disable random",
}
TLS_VERSIONS = ("tlsv1", "tlsv1.1", "tlsv1.2", "tlsv1.3")
KEEPALIVES = ("keepalives", "keepalives_idle", "keepalives_interval", "keepalives_count", "tcp_user_timeout")
# Values that a lab cannot honour. None stands for any.
MISSING = {
    "gssencmode": ("require",),
    "sslnegotiation": ("direct",),
    "min_protocol_version": ("3.2", "latest"),
    "scram_client_key": None,
    "scram_server_key": None,
}
METHODS = ("password", "md5", "gss", "sspi", "scram-sha-256", "oauth", "none")
# The server's requests to authenticate, by their codes.
REQUESTS = {
    0: ("none", "server did not complete authentication"),
    3: ("password", "server requested a cleartext password"),
    5: ("md5", "server requested a hashed password"),
    10: ("scram-sha-256", "server requested SASL authentication"),
}


def check_values(given: Values) -> None:
    values = {name: value.decode("utf-8", "replace") for name, value in given.items()}
    for name, choices in CHOICES.items():
        if name in values and values[name] not in choices.split():
            raise OptionError(f'invalid {name} value: "{values[name]}"\n')
    _check_tls(values)
    _allowed_methods(values.get("require_auth", ""))
    for name in KEEPALIVES:
        if name in values and not re.fullmatch(r"\s*[-+]?\d+\s*", values[name]):
            raise OptionError(f'invalid integer value "{values[name]}" for connection option "{name}"\n')
    for name, refused in MISSING.items():
        if name in values and (refused is None or values[name] in refused):
            raise OptionError(
                f'the connection option "{name}" is not supported with this value in a lab: leave it out\n'
            )


def _check_tls(values: dict[str, str]) -> None:
    mode = values["sslmode"]
    if values.get("sslrootcert") == "system" and mode != "verify-full":
        raise OptionError(f'weak sslmode "{mode}" may not be used with sslrootcert=system (use "verify-full")\n')
    if values["sslnegotiation"] == "direct" and mode in ("disable", "allow", "prefer"):
        advice = '(use "require", "verify-ca", or "verify-full")'
        raise OptionError(f'weak sslmode "{mode}" may not be used with sslnegotiation=direct {advice}\n')
    versions = {name: values.get(name, "TLSv1.3") for name in ("ssl_min_protocol_version", "ssl_max_protocol_version")}
    for name, version in versions.items():
        if version.lower() not in TLS_VERSIONS:
            raise OptionError(f'invalid "{name}" value: "{version}"\n')
    lowest, highest = (version.lower() for version in versions.values())
    if lowest > highest:
        raise OptionError("invalid SSL protocol version range\n")


def _allowed_methods(wanted: str) -> set[str]:
    """Reads `require_auth`: a list of methods, or of methods to refuse, each with a `!`."""
    parts = wanted.split(",") if wanted else []
    is_negative = not parts or parts[0].startswith("!")
    for part in parts:
        if part.startswith("!") != is_negative:
            own, others = ("negative ", "non-negative") if part.startswith("!") else ("", "negative")
            raise OptionError(f'{own}require_auth method "{part}" cannot be mixed with {others} methods\n')
        if part.removeprefix("!") not in METHODS:
            raise OptionError(f'invalid require_auth value: "{part.removeprefix("!")}"\n')
    named = {part.removeprefix("!") for part in parts}
    return set[str](METHODS) - named if is_negative else named


def objection(values: Values, request: int, has_authenticated: bool, is_encrypted: bool) -> str | None:
    """Returns why the client refuses a request of the server to authenticate. Request 0 says that no more will come."""
    if request == 0 and values.get("sslcertmode") == b"require":
        return "server did not request an SSL certificate"
    wanted = values.get("require_auth", b"").decode()
    if request in REQUESTS and not (request == 0 and has_authenticated):
        method, what = REQUESTS[request]
        if method not in _allowed_methods(wanted):
            return f'authentication method requirement "{wanted}" failed: {what}'
    if values.get("channel_binding") != b"require":
        return None
    if is_encrypted:
        return "channel binding is not supported in a lab: use channel_binding=prefer"
    return {
        0: "channel binding required, but server authenticated client without channel binding",
        10: "channel binding required, but SSL not in use",
    }.get(request, "channel binding required but not supported by server's authentication request")


def socket_options(values: Values) -> list[tuple[int, int, int]]:
    """The arguments of `setsockopt` with which libpq asks TCP to notice an unreachable server."""
    if int(values.get("keepalives", b"1")) == 0:
        return []
    options = (socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL, socket.TCP_KEEPCNT, socket.TCP_USER_TIMEOUT)
    numbers = (int(values.get(name, b"0")) for name in KEEPALIVES[1:])
    given = [(socket.IPPROTO_TCP, option, n) for option, n in zip(options, numbers, strict=True) if n > 0]
    return [(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1), *given]
