name: Manual

# Publishes the manual on GitHub Pages. In the repository's settings, choose GitHub Actions as the source of the pages.
on:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages

defaults:
  run:
    shell: bash

env:
  LANG: C.UTF-8

jobs:
  build:
    runs-on: ubuntu-24.04
    container:
      image: node:22-bookworm
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: .ci/run manual
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/manual

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
