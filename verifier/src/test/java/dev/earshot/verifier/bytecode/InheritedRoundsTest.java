package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.logic.transition.RoundRelation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A subclass builds its rounds from {@code super.rounds()}. */
class InheritedRoundsTest {
    private static final String SOURCE = """
        import dev.earshot.specs.*;
        import java.util.*;
        import java.util.stream.*;
        abstract class Base extends DecidingProcess<Integer, Integer> {
            @Parameter("a limit") final int k;
            int x;
            Base(int k) { this.k = k; }
            protected void init(Integer input) {}
            protected List<Round<?>> rounds() { return %s; }
            abstract class Silent extends Round<Integer> { public void send(Outbox<Integer> out) {} }
            private class Raise extends Silent { public void update(Mailbox<Integer> in) { x = 1; } }
            private class Idle extends Silent { public void update(Mailbox<Integer> in) {} }
        }
        public class Draft extends Base {
            static final List<Integer> SHARED = Arrays.asList(0);
            public Draft(int k) { super(k); }
            protected List<Round<?>> rounds() { %s }
            List<Round<?>> copy() { return new ArrayList<>(super.rounds()); }
            class Clear extends Silent { public void update(Mailbox<Integer> in) { x = 0; } }
            static class Claims implements Specification<Draft> {
                public void specify(Spec<Draft> spec) {
                    spec.invariant("a phase starts clear", g -> g.round() != 3 * g.phase() || g.forAll(p -> p.x == 0));
                }
            }
        }
        """;

    private static final String FIXED = "List.of(new Raise(), new Idle())";

    @TempDir
    Path folder;

    private Protocol<?> compiled(String inherited, String body) throws IOException, ClassNotFoundException {
        Path own = Files.createTempDirectory(folder, "draft");
        Path file = Files.writeString(own.resolve("Draft.java"), SOURCE.formatted(inherited, body));
        return Protocol.of(Compilers.javac(List.of(file), own, "-g").loadClass("Draft"), Map.of("k", 1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Raise Idle       | return super.rounds();
        Idle Clear       | return List.of(super.rounds().get(1), new Clear());
        Idle             | return super.rounds().subList(1, 2);
        Clear Raise Idle | var all = copy(); all.add(0, new Clear()); return all;
        Raise Clear      | var all = copy(); all.set(1, new Clear()); return all;
        Idle Raise       | var all = copy(); all.add(all.remove(0)); return all;
        Clear Raise Idle | var all = new ArrayList<Round<?>>(List.of(new Clear())); all.addAll(copy()); return all;
        Raise Idle Clear | return Stream.concat(super.rounds().stream(), Stream.of(new Clear())).toList();
        """)
    void the_rounds_are_read_in_the_order_in_which_they_run(String order, String body) throws Exception {
        Protocol<?> protocol = compiled(FIXED, body);

        Reading reading = Reader.create().read(protocol);

        assertThat(reading.refusals()).isEmpty();
        assertThat(protocol.rounds()).map(Class::getSimpleName).containsExactly(order.split(" "));
        assertThat(reading.system().orElseThrow().rounds())
                .map(RoundRelation::name)
                .containsExactly(order.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a choice | return List.of(super.rounds().get(k / 5000));
        a choice | return super.rounds().subList(k / 5000, 2);
        a choice | var all = copy(); all.set(k / 5000, new Clear()); return all;
        a choice | var all = copy(); all.remove(k / 5000); return all;
        a choice | Round<?>[] all = {new Clear(), new Clear()}; return Arrays.stream(all, 0, 2 - (k >> 12)).toList();
        an index | var all = copy(); all.addAll(k - 1, List.of(new Clear())); return all;
        a call of remove | var all = copy(); all.remove(new Clear()); return all;
        the static field SHARED | SHARED.set(0, SHARED.get(0) + 1); return List.of(copy().get(SHARED.get(0) / 5000));
        """)
    void a_list_that_may_differ_between_processes_is_refused(String obstacle, String body) throws Exception {
        Reading reading = Reader.create().read(compiled(FIXED, body));

        assertThat(reading.refusals()).anyMatch(refusal -> refusal.message().startsWith(obstacle));
    }

    @Test
    void the_inherited_method_is_held_to_the_same_rules() throws Exception {
        Protocol<?> protocol = compiled("k < 5000 ? List.of(new Idle()) : " + FIXED, "return super.rounds();");

        assertThat(Reader.create().read(protocol).refusals())
                .singleElement()
                .satisfies(refusal -> assertThat(refusal.message()).startsWith("a choice is not supported"));
    }

    @Test
    @Tag("medium")
    void a_claim_is_proved_of_one_order_and_refuted_of_another() throws Exception {
        Protocol<?> right = compiled(FIXED, "var all = copy(); all.add(new Clear()); return all;");
        Protocol<?> mutant = compiled(FIXED, "var all = copy(); all.add(0, new Clear()); return all;");

        assertThat(ToyBudget.verifier().verify(right).exitCode()).isZero();
        assertThat(ToyBudget.verifier().verify(mutant).exitCode()).isOne();
    }
}
