package dev.earshot.verifier.prove.obligation.results;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.IntegerRange;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.GuidedClaim.At;
import dev.earshot.verifier.logic.transition.GuidedClaim.Kind;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds what a claim reads beside a result that rounds change. The proofs have all processes in the teller's round, but a
 * process that is told while it lags has the state of an earlier round. What {@code output()} reads at the teller is a part
 * of the result, and does not count.
 *
 * <p>No claim may read the round, and a goal may read no changing state of any process. An invariant or a lemma may read
 * the changing fields of the group, as "a quorum holds the decision" does. The group includes the told process, so such a
 * claim must not depend on who has the result: telling must keep it in any state, and not only in those of lock-step runs.
 * "As many have a result as are done" fails that test, although it is true where all finish in one round.
 */
@NullMarked
final class LaggingReads {
    private static final String ROUND = "the round";
    private static final Set<Function> SOURCES = Set.of(OutputReading.SOURCE, Tense.AFTER.of(OutputReading.SOURCE));

    private final RoundSystem system;
    private final OutputReading output;

    /** The state functions that every round keeps, before and after a round. */
    private final Set<Function> constant = new HashSet<>();

    LaggingReads(RoundSystem system, OutputReading output) {
        this.system = system;
        this.output = output;
        Set<Function> kept = new HashSet<>(system.functions());
        system.rounds().stream()
                .flatMap(round -> round.updates().stream())
                .filter(update -> !update.keeps())
                .forEach(update -> kept.remove(update.function()));
        kept.forEach(function -> constant.addAll(List.of(function, Tense.AFTER.of(function))));
    }

    /**
     * The first such thing in words, as in "the field done".
     *
     * @param claim with its results {@linkplain OutputReading#redirected read at their sources}
     * @param isKeptInAnyState whether the claim alone implies that it holds once results are told
     */
    Optional<String> first(GuidedClaim claim, boolean isGoal, BooleanSupplier isKeptInAnyState) {
        List<Term> terms = claim.at().stream()
                .flatMap(at -> Stream.of(at.formula(), withoutTypeBounds(ResultProofs.sideConditions(at))))
                .toList();
        if (terms.stream().noneMatch(OutputReading::isRedirected)
                && !output.askingForResult().contains(claim.name())) {
            return Optional.empty();
        }
        if (output.askingForRound().contains(claim.name()) || isOnlyOfOpening(claim)) {
            return Optional.of(ROUND);
        }
        List<Apply> reads = changingReads(terms);
        Set<Term> told = new HashSet<>();
        terms.forEach(term -> told.addAll(OutputComparisons.owners(term, SOURCES)));
        // where the round alone decides who has an output, nobody is told in lock-step, and the test would be vacuous
        boolean mayReadGroup = !isGoal && !output.deciding().isEmpty();
        Optional<Apply> forbidden = reads.stream()
                .filter(read ->
                        (!mayReadGroup && !isOfCrashes(read)) || (read.arity() > 0 && told.contains(read.argument(0))))
                .findFirst();
        if (forbidden.isPresent()) {
            return forbidden.map(this::words);
        }
        return reads.stream()
                .findFirst()
                .map(this::words)
                .or(() -> isOfSomeSteps(claim) ? Optional.of(ROUND) : Optional.empty())
                .filter(any -> !isKeptInAnyState.getAsBoolean());
    }

    /** A condition against overflow assumes that every field fits its type, whether or not the claim reads that field. */
    private static Term withoutTypeBounds(Term condition) {
        Map<Term, Term> bounds = new HashMap<>();
        Rewriting.visit(condition, part -> {
            if (part instanceof Apply read
                    && read.symbol() instanceof Function
                    && read.sort().equals(Sort.INT)) {
                typeBounds(read).forEach(bound -> {
                    bounds.put(bound, Literal.TRUE);
                    bounds.put(Terms.not(bound), Literal.FALSE);
                });
            }
        });
        return Rewriting.rewrite(condition, part -> bounds.getOrDefault(part, part));
    }

    private static Stream<Term> typeBounds(Term value) {
        return Stream.of(int.class, short.class, byte.class)
                .map(IntegerRange::ofType)
                .flatMap(range -> Stream.of(
                        Terms.le(Terms.integer(range.low().longValueExact()), value),
                        Terms.le(value, Terms.integer(range.high().longValueExact()))));
    }

    /** A process may be told in an opening round, when its teller has long left the opening. */
    private boolean isOnlyOfOpening(GuidedClaim claim) {
        return claim.at().stream().allMatch(at -> at.round() < system.places().opening());
    }

    /** Whether it is a step claim that leaves out a round of the phase. A process may be told in any round. */
    private boolean isOfSomeSteps(GuidedClaim claim) {
        long stated = claim.at().stream()
                .map(At::round)
                .filter(round -> round >= system.places().opening())
                .count();
        return claim.kind() == Kind.STEP && stated < system.places().perPhase();
    }

    private List<Apply> changingReads(List<Term> terms) {
        List<Apply> reads = new ArrayList<>();
        for (Term term : terms) {
            Rewriting.visit(term, part -> {
                if (part instanceof Apply read
                        && read.symbol() instanceof Function function
                        && mayChange(function)
                        && !isAtSource(read)) {
                    reads.add(read);
                }
            });
        }
        return reads;
    }

    /** The phase is left out: {@code output()} may read it, and the reader has recorded whether the claim itself does. */
    private boolean mayChange(Function function) {
        return switch (function.role()) {
            case INITIAL, PARAMETER, COORDINATOR, RING, UNSPECIFIED -> false;
            default -> !constant.contains(function) && !SOURCES.contains(function);
        };
    }

    /** Who is alive is a fact of the run, and in the state of no process. */
    private static boolean isOfCrashes(Apply read) {
        return read.is(Vocabulary.ALIVE) || read.is(Vocabulary.ALIVE_AFTER);
    }

    private static boolean isAtSource(Apply read) {
        return read.arity() > 0 && read.argument(0) instanceof Apply owner && SOURCES.contains(owner.symbol());
    }

    private String words(Apply read) {
        Function function = (Function) read.symbol();
        return system.variables().stream()
                .filter(variable -> variable.functions().stream()
                        .anyMatch(
                                it -> it.equals(function) || Tense.AFTER.of(it).equals(function)))
                .findFirst()
                .map(variable -> "the field " + variable.name())
                .orElse(
                        function.role() == Role.HEARD || function.role() == Role.ENVIRONMENT
                                ? "who is heard of"
                                : "a field that rounds change");
    }
}
