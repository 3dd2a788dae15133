package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.byzantine.PhaseKing;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Algorithms with one phrase of their source changed. A run breaks each; the shortest one stands in {@code variants.txt} beside this test.
 */
class BrokenVariantsTest {
    @TempDir
    Path folder;

    /** @param n a number of processes among which the claim breaks */
    private record Variant(String algorithm, int n, String claim, String right, String wrong) {}

    private static final List<Variant> VARIANTS = List.of(
            new Variant("Ute", 3, "validity", "in.countOf(Vote.TRUE) > alpha", "in.countOf(Vote.FALSE) > alpha"),
            new Variant("Ute", 5, "agreement", "in.countOf(Vote.TRUE) > E", "in.countOf(Vote.TRUE) >= alpha"),
            new Variant("Ute", 5, "validity", "in.countOf(Vote.TRUE) > alpha", "in.countOf(Vote.TRUE) > 0"),
            new Variant("EIGByz", 4, "agreement", "if (round() == f)", "if (round() == f - 1)"),
            new Variant(
                    "EIGByz",
                    4,
                    "agreement",
                    "fork.children().get(q).map(this::newval)",
                    "fork.children().get(q).map(t -> t.child(inTurn(0)).value())"),
            new Variant("EIGByz", 4, "unanimity", "> branches.size()", "> n()"),
            new Variant("EIGByz", 3, "agreement", "(p.n() + p.f) / 2", "p.n() / 2"),
            new Variant("PhaseKing", 5, "agreement", "inTurn(phase())", "inTurn(0)"),
            new Variant("PhaseKing", 5, "agreement", "n() + 2 * f", "n()"),
            new Variant("PhaseKing", 5, "validity", "if (!firm)", "if (true)"),
            new Variant(
                    "PbftView",
                    2,
                    "more than f are prepared for a decision",
                    "prepared && isBacked(in)",
                    "proposal.isPresent()"),
            new Variant("PbftView", 4, "the prepared agree", "> n() + f", ">= n()"),
            new Variant("PbftView", 4, "the prepared agree", "atMostLiars", "atMostAltered"),
            new Variant("PbftViewChange", 2, "agreement", "view < other.view", "view != other.view"),
            new Variant("PbftViewChange", 2, "agreement", "> n() + f", ">= n() + f"),
            new Variant("PbftViewChange", 2, "agreement", "prepared = new Prepared(proposal.get(), view());", ""),
            new Variant("PbftViewChange", 4, "what is vouched for was pre-prepared", "in.size() - f", "in.size()"),
            new Variant("ByzantineSynchroniser", 4, "unforgeability", "raised(wish, f,", "raised(wish, 0,"),
            new Variant("ByzantineSynchroniser", 4, "unforgeability", "onlyFirstLie", "atMostLiars"),
            new Variant(
                    "ByzantineSynchroniser",
                    4,
                    "more than f honest processes have joined a view that is entered",
                    "view, 2 * f,",
                    "view, f,"),
            new Variant("KSetFloodMin", 3, "at most k values are decided", "needed > f)", "needed >= f)"),
            new Variant("KSetFloodMin", 3, "at most k values are decided", "!in.isEmpty()", "in.isComplete()"),
            new Variant("KSetFloodMin", 3, "at most k values are decided", "synchronousCrash", "sendOmission"),
            new Variant(
                    "KSetEarlyStopping",
                    3,
                    "the alive decide at most k values",
                    "in.min(Candidate::est)",
                    "in.isComplete() ? est : in.min(Candidate::est)"),
            new Variant(
                    "KSetEarlyStopping", 2, "the alive decide at most k values", "if (canDecide)", "if (!canDecide)"),
            new Variant("KSetEarlyStopping", 3, "who goes on counts k in each round", "needed += k", "needed += 1"),
            new Variant(
                    "MultiLastVoting",
                    3,
                    "agreement in each instance",
                    "ts == phase() || super.enough(in)",
                    "ts == phase() || !in.isEmpty()"),
            new Variant("MultiLastVoting", 3, "agreement in each instance", "!in.isMajority()", "in.isEmpty()"),
            new Variant(
                    "MultiLastVoting",
                    1,
                    "no instance is opened before the one below it is learned",
                    "learned.equals(Optional.of(x)) && x",
                    "x"),
            new Variant(
                    "DynamicMembership",
                    3,
                    "all install the same views in the same order",
                    "&& former.orElse(this).hasMajorityIn(heard)",
                    ""),
            new Variant(
                    "DynamicMembership",
                    2,
                    "all install the same views in the same order",
                    "> members.size()",
                    ">= members.size()"),
            new Variant(
                    "DynamicMembership",
                    3,
                    "all install the same views in the same order",
                    "!last.hasQuorumIn(in.senders())",
                    "false"),
            new Variant(
                    "GameOfLife",
                    1,
                    "a round is a generation of the whole board",
                    "live = neighbours == 3",
                    "live = neighbours >= 3"),
            new Variant(
                    "GameOfLife", 3, "a round is a generation of the whole board", "|| live && neighbours == 2", ""),
            new Variant(
                    "GameOfLife", 3, "a round is a generation of the whole board", "g.at(q))) == 8", "g.at(q))) >= 5"),
            new Variant("FloodSet", 3, "agreement", "round() == f)", "round() == f - 1)"),
            new Variant("FloodSet", 2, "validity", "q == id() ?", "true ?"),
            new Variant("FloodSet", 3, "agreement", "synchronousCrash", "sendOmission"),
            new Variant(
                    "LatticeAgreement",
                    2,
                    "comparability",
                    "2 * in.countOf(proposal) > n()",
                    "2 * in.countOf(proposal) >= n()"),
            new Variant("LatticeAgreement", 2, "comparability", "in.countOf(proposal)", "in.size()"),
            new Variant("LatticeAgreement", 2, "validity", "proposal.or(in.union(set -> set))", "in.union(set -> set)"),
            new Variant(
                    "ApproximateAgreement", 2, "validity", "(in.min() + in.max()) / 2", "(in.min() + in.max()) / 3"),
            new Variant(
                    "ApproximateAgreement",
                    2,
                    "decisions differ by 1 at most",
                    "(in.min() + in.max()) / 2",
                    "in.min()"),
            new Variant("ApproximateAgreement", 2, "decisions differ by 1 at most", "noSplit", "nonEmpty"),
            new Variant("DijkstraRing", 3, "closure", "&& hasToken(in.from(left()))", ""),
            new Variant(
                    "DijkstraRing",
                    3,
                    "closure",
                    "position() > 0 ? in.from(left())",
                    "position() > 1 ? in.from(left())"),
            new Variant("DijkstraRing", 3, "the token moves on", "out.send(right(), x)", "out.send(left(), x)"),
            new Variant("FailureDetector", 1, "accuracy", "in.has(q) ? 0", "!in.has(q) ? 0"),
            new Variant("FailureDetector", 1, "eventual accuracy", "in.has(q) ? 0", "in.has(q) ? silence.get(q)"),
            new Variant("FailureDetector", 2, "completeness", "in.has(q) ? 0", "!in.isEmpty() ? 0"),
            new Variant("ZabDiscovery", 2, "an epoch has one leader", "in.isMajority()", "!in.isEmpty()"),
            new Variant("ZabDiscovery", 2, "an epoch has one leader", "promised = in.from(coord());", ""),
            new Variant(
                    "ZabDiscovery",
                    3,
                    "a leader lacks nothing that a majority has",
                    "decide(in.max())",
                    "decide(history)"),
            new Variant(
                    "GossipCounter",
                    2,
                    "counts only grow",
                    "Math.max(counts.get(q), in.max(m -> m.get(q)))",
                    "in.max(m -> m.get(q))"),
            new Variant(
                    "GossipCounter",
                    1,
                    "nothing is counted twice",
                    "Math.max(counts.get(q),",
                    "Math.addExact(counts.get(q),"),
            new Variant("GossipCounter", 2, "the copies converge", "in.max(", "in.min("));

    @Tag("catalogue")
    @Test
    void a_run_breaks_each_variant() throws Exception {
        String runs = String.join("", runs(VARIANTS));

        Golden.assertSame("variants.txt", runs);
        assertThat(runs).doesNotContain("no run");
    }

    @Tag("medium")
    @Test
    void a_run_breaks_each_variant_of_some_small_algorithms() throws Exception {
        if (Golden.isUpdated()) {
            a_run_breaks_each_variant();
            return;
        }
        Set<String> small = Set.of("LatticeAgreement", "FailureDetector", "GossipCounter");

        List<String> runs = runs(
                VARIANTS.stream().filter(it -> small.contains(it.algorithm())).toList());

        assertThat(runs).hasSize(9).noneMatch(run -> run.contains("no run"));
        assertThat(String.join("\n", Golden.lines("variants.txt")) + "\n").contains(runs);
    }

    private List<String> runs(List<Variant> variants) throws Exception {
        List<String> runs = new ArrayList<>();
        try (URLClassLoader loader = compiled(variants)) {
            for (int i = 0; i < variants.size(); i++) {
                Variant variant = variants.get(i);
                runs.add("%s with `%s` for `%s` breaks \"%s\"\n%s\n"
                        .formatted(
                                variant.algorithm(),
                                variant.wrong(),
                                variant.right(),
                                variant.claim(),
                                run(variant, loader.loadClass("variant" + i + "." + variant.algorithm()))));
            }
        }
        return runs;
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource("GossipCounter, in.min(, the copies converge")
    void verify_shows_the_run_where_it_needs_a_third_input_or_good_rounds(String algorithm, String wrong, String claim)
            throws Exception {
        Variant variant = VARIANTS.stream()
                .filter(it -> it.algorithm().equals(algorithm) && it.wrong().equals(wrong))
                .findFirst()
                .orElseThrow();

        try (URLClassLoader loader = compiled(List.of(variant))) {
            Protocol<?> protocol = Protocol.of(
                    loader.loadClass("variant0." + algorithm),
                    Catalog.find(algorithm).orElseThrow().defaults(variant.n()));
            Verdict verdict = Refutations.verdict(Refutations.verified(protocol), claim);

            assertThat(verdict).isInstanceOf(Verdict.Refuted.class);
            Trace run = ((Verdict.Refuted) verdict).trace();
            assertThat(Checks.claim(run)).startsWith(claim);
            assertThat(run.schedule().start()).isEmpty();
            assertThat(run.schedule().n()).isEqualTo(variant.n());
        }
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ApproximateAgreement | in.min()                   | decisions differ by 1 at most",
                "FailureDetector      | in.has(q) ? silence.get(q) | eventual accuracy"
            })
    void verify_shows_such_runs_of_other_algorithms(String algorithm, String wrong, String claim) throws Exception {
        verify_shows_the_run_where_it_needs_a_third_input_or_good_rounds(algorithm, wrong, claim);
    }

    /** The mistake needs two liars, and so more processes than are explored or searched. */
    @Tag("heavy")
    @Test
    void phase_king_disagrees_among_nine_if_half_of_the_liars_are_not_reckoned_with() throws Exception {
        Variant variant =
                new Variant("PhaseKing", 9, "agreement", "countOf(false) > n() + 2 * f", "countOf(false) > n() + f");

        try (URLClassLoader loader = compiled(List.of(variant))) {
            assertThat(decidedAfterTwoLyingKings(loader.loadClass("variant0.PhaseKing")))
                    .containsOnly(true, false);
        }
        assertThat(decidedAfterTwoLyingKings(PhaseKing.class)).containsOnly(true);
    }

    /** The kings p0 and p1 keep five for true and four for false. Then both tell p8 that they are for false. */
    private static List<Object> decidedAfterTwoLyingKings(Class<?> type) {
        Protocol<?> protocol = Protocol.of(type, Map.of("f", 2));
        Lockstep<?> run = Lockstep.start(
                protocol, IntStream.range(0, 9).mapToObj(p -> p < 5).toList());
        HeardOfSets all = HeardOfSets.complete(9);
        List<Pid> liars = List.of(Pid.of(0), Pid.of(1));
        for (Pid king : liars) {
            run.step(all);
            run.step(all.altering(IntStream.range(5, 9)
                    .mapToObj(p -> new HeardOfSets.Altered(Pid.of(p), king, false))
                    .toList()));
        }
        run.step(all.altering(liars.stream()
                .map(liar -> new HeardOfSets.Altered(Pid.of(8), liar, false))
                .toList()));
        run.step(all);
        return IntStream.range(2, 9)
                .<Object>mapToObj(p -> run.output(Pid.of(p)).orElseThrow())
                .toList();
    }

    /** The variant with index i is in the package {@code variant<i>}. */
    private URLClassLoader compiled(List<Variant> variants) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-cp", System.getProperty("java.class.path"), "-d", folder.toString()));
        for (int i = 0; i < variants.size(); i++) {
            arguments.add(written(variants.get(i), "variant" + i).toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
    }

    private Path written(Variant variant, String home) throws IOException {
        Class<?> type = Catalog.find(variant.algorithm()).orElseThrow().type();
        String source = Files.readString(Path.of("src/main/java", type.getName().replace('.', '/') + ".java"));
        assertThat(source).contains(variant.right());
        return Files.writeString(
                Files.createDirectory(folder.resolve(home)).resolve(variant.algorithm() + ".java"),
                source.replace(type.getPackageName(), home).replace(variant.right(), variant.wrong()));
    }

    private static String run(Variant variant, Class<?> type) {
        Protocol<?> protocol = Protocol.of(
                type, Catalog.find(variant.algorithm()).orElseThrow().defaults(variant.n()));
        ExplorationOptions options = ExplorationOptions.of(variant.n())
                .withValues(variant.n() < 4 ? 3 : 2)
                .withClaims(variant.claim())
                .withThreads(1);
        for (int rounds = 2; rounds <= 12; rounds += 2) {
            if (Explorer.explore(protocol, options.withRounds(rounds)) instanceof Exploration.Refuted refuted) {
                assertThat(refuted.counterexamples().get(0).claim()).startsWith(variant.claim());
                return refuted.counterexamples().get(0).trace().table();
            }
        }
        return "no run";
    }
}
