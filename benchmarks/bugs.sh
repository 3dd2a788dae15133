#!/usr/bin/env bash
# What plain `earshot verify` says of bugs from public reports, in CPU time of whole processes.
# Called by benchmarks/run bugs [BUG …]; timing.sh has the settings.
set -euo pipefail
# shellcheck source=benchmarks/timing.sh
. benchmarks/timing.sh
sources=protocols/src/test/java/dev/earshot/protocols/reported
all=$(grep -l 'Report: ' "$sources"/*.java | sed 's|.*/||; s|\.java$||')
for bug; do
  grep -qx "$bug" <<<"$all" || { echo "benchmarks/run bugs: $bug is none of ${all//$'\n'/, }" >&2; exit 3; }
done

bugs=${*:-$all}

prepare 40
mapfile -t files < <(grep -L 'org.junit' "$sources"/*.java)
javac -encoding UTF-8 -g -proc:none -cp specs/target/classes -nowarn -d "$work/classes" "${files[@]}"
printf '| bug | verdict | run | CPU, s |\n|---|---|---|--:|\n'
for bug in $bugs; do
  timed limited "$this" verify "dev.earshot.protocols.reported.$bug" --classpath "$work/classes" --no-cache --out "$work/out"
  run=$(sed -n 's/^REFUTED .* \(n=[0-9]*, [0-9]* rounds\), executed$/\1/p' "$work/log" | sed -n 1p)
  print_row "$bug | $verdict | $run"
done
