# shellcheck shell=sh
# Finds the JDK. Sets java, real (its path without links) and major (its version). The caller defines fail.

need_java='Earshot needs a JDK of version 17 or newer; install one and set JAVA_HOME to its folder'
if [ -n "${JAVA_HOME:-}" ]; then
  java=$JAVA_HOME/bin/java
  [ -x "$java" ] || fail "JAVA_HOME is '$JAVA_HOME', which has no bin/java; $need_java"
else
  java=$(command -v java) || fail "no java on PATH and JAVA_HOME is not set; $need_java"
fi

real=$(readlink -f "$java" 2>/dev/null || printf '%s' "$java")

# The version from the file "release" of the JDK, which costs nothing to read; else from java itself.
java_version() {
  release=${real%/bin/java}/release
  version=
  if [ -r "$release" ]; then
    while IFS='=' read -r property value; do
      [ "$property" != JAVA_VERSION ] || version=${value#\"}
    done <"$release"
  fi
  [ -n "$version" ] || version=$("$java" -version 2>&1 | sed -n 's/.*version "\([^"]*\)".*/\1/p')
  version=${version#1.}
  printf '%s' "${version%%[!0-9]*}"
}
major=$(java_version)
case $major in
  '') fail "'$java' does not tell its version; $need_java" ;;
esac
[ "$major" -ge 17 ] || fail "'$java' is Java $major; $need_java"
