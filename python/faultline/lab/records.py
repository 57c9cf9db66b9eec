"""The data that a check examines: responses of services, and events of the log."""

import http
import json
from collections.abc import Mapping


class Headers(Mapping):
    """The headers of a response. Names are case-insensitive, and repeated headers are joined by a comma."""

    def __init__(self, pairs):
        self._values = {}
        for name, value in pairs:
            key = name.lower()
            self._values[key] = f'{self._values[key]}, {value}' if key in self._values else value

    def __getitem__(self, name):
        return self._values[name.lower()]

    def __iter__(self):
        return iter(self._values)

    def __len__(self):
        return len(self._values)

    def __repr__(self):
        return repr(self._values)


class Seconds(float):
    """A duration in virtual seconds. HTTPX2 and requests call it `elapsed.total_seconds()`."""

    def total_seconds(self):
        return float(self)


class Response:
    """The response to one request, or the reason why there was none. It also has HTTPX2's names: status_code, is_success, ...

    status   the HTTP status; 0 if there was no response
    headers  a mapping with case-insensitive names
    text     the body as text
    elapsed  virtual seconds from the request to the end of the response (or until the caller gave up)
    error    '' or why there was no response: refused, reset, timed out, no such host
    seq      number of its event in the log
    """

    def __init__(self, method, url, answer):
        self.method, self.url = method, url
        self.status = answer['status']
        self.headers = Headers(answer['headers'])
        self.text = answer['text']
        self.elapsed = Seconds(answer['elapsed'] / 1e9)
        self.error = answer['error']
        self.seq = answer['seq']

    @property
    def ok(self):
        """Whether the response was a success (2xx)."""
        return 200 <= self.status < 300

    @property
    def summary(self) -> str:
        """The status and the start of the body, or why there was no response. It is meant for a check's message."""
        if self.status == 0:
            return f'no response ({self.error})'
        more = '...' if len(self.text) > 200 else ''
        return f'{self.status} {self.text[:200]}{more}'.rstrip()

    @property
    def status_code(self):
        return self.status

    @property
    def is_success(self):
        return self.ok

    @property
    def is_redirect(self):
        return 300 <= self.status < 400

    @property
    def is_client_error(self):
        return 400 <= self.status < 500

    @property
    def is_server_error(self):
        return 500 <= self.status < 600

    @property
    def is_error(self):
        return 400 <= self.status < 600

    @property
    def reason_phrase(self):
        """The standard text for the status, such as 'Not Found'."""
        return http.HTTPStatus(self.status).phrase if self.status in http.HTTPStatus else ''

    @property
    def content(self):
        """The body as bytes."""
        return self.text.encode()

    def raise_for_status(self):
        """Fails the check if the response was not a success, and says what it was. Returns the response."""
        __tracebackhide__ = True
        if self.ok:
            return self
        came = f'{self.status} {self.reason_phrase}'.rstrip() if self.status else f'no response ({self.error})'
        raise AssertionError(f'{self.method} {self.url} got {came}, expected a success')

    def json(self):
        """Returns the body parsed as JSON. If it is not JSON, fails the check and shows the body."""
        __tracebackhide__ = True
        if self.status == 0:
            raise AssertionError(f'{self.method} {self.url} got no response ({self.error}), expected a JSON body')
        try:
            return json.loads(self.text)
        except ValueError:
            kind = self.headers.get('content-type', 'no content-type')
            shown = self.text if len(self.text) <= 200 else f'{self.text[:200]}...'
            raise AssertionError(f'{self.method} {self.url} returned {self.status} with {shown!r} ({kind}), expected JSON') from None

    def __repr__(self):
        what = f'{self.status}' if self.status else f'no response ({self.error})'
        return f'<{self.method} {self.url}: {what} after {self.elapsed:.3f} s>'


class Event:
    """One event of the log (docs/SPEC.md, L1), with its fields as attributes and `t` in virtual seconds.

    If the name of a field is a Python keyword, an underscore follows it: `event.from_`.
    """

    def __init__(self, fields):
        for name, value in fields.items():
            setattr(self, 'from_' if name == 'from' else name, _record(value))
        if 'seq' in fields:
            self.t = fields['t'] / 1e9

    def __repr__(self):
        return f'<{" ".join(f"{name}={value!r}" for name, value in vars(self).items())}>'


def _record(value):
    """Makes objects inside an event (a body, a fault) readable like events. Lists of pairs stay as they are."""
    return Event(value) if isinstance(value, dict) else value
