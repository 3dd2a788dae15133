#!/bin/sh
# Runs Earshot's command line from .earshot/repository, with this project's classes as the default of --classpath.
# Written by earshot new; earshot new --upgrade replaces it.
#
# JAVA_HOME            the JDK, 17 or newer; else the java on PATH
# EARSHOT_JAVA_OPTS    options for the JVM that runs the command
# CI                   if set, no class archive is made: it pays off only after many starts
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

own=$(cd -- "$home/.earshot" && pwd)
launcher=$own/launcher
repair='restore .earshot with the installed earshot new --upgrade'

load() {
  [ -r "$launcher/$1.sh" ] || fail "'$launcher/$1.sh' cannot be read; $repair"
  # shellcheck source=/dev/null # each is checked by itself
  . "$launcher/$1.sh"
}

load java
load build
resolved || fetch_libraries
jars=$(cat "$work/classpath")

load start
choose_options "$@"
[ -n "${CI:-}" ] || use_class_archive "$jars" "$own/target/cds"
set -f
# shellcheck disable=SC2086 # several options, by intent
start "$repair" -Dearshot.command="$home/${0##*/}" -Dearshot.project="$home" \
  -Dearshot.repository="$home/.earshot/repository" ${EARSHOT_JAVA_OPTS:-} -cp "$jars" dev.earshot.cli.Main "$@"
