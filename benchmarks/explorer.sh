#!/usr/bin/env bash
# The CPU time of earshot explore as a whole process, beside Spin and a search in plain Java.
# Called by benchmarks/run explorer [ROW …]; pairs.sh has the settings. A run is stopped after LIMIT CPU-seconds, 60 by
# default. The rows spin and floor need spin and gcc, and javac.
set -euo pipefail
# shellcheck source=benchmarks/pairs.sh
. benchmarks/pairs.sh
[ $# -gt 0 ] || set -- last-voting paxos leader-vote nothing flood spin start floor seven
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
TIMEFORMAT='%U %S'
three=(--claim agreement --claim validity --claim irrevocability)

# Prints a label, the CPU time of a command, and the states that it has stored.
measure() {
  local label=$1 seconds states
  shift
  seconds=$({ time (ulimit -t "${LIMIT:-60}"; "$@" >out 2>&1 || :); } 2>&1 | awk 'END { printf "%.1f", $1 + $2 }')
  states=$(sed -n -e 's/.*first reached.* = \([0-9,]*\).*/\1/p' -e 's/^ *\([0-9]*\) states, stored.*/\1/p' \
    -e 's/^holds states=//p' out)
  printf '%-48s %6s CPU-s  %s\n' "$label" "$seconds" "${states:-not finished}"
}

# Arguments: this or other, and those of explore.
explore() {
  local side=$1
  shift
  [ -n "${!side}" ] || return 0
  measure "$side: $1 $2 $3 ${4:+...}" "${!side}" explore "$@" --threads 1 --verbose
}

pair() {
  explore this "$@"
  explore other "$@"
}

with_spin() {
  spin -DN="$1" -a "$root/benchmarks/explorer/last_voting.pml"
  gcc -O2 -DSAFETY -DNOREDUCE -o pan pan.c
  ./pan -m1000000 -n | tee searched
  grep -q 'errors: 0' searched || : >out
}

for row; do
  case $row in
    last-voting) pair LastVoting --n 4 ;;
    paxos) pair Paxos --n 4 ;;
    leader-vote)
      javac -g -cp "$root/specs/target/classes" -d classes "$root/docs/examples/tutorial/LeaderVote.java"
      pair tutorial.LeaderVote --n 5 --classpath classes
      ;;
    nothing) pair LatticeAgreement --n 4 ;;
    flood) pair KSetFloodMin --n 8 -P f=3 -P k=3 --values 4 --claim 'at most k values are decided' ;;
    start)
      explore this OneThirdRule --n 2 --claim agreement
      explore this LastVoting --n 2 "${three[@]}"
      ;;
    spin)
      explore this LastVoting --n 5 "${three[@]}"
      measure 'Spin: n = 5, with its compilation' with_spin 5
      ;;
    floor)
      javac -d classes "$root/benchmarks/src/main/java/dev/earshot/benchmarks/explorer/LastVotingFloor.java"
      for n in 5 7; do
        measure "floor: n = $n" java -XX:+UseSerialGC -cp classes dev.earshot.benchmarks.explorer.LastVotingFloor "$n"
      done
      ;;
    seven) explore this LastVoting --n 7 "${three[@]}" ;;
    *) echo "benchmarks/run explorer: there is no row $row" >&2; exit 3 ;;
  esac
done
