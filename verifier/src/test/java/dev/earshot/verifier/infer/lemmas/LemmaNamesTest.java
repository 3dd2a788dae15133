package dev.earshot.verifier.infer.lemmas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.infer.search.RestoredLemmas;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A report prints a lemma's name as proved, so the name must not read as another claim. */
@Tag("medium")
class LemmaNamesTest {
    static final class Shadows extends DecidingProcess<Integer, Integer> {
        record Slot(boolean isEmpty, boolean isPresent) {}

        boolean bad;
        int phase;
        int ts;
        String mode = "go!";
        String next = "idle";
        Slot slot = new Slot(true, false);

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tick());
        }

        final class Tick extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                mode = "next";
            }
        }
    }

    private final Protocol<Shadows> protocol =
            Protocol.of(Shadows::new, spec -> spec.property("good", g -> g.forAll(p -> !p.bad)));
    private final RoundSystem system = Reader.create().read(protocol).orElseThrow();

    private String name(String formula) {
        RestoredLemmas read = new RestoredLemmas(protocol, system);
        assertThat(new LemmaText(protocol, system).read("earshot-lemmas 1\nalways " + formula, read))
                .isEmpty();
        return read.invariants().get(0).claim().name();
    }

    private String ofAll(String body) {
        return name("(forall (?p PID) " + body + ")");
    }

    @Test
    void a_quantifier_inside_a_formula_does_not_name_the_whole() {
        assertThat(name("(exists (?r PID) (bad ?r))")).isEqualTo("some process has bad");
        assertThat(name("(not (exists (?r PID) (bad ?r)))")).isEqualTo("not exists(q -> q.bad)");
    }

    @Test
    void only_a_linear_threshold_is_solved_for_its_count() {
        assertThat(name("(< n (* 2 (count (?r PID) (bad ?r))))")).isEqualTo("more than n/2 have bad");
        assertThat(name("(< n (ite (= (count (?r PID) (bad ?r)) 0) 0 1))")).contains("count(q -> q.bad) = 0");
    }

    @Test
    void a_field_is_told_from_a_word_of_the_notation() {
        assertThat(ofAll("(< (ts ?p) n)")).isEqualTo("ts < n");
        assertThat(ofAll("(< (ts ?p) phase)")).isEqualTo("g.forAll(p -> p.ts < g.phase())");
    }

    @Test
    void a_string_is_told_from_a_field_and_an_operator() {
        assertThat(ofAll("(= (mode ?p) (enum String \"%22idle%22\"))")).isEqualTo("mode = idle");
        assertThat(ofAll("(= (mode ?p) (enum String \"%22next%22\"))")).contains("p.mode.equals(\"next\")");
        assertThat(ofAll("(= (mode ?p) (enum String \"%22go!%22\"))")).contains("p.mode.equals(\"go!\")");
    }

    @Test
    void a_record_is_told_from_an_optional() {
        assertThat(ofAll("(slot.isEmpty ?p)")).isEqualTo("g.forAll(p -> p.slot.isEmpty())");
        assertThat(ofAll("(not (slot.isPresent ?p))")).isEqualTo("g.forAll(p -> !p.slot.isPresent())");
    }
}
