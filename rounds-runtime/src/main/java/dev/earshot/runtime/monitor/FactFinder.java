package dev.earshot.runtime.monitor;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.monitor.RunRecord.Closed;
import dev.earshot.specs.Global;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.heardof.PredicateNames;
import dev.earshot.specs.lockstep.Evaluation;
import dev.earshot.specs.lockstep.GoodPhaseWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Violation;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Checks the assumptions, and optionally other predicates, on each round of a lock-step run as it proceeds. */
final class FactFinder<P extends RoundProcess<?, ?>> {
    /** Those of {@link PredicateNames} that are of interest whatever the algorithm. */
    private static final List<String> GENERAL =
            List.of("non-empty", "no-split", "majority", "more-than(2/3)", "non-empty-kernel", "uniform", "complete");

    /** Made once, since a study asks for them in every instance. They read no field of a process. */
    private static final Map<String, StateClaim<?>> MADE = new ConcurrentHashMap<>();

    private final Protocol<P> protocol;
    private final int n;
    private final int kinds;
    /** By name, in rounds of each place in the phase; empty if only the assumptions are asked about. */
    private final List<Map<String, StateClaim<P>>> asked = new ArrayList<>();

    private final Map<String, int[]> counts = new LinkedHashMap<>();
    private final List<RoundFacts> rounds = new ArrayList<>();
    private final GoodPhaseWatch<P> goodPhases;
    private RunFacts.Broken broken;

    /** @param all whether to ask more than whether the assumptions hold */
    FactFinder(Protocol<P> protocol, int n, boolean all) {
        this.protocol = protocol;
        this.n = n;
        this.kinds = protocol.rounds().size();
        this.goodPhases = new GoodPhaseWatch<>(protocol);
        if (all) {
            askAll();
        }
    }

    private void askAll() {
        for (int kind = 0; kind < kinds; kind++) {
            Map<String, StateClaim<P>> claims = new LinkedHashMap<>();
            for (String name : GENERAL) {
                @SuppressWarnings("unchecked")
                StateClaim<P> claim = (StateClaim<P>) MADE.computeIfAbsent(
                        name, it -> PredicateNames.predicate(it).claim());
                claims.put(name, claim);
            }
            claims.put(RunFacts.COORDINATOR, FactFinder::isCoordinatorHeard);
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

    private static <P> boolean isCoordinatorHeard(Global<P> g) {
        P coordinator = g.at(Pid.of(g.phase() % g.n()));
        return 2 * g.count(p -> g.heard(p, coordinator)) > g.n();
    }

    private static <P> void addAll(Map<String, StateClaim<P>> claims, List<Assumption<P>> conditions) {
        conditions.forEach(condition -> claims.putIfAbsent(condition.name(), hearing -> holds(condition, hearing)));
    }

    /** Names the assumption or condition whose code throws. */
    private static <P> boolean holds(Assumption<P> condition, Global<P> hearing) {
        return Evaluation.holds(condition.name(), condition.where(), hearing.round(), () -> condition.allows(hearing));
    }

    /**
     * Looks at the current state; to be called at the start and after each round.
     *
     * @return the first claim that good phases should have established but did not
     */
    Optional<Violation> look(Lockstep<P> run) {
        return goodPhases.check(run);
    }

    /**
     * Looks at the round that the run has just done; those given are what the processes did that executed it.
     *
     * @throws ProtocolException if the code of an assumption or condition threw
     */
    void round(Lockstep<P> run, List<Closed> closed) {
        if (asked.isEmpty() && protocol.spec().assumptions().isEmpty()) {
            // no code of the author would run
            return;
        }
        run.reading("an assumption or condition of " + protocol.name(), () -> {
            ask(run, closed);
            return null;
        });
    }

    private void ask(Lockstep<P> run, List<Closed> closed) {
        int round = run.round() - 1;
        for (Assumption<P> assumption : protocol.spec().assumptions()) {
            if (broken == null && !run.keeps(assumption)) {
                broken = new RunFacts.Broken(assumption.name(), round);
            }
        }
        if (!asked.isEmpty()) {
            rounds.add(facts(round, run, closed));
        }
    }

    private RoundFacts facts(int round, Lockstep<P> run, List<Closed> closed) {
        List<String> held = new ArrayList<>();
        asked.get(protocol.roundOrder().place(round)).forEach((name, claim) -> {
            int[] count = counts.computeIfAbsent(name, key -> new int[2]);
            count[1]++;
            if (run.satisfied(claim::holds)) {
                count[0]++;
                held.add(name);
            }
        });
        PidSet kernel = PidSet.all(n);
        Map<Cause, Integer> causes = new EnumMap<>(Cause.class);
        for (Closed each : closed) {
            kernel = kernel.and(each.heardOf());
            causes.merge(each.cause(), 1, Integer::sum);
        }
        return new RoundFacts(
                round, closed.stream().map(it -> it.heardOf().size()).toList(), kernel, causes, held);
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
        if (asked.isEmpty()) {
            throw new IllegalStateException("only the assumptions were asked about");
        }
        Map<String, RunFacts.Held> predicates = new LinkedHashMap<>();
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
