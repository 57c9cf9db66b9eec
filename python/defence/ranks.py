"""Names and draws that depend only on their inputs."""

import hashlib


def digest(*parts: str) -> str:
    return hashlib.sha256("\0".join(parts).encode()).hexdigest()[:12]


def rank(seed: str, name: str, weight: float) -> float:
    """Sorting by this draws without replacement, in proportion to the weights."""
    return -((int(digest(seed, name), 16) / 2**48) ** (1 / weight))
