"""Calls that earlier versions of the libraries supported. They keep their meaning for programs that need such a version."""

import sys
from functools import wraps

from ..packages import bcrypts
from . import older_fastapi, older_pydantic, older_python, older_sqlalchemy
from .after_import import after_import


def install(names):
    """`names`: packages of the sandbox of which the program needs an earlier version, `python3.9` for an earlier Python, and `bcrypt==5.0.0` for a release of that."""
    for name in names:
        if name.startswith('python3.'):
            _python(int(name.removeprefix('python3.')))
        elif name.startswith('bcrypt=='):
            bcrypts.follow(name.removeprefix('bcrypt=='))
        elif name in ADAPTED:
            ADAPTED[name]()


def _python(minor):
    older_python.install(minor)
    # This changes results, so pinned versions alone are no reason for it.
    if minor <= 10:
        from .older_stdlib import behaviour
        behaviour.format_enums_by_value()


def _templates():
    """Before Starlette 1.0, TemplateResponse also accepted the name as its first argument, and found the request in the context."""
    from starlette.templating import Jinja2Templates
    respond = Jinja2Templates.TemplateResponse

    @wraps(respond)
    def template_response(self, *args, **named):
        if args and isinstance(args[0], str):
            name, context, *rest = *args, *(() if len(args) > 1 else (named.pop('context', {}),))
            return respond(self, context['request'], name, context, *rest, **named)
        if 'request' not in named and 'context' in named:
            named['request'] = named['context']['request']
        return respond(self, *args, **named)
    Jinja2Templates.TemplateResponse = template_response


def _fastapi():
    _templates()
    older_fastapi.install()


def _httpx():
    """Before 0.28, httpx's clients accepted an application: AsyncClient(app=app). Few programs import httpx, so it is fetched only when needed."""
    after_import('httpx', _adapt_httpx)


def _click():
    """Before 8.0, an option that may be repeated could have a string as its default. Each of its letters became a value."""
    from click import Option
    begin = Option.__init__

    @wraps(begin)
    def init(self, *args, **named):
        if named.get('multiple') and isinstance(named.get('default'), str):
            named['default'] = tuple(named['default'])
        begin(self, *args, **named)
    Option.__init__ = init


def _setuptools():
    from .older_stdlib import setuptools_parts
    setuptools_parts.install()


def _graphql():
    from . import starlette_graphql
    sys.modules['starlette.graphql'] = starlette_graphql


def _adapt_httpx(module):
    _take_app(module.AsyncClient, module.ASGITransport)
    _take_app(module.Client, module.WSGITransport)


def _take_app(client, transport):
    begin = client.__init__

    @wraps(begin)
    def init(self, *args, app=None, **named):
        begin(self, *args, **named, **({} if app is None else {'transport': transport(app=app)}))
    client.__init__ = init


ADAPTED = {
    'fastapi': _fastapi, 'starlette': _templates, 'pydantic': older_pydantic.install, 'httpx': _httpx, 'click': _click, 'starlette.graphql': _graphql,
    'sqlalchemy': older_sqlalchemy.install, 'setuptools': _setuptools,
}
