#!/bin/sh
# Compiles the project, and runs its three nodes on loopback until Ctrl-C. ./cluster 1 runs only p1.
# JAVA_OPTS has options for their JVMs, such as -Dport0=4000.
set -eu
unset CDPATH
cd "$(dirname "$0")"

[ $# -gt 0 ] || set -- 0 1 2
# The nodes found their group if none of them has a journal.
first=on
for journal in journal/*/p*/journal; do
  [ ! -e "$journal" ] || first=off
done
for process; do
  case $process in
    [012]) ;;
    *) echo "error: there is no process '$process'; give some of 0, 1 and 2, or nothing for all" >&2 && exit 3 ;;
  esac
done

mvn -B -q compile org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath \
  -DincludeScope=runtime -Dmdep.outputFile=target/classpath

nodes=
trap 'kill $nodes 2>/dev/null || :; wait; exit' HUP INT TERM
for process; do
  # shellcheck disable=SC2086 # several options, by intent
  "${JAVA_HOME:+$JAVA_HOME/bin/}java" "-Dearshot.member.journal=$PWD/journal" "-Dearshot.member.first-start=$first" ${JAVA_OPTS:-} \
    -cp "target/classes:$(cat target/classpath)" @package@.ClusterNode "$process" &
  nodes="$nodes $!"
  echo "p$process has the pid $!"
done
status=0
for node in $nodes; do
  wait "$node" || status=$?
done
exit "$status"
