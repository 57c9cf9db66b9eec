"""Reads DER (ITU-T X.690), for the `ssl` module and for python/cryptography. Bad input raises ValueError.

OpenSSL accepts padded lengths and integers, and bytes after a certificate. `cryptography` does not: it reads strictly.
"""

from typing import NamedTuple

BOOLEAN, INTEGER, BIT_STRING, OCTET_STRING, OID, SEQUENCE, SET = 0x01, 0x02, 0x03, 0x04, 0x06, 0x30, 0x31
UTF8_STRING, BMP_STRING = 0x0C, 0x1E


class Element(NamedTuple):
    tag: int
    body: bytes
    # With its tag and length.
    raw: bytes
    is_strict: bool

    def expect(self, tag: int) -> Element:
        if self.tag != tag:
            raise _error(f"tag {self.tag:#x} where {tag:#x} was expected")
        return self

    def children(self, tag: int = SEQUENCE) -> list[Element]:
        return read_elements(self.expect(tag).body, self.is_strict)

    def integer(self) -> int:
        value = int.from_bytes(self.expect(INTEGER).body, signed=True)
        # No key or signature may be negative.
        if self.is_strict and (value < 0 or len(self.body) != value.bit_length() // 8 + 1):
            raise _error("invalid integer")
        return value

    def bits(self) -> bytes:
        """Returns the content of a BIT STRING with whole bytes."""
        return self.expect(BIT_STRING).body[1:]

    def oid(self) -> str:
        numbers, value = [], 0
        for byte in self.expect(OID).body:
            value = value << 7 | byte & 0x7F
            if not byte & 0x80:
                numbers.append(value)
                value = 0
        if not numbers:
            raise _error("an empty object identifier")
        first = min(numbers[0] // 40, 2)
        return ".".join(map(str, [first, numbers[0] - 40 * first, *numbers[1:]]))

    def text(self) -> str:
        is_utf8 = self.is_strict or self.tag == UTF8_STRING
        encoding = "utf-16-be" if self.tag == BMP_STRING else "utf-8" if is_utf8 else "latin-1"
        return self.body.decode(encoding, "strict" if self.is_strict else "replace")


def parse(data: bytes, tag: int = SEQUENCE) -> Element:
    """Returns the first element, and ignores what follows it."""
    return _read_element(data, 0, False).expect(tag)


def parse_strictly(data: bytes) -> Element:
    found = read_elements(data, True)
    if len(found) != 1:
        raise _error("there must be exactly one value")
    return found[0]


def read_elements(data: bytes, is_strict: bool = False) -> list[Element]:
    found: list[Element] = []
    at = 0
    while at < len(data):
        found.append(_read_element(data, at, is_strict))
        at += len(found[-1].raw)
    return found


def _read_element(data: bytes, at: int, is_strict: bool) -> Element:
    length, start = int.from_bytes(data[at + 1 : at + 2]), at + 2
    is_padded = False
    if length & 0x80:
        start += length & 0x7F
        length = int.from_bytes(data[at + 2 : start])
        is_padded = length < 0x80 or data[at + 2] == 0
    end = start + length
    if end > len(data) or (is_strict and is_padded):
        raise _error("invalid length")
    return Element(data[at], data[start:end], data[at:end], is_strict)


def _error(problem: str) -> ValueError:
    return ValueError(f"ASN.1 parsing error: {problem}")
