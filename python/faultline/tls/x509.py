"""Reads the structure of an X.509 certificate (RFC 5280), for the `ssl` module and for python/cryptography."""

from datetime import UTC, datetime
from typing import NamedTuple

from . import der

VERSION, EXTENSIONS, UTC_TIME = 0xA0, 0xA3, 0x17


class Fields(NamedTuple):
    # The bytes that the signature covers.
    signed: bytes
    algorithm: str
    signature: bytes
    version: int
    serial: int
    issuer: der.Element
    subject: der.Element
    not_before: datetime
    not_after: datetime
    key: der.Element
    # By OID: whether the extension is critical, and its DER.
    extensions: dict[str, tuple[bool, bytes]]


def read_fields(certificate: der.Element) -> Fields:
    """Raises ValueError if the structure is not that of a certificate."""
    signed, algorithm, signature = certificate.children()
    (oid, *_parameters), (first, *parts) = algorithm.children(), signed.children()
    if first.tag == VERSION:
        (version,) = (number.integer() + 1 for number in first.children(VERSION))
    else:
        version, parts = 1, [first, *parts]
    serial, _algorithm, issuer, validity, subject, key, *optional = parts
    not_before, not_after = map(_read_time, validity.children())
    return Fields(
        signed=signed.raw,
        algorithm=oid.oid(),
        signature=signature.bits(),
        version=version,
        # Some authorities have issued negative serial numbers.
        serial=int.from_bytes(serial.expect(der.INTEGER).body, signed=True),
        issuer=issuer,
        subject=subject,
        not_before=not_before,
        not_after=not_after,
        key=key,
        extensions=dict(
            _read_extension(extension)
            for part in optional
            if part.tag == EXTENSIONS
            for sequence in part.children(EXTENSIONS)
            for extension in sequence.children()
        ),
    )


def read_name(name: der.Element) -> list[list[tuple[str, str]]]:
    """Returns the parts of a distinguished name, each a list of (OID, value)."""
    return [
        [(kind.oid(), value.text()) for kind, value in (pair.children() for pair in part.children(der.SET))]
        for part in name.children()
    ]


def _read_extension(extension: der.Element) -> tuple[str, tuple[bool, bytes]]:
    oid, *critical, value = extension.children()
    return oid.oid(), (bool(critical) and critical[0].body != b"\0", value.body)


def _read_time(time: der.Element) -> datetime:
    # A UTCTime lies between 1950 and 2049.
    century = "" if time.tag != UTC_TIME else "20" if time.body < b"50" else "19"
    text = century + time.text()
    if text[14:] != "Z":
        raise ValueError("ASN.1 parsing error: invalid time")
    return datetime.fromisoformat(f"{text[:8]}T{text[8:14]}").replace(tzinfo=UTC)
