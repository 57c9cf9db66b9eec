"""Orders small changes by how likely each is to correct a mistake."""

import ast
from collections import Counter
from typing import NamedTuple

from change import Change
from features import Bag, Vocabulary, effects_of, features_of, order_of, total
from matching import Matching
from project import Definition
from syntax import Clause, bodies_of, bound_by, first_line, last_line, parse_lines, statements_in, walk_head

#: A change that leads further than this from the model solution is not tried.
MIN_GAIN = -0.6


class Head(NamedTuple):
    """What the ranking needs to know about a statement, apart from those within it."""

    features: Bag
    effects: list[str]
    reads: set[str]
    binds: set[str]


class Version(NamedTuple):
    heads: Counter[str]
    order: set[str]
    #: The local variables that are read before anything has set them.
    unbound: set[str]
    read: set[str]


class Target:
    """What the model solution has more of, and less of, than the learner's code."""

    def __init__(self, matching: Matching, editable: set[str]) -> None:
        theirs, own = (
            [one for one in project.definitions if one.module.path in editable]
            for project in (matching.model, matching.learner)
        )
        first, second = (
            total(
                features_of(one.node, words) for d in all for words in [matching.vocabulary(d)] for one in d.statements
            )
            for all in (theirs, own)
        )
        self.missing, self.surplus = first - second, second - first
        self.order: set[str] = set()
        for one in (part for definition in theirs for part in definition.methods or [definition]):
            words = matching.vocabulary(one)
            self.order |= order_of(one.statements, lambda node, words=words: effects_of(node, words))

    def gain(self, added: Bag, removed: Bag) -> float:
        """From -1 to 1."""
        good = (added & self.missing).total() + 0.6 * (removed & self.surplus).total()
        bad = 0.6 * (added - self.missing).total() + (removed - self.surplus).total()
        return (good - bad) / (good + bad + 1)

    def gain_of_order(self, old: set[str], new: set[str]) -> float:
        good = len((new - old) & self.order) + 0.2 * len(old - new - self.order)
        bad = 0.2 * len(new - old - self.order) + len((old - new) & self.order)
        return (good - bad) / (good + bad + 1)


class Ranking:
    """Scores the changes to one definition."""

    def __init__(
        self, definition: Definition, vocabulary: Vocabulary, target: Target | None, foreign: set[str]
    ) -> None:
        """`foreign`: the local variables of the model's code, which may not exist here."""
        self._locals = definition.locals | {name for name in foreign if not definition.module.binds(name)}
        self._vocabulary = Vocabulary(self._locals, vocabulary.words)
        self._target = target
        assignments = (one.node for one in definition.statements if isinstance(one.node, ast.Assign))
        self._assigned = {one.id for node in assignments for one in node.targets if isinstance(one, ast.Name)}
        self._heads: dict[str, Head] = {}
        self._original = self._read(definition.lines, True)

    def score(self, change: Change) -> float | None:
        """Returns None for a change that cannot work."""
        old, new = self._original, self._read(change.lines, change.is_move)
        if old is None or new is None or new.unbound - old.unbound and not change.additions:
            return None
        # The mistake would be in the line that this change has made pointless, and which it does not name.
        if any(
            name in self._heads[text].binds for name in (old.read - new.read) & self._assigned for text in new.heads
        ):
            return None
        if self._target is None:
            return change.prior
        gain = self._gain(self._target, old, new, change.is_move)
        # Code that agrees with the model is innocent, even if a change to it makes up for a mistake elsewhere.
        return None if gain < MIN_GAIN and not change.is_move else change.prior + gain

    def _gain(self, target: Target, old: Version, new: Version, is_move: bool) -> float:
        if is_move:
            return target.gain_of_order(old.order, new.order)
        added, removed = (
            total(self._heads[text].features for text in heads.elements())
            for heads in (new.heads - old.heads, old.heads - new.heads)
        )
        return target.gain(added - removed, removed - added)

    def _read(self, lines: list[str], with_order: bool) -> Version | None:
        root = parse_lines(lines)
        if root is None:
            return None
        statements = statements_in(root)
        texts = {one.node: self._learn(one.node, lines) for one in statements}
        bound: set[str] = set()
        unbound: set[str] = set()
        for text in texts.values():
            head = self._heads[text]
            bound |= head.binds
            unbound |= head.reads - bound
        has_order = with_order and self._target is not None
        order = order_of(statements, lambda node: self._heads[texts[node]].effects) if has_order else set[str]()
        return Version(
            Counter(texts.values()),
            order,
            unbound,
            {name for text in texts.values() for name in self._heads[text].reads},
        )

    def _learn(self, node: Clause, lines: list[str]) -> str:
        """Returns the text of a statement's head. Most are the same in all changes, so each is examined only once."""
        bodies = bodies_of(node)
        end = max(node.lineno, first_line(bodies[0][0]) - 1) if bodies else last_line(node)
        text = "\n".join(line.strip() for line in lines[first_line(node) - 2 : end - 1])
        if text not in self._heads:
            nodes = walk_head(node)
            reads = {one.id for one in nodes if isinstance(one, ast.Name) and isinstance(one.ctx, ast.Load)}
            binds = {name for one in nodes if (name := bound_by(one))}
            self._heads[text] = Head(
                features_of(node, self._vocabulary), effects_of(node, self._vocabulary), reads & self._locals, binds
            )
        return text
