package dev.earshot.verifier.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Model;
import com.microsoft.z3.Params;
import com.microsoft.z3.Solver;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.prove.reduction.Flattening;
import dev.earshot.verifier.prove.smt.numbers.LargeConstantSubstitutes;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Searches structures of a fixed number of processes, with few values and integers, by propositional logic.
 *
 * <p>A structure found is evaluated by {@link Evaluator} before it is returned. Finding none is not a proof: other
 * integers and more values were not tried.
 */
final class FiniteSolver {
    private static final Searched CANCELLED =
            new Searched(new SearchResult.GaveUp(Z3.CANCELLED.reason(), Z3.CANCELLED.effort()));
    /** The share of the effort for a search with stand-ins, which proves nothing if it fails. */
    private static final int GUESSING = 16;

    /** The part of the effort that a search may take which expects no structure. */
    private static final int QUICK = 4;

    /** The smallest group in which a majority can leave a process out. */
    private static final int QUORUMS = 3;

    private static final String SKIPPED = "large integers were skipped";

    private static final String TOO_LARGE = "the formulas are too large to write out";

    private final Z3 z3;
    /** Whether a structure that the first search finds will do, as nobody is shown it. */
    private final boolean takesAny;

    /** A search may write out as much as one with so many times its units. */
    private final int gateFactor;

    /** Whether only four integers are tried. */
    private final boolean isNarrow;

    /** Whether a structure must have all keys that the sequent reads or writes in it. */
    private final boolean needsAllKeys;

    FiniteSolver(Z3 z3) {
        this(z3, false, 1, false, false);
    }

    private FiniteSolver(Z3 z3, boolean takesAny, int gateFactor, boolean isNarrow, boolean needsAllKeys) {
        this.z3 = z3;
        this.takesAny = takesAny;
        this.gateFactor = gateFactor;
        this.isNarrow = isNarrow;
        this.needsAllKeys = needsAllKeys;
    }

    /** A solver whose structures may come from the first search of {@link #refuteLikelyValid}, which is much cheaper. */
    FiniteSolver takingAnyStructure() {
        return new FiniteSolver(z3, true, 1, false, needsAllKeys);
    }

    /** The same with more gates than a usual search has, since a proof does not count until its premises have a witness. */
    FiniteSolver forWitnesses() {
        return new FiniteSolver(z3, true, 2 * QUICK, false, needsAllKeys);
    }

    /** The same with {@link KeyCompletion}. */
    FiniteSolver needingAllKeys() {
        return new FiniteSolver(z3, takesAny, gateFactor, isNarrow, true);
    }

    /**
     * A structure of n processes in which the hypotheses hold and the goal does not. Stand-ins for large bounds widen each key
     * to some 70 values, which few searches can afford. So collections are searched among small integers, and near the bounds only with one process.
     */
    SearchResult refute(Sequent sequent, int n, long units) {
        return Optional.of(sequent)
                .filter(FiniteSolver::hasKeys)
                .flatMap(it -> refuteWithinBounds(it, n, Math.max(1, units / GUESSING)))
                .filter(it -> it instanceof SearchResult.Found || n > 1)
                .orElseGet(() -> refuteWithStandIns(sequent, n, units));
    }

    private SearchResult refuteWithStandIns(Sequent sequent, int n, long units) {
        LargeConstantSubstitutes standIns = LargeConstantSubstitutes.of(sequent);
        long effort = 0;
        try {
            SearchResult search = search(
                            standIns.nearer(sequent), n, standIns.isEmpty() ? units : units / GUESSING, false)
                    .result();
            if (standIns.isEmpty() || search instanceof SearchResult.GaveUp) {
                return search;
            }
            effort = search.effort();
            if (search instanceof SearchResult.Found found) {
                Structure structure = standIns.further(found.structure());
                if (isRefuting(structure, sequent)) {
                    return new SearchResult.Found(structure, effort);
                }
            }
        } catch (ArithmeticException e) {
            // a sum of such numbers exceeds the supported integers
        }
        return new SearchResult.GaveUp(SKIPPED, effort);
    }

    /**
     * The same among small integers alone, if the sequent has large ones only as bounds; else empty. Without stand-ins for
     * those, the ranges are narrow, and the search is much cheaper.
     */
    Optional<SearchResult> refuteWithinBounds(Sequent sequent, int n, long units) {
        return withinBounds(sequent, small -> refute(small, n, units));
    }

    /** As {@link #refuteLikelyValid}, but tries the integers near large bounds only if the small ones give no structure. */
    SearchResult refuteAmongSmallFirst(Sequent sequent, int n, long units, long ifHard) {
        Optional<SearchResult> amongSmall = withinBounds(sequent, small -> refuteLikelyValid(small, n, units, ifHard));
        return amongSmall
                .filter(it -> it instanceof SearchResult.Found || isHard(it, units) || (n > 1 && hasKeys(sequent)))
                .orElseGet(() -> refuteLikelyValid(sequent, n, units, ifHard)
                        .after(amongSmall.map(SearchResult::effort).orElse(0L)));
    }

    /**
     * As {@link #refuteLikelyValid}, for a sequent that has a proof. Its collections are searched among small integers alone.
     */
    SearchResult refuteProved(Sequent sequent, int n, long units, long ifHard) {
        return Optional.of(sequent)
                .filter(FiniteSolver::hasKeys)
                .flatMap(it -> withinBounds(it, small -> refuteCollections(small, n, units, ifHard)))
                .orElseGet(() -> refuteLikelyValid(sequent, n, units, ifHard));
    }

    /** Whether {@link #refuteProved} tries only four integers among n processes. */
    static boolean triesFewIntegers(Sequent sequent, int n) {
        return n >= QUORUMS
                && hasKeys(sequent)
                && LargeConstantSubstitutes.withoutFarBounds(sequent).isPresent();
    }

    /**
     * Two processes try the integers, and more processes try the quorums. A structure with four integers may lack an index
     * that the step writes, so it only calls for a long search among the usual ones.
     */
    private SearchResult refuteCollections(Sequent sequent, int n, long units, long ifHard) {
        FiniteSolver first = new FiniteSolver(z3, takesAny, gateFactor, n >= QUORUMS, needsAllKeys && n < QUORUMS);
        SearchResult search = first.refuteLikelyValid(sequent, n, Math.max(1, 2 * units / GUESSING), ifHard / GUESSING);
        return first.isNarrow && search instanceof SearchResult.Found
                ? refuteLikelyValid(sequent, n, units, ifHard).after(search.effort())
                : search;
    }

    /** Whether the sequent speaks of a list, or of a collection with integer keys. */
    static boolean hasKeys(Sequent sequent) {
        return sequent.functions().stream()
                .anyMatch(it -> it.parameters().size() > 1 && it.parameters().contains(Sort.INT));
    }

    private static Optional<SearchResult> withinBounds(
            Sequent sequent, java.util.function.Function<Sequent, SearchResult> refute) {
        return LargeConstantSubstitutes.withoutFarBounds(sequent).map(small -> {
            SearchResult search = refute.apply(small);
            return Optional.of(search)
                    .flatMap(it -> it instanceof SearchResult.Found found
                            ? Optional.of(completed(found.structure(), sequent))
                            : Optional.empty())
                    .filter(structure -> isRefuting(structure, sequent))
                    .<SearchResult>map(structure -> new SearchResult.Found(structure, search.effort()))
                    .orElseGet(() -> new SearchResult.GaveUp(SKIPPED, search.effort()));
        });
    }

    /**
     * As {@link #refute}, where none is expected. A first search leaves out Z3's preprocessing, which costs more than it saves
     * here, and most structures that differ only in the names of processes. A structure comes from the usual search,
     * unless {@linkplain #takingAnyStructure any will do}.
     */
    SearchResult refuteLikelyValid(Sequent sequent, int n, long units) {
        return refuteLikelyValid(sequent, n, units, units);
    }

    /** @param ifHard the units for the usual search, if the first has used up its own; with 0 there is none */
    SearchResult refuteLikelyValid(Sequent sequent, int n, long units, long ifHard) {
        LargeConstantSubstitutes standIns = LargeConstantSubstitutes.of(sequent);
        long share = (standIns.isEmpty() ? units : units / GUESSING) / QUICK;
        if (share == 0
                || (hasKeys(sequent)
                        && LargeConstantSubstitutes.withoutFarBounds(sequent).isPresent())) {
            return refute(sequent, n, units);
        }
        Searched quick;
        try {
            quick = search(standIns.nearer(sequent), n, share, true);
        } catch (ArithmeticException e) {
            return refute(sequent, n, units);
        }
        SearchResult result = quick.result();
        if (result instanceof SearchResult.Found && standIns.isEmpty()) {
            return result;
        }
        if (ifHard == 0 && result instanceof SearchResult.GaveUp && result.effort() >= share) {
            return result;
        }
        if (!quick.isComplete()) {
            return refute(sequent, n, isHard(result, units) ? ifHard : units).after(result.effort());
        }
        return standIns.isEmpty() || result instanceof SearchResult.GaveUp
                ? result
                : new SearchResult.GaveUp(SKIPPED, result.effort());
    }

    /** The first search of {@link #refuteLikelyValid} alone, with all the units. It gives up where there may be a structure. */
    SearchResult exclude(Sequent sequent, int n, long units) {
        return LargeConstantSubstitutes.of(sequent).isEmpty()
                ? search(sequent, n, units, true).result()
                : new SearchResult.GaveUp(SKIPPED, 0);
    }

    /** Whether a search with these units gave up after its first part had used up its share. */
    static boolean isHard(SearchResult result, long units) {
        return result instanceof SearchResult.GaveUp && result.effort() >= units / QUICK;
    }

    /** A result, and whether all structures of the domains were excluded, so that searching again finds no more. */
    private record Searched(SearchResult result, boolean isComplete) {
        Searched(SearchResult result) {
            this(result, false);
        }
    }

    private static boolean isRefuting(Structure structure, Sequent sequent) {
        return sequent.hypotheses().stream().allMatch(it -> Evaluator.holds(it.formula(), structure))
                && !Evaluator.holds(sequent.goal().formula(), structure);
    }

    private Searched search(Sequent sequent, int n, long units, boolean isQuick) {
        Searched first = search(sequent, n, units, isQuick, Set.of());
        if (!(needsAllKeys && first.result() instanceof SearchResult.Found found)) {
            return first;
        }
        SearchResult result = KeyCompletion.of(
                sequent,
                found,
                further -> search(sequent, n, units, isQuick, further).result());
        return new Searched(result, result instanceof SearchResult.None);
    }

    private Searched search(Sequent sequent, int n, long units, boolean isQuick, Set<Long> further) {
        if (z3.isCancelled()) {
            return CANCELLED;
        }
        Flattening flattening = new Flattening(sequent);
        List<Term> wanted = new ArrayList<>();
        flattening.plain().hypotheses().stream().map(Labelled::formula).forEach(wanted::add);
        flattening.conventions().stream().map(Labelled::formula).forEach(wanted::add);
        int premises = wanted.size();
        Term goal = flattening.plain().goal().formula();
        wanted.add(Terms.not(goal));
        SearchDomains tried = new SearchDomains(sequent, wanted, n, isNarrow);
        if (tried.isTooLarge()) {
            return new Searched(new SearchResult.GaveUp(SearchDomains.TOO_MANY_KEYS, 0), true);
        }
        boolean isSymmetric = isQuick && !tried.hasRing();
        Structure domains = KeyCompletion.widened(tried.structure(), further);
        return z3.unlessCancelled(CANCELLED, context -> {
            Grounding grounding = new Grounding(context, domains, flattening.pinned(), tried, isSymmetric, z3);
            Solver solver = isQuick ? context.mkSimpleSolver() : context.mkSolver();
            grounding.limitTo(gateFactor * units);
            try {
                for (int i = 0; i <= premises; i++) {
                    if (z3.isCancelled()) {
                        return CANCELLED;
                    }
                    Z3.add(solver, i < premises ? grounding.proposition(wanted.get(i)) : grounding.violation(goal));
                    grounding.constraints().forEach(constraint -> Z3.add(solver, constraint));
                }
            } catch (Grounding.TooLarge e) {
                return new Searched(new SearchResult.GaveUp(TOO_LARGE, units), true);
            }
            Params params = context.mkParams();
            if (isQuick) {
                // tracking which atoms matter only helps theories and quantifiers, and takes most of the time here
                params.add("relevancy", 0);
            }
            Check check = z3.check(context, solver, params, units);
            Reference.reachabilityFence(grounding);
            return switch (check.verdict()) {
                case UNSATISFIABLE ->
                    new Searched(
                            tried.beyond()
                                    .map(why -> (SearchResult) new SearchResult.GaveUp(why, check.effort()))
                                    .orElseGet(() -> new SearchResult.None(check.effort(), tried.bounds())),
                            true);
                case UNKNOWN -> new Searched(new SearchResult.GaveUp(check.reason(), check.effort()));
                case SATISFIABLE -> {
                    if (isQuick && !(takesAny && hasUsualModel(context, solver, grounding, units))) {
                        yield new Searched(new SearchResult.GaveUp("there may be a structure", check.effort()));
                    }
                    Structure plain = decoded(domains, wanted, grounding, solver.getModel());
                    Structure structure = completed(flattening.lift(plain), sequent);
                    verify(sequent, structure);
                    yield new Searched(new SearchResult.Found(structure, check.effort()));
                }
            };
        });
    }

    /** Whether the solver of a symmetric search, which has a model, has one with the fixed processes too. */
    private boolean hasUsualModel(Context context, Solver solver, Grounding grounding, long units) {
        BoolExpr[] fixings = grounding.fixings().toArray(BoolExpr[]::new);
        return fixings.length == 0
                || z3.check(context, solver, context.mkParams(), units, fixings).verdict() == Check.Verdict.SATISFIABLE;
    }

    static Structure decoded(Structure domains, List<Term> formulas, Grounding grounding, Model model) {
        Structure.Builder decoded = domains.toBuilder();
        Set<Grounding.Cell> known = new HashSet<>();
        grounding.cells().forEach((cell, denotation) -> {
            decoded.set(cell.function(), cell.arguments(), value(cell.function().result(), denotation, model));
            known.add(cell);
        });
        for (Term formula : formulas) {
            for (Function function : Rewriting.functions(formula)) {
                complete(decoded, domains, function, List.of(), known);
            }
        }
        return decoded.build();
    }

    /** The structure with values for the functions of the sequent that flattening has simplified away. */
    private static Structure completed(Structure structure, Sequent sequent) {
        Structure.Builder completed = structure.toBuilder();
        Set<Function> known = new HashSet<>(structure.functions());
        Stream.concat(sequent.hypotheses().stream(), Stream.of(sequent.goal()))
                .flatMap(each -> Rewriting.functions(each.formula()).stream())
                .filter(known::add)
                .forEach(function -> complete(completed, structure, function, List.of(), new HashSet<>()));
        return completed.build();
    }

    /** Gives a value to the function where the formulas do not depend on it. */
    private static void complete(
            Structure.Builder decoded,
            Structure domains,
            Function function,
            List<Value> arguments,
            Set<Grounding.Cell> known) {
        if (function == Function.N || function.role() == Role.RING) {
            return;
        }
        if (arguments.size() == function.parameters().size()) {
            if (known.add(new Grounding.Cell(function, arguments))) {
                decoded.set(function, arguments, anything(function, arguments, domains.n()));
            }
            return;
        }
        for (Value value : domains.domain(function.parameters().get(arguments.size()))) {
            List<Value> longer = new ArrayList<>(arguments);
            longer.add(value);
            complete(decoded, domains, function, longer, known);
        }
    }

    /** A value where any will do: of coordinators, the one that comes in turn. */
    private static Value anything(Function function, List<Value> arguments, int n) {
        return function.role() == Role.COORDINATOR && arguments.get(0) instanceof Value.Int number
                ? new Value.Process(Math.floorMod(number.value(), n))
                : Value.defaultOf(function.result());
    }

    private static Value value(Sort sort, Denotation denotation, Model model) {
        if (denotation instanceof Denotation.Truth truth) {
            return new Value.Truth(holds(truth.proposition(), model));
        }
        if (denotation instanceof Denotation.Choice choice) {
            for (int i = 0; i < choice.isProcess().size(); i++) {
                if (holds(choice.isProcess().get(i), model)) {
                    return new Value.Process(i);
                }
            }
            throw new AssertionError("the model chooses none of the processes: " + choice);
        }
        long value = denotation instanceof Denotation.Sum sum
                ? sum.factors().entrySet().stream()
                        .filter(more -> holds(more.getKey(), model))
                        .mapToLong(Map.Entry::getValue)
                        .reduce(sum.constant(), Long::sum)
                : value((Denotation.Chain) denotation, model);
        return sort instanceof Sort.Values values ? new Value.Element(values, (int) value) : new Value.Int(value);
    }

    private static long value(Denotation.Chain chain, Model model) {
        return chain.least()
                + chain.more().stream().filter(more -> holds(more, model)).count();
    }

    private static boolean holds(BoolExpr proposition, Model model) {
        return model.eval(proposition, true).isTrue();
    }

    private static void verify(Sequent sequent, Structure structure) {
        for (Labelled hypothesis : sequent.hypotheses()) {
            if (!Evaluator.holds(hypothesis.formula(), structure)) {
                throw disagreement(sequent, structure, "the hypothesis does not hold: " + hypothesis);
            }
        }
        if (Evaluator.holds(sequent.goal().formula(), structure)) {
            throw disagreement(sequent, structure, "the goal holds: " + sequent.goal());
        }
    }

    private static AssertionError disagreement(Sequent sequent, Structure structure, String what) {
        return new AssertionError("Z3 and the evaluator disagree on " + sequent.name() + " in the structure\n"
                + structure + "where by evaluation " + what);
    }

    /** A structure of n processes in which the hypotheses hold. */
    SearchResult satisfy(String name, List<Labelled> hypotheses, int n, long units) {
        Sequent sequent = new Sequent(name, hypotheses, new Labelled("false", Terms.or()));
        return refute(sequent, n, units);
    }
}
