#!/usr/bin/env bash
# The time from an edit in the workbench to its whole answer, as the page asks for it. Needs curl.
# Called by benchmarks/run workbench [EDITS]; EARSHOT names the launcher to measure, ./earshot by default.
set -euo pipefail
export LC_ALL=C
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
edits=${1:-50}
server=
trap '[ -z "$server" ] || kill "$server"' EXIT

post() {
  curl --silent --show-error --fail --noproxy '*' --output /dev/null --write-out '%{time_total}\n' \
    --data "branch=1&$2" "$address$1"
}

# The median and the largest of the seconds on stdin, in milliseconds.
summary() {
  sort -n | awk '{ all[NR] = $1 * 1000 } END { printf "%.0f | %.0f", all[int((NR + 1) / 2)], all[NR] }'
}

# Each row has a new server, so the first edits run on code that the JIT compiler has not seen.
row() {
  local protocol=$1 n=$2 rounds=$3 edited stepped
  exec 3< <(exec "${EARSHOT:-$root/earshot}" ui "$protocol" --n "$n" --no-verify 2>/dev/null)
  server=$!
  read -r address <&3
  address=${address##* }
  post edit 'edit=end&at=0' >/dev/null
  post edit "edit=add&at=0&count=$rounds" >/dev/null
  post edit 'edit=random&at=1&onward=1&seed=1&predicate=majority' >/dev/null
  edited=$(for i in $(seq "$edits"); do post edit "edit=hear&at=1&from=$((i % n))&to=$((i / n % n))"; done | summary)
  stepped=$(for i in $(seq "$edits"); do post view "at=$((i % rounds))"; done | summary)
  echo "| $protocol | $n | $rounds | $edited | $stepped |"
  kill "$server"
  server=
}

echo '| algorithm | n | rounds | edit, median ms | slowest | step, median ms | slowest |'
echo '|---|--:|--:|--:|--:|--:|--:|'
row LastVoting 7 40
row OneThirdRule 7 40
row LastVoting 7 1000
row OneThirdRule 30 40
row OneThirdRule 30 1000
