package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repeated and anonymous rounds, the common coin, and code that verify cannot read, in each engine. */
@Tag("medium")
class EverydayRoundsTest {
    private static final String SOURCE = """
            import dev.earshot.specs.*;
            import java.util.*;
            public class Toss extends DecidingProcess<Boolean, Boolean> {
                enum Slot { A, B }
                @Parameter("unused") final int k;
                boolean a, b, own;
                Toss(int k) { this.k = k; }
                protected void init(Boolean input) {}
                protected List<Round<?>> rounds() { return List.of(new Flip(Slot.A), new Flip(Slot.B), end(true)); }
                class Flip extends Round<Boolean> {
                    final Slot slot;
                    Flip(Slot slot) { this.slot = slot; }
                    public void send(Outbox<Boolean> out) { out.broadcast(true); }
                    public void update(Mailbox<Boolean> in) {
                        if (in.isMajority()) own = coin();
                        if (slot == Slot.A) a = in.commonCoin(); else b = %s;
                    }
                }
                private Round<Boolean> end(boolean wanted) {
                    return new Round<>() {
                        public void send(Outbox<Boolean> out) { out.broadcast(a); }
                        public void update(Mailbox<Boolean> in) { if (!decided() && a == wanted) decide(b); }
                    };
                }
                static class Claims implements Specification<Toss> {
                    public void specify(Spec<Toss> spec) { %s; }
                }
            }
            """;

    private static final String COMMON = "in.where(m -> m).commonCoin() && in.commonCoin()";
    private static final String ALIKE =
            "spec.invariant(\"it\", g -> g.forAll(p -> g.forAll(q -> p.a == q.a && p.b == q.b)))";
    private static final List<String> ENGINES = List.of(
            "verify --cases 200",
            "explore --n 3",
            "explore --n 2 --no-reduction --rounds 4",
            "sample --n 3 --rounds 500",
            "simulate --n 3 --runs 40 --loss 0.2 --crash p0@7ms",
            "run --n 3 --instances 30");

    @TempDir
    Path folder;

    private Path classes;

    private void compile(String coin, String claims) throws IOException {
        classes = folder.relativize(Javac.compiled(folder, "Toss", SOURCE.formatted(coin, claims)));
    }

    private String ask(String command, int exit) {
        Ran ran = Ran.in(
                folder,
                (command + (command.startsWith("replay") ? "" : " Toss -P k=1") + " --classpath " + classes)
                        .split(" "));
        assertThat(ran.exit()).as("%s%n%s", command, ran.both()).isEqualTo(exit);
        return ran.out();
    }

    @Test
    void all_see_one_side_and_the_verdict_says_so() throws IOException {
        compile(COMMON, ALIKE);

        assertThat(ENGINES.stream().map(each -> ask(each, 0)).toList().subList(0, 2))
                .allMatch(out -> out.contains("all processes see the same common coin"));
    }

    @Test
    void a_private_coin_in_its_place_is_caught() throws IOException {
        compile("coin()", ALIKE);

        ENGINES.forEach(each -> ask(each, 1));
    }

    @Test
    void each_round_has_a_coin_of_its_own_and_a_name_and_its_run_replays() throws IOException {
        compile(COMMON, "spec.invariant(\"it\", g -> g.none(p -> p.decided() && !p.decision()))");

        ENGINES.forEach(each -> ask(each, 1));
        for (String command : List.of("verify", "explore", "sample", "simulate")) {
            assertThat(ask("replay target/earshot/" + command + "-Toss-it.itf.json --on akka", 1))
                    .contains("1 Flip#1", "2 Flip#2", "3 Round#3", "same=true");
        }
    }

    @Test
    void a_claim_in_a_repeated_round_is_about_each_use() throws IOException {
        compile(COMMON, "spec.step(\"it\", (s, g) -> s.forAll(p -> g.at(p).b == p.b)).in(Flip.class)");

        ENGINES.subList(0, 4).forEach(each -> ask(each, 1));
    }

    @Test
    void rounds_may_be_kept_in_fields_unless_they_could_differ() throws IOException {
        String kept = SOURCE.formatted(COMMON, ALIKE)
                .replace(
                        "protected List<Round<?>> rounds() { return List.of(new Flip(Slot.A), new Flip(Slot.B), end(true)); }",
                        "final Flip first = new Flip(Slot.A); final List<Round<?>> all = List.of(first, end(true)); protected List<Round<?>> rounds() { return all; }");
        String plain =
                kept.replace("@Parameter(\"unused\") final int k;", "").replace("Toss(int k) { this.k = k; }", "");

        assertThat(exits(plain, "")).containsExactly(0, 0);
        assertThat(exits(plain.replace("a = in.commonCoin()", "a = coin()"), ""))
                .containsExactly(1, 1);
        assertThat(exits(kept, " -P k=1")).containsExactly(3, 3);
        assertThat(exits(plain.replace("first, end", "end"), "")).containsExactly(3, 3);
        assertThat(exits(plain.replace("end(true)", "end(System.nanoTime() > 0)"), ""))
                .containsExactly(3, 2);
    }

    private List<Integer> exits(String source, String options) throws IOException {
        classes = folder.relativize(Javac.compiled(folder, "Toss", source));
        return ENGINES.stream()
                .limit(2)
                .map(command -> Ran.in(folder, (command + " Toss --classpath " + classes + options).split(" "))
                        .exit())
                .toList();
    }

    @Test
    void code_that_cannot_be_read_is_searched() throws IOException {
        compile("Integer.bitCount(in.size()) == 2", ALIKE);
        assertThat(ask("verify", 1)).contains("Toss.java:16: error", "REFUTED  Toss.it   n=3", "  view: ");

        compile("Integer.bitCount(n()) == 2", ALIKE);
        assertThat(ask("verify", 3))
                .contains("nothing is proved", "random runs with n=")
                .doesNotContain("PROVED");
    }
}
