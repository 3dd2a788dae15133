package dev.earshot.verifier.explore;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.lockstep.Domains;
import dev.earshot.verifier.explore.claims.ClockTrial;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.claims.ToldClaims;
import dev.earshot.verifier.explore.claims.TrialSample;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.search.Searches;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.SenderOrder;
import dev.earshot.verifier.verdict.ReportNotes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * What a reader should know of a search besides its counts.
 *
 * @hidden
 */
@Internal
public final class Notes {
    private Notes() {}

    /** How strong its verdict is. */
    static String strength(Searches.Done<?> done) {
        ExplorationOptions options = done.plan().setup().options();
        String rounds = done.search().bounded() ? " rounds=" + done.search().bound() : "";
        String turns =
                done.plan().kept().coordinator() && !done.plan().setup().everyChoice() ? " coordinators=turns" : "";
        return "EXPLORED n=" + options.n() + " values="
                + done.plan().setup().domain().size() + rounds + turns;
    }

    static ReportNotes of(Searches.Done<?> done) {
        List<String> notes = new ArrayList<>();
        List<String> details = new ArrayList<>();
        ExplorationOptions options = done.plan().setup().options();
        done.plan()
                .kept()
                .why()
                .forEach((what, why) -> (isPremise(what) ? notes : details)
                        .add(
                                switch (what) {
                                    case ANY_ORDER ->
                                        done.plan().order() == SenderOrder.ANY
                                                ? "senders are unordered, so any() and maxBy() may take any of several messages, and some"
                                                        + " states may be unreachable: " + why
                                                : "senders are ordered by name: " + why;
                                    case COMMON_COIN ->
                                        "all processes see the same common coin, and both sides were tried";
                                    case ALIVE -> "states keep who is alive: " + why;
                                    case COORDINATOR ->
                                        done.plan().setup().everyChoice()
                                                ? "every choice of coordinator was tried"
                                                : "the processes coordinate in turn";
                                    case ONE_COORDINATOR -> "one process coordinates all phases: " + why;
                                    case SEVERAL_COORDINATORS ->
                                        "states keep several coordinators, and processes keep their names: " + why;
                                    case ROUND_NUMBER -> "states keep the number of the round: " + why;
                                    case HEARD -> "heard-of sets are taken one by one: " + why;
                                    case SENDERS -> "senders are told apart: " + why;
                                    case NO_SYMMETRY ->
                                        (done.plan().permutesNames()
                                                        ? "processes are renamed inside fields: "
                                                        : "processes are not alike: ")
                                                + why;
                                    case NO_VALUE_SYMMETRY -> "values are not alike: " + why;
                                    case BALLOTS -> "states keep the values of ballots: " + why;
                                    case FIELDS -> "states keep all fields: " + why;
                                    case DECISIONS -> "states keep who has decided: " + why;
                                }));
        done.plan()
                .setup()
                .protocol()
                .spec()
                .given()
                .forEach(given -> notes.add("initial states satisfy: " + given.name()));
        done.plan().setup().assumptions().forEach(it -> notes.add("every round satisfies: " + it.name()));
        for (GoodPhases<?> phases : done.plan().setup().terminations()) {
            phases.start()
                    .ifPresent(start ->
                            notes.add("\"" + phases.name() + "\" is checked starting from \"" + start.name() + "\""));
        }
        if (!options.dropped().isEmpty() && !done.plan().setup().terminations().isEmpty()) {
            notes.add("the good rounds of a termination still satisfy all assumptions");
        }
        if (TypeResolver.of(done.plan().setup().protocol().type()).input().isMutable()) {
            notes.add("only small inputs were tried: at most 2 elements in a list, map or array, and 6 in a set");
        }
        if (done.plan().setup().protocol().isAltered()) {
            notes.add("altered messages range over all messages with the explored values"
                    + (done.plan().setup().altersLeaves() ? "; a map or a tree keeps its shape" : "")
                    + (done.plan().setup().altersNumbers()
                            ? "; numbers become 0 to " + Domains.LARGEST_ALTERED + ", or inputs of their type"
                            : ""));
        }
        notes.addAll(new ToldClaims<>(done.plan().setup(), done.plan().conditions()).gaps());
        if (done.plan().clocks() != null) {
            List<String> names = done.plan().setup().protocol().fields().names();
            details.add("phases are reduced to their order, also in "
                    + Arrays.stream(done.plan().clocks().indices())
                            .mapToObj(names::get)
                            .toList()
                    + "; random runs of " + ClockTrial.phases(options.n())
                    + " phases and a later copy of "
                    + tried(done)
                    + " showed no difference");
        }
        if (done.plan().ballots() != null) {
            List<String> names = done.plan().setup().protocol().fields().names();
            details.add("the ballots in "
                    + Arrays.stream(done.plan().ballots().indices())
                            .mapToObj(names::get)
                            .toList()
                    + " are reduced to their order, and there may be states that no run reaches; a copy of "
                    + tried(done) + " without gaps between ballots showed nothing else");
        }
        if (done.search().samples()
                && (done.plan().clocks() != null || done.plan().ballots() != null)) {
            notes.add("only the order of " + (done.plan().clocks() != null ? "phases" : "ballots")
                    + " was kept; an analysis of the code allows that, and a sample of the states confirmed it");
        }
        if (done.plan().permutesNames()) {
            details.add(
                    "states that differ in the names of processes, also inside their fields, are explored as one; every situation met was run under all names");
        }
        if (done.plan().forgetsFields()) {
            long dead = done.plan().trace().dead().anywhere();
            List<String> names = done.plan().setup().protocol().fields().names();
            details.add("states forget "
                    + IntStream.range(0, Math.min(Long.SIZE, names.size()))
                            .filter(f -> (dead >>> f & 1) != 0)
                            .mapToObj(names::get)
                            .toList()
                    + " where nothing reads them before they are written again; every read was traced");
        }
        if (done.plan().decision() >= 0) {
            details.add(
                    "states keep the decided value, and not who has decided; no round reads that, and no claim needs it");
        }
        if (done.plan().symmetric()) {
            details.add("states that differ in the names of processes are explored as one; " + whyAlike(done.plan()));
        }
        if (done.plan().permutesValues()) {
            details.add("states that differ in a permutation of the values are explored as one; everything met was run"
                    + " under every permutation");
        }
        if (done.findings().undefinedDepth() != Findings.NEVER) {
            notes.add("runs end where the code throws, so later rounds were not checked");
        }
        if (options.fingerprints()) {
            double found = done.search().tally().nodes();
            notes.add(String.format(
                    Locale.ROOT,
                    "states are told apart by 64-bit fingerprints; the chance that one was missed is below %.1e",
                    found * found / Math.pow(2, 65)));
        }
        return ReportNotes.of(notes).andSelfChecks(details);
    }

    private static String tried(Searches.Done<?> done) {
        return done.search().samples()
                ? "a sample of the states (each with a new local situation, and 1 in " + TrialSample.SHARE
                        + " of the others)"
                : "every state";
    }

    private static boolean isPremise(Refinement.What what) {
        return what == Refinement.What.COORDINATOR || what == Refinement.What.COMMON_COIN;
    }

    private static String whyAlike(SearchSpace<?> plan) {
        if (plan.triesOrders()) {
            return "no code names a process, and every situation met was run in each order of messages that it can tell apart";
        }
        if (plan.triesNames()) {
            return "every situation met was run under all names";
        }
        return "no code names a process"
                + (plan.triesPicks() ? ", and no update depends on which message any() or maxBy() takes" : "");
    }
}
