package dev.earshot.experiments.run;

import dev.earshot.experiments.Parameters;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.runtime.core.Counters;
import dev.earshot.runtime.monitor.CheckedCuts;
import dev.earshot.runtime.monitor.Looked;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StateFields;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * One instance in one setting, simulated, to look at.
 *
 * @param <P> the processes
 * @param episode its outcome
 * @param messages how many were sent, of any kind, lost ones included
 * @param counts the unused messages and timers
 */
public record SingleInstance<P extends RoundProcess<?, ?>>(Episode<P> episode, long messages, Counters.Counts counts) {
    /**
     * Runs one until every process that is up has a result, or to the limit of the setting.
     *
     * @param protocol that of the setting
     * @param inputs of p0, p1, …
     * @param stop whether to end now, as if the limit were reached
     */
    public static <P extends RoundProcess<?, ?>> SingleInstance<P> run(
            Setting setting, Protocol<P> protocol, long seed, List<?> inputs, BooleanSupplier stop) {
        Parameters parameters = setting.parameters();
        SingleInstance<P> quick = run(parameters, protocol, seed, inputs, stop, Optional.of(parameters.checked()));
        // a run is shown only up to its violation
        return quick.episode.broken().isEmpty()
                ? quick
                : run(parameters, protocol, seed, inputs, stop, Optional.empty())
                        .ifBrokenElse(quick);
    }

    /** Code that is no function of its state may fail once, and not again. */
    private SingleInstance<P> ifBrokenElse(SingleInstance<P> other) {
        return episode.broken().isPresent() ? this : other;
    }

    private static <P extends RoundProcess<?, ?>> SingleInstance<P> run(
            Parameters parameters,
            Protocol<P> protocol,
            long seed,
            List<?> inputs,
            BooleanSupplier stop,
            Optional<CheckedCuts> checked) {
        Simulation<P> simulation = parameters.simulation(protocol, parameters.draw(seed), new SplittableRandom(seed));
        long limit = parameters.limit().deadline(0);
        Episode<P> episode = Episode.start(simulation, protocol, 1, inputs, checked);
        while (!episode.isOver() && episode.broken().isEmpty() && !stop.getAsBoolean() && simulation.advance(limit)) {
            // until something comes of it
        }
        episode.finish();
        return new SingleInstance<>(episode, simulation.messages(), simulation.counts());
    }

    /** Whether every process that is up has a result, and there is one. */
    public boolean isDecided() {
        return episode.isOver() && episode.failure().isEmpty() && last() >= 0;
    }

    /** When the last process had its result, in nanoseconds; -1 if none has one. */
    public long last() {
        long last = -1;
        for (int p = 0; p < episode.inputs().size(); p++) {
            last = Math.max(last, episode.result(p).map(Episode.Result::at).orElse(-1L));
        }
        return last;
    }

    /** How many rounds passed until the last process put out its result itself. */
    public int rounds() {
        int rounds = 0;
        for (int p = 0; p < episode.inputs().size(); p++) {
            rounds = Math.max(
                    rounds, episode.result(p).map(result -> result.round() + 1).orElse(0));
        }
        return rounds;
    }

    /** Whether a claim was false, or the code of a round threw. */
    public boolean isFailing() {
        return episode.broken().isPresent() || episode.failure().isPresent();
    }

    /**
     * The figures that are summed over many runs.
     *
     * @param decided the different results as a text; empty if it is undecided or failing
     * @param rounds until the last result; all that were done if it is undecided
     * @param origins of its results, also if it is undecided
     */
    public record Brief(
            Optional<String> decided,
            long last,
            int rounds,
            long messages,
            Looked looked,
            boolean brokeAssumption,
            ResultOrigins origins) {
        /** The same figures, with these origins. */
        public Brief with(ResultOrigins others) {
            return new Brief(decided, last, rounds, messages, looked, brokeAssumption, others);
        }

        /** Whether these are the figures of a stored run, as far as it has them. */
        public boolean repeats(Brief stored) {
            return origins.repeats(stored.origins) && equals(stored.with(origins));
        }
    }

    /** The brief of this run. */
    public Brief brief() {
        TreeSet<String> values = new TreeSet<>();
        for (int p = 0; p < episode.inputs().size(); p++) {
            episode.result(p).ifPresent(result -> values.add(StateFields.show(result.value())));
        }
        return new Brief(
                isDecided() && !isFailing() ? Optional.of(String.join(" and ", values)) : Optional.empty(),
                last(),
                isDecided() ? rounds() : episode.record().rounds(),
                messages,
                episode.looked(),
                episode.brokenAssumption().isPresent(),
                ResultOrigins.of(episode));
    }
}
