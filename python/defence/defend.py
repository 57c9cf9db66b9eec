"""Makes the changes for defences and incidents: `python defend.py TASK.json` prints them as JSON.

The task has the Python files of the `learner`, a `seed`, and the `question`: one of the functions below, which say what
else it needs. src/checks/defence/changes.ts and releases.ts read the results.
"""

import json
import re
import sys
from collections.abc import Callable
from functools import cache
from pathlib import Path
from typing import Any

from causes import CAUSES
from coverage_marks import block_of, mark, users_of
from disguise import disguise, follow
from latent import LIKELY, Found, list_latent
from mistakes import Mistake, lines_beyond, list_mistakes
from project import Definition, Project
from release import build_release

Json = dict[str, Any]
Sources = dict[str, str]


def slips(learner: Sources, seed: str, given: Sources, starter: Sources) -> Json:
    """Lists mistakes in the lines that the learner has written, latent ones too, and files that report their coverage."""
    project = _own(learner, given)
    describe = _describer(project)
    plain = list_mistakes(project, given, starter, seed)
    mistakes = {repr(one.patches): describe(one) | {"isNew": one.is_new} for one in plain}
    for one in list_latent(project, seed):
        module = one.definition.module
        is_own, is_new = (
            one.line in lines_beyond(module.lines, files.get(module.path, "")) for files in (given, starter)
        )
        # In a defence, the wording of an error is no symptom.
        if is_own and one.latent.prior >= LIKELY and one.latent.kind != "leaked-error":
            own = describe(Mistake(one.id, one.innermost, one.line, one.patches)) | {"isNew": is_new}
            # What is also a slip keeps the id under which it may have been practised.
            mistakes[repr(one.patches)] = mistakes.pop(repr(one.patches), own) | {"cause": _explain(one)}
    return {"mistakes": list(mistakes.values()), "marked": _marked(project)}


def twins(learner: Sources, seed: str, mistake: Json) -> Json:
    """Returns a mistake in a disguise of harmless edits, and its twin, which has only such edits."""
    original, source, line = learner[mistake["file"]], mistake["source"], mistake["line"]
    bug = disguise(source, follow(original, source, line), seed, _words(learner))
    twin = disguise(original, line, seed, _words(learner))
    return {"bug": bug.source, "line": bug.line, "twin": twin.source}


def latent(learner: Sources, seed: str, given: Sources) -> Json:
    """Lists the mistakes that need a trigger, and files that report their coverage."""
    project = _own(learner, given)
    describe = _describer(project)
    found = list_latent(project, seed)
    mistakes = [describe(Mistake(one.id, one.innermost, one.line, one.patches)) | _explain(one) for one in found]
    return {"mistakes": mistakes, "marked": _marked(project)}


def release(learner: Sources, seed: str, given: Sources, guilty: str, size: int) -> Json:
    """Hides the latent mistake with this id among harmless changes."""
    project = _own(learner, given)
    found = list_latent(project, seed)
    chosen = next(one for one in found if one.id == guilty)
    return build_release(project, found, chosen, f"{seed} {guilty}", size, _words(learner))


def _own(learner: Sources, given: Sources) -> Project:
    return Project({path: text for path, text in sorted(learner.items()) if text != given.get(path)})


def _words(learner: Sources) -> set[str]:
    return {word for text in learner.values() for word in re.findall(r"\w+", text)}


def _marked(project: Project) -> Sources:
    return {path: mark(path, "\n".join(module.lines)) for path, module in project.modules.items()}


def _name(definition: Definition) -> str:
    return f"{definition.owner.name}.{definition.name}" if definition.owner else definition.name


def _describer(project: Project) -> Callable[[Mistake], Json]:
    users = cache(lambda definition: users_of(project, definition))

    def describe(mistake: Mistake) -> Json:
        definition = mistake.definition
        block = block_of(definition, mistake.line)
        lines = [definition.first, definition.last]
        return {
            "id": mistake.id,
            "file": definition.module.path,
            "line": mistake.line,
            "blocks": [block] if block else users(definition),
            "isDeclaration": block is None,
            "definition": {"name": _name(definition), "kind": definition.kind, "lines": lines},
            "patches": [one._asdict() for one in mistake.patches],
        }

    return describe


def _explain(found: Found) -> Json:
    cause, name = CAUSES[found.latent.kind], _name(found.innermost) or found.definition.module.path
    return {
        "kind": found.latent.kind,
        "name": cause.name,
        "triggers": found.latent.triggers or cause.triggers,
        "lesson": cause.lesson,
        "explanation": f"`{name}` {found.latent.what}. {cause.harm}",
    }


QUESTIONS: dict[str, Callable[..., Json]] = {one.__name__: one for one in (slips, twins, latent, release)}

if __name__ == "__main__":
    task = json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))
    print(json.dumps(QUESTIONS[task.pop("question")](**task)))
