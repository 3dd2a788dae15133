package dev.earshot.verifier.results;

import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.fingerprint.Fingerprint;
import dev.earshot.verifier.obligation.ComposedObligations;
import dev.earshot.verifier.obligation.Premises;
import dev.earshot.verifier.transition.Definedness;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.OutputReading;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.StateVariable;
import dev.earshot.verifier.transition.StatedClaim.At;
import dev.earshot.verifier.transition.StatedClaim.Kind;
import dev.earshot.verifier.transition.Tautology;
import dev.earshot.verifier.transition.Tense;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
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
    private final Predicate<String> isProved;
    private final Solver solver;
    private final Premises premises;
    private final ComposedObligations composed;
    private final ToldView view;
    private final Map<String, List<Obligation>> obligations = new HashMap<>();
    private final Fingerprint fingerprints = new Fingerprint();

    /** By fingerprint, since many claims and rounds ask the same. */
    private final Map<ByteBuffer, Boolean> validity = new HashMap<>();

    /**
     * For a system whose invariants are proved if any of its claims is.
     *
     * @param isProved whether the claim of this name is proved of the lock-step runs
     */
    public ResultProofs(RoundSystem system, OutputReading output, Predicate<String> isProved, Solver solver) {
        this.system = system;
        this.output = output;
        this.isProved = isProved;
        this.solver = solver;
        this.premises = new Premises(system);
        this.composed = new ComposedObligations(system);
        this.view = new ToldView(system, output);
    }

    /** Whether the claim reads something that telling changes. */
    public boolean readsResults(String claim) {
        return !obligations(claim).isEmpty();
    }

    /** Whether a proved claim is proved of told results too. */
    public boolean holdsIfTold(String claim) {
        return obligations(claim).stream().allMatch(this::isValid);
    }

    /** What a claim says at one round of computed results, and what must follow once results are told. */
    private record Obligation(GuidedClaim claim, int round, Term own, Term goal) {}

    /** A claim must be true of told results, and its code must not throw on them. */
    private List<Obligation> obligations(String name) {
        return obligations.computeIfAbsent(name, any -> {
            List<Obligation> all = new ArrayList<>();
            for (GuidedClaim claim : named(output.claims(), name).toList()) {
                for (At at : claim.at()) {
                    restated(name, at, At::formula)
                            .forEach(goal -> all.add(new Obligation(claim, at.round(), at.formula(), goal)));
                    Term evaluated = Terms.and(at.formula(), isDefined(at));
                    restated(name, at, ResultProofs::isDefined)
                            .forEach(goal -> all.add(new Obligation(claim, at.round(), evaluated, goal)));
                }
            }
            return all;
        });
    }

    private static Term isDefined(At at) {
        return Terms.and(at.defined().stream()
                .filter(operation -> operation.kind() == Definedness.Kind.DEFINED)
                .map(Definedness::closed)
                .filter(condition -> !Tautology.isFound(condition, CASES))
                .toList());
    }

    /**
     * A claim may reach an output through {@code output()}, or through the fields behind it. It must hold if only the
     * former shows a told result, if the latter do, and if only those fields do that the monitor of a run sets.
     *
     * @param part selects what is restated of the claim
     */
    private Stream<Term> restated(String name, At at, Function<At, Term> part) {
        Term stated = part.apply(at);
        Stream<Term> ofCalls = named(output.redirected(), name)
                .flatMap(it -> it.at(at.round()).stream())
                .map(part)
                .filter(ResultProofs::isRedirected)
                .map(formula -> view.ofRedirected(formula, at.round()));
        Stream<Term> ofMixture = view.ofMixedFields(stated, at.round(), this::isValidInAllStates).stream();
        return Stream.of(Stream.of(view.ofFields(stated, at.round())), ofCalls, ofMixture)
                .flatMap(goals -> goals)
                .filter(goal -> !goal.equals(stated))
                .distinct();
    }

    private boolean isValidInAllStates(Term formula) {
        String name = "the fields of a told result";
        return validity.computeIfAbsent(
                ByteBuffer.wrap(fingerprints.of(formula)),
                any -> solver.provesAtOnce(premises.sequent(name, premises.constants(), name, formula)));
    }

    private static boolean isRedirected(Term formula) {
        var functions = Rewriting.functions(formula);
        return functions.contains(OutputReading.SOURCE) || functions.contains(Tense.AFTER.of(OutputReading.SOURCE));
    }

    private static Stream<GuidedClaim> named(List<GuidedClaim> claims, String name) {
        return claims.stream().filter(claim -> claim.name().equals(name));
    }

    /** Most claims imply their own restatement. The others may use all that is proved. */
    private boolean isValid(Obligation it) {
        int round = it.round();
        Labelled own = new Labelled(it.claim().name() + ", as computed", it.own());
        List<Labelled> few = new ArrayList<>(premises.constants());
        few.add(own);
        String name = "if told: " + it.claim().name();
        if (solver.provesAtOnce(new Sequent(name, few, new Labelled(name, it.goal())))) {
            return true;
        }
        List<Labelled> all = new ArrayList<>(it.claim().kind() == Kind.STEP ? across(round) : premises.at(round));
        all.add(own);
        all.addAll(stated(round, isProved, Kind.PROPERTY, Kind.PROPERTY_SINCE_START));
        Sequent single = premises.sequent(name, all, name, it.goal());
        return solver.proves(single)
                || composed.withEarlierRounds(round, single)
                        .filter(solver::proves)
                        .isPresent();
    }

    private List<Labelled> across(int round) {
        List<Labelled> known = new ArrayList<>(premises.stepping(round));
        known.addAll(stated(round, isProved, Kind.STEP));
        Stream.concat(system.presence().stream(), system.claims().stream().filter(it -> isProved.test(it.name())))
                .filter(claim -> claim.kind() != Kind.STEP && claim.kind() != Kind.REACHABLE)
                .forEach(claim -> premises.atEnd(claim, round).ifPresent(known::add));
        return known;
    }

    private List<Labelled> stated(int round, Predicate<String> names, Kind... kinds) {
        return output.claims().stream()
                .filter(claim -> names.test(claim.name()) && List.of(kinds).contains(claim.kind()))
                .flatMap(claim -> claim.at(round).map(at -> new Labelled(claim.name(), at.formula())).stream())
                .toList();
    }

    /** Whether the step claims of these names say that no output changes, in whichever words. */
    public boolean claimsIrrevocability(Predicate<String> names) {
        return output.irrevocability()
                .filter(goal -> follows(goal, round -> stated(round, names, Kind.STEP)))
                .isPresent();
    }

    /** Whether the claims of these names say that all outputs are equal, in whichever words. */
    public boolean claimsAgreement(Predicate<String> names) {
        return output.agreement()
                .filter(goal -> follows(goal, round -> stated(round, names, Kind.INVARIANT, Kind.PROPERTY)))
                .isPresent();
    }

    /** The names of the claims that read an output. */
    public List<String> claimsOnOutputs() {
        return output.claims().stream()
                .filter(claim -> claim.at().stream()
                        .anyMatch(at -> !Collections.disjoint(Rewriting.functions(at.formula()), output.functions())))
                .map(GuidedClaim::name)
                .toList();
    }

    /** The fields on which it depends whether a process has an output. */
    public List<String> decidingFields() {
        return system.variables().stream()
                .filter(variable -> !Collections.disjoint(variable.functions(), output.deciding()))
                .map(StateVariable::name)
                .toList();
    }

    private boolean follows(GuidedClaim goal, IntFunction<List<Labelled>> claims) {
        return goal.at().stream().allMatch(at -> {
            List<Labelled> stated = claims.apply(at.round());
            List<Labelled> known = new ArrayList<>(premises.constants());
            known.addAll(stated);
            return at.formula().equals(Literal.TRUE)
                    || (!stated.isEmpty()
                            && solver.provesAtOnce(
                                    new Sequent(goal.name(), known, new Labelled(goal.name(), at.formula()))));
        });
    }
}
