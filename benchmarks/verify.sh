#!/usr/bin/env bash
# What `earshot verify` costs as a whole process, with an empty cache and then with a full one.
# Called by benchmarks/run verify [SEEDS [PROTOCOLS]]; both are lists separated by spaces.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
./earshot list >/dev/null
TIMEFORMAT='time %R %U %S'
caches=$(mktemp -d)
trap 'rm -rf "$caches"' EXIT

# Prints the RESULT line, then the seconds. A verdict other than success shows in the table.
timed() {
  { time ./earshot verify "$@" 2>/dev/null | tail -n 1; } 2>&1 || true
}

echo '| protocol | seed | claims proved or reached | obligations | effort, M units | wall, s | CPU, s | cached: wall, s | cached: CPU, s |'
echo '|---|--:|--:|--:|--:|--:|--:|--:|--:|'
for seed in $1; do
  for protocol in $2; do
    export XDG_CACHE_HOME=$caches/$protocol-$seed
    { timed "$protocol" --solver-seed "$seed"; timed "$protocol" --solver-seed "$seed"; } |
      LC_ALL=C awk -v protocol="$protocol" -v seed="$seed" '
        /^RESULT/ && !runs { for (i = 2; i <= NF; i++) { split($i, pair, "="); figure[pair[1]] = pair[2] } }
        /^time/ { gsub(",", "."); runs++; wall[runs] = $2; cpu[runs] = $3 + $4 }
        END {
          if (!("claims" in figure)) { print "earshot verify " protocol " printed no RESULT line" >"/dev/stderr"; exit 1 }
          printf "| %s | %d | %d of %d | %d | %.1f | %.1f | %.1f | %.1f | %.1f |\n",
            protocol == "--all" ? "the catalogue" : protocol, seed, figure["proved"] + figure["reached"], figure["claims"],
            figure["obligations"], figure["effort"] / 1e6, wall[1], cpu[1], wall[2], cpu[2]
        }'
  done
done
