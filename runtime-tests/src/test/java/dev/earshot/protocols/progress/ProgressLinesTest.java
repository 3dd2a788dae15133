package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.protocols.Golden;
import dev.earshot.protocols.progress.ChairedVote.Chairs;
import dev.earshot.protocols.progress.ChairedVote.Design;
import dev.earshot.protocols.progress.ChairedVote.Goal;
import dev.earshot.protocols.progress.ChairedVote.Quorum;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With the most crashes that a line {@code progress:} allows, the live processes reach the goal in the runtime. */
@NullMarked
class ProgressLinesTest {
    private static final String PREFIX = "progress: ";
    private static final String GOOD = "the good rounds of \"it decides\" ";

    private static final Design CHAIR = new Design(Chairs.FIRST, Quorum.MAJORITY, Goal.CHAIRS_DECIDE, false, false, 0);
    private static final Design FEW_WITNESSES = new Design(Chairs.ALL, Quorum.TWO, Goal.CHAIRS_DECIDE, true, false, 1);

    private static String lineOf(Design design) {
        Report report = ToyBudget.verifier().verify(design.protocol());
        assertThat(report.exitCode()).as("%s", design).isZero();
        return report.details().liveness().get(0).text();
    }

    private static List<List<String>> misses(Design design, String line, int n) {
        CrashTrial<ChairedVote> trial = new CrashTrial<>(
                design.protocol(), design.inputs(n), ProgressLine.of(line), g -> g.exists(p -> p.decided()));
        List<List<String>> misses = trial.misses(design.actors(n));
        assertThat(trial.runs()).as("runs for %s: %s", design, line).isPositive();
        return misses;
    }

    @Tag("medium")
    @Test
    void a_chair_that_is_known_by_its_position_must_be_live() {
        String line = lineOf(CHAIR);

        assertThat(line)
                .isEqualTo(GOOD + "tolerate no crash in the worst case, and require that in-turn(0) is live,"
                        + " and that more than n/2 processes are live");
        assertThat(misses(CHAIR, line, 5)).isEmpty();
    }

    @Tag("medium")
    @Test
    void among_liars_the_quorum_of_timed_rounds_must_be_live() {
        String line = lineOf(FEW_WITNESSES);

        assertThat(line)
                .isEqualTo(GOOD + "tolerate crashes while at least 3 processes are live, if no message is altered");
        assertThat(misses(FEW_WITNESSES, line, 4)).isEmpty();
    }

    @Tag("medium")
    @Test
    void a_line_that_lets_the_chair_crash_is_caught() {
        assertThat(misses(CHAIR, GOOD + "tolerate fewer than n/2 crashes", 3))
                .isNotEmpty()
                .allMatch(faults -> faults.contains("crash: p0"));
    }

    @Tag("medium")
    @Test
    void a_line_that_forgets_the_quorum_of_timed_rounds_is_caught_behind_a_partition() {
        assertThat(misses(FEW_WITNESSES, GOOD + "tolerate crashes while at least 2 processes are live", 4))
                .isNotEmpty()
                .allMatch(faults -> faults.get(1).startsWith("partition"));
    }

    /** Each pair of chairs and goal occurs among 28 seeds in a row. */
    static LongStream seeds() {
        long first = Long.getLong("seeds.first", 0);
        return LongStream.range(first, first + Long.getLong("seeds.count", 56));
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("seeds")
    void the_lines_of_generated_protocols_are_true(long seed) {
        Design design = Design.drawn(seed);
        String line = lineOf(design);

        for (int n = 4; n <= 5; n++) {
            assertThat(misses(design, line, n))
                    .as("seed %d, n=%d, %s: %s", seed, n, design, line)
                    .isEmpty();
        }
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"LastVoting", "UniformReliableBroadcast", "FloodMin"})
    void the_lines_of_some_algorithms_are_true(String name) {
        assertThat(runsOf(Catalog.find(name).orElseThrow(), 3)).isPositive();
    }

    static Stream<Entry> proved() {
        return Catalog.entries().stream()
                .filter(entry -> entry.unproved().isEmpty() && !linesOf(entry).isEmpty());
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("proved")
    void the_lines_of_the_catalogue_are_true(Entry entry) {
        assertThat(IntStream.of(4, 5, 7).map(n -> runsOf(entry, n)).sum()).isPositive();
    }

    /** The proofs of the catalogue keep these files equal to what the verifier says. */
    private static List<ProgressLine> linesOf(Entry entry) {
        return Golden.proofOf(entry).stream()
                .filter(it -> it.startsWith(PREFIX + "the good rounds"))
                .map(it -> ProgressLine.of(it.substring(PREFIX.length())))
                .toList();
    }

    private static int runsOf(Entry entry, int n) {
        Protocol<?> protocol = entry.load(n, Map.of());
        int runs = 0;
        for (ProgressLine line : linesOf(entry)) {
            for (List<?> inputs : inputsOf(protocol, n)) {
                runs += runsOf(protocol, line, inputs);
            }
        }
        return runs;
    }

    /** Groups of four also get equal inputs, and equal ones but for the first: some claims start only from these. */
    private static List<List<Object>> inputsOf(Protocol<?> protocol, int n) {
        List<List<Object>> all = new ArrayList<>(List.of(protocol.someInputs(n)));
        List<Object> values =
                n == 4 ? protocol.inputs().domain(2, n).stream().limit(2).toList() : List.of();
        for (Object first : values) {
            for (Object other : values) {
                all.add(Arrays.asList(first, other, other, other));
            }
        }
        return all.stream().filter(it -> protocol.givenBrokenBy(it).isEmpty()).toList();
    }

    private static <P extends RoundProcess<?, ?>> int runsOf(Protocol<P> protocol, ProgressLine line, List<?> inputs) {
        CrashTrial<P> trial = new CrashTrial<>(protocol, inputs, line, g -> true);
        assertThat(trial.misses(PidSet.all(inputs.size())))
                .as("%s with the inputs %s: %s", protocol.name(), inputs, line.text())
                .isEmpty();
        return trial.runs();
    }
}
