/** A replicated log in which each slot is an instance of a proved protocol. Start at {@link dev.earshot.log}. */
// Micrometer is an automatic module; the command line is built later; users need not have JSpecify
@SuppressWarnings({"requires-automatic", "module", "exports"})
open module dev.earshot.log {
    requires transitive dev.earshot.runtime;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires jdk.management;
    requires org.slf4j;
    requires static io.netty.codec.redis;
    requires static jdk.net;
    requires static org.jspecify;

    exports dev.earshot.log;
    exports dev.earshot.log.typed;
    exports dev.earshot.log.data to
            dev.earshot.cli;
    exports dev.earshot.log.message to
            dev.earshot.cli;
    exports dev.earshot.log.ports to
            dev.earshot.cli;
    exports dev.earshot.log.replica to
            dev.earshot.cli;
    exports dev.earshot.log.service.kv to
            dev.earshot.cli;
    exports dev.earshot.log.service.resp to
            dev.earshot.cli;
    exports dev.earshot.log.session to
            dev.earshot.cli;
    exports dev.earshot.log.slot to
            dev.earshot.cli;
    exports dev.earshot.log.store to
            dev.earshot.cli;
}
