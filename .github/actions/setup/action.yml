name: Set up the build
description: Installs JDK 17, a newer JDK, Maven and micromamba in a Debian container.

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
        cache: maven
    - uses: mamba-org/setup-micromamba@v3
      with:
        micromamba-binary-path: /usr/local/bin/micromamba
        init-shell: none
    - shell: bash
      run: |
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
        apt-get update -qq
        DEBIAN_FRONTEND=noninteractive apt-get install -qq -y openjdk-17-jdk maven
        # the tests look for the newer JDK beside the one that builds
        cp -a "$JAVA_HOME/." /usr/lib/jvm/temurin-25
        echo JAVA_HOME=/usr/lib/jvm/java-17-openjdk-amd64 >>"$GITHUB_ENV"
        echo /usr/lib/jvm/java-17-openjdk-amd64/bin >>"$GITHUB_PATH"
        # Maven ignores HOME, below which its downloads are cached
        mkdir -p "$HOME/.m2"
        ln -s "$HOME/.m2" /root/.m2
