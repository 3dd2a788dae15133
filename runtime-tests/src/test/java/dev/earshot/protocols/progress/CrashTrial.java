package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Parameters;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.member.Instance;
import dev.earshot.runtime.monitor.Recorder;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.GoodPhaseWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Simulates an unchanged algorithm under the default rules, in each {@link CrashStory} that a termination claim covers.
 * It looks whether the live processes reach the goal of the claim, or all get results, in time.
 */
@NullMarked
final class CrashTrial<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final List<?> inputs;
    private final int n;
    private final GoodPhases<P> phases;
    private final StateClaim<P> goal;
    private int runs;

    /** @param evidence what the live processes show besides the goal, if they have not reached it vacuously */
    CrashTrial(Protocol<P> protocol, List<?> inputs, String claim, StateClaim<P> evidence) {
        this.protocol = protocol;
        this.inputs = inputs;
        this.n = inputs.size();
        this.phases = protocol.spec().terminations().stream()
                .filter(it -> it.name().equals(claim))
                .findFirst()
                .orElseThrow();
        StateClaim<P> last = phases.links().get(phases.links().size() - 1).claim();
        this.goal = g -> last.holds(g) && evidence.holds(g);
    }

    /** How many runs were simulated so far. */
    int runs() {
        return runs;
    }

    /** The faults under which the goal is missed, as lines of an experiment. */
    List<List<String>> misses(List<PidSet> liveSets) {
        return liveSets.stream()
                .flatMap(live -> stories(live).stream().filter(it -> !reachesGoal(live, it)))
                .map(CrashStory::lines)
                .toList();
    }

    private List<CrashStory> stories(PidSet live) {
        // instances that never end are no load that a member can bear
        boolean decides = inPerfectRounds(
                live, run -> live.stream().allMatch(p -> run.output(p).isPresent()));
        List<CrashStory> stories = new ArrayList<>();
        if (phases.start().isEmpty()) {
            stories.add(CrashStory.dead(n, live, decides));
            if (protocol.spec().synchrony() != Spec.Synchrony.SYNCHRONOUS) {
                stories.addAll(CrashStory.outages(n, live, decides));
            }
        } else if (hasGoodRounds(live)) {
            // its start need not recur, so it promises nothing after an outage, and no time
            stories.add(CrashStory.perfect(n, live));
            if (decides) {
                stories.add(CrashStory.dead(n, live, true).withoutHurry());
            }
        }
        return stories;
    }

    /** Whether the good rounds occur in lock-step, if all hear just the live processes. */
    boolean hasGoodRounds(PidSet live) {
        GoodPhaseWatch<P> watch = GoodPhaseWatch.of(protocol, phases);
        return inPerfectRounds(live, run -> {
            assertThat(watch.check(run)).isEmpty();
            return !watch.completed().isEmpty();
        });
    }

    private boolean inPerfectRounds(PidSet live, Predicate<Lockstep<P>> isReached) {
        Lockstep<P> run = Lockstep.start(protocol, inputs);
        while (!isReached.test(run)) {
            boolean waits = protocol.spec().enforced().stream()
                    .anyMatch(it -> live.stream()
                            .anyMatch(p -> !it.claim().holds(run.now().at(p), live.size())));
            if (waits || protocol.roundOrder().phase(run.round()) >= 3 * n) {
                return false;
            }
            run.step(HeardOfSets.same(n, live));
            if (!protocol.spec().assumptions().stream().allMatch(run::keeps)) {
                return false;
            }
        }
        return true;
    }

    private boolean reachesGoal(PidSet live, CrashStory story) {
        runs++;
        Parameters parameters = Schedules.setting(protocol, n, story.lines().toArray(String[]::new))
                .parameters();
        Simulation<P> simulation = parameters.simulation(protocol, parameters.draw(0), new SplittableRandom(0));
        List<Watched> open = new ArrayList<>();
        for (int i = 0; i < story.instances(); i++) {
            Watched instance = new Watched(simulation, i + 1, live);
            open.add(instance);
            simulation.at(
                    story.start().plus(CrashStory.INTERVAL.multipliedBy(i)).toNanos(),
                    () -> simulation.start(instance.number, inputs, instance));
        }
        long deadline = story.deadline().toNanos();
        for (long look = story.start().plusSeconds(1).toNanos(); !open.isEmpty(); look += look / 2) {
            while (simulation.advance(Math.min(look, deadline))) {
                // until the next look
            }
            // under load, only results count
            open.removeIf(it -> it.waiting.isEmpty() || (story.instances() == 1 && it.hasReachedGoal()));
            if (look >= deadline) {
                break;
            }
        }
        return open.isEmpty();
    }

    private final class Watched implements Instance<P> {
        private final Simulation<P> simulation;
        private final long number;
        private final PidSet live;
        private final Recorder<P> recorder = new Recorder<>(protocol, inputs);
        private PidSet waiting;
        private PidSet unreported = PidSet.all(n);
        private int judgedRounds;

        Watched(Simulation<P> simulation, long number, PidSet live) {
            this.simulation = simulation;
            this.number = number;
            this.live = live;
            this.waiting = live;
        }

        /** A process that has its result may rest, so the states count up to the last round that the others have begun. */
        boolean hasReachedGoal() {
            RunRecord record = recorder.record();
            int first = judgedRounds + 1;
            judgedRounds = waiting.stream()
                    .mapToInt(p -> record.processes().get(p.index()).rounds().size())
                    .min()
                    .orElseThrow();
            return IntStream.rangeClosed(first, judgedRounds)
                    .anyMatch(round -> goal.holds(new LiveView<>(protocol, record, live, round)));
        }

        @Override
        public void output(int process, int round, Object value) {
            waiting = waiting.without(Pid.of(process));
            absent(process);
        }

        @Override
        public void learned(int process, int from, Object value) {
            output(process, -1, value);
        }

        @Override
        public void absent(int process) {
            boolean isLast = unreported.equals(PidSet.of(Pid.of(process)));
            unreported = unreported.without(Pid.of(process));
            if (isLast) {
                simulation.over(number);
            }
        }

        @Override
        public void failed(int process, ProcessFailure failure) {
            throw failure;
        }

        @Override
        public void failedLater(int process, ProcessFailure failure) {
            throw failure;
        }

        @Override
        public RunObserver<P> observer() {
            return recorder;
        }
    }
}
