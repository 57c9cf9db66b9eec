"""Makes what differs between real processes differ between a lab's, too (SPEC T7).

All interpreters start from one snapshot, whose dictionaries hold the hashes of their keys, so the real hash seed cannot
change. Instead, the project's own code sees salted hashes and addresses, and sets and folders in a salted order. Each
of these is set up only if its source could notice, so most programs pay nothing and stay independent of the seed.
"""

import ast
import builtins
import datetime
import functools
import hashlib
import os
import re
import sys
from collections.abc import Iterable
from importlib.machinery import SourceFileLoader
from types import CodeType
from typing import Any

from ..core.errors import is_own_file

HASHES = re.compile(rb"(?<![\w.])hash\b")
ADDRESSES = re.compile(rb"(?<![\w.])id\(")
LISTINGS = re.compile(rb"\b(?:listdir|scandir|iterdir|[ir]?glob|walk)\(")
# A call, an annotation, an operation on a dictionary's keys, or braces with a comma or a `for` but without a colon.
SETS = re.compile(rb"(?<![\w.])(?:frozen)?set[(\[)]|keys\(\) *[-&|^]|\{[^{}:]*(?:,|\sfor\s)[^{}:]*\}")
# The calls whose results show the order of their arguments.
ORDERED = {"list", "tuple", "iter", "enumerate", "zip", "map", "filter", "sorted", "deque", "join"}
SALTED = (str, bytes, datetime.date, datetime.time)
REORDER = "__reorder__"

_hash, _id, _listdir, _scandir = hash, id, os.listdir, os.scandir
_source_to_code = SourceFileLoader.source_to_code
# PYTHONHASHSEED at the start of the process; "" if it is random.
_hash_seed = ""
_is_installed = False
# Counts the hashes of salted values, which tells whether an object's `__hash__` has used one.
_salted_hashes = 0


def install() -> None:
    global _hash_seed, _is_installed
    _is_installed = True
    _hash_seed = os.environ.get("PYTHONHASHSEED", "").removeprefix("random")

    def source_to_code(self: Any, data: Any, path: Any, *rest: Any, _optimize: int = -1) -> CodeType:
        return _source_to_code(self, prepare(data, path), path, *rest, _optimize=_optimize)

    # Tracebacks omit frames of importlib's own file.
    source_to_code.__code__ = source_to_code.__code__.replace(co_filename=_source_to_code.__code__.co_filename)
    SourceFileLoader.source_to_code = source_to_code  # pyright: ignore[reportAttributeAccessIssue]


def prepare(source: Any, path: object) -> Any:
    """Returns what to compile for a module: its source, or a syntax tree with the same lines."""
    if not _is_installed or not isinstance(source, bytes) or not is_own_file(str(path)):
        return source
    if ADDRESSES.search(source) and b"ctypes" not in source:
        builtins.id = _moved_id
    if LISTINGS.search(source):
        os.listdir, os.scandir = _shuffled_listdir, _ShuffledEntries
    if _hash_seed == "0":
        return source
    if HASHES.search(source):
        builtins.hash = _salted_hash
    return _with_reordered_sets(source, str(path)) if SETS.search(source) else source


def before_fork() -> None:
    """A child has its parent's salt, even if neither has needed it yet."""
    if _is_installed:
        _salt()


@functools.cache
def _salt() -> bytes:
    return os.urandom(8)


def _mix(value: object, seed: str = "") -> int:
    digest = hashlib.sha1((seed.encode() or _salt()) + str(_hash(value)).encode()).digest()
    return int.from_bytes(digest[:4], signed=True)


def _is_salted(value: object) -> bool:
    if isinstance(value, tuple | frozenset):
        return any(map(_is_salted, value))
    return isinstance(value, SALTED) and bool(value)


@functools.wraps(hash)
def _salted_hash(value: object, /) -> int:
    global _salted_hashes
    before = _salted_hashes
    plain = _hash(value)
    _salted_hashes += _is_salted(value)
    caller = sys._getframe(1)
    if _salted_hashes == before or not is_own_file(caller.f_code.co_filename):
        return plain
    # An object that equals a string must hash like it in a dictionary.
    if "__hash__" in (caller.f_code.co_name, caller.f_back and caller.f_back.f_code.co_name):
        return plain
    return _mix(plain, _hash_seed)


@functools.wraps(id)
def _moved_id(value: object, /) -> int:
    # `copy` keys its memo by the real address.
    caller = sys._getframe(1).f_code
    is_moved = is_own_file(caller.co_filename) and caller.co_name != "__deepcopy__"
    return _id(value) + (int.from_bytes(_salt()[:4]) << 12 if is_moved else 0)


def _shuffled_listdir(path: Any = ".") -> list[Any]:
    return sorted(_listdir(path), key=_mix)


class _ShuffledEntries:
    """The result of `os.scandir`."""

    def __init__(self, path: Any = ".") -> None:
        with _scandir(path) as entries:
            self._entries = iter(sorted(entries, key=lambda entry: _mix(entry.name)))

    def __iter__(self) -> _ShuffledEntries:
        return self

    def __next__(self) -> os.DirEntry[Any]:
        return next(self._entries)

    def __enter__(self) -> _ShuffledEntries:
        return self

    def __exit__(self, *_error: object) -> None:
        self.close()

    def close(self) -> None:
        self._entries = iter(())


def reorder(values: Any) -> Iterable[Any]:
    """Returns a set with strings in this process's order, and anything else as it is."""
    if type(values) not in (set, frozenset) or len(values) < 2 or not any(map(_is_salted, values)):
        return values
    ordered = sorted(values, key=lambda value: _mix(value, _hash_seed))
    # The set's own iterator still raises an error if the set changes meanwhile.
    return (value for _, value in zip(values, ordered, strict=False))


def _with_reordered_sets(source: bytes, path: str) -> bytes | ast.Module:
    try:
        tree = ast.parse(source, path)
    except SyntaxError, ValueError:
        return source
    setattr(builtins, REORDER, reorder)
    nodes = list(ast.walk(tree))
    # A module may have its own function called `list` or `filter`.
    ordered = ORDERED - {node.name for node in nodes if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef)}
    for node in nodes:
        match node:
            case ast.For() | ast.comprehension():
                node.iter = _reordered(node.iter)
            case ast.Starred(ctx=ast.Load()):
                node.value = _reordered(node.value)
            case ast.Call(ast.Name(name) | ast.Attribute(ast.Constant(), name)) if name in ordered:
                node.args = [_reordered(argument) for argument in node.args]
    return tree


def _reordered(node: ast.expr) -> ast.expr:
    if isinstance(node, ast.Starred | ast.GeneratorExp | ast.Lambda | ast.Constant | ast.List | ast.Tuple):
        return node
    return ast.copy_location(ast.Call(ast.copy_location(ast.Name(REORDER, ast.Load()), node), [node], []), node)
