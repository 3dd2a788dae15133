package dev.earshot.verifier.bytecode.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.validation.Validator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Maps are merged whatever their values are. */
@NullMarked
class MergesTest {
    private static final String TEMPLATE = """
            final class NAME extends RoundProcess<Integer, Integer> {
                E own;
                Map<Pid, E> known = new HashMap<>();
                protected void init(Integer i) { Pid p = id(); own = ELEMENT; known.put(p, ELEMENT); }
                protected List<Round<?>> rounds() { return List.of(new Gossip()); }
                public Optional<Integer> output() { return Optional.empty(); }
                final class Gossip extends Round<Map<Pid, E>> {
                    public void send(Outbox<Map<Pid, E>> out) { out.broadcast(Map.copyOf(known)); }
                    public void update(Mailbox<Map<Pid, E>> in) { for (Map<Pid, E> other : in) { MERGE; } }
                }
                static final class Claims implements Specification<NAME> {
                    public void specify(Spec<NAME> spec) {
                        spec.invariant("what is known is true", g -> g.forAll(p -> g.forAll(q ->
                                !p.known.containsKey(q.id()) || Objects.equals(p.known.get(q.id()), q.own))));
                    }
                }
            }
            """;

    private record Merge(SampleElementType element, String code) {}

    private static List<Protocol<?>> protocols(List<Merge> merges, Path directory)
            throws IOException, ClassNotFoundException {
        StringBuilder source = new StringBuilder(LibraryUseProgram.SHARED);
        for (int i = 0; i < merges.size(); i++) {
            source.append(TEMPLATE.replace("NAME", "M" + i)
                    .replace("ELEMENT", merges.get(i).element.code)
                    .replace("MERGE", merges.get(i).code)
                    .replaceAll("\\bE\\b", merges.get(i).element.type));
        }
        ClassLoader loader =
                Compilers.javac(List.of(Files.writeString(directory.resolve("Merges.java"), source)), directory);
        List<Protocol<?>> protocols = new ArrayList<>();
        for (int i = 0; i < merges.size(); i++) {
            protocols.add(Protocol.of(loader.loadClass("M" + i), Map.of()));
        }
        return protocols;
    }

    @Tag("medium")
    @Test
    void a_merge_is_read_as_it_runs_for_every_type_of_values(@TempDir Path directory) throws Exception {
        List<Merge> merges = new ArrayList<>();
        for (SampleElementType element : SampleElementType.values()) {
            merges.add(new Merge(
                    element,
                    merges.size() % 2 == 0 ? "known.putAll(other)" : "other.forEach((q, v) -> known.put(q, v))"));
        }
        merges.add(new Merge(
                SampleElementType.BOOLEAN, "other.forEach((q, v) -> known.merge(q, v, Boolean::logicalAnd))"));
        merges.add(new Merge(SampleElementType.SEALED, "other.forEach(known::putIfAbsent)"));

        for (Protocol<?> protocol : protocols(merges, directory)) {
            Validator.validate(protocol, Reader.create().read(protocol).orElseThrow(), 1, 12);
        }
    }

    @Tag("heavy")
    @Test
    void merged_flags_and_records_are_proved_true_and_negated_ones_are_not(@TempDir Path directory) throws Exception {
        List<Protocol<?>> protocols = protocols(
                List.of(
                        new Merge(SampleElementType.BOOLEAN, "known.putAll(other)"),
                        new Merge(SampleElementType.RECORD, "known.putAll(other)"),
                        new Merge(SampleElementType.BOOLEAN, "other.forEach((q, v) -> known.put(q, !v))")),
                directory);

        assertThat(protocols)
                .map(protocol -> ToyBudget.verifier(20).verify(protocol).claims().stream()
                        .allMatch(claim -> claim.verdict() instanceof Verdict.Proved))
                .containsExactly(true, true, false);
    }

    @Tag("medium")
    @Test
    void the_values_of_a_map_are_not_shown_as_a_set(@TempDir Path directory) throws Exception {
        Protocol<?> flags = protocols(List.of(new Merge(SampleElementType.BOOLEAN, "known.putAll(other)")), directory)
                .get(0);

        assertThat(Reader.create().read(flags).orElseThrow().print())
                .contains("  known.has: set of PID\n  known.at: map from PID to BOOL\n");
    }
}
