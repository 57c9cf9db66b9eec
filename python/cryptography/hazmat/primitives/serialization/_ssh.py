"""Public keys in the form of OpenSSH (RFC 4253, 5656 and 8709)."""

import base64

from faultline.tls.der import parse_strictly

from .... import _der as der
from ...._lacking import refuse
from ....exceptions import UnsupportedAlgorithm
from ....utils import as_bytes
from ..asymmetric import ec, ed25519, rsa
from ..asymmetric.types import PublicKeyTypes

CURVES = {b"nistp256": ec.SECP256R1(), b"nistp384": ec.SECP384R1(), b"nistp521": ec.SECP521R1()}


def load_ssh_public_key(data: bytes, backend: object = None) -> PublicKeyTypes:
    kind, text, *_comment = as_bytes("data", data).split()
    if kind.startswith((b"ssh-dss", b"sk-")) or kind.endswith(b"@openssh.com"):
        refuse(f"keys of the type {kind.decode()}")
    if not kind.startswith((b"ssh-", b"ecdsa-")):
        raise UnsupportedAlgorithm(f"Unsupported key type: {kind!r}")
    rest, fields = base64.b64decode(text), []
    while rest:
        end = 4 + int.from_bytes(rest[:4])
        if end > len(rest):
            raise ValueError("Invalid data")
        fields.append(rest[4:end])
        rest = rest[end:]
    match fields:
        case [b"ssh-rsa" as inner, e, n] if inner == kind:
            return rsa.RSAPublicNumbers(int.from_bytes(e), int.from_bytes(n)).public_key()
        case [b"ssh-ed25519" as inner, key] if inner == kind:
            return ed25519.Ed25519PublicKey(key)
        case [inner, curve, point] if inner == kind and curve in CURVES:
            return ec.EllipticCurvePublicKey.from_encoded_point(CURVES[curve], point)
    raise ValueError("Invalid key format")


def ssh_line(key: PublicKeyTypes) -> bytes:
    if isinstance(key, rsa.RSAPublicKey):
        numbers = key.public_numbers()
        fields = [b"ssh-rsa", *(parse_strictly(der.integer(number)).body for number in (numbers.e, numbers.n))]
    elif isinstance(key, ed25519.Ed25519PublicKey):
        fields = [b"ssh-ed25519", key.public_bytes_raw()]
    elif key.curve in CURVES.values():
        fields = [b"ecdsa-sha2-nistp%d" % key.key_size, b"nistp%d" % key.key_size, key._encoded_point()]
    else:
        raise ValueError(f"Unsupported curve for ssh private key: {key.curve.name!r}")
    return fields[0] + b" " + base64.b64encode(b"".join(len(field).to_bytes(4) + field for field in fields))
