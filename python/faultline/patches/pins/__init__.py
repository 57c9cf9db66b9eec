"""Gives a program the versions that its project pins, in place of the sandbox's. Only such programs import this."""

import os
from typing import Any

from .. import older_python, pkg_resources
from . import hints, repairs, replace

#: The earliest Python whose features can be brought back.
EARLIEST = 7


def install(pins: dict[str, Any], folders: list[str], older: list[str]) -> None:
    """`pins`: see Pins in src/contract/lab.ts. `folders`: those of all the service's own packages."""
    by_key = {os.path.basename(folder): folder for folder in folders}
    replacing = {name: by_key[key] for name, key in pins["replacing"].items()}
    hints.install(pins["hints"], replacing)
    if not replacing:
        return
    replace.install(replacing, pins["needed"])
    repairs.install(set(replacing))
    # Versions of that time could count on setuptools, or required it.
    pkg_resources.install()
    if not any(name.startswith("python3.") for name in older):
        # The project does not say which Python its versions were made for.
        older_python.install(EARLIEST)
