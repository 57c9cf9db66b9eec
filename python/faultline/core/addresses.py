"""Tells IP addresses from host names."""

import ipaddress
from functools import lru_cache


@lru_cache(64)
def is_address(host: str) -> bool:
    """Whether the text is an IP address."""
    try:
        ipaddress.ip_address(host)
    except ValueError:
        return False
    return True
