#!/usr/bin/env bash
# How long three real members take to hear each other again, in network namespaces. It needs root and iproute2.
# Called by benchmarks/run healing [FAULT …]. A fault is one of these, with its seconds, as in total:15:
#   total    no member reaches another
#   one-way  what p2 sends is dropped
#   pause    p2 gets SIGSTOP
#   kill     p2 gets kill -9, and is started again
#   stop     p2 stops cleanly, and is started again; Akka forgets it after 10 s instead of an hour
#   down     all get kill -9, and are started again
#   move     p2 gets a new address while it runs, and its name follows after the seconds
#   replace  p2's address vanishes, and it is started again at a new one
# EARSHOT_JAR is the class path of the command line, and EARSHOT_JAR_P2 another one for p2. LIMIT is the seconds after
# which a measurement gives up, and SETTLE the seconds before sockets are counted. LOGS=1 shows the logs.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
jar=${EARSHOT_JAR:-$PWD/cli/target/earshot-cli.jar}
limit=${LIMIT:-70}
[ $# -gt 0 ] || set -- total:15 total:60 one-way:15 pause:60 kill:15 stop:35 down:5 move:5 replace:5
for fault; do
  [[ $fault =~ ^(total|one-way|pause|kill|stop|down|move|replace):[0-9]+$ ]] ||
    { echo "benchmarks/run healing: $fault is no fault; the head of benchmarks/healing.sh lists them" >&2; exit 3; }
done
[ "$(id -u)" = 0 ] || { echo 'benchmarks/run healing: network namespaces need root' >&2; exit 3; }
[ -n "${EARSHOT_JAR:-}" ] || [ -f "$jar" ] || mvn -q -pl cli -am package -DskipTests

net=earshot-$$
java=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m)
work=
pids=()

end() {
  [ -z "${pids[$1]:-}" ] || { kill "-$2" "${pids[$1]}" && wait "${pids[$1]}"; } 2>/dev/null || true
  pids[$1]=
}

clean() {
  for p in 0 1 2 3; do end $p KILL; done
  for space in 0 1 2 router; do ip netns del "$net-$space" 2>/dev/null || true; done
  [ -z "$work" ] || rm -rf "$work"
}
trap clean EXIT

# Member p has 10.9.p.2 behind a router. The observer sits on the router, and reaches it at 10.9.p.9 whatever is cut.
wire() {
  ip netns add "$net-router"
  ip netns exec "$net-router" sh -c 'echo 1 >/proc/sys/net/ipv4/ip_forward'
  for p in 0 1 2; do
    ip netns add "$net-$p"
    ip -n "$net-router" link add name "to$p" type veth peer name eth0 netns "$net-$p"
    ip -n "$net-router" address add "10.9.$p.1/24" dev "to$p"
    ip -n "$net-router" link set "to$p" up
    ip -n "$net-$p" address add "10.9.$p.9/24" dev eth0
    ip -n "$net-$p" link set eth0 up
    ip -n "$net-$p" link set lo up
    place $p 2
    echo "10.9.$p.9 p$p.test" >>"$work/observer-hosts"
  done
  name 2
}

place() {
  ip -n "$net-$1" address add "10.9.$1.$2/24" dev eth0
  ip -n "$net-$1" route replace default via "10.9.$1.1" src "10.9.$1.$2"
}

leave() {
  ip -n "$net-router" rule add to 10.9.2.2 blackhole
  ip -n "$net-2" address del 10.9.2.2/24 dev eth0
}

name() {
  printf '127.0.0.1 localhost\n10.9.0.2 p0.test\n10.9.1.2 p1.test\n10.9.2.%s p2.test\n' "$1" >"$work/next"
  mv "$work/next" "$work/hosts"
}

# The router drops what these members send, and tells nobody.
drop() {
  for p in "${@:2}"; do ip -n "$net-router" rule "$1" from "10.9.$p.2" blackhole; done
}

start() {
  for p; do
    classes=$jar
    [ "$p" != 2 ] || classes=${EARSHOT_JAR_P2:-$jar}
    : >"$work/p$p.log"
    first=true
    [ ! -e "$work/journal/p$p/journal" ] || first=false
    ip netns exec "$net-$p" "${java[@]}" "-Djdk.net.hosts.file=$work/hosts" -cp "$work/settings:$classes" \
      dev.earshot.cli.Main node "$work/group.conf" "p$p" "--first-start=$first" </dev/null >>"$work/p$p.log" 2>&1 &
    pids[p]=$!
  done
  for p; do
    until grep -q ' is up in ' "$work/p$p.log"; do
      kill -0 "${pids[p]}" 2>/dev/null || { cat "$work/p$p.log" >&2; exit 1; }
      sleep 0.05
    done
  done
}

measure() {
  echo "$limit" >&3
  read -r seconds <&4
}

echo '| fault | seconds | all hear all, s | next decision, s | sockets of p0, p1, p2 | lines logged by p0 |'
echo '|---|--:|--:|--:|--:|--:|'
for fault; do
  kind=${fault%:*}
  length=${fault#*:}
  work=$(mktemp -d)
  mkdir "$work/settings"
  [ "$kind" != stop ] ||
    echo 'akka.remote.artery.advanced.remove-quarantined-association-after = 10s' >"$work/settings/earshot-akka.conf"
  {
    echo 'name = healing, protocol = OneThirdRule, tls {}, members = ['
    for p in 0 1 2; do echo "{ host = p$p.test, port = 7100, bind = \"0.0.0.0\" }"; done
    echo ']'
  } >"$work/group.conf"
  wire
  ip netns exec "$net-router" "${java[@]}" "-Djdk.net.hosts.file=$work/hosts" -cp "$jar" \
    dev.earshot.cli.Main certificates "$work/group.conf" >/dev/null
  start 0 1 2
  mkfifo "$work/questions" "$work/answers"
  ip netns exec "$net-router" "${java[@]}" "-Djdk.net.hosts.file=$work/observer-hosts" -cp "$jar" \
    benchmarks/src/main/java/dev/earshot/benchmarks/HealingObserver.java "$work/group.conf" \
    <"$work/questions" >"$work/answers" &
  pids[3]=$!
  exec 3>"$work/questions" 4<"$work/answers"
  measure
  [[ $seconds != *over* ]] || { echo 'the group does not start:' >&2; cat "$work"/p?.log >&2; exit 1; }
  sleep 5
  logged=$(wc -l <"$work/p0.log")
  case $kind in
    total) drop add 0 1 2; sleep "$length"; drop del 0 1 2 ;;
    one-way) drop add 2; sleep "$length"; drop del 2 ;;
    pause) kill -STOP "${pids[2]}"; sleep "$length"; kill -CONT "${pids[2]}" ;;
    kill) end 2 KILL; sleep "$length"; start 2 ;;
    stop) end 2 TERM; sleep "$length"; start 2 ;;
    down) end 0 KILL; end 1 KILL; end 2 KILL; logged=0; sleep "$length"; start 0 1 2 ;;
    move) leave; place 2 3; sleep "$length"; name 3 ;;
    replace) leave; end 2 KILL; sleep "$length"; place 2 3; name 3; start 2 ;;
  esac
  measure
  # the kernel needs 25 s to find an incoming connection dead
  sleep "${SETTLE:-0}"
  sockets=$(for p in 0 1 2; do ss -N "$net-$p" -Htn state established '( sport = 7100 or dport = 7100 )' | wc -l; done)
  echo "| $kind | $length | $seconds | ${sockets//$'\n'/, } | $(($(wc -l <"$work/p0.log") - logged)) |"
  [ -z "${LOGS:-}" ] || tail -n 30 "$work"/p?.log >&2
  exec 3>&- 4<&-
  clean
done
