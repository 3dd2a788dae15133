package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.validation.Validator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls and casts that the source does not show are read as they run. */
@Tag("medium")
class HiddenEffectsTest {
    private static final String SOURCE = """
            import dev.earshot.specs.*; import java.util.*; import java.util.function.*;
            public final class Hidden extends RoundProcess<Integer, Integer> {
                enum Mode { A { void go() {} }, B { void go() {} }; abstract void go(); }
                record Any() { public boolean equals(Object other) { return true; } }
                record Rash(int k) { public boolean equals(Object other) { return ((Rash) other).k == k; } }
                record Box(Any any) {}
                interface Wide { Long get(); }
                static <T> T one() { return (T) (Object) 1; }
                boolean b;
                final Step step = new Step();
                protected void init(Integer input) {}
                protected List<Round<?>> rounds() { return List.of(step); }
                protected Optional<Integer> output() { return Optional.empty(); }
                final class Step extends Round<Integer> {
                    boolean flag() { return b; }
                    public void send(Outbox<Integer> out) { out.broadcast(1); }
                    public void update(Mailbox<Integer> in) { UPDATE }
                }
                static final class Claims implements Specification<Hidden> {
                    public void specify(Spec<Hidden> spec) { spec.invariant("i", g -> g.forAll(p -> g.forAll(q -> CLAIM))); }
                }
            }
            """;

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Mode.A.go(); b = !b;",
                "b = new Box(new Any()).equals(new Box(null));",
                "Object it = (Runnable & java.io.Serializable) () -> {}; b = it instanceof java.io.Serializable;",
                "class Share { double d; } Share it = new Share(); b = (it.d = it.d) < 1;"
            })
    void the_relation_agrees_with_the_code(String update) throws Exception {
        Protocol<?> protocol = compiled(update, "true");
        var system = Reader.create().read(protocol).orElseThrow();

        assertThat(system.rounds().get(0).defined()).isEmpty();
        Validator.validate(protocol, system, 1, 30);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Objects.equals(new Rash(1), null);",
                "List<Integer> all = new ArrayList<>(); assert all.add(1); all.get(0);",
                "Function<int[], Integer> f = a -> 1; ((Function) f).apply(1);",
                "((Comparator) Comparator.naturalOrder()).compare((Comparable<Object>) it -> 0, id());",
                "Wide wide = Hidden::one; wide.get();"
            })
    void code_that_can_throw_has_an_obligation(String update) throws Exception {
        var system = Reader.create().read(compiled(update, "true")).orElseThrow();

        assertThat(system.rounds().get(0).defined()).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"p.step.flag() == q.step.flag()", "p.step.equals(q.step)"})
    void a_claim_does_not_take_the_rounds_of_two_processes_for_one(String claim) throws Exception {
        assertThat(Reader.create().read(compiled("", claim)).refusals())
                .anyMatch(it -> it.message().matches(".*(through its round|its identity).*"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"union(m -> null)", "countOf(null)"})
    void a_call_on_no_messages_returns_although_it_would_throw_for_each(String call) throws Exception {
        String text = SOURCE.replaceAll("(Round|box)<Integer>", "$1<Rash>")
                .replace("broadcast(1)", "broadcast(new Rash(1))")
                .replace("UPDATE", "in.where(m -> m.k() > n())." + call + "; b = !b;")
                .replace("CLAIM", "true");
        Protocol<?> protocol = Protocol.of(load(text), Map.of());

        Validator.validate(protocol, Reader.create().read(protocol).orElseThrow(), 1, 30);
    }

    @Test
    void a_maximum_of_longs_does_not_get_the_range_of_one_of_ints() throws Exception {
        String text = SOURCE.replace("boolean b;", "boolean b; int x;")
                .replace("broadcast(1)", "broadcast(x)")
                .replace(
                        "UPDATE",
                        "if (b) in.max(m -> m > 0 ? m + 1 : 0); x = (int) in.stream().mapToLong(m -> m > 0 ? m + 1L : 0L).max().getAsLong();")
                .replace("CLAIM", "true");
        var system = Reader.create().read(Protocol.of(load(text), Map.of())).orElseThrow();

        assertThat(system.rounds().get(0).defined()).anyMatch(it -> it.what().matches("max.* stays within int"));
    }

    @Test
    void rounds_may_not_use_what_is_null_for_some_parameters() throws Exception {
        String text = SOURCE.replace(
                        "final Step step = new Step();",
                        "@Parameter(\"f\") final int f; Integer k; public Hidden(int f) { this.f = f; if (f < 99) k = 1; } List<Integer> all;")
                .replace("return List.of(step);", "int unboxed = k; return List.of(new Step());")
                .replace("UPDATE", "")
                .replace("CLAIM", "true");

        assertThat(Reader.create().read(Protocol.of(load(text), Map.of("f", 1))).refusals())
                .anyMatch(it -> it.message().contains("in rounds()"));
    }

    private Protocol<?> compiled(String update, String claim) throws Exception {
        return Protocol.of(load(SOURCE.replace("UPDATE", update).replace("CLAIM", claim)), Map.of());
    }

    private Class<?> load(String text) throws Exception {
        Path source = Files.writeString(folder.resolve("Hidden.java"), text);
        return Compilers.javac(List.of(source), folder, "-nowarn").loadClass("Hidden");
    }
}
