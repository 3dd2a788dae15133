#!/usr/bin/env bash
# The CPU time of verifying the tutorial's LeaderVote cold, unchanged and after edits.
# Called by benchmarks/run edits [RUNS]; pairs.sh has the settings.
set -euo pipefail
# shellcheck source=benchmarks/pairs.sh
. benchmarks/pairs.sh
work=$(mktemp -d)
watcher=
side=
trap '[ -z "$watcher" ] || kill "$watcher"; rm -rf "$work"' EXIT
export XDG_CACHE_HOME=$work/cache
TIMEFORMAT='%U %S'
cd "$work"

# Prints the jar of a launcher, which is that of a clone or of an installation.
jar_of() {
  local folder=${1%/*}
  if [ -d "$folder/cli" ]; then echo "$folder/cli/target/earshot-cli.jar"; else echo "$folder/../lib/earshot/earshot-cli.jar"; fi
}

# Compiles LeaderVote into a folder, after an edit.
variant() {
  sed "$2" "$root/docs/examples/tutorial/LeaderVote.java" >LeaderVote.java
  javac -g -cp "$(jar_of "${other:-$this}")" -d "$1" LeaderVote.java Test.java
  # verify would refuse the classes of another variant beside it
  rm LeaderVote.java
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

# All rows for one launcher. The further arguments are for its first run.
measure() {
  local launcher=$1 before after results=cache/earshot/results
  rm -rf "$results" first earshot-lemmas classes
  cp -R original classes
  timed cold "$launcher" verify "${target[@]}" "${@:2}"
  timed 'unchanged, the second run' "$launcher" verify "${target[@]}"
  timed 'unchanged, later runs' "$launcher" verify "${target[@]}"
  local test=(java -XX:TieredStopAtLevel=1 -Dearshot.cache="$results" -cp "classes:$(jar_of "$launcher")" Test)
  "${test[@]}" >out 2>&1
  timed 'unchanged, by the JUnit API' "${test[@]}"
  cp -R "$results" first
  for edit in claim guard; do
    cp -R "$edit/." classes
    timed "a $edit edited" "$launcher" verify "${target[@]}"
  done
  rm -r "$results"
  mv first "$results"
  cp -R claim/. classes
  exec 3< <(exec "$launcher" watch "${target[@]}" 2>&1)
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

for ((i = 0; i < ${1:-3}; i++)); do
  [ -z "$other" ] || side=other measure "$other" --save-lemmas
  side=this measure "$this" --save-lemmas
done
print_means LeaderVote <figures
