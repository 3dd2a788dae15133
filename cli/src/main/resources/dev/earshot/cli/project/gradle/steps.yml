- uses: gradle/actions/setup-gradle@v5
  with:
    gradle-version: "9.3.1"
- run: gradle build
