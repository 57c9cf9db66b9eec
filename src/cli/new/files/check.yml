name: Check the lessons

on:
  push:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    name: Check
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # With the results of earlier runs, only what has changed is checked again.
      - uses: actions/cache@v6
        with:
          path: ~/.cache/faultline/checks
          key: faultline-checks-${{ github.sha }}
          restore-keys: faultline-checks-
      - run: npm install --allow-git=root --allow-remote=root
      - run: npm run check
