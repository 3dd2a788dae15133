package dev.earshot.verifier.prove.obligation.results;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.GuidedClaim.At;
import dev.earshot.verifier.logic.transition.GuidedClaim.Kind;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tautology;
import dev.earshot.verifier.logic.transition.Vocabulary.FoundNames;
import dev.earshot.verifier.prove.obligation.Premises;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Proves what proved claims imply for the results of a run. */
public final class ResultProofs {
    /** Answers whether a sequent is valid; false where that is not known. */
    public interface Solver {
        /** With the cheapest attempts only. */
        boolean provesAtOnce(Sequent sequent);

        /** With the usual effort, after a search for small counterexamples. */
        boolean proves(Sequent sequent);
    }

    /** A condition that follows within so many cases needs no solver. */
    private static final int CASES = 64;

    private final RoundSystem system;
    private final OutputReading output;
    private final Solver solver;
    private final Premises premises;
    private final Corollaries corollaries;
    private final ToldView view;
    private final LaggingReads lagging;
    private final Map<String, List<Obligation>> obligations = new HashMap<>();
    private final IdentityHashMap<Obligation, Boolean> alone = new IdentityHashMap<>();

    /**
     * For a system whose invariants are proved if any of its claims is.
     *
     * @param isProved whether the claim of this name is proved of the lock-step runs
     */
    public ResultProofs(RoundSystem system, OutputReading output, Predicate<String> isProved, Solver solver) {
        this.system = system;
        this.output = output;
        this.solver = solver;
        this.premises = new Premises(system);
        this.corollaries = new Corollaries(system, output, isProved, solver);
        this.view = new ToldView(system, output);
        this.lagging = new LaggingReads(system, output);
    }

    /** Whether the claim reads something that telling changes. */
    public boolean readsResults(String claim) {
        return !obligations(claim).isEmpty();
    }

    private boolean holdsInEachStep(GuidedClaim step) {
        return step.at().stream()
                .allMatch(at -> at.formula().equals(Literal.TRUE)
                        || corollaries.holdsAcross(at.round(), List.of(), new Labelled(step.name(), at.formula())));
    }

    /**
     * Whether a proved claim is proved of told results too.
     *
     * @param isBroken searches a run against that; it is asked before the inductions, which take long to fail
     */
    public boolean holdsIfTold(String claim, BooleanSupplier isBroken) {
        List<Obligation> open = obligations(claim).stream()
                .dropWhile(it -> isValid(it, List.of()))
                .toList();
        return open.isEmpty()
                || (!isBroken.getAsBoolean() && (outputsAppearTogether() || followByInduction(claim, open)));
    }

    /**
     * The claim as it reads if all processes without a result are told, for the search for invariants. That is the worst case
     * of most claims. It only guides the search, and {@link #holdsIfTold} still covers every set of told processes.
     */
    public GuidedClaim ifAllAreTold(String claim) {
        Map<Integer, Term> byRound = new TreeMap<>();
        for (Obligation it : obligations(claim)) {
            Term goal = Terms.implies(it.own(), ToldView.ofEveryTeller(ToldView.ofAllTold(it.goal())));
            byRound.merge(it.round(), goal, Terms::and);
        }
        GuidedClaim stated = named(output.claims(), claim).findFirst().orElseThrow();
        Kind kind = switch (stated.kind()) {
            case STEP -> Kind.STEP;
            case INVARIANT_SINCE_START, PROPERTY_SINCE_START -> Kind.PROPERTY_SINCE_START;
            default -> Kind.PROPERTY;
        };
        List<At> readings = new ArrayList<>();
        byRound.forEach((round, goal) -> readings.add(new At(round, goal, List.of())));
        return new GuidedClaim(kind, FoundNames.unused("if told: " + claim, system.stated()), stated.where(), readings);
    }

    /**
     * What the claim reads beside a result, and {@linkplain LaggingReads must not}, in words.
     *
     * @param isGoal false for an invariant or a lemma
     */
    public Optional<String> laggingRead(String claim, boolean isGoal) {
        BooleanSupplier isKeptInAnyState =
                () -> obligations(claim).stream().allMatch(it -> followsAlone(it) || solver.proves(alone(it)));
        return named(output.redirected(), claim)
                .flatMap(it -> lagging.first(it, isGoal, isKeptInAnyState).stream())
                .findFirst();
    }

    /** Whether the proved claims imply that no round changes an output. */
    public boolean provesIrrevocability() {
        return output.irrevocability().filter(this::holdsInEachStep).isPresent();
    }

    /** That no round changes an output, as a goal of the search for invariants. */
    public Optional<GuidedClaim> irrevocability() {
        return output.irrevocability()
                .map(it -> new GuidedClaim(
                        it.kind(),
                        FoundNames.unused("outputs do not change", FoundNames.taken(system)),
                        it.where(),
                        it.at().stream()
                                .map(at -> new At(at.round(), at.formula(), List.of()))
                                .toList()));
    }

    /**
     * Whether induction shows that all processes have an output or none has, as where all decide in a fixed round. Then
     * a told result changes no state, whatever the claims say of it.
     */
    private boolean outputsAppearTogether() {
        return corollaries.isInvariant("all have an output, or none", byPlace(this::allOrNone));
    }

    private List<Term> byPlace(IntFunction<Term> formula) {
        return IntStream.range(0, system.rounds().size()).mapToObj(formula).toList();
    }

    private Term allOrNone(int round) {
        Term present = output.present().get(round);
        return Terms.or(Terms.forAll(output.process(), present), Terms.forAll(output.process(), Terms.not(present)));
    }

    /**
     * A teller may have decided long ago, and the invariants need not remember why. The step claim "a new decision is
     * positive" says nothing of an old one. So this proves by induction that telling is harmless in every state, which
     * here means that every decision is positive, and then the obligations from that.
     */
    private boolean followByInduction(String claim, List<Obligation> open) {
        String name = "telling keeps " + claim;
        List<Term> lemma = byPlace(round -> harmless(claim, round));
        return corollaries.isInvariant(name, lemma)
                && open.stream().allMatch(it -> {
                    Labelled before = new Labelled(name, lemma.get(it.round()));
                    Labelled after = corollaries.atEnd(name, lemma, it.round());
                    return isValid(it, it.isOfStep() ? List.of(before, after) : List.of(before));
                });
    }

    /**
     * That telling, with no other change, does not break the claim at the start of this round. Where the claim is not
     * stated, it is read as at the next round where it is, to which the induction must carry it.
     */
    private Term harmless(String claim, int round) {
        List<Obligation> all = obligations(claim);
        int stated = all.stream()
                .map(Obligation::round)
                .min(Comparator.comparingInt(
                        it -> Math.floorMod(it - round, system.rounds().size())))
                .orElseThrow();
        return Terms.and(all.stream()
                .filter(it -> it.round() == stated)
                .map(it -> system.stuttering(Terms.implies(it.own(), ToldView.ofEveryTeller(it.goal()))))
                .toList());
    }

    /** What a claim says at one round of computed results, and what must follow once results are told. */
    private record Obligation(GuidedClaim claim, int round, Term own, Term goal) {
        boolean isOfStep() {
            return claim.kind() == Kind.STEP;
        }
    }

    /**
     * A claim must be true of told results, and so must its side conditions: that it does not throw, that nothing
     * overflows, and that the logic has the values of its code.
     */
    private List<Obligation> obligations(String name) {
        return obligations.computeIfAbsent(name, any -> {
            List<Obligation> all = new ArrayList<>();
            for (GuidedClaim claim : named(output.claims(), name).toList()) {
                for (At at : claim.at()) {
                    At told = redirected(name, at.round());
                    add(all, claim, at.round(), at.formula(), told.formula());
                    add(all, claim, at.round(), Terms.and(at.formula(), sideConditions(at)), sideConditions(told));
                }
            }
            return all;
        });
    }

    private At redirected(String name, int round) {
        return named(output.redirected(), name)
                .flatMap(claim -> claim.at(round).stream())
                .findFirst()
                .orElseThrow();
    }

    private void add(List<Obligation> all, GuidedClaim claim, int round, Term own, Term told) {
        if (OutputReading.isRedirected(told)) {
            all.add(new Obligation(claim, round, own, view.of(told, round)));
        }
    }

    static Term sideConditions(At at) {
        return Terms.and(at.defined().stream()
                .filter(each -> each.kind() != Definedness.Kind.ENUMERATED)
                .map(Definedness::closed)
                .filter(condition -> !Tautology.isFound(condition, CASES))
                .toList());
    }

    private static Stream<GuidedClaim> named(List<GuidedClaim> claims, String name) {
        return claims.stream().filter(claim -> claim.name().equals(name));
    }

    private static Labelled own(Obligation it) {
        return new Labelled(it.claim().name() + ", as computed", it.own());
    }

    private static String name(Obligation it) {
        return "if told: " + it.claim().name();
    }

    /** Whether the claim implies its own restatement, as most do. */
    private boolean followsAlone(Obligation it) {
        return alone.computeIfAbsent(it, any -> solver.provesAtOnce(alone(it)));
    }

    private Sequent alone(Obligation it) {
        List<Labelled> few = new ArrayList<>(premises.constants());
        few.add(own(it));
        return new Sequent(name(it), few, new Labelled(name(it), it.goal()));
    }

    /** The other claims may use all that is proved, and these lemmas. */
    private boolean isValid(Obligation it, List<Labelled> lemmas) {
        if (followsAlone(it)) {
            return true;
        }
        List<Labelled> given =
                Stream.concat(Stream.of(own(it)), lemmas.stream()).toList();
        Labelled goal = new Labelled(name(it), it.goal());
        return it.isOfStep()
                ? corollaries.holdsAcross(it.round(), given, goal)
                : corollaries.holdsAt(it.round(), given, goal);
    }
}
