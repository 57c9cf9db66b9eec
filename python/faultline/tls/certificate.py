"""X.509 certificates (RFC 5280): their contents, and the dictionary that `getpeercert()` returns."""

import base64
import functools
import ipaddress
import re
import time

from . import der, x509
from .keys import read_public_key

NAMES = {
    '2.5.4.3': 'commonName', '2.5.4.4': 'surname', '2.5.4.5': 'serialNumber', '2.5.4.6': 'countryName', '2.5.4.7': 'localityName',
    '2.5.4.8': 'stateOrProvinceName', '2.5.4.9': 'streetAddress', '2.5.4.10': 'organizationName',
    '2.5.4.11': 'organizationalUnitName', '2.5.4.12': 'title', '2.5.4.42': 'givenName', '1.2.840.113549.1.9.1': 'emailAddress',
    '0.9.2342.19200300.100.1.25': 'domainComponent', '0.9.2342.19200300.100.1.1': 'userId',
}
SUBJECT_KEY_ID, KEY_USAGE, ALT_NAME, BASIC_CONSTRAINTS, AUTHORITY_KEY_ID, EXTENDED_USAGE = (
    '2.5.29.14', '2.5.29.15', '2.5.29.17', '2.5.29.19', '2.5.29.35', '2.5.29.37')
DIGITAL_SIGNATURE, KEY_ENCIPHERMENT, KEY_AGREEMENT, KEY_CERT_SIGN, CRL_SIGN = 0x80, 0x20, 0x08, 0x04, 0x02
# The extensions that the verifier supports. An unknown critical extension ends the verification.
KNOWN = {SUBJECT_KEY_ID, KEY_USAGE, ALT_NAME, '2.5.29.18', BASIC_CONSTRAINTS, '2.5.29.30', '2.5.29.31', '2.5.29.32', '2.5.29.33',
         AUTHORITY_KEY_ID, '2.5.29.36', EXTENDED_USAGE, '2.5.29.54', '1.3.6.1.5.5.7.1.1', '2.16.840.1.113730.1.1'}


class Certificate:
    def __init__(self, data):
        self.der = data
        fields = x509.read_fields(der.parse(data))
        self.signed, self.algorithm, self.signature = fields.signed, fields.algorithm, fields.signature
        self.version, self.serial = fields.version, fields.serial
        self.issuer, self.subject = fields.issuer.raw, fields.subject.raw
        self.not_before, self.not_after = int(fields.not_before.timestamp()), int(fields.not_after.timestamp())
        self.key = read_public_key(fields.key)
        self.extensions = fields.extensions

    def _extension(self, oid):
        found = self.extensions.get(oid)
        return None if found is None else found[1]

    def critical(self, oid):
        return self.extensions.get(oid, (False,))[0]

    # -- what it may be used for -------------------------------------------------------------------------------------
    @functools.cached_property
    def constraints(self):
        """Returns (is a CA, path length or None); None if the extension is missing."""
        value = self._extension(BASIC_CONSTRAINTS)
        if value is None:
            return None
        parts = der.parse(value).children()
        is_ca = bool(parts) and parts[0].tag == der.BOOLEAN and parts[0].body != b'\0'
        return is_ca, next((part.integer() for part in parts if part.tag == der.INTEGER), None)

    @property
    def is_ca(self):
        return self.constraints is not None and self.constraints[0]

    @functools.cached_property
    def key_usage(self):
        value = self._extension(KEY_USAGE)
        if value is None:
            return None
        bits = der.parse(value, der.BIT_STRING).bits()
        return bits[0] if bits else 0

    @functools.cached_property
    def extended_usage(self):
        value = self._extension(EXTENDED_USAGE)
        return None if value is None else {part.oid() for part in der.parse(value).children()}

    @functools.cached_property
    def key_id(self):
        value = self._extension(SUBJECT_KEY_ID)
        return None if value is None else der.parse(value, der.OCTET_STRING).body

    @functools.cached_property
    def issuer_key_id(self):
        value = self._extension(AUTHORITY_KEY_ID)
        if value is None:
            return None
        return next((part.body for part in der.parse(value).children() if part.tag == 0x80), None)

    @property
    def self_issued(self):
        return self.subject == self.issuer

    @property
    def self_signed(self):
        return self.self_issued and self.issuer_key_id in (None, self.key_id)

    # -- whose it is -------------------------------------------------------------------------------------------------
    @functools.cached_property
    def alt_names(self):
        """Returns (('DNS', name), ('IP Address', text), ...), as in getpeercert()."""
        value = self._extension(ALT_NAME)
        return () if value is None else tuple(found for found in map(_general_name, der.parse(value).children()) if found)

    @property
    def common_names(self):
        return [value for rdn in names_of(self.subject) for name, value in rdn if name == 'commonName']

    def describe(self):
        """Returns the dictionary of `SSLSocket.getpeercert()`."""
        found = {
            'subject': names_of(self.subject), 'issuer': names_of(self.issuer), 'version': self.version,
            'serialNumber': _hex(self.serial), 'notBefore': _text(self.not_before), 'notAfter': _text(self.not_after),
        }
        if self.alt_names:
            found['subjectAltName'] = self.alt_names
        return found


def names_of(raw):
    """Returns a distinguished name in the form of the `ssl` module: a tuple of RDNs, each a tuple of (name, value)."""
    return tuple(tuple((NAMES.get(oid, oid), value) for oid, value in rdn) for rdn in x509.read_name(der.parse(raw)))


def _general_name(element):
    if element.tag == 0x82:
        return 'DNS', element.text()
    if element.tag == 0x81:
        return 'email', element.text()
    if element.tag == 0x86:
        return 'URI', element.text()
    if element.tag == 0x87:
        if len(element.body) == 4:
            return 'IP Address', str(ipaddress.ip_address(element.body))
        # OpenSSL prints an IPv6 address without shortening it.
        return 'IP Address', ':'.join(f'{int.from_bytes(element.body[i:i + 2], "big"):X}' for i in range(0, len(element.body), 2))
    if element.tag == 0xA4:
        return 'DirName', names_of(element.body)
    return None


def _hex(serial):
    digits = f'{abs(serial):X}'
    return ('-' if serial < 0 else '') + ('0' if len(digits) % 2 else '') + digits


def _text(seconds):
    moment = time.gmtime(seconds)
    return time.strftime('%b ', moment) + f'{moment.tm_mday:2d}' + time.strftime(' %H:%M:%S %Y GMT', moment)


@functools.lru_cache(maxsize=256)
def certificate(data):
    """Parses a certificate from its DER. Raises ValueError if it is invalid."""
    try:
        return Certificate(data)
    except (IndexError, TypeError, OverflowError) as error:
        raise ValueError(str(error)) from error


# -- PEM (RFC 7468) ------------------------------------------------------------------------------------------------------
PEM = re.compile(r'-----BEGIN ([A-Z0-9 ]+)-----\s*(.*?)\s*-----END \1-----', re.DOTALL)


def pem_blocks(text):
    """Returns [(kind, DER or None if the block is not valid base64, whether it is encrypted)]."""
    found = []
    for kind, body in PEM.findall(text):
        encrypted = kind == 'ENCRYPTED PRIVATE KEY' or 'ENCRYPTED' in body
        try:
            data = None if encrypted else base64.b64decode(''.join(body.split()), validate=True)
        except ValueError:
            data = None
        found.append((kind, data, encrypted))
    return found
