package dev.earshot.specs;

import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * A termination claim, stated as good phases. If successive rounds from the start of some phase satisfy the given
 * conditions, then each given claim holds at the end of its round. The last claim is the goal. The rounds of the good
 * phases follow each other without a gap.
 *
 * <pre>{@code
 * spec.termination("all decide in two steps")
 *         .when(PerRound.uniformMoreThan(2, 3))
 *         .then("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))))
 *         .when(PerRound.uniformMoreThan(2, 3))
 *         .then("all have decided", Consensus.allDecided());
 * }</pre>
 *
 * @param <P> the processes
 */
public final class GoodPhases<P> {
    /**
     * One round of the good phases.
     *
     * @param conditions the conditions that its heard-of sets satisfy, in addition to the assumptions of the
     *     specification
     * @param reached the name of the claim that holds at its end
     */
    public record Link<P>(
            List<Assumption<P>> conditions, String reached, StateClaim<P> claim, StackTraceElement where) {
        /** Copies the list. */
        public Link {
            conditions = List.copyOf(conditions);
        }
    }

    private static final int MOST_TIMES = 64;

    private final String name;
    private final StackTraceElement where;
    private final int roundsPerPhase;
    private final List<Link<P>> links = new ArrayList<>();
    private final List<Assumption<P>> pending = new ArrayList<>();
    private final Consumer<String> reserve;
    private final Consumer<CrashClaim> claimCrashes;
    private Claim.OfState<P> start;
    private boolean hasGoal;
    private boolean isReplaced;
    /** Whether a sequence has it from its second part. */
    boolean isOfPart;
    /** The links as {@link #then} has stated them; empty unless they have been repeated or given claims since. */
    private List<Link<P>> unrepeated = List.of();

    private OptionalInt times = OptionalInt.empty();

    /**
     * @param reserve refuses a name that the specification has already
     * @param claimCrashes adds a claim to the specification
     */
    GoodPhases(
            String name,
            StackTraceElement where,
            int roundsPerPhase,
            Consumer<String> reserve,
            Consumer<CrashClaim> claimCrashes) {
        this.claimCrashes = claimCrashes;
        this.roundsPerPhase = roundsPerPhase;
        this.reserve = reserve;
        this.name = name;
        this.where = where;
    }

    GoodPhases(
            String name,
            StackTraceElement where,
            int roundsPerPhase,
            Optional<Claim.OfState<P>> start,
            List<Link<P>> links) {
        this(name, where, roundsPerPhase, any -> {}, claim -> {
            throw new ProtocolException("tolerates at " + ProtocolException.place(claim.where())
                    + " is called on a copy of the termination \"" + name + "\"; append it to spec.termination(…)");
        });
        this.start = start.orElse(null);
        this.links.addAll(links);
        this.hasGoal = true;
    }

    /** Requires the first good phase to start in a state that satisfies the claim. */
    public GoodPhases<P> from(String name, StateClaim<P> claim) {
        if (start != null || !links.isEmpty() || !pending.isEmpty()) {
            throw new ProtocolException(
                    "termination \"" + this.name + "\": from() comes once, before when() and then()");
        }
        start = new Claim.OfState<>(Claim.Kind.REACHABLE, name, List.of(), claim, Spec.caller());
        return this;
    }

    /** A condition on the next round's heard-of sets; several in a row hold together. */
    public GoodPhases<P> when(RoundPredicate<P> predicate) {
        pending.add(new Assumption<>(predicate.name(), predicate.claim(), Optional.of(predicate), Spec.caller()));
        return this;
    }

    /** A condition on the next round's heard-of sets; several in a row hold together. */
    public GoodPhases<P> when(String name, StateClaim<P> heardOf) {
        pending.add(new Assumption<>(name, heardOf, Optional.empty(), Spec.caller()));
        return this;
    }

    /**
     * The claim that holds at the end of that round; the last such claim is the goal. A name that comes again gets the
     * number of its round, as in {@code all agree (round 2)}.
     */
    public GoodPhases<P> then(String name, StateClaim<P> claim) {
        requireOpen();
        Link<P> link = new Link<>(pending, numberedIfKnown(name, links.size() + 1), claim, Spec.caller());
        reserve.accept(nameOf(link));
        links.add(link);
        hasGoal = true;
        pending.clear();
        return this;
    }

    private void requireOpen() {
        if (isOfPart) {
            throw new ProtocolException("termination \"" + this.name + "\" belongs to a part, and is extended at "
                    + ProtocolException.place(Spec.caller())
                    + "; state your own with Sequence.termination or spec.termination");
        }
        if (isReplaced) {
            throw new ProtocolException("termination \"" + this.name + "\" is extended at "
                    + ProtocolException.place(Spec.caller()) + ", after afterGoodRound; state all its rounds first");
        }
        if (times.isPresent()) {
            throw new ProtocolException(
                    "termination \"" + this.name + "\" is extended at " + ProtocolException.place(Spec.caller())
                            + ", after times(" + times.getAsInt() + "); call times once, last");
        }
    }

    /**
     * Lets the good rounds come so many times in a row. Call it after the goal. The goal, and the claims of the other rounds, are
     * made of the last time only; the verifier infers what holds before.
     *
     * <pre>{@code
     * spec.termination("all decide")
     *         .when(PerRound.uniformMoreThan(2, 3))
     *         .then("all have decided", Consensus.allDecided())
     *         .times(2);
     * }</pre>
     *
     * <p>Each time begins with a phase. If the good rounds end within a phase, the rest of that phase has no conditions.
     *
     * @param count from 1 to 64
     * @throws ProtocolException if the count is out of range, or the good rounds do not end in a goal
     * @since 0.9.0
     */
    public GoodPhases<P> times(int count) {
        requireOpen();
        if (count < 1 || count > MOST_TIMES) {
            throw new ProtocolException("termination \"" + name + "\" at " + ProtocolException.place(Spec.caller())
                    + ": times(" + count + "); good rounds come from 1 to " + MOST_TIMES + " times");
        }
        unrepeated = links();
        times = OptionalInt.of(count);
        links.clear();
        links.addAll(GoodRoundRepetition.of(unrepeated, count, roundsPerPhase));
        List<String> reserved = unrepeated.stream().map(this::nameOf).toList();
        links.stream().map(this::nameOf).filter(it -> !reserved.contains(it)).forEach(reserve);
        return this;
    }

    /**
     * Claims that the good rounds come despite so many crashes, once the live processes hear each other and all take turns
     * as coordinators. This is a further claim, which only the verifier checks. It fails if an edit makes the good rounds
     * ask for more.
     *
     * <pre>{@code
     * spec.termination("all decide")
     *         .when(PerRound.uniformMoreThan(2, 3))
     *         .then("all have decided", Consensus.allDecided())
     *         .times(2)
     *         .tolerates("fewer than n/3");
     * }</pre>
     *
     * @param crashes as the verifier prints it: "fewer than" or "at most", then a sum of numbers and of multiples of n and
     *     parameters, which may be divided by a number, as in {@code "at most f"} or {@code "fewer than (n - f)/2"}
     * @throws ProtocolException if the text has another form
     * @since 0.10.0
     */
    public GoodPhases<P> tolerates(String crashes) {
        StackTraceElement stated = Spec.caller();
        CrashBound bound = CrashBound.parse(crashes)
                .orElseThrow(() -> new ProtocolException("tolerates at " + ProtocolException.place(stated) + ": \""
                        + crashes + "\" is no bound on crashes; write it as in \"fewer than n/2\", \"at most f\" or"
                        + " \"fewer than (n - f)/2\""));
        claimCrashes.accept(new CrashClaim(name, crashes, bound, stated));
        return this;
    }

    /**
     * The argument of {@link #times(int)}, if that was called.
     *
     * @hidden
     */
    @Internal
    public OptionalInt timesStated() {
        return times;
    }

    /**
     * The largest argument of {@link #times(int)}.
     *
     * @hidden
     */
    @Internal
    public static int mostTimes() {
        return MOST_TIMES;
    }

    /**
     * A copy as it was before {@link #times(int)} and {@link Spec#afterGoodRound}.
     *
     * @hidden
     */
    @Internal
    public GoodPhases<P> once() {
        return new GoodPhases<>(name, where, roundsPerPhase, start(), unrepeated.isEmpty() ? links() : unrepeated);
    }

    /** A copy whose good rounds come so many times, without the claims of these names. */
    GoodPhases<P> restated(int count, List<String> dropped) {
        List<Link<P>> kept = GoodRoundRepetition.without(once().links(), dropped);
        return new GoodPhases<>(name, where, roundsPerPhase, start(), kept).times(count);
    }

    /**
     * Ends a good round without a claim; the verifier infers what holds after it. As in {@code
     * when(first).then().when(second).then("all have decided", goal)}.
     */
    public GoodPhases<P> then() {
        then(bare(links.size() + 1), g -> true);
        hasGoal = false;
        return this;
    }

    private String numberedIfKnown(String name, int round) {
        boolean isKnown = links.stream().anyMatch(link -> link.reached().equals(name))
                || start != null && start.name().equals(name);
        return isKnown ? name + " (round " + round + ")" : name;
    }

    static String bare(int round) {
        return "round " + round + " is over";
    }

    /** Whether the round, counted from 1, has no claim. */
    boolean isBare(int round) {
        return 1 <= round
                && round < links().size()
                && links.get(round - 1).reached().equals(bare(round));
    }

    /** A copy with a claim for that round; another specification may share this object. */
    GoodPhases<P> with(int round, String reached, StateClaim<P> claim, StackTraceElement stated) {
        GoodPhases<P> copy = new GoodPhases<>(name, where, roundsPerPhase, start(), links());
        copy.links.set(
                round - 1,
                new Link<>(links.get(round - 1).conditions(), numberedIfKnown(reached, round), claim, stated));
        copy.isOfPart = isOfPart;
        copy.unrepeated = once().links();
        copy.times = times;
        isReplaced = true;
        return copy;
    }

    /** The name used in reports. */
    public String name() {
        return name;
    }

    /** The name of one of its links in reports; no other claim has it. */
    public String nameOf(Link<P> link) {
        return name + ": " + link.reached();
    }

    /** The line that stated it. */
    public StackTraceElement where() {
        return where;
    }

    /** The restriction on the first good phase, if any. */
    public Optional<Claim.OfState<P>> start() {
        return Optional.ofNullable(start);
    }

    /** The rounds in order; at least one. */
    public List<Link<P>> links() {
        if (links.isEmpty() || !pending.isEmpty()) {
            throw new ProtocolException("termination \"" + name + "\" at " + ProtocolException.place(where)
                    + " does not end in a goal: each when(…) is followed by then(…)");
        }
        if (!hasGoal) {
            throw new ProtocolException("termination \"" + name + "\" at " + ProtocolException.place(where)
                    + " does not end in a goal: give the last then() a name and a claim");
        }
        return List.copyOf(links);
    }
}
