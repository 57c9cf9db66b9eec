"""Names for what a rewrite extracts. They follow from the code as it stands, so they give no mistake away."""

import ast
import re
from http import HTTPStatus

from program import name_of

BOUNDS = {"le": "MAX", "lt": "MAX", "max_length": "MAX", "ge": "MIN", "gt": "MIN", "min_length": "MIN"}
STATUSES = {status.value: status.name for status in HTTPStatus if status >= 200}
MESSAGES = {"HTTPException", "ValueError", "RuntimeError"}


def name_constant(node: ast.Constant, around: list[ast.AST]) -> str:
    """Returns '' if a literal has no obvious name. `around`: the nodes that contain it, innermost first."""
    value, parent = node.value, around[0]
    call = next((one for one in around[:2] if isinstance(one, ast.Call)), None)
    if isinstance(value, str) and not isinstance(parent, ast.Expr):
        if sql := re.search(r"(?is)^\s*(?=(select|insert|update|delete)\s).*?\b(?:from|into|update)\s+(\w+)", value):
            return f"{sql[1]}_{sql[2]}".upper()
        if re.fullmatch(r"[A-Z][a-z]+(-[A-Z][a-z]+)+", value):
            return f"{value.replace('-', '_')}_HEADER".upper()
        is_message = call is not None and name_of(call.func) in MESSAGES
        return "_".join(re.findall(r"[A-Za-z]+", value)[-3:]).upper() if is_message else ""
    if type(value) not in (int, float):
        return ""
    fields = (_declared_by(one) for one in around)
    field = next(filter(None, fields), "")
    match parent:
        case ast.keyword(str(name)) if name in BOUNDS:
            return f"{BOUNDS[name]}_{field}{'_LENGTH' if name.endswith('length') else ''}".upper() if field else ""
        case _ if isinstance(value, int) and value in STATUSES and "status" in _context(around).lower():
            return STATUSES[value]
        case ast.keyword(str(name)):
            return f"DEFAULT_{field}".upper() if name == "default" and field else name.upper()
        case ast.Compare(left, _, [right]):
            other = right if left is node else left
            subject = name_of(other.args[0] if isinstance(other, ast.Call) and other.args else other)
            return f"{subject}_LIMIT".upper().lstrip("_") if subject else ""
        case ast.Call(function):
            return {"sleep": "PAUSE", "timeout": "TIMEOUT", "range": "COUNT", "limit": "LIMIT"}.get(
                name_of(function), ""
            )
        case _:
            return ""


def _declared_by(node: ast.AST) -> str:
    match node:
        case ast.AnnAssign(ast.Name(name)) | ast.arg(name):
            return name
        case _:
            return ""


def _context(around: list[ast.AST]) -> str:
    text = ast.unparse(around[0]) if not isinstance(around[0], ast.FunctionDef | ast.AsyncFunctionDef) else ""
    return re.sub(r"HTTPException|Response", "status", text)


def name_result(statement: ast.stmt, value: ast.expr) -> list[str]:
    """Returns names for the value of an expression, the best first."""
    match statement, value:
        case ast.If(body=[*_, ast.Raise()]), _:
            return ["must_refuse", "is_refused", "is_invalid"]
        case ast.If(), _:
            return ["applies", "is_met", "condition"]
        case ast.For(), _:
            return ["items", "entries", "sequence"]
        case ast.Return(), ast.Dict():
            return ["body", "payload", "content", "outcome"]
        case ast.Return(), _:
            return ["result", "outcome", "output", "returned"]
        case _:
            return ["partial", "base", "prepared"]
