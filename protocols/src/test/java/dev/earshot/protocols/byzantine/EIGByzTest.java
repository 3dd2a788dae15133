package dev.earshot.protocols.byzantine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.protocols.Checks;
import dev.earshot.protocols.Golden;
import dev.earshot.protocols.byzantine.EIGByz.Fork;
import dev.earshot.protocols.byzantine.EIGByz.Leaf;
import dev.earshot.protocols.byzantine.EIGByz.Tree;
import dev.earshot.specs.Global;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.Sample;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Fairness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EIGByzTest {
    private static final String EACH_ROUND = "safe-kernel-more-than(k)";
    private static final String ALL_ROUNDS = "synchronous-byzantine(f)";

    private static Protocol<EIGByz> protocol(int f) {
        return Protocol.of(() -> new EIGByz(f));
    }

    private static Sample sampled(Protocol<EIGByz> protocol, int n, int runs) {
        return Sampler.of(protocol, n).values(2).rounds(3).runs(runs).seed(1).sample();
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"5, 1000", "7, 200"})
    void two_that_lie_inside_their_trees_break_no_claim(int n, int runs) {
        Protocol<EIGByz> stated = protocol(2);
        Protocol<EIGByz> watched = stated.withClaims(spec -> {
            spec.include(stated.spec(), name -> true);
            spec.reachable("two are faulty", g -> g.round() <= 3 && g.count(g::alive) == n - 2);
            spec.reachable(
                    "one relays a 1 as it is, and a 0 as 1, and a 1 as 0",
                    g -> g.round() == 2
                            && g.exists(p -> g.exists(
                                    q -> relays(g, p, q, 1, 1) && relays(g, p, q, 0, 1) && relays(g, p, q, 1, 0))));
        });

        Sample sample = sampled(watched, n, runs);

        assertThat(sample.failure().map(Trace::table)).isEmpty();
        assertThat(sample.unreached()).isEmpty();
    }

    /** Whether q told p one value of an honest process, of which another honest one told the other. */
    private static boolean relays(Global<EIGByz> g, EIGByz p, EIGByz q, int truth, int told) {
        return g.exists(a -> a != q
                && g.alive(a)
                && p.vals.child(a.id()).child(q.id()).value() == told
                && g.exists(b -> b != a
                        && g.alive(b)
                        && p.vals.child(a.id()).child(b.id()).value() == truth));
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({EACH_ROUND + ", 5", ALL_ROUNDS + ", 5"})
    void random_runs_break_it_without_either_predicate(String dropped, int n) {
        Protocol<EIGByz> stated = protocol(2);
        Protocol<EIGByz> weaker = stated.withClaims(spec -> spec.include(stated.spec(), name -> !name.equals(dropped)));

        assertThat(sampled(weaker, n, 5_000).failure().map(Checks::claim).orElse("none"))
                .isIn("agreement", "unanimity");
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({ALL_ROUNDS + ", 7"})
    void random_runs_among_seven_break_it_without_the_predicate_on_all_rounds(String dropped, int n) {
        random_runs_break_it_without_either_predicate(dropped, n);
    }

    /** Among six it takes more than a minute. The page of the algorithm shows what is recorded here. */
    @Test
    @Tag("heavy")
    void no_run_among_five_breaks_a_claim() {
        Exploration found =
                Explorer.explore(protocol(1), ExplorationOptions.of(5).withRounds(3));

        assertThat(found.summary().tally().states()).isEqualTo(2648);
        Golden.assertExplored("EIGByz", "f=1", found);
    }

    @Test
    void exploring_tries_lies_of_one_shape_and_so_never_says_that_a_claim_holds() {
        Exploration found =
                Explorer.explore(protocol(1), ExplorationOptions.of(2).withRounds(3));

        assertThat(found)
                .isEqualTo(new Exploration.NotRefuted(
                        found.summary(),
                        List.of("no counterexample, but maps and trees in messages were altered only in their leaves,"
                                + " and other shapes were not tried")));
        String refusal = "messages of EIGByz hold maps or trees, so not every altered message can be tried;"
                + " explore its runs, or sample them";
        assertThatThrownBy(() -> Explorer.induct(protocol(1), ExplorationOptions.of(2)))
                .hasMessage(refusal);
        assertThatThrownBy(() -> Explorer.cycle(
                        protocol(1),
                        ExplorationOptions.of(2),
                        "all decide in round f + 1",
                        Fairness.named(List.of(), List.of("complete"))))
                .hasMessage(refusal);
    }

    @Test
    void exploring_gives_up_where_a_tree_can_say_too_much() {
        Protocol<EIGByz> late = protocol(2).withClaims(spec -> {
            spec.given("all have 0", g -> g.forAll(p -> p.vals.value() == 0));
            spec.assume(PerRound.complete());
            spec.assume(ValueFaults.atMostAltered(p -> p.round() < 2 ? 0 : 1));
        });

        assertThat(((Exploration.Exhausted) Explorer.explore(late, ExplorationOptions.of(5))).why())
                .isEqualTo(
                        "a message of EIGByz.Relay can be altered in more than 65536 ways; explore fewer processes or values, or sample");
    }

    /** The twin keeps all labels and the missing values, as the source does. A tree of any shape stands for the leaves that it has. */
    @Tag("medium")
    @Test
    void it_decides_as_the_source_defines_whatever_arrives() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            int n = 1 + random.nextInt(5);
            int f = random.nextInt(Math.min(n, 4));
            List<Integer> inputs = random.ints(n, 1, 3).boxed().toList();
            Lockstep<EIGByz> run = Lockstep.start(protocol(f), inputs);
            List<Map<String, Integer>> vals =
                    inputs.stream().map(x -> Map.of("", x)).toList();

            for (int r = 0; r <= f; r++) {
                vals = stepBoth(run, vals, random);
            }

            for (int p = 0; p < n; p++) {
                assertThat(run.output(Pid.of(p)))
                        .as("seed %d", seed)
                        .isEqualTo(Optional.of(newval(vals.get(p), "", n, f)));
            }
        }
    }

    private static List<Map<String, Integer>> stepBoth(
            Lockstep<EIGByz> run, List<Map<String, Integer>> vals, Random random) {
        List<Map<String, Integer>> next = new ArrayList<>();
        List<PidSet> heard = new ArrayList<>();
        List<HeardOfSets.Altered> altered = new ArrayList<>();
        run.send();
        for (Pid p : PidSet.all(run.n())) {
            Map<String, Integer> own = new HashMap<>(vals.get(p.index()));
            heard.add(PidSet.all(run.n()).without(Pid.of(random.nextInt(3 * run.n()))));
            for (Pid q : heard.get(p.index())) {
                Map<String, Integer> told = new HashMap<>();
                Tree lie = anyTree("", told, run.n(), random);
                if (random.nextInt(6) == 0 && !run.sent(q, p).orElseThrow().equals(lie)) {
                    altered.add(new HeardOfSets.Altered(p, q, lie));
                } else {
                    told = vals.get(q.index());
                }
                told.forEach((label, value) -> {
                    if (label.length() == run.round()) {
                        own.put(label + q.index(), value);
                    }
                });
            }
            next.add(own);
        }
        run.step(HeardOfSets.of(heard).altering(altered));
        return next;
    }

    private static Tree anyTree(String label, Map<String, Integer> leaves, int n, Random random) {
        if (random.nextInt(3) <= label.length()) {
            leaves.put(label, random.nextInt(3));
            return new Leaf(leaves.get(label));
        }
        return new Fork(PidMap.of(
                random.nextInt(n + 2),
                q -> random.nextInt(4) == 0
                        ? Optional.empty()
                        : Optional.of(anyTree(label + q.index(), leaves, n, random))));
    }

    private static int newval(Map<String, Integer> vals, String label, int n, int f) {
        if (label.length() == f + 1) {
            return vals.getOrDefault(label, 0);
        }
        List<Integer> children = IntStream.range(0, n)
                .filter(q -> !label.contains("" + q))
                .mapToObj(q -> newval(vals, label + q, n, f))
                .toList();
        return children.stream()
                .filter(v -> Collections.frequency(children, v) > children.size() / 2)
                .findAny()
                .orElse(0);
    }
}
