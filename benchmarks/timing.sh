# shellcheck shell=bash
# Sourced by the scripts that measure the CPU time of whole processes. Linux only.
# EARSHOT names the launcher to measure, ./earshot by default. A process is ended after LIMIT CPU seconds.
export LC_ALL=C
this=${EARSHOT:-./earshot}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
TIMEFORMAT='%U %S'

# Runs a command within the limit.
limited() (
  ulimit -t "$seconds" && exec "$@"
)

# Sets verdict and cpu for a command, and leaves its output in $work/log.
# shellcheck disable=SC2034 # the caller reads verdict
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

# Sets the limit to $1 CPU seconds, unless LIMIT is set, and lets the launcher build and make its class archive.
prepare() {
  seconds=${LIMIT:-$1}
  "$this" list >/dev/null
}

# Prints the sources of the corpus that have the origin $1.
corpus_sources() {
  awk -F '\t' -v origin="$1" '$2 == origin { print "corpus/" $1 ".java" }' corpus/answers.tsv
}

# Prints a row of a table: these cells, and the CPU seconds of the last command.
print_row() {
  printf '| %s | %.1f |\n' "$1" "$cpu"
}

# Prints the class of the source file $1.
class_of() {
  echo "$(sed -n 's/^package  *\([^ ;]*\) *;.*/\1./p' "$1")$(basename "$1" .java)"
}

# Prints the CPU seconds that the process $1 has used so far.
cpu_of() {
  awk -v ticks="$(getconf CLK_TCK)" '{ print ($14 + $15) / ticks }' "/proc/$1/stat" 2>/dev/null || :
}
