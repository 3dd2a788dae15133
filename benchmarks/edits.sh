#!/usr/bin/env bash
# The CPU time of verifying the tutorial's LeaderVote cold, unchanged and after edits, beside another release. Linux only.
# Called by benchmarks/run edits OTHER_CLONE [PAIRS]; EARSHOT_CLONE names the clone to measure, this one by default.
set -euo pipefail
export LC_ALL=C
[ $# -ge 1 ] || { echo 'usage: benchmarks/run edits OTHER_CLONE [PAIRS]' >&2; exit 3; }
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
this=${EARSHOT_CLONE:-$root}
other=$(cd "$1" && pwd)
work=$(mktemp -d)
watcher=
side=
trap '[ -z "$watcher" ] || kill "$watcher"; rm -rf "$work"' EXIT
export XDG_CACHE_HOME=$work/cache
TIMEFORMAT='%U %S'
cd "$work"
# the launchers build, and make their class archives
"$this/earshot" verify OneThirdRule --quick >/dev/null 2>&1 || :
"$other/earshot" verify OneThirdRule --quick >/dev/null 2>&1 || :

# Compiles LeaderVote into a folder, after an edit.
variant() {
  sed "$2" "$root/docs/tutorial/tutorial/LeaderVote.java" >LeaderVote.java
  javac -g -cp "$other/cli/target/earshot-cli.jar" -d "$1" LeaderVote.java Test.java
}
echo 'class Test { public static void main(String[] none) {
  dev.earshot.verifier.junit.Earshot.verify(tutorial.LeaderVote.class).assertProved(); } }' >Test.java
variant original ''
variant guard '/class Confirm/,$ s/in.isMajority()/& \&\& !decided()/'
variant claim 's/Consensus.claim(.*/& spec.reachable("one decides", Consensus.someDecided());/'
target=(tutorial.LeaderVote --classpath classes)

# Runs a command that must succeed, and notes its CPU time in a row.
timed() {
  { time "${@:2}" >out 2>&1; } 2>cpu || { tail -n 5 out >&2; exit 1; }
  awk -v row="$1" -v side="$side" '{ print row "\t" side "\t" $1 + $2 }' cpu >>figures
}

# Waits for the watcher's report, and prints its CPU time so far.
watched() {
  local line proved=
  while IFS= read -r -u 3 line && [[ $line != waiting* ]]; do
    [[ $line != 'RESULT '*' refuted=0 unknown=0 given=0 not_inductive=0 '* ]] || proved=yes
  done
  [ -n "$proved" ] || { echo 'watch proved nothing' >&2; exit 1; }
  awk -v ticks="$(getconf CLK_TCK)" '{ print ($14 + $15) / ticks }' "/proc/$watcher/stat"
}

# All rows for one clone. The further arguments are for its first run.
measure() {
  local clone=$1 before after results=cache/earshot/results
  rm -rf "$results" first earshot-lemmas classes
  cp -R original classes
  timed cold "$clone/earshot" verify "${target[@]}" "${@:2}"
  timed 'unchanged, the second run' "$clone/earshot" verify "${target[@]}"
  timed 'unchanged, later runs' "$clone/earshot" verify "${target[@]}"
  local test=(java -XX:TieredStopAtLevel=1 -Dearshot.cache="$results" -cp "classes:$clone/cli/target/earshot-cli.jar" Test)
  "${test[@]}" >out 2>&1
  timed 'unchanged, by the JUnit API' "${test[@]}"
  cp -R "$results" first
  for edit in claim guard; do
    cp -R "$edit/." classes
    timed "a $edit edited" "$clone/earshot" verify "${target[@]}"
  done
  rm -r "$results"
  mv first "$results"
  cp -R claim/. classes
  exec 3< <(exec "$clone/earshot" watch "${target[@]}" 2>&1)
  watcher=$!
  before=$(watched)
  cp -R guard/. classes
  after=$(watched)
  kill "$watcher"
  # else its CPU time is counted in the next row
  wait "$watcher" || :
  watcher=
  awk "BEGIN { print \"a guard edited, under watch\t$side\t\" ($after - $before) }" >>figures
}

pairs=${2:-3}
for ((i = 0; i < pairs; i++)); do
  side=other measure "$other"
  side=this measure "$this" --save-lemmas
done
echo '| LeaderVote | this release, CPU s | the other | ratio |'
echo '|---|--:|--:|--:|'
awk -F '\t' -v pairs="$pairs" '!seen[$1]++ { rows[++n] = $1 } { mean[$1, $2] += $3 / pairs } END {
  for (i = 1; i <= n; i++) {
    ours = sprintf("%.1f", mean[rows[i], "this"]); theirs = sprintf("%.1f", mean[rows[i], "other"])
    printf "| %s | %s | %s | %.2f |\n", rows[i], ours, theirs, ours / theirs
  } }' figures
