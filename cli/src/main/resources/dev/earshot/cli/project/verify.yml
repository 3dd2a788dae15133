name: verify
on: [push, pull_request]

permissions:
  contents: read

jobs:
  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "17"
      @steps@
      - name: Keep the runs that break a claim
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: runs
          path: "**/target/earshot"
          if-no-files-found: ignore
