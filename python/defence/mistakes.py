"""Small mistakes in the lines that a learner has written, of the kinds that a colleague might make."""

import ast
import re
from collections.abc import Container, Iterator
from itertools import islice, zip_longest
from typing import NamedTuple

import error_paths
from change import Change, Editor
from moves import rearrangements
from omissions import omissions
from project import Definition, Patch, Project
from ranks import digest, rank
from slips import Slips
from syntax import bound_by, parse_lines

#: No defence has the time for more.
MAX_MISTAKES = 160
#: Mistakes are made for this many lines of definitions, so that the work stays bounded.
MAX_LINES = 1500
MAX_REMOVED = 4
#: The mutator's other mistakes on the error path do not look like anybody's code, or are among the slips.
PLAUSIBLE = ("catches ", "no timeout", "treats a failure")
#: No mistake adds these: a block that is empty or never runs, a needless wait, or a method that only a deque has.
ODD = (r"(?m)^\s*pass$", r"\bawait\b", "while False", r"\.(pop|append)left\b")
#: Callers seldom notice a change to a statement that sets something up.
WEIGHTS = {"function": 1.0, "class": 0.6, "variable": 0.3, "statement": 0.1}


class Mistake(NamedTuple):
    id: str
    definition: Definition
    line: int
    patches: list[Patch]
    #: Its line is not from an earlier milestone.
    is_new: bool = True


class Candidate(NamedTuple):
    id: str
    definition: Definition
    change: Change
    is_new: bool


def list_mistakes(project: Project, given: dict[str, str], starter: dict[str, str], seed: str) -> list[Mistake]:
    """`given`: what every learner gets. `starter` also has the earlier milestones, whose lines come last."""
    by_line: dict[tuple[str, int], list[Candidate]] = {}
    for one in _candidates(project, given, starter):
        by_line.setdefault((one.definition.module.path, one.change.span[0]), []).append(one)
    ordered: list[Candidate] = []
    for is_new in (True, False):
        lines = [group for group in by_line.values() if group[0].is_new == is_new]
        lines.sort(key=lambda group: rank(seed, f"line {group[0].id}", _weight(group)))
        groups = (sorted(group, key=lambda one: rank(seed, one.id, _prior(one.change) ** 2)) for group in lines)
        # Every line has its turn before any has another.
        turns = (one for turn in zip_longest(*groups) for one in turn if one and _is_plausible(one))
        ordered += islice(turns, MAX_MISTAKES // 2 if is_new and len(lines) < len(by_line) else MAX_MISTAKES)
    return [_to_mistake(one) for one in ordered[:MAX_MISTAKES]]


def _prior(change: Change) -> float:
    """Most statements can move without any effect."""
    return change.prior * (0.5 if change.is_move else 1)


def _weight(line: list[Candidate]) -> float:
    definition = line[0].definition
    return max(_prior(one.change) for one in line) ** 2 * (1 if definition.literal else WEIGHTS[definition.kind])


def _candidates(project: Project, given: dict[str, str], starter: dict[str, str]) -> Iterator[Candidate]:
    room = MAX_LINES
    for module in sorted(project.modules.values(), key=lambda one: one.lines == starter.get(one.path, "").split("\n")):
        written, new = (lines_beyond(module.lines, files.get(module.path, "")) for files in (given, starter))
        on_error_paths = [one for one in error_paths.mistakes_in(module.program) if one.what.startswith(PLAUSIBLE)]
        for definition in (part for one in module.definitions for part in (one, *one.methods)):
            own = set(range(definition.first, definition.last + 1))
            own.difference_update(*(range(one.first, one.last + 1) for one in definition.methods))
            if not own & written or len(own) > room:
                continue
            room -= len(own)
            editor = Editor(definition)
            slips = Slips(project, definition, [], confuses_locals=False)
            changes = [*slips.changes(), *rearrangements(definition), *omissions(definition)]
            changes += (
                Change(0.7, (line, line), editor.edit(*edits)) for _, line, edits in on_error_paths if line in own
            )
            seen = {tuple(definition.lines)}
            for change in changes:
                if change.span[0] in own & written and not change.additions and tuple(change.lines) not in seen:
                    seen.add(tuple(change.lines))
                    name = digest(module.path, *change.lines)
                    yield Candidate(name, definition, change, change.span[0] in new)


def lines_beyond(lines: list[str], other: str) -> set[int]:
    known = {line.strip() for line in other.split("\n")}
    return {number for number, line in enumerate(lines, 1) if line.strip() not in known}


def _is_plausible(candidate: Candidate) -> bool:
    """Rejects what an editor would underline."""
    old, lines = candidate.definition.lines, candidate.change.lines
    before, after = parse_lines(old), parse_lines(lines) if lines else None
    if before is None or after is None:
        return False
    if any(len(re.findall(word, "\n".join(lines))) > len(re.findall(word, "\n".join(old))) for word in ODD):
        return False
    # Nobody loses a function's result or a whole block, or takes one of a library's names for any other.
    if len(old) - len(lines) > MAX_REMOVED or _count(after, ast.Return) < _count(before, ast.Return) == 1:
        return False
    imports = candidate.definition.module.imports
    if candidate.change.prior < 0.4 and _attributes_of(after, imports) - _attributes_of(before, imports):
        return False
    names = candidate.definition.locals
    return _used_too_early(after, names) <= _used_too_early(before, names)


def _count(node: ast.stmt, kind: type[ast.AST]) -> int:
    return sum(isinstance(one, kind) for one in ast.walk(node))


def _attributes_of(node: ast.stmt, owners: Container[str]) -> set[str]:
    attributes = (one for one in ast.walk(node) if isinstance(one, ast.Attribute))
    return {one.attr for one in attributes if isinstance(one.value, ast.Name) and one.value.id in owners}


def _used_too_early(node: ast.stmt, names: set[str]) -> set[str]:
    """Returns those of the local names that are read in an earlier line than any that binds them."""
    bound: dict[str, int] = {}
    read: dict[str, int] = {}
    for one in ast.walk(node):
        line = getattr(one, "lineno", 0)
        if name := bound_by(one):
            bound[name] = min(line, bound.get(name, line))
        elif isinstance(one, ast.Name) and one.id in names:
            read[one.id] = min(line, read.get(one.id, line))
    return {name for name, line in read.items() if line < bound.get(name, line + 1)}


def _tidied(lines: list[str], old: list[str]) -> list[str]:
    """A dropped argument can leave a comma or a line of spaces behind."""
    return [
        line if line in old else line.replace(", )", ")").replace("( ", "(")
        for line in lines
        if line.strip() or line in old
    ]


def _to_mistake(candidate: Candidate) -> Mistake:
    definition, change = candidate.definition, candidate.change
    patch = definition.patch(_tidied(change.lines, definition.lines))
    return Mistake(candidate.id, definition, change.span[0], [patch], candidate.is_new)
