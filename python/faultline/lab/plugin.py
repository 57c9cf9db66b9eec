"""The judge's pytest plugin: the fixtures `lab`, `draw` and `traffic`, the markers, a run of each check on each of its seeds, and the results.

It is loaded by name (`-p faultline.lab.plugin`). PYTEST_DONT_REWRITE: this file has no assertions.
"""

import functools
import os

import pytest

from ..core import signals
from ..core.machine import machine
from ..patches import pytest_fixtures
from . import checks, failure_message, promises, racing_checks, resumed_session
from .draw import Draw
from .traffic import Traffic
from .wire import LabDidNotStart, LabError, ask

_RESULT = pytest.StashKey[dict]()
_PROMISES = pytest.StashKey[list[promises.Promise]]()
_SCHEDULES = pytest.StashKey[int]()
# How often a check may be interrupted before it gets no more time to end.
_PATIENCE = 3
_interruptions = 0

pytest_fixtures.install()


# -- before the checks -----------------------------------------------------------------------------------------------
def pytest_configure(config):
    for marker in checks.MARKERS:
        config.addinivalue_line('markers', marker)
    signals.on_interrupt(_interrupted)


def pytest_generate_tests(metafunc):
    seeds = checks.seeds_of(metafunc.definition)
    ids = [f'seed={seed}' for seed in seeds]
    if 'FAULTLINE_TERMINAL' in os.environ and len(seeds) == 1:
        ids = [pytest.HIDDEN_PARAM]
    if 'FAULTLINE_UNSEEN' in os.environ and '_drawn' in metafunc.fixturenames:
        seeds, ids = [*seeds, checks.Unseen(seeds[0])], [*ids, 'seed=unseen']
    metafunc.parametrize('lab_seed', seeds, indirect=True, ids=ids)


def pytest_collection_modifyitems(items):
    """Sorts the checks by seed, so that a world is booted once for all checks on its seed. Generated traffic comes last."""
    order = list(dict.fromkeys(checks.seed_of(item) for item in items))
    items.sort(key=lambda item: (order.index(checks.seed_of(item)), checks.is_generated(item)))


def pytest_collection_finish(session):
    try:
        described = [checks.describe(item) for item in session.items]
        for item in session.items:
            item.stash[_SCHEDULES] = checks.schedules_of(item)
        _assign_promises(session)
    except pytest.UsageError as error:
        ask('broken', message=str(error))
        raise
    ask('collected', checks=described)


def _assign_promises(session: pytest.Session) -> None:
    """A promise applies to the checks in its folder and below, so a withheld one never shows in a public check."""
    root = session.config.rootpath
    find = functools.cache(promises.find)
    for item in session.items:
        try:
            found = [one for folder in item.path.parents if folder.is_relative_to(root) for one in find(folder, root)]
        except Exception as error:
            raise pytest.UsageError(failure_message.collection_message(item, error)) from error
        item.stash[_PROMISES] = [one for one in found if item.name.partition('[')[0] not in one.except_in]


def pytest_exception_interact(node, call):
    """Reports a file of checks that cannot be collected. Nothing runs then, so the message has to say where and why."""
    if isinstance(node, pytest.Item):
        return
    error = call.excinfo.value
    ask('broken', message=failure_message.collection_message(node, error.__cause__ or error))


def pytest_internalerror(excinfo):
    place = failure_message.place_of(excinfo.value)
    ask('broken', message=failure_message.one_line(f'{place}: {excinfo.typename}: {excinfo.value}' if place else f'{excinfo.typename}: {excinfo.value}'))


def pytest_runtestloop(session):
    if machine.go_on is None and session.items and not session.testsfailed:
        machine.go_on = lambda: resumed_session.run(session)
        ask('ready')
    return _run_shared(session)


def _run_shared(session):
    """Runs checks that several judges share: each asks for its next one. The order must not matter, so no fixture outlives a check."""
    if 'FAULTLINE_SHARED' not in os.environ or session.testsfailed:
        return None
    while (place := ask('next')['place']) is not None:
        item = session.items[place]
        item.config.hook.pytest_runtest_protocol(item=item, nextitem=None)
    return True


# -- fixtures --------------------------------------------------------------------------------------------------------
@pytest.fixture(autouse=True)
def lab_seed(request):
    """Returns the seed of this run of the check."""
    return checks.seed_of(request.node)


@pytest.fixture
def _drawn(request: pytest.FixtureRequest, lab_seed: int) -> Draw:
    """Marks the checks that draw their data, even in a course that has a fixture of its own called `draw`."""
    seed = ask('unseen_seed')['seed'] if isinstance(lab_seed, checks.Unseen) else lab_seed
    return Draw(seed, checks.name_of(request.node))


@pytest.fixture
def draw(_drawn: Draw) -> Draw:
    """Returns the source of a check's data: names, amounts and orders that the seed chooses."""
    return _drawn


@pytest.fixture
def lab(request, lab_seed):
    """Returns a fresh world in which every service is started and ready."""
    __tracebackhide__ = True
    answer = ask('open', seed=lab_seed)
    if answer['problem']:
        raise LabDidNotStart('\n'.join([answer['problem'], *answer['log']]), pytrace=False)
    world = promises.WatchedLab(int(lab_seed), answer['now'], request.node.stash[_PROMISES])
    racing_checks.prepare(request.node, world, answer.get('steered', False))
    return world


@pytest.fixture
def _generated(lab: promises.WatchedLab) -> Traffic:
    """Marks the checks that generate traffic, even in a course that has a fixture of its own called `traffic`."""
    return Traffic(lab)


@pytest.fixture
def traffic(_generated: Traffic) -> Traffic:
    """Returns a generator of traffic, in which the lab watches the promises."""
    return _generated


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item):
    """Watches the promises once the check's own assertions have passed."""
    __tracebackhide__ = True
    result = yield
    fixtures = getattr(item, 'funcargs', {})
    if checks.is_generated(item) and not fixtures['_generated']._has_run:
        raise LabError(f'{item.originalname} describes traffic that it never sends: end it with traffic.run()')
    if isinstance(world := fixtures.get('lab'), promises.WatchedLab):
        world._watch()
    return result


# -- results ---------------------------------------------------------------------------------------------------------
@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    global _interruptions
    _interruptions = 0
    # The same check may run again (SPEC E9).
    _new_result(item)
    if ask('started', **checks.describe(item)).get('isBrief'):
        # Nobody reads the traceback then, and formatting it takes longer than most checks.
        item.config.option.tbstyle = 'native'
        item.stash[racing_checks.IS_BRIEF] = True
    return (yield)


def _new_result(item: pytest.Item) -> dict:
    item.stash[_RESULT] = {'outcome': 'passed', 'message': '', 'explanation': '', 'hint': '', 'looked_at': []}
    return item.stash[_RESULT]


@pytest.hookimpl(specname='pytest_runtest_protocol', tryfirst=True)
def pytest_runtest_protocol_with_races(item: pytest.Item, nextitem: pytest.Item | None) -> bool | None:
    if not item.stash[_SCHEDULES]:
        return None
    result = racing_checks.run(item, nextitem, item.stash[_SCHEDULES], _new_result)
    ask('finished', **{**checks.describe(item), **result})
    return True


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    report = yield
    result = item.stash[_RESULT]
    if report.failed and result['outcome'] == 'passed':
        result.update(_failure(item, call, report))
    elif report.skipped and result['outcome'] == 'passed':
        result.update(outcome='skipped', message=_reason(report))
    if report.when == 'teardown' and not item.stash[_SCHEDULES]:
        ask('finished', **{**checks.describe(item), **result})
    return report


def _failure(item, call, report):
    error = call.excinfo.value
    started = not isinstance(error, LabDidNotStart)
    broke = failure_message.is_mistake(error) or (call.when != 'call' and started)
    world = getattr(item, 'funcargs', {}).get('lab')
    hint = world._hint if world is not None and world._hint is not None else checks.hint_of(item)
    promise = getattr(world, '_broken', None)
    return {
        **({'promise': promise.title} if promise else {}),
        'outcome': 'error' if broke else 'failed',
        'message': failure_message.message_of(item, error) + _when(world, broke),
        # There is no traceback, and pytest would add a line on how to see one.
        'explanation': report.longreprtext if started else str(error),
        # The hint does not apply to mistakes in the check, or to a service that does not start.
        'hint': hint if started and not broke else '',
        'looked_at': failure_message.responses_in(error),
    }


def _when(world, broke):
    """What happened in the world of a search in which the check failed."""
    return '' if broke or world is None or world._happened is None else f'. {world._happened}'


def _reason(report):
    if hasattr(report, 'wasxfail'):
        return report.wasxfail
    return report.longrepr[2] if isinstance(report.longrepr, tuple) else ''


# -- checks that do not end ------------------------------------------------------------------------------------------
def _interrupted(_signal, frame):
    """Handles a check that has used up its instruction budget. The next request to the lab renews it, so pytest can continue with the next check."""
    __tracebackhide__ = True
    global _interruptions
    _interruptions += 1
    if _interruptions <= _PATIENCE:
        ask('alive')
    root = os.getcwd().rstrip('/') + '/'
    while frame is not None and not frame.f_code.co_filename.startswith(root):
        frame = frame.f_back
    where = f'{frame.f_code.co_filename.removeprefix(root)}:{frame.f_lineno}: ' if frame is not None else ''
    raise failure_message.CheckStuck(f'{where}the check never finishes: virtual time stands still in a loop that does not call the lab')
