"""
Fetches files whose names and hashes are known, from the index that the machine's pip is set up for, with pip's own
connection. `pip download` would parse and rank every file of every version first, which is most of its work.

    python named_files.py FOLDER LOCK    # in the format of python/requirements.lock

It stops at the first error, and skips a file that the index does not list.
"""

import hashlib
import html
import os
import re
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

from pip._internal.commands import create_command

AT_ONCE = 8
ENTRY = re.compile(r"^# (\S+\.whl)\n([a-z0-9-]+)==\S+ \\\n +--hash=sha256:(\w+)", re.MULTILINE)


def main(folder: str, lock: str) -> None:
    command: Any = create_command("download")
    options, _ = command.parse_args(["--retries=0"])
    if options.no_index:
        return
    wanted = [one for one in ENTRY.findall(Path(lock).read_text()) if not Path(folder, one[0]).exists()]
    os.makedirs(folder, exist_ok=True)
    with command._build_session(options) as session, ThreadPoolExecutor(AT_ONCE) as pool:
        list(pool.map(lambda one: fetch(session, options.index_url, Path(folder), *one), wanted))


def fetch(session: Any, index: str, folder: Path, file: str, name: str, sha256: str) -> None:
    page = session.get(f"{index.rstrip('/')}/{name}/", headers={"Accept": "text/html"})
    link = re.search(rf'href="([^"]*{re.escape(file)}(?:[?#][^"]*)?)"', page.content.decode(errors="replace"))
    if link is None:
        return
    content = session.get(urljoin(page.url, html.unescape(link[1])), headers={"Accept-Encoding": "identity"}).content
    if hashlib.sha256(content).hexdigest() == sha256:
        draft = folder / f"{file}.tmp"
        draft.write_bytes(content)
        os.replace(draft, folder / file)


if __name__ == "__main__":
    main(*sys.argv[1:])
