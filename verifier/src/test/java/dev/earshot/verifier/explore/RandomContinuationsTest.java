package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.specs.toy.ToyBenOr;
import dev.earshot.specs.toy.ToyFloodMin;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.specs.toy.ToyUniformVoting;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.explore.answer.Continuation;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Goal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From random edited states, in any round, the search with its reductions needs as many rounds as the reference. */
class RandomContinuationsTest {
    private static final int ROUNDS = 3;

    private final Set<String> met = new HashSet<>();

    @Test
    @Tag("slow")
    void two_processes_of_known_algorithms_go_on_as_in_the_reference() {
        toys(2, 0, 5);
    }

    @Test
    @Tag("heavy")
    void three_processes_of_known_algorithms_go_on_as_in_the_reference() {
        toys(3, 0, 5);
    }

    @Test
    @Tag("slow")
    void some_random_protocols_go_on_as_in_the_reference(@TempDir Path folder) throws Exception {
        generated(folder, 0, 6);
    }

    @Test
    @Tag("heavy")
    void many_random_protocols_go_on_as_in_the_reference(@TempDir Path folder) throws Exception {
        generated(folder, 6, 120);
    }

    private void toys(int n, int firstSeed, int end) {
        for (int seed = firstSeed; seed < end; seed++) {
            compare(Protocol.of(() -> new ToyOneThirdRule<Integer>()), n, seed, 0);
            compare(Protocol.of(() -> new ToyUniformVoting<Integer>()), n, seed, 0);
            compare(Protocol.of(() -> new ToyLastVoting<Integer>()), n, seed, 1);
            compare(Protocol.of(() -> new ToyFloodMin(1, 3)), n, seed, 0);
            compare(Protocol.of(() -> new ToyBenOr()), n, seed, 0);
        }
        assertThat(met).contains("0", "1", "2", "none");
    }

    private void generated(Path folder, int firstSeed, int end) throws Exception {
        List<Path> sources = new ArrayList<>();
        for (int seed = firstSeed; seed < end; seed++) {
            String source = seed % 2 == 0
                    ? new RandomCode(seed).source("Seed" + seed)
                    : new RandomCoordinatorsTest.Author(seed).source().replace("NAME", "Seed" + seed);
            sources.add(Files.writeString(folder.resolve("Seed" + seed + ".java"), source));
        }
        ClassLoader loader = Compilers.javac(sources, folder);
        for (int seed = firstSeed; seed < end; seed++) {
            Class<?> type = loader.loadClass("Seed" + seed);
            if (seed % 2 == 0) {
                compare(Protocol.of(type, Map.of()), seed % 16 == 8 ? 3 : 2, seed, 0);
            } else {
                compare((Protocol<?>) type.getMethod("protocol").invoke(null), 2, seed, ROUNDS + 2);
            }
        }
        assertThat(met).contains("0", "1", "none");
    }

    /** @param free how many coordinators after the one of the present phase can matter */
    private <P extends RoundProcess<?, ?>> void compare(Protocol<P> protocol, int n, int seed, int free) {
        SplittableRandom random = new SplittableRandom(seed);
        Schedule from = edited(protocol, n, random);
        Moment start = from.start().orElseThrow();
        Map<Goal, Integer> depths = new HashMap<>();
        int staying = from.coordinators().size();
        for (int choice = 0; choice < Math.pow(n, free); choice++) {
            int later = choice;
            ReferenceContinuations.depths(
                            protocol,
                            start,
                            number -> number < staying
                                    ? from.coordinators().get(number)
                                    : Pid.of(later / (int) Math.pow(n, number - staying) % n),
                            ROUNDS)
                    .forEach((goal, depth) -> depths.merge(goal, depth, Math::min));
        }
        for (Goal goal : goals(protocol)) {
            ExplorationOptions options = Continuations.options(n);
            Continuation found = Continuations.find(
                    protocol,
                    from,
                    goal,
                    random.nextBoolean()
                            ? options.withRounds(ROUNDS)
                            : options.withBudget(
                                    new ExplorationOptions.Budget(2_000, 1 << 26, Optional.empty(), 20_000)));
            int depth = depths.getOrDefault(goal, ROUNDS + 1);
            int rounds = found instanceof Continuation.Found run
                    ? run.added()
                    : found instanceof Continuation.Undecided cut
                            ? cut.rounds() + 1
                            : ((Continuation.None) found).rounds().orElse(ROUNDS) + 1;
            var described = assertThat(Math.min(rounds, ROUNDS + 1))
                    .as("seed %d, %s of %s from %s: %s", seed, goal, protocol.name(), from, found.text());
            if (found instanceof Continuation.Undecided) {
                described.isLessThanOrEqualTo(depth);
            } else {
                described.isEqualTo(depth);
                met.add(depth > ROUNDS ? "none" : Integer.toString(depth));
            }
            assertThat(found instanceof Continuation.Undecided cut && cut.rounds() < ROUNDS && depth <= ROUNDS)
                    .as("seed %d, %s of %s is given up: %s", seed, goal, protocol.name(), found.text())
                    .isFalse();
        }
    }

    private static List<Goal> goals(Protocol<?> protocol) {
        List<Goal> goals = new ArrayList<>(List.of(new Goal.AllDecide(), new Goal.Break(Violation.DEFINEDNESS)));
        for (Claim<?> claim : protocol.spec().claims()) {
            goals.add(
                    claim.kind() == Claim.Kind.REACHABLE ? new Goal.Reach(claim.name()) : new Goal.Break(claim.name()));
        }
        return goals;
    }

    /** Each process has its state from another random run, so that the whole is seldom reachable. */
    private static <P extends RoundProcess<?, ?>> Schedule edited(
            Protocol<P> protocol, int n, SplittableRandom random) {
        int round = random.nextInt(6);
        List<Pid> coordinators = IntStream.rangeClosed(
                        0, round / protocol.rounds().size())
                .mapToObj(number -> Pid.of(random.nextInt(n)))
                .toList();
        List<Object> domain = protocol.inputs().domain(3, n);
        List<Object> inputs = new ArrayList<>();
        List<List<Object>> initial = new ArrayList<>();
        List<List<Object>> now = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            Schedule other = new Schedule(
                    protocol.type().getName(),
                    protocol.parameters(),
                    IntStream.range(0, n)
                            .mapToObj(q -> domain.get(random.nextInt(domain.size())))
                            .toList(),
                    coordinators,
                    List.of(),
                    IntStream.range(0, round)
                            .mapToObj(
                                    r -> ReferenceContinuations.sets(n, ~(random.nextInt() & random.nextInt(1 << 30))))
                            .toList());
            Trace run = Trace.execute(protocol, other, "");
            Lockstep<P> started = other.start(protocol);
            inputs.add(other.inputs().get(p));
            initial.add(ReferenceContinuations.rows(started).get(p));
            now.add(run.states().get(run.states().size() - 1).get(p));
        }
        PidSet alive = random.nextBoolean() ? PidSet.all(n) : PidSet.all(n).without(Pid.of(random.nextInt(n)));
        return new Schedule(
                protocol.type().getName(),
                protocol.parameters(),
                inputs,
                coordinators,
                List.of(),
                List.of(),
                Optional.of(new Moment(round, alive, initial, now)));
    }
}
