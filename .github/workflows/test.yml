# The quick tests and the jobs nearest to the latest commits on Linux, and a first use on Windows and macOS.
# docs/contributing/TESTING.md describes them.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  nearest:
    runs-on: ubuntu-24.04
    container:
      image: node:26-bookworm
      # WebKit and the exported lessons run in namespaces of their own.
      options: --privileged --init --shm-size=2g
    timeout-minutes: 60
    env:
      # The job runs as root, and Firefox refuses to start in GitHub's home folder, which belongs to another user.
      HOME: /root
    steps:
      - uses: actions/checkout@v7
        with:
          # The history tells the runner what has changed.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - run: npm install --global npm@11
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash .ci/install-programs
      - run: bash .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          path: |
            .cache/test
            test-results
          include-hidden-files: true
          overwrite: true

  first-use:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm run setup
      - run: npm run build -- --local
      - run: npx faultline doctor sandbox-templates/fastapi-pair
      - run: npx faultline new course "$RUNNER_TEMP/my course" "REST APIs"
      - run: npx faultline check "$RUNNER_TEMP/my course"
      - run: npx playwright test tests/browser/walk.spec.ts -g 01-first-endpoint
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.os }}
          path: test-results
          overwrite: true
