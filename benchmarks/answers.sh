#!/usr/bin/env bash
# How long an author who states invariants waits for a proof or the next step.
# Called by benchmarks/run answers [cold] [edits] [proofs] [copies]; timing.sh has the settings. BASELINE names the launcher of the release whose
# `verify LastVoting --no-cache` is the unit, by default that of .ci/previous-release.
set -euo pipefail
# shellcheck source=benchmarks/timing.sh
. benchmarks/timing.sh
baseline=${BASELINE:-$(dirname "$(.ci/previous-release)")/../../earshot}

# Verifies the class $1, and notes the CPU time of the first line that contains $2. A step ends the verification.
verified() {
  local class=$1 awaited=$2 pid line
  shift 2
  (ulimit -t "$seconds" && exec "$this" verify "$class" --classpath "$work/classes" --no-cache --out "$work/out" "$@") \
    2>"$work/progress" &
  pid=$!
  while IFS= read -r line; do
    if [[ $line == *"$awaited"* && ! -s $work/answer ]]; then
      cpu_of "$pid" >"$work/answer"
      [ "$awaited" != "$step" ] || kill "$pid"
    fi
  done <"$work/progress"
  wait "$pid"
}

in_units() {
  awk -v cpu="$1" -v unit="$unit" 'BEGIN { if (cpu == "") print "-"; else printf "%.1f\n", cpu / unit }'
}

# Prints the row of the input $1 of the corpus. The other arguments are the awaited text, and options.
row() {
  local input=$1 awaited=$2
  shift
  javac -encoding UTF-8 -g -proc:none -cp specs/target/classes -d "$work/classes" "corpus/$input.java"
  : >"$work/answer"
  timed verified "$(class_of "corpus/$input.java")" "$@"
  [ "$awaited" != "$step" ] || verdict='a step' cpu=
  printf '| %s | %s | %s | %s |\n' "$input" "$verdict" "$(in_units "$(<"$work/answer")")" "$(in_units "$cpu")"
}

cold() {
  printf '| input | answer | until the step, or until no obligation is open | until the report |\n|---|---|--:|--:|\n'
  row leader-based/weak-invariants/Synod "$step" --no-infer
  row logs/weak-invariants/Raft "$step" --no-infer
  for input in "${inductive[@]}" one-third-rule/StaleLemma leader-based/StatedLock leader-based/LateVerdict; do
    row "$input" "$closed"
  done
}

# Compiles the source $1 without its invariant number $2, counted from 1, and puts the classes where watch looks.
compile_without() {
  local copy=$work/${1##*/}
  awk -v left="$2" '/^ *spec\.invariant\(/ && ++seen == left { skips = 1 } !skips; /;$/ { skips = 0 }' "$1" >"$copy"
  rm -rf "$work/edited"
  javac -encoding UTF-8 -g -proc:none -cp specs/target/classes -d "$work/edited" "$copy"
  cp -R "$work/edited/." "$work/classes"
}

# Reads the watcher's progress up to a line that matches $1, and prints its CPU time so far; nothing if it has ended.
watched() {
  local line
  while IFS= read -r -u 3 line; do
    if [[ $line =~ $1 ]]; then
      cpu_of "$watcher"
      return
    fi
  done
}

# Leaves out each invariant of the input $1 in turn, with a new JVM and cache. The last one is then added under watch.
edited() {
  local source=corpus/$1.java count left watcher before after waits=() added=-
  count=$(grep -c '^ *spec\.invariant(' "$source")
  for ((left = 1; left <= count; left++)); do
    compile_without "$source" "$left"
    rm -rf "$XDG_CACHE_HOME/earshot/results"
    (ulimit -t "$seconds" && exec "$this" watch "$(class_of "$source")" --classpath "$work/classes" --no-infer) \
      >/dev/null 2>"$work/progress" &
    watcher=$!
    exec 3<"$work/progress"
    waits+=("$(in_units "$(watched "^  this step |$closed|^waiting")")")
    if ((left == count)); then
      watched 'the checks go on|^waiting' >/dev/null
      compile_without "$source" 0
      before=$(watched '^class files have changed')
      after=$(watched "$closed|^waiting")
      [ -z "$after" ] || added=$(in_units "$(awk "BEGIN { print $after - $before }")")
    fi
    kill "$watcher" 2>/dev/null || :
    wait "$watcher" || :
    exec 3<&-
  done
  printf '| %s | %s | %s |\n' "$1" "${waits[*]}" "$added"
}

edits() {
  printf '| input | without each invariant | the last one added under watch |\n|---|---|--:|\n'
  for input in "${inductive[@]}"; do
    edited "$input"
  done
}

# The whole report on LastVoting and on each example of docs/prove/proofs.md, by the baseline and then by this launcher.
proofs() {
  local name input before
  printf '| example | baseline, CPU s | now, CPU s | ratio |\n|---|--:|--:|--:|\n'
  for name in LastVoting Synod ViewstampedReplication MultiPaxos Raft; do
    input=("$name")
    if [ "$name" != LastVoting ]; then
      javac -encoding UTF-8 -g -proc:none -cp specs/target/classes -d "$work/classes" "docs/examples/$name.java"
      input=("examples.$name" --classpath "$work/classes")
    fi
    timed limited "$baseline" verify "${input[@]}" --no-cache --out "$work/out"
    before=$cpu
    printf '| %s | %s, %.1f |' "$name" "$verdict" "$cpu"
    timed limited "$this" verify "${input[@]}" --no-cache --out "$work/out"
    printf ' %s, %.1f | %.2f |\n' "$verdict" "$cpu" "$(awk -v a="$cpu" -v b="$before" 'BEGIN { print a / b }')"
  done
}

# The whole report on each edited copy of the catalogue.
copies() {
  local source
  printf '| input | answer | until the report |\n|---|---|--:|\n'
  for source in $(corpus_sources edited-copies); do
    javac -encoding UTF-8 -g -proc:none -cp specs/target/classes -d "$work/classes" "$source"
    timed limited "$this" verify "$(class_of "$source")" --classpath "$work/classes" --no-cache --out "$work/out"
    printf '| %s | %s | %s |\n' "$source" "$verdict" "$(in_units "$cpu")"
  done
}

export XDG_CACHE_HOME=$work/cache
inductive=(leader-based/inductive/Synod registers/inductive/AbdRegister logs/inductive/ViewstampedReplication)
step='Ctrl-C shows'
closed=': none of '
mkfifo "$work/progress"
prepare 600
"$baseline" list >/dev/null
unit=$(for _ in 1 2 3; do
  timed "$baseline" verify LastVoting --no-cache --out "$work/out"
  echo "$cpu"
done | sort -n | sed -n 2p)

printf 'The unit is %.1f CPU s.\n\n' "$unit"
[ $# -gt 0 ] || set -- cold edits proofs copies
for part; do
  case $part in
    cold | edits | proofs | copies) "$part" ;;
    *) echo "error: '$part' is none of cold, edits, proofs and copies" >&2 && exit 3 ;;
  esac
  echo
done
