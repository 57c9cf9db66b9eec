"""The ordinary things that can happen during a shift (SPEC IN2). src/checks/incident/triggers.ts chooses among them."""

from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from typing import Any, TypedDict

from faultline.lab.failures import Failure
from faultline.lab.lab import Lab
from faultline.lab.scenarios import Injection

Trigger = TypedDict("Trigger", {"kind": str, "from": str, "to": str, "routes": list[int], "place": int}, total=False)

# Seconds. Work in the background takes a few to get to a dependency, and retries that give up do so within the long one.
BRIEF = 8
LONG = 35
READY_WITHIN = 60
# A request that is held stays so after the fault. Only the caller's timeout ends it.
HELD: dict[str, Any] = {"type": "http_delay", "fixedDelay": 3_600_000}


def injection_of(trigger: Trigger, lab: Lab, authored: Sequence[Injection]) -> Injection:
    """Returns the fault of a trigger that is not made of requests."""
    caller, to = trigger.get("from", ""), trigger.get("to")
    match trigger.get("kind"):
        case "slow":
            return _failure(Failure(lab, 0, caller, to, "slow", is_http=True), BRIEF)
        case "silent":
            return Injection(
                f"{to} stopped responding to {caller}", lambda: lab.fault(**HELD, from_=caller, to=to), BRIEF
            )
        case "outage":
            return _failure(Failure(lab, 0, caller, to, "refused"), LONG)
        case "errors":
            return _failure(Failure(lab, 0, caller, to, 503), BRIEF)
        case "lost-response":
            return _failure(Failure(lab, 0, caller, to, "lost-response"), BRIEF)
        case "redelivery":
            return Injection(f"{to} delivered messages a second time", lambda: lab.fault("redelivery", to=to), BRIEF)
        case "crash":
            words = f"{caller} crashed while it was {f'waiting for {to}' if to else 'busy'}, and restarted"
            return Injection(words, lambda: _crash(lab, caller, to), BRIEF / 2 if to else 0)
    return authored[trigger.get("place", 0)]


def _failure(failure: Failure, lasts: float) -> Injection:
    return Injection(str(failure), lambda: failure, lasts)


@contextmanager
def _crash(lab: Lab, service: str, dependency: str | None) -> Iterator[None]:
    """Lets work pile up behind the dependency, if there is one, so that the crash interrupts some."""
    with ExitStack() as faults:
        if dependency:
            is_http = lab.events("http.request", to=dependency)
            faults.enter_context(lab.fault(**(HELD if is_http else {"type": "down"}), from_=service, to=dependency))
        yield
        lab.crash(service)
    lab.restart(service)
    lab.wait_ready(service, within=READY_WITHIN)
