name: CI

on: [push, pull_request]

permissions:
  contents: read

jobs:
  unit:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v6
        with: {python-version: "3.14"}
      - run: pip install ./services pytest
      - run: pytest services/tests

  test:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - name: Install Faultline
        run: npm install --no-save "${PACKAGE:?}"
        env:
          NPM_CONFIG_ALLOW_GIT: root
          PACKAGE: ${{ vars.FAULTLINE_PACKAGE }}
      - name: Run the tests
        run: npx faultline test . --checks tests
      - name: Inject random faults
        run: npx faultline swarm . --checks tests --seeds 1..20
