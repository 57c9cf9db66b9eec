"""The mail server, which another company runs."""

import json
from urllib.request import Request, urlopen


def send(emails: list[dict]) -> None:
    """Send a list of emails, which must not be empty.

    A call takes half a second, whether it carries one email or a hundred.
    It raises an exception if the mail server does not accept them.
    """
    body = json.dumps(emails).encode()
    with urlopen(Request("http://mailserver:8025/emails", body), timeout=10):
        pass
