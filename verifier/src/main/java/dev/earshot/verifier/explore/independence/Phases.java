package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.verifier.bytecode.AssignmentLocator;
import dev.earshot.verifier.explore.independence.PhaseUse.Stamps;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What an algorithm and its claims use the number of the phase for, shown from the relation read from the code.
 *
 * @param kind how
 * @param clocks what can be told of them
 * @param coordinators by which numbers coordinators are asked for
 * @param obstacle the place that uses them for anything, and what it does; or empty
 */
public record Phases(Kind kind, TimestampAbstraction clocks, Numbering coordinators, String obstacle) {
    /** How numbers of phases are used. */
    public enum Kind {
        /** Only to ask for the coordinator of the phase, or of the next one. */
        NOTHING,
        /** As {@link TimestampAbstraction}. */
        CLOCKS,
        /** For something else, or for an unknown purpose. */
        ANYTHING
    }

    /** How the numbers of coordinators depend on the phase. */
    public enum Numbering {
        /** Nothing depends on who coordinates, though code such as {@code enough} may ask. */
        UNUSED,
        /** Not at all. */
        CONSTANT,
        /** Each is the phase, or the next one. */
        BY_PHASE,
        /** In any way; the kind is then {@link Kind#ANYTHING}. */
        ANY;

        Numbering and(Numbering other) {
            return this == UNUSED || this == other ? other : ANY;
        }
    }

    /** Analyses the integers of a relation. */
    private interface Magnitudes {
        PhaseLinearityAnalysis of(RoundSystem read);
    }

    /** Nothing is known about their use. */
    public static final Phases NOT_SEEN = blocked("");

    static Phases blocked(String obstacle) {
        return new Phases(
                Kind.ANYTHING,
                new TimestampAbstraction(Map.of(), Map.of(), 0, 0, 0, 1, false),
                Numbering.ANY,
                obstacle);
    }

    /**
     * What is read.
     *
     * @param claims the names of the claims, assumptions and terminations that count
     * @param checkpoint runs often while the code is read; what it throws ends the analysis
     */
    public static Phases of(
            Protocol<? extends RoundProcess<?, ?>> protocol, int n, Set<String> claims, Runnable checkpoint) {
        return of(
                        protocol,
                        n,
                        claims,
                        Stamps.PHASES,
                        read -> new PhaseLinearityAnalysis(read, n, protocol.parameters(), false),
                        checkpoint)
                .orIfOnlyCoordinated(protocol);
    }

    /**
     * The same as {@link #of} for a search that has a budget of its own, and executes every run that it shows. A number that
     * may grow or overflow is then no reason to keep the number of the round, unless it is computed from phases.
     */
    public static Phases besideCounters(
            Protocol<? extends RoundProcess<?, ?>> protocol, int n, Set<String> claims, Runnable checkpoint) {
        return of(
                        protocol,
                        n,
                        claims,
                        Stamps.PHASES_BESIDE_COUNTERS,
                        read -> new PhaseLinearityAnalysis(read, n, protocol.parameters(), false),
                        checkpoint)
                .orIfOnlyCoordinated(protocol);
    }

    /**
     * A coarser abstraction than that of {@link #of}, in which the constants of {@code init} are old timestamps like any
     * other; empty if code can tell them from those.
     */
    public static Optional<TimestampAbstraction> ranked(
            Protocol<? extends RoundProcess<?, ?>> protocol, int n, Set<String> claims, TimestampAbstraction clocks) {
        Phases found = of(
                protocol,
                n,
                claims,
                Stamps.RANKS,
                read -> new PhaseLinearityAnalysis(
                        read, n, protocol.parameters(), clocks.scales().keySet()),
                () -> {});
        return Optional.of(found.clocks())
                .filter(ranks -> found.kind() == Kind.CLOCKS
                        && !ranks.fields().isEmpty()
                        && ranks.scales().equals(clocks.scales()));
    }

    /**
     * The use of ballots: numbers that grow without a bound, and that code only copies, compares with each other or with
     * small constants, and stores plus 1. They stand in {@link #clocks}. Empty if there are none, if they are used in
     * another way, or if the phase does more than select coordinators.
     */
    public static Optional<Phases> ofBallots(
            Protocol<? extends RoundProcess<?, ?>> protocol, int n, Set<String> claims, Runnable checkpoint) {
        Set<Function> growing = TranslationCache.of(protocol, claims, checkpoint)
                .system()
                .map(read -> DeepStack.call(
                        () -> new PhaseLinearityAnalysis(read, n, protocol.parameters(), false).growing()))
                .orElse(Set.of());
        if (growing.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(of(
                        protocol,
                        n,
                        claims,
                        Stamps.BALLOTS,
                        read -> new PhaseLinearityAnalysis(read, n, protocol.parameters(), growing),
                        checkpoint))
                .filter(found -> found.kind() == Kind.CLOCKS);
    }

    /** Where the relation shows nothing, the instructions may show that each phase goes straight into {@code rotating}. */
    private Phases orIfOnlyCoordinated(Protocol<? extends RoundProcess<?, ?>> protocol) {
        return kind == Kind.ANYTHING && PhaseCalls.onlySelectCoordinators(protocol) ? unused(Numbering.BY_PHASE) : this;
    }

    /** Phases that only select coordinators, in this way. */
    public static Phases unused(Numbering coordinators) {
        return new Phases(Kind.NOTHING, NOT_SEEN.clocks(), coordinators, "");
    }

    /** The same for runs from an edited state, whose fields may hold numbers that the code never stores. */
    public static Phases fromAnyState(
            Protocol<? extends RoundProcess<?, ?>> protocol, int n, Set<String> claims, Runnable checkpoint) {
        Phases ofRuns = of(protocol, n, claims, checkpoint);
        // with any other kind, such runs keep their true phase
        return ofRuns.kind() == Kind.NOTHING
                ? of(
                        protocol,
                        n,
                        claims,
                        Stamps.PHASES,
                        read -> new PhaseLinearityAnalysis(read, n, protocol.parameters(), true),
                        checkpoint)
                : ofRuns;
    }

    private static Phases of(
            Protocol<? extends RoundProcess<?, ?>> protocol,
            int n,
            Set<String> claims,
            Stamps stamps,
            Magnitudes magnitudes,
            Runnable checkpoint) {
        boolean opens = protocol.roundOrder().opening() > 0;
        // an opening belongs to phase 0, which stands for itself only; the parts of a sequence count phases of their
        // own
        if (opens
                && (stamps != Stamps.PHASES_BESIDE_COUNTERS
                        || ProtocolStructure.whole(protocol).isSequence())) {
            return blocked("the algorithm has opening rounds");
        }
        if (protocol.isAltered()) {
            // an altered phase number is not a clock value
            return blocked("the code reads the phase, and messages may be altered");
        }
        TranslationCache.CachedTranslation read = TranslationCache.of(protocol, claims, checkpoint);
        if (read.system().isEmpty()) {
            return blocked("the use of phases is unknown in code that verify cannot read (" + read.refusal() + ")");
        }
        Reach output = CodeFacts.ofOutput(protocol);
        Numbering ofOutput = output.uses().contains(Known.Use.COORDINATOR) ? Numbering.CONSTANT : Numbering.UNUSED;
        Phases phases = DeepStack.call(() -> new PhaseUse(
                        stamps,
                        read.system().get(),
                        n,
                        magnitudes.of(read.system().get()),
                        claims,
                        ofOutput,
                        (round, field) -> AssignmentLocator.in(protocol.rounds().get(round.index()), field)
                                .orElse(round.where()))
                .phases());
        if (phases.kind() == Kind.ANYTHING) {
            return phases;
        }
        Optional<String> traversal = read.mayMissFailure()
                ? CodeFacts.everything(protocol, List.of(), List.of())
                        .iteration()
                        .byHashCodes()
                : Optional.empty();
        if (traversal.isEmpty()) {
            traversal = ShortCircuitingClaims.iteration(protocol, read, List.of())
                    .flatMap(IterationOrderAnalysis::byHashCodes);
        }
        if (traversal.isPresent()) {
            return blocked(traversal.get() + " may go through a hash table whose order decides whether code throws");
        }
        return isApartFromOutput(protocol, output, phases)
                // the numbers of opening rounds do not come again, so rounds are never alike
                ? opens ? new Phases(Kind.CLOCKS, phases.clocks(), phases.coordinators(), "") : phases
                : blocked("output() may read the phase or a timestamp");
    }

    /** Whether the output is independent of phase numbers; the relation may not cover the output. */
    private static boolean isApartFromOutput(
            Protocol<? extends RoundProcess<?, ?>> protocol, Reach output, Phases phases) {
        List<String> names = protocol.fields().names();
        return !output.uses().contains(Known.Use.ANYTHING)
                && !output.uses().contains(Known.Use.ROUND_NUMBER)
                && phases.clocks().fields().keySet().stream()
                        .noneMatch(field -> output.fieldsRead().contains(names.get(field)));
    }
}
