#!/usr/bin/env bash
# Usage: grade.sh FOLDER SUBMISSION
# Grades a submission with what install.sh has installed in FOLDER.
set -euo pipefail

export XDG_CACHE_HOME=$1/cache
exec "$1/node" --disallow-code-generation-from-strings "$1/package/dist/main.js" \
  autograde "$(dirname "${BASH_SOURCE[0]}")" "$2"
