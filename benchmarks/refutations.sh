#!/usr/bin/env bash
# The CPU time until verify prints the run against a wrong edit of the tutorial's LeaderVote.
# Called by benchmarks/run refutations [RUNS]; pairs.sh has the settings.
set -euo pipefail
# shellcheck source=benchmarks/pairs.sh
. benchmarks/pairs.sh
work=$(mktemp -d)
running=
trap '[ -z "$running" ] || kill "$running"; rm -rf "$work"' EXIT
export XDG_CACHE_HOME=$work/cache
cd "$work"

names=(right 'any estimate' 'one confirmation' 'a stale confirmation' 'the oldest estimate')
edits=(
  ''
  's/in.maxBy(Stamped::ts)/in.any()/'
  '/class Confirm/,$ s/in.isMajority()/!in.isEmpty()/'
  's/ts == phase()/ts >= 0/'
  's/in.maxBy(Stamped::ts)/in.maxBy(s -> -s.ts())/'
)
for i in "${!edits[@]}"; do
  sed "${edits[i]}" "$root/docs/examples/tutorial/LeaderVote.java" >LeaderVote.java
  javac -g -cp "$root/specs/target/classes" -d "edit-$i" LeaderVote.java
done
# verify would refuse the classes of another edit beside it
rm LeaderVote.java

# Notes the CPU time of a verification when its first run appears, and ends it. Arguments: side, launcher, row, edit.
until_run() {
  local line stat ticks=
  rm -rf classes
  cp -R "edit-$4" classes
  exec 3< <(exec "$2" verify tutorial.LeaderVote --classpath classes 2>/dev/null)
  running=$!
  while IFS= read -r -u 3 line; do
    [[ $line == '  init '* ]] || continue
    # the run is written in one piece, and the solver starts at once: no program is started for this
    read -r -a stat <"/proc/$running/stat"
    ticks=$((stat[13] + stat[14] + stat[15] + stat[16]))
    break
  done
  [ -n "$ticks" ] || { echo "no run was printed for ${names[$4]}" >&2; exit 1; }
  kill -KILL "$running" 2>/dev/null || :
  wait "$running" 2>/dev/null || :
  running=
  awk "BEGIN { print \"$3\t$1\t\" $ticks / $(getconf CLK_TCK) }" >>figures
}

# All rows for one launcher. Arguments: side, launcher.
measure() {
  local results=cache/earshot/results i
  for ((i = 1; i < ${#edits[@]}; i++)); do
    rm -rf "$results" earshot-lemmas
    until_run "$1" "$2" "${names[i]}, cold" "$i"
  done
  rm -rf "$results" warm classes
  cp -R edit-0 classes
  "$2" verify tutorial.LeaderVote --classpath classes --save-lemmas >/dev/null 2>&1
  cp -R "$results" warm
  for ((i = 1; i < ${#edits[@]}; i++)); do
    rm -rf "$results"
    cp -R warm "$results"
    until_run "$1" "$2" "${names[i]}, after the right version" "$i"
  done
}

for ((run = 0; run < ${1:-3}; run++)); do
  [ -z "$other" ] || measure other "$other"
  measure this "$this"
done
print_means 'until the run is printed' <figures
