package dev.earshot.log.slot;

import dev.earshot.log.data.LogBatch;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Executes the first phase of a protocol on the side, to see how its leader proposes. */
final class FirstPhaseProbe {
    private FirstPhaseProbe() {}

    /**
     * The round in which the leader speaks first and to all, without waiting for anybody, if all then decide its input
     * and not theirs; otherwise -1. One group is tried, since only progress rests on the answer.
     */
    static int proposal(SlotProtocol protocol, int n) {
        // neither the least input nor the greatest is the leader's
        List<ProcessHost<?>> group = group(protocol, n, p -> protocol.input(sample(p == 0 ? 3 : 2 * p), sample(2 * p)));
        int proposal = -1;
        for (int round = 0; round < protocol.rounds(); round++) {
            List<Outbox.Outgoing<Object>> sent = sent(group);
            if (proposal < 0 && !sent.stream().skip(1).allMatch(it -> it.isSilent())) {
                return -1;
            } else if (proposal < 0
                    && IntStream.range(1, n).allMatch(to -> sent.get(0).to(to) != null)) {
                proposal = round;
            } else if (proposal < 0 && !group.get(0).enough(new Mailbox.Incoming<>(n).mailbox())) {
                return -1;
            }
            deliver(sent, group);
        }
        return group.stream().allMatch(it -> it.output().equals(Optional.of(sample(3)))) ? proposal : -1;
    }

    /** Whether the others speak only to the leader, when all are heard. */
    static boolean isStar(SlotProtocol protocol, int n) {
        List<ProcessHost<?>> group = group(protocol, n, p -> protocol.input(sample(0), sample(0)));
        for (int round = 0; round < protocol.rounds(); round++) {
            List<Outbox.Outgoing<Object>> sent = sent(group);
            for (int p = 1; p < n; p++) {
                if (speaksToFollower(protocol, group.get(p), sent.get(p))) {
                    return false;
                }
            }
            deliver(sent, group);
        }
        return true;
    }

    /** Silence counts, since a follower that waits for it must listen to its sender. */
    private static boolean speaksToFollower(
            SlotProtocol protocol, ProcessHost<?> process, Outbox.Outgoing<Object> out) {
        PidSet told = protocol.awaiting(process).waitingInVainFor(process, out);
        return IntStream.range(1, process.process().n()).anyMatch(to -> out.to(to) != null || told.contains(to));
    }

    static LogBatch sample(int number) {
        return new LogBatch(number, 0, "", List.of());
    }

    /**
     * Whether a leader that hears nobody after this proposal ends the phase like one that restarts without a record of
     * it. The restart is then a run of the protocol.
     */
    static boolean forgets(SlotProtocol protocol, int n, LogBatch first, LogBatch later) {
        ProcessHost<?> deaf = protocol.process(n, 0);
        ProcessHost<?> restarted = protocol.process(n, 0);
        deaf.init(protocol.input(first, later));
        restarted.init(protocol.input(later, later));
        Mailbox<Object> nothing = new Mailbox.Incoming<>(n).mailbox();
        boolean hasProposed = false;
        for (int round = 0; round < protocol.rounds(); round++) {
            hasProposed |= protocol.isFirstProposal(round);
            if (!hasProposed && !sent(deaf, n).isSilent()) {
                return false;
            }
            deaf.update(nothing);
            restarted.update(nothing);
        }
        return protocol.haveEqualStates(deaf, restarted);
    }

    private static List<ProcessHost<?>> group(SlotProtocol protocol, int n, IntFunction<Object> inputs) {
        List<ProcessHost<?>> group = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            group.add(protocol.process(n, p));
            group.get(p).init(inputs.apply(p));
        }
        return group;
    }

    private static void deliver(List<Outbox.Outgoing<Object>> sent, List<ProcessHost<?>> group) {
        for (int p = 0; p < group.size(); p++) {
            group.get(p).update(received(sent, p));
        }
    }

    private static List<Outbox.Outgoing<Object>> sent(List<ProcessHost<?>> group) {
        return group.stream().map(it -> sent(it, group.size())).toList();
    }

    private static Outbox.Outgoing<Object> sent(ProcessHost<?> process, int n) {
        Outbox.Outgoing<Object> out = new Outbox.Outgoing<>(n);
        process.send(out);
        return out;
    }

    private static Mailbox<Object> received(List<Outbox.Outgoing<Object>> sent, int to) {
        Mailbox.Incoming<Object> in = new Mailbox.Incoming<>(sent.size());
        for (int from = 0; from < sent.size(); from++) {
            Object message = sent.get(from).to(to);
            if (message != null) {
                in.put(from, message);
            }
        }
        return in.mailbox();
    }
}
