# shellcheck shell=bash
# What .ci/builds, .ci/manual and .ci/windows share. Loading it enters a temporary folder, $work.
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
tools=$root/target/tools
mkdir -p "$tools"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work" || exit
log=$work/log

fail() {
  [ ! -f "$log" ] || tail -n 80 "$log"
  echo "FAILED: $1"
  exit 1
}

# exits CODE WHAT COMMAND...: runs the command into the log
exits() {
  local status=0
  timeout 900 "${@:3}" </dev/null 2>&1 | cat >"$log" || status=$?
  [ "$status" = "$1" ] || fail "$2: the exit code is $status, and not $1"
  echo "  after $SECONDS s: $2"
}

# says PATTERN...
says() {
  local pattern
  for pattern; do
    grep -Eq -- "$pattern" "$log" || fail "the output lacks '$pattern'"
  done
}

never_says() {
  ! grep -Eq -- "$1" "$log" || fail "the output has '$1'"
}

# from_conda FOLDER ARGUMENT...: installs packages of conda-forge into $tools/FOLDER, once
from_conda() (
  flock 9
  [ ! -e "$tools/$1/installed" ] || exit 0
  command -v micromamba >/dev/null || fail "micromamba is not on PATH; install it, so that it can fetch $1"
  rm -rf "${tools:?}/$1"
  micromamba create -q -y -p "$tools/$1" -c conda-forge "${@:2}"
  touch "$tools/$1/installed"
) 9>"$tools/lock"

# Whether the archive $1 is newer than the sources.
is_current() {
  [ -e "$1" ] && [ -z "$(cd "$root" && find earshot pom.xml {.,maven}/*/{pom.xml,src/main} -newer "$1" -print -quit)" ]
}

# unpack_earshot FOLDER: an outdated archive is built in a copy of the checkout, whose classes other tests may be using
unpack_earshot() (
  flock 9
  name=maven/distribution/target/earshot-$(sed -n 's|^  <version>\(.*\)</version>.*|\1|p' "$root/pom.xml").tar.gz
  archive=${EARSHOT_ARCHIVE:-$root/$name}
  if [ -z "${EARSHOT_ARCHIVE:-}" ] && ! is_current "$archive"; then
    archive=$tools/checkout/$name
    if ! is_current "$archive"; then
      rm -rf "$tools/checkout"
      mkdir "$tools/checkout"
      tar -C "$root" --exclude target --exclude .git -cf - . | tar -C "$tools/checkout" -xf -
      (cd "$tools/checkout" && mvn -B -q -Parchive -Dmaven.test.skip -Dmaven.javadoc.skip -pl maven/distribution -am package)
    fi
  fi
  mkdir -p "$1"
  tar -xzf "$archive" -C "$1" --strip-components 1
) 9>"$tools/lock"

# Makes $work/repository, which shares the downloads of the usual repository, but no build of Earshot.
share_downloads() {
  local group
  mkdir "$work/repository"
  for group in "${HOME:-/nowhere}"/.m2/repository/*/; do
    [ ! -d "$group" ] || [ "$(basename "$group")" = dev ] || ln -s "${group%/}" "$work/repository/"
  done
}

add_false_claim() {
  cp "$root/maven/distribution/src/neighbours/Stubborn.java" "$1/src/main/java"
}

says_proved() {
  says 'PROVED +TwoThirdsVote for all n'
}

says_refuted() {
  says 'REFUTED +Stubborn.agreement' 'round .*\| p0 ' 'replay: '
}
