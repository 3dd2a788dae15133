package dev.earshot.verifier.infer.lemmas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.infer.search.InvariantSearch;
import dev.earshot.verifier.infer.search.RestoredLemmas;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LemmaTextTest {
    static final class Counter extends DecidingProcess<Integer, Integer> {
        enum Mode {
            IDLE,
            BUSY
        }

        Mode mode = Mode.IDLE;
        int count;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tick(), new Tick());
        }

        final class Tick extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                mode = Mode.BUSY;
                count = in.size();
            }
        }
    }

    private final Protocol<Counter> protocol = Protocol.of(Counter::new, spec -> {
        spec.property("a \"small\" count", g -> g.forAll(p -> p.count <= g.n()));
        spec.termination("ends").then().then("counted", g -> g.forAll(p -> p.count > 0));
    });
    private final RoundSystem system = Reader.create().read(protocol).orElseThrow();
    private final LemmaText format = new LemmaText(protocol, system);
    private final RestoredLemmas read = new RestoredLemmas(protocol, system);

    private static String frozen() throws IOException {
        return Files.readString(Path.of("src/test/resources/dev/earshot/verifier/infer/lemmas/version-1.lemmas"));
    }

    private static List<String> lemmas(String text) {
        return text.lines().filter(it -> !it.isEmpty() && !it.startsWith(";")).toList();
    }

    @Test
    void the_frozen_file_of_version_1_is_read_whole_and_written_alike() throws IOException {
        assertThat(format.read(frozen(), read)).isEmpty();

        String written = format.write(
                read.invariants().stream().map(InvariantSearch.Invariant::claim).toList(),
                read.steps().stream()
                        .map(it -> new RestoredLemmas.Step(it.termination(), it.link(), it.formula()))
                        .toList());

        assertThat(lemmas(written)).isEqualTo(lemmas(frozen()));
    }

    @Test
    void only_closed_formulas_about_one_state_are_read() {
        String text = String.join(
                "\r\n",
                "earshot-lemmas 1",
                "always (forall (?p PID) (ho ?p ?p))",
                "always (forall (?p PID) (\"alive'\" ?p))",
                "always (alive ?p)",
                "always n",
                "always (< n)",
                "before (Tock) true",
                "step \"ends\" 3 true",
                "<<<<<<< HEAD",
                "always " + "(not ".repeat(100),
                "always (forall (?a PID ?b PID ?c PID ?d PID ?e PID ?f PID ?g PID) true)",
                "always true false");

        assertThat(format.read(text, read))
                .containsExactly(
                        "line 2: there is no symbol ho",
                        "line 3: there is no symbol \"alive'\"",
                        "line 4: there is no symbol ?p",
                        "line 5: expected a formula, and found a term of sort INT",
                        "line 6: < takes 2 operands",
                        "line 7: there is no round Tock",
                        "line 8: there is no good round 3",
                        "line 9: expected always, before (…) or step",
                        "line 10: the formula is nested over 64 levels deep",
                        "line 11: over 6 variables are in scope",
                        "line 12: expected the end of the line");
        assertThat(format.read("earshot-lemmas 2\nalways true", read))
                .containsExactly("it does not begin with \"earshot-lemmas 1\", so it is damaged or of a later release");
        assertThat(read.invariants()).isEmpty();
    }

    @Tag("medium")
    @Test
    void a_damaged_character_costs_at_most_two_lines() throws IOException {
        String text = frozen();
        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            StringBuilder damaged = new StringBuilder(text);
            damaged.setCharAt(
                    random.nextInt(text.indexOf("always"), text.length()), "() \"?;0-p\n".charAt(random.nextInt(10)));
            RestoredLemmas rest = new RestoredLemmas(protocol, system);

            format.read(damaged.toString(), rest);

            assertThat(rest.invariants().size() + rest.steps().size())
                    .as("seed %d", seed)
                    .isGreaterThanOrEqualTo(3);
        }
    }

    @Test
    void a_formula_that_is_no_clause_is_not_named_as_one() {
        format.read(
                "earshot-lemmas 1\nalways (not (exists (?r PID) (alive ?r)))"
                        + "\nalways (forall (?p PID) (or (alive ?p) (exists (?r PID) (alive ?r))))",
                read);

        assertThat(read.invariants())
                .map(it -> it.claim().name().contains("some process has"))
                .containsExactly(false, true);
    }
}
