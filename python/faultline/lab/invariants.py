"""Assertions that hold for almost every service: nothing is lost, nothing happens twice, nothing internal leaks."""

import re
from collections import Counter
from collections.abc import Hashable, Iterable, Iterator, Sequence
from typing import Any

from .wire import LabError, ask

TRACEBACK = re.compile(r'Traceback \(most recent call last\)|File \\?"[^"\n]+\.py\\?", line \d+')
# A bare name counts only if it is a well-known one: an API may call its own error code "ValidationError".
EXCEPTION_NAMES = (
    r"(?:Connect|Read|Write|Pool)(?:Error|Timeout)|(?:Key|Index|Type|Value|Attribute|JSONDecode|HTTPStatus|"
    r"RemoteProtocol|ConnectionRefused|ConnectionReset|Operational|Integrity|Client|EndpointConnection)Error"
)
# These count only in an error response: a successful one may well contain a link, or the text of a stored error.
INTERNALS = {
    "an SQL statement": re.compile(r"\[SQL: "),
    "a Python exception": re.compile(
        rf"\b[A-Z]\w*(?:Error|Exception|Timeout)(?:\(|: )|<class '|\b(?:{EXCEPTION_NAMES})\b"
    ),
}
EXCERPT = 60
# The log keeps this much of a body.
LOGGED_BYTES = 16 * 1024


def assert_exactly_once(
    accepted: Iterable[Hashable], done: Iterable[Hashable], maybe: Iterable[Hashable], what: str
) -> None:
    """See Lab.assert_exactly_once."""
    __tracebackhide__ = True
    counts, promised = Counter(done), dict.fromkeys(accepted)
    for key in promised:
        if counts[key] == 0:
            raise AssertionError(f"{key} was accepted, but there is no {what} for it, expected exactly one")
    allowed = {*promised, *maybe}
    for key, count in counts.items():
        if key not in allowed:
            raise AssertionError(f"{key} was not accepted, but its {what} exists, expected none")
        if count > 1:
            raise AssertionError(f"the {what} for {key} exists {count} times, expected it once")


def assert_no_leak(lab: Any, secrets: Sequence[str], since: float) -> None:
    """See Lab.assert_no_leak."""
    __tracebackhide__ = True
    if not all(isinstance(secret, str) and secret for secret in secrets):
        raise LabError("lab.assert_no_leak(): each secret must be a string that is not empty")
    requests = {event.exchange: event for event in lab.events("http.request", from_="client")}
    for response in lab.events("http.response", from_="client", since=since):
        request = requests[response.exchange]
        sent = [request.path, request.body.text, *(value for _, value in request.headers)]
        name = f"{request.method} {request.path}"
        text = read_long_body(response.seq, name) if response.body.size > LOGGED_BYTES else ""
        received = [text or response.body.text, *(value for _, value in response.headers)]
        assert_no_leak_in(name, sent, response.status, received, secrets)


def read_long_body(seq: int, request: str) -> str:
    """Returns all of a response that is cut in the log. If that is gone, returns "", and the check is undecided."""
    text = ask("long_body", seq=seq)["text"]
    if not text:
        ask(
            "undecided", reason=f"the lab has kept only the start of the response to {request}, so it could miss a leak"
        )
    return text


def assert_no_leak_in(request: str, sent: list[str], status: int, received: list[str], secrets: Sequence[str]) -> None:
    """The same for one response, which may repeat whatever the caller has sent."""
    __tracebackhide__ = True
    for what, excerpt in _leaks("\n".join(sent), status, "\n".join(received), secrets):
        raise AssertionError(
            f"{request} got {status}, and the response reveals {what} ({excerpt!r}), expected no internal details"
        )


def _leaks(sent: str, status: int, text: str, secrets: Sequence[str]) -> Iterator[tuple[str, str]]:
    patterns = {"a traceback": TRACEBACK, **(INTERNALS if status >= 400 else {})}
    for what, pattern in patterns.items():
        if (found := pattern.search(text)) and found[0] not in sent:
            yield what, text[found.start() : found.start() + EXCERPT].split("\n")[0]
    if status >= 400:
        # Only names inside a lab have no dot.
        for found in re.finditer(r"\w+://(?:[^\s/@\"]+@)?([\w-]+:\d+)", text):
            if found[1] not in sent:
                yield "an internal address", found[0]
    for secret in secrets:
        if secret in text:
            yield "something that must stay private", secret
