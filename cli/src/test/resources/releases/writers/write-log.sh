#!/usr/bin/env bash
# Writes the folder kv of logs.zip into the current folder: write-log.sh EARSHOT_CLI_JAR FIRST_OF_EIGHT_FREE_PORTS
set -euo pipefail
jar=$1 base=$2 pids=()
trap 'kill -9 "${pids[@]}" 2>/dev/null || true' EXIT
earshot=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx1g -jar "$jar")
group() {
  echo "name = frozen, journal = kv, members = ["
  for p in "$@"; do echo "{ host = \"127.0.0.1\", port = $((base + p)) }"; done
  echo "]"
}
ask() { redis-cli -h 127.0.0.1 -p $((base + 4 + $1)) "${@:2}"; }
serve() {
  "${earshot[@]}" log serve "$1" "p$2" --port $((base + 4 + $2)) >"p$2.out" 2>>"p$2.err" &
  pids[$2]=$!
  until grep -qs serves "p$2.out"; do sleep 0.2; done
}
stop() { kill "-$1" "${pids[$2]}"; wait "${pids[$2]}" || true; rm "p$2.out"; unset "pids[$2]"; }
members() { "${earshot[@]}" log members four.conf --patience 2m "$@"; }
group 0 1 2 >three.conf
group 0 1 2 3 >four.conf

# into the snapshot: keys, a session of each member and of a client, and a learner
for p in 0 1 2; do serve three.conf $p; done
ask 0 mset early 1 deleted 2 changed 3
for p in 0 1 2; do ask $p incr count; done
printf '\0\377\r\n' | ask 1 -x set binary
ask 2 set lease early ex 3155760000
serve four.conf 3
members learner p3
until [ "$(find kv -name 'snapshot-*' | wc -l)" = 4 ]; do
  head -c 1000000 /dev/zero | ask 0 -x set ballast >/dev/null
  sleep 0.3
done
for p in 3 2 1 0; do stop TERM $p; done

# into the segments: further keys, p3 as a voter in place of p0, and writes that p1 lacks
for p in 0 1 2 3; do serve four.conf $p; done
ask 1 del ballast deleted
ask 2 append changed 4
ask 3 set later late px 3155760000000
ask 3 set expired gone px 1
members add p3
until members lead p3 | grep -q '^RESULT.* leader=p3'; do sleep 1; done
members remove p0
stop TERM 0
stop TERM 1
for p in 2 3; do ask $p incr count; done
stop KILL 2
stop KILL 3
