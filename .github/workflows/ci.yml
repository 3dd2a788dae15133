name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

env:
  LANG: C.UTF-8

jobs:
  # The parts of .ci/run, side by side.
  change:
    name: ${{ matrix.run }}
    strategy:
      fail-fast: false
      matrix:
        run:
          - .ci/run format
          - .ci/run build --slice 0/4
          - .ci/run build --slice 1/4
          - .ci/run build --slice 2/4
          - .ci/run build --slice 3/4
          - .ci/run catalogue
    runs-on: ubuntu-24.04
    # As root on Debian, the scripts install the programs that they need. Init reaps the processes that tests kill.
    container: &container
      image: node:22-bookworm
      options: --init --shm-size 1g
    timeout-minutes: 30
    steps: &steps
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the previous release is built from the history
          persist-credentials: false
      - uses: ./.github/actions/setup
      - if: matrix.run == '.ci/run tlc'
        run: |
          curl -fsSL -o /tmp/tla2tools.jar https://github.com/tlaplus/tlaplus/releases/download/v1.8.0/tla2tools.jar
          echo EARSHOT_TLC=/tmp/tla2tools.jar >>"$GITHUB_ENV"
      - run: ${{ matrix.run }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ github.job }}-${{ strategy.job-index }}
          if-no-files-found: ignore
          path: |
            */target/surefire-reports
            maven/*/target/surefire-reports
            target/heavy

  # The rest of .ci/release.
  night:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    name: ${{ matrix.run }}
    strategy:
      fail-fast: false
      matrix:
        run:
          - .ci/run lint transcripts
          - .ci/run neighbours adoption manual jdk
          - .ci/run slow
          - .ci/run tlc
          - .ci/run tools && .ci/heavy --workers 4 --slice 0/8
          - .ci/run tools && .ci/heavy --workers 4 --slice 1/8
          - .ci/run tools && .ci/heavy --workers 4 --slice 2/8
          - .ci/run tools && .ci/heavy --workers 4 --slice 3/8
          - .ci/run tools && .ci/heavy --workers 4 --slice 4/8
          - .ci/run tools && .ci/heavy --workers 4 --slice 5/8
          - .ci/run tools && .ci/heavy --workers 4 --slice 6/8
          - .ci/run tools && .ci/heavy --workers 4 --slice 7/8
    runs-on: ubuntu-24.04
    container: *container
    timeout-minutes: 120
    steps: *steps

  # The quick tests, and a proof through the launcher, on Apple silicon. This job has not run yet.
  macos:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: macos-15
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: env -u CI mvn -B verify
      - run: ./earshot verify LastVoting
