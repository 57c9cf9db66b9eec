"""Proposes changes to a learner's program, for the lab to try: `python candidates.py TASK.json` prints them as JSON.

The task has the Python files of the `learner`, the `starter` and the `model` solution (null if there is none), and
the paths that are `editable`. It asks for swaps of whole definitions, or with `within` for small edits: in those
definitions, or in all that the learner has written if the list is empty. src/checks/locate/candidates.ts reads the result.
"""

import json
import re
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from borrowing import Borrowing
from change import Change
from features import Vocabulary
from matching import Matching
from moves import rearrangements
from project import Definition, Project
from ranking import Ranking, Target
from slips import Slips
from swaps import find_swaps
from syntax import indented

#: No search has the time for more.
MAX_EDITS = 200
#: Edits are made for this many lines of definitions, so that the work stays bounded.
MAX_LINES = 600
#: What a change loses if the learner has written none of its lines.
UNTOUCHED = 0.6
#: The same if it leaves a helper or a constant unused. A change to that says more.
ORPHANING = 0.5

Json = dict[str, Any]


class Task:
    def __init__(self, given: Json) -> None:
        self.learner = Project(given["learner"])
        self.editable: set[str] = set(given["editable"])
        self.matching = Matching(Project(given["model"]), self.learner) if given["model"] else None
        self._given = {path: {line.strip() for line in text.split("\n")} for path, text in given["starter"].items()}
        starter = Project({path: text for path, text in given["starter"].items() if path in self.editable})
        same = {(one.module.path, *one.lines) for one in (*starter.definitions, *starter.methods)}
        self.definitions = [
            one for one in (*self.learner.definitions, *self.learner.methods) if one.module.path in self.editable
        ]
        self.written = {one for one in self.definitions if (one.module.path, *one.lines) not in same}

    def swaps(self) -> list[Json]:
        swaps = find_swaps(self.matching, self.written, self.editable) if self.matching else []
        return [
            {
                "target": describe(one.target),
                "bypassed": [describe(other) for other in one.bypassed],
                "inSolution": self._name_in_solution(one.target),
                "patches": [patch._asdict() for patch in one.patches],
            }
            for one in swaps
        ]

    def edits(self, within: list[Json]) -> list[Json]:
        chosen = [one for one in self.definitions if (describe(one) in within if within else one in self.written)]
        # A class stands for its fields and its methods.
        parts = list(dict.fromkeys(part for one in chosen for part in (one, *one.methods)))
        target = Target(self.matching, self.editable) if self.matching else None
        scored: list[tuple[float, Definition, Change]] = []
        room = MAX_LINES
        for one in parts:
            if len(one.lines) <= room:
                room -= 0 if one.methods else len(one.lines)
                scored += ((score, one, change) for score, change in self._scored(one, target))
        scored.sort(key=lambda entry: -entry[0])
        return [self._describe_edit(one, change) for _, one, change in scored[:MAX_EDITS]]

    def _describe_edit(self, own: Definition, change: Change) -> Json:
        first, last = change.span
        return {
            "target": describe(own),
            "bypassed": [describe(one) for one in self._orphans(own, change)],
            "wraps": self._wrapped(own, change),
            "inSolution": self._name_in_solution(own),
            "lines": {"from": first, "to": last, "isAddition": change.is_addition},
            "patches": [patch._asdict() for patch in (*change.additions, own.patch(change.lines))],
        }

    def _wrapped(self, own: Definition, change: Change) -> list[str]:
        """Returns the names that the changed lines use, if the change only adds to them, as a workaround would."""
        start, end, new = own.patch(change.lines)[1:]
        before, after = (
            Counter(re.findall(r"\w+|\S", "\n".join(lines))) for lines in (own.module.lines[start:end], new)
        )
        return [] if change.is_move or before - after else sorted(word for word in before if word.isidentifier())

    def _orphans(self, own: Definition, change: Change) -> list[Definition]:
        """Returns the learner's helpers and constants that nothing uses after a change. The mistake may be in them."""
        words = set(re.findall(r"\w+", "\n".join(change.lines)))
        dropped = [one for one in self.learner.uses(own) & self.written if one.name not in words]
        others = [one for one in self.definitions if one not in (own, own.owner)]
        unused = (
            one
            for one in dropped
            if not any(one in self.learner.uses(other) and other is not one.owner for other in others)
        )
        return sorted(unused, key=lambda one: (one.module.path, one.first))

    def _scored(self, own: Definition, target: Target | None) -> Iterator[tuple[float, Change]]:
        matching = self.matching
        donors = self._donors(own)
        numbers = [one for one in target.missing if one.replace(".", "", 1).isdecimal()] if target else []
        changes = [*Slips(self.learner, own, numbers).changes(), *rearrangements(own)]
        if matching:
            changes += (change for donor in donors for change in Borrowing(matching, donor, own).changes())
        vocabulary = matching.vocabulary(own) if matching else Vocabulary(own.locals, {})
        ranking = Ranking(own, vocabulary, target, {name for one in donors for name in one.locals})
        seen = {tuple(own.lines)}
        for change in sorted(changes, key=lambda one: -one.prior):
            is_in_method = any(one.first <= change.span[0] <= one.last for one in own.methods)
            # A helper of the model's is more than a small edit.
            has_helper = any(
                line.startswith(("def ", "async def ", "class "))
                for one in change.additions
                for line in indented(one.lines, -4)
            )
            if is_in_method or has_helper or tuple(change.lines) in seen:
                continue
            seen.add(tuple(change.lines))
            if (score := ranking.score(change)) is not None:
                score -= 0 if change.is_addition or self._is_written(own, change) else UNTOUCHED
                yield score - (ORPHANING if self._orphans(own, change) else 0), change

    def _donors(self, own: Definition) -> list[Definition]:
        """Returns its counterpart, and the parts of the model that one author has moved into a helper and the other has not."""
        if self.matching is None:
            return []
        counterparts = self.matching.counterparts
        same = [theirs for theirs, mine in counterparts.items() if mine is own]
        if own.kind != "function":
            return same
        callers = [
            theirs
            for theirs, mine in counterparts.items()
            if not same and mine.kind == "function" and own in self.learner.uses(mine)
        ]
        roots = same or callers
        helpers = {
            one
            for root in roots
            for one in self.matching.model.uses(root)
            if one.kind == "function" and one not in counterparts
        }
        return [*roots, *sorted(helpers, key=lambda one: (one.module.path, one.first))][:4]

    def _name_in_solution(self, own: Definition) -> str:
        """A helper that the model lacks counts as part of its caller."""
        pairs = self.matching.counterparts.items() if self.matching else ()
        same = (theirs for theirs, mine in pairs if mine is own)
        callers = (theirs for theirs, mine in pairs if mine.kind == "function" and own in self.learner.uses(mine))
        return describe(next(same, None) or next(callers, own))["name"]

    def _is_written(self, own: Definition, change: Change) -> bool:
        given = self._given.get(own.module.path, set())
        lines = own.module.lines[change.span[0] - 1 : change.span[1]]
        return change.is_move and own in self.written or any(line.strip() not in given for line in lines)


def describe(definition: Definition) -> Json:
    name = f"{definition.owner.name}.{definition.name}" if definition.owner else definition.name
    # The gap for an addition is named by the line before it.
    first = min(definition.first, definition.last)
    kind = "gap" if definition.first > definition.last else definition.kind
    return {"file": definition.module.path, "from": first, "to": definition.last, "name": name, "kind": kind}


def main(file: str) -> None:
    given = json.loads(Path(file).read_text(encoding="utf-8"))
    task = Task(given)
    print(json.dumps(task.edits(given["within"]) if "within" in given else task.swaps()))


if __name__ == "__main__":
    main(sys.argv[1])
