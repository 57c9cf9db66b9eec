"""Writes DER (ITU-T X.690), and reads and writes PEM (RFC 7468). Bad input raises ValueError."""

import base64
import re
from typing import NamedTuple

from faultline.tls.der import BIT_STRING, INTEGER, OCTET_STRING, OID, SEQUENCE

NULL = b"\x05\x00"
BLOCK = re.compile(rb"-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \1-----", re.DOTALL)
HEADER = re.compile(rb"^([\w-]+): *(\S+)", re.MULTILINE)


def element(tag: int, body: bytes) -> bytes:
    size = len(body).to_bytes((len(body).bit_length() + 7) // 8 or 1)
    return bytes([tag] if len(body) < 0x80 else [tag, 0x80 + len(size)]) + size + body


def sequence(*items: bytes) -> bytes:
    return element(SEQUENCE, b"".join(items))


def integer(value: int) -> bytes:
    return element(INTEGER, value.to_bytes(value.bit_length() // 8 + 1))


def octets(data: bytes) -> bytes:
    return element(OCTET_STRING, data)


def bits(data: bytes) -> bytes:
    return element(BIT_STRING, b"\0" + data)


def oid(dotted: str) -> bytes:
    first, second, *rest = map(int, dotted.split("."))
    body = [
        number >> shift & 0x7F | (0x80 if shift else 0)
        for number in (40 * first + second, *rest)
        for shift in reversed(range(0, number.bit_length() or 1, 7))
    ]
    return element(OID, bytes(body))


class Block(NamedTuple):
    label: str
    data: bytes
    headers: dict[str, str]


def read_pem(text: bytes, *labels: str) -> list[Block]:
    """Returns the blocks that have one of the labels: at least one."""
    blocks = [
        Block(
            label.decode(),
            base64.b64decode(b"".join(HEADER.sub(b"", body).split()), validate=True),
            {name.decode(): value.decode() for name, value in HEADER.findall(body)},
        )
        for label, body in BLOCK.findall(text)
        if label.decode() in labels
    ]
    if not blocks:
        raise ValueError(f"Unable to load PEM file: it has no BEGIN/END delimiters for a {labels[0].lower()}")
    return blocks


def write_pem(label: str, data: bytes, headers: str = "") -> bytes:
    lines = re.sub(".{1,64}", "\\g<0>\n", base64.b64encode(data).decode())
    return f"-----BEGIN {label}-----\n{headers}{lines}-----END {label}-----\n".encode()
