"""What a piece of code does to the outside, by itself or through the project's functions that it names."""

import ast
import re
from typing import Literal

from program import name_of
from project import Definition, Module, Project
from syntax import Function

Effect = Literal["request", "publish", "acknowledge", "read", "write", "commit", "lock", "sleep", "key"]

PUBLISHES = {"send_and_wait", "send_batch", "publish", "basic_publish", "produce", "xadd", "lpush", "rpush"}
ACKNOWLEDGES = {"ack", "xack", "basic_ack", "commit_offsets"}
SQL: dict[Effect, re.Pattern[str]] = {
    "read": re.compile(r"(?is)^\s*(select|with)\s.*(\sfrom\s|\()"),
    "write": re.compile(r"(?is)^\s*(with\s.*)?(insert\s+(or \w+ )?into\s|update\s+\S+\s.*set\s|delete\s+from\s)"),
    "lock": re.compile(r"(?i)\sfor (no key )?update\b|pg_advisory|^\s*lock table|^\s*begin (immediate|exclusive)"),
}
KEY = re.compile(r"(?i)^(x-)?idempotency[-_]key$")
DATABASE = re.compile(r"(?i)session|conn|cursor|\b(s|db|tx|cur)\b")


def is_request(node: ast.AST) -> bool:
    """Whether it is a call of an HTTP client. A route's decorator looks the same."""
    match node:
        case ast.Call(
            ast.Attribute(owner, "post" | "put" | "patch" | "request" | "get" | "delete" as method), arguments
        ):
            if re.search(r"(?i)(app|router|routes|queue)$", name_of(owner)):
                return False
            has_url = bool(arguments) and re.search(r"(?i)^f?['\"](/|http)|url\b", ast.unparse(arguments[0]))
            return method in ("post", "request") or bool(has_url)
        case ast.Call(ast.Attribute(owner, "send" | "stream")):
            return re.search(r"(?i)client|http", name_of(owner)) is not None
        case ast.Call(function):
            return name_of(function) == "urlopen"
        case _:
            return False


class Effects:
    def __init__(self, project: Project) -> None:
        self._project = project
        self._direct: dict[Definition, tuple[set[Effect], set[Definition]]] = {}

    def of(self, module: Module, *nodes: ast.AST) -> set[Effect]:
        effects, waiting = self._look_at(module, [one for node in nodes for one in ast.walk(node)])
        seen = set(waiting)
        while waiting:
            definition = waiting.pop()
            if definition not in self._direct:
                self._direct[definition] = self._look_at(definition.module, definition.nodes)
            more, named = self._direct[definition]
            effects |= more
            waiting |= named - seen
            seen |= named
        return effects

    def resolve(self, module: Module, node: ast.AST) -> list[Definition]:
        """Returns what a name can stand for. An object's attribute can be any method of that name."""
        project = self._project
        match node:
            case ast.Name(name):
                return [found] if (found := project.resolve(module, name)) else []
            case ast.Attribute(ast.Name(owner), name) if imported := module.imports.get(owner):
                path = ".".join(filter(None, (imported.module, imported.name)))
                if other := project.find_module(module, path):
                    return [other.globals[name]] if name in other.globals else []
        name = node.attr if isinstance(node, ast.Attribute) else None
        return [one for one in project.methods if one.name == name]

    def _look_at(self, module: Module, nodes: list[ast.AST]) -> tuple[set[Effect], set[Definition]]:
        effects: set[Effect] = {effect for node in nodes for effect in _effects_of(module, node)}
        named = (one for node in nodes for one in self.resolve(module, node))
        return effects, {one for one in named if isinstance(one.node, Function) or _is_text(one)}


def _is_text(definition: Definition) -> bool:
    """SQL is often kept in a constant."""
    value = getattr(definition.node, "value", None)
    return isinstance(value, ast.Constant) or isinstance(value, ast.Call) and name_of(value.func) == "text"


def _effects_of(module: Module, node: ast.AST) -> list[Effect]:
    if isinstance(node, ast.Constant) and isinstance(text := node.value, str):
        return ["key"] if KEY.match(text) else [effect for effect, pattern in SQL.items() if pattern.search(text)]
    if isinstance(node, ast.keyword) and node.arg == "with_for_update":
        return ["lock"]
    if is_request(node):
        return ["request"]
    if not isinstance(node, ast.Call):
        return []
    name = name_of(node.func)
    owner = name_of(node.func.value) if isinstance(node.func, ast.Attribute) else ""
    is_database = bool(DATABASE.search(owner))
    if name == "commit":
        uses_kafka = any("kafka" in one.module for one in module.imports.values())
        return ["acknowledge"] if "consumer" in owner.lower() or uses_kafka and not is_database else ["commit", "write"]
    found: dict[Effect, bool] = {
        "publish": name in PUBLISHES or name == "send" and "producer" in owner.lower(),
        "acknowledge": name in ACKNOWLEDGES,
        "read": name == "select" or is_database and name in ("get", "get_one", "query"),
        "write": name in ("insert", "update", "delete", "pg_insert")
        and not owner
        or (is_database and name in ("add", "add_all", "merge", "delete", "flush")),
        "lock": name == "with_for_update" or name.startswith("pg_advisory"),
        "sleep": name == "sleep",
    }
    return [effect for effect, applies in found.items() if applies]
