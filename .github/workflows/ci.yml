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
  checks:
    name: ${{ (github.event_name == 'push' || github.event_name == 'pull_request') && 'change' || 'release' }}
    runs-on: ubuntu-24.04
    # As root on Debian, the scripts install the programs that they need. Init reaps the processes that tests kill.
    container:
      image: node:22-bookworm
      options: --init --shm-size 1g
    timeout-minutes: ${{ (github.event_name == 'push' || github.event_name == 'pull_request') && 60 || 360 }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the previous release is built from the history
          persist-credentials: false
      - uses: ./.github/actions/setup
      - if: github.event_name == 'push' || github.event_name == 'pull_request'
        run: .ci/run
      - if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: .ci/release --again --workers 4
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          if-no-files-found: ignore
          path: |
            */target/surefire-reports
            maven/*/target/surefire-reports
            target/heavy
