package dev.earshot.protocols.progress;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Models;
import dev.earshot.experiments.Parameters;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingLine;
import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.experiments.stall.FaultScheduleRunner;
import dev.earshot.experiments.stall.FaultScheduleSpace;
import dev.earshot.experiments.stall.LoadedScheduleRunner;
import dev.earshot.experiments.stall.Outage;
import dev.earshot.experiments.stall.Quirk;
import dev.earshot.experiments.stall.WorstScheduleSearch;
import dev.earshot.protocols.Catalog;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Runs and searches in settings that are written as the lines of an experiment, such as {@code delay: 5ms}. */
final class Schedules {
    private Schedules() {}

    static Setting setting(String algorithm, int n, String... lines) {
        return setting(Catalog.find(algorithm).orElseThrow().load(n, Map.of()), n, lines);
    }

    static Setting setting(Protocol<?> protocol, int n, String... lines) {
        List<SettingLine> entries = Stream.concat(
                        Stream.of("protocol: " + protocol.name(), "n: " + n, "synchrony: acknowledged"),
                        Stream.of(lines))
                .map(line -> line.split(": ", 2))
                .map(it -> SettingLine.of("", it[0], List.of(it[1])))
                .toList();
        Models models = new Models(Schedules.class.getClassLoader(), Path.of("."));
        return Experiment.of(entries, (text, count) -> protocol, models).onlySetting();
    }

    static SingleInstance<?> run(Setting setting) {
        return run(setting, setting.protocol().someInputs(setting.parameters().n()));
    }

    static SingleInstance<?> run(Setting setting, List<?> inputs) {
        return run(setting, setting.protocol(), inputs);
    }

    /** These tests bound the time of a decision, so their limit counts from the start of the run. */
    private static <P extends RoundProcess<?, ?>> SingleInstance<P> run(
            Setting setting, Protocol<P> protocol, List<?> inputs) {
        Parameters parameters = setting.parameters();
        Simulation<P> simulation = parameters.simulation(protocol, parameters.draw(0), new SplittableRandom(0));
        Episode<P> episode = Episode.start(simulation, protocol, 1, inputs);
        while (!episode.isOver()
                && episode.broken().isEmpty()
                && simulation.advance(setting.limit().toNanos())) {
            // until something comes of it
        }
        episode.finish();
        return new SingleInstance<>(episode, simulation.messages(), simulation.counts());
    }

    static FaultScheduleSpace all(Setting setting, int boundMillis) {
        List<Object> inputs = setting.protocol().someInputs(setting.parameters().n());
        return new FaultScheduleSpace(
                setting.protocol(),
                inputs,
                inputs,
                Duration.ofMillis(boundMillis),
                EnumSet.allOf(Outage.Kind.class),
                setting.parameters().network().adversary().lies().liars());
    }

    static FaultScheduleRunner<?> trial(Setting setting) {
        return new FaultScheduleRunner<>(setting, setting.protocol(), 0, () -> false);
    }

    /** A search in which a minority has such quirks. */
    static WorstScheduleSearch.Found searchWith(
            Set<Quirk.Kind> quirks, Setting setting, int boundMillis, long seed, int count) {
        return new WorstScheduleSearch(all(setting, boundMillis).widened(quirks, false), trial(setting), () -> false)
                .run(seed, count, tried -> {});
    }

    /** A search under load, with delays up to 40 ms. */
    static WorstScheduleSearch.Found searchLoaded(Setting setting, long seed, int count) {
        return new WorstScheduleSearch(
                        all(setting, 40).widened(Set.of(), true),
                        new LoadedScheduleRunner<>(
                                setting, setting.protocol(), Duration.ofMillis(40), seed, () -> false),
                        () -> false)
                .run(seed, count, tried -> {});
    }

    static WorstScheduleSearch.Found search(Setting setting, int boundMillis, long seed, int count) {
        return new WorstScheduleSearch(all(setting, boundMillis), trial(setting), () -> false)
                .run(seed, count, tried -> {});
    }
}
