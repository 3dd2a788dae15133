package dev.earshot.runtime.identity;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.specs.lockstep.Thrown;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One lock-step run under random heard-of sets, which yields a hash for each round. In each round one process is also
 * tried with mailboxes of every size, which finds thresholds. A step that throws changes nothing, and only the fact that
 * it threw counts. Claims and assumptions play no part. Frozen, like all of {@link BehaviourHash}.
 *
 * @param <P> the process
 */
final class BehaviourRun<P extends RoundProcess<?, ?>> {
    /** Up to this n all processes run, and all sizes of a mailbox are tried. */
    private static final int SMALL = 16;
    /** In a larger group only the first ones run, and each other one repeats the messages of one of them. */
    private static final int SAMPLE = 5;
    /** The most sizes that a bisection tries. */
    private static final int MOST_PROBES = 32;

    private static final long THREW = 0x7468726577L;

    /** The types of an algorithm's values. */
    record Types(ValueType input, List<ValueType> fields, List<ValueType> messages, ValueType output) {
        static Types of(Protocol<?> protocol, Class<?> values) {
            TypeResolver scope = TypeResolver.of(protocol.type(), values);
            return new Types(
                    scope.input(),
                    ProtocolStructure.fields(protocol, scope),
                    ProtocolStructure.messages(protocol, scope),
                    scope.output());
        }
    }

    private final Protocol<P> protocol;
    private final Types types;
    private final int n;
    private final int running;
    private final SplitMix64 dice;
    private final ValueHasher hasher;
    private final List<ProcessHost<P>> hosts = new ArrayList<>();
    private final List<Outbox.Outgoing<Object>> sent = new ArrayList<>();
    private final Mailbox.Incoming<Object> incoming;
    /** Of four rounds, how many lose messages. */
    private final int badRounds;

    private int round;
    private int probesLeft;
    private boolean failedAssertion;

    BehaviourRun(Protocol<P> protocol, Types types, int n, SplitMix64 dice, ValueHasher hasher) {
        this.protocol = protocol;
        this.types = types;
        this.n = n;
        this.running = n <= SMALL ? n : SAMPLE;
        this.dice = dice;
        this.hasher = hasher;
        this.incoming = new Mailbox.Incoming<>(n);
        this.badRounds = 1 + dice.below(4);
    }

    /** Whether an {@code assert} of the author has failed, which it would not with assertions disabled. */
    boolean hasFailedAssertion() {
        return failedAssertion;
    }

    /** Whether all processes have accepted their inputs, so that rounds can follow. */
    boolean hasStarted() {
        return hosts.size() == running;
    }

    /** Initialises the processes, and hashes their states. */
    long start() {
        long hash = 0;
        try {
            for (Object input : BehaviourInputs.of(types.input(), running, n, dice, () -> failedAssertion = true)) {
                ProcessHost<P> host = protocol.hostWithoutLimitOfDepth(
                        n,
                        Pid.of(hosts.size()),
                        number -> Pid.of(Math.floorMod(number, running)),
                        (process, when) -> dice.oneIn(2));
                host.init(input);
                hash = SplitMix64.mix(hash, state(host));
                hosts.add(host);
                sent.add(new Outbox.Outgoing<>(n));
            }
            return hash;
        } catch (Throwable e) {
            return SplitMix64.mix(hash, threw(e));
        }
    }

    /** Executes the next round, and hashes its messages and states. */
    long next() {
        long hash = 0;
        for (int p = 0; p < running; p++) {
            hash = SplitMix64.mix(hash, send(p));
        }
        hash = SplitMix64.mix(hash, probe(dice.oneIn(2) ? busiest() : dice.below(running)));
        Loss loss = dice.below(4) < badRounds ? Loss.values()[1 + dice.below(5)] : Loss.NONE;
        int[] rank = dice.permutation(n);
        int cut = 1 + dice.below((n + 1) / 2);
        for (int p = 0; p < running && !hasher.isExhausted(); p++) {
            incoming.clear();
            for (int q = 0; q < n; q++) {
                if (p == q || !loss.loses(rank[q] < cut, rank[p] < cut, dice)) {
                    deliver(q, p);
                }
            }
            hash = SplitMix64.mix(hash, update(p, true));
        }
        round++;
        return hash;
    }

    /** Which messages a round loses, given a random minority of the processes. */
    private enum Loss {
        NONE,
        LIGHT,
        HEAVY,
        SILENT_MINORITY,
        CRASHING_MINORITY,
        PARTITION;

        boolean loses(boolean fromMinority, boolean toMinority, SplitMix64 dice) {
            return switch (this) {
                case NONE -> false;
                case LIGHT -> dice.oneIn(4);
                case HEAVY -> !dice.oneIn(3);
                case SILENT_MINORITY -> fromMinority;
                case CRASHING_MINORITY -> fromMinority && dice.oneIn(2);
                case PARTITION -> fromMinority != toMinority;
            };
        }
    }

    /** How a message is addressed does not count, only who gets what. */
    private long send(int p) {
        Outbox.Outgoing<Object> out = sent.get(p);
        ValueType type = types.messages().get(protocol.roundOrder().place(round));
        out.clear();
        try {
            hosts.get(p).send(out);
            long hash = 0;
            long common = out.isBroadcast() ? hasher.of(type, out.to(0)) : 0;
            for (int q = 0; q < n; q++) {
                Object message = out.to(q);
                if (message != null) {
                    hash = SplitMix64.mix(
                            SplitMix64.mix(hash, q), out.isBroadcast() ? common : hasher.of(type, message));
                }
            }
            return hash;
        } catch (Throwable e) {
            out.clear();
            return threw(e);
        }
    }

    private @Nullable Object message(int from, int to) {
        return sent.get(from % running).to(to);
    }

    private void deliver(int from, int to) {
        Object message = message(from, to);
        if (message != null) {
            incoming.put(from, message);
        }
    }

    /** The process that is sent most, such as a coordinator; any of them if there are several. */
    private int busiest() {
        int best = 0;
        int most = -1;
        for (int p : dice.permutation(running)) {
            int count = 0;
            for (int q = 0; q < running; q++) {
                count += message(q, p) == null ? 0 : 1;
            }
            if (count > most) {
                best = p;
                most = count;
            }
        }
        return best;
    }

    /** Hashes what the process would do if it heard the first k processes of a random order, for k from 0 to n. */
    private long probe(int p) {
        int[] order = dice.permutation(n);
        probesLeft = MOST_PROBES;
        long none = outcome(p, order, 0);
        long all = outcome(p, order, n);
        return SplitMix64.mix(SplitMix64.mix(none, all), between(p, order, 0, none, n, all));
    }

    /** In a large group it looks only between sizes whose outcomes differ. */
    private long between(int p, int[] order, int low, long atLow, int high, long atHigh) {
        if (high - low < 2 || (n > SMALL && atLow == atHigh) || probesLeft-- <= 0) {
            return 0;
        }
        int middle = (low + high) / 2;
        long atMiddle = outcome(p, order, middle);
        long above = between(p, order, middle, atMiddle, high, atHigh);
        return SplitMix64.mix(SplitMix64.mix(atMiddle, above), between(p, order, low, atLow, middle, atMiddle));
    }

    private long outcome(int p, int[] order, int heard) {
        if (hasher.isExhausted()) {
            return 0;
        }
        incoming.clear();
        for (int i = 0; i < heard; i++) {
            deliver(order[i], p);
        }
        return update(p, false);
    }

    /** Hashes the state after an update with the current mailbox, and takes the update back unless it is to be kept. */
    private long update(int p, boolean keep) {
        ProcessHost<P> host = hosts.get(p);
        Object[] before = protocol.fields().values(host.process());
        hasher.spend(1 + n / 4);
        long hash;
        try {
            host.update(incoming.mailbox());
            hash = state(host);
            if (keep) {
                return hash;
            }
        } catch (Throwable e) {
            hash = threw(e);
        }
        protocol.fields().restore(host.process(), before);
        host.moveTo(keep ? round + 1 : round);
        return hash;
    }

    private long state(ProcessHost<P> host) {
        Object[] values = protocol.fields().values(host.process());
        long hash = 0;
        for (int i = 0; i < values.length; i++) {
            hash = SplitMix64.mix(hash, hasher.of(types.fields().get(i), values[i]));
        }
        return SplitMix64.mix(hash, hasher.of(types.output(), host.output().orElse(null)));
    }

    private long threw(Throwable thrown) {
        Thrown.refuseOfMachine(thrown);
        failedAssertion |= thrown instanceof AssertionError && protocol.type().desiredAssertionStatus();
        return THREW;
    }
}
