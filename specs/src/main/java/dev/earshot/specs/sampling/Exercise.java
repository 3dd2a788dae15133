package dev.earshot.specs.sampling;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.lockstep.GlobalState;
import dev.earshot.specs.lockstep.GoodPhaseWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** Generates the rounds of one termination's good phases, and counts the outcomes. */
final class Exercise<P extends RoundProcess<?, ?>> {
    private final GoodPhases<P> phases;
    private final List<RoundSource<P>> sources = new ArrayList<>();
    private int times;
    private int notStarted;
    private int notFound;
    private Optional<String> obstacle = Optional.empty();

    Exercise(Protocol<P> protocol, GoodPhases<P> phases, List<Assumption<P>> given) {
        this.phases = phases;
        for (GoodPhases.Link<P> link : phases.links()) {
            Set<Assumption<P>> conditions = new LinkedHashSet<>(link.conditions());
            conditions.addAll(given);
            conditions.addAll(protocol.spec().assumptions());
            sources.add(new RoundSource<>(List.copyOf(conditions)));
        }
    }

    int length() {
        return sources.size();
    }

    /** By round of the good phases, where its heard-of sets come from. */
    List<RoundSource<P>> sources() {
        return sources;
    }

    boolean canStart(Lockstep<P> run) {
        return GoodPhaseWatch.canStart(phases, run);
    }

    /** The heard-of sets of the good phases' round with this index, unless none were found. */
    Optional<HeardOfSets> round(
            int index, GlobalState<P> now, RandomGenerator random, UnaryOperator<HeardOfSets> network) {
        Optional<HeardOfSets> found;
        String why = "";
        try {
            found = sources.get(index).next(now, random, network);
        } catch (ProtocolException e) {
            found = Optional.empty();
            why = ": " + e.getMessage();
        }
        if (found.isEmpty()) {
            notFound++;
            obstacle = Optional.of("no heard-of sets found for round " + (index + 1) + " of " + length() + ", under "
                    + sources.get(index).names() + why);
        }
        return found;
    }

    /**
     * Records that all rounds were generated. Their claims were checked only if the watch also recognised them as good.
     */
    void completed(GoodPhaseWatch<P> watch) {
        if (watch.first(phases.name()).isPresent()) {
            times++;
        } else {
            notFound++;
            obstacle = Optional.of("the generated heard-of sets do not satisfy the condition");
        }
    }

    void notStarted() {
        notStarted++;
    }

    Sample.Exercised result() {
        return new Sample.Exercised(phases.name(), times, notStarted, notFound, obstacle);
    }
}
