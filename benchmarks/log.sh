#!/usr/bin/env bash
# The measurements of the replicated log, for benchmarks/run. The flags given here are those of every JVM that they start.
set -euo pipefail
own="benchmarks/target/classes:$(cat benchmarks/target/classpath)"
peers=
if [ "$1" = log ] && [[ " $* " != *" --system earshot "* ]]; then
    built=benchmarks/target/peers
    if [ ! -f $built/compiled ] || [ -n "$(find benchmarks/peers -type f -newer $built/compiled)" ]; then
        [ $built/classpath -nt benchmarks/peers/pom.xml ] ||
            mvn -B -q -f benchmarks/peers dependency:build-classpath -Dmdep.regenerateFile >&2
        javac --release 17 -encoding UTF-8 -proc:none -d $built/classes \
            -cp "benchmarks/target/classes:$(cat $built/classpath)" benchmarks/peers/src/main/java/dev/earshot/benchmarks/peers/*.java
        touch $built/compiled
    fi
    peers="$built/classes:$(cat $built/classpath)"
fi
# shellcheck disable=SC2086
exec java -Xms2g -Xmx2g -XX:+UseParallelGC -Djava.net.preferIPv4Stack=true ${JAVA_OPTS:-} \
    -Dorg.slf4j.simpleLogger.defaultLogLevel=error -Dpeers.class.path="$peers" \
    -cp "$own" dev.earshot.benchmarks.log.LogBenchmarks "$@"
