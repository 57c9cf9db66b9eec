"""Lets HTTPX2 parse the scheme, host and port of a URL once, with the same results (tests/process/http-client.test.ts).

The URLs of a service's calls mostly differ in a number. HTTPX2 would check each of them character by character, and
once more after joining it to the client's base URL.
"""

import re
from functools import lru_cache
from typing import Any

from httpx2 import InvalidURL, _urlparse, _urls
from httpx2._urlparse import ParseResult

# A path and a query in which nothing has to be escaped or resolved.
TARGET = r"(?=/)(?P<path>(?:/[\w~-][\w.~-]*+)*+/?)(?:\?(?P<query>[\w.~=&-]*))?"
PLAIN_TARGET = re.compile(TARGET, re.ASCII)
PLAIN_URL = re.compile(rf"(?P<origin>https?://[\w.-]+(?::\d+)?)?{TARGET}", re.ASCII)
# HTTPX2 refuses much longer ones.
LONGEST = 2048

_parse, _copy_with = _urlparse.urlparse, ParseResult.copy_with


def install() -> None:
    _urls.urlparse = urlparse
    ParseResult.copy_with = copy_with


def urlparse(url: str = "", **parts: Any) -> ParseResult:
    if not parts and len(url) <= LONGEST and (plain := PLAIN_URL.fullmatch(url)):
        if root := _root_at(plain["origin"] or ""):
            return ParseResult(*root, plain["path"], plain["query"], None)
    return _parse(url, **parts)


def copy_with(self: ParseResult, **parts: Any) -> ParseResult:
    target = parts.get("raw_path")
    if target and len(parts) == 1 and len(target) <= LONGEST and (plain := PLAIN_TARGET.fullmatch(target)):
        if root := _root_of(self):
            return ParseResult(*root[:4], plain["path"], plain["query"], root.fragment)
    return _copy_with(self, **parts)


@lru_cache(64)
def _root_at(origin: str) -> tuple[Any, ...] | None:
    """The scheme, user, host and port; None if they are not valid."""
    try:
        return _parse(f"{origin}/")[:4]
    except InvalidURL:
        return None


@lru_cache(64)
def _root_of(url: ParseResult) -> ParseResult | None:
    try:
        return _copy_with(url, raw_path="/")
    except InvalidURL:
        return None
