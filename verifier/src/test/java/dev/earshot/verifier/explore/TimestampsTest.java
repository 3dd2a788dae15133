package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.claims.ClockTrial;
import dev.earshot.verifier.explore.independence.Phases;
import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.search.Searches;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.symmetry.InitialStates;
import dev.earshot.verifier.explore.symmetry.PhaseClocks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways in which people store and compare phases: the reduced search finds the states of many numbered rounds. */
@Tag("medium")
class TimestampsTest {
    private static final String SOURCE = """
            import dev.earshot.specs.*;
            import java.util.*;
            public class %1$s extends DecidingProcess<Void, Integer> {
                record Vote(boolean sure, long at) {}
                %2$s; boolean flag;
                long ts() { return %3$s; }
                protected void init(Void input) {}
                protected List<Round<?>> rounds() { return List.of(new Rest(), new Step()); }
                class Rest extends Round<Long> {
                    public void send(Outbox<Long> out) {}
                    public void update(Mailbox<Long> in) {}
                }
                class Step extends Round<Long> {
                    public void send(Outbox<Long> out) { out.broadcast(ts()); }
                    public void update(Mailbox<Long> in) {
                        flag = %5$s;
                        if (in.size() == 1) %4$s;
                    }
                }
            }
            """;

    /** A field, how it is read, and how it is written. */
    private static final List<List<String>> STORES = List.of(
            List.of("int t = -1", "t", "t = phase()"),
            List.of("long t", "t", "t = phase() + 2L"),
            List.of("long t = 3", "t", "t = phase() - 1; else if (in.size() == 2) t = in.max()"),
            List.of("Integer t", "t == null ? -1 : t", "t = phase()"),
            List.of("int t = Integer.MAX_VALUE", "t", "t = phase() + 1"),
            List.of("Vote t = new Vote(false, -1)", "t.at()", "t = new Vote(true, phase())"),
            List.of(
                    "Optional<Vote> t = Optional.empty()",
                    "t.isEmpty() ? -5 : t.get().at()",
                    "t = Optional.of(new Vote(true, phase()))"),
            List.of("int t; int own = 1", "t", "t = own; own++"));

    private static final List<String> TESTS = List.of(
            "ts() == phase()",
            "phase() - ts() > 2",
            "ts() == 2",
            "phase() == n() + 1",
            "round() >= 7",
            "phase() % 3 == 1",
            "round() % 4 == 1",
            "id() == inTurn(phase())",
            "in.exists(m -> m > ts())");

    @TempDir
    Path folder;

    private List<Protocol<?>> compiled(List<List<String>> parts) throws Exception {
        List<Path> files = new ArrayList<>();
        for (List<String> each : parts) {
            String name = "P" + files.size();
            files.add(Files.writeString(
                    folder.resolve(name + ".java"),
                    SOURCE.formatted(name, each.get(0), each.get(1), each.get(2), each.get(3))));
        }
        ClassLoader loader = Compilers.javac(files, Files.createDirectory(folder.resolve("classes")), "-g");
        List<Protocol<?>> all = new ArrayList<>();
        while (all.size() < files.size()) {
            all.add(Protocol.of(loader.loadClass("P" + all.size()), Map.of()));
        }
        return all;
    }

    @Test
    void every_store_with_every_test_is_reduced_exactly() throws Exception {
        List<List<String>> parts = new ArrayList<>();
        STORES.forEach(
                store -> TESTS.forEach(test -> parts.add(List.of(store.get(0), store.get(1), store.get(2), test))));
        parts.add(List.of("int t = -1", "t", "t = round()", "round() - t > 3"));
        parts.add(List.of("long t", "t", "t = 5L * phase() + position()", "in.exists(m -> m > t)"));
        List<Protocol<?>> protocols = compiled(parts);

        for (int i = 0; i < parts.size(); i++) {
            assertExact(protocols.get(i), parts.get(i).toString());
        }
    }

    private static <P extends RoundProcess<?, ?>> void assertExact(Protocol<P> protocol, String name) {
        ExplorationOptions options = ExplorationOptions.of(2).withoutRenaming();
        Searches.Done<P> all = new Searches<>(Setup.of(protocol, options)).run();
        assertThat(all.plan().clocks())
                .as("%s: %s", name, all.plan().kept().why())
                .isNotNull();

        assertThat(states(all, all.plan().clocks()))
                .as(name)
                .isEqualTo(states(
                        new Searches<>(Setup.of(
                                        protocol, options.withoutReductions().withRounds(32)))
                                .run(),
                        all.plan().clocks()));
    }

    private static <P extends RoundProcess<?, ?>> Set<String> states(
            Searches.Done<P> done, TimestampAbstraction clocks) {
        SearchSpace<P> plan = done.plan();
        PhaseClocks<P> normal = new PhaseClocks<>(plan, clocks);
        Set<String> states = new HashSet<>();
        done.search().eachState(state -> {
            normal.normalise(state);
            int first = plan.layout().locals();
            states.add(state[0]
                    + Arrays.toString(plan.locals().values(state[first]))
                    + Arrays.toString(plan.locals().values(state[first + 1])));
        });
        return states;
    }

    @Test
    void the_trial_catches_each_bound_that_is_too_small() throws Exception {
        Protocol<?> protocol = compiled(List.of(
                        List.of("int t = -1", "t", "t = phase()", "phase() % 2 == 0 ? t == 2 : phase() - t > 2")))
                .get(0);
        TimestampAbstraction right = Phases.of(protocol, 1, Set.of(), () -> {}).clocks();

        assertThat(List.of(right.early(), right.recent(), right.period())).containsExactly(2, 3, 2);
        assertThat(passesTrial(protocol, right)).isTrue();
        for (int[] wrong : new int[][] {{1, 3, 2}, {2, 1, 2}, {2, 3, 1}}) {
            assertThat(passesTrial(
                            protocol,
                            new TimestampAbstraction(
                                    right.fields(), right.scales(), wrong[0], wrong[1], 0, wrong[2], false)))
                    .as(Arrays.toString(wrong))
                    .isFalse();
        }
    }

    private static <P extends RoundProcess<?, ?>> boolean passesTrial(
            Protocol<P> protocol, TimestampAbstraction clocks) {
        SearchSpace<P> plan = new Searches<>(
                        Setup.of(protocol, ExplorationOptions.of(1).withRounds(2)))
                .run()
                .plan()
                .plain();
        List<int[]> initial = new ArrayList<>();
        InitialStates.each(plan, LocalStep.of(plan), state -> initial.add(state.clone()));
        return new ClockTrial<>(plan, clocks, LocalStep.of(plan)).succeeds(initial, Long.MAX_VALUE);
    }

    @Test
    void what_prevents_the_reduction_is_named_with_its_line() throws Exception {
        List<List<String>> parts = List.of(
                List.of("long t", "t", "t = phase()", "phase() == 1000", "16 compares a phase with a number"),
                List.of("int t", "t", "t = 5 * phase()", "true", "17 computes a number from phases that may overflow"),
                List.of(
                        "int t = Integer.MIN_VALUE",
                        "t",
                        "{}",
                        "phase() - t == Integer.MIN_VALUE + 100",
                        "16 is read only on"),
                List.of("int t", "t", "{}", "phase() == n() * 2147483647 + 102", "16 is read only on"),
                List.of("long t = (1L << 32) + 100", "t", "{}", "phase() >= (int) t", "16 is read only on"),
                List.of("int t", "t", "{}", "Pid.of(phase()).index() == 100", "16 is read only on"),
                List.of(
                        "int t",
                        "t",
                        "{}",
                        "new HashSet<Long>().add(in.isEmpty() ? null : in.any()) && phase() == 1",
                        "16 is read only on"),
                List.of(
                        "int t = 1",
                        "t",
                        "if (t < Integer.MAX_VALUE) t = 2 * t + 1",
                        "t + 1 < t && phase() == 100",
                        "16 is read only on"),
                List.of(
                        "Set<Integer> s = new HashSet<>(Set.of(5000))",
                        "0",
                        "for (int v : s) { flag = v == phase(); break; }",
                        "false",
                        "17 compares a phase"),
                List.of(
                        "int t",
                        "t",
                        "{ Set<Integer> s = new HashSet<>(); s.add(phase()); s.add(phase() + 1); for (int v : s) { flag = v == phase(); break; } }",
                        "false",
                        "16 depends on the order of a hash table"),
                List.of("int t", "t", "t++", "phase() == 3", "17 may raise t without a bound"),
                List.of("int t", "t", "t = phase()", "t % 2 == 0", "16 divides a timestamp"),
                List.of("int t", "t", "t = flag ? phase() : t + 1", "in.isEmpty() || !flag", "17 stores"),
                List.of(
                        "int t",
                        "t",
                        "t = phase()",
                        "!in.isEmpty() && in.max() > t + 1",
                        "16 computes with timestamps"),
                List.of("int t", "t", "t = phase()", "Integer.bitCount(t) > 1", "16: error"));
        List<Protocol<?>> protocols = compiled(parts);

        for (int i = 0; i < parts.size(); i++) {
            Exploration found = Explorer.explore(protocols.get(i), ExplorationOptions.of(2));
            assertThat(found).as("%s", parts.get(i)).isInstanceOf(Exploration.NotRefuted.class);
            assertThat(((Exploration.NotRefuted) found).limits().get(0))
                    .contains("P" + i + ".java:" + parts.get(i).get(4));
        }
    }

    @Test
    void a_record_that_its_constructor_changes_is_not_moved_in_time() throws Exception {
        Protocol<?> protocol = compiled(List.of(List.of(
                        "record L(int at, int left) { L { left = left > 1 ? 1 : 0; } } L t = new L(0, 0)",
                        "t.at()",
                        "t = new L(phase(), 2)",
                        "t.left() == 1")))
                .get(0);

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(2))).isInstanceOf(Exploration.NotRefuted.class);
    }
}
