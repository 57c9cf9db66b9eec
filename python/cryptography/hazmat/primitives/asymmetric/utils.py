"""The encoding of ECDSA's signatures, and data that is hashed already."""

from faultline.tls.der import parse_strictly

from .... import _der as der
from ....utils import as_bytes
from ..hashes import HashAlgorithm, digest


class Prehashed:
    def __init__(self, algorithm: HashAlgorithm) -> None:
        self._algorithm, self.digest_size = algorithm, algorithm.digest_size


def hashed(data: bytes, algorithm: HashAlgorithm | Prehashed) -> tuple[bytes, HashAlgorithm]:
    if not isinstance(algorithm, Prehashed):
        return digest(algorithm, data), algorithm
    if len(data) != algorithm.digest_size:
        raise ValueError("The provided data must be the same length as the hash algorithm's digest size.")
    return as_bytes("data", data), algorithm._algorithm


def encode_dss_signature(r: int, s: int) -> bytes:
    return der.sequence(der.integer(r), der.integer(s))


def decode_dss_signature(signature: bytes) -> tuple[int, int]:
    r, s = parse_strictly(as_bytes("signature", signature)).children()
    return r.integer(), s.integer()
