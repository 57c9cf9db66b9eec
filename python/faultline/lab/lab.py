"""The `lab` fixture: a fresh world of the learner's services, in virtual time."""

from __future__ import annotations

import json as _json
import sys
from collections.abc import Hashable, Iterable, Iterator, Sequence
from typing import TYPE_CHECKING

from . import crashes, searches
from .bill import Bill
from .experiments import CHECKS, Experiment, files_of
from .hints import Hints
from .learner_tests import TestRun
from .records import Event, Response
from .wire import LabError, ask

if TYPE_CHECKING:
    from .bad_inputs import BadInput
    from .cluster import Deployed, KubectlResult
    from .failure_points import FailurePoint, Functions
    from .failures import Failure
    from .images import Image
    from .model import Model

# Arguments for the scope of a fault. All others belong to the fault itself.
_SCOPE = {'from_': 'from', 'to': 'to', 'toxicity': 'toxicity', 'duration': 'duration', 'mode': 'mode', 'value': 'value'}


class Fault:
    """An armed fault. Call clear(), or use `with lab.fault(...)`, which clears it at the end of the block."""

    def __init__(self, lab, fault_id):
        self._lab, self.id = lab, fault_id

    def clear(self):
        """Clears the fault. Has no effect if it is already cleared."""
        __tracebackhide__ = True
        self._lab._ask('clear', id=self.id)

    def __enter__(self):
        return self

    def __exit__(self, *_error):
        self.clear()


class Lab:
    """A fresh world for one check, in which every service is started and ready. Time is virtual and passes only during calls.

    seed  the seed of this world
    """

    def __init__(self, seed, now):
        self.seed = seed
        self._now = now
        self._hints = Hints()
        # How the present world of a search came about.
        self._happened = None

    def __repr__(self):
        return '<lab>'

    def _ask(self, op, **fields):
        __tracebackhide__ = True
        answer = ask(op, **fields)
        self._now = answer['now']
        return answer

    # -- time --------------------------------------------------------------------------------------------------------
    @property
    def now(self):
        """Virtual seconds since the start of the world."""
        return self._now / 1e9

    def sleep(self, seconds):
        """Lets this many virtual seconds pass."""
        __tracebackhide__ = True
        self._ask('sleep', seconds=seconds)

    def wait(self, condition, within=10, every=0.1):
        """Calls `condition` every `every` virtual seconds until it is true, for `within` seconds at most. Returns its last result."""
        __tracebackhide__ = True
        # Whole nanoseconds, because a sum of fractions may leave less than one, and then no time would pass.
        end = self._now + round(within * 1e9)
        while not (answer := condition()) and self._now < end:
            self.sleep(min(every, (end - self._now) / 1e9))
        return answer

    # -- traffic -----------------------------------------------------------------------------------------------------
    def request(self, method, url, *, json=None, body=None, headers=None, timeout=30):
        """Sends one request and waits for its response, for `timeout` virtual seconds at most. Always returns a Response.

        `url` has the form that a service of the lab would use: http://orders:8001/path. `json` is sent as JSON, `body` as text.
        """
        __tracebackhide__ = True
        return self._send(method, url, json, body, headers, timeout, times=1, every=0)[0]

    def get(self, url, headers=None, timeout=30):
        """GET; see `request`."""
        __tracebackhide__ = True
        return self.request('GET', url, headers=headers, timeout=timeout)

    def post(self, url, json=None, *, body=None, headers=None, timeout=30):
        """POST; see `request`."""
        __tracebackhide__ = True
        return self.request('POST', url, json=json, body=body, headers=headers, timeout=timeout)

    def put(self, url, json=None, *, body=None, headers=None, timeout=30):
        """PUT; see `request`."""
        __tracebackhide__ = True
        return self.request('PUT', url, json=json, body=body, headers=headers, timeout=timeout)

    def patch(self, url, json=None, *, body=None, headers=None, timeout=30):
        """PATCH; see `request`."""
        __tracebackhide__ = True
        return self.request('PATCH', url, json=json, body=body, headers=headers, timeout=timeout)

    def delete(self, url, *, json=None, body=None, headers=None, timeout=30):
        """DELETE; see `request`."""
        __tracebackhide__ = True
        return self.request('DELETE', url, json=json, body=body, headers=headers, timeout=timeout)

    def burst(self, url, times=10, method='GET', json=None, *, body=None, headers=None, timeout=30):
        """Sends `times` requests at one instant and waits for all of them. Returns a list of Response, in order."""
        __tracebackhide__ = True
        return self._send(method, url, json, body, headers, timeout, times=times, every=0)

    def at_once(self, *requests: tuple, headers: dict[str, str] | None = None, timeout: float = 30) -> list[Response]:
        """Sends different requests at one instant and waits for all of them. Returns a list of Response, in order.

        Each is a tuple (method, url), (method, url, json) or (method, url, json, headers). `headers` are for all of them.
        """
        __tracebackhide__ = True
        sent = []
        for request in requests:
            if not isinstance(request, (tuple, list)) or not 2 <= len(request) <= 4 or not all(isinstance(part, str) for part in request[:2]):
                raise LabError(f'lab.at_once(): {request!r} is not a request; write each as an argument such as ("POST", url, json)')
            method, url, json, own = (*request, None, None)[:4]
            sent.append({'method': method, 'url': url, **_content(json, None, {**(headers or {}), **(own or {})}), 'timeout': timeout})
        answers = self._ask('at_once', requests=sent)['responses']
        return [Response(one['method'], one['url'], answer) for one, answer in zip(sent, answers, strict=True)]

    def load(self, url, every=1.0, for_=600, method='GET', json=None, *, body=None, headers=None, timeout=30):
        """Sends a request every `every` virtual seconds for `for_` seconds, without waiting for the responses in between.

        Returns a list of Response, in order, after the time is over and every request was answered or given up.
        """
        __tracebackhide__ = True
        return self._send(method, url, json, body, headers, timeout, times=None, every=every, seconds=for_)

    def _send(self, method, url, json, body, headers, timeout, times, every, seconds=0):
        __tracebackhide__ = True
        answer = self._ask('send', method=method, url=url, **_content(json, body, headers), timeout=timeout,
                           times=times, every=every, seconds=seconds)
        return [Response(method, url, one) for one in answer['responses']]

    # -- faults ------------------------------------------------------------------------------------------------------
    def arm(self, type, *, from_=None, to=None, toxicity=None, duration=None, mode=None, value=None, **parameters):
        """Arms a fault and returns it; `.clear()` takes it away.

        docs/SPEC.md lists the types and their parameters: lab.arm('latency', latency=3000, from_='orders', to='payments').
        Times are in milliseconds, as in Toxiproxy. The fault clears itself after `duration`. `toxicity` is the share (0 to 1)
        of connections that it affects. A process fault affects the process that `to` names: lab.arm('hang', to='payments').
        `mode` selects how many processes of a service it affects: 'one', 'all', 'fixed' or 'percent', the last two with `value`.
        """
        __tracebackhide__ = True
        given = {'from_': from_, 'to': to, 'toxicity': toxicity, 'duration': duration, 'mode': mode, 'value': value}
        scope = {_SCOPE[name]: value for name, value in given.items() if value is not None}
        spec = {'type': type, **{name: value for name, value in parameters.items() if value is not None}}
        return Fault(self, self._ask('arm', spec=spec, scope=scope)['id'])

    def fault(self, type, **parameters):
        """Arms a fault for a `with` block. It is cleared at the end of the block."""
        __tracebackhide__ = True
        return self.arm(type, **parameters)

    # -- event buses -------------------------------------------------------------------------------------------------
    def publish(self, broker, channel, body='', *, json=None, key=None, headers=None, partition=None, routing=None, times=1):
        """Publishes a message to a broker's topic, exchange, queue, stream or subject. `json` is sent as JSON.

        No time passes: use `sleep` before you look at the effects. `routing` is RabbitMQ's routing key.
        """
        __tracebackhide__ = True
        if json is not None:
            if body:
                raise TypeError('pass json or body, not both')
            body = _json.dumps(json)
        place = {name: value for name, value in {'partition': partition, 'routing': routing}.items() if value is not None}
        pairs = [[str(name), str(value)] for name, value in (headers or {}).items()]
        self._ask('publish', process=broker, times=times,
                  message={'channel': channel, 'key': key, 'headers': pairs, 'body': _text(body), **place})

    def replay(self, broker, channel, queue, offset='earliest', *, partition=None):
        """Makes a consumer group (or durable consumer) read a channel again from an offset, 'earliest' or 'latest'."""
        __tracebackhide__ = True
        place = {} if partition is None else {'partition': partition}
        self._ask('replay', process=broker, **{'from': {'channel': channel, 'queue': queue, 'offset': offset, **place}})

    def messages(self, broker, channel=None, *, since=0):
        """Returns the messages that a broker has accepted so far, oldest first: events with .channel, .key, .headers, .body and .message."""
        __tracebackhide__ = True
        found = self.events('bus.produce', process=broker, since=since)
        return [one for one in found if channel is None or one.channel == channel]

    def lag(self, broker, queue, channel=None):
        """Returns how many messages a consumer group (or queue, or durable consumer) has not received or not acknowledged.

        For Kafka: the messages after the committed offset, in `channel` or, without one, in all topics that the group has read.
        """
        __tracebackhide__ = True
        place = {} if channel is None else {'channel': channel}
        return self._ask('lag', process=broker, queue=queue, **place)['lag']

    # -- services ----------------------------------------------------------------------------------------------------
    def crash(self, service):
        """Sends SIGKILL. The service does not run again until `restart`."""
        __tracebackhide__ = True
        self._ask('crash', process=service)

    def stop(self, service):
        """Sends SIGTERM and waits for the end. After 10 virtual seconds it sends SIGKILL, like `docker compose stop`."""
        __tracebackhide__ = True
        self._ask('stop', process=service)

    def restart(self, service):
        """Restarts the service. A running one is killed first. Use `wait_ready` to wait until it is ready."""
        __tracebackhide__ = True
        self._ask('restart', process=service)

    def wait_ready(self, service, within=10):
        """Waits until the service listens (and is healthy, if it has a healthcheck). Fails after `within` virtual seconds."""
        __tracebackhide__ = True
        problem = self._ask('wait_ready', process=service, within=within)['problem']
        if problem:
            raise AssertionError(problem)

    def crash_points(self, service, most=100):
        """Yields all points at which the service can be killed: before each of its steps, and after each change to a file.

            for point in lab.crash_points('orders'):
                with point:                     # orders is killed here, if it gets that far,
                    lab.post(ORDERS, json=...)
                ...                             # and is ready again here

        The loop ends when the service does not reach a point. So the block must come to an end, and do much the same each time.
        """
        __tracebackhide__ = True
        return crashes.sweep(self, service, most)

    def running(self, service):
        """Whether a process of this service runs."""
        __tracebackhide__ = True
        return self._ask('running', process=service)['running']

    # -- Kubernetes --------------------------------------------------------------------------------------------------
    def kubectl(self, command: str | Sequence[str], *, files: dict[str, str] | None = None, check: bool = True) -> KubectlResult:
        """Runs kubectl in the lab's cluster and waits for it to end: lab.kubectl('rollout status deployment/orders').

        `files` are first written to the workspace, by their paths. With `check`, a command that fails also fails the check.
        """
        __tracebackhide__ = True
        from .cluster import KubectlResult, arguments_of
        result = KubectlResult(self._ask('kubectl', args=arguments_of(command), files=files or {})['result'])
        if check:
            result.assert_ok()
        return result

    def deploy(self, commands: str | Sequence[str], *, load: str, every: float = 0.1, within: float = 120, after: float = 3, method: str = 'GET',
               json: object = None, body: str | None = None, headers: dict[str, str] | None = None, timeout: float = 30,
               files: dict[str, str] | None = None, check: bool = True) -> Deployed:
        """Runs one kubectl command, or several in turn, while a request goes to the URL `load` every `every` virtual seconds.

            lab.deploy('set image deployment/orders orders=orders:v2', load=ORDERS).assert_no_failures()

        The load ends `after` seconds after the cluster has settled, or after `within` seconds if it does not settle. See Deployed.
        """
        __tracebackhide__ = True
        from .cluster import Deployed, arguments_of
        words = [arguments_of(one) for one in ([commands] if isinstance(commands, str) else commands)]
        deployed = Deployed(method, load, self._ask('deploy', commands=words, files=files or {}, check=check, method=method, url=load,
                                                    **_content(json, body, headers), timeout=timeout, every=every, within=within, after=after))
        for result in deployed.commands:
            if check and result.code is not None:
                result.assert_ok()
        return deployed

    # -- invariants --------------------------------------------------------------------------------------------------
    # Their modules are imported on first use: every service starts from a snapshot that holds whatever this file imports.
    def every_failure(self, service: str, to: str | Sequence[str] | None = None, ways: str | int | Sequence[str | int] | None = None) -> Iterator[Failure]:
        """Yields a round without a failure, and then one for each way in which each dependency of the service can fail.

            for failure in lab.every_failure('orders'):
                with failure:                   # a dependency fails here,
                    lab.put(f'{ORDERS}/o-{failure.number}', json=...)
                ...                             # and works again here

        The dependencies are those that the service has called by the end of the first round, or those in `to`. `ways` chooses among 'refused',
        'reset', 'silent', 'lost-response' and 'slow', and for HTTP also 'garbage', 'empty' and any error status. By default, 'empty' is
        left out, and the statuses are 400, 429, 500 and 503.
        """
        __tracebackhide__ = True
        from .failures import sweep
        return sweep(self, service, to, ways)

    def failure_points(self, service: str, calls: Sequence[str] = ('sqlite', 'file'), functions: Functions | None = None) -> Iterator[FailurePoint]:
        """Yields a round without a failure, and then one for each error of each fallible call that the service made in it.

            for point in lab.failure_points('orders', functions={'printer.print_label': ['OSError']}):
                with point:                     # one call of SQLite, on a file or of print_label fails here,
                    lab.put(f'{ORDERS}/o-{point.number}', json=...)
                ...                             # and works again here
        """
        __tracebackhide__ = True
        from .failure_points import sweep
        return sweep(self, service, calls, functions or {})

    def assert_exactly_once(self, accepted: Iterable[Hashable], done: Iterable[Hashable], *, maybe: Iterable[Hashable] = (), what: str = 'result') -> None:
        """Fails unless `done` has each key of `accepted` once, each key of `maybe` at most once, and nothing else. `what` names one item of `done`."""
        __tracebackhide__ = True
        from .invariants import assert_exactly_once
        assert_exactly_once(accepted, done, maybe, what)

    def assert_no_leak(self, *secrets: str, since: float = 0) -> None:
        """Fails if a response to the check has revealed a traceback or one of `secrets`, or an error response an exception, SQL or an internal address."""
        __tracebackhide__ = True
        from .invariants import assert_no_leak
        assert_no_leak(self, secrets, since)

    def bad_inputs(self, valid: object, *, huge: bool = False) -> Iterator[BadInput]:
        """Yields variants of a valid JSON body, each with one thing wrong. `.body` is its text. `huge` adds very large numbers and long strings."""
        from .bad_inputs import variants_of
        return variants_of(valid, huge)

    def assert_no_500(self, method: str, url: str, json: object, *, headers: dict[str, str] | None = None, huge: bool = False) -> None:
        """Sends each of the `bad_inputs` of a valid body. Fails if one gets a server error or no response."""
        __tracebackhide__ = True
        from .bad_inputs import assert_no_500
        assert_no_500(self, method, url, json, headers, huge)

    def compare(self, model: Model, state: object, steps: Iterable[tuple | list[tuple]], *, headers: dict[str, str] | None = None,
                timeout: float = 30) -> list[Response]:
        """Sends requests, and fails unless each gets the response that `model(state, request)` returns. Returns all responses.

        A step is a request as for `at_once`, or a list of them: these are sent at once, and may be handled in any order. The model changes
        a copy of `state`. It returns a status (or a set of them), optionally with a part of the body and a reason: `409, "no cups were left"`.
        """
        __tracebackhide__ = True
        from .model import compare
        return compare(self, model, state, steps, headers=headers, timeout=timeout)

    # -- searches ----------------------------------------------------------------------------------------------------
    def every_order(self, *requests, setup=(), within=2, recovery=10, crashes=1, reorders=1, crash=None, most=500):
        """Yields once for everything that can happen in another order while the services handle these requests, which are sent at once.

            for order in lab.every_order('POST http://orders:8001/orders/1'):
                assert lab.get(MISSING).json() == []

        Each time, `lab` is a world in which it happened this way, `recovery` seconds later. The first has the usual order, and those with the fewest
        changes follow. `crashes` and `reorders` limit the changes in one world, `crash` names the services that may crash. `setup` are requests
        that come first, one by one.
        """
        __tracebackhide__ = True
        return searches.worlds(self, 'every_order', crash, requests=searches.requests_of(requests), setup=searches.requests_of(setup), within=within,
                               recovery=recovery, crashes=crashes, reorders=reorders, most=most)

    def random_faults(self, for_=10, crash=None):
        """Yields a run without faults, and then 20 with random ones, which come and go in the first `for_` seconds.

            for run in lab.random_faults():
                answers = lab.load(ORDERS, every=0.5, for_=10)
                run.objective('answered', sum(answer.ok for answer in answers) / len(answers), at_least=0.9)

        Each time, `lab` is a fresh world. `crash` names the services that may crash.
        """
        __tracebackhide__ = True
        return searches.random_faults(self, for_, crash)

    # -- experiments -------------------------------------------------------------------------------------------------
    def experiment(self, file, on=None):
        """Runs a Chaos Toolkit experiment of the learner in a fresh world. Returns the result, an Experiment.

        `on` names a folder in checks/ whose files replace the learner's: checks/no-timeout/orders/main.py replaces orders. From here on, `lab`
        is the world of the experiment, in the state in which it ended.
        """
        __tracebackhide__ = True
        files = {} if on is None else files_of(on)
        answer = ask('experiment', seed=self.seed, file=file, name=on or '', files=files)
        if answer['problem']:
            raise AssertionError(answer['problem'])
        self._now = answer['now']
        return Experiment(answer)

    # -- tests -------------------------------------------------------------------------------------------------------
    def run_tests(self, file, on=None):
        """Runs tests that the learner has written: a file, or a folder. Returns a TestRun, which has `must_pass()` and `must_fail()`.

        `on` names a folder in checks/ whose files replace the learner's, as in `experiment`. The tests run in a process of their own. They may take
        the `lab` fixture, or import the service.
        """
        __tracebackhide__ = True
        files = {} if on is None else files_of(on)
        answer = ask('run_tests', seed=self.seed, file=file, name=on or '', files=files)
        return TestRun(file, on or '', answer, lambda name: self.run_tests(file, on=name))

    # -- images ------------------------------------------------------------------------------------------------------
    def image(self, folder: str, files: dict[str, str] | None = None) -> Image:
        """Returns what `docker build` would make of a folder, with `files` in place of the learner's. Fails if the build would. See Image."""
        __tracebackhide__ = True
        from .images import build
        return build(folder, files or {})

    # -- rules -------------------------------------------------------------------------------------------------------
    def test_rules(self, file):
        """Runs a file of unit tests for alerting rules, as `promtool test rules` does. Returns the failures by the names of their tests.

        The file is in checks/, or one of the learner's. A rule file that cannot be read fails the check.
        """
        __tracebackhide__ = True
        own = CHECKS / file
        brought = own.is_file()
        answer = ask('test_rules', file=own.as_posix() if brought else file, text=own.read_text('utf-8') if brought else None)
        if answer['problem']:
            raise AssertionError(answer['problem'])
        return dict(answer['failures'])

    # -- what happened -----------------------------------------------------------------------------------------------
    def logs(self, service):
        """Returns everything that the service has printed, stdout and stderr, as `docker compose logs` shows it."""
        __tracebackhide__ = True
        return self._ask('logs', process=service)['text']

    def events(self, kind=None, *, from_=None, to=None, process=None, since=0):
        """Returns events of the log, oldest first. They can be limited to one kind, two services, one process, or a start time."""
        __tracebackhide__ = True
        wanted = {'kind': kind, 'from': from_, 'to': to, 'process': process}
        found = self._ask('events', since=round(since * 1e9), **{name: value for name, value in wanted.items() if value is not None})
        return [Event(one) for one in found['events']]

    def bill(self, since=0):
        """Returns what a month of the lab's functions costs if it goes like the time since `since` (virtual seconds). See Bill."""
        __tracebackhide__ = True
        return Bill(self._ask('bill', since=round(since * 1e9))['bill'])

    def hint(self, text, *, when=True):
        """Sets the hint to show if the check fails from here on. It takes precedence over @pytest.mark.hint.

        If `when` is false, the assertions that follow have no hint, not even an earlier one. A hint that a helper sets
        for its own assertions ends when the helper returns. If no assertion follows in the helper, it is the caller's.
        """
        __tracebackhide__ = True
        if callable(when):
            raise LabError('lab.hint(): `when` must be a condition, such as when=r.status == 503, not a function')
        self._hints.add(text if when else '', sys._getframe(1))

    @property
    def _hint(self):
        return self._hints.current()


def _content(json: object, body: str | bytes | None, headers: dict[str, str] | None) -> dict[str, object]:
    __tracebackhide__ = True
    pairs = [[str(name), str(value)] for name, value in (headers or {}).items()]
    if json is not None:
        if body is not None:
            raise TypeError('pass json or body, not both')
        body = _json.dumps(json)
        if not any(name.lower() == 'content-type' for name, _ in pairs):
            pairs.append(['content-type', 'application/json'])
    return {'headers': pairs, 'body': _text(body)}


def _text(body):
    __tracebackhide__ = True
    if isinstance(body, Event):
        raise LabError('the body of an event has a text and a size: pass event.body.text')
    if body is None:
        return ''
    return body.decode() if isinstance(body, bytes) else str(body)
