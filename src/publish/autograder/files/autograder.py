"""Classroom 50 runs this in the learner's checkout. It installs Faultline, which writes result.json."""

import os
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent


def run(script: str, *arguments: str) -> int:
    return subprocess.run(['bash', str(HERE / script), *arguments], check=False).returncode


def main() -> int:
    with tempfile.TemporaryDirectory(prefix='faultline-', dir=os.environ.get('RUNNER_TEMP')) as folder:
        return run('install.sh', folder) or run('grade.sh', folder, os.getcwd())


if __name__ == '__main__':
    sys.exit(main())
