package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.GuidedClaim.Guidance;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Guesses that enough processes are alive. An assumption that counts them, such as {@code synchronous-crash(f)}, is
 * possible only in such states.
 */
final class AliveCountInvariants {
    private AliveCountInvariants() {}

    /** For each such assumption, the number that it asks for; none if a stated invariant bounds that number. */
    static List<GuidedClaim> guesses(RoundSystem system) {
        boolean isStated = system.claims().stream()
                .filter(GuidedClaim::isInvariant)
                .flatMap(invariant -> invariant.at().stream())
                .flatMap(at -> conjuncts(at.formula()))
                .anyMatch(AliveCountInvariants::boundsAlive);
        return isStated
                ? List.of()
                : system.assumptions().stream()
                        .flatMap(assumption -> guess(system, assumption).stream())
                        .toList();
    }

    /** What is left of the assumption if no message is lost or altered. */
    private static Optional<GuidedClaim> guess(RoundSystem system, GuidedClaim assumption) {
        List<Term> counts = assumption.at().stream()
                .limit(1)
                .flatMap(at -> conjuncts(at.formula()))
                .filter(part -> Rewriting.functions(part).contains(Vocabulary.ALIVE))
                .map(part -> Rewriting.replace(
                        part,
                        (function, arguments) ->
                                function.equals(Vocabulary.HEARD) || function.equals(Vocabulary.SAFELY_HEARD)
                                        ? Literal.TRUE
                                        : Terms.apply(function, arguments)))
                .filter(AliveCountInvariants::countsAlive)
                .toList();
        if (counts.isEmpty()) {
            return Optional.empty();
        }
        List<GuidedClaim.At> always = IntStream.range(0, system.rounds().size())
                .mapToObj(round -> new GuidedClaim.At(round, Terms.and(counts), List.of()))
                .toList();
        return Optional.of(new GuidedClaim(
                GuidedClaim.Kind.INVARIANT,
                "enough are alive for " + assumption.name(),
                assumption.where(),
                always,
                new Guidance(false, Optional.of(List.of()), List.of(), List.of())));
    }

    private static Stream<Term> conjuncts(Term formula) {
        return formula instanceof Apply all && all.is(Operator.AND)
                ? all.arguments().stream().flatMap(AliveCountInvariants::conjuncts)
                : Stream.of(formula);
    }

    /** Whether it compares that count with constants alone. One that ties it to the state or the phase is no bound. */
    private static boolean boundsAlive(Term formula) {
        return countsAlive(formula)
                && Rewriting.functions(formula).stream()
                        .allMatch(function -> function.equals(Vocabulary.ALIVE)
                                || (function.role() == Role.PARAMETER && !function.equals(Vocabulary.PHASE)));
    }

    /** Whether it counts those that are alive, or those that are not. */
    static boolean countsAlive(Term formula) {
        return Rewriting.contains(
                formula,
                part -> part instanceof Bind count
                        && count.is(Binder.COUNT)
                        && Rewriting.functions(count.body()).equals(Set.of(Vocabulary.ALIVE)));
    }

    /** Whether the assumptions are not shown to be possible without the guess, and the guess is proved. */
    static boolean helps(RoundSystem system, GuidedClaim guess, Prover prover) {
        return !Obligations.of(system).stream()
                        .filter(each -> each.kind() == ProofObligation.Kind.POSSIBLE
                                && system.assumptions().stream()
                                        .anyMatch(it -> it.name().equals(each.claim())))
                        .allMatch(each -> isProved(each, prover::glance))
                && Obligations.of(system.withFound(List.of(guess))).stream()
                        .filter(each -> each.claim().equals(guess.name()))
                        .allMatch(each -> isProved(
                                each,
                                sequent -> prover.prove(
                                        prover.searched(List.of(sequent), 1).get(0), Prover.Patience.GLANCE)));
    }

    private static boolean isProved(ProofObligation obligation, Function<Sequent, Outcome> attempt) {
        return obligation.alternatives().stream()
                .filter(sequent -> obligation.smallestGroup(sequent) == 1)
                .anyMatch(sequent -> attempt.apply(sequent) instanceof Outcome.Proved);
    }
}
