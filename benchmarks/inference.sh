#!/usr/bin/env bash
# What plain `earshot verify` proves without auxiliary invariants, in CPU time of whole processes. Linux only.
# Called by benchmarks/run inference OTHER_LAUNCHER [ROW …]; EARSHOT names the launcher to measure, ./earshot by default.
# The unit is the other release's `verify LastVoting`, and a process is ended after LIMIT units.
set -euo pipefail
export LC_ALL=C
rows='classics catalogue drafts broken'
[ $# -ge 1 ] || { echo "usage: benchmarks/run inference OTHER_LAUNCHER [ROW …]; the rows are $rows" >&2; exit 3; }
other=$1
shift
for row; do
  [[ " $rows " = *" $row "* ]] || { echo "benchmarks/run inference: $row is none of $rows" >&2; exit 3; }
done
rows=${*:-$rows}
this=${EARSHOT:-./earshot}
drafts=cli/src/test/drafts/inference
libraries=benchmarks/target/classes:$(<benchmarks/target/classpath)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
"$this" list >/dev/null
"$other" list >/dev/null
TIMEFORMAT='%U %S'
seconds=unlimited

# Runs a command within the limit, until it ends or prints a line that starts with $1.
watched() (
  until=$1
  shift
  mkfifo "$work/lines"
  (ulimit -t "$seconds" && exec "$@") >"$work/lines" 2>&1 &
  if grep -q "^$until" "$work/lines"; then
    kill -KILL $! || true
    wait $! || true
    exit 1
  fi
  wait $!
)

# Sets verdict and cpu for a verification, which is ended at its first refutation.
timed() {
  local code=0
  rm -f "$work/lines"
  { time watched REFUTED "$@" --no-cache 2>/dev/null; } 2>"$work/time" || code=$?
  cpu=$(awk '{ print $1 + $2 }' "$work/time")
  case $code in
    0) verdict=proved ;;
    1) verdict=refuted ;;
    2) verdict=open ;;
    3) verdict=refused ;;
    137 | 152) verdict=limit ;;
    *) verdict="exit $code" ;;
  esac
}

# Prints the line of the row $1 for the class $2, with further options.
measured() {
  timed "$this" verify "${@:2}" --classpath "$work/$row"
  awk -v cells="$1 | ${2##*.} | $verdict" -v cpu="$cpu" -v unit="$unit" \
    'BEGIN { printf "| %s | %.1f | %.2f |\n", cells, cpu, cpu / unit }' | tee -a "$work/table"
}

unit=$(for _ in 1 2 3; do
  timed "$other" verify LastVoting
  [ "$verdict" = proved ] || { echo "$other verify LastVoting: $verdict" >&2; exit 1; }
  echo "$cpu"
done | sort -n | sed -n 2p)
seconds=$(awk -v unit="$unit" -v limit="${LIMIT:-6}" 'BEGIN { print int(unit * limit) }')
java -cp "$libraries" dev.earshot.benchmarks.inference.InvariantStripper protocols/src/main/java "$work"

printf 'unit: %s CPU s, the median of three\n\n| row | algorithm | verdict | CPU, s | units |\n|---|---|---|--:|--:|\n' "$unit"
for row in $rows; do
  case $row in
    classics) files=("$work"/bare/{OneThirdRule,LastVoting,Paxos,ThreePhaseCommit}.java) ;;
    catalogue) files=("$work"/safety/*.java) ;;
    drafts) files=("$drafts"/correct/*.java) ;;
    broken) files=("$drafts"/broken/*.java) ;;
  esac
  javac -encoding UTF-8 -g -proc:none -cp "$libraries" -d "$work/$row" "${files[@]}"
  for file in "${files[@]}"; do
    class=$(sed -n 's/^package \(.*\);/\1./p' "$file")$(basename "$file" .java)
    measured "$row" "$class"
    [ "$row" != broken ] || measured 'broken, --no-infer' "$class" --no-infer
  done
done
echo
cut -d '|' -f 2,4 "$work/table" | sort | uniq -c
