package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.ReferenceExplorer.Keeps;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.search.Searches;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** States that hold names of processes are explored up to renaming, unless code tells the names apart. */
@Tag("medium")
class NamedStatesTest {
    private static final String MAP = "Map<Pid, Integer> heard = new HashMap<>(); int x;";
    private static final String NOTE =
            "if (in.isComplete() || in.size() == 1) { heard.clear(); if (in.size() == 1) for (Pid q : in.senders()) heard.put(q, in.from(q)); }";
    private static final String FEW = "spec.property(\"few\", g -> g.forAll(p -> p.heard.size() <= 1));";

    @TempDir
    Path folder;

    private static Sketch noting(String name, String init, String update, String claims) {
        return new Sketch(name, MAP, init, "out.broadcast(x);", update, claims);
    }

    @Test
    void maps_sets_and_names_keep_symmetry_and_stand_for_the_states_of_the_reference() throws Exception {
        Sketch.compiled(
                        List.of(
                                noting("a map", "", NOTE, FEW),
                                new Sketch(
                                        "a set",
                                        "PidSet last = PidSet.empty();",
                                        "",
                                        "out.broadcast(0);",
                                        "if (in.size() != 1) last = in.senders();",
                                        "spec.property(\"few\", g -> g.forAll(p -> p.last.size() != 1));"),
                                new Sketch(
                                        "a vector",
                                        "PidMap<Boolean> up;",
                                        "up = PidMap.of(n(), q -> q == id());",
                                        "out.broadcast(0);",
                                        "up = PidMap.of(n(), q -> q == id() || in.has(q));",
                                        "spec.property(\"own\", g -> g.forAll(p -> p.up.get(p.id())));")),
                        folder)
                .forEach((name, protocol) -> {
                    Searches.Done<?> done = Sketch.searched(protocol, Sketch.among(3));

                    int states = ReferenceExplorer.explore(protocol, Sketch.among(3), Set.<Keeps>of())
                            .states()
                            .size();
                    assertThat(done.plan().permutesNames()).as(name).isTrue();
                    assertThat(done.search().tally().states()).as(name).isEqualTo(states);
                    assertThat(done.search().tally().orbits()).as(name).isLessThan(states / 3);
                });
    }

    @Test
    void a_name_is_noticed_in_a_state_that_the_trial_of_timestamps_has_met_first() throws Exception {
        Protocol<?> protocol = Sketch.compiled(
                        List.of(
                                new Sketch(
                                        "",
                                        "Pid leader;",
                                        "",
                                        "out.broadcast(0);",
                                        "if (phase() % 2 == 1 && in.isEmpty()) leader = id();",
                                        "spec.property(\"one\", g -> g.forAll(p -> g.forAll(q -> p.leader == null || q.leader == null || p.leader.equals(q.leader))));")),
                        folder)
                .get("");

        assertThat(Sketch.depths(Explorer.explore(protocol, Sketch.among(3)))).isEqualTo(Map.of("one", 2));
    }

    @Test
    void whatever_tells_names_apart_gives_the_verdicts_of_a_search_without_symmetry() throws Exception {
        for (Map.Entry<String, Protocol<?>> each : Sketch.compiled(
                        List.of(
                                noting("init", "if (id().index() == 2) x = 1;", NOTE, FEW),
                                // these two hold a name from the start, so nothing else has ended their symmetry before
                                new Sketch(
                                        "a name in init",
                                        MAP + "Pid first;",
                                        "first = Pid.of(0);",
                                        "out.broadcast(x);",
                                        NOTE,
                                        FEW),
                                new Sketch(
                                        "a name in an assumption",
                                        MAP + "Pid self;",
                                        "self = id();",
                                        "out.broadcast(x);",
                                        NOTE,
                                        "spec.property(\"same\", (init, now) -> now.forAll(p -> p.x == 0)); spec.assume(\"led\", g -> g.forAll(p -> g.heard(p, g.at(Pid.of(0)))));"),
                                noting("an update", "", "if (heard.containsKey(Pid.of(2))) x = 1; " + NOTE, FEW),
                                noting(
                                        "the order of senders",
                                        "",
                                        "heard.clear(); for (Pid q : in.senders()) if (heard.isEmpty() && in.size() == 2) heard.put(q, 0);",
                                        FEW),
                                new Sketch(
                                        "a send",
                                        MAP,
                                        "",
                                        "out.broadcast(heard.containsKey(Pid.of(1)) ? 1 : 0);",
                                        NOTE,
                                        FEW),
                                noting(
                                        "a claim",
                                        "",
                                        NOTE,
                                        "spec.property(\"few\", g -> g.none(p -> p.heard.containsKey(Pid.of(2)) && p.id().index() == 0));"),
                                noting(
                                        "a step claim",
                                        "",
                                        NOTE,
                                        "spec.step(\"few\", (b, a) -> b.none(p -> p.heard.containsKey(Pid.of(2)) && p.id().index() == 0 && a.at(p).heard.isEmpty()));"),
                                noting(
                                        "an assumption",
                                        "",
                                        NOTE,
                                        FEW
                                                + "spec.assume(\"lonely\", g -> g.forAll(p -> p.heard.isEmpty() || g.heard(p, g.at(Pid.of(0)))));")),
                        folder)
                .entrySet()) {
            Exploration plain =
                    Explorer.explore(each.getValue(), Sketch.among(3).withoutRenaming());

            assertThat(Sketch.searched(each.getValue(), Sketch.among(3)).plan().permutesNames())
                    .as(each.getKey())
                    .isFalse();
            assertThat(Sketch.explored(each.getValue(), Sketch.among(3))
                            .summary()
                            .claims())
                    .as(each.getKey())
                    .isEqualTo(plain.summary().claims());
        }
    }
}
