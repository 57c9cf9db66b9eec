"""Reads keys in the forms of PKCS #1, PKCS #8, SEC 1 and X.509. A wrong number of parts raises ValueError, too."""

from faultline.tls.der import INTEGER, OCTET_STRING, SEQUENCE, Element, parse_strictly

from .... import _der as der
from ...._lacking import refuse
from ....utils import as_bytes
from ..asymmetric import ec, ed25519, rsa
from ..asymmetric._curves import CURVES
from ..asymmetric.types import PrivateKeyTypes, PublicKeyTypes
from ._formats import CURVE, EC, ED25519, RSA
from ._passwords import decrypt_pem, decrypt_pkcs8

RSA_PSS = "1.2.840.113549.1.1.10"
PRIVATE_LABELS = ("PRIVATE KEY", *(f"{kind} PRIVATE KEY" for kind in ("ENCRYPTED", "RSA", "EC")))


def load_pem_public_key(data: bytes, backend: object = None) -> PublicKeyTypes:
    return load_der_public_key(der.read_pem(as_bytes("data", data), "PUBLIC KEY", "RSA PUBLIC KEY")[0].data)


def load_der_public_key(data: bytes, backend: object = None) -> PublicKeyTypes:
    first, second = parse_strictly(as_bytes("data", data)).children()
    if first.tag == INTEGER:
        return rsa.RSAPublicNumbers(second.integer(), first.integer()).public_key()
    kind, *parameters = first.children()
    key = second.bits()
    if kind.oid() in (RSA, RSA_PSS):
        return load_der_public_key(key)
    if kind.oid() == EC:
        return ec.EllipticCurvePublicKey.from_encoded_point(_curve(parameters), key)
    return ed25519.Ed25519PublicKey(key) if kind.oid() == ED25519 else refuse(f"keys of the type {kind.oid()}")


def load_pem_private_key(
    data: bytes, password: bytes | None, backend: object = None, *, unsafe_skip_rsa_key_validation: bool = False
) -> PrivateKeyTypes:
    block = der.read_pem(as_bytes("data", data), *PRIVATE_LABELS)[0]
    if "DEK-Info" in block.headers:
        return _private_key(decrypt_pem(block, _required(password)), [], unsafe_skip_rsa_key_validation)
    return load_der_private_key(block.data, password, unsafe_skip_rsa_key_validation=unsafe_skip_rsa_key_validation)


def load_der_private_key(
    data: bytes, password: bytes | None, backend: object = None, *, unsafe_skip_rsa_key_validation: bool = False
) -> PrivateKeyTypes:
    data = as_bytes("data", data)
    if [part.tag for part in parse_strictly(data).children()] == [SEQUENCE, OCTET_STRING]:
        return _private_key(decrypt_pkcs8(data, _required(password)), [], unsafe_skip_rsa_key_validation)
    key = _private_key(data, [], unsafe_skip_rsa_key_validation)
    if password:
        raise TypeError("Password was given but private key is not encrypted.")
    return key


def _required(password: bytes | None) -> bytes:
    if not password:
        raise TypeError("Password was not given but private key is encrypted")
    return as_bytes("password", password)


def _private_key(data: bytes, parameters: list[Element], is_trusted: bool) -> PrivateKeyTypes:
    """`parameters`: those of the PKCS #8 structure around it."""
    version, second, *rest = parse_strictly(data).children()
    version.integer()
    if second.tag == INTEGER:
        n, e, d, p, q, dmp1, dmq1, iqmp = (part.integer() for part in (second, *rest))
        numbers = rsa.RSAPrivateNumbers(p, q, d, dmp1, dmq1, iqmp, rsa.RSAPublicNumbers(e, n))
        return numbers.private_key(unsafe_skip_rsa_key_validation=is_trusted)
    if second.tag == OCTET_STRING:
        own = [parse_strictly(part.body) for part in rest if part.tag == CURVE]
        return ec.derive_private_key(int.from_bytes(second.body), _curve(own or parameters))
    (kind, *parameters), (inner, *_attributes) = second.children(), rest
    if kind.oid() == ED25519:
        return ed25519.Ed25519PrivateKey(parse_strictly(inner.body).expect(OCTET_STRING).body)
    if kind.oid() not in (RSA, RSA_PSS, EC):
        refuse(f"keys of the type {kind.oid()}")
    return _private_key(inner.expect(OCTET_STRING).body, parameters, is_trusted)


def _curve(parameters: list[Element]) -> ec.EllipticCurve:
    [name] = parameters
    return next((curve() for curve in CURVES if curve.oid == name.oid()), None) or refuse(f"the curve {name.oid()}")
