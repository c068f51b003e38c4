name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        job: [default, lint, simulation, full 1/4, full 2/4, full 3/4, full 4/4]
    steps:
      - uses: actions/checkout@v4
        with:
          # The version is the commit count, and the upgrade test builds the last release.
          fetch-depth: 0
      - uses: actions/setup-dotnet@v4
        with:
          dotnet-version: 10.0.x
      - run: bash .ci/run ${{ matrix.job }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results-${{ strategy.job-index }}
          path: artifacts/test-results
