"""Answers the requests of the `lab` fixture on real machines. It has the same operations as the sandbox's src/checks/grade/lab-api.ts."""

import os
import socket
import time
import urllib.parse
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from . import clients
from .brokers import Brokers
from .faults import Network
from .machine import Compose, Control
from .wire import LabError, OnlySimulated

# The longest call of a check, in real seconds. Longer ones need virtual time.
MAX_WAIT = float(os.environ.get("FAULTLINE_LONGEST", "60"))
HTTP_EVENTS = {
    "net.connect",
    "net.established",
    "net.refused",
    "net.close",
    "net.reset",
    "http.request",
    "http.response",
    "http.failed",
}


Answer = dict[str, Any]


class LabApi:
    def __init__(self, config: dict[str, Any]) -> None:
        self.config = config
        self.processes = config["processes"]
        self.network = Network(config["links"], config["toxiproxy"], config["tap"], self.processes)
        self.machine = (
            Control(config["control"]) if "control" in config else Compose(config.get("folder", "."), self.processes)
        )
        self.brokers = Brokers(self.processes, self.reach)
        self.began = time.time_ns()

    def now(self) -> int:
        return time.time_ns() - self.began

    # -- the world of a check --------------------------------------------------------------------------------------------
    def open(self) -> str:
        """Starts everything again. Returns what is wrong, or ''."""
        self.network.clear_all()
        problem = self.machine.fresh()
        if problem:
            return problem
        for process in self.processes:
            problem = self.wait_ready(process, self.config.get("patience", 60))["problem"]
            if problem:
                return f"{problem}\n{self.machine.logs(process)}"
        self.network.forget()
        self.began = time.time_ns()
        return ""

    def clear_all(self) -> None:
        self.network.clear_all()

    def close(self) -> None:
        self.network.clear_all()

    def undecided(self, reason: str) -> None:
        """pytest has no such outcome, and the check must not pass."""
        raise AssertionError(f"undecided: {reason}")

    def sleep(self, seconds: float) -> None:
        _in_time(seconds, f"lab.sleep({seconds:g})")
        time.sleep(seconds)

    def send(
        self,
        method: str,
        url: str,
        headers: list[list[str]],
        body: str,
        timeout: float,
        times: int | None,
        every: float,
        seconds: float,
    ) -> Answer:
        count = times if times is not None else int(seconds / every + 1e-9)
        _in_time((count - 1) * every, f"{count} requests in {count * every:g} s")
        parts = urllib.parse.urlsplit(url)
        self.reach(parts.hostname or "", parts.port or 80)  # An error in a sender's thread would be lost.
        answers = clients.send_all(
            count, every, lambda: clients.send_one(self.reach, method, url, headers, body, timeout)
        )
        return {"responses": answers}

    def at_once(self, requests: list[dict[str, Any]]) -> Answer:
        with ThreadPoolExecutor(max(1, len(requests))) as pool:
            return {"responses": list(pool.map(lambda request: clients.send_one(self.reach, **request), requests))}

    def reach(self, host: str, port: int) -> tuple[str, int]:
        """Returns the address of a service's port from here, through the client's own link. A single replica has no link, and is reached directly."""
        if host in self.config.get("absent", ()):
            raise OnlySimulated(f"a request to {host}, which does not run here")
        address = self.config["client"].get(f"{host}:{port}")
        if address is None and host in self.processes and self.processes[host]["service"] != host:
            address = self.processes[host]["address"]
            if sum(one["address"] == address for one in self.processes.values()) > 1:
                raise OnlySimulated("a request to one of several replicas: they share an address")
        if address is None:
            raise LabError(
                f"{host}:{port} is not to be reached from here; there are {', '.join(self.config['client'])}"
            )
        name, _, number = address.rpartition(":")
        return name, int(number)

    # -- faults ------------------------------------------------------------------------------------------------------------
    def arm(self, spec: dict[str, Any], scope: dict[str, Any]) -> Answer:
        return {"id": self.network.arm(spec, scope)}

    def clear(self, id: str) -> None:
        self.network.clear(id)

    # -- experiments -------------------------------------------------------------------------------------------------------
    def experiment(self, **_asked: object) -> None:
        raise OnlySimulated(
            "experiments of a check: they need a lab with other services; `chaos run` runs one on these"
        )

    def run_tests(self, **_asked: object) -> None:
        raise OnlySimulated("tests of your own, on services that a check brings; run them with `pytest`")

    def kubectl(self, **_asked: object) -> None:
        raise OnlySimulated("kubectl: these services run in Docker Compose, not in a cluster")

    deploy = kubectl

    def every_order(self, **_asked: object) -> None:
        raise OnlySimulated("every order of events: nobody can put real messages in order")

    def random_faults(self, **_asked: object) -> None:
        raise OnlySimulated("objectives over runs with random faults: they take hours in real time")

    def image(self, **_asked: object) -> None:
        raise OnlySimulated("the layers of an image; `docker build` and `docker history` show them")

    def bill(self, **_asked: object) -> None:
        raise OnlySimulated("the bill: only the simulated cloud meters what functions use")

    def test_rules(self, **_asked: object) -> None:
        raise OnlySimulated("unit tests for alerting rules; `promtool test rules` runs them")

    # -- services ----------------------------------------------------------------------------------------------------------
    def crash(self, process: str) -> None:
        self._each(process, self.machine.crash)

    def stop(self, process: str) -> None:
        self._each(process, self.machine.stop)

    def restart(self, process: str) -> None:
        self._each(process, self.machine.restart)

    def running(self, process: str) -> Answer:
        return {"running": any(self._each(process, self.machine.running))}

    def logs(self, process: str) -> Answer:
        return {"text": "".join(self._each(process, self.machine.logs))}

    def wait_ready(self, process: str, within: float) -> Answer:
        """Waits until the first port accepts a connection. This bypasses toxiproxy, because a fault must not hide that the service is up."""
        until = time.monotonic() + within
        for name in self._named(process):
            address = self.processes[name]["address"]
            if address is not None and not _listens(address, until):
                return {"problem": f"{name} is not ready after {within:g} s: nothing listens on {address}"}
        return {"problem": ""}

    def _named(self, name: str) -> list[str]:
        """Returns the processes that a name means: a single one, or all replicas of a service."""
        found = [process for process, one in self.processes.items() if name in (process, one["service"])]
        if not found:
            raise LabError(f"there is no service {name}; there are {', '.join(self.processes)}")
        return found

    def _each(self, name: str, do: Callable[[str], Any]) -> list[Any]:
        return [do(process) for process in self._named(name)]

    # -- what happened -----------------------------------------------------------------------------------------------------
    def events(
        self,
        since: int,
        kind: str | None = None,
        from_: str | None = None,
        to: str | None = None,
        process: str | None = None,
    ) -> Answer:
        wanted = {"kind": kind, "from": from_, "to": to, "process": process}
        found = [{**event, "t": max(0, event["t"] - self.began)} for event in self._seen(kind, process)]
        return {
            "events": [
                event
                for event in found
                if event["t"] >= since
                and all(value is None or self._is(event.get(name), value) for name, value in wanted.items())
            ]
        }

    def long_body(self, **_asked: object) -> None:
        raise OnlySimulated("a search for leaks in a response of more than 16 KiB: the tap keeps only its beginning")

    def _seen(self, kind: str | None, process: str | None) -> Any:
        if kind == "bus.produce" and process in self.brokers:
            return self.brokers.ask(process, "messages")
        if kind not in HTTP_EVENTS:
            raise OnlySimulated(
                f"events of {kind or 'every kind'}: the tap between real services sees connections and HTTP only"
            )
        if kind in ("net.connect", "net.refused") and self.network.has_refused:
            raise OnlySimulated(
                "counting connections to a service that was down: toxiproxy refuses them before the tap sees them"
            )
        return self.network.events()

    def _is(self, name: str | None, asked: str) -> bool:
        return name == asked or (name in self.processes and self.processes[name]["service"] == asked)

    # -- event buses -------------------------------------------------------------------------------------------------------
    def publish(self, process: str, message: dict[str, Any], times: int) -> None:
        self.brokers.ask(process, "publish", message, times)

    def lag(self, process: str, queue: str, channel: str | None = None) -> Answer:
        return {"lag": self.brokers.ask(process, "lag", queue, channel)}

    def replay(self, process: str, from_: dict[str, Any]) -> None:
        self.brokers.ask(process, "replay", from_["queue"], from_["channel"], from_["offset"], from_.get("partition"))


def _listens(address: str, until: float) -> bool:
    host, _, port = address.rpartition(":")
    while time.monotonic() < until:
        try:
            with socket.create_connection((host, int(port)), timeout=1):
                return True
        except OSError:
            time.sleep(0.02)
    return False


def _in_time(seconds: float, what: str) -> None:
    if seconds > MAX_WAIT:
        raise OnlySimulated(
            f"{what}: real time, more than the {MAX_WAIT:g} s that a check may wait here (FAULTLINE_LONGEST)"
        )
