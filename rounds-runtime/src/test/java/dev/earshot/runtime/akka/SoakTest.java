package dev.earshot.runtime.akka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.core.Thrower;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Everything at once: instances that throw, that are cut off, cancelled and late, crashes, pauses, and stops in the middle. */
@Timeout(600)
class SoakTest {
    /** So many groups one after the other. */
    private static final int GROUPS = 12;

    private static final int INSTANCES = 60;
    private static final int BOUND = 200;

    @Tag("medium")
    @Test
    void every_proposal_comes_to_one_end_and_nothing_is_left_behind() {
        soak(0, GROUPS);
    }

    @Test
    @Tag("heavy")
    @Timeout(3600)
    void the_same_for_many_more() {
        soak(GROUPS, 50 * GROUPS);
    }

    private static void soak(long from, long to) {
        int[] ends = new int[4];
        for (long seed = from; seed < to; seed++) {
            soak(seed, ends);
        }

        assertThat(ends[0]).as("decided").isPositive();
        assertThat(ends[1]).as("with a process that failed").isPositive();
        assertThat(ends[2]).as("taken away, late, stopped, or with nobody left").isPositive();
        assertThat(ends[3]).as("anything else").isZero();
    }

    private static void soak(long seed, int[] ends) {
        SplittableRandom random = new SplittableRandom(seed);
        boolean observed = random.nextBoolean();
        GroupBuilder<Integer, Integer> builder = Group.of(3, Protocol.of(Thrower::new))
                .policy(RoundPolicy.of(
                        TimeoutPolicy.linear(Duration.ofMillis(2), Duration.ofMillis(2), Duration.ofMinutes(1))))
                .faults(Faults.seeded(seed).delay(Delay.exponential(Duration.ZERO, Duration.ofMillis(1))))
                .threads(1 + random.nextInt(2))
                .mailBound(BOUND)
                .mostInstances(2 * INSTANCES);
        Group<Integer, Integer> group = (observed ? builder.recorded().watched() : builder).start();
        AtomicInteger completions = new AtomicInteger();
        List<CompletionStage<Decisions<Integer>>> stages = Collections.synchronizedList(new ArrayList<>());
        for (int i = 0; i < INSTANCES; i++) {
            disturb(group, random);
            CompletionStage<Decisions<Integer>> stage = propose(group, random);
            stage.whenComplete((decisions, thrown) -> completions.incrementAndGet());
            stages.add(stage);
            if (random.nextInt(10) == 0) {
                stages.get(random.nextInt(stages.size())).toCompletableFuture().cancel(false);
            }
        }
        group.faults().heal();
        if (random.nextBoolean()) {
            stages.forEach(stage -> await(seed, stage));
            assertThat(await(seed, group.status()))
                    .as("seed %d", seed)
                    .allSatisfy(status -> assertThat(status.held()).isLessThanOrEqualTo(BOUND));
        }
        List<CompletableFuture<Void>> stops =
                List.of(CompletableFuture.runAsync(group::stop), CompletableFuture.runAsync(group::stop));
        group.stop();

        stops.forEach(stop -> await(seed, stop));
        stages.forEach(stage -> ends[await(seed, stage.handle(SoakTest::end))]++);
        assertThat(completions).as("seed %d", seed).hasValue(INSTANCES);
        assertThat(group.inFlight()).as("seed %d", seed).isZero();
        if (observed) {
            assertThat(group.looked().runs()).as("seed %d", seed).isEqualTo(INSTANCES);
        }
    }

    private static CompletionStage<Decisions<Integer>> propose(Group<Integer, Integer> group, SplittableRandom random) {
        // an init that throws has no initial state that could be watched
        int place = random.nextInt(4) == 0 ? 2 + random.nextInt(Thrower.PLACES.size() - 2) : 0;
        int input = place == 0 ? 0 : 10 * random.nextInt(Thrower.KINDS.size()) + place;
        List<Integer> inputs = List.of(0, input, 0);
        return random.nextInt(4) == 0
                ? group.propose(inputs, Duration.ofNanos(1 + random.nextInt(20_000_000)))
                : group.propose(inputs);
    }

    private static void disturb(Group<Integer, Integer> group, SplittableRandom random) {
        Pid p = Pid.of(random.nextInt(3));
        switch (random.nextInt(12)) {
            case 0 -> group.crash(p);
            case 1, 2 -> group.restart(p);
            case 3 -> group.pause(p, Duration.ofMillis(random.nextInt(10)));
            case 4 -> group.faults().isolate(3, p);
            case 5, 6 -> group.faults().join();
            case 7 -> group.faults().loss(0.2);
            default -> {
                // nothing goes wrong
            }
        }
    }

    /** What became of it, as an index of the counts. */
    private static int end(Decisions<Integer> decisions, Throwable thrown) {
        if (thrown == null) {
            return decisions.outcomes().stream()
                            .anyMatch(outcome -> outcome.failure().isPresent())
                    ? 1
                    : 0;
        }
        return thrown instanceof java.util.concurrent.CancellationException
                        || thrown instanceof java.util.concurrent.TimeoutException
                        || thrown instanceof NobodyLeftException
                        || thrown instanceof ClaimBrokenException
                        || thrown instanceof ProtocolException
                ? 2
                : 3;
    }

    private static <T> T await(long seed, CompletionStage<T> stage) {
        try {
            return stage.handle((value, thrown) -> value).toCompletableFuture().get(5, TimeUnit.MINUTES);
        } catch (Exception e) {
            throw new AssertionError("seed " + seed + ": " + e, e);
        }
    }
}
