"""Runs pytest without a lab, for a learner's own tests: `faultline exec DIR -- python -m pytest`.

PYTEST_DONT_REWRITE: this file has no assertions. PYTEST_PLUGINS names this file, which lists the plugins. pytest's own search for them is off,
because it warns about each plugin whose package the snapshot has already imported.
"""

import os
from time import sleep

import pytest

from ..packages import installed, rare
from . import checks

rare.add_for_tests()
pytest_plugins = [entry.value for entry in installed.entry_points('pytest11')]

CHECKS = 'checks'
WAY_OUT = ('it only runs in a lab: use `faultline test DIR` for a project, or `faultline check LESSON` for a lesson. '
           'Your own tests need no lab: put them outside checks/')


def pytest_configure(config):
    for marker in checks.MARKERS:
        config.addinivalue_line('markers', marker)


@pytest.hookimpl(trylast=True)
def pytest_runtest_logstart() -> None:
    """Lets the terminal show the report so far. A process's output leaves it only when virtual time passes."""
    if 'FAULTLINE_TERMINAL' in os.environ:
        sleep(1e-6)


def pytest_ignore_collect(collection_path, config):
    """Ignores checks/, which belongs to the judge. The message below explains this to anyone who names it."""
    # The page's terminal has a lab, and any checks among its files are the learner's own.
    if 'FAULTLINE_TERMINAL' in os.environ:
        return None
    if collection_path != config.rootpath / CHECKS or _is_named(collection_path, config):
        return None
    return True


def _is_named(path, config):
    named = [(config.invocation_params.dir / arg.split('::')[0]).resolve() for arg in config.args]
    return any(one == path or path in one.parents for one in named)


def pytest_collection_modifyitems(items):
    """Leaves a `lab` fixture of the tests' own (in a conftest.py) unchanged."""
    for item in items:
        if 'lab' in getattr(item, 'fixturenames', ()) and not item.session._fixturemanager.getfixturedefs('lab', item):
            raise pytest.UsageError(f'{item.nodeid} takes the `lab` fixture: {WAY_OUT}')
