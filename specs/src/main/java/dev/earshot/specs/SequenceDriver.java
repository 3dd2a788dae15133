package dev.earshot.specs;

import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Drives the two parts of a sequence, each in a host of its own.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class SequenceDriver {
    private static final int MOST_ROUNDS = 1 << 12;

    final ProcessHost<?> one;
    final ProcessHost<?> two;
    /** The number of rounds before the handover. */
    final int length;

    private @Nullable Starter starter;

    /**
     * What a handover needs of the second part's protocol.
     *
     * @hidden
     */
    public interface Starter {
        /** A new host for the second part. */
        ProcessHost<?> host(int n, Pid id, Coordinators coordinators, Coins coins);

        /** Checks the input, and initialises the process from the state of a new one. */
        void start(ProcessHost<?> host, Object input);
    }

    private SequenceDriver(RoundProcess<?, ?> first, int phases, RoundProcess<?, ?> second) {
        one = new ProcessHost<>(first);
        two = new ProcessHost<>(second);
        if (phases < 1 || (long) phases * one.order.perPhase() > MOST_ROUNDS) {
            throw new ProtocolException("a sequence runs " + first.getClass().getSimpleName() + " for " + phases
                    + " phases; give it at least 1 phase, and at most " + MOST_ROUNDS + " rounds");
        }
        length = one.order.round(phases, one.order.opening());
    }

    /** Makes two new processes the parts of a sequence. */
    public static void join(RoundProcess<?, ?> whole, RoundProcess<?, ?> first, int phases, RoundProcess<?, ?> second) {
        if (first == null || second == null || first == second || first.order != null || second.order != null) {
            throw new ProtocolException("a part of " + whole.getClass().getName()
                    + " is null or in use; make two new processes in its constructor");
        }
        whole.joint = new SequenceDriver(first, phases, second);
    }

    /** Completes a sequence for running; the result has the hosts of its parts. */
    public static List<ProcessHost<?>> equip(RoundProcess<?, ?> whole, Starter starter) {
        whole.joint.starter = starter;
        return List.of(whole.joint.one, whole.joint.two);
    }

    /** The first part. */
    public static RoundProcess<?, ?> first(RoundProcess<?, ?> whole) {
        return whole.joint.one.process;
    }

    /** The second part. */
    public static RoundProcess<?, ?> second(RoundProcess<?, ?> whole) {
        return whole.joint.two.process;
    }

    /** Whether the second part has started. */
    public static boolean handedOver(RoundProcess<?, ?> whole) {
        return whole.round >= whole.joint.length;
    }

    /** The output of a part. */
    public static Optional<?> output(RoundProcess<?, ?> part) {
        return part.output();
    }

    /** Initialises the first part. */
    public static void init(RoundProcess<?, ?> whole, Object input) {
        whole.joint.one.init(input);
        settle(whole.joint.two);
    }

    /** The state of a part that has not started is stored and compared too. */
    private static void settle(ProcessHost<?> host) {
        if (host.joint != null) {
            settle(host.joint.one);
            settle(host.joint.two);
        } else if (host.boundary != null) {
            host.boundary.settle(host.process);
        }
    }

    /** The opening rounds of a sequence, or those of its phase. */
    public static List<Round<?>> rounds(RoundProcess<?, ?> whole, boolean opening) {
        SequenceDriver it = whole.joint;
        int once = it.length + it.two.order.opening();
        List<Round<?>> rounds = new ArrayList<>();
        for (int r = opening ? 0 : once; r < (opening ? once : once + it.two.order.perPhase()); r++) {
            rounds.add(r < it.length ? it.one.rounds[it.one.order.place(r)] : it.two.rounds[r - it.length]);
        }
        return rounds;
    }

    /** The second part as it was at the handover. That is a function of the first part, which has not changed since. */
    public static RoundProcess<?, ?> started(RoundProcess<?, ?> whole) {
        SequenceDriver it = whole.joint;
        ProcessHost<?> host =
                Objects.requireNonNull(it.starter).host(whole.n, whole.id, whole.coordinators, it.later(Coins.none()));
        it.start(host);
        return host.process;
    }

    ProcessHost<?> running() {
        return one.round() < length ? one : two;
    }

    void update(Mailbox<Object> in) {
        boolean isLast = one.round() == length - 1;
        running().update(in);
        if (isLast) {
            try {
                start(two);
            } catch (RuntimeException | Error e) {
                // like any round that throws, this one has not ended
                one.moveTo(length - 1);
                throw e;
            }
        }
    }

    private void start(ProcessHost<?> host) {
        Object input = one.output()
                .orElseThrow(
                        () -> new IllegalStateException(one.process.getClass().getSimpleName()
                                + " has no output at the handover; give it more phases, or an output in every case"));
        if (starter == null) {
            host.init(input);
        } else {
            starter.start(host, input);
        }
    }

    /** Runs record the tosses of the second part under the rounds of the whole. */
    Coins later(Coins coins) {
        return (p, round) -> {
            if (round == Coins.INIT) {
                throw new ProtocolException(two.process.getClass().getSimpleName()
                        + " tosses a coin in init, which a second part may not; toss it in the first part");
            }
            return coins.toss(p, round < 0 ? round - length : round + length);
        };
    }
}
