/**
 * Runs algorithms: {@link dev.earshot.runtime.akka in one JVM}, {@link dev.earshot.runtime.node on several machines}
 * and {@link dev.earshot.runtime.sim in virtual time}.
 */
// Akka and Micrometer are automatic modules; qualified exports name later modules; users need not have JSpecify
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic", "module", "exports"})
open module dev.earshot.runtime {
    requires transitive dev.earshot.specs;
    requires transitive akka.actor;
    requires transitive akka.actor.typed;
    requires transitive akka.stream;
    requires transitive micrometer.core;
    requires transitive typesafe.config;
    requires akka.cluster;
    requires akka.cluster.typed;
    requires akka.remote;
    requires io.prometheus.metrics.exporter.httpserver;
    requires io.prometheus.metrics.model;
    requires jdk.httpserver;
    requires jdk.unsupported;
    requires micrometer.registry.prometheus;
    requires org.agrona.core;
    requires org.apache.commons.statistics.distribution;
    requires org.bouncycastle.pkix;
    requires org.bouncycastle.provider;
    requires org.slf4j;
    requires scala.library;
    requires static org.jspecify;

    exports dev.earshot.runtime.akka;
    exports dev.earshot.runtime.akka.cluster;
    exports dev.earshot.runtime.client;
    exports dev.earshot.runtime.codec;
    exports dev.earshot.runtime.core;
    exports dev.earshot.runtime.faults;
    exports dev.earshot.runtime.journal;
    exports dev.earshot.runtime.member;
    exports dev.earshot.runtime.metrics;
    exports dev.earshot.runtime.model;
    exports dev.earshot.runtime.monitor;
    exports dev.earshot.runtime.node;
    exports dev.earshot.runtime.notation;
    exports dev.earshot.runtime.policy;
    exports dev.earshot.runtime.sim;
    exports dev.earshot.runtime.tls;
    exports dev.earshot.runtime.typed;
    exports dev.earshot.runtime.wire;
    exports dev.earshot.runtime.identity to
            dev.earshot.cli,
            dev.earshot.log;
    exports dev.earshot.runtime.progress to
            dev.earshot.cli,
            dev.earshot.experiments;
    exports dev.earshot.runtime.storage to
            dev.earshot.log;
    exports dev.earshot.runtime.text to
            dev.earshot.cli,
            dev.earshot.experiments,
            dev.earshot.log;
}
