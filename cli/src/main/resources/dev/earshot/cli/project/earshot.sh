#!/bin/sh
# Runs Earshot's command line from .earshot/repository, with this project's classes as the default of --classpath.
# Written by earshot new; earshot new --upgrade replaces it.
#
# JAVA_HOME            the JDK, 17 or newer; else the java on PATH
# EARSHOT_JAVA_OPTS    options for the JVM that runs the command
set -eu

fail() {
  printf 'error: %s\n' "$1" >&2
  exit 3
}

unset CDPATH
home=$(dirname "$0")
work=$home/.earshot/target
[ -d "$home/.earshot/repository" ] \
  || fail "'$home' has no .earshot/repository; run the script in the project's folder, not a copy of it or a link to it"
mkdir -p "$work" || fail "'$work' cannot be made; the project's folder must be writable"

# Runs the build tool in the project's folder, and shows its output only if it fails.
build() {
  what=$1
  shift
  printf 'earshot: %s\n' "$what" >&2
  tool=@tool@
  [ ! -x "$home/@tool@w" ] || tool=./@tool@w
  if ! said=$(cd "$home" && "$tool" "$@" </dev/null 2>&1); then
    printf '%s\n' "$said" >&2
    fail "$what failed, see above; the same by hand, in '$home': $tool $*"
  fi
}

# Whether the jars that were resolved are all still there.
resolved() (
  [ -s "$work/classpath" ] || exit 1
  set -f
  IFS=:
  # shellcheck disable=SC2013 # split at colons
  for jar in $(cat "$work/classpath"); do
    [ -e "$jar" ] || exit 1
  done
)

# The class folders of all modules, as a class path.
classes() {
  (cd "$home" && find . \( -name '.?*' -o -name src \) -prune -o -type d -path '*/@classes@' -prune -print) | sort \
    | while IFS= read -r folder; do
      folder=$home/${folder#./}
      printf '%s\n' "${folder#./}"
    done | paste -s -d : -
}

# Whether a source or a build file is newer than the last compilation. Folders count, so a deleted source does.
changed() {
  [ -e "$work/compiled" ] || return 0
  [ -n "$(cd "$home" && find . -name '.?*' -prune -o -newer .earshot/target/compiled \
    \( -path '*/src/main/*' -o -name pom.xml -o -name '*.gradle' -o -name '*.gradle.kts' \) -print | head -n 1)" ]
}

resolved || build 'fetching the libraries' @resolve@

classpath=
case ${1:--} in
  -* | list | new | completion | certificates) ;;
  *)
    # stale classes would give a verdict on code that is not in the sources
    if changed || [ -z "$(classes)" ]; then
      rm -f "$work/compiled"
      : >"$work/compiling.$$"
      trap 'rm -f "$work/compiling.$$"' EXIT
      build 'compiling the project' @compile@
      mv -f "$work/compiling.$$" "$work/compiled"
    fi
    classpath=$(classes)
    ;;
esac

# in the locale C, Java would read letters beyond ASCII in arguments and names of files as question marks
case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
  C | POSIX) export LC_ALL=C.UTF-8 ;;
esac

command=${1:-}
set -f
# shellcheck disable=SC2086 # several options, by intent
set -- -Dearshot.command="$home/${0##*/}" -Dearshot.classpath="$classpath" -Dearshot.repository="$home/.earshot/repository" \
  ${EARSHOT_JAVA_OPTS:-} -cp "$(cat "$work/classpath")" dev.earshot.cli.Main "$@"
[ ! -t 1 ] || set -- -Dearshot.out.terminal=true "$@"
[ ! -t 2 ] || set -- -Dearshot.err.terminal=true "$@"
# a member without memory must end, so that it can be started again
[ "$command" != node ] || set -- -XX:+ExitOnOutOfMemoryError "$@"

# A JVM that cannot start exits with 1, the code of a refuted claim, so the start is tried first.
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
if ! said=$("$java" -XshowSettings:properties --dry-run "$@" </dev/null 2>&1); then
  "$java" --dry-run "$@" </dev/null >&2 || true
  fail "'$java' cannot start Earshot, see above; it needs a JDK of version 17 or newer: check JAVA_HOME and EARSHOT_JAVA_OPTS"
fi
# Akka uses sun.misc.Unsafe and Z3 is native code. JDKs before 23 do not know the first option.
major=$(printf '%s\n' "$said" | sed -n 's/^ *java.specification.version = //p')
[ "${major:-0}" -lt 23 ] || set -- --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED "$@"
exec "$java" "$@"
