"""Measures how alike two pieces of code are, as bags of small fragments of their syntax trees."""

import ast
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterable, Mapping
from typing import NamedTuple

from program import OUTPUT, name_of
from syntax import Clause, Jump, Statement, children_of, literal_of, walk_head

Bag = Counter[str]


class Vocabulary(NamedTuple):
    """How names count: local ones not at all, and `words` in place of constants and of the other author's names."""

    locals: set[str]
    words: Mapping[str, str]

    def label(self, node: ast.AST) -> str:
        match node:
            case ast.Name(name):
                return "_" if name in self.locals else self.words.get(name, name)
            case ast.Attribute(attr=name):
                return self.words.get(f".{name}", f".{name}")
            case ast.Constant():
                return literal_of(node) or ""
            case ast.keyword(name):
                return f"{name}="
            case ast.Call(function):
                return f"{self.label(function)}()"
            case ast.Compare(ops=operators):
                return " ".join(type(one).__name__ for one in operators)
            case ast.BinOp(op=operator) | ast.BoolOp(operator) | ast.UnaryOp(operator) | ast.AugAssign(op=operator):
                return type(operator).__name__
            case _:
                return type(node).__name__


def features_of(node: ast.AST, vocabulary: Vocabulary) -> Bag:
    """Returns the nodes of a statement's head, alone and with their parents."""
    found: list[str] = []
    waiting = [(node, vocabulary.label(node))]
    for one, label in waiting:
        found.append(label)
        for field, child in children_of(one):
            inner = vocabulary.label(child)
            found.append(f"{label} {field} {inner}")
            waiting.append((child, inner))
    return Counter(found)


def total(bags: Iterable[Bag]) -> Bag:
    result: Bag = Counter()
    for bag in bags:
        result.update(bag)
    return result


def contexts_in(statements: Iterable[Statement], vocabulary: Vocabulary) -> dict[str, Bag]:
    """Returns how each name is used. Attributes begin with a dot."""
    found: dict[str, Bag] = defaultdict(Counter)
    for statement in statements:
        for parent in walk_head(statement.node):
            children = list(children_of(parent))
            for field, child in children:
                if name := _name_in(child):
                    beside = (vocabulary.label(other) for _, other in children if other is not child)
                    found[name].update((f"{vocabulary.label(parent)} {field}", *(f"beside {one}" for one in beside)))
        if isinstance(statement.node, ast.ExceptHandler) and statement.node.name:
            found[statement.node.name]["caught"] += 2
    return found


def _name_in(node: ast.AST) -> str | None:
    match node:
        case ast.Name(name) | ast.arg(name):
            return name
        case ast.Attribute(attr=name):
            return f".{name}"
        case _:
            return None


def effects_of(node: Clause, vocabulary: Vocabulary) -> list[str]:
    """Returns what a statement's head does that can be done too early or too late."""
    found = [type(node).__name__] if isinstance(node, Jump) else []
    for one in walk_head(node):
        is_stored = isinstance(one, ast.Attribute | ast.Subscript) and not isinstance(one.ctx, ast.Load)
        if is_stored or isinstance(one, ast.Yield) or isinstance(one, ast.Call) and name_of(one.func) not in OUTPUT:
            found.append(vocabulary.label(one))
    return found


def order_of(statements: Iterable[Statement], effects: Callable[[Clause], list[str]]) -> set[str]:
    """Returns which effects come before which, and the blocks that they are in."""
    found: set[str] = set()
    earlier: set[str] = set()
    for statement in statements:
        own = effects(statement.node)
        blocks = [_block_of(one) for one in (statement, *statement.blocks()) if one.parent] if own else []
        for effect in own:
            found.update(f"{before} < {effect}" for before in earlier)
            found.update(f"{effect} in {block}" for block in blocks)
            found.update(f"{effect} right in {block}" for block in blocks[:1])
        earlier.update(own)
    return found


def _block_of(statement: Statement) -> str:
    assert statement.parent is not None
    parent = statement.parent.node
    is_last_part = statement.body is getattr(parent, "finalbody", None) or statement.body is getattr(
        parent, "orelse", None
    )
    return type(parent).__name__.removeprefix("Async") + (" end" if is_last_part else "")


def likeness(one: Bag, other: Bag) -> float:
    """Dice's coefficient, from 0 to 1."""
    shared = sum(min(count, other[key]) for key, count in one.items() if key in other)
    return 2 * shared / (one.total() + other.total()) if shared else 0


def likeness_of_names(one: str, other: str) -> float:
    """Compares the beginnings of their words, so that `failed` is like `failures`."""
    first, second = (
        Counter(word[:4].lower() for word in re.findall(r"[A-Z]?[a-z]+|[A-Z]+", name)) for name in (one, other)
    )
    return likeness(first, second)


def pair_up[A: Hashable, B: Hashable](
    ones: Iterable[A], others: Iterable[B], score: Callable[[A, B], float], least: float
) -> dict[A, B]:
    """Pairs the most alike first. Of equals, the earlier wins."""
    others = list(others)
    scored = [(score(one, other), one, other) for one in ones for other in others]
    pairs: dict[A, B] = {}
    taken: set[B] = set()
    for value, one, other in sorted(scored, key=lambda entry: -entry[0]):
        if value >= least and one not in pairs and other not in taken:
            pairs[one] = other
            taken.add(other)
    return pairs
