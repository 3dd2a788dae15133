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
  list:
    name: list the stages
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      stages: ${{ steps.list.outputs.stages }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        run: .ci/run --list | jq -Rnr '"stages=\([inputs | split(" ")[0]])"' >>"$GITHUB_OUTPUT"

  stage:
    name: ${{ matrix.stage }}
    needs: list
    runs-on: ubuntu-24.04
    # As root on Debian, the scripts install the programs that they need. Init reaps the processes that tests kill.
    container:
      image: node:22-bookworm
      options: --init --shm-size 1g
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.list.outputs.stages) }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the previous release is built from the history
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: .ci/run "$STAGE"
        env:
          STAGE: ${{ matrix.stage }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.stage }}
          if-no-files-found: ignore
          path: |
            */target/surefire-reports
            maven/*/target/surefire-reports
            target/heavy

  nightly:
    name: heavy tests, slice ${{ matrix.slice }}
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    container:
      image: node:22-bookworm
      options: --init --shm-size 1g
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        slice: [0, 1, 2, 3, 4, 5, 6, 7]
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: .ci/run heavy
        env:
          HEAVY_SLICE: ${{ matrix.slice }}/${{ strategy.job-total }}
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: heavy-${{ matrix.slice }}
          include-hidden-files: true
          path: |
            target/heavy
            .ci/heavy-passes.tsv
