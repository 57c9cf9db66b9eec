"""`python -m faultline.inspection REQUEST RESULT`. Both files are JSON: see src/runtime/engine/sqlite/reader.ts."""

import json
import sys
from pathlib import Path

from .databases import inspect

request, result = map(Path, sys.argv[1:])
result.write_text(json.dumps(inspect(**json.loads(request.read_bytes()))))
