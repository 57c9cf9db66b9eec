"""Runs a Compose `command` as a program, as a shell in the service's container would do."""

import importlib
import operator
import os
import re
import runpy
import sys
import traceback
import types
from importlib.machinery import PathFinder

from ..core.errors import report
from ..core.machine import machine
from ..emulation import local_time, variety
from ..packages import rare
from ..patches import read_on_import
from . import build_steps, own_modules

PYTHON = re.compile(r'python(3(\.\d+)?)?')


# Flags in a single word, and -W and -X, whose value may be a separate word.
OPTION = re.compile(r'-(?=.)([bBdEiIOPqRsSuvx]*)(?:([WX])(.*))?')


# Variables of nearly every container, for which interpreter_settings has nothing to do.
USUAL = ('PYTHON_VERSION', 'PYTHONUNBUFFERED', 'PYTHONDONTWRITEBYTECODE', 'PYTHONPATH')


# The tool that runs functions on one's own machine, and the program of their image. Neither is a Python package.
AZURE = ('func', 'azure-functions-host')


# The packages of commands that are often missing.
PACKAGE_OF = {'gunicorn': 'gunicorn', 'waitress-serve': 'waitress'}
# The way out for commands that a lab cannot run.
INSTEAD = {
    'uwsgi': 'a lab cannot run uWSGI, which is compiled. Add gunicorn to requirements.txt, and write: gunicorn --bind 0.0.0.0:8000 MODULE:app',
    'daphne': 'a lab runs Daphne only with --bind, --port and --root-path. Write: uvicorn MODULE:application --host 0.0.0.0',
    'granian': 'a lab cannot run Granian, which is compiled. Write: uvicorn MODULE:app --host 0.0.0.0',
    'ddtrace-run': "a lab cannot run Datadog's tracer, which is compiled. Remove `ddtrace-run` from the command, or write `opentelemetry-instrument`.",
    'newrelic-admin': 'a lab cannot reach New Relic. Remove `newrelic-admin run-program` from the command, or write `opentelemetry-instrument`.',
    'supervisord': 'a service here runs one program. Give each program of its configuration a service in compose.yaml.',
}


def run_command(argv):
    """Runs argv as the main program of this interpreter. Raises SystemExit if the program does."""
    name = os.path.basename(argv[0])
    is_python = PYTHON.fullmatch(name)
    build_steps.run_once()
    args = _start_interpreter(argv[1:] if is_python else [])
    if is_python:
        _run_python(args)
    elif name in ('pip', 'pip3'):
        _pip(argv[1:])
    elif name in AZURE:
        _run_azure(name, argv[1:])
    elif argv[0].endswith('.py') and os.path.exists(argv[0]):
        _run_python(argv)
    else:
        _run_console_script(name, argv)


def _start_interpreter(args):
    """Does what `python` does before it runs a program. Returns the arguments after its own options."""
    letters, values = '', {'W': [], 'X': []}
    while args and (option := OPTION.fullmatch(args[0])):
        letters += option[1]
        is_apart = option[2] and not option[3]
        if option[2]:
            values[option[2]] += args[1:2] if is_apart else [option[3]]
        args = args[2:] if is_apart else args[1:]
    variables = {} if 'E' in letters or 'I' in letters else os.environ
    local_time.tzset()
    read_on_import.start_program()
    if letters.strip('Bu') or any(values.values()) or any(name.startswith('PYTHON') and name not in USUAL for name in variables):
        from . import interpreter_settings
        interpreter_settings.apply(letters, values['W'], values['X'], variables)
    _add_python_path(variables.get('PYTHONPATH', ''))
    return args


def _add_python_path(entries):
    """Adds PYTHONPATH before the libraries. The program's own folder is added later and comes first."""
    if entries:
        folders = [os.path.abspath(entry) for entry in entries.split(os.pathsep)]
        sys.path[:0] = folders
        for folder in reversed(folders):
            own_modules.prefer(folder)
        if PathFinder.find_spec('sitecustomize', folders):
            _customise()


def _customise():
    """Imports sitecustomize, as Python does at its start. Agents such as OpenTelemetry's rely on it."""
    sys.modules.pop('sitecustomize', None)
    try:
        importlib.import_module('sitecustomize')
    except Exception:
        print('Error in sitecustomize:', traceback.format_exc(), file=sys.stderr, end='')


def is_program(path):
    """Whether `run_command` can run it."""
    name = os.path.basename(path)
    if PYTHON.fullmatch(name) or name in (*AZURE, 'pip', 'pip3'):
        return True
    return os.path.exists(path) if name.endswith('.py') else _is_console_script(name)


def _run_azure(name, args):
    rare.add()
    from ..functions.azure_host import host
    folder = host.folder_of(name)
    own_modules.prefer(folder, name)
    host.run(folder, args, in_container=name != 'func')


def _run_python(args):
    if not args:
        raise SystemExit('python: an interactive session needs a terminal; give a script, -m MODULE or -c CODE')
    if args[0] == '-m':
        if len(args) < 2:
            raise SystemExit('python: Argument expected for the -m option')
        if args[1] == 'pip':
            _pip(args[2:])
        # The server is already loaded from the sandbox, and needs the sandbox's libraries.
        _search_first(os.getcwd(), args[1] if args[1].partition('.')[0] in sys.modules else None)
        sys.argv = args[1:]
        runpy.run_module(args[1], run_name='__main__', alter_sys=True)
    elif args[0] == '-c':
        if len(args) < 2:
            raise SystemExit('python: Argument expected for the -c option')
        _search_first('')
        sys.argv = ['-c', *args[2:]]
        exec(compile(args[1], '<string>', 'exec', optimize=machine.optimize), {'__name__': '__main__', '__builtins__': __builtins__})
    else:
        path = os.path.abspath(args[0])
        if not os.path.exists(path):
            raise SystemExit(f"python: can't open file '{path}': [Errno 2] No such file or directory")
        _search_first(os.path.dirname(path))
        sys.argv = list(args)
        _run_file(path)


def _search_first(folder, program=None):
    if not sys.flags.safe_path:
        sys.path.insert(0, folder)
        own_modules.prefer(folder or os.getcwd(), program)


def _run_file(path):
    """Runs a file in __main__ itself, as `python FILE` does, so that its definitions can be pickled and imported."""
    main = sys.modules['__main__'] = types.ModuleType('__main__')
    main.__file__ = path
    main.__builtins__ = __builtins__
    with open(path, 'rb') as file:
        code = compile(variety.prepare(file.read(), path), path, 'exec', optimize=machine.optimize)
    exec(code, main.__dict__)


_scripts = {}


def find_console_scripts():
    """Returns the console scripts of the installed packages, which a virtual environment has in its bin/."""
    from importlib.metadata import entry_points
    _scripts.update((entry.name, (entry.module, entry.attr)) for entry in entry_points(group='console_scripts'))


def _is_console_script(name):
    if name not in _scripts:
        rare.add()
        find_console_scripts()
    return name in _scripts


def _run_console_script(name, argv):
    if not _is_console_script(name):
        if name in ('aws', 'awslocal'):
            from .clients import aws
            sys.exit(aws.main(name, argv[1:]))
        if name in PACKAGE_OF:
            raise SystemExit(f'{name}: command not found. Add {PACKAGE_OF[name]} to requirements.txt.')
        if name in INSTEAD:
            report('shell', INSTEAD[name])
            raise SystemExit(f'{name}: {INSTEAD[name]}')
        print(f"{name}: command not found. Commands here: python, pip, {', '.join(sorted(_scripts))}", file=sys.stderr)
        raise SystemExit(127)
    module, attribute = _scripts[name]
    sys.path.insert(0, os.getcwd())
    own_modules.prefer(os.getcwd(), name)
    sys.argv = list(argv)
    sys.exit(operator.attrgetter(attribute)(importlib.import_module(module))())


def _pip(args):
    from . import pip
    rare.add()
    pip.main(args)
