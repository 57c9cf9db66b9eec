"""
Prints the name of each file that the machine's indexes have for a package, whatever Python and platform it is for.

    python list_files.py NAME
"""

import sys

from pip._internal.commands import create_command


def main(name: str) -> None:
    command = create_command("download")
    options, _ = command.parse_args(["--retries=1"])
    with command._build_session(options) as session:
        finder = command._build_package_finder(options, session)
        finder.get_install_candidate = lambda _evaluator, link: print(f"FILE {link.filename}")
        finder.find_all_candidates(name)


if __name__ == "__main__":
    main(*sys.argv[1:])
