"""Kubernetes in a check: the result of a kubectl command, and of a deployment under load."""

from __future__ import annotations

import json
import shlex
from collections import Counter
from collections.abc import Sequence
from typing import Any

from .records import Response
from .wire import ask


def arguments_of(command: str | Sequence[str]) -> list[str]:
    """Splits a command as a shell would. Its first word may be `kubectl`."""
    words = shlex.split(command) if isinstance(command, str) else [str(word) for word in command]
    return words[1:] if words[:1] == ["kubectl"] else words


class KubectlResult:
    """What a kubectl command printed.

    code    its exit code; None if it was still waiting when the check went on
    stdout  its output
    stderr  its errors and warnings
    """

    def __init__(self, answer: dict[str, Any]) -> None:
        self.command: str = shlex.join(["kubectl", *answer["args"]])
        self.code: int | None = answer["code"]
        self.stdout: str = answer["stdout"]
        self.stderr: str = answer["stderr"]

    def __repr__(self) -> str:
        return f"<{self.command}: exit code {self.code}>"

    @property
    def ok(self) -> bool:
        """Whether the command succeeded."""
        return self.code == 0

    def json(self) -> Any:
        """The output of a command with `-o json`."""
        return json.loads(self.stdout)

    def assert_ok(self) -> None:
        """Fails unless the command succeeded."""
        __tracebackhide__ = True
        if not self.ok:
            outcome = "did not end" if self.code is None else "failed"
            raise AssertionError(f"{self.command} {outcome}: {(self.stderr or self.stdout).strip()}")


class Deployed:
    """A deployment under load, as the callers saw it.

    responses  all responses, in the order of their requests
    failed     those that are errors (4xx or 5xx), and the requests that got no response
    settled    whether, in the time allowed, all rollouts and Jobs completed and the old pods were gone
    problem    '' or what kept the cluster from settling
    seconds    virtual seconds until it settled, or until the load ended
    commands   a KubectlResult for each command that ran
    """

    def __init__(self, method: str, url: str, answer: dict[str, Any]) -> None:
        self.responses = [Response(method, url, one) for one in answer["responses"]]
        self.failed = [one for one in self.responses if not 200 <= one.status < 400]
        self.problem: str = answer["problem"]
        self.settled = not self.problem
        self.seconds: float = answer["seconds"]
        self.commands = [KubectlResult(one) for one in answer["results"]]

    def __repr__(self) -> str:
        return f"<deployment: {len(self.failed)} of {len(self.responses)} requests failed>"

    def assert_no_failures(self) -> None:
        """Fails if a request failed, and says how."""
        __tracebackhide__ = True
        if not self.responses:
            ask("undecided", reason="the deployment was over before a request was sent, so none could fail")
        if not self.failed:
            return
        first = self.failed[0]
        ways = Counter(one.error or f"status {one.status}" for one in self.failed)
        counted = "; ".join(f"{way} ({count})" for way, count in ways.most_common(3))
        if len(self.failed) == len(self.responses):
            raise AssertionError(
                f"None of the {len(self.responses)} requests ({first.method} {first.url}) succeeded: {counted}. "
                "The address may be wrong, or the Service's selector or targetPort."
            )
        during = " and ".join(one.command for one in self.commands)
        raise AssertionError(
            f"{len(self.failed)} of {len(self.responses)} requests ({first.method} {first.url}) failed"
            f"{during and ' during '}{during}: {counted}. Expected none to fail."
        )
