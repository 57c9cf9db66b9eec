"""Makes a few harmless edits around a line, so that the look of a diff does not tell whether it has a bug."""

import random
from collections.abc import Iterator
from difflib import SequenceMatcher
from itertools import islice
from typing import NamedTuple

from editing import Code
from lookalikes import lookalikes
from program import Program
from rewrites import Rewrites

#: A second rewrite of such a kind could undo the first.
REVERSIBLE = {"branches", "mirror", "order"}


class Disguised(NamedTuple):
    """A new text, where the line has gone, and the kinds of rewrite so far."""

    source: str
    line: int
    kinds: tuple[str, ...] = ()


def disguise(source: str, line: int, seed: str, taken: set[str]) -> Disguised:
    """`taken`: the words that no new name may be."""
    draw = random.Random(seed)
    steps = islice(rewrite_repeatedly(source, line, draw, taken), draw.choice((2, 3)))
    return [Disguised(source, line), *steps][-1]


def rewrite_repeatedly(
    source: str, line: int, draw: random.Random, taken: set[str], only: int | None = None
) -> Iterator[Disguised]:
    """Yields the text after each further rewrite. `only`: the statement of the module to stay in, counted from its end."""
    kinds: tuple[str, ...] = ()
    while True:
        code = Code(Program(source), taken)
        scope = code.program.tree if only is None else code.program.tree.body[only]
        options = [*Rewrites(code).within(scope), *lookalikes(code, scope)]
        options = [one for one in options if one.kind not in REVERSIBLE or one.kind not in kinds]
        if not options:
            return
        # The first edit covers the line itself, if any can.
        power = 2 if kinds else 8
        weights = [one.weight / (1 + one.distance(line)) ** power / (1 + 9 * kinds.count(one.kind)) for one in options]
        [chosen] = draw.choices(options, weights)
        edited = code.program.edited(chosen.edits)
        source, line, kinds = edited, follow(source, edited, line), (*kinds, chosen.kind)
        yield Disguised(source, line, kinds)


def follow(before: str, after: str, line: int) -> int:
    """Returns the number of the new line that is most like an old one."""
    old, new = before.split("\n"), after.split("\n")
    text = old[min(line, len(old)) - 1].strip()
    for tag, start, end, new_start, new_end in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if start < line <= end and tag == "equal":
            return line + new_start - start
        if start < line <= end and new_start < new_end:
            return 1 + max(range(new_start, new_end), key=lambda i: SequenceMatcher(None, text, new[i].strip()).ratio())
        if start < line <= end:
            return min(new_start + 1, len(new))
    return min(line, len(new))
