"""The learner's program with one definition replaced by the model solution's."""

import ast
from collections.abc import Iterator
from typing import NamedTuple

from features import features_of, total
from graft import Graft, is_called_alike
from matching import Matching, fields_of
from project import Definition, Patch
from syntax import Function, indented, is_docstring, parse_lines


class Swap(NamedTuple):
    """`bypassed`: helpers and constants that only the learner's version uses. The mistake may be in one of them."""

    target: Definition
    bypassed: list[Definition]
    patches: list[Patch]
    is_self_contained: bool = False


def find_swaps(matching: Matching, written: set[Definition], editable: set[str]) -> list[Swap]:
    """Those that implicate least come first, and of these helpers before their callers."""
    pairs = [pair for pair in pair_parts(matching) if pair[1].module.path in editable]
    swaps = [swap for theirs, own in pairs for swap in _swaps_of(matching, theirs, own, written)]
    swaps += _additions(matching, editable)

    def rank(swap: Swap) -> tuple[bool, bool, int, int]:
        reach = matching.learner.reach([swap.target])
        is_untouched = not reach & written
        return is_untouched, swap.is_self_contained, len(swap.bypassed), len(reach & written)

    return sorted(swaps, key=rank)


def pair_parts(matching: Matching) -> Iterator[tuple[Definition, Definition]]:
    """Yields the smallest parts that can be exchanged: methods if the rest of their classes is the same."""
    for theirs, own in matching.counterparts.items():
        if theirs.owner is not None:
            continue
        if theirs.methods and _outline(theirs) == _outline(own):
            yield from ((one, matching.counterparts[one]) for one in theirs.methods if one in matching.counterparts)
        else:
            yield theirs, own


def _outline(definition: Definition) -> list[str]:
    node = definition.node
    parts = [*node.bases, *node.decorator_list, *fields_of(node)] if isinstance(node, ast.ClassDef) else []
    return [ast.dump(one) for one in parts]


def _swaps_of(matching: Matching, theirs: Definition, own: Definition, written: set[Definition]) -> Iterator[Swap]:
    if isinstance(theirs.node, Function) and isinstance(own.node, Function) and not own.owner:
        # Its callers get a copy of the model's helper instead.
        if not own.node.decorator_list and not is_called_alike(own.node, theirs.node):
            return
    seen = [own.lines]
    for is_self_contained in (False, True):
        graft = Graft(matching, own, is_self_contained)
        lines = indented(graft.translate(theirs, own.name), own.node.col_offset - theirs.node.col_offset)
        if _shape(lines) == _shape(own.lines) and not is_self_contained:
            return
        if lines not in seen:
            seen.append(lines)
            yield Swap(
                own, _bypassed(matching, own, graft, written), [*graft.additions, own.patch(lines)], is_self_contained
            )


def _shape(lines: list[str]) -> list[str]:
    """Is equal for code that differs only in layout, comments and docstrings."""
    node = parse_lines(lines)
    for one in ast.walk(node) if node else ():
        if isinstance(one, Function | ast.ClassDef) and is_docstring(one.body[0]):
            del one.body[0]
    return [ast.dump(node)] if node else lines


def _bypassed(matching: Matching, own: Definition, graft: Graft, written: set[Definition]) -> list[Definition]:
    learner = matching.learner
    before = learner.reach([own])
    still_used = learner.reach(graft.used & before - {own})
    replaced = {matching.counterparts.get(donor) for donor in graft.donors}
    unused = (before - still_used | before & replaced) & written - {own, *own.methods}
    brought = total(
        features_of(one.node, matching.vocabulary(donor)) for donor in graft.donors for one in donor.statements
    )
    same = {mine for theirs, mine in matching.counterparts.items() if theirs.lines == mine.lines}
    suspects = [one for one in unused - same if one.literal not in brought and one.owner not in unused]
    return sorted(suspects, key=lambda one: (one.module.path, one.first))


def _additions(matching: Matching, editable: set[str]) -> Iterator[Swap]:
    """Adds what the learner lacks and nothing would ask for by name, such as a route or a middleware."""
    for module in matching.model.modules.values():
        after: Definition | None = None
        for theirs in module.definitions if module.path in editable else ():
            own = matching.counterparts.get(theirs)
            if own is not None and own.module.path == module.path:
                after = own
            elif own is None and after is not None and (theirs.route or theirs.kind == "statement"):
                end = ast.Pass(lineno=after.last + 1, end_lineno=after.last, col_offset=0)
                gap = Definition(after.module, end, "", "statement")
                graft = Graft(matching, gap)
                lines = graft.translate(theirs)
                yield Swap(gap, [], [*graft.additions, gap.patch(["", "", *lines])])
