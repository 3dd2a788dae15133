# shellcheck shell=bash
# Sourced by the scripts that measure whole processes in units: the CPU time of another release's `verify LastVoting`.
# EARSHOT names the launcher to measure, ./earshot by default. UNIT gives the unit in CPU
# seconds, which saves measuring it again, and a process is ended after LIMIT units. Linux only.
export LC_ALL=C
this=${EARSHOT:-./earshot}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
TIMEFORMAT='%U %S'
seconds=unlimited

# Runs a command within the limit.
limited() (
  ulimit -t "$seconds" && exec "$@"
)

# Sets verdict and cpu for a command, and leaves its output in $work/log.
timed() {
  local code=0
  { time "$@" >"$work/log" 2>&1 </dev/null; } 2>"$work/time" || code=$?
  cpu=$(awk 'END { print $1 + $2 }' "$work/time")
  case $code in
    0) verdict=proved ;;
    1) verdict=refuted ;;
    2) verdict=open ;;
    3) verdict=refused ;;
    137 | 152) verdict=limit ;;
    *) verdict="exit $code" ;;
  esac
}

# Sets and prints the unit. Arguments: the other launcher, and the limit in units unless LIMIT is set.
measure_unit() {
  # the launchers build, and make their class archives
  "$this" list >/dev/null
  "$1" list >/dev/null
  unit=${UNIT:-$(for _ in 1 2 3; do
    timed limited "$1" verify LastVoting --no-cache
    [ "$verdict" = proved ] || { echo "$1 verify LastVoting: $verdict" >&2; exit 1; }
    echo "$cpu"
  done | sort -n | sed -n 2p)}
  seconds=$(awk -v unit="$unit" -v limit="${LIMIT:-$2}" 'BEGIN { print int(unit * limit) }')
  printf 'unit: %s CPU s\n\n' "$unit"
}

# Prints a row of a table: these cells, and the CPU time of the last command in seconds and in units.
print_row() {
  awk -v cells="$1" -v cpu="$cpu" -v unit="$unit" 'BEGIN { printf "| %s | %.1f | %.2f |\n", cells, cpu, cpu / unit }'
}
