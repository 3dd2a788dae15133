#!/usr/bin/env bash
# What plain `earshot verify` proves of untouched drafts of published algorithms, and the CPU time of the whole report. Linux only.
# Called by benchmarks/run drafts OTHER_LAUNCHER [DRAFT …]; EARSHOT names the launcher to measure, ./earshot by default.
# The unit is the other release's verification of the tutorial's LeaderVote, and a process is ended after 6 units.
set -euo pipefail
export LC_ALL=C
[ $# -ge 1 ] || { echo 'usage: benchmarks/run drafts OTHER_LAUNCHER [DRAFT …]' >&2; exit 3; }
other=$1
shift
this=${EARSHOT:-./earshot}
drafts=cli/src/test/drafts/published
[ $# -ge 1 ] || set -- "$drafts"/*.java
work=target/drafts
rm -rf "$work"
"$this" list >/dev/null
"$other" list >/dev/null
javac -encoding UTF-8 -g -cp specs/target/classes -d "$work/classes" "$drafts"/*.java docs/tutorial/tutorial/LeaderVote.java
TIMEFORMAT='%U %S'
seconds=unlimited

# Verifies the class $2 with the launcher $1, and keeps the report.
verified() (
  ulimit -t "$seconds"
  "$1" verify "$2" --classpath "$work/classes" --no-cache >"$work/$2.txt" 2>"$work/$2.err" || :
)

timed() {
  { time verified "$@" 2>/dev/null; } 2>&1 | awk '{ print $1 + $2 }'
}

unit=$(for _ in 1 2 3; do timed "$other" tutorial.LeaderVote; done | sort -n | sed -n 2p)
seconds=$(awk -v unit="$unit" 'BEGIN { print int(6 * unit) }')
printf 'unit: %s CPU s, the median of three; the reports are in %s\n\n' "$unit" "$work"
printf '| draft | safety | termination | CPU, s | units |\n|---|---|---|--:|--:|\n'
for draft; do
  name=$(basename "$draft" .java)
  cpu=$(timed "$this" "published.$name")
  awk -v name="$name" -v cpu="$cpu" -v unit="$unit" -v claimed="$(grep -c 'spec.termination' "$drafts/$name.java")" '
    /^PROVED for all n.*  termination  / { ends++ }
    /^RESULT / { reported = 1; for (i = 2; i <= NF; i++) { split($i, pair, "="); count[pair[1]] = pair[2] } }
    END {
      open = count["claims"] - count["proved"] - count["reached"] - (claimed - ends)
      safety = !reported ? "no report" : count["refused"] ? "refused" : open ? "not proved" : "proved"
      printf "| %s | %s | %s | %.1f | %.2f |\n", name, safety, !claimed ? "" : ends == claimed ? "proved" : "not proved", cpu, cpu / unit
    }' "$work/published.$name.txt"
done
