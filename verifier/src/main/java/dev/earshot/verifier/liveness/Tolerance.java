package dev.earshot.verifier.liveness;

import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.liveness.Demands.Condition;
import dev.earshot.verifier.transition.RoundChain;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link Demands} of a chain in words.
 *
 * @param crashes how many crashes the good rounds tolerate; absent if that depends on who crashes
 * @param conditions what the live processes must meet, where the number does not say it all
 * @param text one sentence, with all that it takes for granted
 */
record Tolerance(Optional<String> crashes, List<String> conditions, String text) {
    /**
     * The runtime promises n + 2 phases in a row. With up to n - 1 crashes, a chain of this many phases fits into them
     * so that its coordinator is live.
     */
    private static final int PHASES = 3;

    /** A longer formula is given by its name. */
    private static final int READABLE = 160;

    private static final Optional<String> NONE = Optional.of("none");

    static Tolerance of(RoundSystem system, RoundChain chain, Demands demands) {
        Tolerance bare = demands.others().isEmpty() ? ofQuorums(demands.quorums()) : ofConditions(demands);
        return new Tolerance(
                bare.crashes,
                bare.conditions,
                "the good rounds of \"" + chain.name() + "\" " + bare.text
                        + String.join("", provisos(system, chain, demands)));
    }

    private static Tolerance ofQuorums(List<Quorum> quorums) {
        if (quorums.stream().anyMatch(Quorum::needsAll)) {
            return new Tolerance(NONE, List.of(), "tolerate no crash");
        }
        String crashes =
                quorums.isEmpty() ? "fewer than n" : joined(quorums.stream().map(Quorum::crashes));
        if (quorums.stream().allMatch(Quorum::isRelative)) {
            return new Tolerance(
                    Optional.of(crashes),
                    List.of(),
                    "tolerate " + crashes + (crashes.equals("at most 1") ? " crash" : " crashes"));
        }
        return new Tolerance(
                Optional.of(crashes),
                quorums.stream().map(Tolerance::text).toList(),
                "tolerate crashes while " + joined(quorums.stream().map(Quorum::live)) + " processes are live");
    }

    private static Tolerance ofConditions(Demands demands) {
        List<String> conditions = Stream.concat(
                        demands.others().stream().map(Tolerance::text),
                        demands.quorums().stream().map(Tolerance::text))
                .distinct()
                .toList();
        boolean isNone = demands.quorums().stream().anyMatch(Quorum::needsAll)
                || demands.others().stream().anyMatch(Tolerance::needsOneProcess);
        return new Tolerance(
                isNone ? NONE : Optional.empty(),
                conditions,
                (isNone ? "tolerate no crash in the worst case, and " : "") + "need that "
                        + String.join(", and that ", conditions));
    }

    /** Whether it fails for good once one particular process has crashed. */
    private static boolean needsOneProcess(Condition condition) {
        Term formula = condition.formula();
        return formula instanceof Apply it
                && it.is(LiveSet.LIVE)
                && (LiveSet.isConstant(formula)
                        || (!condition.isOfGoodRound() && LiveSet.isOfRotatingCoordinator(formula)));
    }

    private static String text(Quorum quorum) {
        return (quorum.needsAll() ? "all" : quorum.live()) + " processes are live";
    }

    private static String text(Condition condition) {
        Term formula = LiveSet.bySize(condition.formula());
        String text = formula instanceof Apply it && it.is(LiveSet.LIVE)
                ? LiveSet.text(it.argument(0)) + " is live"
                : "(" + LiveSet.text(formula) + ") holds";
        if (text.length() > READABLE) {
            return "\"" + condition.name() + "\" holds in " + condition.round() + " if just the live are heard";
        }
        return LiveSet.isConstant(formula)
                ? text
                : text + (condition.isOfGoodRound() ? " in " : " in every ") + condition.round();
    }

    private static List<String> provisos(RoundSystem system, RoundChain chain, Demands demands) {
        List<String> provisos = new ArrayList<>();
        if (demands.needsCoordinator() && demands.quorums().stream().noneMatch(Quorum::needsAll)) {
            provisos.add(", in a phase whose coordinator is live");
        }
        if (system.rounds().stream().anyMatch(round -> round.arrival().isPresent())) {
            provisos.add(", if no message is altered");
        }
        if (Demands.conditions(system, chain).stream().anyMatch(it -> mentions(it, Vocabulary.ALIVE))) {
            provisos.add(", if the live processes were heard in all earlier rounds");
        }
        int phases = (chain.links().size() - 1) / system.places().perPhase() + 1;
        if (phases > PHASES) {
            provisos.add("; they take " + phases + " phases in a row");
        }
        chain.start()
                .ifPresent(start ->
                        provisos.add("; they start from \"" + start.name() + "\", which is not shown to recur"));
        return provisos;
    }

    private static boolean mentions(Condition condition, Function function) {
        return Rewriting.functions(condition.formula()).contains(function);
    }

    private static String joined(Stream<String> bounds) {
        return bounds.collect(Collectors.joining(" and "));
    }
}
