package dev.earshot.specs;

import dev.earshot.specs.api.Internal;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects what is claimed of an algorithm: assumptions about communication, invariants, properties, and termination.
 *
 * <p>The assumptions determine how a timeout can affect the algorithm. Without any, safety holds whatever is heard (a
 * <em>safe-always</em> algorithm). With an assumption and {@link #enforce}, the runtime keeps each round open until the
 * enforced condition holds (a <em>waiting</em> algorithm). With an assumption alone, a wrong timeout can cause a wrong
 * result (a <em>synchronous</em> algorithm).
 *
 * @param <P> the processes
 */
public final class Spec<P> {
    /** What a timeout may do to an algorithm. */
    public enum Synchrony {
        /** Safe under any heard-of sets; timeouts affect liveness only. */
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

    /** The names that reports reserve for exceptions and for nondeterministic code. */
    private static final Set<String> TAKEN = Set.of("definedness", "determinism", "every operation is defined");

    final Set<String> names = new HashSet<>();
    final List<Constraint<P>> constraints = new ArrayList<>();
    final List<Assumption<P>> given = new ArrayList<>();
    final List<Assumption<P>> assumptions = new ArrayList<>();
    final List<Claim<P>> claims = new ArrayList<>();
    final List<GoodPhases<P>> terminations = new ArrayList<>();
    final Set<String> lemmas = new HashSet<>();
    final List<Guide<P>> guides = new ArrayList<>();
    /** The assumptions of a part that enforces nothing, beside one that does. */
    final Set<String> unawaited = new HashSet<>();

    final StatementLog log = new StatementLog();

    final List<Class<?>> phase;
    final RoundOrder order;
    Enforced<P> enforced;
    /** Null unless the author has allowed or forbidden telling. */
    TellingStatement telling;

    private boolean outputsChange;
    /** Null unless the author has stated {@link #decidesByMajority}. */
    private MajorityClaim majority;

    private final List<CrashClaim> crashClaims = new ArrayList<>();

    /** An empty specification of an algorithm whose phase has rounds of these classes, in order. */
    public Spec(List<Class<?>> phase) {
        this(phase, new RoundOrder(0, phase.size()));
    }

    /**
     * An empty specification of an algorithm with these opening rounds and rounds of a phase.
     *
     * @hidden
     */
    @Internal
    public Spec(List<Class<?>> rounds, RoundOrder order) {
        this.phase = List.copyOf(rounds);
        this.order = order;
    }

    /** Which parameters and n are allowed: a condition on any one process, over its parameters and n(). */
    public void constrain(String name, Condition<P> condition) {
        constraints.add(new Constraint<>(unique(name), condition, caller()));
    }

    /**
     * A condition on initial states, and so on inputs. Nothing is claimed for other inputs, and engines refuse them.
     */
    public void given(String name, StateClaim<P> initial) {
        given.add(new Assumption<>(unique(name), initial, Optional.empty(), caller()));
    }

    /** The heard-of sets of every round satisfy the predicate, or {@linkplain EveryRound#in those of some rounds}. */
    public EveryRound assume(RoundPredicate<P> predicate) {
        return assume(new Assumption<>(unique(predicate.name()), predicate.claim(), Optional.of(predicate), caller()));
    }

    /** The heard-of sets of every round satisfy the condition, or {@linkplain EveryRound#in those of some rounds}. */
    public EveryRound assume(String name, StateClaim<P> heardOf) {
        return assume(new Assumption<>(unique(name), heardOf, Optional.empty(), caller()));
    }

    /** The rounds become a part of the name, as verdicts name what they assume. */
    private EveryRound assume(Assumption<P> stated) {
        int place = assumptions.size();
        assumptions.add(stated);
        return new EveryRound(rounds -> {
            List<Boolean> places =
                    phase.stream().map(ofPhase(stated.name(), rounds)::contains).toList();
            String name = rounds.stream()
                    .map(Class::getSimpleName)
                    .collect(Collectors.joining(" and ", stated.name() + " in ", ""));
            names.remove(assumptions.get(place).name());
            assumptions.set(
                    place,
                    new Assumption<>(
                            unique(name), stated.claim(), stated.named(), stated.where(), places, order.opening()));
        });
    }

    private List<Class<?>> ofPhase(String name, List<Class<?>> rounds) {
        for (Class<?> round : rounds) {
            if (!phase.contains(round)) {
                throw new ProtocolException("\"" + name + "\" is assumed in " + round.getName()
                        + ", which is not a round of this algorithm; its rounds are "
                        + phase.stream().map(Class::getSimpleName).toList());
            }
        }
        return rounds;
    }

    /**
     * A condition that the runtime waits for before a process closes a round, whatever the timeout. It must imply the
     * assumptions, given those that only limit what is altered.
     */
    public void enforce(String name, LocalClaim<P> claim) {
        if (enforced != null) {
            throw new ProtocolException("enforce \"" + name + "\" at " + ProtocolException.place(caller()) + ": \""
                    + enforced.name() + "\" is enforced already; join the two conditions with &&");
        }
        enforced = new Enforced<>(unique(name), claim, caller());
    }

    /**
     * Holds at the start of every round, or {@linkplain Invariant#after after some of them} only; inductive together
     * with the other invariants.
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
        ofPair(Claim.Kind.PROPERTY, name, initialAndNow);
    }

    /**
     * Holds of the initial state and the one at the start of every round; inductive together with the other
     * invariants.
     */
    public Invariant invariant(String name, PairClaim<P> initialAndNow) {
        return new Invariant(ofPair(Claim.Kind.INVARIANT, name, initialAndNow));
    }

    /** Holds of the states before and after every round, or {@linkplain EveryRound#in some rounds}. */
    public EveryRound step(String name, PairClaim<P> beforeAndAfter) {
        return new EveryRound(ofPair(Claim.Kind.STEP, name, beforeAndAfter));
    }

    /**
     * A step claim that the other proofs about the same round may use. It is proved from the invariants at the start of
     * the round and from the lemmas stated before it. Name its round with {@link EveryRound#in}.
     */
    public EveryRound lemma(String name, PairClaim<P> beforeAndAfter) {
        EveryRound stated = step(name, beforeAndAfter);
        lemmas.add(name);
        return stated;
    }

    /**
     * Guides the proof of a claim, as in {@code spec.proof("agreement").using("votes agree")}. Guidance is never taken
     * on trust, and only the verifier reads it.
     *
     * @param claim the name of a claim, an assumption, a termination or one of its rounds, as reports print it
     */
    public Proof<P> proof(String claim) {
        log.record(null);
        return new Proof<>(claim, guides::add);
    }

    /** States the claim, and returns a callback that restricts it to some rounds. */
    private Consumer<List<Class<?>>> ofPair(Claim.Kind kind, String name, PairClaim<P> claim) {
        int place = claims.size();
        StackTraceElement where = caller();
        claims.add(new Claim.OfPair<>(kind, unique(name), List.of(), claim, where));
        return rounds -> claims.set(place, new Claim.OfPair<>(kind, name, rounds, claim, where));
    }

    /** Holds in some state of some run; a specification with such a claim cannot be vacuously true. */
    public void reachable(String name, StateClaim<P> claim) {
        claims.add(ofState(Claim.Kind.REACHABLE, name, claim));
    }

    /**
     * Claims that no process computes a result until more than half of all processes have sent a message. The claim is
     * also about the inputs and heard-of sets that {@link #given} and {@link #assume} exclude; only what is {@linkplain
     * #enforce enforced} counts. It is false wherever a process can decide alone, as on an abort in two-phase commit. Only
     * the verifier proves it.
     *
     * <p>Deployed members rely on it: an instance that a majority has not started has no result, so a read of it needs
     * no answer from the others. A sequence does not inherit the claim from its parts. Stating it again changes nothing.
     *
     * @since 0.10.0
     */
    public void decidesByMajority() {
        log.record(MajorityClaim.NAME);
        claimMajority(new MajorityClaim(caller()));
    }

    private void claimMajority(MajorityClaim claim) {
        if (majority == null) {
            reserve(MajorityClaim.NAME);
            majority = claim;
        }
    }

    /**
     * Whether {@link #decidesByMajority} is claimed.
     *
     * @hidden
     */
    @Internal
    public boolean claimsMajority() {
        return majority != null;
    }

    /**
     * The call of {@link #decidesByMajority}, if there is one.
     *
     * @hidden
     */
    @Internal
    public Optional<MajorityClaim> majorityClaim() {
        return Optional.ofNullable(majority);
    }

    /**
     * Lets a process that has no result take that of another process. Every claim must then hold of such a <em>told</em>
     * result too. This also claims {@link Consensus#agreement()} and {@link Consensus#irrevocability()}, unless both are
     * stated already. State it after the claims.
     *
     * <p>Without this statement and {@link #forbidTelling}, results are told if they are the decisions of a
     * {@link DecidingProcess}, those two claims are stated, and a few fixed runs show no claim that a told result breaks.
     * A told result bypasses an {@code output()} of your own, with its conditions and its fields, so that needs this
     * statement. Among liars no result is told, with or without it.
     *
     * <pre>{@code
     * spec.invariant("a decision is held", g -> g.forAll(p -> !p.decided() || p.decided(p.x)));
     * spec.allowTelling("a decision is held");
     * }</pre>
     *
     * @param except the names of claims that are made only of the results that processes compute themselves; those
     *     of several calls add up
     * @throws ProtocolException if no claim so far has such a name
     * @since 0.7.0
     */
    public void allowTelling(String... except) {
        for (String name : except) {
            if (claims.stream().noneMatch(claim -> claim.name().equals(name))
                    && terminations.stream().noneMatch(phases -> phases.name().equals(name))) {
                throw new ProtocolException("allowTelling at " + ProtocolException.place(caller())
                        + ": no claim so far has the name \"" + name + "\"; state the claims first");
            }
        }
        if (!agreesOnOutput()) {
            claimAgreement(this);
        }
        Set<String> excepted = new LinkedHashSet<>(telling == null ? List.of() : telling.excepted());
        excepted.addAll(List.of(except));
        log.record(null);
        telling = new TellingStatement(true, List.copyOf(excepted));
    }

    /** Only the specification of a process is ever run. */
    @SuppressWarnings("unchecked")
    private static void claimAgreement(Spec<?> spec) {
        Spec<RoundProcess<?, ?>> ofProcess = (Spec<RoundProcess<?, ?>>) spec;
        ofProcess.property("told results agree", Consensus.agreement());
        ofProcess.step("told results are irrevocable", Consensus.irrevocability());
    }

    /**
     * Lets a process have no result but its own output. A process that has decided then takes part in further rounds
     * for as long as another needs it. Of several statements on telling, the last one counts.
     *
     * @see #allowTelling
     * @since 0.7.0
     */
    public void forbidTelling() {
        log.record(null);
        telling = new TellingStatement(false, List.of());
    }

    /**
     * Says that a process may change or withdraw its output, as the holder of a lock does. The claims are then about the
     * present outputs and not about results, which are first outputs, and each verdict says so. Nobody is told a result,
     * and {@link Consensus#agreement()} cannot be claimed.
     *
     * @since 0.11.0
     */
    public void allowChangingOutputs() {
        log.record(null);
        outputsChange = true;
    }

    /**
     * Whether {@link #allowChangingOutputs} is stated.
     *
     * @hidden
     */
    @Internal
    public boolean allowsChangingOutputs() {
        return outputsChange;
    }

    /**
     * Says that the claims in a class, and in the classes within it, are not meant to be checked. Every method that takes
     * the algorithm's {@code Spec} must state something or be left out; otherwise whatever checks claims refuses the
     * algorithm. What has been stated stays stated, and reports list what is left out.
     *
     * <p>A subclass of {@code Vote} that replaces its claims states {@code spec.leaveOut(Vote.Claims.class)}.
     *
     * @since 0.10.0
     */
    public void leaveOut(Class<?> holder) {
        leaveOut(holder.getName());
    }

    /**
     * The same for one method or constant, or for a class that this code cannot access.
     *
     * @param name the qualified name, as in {@code "votes.Vote.Claims.liveness"}; it covers all overloads
     * @since 0.10.0
     */
    public void leaveOut(String name) {
        log.leaveOut(Objects.requireNonNull(name, "the name of what is left out"));
    }

    /**
     * What the author has stated on telling, if anything.
     *
     * @hidden
     */
    @Internal
    public Optional<TellingStatement> telling() {
        return Optional.ofNullable(telling);
    }

    /** Termination as good phases. */
    public GoodPhases<P> termination(String name) {
        GoodPhases<P> phases =
                new GoodPhases<>(unique(name), caller(), roundsPerPhase(), this::unique, this::claimCrashes);
        terminations.add(phases);
        return phases;
    }

    private void claimCrashes(CrashClaim claim) {
        unique(claim.name());
        crashClaims.add(claim);
    }

    /**
     * The calls of {@link GoodPhases#tolerates}, in the order stated.
     *
     * @hidden
     */
    @Internal
    public List<CrashClaim> crashClaims() {
        return List.copyOf(crashClaims);
    }

    /** A specification that only collects claims has no rounds. */
    int roundsPerPhase() {
        return phase.isEmpty() ? 1 : order.perPhase();
    }

    /**
     * Changes a termination as an author would who lets its good rounds come {@linkplain GoodPhases#times so many times}.
     *
     * @param dropped the claims of good rounds that a bare {@code then()} replaces
     * @hidden
     */
    @Internal
    public void restate(String termination, int times, List<String> dropped) {
        terminations.replaceAll(it -> it.name().equals(termination) ? it.restated(times, dropped) : it);
    }

    /**
     * States what holds after a good round that an earlier termination ends with a bare {@code then()}. The verifier
     * prints what it infers for such a round in this form.
     *
     * <pre>{@code
     * spec.termination("ends").when(PerRound.complete()).then().then("all have decided", Consensus.allDecided());
     * spec.afterGoodRound("ends", 1, "one value", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))));
     * }</pre>
     *
     * @param round counted from 1
     * @throws ProtocolException if there is no such termination or round, or the round has a claim already
     * @since 0.6.0
     */
    public void afterGoodRound(String termination, int round, String name, StateClaim<P> claim) {
        StackTraceElement where = caller();
        GoodPhases<P> stated = terminations.stream()
                .filter(it -> it.name().equals(termination) && it.isBare(round))
                .findFirst()
                .orElseThrow(() -> new ProtocolException("afterGoodRound at " + ProtocolException.place(where)
                        + ": no termination \"" + termination + "\" so far ends its round " + round
                        + " with a bare then(); state the termination first, and count its rounds from 1"));
        GoodPhases<P> filled = stated.with(round, name, claim, where);
        unique(filled.nameOf(filled.links().get(round - 1)));
        terminations.set(terminations.indexOf(stated), filled);
    }

    /**
     * Copies the constraints, assumptions, claims and terminations of another specification whose names pass the
     * filter, with their guidance. Each keeps the line where it was stated first. What it states on telling is copied too,
     * unless this specification has a statement of its own, and so is {@link #allowChangingOutputs}.
     *
     * @throws ProtocolException if a name is in use here, or both specifications enforce something
     */
    public void include(Spec<P> other, Predicate<String> wanted) {
        include(other.constraints, Constraint::name, wanted, constraints);
        include(other.given, Assumption::name, wanted, given);
        include(other.assumptions, Assumption::name, wanted, assumptions);
        include(other.claims, Claim::name, wanted, claims);
        int known = terminations.size();
        include(other.terminations, GoodPhases::name, wanted, terminations);
        for (GoodPhases<P> phases : terminations.subList(known, terminations.size())) {
            phases.links().forEach(link -> reserve(phases.nameOf(link)));
        }
        include(
                other.crashClaims.stream()
                        .filter(it -> wanted.test(it.termination()))
                        .toList(),
                CrashClaim::name,
                wanted,
                crashClaims);
        other.enforced().filter(it -> wanted.test(it.name())).ifPresent(it -> {
            enforce(it.name(), it.claim());
            enforced = it;
        });
        other.majorityClaim().filter(any -> wanted.test(MajorityClaim.NAME)).ifPresent(this::claimMajority);
        if (telling == null && other.telling != null) {
            telling = new TellingStatement(
                    other.telling.isAllowed(),
                    other.telling.excepted().stream().filter(wanted).toList());
        }
        outputsChange |= other.outputsChange;
        log.include(other.log, names::contains);
        other.unawaited.stream().filter(wanted).forEach(unawaited::add);
        other.lemmas.stream().filter(wanted).forEach(lemmas::add);
        // a name that the other specification lacks stays, so that the verifier still reports it
        Predicate<String> stays = name -> names.contains(name) || !other.names.contains(name);
        for (Guide<P> guide : other.guides) {
            if (stays.test(guide.claim())) {
                guides.add(
                        guide instanceof Guide.Using<P> using
                                ? new Guide.Using<>(
                                        using.claim(),
                                        using.names().stream().filter(stays).toList(),
                                        using.where())
                                : guide);
            }
        }
    }

    /**
     * States all that the specification nested in a superclass or interface states, even if that is not accessible.
     *
     * <p>A subclass of {@code Vote} that adds to its claims states {@code spec.include(Vote.class)}.
     *
     * @throws ProtocolException unless the type has one nested specification, with a constructor without parameters
     * @since 0.10.0
     */
    @SuppressWarnings("unchecked")
    public void include(Class<? super P> supertype) {
        List<Class<?>> nested = Stream.of(supertype.getDeclaredClasses())
                .filter(Specification.class::isAssignableFrom)
                .toList();
        String statement = "include at " + ProtocolException.place(caller()) + ": ";
        if (nested.size() != 1) {
            throw new ProtocolException(statement + supertype.getName() + " has " + nested.size()
                    + " nested specifications; name a class that has one, or pass the specification itself");
        }
        try {
            Constructor<?> constructor = nested.get(0).getDeclaredConstructor();
            constructor.setAccessible(true);
            include((Specification<P>) constructor.newInstance());
        } catch (ReflectiveOperationException e) {
            throw new ProtocolException(
                    statement + nested.get(0).getName() + " cannot be made without arguments; pass an instance of it",
                    e);
        }
    }

    /**
     * States all that another specification states, which may be about a supertype of the processes. Telling that is
     * forbidden here stays forbidden.
     *
     * @since 0.10.0
     */
    @SuppressWarnings("unchecked")
    public void include(Specification<? super P> other) {
        TellingStatement own = telling;
        // its claims only read processes, and each P is one of those that it expects
        ((Specification<P>) other).specify(this);
        if (own != null && !own.isAllowed()) {
            telling = own;
        }
    }

    private <T> void include(List<T> stated, Function<T, String> name, Predicate<String> wanted, List<T> into) {
        for (T each : stated) {
            if (wanted.test(name.apply(each))) {
                reserve(name.apply(each));
                into.add(each);
            }
        }
    }

    /**
     * Whether something that is stated has this name.
     *
     * @hidden
     */
    @Internal
    public boolean hasName(String name) {
        return names.contains(name);
    }

    /** Takes the name for a statement of the running methods. */
    private String unique(String name) {
        log.record(name);
        return reserve(name);
    }

    private String reserve(String name) {
        if (TAKEN.contains(name)) {
            throw new ProtocolException("the name \"" + name + "\" at " + ProtocolException.place(caller())
                    + " is reserved for a built-in check; choose another one");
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
                                    && !name.equals(Proof.class.getName())
                                    && !name.equals(SequenceSpecBuilder.class.getName())
                                    && !name.equals(Spec.class.getPackageName() + ".sequence.Sequence")
                                    && !name.equals(GoodPhases.class.getName())
                                    && !name.equals(Ballots.class.getName())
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

    /** The conditions on initial states, in the order stated. */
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

    /** Invariants, properties, steps and reachable claims, in the order stated. Lemmas are among the steps. */
    public List<Claim<P>> claims() {
        return List.copyOf(claims);
    }

    /** Whether the step claim of this name was stated as a lemma. */
    public boolean isLemma(String name) {
        return lemmas.contains(name);
    }

    /** The guidance for proofs, in the order stated. */
    public List<Guide<P>> guides() {
        return List.copyOf(guides);
    }

    /** The good phases, in the order stated. */
    public List<GoodPhases<P>> terminations() {
        return List.copyOf(terminations);
    }

    /**
     * Whether the specification claims that all outputs are equal, at all processes and at all times. Only then may an
     * output be {@linkplain #allowTelling told} to processes that have none yet.
     */
    public boolean agreesOnOutput() {
        boolean stay = claims.stream()
                .anyMatch(claim -> claim instanceof Claim.OfPair<P> pair
                        && pair.kind() == Claim.Kind.STEP
                        && pair.after().isEmpty()
                        && pair.claim() instanceof Consensus.Irrevocability);
        return stay && !agreements().isEmpty();
    }

    /**
     * The names of the claims that are {@link Consensus#agreement()} in all states.
     *
     * @hidden
     */
    @Internal
    public List<String> agreements() {
        return claims.stream()
                .filter(claim -> claim instanceof Claim.OfState<P> state
                        && state.kind() != Claim.Kind.REACHABLE
                        && state.after().isEmpty()
                        && state.claim() instanceof Consensus.Agreement)
                .map(Claim::name)
                .toList();
    }

    /** The synchrony class of the algorithm, derived from the assumptions. */
    public Synchrony synchrony() {
        if (assumptions.stream().allMatch(Assumption::toleratesLoss)) {
            return Synchrony.SAFE_ALWAYS;
        }
        return enforced == null || !unawaited.isEmpty() ? Synchrony.SYNCHRONOUS : Synchrony.WAITING;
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

        /**
         * The rounds after which the claim is checked; empty if it is checked in every state. The end of the last round
         * of a phase is the start of a phase, the initial state included.
         */
        List<Class<?>> after();

        /** When a claim must hold. */
        enum Kind {
            /** At the start of every round, or after one round of each phase; inductive together with the others. */
            INVARIANT,
            /** At the start of every round; follows from the invariants. */
            PROPERTY,
            /** Across every round, from its start to the start of the next. */
            STEP,
            /** In some state of some run: the guard against vacuous claims. */
            REACHABLE
        }

        /** A claim about one state. */
        record OfState<P>(Kind kind, String name, List<Class<?>> after, StateClaim<P> claim, StackTraceElement where)
                implements Claim<P> {}

        /** A claim about two states: the initial one and any later one (PROPERTY), or those around a round (STEP). */
        record OfPair<P>(Kind kind, String name, List<Class<?>> after, PairClaim<P> claim, StackTraceElement where)
                implements Claim<P> {}
    }

    /**
     * A condition on the heard-of sets of one round, or on the initial state, with the place where it was stated.
     *
     * @param named the named predicate, which can generate heard-of sets, unless the condition is a plain lambda
     * @param rounds for each round of a phase, whether it applies there; one entry stands for all rounds. A copy of the
     *     list does not know which rounds are opening rounds.
     * @param opening how many of the {@code rounds} run only once, before the phases
     * @param <P> the processes
     */
    public record Assumption<P>(
            String name,
            StateClaim<P> claim,
            Optional<RoundPredicate<P>> named,
            StackTraceElement where,
            List<Boolean> rounds,
            int opening) {
        /** One that applies in every round. */
        public Assumption(
                String name, StateClaim<P> claim, Optional<RoundPredicate<P>> named, StackTraceElement where) {
            this(name, claim, named, where, List.of(true), 0);
        }

        /** Whether it applies to this round, counted from 0 through all phases. */
        public boolean appliesIn(int round) {
            return rounds.get(new RoundOrder(opening, rounds.size() - opening).place(round));
        }

        /** Whether it only limits what is altered, so that no timeout can break it and no waiting can keep it. */
        public boolean toleratesLoss() {
            return named.filter(RoundPredicate::toleratesLoss).isPresent();
        }

        /** Whether it allows the round that starts in this state. */
        public boolean allows(Global<P> hearing) {
            return !appliesIn(hearing.round()) || claim.holds(hearing);
        }
    }

    /** A condition on one process of a global state. */
    @FunctionalInterface
    public interface Choice<P> extends Serializable {
        /** Whether it holds of q. */
        boolean holds(Global<P> g, P q);
    }

    /** A condition on two processes of a global state. */
    @FunctionalInterface
    public interface Relation<P> extends Serializable {
        /** Whether it holds of p and q. */
        boolean holds(Global<P> g, P p, P q);
    }

    /**
     * Takes the guidance for the proof of one claim.
     *
     * @param <P> the processes
     */
    public static final class Proof<P> {
        private final String claim;
        private final Consumer<Guide<P>> guides;

        Proof(String claim, Consumer<Guide<P>> guides) {
            this.claim = Objects.requireNonNull(claim, "the name of the claim");
            this.guides = guides;
        }

        /**
         * Leaves all other stated invariants and lemmas out of the proof. An invariant still assumes itself at the start
         * of the round. Several calls add up.
         */
        public Proof<P> using(String... invariantsAndLemmas) {
            guides.accept(new Guide.Using<>(claim, List.of(invariantsAndLemmas), caller()));
            return this;
        }

        /**
         * Says which process to take for the outermost {@code exists} or {@code existsValue} of the claim: any that
         * satisfies the condition. The condition is about the state that the claim is about; for a step claim or a
         * lemma, the one before the round.
         */
        public Proof<P> witness(Choice<P> chosen) {
            guides.accept(new Guide.Witness<>(claim, chosen, caller()));
            return this;
        }

        /** The same where the choice of q depends on p, the process of the nearest {@code forAll} around it. */
        public Proof<P> witness(Relation<P> chosen) {
            guides.accept(new Guide.WitnessForEach<>(claim, chosen, caller()));
            return this;
        }

        /**
         * Gives heard-of sets that satisfy the assumption, or the conditions of the good rounds, and so show that these
         * are possible: p hears of q, unaltered, exactly if the relation holds.
         */
        public Proof<P> heardOf(Relation<P> hears) {
            guides.accept(new Guide.HeardOf<>(claim, hears, caller()));
            return this;
        }
    }

    /**
     * One call of a method of {@link Proof}, as the verifier reads it.
     *
     * @param <P> the processes
     */
    public sealed interface Guide<P> {
        /** The name of the claim whose proof it guides. */
        String claim();

        /** The line that stated it. */
        StackTraceElement where();

        /** A call of {@link Proof#using}. */
        record Using<P>(String claim, List<String> names, StackTraceElement where) implements Guide<P> {
            /** Copies the list. */
            public Using {
                names = List.copyOf(names);
            }
        }

        /** A call of {@link Proof#witness(Choice)}. */
        record Witness<P>(String claim, Choice<P> chosen, StackTraceElement where) implements Guide<P> {}

        /** A call of {@link Proof#witness(Relation)}. */
        record WitnessForEach<P>(String claim, Relation<P> chosen, StackTraceElement where) implements Guide<P> {}

        /** A call of {@link Proof#heardOf}. */
        record HeardOf<P>(String claim, Relation<P> hears, StackTraceElement where) implements Guide<P> {}
    }

    /** An assumption, a step claim or a lemma that was just stated. It applies to every round unless it is restricted. */
    public static final class EveryRound {
        private final Consumer<List<Class<?>>> restrict;
        private final Set<Class<?>> named = new LinkedHashSet<>();

        EveryRound(Consumer<List<Class<?>>> restrict) {
            this.restrict = restrict;
        }

        /** Restricts it to these rounds, as in {@code spec.assume(PerRound.noSplit()).in(Vote.class)}. Calls add up. */
        public void in(Class<?> round, Class<?>... more) {
            restrict.accept(added(named, round, more));
        }
    }

    private static List<Class<?>> added(Set<Class<?>> named, Class<?> first, Class<?>... more) {
        named.add(first);
        named.addAll(List.of(more));
        return List.copyOf(named);
    }

    /** An invariant that was just stated. It holds at the start of every round unless it is restricted. */
    public static final class Invariant {
        private final Consumer<List<Class<?>>> holds;
        private final Set<Class<?>> named = new LinkedHashSet<>();

        Invariant(Consumer<List<Class<?>>> holds) {
            this.holds = holds;
        }

        /**
         * Says that it holds after each execution of these rounds only, at the start of the next one. The state after
         * the last round of a phase starts the next phase, so naming that round also covers the initial state. In a
         * generic algorithm, qualify the round with the algorithm's name: {@code LastVoting.Decide.class}. Calls add up.
         */
        public void after(Class<?> round, Class<?>... more) {
            holds.accept(added(named, round, more));
        }
    }
}
