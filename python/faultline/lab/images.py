"""What `docker build` would make of one of the learner's folders."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from .wire import ask


@dataclass(frozen=True)
class Step:
    """A step of a build. It is cached if an earlier build had a step with the same `key`."""

    title: str
    line: int
    key: str
    installs: bool


@dataclass(frozen=True)
class Layer:
    """An entry of the image's history. `files` has the text of each file of the project that it adds, by its path."""

    created_by: str
    line: int
    files: dict[str, str]
    deleted: list[str]
    has_packages: bool
    user: str


class Image:
    """An image, as far as it is known without running the commands of its Dockerfile.

    steps        the steps of its build, in all stages
    layers       the instructions that it keeps, oldest first
    files        the files of the project that a container sees, by their paths
    base, user, cwd, command, environment, stop_signal    as the Dockerfile sets them; the user '' is root
    """

    def __init__(self, answer: dict[str, Any]) -> None:
        self.steps = [Step(**step) for step in answer["steps"]]
        self.layers = [
            Layer(one["createdBy"], one["line"], one["files"], one["deleted"], one["hasPackages"], one["user"])
            for one in answer["layers"]
        ]
        self.files: dict[str, str] = {}
        for layer in self.layers:
            self.files = {path: text for path, text in self.files.items() if path not in layer.deleted} | layer.files
        self.base: str = answer["base"]
        self.user: str = answer["user"]
        self.cwd: str = answer["cwd"]
        self.command: list[str] = answer["command"]
        self.environment: dict[str, str] = answer["environment"]
        self.stop_signal: str = answer["stopSignal"]

    def rebuilt_since(self, earlier: Image) -> list[Step]:
        """The steps that run again if `earlier` is in the build cache."""
        cached = {step.key for step in earlier.steps}
        return [step for step in self.steps if step.key not in cached]

    def __repr__(self) -> str:
        return f"<image from {self.base}>"


def build(folder: str, files: dict[str, str]) -> Image:
    __tracebackhide__ = True
    answer = ask("image", folder=folder, files=files)
    if answer["problem"]:
        raise AssertionError(answer["problem"])
    return Image(answer)
