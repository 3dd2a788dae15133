name: verify
on: [push, pull_request]

jobs:
  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          submodules: true
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      - name: Install Earshot, a submodule in the folder earshot
        run: mvn -B -f earshot/pom.xml -DskipTests install
      - run: mvn -B verify
      - name: Keep the runs that break a claim
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: runs
          path: target/earshot
