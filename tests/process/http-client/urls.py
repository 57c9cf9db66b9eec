"""Parses and joins made-up URLs with the sandbox's HTTPX2 and with the published one, and compares the results."""

import random
import sys
from typing import Any

import httpx2 as quick

for name in [name for name in sys.modules if name.split(".")[0] == "httpx2"]:
    del sys.modules[name]
import httpx2 as published  # noqa: E402

assert quick._urls.urlparse.__module__ != published._urls.urlparse.__module__

ORIGINS = ["", "", "http://web", "http://Web:8000", "http://web:80", "https://a.b_c:443", "http://10.0.0.1:1"]
RARE_ORIGINS = ["http://10.0.0.256", "http://u:p@web", "http://[::1]:80", "HTTP://web", "//web", "http://é.example", "a:"]
PARTS = ["/", "/orders", "/7", "/a.json", "/~x_y-z", "?a=1&b=2"]
RARE_PARTS = ["/.", "/..", "/.a", "?", "#top", " ", "%20", "%", "é", "\n", "{", ":", "x", "/" + "a" * 70_000]


def pick(usual: list[str], rare: list[str]) -> str:
    return random.choice(rare if random.random() < 0.15 else usual)


def url() -> str:
    return pick(ORIGINS, RARE_ORIGINS) + "".join(pick(PARTS, RARE_PARTS) for _ in range(random.randint(0, 3)))


def results(httpx2: Any, base: str, given: str) -> list[Any]:
    found: list[Any] = []
    try:
        found.append(tuple(httpx2.URL(given)._uri_reference))
        found.append(tuple(httpx2.URL(base).copy_with(raw_path=given.encode())._uri_reference))
    except Exception as error:
        found.append((type(error).__name__, str(error)))
    return found


random.seed(1)
for _ in range(1500):
    base, given = url(), url()
    ours, theirs = results(quick, base, given), results(published, base, given)
    assert ours == theirs, (base, given, ours, theirs)
print("the same")
