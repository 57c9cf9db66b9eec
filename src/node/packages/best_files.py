"""
Fetches the best file of each package, wheel or source archive, as the machine's pip is set up for it. `pip download` would run an archive's setup.py to
ask for a name that the archive states anyhow; this runs nothing of it. It uses the same parts of pip as pip-tools does.

    python best_files.py FOLDER '["--python-version=3.14"]' '[["NAME==1.2", "SHA256 or null"]]'
"""

import hashlib
import json
import sys
from pathlib import Path
from typing import Any, Optional

from pip._internal.cli.cmdoptions import make_target_python
from pip._internal.commands import create_command
from pip._internal.utils.hashes import Hashes
from pip._vendor.packaging.requirements import Requirement


def main(folder: str, arguments: str, packages: str) -> None:
    command = create_command("download")
    options, _ = command.parse_args(["--retries=1", *json.loads(arguments)])
    with command._build_session(options) as session:
        finder = command._build_package_finder(options, session, target_python=make_target_python(options))
        for wanted, sha256 in json.loads(packages):
            fetch(finder, session, Path(folder), wanted, sha256)


def fetch(finder: Any, session: Any, folder: Path, wanted: str, sha256: Optional[str]) -> None:
    requirement = Requirement(wanted)
    hashes = Hashes({"sha256": [sha256]} if sha256 else None)
    link = getattr(finder.find_best_candidate(requirement.name, requirement.specifier, hashes).best_candidate, "link", None)
    if link is None:
        print(f"ERROR: No matching distribution found for {wanted}", file=sys.stderr)
        return
    response = session.get(link.url_without_fragment, headers={"Accept-Encoding": "identity"})
    response.raise_for_status()
    expected = sha256 or (link.hash if link.hash_name == "sha256" else None)
    if expected and hashlib.sha256(response.content).hexdigest() != expected:
        sys.exit(f"ERROR: {link.filename} is not the file that its hash names")
    (folder / link.filename).write_bytes(response.content)


if __name__ == "__main__":
    main(*sys.argv[1:])
