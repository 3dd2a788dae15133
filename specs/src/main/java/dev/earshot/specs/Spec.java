package dev.earshot.specs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Collects what is claimed of an algorithm: assumptions about communication, invariants, properties, and termination.
 *
 * <p>The assumptions tell what a timeout may do. Without any, safety holds whatever is heard (a <em>safe-always</em>
 * algorithm). With an assumption and {@link #enforce}, the runtime keeps each round open until the enforced condition
 * holds (a <em>waiting</em> algorithm). With an assumption alone, a wrong timeout is a wrong result (a
 * <em>synchronous</em> algorithm).
 *
 * @param <P> the processes
 */
public final class Spec<P> {
    /** What a timeout may do to an algorithm. */
    public enum Synchrony {
        /** Safe under any heard-of sets; timeouts touch liveness only. */
        SAFE_ALWAYS,
        /** Safe as long as no round closes before the enforced local condition holds. */
        WAITING,
        /** Safe only while the network keeps its promises. */
        SYNCHRONOUS
    }

    /** A constraint on the parameters and n, stated of any process. */
    public record Constraint<P>(String name, Condition<P> condition, StackTraceElement where) {}

    /** The condition under which one process may close a round. */
    public record Enforced<P>(String name, LocalClaim<P> claim, StackTraceElement where) {}

    /** What reports call that code throws, or does not do the same again. */
    private static final Set<String> TAKEN = Set.of("definedness", "determinism", "every operation is defined");

    private final Set<String> names = new HashSet<>();
    private final List<Constraint<P>> constraints = new ArrayList<>();
    private final List<Assumption<P>> given = new ArrayList<>();
    private final List<Assumption<P>> assumptions = new ArrayList<>();
    private final List<Claim<P>> claims = new ArrayList<>();
    private final List<GoodPhases<P>> terminations = new ArrayList<>();
    private Enforced<P> enforced;

    /** Which parameters and n are allowed: a condition on any one process, over its parameters and n(). */
    public void constrain(String name, Condition<P> condition) {
        constraints.add(new Constraint<>(unique(name), condition, caller()));
    }

    /**
     * What initial states satisfy, and so inputs: engines refuse to start runs with other ones, of which nothing is claimed.
     */
    public void given(String name, StateClaim<P> initial) {
        given.add(new Assumption<>(unique(name), initial, Optional.empty(), caller()));
    }

    /** The heard-of sets of every round satisfy the predicate. */
    public void assume(RoundPredicate<P> predicate) {
        assumptions.add(
                new Assumption<>(unique(predicate.name()), predicate.claim(), Optional.of(predicate), caller()));
    }

    /** The heard-of sets of every round satisfy the condition. */
    public void assume(String name, StateClaim<P> heardOf) {
        assumptions.add(new Assumption<>(unique(name), heardOf, Optional.empty(), caller()));
    }

    /** What the runtime waits for, whatever the timeout, before a process closes a round; it implies the assumptions. */
    public void enforce(String name, LocalClaim<P> claim) {
        if (enforced != null) {
            throw new ProtocolException("enforce \"" + name + "\" at " + ProtocolException.place(caller()) + ": \""
                    + enforced.name() + "\" is enforced already; join the two conditions with &&");
        }
        enforced = new Enforced<>(unique(name), claim, caller());
    }

    /**
     * Holds at the start of every round, or {@linkplain Invariant#after after some of them} only; inductive together with the
     * other invariants.
     */
    public Invariant invariant(String name, StateClaim<P> claim) {
        int place = claims.size();
        Claim.OfState<P> stated = ofState(Claim.Kind.INVARIANT, name, claim);
        claims.add(stated);
        return new Invariant(
                rounds -> claims.set(place, new Claim.OfState<>(stated.kind(), name, rounds, claim, stated.where())));
    }

    private Claim.OfState<P> ofState(Claim.Kind kind, String name, StateClaim<P> claim) {
        return new Claim.OfState<>(kind, unique(name), List.of(), claim, caller());
    }

    /** Holds at the start of every round; follows from the invariants. */
    public void property(String name, StateClaim<P> claim) {
        claims.add(ofState(Claim.Kind.PROPERTY, name, claim));
    }

    /** Holds of the initial state and the one at the start of any round; follows from the invariants. */
    public void property(String name, PairClaim<P> initialAndNow) {
        claims.add(new Claim.OfPair<>(Claim.Kind.PROPERTY, unique(name), initialAndNow, caller()));
    }

    /**
     * Holds of the initial state and the one at the start of every round; inductive together with the other
     * invariants.
     */
    public void invariant(String name, PairClaim<P> initialAndNow) {
        claims.add(new Claim.OfPair<>(Claim.Kind.INVARIANT, unique(name), initialAndNow, caller()));
    }

    /** Holds of the states before and after every round. */
    public void step(String name, PairClaim<P> beforeAndAfter) {
        claims.add(new Claim.OfPair<>(Claim.Kind.STEP, unique(name), beforeAndAfter, caller()));
    }

    /** Holds in some state of some run; a specification with such a claim cannot be true of nothing. */
    public void reachable(String name, StateClaim<P> claim) {
        claims.add(ofState(Claim.Kind.REACHABLE, name, claim));
    }

    /** Termination as good phases. */
    public GoodPhases<P> termination(String name) {
        GoodPhases<P> phases = new GoodPhases<>(unique(name), caller());
        terminations.add(phases);
        return phases;
    }

    /**
     * States what another specification states, as far as the names are wanted: constraints, assumptions, claims and terminations.
     * Each keeps the line where it was stated first.
     *
     * @throws ProtocolException if a name is in use here, or both specifications enforce something
     */
    public void include(Spec<P> other, Predicate<String> wanted) {
        include(other.constraints, Constraint::name, wanted, constraints);
        include(other.given, Assumption::name, wanted, given);
        include(other.assumptions, Assumption::name, wanted, assumptions);
        include(other.claims, Claim::name, wanted, claims);
        include(other.terminations, GoodPhases::name, wanted, terminations);
        other.enforced().filter(it -> wanted.test(it.name())).ifPresent(it -> {
            enforce(it.name(), it.claim());
            enforced = it;
        });
    }

    private <T> void include(List<T> stated, Function<T, String> name, Predicate<String> wanted, List<T> into) {
        for (T each : stated) {
            if (wanted.test(name.apply(each))) {
                unique(name.apply(each));
                into.add(each);
            }
        }
    }

    private String unique(String name) {
        if (TAKEN.contains(name)) {
            throw new ProtocolException("the name \"" + name + "\" at " + ProtocolException.place(caller())
                    + " is what reports call something that is asked of every algorithm; choose another one");
        }
        if (!names.add(name)) {
            throw new ProtocolException(
                    "the name \"" + name + "\" is used twice in one specification, the second time at "
                            + ProtocolException.place(caller()) + "; reports tell claims apart by name");
        }
        return name;
    }

    /** The line of the author's code that called, directly or through this package. */
    static StackTraceElement caller() {
        return StackWalker.getInstance()
                .walk(frames -> frames.filter(frame -> {
                            String name = frame.getClassName();
                            return !name.equals(Spec.class.getName())
                                    && !name.equals(GoodPhases.class.getName())
                                    && !name.equals(Consensus.class.getName());
                        })
                        .findFirst()
                        .orElseThrow())
                .toStackTraceElement();
    }

    /** The constraints on parameters, in the order stated. */
    public List<Constraint<P>> constraints() {
        return List.copyOf(constraints);
    }

    /** What initial states satisfy, in the order stated. */
    public List<Assumption<P>> given() {
        return List.copyOf(given);
    }

    /** The assumptions on every round, in the order stated. */
    public List<Assumption<P>> assumptions() {
        return List.copyOf(assumptions);
    }

    /** What the runtime enforces, if anything. */
    public Optional<Enforced<P>> enforced() {
        return Optional.ofNullable(enforced);
    }

    /** Invariants, properties, steps and reachable claims, in the order stated. */
    public List<Claim<P>> claims() {
        return List.copyOf(claims);
    }

    /** The good phases, in the order stated. */
    public List<GoodPhases<P>> terminations() {
        return List.copyOf(terminations);
    }

    /**
     * Whether it is claimed that all that is put out is the same, whoever puts it out and when: then an outcome may be
     * passed on to those that have none yet.
     */
    public boolean agreesOnOutput() {
        boolean agree = claims.stream()
                .anyMatch(claim -> claim instanceof Claim.OfState<P> state
                        && state.kind() != Claim.Kind.REACHABLE
                        && state.after().isEmpty()
                        && state.claim() instanceof Consensus.Agreement);
        boolean stay = claims.stream()
                .anyMatch(claim -> claim instanceof Claim.OfPair<P> pair
                        && pair.kind() == Claim.Kind.STEP
                        && pair.claim() instanceof Consensus.Irrevocability);
        return agree && stay;
    }

    /** What a timeout may do, told by the assumptions. */
    public Synchrony synchrony() {
        if (assumptions.isEmpty()) {
            return Synchrony.SAFE_ALWAYS;
        }
        return enforced == null ? Synchrony.SYNCHRONOUS : Synchrony.WAITING;
    }

    /**
     * One named claim of a specification, with the place where it was stated.
     *
     * @param <P> the processes
     */
    public sealed interface Claim<P> {
        /** What the claim is called in reports; unique in its specification. */
        String name();

        /** What kind of claim it is. */
        Kind kind();

        /** The line that stated it. */
        StackTraceElement where();

        /** When a claim is to hold. */
        enum Kind {
            /** At the start of every round, or after one round of each phase; inductive together with the others. */
            INVARIANT,
            /** At the start of every round; follows from the invariants. */
            PROPERTY,
            /** Across every round, from its start to the start of the next. */
            STEP,
            /** In some state of some run: the guard against claims that hold of nothing. */
            REACHABLE
        }

        /**
         * A claim about one state.
         *
         * @param after the rounds after which it holds; none if it holds at the start of every round. After the last round of a
         *     phase is the start of a phase, the initial state included.
         */
        record OfState<P>(Kind kind, String name, List<Class<?>> after, StateClaim<P> claim, StackTraceElement where)
                implements Claim<P> {}

        /** A claim about two states: the initial one and any later one (PROPERTY), or those around a round (STEP). */
        record OfPair<P>(Kind kind, String name, PairClaim<P> claim, StackTraceElement where) implements Claim<P> {}
    }

    /**
     * A condition on the heard-of sets of one round, or on the initial state, with the place where it was stated.
     *
     * @param named the named predicate, which can generate heard-of sets, unless the condition is a plain lambda
     * @param <P> the processes
     */
    public record Assumption<P>(
            String name, StateClaim<P> claim, Optional<RoundPredicate<P>> named, StackTraceElement where) {}

    /** An invariant that was just stated: it holds at the start of every round, unless it is said after which. */
    public static final class Invariant {
        private final Consumer<List<Class<?>>> holds;

        Invariant(Consumer<List<Class<?>>> holds) {
            this.holds = holds;
        }

        /**
         * Says that it holds after each execution of these rounds only, at the start of the next one. After the last round of a
         * phase is the start of a phase, and so the initial state too. The class of a round of a generic algorithm is written
         * with the algorithm's name: {@code LastVoting.Decide.class}.
         */
        public void after(Class<?> round, Class<?>... more) {
            List<Class<?>> rounds = new ArrayList<>(List.of(more));
            rounds.add(0, round);
            holds.accept(rounds);
        }
    }
}
