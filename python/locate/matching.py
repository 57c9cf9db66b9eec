"""Finds what the learner calls each part of the model solution."""

import ast
from collections import Counter
from functools import cache

from features import Bag, Vocabulary, contexts_in, features_of, likeness, likeness_of_names, pair_up, total
from project import Definition, Project
from syntax import Function, bound_by, is_docstring

#: Below these, two definitions or names are taken to have nothing to do with each other.
MIN_DEFINITION_LIKENESS = 0.4
MIN_NAME_LIKENESS = 0.3


class Matching:
    def __init__(self, model: Project, learner: Project) -> None:
        self.model, self.learner = model, learner
        self._projects = {module: project for project in (model, learner) for module in project.modules.values()}
        self._constants = {module: project.constants_of(module) for module, project in self._projects.items()}
        self._contexts = cache(self._find_contexts)
        self._bag = cache(self._find_bag)
        #: The learner's definition for each of the model's that has one.
        self.counterparts = self._pair(model.definitions, learner.definitions)
        for theirs, own in list(self.counterparts.items()):
            self.counterparts |= self._pair(theirs.methods, own.methods)
        self.attributes = self._pair_attributes()
        self.strings = _pair_strings(model, learner)
        self._renamed = {one.name: own.name for one, own in self.counterparts.items() if one.owner is None}
        self._renamed |= {f".{name}": f".{own}" for name, own in self.attributes.items()}

    def vocabulary(self, definition: Definition) -> Vocabulary:
        """Makes the features of both projects comparable."""
        renamed = self._renamed if self._projects[definition.module] is self.model else {}
        return Vocabulary(definition.locals, renamed | self._constants[definition.module])

    def pair_locals(self, theirs: Definition, own: Definition) -> dict[str, str]:
        first, second = (contexts_in(one.statements, self.vocabulary(one)) for one in (theirs, own))
        same = theirs.locals & own.locals

        def score(name: str, other: str) -> float:
            return likeness(first[name], second[other]) + likeness_of_names(name, other) / 2

        return {name: name for name in same} | pair_up(
            sorted(theirs.locals - same), sorted(own.locals - same), score, MIN_NAME_LIKENESS
        )

    def _pair(self, theirs: list[Definition], own: list[Definition]) -> dict[Definition, Definition]:
        return pair_up(theirs, own, self._score, MIN_DEFINITION_LIKENESS)

    def _score(self, theirs: Definition, own: Definition) -> float:
        if theirs.kind != own.kind or theirs.module.service != own.module.service:
            return 0
        is_same_file = theirs.module.path == own.module.path
        if theirs.route and theirs.route == own.route:
            return 6 + is_same_file + (theirs.name == own.name)
        if theirs.name == own.name and (theirs.name or theirs.lines == own.lines):
            return 4 + is_same_file
        if self._is_in_both(theirs, own) or bool(theirs.route) != bool(own.route):
            return 0
        prefix = "." if theirs.owner else ""
        first, second = (self._contexts(self._projects[one.module])[prefix + one.name] for one in (theirs, own))
        alike = likeness(self._bag(theirs), self._bag(own))
        if theirs.kind == "statement":
            return alike if is_same_file and alike > 0.6 else 0
        return 0.6 * alike + 0.4 * likeness(first, second) + 0.3 * likeness_of_names(theirs.name, own.name)

    def _is_in_both(self, theirs: Definition, own: Definition) -> bool:
        """Whether either has a namesake, to which it belongs."""
        pairs = ((theirs, self.learner), (own, self.model))
        return theirs.owner is None and any(
            (module := other.modules.get(one.module.path)) and one.name in module.globals for one, other in pairs
        )

    def _find_bag(self, definition: Definition) -> Bag:
        vocabulary = Vocabulary(definition.locals | {definition.name}, self._constants[definition.module])
        return total(features_of(one.node, vocabulary) for one in definition.statements)

    def _find_contexts(self, project: Project) -> dict[str, Bag]:
        other = self.learner if project is self.model else self.model
        found: dict[str, Bag] = contexts_in([], Vocabulary(set(), {}))
        for one in project.definitions:
            same = other.modules.get(one.module.path)
            if same is None or same.lines != one.module.lines:
                for name, bag in contexts_in(
                    one.statements, Vocabulary(one.locals, self._constants[one.module])
                ).items():
                    found[name].update(bag)
        return found

    def _pair_attributes(self) -> dict[str, str]:
        methods = {one.name: own.name for one, own in self.counterparts.items() if one.owner and one.name != own.name}
        first, second = self._contexts(self.model), self._contexts(self.learner)
        theirs = sorted(name for name in _stored_in(self.model) if not second.get(f".{name}"))
        own = sorted(name for name in _stored_in(self.learner) if not first.get(f".{name}"))
        same = set(theirs) & set(own)

        def score(name: str, other: str) -> float:
            is_free = name not in same and other not in same
            return is_free and likeness(first[f".{name}"], second[f".{other}"]) + likeness_of_names(name, other) / 2

        return methods | pair_up(theirs, own, score, MIN_NAME_LIKENESS)


def fields_of(node: ast.ClassDef) -> list[ast.stmt]:
    return [one for one in node.body if not isinstance(one, Function) and not is_docstring(one)]


def _stored_in(project: Project) -> set[str]:
    """Returns the attributes that the project itself sets or declares."""
    nodes = [node for one in project.definitions for node in one.nodes]
    fields = [field for one in nodes if isinstance(one, ast.ClassDef) for field in fields_of(one)]
    declared = {name for field in fields for one in ast.iter_child_nodes(field) if (name := bound_by(one))}
    return declared | {one.attr for one in nodes if isinstance(one, ast.Attribute) and isinstance(one.ctx, ast.Store)}


def _pair_strings(model: Project, learner: Project) -> dict[str, str]:
    """Pairs spellings of one word that a program uses repeatedly, such as "half-open" and "HALF_OPEN"."""
    theirs, own = (
        Counter(
            node.value
            for one in project.definitions
            for node in one.nodes
            if isinstance(node, ast.Constant) and isinstance(node.value, str)
        )
        for project in (model, learner)
    )

    def letters(text: str) -> str:
        return "".join(filter(str.isalnum, text.lower()))

    spellings = {
        letters(text): text for text, count in own.items() if count > 1 and text not in theirs and letters(text)
    }
    return {text: spellings[letters(text)] for text in theirs if text not in own and letters(text) in spellings}
