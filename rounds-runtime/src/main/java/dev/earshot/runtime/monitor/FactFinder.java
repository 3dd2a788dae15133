package dev.earshot.runtime.monitor;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.monitor.RunRecord.Closed;
import dev.earshot.specs.Global;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Evaluation;
import dev.earshot.specs.lockstep.GoodPhaseWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Violation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the assumptions, and optionally other predicates, on each round of a lock-step run as it proceeds. */
final class FactFinder<P extends RoundProcess<?, ?>> {
    /** What is evaluated on each round; each has those before it. */
    enum Scope {
        ASSUMPTIONS,
        GENERAL_PREDICATES,
        /** Also counts the rounds in which each assumption and each condition of good phases held. */
        OWN_CONDITIONS
    }

    private static final List<GeneralPredicate> GENERAL = List.of(GeneralPredicate.values());

    private final Protocol<P> protocol;
    private final int n;
    private final int firstCoordinator;
    private final int kinds;
    private final Scope scope;
    private final List<Assumption<P>> assumptions;
    /** The algorithm's own conditions by name, in rounds of each place in the phase; empty unless they are counted. */
    private final List<Map<String, StateClaim<P>>> asked = new ArrayList<>();

    /** For each general predicate, the rounds in which it held. */
    private final int[] generalCounts = new int[GENERAL.size()];

    private final Map<String, int[]> counts = new LinkedHashMap<>();
    private final List<RoundFacts> rounds = new ArrayList<>();
    private final GoodPhaseWatch<P> goodPhases;
    private RunFacts.Broken broken;

    FactFinder(Protocol<P> protocol, int n, Scope scope, int firstCoordinator) {
        this.firstCoordinator = firstCoordinator;
        this.protocol = protocol;
        this.n = n;
        this.kinds = protocol.rounds().size();
        this.scope = scope;
        this.assumptions = protocol.spec().assumptions();
        this.goodPhases = new GoodPhaseWatch<>(protocol);
        if (scope == Scope.OWN_CONDITIONS) {
            askAll();
        }
    }

    private void askAll() {
        for (int kind = 0; kind < kinds; kind++) {
            Map<String, StateClaim<P>> claims = new LinkedHashMap<>();
            int round = kind;
            addAll(
                    claims,
                    protocol.spec().assumptions().stream()
                            .filter(it -> it.appliesIn(round))
                            .toList());
            asked.add(claims);
        }
        for (GoodPhases<P> phases : protocol.spec().terminations()) {
            List<GoodPhases.Link<P>> links = phases.links();
            for (int place = 0; place < links.size(); place++) {
                addAll(
                        asked.get(protocol.roundOrder().inPhases(place)),
                        links.get(place).conditions());
            }
        }
    }

    private static <P> void addAll(Map<String, StateClaim<P>> claims, List<Assumption<P>> conditions) {
        conditions.forEach(condition -> claims.putIfAbsent(condition.name(), hearing -> holds(condition, hearing)));
        GENERAL.forEach(general -> claims.remove(general.word));
    }

    /** Names the assumption or condition whose code throws. */
    private static <P> boolean holds(Assumption<P> condition, Global<P> hearing) {
        return Evaluation.holds(condition.name(), condition.where(), hearing.round(), () -> condition.allows(hearing));
    }

    /**
     * Looks at the current state; to be called at the start and after each round.
     *
     * @return the first of these claims that is false, or else one that good phases should have established
     */
    Optional<Violation> look(Lockstep<P> run, ClaimWatch<P> claims) {
        return claims.check(run, goodPhases);
    }

    /**
     * Looks at the round that the run has just done; those given are what the processes did that executed it.
     *
     * @throws ProtocolException if the code of an assumption or condition threw
     */
    void round(Lockstep<P> run, HeardOfSets heard, Collection<Ahead.Done> executed) {
        int round = run.round() - 1;
        List<String> own = asked.isEmpty() && assumptions.isEmpty()
                // no code of the author would run
                ? List.of()
                : run.reading("an assumption or condition of " + protocol.name(), () -> ask(round, run));
        if (scope == Scope.ASSUMPTIONS) {
            return;
        }
        List<String> held = new ArrayList<>();
        int turn = run.before().phase() + firstCoordinator;
        for (GeneralPredicate predicate : GENERAL) {
            if (predicate.holds(heard, turn)) {
                generalCounts[predicate.ordinal()]++;
                held.add(predicate.word);
            }
        }
        held.addAll(own);
        rounds.add(facts(round, executed, held));
    }

    /** Runs the code of the author; the names of the counted conditions that held. */
    private List<String> ask(int round, Lockstep<P> run) {
        for (Assumption<P> assumption : assumptions) {
            if (broken == null && !run.keeps(assumption)) {
                broken = new RunFacts.Broken(assumption.name(), round);
            }
        }
        if (asked.isEmpty()) {
            return List.of();
        }
        List<String> held = new ArrayList<>();
        asked.get(protocol.roundOrder().place(round)).forEach((name, claim) -> {
            int[] count = counts.computeIfAbsent(name, key -> new int[2]);
            count[1]++;
            // a stopped process breaks no assumption, and does nothing for a good round
            boolean isAssumed = assumptions.stream().anyMatch(it -> it.name().equals(name));
            if (run.satisfied(claim::holds) && (isAssumed || run.satisfiedByRunning(claim::holds))) {
                count[0]++;
                held.add(name);
            }
        });
        return held;
    }

    private RoundFacts facts(int round, Collection<Ahead.Done> executed, List<String> held) {
        List<Integer> sizes = new ArrayList<>(executed.size());
        PidSet kernel = PidSet.all(n);
        Map<Cause, Integer> causes = new EnumMap<>(Cause.class);
        for (Ahead.Done done : executed) {
            Closed each = done.closed();
            sizes.add(each.heardOf().size());
            kernel = kernel.and(each.heardOf());
            causes.merge(each.cause(), 1, Integer::sum);
        }
        return new RoundFacts(round, sizes, kernel, causes, held);
    }

    /** The first assumption that was broken so far. */
    Optional<RunFacts.Broken> broken() {
        return Optional.ofNullable(broken);
    }

    /**
     * What was found so far.
     *
     * @throws IllegalStateException if not all was asked
     */
    RunFacts facts() {
        if (scope == Scope.ASSUMPTIONS) {
            throw new IllegalStateException("only the assumptions were asked about");
        }
        Map<String, RunFacts.Held> predicates = new LinkedHashMap<>();
        if (!rounds.isEmpty()) {
            GENERAL.forEach(
                    it -> predicates.put(it.word, new RunFacts.Held(generalCounts[it.ordinal()], rounds.size())));
        }
        counts.forEach((name, count) -> predicates.put(name, new RunFacts.Held(count[0], count[1])));
        return new RunFacts(
                n,
                RunFacts.safety(protocol),
                rounds,
                predicates,
                protocol.spec().assumptions().stream().map(Assumption::name).toList(),
                broken(),
                protocol.spec().terminations().stream().map(this::facts).toList());
    }

    private GoodPhaseFacts facts(GoodPhases<P> phases) {
        List<GoodPhases.Link<P>> links = phases.links();
        return new GoodPhaseFacts(
                phases.name(), links.get(links.size() - 1).reached(), goodPhases.first(phases.name()));
    }
}
