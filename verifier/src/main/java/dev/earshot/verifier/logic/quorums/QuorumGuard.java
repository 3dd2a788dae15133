package dev.earshot.verifier.logic.quorums;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** A quorum system that the updates of a round test. */
@NullMarked
public record QuorumGuard(QuorumSystem system, String round) {
    /** Those of an algorithm, in the order of its rounds; none if all its quorums are thresholds on the size. */
    public static List<QuorumGuard> in(RoundSystem algorithm) {
        List<QuorumGuard> guards = algorithm.rounds().stream()
                .flatMap(round -> round.updates().stream()
                        .flatMap(it -> systems(it).stream())
                        .map(it -> new QuorumGuard(it, round.name())))
                .distinct()
                .toList();
        return guards.stream().anyMatch(it -> it.system().readsPositions()) ? guards : List.of();
    }

    /** The tests in the updates that give the systems of these guards. Such a test may fail a superset of a set that passes. */
    public static Set<QuorumSystem> asWritten(RoundSystem algorithm, List<QuorumGuard> guards) {
        Set<QuorumSystem> systems = guards.stream().map(QuorumGuard::system).collect(Collectors.toSet());
        return algorithm.rounds().stream()
                .flatMap(round -> round.updates().stream())
                .flatMap(it -> WholeTests.asWritten(it.value()).stream())
                .filter(it ->
                        WholeTests.closure(it.test()).filter(systems::contains).isPresent())
                .collect(Collectors.toSet());
    }

    /** Whether a position decides who sends in its round. Its system then has that condition besides the author's test. */
    public boolean omitsSilentPositions(RoundSystem algorithm) {
        return algorithm.rounds().stream()
                .filter(it -> it.name().equals(round))
                .flatMap(it -> Rewriting.functions(it.sends()).stream())
                .anyMatch(it -> it.role() == Role.RING);
    }

    /** The systems by which the update changes its field, or sets its flag. */
    public static Set<QuorumSystem> systems(Layout.Update update) {
        Term old = update.before();
        return new LinkedHashSet<>(WholeTests.ofGuard(
                        old.sort() == Sort.BOOL
                                ? Rewriting.rewrite(update.value(), it -> it.equals(old) ? Literal.FALSE : it)
                                : changes(update.value(), old, new TermMemo<>()))
                .values());
    }

    private static Term changes(Term value, Term old, TermMemo<Term> known) {
        return value instanceof Apply choice && choice.is(Operator.ITE)
                ? known.of(
                        choice,
                        any -> Terms.ite(
                                choice.argument(0),
                                changes(choice.argument(1), old, known),
                                changes(choice.argument(2), old, known)))
                : Literal.of(!value.equals(old));
    }
}
