"""Reads the value of an option of AWS's command, as the parameter's shape in botocore says.

Source: https://docs.aws.amazon.com/cli/latest/userguide/cli-usage-shorthand.html
"""

import json
import re
from typing import Any

QUOTED = re.compile(r""""((?:[^"\\]|\\.)*)"\s*|'([^']*)'\s*""", re.DOTALL)
NAME = re.compile(r"\s*([\w.:#/-]+)\s*=\s*")
COMMA = re.compile(r"\s*,\s*")
COMMA_IN_VALUES = re.compile(r"\s*,(?!\s*[\w.:#/-]+\s*=)\s*")
NUMBERS = {"integer": int, "long": int, "float": float, "double": float}


def read_value(shape: Any, words: list[str]) -> Any:
    """Raises ValueError."""
    kind = shape.type_name
    if kind == "list":
        if words and words[0].lstrip().startswith("["):
            return json.loads(words[0])
        return [read_value(shape.member, [word]) for word in words]
    if len(words) != 1:
        raise ValueError("expected one argument")
    if kind not in ("structure", "map"):
        return fit(shape, words[0])
    return json.loads(words[0]) if words[0].lstrip().startswith("{") else fit(shape, Reader(words[0]).read())


def fit(shape: Any, value: Any) -> Any:
    """Converts texts to the shape's types. What does not fit is left to botocore, which names the mistake."""
    kind = shape.type_name if shape else ""
    if kind == "list":
        return [fit(shape.member, one) for one in (value if isinstance(value, list) else [value])]
    if isinstance(value, dict) and kind in ("structure", "map"):
        return {key: fit(shape.value if kind == "map" else shape.members.get(key), one) for key, one in value.items()}
    if isinstance(value, str) and kind in NUMBERS:
        return NUMBERS[kind](value)
    return {"true": True, "false": False}.get(str(value).lower(), value) if kind == "boolean" else value


class Reader:
    """Reads `Name=value,Other={Inner=[a,b]}`."""

    def __init__(self, text: str) -> None:
        self._text, self._at = text, 0

    def read(self) -> dict[str, Any]:
        structure = self._structure("[^,]*")
        self._need(r"\s*$", "a comma")
        return structure

    def _next(self, pattern: str | re.Pattern[str]) -> re.Match[str] | None:
        found = re.compile(pattern).match(self._text, self._at)
        self._at = found.end() if found else self._at
        return found

    def _need(self, pattern: str | re.Pattern[str], what: str) -> re.Match[str]:
        found = self._next(pattern)
        if found is None:
            raise ValueError(f"expected {what} at character {self._at + 1} of {self._text}")
        return found

    def _structure(self, plain: str) -> dict[str, Any]:
        structure: dict[str, Any] = {}
        while not structure or self._next(COMMA):
            name = self._need(NAME, "NAME=")[1]
            values = [self._value(plain)]
            while self._next(COMMA_IN_VALUES):
                values.append(self._value(plain))
            structure[name] = values if len(values) > 1 else values[0]
        return structure

    def _value(self, plain: str) -> Any:
        if quoted := self._next(QUOTED):
            return quoted[2] if quoted[1] is None else quoted[1].replace('\\"', '"')
        if self._next(r"\{"):
            structure = self._structure(r"[^,\]}]*")
            self._need(r"\s*\}", "}")
            return structure
        if not self._next(r"\["):
            return self._need(plain, "a value")[0].strip()
        items: list[Any] = []
        while not self._next(r"\s*\]"):
            if items:
                self._need(COMMA, "a comma")
            items.append(self._value(r"[^,\]}]*"))
        return items
