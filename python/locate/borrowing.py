"""Changes that bring one statement or expression of the learner's closer to the model solution."""

import ast
from collections.abc import Iterator, Sequence

from change import MAX_SPAN_LINES, Change, Editor, after, before, needs_brackets, span_of
from features import features_of, likeness, pair_up
from graft import Graft
from matching import Matching
from program import OUTPUT, Edit, Program, is_call_of
from project import Definition, Patch
from syntax import (
    Clause,
    Function,
    Loop,
    Statement,
    bodies_of,
    children_of,
    first_line,
    indented,
    last_line,
    last_line_of_head,
    literal_of,
    statements_in,
    walk_head,
)

#: Statements that are less alike than this are not versions of each other.
MIN_LIKENESS = 0.35
#: The most lines to add.
MAX_ADDED_LINES = 8
#: A statement that is less like the learner's version than this is also tried as a new one.
CLOSE_LIKENESS = 0.7

# What the likeness of two statements gains or loses beyond that of their features.
BOTH_LOOPS_BONUS = 0.4
SAME_TYPE_BONUS = 0.1
DISTANCE_PENALTY = 0.1

# The `Change.prior` of each thing that can be borrowed.
EXPRESSION_PRIOR = 0.6
HEAD_PRIOR = 0.5
#: For one statement. It falls with the square root of their number.
INSERTION_PRIOR = 0.5
WRAPPING_PRIOR = 0.45
STATEMENT_PRIOR = 0.35
REPLACEMENT_PRIOR = 0.3

Block = ast.If | ast.With | ast.AsyncWith | ast.Try


class Borrowing:
    """Aligns the statements of one of the model's definitions with those of one of the learner's."""

    def __init__(self, matching: Matching, donor: Definition, own: Definition) -> None:
        self._matching, self._donor, self._own = matching, donor, own
        self._editor = Editor(own)
        self._locals = matching.pair_locals(donor, own)
        lines = Graft(matching, own).translate(donor, own.name if donor.kind == own.kind else "", self._locals)
        # The statements of both trees correspond, but this one's text is in the learner's words.
        self._program = Program("\n".join(["if True:" if donor.owner else "", *lines]))
        root = self._program.tree.body[0]
        self._lines = self._program.source.decode().split("\n")
        self._theirs = statements_in(root.body[0] if donor.owner and isinstance(root, ast.If) else root)
        self._originals = {new.node: old.node for new, old in zip(self._theirs, donor.statements, strict=True)}
        bags = {one.node: features_of(self._originals[one.node], matching.vocabulary(donor)) for one in self._theirs}
        bags |= {one.node: features_of(one.node, matching.vocabulary(own)) for one in own.statements}
        places = {one.node: i / len(all) for all in (self._theirs, own.statements) for i, one in enumerate(all)}

        def score(theirs: Clause, mine: Clause) -> float:
            if bool(bodies_of(theirs)) != bool(bodies_of(mine)):
                return 0
            return (
                BOTH_LOOPS_BONUS * (isinstance(theirs, Loop) and isinstance(mine, Loop))
                + likeness(bags[theirs], bags[mine])
                + SAME_TYPE_BONUS * (type(theirs) is type(mine))
                - DISTANCE_PENALTY * abs(places[theirs] - places[mine])
            )

        self._score = score
        self._twins = pair_up(
            [one.node for one in self._theirs], [one.node for one in own.statements], score, MIN_LIKENESS
        )

    def changes(self) -> Iterator[Change]:
        for statement in self._theirs:
            theirs = statement.node
            if isinstance(theirs, ast.stmt) and is_call_of(theirs, OUTPUT):
                continue
            if (mine := self._twins.get(theirs)) is not None:
                yield from self._revisions(theirs, mine)
            if statement.parent is not None and (mine is None or self._score(theirs, mine) < CLOSE_LIKENESS):
                yield from self._insertions(statement)
                yield from self._wrappings(theirs)
                yield from self._replacements(statement)

    def _additions(self, *nodes: Clause, is_head: bool = False) -> Sequence[Patch]:
        """Returns what the learner's file lacks for these statements."""
        graft = Graft(self._matching, self._own)
        walk = walk_head if is_head else ast.walk
        graft.translate(
            self._donor, self._own.name, self._locals, [one for node in nodes for one in walk(self._originals[node])]
        )
        return graft.additions

    def _text(self, first: Clause, last: Clause, column: int) -> list[str]:
        return indented(self._lines[first_line(first) - 1 : last_line(last)], column - first.col_offset)

    def _revisions(self, theirs: Clause, mine: Clause) -> Iterator[Change]:
        editor, additions = self._editor, self._additions(theirs, is_head=True)
        if type(theirs) is type(mine):
            for span, edit in self._differences(theirs, mine, mine):
                needed = [one for one in additions if _is_needed(one, edit.text, additions)]
                yield Change(EXPRESSION_PRIOR, span, editor.edit(edit), needed)
        elif isinstance(theirs, ast.For | ast.While | ast.If) and isinstance(mine, ast.For | ast.While | ast.If):
            head = indented(
                self._lines[theirs.lineno - 1 : last_line_of_head(theirs)], mine.col_offset - theirs.col_offset
            )
            span = (mine.lineno, last_line_of_head(mine))
            yield Change(HEAD_PRIOR, span, editor.splice((*span, head)), additions)
        if not bodies_of(mine):
            lines = self._text(theirs, theirs, mine.col_offset)
            yield Change(
                STATEMENT_PRIOR, span_of(mine), editor.splice((mine.lineno, last_line(mine), lines)), additions
            )

    def _differences(self, theirs: ast.AST, mine: ast.AST, parent: ast.AST) -> Iterator[tuple[tuple[int, int], Edit]]:
        """Yields edits that each take over one differing part, the smaller ones first."""
        if self._is_same(theirs, mine):
            return
        if type(theirs) is type(mine):
            for one, other in _parts(theirs, mine):
                yield from self._differences(one, other, mine)
        if isinstance(theirs, ast.Call) and isinstance(mine, ast.Call):
            end = self._editor.program.place(mine)[1] - 1
            is_open = self._editor.program.source[:end].rstrip().endswith((b"(", b","))
            for keyword in theirs.keywords:
                if keyword.arg not in [one.arg for one in mine.keywords]:
                    text = self._program.source[slice(*self._program.place(keyword))].decode()
                    yield (mine.lineno, last_line(mine)), Edit(end, end, text if is_open else f", {text}")
        if (
            isinstance(theirs, ast.expr)
            and isinstance(mine, ast.expr)
            and last_line(mine) - mine.lineno < 2 * MAX_SPAN_LINES
        ):
            if isinstance(parent, ast.JoinedStr):
                return
            text = self._program.text(theirs)
            is_split = "\n" in text and not text.endswith((")", "]", "}"))
            text = f"({text})" if needs_brackets(theirs, parent) or is_split else text
            yield (mine.lineno, last_line(mine)), self._editor.program.replace(mine, text)
            if isinstance(theirs, ast.BoolOp) and isinstance(parent, ast.If | ast.While | ast.Return | ast.Assign):
                word, own = "and" if isinstance(theirs.op, ast.And) else "or", self._editor.program.text(mine)
                for one in theirs.values:
                    if self._program.text(one) not in own:
                        yield (
                            (mine.lineno, last_line(mine)),
                            self._editor.program.replace(mine, f"{own} {word} {self._program.text(one)}"),
                        )

    def _is_same(self, theirs: ast.AST, mine: ast.AST) -> bool:
        if isinstance(theirs, ast.expr) and isinstance(mine, ast.expr):
            constants = self._matching.learner.constants_of(self._own.module)
            first, second = (
                constants.get(one.id) if isinstance(one, ast.Name) else literal_of(one) for one in (theirs, mine)
            )
            return (
                first is not None and first == second or self._program.text(theirs) == self._editor.program.text(mine)
            )
        return False

    def _neighbours(self, statement: Statement) -> tuple[Clause | None, Clause | None]:
        """Returns the learner's versions of the nearest statements before and after it in its block."""
        twins = [self._twins.get(one) for one in statement.body]
        at = statement.position
        return next(filter(None, reversed(twins[:at])), None), next(filter(None, twins[at + 1 :]), None)

    def _runs(self, statement: Statement) -> Iterator[list[Clause]]:
        """Yields the statement alone, and together with the unmatched ones that follow it."""
        run: list[Clause] = []
        for one in statement.body[statement.position :]:
            if run and one in self._twins or last_line(one) - statement.node.lineno >= MAX_ADDED_LINES:
                return
            run = [*run, one]
            yield run

    def _insertions(self, statement: Statement) -> Iterator[Change]:
        previous, following = self._neighbours(statement)
        places = [(after, previous), (before, following)]
        block = statement.parent and self._twins.get(statement.parent.node)
        if block and statement.parent and previous is None:
            index = bodies_of(statement.parent.node).index(statement.body)
            places += [
                (before, next(one for one in body if one in self._own_nodes()))
                for body in bodies_of(block)[index : index + 1]
                if set(body) & self._own_nodes()
            ]
        for run in self._runs(statement):
            for put, anchor in places:
                if anchor is None or anchor is self._own.node:
                    continue
                part = put(anchor, self._text(run[0], run[-1], anchor.col_offset))
                line = max(one for one in self._code_lines() if one < part[0])
                yield Change(
                    INSERTION_PRIOR / len(run) ** 0.5,
                    (line, next((one for one in self._code_lines() if one > line), line)),
                    self._editor.splice(part),
                    self._additions(*run),
                    is_addition=True,
                )

    def _own_nodes(self) -> set[Clause]:
        return {one.node for one in self._own.statements}

    def _code_lines(self) -> list[int]:
        """Returns the numbers of the lines that have code."""
        lines = enumerate(self._own.lines, self._own.first)
        return [number for number, text in lines if text.strip() and not text.lstrip().startswith("#")]

    def _wrappings(self, theirs: Clause) -> Iterator[Change]:
        """Puts statements that the learner has into a block that they lack."""
        inner = [self._twins[one] for one in theirs.body if one in self._twins] if isinstance(theirs, Block) else []
        body = next((one.body for one in self._own.statements if inner and one.node is inner[0] and one.parent), [])
        if not (inner := [one for one in body if one in inner]) or not isinstance(theirs, Block):
            return
        first, last, column = inner[0], inner[-1], inner[0].col_offset
        head = indented(self._lines[theirs.lineno - 1 : last_line_of_head(theirs)], column - theirs.col_offset)
        rest = self._lines[last_line(theirs.body[-1]) : last_line(theirs)] if isinstance(theirs, ast.Try) else []
        lines = [*head, *self._editor.lines_of(first, last, column + 4), *indented(rest, column - theirs.col_offset)]
        yield Change(
            WRAPPING_PRIOR,
            span_of(first, last),
            self._editor.splice((first_line(first), last_line(last), lines)),
            self._additions(theirs),
        )

    def _replacements(self, statement: Statement) -> Iterator[Change]:
        """Replaces the learner's unmatched statements between the same neighbours."""
        previous, following = self._neighbours(statement)
        matched = {mine for theirs, mine in self._twins.items() if theirs is not statement.node}
        for anchor in self._own.statements[1:]:
            at, body = anchor.position, anchor.body
            if anchor.node is previous:
                old = body[at + 1 :]
            elif anchor.node is following:
                old = body[:at][::-1]
            else:
                continue
            old = old[
                : next((i for i, one in enumerate(old) if one in matched or one not in self._own_nodes()), len(old))
            ]
            old.sort(key=first_line)
            if not old or isinstance(old[0], Function) or last_line(old[-1]) - old[0].lineno >= MAX_ADDED_LINES:
                continue
            for run in self._runs(statement):
                part = (first_line(old[0]), last_line(old[-1]), self._text(run[0], run[-1], old[0].col_offset))
                yield Change(REPLACEMENT_PRIOR, part[:2], self._editor.splice(part), self._additions(*run))


def _parts(theirs: ast.AST, mine: ast.AST) -> Iterator[tuple[ast.AST, ast.AST]]:
    """Pairs the parts of two nodes of one type: by name where they have one, and otherwise by position."""

    def keyed(node: ast.AST) -> dict[object, ast.AST]:
        found: dict[object, ast.AST] = {}
        if isinstance(node, ast.Dict):
            return {key and ast.dump(key): value for key, value in zip(node.keys, node.values, strict=True)}
        for field, child in children_of(node):
            name = (
                child.arg
                if isinstance(child, ast.keyword | ast.arg)
                else sum(1 for key in found if isinstance(key, tuple) and key[0] == field)
            )
            found[field, name] = child
        return found

    own = keyed(mine)
    return ((one, own[key]) for key, one in keyed(theirs).items() if key in own)


def _is_needed(addition: Patch, text: str, all: Sequence[Patch]) -> bool:
    """Whether a text needs an import or a constant. Other additions may need each other, so they are kept."""
    words = [one.lines[-1].split() or [""] for one in (addition, *all)]
    names = [one[-1] if one[0] in ("import", "from") else one[0] if one[1:2] == ["="] else None for one in words]
    return (
        None in names
        or names[0] is None
        or names[0].partition(".")[0] in text
        or any(names[0] in one.lines[-1] for one in all if one is not addition)
    )
