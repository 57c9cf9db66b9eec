"""Takes the condition out of an atomic UPDATE, and checks it with a query beforehand."""

import ast
import re
from collections.abc import Iterator

from causes import Latent, Scene
from editing import keyword_of
from program import name_of

UPDATE = re.compile(r"(?i)(update (\S+) set (.+?) where )(.+?)( returning .+)?;?")
PLACEHOLDER = re.compile(r"%s|\?|\$\d+")
RUNS = {"exec", "execute", "scalar", "scalars", "fetch", "fetchrow", "fetchval"}
WHAT = "checks its condition with a query, and then updates whatever has happened since"


def mistakes(scene: Scene) -> Iterator[Latent]:
    for node in scene.nodes:
        if isinstance(node, ast.Call) and scene.function_of(node):
            if isinstance(node.func, ast.Attribute) and node.func.attr == "values":
                yield from _in_expression(scene, node)
            elif name_of(node.func) != "text":
                # A helper of the learner's may take the connection first.
                for at in range(min(2, len(node.args))):
                    yield from _in_sql(scene, node, at)


def _prior(guard: str) -> float:
    """A guard on a status is seldom raced for."""
    return 0.9 if re.search(r"[<>]", guard.replace("<>", "")) else 0.2


def _in_expression(scene: Scene, values: ast.Call) -> Iterator[Latent]:
    """SQLAlchemy's `update(Table).where(...).values(...)`, in any order."""
    statement, function = scene.statement_of(values), scene.function_of(values)
    calls = [one for one in ast.walk(statement) if isinstance(one, ast.Call)]
    table = next((one.args[0] for one in calls if scene.origin(one.func) == "sqlalchemy.update" and one.args), None)
    conditions = [argument for one in calls if name_of(one.func) == "where" for argument in one.args]
    guard = next((one for one in conditions if any(keyword_of(values, name) for name in _attributes(one))), None)
    runs = (one for one in ast.walk(function or statement) if isinstance(one, ast.Call) and name_of(one.func) in RUNS)
    run = min((one for one in runs if one.lineno >= statement.lineno), key=lambda one: one.lineno, default=None)
    library = scene.library("sqlalchemy")
    if not (table and guard and run and library and isinstance(run.func, ast.Attribute)):
        return
    (module, imports), name = library, scene.fresh("is_allowed", "fits")
    query = f"{module}.select({scene.text(table)}).where({', '.join(map(ast.unparse, conditions))})"
    found = _awaited(scene, run, f"{scene.text(run.func.value)}.scalar({query})")
    edits = [scene.insert_before(statement, [f"{name} = {found} is not None"]), scene.replace(guard, name), *imports]
    # A statement that is built before its session exists cannot be checked there.
    if scene.statement_of(run) in scene.block_of(statement):
        yield Latent("check-then-act", _prior(scene.text(guard)), guard, WHAT, edits)


def _attributes(node: ast.expr) -> set[str]:
    return {one.attr for one in ast.walk(node) if isinstance(one, ast.Attribute)}


def _awaited(scene: Scene, like: ast.Call, text: str) -> str:
    return f"(await {text})" if isinstance(scene.parents[like], ast.Await) else text


def _in_sql(scene: Scene, run: ast.Call, at: int) -> Iterator[Latent]:
    """`run` is a driver's call, or that of a helper which returns rows. `at`: the place of its SQL."""
    before, given, after = run.args[:at], scene.value_of(run.args[at]), run.args[at + 1 :]
    wrapper = given.func if isinstance(given, ast.Call) and name_of(given.func) == "text" and given.args else None
    literal = given.args[0] if wrapper and isinstance(given, ast.Call) else given
    sql = " ".join(str(literal.value).split()) if isinstance(literal, ast.Constant) else ""
    if re.search(r'(?i)["{}\\]| (or|between|from) ', sql) or not UPDATE.fullmatch(sql):
        return
    is_numbered = "$1" in sql
    arguments = after if is_numbered else getattr(run.args[-1], "elts", [])
    # Each positional placeholder becomes its argument's index, so that the statement can be taken apart.
    indexes = iter(range(len(sql)))
    marked = PLACEHOLDER.sub(lambda one: f"\0{int(one[0][1:]) - 1 if is_numbered else next(indexes)}\0", sql)
    parts = UPDATE.fullmatch(marked)
    if parts is None or any(int(index) >= len(arguments) for index in marked.split("\0")[1::2]):
        return
    head, table, assignments, where, returning = parts.groups("")
    conditions = re.split(r"(?i) and ", where)
    columns = "|".join(re.findall(r"(\w+) ?=", assignments))
    guard = next((one for one in conditions if re.search(rf"(?<![:(])\b({columns})\b", one)), None)
    if guard is None:
        return

    def bound(text: str, prefix: str = "") -> str:
        """Returns the arguments of a call that runs this SQL."""
        pieces = text.split("\0")
        used = [scene.text(arguments[int(index)]) for index in pieces[1::2]]
        pieces[1::2] = [f"${i + 1}" if is_numbered else "?" if "?" in sql else "%s" for i in range(len(used))]
        string = f'{prefix}"{"".join(pieces)}"'
        named = [] if PLACEHOLDER.search(sql) else map(ast.unparse, after)
        rest = used if is_numbered else [f"[{', '.join(used)}]"] if used else named
        wrapped = f"{scene.text(wrapper)}({string})" if wrapper else string
        return ", ".join([*map(ast.unparse, before), wrapped, *rest, *map(ast.unparse, run.keywords)])

    name = scene.fresh("is_allowed", "fits")
    owner = scene.text(run.func.value) if isinstance(run.func, ast.Attribute) else ""
    check = bound(f"SELECT 1 FROM {table} WHERE {where}")
    if not owner or before or name_of(run.func) not in RUNS:
        if not returning:
            return
        lines = [f"{name} = bool({_awaited(scene, run, f'{scene.text(run.func)}({check})')})"]
    elif is_numbered:
        lines = [f"{name} = await {owner}.fetchval({check}) is not None"]
    elif scene.library("psycopg2"):
        lines = [f"{owner}.execute({check})", f"{name} = {owner}.fetchone() is not None"]
    else:
        row = (
            _awaited(scene, run, f"{owner}.{'exec' if name_of(run.func) == 'exec' else 'execute'}({check})")
            + ".fetchone()"
        )
        lines = [f"{name} = {row if wrapper else _awaited(scene, run, row)} is not None"]
    rest = " AND ".join(f"{{{name}}}" if one == guard else one for one in conditions)
    update = scene.replace(run, f"{scene.text(run.func)}({bound(head + rest + returning, 'f')})")
    yield Latent(
        "check-then-act", _prior(guard), run, WHAT, [scene.insert_before(scene.statement_of(run), lines), update]
    )
