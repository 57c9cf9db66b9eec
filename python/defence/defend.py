"""Makes the changes for a defence: `python defend.py TASK.json` prints them as JSON.

The task has the Python files of the `learner`, and a `seed`. With `given` and `starter`, it asks for mistakes in the
lines that the learner has written, and for files that report their coverage. With a `mistake`, it asks for that in a disguise of harmless edits, and for its twin,
which has only such edits. src/checks/defence/changes.ts reads the result.
"""

import json
import re
import sys
from pathlib import Path
from typing import Any

from disguise import disguise
from mistakes import list_mistakes

Json = dict[str, Any]


def with_twin(learner: dict[str, str], seed: str, mistake: Json) -> Json:
    taken = {word for text in learner.values() for word in re.findall(r"\w+", text)}
    bug, line = disguise(mistake["source"], mistake["line"], seed, taken)
    twin, _ = disguise(learner[mistake["file"]], mistake["line"], seed, taken)
    return {"bug": bug, "line": line, "twin": twin}


def main(file: str) -> None:
    task = json.loads(Path(file).read_text(encoding="utf-8"))
    if "mistake" in task:
        print(json.dumps(with_twin(task["learner"], task["seed"], task["mistake"])))
    else:
        print(json.dumps(list_mistakes(task["learner"], task["given"], task["starter"], task["seed"])))


if __name__ == "__main__":
    main(sys.argv[1])
