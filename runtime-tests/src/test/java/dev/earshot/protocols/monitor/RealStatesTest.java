package dev.earshot.protocols.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.monitor.CutWatch;
import dev.earshot.runtime.monitor.Recorder;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Mailbox.Incoming;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.report.diagram.ClaimEvaluation;
import dev.earshot.verifier.report.diagram.RunView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The watch beside a reference that executes only the steps that occur, on random protocols and random runs. */
@NullMarked
class RealStatesTest {
    private static final int SEEDS = 250;
    private static final int STATES = 7;

    /** An automaton whose transitions the seed draws. Some throw, and states 4 and 5 have the outputs 0 and 1. */
    static final class Automaton extends RoundProcess<Integer, Integer> {
        final int seed;
        int x;
        int steps;

        Automaton(int seed) {
            this.seed = seed;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Move());
        }

        @Override
        protected Optional<Integer> output() {
            return x == 4 || x == 5 ? Optional.of(x - 4) : Optional.empty();
        }

        /** The next state, or {@code STATES} where the transition throws. */
        int next(int sum) {
            int drawn = new SplittableRandom(1000L * seed + 50L * x + sum).nextInt(STATES + 1);
            return seed % 2 == 0 && drawn == STATES ? x : drawn;
        }

        final class Move extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                int sum = 0;
                for (Pid q : in.senders()) {
                    sum += 1 + in.from(q);
                }
                steps++;
                x = next(sum);
                if (x == STATES) {
                    throw new IllegalStateException("no transition");
                }
            }
        }
    }

    /** What occurred in a run. */
    private static final class Occurred {
        /** By process, its values of x. */
        final List<List<Integer>> states = new ArrayList<>();

        final Map<Integer, Object> results = new HashMap<>();

        boolean hasState(int x) {
            return states.stream().anyMatch(line -> line.contains(x));
        }

        boolean hasStep(int from, int to) {
            return states.stream()
                    .anyMatch(line -> IntStream.range(1, line.size())
                            .anyMatch(r -> line.get(r - 1) == from && line.get(r) == to));
        }

        boolean resultsDiffer() {
            return new HashSet<>(results.values()).size() > 1;
        }

        boolean hasBoth(int one, int other) {
            return IntStream.range(0, states.size())
                    .anyMatch(p -> IntStream.range(0, states.size())
                            .anyMatch(q -> p != q
                                    && states.get(p).contains(one)
                                    && states.get(q).contains(other)));
        }
    }

    /** A claim, where it must be reported, and where it may be. */
    enum Law {
        AGREEMENT(spec -> spec.property("it", Consensus.agreement()), Occurred::resultsDiffer, it -> it.hasBoth(4, 5)),
        ONE_VALUE(spec -> spec.property("it", Consensus.atMost(1)), Occurred::resultsDiffer, it -> it.hasBoth(4, 5)),
        AGREEMENT_OF_FIELDS_UNDER_AN_ASSUMPTION(
                spec -> {
                    spec.assume("all hear themselves", g -> g.forAll(p -> g.heard(p, p)));
                    spec.property("it", g -> g.none(p -> p.x == 4) || g.none(p -> p.x == 5));
                },
                Occurred::resultsDiffer,
                it -> it.hasBoth(4, 5)),
        STATE(spec -> spec.invariant("it", g -> g.none(p -> p.x == 6)), it -> it.hasState(6), it -> it.hasState(6)),
        STEP(
                spec -> spec.step("it", (before, after) -> before.none(p -> p.x == 1 && after.at(p).x == 2)),
                it -> it.hasStep(1, 2),
                it -> it.hasStep(1, 2)),
        IN_STEP_WITH_THE_ROUND(
                spec -> {
                    spec.invariant("it", g -> g.forAll(p -> p.steps == g.round()));
                    spec.property("alike", g -> g.forAll(p -> g.forAll(q -> p.steps == q.steps)));
                    spec.step("counted", (before, after) -> before.forAll(p -> after.at(p).steps == p.steps + 1));
                },
                it -> false,
                it -> false),
        THROWING_CLAIM(
                spec -> spec.property("it", g -> g.forAll(p -> 6 / (6 - p.x) > 0)),
                it -> it.hasState(6),
                it -> it.hasState(6));

        @SuppressWarnings("ImmutableEnumChecker") // lambdas without state
        final Specification<Automaton> claims;

        @SuppressWarnings("ImmutableEnumChecker")
        final Predicate<Occurred> must;

        @SuppressWarnings("ImmutableEnumChecker")
        final Predicate<Occurred> may;

        Law(Specification<Automaton> claims, Predicate<Occurred> must, Predicate<Occurred> may) {
            this.claims = claims;
            this.must = must;
            this.may = may;
        }
    }

    /** A random run, in which processes stop at any time, and always before a step that would throw. */
    private static final class Watched {
        final Protocol<Automaton> protocol;
        final Occurred occurred = new Occurred();
        final CutWatch<Automaton> watch;
        final Recorder<Automaton> recorder;

        private final SplittableRandom random;
        private final RunObserver<Automaton> observer;
        private final List<ProcessHost<Automaton>> hosts = new ArrayList<>();

        Watched(int seed, Specification<Automaton> claims) {
            protocol = Protocol.of(() -> new Automaton(seed), claims);
            random = new SplittableRandom(-seed);
            List<Integer> inputs =
                    random.ints(random.nextInt(2, 5), 0, 4).boxed().toList();
            watch = new CutWatch<>(protocol, inputs, broken -> {});
            recorder = new Recorder<>(protocol, inputs);
            observer = RunObserver.both(recorder, watch);
            PidSet running = PidSet.all(inputs.size());
            for (Pid p : running) {
                ProcessHost<Automaton> host =
                        protocol.host(inputs.size(), p, Coordinators.rotating(inputs.size()), Coins.none());
                host.init(inputs.get(p.index()));
                hosts.add(host);
                occurred.states.add(new ArrayList<>(List.of(host.process().x)));
                observer.started(p, host.process());
            }
            for (int round = 0; round < 5; round++) {
                running = round(round, running);
            }
            watch.finish();
        }

        /** Gives those who did the round; the others have sent in it. */
        private PidSet round(int round, PidSet senders) {
            int[] sent = hosts.stream().mapToInt(host -> host.process().x).toArray();
            PidSet running = senders;
            for (Pid p : senders) {
                ProcessHost<Automaton> host = hosts.get(p.index());
                PidSet heard = senders.and(PidSet.ofBits(random.nextInt(16))).with(p);
                int sum = heard.stream().mapToInt(q -> 1 + sent[q.index()]).sum();
                if (random.nextInt(host.output().isPresent() ? 2 : 4) == 0
                        || host.process().next(sum) == STATES) {
                    observer.ended(p, End.CRASHED);
                    running = running.without(p);
                    continue;
                }
                Incoming<Object> slots = new Incoming<>(hosts.size());
                heard.forEach(q -> slots.put(q.index(), sent[q.index()]));
                host.update(slots.mailbox());
                occurred.states.get(p.index()).add(host.process().x);
                observer.closed(p, round, heard, Cause.TIMEOUT, host.process());
                if (host.output().isPresent() && !occurred.results.containsKey(p.index())) {
                    occurred.results.put(p.index(), host.output().get());
                    observer.output(p, round, host.output().get());
                }
            }
            return running;
        }

        Schedule schedule() {
            return recorder.record().toSchedule();
        }

        /** Whether the trace has just the states that occurred, and the last one of a process where it has stopped. */
        boolean isShownBy(Trace trace) {
            return IntStream.range(0, trace.states().size())
                    .allMatch(r -> IntStream.range(0, hosts.size()).allMatch(p -> {
                        List<Integer> line = occurred.states.get(p);
                        return trace.states()
                                .get(r)
                                .get(p)
                                .get(trace.fields().indexOf("x"))
                                .equals(line.get(Math.min(r, line.size() - 1)));
                    }));
        }
    }

    /** @param reports the verdict of a monitor on a run */
    private static void check(Law law, Predicate<Watched> reports) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Watched run = new Watched(seed, law.claims);

            boolean reported = reports.test(run);

            assertThat(reported || !law.must.test(run.occurred))
                    .as("seed %d hides a violation", seed)
                    .isTrue();
            assertThat(!reported || law.may.test(run.occurred))
                    .as("seed %d makes up a violation", seed)
                    .isTrue();
        }
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource
    void the_watch_reports_what_occurred_and_nothing_else_in_a_trace_that_replays(Law law) {
        check(law, run -> {
            if (law == Law.THROWING_CLAIM && run.watch.thrown().isPresent()) {
                return true;
            }
            assertThat(run.watch.brokenAssumption()).isEmpty();
            run.watch.broken().ifPresent(broken -> {
                Schedule stored = ItfFile.parse("the trace", ItfWriter.write(run.protocol, broken.trace()))
                        .decode(run.protocol)
                        .schedule();
                assertThat(broken.violation().claim()).isEqualTo("it");
                assertThat(run.isShownBy(broken.trace())).as(broken::report).isTrue();
                assertThat(Trace.execute(run.protocol, stored)).isEqualTo(broken.trace());
            });
            return run.watch.broken().isPresent();
        });
    }

    @ParameterizedTest
    @EnumSource(names = "IN_STEP_WITH_THE_ROUND", mode = EnumSource.Mode.EXCLUDE)
    void the_laws_catch_a_monitor_that_judges_the_made_up_steps(Law law) {
        assertThatThrownBy(() -> check(law, run -> {
                    try {
                        return Trace.execute(run.protocol, run.schedule().unobserved())
                                .violation()
                                .filter(it -> it.claim().equals("it"))
                                .isPresent();
                    } catch (ProtocolException e) {
                        return true;
                    }
                }))
                .hasMessageFindingMatch("seed \\d+ (hides|makes up) a violation");
    }

    @Test
    void a_state_is_reached_only_if_it_occurred_and_a_recorded_run_shows_no_other() {
        Set<Boolean> seen = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Watched run = new Watched(seed, spec -> spec.reachable("six", g -> g.exists(p -> p.x == 6)));

            boolean reached = RunView.execute(run.protocol, run.schedule()).steps().stream()
                    .anyMatch(step -> step.truths().get(0).status() == ClaimEvaluation.Status.TRUE);

            assertThat(reached).as("seed %d", seed).isEqualTo(run.occurred.hasState(6));
            assertThat(run.isShownBy(Trace.execute(run.protocol, run.schedule())))
                    .as("seed %d", seed)
                    .isTrue();
            seen.add(reached);
        }
        assertThat(seen).hasSize(2);
    }

    @Test
    void the_goal_of_a_good_round_is_missed_only_by_a_process_that_did_it() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Watched run = new Watched(
                    seed,
                    spec -> spec.termination("ends")
                            .when("any round", g -> true)
                            .then("no six", g -> g.none(p -> p.x == 6)));

            assertThat(run.watch.broken().isPresent()).as("seed %d", seed).isEqualTo(run.occurred.hasState(6));
        }
    }
}
