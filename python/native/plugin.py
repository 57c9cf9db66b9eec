"""The pytest plugin of a downloaded project (pytest.ini names it): the `lab` fixture and the markers of its checks."""

import json
import os
import pathlib

import pytest

from . import checks, wire
from .draw import Draw
from .lab import Lab
from .lab_api import LabApi


def pytest_configure(config):
    for marker in checks.MARKERS:
        config.addinivalue_line('markers', marker)


@pytest.fixture(scope='session')
def _lab_api(pytestconfig):
    where = pathlib.Path(os.environ.get('FAULTLINE_LAB', pytestconfig.rootpath / 'faultline' / 'lab.json'))
    api = LabApi(json.loads(where.read_text()))
    missing = api.machine.missing()
    if missing:
        pytest.exit(missing, returncode=2)
    wire.connect(api)
    yield api
    api.close()


@pytest.fixture
def lab(_lab_api):
    """Returns a lab in which every service has just been started and is ready, without faults. Time is real: `sleep` sleeps."""
    __tracebackhide__ = True
    problem = _lab_api.open()
    if problem:
        raise wire.LabDidNotStart(problem, pytrace=False)
    yield Lab(1, _lab_api.now())
    _lab_api.clear_all()


@pytest.fixture
def draw(request: pytest.FixtureRequest) -> Draw:
    """Returns the source of a check's data. It draws what the sandbox does on seed 1, or on FAULTLINE_SEED."""
    return Draw(int(os.environ.get('FAULTLINE_SEED', '1')), checks.name_of(request.node))


@pytest.fixture
def traffic() -> None:
    """Skips the check."""
    pytest.skip('generated traffic needs the simulation: run this check with `faultline test`')


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    """Adds the hint to a failed check, as in the lesson."""
    report = yield
    if report.failed and call.when == 'call':
        world = item.funcargs.get('lab')
        hint = world._hint if world is not None and world._hint is not None else checks.hint_of(item)
        if hint:
            report.sections.append(('Hint', hint))
    return report
