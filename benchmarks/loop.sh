#!/usr/bin/env bash
# An author's loop of verify and watch, as whole processes.
# Called by benchmarks/run loop [RUNS [ROW …]]; pairs.sh has the settings. The rows on edits and sequences are compared
# with the other release's verification of LastVoting without a cache.
set -euo pipefail
# shellcheck source=benchmarks/pairs.sh
. benchmarks/pairs.sh
rows='LastVoting OneThirdRule Paxos unchanged property invariant watch-property watch-invariant catalogue sequences simulate collections explore'
runs=${1:-10}
[ $# -le 1 ] || rows=${*:2}
work=$(mktemp -d)
watcher=
trap '[ -z "$watcher" ] || kill "$watcher"; rm -rf "$work"' EXIT
export XDG_CACHE_HOME=$work/cache
TIMEFORMAT='%R %U %S'

since() {
  awk -v from="$1" -v to="$EPOCHREALTIME" 'BEGIN { print to - from }'
}

# Runs a command that must succeed. Sets wall, cpu, peak (MiB) and first, the seconds until the provisional answer.
# Without a launcher, as when there is no other release, they are 0.
timed() {
  local start=$EPOCHREALTIME user system
  [ -n "$1" ] || { wall=0 cpu=0 peak=0 first=0; : >"$work/out"; return; }
  rm -f "$work/first"
  echo 0 >"$work/peak"
  { time sampled "$@" 2>&1 >"$work/out" | provisional "$start"; } 2>"$work/time" \
    || { echo "failed: $*" >&2; tail -n 5 "$work/out" >&2; exit 1; }
  read -r wall user system <"$work/time"
  cpu=$(awk -v user="$user" -v sys="$system" 'BEGIN { print user + sys }')
  peak=$(($(<"$work/peak") / 1024))
  first=$(cat "$work/first" 2>/dev/null || echo "$wall")
}

# The launcher becomes the JVM, so the largest resident size of this one process is all that is needed.
sampled() {
  "$@" &
  local pid=$!
  while resident=$(awk '/^VmHWM:/ { print $2 }' "/proc/$pid/status") && [ -n "$resident" ]; do
    echo "$resident" >"$work/peak"
    sleep 1
  done >/dev/null 2>&1 &
  wait "$pid"
}

provisional() {
  local line
  while IFS= read -r line; do
    [[ $line != 'so far '* || -e $work/first ]] || since "$1" >"$work/first"
  done
}

# Notes one pair of a row: this release's figure and the other's.
pair() {
  printf '%s\t%s\t%s\n' "$1" "$2" "$3" >>"$work/pairs"
}

# Compiles a copy of LastVoting into classes/, with one more property or invariant, which differs with the number.
# The number stays small: the searches of small groups try the integers that the claims mention.
edited() {
  mkdir -p "$work/source" "$work/next" "$work/classes"
  sed -e 's/^package .*/package edited;/' \
    -e "s/^\( *\)spec.reachable(/\1spec.$1(\"edited\", g -> g.forAll(p -> p.ts <= g.phase() + 1 || p.ts < -$2));\n&/" \
    "$root/protocols/src/main/java/dev/earshot/protocols/consensus/LastVoting.java" >"$work/source/LastVoting.java"
  javac -g -cp "$root/specs/target/classes" -d "$work/next" "$work/source/LastVoting.java"
  saved=$EPOCHREALTIME
  cp -R "$work/next/." "$work/classes"
}
copy=(edited.LastVoting --classpath "$work/classes")

# Reads what the watcher says up to a line that starts so.
await() {
  local line
  while IFS= read -r -u 3 line; do
    [[ $line != "$1"* ]] || return 0
  done
  echo "watch ended before it said '$1'" >&2
  exit 1
}

# Runs a command with both releases, and keeps the other's figures as other_wall and so on.
both() {
  timed "$other" "$@"
  other_wall=$wall other_cpu=$cpu other_peak=$peak other_first=$first
  tail -n 1 "$work/out" >"$work/other"
  timed "$this" "$@"
}

row() {
  case $1 in
    LastVoting)
      both verify LastVoting --no-cache
      pair 'LastVoting, cold: all obligations decided, wall s' "$first" "$other_first"
      pair 'LastVoting, cold: the whole report, wall s' "$wall" "$other_wall"
      pair 'LastVoting, cold: the whole report, CPU s' "$cpu" "$other_cpu"
      ;;
    OneThirdRule | Paxos)
      both verify "$1" --no-cache
      pair "$1, cold: the whole report, CPU s" "$cpu" "$other_cpu"
      ;;
    unchanged)
      [ "$2" -gt 1 ] || { edited property 1 && timed "$this" verify "${copy[@]}"; }
      timed "$other" verify "${copy[@]}" --no-cache
      other_cpu=$cpu
      timed "$this" verify "${copy[@]}"
      pair 'nothing changed, a new process with the cache, CPU s' "$cpu" "$other_cpu"
      ;;
    property | invariant)
      [ "$2" -gt 1 ] || { edited "$1" 1 && timed "$this" verify "${copy[@]}"; }
      edited "$1" $(($2 + 1))
      timed "$other" verify "${copy[@]}" --no-cache
      other_wall=$wall other_cpu=$cpu
      timed "$this" verify "${copy[@]}"
      pair "one $1 changed, a new process with the cache, wall s" "$wall" "$other_wall"
      pair "one $1 changed, a new process with the cache, CPU s" "$cpu" "$other_cpu"
      ;;
    watch-property | watch-invariant)
      local kind=${1#watch-}
      if [ -z "$watcher" ]; then
        edited "$kind" 1
        exec 3< <(exec "$this" watch "${copy[@]}" 2>&1)
        watcher=$!
        await waiting
      fi
      edited "$kind" $(($2 + 1))
      await 'so far '
      answered=$(since "$saved")
      await waiting
      reported=$(since "$saved")
      timed "$other" verify "${copy[@]}" --no-cache
      pair "one $kind changed in \`watch\`: the first answer, wall s" "$answered" "$wall"
      pair "one $kind changed in \`watch\`: the whole report, wall s" "$reported" "$wall"
      ;;
    catalogue)
      both verify --all --no-cache
      pair 'the catalogue, cold, CPU s' "$cpu" "$other_cpu"
      pair 'the catalogue, cold, resident MiB' "$peak" "$other_peak"
      ;;
    sequences)
      local part whole results=$work/cache/earshot/results
      if [ "$2" = 1 ]; then
        for part in LastVoting Paxos "dev.earshot.protocols.sequence.ConsensusCommit\$Votes"; do
          timed "$this" verify "$part"
        done
        timed "$this" verify "dev.earshot.protocols.sequence.OneStep\$Fast" -P f=1
        cp -R "$results" "$work/parts"
      fi
      timed "$other" verify LastVoting --no-cache
      other_cpu=$cpu
      for whole in ConsensusCommit OneStepLastVoting OneStepPaxos; do
        rm -rf "$results"
        cp -R "$work/parts" "$results"
        timed "$this" verify "$whole"
        pair "$whole, parts cached, CPU s" "$cpu" "$other_cpu"
      done
      ;;
    simulate)
      both simulate LastVoting --n 5 --loss 0.1 --runs 60000 --seed 1
      [ -z "$other" ] || tail -n 1 "$work/out" | cmp -s - "$work/other" \
        || { echo 'the two releases simulate different runs' >&2; exit 1; }
      # shellcheck disable=SC2016 # Markdown
      pair '`simulate LastVoting --n 5 --loss 0.1 --runs 60000`, wall s' "$wall" "$other_wall"
      ;;
    collections)
      [ "$2" -gt 1 ] || javac -g -cp "$root/specs/target/classes" -d "$work/collections" "$root"/benchmarks/collections/*.java
      both simulate Gossip --classpath "$work/collections" --n 31 --loss 0.1 --runs 100 --seed 1 --threads 1
      pair 'a set of processes at n = 31, 100 runs, CPU s' "$cpu" "$other_cpu"
      both simulate Appending --classpath "$work/collections" --n 5 --runs 10 --seed 1 --threads 1
      pair 'a list that grows to 1,000 entries, 10 runs, CPU s' "$cpu" "$other_cpu"
      ;;
    explore)
      both explore UniformVoting --n 9
      # shellcheck disable=SC2016 # Markdown
      pair '`explore UniformVoting --n 9`, CPU s' "$cpu" "$other_cpu"
      ;;
    *) echo "benchmarks/run loop: there is no row $1" >&2 && exit 3 ;;
  esac
}

# The least, the median and the greatest of the numbers on stdin.
spread() {
  sort -g | awk '{ v[NR] = $1 } END { print v[1], (v[int((NR + 1) / 2)] + v[int(NR / 2) + 1]) / 2, v[NR] }'
}

echo "| what | median of $runs |${other:+ the other release | ratio | least to greatest ratio |}"
echo "|---|--:|${other:+--:|--:|--:|}"
for name in $rows; do
  : >"$work/pairs"
  # two rows make the same edits
  rm -rf "$work/cache/earshot/results"
  for ((i = 1; i <= runs; i++)); do
    row "$name" "$i"
  done
  [ -z "$watcher" ] || kill "$watcher"
  watcher=
  cut -f 1 "$work/pairs" | awk '!seen[$0]++' | while IFS= read -r what; do
    figures=$(grep -F "$what" "$work/pairs" | cut -f 2,3)
    read -r _ ours _ < <(cut -f 1 <<<"$figures" | spread)
    [ -n "$other" ] || { printf '| %s | %.1f |\n' "$what" "$ours"; continue; }
    read -r _ theirs _ < <(cut -f 2 <<<"$figures" | spread)
    read -r least ratio greatest < <(awk '{ print $1 / $2 }' <<<"$figures" | spread)
    printf '| %s | %.1f | %.1f | %.2f | %.2f to %.2f |\n' "$what" "$ours" "$theirs" "$ratio" "$least" "$greatest"
  done
done
