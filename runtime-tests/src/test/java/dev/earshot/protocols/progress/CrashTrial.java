package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Parameters;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.GoodPhaseWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Simulates the largest crash sets that a line allows, and looks whether the live processes reach its goal. */
@NullMarked
final class CrashTrial<P extends RoundProcess<?, ?>> {
    private static final int PARTITION_SECONDS = 60;
    private static final int LIMIT_SECONDS = 600;

    private final Protocol<P> protocol;
    private final List<?> inputs;
    private final int n;
    private final ProgressLine line;
    private final GoodPhases<P> phases;
    private final StateClaim<P> goal;
    private int runs;

    /** @param evidence what the live processes show besides the goal, if they have not reached it vacuously */
    CrashTrial(Protocol<P> stated, List<?> inputs, ProgressLine line, StateClaim<P> evidence) {
        // without claims on outputs, no process is told a result
        this.protocol = stated.withClaims(spec -> spec.include(
                stated.spec(),
                name -> stated.spec().claims().stream()
                        .noneMatch(it -> it.name().equals(name))));
        this.inputs = inputs;
        this.n = inputs.size();
        this.line = line;
        this.phases = stated.spec().terminations().stream()
                .filter(it -> it.name().equals(line.claim()))
                .findFirst()
                .orElseThrow();
        StateClaim<P> last = phases.links().get(phases.links().size() - 1).claim();
        this.goal = g -> last.holds(g) && evidence.holds(g);
    }

    /** How many runs were simulated so far. */
    int runs() {
        return runs;
    }

    /**
     * The faults under which the goal is missed, as lines of an experiment.
     *
     * @param actors the processes that the conditions and the goal are about
     */
    List<List<String>> misses(PidSet actors) {
        return line.smallestLiveSets(n, protocol.parameters(), actors).stream()
                .flatMap(live -> faults(live).stream().filter(it -> !reachesGoal(live, it)))
                .toList();
    }

    private List<List<String>> faults(PidSet live) {
        String crash =
                "crash: " + (live.size() == n ? "none" : names(PidSet.all(n).minus(live), " + "));
        if (phases.start().isPresent()) {
            // its start need not recur, so all rounds are perfect
            return startsInPerfectRounds(live) ? List.of(List.of(crash, "close: timeout-only")) : List.of();
        }
        List<List<String>> faults = new ArrayList<>(List.of(List.of(crash)));
        if (protocol.spec().synchrony() != Spec.Synchrony.SYNCHRONOUS) {
            for (int size = 1; 2 * size <= live.size(); size++) {
                PidSet side = live.stream().limit(size).reduce(PidSet.empty(), PidSet::with, PidSet::or);
                String sides = names(side, " ") + " | " + names(PidSet.all(n).minus(side), " ");
                faults.add(List.of(crash, "partition: " + sides + "@0ms.." + PARTITION_SECONDS + "s"));
            }
        }
        return faults;
    }

    /** Whether the good rounds occur in lock-step, if all hear just the live processes. */
    private boolean startsInPerfectRounds(PidSet live) {
        Lockstep<P> run = Lockstep.start(protocol, inputs);
        GoodPhaseWatch<P> watch = GoodPhaseWatch.of(protocol, phases);
        assertThat(watch.check(run)).isEmpty();
        while (watch.completed().isEmpty() && protocol.roundOrder().phase(run.round()) < 4 * n) {
            run.step(HeardOfSets.same(n, live));
            assertThat(watch.check(run)).isEmpty();
        }
        return !watch.completed().isEmpty();
    }

    private boolean reachesGoal(PidSet live, List<String> faults) {
        runs++;
        Parameters parameters =
                Schedules.setting(protocol, n, faults.toArray(String[]::new)).parameters();
        Simulation<P> simulation = parameters.simulation(protocol, parameters.draw(0), new SplittableRandom(0));
        Episode<P> episode = Episode.start(simulation, protocol, 1, inputs);
        int round = 1;
        for (long seconds = 1; seconds <= LIMIT_SECONDS; seconds += 1 + seconds / 4) {
            while (simulation.advance(Duration.ofSeconds(seconds).toNanos())) {
                // until the next look
            }
            RunRecord record = episode.record();
            assertThat(record.processes()).noneMatch(it -> it.end().equals(Optional.of(End.LEARNED)));
            for (int last = lastState(record, live); round <= last; round++) {
                if (goal.holds(new LiveView<>(protocol, record, live, round))) {
                    return true;
                }
            }
            if (live.stream()
                    .allMatch(p -> record.processes().get(p.index()).output().isPresent())) {
                // the promise ends here: after a fast path, the second part of a sequence need not decide
                return true;
            }
        }
        return false;
    }

    /** The last round that all live processes have begun, but for those that have their result and may rest. */
    private static int lastState(RunRecord record, PidSet live) {
        return live.stream()
                .map(p -> record.processes().get(p.index()))
                .mapToInt(it ->
                        it.output().isPresent() ? record.rounds() : it.rounds().size())
                .min()
                .orElseThrow();
    }

    private static String names(PidSet processes, String separator) {
        return processes.stream().map(Object::toString).collect(Collectors.joining(separator));
    }
}
