"""Reads why FastAPI, Starlette or Pydantic has rejected something, from the exception and the frame that raises it."""

import sys
from types import FrameType, FunctionType
from typing import Any

from ..core.errors import is_own_file
from ..tracing.introspection import fields_of, name_of, shortened
from ..tracing.values import MAX_LINE, show

ROUTES = 100
ERRORS = 5


def rejection_of(error: BaseException, frame: FrameType) -> dict[str, Any] | None:
    """Describes an exception of a router; None if it is no rejection."""
    name, fields = name_of(type(error)), fields_of(error)
    if name == "HTTPException" and fields.get("status_code") in (404, 405) and "scope" in frame.f_locals:
        return {"kind": "unrouted", "routes": _routes(frame.f_locals["scope"]["app"])}
    if name == "RequestValidationError":
        return {"kind": "invalid", "errors": _errors(fields["_errors"]), **_place(frame.f_locals["dependant"].call)}
    if name == "ResponseValidationError":
        return {"kind": "unfit", "errors": _errors(fields["_errors"])}
    return None


def invalid_fields(error: Any) -> str:
    """Returns the findings of Pydantic's own ValidationError, whose arguments are empty; '' for any other exception."""
    core = sys.modules.get("pydantic_core")
    if core is None or type(error) is not core.ValidationError:
        return ""
    return shortened("; ".join(f"{'.'.join(one['field'])}: {one['message']}" for one in _errors(error.errors())), 300)


def _errors(errors: Any) -> list[dict[str, Any]]:
    return [
        {
            "field": [str(step) for step in one["loc"]],
            "message": shortened(one["msg"], MAX_LINE),
            "input": show(one.get("input")),
        }
        for one in errors[:ERRORS]
    ]


def _routes(app: Any) -> list[dict[str, Any]]:
    flattened = getattr(sys.modules.get("fastapi.routing"), "iter_route_contexts", iter)
    found = [(route, _place(getattr(route, "endpoint", None))) for route in flattened(app.routes)]
    return [
        {"methods": sorted(getattr(route, "methods", None) or ()), "path": route.path, **place}
        for route, place in found
        if place
    ][:ROUTES]


def _place(function: Any) -> dict[str, Any]:
    """Returns where one of the program's own functions begins, which is at its decorator."""
    if type(function) is not FunctionType:
        return {}
    if "__wrapped__" in function.__dict__:
        return _place(function.__dict__["__wrapped__"])
    code = function.__code__
    return {"file": code.co_filename, "line": code.co_firstlineno} if is_own_file(code.co_filename) else {}
