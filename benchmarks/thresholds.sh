#!/usr/bin/env bash
# The conditions that `earshot thresholds` derives and proves from no invariant, in CPU time of whole processes.
# Called by benchmarks/run thresholds [ALGORITHM …]; timing.sh has the settings.
set -euo pipefail
all='LastVoting ShortLastVoting NewAlgorithm OneThirdRule OneStepWithLiars'
for name; do
  [[ " $all " = *" $name "* ]] || { echo "benchmarks/run thresholds: $name is none of $all" >&2; exit 3; }
done
# shellcheck source=benchmarks/timing.sh
. benchmarks/timing.sh
names=${*:-$all}
libraries=$(<benchmarks/target/classpath)

prepare 100
java -cp "$libraries" dev.earshot.verifier.family.FlexibleVariants "$work/sources"
javac -encoding UTF-8 -g -proc:none -cp "$libraries" -d "$work/classes" "$work"/sources/*.java \
  verifier/src/test/java/dev/earshot/verifier/refute/blocks/OneStepWithLiars.java

printf '| algorithm | condition | verdict | CPU, s |\n|---|---|---|--:|\n'
for name in $names; do
  class=Flexible$name
  [ "$name" != OneStepWithLiars ] || class=dev.earshot.verifier.refute.blocks.$name
  timed limited "$this" thresholds "$class" --classpath "$work/classes"
  condition=$(awk '/^(DERIVED|CONJECTURED) / { at = NR + 2 } NR == at { sub(/^ +/, ""); print }' "$work/log")
  print_row "$name | ${condition:-none} | $verdict"
done
