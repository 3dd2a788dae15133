package dev.earshot.specs;

import dev.earshot.specs.api.Internal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The engine's view of a process: a process bound to its identity, moved from round to round. Not for authors.
 *
 * <p>The equal branches in {@link #send}, {@link #enough} and {@link #update} are on purpose. The compiler inlines a
 * call only if that place in the code has seen one or two classes. So each of the first rounds of a phase has its own
 * place.
 *
 * @param <P> the process
 */
public final class ProcessHost<P extends RoundProcess<?, ?>> {
    final P process;
    final Round<Object>[] rounds;
    final RoundOrder order;
    /** Null unless the process is a sequence. */
    final SequenceDriver joint;

    private int index;
    /** Null if the shapes of all its values are fixed. */
    Boundary boundary;

    @SuppressWarnings("unchecked")
    ProcessHost(P process) {
        this.process = process;
        List<Round<?>> declared = process.rounds();
        if (declared == null || declared.isEmpty()) {
            throw new ProtocolException(
                    process.getClass().getName() + ".rounds() returns no round; a phase needs at least one");
        }

        List<Round<?>> opening = process.openingRounds();
        if (opening == null) {
            throw new ProtocolException(
                    process.getClass().getName() + ".openingRounds() returns null; return an empty list for none");
        }
        this.rounds = (Round<Object>[]) new Round<?>[opening.size() + declared.size()];
        for (int i = 0; i < rounds.length; i++) {
            rounds[i] = (Round<Object>) (i < opening.size() ? opening.get(i) : declared.get(i - opening.size()));
        }
        this.order = new RoundOrder(opening.size(), declared.size());
        RoundProcess<?, ?> it = process;
        it.order = order;
        this.joint = it.joint;
    }

    /** Binds a fresh process to its place in a group of n. */
    public static <P extends RoundProcess<?, ?>> ProcessHost<P> bind(
            P process, int n, Pid id, Coordinators coordinators, Coins coins) {
        if (n < 1 || id.index() >= n) {
            throw new IllegalArgumentException(id + " in a group of " + n + "; n >= 1 and processes are p0..p(n-1)");
        }
        if (n > Limits.PROCESSES) {
            throw new IllegalArgumentException("a group of " + n + " processes is too large; the limit is "
                    + Limits.PROCESSES + ", to rule out integer overflow");
        }
        // the rounds of a phase are the same for every group and process, so they are asked for before either is known
        ProcessHost<P> host = new ProcessHost<>(process);
        host.place(n, id, coordinators, coins);
        return host;
    }

    private void place(int n, Pid id, Coordinators coordinators, Coins coins) {
        RoundProcess<?, ?> it = process;
        it.n = n;
        it.id = id;
        it.coordinators = coordinators;
        it.coins = coins;
        if (joint != null) {
            joint.one.place(n, id, coordinators, coins);
            joint.two.place(n, id, coordinators, joint.later(coins));
        }
    }

    /**
     * Gives what the process records from now on to the sink.
     *
     * @hidden
     */
    @Internal
    public void recordTo(MeasureSink sink) {
        RoundProcess<?, ?> it = process;
        it.measures = sink;
        if (joint != null) {
            joint.one.recordTo(sink);
            joint.two.recordTo(sink);
        }
    }

    /** The process itself. */
    public P process() {
        return process;
    }

    /** Sets the initial state. The input must be of the process's input type. */
    @SuppressWarnings("unchecked")
    public void init(Object input) {
        RoundProcess<Object, ?> it = (RoundProcess<Object, ?>) process;
        Heartbeat.beat();
        it.initialising = true;
        try {
            if (boundary == null) {
                it.init(input);
            } else {
                boundary.settle(it);
                it.init(boundary.copyOfInput(input, it));
                boundary.settle(it);
            }
        } finally {
            it.initialising = false;
        }
    }

    /** The number of rounds in a phase. */
    public int roundsPerPhase() {
        return order.perPhase();
    }

    /** The round that is next, as an object of the author's class. */
    public Round<Object> current() {
        return rounds[index];
    }

    /** The round with this index: the opening rounds come first, then those of a phase. */
    public Round<Object> roundAt(int index) {
        return rounds[index];
    }

    /** The number of the current round, counted from 0 through all phases. */
    public int round() {
        RoundProcess<?, ?> it = process;
        return it.round;
    }

    /** Sends the current round's messages. */
    public void send(Outbox<Object> out) {
        if (joint != null) {
            joint.running().send(out);
            return;
        }
        Round<Object> round = rounds[index];
        if (copiesMessages()) {
            sendCopies(round, out);
            return;
        }
        switch (index) {
            case 0 -> round.send(out);
            case 1 -> round.send(out);
            case 2 -> round.send(out);
            case 3 -> round.send(out);
            default -> round.send(out);
        }
    }

    private boolean copiesMessages() {
        return boundary != null && boundary.copiesMessages(index);
    }

    private Object copy(Object message) {
        return boundary.copyOfMessage(index, message, process);
    }

    private void sendCopies(Round<Object> round, Outbox<Object> out) {
        round.send(new Outbox<>() {
            @Override
            public void broadcast(Object message) {
                out.broadcast(copy(message));
            }

            @Override
            public void send(Pid to, Object message) {
                out.send(to, copy(message));
            }

            @Override
            public void sendEach(Term<Pid, Object> message) {
                out.sendEach(q -> copy(message.of(q)));
            }
        });
    }

    /** Whether the process sees no use in waiting for more in the current round. */
    public boolean enough(Mailbox<Object> in) {
        if (joint != null) {
            return joint.running().enough(in);
        }
        Round<Object> round = rounds[index];
        // Earshot's own only count, and need no copies
        if (copiesMessages() && Awaiting.of(round.getClass()) == Awaiting.UNKNOWN) {
            return round.enough(in.copied(this::copy));
        }
        return switch (index) {
            case 0 -> round.enough(in);
            case 1 -> round.enough(in);
            case 2 -> round.enough(in);
            case 3 -> round.enough(in);
            default -> round.enough(in);
        };
    }

    /** Updates the state and moves to the next round, in one step. */
    public void update(Mailbox<Object> in) {
        RoundProcess<?, ?> it = process;
        if (it.round + 1 >= Limits.ROUNDS) {
            throw beyondLimit(it.round + 1);
        }
        Heartbeat.beat();
        it.updating = true;
        if (in.receiver != it) {
            // a store would dirty a card of the collector in every round
            in.receiver = it;
        }
        try {
            Round<Object> round = rounds[index];
            if (joint != null) {
                joint.update(in);
            } else if (boundary != null) {
                round.update(copiesMessages() ? in.copied(this::copy) : in);
                boundary.settle(it);
            } else {
                switch (index) {
                    case 0 -> round.update(in);
                    case 1 -> round.update(in);
                    case 2 -> round.update(in);
                    case 3 -> round.update(in);
                    default -> round.update(in);
                }
            }
        } finally {
            it.updating = false;
        }
        it.round++;
        if (++index == rounds.length) {
            index = order.opening();
            it.phase++;
        }
    }

    /** Proofs cover only rounds below the limit; beyond it, arithmetic on round numbers may overflow. */
    private ProtocolException beyondLimit(int round) {
        return new ProtocolException(
                process.getClass().getName() + " would begin round " + round + "; round numbers must stay below "
                        + Limits.ROUNDS + ", to rule out integer overflow: start another instance");
    }

    /** Sets the round number, for copies of a process; the caller sets the state. */
    public void moveTo(int round) {
        // no run gets to the limit itself, but a stored state that is there can be restored
        if (round > Limits.ROUNDS) {
            throw beyondLimit(round);
        }
        RoundProcess<?, ?> it = process;
        it.round = round;
        it.phase = order.phase(round);
        index = order.place(round);
        if (joint != null) {
            joint.one.moveTo(Math.min(round, joint.length));
            joint.two.moveTo(Math.max(0, round - joint.length));
        }
    }

    /**
     * The current output of the process, if any.
     *
     * @throws NullPointerException if it gives null
     */
    public Optional<?> output() {
        Optional<?> output = Objects.requireNonNull(
                process.output(), "output() returns null; return Optional.empty() for no output");
        return boundary == null ? output : output.map(value -> boundary.copyOfOutput(value, process));
    }

    /**
     * Keeps the mutable values of a process apart from all others.
     *
     * @hidden
     */
    @Internal
    public interface Boundary {
        /** Whether the messages of the round with this place can change. */
        boolean copiesMessages(int place);

        /** A copy of a message that the process sends or receives. */
        Object copyOfMessage(int place, Object message, Object process);

        /** A copy of its input. */
        Object copyOfInput(Object input, Object process);

        /** A copy of its output. */
        Object copyOfOutput(Object output, Object process);

        /** Makes the state of the process what it would be after being stored and restored. */
        void settle(Object process);

        /** Puts this boundary around the process of a host. */
        default void enclose(ProcessHost<?> host) {
            host.boundary = this;
        }
    }

    /** Where coin tosses come from: a seeded generator in a run, a record in a replay. */
    @FunctionalInterface
    public interface Coins {
        /** The round of the tosses that {@code init} makes. */
        int INIT = -1;

        /** The next toss of the process in the round, both counted from 0. */
        boolean toss(Pid process, int round);

        /**
         * The round under which p0 tosses the common coin of a round: -2 for round 0, and so on down. It is its own inverse.
         *
         * @hidden
         */
        @Internal
        static int common(int round) {
            return INIT - 1 - round;
        }

        /** For protocols that toss none: a toss is an error. */
        static Coins none() {
            return (process, round) -> {
                throw new IllegalStateException(
                        process + " tossed a coin in round " + round + ", but this run was given no coins");
            };
        }
    }

    /** Chooses the coordinator for each number, usually a phase. All processes agree on it. */
    @FunctionalInterface
    public interface Coordinators {
        /** The coordinator with this number, counted from 0; the same at every process. */
        Pid of(int number);

        /** The processes in turn: number k is p(k mod n). */
        static Coordinators rotating(int n) {
            return number -> Pid.of(Math.floorMod(number, n));
        }
    }

    /**
     * How large groups, parameters and runs may be. Engines refuse anything larger, so that small multiples of these
     * numbers, such as {@code 3 * in.size()}, are computed without overflow; <em>for all n</em> means all n up to
     * {@link #PROCESSES}.
     *
     * @hidden
     */
    @Internal
    public static final class Limits {
        /** The largest number of processes, 2^24. */
        public static final int PROCESSES = 1 << 24;

        /** The largest absolute value of a parameter, 2^24. */
        public static final int PARAMETER = 1 << 24;

        /** Rounds are numbered below this number, 2^30. */
        public static final int ROUNDS = 1 << 30;

        private Limits() {}
    }

    /**
     * Tells a watchdog that engines go on calling an author's code, so that many slow calls are not taken for one.
     *
     * @hidden
     */
    @Internal
    public static final class Heartbeat {
        private static final AtomicLong COUNT = new AtomicLong();

        /** Engines only read this until a watchdog asks, so that their threads do not contend. */
        private static volatile boolean isAsked;

        private Heartbeat() {}

        /** To be called before an author's code is. */
        public static void beat() {
            if (isAsked) {
                isAsked = false;
                COUNT.incrementAndGet();
            }
        }

        /** A number that differs from the one given last if there was a beat since. */
        public static long count() {
            long count = COUNT.get();
            isAsked = true;
            return count;
        }
    }
}
