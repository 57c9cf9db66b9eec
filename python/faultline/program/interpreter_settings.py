"""What CPython takes from its options and from PYTHON* variables at its start (SPEC P39). Only programs with one import this.

src/lab/doctor/interpreter-settings.ts names the settings that have no effect.
"""

import os
import sys
import warnings
from collections.abc import Mapping
from importlib.machinery import SourceFileLoader
from typing import Any

from ..core.machine import machine

_sys: Any = sys
_own_flags, _set_max_digits = sys.flags, sys.set_int_max_str_digits


class Flags(tuple[Any, ...]):
    """Takes the place of `sys.flags`, which cannot be changed or copied. Its fields are its attributes."""

    __match_args__ = type(sys.flags).__match_args__  # pyright: ignore

    def __repr__(self) -> str:
        return f"sys.flags({', '.join(f'{name}={value!r}' for name, value in zip(self.__match_args__, self, strict=True))})"


def apply(letters: str, warning_options: list[str], x_options: list[str], variables: Mapping[str, str]) -> None:
    """`letters`: the options without a value, such as `uOO`. The next two: the values of -W and of -X."""
    extended = {name: value or True for name, _, value in (option.partition("=") for option in x_options)}
    sys._xoptions.update(extended)

    def setting(option: str, variable: str) -> Any:
        return extended.get(option) or variables.get(variable, "")

    is_developing = bool(setting("dev", "PYTHONDEVMODE"))
    level = max(letters.count("O"), _level_of(variables.get("PYTHONOPTIMIZE", "")))
    if level:
        SourceFileLoader.source_to_code.__kwdefaults__["_optimize"] = machine.optimize = min(level, 2)  # pyright: ignore[reportOptionalSubscript]
    from_variable = [option.strip() for option in variables.get("PYTHONWARNINGS", "").split(",") if option.strip()]
    sys.warnoptions[:] = [*(["default"] if is_developing else []), *from_variable, *warning_options]
    warnings._processoptions(sys.warnoptions)  # pyright: ignore[reportAttributeAccessIssue]
    if digits := setting("int_max_str_digits", "PYTHONINTMAXSTRDIGITS"):
        set_int_max_str_digits(int(digits))
    if (count := setting("cpu_count", "PYTHON_CPU_COUNT")) not in ("", "default"):
        os.cpu_count = os.process_cpu_count = lambda: int(count)
    if frames := int(setting("tracemalloc", "PYTHONTRACEMALLOC") or 0):
        import tracemalloc

        tracemalloc.start(frames)
    if encoding := variables.get("PYTHONIOENCODING"):
        _encode_streams(*encoding.partition(":")[::2])
    _set_flags(
        optimize=level,
        dev_mode=is_developing,
        isolated=int("I" in letters),
        ignore_environment=int("I" in letters or "E" in letters),
        safe_path="I" in letters or "P" in letters or bool(variables.get("PYTHONSAFEPATH")),
        utf8_mode=int(setting("utf8", "PYTHONUTF8") or 0),
        int_max_str_digits=sys.get_int_max_str_digits(),
        thread_inherit_context=int(setting("thread_inherit_context", "PYTHON_THREAD_INHERIT_CONTEXT") or 0),
    )


def _level_of(text: str) -> int:
    return int(text) if text.isdecimal() else int(text != "")


def _encode_streams(encoding: str, errors: str) -> None:
    streams: list[Any] = [sys.stdin, sys.stdout, sys.stderr]
    for stream in streams:
        handler = stream.errors if stream is sys.stderr else errors or "strict"
        stream.reconfigure(encoding=encoding or stream.encoding, errors=handler)


def _set_flags(**changes: Any) -> None:
    flags: Any = _own_flags
    others = [name for name in dir(flags) if not name.startswith(("_", "n_")) and not callable(getattr(flags, name))]
    fields = {name: getattr(flags, name) for name in (*flags.__match_args__, *others)} | changes
    made = Flags(fields[name] for name in flags.__match_args__)
    vars(made).update(fields)
    _sys.flags, _sys.set_int_max_str_digits = made, set_int_max_str_digits


def set_int_max_str_digits(maxdigits: int) -> None:
    """The real function writes to `sys.flags`, and relies on its layout in memory."""
    flags, _sys.flags = sys.flags, _own_flags
    try:
        _set_max_digits(maxdigits)
    finally:
        _sys.flags = flags
