package dev.earshot.runtime.node;

import dev.earshot.runtime.akka.cluster.MemberLog;
import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.metrics.Meters;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.runtime.wire.Reply;
import java.util.Locale;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Shows the operator how a member is doing: its status and its metrics. No round depends on it. */
final class Telemetry {
    private final NodeMachine<?> machine;
    private final ProcessContext<?> context;
    private final Carrier carrier;
    private final LongSupplier refused;
    private final LongSupplier dropped;
    private LongConsumer syncTimes = nanos -> {};
    private LongConsumer decisionTimes = nanos -> {};

    /** @param strangers counts the refusals that the machine does not see */
    Telemetry(NodeMachine<?> machine, Carrier carrier, LongSupplier strangers) {
        this.machine = machine;
        this.context = machine.context();
        this.carrier = carrier;
        this.refused = () -> machine.refused() + strangers.getAsLong();
        this.dropped = () -> machine.dropped() + carrier.dropped();
    }

    void measure(Meters meters) {

        for (Cause cause : Cause.values()) {
            meters.counter(
                    "rounds",
                    "rounds by what closed them",
                    () -> context.closed(cause),
                    "cause",
                    cause.name().toLowerCase(Locale.ROOT));
        }
        IntStream.rangeClosed(0, context.n())
                .forEach(size -> meters.counter(
                        "heard.of",
                        "rounds by the size of the heard-of set",
                        () -> context.closedWith(size),
                        "size",
                        "" + size));
        meters.counter(
                "late",
                "messages of rounds that had closed",
                () -> context.counts().late());
        meters.counter("dropped", "frames that found no room or no connection", dropped::getAsLong);
        meters.counter("refused", "wrong certificates, and forged or malformed frames", refused::getAsLong);
        meters.gauge("instances.undecided", "instances without a result", machine::undecided);
        meters.gauge("instances.live", "instances that take up memory", machine::live);
        if (context.sidelining() != null) {
            IntStream.range(0, context.n())
                    .forEach(q -> meters.gauge(
                            "sidelined",
                            "1 while the group does without a member that it finds late",
                            () -> machine.sidelined().contains(q) ? 1 : 0,
                            "peer",
                            "p" + q));
        }
        if (machine.journalBytes() >= 0) {
            meters.gauge("journal.bytes", "what a recovery would read", machine::journalBytes);
        }
        syncTimes = meters.timer("journal.sync", "to write and sync the journal");
        decisionTimes = meters.timer("decision", "from an input to its durable result");
    }

    void synced(long nanos) {
        syncTimes.accept(nanos);
    }

    void told(Reply reply, long nanos) {
        if (reply.isResult()) {
            decisionTimes.accept(nanos);
        }
        MemberLog.debug(() -> context.self() + " group=" + reply.group() + " instance=" + reply.instance() + " round="
                + (reply.kind() == Reply.Kind.OUTPUT ? reply.number() + 1 : "-") + " " + reply.kind());
    }

    MemberStatus status() {
        MemberStatus own = machine.status();
        return new MemberStatus(
                own.admitted(),
                own.floor(),
                own.highest(),
                own.undecided(),
                own.live(),
                own.round(),
                own.journalBytes(),
                refused.getAsLong(),
                dropped.getAsLong(),
                IntStream.range(0, context.n())
                        .mapToObj(q -> new MemberStatus.Peer(
                                own.peers().get(q).silentMillis(), machine.hint(q, carrier.hint(q))))
                        .toList());
    }
}
