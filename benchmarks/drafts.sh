#!/usr/bin/env bash
# What plain `earshot verify` proves of untouched drafts, and how long their author waits. Nothing else of a draft is printed.
# Called by benchmarks/run drafts [SOURCES …]; timing.sh has the settings. SOURCES are Java files, folders or
# tar archives of them, origins in corpus/answers.tsv, or drafts of the origin "published".
# Each file has one algorithm, which is named like the file.
set -euo pipefail
# shellcheck source=benchmarks/timing.sh
. benchmarks/timing.sh
reports=target/drafts
[ $# -ge 1 ] || set -- published

# Prints the Java files that an argument stands for.
sources_of() {
  local folder=$1
  case $1 in
    *.tgz | *.tar | *.tar.gz)
      folder=$(mktemp -d "$work/archive.XXXXXX")
      tar -xf "$1" -C "$folder"
      ;;
  esac
  if [ -e "$folder" ]; then
    find "$folder" -name '*.java' ! -name package-info.java | sort
  elif ! corpus_sources "$1" | grep . && ! corpus_sources published | grep -F "/$1.java"; then
    echo "benchmarks/run drafts: there is no file, folder, origin or published draft $1" >&2
    exit 3
  fi
}

compiled() {
  javac -encoding UTF-8 -g -proc:none -cp specs/target/classes -d "$work/classes" "$@" >>"$reports/javac.txt" 2>&1
}

# Verifies the class $1, and notes the CPU time at which it first names an open goal.
verified() {
  local pid line
  (ulimit -t "$seconds" && exec "$this" verify "$1" --classpath "$work/classes" --no-cache --verbose --out "$work/out") \
    >"$reports/$1.txt" 2>"$work/progress" &
  pid=$!
  while IFS= read -r line; do
    printf '%s\n' "$line"
    case $line in
      'so far '*'the open goal is'* | 'so far '*'still looking for'*) [ -s "$work/goal" ] || cpu_of "$pid" >"$work/goal" ;;
    esac
  done <"$work/progress" >"$reports/$1.err"
  wait "$pid"
}

# Prints whether the report in the file $1 proves all claims but terminations, and whether it proves those too.
outcome() {
  awk '
    /^[A-Z].*  termination  / { open_ends += $1 != "PROVED" }
    /^RESULT / { reported = 1; for (i = 2; i <= NF; i++) { split($i, pair, "="); count[pair[1]] = pair[2] } }
    END {
      open = count["claims"] - count["proved"] - count["reached"]
      safe = !reported ? "no report" : count["refused"] ? "refused" : open <= open_ends ? "yes" : count["refuted"] ? "refuted" : "no"
      printf "%s | %s", safe, safe == "yes" && !open ? "yes" : "no"
    }' "$1"
}

rm -rf "$reports"
mkdir -p "$reports"
mkfifo "$work/progress"
for argument; do sources_of "$argument"; done >"$work/sources"
mapfile -t sources <"$work/sources"
twice=$(for source in "${sources[@]}"; do class_of "$source"; done | sort | uniq -d | paste -sd ' ' -)
[ -z "$twice" ] || { echo "benchmarks/run drafts: several files declare $twice; measure them apart" >&2; exit 3; }
# a draft that does not compile must not keep the others from running
compiled "${sources[@]}" || for source in "${sources[@]}"; do compiled "$source" || :; done
prepare 60

printf '| draft | safe | complete | CPU until the open goal, s | CPU until the report, s |\n|---|---|---|--:|--:|\n'
for source in "${sources[@]}"; do
  name=$(basename "$source" .java)
  class=$(class_of "$source")
  if [ ! -f "$work/classes/${class//.//}.class" ]; then
    printf '| %s | does not compile | no | | |\n' "$name"
    continue
  fi
  : >"$work/goal"
  timed verified "$class"
  print_row "$name | $(outcome "$reports/$class.txt") | $(<"$work/goal")"
done
