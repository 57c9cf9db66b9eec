"""Makes a release: changes to separate definitions, of which one hides a latent mistake."""

import random
import re
from collections import Counter
from difflib import SequenceMatcher
from itertools import islice
from pathlib import PurePosixPath
from typing import Any, NamedTuple

from disguise import Disguised, follow, rewrite_repeatedly
from latent import Found, patches_of
from project import Definition, Project

#: How many lines a change adds or removes, unless its definition offers too few rewrites.
SIZES = range(5, 13)
MAX_REWRITES = 8
#: Each describes harmless edits only, so a title is as true of the guilty change as of any other.
TITLES = {
    "constant": ("Name the literals in {}", "Remove magic values from {}"),
    "variable": ("Break up a long statement in {}", "Name an intermediate value in {}"),
    "rename": ("Use clearer names in {}",),
    "default": ("Be explicit about settings in {}", "Review the settings of {}"),
    "keywords": ("Pass arguments by name in {}",),
    "branches": ("Reorder the branches of {}",),
    "else": ("Make the branches of {} explicit",),
    "except": ("Revise the error handling of {}",),
    "loop": ("Rework the loop in {}",),
}
GENERAL = ("Tidy up {}", "Refactor {}", "Address review comments on {}", "Make {} easier to read", "Clean up {}")


class Site(NamedTuple):
    """Where a change is made, and how many lines the mistake that could be made there would take."""

    definition: Definition
    line: int
    size: int


def build_release(
    project: Project, found: list[Found], guilty: Found, seed: str, count: int, taken: set[str]
) -> dict[str, Any]:
    draw = random.Random(seed)
    site, original = _site_of(guilty), _text_of(guilty.definition)
    taken = taken | _words(guilty.source)
    bug = _rewrite(site, Disguised(guilty.source, follow(original, guilty.source, site.line)), seed, taken)
    repair = _rewrite(site, Disguised(original, site.line), seed, taken - (_words(guilty.source) - _words(original)))
    taken |= _words(bug.source) | _words(repair.source)
    changes = [_describe(site, bug, draw)]
    files = Counter([site.definition.module])
    sites = _other_sites(project, found, site, draw)
    while sites and len(changes) < count:
        other = min(sites, key=lambda one: files[one.definition.module] + (3 if one.size == 0 else 0))
        sites.remove(other)
        text = _text_of(other.definition)
        # Otherwise a long mistake would always be in the longest change.
        other = other._replace(size=max(other.size, site.size + draw.randint(-4, 4)))
        made = _rewrite(other, Disguised(text, other.line), f"{seed} {len(sites)}", taken)
        if set(made.source.split("\n")) - set(text.split("\n")):
            changes.append(_describe(other, made, draw))
            files[other.definition.module] += 1
            taken |= _words(made.source)
    order = draw.sample(range(len(changes)), len(changes))
    patches = (one for change in changes[1:] for one in change["patches"] if one["file"] == changes[0]["file"])
    above = (one for one in patches if one["start"] < site.definition.first)
    return {
        "changes": [changes[i] for i in order],
        "guilty": order.index(0),
        "line": bug.line + sum(len(one["lines"]) - (one["end"] - one["start"]) for one in above),
        "repair": _describe(site, repair, draw) | {"title": changes[0]["title"]},
    }


def _text_of(definition: Definition) -> str:
    return "\n".join(definition.module.lines)


def _words(text: str) -> set[str]:
    return set(re.findall(r"\w+", text))


def _site_of(found: Found) -> Site:
    return Site(found.definition, found.line, _size(_text_of(found.definition), found.source))


def _size(before: str, after: str) -> int:
    old, new = ([line for line in text.split("\n") if line.strip()] for text in (before, after))
    same = sum(block.size for block in SequenceMatcher(None, old, new, autojunk=False).get_matching_blocks())
    return len(old) + len(new) - 2 * same


def _other_sites(project: Project, found: list[Found], guilty: Site, draw: random.Random) -> list[Site]:
    """The places of other mistakes come first, because a change there is just as suspicious."""
    ranked = sorted(found, key=lambda one: draw.random() ** (1 / one.latent.prior), reverse=True)
    chosen: dict[Definition, Found] = {}
    for one in ranked:
        chosen.setdefault(one.definition, one)
    rest = [one for one in project.definitions if one not in chosen and one.kind in ("function", "class")]
    sites = [*map(_site_of, chosen.values()), *(Site(one, one.last, 0) for one in draw.sample(rest, len(rest)))]
    return [one for one in sites if one.definition is not guilty.definition]


def _rewrite(site: Site, made: Disguised, seed: str, taken: set[str]) -> Disguised:
    """Rewrites until the diff has a size that depends on the site, and not on whether the mistake is made there."""
    draw, definition = random.Random(seed), site.definition
    goal = max(site.size + 2, draw.choice(SIZES))
    body = definition.module.program.tree.body
    steps = rewrite_repeatedly(made.source, made.line, draw, taken, body.index(definition.node) - len(body))
    last = made
    for last in islice(steps, MAX_REWRITES):
        if set(last.kinds) != {"comment"} and _size(_text_of(definition), last.source) >= goal:
            break
    return last


def _describe(site: Site, made: Disguised, draw: random.Random) -> dict[str, Any]:
    definition = site.definition
    method = next((one for one in definition.methods if one.first <= site.line <= one.last), None)
    path = PurePosixPath(definition.module.path)
    name = f"{definition.name}.{method.name}" if method else definition.name or "the set-up"
    title = draw.choice([*(one for kind in made.kinds for one in TITLES.get(kind, ())), *draw.sample(GENERAL, 2)])
    return {
        "title": f"{path.stem}: {title.format(name)}",
        "file": str(path),
        "definition": name,
        "patches": [one._asdict() for one in patches_of(definition, made.source)],
    }
