"""Lists the latent mistakes that can be made in a project."""

import ast
import warnings
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import islice

import latent_errors
import latent_races
import latent_repeats
import latent_retries
import latent_updates
import latent_waits
from causes import Latent, Scene
from effects import Effects
from project import Definition, Module, Patch, Project
from ranks import digest, rank

FINDERS = (latent_waits, latent_retries, latent_errors, latent_races, latent_updates, latent_repeats)
#: A mistake with a lower prior seldom does harm.
LIKELY = 0.3
#: These keep the work bounded.
MAX_MISTAKES, MAX_IN_FILE = 300, 100


@dataclass(eq=False)
class Found:
    """`definition`: the statement of the module that it changes. `source`: the whole file with the mistake."""

    latent: Latent
    definition: Definition
    source: str

    @cached_property
    def id(self) -> str:
        """Names the mistake, whatever else its file has."""
        lines = (line for patch in self.patches for line in patch.lines)
        place = self.definition.lines[0], self.definition.module.lines[self.line - 1]
        return digest(self.definition.module.path, self.latent.kind, *place, *lines)

    @property
    def patches(self) -> list[Patch]:
        return patches_of(self.definition, self.source)

    @property
    def line(self) -> int:
        return self.latent.node.lineno

    @property
    def innermost(self) -> Definition:
        return next((one for one in self.definition.methods if one.first <= self.line <= one.last), self.definition)


def list_latent(project: Project, seed: str) -> list[Found]:
    """Every cause has its turn before any has another, but what is unlikely to do harm comes last."""
    found = sorted(islice(_find(project), MAX_MISTAKES), key=lambda one: rank(seed, one.id, one.latent.prior**3))
    kinds: Counter[str] = Counter()
    places: Counter[tuple[str, Definition]] = Counter()
    turns: dict[str, tuple[bool, int]] = {}
    for one in found:
        places[one.latent.kind, one.innermost] += 1
        turns[one.id] = one.latent.prior < LIKELY, places[one.latent.kind, one.innermost]
    # A cause's second turn is at another place, if it has one.
    for one in sorted(found, key=lambda one: turns[one.id]):
        kinds[one.latent.kind] += 1
        turns[one.id] = one.latent.prior < LIKELY, kinds[one.latent.kind]
    return sorted(found, key=lambda one: turns[one.id])


def _find(project: Project) -> Iterator[Found]:
    effects = Effects(project)
    for module in project.modules.values():
        scene, seen = Scene(module, effects), {"\n".join(module.lines)}
        for latent in islice((one for finder in FINDERS for one in finder.mistakes(scene)), MAX_IN_FILE):
            line = latent.node.lineno
            definition = next((one for one in module.definitions if one.first <= line <= one.last), None)
            source = module.program.edited(list(latent.edits))
            if definition and source not in seen and _is_sound(scene, latent, module, source):
                seen.add(source)
                yield Found(latent, definition, source)


def _is_sound(scene: Scene, latent: Latent, module: Module, source: str) -> bool:
    """Edits of whole lines go wrong in a layout such as `if x: y; z`."""
    try:
        with warnings.catch_warnings(action="ignore"):
            tree = ast.parse(source)
            compile(tree, module.path, "exec")
    except SyntaxError, ValueError:
        return False
    statement = scene.statement_of(latent.node)
    is_laid_out = scene.has_own_lines(statement) or scene.text(statement).startswith("elif")
    return is_laid_out and _count_definitions(tree) == _count_definitions(module.program.tree)


def _count_definitions(tree: ast.Module) -> int:
    return sum(not isinstance(one, ast.Import | ast.ImportFrom) for one in tree.body)


def patches_of(definition: Definition, source: str) -> list[Patch]:
    """Returns the patches for a file that has new imports and a new text for one definition. They touch no other."""
    module, lines = definition.module, source.split("\n")
    patches, at = [], 0
    for number, old in enumerate(module.lines[: definition.first - 1]):
        while lines[at] != old:
            patches.append(Patch(module.path, number, number, [lines[at]]))
            at += 1
        at += 1
    return [*patches, definition.patch(lines[at : len(lines) - (len(module.lines) - definition.last)])]
