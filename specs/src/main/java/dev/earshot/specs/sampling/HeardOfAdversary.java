package dev.earshot.specs.sampling;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Domains;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Random heard-of sets of the kind that breaks algorithms. Independent losses hardly ever show many processes the same
 * skewed sample. So receivers come in a few blocks that hear the same. For each block several mailboxes are rehearsed,
 * and the distinct outcomes are equally likely, however few mailboxes lead to one of them.
 */
@NullMarked
final class HeardOfAdversary<P extends RoundProcess<?, ?>> {
    /** In one round, mailboxes are rehearsed for about so many receivers. */
    private static final int REHEARSED = 3;

    /** A state that a receiver can move to. */
    private static final class Outcome {
        private Hearing hearing;
        /** How many of the mailboxes tried lead to it. */
        private int mailboxes;

        Outcome(Hearing hearing) {
            this.hearing = hearing;
        }
    }

    /** What was learned of the sets that a source allows. */
    private static final class Allowed {
        /** The smallest heard-of set that it has given. */
        private int smallest = Integer.MAX_VALUE;
        /** The most liars that it has accepted. */
        private int liars;
        /** How often proposals were accepted of late: without a kernel, and with one. */
        private final double[] accepted = {0.5, 0.5};
    }

    /**
     * The bounds of one round's mailboxes; sets are bits.
     *
     * @param kernel heard by all
     * @param audible heard by any
     */
    private record Bounds(long kernel, long audible, int smallest, long liars) {}

    /** Whom a block hears, and by sender the lie that it is told. */
    private record Hearing(long heard, Map<Integer, Object> lies) {}

    private final int n;
    private final RandomGenerator random;
    private final Optional<Alterations<P>> alterations;
    private final RandomProcessOrders orders;
    private final UpdateDryRun<P> rehearsals;
    private final Map<RoundSource<P>, Allowed> learned = new HashMap<>();

    /** Whether the run avoids the outcome of hearing as little as possible. */
    private boolean eager;

    private boolean hadChoice;
    private long evaluations;

    HeardOfAdversary(Protocol<P> protocol, int n, RandomGenerator random, Optional<Alterations<P>> alterations) {
        this.n = n;
        this.random = random;
        this.alterations = alterations;
        this.orders = new RandomProcessOrders(n, random);
        this.rehearsals = new UpdateDryRun<>(protocol, n);
    }

    /** Draws the habits of the next run. */
    void newRun(Coordinators coordinators) {
        orders.newRun();
        rehearsals.newRun(coordinators);
        eager = random.nextInt(3) > 0;
    }

    /** Whether the last round's mailboxes made a difference to some process that was rehearsed. */
    boolean hadChoice() {
        return hadChoice;
    }

    /** The work so far, as {@link GuidedRuns#effort} counts it. */
    long effort() {
        return evaluations * n * n * (n + 4L) / 2 + rehearsals.made() * (20 + 3L * n);
    }

    /**
     * Heard-of sets that satisfy the conditions of the source, unless none were found.
     *
     * @param run in which all have sent
     */
    Optional<HeardOfSets> next(Lockstep<P> run, RoundSource<P> source) {
        hadChoice = false;
        Proposal proposal = new Proposal(run);
        long all = PidSet.all(n).bits();
        if (source.isFree()) {
            return Optional.of(proposal.within(new Bounds(0, all, 0, 0)));
        }
        long before = source.proposed();
        Optional<HeardOfSets> sample = source.next(run.now(), random, UnaryOperator.identity());
        evaluations += source.proposed() - before;
        if (sample.isEmpty()) {
            return sample;
        }
        Allowed allowed = learned.computeIfAbsent(source, any -> new Allowed());
        sample.get().sets().forEach(set -> allowed.smallest = Math.min(allowed.smallest, set.size()));
        double loose = allowed.accepted[0] + 0.02;
        int manner = random.nextDouble(loose + (allowed.accepted[1] + 0.02) * (1.02 - loose) + 0.02) < loose ? 0 : 1;
        long liars = liars(run, allowed, proposal.speaking);
        HeardOfSets wanted = proposal.within(
                manner == 0 ? new Bounds(0, all, allowed.smallest, liars) : proposal.aroundKernel(sample.get(), liars));
        boolean accepted = allows(source, run, wanted);
        allowed.accepted[manner] += ((accepted ? 1 : 0) - allowed.accepted[manner]) / 8;
        if (accepted) {
            allowed.liars = Math.max(allowed.liars, (int) wanted.altered().stream()
                    .map(HeardOfSets.Altered::sender)
                    .distinct()
                    .count());
        }
        return Optional.of(accepted ? wanted : nearest(source, run, sample.get(), wanted));
    }

    /** As many as were accepted so far, and now and then one more; those that are faulty already come first. */
    private long liars(Lockstep<P> run, Allowed allowed, long speaking) {
        if (alterations.isEmpty()) {
            return 0;
        }
        int count = allowed.liars + (random.nextInt(8) == 0 ? 1 : 0);
        long liars = 0;
        for (boolean alive : new boolean[] {false, true}) {
            for (int q : random.nextInt(4) == 0 ? orders.some() : orders.ranking()) {
                boolean isNext = run.now().alive().contains(q) == alive && Long.bitCount(liars) < count;
                liars |= isNext ? 1L << q & speaking : 0;
            }
        }
        return liars;
    }

    private boolean allows(RoundSource<P> source, Lockstep<P> run, HeardOfSets sets) {
        evaluations++;
        return source.allows(run.now(), sets);
    }

    /** The allowed sample, with a few receivers' sets and lies replaced by the wanted ones. */
    private HeardOfSets nearest(RoundSource<P> source, Lockstep<P> run, HeardOfSets sample, HeardOfSets wanted) {
        HeardOfSets sets = sample;
        int refused = 0;
        for (int p : orders.some()) {
            Pid receiver = Pid.of(p);
            List<HeardOfSets.Altered> lies = new ArrayList<>(sets.altered());
            wanted.altered().stream()
                    .filter(it -> it.receiver().equals(receiver))
                    .forEach(lies::add);
            HeardOfSets closer = sets.with(receiver, wanted.of(receiver)).altering(lies);
            if (allows(source, run, closer)) {
                sets = closer;
            } else if (++refused == 2) {
                break;
            }
        }
        return sets;
    }

    /** The making of one round's sets. */
    private final class Proposal {
        private final Lockstep<P> run;
        /** By receiver and sender. */
        private final @Nullable Object[][] sent = new Object[n][n];
        /** By receiver, how many send to it. */
        private final int[] inbound = new int[n];
        /** By sender, a number below n that is equal where the first messages are, or where there are none. */
        private final int[] said = new int[n];

        /** Those who send anything, as bits. */
        private long speaking;

        private final Optional<Domains.OfMessages> possible;
        private final Map<Integer, List<Outcome>> choices = new HashMap<>();

        Proposal(Lockstep<P> run) {
            this.run = run;
            this.possible = alterations.map(it -> it.possible(run));
            Map<Optional<Object>, Integer> numbers = new HashMap<>();
            for (int q = 0; q < n; q++) {
                Optional<Object> first = Optional.empty();
                for (int p = 0; p < n; p++) {
                    Optional<Object> message = run.sent(Pid.of(q), Pid.of(p));
                    sent[p][q] = message.orElse(null);
                    inbound[p] += message.isPresent() ? 1 : 0;
                    first = first.isPresent() ? first : message;
                }
                speaking |= first.isPresent() ? 1L << q : 0;
                said[q] = numbers.computeIfAbsent(first.map(Content::key), key -> numbers.size());
            }
        }

        /** The kernel is that of the sample, or all who are alive but the liars, or all but one more. */
        Bounds aroundKernel(HeardOfSets sample, long liars) {
            long alive = run.now().alive().bits();
            long audible = sample.sets().stream().mapToLong(PidSet::bits).reduce(alive | liars, (a, b) -> a | b);
            long kernel = sample.kernel().bits();
            if (random.nextInt(4) > 0) {
                kernel = alive & ~liars;
                if (liars == 0 && random.nextInt(4) > 0) {
                    kernel &= ~Arrays.stream(orders.byMessage(said))
                            .mapToLong(q -> 1L << q & alive)
                            .filter(bit -> bit != 0)
                            .findFirst()
                            .orElse(0);
                }
            }
            return new Bounds(kernel, audible, 0, liars);
        }

        HeardOfSets within(Bounds bounds) {
            int[] blocks = orders.blocks(said);
            Hearing[] byBlock = new Hearing[n];
            PidSet[] sets = new PidSet[n];
            List<HeardOfSets.Altered> altered = new ArrayList<>();
            for (int p : orders.some()) {
                if (byBlock[blocks[p]] == null) {
                    byBlock[blocks[p]] = chosen(busiest(blocks, p), bounds);
                }
                sets[p] = PidSet.ofBits(byBlock[blocks[p]].heard());
                byBlock[blocks[p]].lies().forEach((q, lie) -> {
                    if (sent[p][q] != null && !Content.same(sent[p][q], lie)) {
                        altered.add(new HeardOfSets.Altered(Pid.of(p), Pid.of(q), lie));
                    }
                });
            }
            return altered.isEmpty()
                    ? HeardOfSets.of(sets)
                    : HeardOfSets.of(sets).altering(altered);
        }

        /** The member of p's block that is sent most, which may be a coordinator. */
        private int busiest(int[] blocks, int p) {
            int busiest = p;
            for (int q = 0; q < n; q++) {
                busiest = blocks[q] == blocks[p] && inbound[q] > inbound[busiest] ? q : busiest;
            }
            return busiest;
        }

        private Hearing chosen(int p, Bounds bounds) {
            if (inbound[p] == 0) {
                return new Hearing(bounds.audible(), Map.of());
            }
            // receivers that are sent as many messages, and send the same, are likely to react alike
            int kind = (n + 1) * said[p] + inbound[p];
            if (choices.size() >= REHEARSED && !choices.containsKey(kind)) {
                kind = choices.keySet().stream()
                        .filter(other -> other % (n + 1) == inbound[p])
                        .findFirst()
                        .orElse(kind);
            }
            List<Outcome> outcomes = choices.computeIfAbsent(kind, any -> outcomes(p, bounds));
            hadChoice |= outcomes.size() > 1;
            int from = eager && outcomes.size() > 1 && random.nextBoolean() ? 1 : 0;
            Outcome one = outcomes.get(random.nextInt(from, outcomes.size()));
            Outcome other = outcomes.get(random.nextInt(from, outcomes.size()));
            return (other.mailboxes < one.mailboxes && random.nextBoolean() ? other : one).hearing;
        }

        /** The first one is that of hearing as little as possible. */
        private List<Outcome> outcomes(int p, Bounds bounds) {
            Map<Object, Outcome> outcomes = new LinkedHashMap<>();
            Set<Hearing> tried = new HashSet<>();
            int[] order = orders.byMessage(said);
            long free = 0;
            for (int q = 0; q < n; q++) {
                free |= sent[p][q] == null ? 0 : 1L << q;
            }
            long fixed = (bounds.kernel() | ~free) & bounds.audible();
            for (long senders : orders.subsets(said, free & ~fixed & bounds.audible(), bounds.liars())) {
                long heard = fixed | senders;
                for (int next = 0; Long.bitCount(heard) < bounds.smallest(); next++) {
                    heard |= 1L << order[next];
                }
                Hearing hearing = new Hearing(heard, lies(p, heard & bounds.liars()));
                if (tried.add(hearing)) {
                    Outcome outcome = outcomes.computeIfAbsent(
                            rehearsals.outcome(run, p, mailbox(p, hearing)), key -> new Outcome(hearing));
                    // other receivers may tell the mailboxes apart, so each has its chance
                    outcome.hearing = random.nextInt(++outcome.mailboxes) == 0 ? hearing : outcome.hearing;
                }
            }
            return List.copyOf(outcomes.values());
        }

        private @Nullable Object[] mailbox(int p, Hearing hearing) {
            @Nullable Object[] mailbox = new Object[n];
            for (int q = 0; q < n; q++) {
                mailbox[q] = (hearing.heard() >>> q & 1) == 0 ? null : sent[p][q];
            }
            hearing.lies().forEach((q, lie) -> mailbox[q] = lie);
            return mailbox;
        }

        /** All liars say the same, unless messages are maps or trees. Half of the lies repeat what somebody sent. */
        private Map<Integer, Object> lies(int p, long liars) {
            if (liars == 0) {
                return Map.of();
            }
            Map<Integer, Object> lies = new LinkedHashMap<>();
            Domains.OfMessages domain = possible.orElseThrow();
            Object lie = random.nextBoolean() ? sent[p][random.nextInt(n)] : null;
            for (int q = 0; q < n; q++) {
                Object truth = sent[p][q];
                if ((liars >>> q & 1) != 0 && truth != null) {
                    lie = lie == null || domain.leaves().isPresent() ? domain.drawn(truth, random) : lie;
                    lies.put(q, lie);
                }
            }
            return lies;
        }
    }
}
