"""Makes a few harmless edits around a line, so that the look of a diff does not tell whether it has a bug."""

import random
from difflib import SequenceMatcher

from program import Program
from rewrites import Rewrites


def disguise(source: str, line: int, seed: str, taken: set[str]) -> tuple[str, int]:
    """Returns the new text, and where the line has gone. `taken`: the words that no new name may be."""
    draw = random.Random(seed)
    used: list[str] = []
    for _ in range(draw.choice((2, 3))):
        options = list(Rewrites(Program(source), taken).all())
        if not options:
            break
        # The first edit covers the line itself, if any can.
        power = 2 if used else 8
        weights = [one.weight / (1 + one.distance(line)) ** power / (1 + 9 * used.count(one.kind)) for one in options]
        [chosen] = draw.choices(options, weights)
        edited = Program(source).edited(chosen.edits)
        source, line = edited, _follow(source.split("\n"), edited.split("\n"), line)
        used.append(chosen.kind)
    return source, line


def _follow(old: list[str], new: list[str], line: int) -> int:
    """Returns the number of the new line that is most like an old one."""
    text = old[min(line, len(old)) - 1].strip()
    for tag, start, end, new_start, new_end in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if start < line <= end and tag == "equal":
            return line + new_start - start
        if start < line <= end and new_start < new_end:
            return 1 + max(range(new_start, new_end), key=lambda i: SequenceMatcher(None, text, new[i]).ratio())
    return min(line, len(new))
