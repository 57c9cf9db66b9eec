"""Reads certificates (RFC 5280), as identity providers publish them for their keys."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import NoReturn

from faultline.tls.der import Element, parse_strictly
from faultline.tls.x509 import read_fields, read_name

from .. import _der as der
from .._lacking import placeholders, refuse
from ..hazmat.primitives.asymmetric.types import PublicKeyTypes
from ..hazmat.primitives.hashes import HashAlgorithm, digest
from ..hazmat.primitives.serialization import Encoding, load_der_public_key
from ..utils import as_bytes
from .oid import NameOID, ObjectIdentifier

SHORT_NAMES = {
    NameOID.COMMON_NAME: "CN",
    NameOID.COUNTRY_NAME: "C",
    NameOID.LOCALITY_NAME: "L",
    NameOID.STATE_OR_PROVINCE_NAME: "ST",
    NameOID.STREET_ADDRESS: "STREET",
    NameOID.ORGANIZATION_NAME: "O",
    NameOID.ORGANIZATIONAL_UNIT_NAME: "OU",
    NameOID.USER_ID: "UID",
    NameOID.DOMAIN_COMPONENT: "DC",
}


class ExtensionNotFound(Exception):
    pass


@dataclass(frozen=True)
class NameAttribute:
    oid: ObjectIdentifier
    value: str

    def rfc4514_string(self) -> str:
        escaped = re.sub(r'[\\"+,;<>]|^[# ]| $', r"\\\g<0>", self.value)
        return f"{SHORT_NAMES.get(self.oid, self.oid.dotted_string)}={escaped}"


class Name:
    def __init__(self, attributes: Iterable[NameAttribute]) -> None:
        self._attributes = tuple(attributes)

    def __iter__(self) -> Iterator[NameAttribute]:
        return iter(self._attributes)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Name) and self._attributes == other._attributes

    def __hash__(self) -> int:
        return hash(self._attributes)

    def get_attributes_for_oid(self, oid: ObjectIdentifier) -> list[NameAttribute]:
        return [one for one in self if one.oid == oid]

    def rfc4514_string(self) -> str:
        return ",".join(one.rfc4514_string() for one in reversed(self._attributes))


def _name(name: Element) -> Name:
    return Name(NameAttribute(ObjectIdentifier(oid), value) for part in read_name(name) for oid, value in part)


class Certificate:
    def __init__(self, data: bytes) -> None:
        fields = read_fields(parse_strictly(data))
        self._data, self._key = data, fields.key.raw
        self.tbs_certificate_bytes, self.signature, self.serial_number = fields.signed, fields.signature, fields.serial
        self.issuer, self.subject = _name(fields.issuer), _name(fields.subject)
        self.not_valid_before_utc, self.not_valid_after_utc = fields.not_before, fields.not_after
        self.not_valid_before = fields.not_before.replace(tzinfo=None)
        self.not_valid_after = fields.not_after.replace(tzinfo=None)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Certificate) and self._data == other._data

    def __hash__(self) -> int:
        return hash(self._data)

    def __getattr__(self, name: str) -> NoReturn:
        if name.startswith(("extensions", "signature_", "public_key_", "verify_", "version")):
            refuse(f"Certificate.{name}")
        raise AttributeError(f"'Certificate' object has no attribute {name!r}")

    def public_key(self) -> PublicKeyTypes:
        return load_der_public_key(self._key)

    def fingerprint(self, algorithm: HashAlgorithm) -> bytes:
        return digest(algorithm, self._data)

    def public_bytes(self, encoding: Encoding) -> bytes:
        return self._data if encoding is Encoding.DER else der.write_pem("CERTIFICATE", self._data)


def load_der_x509_certificate(data: bytes, backend: object = None) -> Certificate:
    return Certificate(as_bytes("data", data))


def load_pem_x509_certificates(data: bytes) -> list[Certificate]:
    return [Certificate(one.data) for one in der.read_pem(as_bytes("data", data), "CERTIFICATE", "X509 CERTIFICATE")]


def load_pem_x509_certificate(data: bytes, backend: object = None) -> Certificate:
    return load_pem_x509_certificates(data)[0]


__getattr__ = placeholders(__name__)
