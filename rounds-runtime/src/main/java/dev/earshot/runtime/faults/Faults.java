package dev.earshot.runtime.faults;

import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.model.MessageMeter;
import dev.earshot.runtime.model.ModelContext;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The faults between the processes of a group: a {@link Network}, perhaps partitioned. It can be changed while a group
 * runs, from any thread; what a process sends to itself is not touched.
 *
 * <p>Each sender has its own seeded random generator. Even so, the seed does not reproduce a run on threads, since the
 * order of messages varies. The run's record can be replayed.
 */
public final class Faults {
    /** What is done to messages at one time; immutable. */
    private record Conditions(Network network, List<PidSet> parts, List<LinkSet> cuts, boolean onlyDelays) {
        static final Conditions NONE = new Conditions(Network.FAULTLESS, List.of(), List.of());

        Conditions(Network network, List<PidSet> parts, List<LinkSet> cuts) {
            this(
                    network,
                    parts,
                    cuts,
                    parts.isEmpty()
                            && cuts.isEmpty()
                            && network.adversary().delay() == 0
                            && !network.capacity().isLimited()
                            && network.linkLosses().isEmpty()
                            && !(network.links() instanceof LossyLinks)
                            && !network.loss().hasStates()
                            && network.loss().inGood() == 0
                            && !network.fifo());
        }

        boolean divides(int from, int to) {
            for (int i = 0; i < cuts.size(); i++) {
                if (cuts.get(i).contains(from, to)) {
                    return true;
                }
            }
            if (parts.isEmpty()) {
                return false;
            }
            for (int i = 0; i < parts.size(); i++) {
                if (parts.get(i).contains(from) && parts.get(i).contains(to)) {
                    return false;
                }
            }
            return true;
        }
    }

    private final long seed;
    private final Map<Object, Object> ofRun = new ConcurrentHashMap<>();
    private volatile Conditions conditions = Conditions.NONE;
    private Clocks clocks;
    private Journals journals;
    private boolean aligned;

    private Faults(long seed) {
        this.seed = seed;
    }

    /** An initially faultless network with this random seed. */
    public static Faults seeded(long seed) {
        return new Faults(seed);
    }

    /** Replaces the behaviour of the links; any partition and any cut stay. */
    public synchronized Faults network(Network network) {
        return set(network, conditions.parts, conditions.cuts);
    }

    private Faults set(Network network, List<PidSet> parts, List<LinkSet> cuts) {
        Conditions next = new Conditions(network, parts, List.copyOf(cuts));
        conditions = next.equals(Conditions.NONE) ? Conditions.NONE : next;
        return this;
    }

    /** From now on each message on these links is lost with this probability, whatever the loss of other links is. */
    public synchronized Faults loss(LinkSet links, double probability) {
        List<LinkLoss> losses = new ArrayList<>(conditions.network.linkLosses());
        losses.removeIf(before -> before.links().equals(links));
        losses.add(new LinkLoss(links, Loss.independent(probability)));
        return network(conditions.network.withLinkLosses(losses));
    }

    /** From now on no message passes these links: a partition in one direction. Cuts add to each other. */
    public synchronized Faults cut(LinkSet links) {
        List<LinkSet> cuts = new ArrayList<>(conditions.cuts);
        cuts.add(links);
        return set(conditions.network, conditions.parts, cuts);
    }

    /** Ends one {@link #cut} that was made with an equal set, if there is one; other cuts and any partition stay. */
    public synchronized Faults restore(LinkSet links) {
        List<LinkSet> cuts = new ArrayList<>(conditions.cuts);
        cuts.remove(links);
        return set(conditions.network, conditions.parts, cuts);
    }

    /** From now on each message is lost with this probability. */
    public synchronized Faults loss(double probability) {
        return network(conditions.network.withLoss(Loss.independent(probability)));
    }

    /** From now on each message is sent twice with this probability. */
    public synchronized Faults repetition(double probability) {
        return network(conditions.network.withDuplication(Probability.check("repetition", probability)));
    }

    /** From now on messages take this long; they overtake each other if delays differ. */
    public synchronized Faults delay(Delay delay) {
        return network(conditions.network.withLinks(Links.all(delay)));
    }

    /** From now on messages pass only within these parts; a process in none of them is cut off. */
    public synchronized Faults partition(PidSet... parts) {
        return set(conditions.network, parts.length == 0 ? List.of(PidSet.empty()) : List.of(parts), conditions.cuts);
    }

    /** From now on these processes are cut off, and the others of p0 … p(n-1) reach each other. */
    public Faults isolate(int n, Pid... processes) {
        return partition(PidSet.all(n).minus(PidSet.of(processes)));
    }

    /** Ends any partition; cuts stay. */
    public synchronized Faults join() {
        return set(conditions.network, List.of(), conditions.cuts);
    }

    /** From now on nothing goes wrong between processes. */
    public synchronized Faults heal() {
        conditions = Conditions.NONE;
        return this;
    }

    /** Sets the process speeds for groups that start later. By default clocks are exact and computing takes no time. */
    public synchronized Faults clocks(Clocks speeds) {
        clocks = speeds;
        return this;
    }

    /** The same as {@link #journals(Delay, Class)}, for {@code Integer} values or an algorithm that is not generic. */
    public Faults journals(Delay sync) {
        return journals(sync, Integer.class);
    }

    /**
     * Gives a journal to each process of the simulations that start later. A process that {@linkplain Operated#restart
     * restarts} then recovers its state. No message or result leaves before the state behind it is synced, and a crash
     * during a sync loses or keeps it, with equal probability. A group in one JVM refuses journals.
     *
     * @param sync how long each sync takes; the process handles nothing meanwhile
     * @param values what the type parameter of the algorithm stands for
     */
    public synchronized Faults journals(Delay sync, Class<?> values) {
        journals = new Journals(sync, values);
        return this;
    }

    /**
     * Whether, in groups that start later, the random numbers of a message depend only on the seed and on its link, instance
     * and round. Runs with the same seed and different policies can then be compared in pairs. Off by default.
     *
     * @hidden
     */
    @Internal
    public synchronized Faults aligned(boolean byMessage) {
        aligned = byMessage;
        return this;
    }

    /**
     * Groups that start later report to this meter.
     *
     * @hidden
     */
    @Internal
    public Faults metered(MessageMeter meter) {
        ofRun.put(MessageMeter.class, meter);
        return this;
    }

    /** The journals of simulated processes; empty if they have none. */
    public synchronized Optional<Journals> journals() {
        return Optional.ofNullable(journals);
    }

    /** Whether a partition or a cut stops all messages on this link at present. */
    public boolean divides(int from, int to) {
        return conditions.divides(from, to);
    }

    /**
     * An object that is replaced whenever the links change, so that a caller can notice that by identity.
     *
     * @hidden
     */
    @Internal
    public Object linkState() {
        return conditions;
    }

    /** The fault generator of one sender in a group of n, for one thread. */
    public synchronized Sender from(Pid process, int n) {
        return new Sender(this, process.index(), n, clocks == null ? Clocks.exact(n) : clocks);
    }

    /** What happens to one process and its messages. */
    public static final class Sender {
        /** The message does not arrive. */
        public static final long LOST = -1;

        private final Faults faults;
        private final int from;
        private final int n;
        private final Clocks clocks;
        private final ModelContext site;
        private final LinkModels<Delay> delays;
        private final LinkModels<MessageLoss> losses;
        /** Null unless the faults are aligned. */
        private final CommonRandomNumbers alignment;

        private SplittableRandom random;
        /** By receiver: whether the link is bad, until when it is taken up, and when the last message arrives. */
        private final boolean[] bad;

        private final long[] takenUp;
        private final long[] last;

        private Sender(Faults faults, int from, int n, Clocks clocks) {
            this(
                    faults,
                    clocks,
                    new ModelContext(faults.ofRun, faults.seed, Pid.of(from), n, clocks.rate(from)),
                    faults.seed,
                    faults.aligned);
        }

        private Sender(Faults faults, Clocks clocks, ModelContext site, long seed, boolean isAligned) {
            this.faults = faults;
            this.from = site.process().index();
            this.n = site.n();
            this.clocks = clocks;
            this.site = site;
            this.delays = new LinkModels<>(site.as(ModelContext.Role.DELAY));
            this.losses = new LinkModels<>(site.as(ModelContext.Role.LOSS));
            this.random = new SplittableRandom(seed * 31 + from);
            this.alignment = isAligned ? new CommonRandomNumbers(seed, from) : null;
            this.bad = new boolean[n];
            this.takenUp = new long[n];
            this.last = new long[n];
            Arrays.fill(takenUp, Long.MIN_VALUE);
            Arrays.fill(last, Long.MIN_VALUE);
        }

        /**
         * The same links with random numbers, models and queues of their own, so that heartbeats change the fate of no
         * message.
         *
         * @hidden
         */
        @Internal
        public Sender forHeartbeats() {
            long seed = new SplittableRandom(faults.seed).split().nextLong();
            return new Sender(faults, clocks, site.unmeasured(), seed, alignment != null);
        }

        /** Whether nothing happens to messages at all at present. */
        public boolean isFaultless() {
            return faults.conditions == Conditions.NONE;
        }

        /**
         * Names the next message, for {@linkplain Faults#aligned aligned} faults.
         *
         * @hidden
         */
        @Internal
        public void align(int to, int kind, long instance, int round) {
            if (alignment != null) {
                random = alignment.message(to, kind, instance, round);
            }
        }

        private SplittableRandom forDelay() {
            return alignment == null ? random : alignment.delay();
        }

        /**
         * How many nanoseconds the next message takes, or {@link #LOST}.
         *
         * @param phase of its round; negative if it has none
         * @param now when it is sent
         */
        public long fate(int to, int phase, long now) {
            return fate(to, phase, 0, now);
        }

        /**
         * The same in an instance whose coordinators take turns from the process with the index {@code first} on.
         *
         * @hidden
         */
        @Internal
        public long fate(int to, int phase, int first, long now) {
            if (alignment != null) {
                random = alignment.copy();
            }
            Conditions c = faults.conditions;
            Network network = c.network;
            if (c.onlyDelays) {
                return delay(network.links(), to, now);
            }
            if (c.divides(from, to)) {
                return LOST;
            }
            long nanos = 0;
            Adversary adversary = network.adversary();
            if (adversary.isAgainst(from, to, phase, first, n)) {
                if (adversary.delay() == LOST) {
                    return LOST;
                }
                nanos = adversary.delay();
            }
            if (network.capacity().isLimited()) {
                long waits = waits(network.capacity(), to, now);
                if (waits == LOST) {
                    return LOST;
                }
                nanos += waits;
            }
            if (isLost(network.loss(from, to), to)
                    || (network.links() instanceof LossyLinks own && isLostBy(own, to, now))) {
                return LOST;
            }
            nanos += delay(network.links(), to, now);
            if (network.fifo()) {
                last[to] = Math.max(last[to], now + nanos);
                return last[to] - now;
            }
            return nanos;
        }

        private long delay(Links links, int to, long now) {
            Delay delay = links.between(from, to);
            while (delay instanceof PerLinkDelay each) {
                delay = delays.of(each.maker(), to, now);
            }
            return delay.nanos(forDelay());
        }

        private boolean isLostBy(LossyLinks links, int to, long now) {
            for (int i = links.losses().size() - 1; i >= 0; i--) {
                LossyLinks.Entry entry = links.losses().get(i);
                if (entry.links().contains(from, to)) {
                    return losses.of(entry.maker(), to, now).isLost(random);
                }
            }
            return false;
        }

        /**
         * What the models of the process know of the run.
         *
         * @hidden
         */
        @Internal
        public Context site() {
            return site;
        }

        private long waits(Capacity capacity, int to, long now) {
            long free = Math.max(now, takenUp[to]);
            if ((free - now) / capacity.perMessage() > capacity.queue()) {
                return LOST;
            }
            takenUp[to] = free + capacity.perMessage();
            return takenUp[to] - now;
        }

        private boolean isLost(Loss loss, int to) {
            if (loss.hasStates()) {
                bad[to] = random.nextDouble() < (bad[to] ? 1 - loss.toGood() : loss.toBad());
            }
            double probability = loss.hasStates() && bad[to] ? loss.inBad() : loss.inGood();
            return probability > 0 && random.nextDouble() < probability;
        }

        /** The message as it arrives at this process, possibly altered. */
        public Object arriving(int sender, int round, Object sent) {
            return faults.conditions.network.adversary().lies().arriving(sender, round, sent, random);
        }

        /** Whether the message is sent once more. */
        public boolean repeats() {
            double repetition = faults.conditions.network.duplication();
            return repetition > 0 && random.nextDouble() < repetition;
        }

        /** How many nanoseconds the clock of the process advances per real nanosecond. */
        public double rate() {
            return clocks.rate(from);
        }

        /** The delay in nanoseconds with which the process starts an instance. */
        public long skew() {
            return clocks.skew(from);
        }

        /** How many nanoseconds the process takes for each message and each timer. */
        public long computing() {
            return clocks.computing(from);
        }
    }
}
