#!/usr/bin/env bash
# What plain `earshot verify` proves without auxiliary invariants, in CPU time of whole processes.
# Called by benchmarks/run inference [ROW …]; timing.sh has the settings.
set -euo pipefail
rows='classics catalogue drafts broken'
for row; do
  [[ " $rows " = *" $row "* ]] || { echo "benchmarks/run inference: $row is none of $rows" >&2; exit 3; }
done
rows=${*:-$rows}
# shellcheck source=benchmarks/timing.sh
. benchmarks/timing.sh
libraries=benchmarks/target/classes:$(<benchmarks/target/classpath)

# Runs a command within the limit, until it ends or prints a line that starts with $1.
watched() (
  until=$1
  shift
  rm -f "$work/lines"
  mkfifo "$work/lines"
  (ulimit -t "$seconds" && exec "$@") >"$work/lines" 2>&1 &
  if grep -q "^$until" "$work/lines"; then
    kill -KILL $! || true
    wait $! || true
    exit 1
  fi
  wait $!
)

# Prints the line of the row $1 for the class $2, with further options. The verification is ended at its first refutation.
measured() {
  timed watched REFUTED "$this" verify "${@:2}" --classpath "$work/$row" --no-cache
  print_row "$1 | ${2##*.} | $verdict" | tee -a "$work/table"
}

prepare 50
java -cp "$libraries" dev.earshot.benchmarks.inference.InvariantStripper protocols/src/main/java "$work"

printf '| row | algorithm | verdict | CPU, s |\n|---|---|---|--:|\n'
for row in $rows; do
  case $row in
    classics) files=("$work"/bare/{OneThirdRule,LastVoting,Paxos,ThreePhaseCommit}.java) ;;
    catalogue) files=("$work"/safety/*.java) ;;
    drafts) mapfile -t files < <(corpus_sources short) ;;
    broken) mapfile -t files < <(corpus_sources short-broken) ;;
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
