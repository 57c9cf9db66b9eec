# The complete run, in six shards. A release calls it too. See docs/contributing/TESTING.md.
name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  shard:
    runs-on: ubuntu-24.04
    container:
      image: node:26-bookworm
      # WebKit and the exported lessons run in namespaces of their own.
      options: --privileged --init --shm-size=2g
    # About three times what a shard should take.
    timeout-minutes: 270
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    env:
      # The job runs as root, and Firefox refuses to start in GitHub's home folder, which belongs to another user.
      HOME: /root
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
      - run: npm run test:all -- --shard ${{ matrix.shard }}/${{ strategy.job-total }} --workers 2 --results /tmp/results-${{ matrix.shard }}.tsv
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: results-${{ matrix.shard }}
          path: /tmp/results-${{ matrix.shard }}.tsv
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
