package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.specs.CrashBound;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.quorums.QuorumGuard;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.pipeline.liveness.LiveSetRequirements.Condition;
import dev.earshot.verifier.pipeline.liveness.LiveSetRequirements.Source;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link LiveSetRequirements} of a chain in words.
 *
 * @param crashes how many crashes the good rounds tolerate; absent if no bound is shown
 * @param conditions what the live processes must meet, where the number does not say it all
 * @param claimable the crashes, if {@link GoodPhases#tolerates} can claim just them
 * @param text one sentence, with all that it takes for granted
 */
record CrashTolerance(Optional<String> crashes, List<String> conditions, Optional<String> claimable, String text) {
    /**
     * The runtime promises n + 2 phases in a row. With up to n - 1 crashes, a chain of this many phases fits into them
     * so that its coordinator is live.
     */
    private static final int PHASES = 3;

    /** A longer formula is given by its name. */
    private static final int READABLE = 160;

    private static final Optional<String> NONE = Optional.of("none");

    /** The bounds that are tried where the conditions are no counts, the most crashes first. */
    private static final List<LiveQuorum> BOUNDS = List.of(
            LiveQuorum.ofTurns(2),
            LiveQuorum.ofTurns(3),
            LiveQuorum.ofTurns(4),
            new LiveQuorum(1, Terms.sub(Terms.n(), Terms.integer(1))));

    private CrashTolerance(Optional<String> crashes, List<String> conditions, String text) {
        this(crashes, conditions, Optional.empty(), text);
    }

    /** @param suffices whether a bound is proved to meet the demands */
    static CrashTolerance of(
            RoundSystem system, GoodRoundChain chain, LiveSetRequirements demands, Predicate<LiveQuorum> suffices) {
        CrashTolerance bare =
                demands.others().isEmpty() ? ofQuorums(demands.quorums()) : ofConditions(demands, system, suffices);
        return new CrashTolerance(
                bare.crashes,
                bare.conditions,
                bare.crashes.filter(
                        it -> chain.start().isEmpty() && CrashBound.parse(it).isPresent()),
                LivenessRequirements.subject(chain.name()) + " " + bare.text
                        + String.join("", provisos(system, chain, demands)));
    }

    private static String counted(String crashes) {
        return crashes + (crashes.equals("at most 1") ? " crash" : " crashes");
    }

    private static CrashTolerance ofQuorums(List<LiveQuorum> quorums) {
        if (quorums.stream().anyMatch(LiveQuorum::needsAll)) {
            return new CrashTolerance(NONE, List.of(), "need all n processes");
        }
        String crashes =
                quorums.isEmpty() ? "fewer than n" : joined(quorums.stream().map(LiveQuorum::crashes));
        if (quorums.stream().allMatch(LiveQuorum::isRelative)) {
            return new CrashTolerance(Optional.of(crashes), List.of(), "tolerate " + counted(crashes));
        }
        return new CrashTolerance(
                Optional.of(crashes),
                quorums.stream().map(CrashTolerance::text).toList(),
                "tolerate crashes while " + joined(quorums.stream().map(LiveQuorum::live)) + " processes are live");
    }

    private static CrashTolerance ofConditions(
            LiveSetRequirements demands, RoundSystem system, Predicate<LiveQuorum> suffices) {
        List<QuorumGuard> guards = QuorumGuard.in(system);
        Set<QuorumSystem> tests = QuorumGuard.asWritten(system, guards);
        String quorum = "the live processes"
                + (guards.stream().anyMatch(it -> it.omitsSilentPositions(system)) ? " that send" : "")
                + " are a quorum"
                + (guards.stream().map(QuorumGuard::system).distinct().count() > 1 ? " of each kind" : "");
        // a program gets each formula; the sentence has words in its place
        Set<String> formulas = new LinkedHashSet<>();
        Set<String> words = new LinkedHashSet<>();
        for (Condition it : demands.others()) {
            formulas.add(text(it));
            words.add(
                    inWords(it).orElseGet(() -> LiveProcessTerms.isQuorum(it.formula(), tests) ? quorum : byName(it)));
        }
        for (LiveQuorum it : demands.quorums()) {
            formulas.add(text(it));
            words.add(text(it));
        }
        boolean isNone = demands.quorums().stream().anyMatch(LiveQuorum::needsAll)
                || demands.others().stream().anyMatch(CrashTolerance::needsOneProcess);
        Optional<String> bound = isNone
                ? NONE
                : BOUNDS.stream().filter(suffices).map(LiveQuorum::crashes).findFirst();
        if (words.equals(Set.of(quorum))) {
            return new CrashTolerance(
                    bound,
                    List.copyOf(formulas),
                    "tolerate crashes while " + quorum
                            + bound.map(it -> ", and " + counted(it) + " in the worst case")
                                    .orElse(""));
        }
        String tolerated = isNone
                ? "tolerate no crash in the worst case"
                : bound.map(it -> "tolerate " + counted(it) + " in the worst case")
                        .orElse("are not shown to tolerate a crash");
        return new CrashTolerance(
                bound, List.copyOf(formulas), tolerated + ", and require that " + String.join(", and that ", words));
    }

    /** Whether it fails for good once one particular process has crashed. */
    private static boolean needsOneProcess(Condition condition) {
        Term formula = condition.formula();
        return formula instanceof Apply it
                && it.is(LiveProcessTerms.LIVE)
                && (LiveProcessTerms.isConstant(formula)
                        || (!condition.isOfGoodRound() && LiveProcessTerms.isOfRotatingCoordinator(formula)));
    }

    private static String text(LiveQuorum quorum) {
        return (quorum.needsAll() ? "all" : quorum.live()) + " processes are live";
    }

    private static String text(Condition condition) {
        Term formula = LiveProcessTerms.bySize(condition.formula());
        boolean isOfOne = formula instanceof Apply it && it.is(LiveProcessTerms.LIVE);
        String text = isOfOne
                ? LiveProcessTerms.text(((Apply) formula).argument(0)) + " is live"
                : "(" + LiveProcessTerms.text(formula) + ") holds";
        if (condition.isOfActors() && (!isOfOne || text.length() > READABLE)) {
            return "the processes that \"" + condition.name() + "\" is about are live";
        }
        if (text.length() > READABLE) {
            return byName(condition);
        }
        return LiveProcessTerms.isConstant(formula) ? text : text + moment(condition.source()) + condition.round();
    }

    /** The text of a condition without a formula, if it is about certain processes. */
    private static Optional<String> inWords(Condition condition) {
        Term formula = LiveProcessTerms.bySize(condition.formula());
        Optional<String> named = nameOfLive(formula);
        if (named.isPresent()) {
            return Optional.of(named.get() + " is live");
        }
        if (condition.isOfActors() || (formula instanceof Apply it && it.is(LiveProcessTerms.LIVE))) {
            return Optional.of(text(condition));
        }
        return LiveProcessTerms.allButFirst(formula).map(first -> "all processes but the first " + first + " are live");
    }

    /** Who the formula says is live, if that is the process of a fixed position or the coordinator of a fixed phase. */
    private static Optional<String> nameOfLive(Term formula) {
        if (formula instanceof Apply live
                && live.is(LiveProcessTerms.LIVE)
                && live.argument(0) instanceof Apply process
                && process.arity() == 1
                && process.argument(0) instanceof Literal number) {
            if (process.is(Function.IN_TURN)) {
                return Optional.of("p" + number);
            }
            if (process.is(Vocabulary.COORDINATOR)) {
                return Optional.of("the coordinator of phase " + number);
            }
        }
        return Optional.empty();
    }

    private static String byName(Condition condition) {
        return "\"" + condition.name() + "\" holds in " + condition.round() + " when only live processes are heard";
    }

    private static String moment(Source source) {
        return switch (source) {
            case EVERY_ROUND -> " in every ";
            case GOOD_ROUND, RECEIVERS -> " in ";
            case GOAL -> " after ";
        };
    }

    private static List<String> provisos(RoundSystem system, GoodRoundChain chain, LiveSetRequirements demands) {
        List<String> provisos = new ArrayList<>();
        if (demands.coordinators() > 0 && demands.quorums().stream().noneMatch(LiveQuorum::needsAll)) {
            provisos.add(
                    demands.coordinators() == 1
                            ? ", in a phase whose coordinator is live"
                            : ", in " + demands.coordinators() + " phases whose coordinators are live");
        }
        premises(system, chain).forEach(premise -> provisos.add(", if " + premise));
        int phases = (chain.links().size() - 1) / system.places().perPhase() + 1;
        if (phases > PHASES) {
            provisos.add("; they take " + phases + " phases in a row");
        }
        chain.start()
                .ifPresent(start ->
                        provisos.add("; they start from \"" + start.name() + "\", which is not shown to recur"));
        return provisos;
    }

    /** What the requirements take for granted of a stable network. */
    static List<String> premises(RoundSystem system, GoodRoundChain chain) {
        List<String> premises = new ArrayList<>();
        if (system.rounds().stream().anyMatch(round -> round.arrival().isPresent())) {
            premises.add("no message is altered");
        }
        if (speaksOfAlive(system, chain)) {
            premises.add("the live processes were heard in all earlier rounds");
        }
        return premises;
    }

    private static boolean speaksOfAlive(RoundSystem system, GoodRoundChain chain) {
        GuidedClaim goal = chain.links().get(chain.links().size() - 1).reached();
        return Stream.concat(
                        LiveSetRequirements.conditions(system, chain).stream().map(Condition::formula),
                        goal.at().stream().map(GuidedClaim.At::formula))
                .anyMatch(it -> Rewriting.functions(it).contains(Vocabulary.ALIVE));
    }

    private static String joined(Stream<String> bounds) {
        return bounds.collect(Collectors.joining(" and "));
    }
}
