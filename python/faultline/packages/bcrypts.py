"""`bcrypt`, implemented in JavaScript (src/process/bcrypt.ts). Its hashes equal those of the package."""

import base64
import hmac
import operator
import os
import re
import sys
import types
from typing import NoReturn

from ..core.machine import machine

__version__ = "4.3.0"
__about__ = types.SimpleNamespace(__version__=__version__)  # passlib reads the version there

USUAL_LETTERS = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"
OWN_LETTERS = b"./" + USUAL_LETTERS[:-2]
OWN, USUAL = bytes.maketrans(USUAL_LETTERS, OWN_LETTERS), bytes.maketrans(OWN_LETTERS, USUAL_LETTERS)
# The last letter of a salt holds two bits. The package refuses any further ones.
SALT = re.compile(rb"\$*(2[abxy])\$+(\+?\d+)\$+([./A-Za-z0-9]{21}[.Oeu])[^$]*\$*")
MOST = 72
# With this, passlib tests how long passwords are treated.
PASSLIB_PROBE = (b"0123456789" * 26)[:255]

# The release that a project asks for. Without one, the stand-in is like 4.3, but lets passlib find its version.
_release: tuple[int, ...] | None = None
_has_told_of_length = False


def follow(version: str) -> None:
    global _release, __version__, __about__
    _release, __version__ = tuple(map(int, version.split("."))), version
    __about__.__version__ = version
    if _release >= (4, 1):
        del __about__


def gensalt(rounds: int | None = 12, prefix: bytes = b"2b") -> bytes:
    rounds = 12 if rounds is None else operator.index(rounds)
    if not 0 <= rounds < 2**16:
        raise OverflowError("out of range integral type conversion attempted")
    _check_bytes(prefix=prefix)
    if prefix not in (b"2a", b"2b"):
        raise ValueError("Supported prefixes are b'2a' or b'2b'")
    if not 4 <= rounds <= 31:
        raise ValueError("Invalid rounds")
    return b"$%s$%02d$%s" % (prefix, rounds, _encode(os.urandom(16)))


def hashpw(password: bytes, salt: bytes) -> bytes:
    _check_text("hashing", password, salt)
    _check_bytes(password=password, salt=salt)
    if _release and _release >= (5,) and len(password) > MOST:
        advice = f"truncate manually if necessary (e.g. my_password[:{MOST}])"
        raise ValueError(f"password cannot be longer than {MOST} bytes, {advice}")
    if _release and _release < (4,) and b"\0" in password:
        raise ValueError("password may not contain NUL bytes")
    match = SALT.fullmatch(salt)
    if match is None or not 4 <= int(match[2]) <= 31:
        raise ValueError("Invalid salt")
    if _release is None and len(password) > MOST and password != PASSLIB_PROBE:
        _tell_of_length()
    grain, rounds = base64.b64decode(match[3].translate(USUAL) + b"=="), int(match[2])
    found = machine.host.keys.bcrypt((password[:MOST] + b"\0")[:MOST], grain, rounds)
    return b"$%s$%02d$%s%s" % (match[1], rounds, match[3], _encode(found.to_bytes()))


def checkpw(password: bytes, hashed_password: bytes) -> bool:
    _check_text("checking", password, hashed_password)
    _check_bytes(password=password, hashed_password=hashed_password)
    return hmac.compare_digest(hashpw(password, hashed_password), hashed_password)


def kdf(password: bytes, salt: bytes, desired_key_bytes: int, rounds: int, ignore_few_rounds: bool = False) -> NoReturn:
    raise NotImplementedError("bcrypt.kdf: use hashlib.scrypt, or argon2")


def _check_text(doing: str, *values: object) -> None:
    if _release and _release < (4, 1) and any(isinstance(value, str) for value in values):
        raise TypeError(f"Strings must be encoded before {doing}")


def _check_bytes(**arguments: object) -> None:
    for name, value in arguments.items():
        if not isinstance(value, bytes):
            raise TypeError(f"argument '{name}': '{type(value).__name__}' object cannot be converted to 'PyBytes'")


def _tell_of_length() -> None:
    global _has_told_of_length
    if not _has_told_of_length:
        _has_told_of_length = True
        message = f"bcrypt: a lab has version {__version__}, which ignores all but the first {MOST} bytes of a password"
        print(f"{message}. Version 5 raises ValueError instead: refuse or shorten such passwords.", file=sys.stderr)


def _encode(value: bytes) -> bytes:
    return base64.b64encode(value).rstrip(b"=").translate(OWN)
