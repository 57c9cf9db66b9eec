# The complete run, in shards. docs/contributing/TESTING.md describes it.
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
  shard:
    runs-on: ubuntu-24.04
    container:
      image: node:22-bookworm
      # WebKit and the exported lessons run in namespaces of their own.
      options: --privileged --init --shm-size=2g
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    env:
      TEST_RECORDS: /tmp/test-records
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - run: npm install --global npm@11
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash .ci/install-programs
      - run: npm run test:all -- --shard ${{ matrix.shard }}/${{ strategy.job-total }} --workers 2
      - uses: actions/upload-artifact@v7
        with:
          name: records-${{ matrix.shard }}
          path: ${{ env.TEST_RECORDS }}
          overwrite: true
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.shard }}
          path: |
            .cache/test
            test-results
          include-hidden-files: true
          overwrite: true
