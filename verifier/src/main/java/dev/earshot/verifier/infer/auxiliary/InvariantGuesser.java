package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.verifier.infer.auxiliary.UpperBoundEstimator.Policy;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.GuidedClaim.Guidance;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tautology;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary.FoundNames;
import dev.earshot.verifier.prove.obligation.StateCell;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes guesses about cells, and states them as invariants. */
final class InvariantGuesser {
    /** Starts the ids of the guesses about null. */
    static final String NOT_NULL = "NOT_NULL";

    private static final String SET = ".set";
    private static final int TRIES = 64;
    /** A long must stay below this, and the solver's numbers have no room for larger bounds. */
    private static final BigInteger LARGEST = BigInteger.ONE.shiftLeft(62);

    private InvariantGuesser() {}

    /** The references that {@code init} does not leave null. */
    static List<StateCell> initiallySet(RoundSystem system, List<StateCell> cells) {
        return cells.stream()
                .filter(cell -> !cell.isInteger())
                .filter(cell -> Tautology.isFound(
                        DataDependencies.updated(
                                Terms.implies(cell.guard(), cell.term()),
                                system.initial().updates(),
                                Tense.NOW),
                        TRIES))
                .toList();
    }

    /** That these references are never null. */
    static List<InvariantGuess> neverNull(RoundSystem system, List<StateCell> references) {
        DataDependencies flow = new DataDependencies(system);
        return references.stream()
                .map(cell -> new InvariantGuess(
                        NOT_NULL + " " + cell.function().name(),
                        cell,
                        Collections.nCopies(system.rounds().size(), cell.term()),
                        flow.sources(List.of(cell.function())).stream()
                                .map(source -> NOT_NULL + " " + source.name())
                                .collect(Collectors.toSet()),
                        List.of(),
                        "",
                        " is set"))
                .toList();
    }

    /** The bounds that the analysis finds for these integers, where they say more than the types. */
    static List<InvariantGuess> bounds(RoundSystem system, List<StateCell> integers, Policy policy) {
        IntegerFacts arithmetic = new IntegerFacts(system, invariant -> true);
        BoundAnalysis analysis = new BoundAnalysis(arithmetic, policy, integers);
        List<InvariantGuess> guesses = new ArrayList<>();
        for (IntegerRangeEnd side : analysis.sides()) {
            try {
                bound(arithmetic, analysis, policy, side).ifPresent(guesses::add);
            } catch (ArithmeticException e) {
                // a bound whose numbers do not fit a long cannot be stated
            }
        }
        return guesses;
    }

    private static Optional<InvariantGuess> bound(
            IntegerFacts arithmetic, BoundAnalysis analysis, Policy policy, IntegerRangeEnd side) {
        AffineSymbols symbols = arithmetic.symbols();
        StateCell cell = analysis.cell(side);
        List<Term> conditions = new ArrayList<>();
        List<AffineForm> forms = new ArrayList<>();
        for (int round = 0; round < arithmetic.system().rounds().size(); round++) {
            Optional<AffineForm> form = analysis.at(round, side).map(UpperBound::form);
            // the name of a bound holds in all rounds
            if (!analysis.isBounded(round, side)
                    || form.filter(InvariantGuesser::isHuge).isPresent()) {
                return Optional.empty();
            }
            form.ifPresent(forms::add);
            conditions.add(form.map(it -> Terms.le(Terms.mul(side.sign(), cell.term()), symbols.term(it)))
                    .orElse(Literal.FALSE));
        }
        String text = symbols.text(
                forms.stream().reduce(AffineForm::max).orElse(AffineForm.ZERO).times(BigInteger.valueOf(side.sign())));
        return Optional.of(new InvariantGuess(
                policy + " " + side,
                cell,
                conditions,
                analysis.used(side).stream().map(it -> policy + " " + it).collect(Collectors.toSet()),
                arithmetic.consulted(),
                side.sign() < 0 ? text + " <= " : "",
                side.sign() > 0 ? " <= " + text : ""));
    }

    private static boolean isHuge(AffineForm form) {
        return form.factor(AffineForm.CONSTANT).abs().compareTo(LARGEST) > 0
                || form.factors().stream().skip(1).anyMatch(factor -> factor.bitLength() > Integer.SIZE + Short.SIZE);
    }

    /** An invariant for each cell, with the guesses that it states. */
    static Map<GuidedClaim, List<InvariantGuess>> stated(RoundSystem system, Collection<InvariantGuess> guesses) {
        Map<StateCell, List<InvariantGuess>> byCell = guesses.stream()
                .collect(Collectors.groupingBy(InvariantGuess::cell, LinkedHashMap::new, Collectors.toList()));
        Set<String> taken = FoundNames.taken(system);
        CodePlace code = system.rounds().get(0).where();
        Map<GuidedClaim, List<InvariantGuess>> claims = new LinkedHashMap<>();
        byCell.forEach((cell, own) -> {
            List<GuidedClaim.At> at = IntStream.range(0, system.rounds().size())
                    .mapToObj(round -> new GuidedClaim.At(round, formula(cell, own, round), List.of()))
                    .toList();
            Guidance guidance = new Guidance(false, Optional.of(own.get(0).using()), List.of(), List.of());
            CodePlace where = new CodePlace(code.file(), 0, code.packageName());
            claims.put(new GuidedClaim(GuidedClaim.Kind.INVARIANT, name(cell, own, taken), where, at, guidance), own);
        });
        return claims;
    }

    /** Whether an invariant that the author did not state is one of the bounds. */
    static boolean isBound(GuidedClaim found) {
        return found.guidance().using().isPresent()
                && found.at().stream().noneMatch(at -> AliveCountInvariants.countsAlive(at.formula()))
                && found.at().stream()
                        .anyMatch(at -> Rewriting.contains(at.formula(), InvariantGuesser::isBoundOnState));
    }

    /** The range of an index, as in "every element is set", is no such bound. */
    private static boolean isBoundOnState(Term part) {
        return part instanceof Apply test
                && (test.is(Operator.LE) || test.is(Operator.LT) || test.is(Operator.EQ))
                && test.argument(0).sort() == Sort.INT
                && test.arguments().stream().noneMatch(Var.class::isInstance);
    }

    /** What guesses about a cell say at the start of a round. */
    static Term formula(StateCell cell, List<InvariantGuess> own, int round) {
        return cell.everywhere(
                Terms.and(own.stream().map(it -> it.conditions().get(round)).toList()));
    }

    private static String name(StateCell cell, List<InvariantGuess> own, Set<String> taken) {
        String function = cell.function().name();
        String field = cell.isInteger() ? function : function.substring(0, function.lastIndexOf(SET));
        String name = own.stream().map(InvariantGuess::before).collect(Collectors.joining())
                + field
                + own.stream().map(InvariantGuess::after).collect(Collectors.joining());
        return FoundNames.unused(name, taken);
    }
}
