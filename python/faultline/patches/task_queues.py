"""Lets the workers of Celery and RQ fork. Only a program that has one of them imports this."""

from ..processes import install as processes
from . import billiard, celery, multiprocessing, rq


def install(older: list[str]) -> None:
    """`older`: as for older_versions.install."""
    pythons = [int(name.removeprefix("python3.")) for name in older if name.startswith("python3.")]
    processes.install(keeps_event_loop=any(minor < 12 for minor in pythons))
    for patch in (billiard, celery, multiprocessing, rq):
        patch.install()
