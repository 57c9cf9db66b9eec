#!/usr/bin/env bash
# Gradescope runs this once, as root, while it builds the autograder's image.
set -euo pipefail

root=${AUTOGRADER_ROOT:-/autograder}
# shellcheck source=/dev/null
source "$root/source/downloads.env"

# Ubuntu's own Node is too old for Faultline, but its npm can download a newer one, which needs libatomic.
missing=()
command -v npm > /dev/null || missing+=(npm)
compgen -G '/usr/lib/*/libatomic.so.1' > /dev/null || missing+=(libatomic1)
if [ -n "$PYTHON_PACKAGES" ]; then python3 -m pip --version &> /dev/null || missing+=(python3-pip); fi
if [ ${#missing[@]} -gt 0 ]; then
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends ca-certificates "${missing[@]}"
fi

bash "$root/source/install.sh" "$root/faultline"
