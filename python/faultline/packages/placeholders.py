"""Compiled packages that LangChain imports at once, but seldom uses. They can be imported there, and fail when used."""

import sys
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any, NoReturn

INSTEAD = {
    "tiktoken": "Estimate the number of tokens, and give OpenAIEmbeddings check_embedding_ctx_length=False",
    "xxhash": "Use hashlib, and turn LangSmith's tracing off",
}


class Loader:
    @staticmethod
    def create_module(_spec: ModuleSpec) -> None:
        """An ordinary module will do."""

    @staticmethod
    def exec_module(module: ModuleType) -> None:
        package = module.__name__

        def refuse(*_args: object, **_named: object) -> NoReturn:
            raise NotImplementedError(f"A lab has no {package}, which is compiled. {INSTEAD[package]}.")

        def get(name: str) -> Any:
            if name.startswith("_"):
                raise AttributeError(name)
            # A class also serves in annotations.
            return type(name, (), {"__init__": refuse})

        vars(module)["__getattr__"] = get


def find_spec(name: str) -> ModuleSpec | None:
    """Other libraries try these imports, and have a way of their own without them."""
    frame = sys._getframe(2)
    while frame.f_back is not None and "importlib" in frame.f_code.co_filename:
        frame = frame.f_back
    is_offered = frame.f_globals.get("__name__", "").startswith(("langchain", "langsmith"))
    return ModuleSpec(name, Loader) if is_offered else None  # pyright: ignore[reportArgumentType]
