#!/usr/bin/env bash
# What plain `earshot verify` needs to refute generated variants that fail from n = 2 to 30, in CPU time of whole processes.
# Called by benchmarks/run variants [SEED [COUNT]]; timing.sh has the settings.
set -euo pipefail
# shellcheck source=benchmarks/timing.sh
. benchmarks/timing.sh
libraries=$(<benchmarks/target/classpath)

prepare 35
java -cp "$libraries" dev.earshot.verifier.family.VariantGenerator "${1:-1}" "${2:-15}" "$work/sources" >"$work/variants"
javac -encoding UTF-8 -g -proc:none -cp "$libraries" -d "$work/classes" "$work"/sources/*.java

printf '| variant | shape | fails from n | refuted at n | CPU, s |\n|---|---|--:|--:|--:|\n'
grep -v ' safe$' "$work/variants" | while read -r class shape first; do
  timed limited "$this" verify "$class" --classpath "$work/classes" --no-cache --out "$work/out"
  found=$(sed -n 's/^REFUTED .* n=\([0-9]*\), .*/\1/p' "$work/log" | sed -n 1p)
  print_row "$class | $shape | $first | ${found:-not refuted}"
done
