"""A project's Python files as definitions: the parts that can be replaced one at a time."""

import ast
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cached_property
from posixpath import dirname
from typing import Literal, NamedTuple

from program import Program
from syntax import (
    Function,
    Statement,
    bound_by,
    first_line,
    is_docstring,
    last_line,
    literal_of,
    locals_of,
    statements_in,
)

Kind = Literal["function", "class", "variable", "statement"]
ROUTES = {"get", "post", "put", "patch", "delete", "head", "websocket", "route", "exception_handler", "middleware"}


class Patch(NamedTuple):
    """Replaces `lines[start:end]` of a file."""

    file: str
    start: int
    end: int
    lines: list[str]


class Import(NamedTuple):
    """One name of an import statement. `name` is None for `import module`."""

    module: str
    name: str | None
    level: int

    def text(self, alias: str) -> str:
        own = self.name or self.module.partition(".")[0]
        source = f"from {'.' * self.level}{self.module} import {self.name}" if self.name else f"import {self.module}"
        return source if alias == own else f"{source} as {alias}"


@dataclass(eq=False)
class Definition:
    """A function, a method, a class, a global variable, or another statement of a module."""

    module: Module
    node: ast.stmt
    name: str
    kind: Kind
    owner: Definition | None = None
    methods: list[Definition] = field(default_factory=list)

    @property
    def first(self) -> int:
        return first_line(self.node)

    @property
    def last(self) -> int:
        return last_line(self.node)

    @property
    def lines(self) -> list[str]:
        return self.module.lines[self.first - 1 : self.last]

    @cached_property
    def nodes(self) -> list[ast.AST]:
        return list(ast.walk(self.node))

    @cached_property
    def statements(self) -> list[Statement]:
        return statements_in(self.node)

    @cached_property
    def locals(self) -> set[str]:
        return locals_of(self.node)

    @cached_property
    def route(self) -> str | None:
        """What identifies a handler whatever its name, such as `get /orders/{}`."""
        for one in getattr(self.node, "decorator_list", []):
            if (
                isinstance(one, ast.Call)
                and isinstance(one.func, ast.Attribute)
                and one.func.attr in ROUTES
                and one.args
            ):
                steps = ast.unparse(one.args[0]).strip("'").split("/")
                return f"{one.func.attr} {'/'.join('{}' if step.startswith('{') else step for step in steps)}"
        return None

    @property
    def literal(self) -> str | None:
        """The value of a variable that is a plain constant."""
        return literal_of(getattr(self.node, "value", None)) if self.kind == "variable" else None

    def patch(self, lines: list[str]) -> Patch:
        """Replaces only the lines that differ, so that two patches of one definition can be combined."""
        old, new, start = self.lines, list(lines), self.first - 1
        while old and new and old[-1] == new[-1]:
            del old[-1], new[-1]
        while old and new and old[0] == new[0]:
            del old[0], new[0]
            start += 1
        return Patch(self.module.path, start, start + len(old), new)


class Module:
    def __init__(self, path: str, source: str) -> None:
        self.path = path
        self.program = Program(source)
        self.lines = source.split("\n")
        self.imports: dict[str, Import] = {}
        self.definitions: list[Definition] = []
        #: Where another import can go.
        self.end_of_imports = 0
        for node in self.program.tree.body:
            if isinstance(node, ast.Import | ast.ImportFrom):
                self._add_import(node)
            elif not is_docstring(node):
                self.definitions.append(self._define(node))
            if not self.definitions:
                self.end_of_imports = last_line(node)
        self.globals = {one.name: one for one in reversed(self.definitions) if one.name}

    @property
    def service(self) -> str:
        return self.path.rpartition("/")[0].partition("/")[0]

    def binds(self, name: str) -> bool:
        return name in self.globals or name in self.imports

    def _add_import(self, node: ast.Import | ast.ImportFrom) -> None:
        for alias in node.names:
            self.imports[bound_by(alias) or ""] = (
                Import(alias.name, None, 0)
                if isinstance(node, ast.Import)
                else Import(node.module or "", alias.name, node.level)
            )

    def _define(self, node: ast.stmt) -> Definition:
        match node:
            case ast.FunctionDef(name) | ast.AsyncFunctionDef(name):
                return Definition(self, node, name, "function")
            case ast.ClassDef(name):
                owner = Definition(self, node, name, "class")
                owner.methods = [
                    Definition(self, one, one.name, "function", owner) for one in node.body if isinstance(one, Function)
                ]
                return owner
            case ast.Assign([ast.Name(name)]) | ast.AnnAssign(ast.Name(name)) | ast.TypeAlias(ast.Name(name)):
                return Definition(self, node, name, "variable")
            case _:
                return Definition(self, node, "", "statement")


class Project:
    """Leaves out files with syntax errors."""

    def __init__(self, sources: dict[str, str]) -> None:
        self.modules: dict[str, Module] = {}
        for path, source in sources.items():
            try:
                self.modules[path] = Module(path, source)
            except SyntaxError, ValueError, RecursionError:
                continue
        self.definitions = [one for module in self.modules.values() for one in module.definitions]
        self.methods = [method for one in self.definitions for method in one.methods]
        #: The names of the functions and methods that have to be awaited.
        self.coroutines = {
            one.name for one in (*self.definitions, *self.methods) if isinstance(one.node, ast.AsyncFunctionDef)
        }
        decorators = (
            (one.module, node) for one in self.definitions for node in getattr(one.node, "decorator_list", [])
        )
        #: Objects such as `app`, whose methods decorate handlers. To name one is not to run what it was made from.
        self._applications = {
            self.resolve(module, ast.unparse(node).partition(".")[0])
            for module, node in decorators
            if "." in ast.unparse(node)
        }
        self._used: dict[Definition, set[Definition]] = {}

    def find_module(self, importer: Module, name: str) -> Module | None:
        paths = (f"{one}/{name.replace('.', '/')}.py".lstrip("/") for one in (dirname(importer.path), importer.service))
        return next((self.modules[path] for path in paths if path in self.modules), None)

    def resolve(self, module: Module, name: str) -> Definition | None:
        """Returns what a global name stands for, also if it is imported from another file of the project."""
        imported = module.imports.get(name)
        if imported is None or imported.name is None:
            return module.globals.get(name)
        source = self.find_module(module, imported.module)
        return source.globals.get(imported.name) if source else None

    def constants_of(self, module: Module) -> dict[str, str]:
        resolved = {name: self.resolve(module, name) for name in (*module.globals, *module.imports)}
        return {name: one.literal for name, one in resolved.items() if one and one.literal}

    def uses(self, definition: Definition) -> set[Definition]:
        """Returns what a definition names. An attribute stands for every method of that name in the service."""
        if definition not in self._used:
            module, nodes = definition.module, definition.nodes
            names = {one.id for one in nodes if isinstance(one, ast.Name)} - definition.locals
            attributes = {one.attr for one in nodes if isinstance(one, ast.Attribute)}
            methods = {one for one in self.methods if one.name in attributes and one.module.service == module.service}
            named = {one for name in names if (one := self.resolve(module, name))}
            self._used[definition] = (named | methods | set(definition.methods)) - {definition} - self._applications
        return self._used[definition]

    def reach(self, roots: Iterable[Definition]) -> set[Definition]:
        """Returns these definitions and all that they use, directly or not."""
        found = set(roots)
        waiting = list(found)
        while waiting:
            more = self.uses(waiting.pop()) - found
            found |= more
            waiting += more
        return found
