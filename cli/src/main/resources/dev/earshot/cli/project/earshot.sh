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

# Runs find, with these further arguments, on the sources, their folders under src/main, and the build files.
sources() {
  (cd "$home" && find -L . -name '.?*' -prune -o \( -path '*/src/main/*' -o -name pom.xml -o -name '*.gradle' \
    -o -name '*.gradle.kts' -o -name '*.java' ! -path '*/target/*' ! -path '*/build/*' ! -path '*/src/test/*' \) "$@")
}

checksums() {
  sources -type f "$@" -exec cksum {} + | LC_ALL=C sort
}

# Whether a source differs from the last compilation, or is newer: a build by hand may have compiled another version.
changed() {
  [ -e "$work/compiled" ] || return 0
  [ -n "$(sources -newer .earshot/target/compiled -print | head -n 1)" ] || [ "$(checksums)" != "$(cat "$work/compiled")" ]
}

# Maven goes by times, so it would skip a changed source that came with an old one, as by rsync -a.
touch_backdated() {
  [ -s "$work/compiled" ] || return 0
  checksums ! -newer .earshot/target/compiled | grep -vxFf "$work/compiled" | while read -r _ _ file; do
    touch "$home/$file" || fail "'$home/$file' has changed and cannot be touched; the sources must be writable"
  done
}

# Prints a class file that is in two folders of the class path $1.
duplicate() (
  set -f
  IFS=:
  for folder in $1; do
    (cd "$folder" && find . -name '*.class' ! -name '*-info.class')
  done | LC_ALL=C sort | uniq -d | head -n 1
)

resolved || build 'fetching the libraries' @resolve@

classpath=
case ${1:--} in
  -* | list | new | completion | certificates) ;;
  *)
    # stale classes would give a verdict on code that is not in the sources
    if changed || [ -z "$(classes)" ]; then
      touch_backdated
      rm -f "$work/compiled"
      trap 'rm -f "$work/compiling.$$"' EXIT
      checksums >"$work/compiling.$$"
      build 'compiling the project' @compile@
      mv -f "$work/compiling.$$" "$work/compiled"
    fi
    classpath=$(classes)
    # what a removed module has left would hide the class that was just compiled
    case " $* " in
      *' --classpath'[\ =]*) ;;
      *)
        twice=$(duplicate "$classpath")
        [ -z "$twice" ] \
          || fail "'${twice#./}' is in more than one of '$classpath'; remove the folder that the build does not make, or give --classpath"
        ;;
    esac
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
