#!/usr/bin/env bash
# How long an author who states invariants waits for a proof or the next step.
# Called by benchmarks/run answers; timing.sh has the settings. BASELINE names the launcher of the release whose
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

step='this step breaks it'
closed=': none of '
mkfifo "$work/progress"
prepare 100
"$baseline" list >/dev/null
unit=$(for _ in 1 2 3; do
  timed "$baseline" verify LastVoting --no-cache --out "$work/out"
  echo "$cpu"
done | sort -n | sed -n 2p)

printf 'The unit is %.1f CPU s.\n\n' "$unit"
printf '| input | answer | until the step, or until no obligation is open | until the report |\n|---|---|--:|--:|\n'
row leader-based/weak-invariants/Synod "$step" --no-infer
row logs/weak-invariants/Raft "$step" --no-infer
for input in leader-based/inductive/Synod registers/inductive/AbdRegister logs/inductive/ViewstampedReplication \
  one-third-rule/StaleLemma leader-based/StatedLock leader-based/LateVerdict; do
  row "$input" "$closed"
done
