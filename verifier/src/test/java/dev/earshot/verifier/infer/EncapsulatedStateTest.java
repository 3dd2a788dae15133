package dev.earshot.verifier.infer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.variation.Inference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Inference speaks of state that no claim of the algorithm can access. */
@Tag("medium")
class EncapsulatedStateTest {
    private static final String BASE = """
        package library;
        import dev.earshot.specs.*;
        import java.util.*;
        public abstract class Base extends RoundProcess<Integer, Integer> {
            private enum Mode { CALM, WILD }
            private static class Cell { private boolean set; boolean isSet() { return set; } void set() { set = true; } }
            private static final class Box extends Cell { private boolean set = true; }
            private boolean armed;
            private Mode mode = Mode.CALM;
            private final Box box = new Box();
            public boolean bad;
            protected void init(Integer input) {}
            protected Optional<Integer> output() { return Optional.empty(); }
            protected List<Round<?>> rounds() { return List.of(new Step()); }
            private class Step extends Round<Integer> {
                public void send(Outbox<Integer> out) { out.broadcast(1); }
                public void update(Mailbox<Integer> in) { %s }
            }
        }
        """;

    private static final String DRAFT = """
        import dev.earshot.specs.*;
        public class Draft extends library.Base {
            boolean armed = true;
            static class Claims implements Specification<Draft> {
                public void specify(Spec<Draft> spec) { spec.property("ok", g -> g.none(p -> p.bad)); }
            }
        }
        """;

    private static final String ARMED = "if (armed) bad = true; if (bad && in.size() > 1) armed = true;";

    @TempDir
    Path folder;

    private Class<?> compiled(String update) throws Exception {
        List<Path> sources = List.of(
                Files.writeString(folder.resolve("Base.java"), BASE.formatted(update)),
                Files.writeString(folder.resolve("Draft.java"), DRAFT));
        return Compilers.javac(sources, folder, "-g").loadClass("Draft");
    }

    /** The statements, which have been compiled and proved. */
    private String inferred(String update) throws Exception {
        Inference.Result found = new Inference(ToyBudget.options(), Progress.none(), Reader.create(), ProofStore.none())
                .infer(compiled(update), Map.of(), Set.of());

        assertThat(found.report().exitCode()).isZero();
        return String.join("\n", found.statements());
    }

    @Test
    void a_shadowed_private_field_of_a_superclass_is_read_through_a_cast() throws Exception {
        assertThat(inferred(ARMED))
                .contains("((library.Base) p).armed")
                .contains(
                        ");\n// to paste this, make library.Base.armed accessible; verify --save-lemmas needs no such edit");
    }

    @Test
    void a_private_nested_type_is_named_beside_its_field() throws Exception {
        assertThat(inferred("if (mode == Mode.WILD) bad = true; if (bad && in.size() > 1) mode = Mode.WILD;"))
                .contains("make library.Base.mode and the class library.Base.Mode accessible");
    }

    @Test
    void the_two_fields_of_one_name_in_a_helper_object_are_told_apart() throws Exception {
        assertThat(
                        inferred(
                                "if (box.isSet() || !box.set) bad = true; if (bad && in.size() > 1) { box.set(); box.set = false; }"))
                .contains("((library.Base.Cell) p.box).set", "p.box.set")
                .contains("library.Base.Cell.set accessible", "library.Base.Box.set accessible");
    }

    @Test
    void a_lemma_file_keeps_what_no_claim_can_state() throws Exception {
        Protocol<?> protocol = Protocol.of(compiled(ARMED), Map.of());
        AtomicInteger searches = new AtomicInteger();
        Progress progress = new Progress() {
            @Override
            public void at(int done, int total, String task) {}

            @Override
            public void inferring() {
                searches.incrementAndGet();
            }
        };
        Verifier verifier = new Verifier(ToyBudget.options(), progress, Reader.create());
        Path lemmas = folder.resolve("lemmas");

        Report saving = verifier.withLemmas(lemmas, true).verify(protocol);
        Report reading = verifier.withLemmas(lemmas, false).verify(protocol);

        assertThat(List.of(saving, reading)).extracting(Report::exitCode).containsOnly(0);
        assertThat(reading.inferred()).isNotEmpty().isEqualTo(saving.inferred());
        assertThat(searches).hasValue(1);
    }

    @Test
    void private_state_that_breaks_the_claim_is_refuted() throws Exception {
        Protocol<?> mutant = Protocol.of(compiled(ARMED.replace("bad && ", "")), Map.of());

        assertThat(ToyBudget.verifier().inferring(true).verify(mutant).exitCode())
                .isOne();
    }
}
