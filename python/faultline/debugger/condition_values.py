"""Chooses the names, attributes and subscripts that explain a condition, and reads them (SPEC DB12)."""

import ast
from collections.abc import Iterator
from types import FrameType

from ..tracing.expressions import Unreadable, read
from ..tracing.values import CODE, Value, describe

# The most values of one condition.
MAX_VALUES = 12

type Path = ast.Name | ast.Attribute | ast.Subscript
# The line that reads a value, its expression, and the value.
type Reading = tuple[int, str, Value]


class Reader:
    def __init__(self, test: ast.expr, class_name: str) -> None:
        assigned = {node.target.id for node in ast.walk(test) if isinstance(node, ast.NamedExpr)}
        paths = list(_paths_in(test, set()))
        self._before = [path for path in paths if not _names_in(path) & assigned]
        self._after = [path for path in paths if _names_in(path) & assigned]
        self._texts = {node: ast.unparse(node) for path in paths for node in _prefixes_of(path)}
        _mangle(test, class_name)

    def read_before(self, frame: FrameType) -> list[Reading]:
        return self._read(frame, self._before)

    def read_after(self, frame: FrameType) -> list[Reading]:
        """Returns the values that the condition itself assigns, with `:=`."""
        return self._read(frame, self._after)

    def _read(self, frame: FrameType, paths: list[Path]) -> list[Reading]:
        found: dict[str, Reading] = {}
        for path in paths:
            if reading := self._read_longest(path, frame):
                found.setdefault(reading[1], reading)
        return list(found.values())[:MAX_VALUES]

    def _read_longest(self, path: Path, frame: FrameType) -> Reading | None:
        """In the place of a property or a method, gives the object that has it."""
        for node in _prefixes_of(path):
            try:
                value = read(node, frame)
            except Unreadable, RecursionError:
                continue
            text, described = self._texts[node], describe(value)
            # Neither `State.OPEN = State.OPEN` nor `session = <Session>` would tell the reader anything.
            is_opaque = node is not path and described["text"].startswith("<")
            if issubclass(type(value), CODE) or is_opaque or described["text"] == text:
                return None
            return path.lineno, text, described
        return None


def _names_in(node: ast.AST) -> set[str]:
    return {part.id for part in ast.walk(node) if isinstance(part, ast.Name)}


def _paths_in(node: ast.AST, hidden: set[str]) -> Iterator[Path]:
    """`hidden`: the variables of the comprehensions around the node, which are not those of the frame."""
    if isinstance(node, ast.Lambda):
        return
    for loop in getattr(node, "generators", ()):
        hidden = hidden | _names_in(loop.target)
    if not isinstance(node, ast.Name | ast.Attribute | ast.Subscript):
        for child in ast.iter_child_nodes(node):
            yield from _paths_in(child, hidden)
        return
    prefixes = list(_prefixes_of(node))
    root = prefixes[-1]
    if not isinstance(root, ast.Name):
        yield from _paths_in(root.value, hidden)
    elif visible := [one for one in prefixes if not _names_in(one) & hidden]:
        yield visible[0]
    for prefix in reversed(prefixes):
        if isinstance(prefix, ast.Subscript):
            yield from _paths_in(prefix.slice, hidden)


def _prefixes_of(node: ast.expr) -> Iterator[Path]:
    """Yields `a.b[0]`, `a.b` and `a`."""
    if isinstance(node, ast.Name | ast.Attribute | ast.Subscript):
        yield node
        if not isinstance(node, ast.Name):
            yield from _prefixes_of(node.value)


def _mangle(test: ast.expr, class_name: str) -> None:
    """Renames `self.__state` to `self._Breaker__state`, as the compiler does."""
    for node in ast.walk(test) if class_name.strip("_") else ():
        if isinstance(node, ast.Attribute) and node.attr.startswith("__") and not node.attr.endswith("__"):
            node.attr = f"_{class_name.lstrip('_')}{node.attr}"
