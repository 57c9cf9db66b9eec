"""Private keys under a password: PBES2 (RFC 8018), and OpenSSL's older encryption of PEM."""

import hashlib
import os

from faultline.tls.der import SEQUENCE, parse_strictly

from .... import _der as der
from ...._lacking import refuse
from ..ciphers import decrypt_padded, encrypt_padded

PBES2, PBKDF2 = "1.2.840.113549.1.5.13", "1.2.840.113549.1.5.12"
HMAC_SHA256, AES_256 = "1.2.840.113549.2.9", "2.16.840.1.101.3.4.1.42"
HASHES = {f"1.2.840.113549.2.{n}": name for n, name in enumerate(("sha1", "sha224", "sha256", "sha384", "sha512"), 7)}
KEY_SIZES = {"2.16.840.1.101.3.4.1.2": 16, "2.16.840.1.101.3.4.1.22": 24, AES_256: 32}
KEY_SIZES_OF_PEM = {"AES-128-CBC": 16, "AES-192-CBC": 24, "AES-256-CBC": 32}
ITERATIONS = 2048
OTHER = "keys that are encrypted with anything but AES-CBC and PBKDF2"


def encrypt_pkcs8(data: bytes, password: bytes) -> bytes:
    salt, iv = os.urandom(16), os.urandom(16)
    settings = der.sequence(der.octets(salt), der.integer(ITERATIONS), der.sequence(der.oid(HMAC_SHA256), der.NULL))
    steps = der.sequence(der.sequence(der.oid(PBKDF2), settings), der.sequence(der.oid(AES_256), der.octets(iv)))
    key = hashlib.pbkdf2_hmac("sha256", password, salt, ITERATIONS, 32)
    return der.sequence(der.sequence(der.oid(PBES2), steps), der.octets(encrypt_padded(key, iv, data)))


def decrypt_pkcs8(data: bytes, password: bytes) -> bytes:
    algorithm, encrypted = parse_strictly(data).children()
    scheme, steps = algorithm.children()
    if scheme.oid() != PBES2:
        refuse(OTHER)
    (derivation, settings), (cipher, iv) = (step.children() for step in steps.children())
    if derivation.oid() != PBKDF2 or cipher.oid() not in KEY_SIZES:
        refuse(OTHER)
    salt, iterations, *rest = settings.children()
    names = [HASHES.get(name.oid()) for one in rest if one.tag == SEQUENCE for name in one.children()[:1]] or ["sha1"]
    key = hashlib.pbkdf2_hmac(
        names[0] or refuse(OTHER), password, salt.body, iterations.integer(), KEY_SIZES[cipher.oid()]
    )
    return _decrypted(key, iv.body, encrypted.body)


def encrypt_pem(label: str, data: bytes, password: bytes) -> bytes:
    iv = os.urandom(16)
    headers = f"Proc-Type: 4,ENCRYPTED\nDEK-Info: AES-256-CBC,{iv.hex().upper()}\n\n"
    return der.write_pem(label, encrypt_padded(_key_of_pem(password, iv), iv, data), headers)


def decrypt_pem(block: der.Block, password: bytes) -> bytes:
    cipher, digits = block.headers["DEK-Info"].split(",")
    size, iv = KEY_SIZES_OF_PEM.get(cipher) or refuse(OTHER), bytes.fromhex(digits)
    return _decrypted(_key_of_pem(password, iv)[:size], iv, block.data)


def _key_of_pem(password: bytes, iv: bytes) -> bytes:
    first = hashlib.md5(password + iv[:8]).digest()
    return first + hashlib.md5(first + password + iv[:8]).digest()


def _decrypted(key: bytes, iv: bytes, data: bytes) -> bytes:
    try:
        return decrypt_padded(key, iv, data)
    except ValueError:
        raise ValueError("Incorrect password, could not decrypt key") from None
