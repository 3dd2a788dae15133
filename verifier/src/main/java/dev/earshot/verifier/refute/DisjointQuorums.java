package dev.earshot.verifier.refute;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.quorums.MinimalQuorums;
import dev.earshot.verifier.logic.quorums.QuorumGuard;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.Premises;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Two sets without a common member that pass the guards of an algorithm with a {@link QuorumSystem}. That is no fault by
 * itself, but the usual reason why agreement fails.
 *
 * @param parameters the values with which they pass
 */
@NullMarked
public record DisjointQuorums(int n, Map<String, Integer> parameters, Quorum one, Quorum other) {
    /** How many orders and values are tried for each n. */
    private static final int TRIES = 5;

    /** The work for one group. A test with three nested quantifiers, as that of a wall, reaches it at about 30 processes. */
    private static final long UNITS = 1_000_000;

    /** A set that passes a guard of this round. */
    public record Quorum(PidSet members, String round) {}

    /**
     * Those of the smallest group in which some are found. Where several rounds test quorums, only those of different
     * rounds need to meet.
     */
    public static Optional<DisjointQuorums> in(RoundSystem system) {
        List<QuorumGuard> guards = QuorumGuard.in(system);
        if (guards.isEmpty()) {
            return Optional.empty();
        }
        Term constraints = Terms.and(new Premises(system)
                .constraints().stream()
                        .map(Labelled::formula)
                        .filter(QuorumSystem::isFixed)
                        .toList());
        MinimalQuorums search = new MinimalQuorums(constraints, system.parameters(), TRIES);
        boolean isOfOneRound =
                guards.stream().map(QuorumGuard::round).distinct().count() == 1;
        return IntStream.range(0, guards.size())
                .boxed()
                .flatMap(i -> guards.subList(i, guards.size()).stream()
                        .filter(other -> isOfOneRound
                                || !other.round().equals(guards.get(i).round()))
                        .flatMap(other -> between(guards.get(i), other, search, system).stream()))
                .min(Comparator.comparingInt(DisjointQuorums::n));
    }

    private static Optional<DisjointQuorums> between(
            QuorumGuard one, QuorumGuard other, MinimalQuorums search, RoundSystem system) {
        Optional<MinimalQuorums.Disjoint> disjoint = search.disjoint(one.system(), other.system(), UNITS)
                .filter(it -> !asksForAnyMessage(one, it.one()) && !asksForAnyMessage(other, it.other()));
        return disjoint.map(found -> {
            Map<String, Integer> values = new LinkedHashMap<>();
            for (Function parameter : system.parameters()) {
                Value.Int value = (Value.Int) Evaluator.evaluate(Terms.apply(parameter), found.group());
                values.put(Vocabulary.fieldOf(parameter), (int) value.value());
            }
            return new DisjointQuorums(
                    found.group().n(),
                    values,
                    new Quorum(PidSet.ofWords(found.one().toLongArray()), one.round()),
                    new Quorum(PidSet.ofWords(found.other().toLongArray()), other.round()));
        });
    }

    /** Such a guard only keeps code from reading an empty mailbox. */
    private static boolean asksForAnyMessage(QuorumGuard guard, BitSet minimalQuorum) {
        return guard.system().isFixedSize() && minimalQuorum.cardinality() == 1;
    }

    /** One sentence for a report. */
    public String text() {
        String values = parameters.entrySet().stream().map(it -> " " + it).collect(Collectors.joining());
        return "two quorums are disjoint with n=" + n + values + ": " + names(one) + " in " + one.round() + ", and "
                + names(other) + " in " + other.round();
    }

    private static String names(Quorum quorum) {
        return quorum.members().stream().map(Pid::toString).collect(Collectors.joining(", ", "{", "}"));
    }
}
