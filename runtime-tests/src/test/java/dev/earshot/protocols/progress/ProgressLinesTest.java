package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.protocols.Golden;
import dev.earshot.protocols.progress.ChairedVote.Chairs;
import dev.earshot.protocols.progress.ChairedVote.Design;
import dev.earshot.protocols.progress.ChairedVote.Goal;
import dev.earshot.protocols.progress.ChairedVote.Quorum;
import dev.earshot.runtime.progress.ProgressRules;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** With the most crashes that a line {@code progress:} allows, the live processes reach the goal in the runtime. */
@NullMarked
class ProgressLinesTest {
    private static final String PREFIX = "progress: ";
    private static final String GOOD = "the good rounds of \"it decides\" ";

    /** So many of the smallest live sets are tried for each claim and size. */
    private static final int SETS = 3;

    private static final Design CHAIR = new Design(Chairs.FIRST, Quorum.MAJORITY, Goal.CHAIRS_DECIDE, false, false, 0);
    private static final Design FEW_WITNESSES = new Design(Chairs.ALL, Quorum.TWO, Goal.CHAIRS_DECIDE, true, false, 1);

    private static String lineOf(Design design) {
        Report report = ToyBudget.verifier().verify(design.protocol());
        assertThat(report.exitCode()).as("%s", design).isZero();
        return report.details().liveness().get(0).text();
    }

    private static List<List<String>> misses(Design design, String line, int n) {
        CrashTrial<ChairedVote> trial =
                new CrashTrial<>(design.protocol(), design.inputs(n), "it decides", g -> g.exists(p -> p.decided()));
        List<List<String>> misses = trial.misses(ProgressLine.of(line).smallestLiveSets(n, Map.of(), design.actors(n)));
        assertThat(trial.runs()).as("runs for %s: %s", design, line).isPositive();
        return misses;
    }

    @Tag("medium")
    @Test
    void a_chair_that_is_known_by_its_position_must_be_live() {
        String line = lineOf(CHAIR);

        assertThat(line)
                .isEqualTo(GOOD + "tolerate no crash in the worst case, and require that p0 is live,"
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
                .allMatch(faults -> faults.get(0).startsWith("crash: p0@"));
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

    static Stream<Entry> proved() {
        return Catalog.entries().stream()
                .filter(entry -> entry.unproved().isEmpty() && !linesOf(entry).isEmpty());
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("proved")
    void the_lines_of_the_catalogue_are_true(Entry entry) {
        assertThat(runsOf(entry, 4, SETS) + runsOf(entry, 7, SETS)).isPositive();
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("proved")
    void they_are_true_for_every_largest_set_of_crashes(Entry entry) {
        assertThat(IntStream.of(4, 5, 7)
                        .map(n -> runsOf(entry, n, Integer.MAX_VALUE))
                        .sum())
                .isPositive();
    }

    static Stream<ProvedSource> sources() throws IOException {
        return Stream.concat(
                Stream.of("SiteVoting", "Pair", "Confirm").map(ProvedSource::named), ProvedSource.ofCorpus().stream());
    }

    /** The corpus records no lines. But no line tolerates a crash with which the good rounds do not come in lock-step. */
    @Tag("medium")
    @ParameterizedTest
    @MethodSource("sources")
    void the_corpus_reaches_its_goals_wherever_its_good_rounds_can_come(ProvedSource source, @TempDir Path folder)
            throws Exception {
        Class<?> type = source.load(folder);
        int runs = 0;
        for (int n : List.of(4, 7, 9)) {
            // the largest group is for those that need it, and for quorums that small groups do not tell from
            // majorities
            if (n < 9 || runs == 0 || source.toString().matches(".*(quorums|crashes).*")) {
                runs += ProvedSource.fitting(type, n).map(it -> runsOf(it, n)).orElse(0);
            }
        }

        assertThat(runs).isPositive();
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({
        "progress.LiveSets, makeProgress, false, SiteVoting, 9",
        "progress.LiveSets, makeProgress, false, Pair, 4",
        "core.SuspicionPolicy, awaitsOnlySuspects, true, PbftView, 4",
        "core.ProcessContext, tells, true, Confirm, 7"
    })
    void a_runtime_in_which_a_method_gives_a_constant_misses_a_bound(
            String type, String method, boolean value, String algorithm, int n, @TempDir Path folder)
            throws ReflectiveOperationException {
        Method mutated = new MutatedRuntime("dev.earshot.runtime." + type, method, value)
                .loadClass(ProgressLinesTest.class.getName())
                .getDeclaredMethod("runsOf", String.class, int.class, Path.class);
        mutated.setAccessible(true);

        assertThatThrownBy(() -> mutated.invoke(null, algorithm, n, folder))
                .cause()
                .hasMessageContaining("crash: p");
    }

    static int runsOf(String algorithm, int n, Path folder) throws Exception {
        return runsOf(ProvedSource.protocol(algorithm, n, folder), n);
    }

    private static <P extends RoundProcess<?, ?>> int runsOf(Protocol<P> protocol, int n) {
        boolean isTimed = protocol.spec().synchrony() != Spec.Synchrony.SYNCHRONOUS;
        int liars = isTimed ? ProgressRules.liars(protocol, n) : 0;
        int runs = 0;
        for (GoodPhases<P> claim : protocol.spec().terminations()) {
            CrashTrial<P> trial = inputsThatAreGiven(protocol, n).stream()
                    .map(inputs -> new CrashTrial<>(protocol, inputs, claim.name(), g -> true))
                    .filter(it -> it.hasGoodRounds(PidSet.all(n)))
                    .findFirst()
                    .orElse(null);
            if (trial == null) {
                // no generated input leads to its start
                continue;
            }
            List<PidSet> smallest =
                    ProgressLine.smallest(n, live -> live.size() > 2 * liars && trial.hasGoodRounds(live));
            assertThat(trial.misses(spaced(smallest, SETS)))
                    .as("n=%d, %s, \"%s\"", n, protocol.parameters(), claim.name())
                    .isEmpty();
            runs += trial.runs();
        }
        return runs;
    }

    /** Mixed inputs if there are any, and then equal ones, since some claims start only from these. */
    static List<List<Object>> inputsThatAreGiven(Protocol<?> protocol, int n) {
        List<List<Object>> all = new ArrayList<>();
        try {
            all.add(protocol.someInputs(n));
        } catch (ProtocolException noneIsGiven) {
            // the equal ones remain
        }
        protocol.inputs().domain(2, n).forEach(value -> all.add(Collections.nCopies(n, value)));
        return all.stream().filter(it -> protocol.givenBrokenBy(it).isEmpty()).toList();
    }

    /** At most so many, evenly spaced, with the first and the last. */
    private static List<PidSet> spaced(List<PidSet> all, int most) {
        return all.size() <= most
                ? all
                : IntStream.range(0, most)
                        .mapToObj(i -> all.get(i * (all.size() - 1) / (most - 1)))
                        .toList();
    }

    /** The proofs of the catalogue keep these files equal to what the verifier says. */
    static List<ProgressLine> linesOf(Entry entry) {
        return Golden.proofOf(entry).stream()
                .filter(it -> it.startsWith(PREFIX + "the good rounds"))
                .map(it -> ProgressLine.of(it.substring(PREFIX.length())))
                .toList();
    }

    private static int runsOf(Entry entry, int n, int sets) {
        Protocol<?> protocol = entry.load(n, Map.of());
        int runs = 0;
        for (ProgressLine line : linesOf(entry)) {
            for (List<?> inputs : inputsOf(protocol, n)) {
                runs += runsOf(protocol, line, inputs, sets);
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

    private static <P extends RoundProcess<?, ?>> int runsOf(
            Protocol<P> protocol, ProgressLine line, List<?> inputs, int sets) {
        CrashTrial<P> trial = new CrashTrial<>(protocol, inputs, line.claim(), g -> true);
        int n = inputs.size();
        assertThat(trial.misses(spaced(line.smallestLiveSets(n, protocol.parameters(), PidSet.all(n)), sets)))
                .as("%s with the inputs %s: %s", protocol.name(), inputs, line.text())
                .isEmpty();
        return trial.runs();
    }
}
