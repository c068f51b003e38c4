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
        job: [default, lint, audit, simulation, full 1/4, full 2/4, full 3/4, full 4/4]
    steps:
      - uses: actions/checkout@v6
        with:
          # The version is the commit count, and the upgrade test builds the last release.
          fetch-depth: 0
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 10.0.x
      - if: ${{ !startsWith(matrix.job, 'full') }}
        run: bash .ci/run ${{ matrix.job }}
      # Network namespaces, disk faults and Wine require root.
      - if: startsWith(matrix.job, 'full')
        run: |
          sudo git config --system --add safe.directory '*'
          sudo --set-home env "PATH=$PATH" CI=true bash .ci/run ${{ matrix.job }}
      - if: failure()
        run: sudo chown -R "$USER" artifacts
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-results-${{ strategy.job-index }}
          path: artifacts/test-results

  # Publishes the recorded tour with GitHub Pages, if the repository has opted in.
  tour:
    if: github.event_name == 'push' && vars.PUBLISH_TOUR == 'true'
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6
      - run: mkdir site && cp docs/tour.html site/index.html
      - uses: actions/upload-pages-artifact@v4
        with:
          path: site
      - id: deployment
        uses: actions/deploy-pages@v4

  # The README's two commands.
  platform:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: macos-latest, extension: sh }
          - { os: windows-latest, extension: ps1 }
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 10.0.x
      - run: ./scripts/demo.${{ matrix.extension }}
      - if: ${{ !cancelled() }}
        run: ./scripts/test.${{ matrix.extension }}
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-results-${{ matrix.os }}
          path: artifacts/test-results
