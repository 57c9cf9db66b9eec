"""Rewrites code of the model solution so that it fits into one of the learner's files."""

import ast
import re
from collections.abc import Iterable, Mapping

from matching import Matching, fields_of
from program import Edit
from project import Definition, Import, Patch
from syntax import Function, indented, last_line


class Graft:
    """Code for the place of `target`, and whatever has to be added to its file for that.

    A graft uses the learner's helpers and constants where it can. A self-contained one brings the model's.
    """

    def __init__(self, matching: Matching, target: Definition, is_self_contained: bool = False) -> None:
        self._matching, self._target, self._is_self_contained = matching, target, is_self_contained
        self._copied: dict[Definition, str] = {}
        #: Imports, helpers and constants that the learner's file lacks.
        self.additions: list[Patch] = []
        #: The learner's definitions that the graft uses.
        self.used: set[Definition] = set()
        #: The model's definitions that it consists of.
        self.donors: list[Definition] = []

    def translate(
        self,
        donor: Definition,
        name: str = "",
        local: Mapping[str, str] | None = None,
        nodes: Iterable[ast.AST] | None = None,
    ) -> list[str]:
        """Returns the donor's lines in the learner's words. Only `nodes` are translated, if they are given."""
        self._copied.setdefault(donor, name or donor.name)
        self.donors.append(donor)
        program = donor.module.program
        edits = [
            edit
            for node in (donor.nodes if nodes is None else nodes)
            if (edit := self._rename(donor, node, local or {}))
        ]
        lines = program.edited(edits).split("\n")[donor.first - 1 : donor.last]
        if name and isinstance(donor.node, Function | ast.ClassDef):
            at = donor.node.lineno - donor.first
            lines[at] = re.sub(r"\b(def|class)\s+\w+", rf"\1 {name}", lines[at], count=1)
        return lines

    def _rename(self, donor: Definition, node: ast.AST, local: Mapping[str, str]) -> Edit | None:
        program, matching = donor.module.program, self._matching
        match node:
            case ast.Name(name):
                if name in self._fields(donor):
                    return program.replace(node, matching.attributes.get(name, name))
                return program.replace(
                    node, local.get(name, name) if name in donor.locals else self._global(donor, name)
                )
            case ast.arg(name) if name in local:
                start = program.place(node)[0]
                return Edit(start, start + len(name.encode()), local[name])
            case ast.FunctionDef(name) | ast.AsyncFunctionDef(name) if node in [one.node for one in donor.methods]:
                start = program.source.index(name.encode(), program.source.index(b"def", program.place(node)[0]) + 3)
                return Edit(start, start + len(name.encode()), matching.attributes.get(name, name))
            case ast.Global(names):
                return program.replace(node, f"global {', '.join(self._global(donor, name) for name in names)}")
            case ast.Attribute(attr=name):
                own, end = self._attribute(donor, name), program.place(node)[1]
                return Edit(end - len(name.encode()), end, own)
            case ast.keyword(str(name)) if name in matching.attributes and self._is_field(name):
                start = program.place(node)[0]
                return Edit(start, start + len(name.encode()), matching.attributes[name])
            case ast.Constant(str(text)) if text in matching.strings and not self._is_self_contained:
                start, end = program.place(node)
                return Edit(start, end, program.text(node).replace(text, matching.strings[text]))
            case _:
                return None

    def _fields(self, donor: Definition) -> set[str]:
        """A self-contained class keeps the model's names for its fields, in case one of the learner's is misspelt."""
        is_kept = self._is_self_contained and self._target.kind == "class"
        fields = fields_of(donor.node) if isinstance(donor.node, ast.ClassDef) and not is_kept else []
        return {one.target.id for one in fields if isinstance(one, ast.AnnAssign) and isinstance(one.target, ast.Name)}

    def _is_field(self, name: str) -> bool:
        classes = (one for one in self._matching.model.definitions if one.kind == "class")
        return any(name in one.locals and all(name not in method.locals for method in one.methods) for one in classes)

    def _attribute(self, donor: Definition, name: str) -> str:
        """Adds a method of that name to the learner's class, if it has none."""
        counterparts = self._matching.counterparts
        for method in self._matching.model.methods:
            if method.name != name or method.module.service != donor.module.service or method.owner is None:
                continue
            own, owner = counterparts.get(method), counterparts.get(method.owner)
            if own is not None:
                self.used.add(own)
            elif owner is not None and owner is not self._target and method not in self._copied:
                self._add_method(method, owner)
        return self._matching.attributes.get(name, name)

    def _add_method(self, method: Definition, owner: Definition) -> None:
        inner = Graft(self._matching, owner, self._is_self_contained)
        inner._copied = {one: name for one, name in self._copied.items() if one.owner}
        inner._copied[method] = self._copied[method] = method.name
        assert isinstance(owner.node, ast.ClassDef)
        lines = inner.translate(method)
        lines = indented(lines, owner.node.body[0].col_offset - method.node.col_offset)
        self.additions += [*inner.additions, Patch(owner.module.path, owner.last, owner.last, ["", *lines])]
        self.used |= inner.used
        self.donors += inner.donors

    def _global(self, donor: Definition, name: str) -> str:
        theirs = self._matching.model.resolve(donor.module, name)
        if theirs is None:
            imported = donor.module.imports.get(name)
            return name if imported is None else self._import(imported, name)
        if theirs in self._copied:
            return self._copied[theirs]
        own = self._matching.counterparts.get(theirs)
        return self._copy(theirs) if own is None or not self._can_stand_in(own, theirs) else self._use(own)

    def _can_stand_in(self, own: Definition, theirs: Definition) -> bool:
        if own.lines == theirs.lines and own.kind != "function":
            return True
        if isinstance(own.node, Function) and isinstance(theirs.node, Function):
            return not self._is_self_contained and is_called_alike(own.node, theirs.node)
        return not (self._is_self_contained and theirs.literal and not self._is_assigned_later(theirs))

    def _is_assigned_later(self, variable: Definition) -> bool:
        nodes = (node for one in variable.module.definitions for node in one.nodes)
        return any(isinstance(node, ast.Global) and variable.name in node.names for node in nodes)

    def _use(self, own: Definition) -> str:
        self.used.add(own)
        module = self._target.module
        if self._matching.learner.resolve(module, own.name) is own:
            return own.name
        path = own.module.path.removeprefix(f"{own.module.service}/").removesuffix(".py")
        return self._import(Import(path.replace("/", "."), own.name, 0), own.name)

    def _import(self, imported: Import, name: str) -> str:
        module = self._target.module
        if module.imports.get(name) == imported:
            return name
        self._add_module(imported)
        is_package = imported.name is None and "." in imported.module
        alias = name if is_package else self._free(name)
        self._add(module.end_of_imports, [imported.text(alias)])
        return alias

    def _add_module(self, imported: Import) -> None:
        """Adds a whole file of the model's, if that is what is imported and the learner has none of that name."""
        theirs = self._matching.model.find_module(self._target.module, imported.module)
        if theirs is None or theirs.path in self._matching.learner.modules:
            return
        if (patch := Patch(theirs.path, 0, 0, theirs.lines)) not in self.additions:
            self.additions.append(patch)
            for other in theirs.imports.values():
                self._add_module(other)

    def _copy(self, theirs: Definition) -> str:
        name = self._copied[theirs] = self._free(theirs.name)
        lines = self.translate(theirs, name)
        target = self._target.owner or self._target
        before = [one for one in target.module.definitions if one.first < target.first]
        # Comments above the target stay with it.
        at = last_line(before[-1].node) if before else target.module.end_of_imports
        self._add(at, ["", *([] if theirs.kind == "variable" else [""]), *lines])
        return name

    def _free(self, name: str) -> str:
        return self._free(f"{name}_2") if self._target.module.binds(name) else name

    def _add(self, at: int, lines: list[str]) -> None:
        patch = Patch(self._target.module.path, at, at, lines)
        if patch not in self.additions:
            self.additions.append(patch)


def is_called_alike(one: Function, other: Function) -> bool:
    def required(node: Function) -> int:
        return len(node.args.args) - len(node.args.defaults)

    return type(one) is type(other) and required(one) == required(other)
