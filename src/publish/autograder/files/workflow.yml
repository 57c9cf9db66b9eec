name: Checks

on:
  push:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  grade:
    name: Grade
    runs-on: ubuntu-latest
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install Faultline
        run: bash .github/faultline/install.sh "$RUNNER_TEMP/faultline"
      - name: Run the checks
        run: bash .github/faultline/grade.sh "$RUNNER_TEMP/faultline" "$GITHUB_WORKSPACE"
